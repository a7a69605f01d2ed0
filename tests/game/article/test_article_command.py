"""`article4 article` on a user's small scenario, on saves and on bad input, and its page in a browser."""

import json
import re
import subprocess
from html import unescape
from pathlib import Path

import axe_core_python
import pytest
from experiments.pages.test_page_in_a_browser import ASK, DARK, LIGHT
from project.gate.tiers import find_program

from sim.cli import main
from sim.game.session import Game
from sim.game.storage import saves

pytestmark = pytest.mark.extended

MARKUP = '<b id=x>{who}</b> & <i|j> "Co"'
SCENARIO = """
format: 2
id: small
title: NAME
span: {from: 2000-01-01, to: 2001-12-31}
focus: PACT
states:
  RUS: {name: NAME, capital: {name: A, latitude: 55, longitude: 37}, population: 9000000, gdp: 9000000000, active_military: 60000}
  BBB: {name: Bee, capital: {name: B, latitude: 45, longitude: 42}, population: 8000000, gdp: 2000000000, active_military: 4000}
organisations:
  PACT:
    name: NAME
    headquarters: NAME
    members: {RUS: {status: STATUS}, BBB: {status: STATUS}}
    charter: {ladder: [consultation, statement, aid], in_case_of: {otherwise: aid}, exit_months: 6}
events:
  shots: {title: NAME, at: 2000-04-12, crisis: {kind: aggression, target: RUS, aggressor: BBB, intensity: 0.5}}
  news: {at: 2001-02-01, do: [{message: {text: NAME}}]}
"""


@pytest.fixture(autouse=True)
def own_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def small(name="Aland", status="member", more=""):
    text = SCENARIO.replace("NAME", json.dumps(name)).replace("STATUS", status).replace("    members:", f"{more}    members:")
    Path("small.yaml").write_text(text, encoding="utf-8")
    return "small.yaml"


def text_of(path):
    return unescape(re.sub(r"<style.*</style>|<[^>]+>", "", Path(path).read_text(encoding="utf-8"), flags=re.S))


@pytest.mark.parametrize("language", ["en", "ru"])
def test_users_text_stays_text(language):
    assert main(["article", small(MARKUP), "--language", language]) == 0
    page = Path("small-1.html").read_text(encoding="utf-8")
    assert "<b id=x>" not in page and "<i|j>" not in page and "<script" not in page
    assert text_of("small-1.html").count(MARKUP) >= 8


def test_an_older_alliance_gets_no_invented_founding_day():
    assert main(["article", small()]) == 0
    text = text_of("small-1.html")
    assert "Aland is an alliance of two states: Aland and Bee." in text
    assert "Founded2000 or earlier" in text and "took effect" not in text


def test_an_alliance_that_was_never_founded():
    assert main(["article", small(status="outside", more="    in_force: 2030-01-01\n")]) == 0
    text = text_of("small-1.html")
    assert "is a proposed organisation whose treaty had not taken effect by 31 December 2001" in text
    assert "12 April 2000" in text and not re.search("Members|Seat|Operations|took effect", text)


def test_a_save_needs_no_scenario_file():
    game = Game.start(str(Path(small()).resolve()), 5, {"RUS": "person"})
    game.advance(game.last_day + 1, answers=False)
    saves.save(game, "mine.article4")
    Path("small.yaml").unlink()
    assert main(["article", "mine.article4"]) == 0
    assert "with seed 5" in text_of("mine.html") and "Governed by a player from 1 January 2000: Aland." in text_of("mine.html")


@pytest.mark.parametrize(
    ("arguments", "code", "words"),
    [
        (["missing.article4"], 1, "missing.article4"),
        (["damaged.article4"], 1, "damaged.article4"),
        (["real-timelin"], 1, "real-timeline"),
        (["small.yaml", "--out", "small.yaml/page.html"], 1, "cannot be written to"),
        (["small.yaml", "--out", "."], 1, "cannot be written to"),
        (["small.yaml", "--out", "small.yaml"], 1, "reads this file"),
        (["damaged.article4", "--seed", "2"], 2, "its own seed"),
    ],
)
def test_bad_input_gets_one_message(arguments, code, words, capsys):
    small()
    Path("damaged.article4").write_bytes(b"not a save")
    assert main(["article", *arguments]) == code
    said = capsys.readouterr().err
    assert words in said and len(re.findall(r"(?i)\berror(?::|\[| E)", said)) == 1, said
    assert not list(Path().glob("*.html"))


@pytest.mark.parametrize(("colours", "width"), [(LIGHT, 1280), (DARK, 500)])
@pytest.mark.needs("chromium")
def test_the_page_loads_nothing_fits_the_window_and_is_accessible(tmp_path, colours, width):
    browser = find_program("chromium")
    assert main(["article", "siberia", "--seed", "3", "--out", "page.html"]) == 0
    axe = (Path(axe_core_python.__file__).parent / "axe.min.js").read_text(encoding="utf-8")
    ask = ASK.replace("{outside,", "{fits: document.documentElement.scrollWidth <= innerWidth, outside,").replace("%s", axe, 1)
    page = tmp_path / "page.html"
    text = page.read_text(encoding="utf-8").replace("style-src", "script-src 'unsafe-inline'; style-src")
    page.write_text(text.replace("</body>", f"{ask}</body>"), encoding="utf-8")
    command = [browser, "--headless", "--no-sandbox", "--disable-gpu", "--enable-logging=stderr", colours]
    command += [f"--user-data-dir={tmp_path / 'profile'}", f"--window-size={width},900", "--virtual-time-budget=60000"]
    done = subprocess.run([*command, "--dump-dom", page.as_uri()], capture_output=True, text=True, timeout=300, check=True)
    found = re.search(r'<pre id="found">(.*?)</pre>', done.stdout, re.S)
    assert found and "CONSOLE" not in done.stderr, done.stderr[-2000:]
    assert json.loads(unescape(found[1])) == {"fits": True, "outside": [], "dark": colours == DARK, "grave": []}
