"""A member judges a treaty's terms once, for its vote, its ratification and its stay; and a force is cut only for a holdout."""

from collections import Counter
from datetime import date
from functools import cache

import numpy as np
import pytest
from end_to_end.treaty.threats import Laboratory, Threat, started

from sim.game.diplomacy.motion_view import MotionFork
from sim.game.review.alternatives import leave_to_ministers
from sim.game.session import Game
from sim.game.storage.saves import load, save
from sim.game.turns.table import Table
from sim.narration.crisis_trace import CrisisTrace
from sim.narration.motions import describe_motion
from sim.narration.rulings import as_values
from sim.narration.short_chronicle import ShortChronicler
from sim.rules.compiler import call
from sim.rules.engine.run import Run
from sim.rules.judgement.treaty import judge_amendment
from sim.rules.vocab import kinds
from sim.rules.world.business import RULE_CLAUSES

pytestmark = pytest.mark.extended
START, TABLED = "2016-01-01", date(2016, 2, 1)
BALLOT = {"voting": "ballot"}


def reform(by="RUS", parameters=None, **keys):
    event = {"at": str(TABLED), "do": [{"propose_amendment": {"organisation": "CSTO", "by": by, **keys}}]}
    return started("real-timeline", START, events={"reform": event}, parameters=parameters or {})


def histories(start, runs, until):
    for seed in range(1, runs + 1):
        drained = [*Run(start, seed).live(until.toordinal())]
        yield np.concatenate([part.events for part in drained]), [one for part in drained for one in part.rulings]


def count(start, runs, *event_kinds, until=date(2016, 4, 1)):
    rows = np.concatenate([events for events, _ in histories(start, runs, until)])
    return [int(((rows["kind"] == kind) & (rows["day"] >= TABLED.toordinal())).sum()) for kind in event_kinds]


def gains(start):
    run = Run(start, 1)
    [*run.live(TABLED.toordinal() + 1)]
    proposals = run.space.world.proposals
    (serial,) = proposals["serial"][(proposals["serial"] > 0) & (proposals["matter"] == kinds.AMENDMENT)]
    fork = MotionFork(run.space, run.setting, int(serial))
    fork.odds()
    return {start.names.states[state]: float(fork.space.world.votes["treaty_gain"][fork.slot, state]) for state in fork.votes()}


def test_the_judgement_is_the_same_whoever_tables_an_amendment_and_however_it_is_written():
    written_out = {"votes": {matter: {"rule": "majority"} for matter in ("statement", "aid", "use_of_force")}}
    first = gains(reform(**BALLOT))
    assert first["KAZ"] < -0.1
    assert gains(reform("ARM", **BALLOT)) == pytest.approx(first)
    assert gains(reform(set=written_out | {"session_month": 3})) == pytest.approx(first)


def test_a_member_values_a_force_on_its_own_soil_more_than_the_others_do():
    found = gains(reform(force={"station": "TJK"}, parameters={"treaty_guests": 0}))
    assert max(found, key=found.get) in ("TJK", "RUS") and found["TJK"] > 0.0 > found["BLR"]


def test_ending_the_veto_is_hard_and_opens_a_ratification_but_moving_the_session_is_neither():
    kinds_of = (kinds.E_AMENDED, kinds.E_RATIFICATION_OPENED, kinds.E_RATIFICATION_REFUSED)
    _, opened, refused = count(reform(**BALLOT), 300, *kinds_of)
    assert 15 < opened < 150 and 0 < refused < opened
    amended, opened, refused = count(reform(set={"session_month": 3}), 100, *kinds_of)
    assert amended > 85 and opened == refused == 0


def test_the_weight_of_obligations_acts_at_zero_and_at_four_times():
    passed = [
        count(reform(parameters={"treaty_obligations": weight}, **BALLOT), 100, kinds.E_RATIFICATION_OPENED)[0]
        for weight in (0.001, 6, 24)
    ]
    assert passed[0] > passed[1] + 15 > passed[2] + 30


def test_a_majority_rule_costs_less_among_members_with_like_interests():
    start = reform(**BALLOT)
    organisation = start.names.organisation("CSTO")
    members = np.flatnonzero(np.isin(start.space.world.seats["status"][organisation], kinds.IN))

    def gain(affinity):
        world = start.space.fork().world
        kaz, others = start.names.state("KAZ"), members[members != start.names.state("KAZ")]
        world.pairs["affinity"][kaz, others] = world.pairs["affinity"][others, kaz] = affinity
        clause = RULE_CLAUSES[kinds.USE_OF_FORCE]
        return call(judge_amendment, world, start.setting, organisation, kaz, clause, float(kinds.SIMPLE_MAJORITY), -1)[0]

    assert gain(0.0) < gain(0.5) < gain(0.95)


@cache
def invasion(year=2023, voting="consensus", **parameters):
    threat = Threat("real-timeline", f"{year}-03-01", "invasion", "ARM", "AZE", 30_000)
    events = {"invasion": {"at": f"{year}-05-01", "crisis": threat.crisis()}}
    return started(threat.world, threat.start, events=events, voting=voting, parameters=parameters)


def deeds_of_the_outvoted(year, **parameters):
    deeds = {"leaves": kinds.E_OUTVOTED_LEAVING, "shirks": kinds.E_CONTRIBUTION_REFUSED, "obeys": kinds.E_ARRIVED}
    seen = Counter()
    for events, rulings in histories(invasion(year, "ballot", **parameters), 300, date(year, 6, 1)):
        for one in (one for one in rulings if one.ruling.instrument in kinds.TROOPS and one.ruling.verdict == kinds.ADOPTED):
            for state in np.flatnonzero(one.votes["choice"] == kinds.NO):
                own = events[(events["who"] == state) & (events["day"] >= one.ruling.day)]["kind"]
                seen.update(name for name, kind in deeds.items() if kind in own)
    return seen


def test_an_outvoted_member_obeys_shirks_or_leaves():
    """Membership is worth much in 2016, and little in 2023."""
    unbound, attached, strict = (deeds_of_the_outvoted(2016, outvoted_obedience=one) for one in (0.0, 0.2, 0.8))
    assert unbound["obeys"] < attached["obeys"] < strict["obeys"] and strict["shirks"] > 0, (unbound, attached, strict)
    assert deeds_of_the_outvoted(2023, outvoted_exit=10)["leaves"] > deeds_of_the_outvoted(2023, outvoted_exit=0)["leaves"] == 0


def test_a_force_is_cut_only_for_a_holdout_whom_the_reports_name():
    start, cuts, forces = invasion(), 0, 0
    for events, rulings in histories(start, 400, date(2023, 6, 1)):
        cut = events[(events["kind"] == kinds.E_AMENDED) & (events["who"] >= 0)]
        assert (cut["whom"] >= 0).all()
        for one in (one for one in rulings if one.ruling.instrument in kinds.TROOPS and one.ruling.yes > 0):
            forces += 1
            if one.ruling.holdout and one.ruling.verdict in (kinds.ADOPTED, kinds.ADOPTED_LIMITED):
                cuts, holdout = cuts + 1, int(one.ruling.holdout) - 1
                name = start.names.text("states", holdout)
                assert holdout in cut["whom"] and one.votes["choice"][holdout] != kinds.NO
                assert as_values(one, start.names, "")["holdout"] == start.names.states[holdout]
                assert f"reduced to win over {name}" in describe_motion(one.ruling, start.names)
                chronicler = ShortChronicler(start, start.names, "en", 0, date(2023, 6, 1).toordinal())
                lines = (*chronicler.tell(events.view(np.recarray), rulings), *chronicler.rest())
                assert any(f"because {name} would block the whole" in line.text for line in lines)
    assert 0 < cuts < forces / 3  # about a quarter are cut, with a standard error of two points


@pytest.mark.parametrize(
    ("threat", "law", "words"),
    [
        (
            Threat("real-timeline", "2019-03-01", "invasion", "ARM", "TUR", 47_000),
            {"set": {"votes": {"use_of_force": {"binds": "all"}}}},
            "only a no keeps its troops at home",
        ),
        (Threat("real-timeline", "2023-03-01", "invasion", "ARM", "AZE", 30_000), BALLOT, "Russia is outvoted"),
        (Threat("real-timeline", "2019-03-01", "incursion", "KGZ", None, 8_000), BALLOT, "This force attacks the rebels"),
    ],
)
def test_a_trace_names_each_way_in_which_a_deeper_treaty_protects_less(threat, law, words):
    def is_named(design, seed):
        start = laboratory.prepared(threat, design)
        trace = CrisisTrace(Run(start, seed), start.names, range(day, day + 90))
        return any(words in effect for effects in trace.effects.values() for effect in effects)

    day = date.fromisoformat(threat.start).toordinal()
    laboratory = Laboratory([threat], {"deeper": law, "control": {"force": "none", "voting": "consensus"}})
    seed = next(seed for seed in range(1, 400) if is_named("deeper", seed))
    assert not is_named("control", seed)


def test_a_game_saved_in_mid_deployment_goes_on_as_it_would_have(tmp_path):
    file = tmp_path / "war.yaml"
    file.write_text(
        "format: 9\nextends: real-timeline\nstart: 2023-04-01\nforce: {men: 40000, station: KGZ}\n"
        "events: {war: {at: 2023-05-01, crisis: {kind: aggression, target: TJK, by: AFG, men: 30000}}}\n",
        "utf-8",
    )
    game = Game.start(str(file), 3, {"BLR": "person"})
    leave_to_ministers(game, date(2023, 5, 8).toordinal())
    contingents = game.space.world.contingents
    assert ((contingents["detached"] > 0) & (contingents["complete"] > game.day)).any()
    copy = load(save(game, tmp_path / "war.article4"))
    for one in (game, copy):
        leave_to_ministers(one, date(2023, 9, 1).toordinal())
    assert np.array_equal(game.space.buffer, copy.space.buffer)


def test_a_player_is_told_what_it_ratifies(tmp_path):
    file = tmp_path / "reform.yaml"
    file.write_text(
        "format: 9\nextends: real-timeline\nstart: 2016-01-01\nparameters: {vote_habit: 5}\n"
        "events: {reform: {at: 2016-02-01, do: [{propose_amendment: {organisation: CSTO, by: RUS, voting: ballot}}]}}\n",
        "utf-8",
    )
    table = Table(Game.start(str(file), 1, {"KAZ": "person"}), ("vote", "decision"))
    while "ratify" not in (question := table.question).briefs[0].ask:
        table.play("vote:yes" if "vote:yes" in question.briefs[0].captions else question.moves[0])
    assert "majority" in question.briefs[0].text
