"""The minimal world with a bookmark, a crisis from 10 to 24 March 2000, and cards to order."""

import json
from pathlib import Path

MINIMAL = Path(__file__).resolve().parents[2] / "worlds" / "minimal.yaml"
UPRISING = {"kind": "unrest", "target": "BET", "intensity": 0.3, "until": "2000-03-24", "ends": "held"}


def card(guard=None, **more):
    def answer(to):
        return {"title": "Act", "works": {"says": "Done.", "do": [{"set": {"flag": "talked", "to": to}}]}}

    return {
        "bookmark": "start", "seats": ["BET"], "place": "capital", "speaker": {"office": "minister"}, "title": "The square",
        "text": "It is full.", "stake": "The capital", "answers": {"talk": answer(True), "clear": answer(False)},
        "leave": {"says": "You wait."},
    } | more | ({"if": guard} if guard else {})  # fmt: skip


def write_world(folder, cards, format=4, goals=("flag(talked)",), name="world"):
    goal = {"title": "Goal", "at": "2000-06-30", "won": "Won.", "lost": "Lost."}
    seat = {"summary": "Rule.", "goals": {f"g{index}": goal | {"condition": one} for index, one in enumerate(goals)}}
    start = {"day": "2000-02-01", "until": "2000-06-30", "evening": "2000-06-30", "title": "Start", "summary": "Go."}
    world = {
        "format": format, "id": name, "title": "World", "extends": "minimal.yaml", "flags": {"talked": False},
        "facts": {"troubled": {"condition": "crises(me) > 0"}},
        "events": {
            "early": {"at": "2000-01-20", "do": [{"message": {"text": "Early."}}]},
            "uprising": {"at": "2000-03-10", "crisis": UPRISING},
        },
        "bookmarks": {"start": start | {"briefing": "Go.", "generic_cards": False, "seats": {"BET": seat}}}, "cards": cards,
    }  # fmt: skip
    (folder / "minimal.yaml").write_bytes(MINIMAL.read_bytes())
    (folder / f"{name}.yaml").write_text(json.dumps(world, indent=1), encoding="utf-8")
    return str(folder / f"{name}.yaml")
