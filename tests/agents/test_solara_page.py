"""The example page with sliders, in a real browser."""

import re
import socket
import subprocess
import sys
import time
from pathlib import Path

import pytest
from playwright.sync_api import expect, sync_playwright
from project.gate.tiers import find_program

APP = Path(__file__).resolve().parents[2] / "docs" / "examples" / "agents" / "app.py"
PATIENCE = 180
"""Seconds; the server imports Mesa, Solara and Matplotlib while other tests keep the cores busy."""


@pytest.fixture
def address(tmp_path):
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        port = probe.getsockname()[1]
    command = [sys.executable, "-m", "solara", "run", APP, "--no-open", "--production"]
    command += ["--host", "127.0.0.1", "--port", str(port)]
    with (tmp_path / "server.log").open("w") as log, subprocess.Popen(command, stdout=log, stderr=log) as server:
        try:
            deadline = time.monotonic() + PATIENCE
            while True:
                assert server.poll() is None and time.monotonic() < deadline, (tmp_path / "server.log").read_text()
                with socket.socket() as probe:
                    if probe.connect_ex(("127.0.0.1", port)) == 0:
                        break
                time.sleep(0.2)
            yield f"http://127.0.0.1:{port}"
        finally:
            server.kill()


@pytest.mark.needs("chromium")
@pytest.mark.extended
def test_steps_sliders_and_agents_change_the_run(address, tmp_path):
    browser = find_program("chromium")
    expect.set_options(timeout=PATIENCE * 1000)
    with sync_playwright() as playwright:
        page = playwright.chromium.launch(executable_path=browser).new_page(viewport={"width": 1400, "height": 1100})
        page.set_default_timeout(PATIENCE * 1000)
        page.route(lambda url: not url.startswith(address), lambda route: route.abort())
        page.goto(address)
        expect(page.get_by_text("1992-05-15, built-in, seed 1")).to_be_visible()
        page.get_by_role("button", name="Step").click()
        expect(page.get_by_text("1993-01-01, built-in, seed 1")).to_be_visible()
        page.locator(".v-input", has_text="Readiness to vote yes").get_by_role("slider").press("End")
        page.locator(".v-select").first.click()
        page.get_by_text("free rider", exact=True).click()
        page.locator(".v-select", has_text="Who decides").click()
        page.get_by_text("ballot", exact=True).click()
        page.get_by_role("button", name="Reset").click()
        expect(page.get_by_text("1992-05-15, free rider, seed 1, voting ballot, vote_habit 3")).to_be_visible()
        for year in range(1993, 2000):
            page.get_by_role("button", name="Step").click()
            expect(page.get_by_text(f"{year}-01-01, free rider")).to_be_visible()
        expect(page.get_by_text(re.compile("Last roll call, 199.*Yes: .*Russia"))).to_be_visible()
        expect(page.get_by_text("The force: ")).to_be_visible()
        expect(page.locator("img.widget-image")).to_have_count(3)
        page.screenshot(path=tmp_path / "page.png")
    assert not re.search("Traceback|FutureWarning", (tmp_path / "server.log").read_text())
