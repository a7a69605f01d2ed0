"""Render any screen without a window: advance a game to a day, draw a few frames, and return or save the result."""

from datetime import date
from pathlib import Path
from typing import NamedTuple

import pygame

from sim.game.battles.battle import led_by
from sim.game.battles.battle_summary import aftermath, ended_fights
from sim.game.cards.generic_cards import generic_cards
from sim.game.cards.hand import DealtCard
from sim.game.core.bookmarks import FIRST_DAY, bookmarks_of
from sim.game.core.setup import start_of
from sim.game.session import THE_END, Game
from sim.game.storage.saves import load
from sim.game.turns.questions import CARD, DECISION, VOTE
from sim.gui.app import App
from sim.gui.picture_file import save_picture
from sim.gui.screens.battle.result import NAME as AFTERMATH
from sim.gui.screens.flow.briefing import Briefing
from sim.gui.screens.flow.downfall import ending_of, results_of
from sim.gui.screens.flow.featured_starts import featured_starts
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screens.flow.main_menu import OpeningScreen
from sim.gui.screens.flow.scenario_loader import world_of
from sim.gui.screenshot_subjects import check_subject
from sim.gui.settings import Settings
from sim.gui.view_state import CALENDAR, View
from sim.scenario.load import outlines
from sim.scenario.models.cards import first_deal
from sim.scenario.models.schema import Scenario
from sim.utils.deprecation import warn_deprecated
from sim.utils.translation import require_language

PANELS = (
    "council",
    "diplomacy",
    "state",
    "crisis",
    "force",
    "organisation",
    "actions",
    "votes",
    "vote",
    "handbook",
    "agenda",
    "verdict",
    "comparison",
    "tree",
    "ledger",
    "charts",
)
DIALOGS = ("menu", "settings", "save", "load", "decision", "amend", "count", "handover")
SCREENS = ("featured", "opening", "start", "briefing", "tutorial")
"""Full screens: the featured starts, free play, the list of scenarios, a briefing, and a tutorial step.

The briefing of a scenario that is not a featured start is free play with its first day selected.
"""
CARDS = ("table", "card", "ending", "downfall", "operations", "aftermath", "calendar")
"""Screens of a card game, whose bookmark is named after a colon.

`table` is the month's cards, `card` the first of them opened (`card:NAME` opens a named card), and `ending` the epilogue.
`downfall` is the loss of office after leaving everything to ministers, `operations` the state's battle with the most promising
order drafted, and `aftermath` the result of its first battle. `calendar` is the calendar's screen, with the first answer
selected if a decision is due.
"""
PATIENCE = 900.0
"""Timeout in seconds for a forecast, generous enough for a busy machine."""
PLACES = ("none", *SCREENS, *PANELS, *DIALOGS)
"""Values for `--panel`. A subject can follow after a colon, as in `state:KGZ`."""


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


def render_screen(wanted: ScreenshotRequest) -> App:
    """Return a headless app that shows the requested screen.

    Raises:
        ScenarioError: If the scenario cannot be loaded.
        ValueError: If the day, state, language, panel or the panel's subject does not exist.
    """
    name, _, about = wanted.panel.partition(":")
    if name and name not in (*PLACES, *CARDS):
        raise ValueError(f"there is no panel {name!r}; there are {', '.join((*PLACES, *CARDS))}")
    require_language(wanted.language)
    settings = Settings(
        palette=wanted.palette, scale=wanted.scale, reduced_motion=True, tooltip_delay=0.0, language=wanted.language,  # type: ignore[arg-type]
    )  # fmt: skip
    app = App(wanted.size, headless=True, settings=settings)
    app.now = 10.0
    start = next((one for one in featured_starts() if one.world.id == wanted.scenario), None) if name == "briefing" else None
    if name == "featured" or start is not None:
        app.push(OpeningScreen(app) if start is None else Briefing(app, start))
        app.settle(3)
        return app
    if name in ("opening", "start", "briefing"):
        return opening_screen(app, wanted, FIRST_DAY if name == "briefing" else about, name == "start")
    if name == "operations" and not about:
        screen = GameScreen(app, game_of(wanted))
        app.push(screen)
        return with_a_fight(app, screen)
    if name in CARDS:
        return with_cards(app, wanted, name, about)
    if name == "tutorial":
        return tutorial_step(app, about or "answer")
    game = game_of(wanted)
    if name == "verdict":
        return with_ending(app, game)
    screen = GameScreen(app, game)
    app.push(screen)
    if game.cabinet is not None and name not in ("", "none"):
        settle_questions(app, screen)
    open_place(screen, "actions" if name == "agenda" else name, about)
    app.settle(4)
    settle_forecasts(app, screen.view)
    screen.ground.wait()
    app.settle(4)
    return app


def settle_questions(app: App, screen: GameScreen) -> None:
    """Let a card game deal its cards and put the day's questions, which would otherwise close the panel that is asked for."""
    app.settle(3)
    screen.view.asked_card, screen.view.dialog = "", None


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


def opening_screen(app: App, wanted: ScreenshotRequest, bookmark: str, is_listing: bool = False) -> App:
    """Show the opening screen with a scenario's starts, or the list of all scenarios. Raises ValueError for a wrong bookmark."""
    chosen = bookmark_in(start_of(wanted.scenario, (), "scripted", False).scenario, bookmark)
    screen = OpeningScreen(app, bookmark and chosen, wanted.seat or "", wanted.scenario)
    screen.is_listing = is_listing
    app.push(screen)
    app.settle(1)
    if screen.thread is not None:
        screen.thread.join()
    if screen.listed is not None:
        screen.listed.wait()
    app.settle(3)
    screen.previews.wait()
    app.settle(3)
    return app


def bookmark_in(scenario: Scenario, named: str) -> str:
    """Return the named bookmark, the bookmark of the named card, or by default the first. Raises ValueError if none exists."""
    marks = bookmarks_of(scenario)
    if named in scenario.cards:
        return scenario.cards[named].bookmark
    if named and named not in marks:
        raise ValueError(f"{scenario.id} has no bookmark {named!r}, and no card of that name; it has {', '.join(marks)}")
    return named or next(iter(marks))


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
    is_named = name == "card" and (card is not None or is_general)
    if is_named:  # before the first frame, which would start a month that has no cards
        game.cabinet.deal_cards()
        game.cabinet.put(about)
        if about not in game.cabinet.ledger.hand:
            raise ValueError(f"{about} has no state to be about for {game.cabinet.state} on {game.today}; try --day or --as")
    screen = GameScreen(app, game)
    app.push(screen)
    if name == "operations":
        return with_a_fight(app, screen)
    if name == "calendar" or (is_named and screen.view.seen.calendar_cards.is_own(about)):
        return with_calendar(app, screen)
    if name == "aftermath":
        return after_a_fight(app, screen)
    if is_named and (game.cabinet.cards[about].is_called or not game.cabinet.is_open):
        screen.view.asked_card = about
    app.settle(6)
    if name == "card" and screen.table is not None and screen.table.hand():
        on_table = screen.table.hand()
        taken = next((one for one in on_table if one.name == about), on_table[0])
        screen.table.event.open(taken)
        screen.table.event.chosen = preselected_answer(taken)
        app.settle(2)
    for ticket in game.foresight.forecaster.tickets:
        ticket.result()
    screen.ground.wait()
    app.settle(4)
    return app


def with_calendar(app: App, screen: GameScreen) -> App:
    """Show the calendar's screen. Raises ValueError if the state follows no calendar."""
    view, summit = screen.view, screen.summit
    if not view.seen.calendar.exists:
        raise ValueError(f"{view.seat} follows no calendar in this start of {view.game.scenario.id}")
    view.schedule.ask = frozenset()  # nothing else may open over the screenshot
    view.open(CALENDAR)
    app.settle(2)
    if summit.board is not None and (moves := summit.moves(summit.board)):
        summit.select(moves[0])
    app.settle(4)
    return app


def preselected_answer(card: DealtCard) -> int:
    """Return the answer to preselect in a screenshot: the first risky one."""
    risky = [place for place, offer in enumerate(card.offers) if offer.entry.fails is not None and not offer.refusal]
    return min(risky, default=0)


def advance_to(game: Game, day: date) -> None:
    """Advance to the start of a day without answering anything. If the government falls, continue as its successor."""
    while game.pass_time(day, answers=False) == THE_END and game.out_of_office is not None and not game.is_calendar_over:
        game.out_of_office.follow()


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
    screen.view.schedule.ask -= {CARD, DECISION, VOTE}  # nothing else may open over the screenshot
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


def after_a_fight(app: App, screen: GameScreen) -> App:
    """Show the aftermath of the first battle that the state leads. Raises ValueError if none ends during the game."""
    view, game, state = screen.view, screen.view.game, player_state(screen)
    while game.day <= game.last_day and game.failure is None:
        heard = game.seen_events
        advance_to(game, date.fromordinal(game.day + 1))
        for row in ended_fights(game, heard):
            after = aftermath(game, row, state)
            if after is not None:
                view.dialog = (AFTERMATH, after)
                app.settle(4)
                return app
    raise ValueError(f"no fight of {view.seat} ends before {game.today}")


def tutorial_step(app: App, wanted: str) -> App:
    """Follow the tutorial's prompts until the advice `wanted` first appears."""
    from sim.gui.screens.flow.tutorial import Tutorial, begin
    from sim.gui.screens.flow.tutorial_steps import FORMER_PIECES, PIECES

    if wanted.isdecimal() and int(wanted) >= 1:  # the first release numbered its steps, and had more of them
        number, wanted = wanted, [*PIECES][min(int(wanted), len(PIECES)) - 1]
        warn_deprecated(f"`--panel tutorial:{number}`", f"use `--panel tutorial:{wanted}`")
    if wanted in FORMER_PIECES:
        former, wanted = wanted, FORMER_PIECES[wanted]
        warn_deprecated(f"`--panel tutorial:{former}`", f"use `--panel tutorial:{wanted}`")
    if wanted not in PIECES:
        raise ValueError(f"the tutorial has no advice {wanted!r}; it has {', '.join(PIECES)}")
    tutorial = Tutorial()
    screen = GameScreen(app, begin(), tutorial)
    app.push(screen)
    while wanted not in tutorial.known:
        if screen.view.game.is_over:
            raise ValueError(f"the tutorial ended without the advice {wanted!r}; it gave {', '.join(tutorial.known)}")
        follow(app, screen, wanted)
    app.frame([pygame.event.Event(pygame.MOUSEMOTION, pos=(0, 0), rel=(0, 0), buttons=(0, 0, 0))], app.now + 1.0)
    app.settle(2)
    screen.ground.wait()
    app.settle(3)
    return app


def follow(app: App, screen: GameScreen, wanted: str) -> None:
    """Click the widget that the tutorial highlights, or wait briefly if there is none. Do not click once `wanted` is shown."""
    tutorial = screen.tutorial
    app.frame([], app.now + 0.1)
    place = app.ui.place_of(tutorial.pointing) if tutorial is not None and tutorial.pointing else None
    if place is None or (tutorial is not None and wanted in tutorial.known):
        return
    at = tuple(round(one * app.ui.theme.scale) for one in place.centre)
    app.frame([pygame.event.Event(pygame.MOUSEMOTION, pos=at, rel=(0, 0), buttons=(0, 0, 0))], app.now + 0.1)
    for kind in (pygame.MOUSEBUTTONDOWN, pygame.MOUSEBUTTONUP):
        app.frame([pygame.event.Event(kind, pos=at, button=1)], app.now + 0.1)
    app.frame([], app.now + 0.5)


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


def settle_forecasts(app: App, view: View) -> None:
    """Wait for the AI votes and forecasts that the screen requested."""
    while view.background.is_busy:
        view.background.wait()
        app.settle(2)
    for ticket in list(view.game.foresight.forecaster.tickets):
        ticket.result(PATIENCE)
    app.settle(2)
    for ticket in list(view.game.foresight.forecaster.tickets):
        ticket.result(PATIENCE)


def with_ending(app: App, game: Game) -> App:
    """Show a game's ending once its alternative histories and their maps are ready. Raises ValueError if it has failed."""
    if game.failure is not None:
        raise ValueError(game.failure.text)
    ending = results_of(app, game)
    app.push(ending)
    for _ in range(2):  # the maps are requested only once the histories are known
        ending.wait()
        app.settle(3)
    return app


def open_place(screen: GameScreen, name: str, about: str) -> None:
    """Open a panel, a dialog or a screen. Raises ValueError if `about` names a subject that does not exist."""
    view = screen.view
    check_subject(view, name, about)
    if name in ("", "none"):
        return
    if name == "council":
        focus = [s for s in view.motions() if view.motion(s).organisation == view.focus] or view.motions()
        view.open("council", int(about) if about else focus[0] if focus else None)
    elif name == "crisis":
        rows = view.snapshot.world.crises
        places = sorted(view.snapshot.open_rows("crises"), key=lambda place: -float(rows["intensity"][place]))
        view.open("crisis", int(about) if about else int(rows["serial"][places[0]]) if places else None)
    elif name == "force":
        rows = view.snapshot.world.deployments
        places = [place for place in view.snapshot.open_rows("deployments") if int(rows["stage"][place]) in (1, 2, 3, 4)]
        view.open("force", int(about) if about else int(rows["serial"][places[-1]]) if places else None)
    elif name == "state":
        view.open("state", about or view.seat or view.game.names.states[0])
    elif name == "vote":
        view.open("vote", int(about) if about else view.game.rulings[-1].serial if view.game.rulings else None)
    elif name == "handover":
        view.handing = about or view.seat or view.game.names.states[0]
    elif name == "count":
        view.count = view.game.rulings[-1] if view.game.rulings else None
    elif name == "decision":
        waiting = view.waiting()
        view.dialog = ("decision", int(about) if about else waiting[0].serial) if waiting else None
    elif name in DIALOGS:
        view.dialog = (name, about or (view.focus if name == "amend" else None))
    else:
        view.open(name, about or None)


def write(app: App, path: Path) -> None:
    """Save the screenshot, creating its directory. Raises OSError if writing fails."""
    path.parent.mkdir(parents=True, exist_ok=True)
    save_picture(app.surface, path)
