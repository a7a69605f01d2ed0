"""Scripts of others read columns and words by name: what was once written is still written so.

New names are added to `promised_names.json` with the release that brings them. None is ever taken out: a quantity that needs a
better name gets a second column. Only a retired parameter loses its column among the draws.
"""

import json
from pathlib import Path

import pytest

from sim.experiments.batch.data_dictionary import OF_A_STATE, TABLES
from sim.rules.vocab import kinds, law
from sim.scenario.migration.retired import RETIRED_PARAMETERS

PROMISED = json.loads(Path(__file__).with_name("promised_names.json").read_text(encoding="utf-8"))
VALUES = {
    "matter": kinds.MATTERS,
    "instrument": kinds.INSTRUMENTS,
    "verdict": kinds.VERDICTS,
    "reason": kinds.REASONS,
    "crisis_kind": kinds.CRISIS_KINDS,
    "status": kinds.SEAT_STATUSES,
    "vote": kinds.CHOICES,
    "fault": kinds.FAULTS,
    "function": law.FUNCTIONS,
}


@pytest.mark.parametrize("table", PROMISED["columns"])
def test_every_promised_column_is_there(table):
    assert set(PROMISED["columns"][table]) <= {*TABLES[table], *(RETIRED_PARAMETERS if table.startswith("draws") else ())}


def test_every_promised_column_of_a_state_is_there():
    assert set(PROMISED["columns of each state"]) <= set(OF_A_STATE)


@pytest.mark.parametrize("column", PROMISED["values"])
def test_every_promised_word_is_there(column):
    assert set(PROMISED["values"][column]) <= set(VALUES[column])
