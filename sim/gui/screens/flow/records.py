"""What the settings remember of finished games: the goals reached, and a calendar's best score and endings."""

from typing import TYPE_CHECKING

from sim.game.review.calendar_review import graded_seat
from sim.game.session import Game
from sim.game.view.campaign import Campaign
from sim.gui.settings import Settings, StartRecord, save_settings, won_on

if TYPE_CHECKING:
    from sim.gui.app import App


def record_with(settings: Settings, game: Game, seat: str) -> StartRecord:
    """Return the record of a finished game's start, including that game."""
    known, ending = settings.records.get(won_on(game.scenario.id, game.setup.bookmark, seat), StartRecord()), game.named_ending
    return known.with_game(game.score(seat), ending.name if ending is not None else None)


def remember(app: "App", game: Game) -> None:
    """Store what the players of a finished game have reached, for the opening screen."""
    settings, before = app.settings, app.settings.model_copy()
    for state, cabinet in game.cabinets.items():
        id, reached = won_on(game.scenario.id, cabinet.bookmark, state), sum(goal.is_won for goal in game.goals(state))
        if reached > settings.won.get(id, 0):
            settings.won = settings.won | {id: reached}
    seat = graded_seat(game) or next((state for state in game.cabinets if Campaign(game, state).exists), "")
    if seat and game.is_calendar_over:
        id = won_on(game.scenario.id, game.setup.bookmark, seat)
        settings.records = settings.records | {id: record_with(settings, game, seat)}
    if settings != before and not app.headless:
        save_settings(settings)
