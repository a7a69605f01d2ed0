"""Hooks, choices, waiting times, foundings, statements, units, land and the end of the game: what a scenario stages."""

from datetime import date

import pytest
from script_world import BASE, FIRST, Play, do, faults

from sim.rules.compiler import call
from sim.rules.engine.run import Run
from sim.rules.orders.dispatch import open_decisions, option_names
from sim.rules.vocab import kinds
from sim.rules.vocab.hooks import HOOKS
from sim.rules.world.chronicle import log_event
from sim.scenario.build import build
from sim.scenario.load import load_text

pytestmark = pytest.mark.extended  # with an empty cache, these rules take long to compile

TODAY = FIRST + 1
COUNT = "do: [{shift: {variable: count, by: 1}}]"


def heard(play):
    from sim.rules.script.triggers import hear

    call(hear, play.world, play.setting)


def lived(events, until=date(2000, 8, 1), seed=1):
    """A run of the whole engine."""
    run = Run(build(load_text(BASE + events, "test.yaml")), seed)
    for _ in run.live(until.toordinal()):
        pass
    assert run.fault is None
    return run


def count_of(run):
    return float(run.space.world.variables["value"][run.start.names.variable("count")])


# --------------------------------------------------------------------------------------------------------------- hooks


@pytest.mark.parametrize("hook", HOOKS, ids=lambda hook: hook.name)
def test_every_hook_hears_what_it_names_and_nothing_else(hook):
    play = Play(f"  echo: {{on: {hook.name}, {COUNT}}}\n")
    play.fire(TODAY)
    for kind in range(1, len(kinds.EVENT_KINDS)):
        if kind != hook.kind:
            call(log_event, play.world, kind, 0, 1, 0, 0, 0, 0.0, 0, 0, -1)
    heard(play)
    assert play.due("echo") > TODAY + 1000
    call(log_event, play.world, hook.kind, 0, 1, 0, 0, max(0, hook.fixed), 0.0, 0, 0, -1)
    heard(play)
    assert play.due("echo") == TODAY + 1
    play.fire(TODAY + 1)
    assert play.variable("count") == 1.0 and hook.meaning


@pytest.mark.parametrize(
    ("narrowed", "hears"),
    [
        ("state: CEL", True), ("state: BOR", False), ("other: FEN", True), ("other: ARD", False), ("kind: unrest", True),
        ("kind: terror", False), ("crisis: riot", True), ("crisis: other", False),
    ],
)  # fmt: skip
def test_a_hook_can_be_narrowed_down(narrowed, hears):
    crises = (
        "crisis: {kind: unrest, target: CEL, aggressor: FEN}}\n  other: {at: 2009-01-01, crisis: {kind: terror, target: BOR}}\n"
    )
    play = Play(f"  riot: {{at: 2000-01-02, {crises}  echo: {{on: {{what: crisis_opened, {narrowed}}}, delay: 3, {COUNT}}}\n")
    play.fire(TODAY)
    heard(play)
    assert bool(play.due("echo") == TODAY + 4) is hears


def test_what_cannot_be_asked_of_a_hook_is_told():
    (found,) = faults(f"  echo: {{on: {{what: member_left, other: ARD}}, {COUNT}}}\n")
    assert "`other` is not a valid filter for member_left" in found
    riot = f"  riot: {{at: 2000-01-02, {COUNT}}}\n"
    (found,) = faults(f"{riot}  echo: {{on: {{what: deployment_arrived, crisis: riot}}, {COUNT}}}\n")
    assert "`crisis` is not a valid filter for deployment_arrived" in found
    (found,) = faults(f"  echo: {{on: member_lef, {COUNT}}}\n")
    assert 'did you mean "member_left"' in found


def test_a_refused_appeal_a_vote_and_a_crisis_are_heard_in_a_lived_run():
    events = "  riot: {at: 2000-03-01, crisis: {kind: unrest, target: CEL, intensity: 0.6, until: 2000-06-01}}\n"
    for number, hook in enumerate(("appeal_made", "appeal_answered", "crisis_ended")):
        events += f"  echo{number}: {{on: {{what: {hook}, state: CEL}}, {COUNT}}}\n"
    found = {int(count_of(lived(events, seed=seed))) for seed in range(1, 4)}
    assert max(found) == 3, "somebody asked, was answered, and the crisis ended"
    assert min(found) >= 1, "the crisis ends in every run"


def test_a_hooked_event_happens_once_unless_it_may_return():
    for once, times in (("true", 1.0), ("false", 2.0)):
        play = Play(f"  echo: {{on: leader_changed, once: {once}, {COUNT}}}\n")
        for day in (TODAY, TODAY + 10):
            play.fire(day)
            call(log_event, play.world, kinds.E_LEADER, 0, -1, -1, 0, 0, 0.0, 0, 0, -1)
            heard(play)
            play.fire(day + 1)
        assert play.variable("count") == times


# ------------------------------------------------------------------------------------------------------------- hazards


def times_fired(hazard, seeds, years=5):
    """How often an event came up, over many seeds, by the script alone."""
    total = 0.0
    for seed in range(seeds):
        play = Play(f"  draw: {{hazard: {hazard}, once: false, {COUNT}}}\n", seed=seed)
        for monday in range(FIRST + 2, FIRST + 365 * years, 7):
            play.fire(monday)
        total += play.variable("count")
    return total / seeds / years


@pytest.mark.parametrize(
    ("hazard", "expected"),
    [
        ("{per_year: 0.5}", 0.5),
        ("{per_year: 0.5, clock: waiting}", 0.5),
        ("{per_year: 0.25, times: 'max(0, 2 * count(members(PACT)) - 4)'}", 0.5),
        ("{per_year: 5, if: flag(calm)}", 0.0),
        ("{per_year: 5, if: flag(calm), clock: waiting}", 0.0),
    ],
)
def test_a_hazard_comes_up_at_its_rate(hazard, expected):
    assert times_fired(hazard, seeds=12) == pytest.approx(expected, abs=0.28 if expected else 0.0)


def test_a_waiting_time_runs_only_while_the_condition_holds():
    play = Play(f"  draw: {{hazard: {{per_year: 3, if: flag(calm), clock: waiting}}, {COUNT}}}\n")
    for week in range(200):
        play.world.variables["value"][play.start.names.variable("calm")] = week % 2
        play.fire(FIRST + 2 + 7 * week)
        if play.event("draw").fired:
            break
    assert week % 2 == 1


# ------------------------------------------------------------------------------------------------------------- choices

LEASE = """  lease:
    at: 2000-01-02
    do:
      - choice:
          state: CEL
          title: {en: The lease}
          days: 5
          options:
            prolong: {title: Prolong it, weight: 3, do: [{shift: {variable: count, by: 1}}, {message: {text: Prolonged.}}]}
            closed: {title: Not open, condition: flag(calm), weight: 1000}
            end: {title: End it, weight: "variable(price) / 100", do: [{shift: {variable: count, by: 10}}]}
      - message: {text: After.}
  echo: {on: {what: option_chosen, crisis: lease}, do: [{shift: {variable: price, by: 1}}]}
"""


def test_the_computer_chooses_by_weight_among_open_options():
    from sim.rules.script.choices import settle_choice

    found = []
    for seed in range(1, 81):
        play = Play(LEASE, seed=seed)
        play.fire(TODAY)
        (slot,) = [place for place, decision in enumerate(play.world.decisions) if decision.serial > 0]
        call(settle_choice, play.world, play.setting, slot)
        found.append(play.variable("count"))
    assert set(found) == {1.0, 10.0}
    assert 10 <= found.count(10.0) <= 32, "three to one"


def test_a_choice_is_a_decision_that_a_person_can_take():
    run = Run(build(load_text(BASE + LEASE, "test.yaml")), 1)
    for _ in run.live(date(2000, 1, 4).toordinal()):
        pass
    (choice,) = [one for one in open_decisions(run.space, run.start.names) if one.kind == "choose"]
    assert (choice.state, choice.options, choice.deadline) == ("CEL", ("option_1", "option_3"), date(2000, 1, 7))
    assert option_names(kinds.CHOOSE, 2) == ("option_2",)
    row = next(row for row in run.space.world.decisions if row.serial == choice.serial)
    row.option, row.chosen_by = 2, kinds.BY_PERSON
    for _ in run.live(date(2000, 2, 1).toordinal()):
        pass
    assert count_of(run) == 10.0
    assert float(run.space.world.variables["value"][run.start.names.variable("price")]) == 101.0
    names = run.start.names
    assert names.words("choices", "lease") == "The lease" and names.words("options", "lease/2") == "End it"
    assert names.words("messages", "lease/1") == "After."


@pytest.mark.parametrize(
    ("options", "words"),
    [
        ("{a: {title: A, do: [{leader: {state: CEL}}]}}", "at least 2"),
        (
            "{a: {title: A, do: [{pressure: {kind: aid, from: ARD, on: CEL, strength: 0.2, days: 9}}]}, b: {title: B}}",
            "on: option",
        ),
        ("{a: {title: A, do: [{choice: {}}]}, b: {title: B}}", "a choice cannot be nested"),
        ("{a: {title: A, weight: flag(calm), do: [{leader: {state: CEL}}]}, b: {title: B}}", "a number is needed"),
        ("{a: {title: A, condition: price, do: [{leader: {state: CEL}}]}, b: {title: B}}", "price is a variable"),
        ("{a: {title: A, do: [{leader: {state: LEC}}]}, b: {title: B}}", 'there is no state "LEC"'),
    ],
)
def test_a_faulty_choice_is_one_clear_fault(options, words):
    found = faults(f"  act: {{at: 2000-01-02, do: [{{choice: {{state: CEL, title: Well, options: {options}}}}}]}}\n")
    assert len(found) == 1, found
    assert words in found[0] or ("at least 2" in words and "must be" in found[0])


# ------------------------------------------------------------------------------------------------------ the other effects


def test_a_founding_asks_every_signatory():
    run = lived("  act: {at: 2000-02-01, do: [{found: {organisation: LEAGUE, signatories: [ARD, CEL, FEN], days: 10}}]}\n")
    names = run.start.names
    assert run.space.world.organisations[names.organisation("LEAGUE")].present == 1
    answers = [run.space.world.seats[names.organisation("LEAGUE"), names.state(state)].status for state in ("ARD", "CEL", "FEN")]
    told = [int(kind) for kind in run.space.world.chronicle["kind"]]
    assert told.count(kinds.E_SIGNED) + told.count(kinds.E_NOT_SIGNED) == 3
    assert sum(status in (kinds.SIGNATORY, kinds.MEMBER) for status in answers) == told.count(kinds.E_SIGNED)


def test_a_founding_can_be_refused_by_a_person():
    play = do("{found: {organisation: LEAGUE, signatories: [FEN], days: 10}}")
    (question,) = play.decisions()
    assert (question.kind, question.deadline, question.legal) == (kinds.SIGN_TREATY, TODAY + 10, 3)


@pytest.mark.parametrize(("falls_short", "agrees"), [(0.0, True), (1.0, False)])
def test_a_state_refuses_a_statement_on_its_own_case_that_says_too_little(falls_short, agrees):
    """R6: Armenia would not sign the declaration of November 2022, which named nobody."""
    text = f"about: CEL, names: FEN, falls_short: {falls_short}"
    event = f"  act: {{at: 2000-02-01, do: [{{propose: {{organisation: PACT, by: ARD, {text}}}}}]}}\n"
    passed = refused = 0
    for seed in range(1, 7):
        run = lived(event, date(2000, 2, 20), seed)
        told = [int(kind) for kind in run.space.world.chronicle["kind"]]
        passed += told.count(kinds.E_PASSED)
        for row in run.space.world.chronicle:
            refused += int(row.kind) == kinds.E_VOTE and int(row.who) == run.start.names.state("CEL")
    assert (passed >= 4 and refused <= 1) if agrees else (refused >= 4 and passed <= 2)


def test_a_mandate_is_asked_of_the_arbiter():
    war = "  act: {at: 2000-01-02, do: [{war: {from: FEN, on: CEL}}, {ask_mandate: {crisis: act, of: UN, organisation: PACT}}]}\n"
    play = Play(war)
    play.fire(TODAY)
    (motion,) = play.motions()
    assert (motion.organisation, motion.matter) == (play.start.names.organisation("UN"), kinds.USE_OF_FORCE)
    assert motion.crisis == play.crises()[0].serial and play.crises()[0].kind == kinds.AGGRESSION


def test_a_ceasefire_ends_the_fighting_between_two_states_only():
    wars = "  wars: {at: 2000-01-02, do: [{war: {from: FEN, on: CEL}}, {war: {from: FEN, on: BOR}}]}\n"
    play = do("{ceasefire: {between: [CEL, FEN]}}", wars)
    assert [crisis.stage for crisis in play.crises()] == [kinds.CRISIS_ENDED, kinds.CRISIS_OPEN]
    assert "ceasefire" in play.told()


def test_seats_are_suspended_frozen_and_restored():
    assert do("{suspend: {organisation: PACT, state: CEL}}").seat("CEL").status == kinds.SUSPENDED
    assert do("{freeze: {organisation: PACT, state: CEL}}").seat("CEL").status == kinds.FROZEN
    for first in ("suspend", "freeze"):
        play = do(f"{{{first}: {{organisation: PACT, state: CEL}}}}, {{return: {{organisation: PACT, state: CEL}}}}")
        assert play.seat("CEL").status == kinds.MEMBER


def test_offices_pass():
    play = do("{office: {organisation: PACT, office: chair, to: BOR}}")
    assert play.organisation("PACT").chair == play.start.names.state("BOR")


def test_a_leader_dies_and_a_successor_follows():
    play = do("{leader_exit: {state: CEL, how: died, stability: -0.1, vacancy: 40, recovery: 0.05}}")
    before = play.state("CEL").stability
    assert "leader left office" in play.told()
    play.fire(TODAY + 40)
    assert play.state("CEL").leader_since == TODAY + 40 and play.state("CEL").stability == pytest.approx(before + 0.05)


def test_units_are_formed_moved_and_disbanded():
    play = do("{form_unit: {unit: bor-company, personnel: 500, at: CEL}}, {move_unit: {unit: ard-brigade, to: BOR}}")
    brigade, company = play.world.units[:2]
    names = play.start.names
    assert (company.since, company.personnel, company.home) == (TODAY, 500, names.state("CEL"))
    assert brigade.home == names.state("BOR")
    assert do("{disband_unit: {unit: ard-brigade}}").world.units[0].until == TODAY


def test_land_changes_hands_and_conditions_see_it():
    play = do("{cede: {piece: hills, to: BOR}}, {occupy: {piece: hills, by: null}}")
    assert (play.world.pieces[0].owner, play.world.pieces[0].control) == (play.start.names.state("BOR"), -1)


@pytest.mark.parametrize(
    ("effect", "stays"),
    [
        ("occupy: {piece: hills, by: BOR}", False),
        ("occupy: {piece: hills, by: null}", False),
        ("occupy: {piece: hills, by: FEN}", True),
        ("occupy: {piece: hills, by: CEL}", True),
        ("cede: {piece: hills, to: BOR}", True),
    ],
)
def test_a_base_closes_when_a_third_party_takes_the_land_that_it_stands_on(effect, stays):
    text = BASE.replace("holder: FEN, since: 2001-12-01", "holder: FEN, piece: hills, since: 1999-12-01")
    run = Run(build(load_text(f"{text}  act: {{at: 2000-01-02, do: [{{{effect}}}]}}\n", "test.yaml")), 1)
    for _ in run.live(TODAY + 1):
        pass
    assert run.space.world.bases["status"][:2].tolist() == [kinds.BASE_OPEN if stays else kinds.BASE_CLOSED, kinds.BASE_OPEN]


def test_a_cancelled_event_does_not_happen():
    play = do("{cancel: {event: drill}}", f"  drill: {{at: 2000-01-05, {COUNT}}}\n")
    play.fire(TODAY + 10)
    assert play.variable("count") == 0.0 and play.event("drill").fired == 0


def test_a_state_appears():
    assert do("{appear: {state: GAR}}").state("GAR").present == 1


def test_the_first_verdict_stands():
    play = do("{end_game: {outcome: lost, state: CEL}}, {end_game: {outcome: drawn}}")
    now = play.world.now[0]
    assert (now.over_on, now.outcome, now.outcome_state) == (TODAY, kinds.LOST, play.start.names.state("CEL"))
    assert play.told() == ["game over"]
