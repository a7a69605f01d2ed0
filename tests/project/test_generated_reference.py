"""The committed reference pages say what the code says, and their links work in a clone."""

import re
import runpy
from pathlib import Path

import pytest

from sim.cli.app import COMMANDS, Commands
from sim.scenario.diagnostic_codes import ENTRIES, link_to

pytestmark = pytest.mark.extended

ROOT = Path(__file__).resolve().parents[2]
GENERATOR = runpy.run_path(str(ROOT / "docs" / "generate.py"))
SECTIONS = list(GENERATOR["SECTIONS"])


def anchors_of(page):
    """Return a page's anchors: its own, and those that a Markdown viewer gives to headings."""
    text = page.read_text(encoding="utf-8")
    headings = re.findall(r"(?m)^#+ (.*)", text)
    return {re.sub(r"[^\w -]", "", heading).lower().replace(" ", "-") for heading in headings} | set(
        re.findall(r'id="(.*?)"', text)
    )


@pytest.mark.parametrize("section", SECTIONS)
def test_the_page_is_current(section, monkeypatch):
    monkeypatch.setenv("COLUMNS", "37")  # the text must not depend on the terminal
    page = GENERATOR["page_of"](section)
    is_current = page.read_text(encoding="utf-8") == GENERATOR["render_page"](section)
    assert is_current, f"{page.name} is out of date: run `{GENERATOR['COMMAND']}` and commit the result"


@pytest.mark.parametrize("section", SECTIONS)
def test_links_work_in_a_clone(section):
    page = GENERATOR["page_of"](section)
    for path, anchor in re.findall(r"\]\(([^)#:\s]*)(?:#([^)]*))?\)", page.read_text(encoding="utf-8")):
        target = page.parent / path if path else page
        assert target.is_file(), path
        assert not anchor or anchor in anchors_of(target), f"{path}#{anchor}"


def test_the_link_in_every_diagnostic_works_in_a_clone():
    links = [link_to(entry.key).split("#") for entry in ENTRIES]
    (path,) = {path for path, _ in links}
    assert {anchor for _, anchor in links} <= anchors_of(ROOT / path)


def test_every_visible_option_is_listed_under_its_command():
    sections = GENERATOR["page_of"]("cli").read_text(encoding="utf-8").split("\n## ")[1:]
    listed = {
        section.splitlines()[0]: set(re.findall(r"--[a-z-]+", " ".join(re.findall(r"(?m)^\| `(.*?)`", section))))
        for section in sections
    }
    for name, *_ in COMMANDS:
        options = [one for one in Commands()[name].params if not one.hidden]
        assert listed[name] == {flag for one in options for flag in (*one.opts, *one.secondary_opts) if flag.startswith("--")}
