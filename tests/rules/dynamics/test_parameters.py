"""Every named number of the dynamics is read by a rule, lies in its range and says where it comes from."""

from pathlib import Path

import pytest

import sim.rules.dynamics
from sim.rules.world.params.dynamics import DYNAMICS_PARAMETERS

FOLDER = Path(sim.rules.dynamics.__file__).parent
SHARED = [
    FOLDER.parent / "world" / name for name in ("journeys.py", "routes.py", "deals.py", "crises/appeals.py", "crises/memory.py")
]
SHARED += [FOLDER.parent / "charter" / "business.py", FOLDER.parent / "world" / "military" / "belligerents.py"]
SHARED += [FOLDER.parent / "world" / "crises" / "patrons.py"]
"""The rules that the dynamics share with the council, forecasts and theatres."""
SOURCES = "\n".join(path.read_text(encoding="utf-8") for path in (*sorted(FOLDER.glob("*.py")), *SHARED))


@pytest.mark.parametrize("parameter", DYNAMICS_PARAMETERS, ids=lambda parameter: parameter.name)
def test_a_named_number_acts(parameter):
    assert f".{parameter.name}" in SOURCES
    assert parameter.low <= parameter.default <= parameter.high
    assert parameter.low < parameter.high
    assert parameter.source and parameter.unit and parameter.meaning


def test_names_are_given_once():
    names = [parameter.name for parameter in DYNAMICS_PARAMETERS]
    assert len(set(names)) == len(names)
