"""The request for a screenshot, and the game that it asks for, on the requested day."""

from datetime import date
from pathlib import Path
from typing import NamedTuple

from sim.game.cards.cabinet import Cabinet
from sim.game.cards.generic_cards import generic_cards
from sim.game.core.bookmarks import bookmarks_of
from sim.game.core.setup import start_of
from sim.game.session import THE_END, Game
from sim.game.storage.saves import load
from sim.game.watch.history import History
from sim.gui.screens.flow.scenario_loader import states_to_play
from sim.scenario.load import outlines
from sim.scenario.models.cards import first_deal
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

    @property
    def name(self) -> str:
        """The panel without its subject."""
        return self.panel.partition(":")[0]


def load_save(save: Path, scenario: str) -> Game:
    """Open a save of the scenario with this id or path. Raises ValueError for another's save, SaveError for an unusable one."""
    game = load(save)
    if game.scenario.id != scenario and game.scenario.id != outlines([scenario])[0].id:
        raise ValueError(f"{save.name} is a game of {game.scenario.id}, not of {scenario}")
    return game


def with_seat_id(wanted: ScreenshotRequest) -> ScreenshotRequest:
    """Return a request with the id of its seat, which may be given by name. Raises ValueError if the name has two meanings."""
    if not wanted.seat:
        return wanted
    source = load_save(wanted.save, wanted.scenario) if wanted.save else start_of(wanted.scenario, (), "scripted", False)
    return wanted._replace(seat=source.names.state_id(wanted.seat))


def game_of(wanted: ScreenshotRequest) -> Game:
    """Return the game on the requested day. Raises ValueError for another scenario's save, SaveError for an unusable one."""
    if wanted.save is None:
        game = Game.start(wanted.scenario, wanted.seed, {wanted.seat: "person"} if wanted.seat else {})
    else:
        game = load_save(wanted.save, wanted.scenario)
    if wanted.day is not None:
        day = date_in(game, wanted.day).toordinal()
        game.rewind(day) if wanted.save and day <= game.branch.tip.day else game.advance(day, answers=False)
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


def date_in(game: Game | History, day: str) -> date:
    """Parse an ISO date. Raises ValueError if it is invalid or outside the game's span."""
    try:
        found = date.fromisoformat(day)
    except ValueError:
        raise ValueError(f"{day!r} is not a date such as 2010-06-11") from None
    if not game.first_day <= found.toordinal() <= game.last_day:
        raise ValueError(f"{day} lies outside the span, {date.fromordinal(game.first_day)} to {date.fromordinal(game.last_day)}")
    return found


def card_game(wanted: ScreenshotRequest, about: str) -> tuple[Game, Cabinet]:
    """Return the game from a bookmark, or on the first day of a card, and its cabinet.

    Raises:
        ValueError: If there is no such bookmark or card, or the card does not apply to the state or day.
    """
    saved = load_save(wanted.save, wanted.scenario) if wanted.save else None
    scenario = (saved.beginning.start if saved else start_of(wanted.scenario, (), "scripted", False)).scenario
    is_general = about in generic_cards()  # generic cards apply to any state and day
    chosen, card = bookmark_in(scenario, "" if is_general else about), scenario.cards.get(about)
    if is_general and wanted.seat is not None:
        chosen = next((name for name, mark in scenario.bookmarks.items() if wanted.seat in mark.seats), chosen)
    seats = card.seats if card is not None else states_to_play(scenario, chosen)
    if card is not None and wanted.seat is not None and wanted.seat not in seats:
        raise ValueError(f"{about or chosen} is for {' or '.join(seats)}, not for {wanted.seat}")
    people = {wanted.seat or seats[0]: "person"}
    game = saved or Game.start(wanted.scenario, wanted.seed, people, bookmark=chosen)
    if wanted.day is not None:
        advance_to(game, date_in(game, wanted.day))
    elif card is not None and not wanted.save:
        day = first_deal(card, scenario.bookmarks[chosen], scenario.span.last)
        if day is None:
            raise ValueError(f"{about} is never dealt: between its `since` and `until` lies no first of a month")
        if day > game.today:
            advance_to(game, day)
        if game.is_over:  # the state does not last until then with this seed, so its card is shown at the start
            game.rewind(scenario.bookmarks[chosen].day)
            game.branch_here()
    if game.cabinet is None:
        raise ValueError(f"{wanted.save} is no game with cards")
    return game, game.cabinet
