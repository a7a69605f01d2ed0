"""List a player's decisions, with their timing and results.

Everything comes from a save's order log, so no replay is needed and saves made under other rules work too.
"""

from collections.abc import Sequence
from contextlib import suppress
from datetime import date
from pathlib import Path
from typing import Any, NamedTuple

from sim.game.cards.generic_cards import generic_cards
from sim.game.core.objectives import localised_text
from sim.game.core.players import PERSON
from sim.game.core.setup import start_of
from sim.game.storage.save_file import read_header
from sim.game.storage.save_header import header_from
from sim.narration import names
from sim.rules.orders import card_actions
from sim.scenario.errors import ScenarioError
from sim.scenario.reader.discovery import shipped
from sim.utils.placeholders import fill_placeholders

CAME = ("works", "fails", "kept", "broken")
"""The act parts that report an answer's result."""
SOMEBODY = {"whom": "an ally", "what": ""}
"""The values of a card's placeholders, since the list is made without opening the game."""


class Decision(NamedTuple):
    """A player's decision. `before` and `after` are the goal probabilities in percent, or 0 if there was no outlook."""

    day: date
    state: str
    seconds: float
    """Play time since the previous decision; 0 for saves that predate the timer."""
    what: str
    answer: str
    before: float
    after: float
    moves: tuple[float, float, float]
    """The resulting changes of threat, home and trust."""


def decisions(entries: Sequence[dict[str, Any]], moments: Sequence[float], people: Sequence[str]) -> list[Decision]:
    """Return the human decisions among a branch's orders, oldest first. `moments` holds each order's play time in seconds."""
    found, last = [], 0.0
    for place, entry in enumerate(entries):
        is_card = entry["kind"] == card_actions.KIND
        if entry.get("state") not in people or entry["by"] != "person" or (is_card and entry["part"] not in ("taken", "aim")):
            continue
        after = entries[place + 1 :]
        if not is_card and after and after[0].get("part") == "taken" and after[0]["day"] == entry["day"]:
            continue  # this order comes from a card answer
        seconds = moments[place] if place < len(moments) else 0.0
        between, last = max(0.0, seconds - last) if seconds > 0.0 else 0.0, max(last, seconds)
        day, state = date.fromisoformat(entry["day"]), str(entry["state"])
        if is_card:
            came = next((one for one in after if is_about(one, entry) and one["part"] in (*CAME, "taken")), None)
            moves = (0.0, 0.0, 0.0) if came is None or came["part"] == "taken" else card_actions.Act.of(came).changes
            found.append(Decision(day, state, between, entry["card"], entry["answer"], entry["before"], entry["after"], moves))
        else:
            what = " ".join(filter(None, (entry["kind"], entry.get("whom"))))
            found.append(Decision(day, state, between, what, entry.get("option", ""), 0.0, 0.0, (0.0, 0.0, 0.0)))
    return found


def is_about(one: dict[str, Any], entry: dict[str, Any]) -> bool:
    """Return whether `one` is an act of the same government on the same card as `entry`."""
    return one["kind"] == card_actions.KIND and (one["card"], one["state"]) == (entry["card"], entry["state"])


def decisions_in(path: Path) -> list[Decision]:
    """Return the decisions on a save's current branch, with card titles. Raises SaveError for an invalid save."""
    header = header_from(read_header(path), path.name)
    people = [state for state, governor in header.governors.items() if governor == PERSON]
    cards = dict(generic_cards())
    if header.scenario in shipped():
        with suppress(ScenarioError):  # fall back to card ids
            cards |= start_of(header.scenario, (), "scripted", False).scenario.cards
    branch = header.branches[header.branch]
    told = []
    for one in decisions(branch.orders, branch.moments, people):
        card = cards.get(one.what)
        answer = card.answers.get(one.answer) if card is not None else None
        what = localised_text(card.title, one.what) if card is not None else one.what
        chosen = localised_text(answer.title, "") if answer is not None else names.display_name(one.answer)
        told.append(one._replace(what=fill_placeholders(what, SOMEBODY), answer=fill_placeholders(chosen, SOMEBODY)))
    return told
