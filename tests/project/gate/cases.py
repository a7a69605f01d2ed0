"""Which shipped scenarios a dear test repeats on."""

import pytest

from sim.scenario.reader.discovery import scenario_folder, shipped

MULTI_FILE_SCENARIOS = tuple(name for name in shipped() if len([*(scenario_folder() / name).glob("*.yaml")]) > 1)
"""The shipped scenarios with much content of their own. One in a single file changes a few things in another."""
INDEPENDENT_SCENARIOS = (
    *(name for name in shipped() if "\nextends:" not in (scenario_folder() / name / "scenario.yaml").read_text("utf-8")),
    "preserved-ussr",  # it extends the real timeline, but replaces most of it
)
variants_for_release = pytest.mark.release(but=(*INDEPENDENT_SCENARIOS, "ballot-2010"))
"""For a test of every shipped scenario: outside a release it takes the independent ones and one variant."""
