"""The labelled picture of a war in `docs/play.md`: the question that it shows, and its numbered badges."""

from pathlib import Path
from statistics import fmean

from sim.game.battles.war_plans import WarPlans
from sim.game.session import Game
from sim.game.turns.questions import PASS, PLAN
from sim.game.turns.table import Table
from sim.gui.app import App
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.painter import Painter
from sim.gui.screens.scene.war.marks import TOWN, UNIT
from sim.scenario.models.bookmarks import ADDED_CRISIS

SEEDS = range(1, 301)
"""The games that are searched for a question to show."""
MOVES = ("asked-appeal:defence", "vote:yes", "plan:wait", "plan:hold", "plan:fall_back")
"""The answers on the way to that question, in order of preference: ask for troops, and fight on."""
RADIUS, GAP = 15.0, 22.0
"""The radius of a badge, and the distance from its centre to the edge of what it labels."""
WHITE = (255, 255, 255)


def shows_every_part(war: WarPlans) -> bool:
    """Return whether a question has a coming wave, lost towns, allies in the field, and answers that cost abroad and at home."""
    fight = war.fight
    has_allies = any(force.is_guest and not force.is_stationed for force in fight.forces)
    has_prices = {"pay", "reserves"} <= {plan.kind for plan in war.plans}
    return fight.wave is not None and bool(fight.lost) and has_allies and has_prices


def game_at_war(scenario: Path) -> Game:
    """Play the README's invasion as Tajikistan, and return the first game that reaches a question with every part.

    Args:
        scenario: The file of that invasion.

    Raises:
        LookupError: If no game of `SEEDS` asks such a question.
    """
    for seed in SEEDS:
        table = Table.start(str(scenario), "TJK", ADDED_CRISIS, seed)
        while (question := table.question) is not None:
            if question.kind == PLAN and shows_every_part(table.schedule.wars.plans(question.turn)):
                return table.game
            table.play(next(filter(question.move, MOVES), PASS))
    raise LookupError(f"no game with a seed up to {SEEDS[-1]} asks a question that shows every part of the war screen")


def find_box(ui: Ui, prefix: str, state: str = "") -> Box:
    """Return the box of the widget with the id `prefix`, or else of the first whose id starts so and whose state has `state`.

    Raises:
        LookupError: If the frame has no such widget.
    """
    boxes = (note.box for note in ui.notes if note.id.startswith(prefix) and state in note.state)
    if (box := ui.place_of(prefix) or next(boxes, None)) is None:
        raise LookupError(f"the war screen has no widget {prefix!r} with the state {state!r}")
    return box


def badge_centres(ui: Ui) -> list[tuple[float, float]]:
    """Return the centre of each badge, in the order of the numbered list in `docs/play.md`."""
    outbreak, gauge = find_box(ui, "war.race.0"), find_box(ui, "play.gauge.office")
    allies, balance = find_box(ui, "war.allies"), find_box(ui, "war.balance")
    force, answer = find_box(ui, UNIT, "Allies"), find_box(ui, "play.answer.")
    lost = [note.box.centre for note in ui.notes if note.id.startswith(TOWN) and "attackers" in note.state]
    return [
        (outbreak.x - GAP, gauge.centre[1]),  # the line of days
        (gauge.centre[0], gauge.bottom + RADIUS),  # the gauges
        (answer.x + GAP, allies.y + GAP),  # the speaker's card, which is aligned with these two
        (fmean(x for x, _ in lost), fmean(y for _, y in lost)),  # the occupied ground
        (force.right + GAP, force.centre[1]),  # the forces
        (allies.x - GAP, allies.centre[1]),  # who is coming
        (allies.x - GAP, balance.y),  # will and strength
        (answer.centre[0], answer.y - GAP),  # the answers
    ]


def draw_badges(app: App) -> None:
    """Draw the numbered badges over the last frame of an app that shows the war screen."""
    painter, dark = Painter(app.surface, app.ui.theme), app.ui.colours.dark
    for number, (x, y) in enumerate(badge_centres(app.ui), 1):
        painter.circle(x, y, RADIUS + 2.0, dark)
        painter.circle(x, y, RADIUS, WHITE)
        painter.middle_text(Box(x - RADIUS, y - RADIUS, 2 * RADIUS, 2 * RADIUS), str(number), 21, dark, "bold")
    for stroke in painter.strokes:  # a painter only records its strokes
        stroke.paint(app.surface, *stroke.args)
