"""What the record holds for a player's country stops time: an ally is attacked, or what he has prevented does not come."""

import re
from datetime import timedelta

import pytest

from sim.scenario.load import load

LEADER, WEEK = "RUS", timedelta(days=7)
ATTACKS = ("aggression", "border_clash", "insurgency")
ASKED_BY_COUNCIL = {"kazakhstan_2022"}
"""Crises in which the council asks the leading power for its vote, and then for its troops, within two days."""


@pytest.fixture(scope="module")
def scenario():
    return load("real-timeline").scenario


def test_the_strongest_ally_is_asked_when_a_member_is_attacked(scenario):
    members = {"ARM", "BLR", "KAZ", "KGZ", "TJK"}
    asked, silent = 0, []
    for mark, bookmark in scenario.bookmarks.items():
        if LEADER not in bookmark.seats:
            continue
        days = [card.comes for card in scenario.cards.values() if card.comes is not None and card.is_for(mark, LEADER)]
        for name, event in scenario.events.items():
            crisis, at = event.crisis, event.at
            if crisis is None or at is None or crisis.target not in members or name in ASKED_BY_COUNCIL:
                continue
            if crisis.kind in ATTACKS and bookmark.day < at <= bookmark.until:
                asked += 1
                silent += [(mark, name)] if not any(at <= day <= at + WEEK for day in days) else []
    assert asked >= 7
    assert not silent


def test_what_a_player_has_prevented_has_a_scene_of_its_own(scenario):
    prevented = {flag for event in scenario.events.values() for flag in re.findall(r"not flag\(([\w-]+)\)", event.requires or "")}
    prevented &= {
        effect.set.flag
        for card in scenario.cards.values() for answer in card.answers.values() for effect in answer.works.do
        if effect.key() == "set" and getattr(effect.set, "flag", None)
    }  # fmt: skip
    asked = [card.when or "" for card in scenario.cards.values() if card.is_called]
    told = {flag for when in asked for flag in re.findall(r"(?<!not )flag\(([\w-]+)\)", when)}
    assert "no-order-of-february" in prevented
    assert prevented <= told
