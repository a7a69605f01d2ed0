"""`check` finds cards, answers and wordings that wait for an answer which cannot be given."""

import json
from pathlib import Path

import pytest

from sim.authoring.checks.check import report_text

MINIMAL = (Path(__file__).resolve().parents[2] / "worlds" / "minimal.yaml").read_text(encoding="utf-8")
METERS = {"threat": 50, "home": 50, "trust": 50}
GOAL = {"title": "Dry", "day": "2000-09-01", "level": "threat", "at_most": 56, "won": "Dry.", "lost": "Wet."}
SEAT = {"line": "Wet.", "begins": METERS, "drawn_to": METERS, "treasury": 3, "income": 1, "aims": {"dry": GOAL}}
BOOKMARK = {"day": "2000-03-10", "until": "2001-03-01", "title": "Spring", "line": "Rain.", "story": "Rain."}


def card(mend_needs=None, **more):
    look = {"title": "Look", "act": "arms", "costs": {}, "days": 7, "works": {"says": "Seen.", "threat": -3}}
    mend = look | {"title": "Mend", "costs": {"influence": 1}, "works": {"says": "Done.", "threat": -9}, "past": mend_needs}
    return {
        "bookmark": "spring", "seats": ["BET"], "calls": "threat", "place": "capital", "speaker": {"office": "commander"},
        "title": "Dam", "text": "It leaks.", "stake": "A valley", "leave": {"answer": "look", "says": "Seen."},
        "answers": {"look": look, "mend": mend},
    } | more  # fmt: skip


def needs(name, answer="look"):
    return {"answered": {name: answer}}


def follows(name):
    return {"card": name, "after": ["mend"], "days": 5}


CASES = {
    "its own answer": ({"a": card(past=needs("a"))}, ["a.if"]),
    "follows itself": ({"a": card(follows=follows("a"))}, ["a.follows.card"]),
    "a cycle": ({"a": card(past=needs("b")), "b": card(follows=follows("a"))}, ["a.if", "b.follows.card"]),
    "another seat": ({"a": card(seats=["ALF"]), "b": card(past=needs("a"))}, ["b.if"]),
    "one of two seats": ({"a": card(), "b": card(seats=["ALF", "BET"], past=needs("a"))}, []),
    "a chain": ({"a": card(past=needs("b", "left")), "b": card(follows=follows("c")), "c": card()}, []),
    "an answer on a repeat": ({"a": card(needs("a"))}, []),
    "an answer on a single card": (
        {"a": card(needs("a"), once=True), "b": card(follows=follows("a"))},
        ["a.answers.mend.if", "b.follows.card"],
    ),
    "a wording": ({"a": card(once=True, variants=[{"past": needs("a"), "title": "Again"}])}, ["a.variants.0.if"]),
}


@pytest.mark.parametrize("case", CASES)
def test_unmet_requirements_are_reported_where_they_are_written(case):
    cards, paths = CASES[case]
    bookmarks = {"spring": BOOKMARK | {"seats": {"ALF": SEAT, "BET": SEAT}}}
    found = report_text(f"{MINIMAL}\nbookmarks: {json.dumps(bookmarks)}\ncards: {json.dumps(cards)}\n", "world.yaml")
    assert not found.errors, [one.render() for one in found.findings]
    messages = [one.fault.message for one in found.findings if one.fault.key.startswith("card-")]
    assert sorted(message.partition(":")[0] for message in messages) == [f"cards.{path}" for path in paths]
