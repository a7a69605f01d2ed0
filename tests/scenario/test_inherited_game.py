"""A scenario that extends another inherits its bookmarks and cards, and can change them one by one."""

import re
from datetime import date
from pathlib import Path
from shutil import copytree

import pytest

from sim.authoring.checks.check import report
from sim.game.core.setup import GameStart, Setup
from sim.gui.screens.common.card_text import story_text
from sim.scenario.build import build
from sim.scenario.load import examine, load, load_for_runs, load_text
from sim.scenario.merging.resolve import resolve

pytestmark = pytest.mark.extended

DOCS = Path(__file__).parents[2] / "docs"
FOLLOWER = """
  sequel:
    bookmark: hot-summer
    seats: [POL]
    after: {card: legnica, answers: [allow], delay: 9}
    place: capital
    speaker: {office: minister}
    title: A sequel
    text: A text
    stake: A stake
    answers:
      a: {title: A, costs: {treasury: 1}, works: {says: A., home: 6}}
      b: {title: B, costs: {influence: 1}, works: {says: B., home: 5}}
    leave: {says: C.}
"""


@pytest.fixture
def mod(tmp_path):
    """Return a function that writes a mod of the manual's example. The mod's own lines begin with line 5."""
    parent = copytree(DOCS / "examples" / "warsaw-pact", tmp_path / "pact")
    (parent / "game.yaml").write_text((parent / "game.yaml").read_text("utf-8") + FOLLOWER, "utf-8")

    def write(text: str) -> Path:
        (tmp_path / "mod.yaml").write_text(f"format: 3\nid: mod\ntitle: A mod\nextends: pact\n{text}\n", "utf-8")
        return tmp_path / "mod.yaml"

    return write


def test_one_card_goal_and_seat_can_be_changed_or_removed(mod):
    path = mod(
        "remove: [cards.notice, bookmarks.hot-summer.seats.HUN]\n"
        "cards: {legnica: {answers: {demand: {chance: 0.9}}}}\n"
        "bookmarks: {hot-summer: {seats: {POL: {aims: {calm: {title: Quiet}}}}}}"
    )
    scenario = load(path).scenario
    seats = scenario.bookmarks["hot-summer"].seats
    assert [*scenario.cards] == ["round-table", "western-loan", "legnica", "sequel"] and [*seats] == ["POL"]
    assert scenario.cards["legnica"].answers["demand"].chance == 0.9 and "allow" in scenario.cards["legnica"].answers
    assert seats["POL"].aims["calm"].title == {"en": "Quiet"} and scenario.map.borders
    assert report(path).notes == ()


@pytest.mark.parametrize(
    ("text", "meant"),
    [
        ("cards: {legnika: {title: Tanks}}", "legnica"),
        ("bookmarks: {hot-sumer: {heat: 3}}", "hot-summer"),
        ("bookmarks: {hot-summer: {seats: {POL: {aims: {clam: {day: 1992-01-01}}}}}}", "calm"),
    ],
)
def test_changing_what_the_parent_lacks_is_one_error(mod, text, meant):
    (fault,) = examine(mod(text)).faults
    assert (fault.key, Path(fault.place.file).name, fault.place.line) == ("nothing-to-change", "mod.yaml", 5)
    assert f'did you mean "{meant}"' in fault.suggestion


def test_what_names_something_removed_is_left_out_with_a_note(mod):
    path = mod("remove: [bases.legnica, events.gdansk-strike]")
    scenario, notes = load(path).scenario, "\n".join(report(path).notes)
    assert [*scenario.cards] == ["round-table", "western-loan", "notice"] and [*scenario.bookmarks["hot-summer"].seats] == ["HUN"]
    for left_out in ("card legnica", "card sequel", "goal hot-summer/POL/calm", "POL/garrison", "seat hot-summer/POL"):
        assert left_out in notes
    assert load_text(resolve(path).text()).scenario.cards == scenario.cards


def test_a_changed_card_that_names_something_removed_is_an_error(mod):
    faults = examine(mod("remove: [bases.legnica]\ncards: {legnica: {title: Tanks}}")).faults
    assert [(fault.key, fault.place.line) for fault in faults] == [("removed-and-used", 5)]


def test_a_narrower_span_leaves_out_what_is_outside_it(mod):
    later = mod("span: {from: 1991-06-01, to: 1992-12-31}")
    assert not load(later).scenario.bookmarks and not load(later).scenario.cards
    assert "bookmark hot-summer: dated outside the span" in report(later).notes[0]
    shorter = load(mod("span: {from: 1990-01-01, to: 1992-01-31}")).scenario
    bookmark = shorter.bookmarks["hot-summer"]
    assert bookmark.until == date(1992, 1, 31) and [*bookmark.seats["POL"].aims] == ["calm"] and "notice" not in shorter.cards


@pytest.mark.parametrize(
    ("text", "since"),
    [
        ("events: {x: {at: 1990-06-01, do: [{leave: {organisation: WTO, state: ROU}}]}}", date(1990, 6, 1)),
        ("events: {x: {at: 1991-06-01, do: [{leave: {organisation: WTO, state: ROU}}]}}", None),
        ("states: {POL: {stability: 0.9}}", date(1990, 1, 1)),
        ("states: {POL: {name: Polonia}}", None),
        ("states: {POL: {stability: 0.9}}\nbookmarks: {hot-summer: {story: All is calm.}}", None),
    ],
)
def test_players_and_authors_are_told_when_history_differs_before_a_bookmark(mod, text, since):
    bookmark = load(mod(text)).scenario.bookmarks["hot-summer"]
    assert bookmark.differs_since == since
    assert ("changes history from 1990" in story_text(bookmark)) == bool(report(mod(text)).notes) == (since is not None)


def test_the_manuals_mod_starts_in_the_same_world_as_its_parent(tmp_path):
    text = re.search(r"```yaml\n# mod\n(.*?)```", (DOCS / "mods.md").read_text("utf-8"), re.DOTALL)[1]
    (path := tmp_path / "mod.yaml").write_text(text, "utf-8")
    assert report(path).findings == ()
    mine, theirs = (
        GameStart(Setup(one, 1, {"KAZ": "person"}, bookmark="bloody-january")) for one in (str(path), "real-timeline")
    )
    assert "gas-prices" in mine.scenario.cards and len(mine.scenario.cards) > 100
    for table in ("states", "seats", "crises"):
        assert getattr(mine.start.space.world, table).tobytes() == getattr(theirs.start.space.world, table).tobytes()


def test_runs_skip_inherited_cards_and_are_the_same_without_them():
    light, whole = load_for_runs("ballot-2010"), load("ballot-2010")
    assert whole.scenario.cards and not light.scenario.cards and build(light).digest == build(whole).digest


def test_errors_of_structure_script_and_cards_are_reported_in_one_pass(mod):
    path = mod(
        "states: {POL: {stabilty: 0.3}}\n"
        "events:\n"
        "  a: {at: soon, crisis: {kind: unrest, target: POL}}\n"
        "  b: {when: 'stability(PLO) < 0.2 and crisis_open(a)', do: [{session: {organisation: WTO}}]}\n"
        "  c: {after: a, do: [{base: {base: legnika, state: close}}]}\n"
        "cards: {notice: {when: 'membr(me, alliance)'}}"
    )
    assert sorted(fault.place.line for fault in examine(path).faults) == [5, 7, 8, 9, 10]
