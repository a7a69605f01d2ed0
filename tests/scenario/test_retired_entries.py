"""A scenario that names an entry which its parent has retired loads with a warning."""

from pathlib import Path

import pytest

from sim.model import AllianceModel
from sim.scenario.build import build
from sim.scenario.load import ExaminedScenario, examine

PARENT = """\
format: 3
id: parent
title: Parent
extends: tutorial
retired: {events: [flood], variables: [water], flags: [dry]}
"""
NEWS = "do: [{message: {text: News}}]"


def child(folder: Path, body: str) -> ExaminedScenario:
    (folder / "parent.yaml").write_text(PARENT)
    (folder / "child.yaml").write_text(f"format: 3\nid: child\ntitle: Child\nextends: parent\n{body}\n")
    return examine(folder / "child.yaml")


@pytest.mark.parametrize(
    "body",
    [
        "remove: [events.flood]",
        "events: {flood: {hazard: 0.5}}",
        "events: {flood: {crisis: {intensity: 0.9}}}",
        f"events: {{mine: {{after: flood, delay: 3, {NEWS}}}}}",
        f"events: {{mine: {{when: 'fired(flood) or crisis_open(flood)', {NEWS}}}}}",
        f"""events: {{mine: {{when: "chosen(flood) == 'flee' or granted(flood) >= 'peacekeepers'", {NEWS}}}}}""",
        f"replace: [events.flood]\nevents: {{flood: {{hazard: 0.5, {NEWS}}}}}",
        f"events: {{mine: {{when: 'variable(water) > 1', {NEWS}}}}}",
        "events: {mine: {hazard: 1, do: [{set: {flag: dry, to: true}}]}}",
    ],
)
def test_naming_a_retired_entry_is_a_warning_at_its_line(tmp_path: Path, body: str) -> None:
    found = child(tmp_path, body)
    assert found.loaded is not None, found.faults
    (warning,) = (fault for fault in found.faults if fault.key == "retired-entry")
    assert warning.severity == "warning" and warning.place.file.endswith("child.yaml") and warning.place.line == 5
    build(found.loaded)


def test_a_changed_retired_event_never_happens(tmp_path: Path) -> None:
    event = child(tmp_path, "events: {flood: {hazard: 0.5}}").scenario.events["flood"]
    assert event.hazard is None and event.when == "false"


def test_an_event_defined_in_full_is_the_authors_own(tmp_path: Path) -> None:
    found = child(tmp_path, f"events: {{flood: {{hazard: 0.5, {NEWS}}}}}")
    assert not found.faults and found.scenario.events["flood"].when is None


def test_a_name_that_never_existed_is_still_an_error(tmp_path: Path) -> None:
    assert child(tmp_path, "remove: [events.drought]").loaded is None


def test_a_model_refuses_a_retired_parameter():
    with pytest.raises(TypeError, match="fidelity_half_life"):
        AllianceModel("tutorial", rng=1, fidelity_half_life=5)
