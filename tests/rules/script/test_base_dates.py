"""Bases open and close on their dates, unless an event of the scenario does it."""

from datetime import date

import pytest
from script_world import BASE

from sim.rules.engine.run import Run
from sim.rules.vocab import kinds
from sim.scenario.build import build
from sim.scenario.load import load_text

SHUT = "  act: {at: 2004-05-06, requires: 'stability(CEL) > 2', do: [{base: {base: fen-in-cel, state: close}}]}\n"


@pytest.mark.parametrize(
    ("events", "last"), [("  none: {at: 2000-01-02, do: [message: {text: none}]}\n", "2003-07-25"), (SHUT, None)]
)
def test_a_base_opens_and_closes_on_its_dates_unless_an_event_does_it(events, last):
    text = BASE.replace("since: 2001-12-01,", "since: 2001-12-01, until: 2003-07-25,")
    told, _ = Run(build(load_text(text + events, "test.yaml")), 1).finish()
    found = [(int(row["kind"]), str(date.fromordinal(int(row["day"])))) for row in told if row["kind"] in OF_BASES]
    assert found == [(kinds.E_BASE_OPENED, "2001-12-01"), *([(kinds.E_BASE_CLOSED, last)] if last else [])]


OF_BASES = (kinds.E_BASE_OPENED, kinds.E_BASE_CLOSED)
