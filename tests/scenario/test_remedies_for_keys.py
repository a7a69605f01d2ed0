"""Remedies that send an author to the right section: `actors` for an armed group, `parameters` for a parameter."""

import re

from sim.scenario.load import examine_text

HEAD = "format: 7\nextends: tutorial\n"
RAID = "events: {raid: {at: 2001-05-01, crisis: {kind: insurgency, target: VAL, by: %s}}}\n"


def remedy(lines):
    return next(fault.suggestion for fault in examine_text(HEAD + lines, "mine.yaml").faults if fault.severity == "error")


def test_an_unknown_attacker_is_offered_an_armed_group_that_can_be_pasted():
    actors, by = re.findall(r"`([^`]+)`", remedy(RAID % "Taliban"))[:2]
    assert examine_text(f"{HEAD}{actors}\n{RAID % by.removeprefix('by: ')}", "mine.yaml").loaded is not None


def test_a_parameter_at_the_top_is_sent_to_its_section():
    assert remedy("own_help: 0\n") == "own_help is a parameter: write `parameters: {own_help: 0}`"
