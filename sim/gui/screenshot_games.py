"""The request for a screenshot, and the game or watched history that it asks for, on the requested day."""

from datetime import date
from pathlib import Path
from typing import NamedTuple

from sim.game.core.bookmarks import bookmarks_of
from sim.game.core.setup import Setup
from sim.game.session import THE_END, Game
from sim.game.storage.saves import load
from sim.game.watch.history import History
from sim.gui.app import App
from sim.gui.screens.flow.watching import WatchExits, load_history
from sim.gui.screens.watch.beats import APPEAL, DEPLOYMENT, OUTCOME, ROLL_CALL
from sim.gui.screens.watch.screen import WatchScreen
from sim.scenario.load import outlines
from sim.scenario.models.schema import Scenario

BEATS = {"appeal": APPEAL, "vote": ROLL_CALL, "deployment": DEPLOYMENT, "outcome": OUTCOME}
RECENT = 7
"""The days after a beat for which it is the spectator's screen."""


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


def date_in(game: Game | History, day: str) -> date:
    """Parse an ISO date. Raises ValueError if it is invalid or outside the game's span."""
    try:
        found = date.fromisoformat(day)
    except ValueError:
        raise ValueError(f"{day!r} is not a date such as 2010-06-11") from None
    if not game.first_day <= found.toordinal() <= game.last_day:
        raise ValueError(f"{day} lies outside the span, {date.fromordinal(game.first_day)} to {date.fromordinal(game.last_day)}")
    return found


def with_watching(app: App, wanted: ScreenshotRequest, beat: str, is_asked_for: bool) -> bool:
    """Show the latest beat before the requested day, or the named `beat` of its crisis; before any crisis, the opening.

    Returns:
        Whether it is shown. Unless it `is_asked_for`, it must be recent.

    Raises:
        ValueError: If the day or the beat does not exist.
    """
    if beat and beat not in BEATS:
        raise ValueError(f"there is no beat {beat!r}; there are {', '.join(BEATS)}")
    history = load_history(Setup(wanted.scenario, wanted.seed), has_seed=True)
    day = history.first_day if wanted.day is None else date_in(history, wanted.day).toordinal()
    moments = []
    for act, episode in enumerate(history.episodes):
        moments.append((episode.day, 0, act, APPEAL))
        moments += [(int(episode.ending["day"]), 1, act, OUTCOME)] if episode.ending is not None else []
        moments += [(int(force["day"]) + 1, 2, act, DEPLOYMENT) for force in episode.forces[:1]]
        moments += [(int(episode.roll_call.ruling.day), 3, act, ROLL_CALL)] if episode.roll_call is not None else []
    latest = max((moment for moment in moments if moment[0] < day), default=None)
    if wanted.day is None:  # as `article4 watch` opens
        latest = next((moment for moment in moments if history.episodes[moment[2]].serial in history.added), None)
    if latest is None and beat and moments:
        latest = moments[0]
    if not is_asked_for and (latest is None or day - latest[0] > RECENT):
        return False
    screen = WatchScreen(app, history, WatchExits(app))
    screen.is_paused = True
    if latest is not None:
        screen.go_to(latest[2], BEATS.get(beat, latest[3]))
    app.push(screen)
    app.settle(3)
    return True
