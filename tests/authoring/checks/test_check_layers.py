"""`article4 check` beyond loading: meaning, behaviour, folding, comments that ignore, and passes that break down."""

import json
import re
from pathlib import Path

import pytest

from sim.authoring.checks.check import report
from sim.authoring.checks.passes.registry import PASSES
from sim.authoring.checks.trial_options import DynamicCheckOptions
from sim.cli import main
from sim.scenario.diagnostic_codes import CLASS_OF, ENTRIES, KEYS, REFUSE
from sim.scenario.errors import Diagnostic, SourceLocation
from sim.scenario.lint.context import LintContext
from sim.scenario.lint.finding import LAYERS, Finding, folded
from sim.scenario.lint.passes.registry import run_passes
from sim.scenario.load import examine, examine_text
from sim.scenario.reader.discovery import shipped

pytestmark = pytest.mark.extended

ROOT = Path(__file__).resolve().parents[3]
MINIMAL = (ROOT / "tests/worlds/minimal.yaml").read_text(encoding="utf-8")
CALENDAR = (ROOT / "tests/rules/calendars/five.yaml").read_text(encoding="utf-8")
CALENDAR_CARDS = (
    (ROOT / "tests/rules/calendars/five_with_cards.yaml").read_text(encoding="utf-8").partition("extends: five.yaml")[2]
)


def changed(old: str, new: str, text: str = MINIMAL) -> str:
    """A text with one piece replaced, which must be there."""
    assert old in text
    return text.replace(old, new, 1)


def findings_of(text: str, tmp_path: Path) -> list[Finding]:
    """What check finds in a scenario given as text."""
    path = tmp_path / "world.yaml"
    path.write_text(text, encoding="utf-8")
    return list(report(path).findings)


CLOSED = changed("open_to: everyone", "open_to: nobody")
LIVING = "history: living\n" + changed("format: 2", "format: 3").replace(
    "democracy: 0.6", "democracy: 0.6\n    government: {leader: Ivan Petrov, elections: {next: 2000-06-01, term: 2}}"
)
AMENDED = "do:\n      - amend: {organisation: PACT, set: {peace: true}}\n      - leader:"
CHOICE = (
    '      - choice: {{state: BET, title: Well?, options: {{yes: {{title: "{}", do: [{{leader: {{state: BET}}}}]}}, '
    'no: {{title: "{}"}}}}}}\n'
)
CARD = """
bookmarks:
  spring:
    {day: 2000-03-10, until: 2001-03-01, title: Spring, line: It rains., story: It rains.,
     seats: {BET: {line: It is wet., begins: {threat: 50, home: 50, trust: 50}, drawn_to: {threat: 80, home: 20, trust: 20},
       treasury: 3, income: 1, aims: {dry: {title: Dry, day: 2000-09-01, level: threat, at_most: 56, won: Dry., lost: Wet.}}}}}
cards:
  dam:
    {bookmark: spring, seats: [BET], calls: threat, since: 2000-04-02, until: 2000-04-30, place: Beta City,
     speaker: {office: commander}, title: The dam, text: It leaks., stake: The valley, leave: {answer: look, says: Seen.},
     answers: {look: {title: Look, act: arms, costs: {}, days: 7, works: {says: Seen., threat: -3}},
       mend: {title: Mend it, act: arms, costs: {influence: 1}, days: 7, works: {says: Mended., threat: -9}}}}
"""
CASES = (
    ("circular-places", changed("intensity: 0.8,", "places: {a: {kind: town, behind: b}, b: {kind: town, behind: a}},")),
    ("unusable-approach", changed("active_military: 150000",
        "active_military: 150000\n    approaches: {sea: [{km: 5, via: [nowhere, capital]}]}")),
    ("unused-town", changed("active_military: 150000", "active_military: 150000\n"
        "    towns: {a: {name: A, at: [50, 45]}}\n    front_towns: {a: {name: A, at: [50, 45]}}")),
    ("misplaced", changed("intensity: 0.8,", "places: {a: {kind: town, at: [46, 49]}, b: {kind: town, behind: a}},")),
    ("flag-never-set", changed("pairs:", "flags: {open: false}\npairs:").replace('"member(BET, PACT)"', '"flag(open)"')),
    ("flag-never-read", changed("pairs:", "flags: {open: false}\npairs:").replace(
        "      - leader:", "      - set: {flag: open, to: true}\n      - leader:")),
    ("ask-never-arises", changed("today > '2000-04-01'", "stability(BOR) < -1", CALENDAR)),
    ("card-unscored", CALENDAR + CALENDAR_CARDS.replace("{office: me, by: 1}", "{legitimacy: me, by: 0.1}")),
    ("flag-unused", changed("pairs:", "flags: {open: false}\npairs:")),
    ("event-cannot-fire", changed('"affinity(BET, GAM) < 0"', '"stability(BET) < -1"')),
    ("condition-always-true", changed('"affinity(BET, GAM) < 0"', '"stability(BET) >= 0"')),
    ("goal-never-holds", changed("active_military: 150000", "active_military: 150000\n    playable: true\n"
        "    objectives: {calm: {title: Calm, condition: stability(BET) > 1}}")),
    ("goal-after-game", changed("pairs:", "bookmarks:\n  dawn: {day: 2000-02-01, until: 2000-06-01, title: A,\n"
        "    summary: B, briefing: C, seats: {BET: {summary: D, goals: {calm: {title: E, won: F, lost: G,\n"
        "    condition: stability(BET) > 0.5, at: 2001-01-01}}}}}\n"
        "pairs:")),
    ("ending-never-holds", changed("pairs:", "endings:\n  calm: {title: Calm, condition: stability(BET) > 1}\n"
        "  other: {title: Other}\npairs:")),
    ("measure-never-taken", MINIMAL + "measures: {m: {title: M, unit: '1', expression: year, given: stability(BET) > 1}}\n"),
    ("effect-ruled-out", changed(
        "crisis: {kind: unrest,", "do: [{join: {organisation: PACT, state: BET}}]\n    crisis: {kind: unrest,")),
    ("crisis-cannot-begin", changed("active_military: 150000", "active_military: 150000\n    troops_at_home: 2001-01-01")),
    ("presumed-outcome", changed("events:\n", "events:\n  riot: {at: 2000-02-01, crisis: {kind: unrest, target: BET}}\n"
        "  fall: {after: riot, delay: 9, do: [{leader: {state: BET}}]}\n")),
    ("seizure-without-crisis", MINIMAL + "map: {shown_as: {BET: [RU-ROS]}, pieces: {RU-ROS: {control: {2000-02-01: GAM}}}}\n"),
    ("unguarded-leader", changed("  riots:\n", "  riots:\n    title: Riots against Petrov\n", LIVING)),
    ("unknown-variant", MINIMAL + "watch: {seed: 1, variant: balot-2010}\n"),
    ("unused-thread-entry", MINIMAL + "threads: {oil: {includes: [nothing-*]}}\n"),
    ("unused-thread-entry", MINIMAL + "watch: {seed: 1, news: [nothing-*]}\n"),
    ("unused-portrait", MINIMAL + "portraits: {Nobody: {hair: bald}}\n"),
    ("unused-title", changed("  riots:\n", "  riots:\n    plain_title: Riots\n")),
    ("no-successor", changed("{state: BET, stab", "{state: ALF, stab", LIVING)
        + "reference: {version: 2, since: 2000-01-01, until: 2001-12-31, regimes: {BET: democracy}}\n"),
    ("wrong-unit", re.sub(r"(?m)^    gdp: .*", "    gdp: 20", MINIMAL, count=1)),
    ("absurd-strength", changed("crisis: {kind: unrest,", "crisis: {men: 1000000000000, kind: unrest,")),
    ("attack-not-delivered", changed("intensity: 0.8, external: 1.0}", "intensity: 0.8, external: 1.0, men: 200000}")),
    ("absurd-strength", changed("active_military: 150000", "active_military: 90000000")),
    ("absurd-strength", re.sub(r"personnel: \d+", "personnel: 90000000", MINIMAL, count=1)),
    ("swapped-coordinates", changed("latitude: 55.0, longitude: 37.0", "latitude: 42, longitude: 47")
        + "map: {shown_as: {ALF: [RU-ROS]}}\n"),
    ("land-of-two", MINIMAL + "map: {shown_as: {BET: [RU-ROS], GAM: [RU-STA, RU-ROS]}}\n"),
    ("unknown-place-name", MINIMAL + "map: {place_names: {Nowhere: {2000: Somewhere}}}\n"),
    (
        "end-without-consequence",
        MINIMAL + "  isle: {at: 2001-01-01, crisis: {kind: aggression, target: ALF, by: GAM, until: 2001-02-01,\n"
        "    ends: territory_lost, places: {isle: {kind: town, piece: MDA}}}}\n",
    ),
    ("shift-of-nothing", changed("by: -0.05}\n  invasion", "by: 0}\n  invasion")),
    ("amends-nothing", changed("do:\n      - leader:", AMENDED)),
    ("default-given", MINIMAL + "parameters: {vote_solidarity: %s}\n"),
    ("rate-of-nothing", MINIMAL + "hazards:\n  h: {kind: unrest, rate: 0}\n"),
    ("clause-without-use", changed(
        "needs: request\n", "needs: request\n      leader_pays: 0.7\n").replace("    leading: ALF\n", "")),
    ("clause-without-use", MINIMAL.replace("signed_force: true", "signed_force: false").replace(", case_by_case: true", "")),
    ("never-a-member", CLOSED.replace(
        "      - leader:", "      - exercise: {organisation: PACT, host: GAM, troops: 9}\n      - leader:")),
    ("no-seat-to-leave", CLOSED.replace(
        "      - leader:", "      - leave: {organisation: PACT, state: GAM}\n      - leader:")),
    ("no-crisis", changed('"affinity(BET, GAM) < 0"', '"crisis_open(elections)"')),
    ("no-choice", changed('"affinity(BET, GAM) < 0"', '"chosen(elections) == 1"')),
    ("empty-text", changed("      - leader:", CHOICE.format(" ", "No") + "      - leader:")),
    ("unknown-placeholder", changed('{en: "Beta"}', '{en: "Beta {old}"}')),
    ("same-answer", changed("      - leader:", CHOICE.format("Well", "well") + "      - leader:")),
    ("missing-translation", MINIMAL.replace('a"}\n', 'a", ru: "Имя"}\n').replace('an alliance"}', 'an alliance", ru: "Союз"}')),
    ("missing-letters", changed('{en: "Beta"}', '{en: "Beta", zh: "贝塔"}')),
    ("no-english", changed('{en: "Beta"}', '{ru: "Бета"}')),
    ("bad-ignore", changed("pairs:", "# article4: ignore[no-such-key] because\npairs:")),
    ("card-never-dealt", MINIMAL + CARD),
    ("card-claim", MINIMAL + CARD.replace("until: 2000-04-30, ", "").replace("says: Mended.", "says: The troops have arrived.")),
    ("undeclared-presumption", MINIMAL + CARD.replace("until: 2000-04-30, ", "")
        + "facts: {dry: {condition: year > 2001, wording: [Mended]}}\n"),
    ("card-part-unused", MINIMAL + CARD.replace(
        "until: 2000-04-30", "once: true, variants: [{title: Again, past: {answered: {dam: look}}}]")),
    ("ignore-without-reason", changed("pairs:", "# article4: ignore[flag-unused]\nflags: {open: false}\npairs:")),
    ("unused-ignore", changed("pairs:", "# article4: ignore[flag-unused] not yet\npairs:")),
)  # fmt: skip


def test_a_neutral_state_that_is_asked_is_told(tmp_path):
    text = changed("active_military: 150000", "neutral: true\n    active_military: 150000")
    for asked, named in (("invite: {organisation: PACT, state: GAM}", "GAM}"),
                         ("found: {organisation: PACT, signatories: [BET, GAM]}", "GAM]}")):  # fmt: skip
        found = findings_of(changed("      - leader:", f"      - {asked}\n      - leader:", text), tmp_path)
        (told,) = [one.fault for one in found if one.fault.key == "neutral-member"]
        assert told.source_line[told.place.column - 1 :].startswith(named)


@pytest.mark.parametrize(("key", "text"), CASES, ids=[key for key, _ in CASES])
def test_each_sort_of_finding_has_a_world_in_which_it_is_told(key, text, tmp_path):
    if "%s" in text:
        from sim.rules.world.parameters import PARAMETERS

        text %= next(parameter.default for parameter in PARAMETERS if parameter.name == "vote_solidarity")
    found = findings_of(text, tmp_path)
    assert key in {one.fault.key for one in found}, [one.render() for one in found]
    assert {one.fault.key for one in found if one.fault.severity == "error"} == ({key} if CLASS_OF[key] == REFUSE else set())


def test_a_card_that_is_never_dealt_is_told_with_the_day_that_it_lacks(tmp_path):
    (found,) = [one.fault for one in findings_of(MINIMAL + CARD, tmp_path) if one.fault.key == "card-never-dealt"]
    assert found.suggestion == "write `until: 2000-05-01`, or a later day"
    for mended in (
        CARD.replace("2000-04-30", "2000-05-01"),
        CARD.replace("since: 2000-04-02, until: 2000-04-30", "until: 2000-03-15"),
    ):
        assert "card-never-dealt" not in {one.fault.key for one in findings_of(MINIMAL + mended, tmp_path)}


def test_every_code_of_the_meaning_layer_that_does_not_refuse_is_named_by_a_test():
    tests = " ".join(path.read_text(encoding="utf-8") for path in (ROOT / "tests").rglob("test_*.py"))
    codes = {key for key, one in KEYS.items() if one.layer == "meaning" and CLASS_OF[key] != REFUSE}
    assert {key for key in codes if f'"{key}"' not in tests} == set()


@pytest.mark.parametrize("name", [*shipped(), *sorted((ROOT / "tests/worlds").glob("*.yaml"))], ids=lambda name: Path(name).name)
def test_a_clean_world_has_no_findings_and_the_shipped_ones_neither(name):
    found = report(name)
    assert [one.render() for one in found.findings] == []
    assert found.layers == LAYERS[:3]


def test_what_follows_from_a_root_cause_is_folded_into_it(tmp_path):
    text = changed("pairs:", "flags: {open: false}\npairs:").replace('"member(BET, PACT)"', '"flag(open)"')
    text += "  later:\n    after: riots\n    do: [{leader: {state: BET}}]\n"
    text += "  still-later:\n    when: fired(later)\n    do: [{leader: {state: BET}}]\n"
    (root,) = findings_of(text, tmp_path)
    assert root.fault.key == "flag-never-set"
    assert len(root.follows) == 3
    assert "riots can never happen" in root.follows[0]
    assert "later cannot happen" in root.follows[2]
    assert "consequences: " in root.render()


def test_a_flag_that_is_read_without_brackets_is_one_fault(tmp_path):
    text = changed("pairs:", "flags: {open: false}\npairs:").replace('"member(BET, PACT)"', '"open and member(BET, PACT)"')
    text = text.replace("      - leader:", "      - set: {flag: open, to: true}\n      - leader:", 1)
    assert [one.fault.key for one in findings_of(text, tmp_path)] == ["condition-syntax"]


def test_findings_that_follow_from_each_other_in_a_circle_are_told():
    def one(name: str, because: str) -> Finding:
        return Finding(Diagnostic("warning", "x", None, name), about=(name,), because=(because,))

    assert len(folded([one("a", "b"), one("b", "a")])) == 1


def test_a_comment_with_a_reason_lets_a_warning_stand(tmp_path):
    text = changed("pairs:", "# article4: ignore[flag-unused] kept for the sequel\nflags: {open: false}\npairs:")
    assert findings_of(text, tmp_path) == []
    same_line = changed("pairs:", "flags: {open: false}  # article4: ignore[flag-unused] kept for the sequel\npairs:")
    assert findings_of(same_line, tmp_path) == []


def test_errors_cannot_be_ignored(tmp_path):
    text = changed("leading: ALF", "leading: ALV  # article4: ignore[unknown-state] on purpose")
    assert "unknown-state" in {one.fault.key for one in findings_of(text, tmp_path)}


def test_a_pass_that_breaks_down_does_not_stop_the_others():
    def broken_pass(_view: LintContext) -> None:
        raise ZeroDivisionError("of course")

    text = changed("pairs:", "flags: {open: false}\npairs:")
    view = examine_text(text, "a.yaml").lint_context()
    found = run_passes(view, (broken_pass, *PASSES))
    assert [one.fault.key for one in found] == ["pass-failed", "flag-unused"]
    assert "broken pass crashed (ZeroDivisionError: of course)" in found[0].fault.message


def test_faults_of_the_lower_layers_are_told_with_their_layer():
    layers = {
        "a: [": "syntax",
        changed("stability: 0.7", "stability: high"): "schema",
        changed("leading: ALF", "leading: ALV"): "meaning",
    }
    for text, layer in layers.items():
        assert {Finding(fault).layer for fault in examine_text(text, "a.yaml").faults} == {layer}


def test_a_finding_shows_severity_confidence_place_caret_suggestion_and_guide(tmp_path):
    (found,) = findings_of(
        changed("pairs:", "flags: {open: false}\npairs:").replace('"member(BET, PACT)"', '"flag(open)"'), tmp_path
    )
    first, source, caret, *others = found.render().split("\n")
    assert first.startswith(f"{tmp_path}/world.yaml:40:9: warning (likely): flags.open: read by events.riots.if")
    assert first.endswith("[flag-never-set]")
    assert source == "  flags: {open: false}"
    assert source[caret.index("^") :].startswith("open")
    assert others[-1] == "  guide: docs/reference/diagnostics.md#flag-never-set"


def test_every_key_that_the_sources_report_stands_in_the_guide():
    """What `load` and the passes can say is found in the sources by its quotation marks and compared with the guide."""
    import ast

    reported: set[str] = set()
    for path in [
        *(ROOT / "sim/scenario").rglob("*.py"),
        *(ROOT / "sim/authoring").rglob("*.py"),
    ]:
        for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
            if isinstance(node, ast.Call) and _called(node) in REPORTERS:
                texts = [one.value for one in node.args if isinstance(one, ast.Constant) and isinstance(one.value, str)]
                keys = [text for text in texts if text.islower() and " " not in text and "-" in text]
                reported |= set(keys[:1])
    assert reported - {"some-key"} <= set(KEYS)
    assert len(reported) > 80


REPORTERS = (
    "misstep", "fault", "error", "warn", "tell", "ScriptError", "Diagnostic", "stop", "report", "_Refusal", "_fault", "_told",
    "_tell",
)  # fmt: skip


def _called(node) -> str:
    """The last name of what is called."""
    return getattr(node.func, "attr", getattr(node.func, "id", ""))


def test_the_guide_has_each_key_once_and_a_remedy_for_it():
    assert len(KEYS) == len(ENTRIES)
    for entry in ENTRIES:
        assert entry.layer in LAYERS
        assert (
            entry.meaning and entry.remedy and entry.meaning[0].islower() | entry.meaning[0].isdigit() | (entry.meaning[0] in "`")
        )


def test_the_dynamic_layer_tells_what_never_and_what_always_happens(tmp_path):
    text = MINIMAL + "  never:\n    when: stability(BET) > 0.99\n    do: [{leader: {state: BET}}]\n"
    text += "  always:\n    when: stability(BET) < 0.9\n    do: [{leader: {state: BET}}]\n"
    text += "  often:\n    hazard: 12\n    do: [{leader: {state: BET}}]\n"
    text += "  sinks:\n    at: 2000-02-01\n    do: [{shift: {interoperability: PACT, by: -1}}]\n"
    path = tmp_path / "world.yaml"
    path.write_text(text, encoding="utf-8")
    done: list[int] = []
    found = report(path, (), DynamicCheckOptions(10, progress=lambda count, _of: done.append(count)))
    told = {(one.fault.key, one.about) for one in found.findings}
    assert ("never-fires", ("events", "never")) in told
    assert ("always-fires", ("events", "always")) in told
    assert ("always-fires", ("events", "often")) not in told  # twelve a year: that it came is no news
    assert done == list(range(1, 11))
    assert found.layers == LAYERS
    assert any(one.fault.key == "stuck-at-bound" and "interoperability reaches 0" in one.fault.message for one in found.findings)


CHOICE = """
  lease:
    at: 2000-03-01
    do:
      - choice:
          state: BET
          title: The lease?
          options:
            yes-please: {title: Yes, weight: 1, do: [{leader: {state: BET}}]}
            never: {title: Never, condition: stability(BET) > 0.999, do: [{leader: {state: BET}}]}
  waits:
    hazard: {per_year: 0.2, if: stability(BET) > 2}
    do: [{leader: {state: BET}}]
  hooked:
    on: raid_of_nothing
    do: [{leader: {state: BET}}]
""".replace("raid_of_nothing", "leader_died")


def test_options_that_nobody_takes_and_hazards_that_cannot_come_up_are_told(tmp_path):
    path = tmp_path / "world.yaml"
    path.write_text(MINIMAL + CHOICE, encoding="utf-8")
    found = report(path, (), DynamicCheckOptions(8))
    told = [(one.fault.key, one.fault.message) for one in found.findings]
    assert any(key == "option-never-taken" and "options.never" in text for key, text in told), told
    assert not any("options.yes-please" in text for _, text in told)
    assert any(key == "event-cannot-fire" and text.startswith("events.waits.hazard.if") for key, text in told)
    assert any(key == "never-fires" and text.startswith("events.hooked") for key, text in told)


def test_a_run_that_fails_is_an_error_of_the_dynamic_layer():
    assert report("tests/experiments/batch/overfull.yaml", (), DynamicCheckOptions(12)).errors == 0
    endless = ("events.trouble.hazard=300", "span.to=2009-12-31")
    found = report("tests/experiments/batch/overfull.yaml", endless, DynamicCheckOptions(1))
    assert "run-failed" in {one.fault.key for one in found.findings}
    assert found.errors == 1


def test_the_command_tells_its_outcome_by_its_exit_code(tmp_path, capsys):
    assert main(["check", "tests/worlds/minimal.yaml"]) == 0
    assert capsys.readouterr().out == "tests/worlds/minimal.yaml: no problems (checked: syntax, schema, meaning)\n"
    path = tmp_path / "world.yaml"
    path.write_text(changed("pairs:", "flags: {open: false}\npairs:"), encoding="utf-8")
    assert main(["check", str(path)]) == 0
    assert main(["check", str(path), "--strict"]) == 1
    assert main(["check", "tests/scenario/bad/unknown_focus.yaml", "--quiet"]) == 1
    capsys.readouterr()
    assert main(["check", str(path), "--json"]) == 0
    (row,) = [json.loads(line) for line in capsys.readouterr().out.splitlines()]
    assert (row["layer"], row["severity"], row["confidence"], row["key"]) == ("meaning", "warning", "likely", "flag-unused")
    assert row["guide"] == "docs/reference/diagnostics.md#flag-unused"


def test_watching_checks_again_after_a_change_and_ends_with_130(tmp_path, capsys, monkeypatch):
    import sim.cli.commands.check as command

    path = tmp_path / "world.yaml"
    path.write_text(MINIMAL, encoding="utf-8")
    glances = []

    def glance(_seconds: float) -> None:
        glances.append(1)
        if len(glances) == 2:
            path.write_text(MINIMAL.replace("leading: ALF", "leading: ALV"), encoding="utf-8")
        if len(glances) > 3:
            raise KeyboardInterrupt

    monkeypatch.setattr(command.time, "sleep", glance)
    assert main(["check", str(path), "--watch"]) == 130
    printed = capsys.readouterr()
    assert "no problems" in printed.out
    assert 'there is no state "ALV"' in printed.out
    assert "interrupted" in printed.err


def test_the_places_of_findings_lie_in_the_file(tmp_path):
    for _, text in CASES:
        if "%s" in text:
            continue
        for one in findings_of(text, tmp_path):
            place = one.fault.place
            assert isinstance(place, SourceLocation)
            assert 1 <= place.line <= text.count("\n") + 1


def test_a_scenario_that_is_not_there_is_one_error():
    assert [fault.key for fault in examine("no-such-world").faults] == ["unknown-scenario"]
    assert report("no-such-world").layers == ("syntax",)
