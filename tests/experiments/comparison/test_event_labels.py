"""An event without a title is labelled by what it does, in every part of a comparison."""

import re

from sim.experiments.batch.council.recorded_events import common_title
from sim.experiments.comparison.changes import scenario_changes
from sim.scenario.build import build
from sim.scenario.load import load, load_text

VARIANT = """
format: 3
id: untitled
title: Untitled
extends: real-timeline
events:
  fall: {at: 2020-08-20, do: [{leader: {state: BLR, how: ousted}}, {shift: {stability: BLR, by: -0.1}}]}
  riots: {at: 2020-08-21, crisis: {kind: unrest, target: KAZ, intensity: 0.5}}
  nudge: {at: 2020-08-22, do: [{shift: {stability: BLR, by: -0.1}}]}
"""
LABELS = {
    "fall": "Belarus: the leader is overthrown and a successor takes office",
    "riots": "Kazakhstan: unrest",
    "nudge": "Event nudge (shift)",
}


def test_the_list_of_changes_and_the_tables_use_the_same_labels():
    start = build(load_text(VARIANT))
    changes = scenario_changes(load("real-timeline").scenario, start.scenario)
    assert [change.text.partition("): ")[2] for change in changes] == [*LABELS.values()]
    titles = {name: common_title(start, name) for name in start.names.events}
    assert LABELS.items() <= titles.items() and all(titles.values())
    assert re.fullmatch("Moldova: Iurie Leanc. takes office", titles["leanca_2013"])
