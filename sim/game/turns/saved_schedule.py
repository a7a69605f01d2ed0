"""Keep a schedule's memory in a save, so that a loaded game asks exactly what the saved one would have asked."""

from typing import Any, Literal, TypeVar

from pydantic import BaseModel, ValidationError

from sim.game.session import Game
from sim.game.turns.questions import PLAN, Turn
from sim.game.turns.schedule import Schedule

NOTE = "schedule"
"""The key in `Game.notes`."""
Key = tuple[int, int, Turn]
Model = TypeVar("Model", bound=BaseModel)


class SavedSchedule(BaseModel):
    """The fields of `Schedule` and `Fights` that cannot be computed from the game. Keys are (branch, day, turn)."""

    ask: list[Literal["hand", "card", "decision", "vote", "fight", "reserves", "terms"]]
    closed: list[Key]
    worth: list[tuple[Key, bool]]
    steadied: list[Key]
    """Part of the format, but always empty since release 0.4.0."""
    asked: list[Key]
    lost: list[tuple[Key, list[int]]]


def read_note(game: Game, key: str, model: type[Model]) -> Model | None:
    """Return one of a game's notes, or None if it has none with this key, or a program has used the key for data of its own."""
    try:
        return model.model_validate(game.notes.get(key))
    except ValidationError:
        return None


def note_schedule(schedule: Schedule) -> None:
    """Write a schedule's memory into its game's notes."""
    fights, today = schedule.fights, schedule.game.day
    memory: dict[str, Any] = {
        "ask": sorted(schedule.ask - {PLAN}),
        "closed": sorted((key for key in schedule.closed if key[1] >= today), key=repr),
        "worth": [item for item in schedule.worth.items() if item[0][1] >= today],
        "steadied": [],
        "asked": sorted(fights.asked, key=repr),
        "lost": [(key, sorted(places)) for key, places in fights.lost.items()],
    }
    schedule.game.notes[NOTE] = SavedSchedule(**memory).model_dump(mode="json")


def restore_schedule(schedule: Schedule) -> None:
    """Give a new schedule the memory in its game's notes, if there is any."""
    saved = read_note(schedule.game, NOTE, SavedSchedule)
    if saved is not None:
        schedule.ask, schedule.closed, schedule.worth = frozenset(saved.ask), set(saved.closed), dict(saved.worth)
        fights = schedule.fights
        fights.asked = set(saved.asked)
        fights.lost = {key: frozenset(places) for key, places in saved.lost}
