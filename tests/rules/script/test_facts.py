"""Facts in conditions, choices that presume them, alliances of one, and the audit of a run's texts."""

import pytest
from resource_world import WORLD, Run, errors
from run_audit import run_contradictions

from sim.game.review.event_contradictions import FactChecker
from sim.rules.vocab import kinds
from sim.scenario.build import build
from sim.scenario.load import load_text

FACTS = """
facts:
  open: {condition: not flag(shut), wording: [the open canal]}
  inside: {condition: "member(me, PACT)"}
"""
SHUT = "  shut: {at: %s, do: [{set: {flag: shut, to: true}}]}\n"
TOLL = """  toll:
    at: 2000-02-01
    requires: year == 2000
    do:
      - choice:
          state: ISL
          title: A toll on the open canal?
          presumes: fact(open) and fact(inside)
          days: 20
          options: {pay: {title: Pay, do: [{shift: {legitimacy: PAN, by: 0.1}}]}, refuse: {title: Refuse}}
"""
LEAVE = ", ".join(f"{{leave: {{organisation: PACT, state: {state}}}}}" for state in ("ISL", "CAY", "UNI"))
JOINT = """  drill: {at: 2000-03-01, do: [{exercise: {organisation: PACT, host: BIG, troops: 900}}]}
  force: {at: 2000-03-01, do: [{force: {organisation: PACT, kind: rapid_reaction_force}}, {shift: {cohesion: PACT, by: 0.1}}]}
  rule: {at: 2000-03-01, do: [{amend: {organisation: PACT, set: {days: 11}}}]}
"""


@pytest.mark.parametrize(("shut", "asked", "chosen"), [("2000-01-20", 0, 0), ("2000-02-05", 1, 0), ("2000-04-01", 1, 1)])
def test_a_choice_is_skipped_or_lapses_without_what_it_presumes(shut: str, asked: int, chosen: int) -> None:
    run = Run(FACTS, events=SHUT % shut + TOLL).until("2000-05-01")
    assert (run["fired(toll)"], run["chosen(toll) > 0"]) == (asked, chosen)


@pytest.mark.parametrize(
    ("sections", "message"),
    [
        ("events:\n  one: {when: fact(opne), do: [{set: {flag: shut, to: true}}]}\n", 'did you mean "open"'),
        ("events:\n" + TOLL.replace("fact(open)", "fact(opne)"), 'did you mean "open"'),
        ("events:\n  one: {when: fact(inside), do: [{set: {flag: shut, to: true}}]}\n", "no government is asked here"),
        ("  lost: {condition: 'member(NOB, PACT)'}\nevents:\n" + TOLL.replace("fact(open)", "fact(lost)"), "NOB"),
        ("  circle: {condition: fact(circle)}\n", "a fact cannot refer to a fact"),
    ],
)
def test_a_presumption_that_names_nothing_gets_one_message(sections: str, message: str) -> None:
    (error,) = errors(FACTS + sections)
    assert message.lower() in error.lower() and error.startswith("test.yaml:")


def test_an_alliance_of_one_does_nothing_jointly_until_it_gains_a_member() -> None:
    acts = (kinds.E_EXERCISE, kinds.E_FORCE_CREATED, kinds.E_AMENDED)
    alone = Run("", LEAVE, JOINT).until("2000-04-01")
    assert not any(alone.told(kind) for kind in acts) and not alone["fired(drill) or fired(force) or fired(rule)"]
    back = "  back: {at: 2000-02-01, do: [{join: {organisation: PACT, state: ISL}}]}\n"
    revived = Run("", LEAVE, JOINT + back).until("2000-04-01")
    assert all(revived.told(kind) for kind in acts)


@pytest.mark.parametrize(("guard", "found"), [("", 1), ("requires: fact(open), ", 0)])
def test_the_audit_reads_the_text_and_not_its_conditions(guard: str, found: int) -> None:
    regatta = f"  regatta: {{title: A regatta on the open canal, at: 2000-06-01, {guard}do: [{{message: {{text: Fun.}}}}]}}\n"
    checker = FactChecker(build(load_text(f"{WORLD}{FACTS}events:\n{SHUT % '2000-02-01'}{regatta}", "test.yaml")))
    told = ['2000-06-01  regatta: it says "the open canal", but the fact open does not hold']
    assert [str(one) for one in run_contradictions(checker, 1)] == told[:found]
