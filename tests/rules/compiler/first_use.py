"""Use everything once, as a new user might, and write to `used.json` what was used. `test_first_use.py` runs this.

All parts share one process, because each start with an empty cache translates the linked program for this processor. An argument
names a program to use in place of the shipped one.
"""

import io
import json
import shutil
import sys
from collections import defaultdict
from contextlib import redirect_stdout
from itertools import product
from pathlib import Path
from unittest.mock import patch

import gui.conftest  # noqa: F401  # maps are drawn only on demand
from experiments.calibration.test_calibrate_command import OWN, rows_of
from gui.stage import Stage
from random_play import EAGER

from sim.cli import main
from sim.experiments.calibration.crisis_target import ResponseSubject
from sim.experiments.hindcast.questions import ALLIANCES, RECORD
from sim.game import KINDS
from sim.game.session import Game
from sim.game.storage import saves
from sim.game.storage.copies import copy_of
from sim.game.turns.questions import ALLIANCE, CARD, DECISION, FIGHT, PASS, VOTE
from sim.game.turns.table import Table
from sim.game.view.calendar import DECISIONS, Calendar
from sim.gui import app
from sim.gui.screens.flow import dialogs, game_screen
from sim.gui.screens.inspectors import registry
from sim.gui.screens.play.screen import PlayScreen
from sim.gui.screens.watch.screen import WatchScreen
from sim.gui.screenshot import CARDS, PLACES, ScreenshotRequest, render_screen, settle_forecasts
from sim.rules.compiler import program
from sim.rules.orders import dispatch
from sim.rules.orders.initiatives import OPTIONS
from sim.rules.vocab import kinds
from sim.scenario.reader.discovery import find
from sim.seats.benchmark.suites import SUITES, Suite

ROOT = Path(__file__).parents[3]
USED: dict[str, set[str]] = defaultdict(set)
CATEGORIES = {*ALLIANCE, PASS, CARD, DECISION, FIGHT}
STATE = "VAL"
DAY_OF_A_FIGHT = "2000-11-15"
SMALL = "--quiet --jobs 1 --runs"
COMMAND_LINES = f"""
scenarios
show schema
new mod --from tutorial
check mod
show scenario mod
upgrade mod/scenario.yaml --dry-run
translate de mod
pack mod
show rules tutorial
show description tutorial
show power tutorial
run tutorial --uncertain parameters --agents grudge.py:Grudge
explain tutorial
explain tutorial no-examination --conditions
check tutorial --expect --runs 100
batch tutorial {SMALL} 4 --series --shard 1/1 --out batch
merge batch
report batch
pack batch --out batch.zip
unpack batch.zip --verify --out unpacked
compare tutorial mod {SMALL} 4
sweep tutorial --vary vote_habit --points 4 {SMALL} 2
hindcast real-timeline --record record.yaml {SMALL} 2
calibrate real-timeline --record record.yaml --alliances alliances.yaml --points 16 {SMALL} 2
forecast real-timeline --until 2026-12-31 {SMALL} 2
reference real-timeline --until 1993-12-31 --runs 1
replay tutorial.article4
article tutorial.article4
shot tutorial --panel menu --size 800x600 --text
seat tutorial --jsonl --as {STATE} --bookmark first-quarter
bench autopilot --suite small --against autopilot --quiet
play tutorial.article4
watch tutorial
"""
SEAT_REQUESTS = b'{"do": "start"}\n{"do": "look", "initiatives": true}\n{"do": "law"}\n{"do": "play", "move": "pass"}\n'


def play_tutorial() -> None:
    """Play the tutorial to its ending."""
    app = render_screen(ScreenshotRequest("tutorial", panel="tutorial:99", size=(800, 600)))
    app.top.wait()
    app.settle(2)
    app.close()
    USED["opened"].add("tutorial")


def play_short_game() -> Game:
    """Play a game of two months, asking for troops and sending them, and save it."""
    table = Table.start("tutorial", STATE, "first-quarter", 18, ask=(CARD, DECISION, VOTE))
    while (question := table.question) is not None:
        table.play(next((move for move in question.answers if move.id.rpartition(":")[2] in EAGER), PASS))
    saves.save(table.game, "tutorial.article4")
    return table.game


def subjects_today(game: Game) -> dict[str, object]:
    """Return what each panel or dialog that needs a subject can show today. It is None for one that has none."""
    world, actions = game.space.world, [action for action in game.actions(STATE) if action.refusal is None]

    def serial(rows):
        return int(rows["serial"].max(initial=0)) or None

    raised = serial(world.deployments[world.deployments["stage"] == kinds.MOBILISING])
    return {
        "state": STATE, "crisis": serial(world.crises), "force": raised,
        "amend": game.names.organisations[0],
        "sure": next((one for one in actions if one.value_span is not None), None),
    }  # fmt: skip


def open_panels(game: Game) -> None:
    """Open each panel and dialog that has not been opened yet and has something to show today."""
    subjects = subjects_today(game)
    wanted = {*registry.PANELS, *dialogs.DIALOGS} - USED["opened"]
    names = sorted(name for name in wanted if subjects.get(name, "") is not None)
    if not names:
        return
    stage = Stage(lambda app: game_screen.GameScreen(app, game), size=(1000, 620), reduced_motion=True)
    view = stage.app.top.view
    for name in names:
        view.dialog = None
        if name in dialogs.DIALOGS:
            view.dialog = (name, subjects.get(name))
        else:
            view.open(name, subjects.get(name) or None)
        stage.step(count=2)
        settle_forecasts(stage.app, view)
        USED["opened"].add(name)
    stage.app.close()


def give_orders(game: Game) -> None:
    """Try each kind of order that has not been accepted yet on a copy of today's world, until it is accepted."""
    world = game.space.world
    subjects = {*range(4), *world.proposals["serial"].tolist(), *world.crises["serial"].tolist()}
    for kind in (kind for kind in OPTIONS if kinds.DECISION_KINDS[kind] not in USED["orders"]):
        fork = game.space.fork()
        for seat, subject, option, whom, value in product((0, 1), subjects, range(len(OPTIONS[kind])), (-1, 2), (0.0, 1.0)):
            if kind in dispatch.ANSWERS:  # some of these questions come up once in decades
                now, question = fork.world.now[0], fork.world.decisions[0]
                question.serial, question.state, question.kind, question.subject = 10**6, seat, kind, subject
                question.option, question.legal, question.deadline, question.organisation = -1, -1, now.day, 0
                now.decisions_used = max(1, now.decisions_used)
            if dispatch.order(fork, game.setting, seat, kind, subject, option, value, whom, 0) is None:
                USED["orders"].add(kinds.DECISION_KINDS[kind])
                break


def revisit(played: Game) -> None:
    """Go back to each day of a game, and use there what has not been used yet."""
    for day in range(played.first_day, played.day):
        played.rewind(day)
        game = copy_of(played)
        give_orders(game)
        open_panels(game)


def play_moves(table: Table) -> None:
    """Read each new kind of question, and play a move of each new category on a copy. The game itself asks for troops."""
    while (question := table.question) is not None and (set(KINDS) - USED["questions"] or CATEGORIES - USED["moves"]):
        moves = question.answers
        if question.kind not in USED["questions"]:
            moves = (*question.moves, *question.initiatives)
            assert question.text and all(move.text for move in question.initiatives)
            USED["questions"].add(question.kind)
        for move in moves:
            if move.category not in USED["moves"]:
                table.clone().play(move.id)
                USED["moves"].add(move.category)
        table.play(next((move for move in question.answers if move.id.rpartition(":")[2] in EAGER), PASS))


def play_war() -> None:
    """Play an invasion as its target, for the plans, and as an ally, for a contingent."""
    Path("invasion.yaml").write_text(
        "format: 9\nextends: real-timeline\nstart: 2023-03-01\n"
        "events: {invasion: {at: 2023-05-01, crisis: {kind: aggression, target: TJK, by: AFG, men: 30000}}}\n"
    )
    for seat in ("TJK", "RUS"):
        play_moves(Table.start("invasion.yaml", seat, "added-crisis", 3))


def play_calendar() -> None:
    """Pledge and table all that a calendar allows, read each new kind of its decisions, and draw its screen."""
    table = Table.start("armenia-2020", "ARM", "ceasefire", ask=(DECISION,))
    seen = Calendar(table.game, "ARM")
    while (question := table.question) is not None and set(DECISIONS) - USED["orders"]:
        decision = seen.decision()
        if decision is not None and decision.kind not in USED["orders"]:
            assert question.text and seen.advice() and seen.plan().result()
            USED["orders"].add(decision.kind)
        table.play(PASS if decision is None else question.answers[-1])
    render_screen(ScreenshotRequest("armenia-2020", 1, None, "ARM", "calendar", (800, 600))).close()
    USED["opened"].add("calendar")


def give_campaign_orders() -> None:
    """Preview and give an order for convoys, a garrison and a budget."""
    for scenario, seat, bookmark in (("siberia", "SIB", "an-ocean-away"), ("preserved-ussr", "UNI", "the-union-that-stayed")):
        table = Table.start(scenario, seat, bookmark)
        assert table.question.text
        for move in table.question.initiatives:
            if move.order.kind in {"assign", "garrison", "finance"} - USED["orders"]:
                assert move.text
                table.clone().play(move.id)
                USED["orders"].add(move.order.kind)


def draw_screens() -> None:
    """Render whatever else `article4 shot` can show."""
    for name in sorted({*PLACES, *CARDS} - USED["opened"]):
        day = None if name in CARDS and name != "operations" else DAY_OF_A_FIGHT
        render_screen(ScreenshotRequest("tutorial", 1, day, STATE, name, (800, 600))).close()
        USED["opened"].add(name)


def run_commands() -> None:
    """Run each command on a small task."""
    folder = find("real-timeline").parent / RECORD.parent
    for name, file in (("record.yaml", RECORD.name), ("alliances.yaml", ALLIANCES)):
        head, *rows = rows_of(folder / file)
        Path(name).write_text(head + "".join([row for row in rows if row.split()[2] in OWN] or rows[:18]), "utf-8")
    shutil.copy(ROOT / "docs" / "examples" / "agents" / "grudge.py", "grudge.py")
    SUITES["small"] = Suite("small", "tutorial", (("first-quarter", STATE),), 1, 1)
    ResponseSubject.weights = ResponseSubject.weights[:4]
    open_window, show_frame = app.display.open_window, app.App.show_frame

    def show_until_loaded(self):
        show_frame(self)
        self.running = not isinstance(self.top, (PlayScreen, WatchScreen))

    with (
        patch.object(app.display, "open_window", lambda size, headless, full: open_window(size, True, full)),
        patch.object(app.App, "show_frame", show_until_loaded),
        patch.object(sys, "stdin", io.TextIOWrapper(io.BytesIO(SEAT_REQUESTS))),
    ):
        for line in COMMAND_LINES.strip().splitlines():
            with redirect_stdout(io.TextIOWrapper(io.BytesIO())):
                assert main(line.split()) == 0, line
            USED["commands"].add(" ".join(line.split()[: 1 + line.startswith("show ")]))


def record_drawing(table: dict) -> None:
    """Make the drawing functions of a registry note their names when they have run."""
    for name, draw in table.items():
        table[name] = lambda *arguments, name=name, draw=draw: (draw(*arguments), USED["drawn"].add(name))


if __name__ == "__main__":
    for table in (registry.PANELS, dialogs.DIALOGS):
        record_drawing(table)
    if len(sys.argv) > 1:
        program.SHIPPED = Path(sys.argv[1])
    play_war()
    play_calendar()
    play_tutorial()
    revisit(play_short_game())
    play_moves(Table.start("tutorial", (STATE, "BRE"), "first-quarter"))
    play_moves(Table.start("real-timeline", "KAZ", "bloody-january"))
    give_campaign_orders()
    draw_screens()
    run_commands()
    Path("used.json").write_text(json.dumps({name: sorted(used) for name, used in USED.items()}))
