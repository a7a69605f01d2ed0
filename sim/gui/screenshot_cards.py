"""Screenshots of a game from a bookmark: its cards, its calendar, its battles and its ending."""

from datetime import date

from sim.game.battles.battle import led_by
from sim.game.battles.battle_summary import aftermath, ended_fights
from sim.game.cards.generic_cards import generic_cards
from sim.game.core.bookmarks import bookmarks_of
from sim.game.core.setup import start_of
from sim.game.session import Game
from sim.game.turns.questions import CARD, Turn
from sim.game.view.calendar import Calendar
from sim.game.watch.played import PlayedStory
from sim.gui.app import App
from sim.gui.date_format import format_day
from sim.gui.screens.flow.ending import Ending, Page, ending_of
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screens.flow.scenario_loader import world_of
from sim.gui.screens.play.motion import StillScreen
from sim.gui.screens.watch.beats import OUTCOME, EpisodeBeats
from sim.gui.screenshot_games import ScreenshotRequest, advance_to, bookmark_in, date_in, load_save
from sim.gui.screenshot_scene import with_question
from sim.scenario.models.cards import first_deal


def with_cards(app: App, wanted: ScreenshotRequest, name: str, about: str) -> App:
    """Show a screen of a card game.

    `about` names a bookmark, or a card that is then dealt.

    Raises:
        ValueError: If there is no such bookmark or card, or the card does not apply to the state or day.
    """
    saved = load_save(wanted.save, wanted.scenario) if wanted.save else None
    scenario = (saved.beginning.start if saved else start_of(wanted.scenario, (), "scripted", False)).scenario
    is_general = about in generic_cards()  # generic cards apply to any state and day
    chosen, card = bookmark_in(scenario, "" if is_general else about), scenario.cards.get(about)
    if is_general and wanted.seat is not None:
        chosen = next((name for name, mark in scenario.bookmarks.items() if wanted.seat in mark.seats), chosen)
    seats = card.seats if card is not None else [*bookmarks_of(scenario)[chosen].seats] or world_of(scenario.id, scenario).meant
    if card is not None and wanted.seat is not None and wanted.seat not in seats:
        raise ValueError(f"{about or chosen} is for {' or '.join(seats)}, not for {wanted.seat}")
    people = {wanted.seat or seats[0]: "person"}
    game = saved or Game.start(wanted.scenario, wanted.seed, people, bookmark=chosen)
    if game.cabinet is None:
        raise ValueError(f"{wanted.save} is no game with cards")
    if name == "downfall":
        while not game.is_over:
            game.pass_time(answers=False)
        app.push(ending_of(app, game))
        app.settle(3)
        return app
    if name == "ending":
        advance_to(game, date.fromordinal(game.last_day + 1))
        return with_ending(app, game)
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
    is_named = name == "card" and (card is not None or is_general)
    if is_named:  # before the first frame, which would start a month that has no cards
        game.cabinet.deal_cards()
        game.cabinet.put(about)
        if about not in game.cabinet.ledger.hand:
            raise ValueError(f"{about} has no state to be about for {game.cabinet.state} on {game.today}; try --day or --as")
    if name == "aftermath":
        return after_a_fight(app, game, game.cabinet.state)
    if name == "operations":
        app.push(screen := GameScreen(app, game))
        return with_a_fight(app, screen)
    if name == "calendar" and not Calendar(game, game.cabinet.state).exists:
        raise ValueError(f"{game.cabinet.state} follows no calendar in this start of {game.scenario.id}")
    is_alone = is_named and (game.cabinet.cards[about].is_called or not game.cabinet.is_open)
    return with_question(app, game, Turn(game.cabinet.state, CARD, about) if is_alone else None, about)


def player_state(screen: GameScreen) -> str:
    """Return the state that is played. Raises ValueError in the observer's view, which has no battles of its own."""
    if screen.view.seat is None:
        raise ValueError("this panel shows a player's battle, but no state is played: name one with --as")
    return screen.view.seat


def with_a_fight(app: App, screen: GameScreen) -> App:
    """Show the first battle that the state leads, with the best order drafted. Raises ValueError if it leads none."""
    game, operations = screen.view.game, screen.operations
    mine = led_by(game, player_state(screen))
    if not mine:
        raise ValueError(f"{screen.view.seat} leads no fight on {game.today}")
    if game.cabinet is not None and game.cabinet.is_open:
        game.cabinet.deal()
        game.cabinet.close()
    screen.view.open("operations", mine[0])
    app.settle(2)
    if operations.front is not None:
        front = operations.front
        front.weighing.wait()
        best = front.weighing.best
        order = front.battle.answer_to(front.target) or (best[0] if best is not None else None)
        if order is not None:
            front.draw_up(order)
            front.unit = int(order.value) // 10 if front.place >= 0 else front.unit
        for _ in range(3):
            app.settle(2)
            front.weighing.wait()
    screen.ground.wait()
    app.settle(4)
    return app


def after_a_fight(app: App, game: Game, state: str) -> App:
    """Show the outcome of the first battle that the state leads. Raises ValueError if none ends during the game."""
    story = PlayedStory(game, game.day)
    while game.day <= game.last_day and game.failure is None:
        heard = game.seen_events
        advance_to(game, date.fromordinal(game.day + 1))
        ended = {int(row["subject"]) for row in ended_fights(game, heard) if aftermath(game, row, state) is not None}
        if not ended:
            continue
        story.involved |= ended
        story = story.today()
        for episode in story.episodes:
            if episode.serial in ended and (beat := EpisodeBeats(story, episode, app.ui.theme.palette_name).beat(OUTCOME)):
                app.push(StillScreen(app, beat.stage, format_day(beat.day), ""))
                app.settle(4)
                return app
    raise ValueError(f"no fight of {state} ends before {game.today}")


def with_ending(app: App, game: Game, page: Page = "score") -> App:
    """Show a game's ending once its alternative histories are ready. Raises ValueError if it has failed."""
    if game.failure is not None:
        raise ValueError(game.failure.text)
    app.push(ending := Ending(app, game, page=page))
    ending.wait()
    app.settle(3)
    return app
