"""A change to an inherited scenario holds, or `check` and `explain` say why it does not."""

from pathlib import Path

import pytest

from sim.authoring.checks.check import report
from sim.authoring.checks.trial_options import DynamicCheckOptions
from sim.cli import main
from sim.scenario.load import examine, load, load_text
from sim.scenario.merging.resolve import resolve

pytestmark = pytest.mark.extended

MINIMAL = (Path(__file__).resolve().parents[2] / "worlds" / "minimal.yaml").read_text(encoding="utf-8")
SEAT = "{organisation: PACT, state: GAM}"
HOSTILE = "pairs: {ALF-GAM: {affinity: -1, grievance: 1, grievance_back: 1}}\n"
FRIENDLY = "pairs: {ALF-GAM: {affinity: 1}}\n"
"""A `join` offsets the hostility of its day, so only relations that sour later make GAM refuse a renewal."""
KEEN = "pairs: {ALF-GAM: {affinity: 1, dependence_back: 1}}\nstates: {GAM: {stability: 0.1}}\n"
CLOSED = KEEN + "organisations: {PACT: {charter: {open_to: nobody}}}\n"
EXPULSION = """organisations: {PACT: {charter: {votes: {default: leader}}}}  # article4: ignore[change-overridden] meant
pairs: {ALF-BET: {affinity: -1, grievance: 1}}
events:
  war: {at: 2000-02-01, crisis: {kind: aggression, target: ALF, by: BET, intensity: 0.3}}
  out: {at: 2000-02-10, do: [{propose: {organisation: PACT, by: ALF, measure: expulsion, about: BET}}]}
"""


@pytest.fixture
def variant(tmp_path):
    """Return a function that writes a scenario over `parent`, or else over the minimal world with the additions `inherited`."""

    def write(text, inherited="", parent="middle"):
        (tmp_path / "base.yaml").write_text(MINIMAL, encoding="utf-8")
        for name, below, body in (("middle", "base", inherited), ("mine", parent, text)):
            (tmp_path / f"{name}.yaml").write_text(f"format: 5\nid: {name}\ntitle: T\nextends: {below}\n{body}\n", "utf-8")
        return str(tmp_path / "mine.yaml")

    return write


def events(**effects):
    """Return an `events` section with one effect per event, a month apart from 2000-02-01."""
    entries = (f"{name}: {{at: 2000-{month:02}-01, do: [{{{do}}}]}}" for month, (name, do) in enumerate(effects.items(), 2))
    return f"events: {{{', '.join(entries)}}}\n"


def later(effect):
    return f"events: {{undo: {{at: 2001-01-10, do: [{{{effect}}}]}}}}\n"


def undone(path, runs=0):
    trial = DynamicCheckOptions(runs, 1, lambda *_: None) if runs else None
    found = report(path, trial=trial)
    assert {one.fault.key for one in found.findings if one.fault.severity == "error"} <= {"change-overridden"}
    assert all(one.fault.key != "pass-failed" for one in found.findings)
    return [one.fault for one in found.findings if one.fault.key.startswith("change-")]


def explained(capsys, *arguments):
    assert main(["explain", *arguments, "--quiet"]) == 0
    return " ".join(capsys.readouterr().out.split())


@pytest.mark.parametrize("runs", [0, 2])
@pytest.mark.parametrize(
    ("own", "inherited"),
    [
        (events(mine=f"join: {SEAT}"), f"leave: {SEAT}"),
        ("remove: [organisations.PACT.members.BET, organisations.PACT.secretary]", "join: {organisation: PACT, state: BET}"),
        ("organisations: {PACT: {charter: {days: 2}}}", "amend: {organisation: PACT, set: {days: 9}}"),
        (events(mine="base: {base: alfa-in-beta, state: close}"), "base: {base: alfa-in-beta, state: open}"),
    ],
)
def test_a_change_that_an_inherited_event_undoes_is_reported_with_the_remedy(variant, own, inherited, runs):
    (fault,) = undone(variant(own, later(inherited)), runs)
    assert (Path(fault.place.file).name, fault.place.line) == ("mine.yaml", 5) and "2001-01-10" in fault.message
    assert "`remove: [events.undo]`" in fault.suggestion and ("2 of 2 runs" in fault.message) == bool(runs)


@pytest.mark.parametrize("runs", [0, 2])
@pytest.mark.parametrize(
    "own",
    [
        "organisations: {PACT: {charter: {days: 9, exit_months: 3}}}",
        "organisations: {PACT: {charter: {days: 2}}}\nremove: [events.undo]",
        (
            "organisations: {PACT: {charter: {days: 2}}}\n"
            "events: {again: {at: 2001-01-11, do: [{amend: {organisation: PACT, set: {days: 2}}}]}}"
        ),
    ],
)
def test_a_change_that_holds_is_not_reported(variant, own, runs):
    assert undone(variant(own, later("amend: {organisation: PACT, set: {days: 9}}")), runs) == []


def test_a_default_rule_that_an_inherited_rule_overrides_is_reported(variant):
    (fault,) = undone(variant("organisations: {PACT: {charter: {votes: {default: majority}}}}"))
    assert (fault.key, fault.severity) == ("change-overridden", "error") and "use_of_force" in fault.suggestion


def test_the_date_of_a_base_that_an_inherited_event_closes_is_reported(variant):
    (fault,) = undone(variant("bases: {alfa-in-beta: {until: 2000-06-01}}", later("base: {base: alfa-in-beta, state: close}")))
    assert (fault.key, fault.severity) == ("change-overridden", "error") and fault.path == ("bases", "alfa-in-beta", "until")


def test_a_renewal_that_undoes_an_accession_is_reported_and_explained(variant, capsys):
    cool = "{set: {affinity: [GAM, ALF], to: -1}}, {set: {grievance: [GAM, ALF], to: 1}}, "
    cool += "{set: {opinion: [GAM, PACT], to: 0.05}}, {renewal: {organisation: PACT}}"
    path = variant(FRIENDLY + events(mine=f"join: {SEAT}"), f"events: {{undo: {{at: 2000-02-10, do: [{cool}]}}}}")
    (fault,) = undone(path, 3)
    assert "3 of 3 runs" in fault.message and "events.undo" in fault.suggestion
    assert "12 of 12 runs" in undone(path)[0].message
    text = explained(capsys, path, "GAM")
    assert "2000-02-11 Gamma does not renew" in text and "the event undo made every member sign again" in text
    assert "relations -" in text and "opinion -" in text


@pytest.mark.parametrize(
    ("text", "state", "cause"),
    [
        (events(out="leave: {organisation: PACT, state: BET}"), "BET", "cause: the event out says so"),
        (events(watch=f"observer: {SEAT}", out=f"lapse: {SEAT}"), "GAM", "cause: the event out says so"),
        (events(union="merge: {state: BET, into: ALF}"), "BET", "its memberships end with it, by the event union"),
        (CLOSED + events(ask=f"invite: {SEAT}"), "GAM", "cause: ruling #"),
        (EXPULSION, "BET", "cause: ruling #"),
        (HOSTILE + events(ask=f"invite: {SEAT}"), "GAM", "cause: its government decided so (it would accept with a chance of"),
    ],
)
def test_an_exit_has_its_cause(variant, capsys, text, state, cause):
    assert cause in explained(capsys, variant(text), state)


@pytest.mark.parametrize(
    ("text", "event", "cause"),
    [
        (events(peace="cancel: {event: raid}"), "raid", "it was cancelled by peace on 2000-02-01"),
        (events(union="merge: {state: BET, into: ALF}"), "elections", "a state that had ceased to exist"),
        (
            events(out="leave: {organisation: PACT, state: BET}", law="amend: {organisation: PACT, set: {days: 9}}"),
            "law",
            "fewer than two members",
        ),
    ],
)
def test_a_skipped_event_has_its_cause(variant, capsys, text, event, cause):
    assert cause in explained(capsys, variant(text), event)


def test_what_names_a_removed_state_is_left_out_in_the_smallest_parts(variant):
    mixed = "events: {both: {at: 2000-03-01, do: [{leader: {state: GAM}}, {leader: {state: BET}}]}}"
    path = variant("remove: [states.GAM]", mixed)
    scenario, found = load(path).scenario, report(path)
    assert scenario.states["ALF"].neighbours == ["BET"] and not scenario.disputes
    assert {*scenario.events} == {"riots", "elections", "both"} and len(scenario.events["both"].do) == 1
    (note,) = found.brief_notes
    assert "2 events" in note and "1 effect" in note and any("raid" in one for one in found.notes)
    assert load_text(resolve(path).text()).scenario.events == scenario.events


def test_a_removed_state_leaves_the_inherited_groups_and_expectations(variant):
    group = "groups: {small: [BET, GAM]}\nevents: {each: {for: small, at: 2000-03-01, do: [{leader: {state: it}}]}}\n"
    expect = "expect: {calm: {share: fired(riots), at_least: 0.5, set: [states.GAM.stability=0.9]}}"
    path = variant("remove: [states.GAM]", group + expect)
    scenario = load(path).scenario
    assert len([name for name in scenario.events if name.startswith("each")]) == 1 and not scenario.expect
    assert not report(path).errors


def test_a_mistake_in_a_parent_of_the_user_is_still_an_error(variant):
    faults = examine(variant("remove: [events.raid]", later("leader: {state: BTE}"))).faults
    assert [fault.key for fault in faults] == ["unknown-state"]


@pytest.mark.parametrize("parent", ["real-timeline", "siberia"])
def test_a_ballot_for_everything_loads(variant, parent):
    found = examine(variant("organisations: {CSTO: {charter: {votes: {default: majority}}}}", parent=parent))
    assert found.faults == () and found.written.left_out == ()


def test_an_inherited_amendment_outlives_the_arbiter_of_its_charter(variant):
    scenario = load(variant("remove: [organisations.UN]", parent="real-timeline")).scenario
    assert scenario.organisations["CSTO"].charter.arbiter is None and scenario.events["kaz_status_proposal_2024"].do


def test_shipped_warnings_share_a_line(variant, capsys):
    span = "span: {from: 2023-01-01, to: 2024-12-31}  # article4: ignore[past-dropped] meant\nflags: {idle: false}"
    path = variant(span, parent="real-timeline")
    assert main(["check", path]) == 0
    brief = " ".join(capsys.readouterr().out.split())
    assert "flag-unused" in brief and "1 warning (checked" in brief
    assert brief.count("left out") == 1 and "warnings about shipped files" in brief and "no-successor" not in brief
    assert main(["check", path, "--all"]) == 0
    full = capsys.readouterr().out
    assert full.index("flag-unused") < full.index("no-successor")
