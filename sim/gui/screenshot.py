"""Render any screen without a window: advance a game to a day, draw a few frames, and return or save the result."""

from pathlib import Path

from sim.game.core.bookmarks import FIRST_DAY
from sim.game.core.setup import start_of
from sim.game.turns.schedule import Schedule, turn_of
from sim.gui.app import App
from sim.gui.picture_file import save_picture
from sim.gui.screens.flow.briefing import Briefing
from sim.gui.screens.flow.featured_starts import featured_starts
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screens.flow.main_menu import OpeningScreen
from sim.gui.screenshot_cards import with_a_fight, with_cards, with_ending
from sim.gui.screenshot_games import ScreenshotRequest, bookmark_in, game_of, with_watching
from sim.gui.screenshot_scene import tutorial_step, with_count, with_question
from sim.gui.screenshot_subjects import check_subject
from sim.gui.settings import Settings
from sim.gui.view_state import View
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
    "convoys",
    "ledger",
    "charts",
)
DIALOGS = ("menu", "settings", "save", "load", "decision", "amend", "count", "handover", "rules")
SCREENS = ("featured", "opening", "start", "briefing", "tutorial", "watch")
"""Full screens: the start page, free play, the list of scenarios, a briefing, a tutorial step, and the spectator's scene.

The briefing of a scenario that is not a featured start is free play with its first day selected. The scene is also the
default for a day of a grave crisis in a new game without a player. `watch:BEAT` selects a beat of the latest crisis.
"""
CARDS = ("table", "card", "ending", "downfall", "operations", "aftermath", "calendar")
"""Screens of a card game, whose bookmark is named after a colon.

`table`, `card` and `calendar` are the next question in the council scene (`card:NAME` a named card), and `ending` the result.
`downfall` is the loss of office after leaving everything to ministers, `operations` the state's battle with the most promising
order drafted, and `aftermath` the result of its first battle.
"""
PATIENCE = 900.0
"""Timeout in seconds for a forecast, generous enough for a busy machine."""
PLACES = ("none", *SCREENS, *PANELS, *DIALOGS)
"""Values for `--panel`. A subject can follow after a colon, as in `state:KGZ`."""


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
    app.settings.nightly_orders = name == "operations"
    if name == "operations" and not about:
        screen = GameScreen(app, game_of(wanted))
        app.push(screen)
        return with_a_fight(app, screen)
    if name in CARDS:
        return with_cards(app, wanted, name, about)
    if name == "tutorial":
        return tutorial_step(app, about or "1")
    if name == "watch" or (not name and wanted.seat is None and wanted.save is None and wanted.day is not None):
        if with_watching(app, wanted, about, is_asked_for=bool(name)):
            return app
    game = game_of(wanted)
    if name in ("verdict", "comparison"):
        return with_ending(app, game, "score" if name == "verdict" else "changes")
    if name == "count" and with_count(app, game):
        return app
    if not name and Schedule(game).next() is not None:
        return with_question(app, game)
    screen = GameScreen(app, game)
    open_place(screen, "actions" if name == "agenda" else name, about)
    if (turn := screen.view.asked) is not None and turn.seat and screen.view.schedule.decision_of(turn) is not None:
        screen.close()
        return with_question(app, game, turn)
    app.push(screen)
    app.settle(4)
    settle_forecasts(app, screen.view)
    screen.ground.wait()
    app.settle(4)
    return app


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


def open_place(screen: GameScreen, name: str, about: str) -> None:
    """Open a panel, a dialog or a screen. Raises ValueError if `about` names a subject that does not exist."""
    view = screen.view
    check_subject(view, name, about)
    if name in ("", "none", "count"):
        return
    if name == "council":
        focus = [s for s in view.motions() if view.motion(s).organisation == view.focus] or view.motions()
        if about and int(about) not in view.motions():
            view.open("vote", int(about))
        elif about or focus:
            view.show_motion(int(about) if about else focus[0])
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
    elif name == "decision":
        for decision in [one for one in view.waiting() if not about or one.serial == int(about)][:1]:
            view.present(turn_of(decision))
    elif name in DIALOGS:
        view.dialog = (name, about or (view.focus if name == "amend" else None))
    else:
        view.open(name, about or None)


def write(app: App, path: Path) -> None:
    """Save the screenshot, creating its directory. Raises OSError if writing fails."""
    path.parent.mkdir(parents=True, exist_ok=True)
    save_picture(app.surface, path)
