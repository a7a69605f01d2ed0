"""`article4 shot` draws every screen that it names, as a picture and as words."""

from datetime import date
from pathlib import Path

import pytest
from typer.testing import CliRunner

from sim.cli.app import app
from sim.game.session import Game
from sim.gui import screenshot
from sim.gui.app import App
from sim.gui.screenshot_games import load_save
from sim.gui.screenshot_subjects import check_subject
from sim.gui.settings import Settings
from sim.gui.view_state import View

pytestmark = pytest.mark.extended

WORDS = {
    "start": "Choose your country", "briefing": "Your goals", "tutorial": "Almaty is burning", "handover": "Hand over to",
    "settings": "UI scale", "load": "There are no saved games yet.", "save": "Name of the save", "menu": "Continue",
    "council": "play.answer.vote:yes", "verdict": "Without you", "count": "Roll call", "decision": "Do you", "ledger": "LEDGER",
    "charts": "CHARTS",
}  # fmt: skip
"""What some of them say; every one of them says something."""


@pytest.fixture(autouse=True)
def own_home(tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))


WITH_A_MAP = ("council", "start", "tutorial")
"""Places drawn with the crisp map below them, which takes most of the time and is the same below all others."""


@pytest.mark.parametrize("place", [place for place in screenshot.PLACES if place != "none"])
def test_every_place_is_drawn(place, tmp_path, monkeypatch):
    if place not in WITH_A_MAP:
        monkeypatch.setattr("sim.gui.screens.hud.map_layer.MapLayer.wait", lambda self: None)
    day = {"decision": "2000-10-10", "council": "2000-11-02"}.get(place, "2000-11-20")
    shown = screenshot.render_screen(
        screenshot.ScreenshotRequest("tutorial", 1, None if place in screenshot.SCREENS else day, "VAL", place, (1280, 720))
    )
    said = shown.ui.dump()
    assert len(shown.ui.texts()) > 4
    assert WORDS.get(place, "").casefold() in said.casefold(), said
    screenshot.write(shown, tmp_path / "x.png")
    assert (tmp_path / "x.png").stat().st_size > 5000
    shown.close()


def test_the_page_on_the_game_names_every_panel():
    page = (Path(__file__).parents[2] / "docs" / "reference" / "game.md").read_text(encoding="utf-8")
    part = page[page.index("<!-- panels -->") : page.index("<!-- end of panels -->")]
    named = {word.strip("`,. ") for word in part.split() if word.startswith("`")}
    assert named == set(screenshot.PLACES)


def test_words_instead_of_a_picture_and_faults_in_a_line():
    runner = CliRunner()
    said = runner.invoke(app, ["shot", "tutorial", "--as", "VAL", "--panel", "start", "--text"])
    assert said.exit_code == 0 and "The Compact" in said.output
    wrong = runner.invoke(app, ["shot", "tutorial", "--panel", "nonsense", "--text"])
    assert wrong.exit_code != 0


@pytest.mark.parametrize(
    ("panel", "message"),
    [
        ("operations", "no state is played: name one with --as"),
        ("state:ZZZ", "there is no 'ZZZ' among the states: BRE"),
        ("handover:ZZZ", "there is no 'ZZZ' among the states: BRE"),
        ("organisation:ZZZ", "there is no 'ZZZ' among the organisations: COMPACT"),
        ("amend:ZZZ", "there is no 'ZZZ' among the organisations: COMPACT"),
        ("handbook:ZZZ", "there is no 'ZZZ' among the articles: "),
        ("council:x", "takes a serial number"),
        ("council:999", "there is no motion 999 on "),
        ("vote:999", "there is no ruling 999 on "),
        ("crisis:-1", "there is no crisis -1 on "),
        ("history:ZZZ", "there is no 'ZZZ' among the topics: all"),
        ("decision:999", "no state is played: name one with --as"),
    ],
)
def test_a_panel_without_a_valid_subject_gives_one_error(panel, message):
    result = CliRunner().invoke(app, ["shot", "tutorial", "--panel", panel, "--text"])
    assert result.exit_code == 1 and isinstance(result.exception, SystemExit)
    assert message in result.output and result.output.count("error:") == 1


@pytest.fixture
def real_timeline_view():
    window = App((1280, 720), headless=True, settings=Settings())
    view = View(window, Game.start("real-timeline", 7, {}))
    yield view
    view.quit()
    window.close()


def test_an_organisation_is_refused_until_it_exists(real_timeline_view):
    view = real_timeline_view
    later = [code for code in view.game.names.organisations if not view.snapshot.organisation("present", code)]
    other = next(code for code in later if code != view.focus)
    with pytest.raises(ValueError, match=f"{other} does not exist on 1992"):
        check_subject(view, "organisation", other)
    check_subject(view, "organisation", view.focus)


def test_present_and_past_serial_numbers_are_accepted_only_by_their_own_panel(real_timeline_view):
    view, seen = real_timeline_view, {"crisis": set(), "council": set()}
    for year in range(1993, 2023):
        view.game.advance(date(year, 1, 7), answers=False)
        for panel, table in (("crisis", "crises"), ("council", "proposals")):
            seen[panel].update(getattr(view.snapshot.world, table)["serial"][view.snapshot.open_rows(table)].tolist())
    assert seen["crisis"] and min(seen["crisis"]) not in view.snapshot.world.crises["serial"]
    seen["vote"] = {view.game.rulings[-1].serial}
    for panel, serials in seen.items():
        for serial in serials:
            check_subject(view, panel, str(serial))
    with pytest.raises(ValueError, match=r"there is no ruling \d+ on 2022-01-07; the latest serial numbers are \d+"):
        check_subject(view, "vote", str(max(seen["crisis"])))


def test_a_save_is_matched_with_a_scenario_given_by_its_path():
    corpus = Path(__file__).parents[1] / "released" / "7c13c6b"
    save = corpus / "saves" / "own-world.article4"
    assert load_save(save, str(corpus / "worlds" / "warsaw-pact")).scenario.id == "warsaw-pact"
    with pytest.raises(ValueError, match="is a game of warsaw-pact, not of tutorial"):
        load_save(save, "tutorial")
