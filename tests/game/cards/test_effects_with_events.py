"""Cards with effects that need an event, played in the manual's Warsaw Pact example."""

from datetime import date, timedelta
from pathlib import Path
from shutil import copytree

import pytest

from sim.authoring.checks.check import report
from sim.game.session import Game
from sim.game.storage import saves
from sim.gui.map.marker_anchors import land_at
from sim.gui.map.territory import Territory
from sim.rules.engine.run import Run
from sim.rules.orders.card_actions import Act
from sim.rules.vocab import kinds
from sim.scenario.build import build
from sim.scenario.load import examine, load

EXAMPLE = Path(__file__).parents[3] / "docs" / "examples" / "warsaw-pact"
MOD = """format: 3
id: mod
title: A mod
extends: pact
cards:
  test:
    bookmark: hot-summer
    seats: [POL, HUN]
    whom: ally
    place: capital
    speaker: {office: minister}
    title: The test
    text: A text
    stake: A stake
    answers:
      a: {title: A, works: {says: It is done., do: [EFFECT]}}
      b: {title: B, works: {says: B., home: 5}}
    leave: {says: C.}
"""


def written(folder: Path, effect: str) -> str:
    copytree(EXAMPLE, folder / "pact", dirs_exist_ok=True)
    (folder / "mod.yaml").write_text(MOD.replace("EFFECT", effect), "utf-8")
    return str(folder / "mod.yaml")


def answered(folder: Path, effect: str) -> Game:
    """Return a game in which Hungary has just given the answer with an effect, on a card about Romania."""
    game = Game.start(written(folder, effect), 1, {"HUN": "person"}, bookmark="hot-summer")
    assert game.note_act(Act("HUN", "test", "a", "works", "ROU")) is None
    return game


def days_pass(game: Game, days: int) -> None:
    until = game.today + timedelta(days=days)
    while game.today < until and not game.is_over:
        game.pass_time(until, answers=False)


def rows(game: Game, kind: int):
    chronicle = game.space.world.chronicle
    return chronicle[(chronicle["kind"] == kind) & (chronicle["day"] >= date(1991, 5, 1).toordinal())]


def test_a_message_and_a_new_name_survive_a_save(tmp_path):
    game = answered(tmp_path, "{message: {text: Hello}}, {rename: {state: me, name: Pannonia}}")
    (message,) = rows(game, kinds.E_MESSAGE)
    days_pass(game, 1)
    saves.save(game, tmp_path / "game.article4")
    (tmp_path / "mod.yaml").unlink()
    names = saves.load(tmp_path / "game.article4").names
    assert names.message(message["subject"], message["detail"]) == "Hello"
    assert [names.words("states", state) for state in ("HUN", "POL")] == ["Pannonia", "Poland"]


def test_a_card_can_end_the_game(tmp_path):
    game = answered(tmp_path, "{end_game: {outcome: won, state: me}}")
    days_pass(game, 1)
    assert game.is_over and game.ending[1:3] == ("won", "HUN") and game.ending.words == "It is done."


def test_an_effect_expires_on_its_day(tmp_path):
    game = answered(tmp_path, "{leader_exit: {state: whom, how: died, vacancy: 10}}")
    days_pass(game, 15)
    (successor,) = rows(game, kinds.E_LEADER)
    assert (successor["who"], successor["day"]) == (game.names.state("ROU"), date(1991, 5, 11).toordinal())


def test_a_crisis_is_fought_over_its_own_places(tmp_path):
    game = answered(tmp_path, "{crisis: {kind: unrest, target: me, places: {pecs: {name: Pecs, kind: city, at: [18.2, 46.1]}}}}")
    days_pass(game, 1)
    world = game.space.world
    (crisis,) = world.crises[(world.crises["stage"] == kinds.CRISIS_OPEN) & (world.crises["target"] == game.names.state("HUN"))]
    assert game.names.text("events", crisis["event"]) == "The test"
    assert world.theatre_places["longitude"][crisis["theatre"], 0] == pytest.approx(18.2)


def test_polls_and_recognitions_reach_the_council_and_the_chronicle(tmp_path):
    effects = (
        "{poll: {state: me, organisation: alliance}}, {recognition: {by_request_of: me, organisation: alliance, of: Croatia}}"
    )
    game = answered(tmp_path, effects)
    assert len(rows(game, kinds.E_POLL)) == 1 and report(tmp_path / "mod.yaml").findings == ()
    motions = game.space.world.proposals
    assert game.names.state("HUN") in motions["proposer"][motions["stage"] == kinds.PROPOSAL_OPEN]


@pytest.mark.parametrize("effect", ["{rename: {state: PLO, name: X}}", "{rename: {state: me}}"])
def test_an_error_in_such_an_effect_is_reported_once_in_the_card(tmp_path, effect):
    (fault,) = examine(written(tmp_path, effect)).faults
    assert (Path(fault.place.file).name, fault.place.line) == ("mod.yaml", 16) and "card--" not in fault.message


def test_the_example_checks_and_runs():
    assert report(EXAMPLE).findings == ()
    start = build(load(EXAMPLE))
    run = Run(start, 1)
    run.finish()
    states = run.space.world.states
    assert states["ended"][start.names.state("CSK")] and states["present"][start.names.state("SVK")]
    owners = Territory(start.scenario.map, start.names.states).on(1)[0]
    hosts = {name: land_at(owners, base.at, start.scenario.map.regions) for name, base in start.scenario.bases.items()}
    assert hosts == {"legnica": "POL", "wuensdorf": "DDR"}
