"""Parameters for tests that are too dear to repeat on every case in every run."""

import pytest

from sim.scenario.reader.discovery import scenario_folder, shipped

MULTI_FILE_SCENARIOS = tuple(name for name in shipped() if len([*(scenario_folder() / name).glob("*.yaml")]) > 1)
"""The shipped scenarios with much content of their own. One in a single file changes a few things in another."""
INDEPENDENT_SCENARIOS = (
    *(name for name in shipped() if "\nextends:" not in (scenario_folder() / name / "scenario.yaml").read_text("utf-8")),
    "preserved-ussr",  # it extends the real timeline, but replaces most of it
)


def rest_for_release(cases, *always):
    """Return the cases as parameters, of which all but `always` run only with `--release`.

    Raises:
        ValueError: If one of `always` is not among the cases, so that a renamed case cannot empty the default run.
    """
    cases = list(cases)
    if unknown := [case for case in always if case not in cases]:
        raise ValueError(f"not among the cases: {unknown}")
    return [
        pytest.param(*(case if isinstance(case, tuple) else (case,)), marks=() if case in always else pytest.mark.release)
        for case in cases
    ]


SCENARIOS = rest_for_release(shipped(), *INDEPENDENT_SCENARIOS, "ballot-2010")
"""Every shipped scenario. The default run takes the independent ones and one variant."""
