"""From the request to the attacker's reaction, in whole runs of a small world."""

from datetime import date
from typing import NamedTuple

import numpy as np
import pytest
import yaml

from sim.rules.compiler import call
from sim.rules.engine.council_days import FREE, LONGEST, answer_ahead
from sim.rules.engine.run import Run
from sim.rules.fights.order_preview import SEEN, look_ahead
from sim.rules.living_history.deterrence import belief_in_help
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.scenario.build import build
from sim.scenario.load import load_text

WORLD = """
format: 3
id: frontier
title: A frontier
span: {from: 2000-01-01, to: 2000-12-31}
focus: PACT
parameters: {appeal_habit: 2, bargaining: 0}
states:
  BIG: {name: Big, capital: {name: B, latitude: 52, longitude: 38}, population: 9.0e+7, gdp: 9.0e+11, active_military: 700000}
  PAL: {name: Pal, capital: {name: P, latitude: 52, longitude: 42}, population: 9.0e+6, gdp: 4.0e+10, active_military: 50000}
  FAR: {name: Far, capital: {name: F, latitude: 50, longitude: 34}, population: 5.0e+7, gdp: 9.0e+11, active_military: 400000}
  MID: {name: Mid, capital: {name: M, latitude: 50, longitude: 40}, population: 8.0e+6, gdp: 2.0e+10, active_military: 40000}
  RIV: {name: Riv, capital: {name: R, latitude: 48, longitude: 43}, population: 2.0e+7, gdp: 8.0e+10, active_military: 90000}
pairs:
  BIG-MID: {affinity: 0.7}
  MID-RIV: {affinity: -0.5}
organisations:
  PACT:
    name: The Pact
    leading: BIG
    members: {BIG: {signed_force: true}, PAL: {signed_force: true}, MID: {signed_force: true}}
    charter:
      ladder: [consultation, statement, aid, force, defence]
      in_case_of: {attack: defence, border: aid, otherwise: aid}
      contestable: [border]
      needs: request
events:
  attack:
    at: 2000-03-01
    crisis: {kind: aggression, target: MID, by: RIV, intensity: 0.7, clarity: 0.6, delimited: false, enough: 0.1, men: 9000,
             troops: modern, holders: 3000}
"""
SECOND = """
organisations:
  RING:
    name: The Ring
    leading: FAR
    members: {FAR: {}, MID: {}}
    charter: {ladder: [consultation, aid, defence], in_case_of: {attack: defence}, needs: request}
"""
SEEDS = range(1, 41)


def merged(base, more):
    return base | {key: merged(base.get(key, {}), one) if isinstance(one, dict) else one for key, one in more.items()}


def start_of(*changes):
    document = yaml.safe_load(WORLD)
    for change in changes:
        document = merged(document, yaml.safe_load(change))
    return build(load_text(yaml.safe_dump(document, sort_keys=False)))


class History(NamedTuple):
    rows: np.ndarray
    decisions: list

    def of(self, kind):
        return self.rows[self.rows["kind"] == kind]

    def has(self, kind):
        return len(self.of(kind)) > 0

    @property
    def end(self):
        """The first fight's outcome and its dead."""
        row = self.of(kinds.E_OUTCOME)[0]
        return int(row["detail"]), float(row["value"])


def history(start, seed, vote=None, reaction=None, on_aid=None):
    """Simulate a run. Every vote on force, rulings included, is `vote`, and the attacker's reaction is `reaction`, if given."""
    run, rows, decisions = Run(start, seed), [], []
    world = run.space.world
    for day in (*range(date(2000, 3, 2).toordinal(), date(2000, 3, 20).toordinal()), None):
        for part in run.live(day):
            rows.append(part.events)
            decisions += [one.ruling for one in part.rulings]
        forces = world.proposals["serial"][(world.proposals["serial"] > 0) & (world.proposals["matter"] == kinds.USE_OF_FORCE)]
        kind = world.decisions["kind"]
        if vote is not None:
            world.decisions["option"][(kind == kinds.VOTE) & np.isin(world.decisions["subject"], forces)] = vote
        if on_aid is not None:
            aid = world.proposals["serial"][(world.proposals["serial"] > 0) & (world.proposals["matter"] == kinds.AID)]
            world.decisions["option"][(kind == kinds.VOTE) & np.isin(world.decisions["subject"], aid)] = on_aid
        if reaction is not None:
            world.decisions["option"][(kind == kinds.ESCALATE) & (world.decisions["organisation"] >= 0)] = reaction
    assert run.fault is None
    return History(np.concatenate(rows), decisions)


def share(histories, test):
    return np.mean([test(one) for one in histories])


def test_a_refusal_that_the_attacker_expected_leaves_the_fight_as_it_would_be_without_an_appeal():
    hopeless = start_of("organisations: {PACT: {habits: {help: -10}}}")
    silent = start_of("parameters: {appeal_habit: -5}\norganisations: {PACT: {habits: {appeal: -10}}}")
    pairs = [(history(hopeless, seed), history(silent, seed)) for seed in SEEDS]
    held = [(refused, alone) for refused, alone in pairs if refused.has(kinds.E_REJECTED) and refused.has(kinds.E_ATTACKER_HELD)]
    assert len(held) >= len(SEEDS) / 2
    assert share(held, lambda pair: pair[0].end[0] == pair[1].end[0]) >= 0.9


def test_troops_make_the_attacker_withdraw_and_a_ruling_without_troops_does_not():
    armed = start_of("organisations: {PACT: {habits: {help: -3}}}\nparameters: {contribute_habit: 4, standby_share: 0.05}")
    unarmed = start_of("states: {BIG: {active_military: 0}, PAL: {active_military: 0}}")
    helped, named = ([history(start, seed, vote=kinds.YES) for seed in SEEDS] for start in (armed, unarmed))
    assert share(helped, lambda one: one.has(kinds.E_ATTACKER_WITHDREW)) > 0.3
    assert all(one.end[0] == words.HELD_OUT for one in helped if one.has(kinds.E_ATTACKER_WITHDREW))
    assert share(named, lambda one: one.has(kinds.E_UPHELD)) > 0.9
    assert not any(one.has(kinds.E_ATTACKER_WITHDREW) for one in named)


def test_an_attacker_that_holds_must_face_the_troops():
    start = start_of("parameters: {contribute_habit: 4}")
    held = [history(start, seed, vote=kinds.YES, reaction=kinds.HOLD) for seed in SEEDS]
    met = [one for one in held if one.has(kinds.E_ATTACKER_HELD) and one.has(kinds.E_ARRIVED) and one.has(kinds.E_OUTCOME)]
    assert len(met) >= len(SEEDS) / 2
    kept = [one for one in met if one.end[0] == words.FROZEN_LINE]
    assert all(one.of(kinds.E_ARRIVED)["day"][0] <= one.of(kinds.E_OUTCOME)["day"][0] for one in kept)
    assert share(met, lambda one: one.end[0] != words.FROZEN_LINE) > 0.3


VALLEY = """
parameters: {contribute_habit: 4}
actors: {BAND: {name: The Band, men: 5000}}
organisations:
  PACT: {charter: {ladder: [consultation, defence], in_case_of: {border: defence, otherwise: defence}, contestable: []}}
events:
  attack:
    crisis:
      enough: 0.6
      men: 5000
      places:
        farms: {kind: villages, name: The farms, at: [41.0, 49], worth: 0.3, status: held}
        town: {kind: town, name: The town, at: [41.1, 49], worth: 0.3, status: held}
        road: {kind: road, name: The road, at: [41.2, 49], worth: 0.4, status: held}
"""


@pytest.mark.parametrize("enemy", ["{by: RIV}", "{kind: terror, by: BAND, aim: land, cause: 0.6, external: 1.0}"])
def test_stronger_allied_troops_retake_the_ground_from_a_state_and_from_rebels(enemy):
    start = start_of(VALLEY, f"events: {{attack: {{crisis: {enemy}}}}}")
    runs = [history(start, seed, vote=kinds.YES, reaction=kinds.HOLD) for seed in SEEDS]
    helped = [one for one in runs if one.has(kinds.E_MOBILISED)]
    assert len(helped) >= len(SEEDS) / 2
    # A limited offensive can reach its objective and stop within a week. Only troops that are there by then can undo it.
    in_time = [one for one in helped if (one.of(kinds.E_ARRIVED)["day"] < one.of(kinds.E_OUTCOME)["day"][0]).any()]
    assert len(in_time) >= 0.8 * len(helped)
    assert share(in_time, lambda one: one.end[0] in (words.HELD_OUT, words.SETTLED)) > 0.9
    assert share(helped, lambda one: one.end[0] in (words.HELD_OUT, words.SETTLED)) > 0.8


def test_an_attacker_presses_on_after_a_refusal_only_if_it_had_feared_troops():
    feared, dismissed = (start_of(f"organisations: {{PACT: {{habits: {{help: {habit}}}}}}}") for habit in (8, -10))
    surprised, confirmed = ([history(start, seed, vote=kinds.NO) for seed in SEEDS] for start in (feared, dismissed))
    assert share(surprised, lambda one: one.has(kinds.E_ESCALATED)) > 0.3
    assert not any(one.has(kinds.E_ESCALATED) for one in confirmed)
    assert not any(one.has(kinds.E_ATTACKER_WITHDREW) for one in surprised)


@pytest.mark.parametrize(("occurs", "is_released"), [("occurs: fixed", False), ("occurs: decided, decider: RIV", True)])
def test_troops_release_a_scripted_end_unless_it_is_a_fixed_fact(occurs, is_released):
    start = start_of(
        f"events: {{attack: {{{occurs}, crisis: {{until: 2000-06-01, ends: territory_lost}}}}}}",
        "parameters: {contribute_habit: 4, script_decided_habit: 3}",
    )
    assert history(start, 1, vote=kinds.NO).end[0] == words.TERRITORY_LOST
    helped = history(start, 1, vote=kinds.YES, reaction=kinds.STAND_DOWN)
    assert helped.end[0] == (words.HELD_OUT if is_released else words.TERRITORY_LOST)


@pytest.mark.extended
@pytest.mark.parametrize("rule", ["consensus", "majority"])
@pytest.mark.parametrize("habit", [0, 2])
def test_the_attacker_expects_what_the_council_and_the_patron_do(rule, habit):
    start = start_of(
        f"organisations: {{PACT: {{habits: {{help: {habit}}}, charter: {{votes: {{use_of_force: {rule}}}}}}}}}",
        "parameters: {appeal_habit: -2}",
    )
    run, state = Run(start, 1), start.names.state
    list(run.live(date(2000, 3, 1).toordinal()))
    belief = call(belief_in_help, run.space.world, run.setting, state("RIV"), state("MID"), 0.7, 0.6, 0, 1)
    arrivals = (kinds.E_ARRIVED, kinds.E_TROOPS_ARRIVED)
    runs = [Run(start, seed).finish()[0] for seed in range(300)]
    # Nobody can come to a raid that is over on its second day.
    lasting = [rows for rows in runs if (rows["day"][rows["kind"] == kinds.E_OUTCOME] > date(2000, 3, 2).toordinal()).any()]
    came = np.mean([np.isin(rows["kind"], arrivals).any() for rows in lasting])
    assert len(lasting) > 200
    assert belief == pytest.approx(came, abs=0.15)


def test_a_forecast_of_the_fight_includes_the_reaction():
    start = start_of("organisations: {PACT: {habits: {help: -3}}}\nparameters: {contribute_habit: 4, standby_share: 0.05}")
    run = Run(start, 1)
    list(run.live(date(2000, 3, 6).toordinal()))
    world, seen = run.space.world, np.zeros((200, len(SEEN)))
    look_ahead(world, run.setting, 0, 0, 1, 3650, 0.5, np.zeros((0, 2)), seen)
    assert (seen[:, 0] != words.RUNNING).all()  # an answer that is left open does not hold the fight up for ever
    run = Run(start, 1)
    list(run.live(date(2000, 3, 3).toordinal()))
    world = run.space.world
    run.setting.parameters["vote_habit"] = 30.0
    answer_ahead(world, run.setting, 0, FREE, np.zeros((LONGEST, 2)))
    look_ahead(world, run.setting, 0, 0, 1, 3650, 0.5, np.zeros((0, 2)), seen)
    # The lower bound only keeps the comparison from being empty. It is low because troops that are still on their way commit
    # their senders only in part (`backing_of`).
    assert 0.2 < world.theatres["withdraws"][0] <= (seen[:, 0] == words.HELD_OUT).mean() + 0.1


@pytest.mark.extended
def test_a_member_of_two_alliances_asks_both_and_each_answers_for_itself():
    start = start_of(SECOND, "organisations: {PACT: {habits: {help: -10}}, RING: {habits: {help: 10}}}")
    pact, ring = start.names.organisation("PACT"), start.names.organisation("RING")
    both = [one for one in (history(start, seed) for seed in SEEDS) if len(one.of(kinds.E_APPEAL)) > 1]
    assert len(both) >= 0.9 * len(SEEDS)
    for one in both:
        answers = one.of(kinds.E_ANSWERED)[:2]
        assert answers["organisation"].tolist() == [pact, ring]
        assert answers["detail"][0] < kinds.PEACEKEEPERS
    assert share(both, lambda one: one.has(kinds.E_ARRIVED)) > 0.9
    run = Run(start, 1)
    state = start.names.state
    assert call(belief_in_help, run.space.world, run.setting, state("RIV"), state("MID"), 0.7, 0.6, 0, 1) > 0.8


def requests(start):
    appeals = (history(start, seed).of(kinds.E_APPEAL) for seed in SEEDS)
    return {kinds.INSTRUMENTS[rows["detail"][0]] for rows in appeals if len(rows)}


UNREST = "events: {attack: {crisis: {kind: unrest, by: null, intensity: 0.9, troops: null, enough: 1}}}"


@pytest.mark.parametrize(
    ("law", "sought"),
    [
        ("{in_case_of: {revolt: force}}", "rapid_reaction_force"),
        ("{ladder: [aid, peacekeepers, force, defence], in_case_of: {revolt: [aid, force]}}", "rapid_reaction_force"),
        ("{ladder: [aid, defence], in_case_of: {revolt: defence}}", "collective_defence"),
        ("{contestable: [revolt]}", "rapid_reaction_force"),
        ("{ladder: [aid, defence], contestable: [revolt]}", "material_aid"),
        ("{contestable: []}", "material_aid"),
    ],
)
def test_a_government_in_a_revolt_asks_for_the_troops_that_its_own_charter_has(law, sought):
    assert requests(start_of(UNREST, f"organisations: {{PACT: {{charter: {law}}}}}")) == {sought}


@pytest.mark.parametrize(
    ("intensity", "habits", "sought"),
    [
        (0.7, "help: -10", "collective_defence"),
        (0.55, "help: -10", "material_aid"),
        (0.55, "help: 10", "collective_defence"),
        (0.3, "help: 10", "material_aid"),
        (0.3, "appeal: 6", "collective_defence"),
    ],
)
def test_a_request_follows_need_custom_and_near_the_threshold_the_expected_answer(intensity, habits, sought):
    crisis = f"events: {{attack: {{crisis: {{intensity: {intensity}}}}}}}"
    assert requests(start_of(crisis, f"organisations: {{PACT: {{habits: {{{habits}}}}}}}")) == {sought}


def test_refused_troops_are_not_voted_on_again_by_another_name():
    refused = history(start_of("events: {attack: {crisis: {delimited: true}}}"), 1, vote=kinds.NO)
    assert [one.instrument for one in refused.decisions if one.instrument in kinds.TROOPS] == [kinds.COLLECTIVE_DEFENCE]


@pytest.mark.parametrize(("army", "sought"), [(90_000, "statement"), (900_000, "collective_defence")])
def test_a_leading_power_asks_for_troops_only_against_a_larger_army(army, sought):
    start = start_of(f"states: {{RIV: {{active_military: {army}}}}}\nevents: {{attack: {{crisis: {{target: BIG}}}}}}")
    assert requests(start) == {sought}


def test_a_targets_own_motion_is_its_appeal_and_is_put_once():
    start = start_of(
        "parameters: {appeal_habit: -5}\norganisations: {PACT: {habits: {appeal: -10}}}",
        """events:
  call: {"on": {what: crisis_opened}, do: [{propose: {organisation: PACT, by: MID, measure: defence, crisis: attack}}]}
  again: {at: 2000-03-03, do: [{propose: {organisation: PACT, by: MID, measure: defence, crisis: attack}}]}""",
    )
    called = history(start, 1, vote=kinds.YES)
    assert len(called.of(kinds.E_APPEAL)) == 1
    on_war = [one for one in called.decisions if one.crisis > 0]
    assert [(bool(one.claim), one.instrument) for one in on_war] == [(True, 0), (False, kinds.COLLECTIVE_DEFENCE)]


@pytest.mark.parametrize(("vote", "granted"), [(kinds.YES, kinds.COLLECTIVE_DEFENCE), (kinds.NO, kinds.MATERIAL_AID)])
@pytest.mark.parametrize("measures", [("aid", "defence"), ("defence", "aid")])
def test_two_motions_of_a_target_are_both_voted_on_and_get_one_answer(measures, vote, granted):
    motions = ", ".join(f"{{propose: {{organisation: PACT, by: MID, measure: {one}, crisis: attack}}}}" for one in measures)
    start = start_of(
        "events: {attack: {crisis: {delimited: true}}}",
        f"events: {{call: {{at: 2000-03-02, do: [{motions}]}}}}",
        "parameters: {appeal_habit: -5}\norganisations: {PACT: {habits: {appeal: -10, help: 10}}}",
    )
    called = history(start, 1, vote=vote, on_aid=kinds.YES)
    verdicts = [(int(one.instrument), bool(one.verdict == kinds.ADOPTED)) for one in called.decisions if one.verdict]
    assert [adopted for measure, adopted in verdicts if measure == kinds.MATERIAL_AID] == [True]
    assert (kinds.COLLECTIVE_DEFENCE, vote == kinds.YES) in verdicts
    assert called.of(kinds.E_ANSWERED)["detail"].tolist() == [granted]


def test_an_attacker_that_may_not_wage_war_is_not_offered_to_press_on():
    run = Run(start_of(), 1)
    decisions = run.space.world.decisions
    list(run.live(date(2000, 3, 2).toordinal()))
    run.space.world.states["at_home_since"][run.start.names.state("RIV")] = run.day
    while not (is_reaction := (decisions["serial"] > 0) & (decisions["kind"] == kinds.ESCALATE)).any():
        assert run.day < run.last_day
        list(run.live(run.day + 1))
    assert decisions["legal"][is_reaction].tolist() == [1 << kinds.STAND_DOWN | 1 << kinds.HOLD]


def test_members_are_held_to_their_vote_on_a_claim_either_way():
    start = start_of("organisations: {PACT: {charter: {votes: {use_of_force: majority}}}}")
    run, (big, pal) = Run(start, 1), map(start.names.state, ("BIG", "PAL"))
    list(run.live(date(2000, 3, 3).toordinal()))
    decisions = run.space.world.decisions
    is_vote = decisions["kind"] == kinds.VOTE
    decisions["option"][is_vote] = np.where(decisions["state"][is_vote] == pal, kinds.NO, kinds.YES)
    ruling, troops = run.finish()[1][:2]
    assert ruling.ruling.claim and troops.ruling.instrument == kinds.COLLECTIVE_DEFENCE
    gained = troops.votes["term_anticipation"] - ruling.votes["term_anticipation"]
    assert gained[big] > 2.5 and gained[pal] < -1.5 and troops.votes["choice"][[big, pal]].tolist() == [kinds.YES, kinds.NO]


def test_allies_that_add_little_to_their_target_seldom_make_an_attacker_withdraw():
    def withdrawals(army):
        start = start_of("organisations: {PACT: {habits: {help: -3, appeal: 8}}}\nparameters: {contribute_habit: 4}")
        run = Run(start, 1)
        list(run.live(date(2000, 3, 3).toordinal()))
        run.space.world.states["active_military"][start.names.state("MID")] = army
        run.setting.parameters["vote_habit"] = 30.0
        answer_ahead(run.space.world, run.setting, 0, FREE, np.zeros((LONGEST, 2)))
        return run.space.world.theatres["withdraws"][0]

    assert 0 < withdrawals(5_000_000) < withdrawals(40_000) / 2


def test_the_scripts_own_troops_neither_release_its_end_nor_count_as_the_answer():
    sent = "events: {attack: {occurs: decided, decider: RIV, do: [{send_troops: {from: BIG, of: attack, troops: 2000}}]}}"
    changes = (sent, "parameters: {script_decided_habit: 3}")
    scripted = start_of(*changes, "events: {attack: {crisis: {until: 2000-06-01, ends: territory_lost}}}")
    assert history(scripted, 1, vote=kinds.NO, reaction=kinds.STAND_DOWN).end[0] == words.TERRITORY_LOST
    free = start_of(*changes)
    runs = [history(free, seed, vote=kinds.NO) for seed in range(1, 11)]
    assert any(one.has(kinds.E_ATTACKER_HELD) for one in runs) and not any(one.has(kinds.E_ATTACKER_WITHDREW) for one in runs)
