"""The page in a real browser: nothing fails, nothing leaves it, and it can be read by everybody."""

import json
import re
import subprocess
from pathlib import Path

import axe_core_python
import pytest
from experiments.pages.test_html_report import folder  # noqa: F401 - the results that the page is made of
from project.gate.tiers import find_program

from sim import lab
from sim.experiments.pages.report import page

pytestmark = [pytest.mark.extended, pytest.mark.needs("chromium")]

DARK, LIGHT = (f"--blink-settings=preferredColorScheme={number}" for number in (0, 1))
ASK = """
<script>%s</script>
<script>
document.querySelectorAll("details.fold").forEach(one => one.open = true);
window.onload = () => axe.run(document).then(found => {
  const told = document.createElement("pre");
  told.id = "found";
  const outside = performance.getEntriesByType("resource").map(entry => entry.name);
  const grave = found.violations.filter(one => ["serious", "critical"].includes(one.impact));
  const dark = matchMedia("(prefers-color-scheme: dark)").matches;
  const places = one => [one.id, one.nodes.map(node => node.html.slice(0, 90))];
  told.textContent = JSON.stringify({outside, dark, grave: grave.map(places)});
  document.body.append(told);
});
</script>
"""


@pytest.mark.parametrize(("part", "colours"), [("", LIGHT), ("one", LIGHT), ("one", DARK)])
def test_no_error_no_request_and_nothing_in_the_way_of_a_reader(folder, tmp_path, part, colours):  # noqa: F811
    check_in_a_browser(folder / part, tmp_path, colours)


def test_the_page_of_a_sweep_loads_cleanly_and_is_accessible(tmp_path):
    lab.sweep("tutorial", ["vote_habit", "decay_unrest"], points=20, runs=2, out=tmp_path / "sweep")
    assert 'class="band"' in page(tmp_path / "sweep") and "Clear: vote_habit" in page(tmp_path / "sweep")
    check_in_a_browser(tmp_path / "sweep", tmp_path, DARK)


@pytest.mark.parametrize("colours", [LIGHT, DARK], ids=["light", "dark"])
def test_the_page_of_an_added_crisis_is_accessible(tmp_path, colours):
    war = "events.examination.title=Mine"
    lab.batch("tutorial", 20, change=[war], out=tmp_path / "out")
    assert "Who agrees, why, and who comes" in page(tmp_path / "out")
    check_in_a_browser(tmp_path / "out", tmp_path, colours)


def check_in_a_browser(results, tmp_path, colours):
    browser = find_program("chromium")
    axe = (Path(axe_core_python.__file__).parent / "axe.min.js").read_text(encoding="utf-8")
    target = tmp_path / "page.html"
    target.write_text(page(results).replace("</body>", ASK.replace("%s", axe, 1) + "</body>"), encoding="utf-8")
    command = [browser, "--headless", "--no-sandbox", "--disable-gpu", "--enable-logging=stderr", colours]
    command += [f"--user-data-dir={tmp_path / 'profile'}", "--virtual-time-budget=60000", "--dump-dom", target.as_uri()]
    done = subprocess.run(command, capture_output=True, text=True, timeout=300, check=True)
    assert "CONSOLE" not in done.stderr, "the page writes errors to the console"
    found = re.search(r'<pre id="found">(.*?)</pre>', done.stdout, re.S)
    assert found, done.stderr[-2000:]
    assert json.loads(found[1].replace("&gt;", ">").replace("&lt;", "<").replace("&amp;", "&")) == {
        "outside": [], "dark": colours == DARK, "grave": []
    }  # fmt: skip
