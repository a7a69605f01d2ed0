"""Troops that states send without a council, and the occupation of a whole country."""

import pytest
from script_world import BASE
from watched_run import WatchedRun, event

from sim.game.core.snapshot import Snapshot
from sim.rules.compiler import call
from sim.rules.vocab import deals, kinds, theatre
from sim.rules.world.promises import covers_force
from sim.scenario.build import build
from sim.scenario.geography.atlas import shipped_atlas
from sim.scenario.geography.land_claims import LandClaims
from sim.scenario.load import load_text

RISING = "  rising: {at: 2000-01-31, crisis: {kind: insurgency, target: FEN, intensity: 0.8, men: 15000, holders: 30000}}\n"
STATION = event("{send_troops: {from: [ARD, BOR], to: FEN, troops: 1000}}")
OCCUPY, FREE = event("{occupy: {piece: BOR, by: FEN}}", "2000-06-01"), event("{occupy: {piece: BOR, by: BOR}}", "2002-06-01")


def test_troops_help_the_side_that_they_are_sent_to():
    def count_falls(side: str) -> int:
        start = WatchedRun(
            RISING + (side and event(f"{{send_troops: {{from: ARD, of: rising, side: {side}, troops: 60000}}}}"))
        ).start
        return sum(WatchedRun(start, seed).through("2003-01-01")["overthrown(FEN)"] == 1 for seed in range(30))

    assert count_falls("holder") < count_falls("") < count_falls("challenger")


def test_both_sides_can_have_helpers_and_each_bears_its_own_losses():
    sends = "{send_troops: {from: [BOR, CEL], to: FEN, troops: 50%}}, {send_troops: {from: ARD, to: FEN, side: challenger}}"
    run = WatchedRun(RISING.replace("men:", "until: 2001-06-01, men:") + event(sends)).through("2000-02-05")
    guests = (one for one in run.run.space.world.formations[0] if one.guest)
    sides = {run.start.names.states[one.owner]: one.side for one in guests}
    assert sides == {"BOR": theatre.HOLDER, "CEL": theatre.HOLDER, "ARD": theatre.CHALLENGER}
    run.through("2002-01-01")
    assert all(run[f"soldiers_lost({state}) > 0 and troops_abroad({state}) < 0.001"] for state in sides)
    assert not run.run.space.world.deployments["serial"].any() and not run.rows(kinds.E_MOBILISED)


def test_stationed_troops_travel_and_stay_until_their_own_state_recalls_them():
    run = WatchedRun(STATION + event("{recall_troops: {state: BOR, in: FEN}}", "2002-01-10"))
    hosted = [run.through(day)["troops_hosted(FEN)"] for day in ("2000-02-01", "2002-01-01", "2002-04-01")]
    assert hosted[0] < 2000 and hosted[1:] == [2000, 1000] and run["troops_abroad(BOR)"] == 0 and run["deployed(PACT)"] == 0


def test_a_group_sends_and_recalls_troops():
    events = STATION.replace("[ARD, BOR]", "north") + event("{recall_troops: {state: north, in: FEN}}", "2001-01-10")
    run = WatchedRun(events + "groups: {north: [ARD, BOR, FEN]}\n")
    assert [run.through(day)["troops_hosted(FEN)"] for day in ("2001-01-01", "2001-04-01")] == [2000, 0]


def test_troops_leave_after_their_days():
    run = WatchedRun(STATION.replace("1000", "1000, days: 100"))
    assert [run.through(day)["troops_hosted(FEN)"] for day in ("2000-05-01", "2000-07-01")] == [2000, 0]


def test_repeated_reinforcements_neither_fill_the_pool_nor_exceed_the_army():
    run = WatchedRun("  more: {hazard: 12, once: false, do: [{send_troops: {from: CEL, to: FEN, troops: 200}}]}\n")
    assert run.through("2008-01-01")["troops_sent(CEL, FEN)"] == run["active_military(CEL)"] == 9000


def test_troops_that_are_stationed_nearby_go_first():
    events = event("{send_troops: {from: ARD, to: BOR, troops: 50000}}") + event(
        "{war: {from: [BOR, ARD], on: FEN, troops: {ARD: 50000}, until: 2001-01-01}}", "2000-06-01"
    )
    near = build(load_text(BASE.replace("name: {en: Borland},", "name: Borland, neighbours: [FEN],") + events, "test.yaml"))
    assert [WatchedRun(one).through("2000-06-01")["troops_abroad(ARD)"] for one in (near, events)] == [50000, 100000]


def test_a_partner_is_at_war_until_its_own_ceasefire():
    war = event("{war: {from: [BOR, ARD], on: FEN, until: 2001-01-01}}")
    run = WatchedRun(war + event("{ceasefire: {between: [FEN, ARD]}}", "2000-02-10"))
    assert run.through("2000-02-09")["at_war(ARD, FEN)"]
    assert run.through("2000-02-10")["at_war(BOR, FEN) and not at_war(ARD, FEN)"]


def test_a_doctrine_keeps_the_troops_at_home():
    run = WatchedRun(event("{set: {troops_at_home: BOR, to: true}}", "2000-01-05") + STATION).through("2000-06-01")
    assert (run["troops_sent(ARD, FEN)"], run["troops_sent(BOR, FEN)"]) == (1000, 0)


def test_an_occupied_state_has_no_army_until_it_is_freed():
    run = WatchedRun(STATION + OCCUPY + event("{shift: {active_military: BOR, by: -50%}}", "2001-06-01") + FREE)
    days = ("2000-05-31", "2000-06-01", "2002-05-31", "2002-06-01", "2003-06-01")
    seen = [(run.through(day)["active_military(BOR)"], run["troops_abroad(BOR)"]) for day in days]
    assert seen == [(70000, 1000), (0, 0), (0, 0), (35000, 0), (35000, 0)]
    assert "Fenland occupies the whole of Borland" in run.chronicle()


def test_an_occupied_state_has_no_vote_until_it_is_freed():
    motion = "{propose_amendment: {organisation: PACT, by: ARD, set: {days: 5}}}"
    run = WatchedRun(OCCUPY + FREE + event(motion, "2001-01-10") + event(motion.replace("5", "6"), "2003-01-10"))
    ballots = [votes for ruling, votes in run.through("2003-03-01").rulings if ruling.matter == kinds.AMENDMENT]
    assert [ballots[index]["choice"][run.start.names.state("BOR")] == kinds.BARRED for index in (0, -1)] == [True, False]


@pytest.mark.parametrize("sides", ["target: FEN, by: BOR", "target: BOR, by: FEN"])
def test_an_occupied_state_has_no_border_clashes(sides):
    clash = event(f"{{crisis: {{kind: border_clash, {sides}, intensity: 0.2}}}}", "2001-01-10")
    assert [len(WatchedRun(one + clash).through("2001-02-01").rows(kinds.E_CRISIS_OPENED)) for one in ("", OCCUPY)] == [1, 0]


def test_an_occupation_ends_with_the_occupier():
    run = WatchedRun(OCCUPY + event("{dissolve: {state: FEN}}", "2001-01-10"))
    assert run.through("2001-01-10")["not occupied(BOR) and active_military(BOR) == 70000"]


@pytest.mark.parametrize(("piece", "is_whole"), [("BOR", True), ("BLR", True), ("MDA", False)])
def test_a_country_is_a_piece_without_being_declared(piece, is_whole):
    text = BASE.replace("map: {", "map: {shown_as: {BOR: [BLR]}, ") + OCCUPY.replace("BOR", piece)
    run = WatchedRun(build(load_text(text, "test.yaml"))).through("2000-06-01")
    _, holders = LandClaims(run.start.scenario.map, shipped_atlas()).after_transfers(run.run.day, {}, {piece: "FEN"})
    assert run["occupied(BOR)"] == is_whole == (holders[shipped_atlas().place("BLR")] == "FEN")


def test_invaders_are_no_guests_and_expeditions_bear_their_senders_names():
    sends = "{send_troops: {from: [BOR, CEL], to: FEN, troops: 5000}}, {send_troops: {from: ARD, to: FEN, side: challenger}}"
    run = WatchedRun(RISING.replace("men:", "until: 2001-06-01, men:") + event(sends)).through("2000-02-05")
    run.through(int(run.run.space.world.deployments["arrives"][:2].max()))
    assert run["troops_sent(ARD, FEN)"] > 0
    assert run["troops_hosted(FEN)"] == run["troops_sent(BOR, FEN) + troops_sent(CEL, FEN)"] > 0
    snapshot = Snapshot(run.run.space, run.start.names)
    assert snapshot.sender_label(0) in ("Borland +1", "Celia +1") and snapshot.sender_label(1) == "Ardia"
    assert snapshot.is_arriving(0) and not Snapshot(run.through("2000-08-01").run.space, run.start.names).is_arriving(0)


def test_the_chronicle_says_when_losses_end_an_expedition():
    events = RISING.replace("men:", "until: 2008-06-01, men:") + event("{send_troops: {from: BOR, to: FEN, troops: 500}}")
    run = WatchedRun(events + "parameters: {patience: 0.01}\n").through("2008-01-01")
    assert "Borland will bear no more losses" in run.chronicle()


@pytest.mark.parametrize(("side", "is_kept"), [("holder", True), ("challenger", False)])
def test_only_troops_on_the_creditors_side_keep_a_promise_of_troops(side, is_kept):
    sends = event(f"{{send_troops: {{from: ARD, to: FEN, side: {side}}}}}")
    world = WatchedRun(RISING.replace("men:", "until: 2001-06-01, men:") + sends).through("2000-02-05").run.space.world
    force = int((world.deployments["organisation"] < 0).argmax())
    promise = world.promises[0, 0]
    promise.term, promise.subject, promise.creditor = deals.TROOPS, 0, world.deployments[force].host
    assert call(covers_force, world, 0, 0, force) == is_kept
