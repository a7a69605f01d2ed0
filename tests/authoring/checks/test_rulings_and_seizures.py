"""`check`, `explain` and `why-not` know rulings, and `check` finds land that is taken without a crisis."""

from pathlib import Path

import pytest

from sim.authoring.checks.check import report
from sim.authoring.checks.event_responses import answers
from sim.cli import main
from sim.scenario.build import build
from sim.scenario.load import load_text

MINIMAL = (Path(__file__).resolve().parents[2] / "worlds" / "minimal.yaml").read_text(encoding="utf-8")
MAP = "map: {shown_as: {BET: [RU-ROS], GAM: [RU-STA]}, pieces: {RU-ROS: {name: Rostov}}}\n"
TAKE = "{occupy: {piece: RU-ROS, by: GAM}}"
SEIZURE = "seizure-without-crisis"


def contestable(cases, text=MINIMAL):
    return text.replace("      needs: request\n", f"      needs: request\n      contestable: [{cases}]\n", 1)


def with_events(events, text=MINIMAL):
    return text.replace("events:\n", f"events:\n  {events}\n", 1)


def findings(text, tmp_path, key=None):
    path = tmp_path / "world.yaml"
    path.write_text(text, encoding="utf-8")
    return [one.fault for one in report(path).findings if key is None or one.fault.key == key]


@pytest.mark.parametrize(
    "events",
    [
        f"walk: {{at: 2000-02-01, do: [{TAKE}]}}",
        f"walk: {{after: riots, do: [{TAKE}]}}",
        f"walk: {{at: 2000-02-01, do: [{{choice: {{state: GAM, title: Go, options: {{go: {{title: Go, do: [{TAKE}]}}, "
        "stay: {title: Stay}}}}]}",
    ],
    ids=["dated", "after a crisis of others", "the taker's choice"],
)
def test_a_seizure_without_a_crisis_is_reported(events, tmp_path):
    (fault,) = findings(with_events(events) + MAP, tmp_path, SEIZURE)
    assert "GAM takes RU-ROS from BET" in fault.message and "piece: RU-ROS" in fault.suggestion


@pytest.mark.parametrize(
    "events",
    [
        f"walk: {{when: \"outcome(invasion) == 'territory_lost'\", do: [{TAKE}]}}",
        f"walk: {{on: {{what: territory_lost, state: BET}}, do: [{TAKE}]}}",
        f'walk: {{when: "flag(lost)", do: [{TAKE}]}}\n  loss: {{after: invasion, do: [{{set: {{flag: lost, to: true}}}}]}}',
        f"lease: {{at: 2000-02-01, do: [{{settle: {{between: [BET, GAM]}}}}, {TAKE}]}}",
        "sale: {at: 2000-02-01, do: [{cede: {piece: RU-ROS, to: GAM}}]}",
        f"lease: {{at: 2000-02-01, do: [{{choice: {{state: BET, title: Lease, options: {{go: {{title: Go, do: [{TAKE}]}}, "
        "stay: {title: Stay}}}}]}",
        "back: {at: 2000-02-01, do: [{occupy: {piece: RU-ROS, by: BET}}]}",
    ],
    ids=["outcome", "hook", "flag", "treaty", "cession", "the owner's choice", "return"],
)
def test_sequels_and_treaties_are_no_seizures(events, tmp_path):
    faults = findings(with_events(events) + MAP + "flags: {lost: false}\n", tmp_path)
    assert [fault.message for fault in faults if fault.key == SEIZURE or fault.severity == "error"] == []


@pytest.mark.parametrize(("day", "count"), [("1999-01-01", 0), ("2000-02-01", 1), ("2001-07-01", 0)])
def test_a_date_of_control_needs_an_earlier_crisis_unless_it_precedes_the_span(day, count, tmp_path):
    assert len(findings(MINIMAL + MAP.replace("name: Rostov", f"control: {{{day}: GAM}}"), tmp_path, SEIZURE)) == count


@pytest.mark.parametrize(
    ("case", "old", "new", "reason"),
    [
        ("border", "border: aid", "border: defence", "already allows the same troops"),
        ("border", "        border: aid\n", "", "already allows the same troops"),
        ("revolt", "attack: defence", "attack: defence\n        meddling: aid", "no troops in case of meddling"),
        ("terror", "      peace: true\n", "      peace: true\n      evidence: 0\n", "counts as meddling already"),
    ],
)
def test_a_contestable_case_without_effect_is_reported(case, old, new, reason, tmp_path):
    assert findings(contestable(case), tmp_path) == []
    (fault,) = findings(contestable(case).replace(old, new, 1), tmp_path, "clause-without-use")
    assert reason in fault.message


def test_a_case_that_an_amendment_makes_contestable_is_not_reported(tmp_path):
    narrowed = "law: {at: 2000-02-01, do: [{amend: {organisation: PACT, set: {in_case_of: {border: aid}}}}]}"
    assert findings(with_events(narrowed, contestable("border").replace("border: aid", "border: defence")), tmp_path) == []


@pytest.mark.parametrize(
    ("case", "remedy"), [("bordr", '"border"'), ("attack", "rule to be attack: border"), ("coup", "border, revolt, terror")]
)
def test_an_unknown_contestable_case_gets_one_message_with_the_remedy(case, remedy, tmp_path):
    (fault,) = findings(contestable(case), tmp_path)
    assert f'there is no contestable case "{case}"' in fault.message and remedy in fault.suggestion


def test_a_hook_on_a_ruling_needs_a_contestable_case(tmp_path):
    text = with_events("sulk: {on: {what: claim_rejected, organisation: PACT}, do: [{shift: {stability: BET, by: -0.1}}]}")
    assert "PACT has no contestable case" in findings(text, tmp_path, "event-cannot-fire")[0].message
    assert findings(contestable("border", text), tmp_path) == []


def test_explain_names_the_troops_that_need_a_ruling():
    line = "collective defence would first need a ruling that it is `attack`"
    assert line in "\n".join(answers(build(load_text(contestable("border"))), "raid", 1))
    assert "ruling" not in "\n".join(answers(build(load_text(MINIMAL)), "raid", 1))


def test_why_not_says_that_a_ruling_is_no_vote_on_troops(tmp_path, capsys):
    events = (
        "claim: {after: raid, do: [{propose: {organisation: PACT, by: BET, measure: defence, crisis: raid}}]}\n"
        "  sulk: {on: {what: vote_failed, crisis: raid, instrument: collective_defence}, do: [{leader: {state: BET}}]}"
    )
    path = tmp_path / "world.yaml"
    path.write_text(
        with_events(events, contestable("border")) + "parameters: {vote_habit: -1, ruling_scale: 0.9}\n", encoding="utf-8"
    )
    main(["explain", "--conditions", str(path), "sulk", "--seed", "1"])
    assert "a ruling has its own hook: claim_rejected" in capsys.readouterr().out
