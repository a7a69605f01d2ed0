"""The request for a screenshot, and the game that it asks for: new or saved, on the requested day."""

from datetime import date
from pathlib import Path
from typing import NamedTuple

from sim.game.core.bookmarks import bookmarks_of
from sim.game.session import THE_END, Game
from sim.game.storage.saves import load
from sim.scenario.load import outlines
from sim.scenario.models.schema import Scenario


class ScreenshotRequest(NamedTuple):
    """A request for a screenshot: the game, the screen and the display settings."""

    scenario: str
    seed: int = 1
    day: str | None = None
    seat: str | None = None
    panel: str = ""
    size: tuple[int, int] = (1920, 1080)
    scale: float = 1.0
    palette: str = "standard"
    save: Path | None = None
    """A saved game to show, instead of a new game with no orders."""
    language: str = "en"


def load_save(save: Path, scenario: str) -> Game:
    """Open a save of the scenario with this id or path. Raises ValueError for another's save, SaveError for an unusable one."""
    game = load(save)
    if game.scenario.id != scenario and game.scenario.id != outlines([scenario])[0].id:
        raise ValueError(f"{save.name} is a game of {game.scenario.id}, not of {scenario}")
    return game


def game_of(wanted: ScreenshotRequest) -> Game:
    """Return the game on the requested day. Raises ValueError for another scenario's save, SaveError for an unusable one."""
    if wanted.save is None:
        game = Game.start(wanted.scenario, wanted.seed, {wanted.seat: "person"} if wanted.seat else {})
        go_to_day(game, wanted.day)
        return game
    game = load_save(wanted.save, wanted.scenario)
    if wanted.day is not None:
        day = date_in(game, wanted.day).toordinal()
        game.rewind(day) if day <= game.branch.tip.day else go_to_day(game, wanted.day)
    return game


def bookmark_in(scenario: Scenario, named: str) -> str:
    """Return the named bookmark, the bookmark of the named card, or by default the first. Raises ValueError if none exists."""
    marks = bookmarks_of(scenario)
    if named in scenario.cards:
        return scenario.cards[named].bookmark
    if named and named not in marks:
        raise ValueError(f"{scenario.id} has no bookmark {named!r}, and no card of that name; it has {', '.join(marks)}")
    return named or next(iter(marks))


def advance_to(game: Game, day: date) -> None:
    """Advance to the start of a day without answering anything. If the government falls, continue as its successor."""
    while game.pass_time(day, answers=False) == THE_END and game.out_of_office is not None and not game.is_calendar_over:
        game.out_of_office.follow()


def go_to_day(game: Game, day: str | None) -> None:
    """Advance to the start of a day, leaving all decisions to the model."""
    if day is not None:
        game.advance(date_in(game, day), answers=False)


def date_in(game: Game, day: str) -> date:
    """Parse an ISO date. Raises ValueError if it is invalid or outside the game's span."""
    try:
        found = date.fromisoformat(day)
    except ValueError:
        raise ValueError(f"{day!r} is not a date such as 2010-06-11") from None
    if not game.first_day <= found.toordinal() <= game.last_day:
        raise ValueError(f"{day} lies outside the span, {date.fromordinal(game.first_day)} to {date.fromordinal(game.last_day)}")
    return found
