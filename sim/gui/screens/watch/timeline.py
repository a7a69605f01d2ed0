"""The two rows of steps of the watch screen: the beats of a crisis in the header, and the crises of a history at the foot."""

from collections.abc import Sequence
from datetime import date
from functools import partial
from typing import NamedTuple

from sim.game.watch.history import History
from sim.game.watch.story import Story
from sim.gui.date_format import format_day
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.theme import Colour
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import explain
from sim.gui.place_names import translated
from sim.gui.screens.scene.sites import site_of
from sim.gui.screens.scene.text import LEAST_TEXT
from sim.gui.screens.watch.beats import APPEAL, DEPLOYMENT, OUTCOME, ROLL_CALL
from sim.gui.screens.watch.results import ANSWERS, answer_words
from sim.narration.crises import Answer
from sim.narration.names import sentence_case
from sim.utils.language.messages import translatable

BEAT_WORDS = translatable({
    APPEAL: ("Appeal", "Appeal"), ROLL_CALL: ("Roll call", "No vote"), DEPLOYMENT: ("Deployment", "No troops"),
    OUTCOME: ("Outcome", "Outcome"),
})  # fmt: skip
"""The name of each beat, and what stands in its place once a crisis has passed it without."""
BEAT_ICONS = {APPEAL: "megaphone", ROLL_CALL: "gavel", DEPLOYMENT: "plane", OUTCOME: "flag"}
TIMELINE = 80.0
"""Its height."""
LABELLED, DATED, UNLABELLED = 8, 5, 0.2
"""How many crises around the present one have labels, how many of those a year, and the room of any other as a share."""
MOST_CRISES = 25
"""The most that the timeline holds at a time."""


class Stop(NamedTuple):
    """A crisis on the timeline: its town or "", the name and id of its state, its day, the council's answer, and its serial."""

    town: str
    state: str
    code: str
    day: int
    answer: Answer
    serial: int


def stops_of(history: Story) -> tuple[Stop, ...]:
    """Return the crises of a history. That simulates their days again, so do it outside a frame."""
    stops, names = [], translated(history.names)
    for episode in history.episodes:
        dated, world = names.on(episode.day), history.morning(episode.day + 1).space.world
        site, state = site_of(history.scenario, dated, world, episode.serial), sentence_case(dated.text("states", episode.target))
        town = "" if site is None else site.town
        day = episode.asked_on if isinstance(history, History) else episode.day  # a player may see a crisis before its appeal
        stops.append(Stop(town, state, names.states[episode.target], day, episode.answer, episode.serial))
    return tuple(stops)


def _draw_node(ui: Ui, x: float, y: float, radius: float, icon: str, tone: Colour, is_filled: bool) -> None:
    ui.circle(x, y, radius + 2.0, ui.colours.panel)
    ui.circle(x, y, radius, tone, 0.0 if is_filled else 1.3)
    if icon:
        ui.icon(icon, x, y, 1.15 * radius, ui.colours.panel if is_filled else tone, centre=True)


def draw_beats(ui: Ui, box: Box, present: Sequence[str], shown: str) -> str:
    """Draw the four beats, of which a crisis has those that are `present`. Return the one that was pressed, or ""."""
    c, columns, pressed = ui.colours, box.columns(len(BEAT_WORDS)), ""
    reached = [*BEAT_WORDS].index(shown) if shown in BEAT_WORDS else -1
    y = box.y + 18.0
    ui.line(columns[0].centre[0], y, columns[-1].centre[0], y, c.edge, 2)
    ui.line(columns[0].centre[0], y, columns[max(0, reached)].centre[0], y, c.gold, 2)
    for index, (name, column) in enumerate(zip(BEAT_WORDS, columns, strict=True)):
        is_skipped, id = index < reached and name not in present, f"watch.beat.{index}"
        icon = "minus" if is_skipped else "check" if index < reached else BEAT_ICONS[name]
        _draw_node(ui, column.centre[0], y, 11.0, icon, c.third if is_skipped or index > reached else c.gold, index == reached)
        label = translate(BEAT_WORDS[name][is_skipped])
        colour, weight = (c.gold, "bold") if index == reached else (c.second, "regular")
        ui.text(column.centre[0], y + 15.0, label, LEAST_TEXT, colour, weight, "middle", most=column.w)
        if (
            name in present
            and ui.hit(id, column, text=label, state="on" if index == reached else "", group="watch.beats").clicked
        ):
            pressed = name
        ui.focus_ring(id, column.inset(2.0))
    return pressed


def _window(count: int, centre: int, size: int) -> range:
    first = max(0, min(centre - size // 2, count - size))
    return range(first, min(count, first + size))


def draw_timeline(ui: Ui, box: Box, stops: Sequence[Stop], act: int, is_decided: bool) -> int | None:
    """Draw the crises of a history, with the answers to those before `act`. Return the one that was pressed, or None.

    Args:
        is_decided: Whether the answer in `act` itself has been shown.
    """
    c, pressed = ui.colours, None
    ui.box(box, c.panel, 10, c.line)
    shown, labelled, dated = (_window(len(stops), act, size) for size in (MOST_CRISES, LABELLED, DATED))
    unit = (box.w - 32.0) / max(1.0, len(labelled) + UNLABELLED * (len(shown) - len(labelled)))
    cells, x, y = {}, box.x + 16.0, box.y + 20.0
    for index in shown:
        cells[index] = Box(x, box.y, unit * (1.0 if index in labelled else UNLABELLED), box.h)
        x = cells[index].right
    ui.line(box.x + 16.0, y, box.right - 16.0, y, c.edge, 2)
    ui.line(box.x + 16.0, y, cells[act].centre[0] if act in cells else box.x + 16.0 if act < 0 else x, y, c.gold, 2)
    for index, cell in cells.items():
        stop, is_known = stops[index], index < act or (index == act and is_decided)
        mark, id = ANSWERS[stop.answer], f"watch.crisis.{index}"
        tone = getattr(c, mark.tone) if is_known else c.gold if index == act else c.third
        icon, radius = mark.icon if is_known else "flame", 12.0 if index in labelled else 8.0
        if index == act:
            ui.circle(cell.centre[0], y, radius + 6.0, (*c.gold, 70))
        _draw_node(ui, cell.centre[0], y, radius, icon, tone, is_filled=index == act or (is_known and mark.tone != "second"))
        answer, name, year = (
            answer_words(stop.answer) if is_known else "",
            stop.town or stop.state,
            date.fromordinal(stop.day).year,
        )
        labels = [f"{name} {year}"] * (index in dated) + [name, stop.state, stop.code]
        label = next((one for one in labels if ui.text_width(one, 15, "bold") <= cell.w - 4.0), stop.code)
        if index in labelled:
            colour = c.gold if index == act else c.text if index < act else c.second
            ui.text(cell.centre[0], y + 15.0, label, 15, colour, "bold", "middle")
            ui.text(cell.centre[0], y + 34.0, answer, LEAST_TEXT, tone, align="middle", most=cell.w)
        pressed = index if ui.hit(id, cell, text=labels[0], state=answer, group="watch.crises").clicked else pressed
        ui.focus_ring(id, cell.inset(1.0, 3.0))
        if index not in labelled or label != f"{name} {year}":
            explain(ui, id, cell, partial(Tip, ": ".join(filter(None, (stop.state, stop.town))), format_day(stop.day)))
    return pressed
