"""The battle map: locations with their units, the enemy's reported move, and the routes of moving units."""

import math
from collections.abc import Callable, Hashable
from typing import NamedTuple

from sim.game.view.battlefield import Unit
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.portraits import draw_face
from sim.gui.kit.theme import Colour, Tint, mix_colours, with_alpha
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import explain
from sim.gui.map.marker_data import CoveredArea
from sim.gui.map.marker_layout import FAR, LabelPosition, clear_of, place_marker_labels, separate_markers, shared
from sim.gui.portrait_choice import local_face
from sim.gui.screens.battle.side_panels import format_frequency, look_of, shared_contingent_name
from sim.gui.screens.battle.state import BattleView
from sim.gui.screens.common.battle_text import PLACE_ICONS, TASK_ICONS, TASK_WORDS, format_troops, status_label
from sim.gui.screens.hud.map_layer import MapLayer
from sim.report.names import sentence_case
from sim.scenario.models.battlefields import distance_degrees
from sim.vocab.number_format import percent
from sim.vocab.theatre import FIRST, KM_A_DEGREE

LEAST = 200.0
"""Minimum map width in km."""
NAME_SIZE = 16
Point = tuple[float, float]


class Sizes(NamedTuple):
    """Sizes of the location rings and unit plates. Small windows use smaller ones."""

    ring: float
    plate: tuple[float, float]


FULL, SMALL = Sizes(27.0, (190.0, 40.0)), Sizes(18.0, (100.0, 24.0))
SIGN, LITTLE_SIGN = (214.0, 138.0), (200.0, 82.0)
"""Size of the enemy's portrait and label, normal and small."""


APPROACH = 260.0
"""Distance from its target at which an enemy army is drawn."""
FLIES = 0.5
"""Duration of the arrow animation in seconds."""
SECOND = 26.0
"""Height of the label for the enemy's alternative move."""
ONE_COLUMN = 3
"""Maximum units in one column at a location; more use two columns."""
PANELS = ("places", "allies", "coming", "orders")
"""The panels around the map, which country names must avoid."""
LEAST_RING = 0.72
"""Minimum ring size for closely spaced locations, as a fraction of the normal size."""


class TheatreMap:
    """Draws a battle over the map."""

    def __init__(self, ground: MapLayer, pick: Callable[[int], None]) -> None:
        """`pick` is called with a location that the player presses."""
        self.ground, self.pick = ground, pick
        self.looked: object = None
        self.since = 0.0
        """When this turn was first shown, for the arrow animation."""
        self.turn: object = None
        self.kept: tuple[object, tuple[int, ...]] = (None, ())
        """The previous position of each label, which is kept where possible."""
        self.written: tuple[CoveredArea, ...] = ()
        """The areas drawn over the map, which country names must avoid."""

    def draw(self, ui: Ui, front: BattleView, places: dict[str, Box], state: Hashable) -> None:
        """Move the camera to the theatre, once, and draw the battle."""
        area, free, ground = places["map"], places["free"], self.ground
        spots = [place.at for place in front.theatre.places]
        wanted = (front.serial, front.state, round(free.w), round(free.h))
        if ground.map.camera is None:
            return
        if wanted != self.looked:
            self.looked = wanted
            board = free.inset(6)
            room = board.inset(board.w * 0.14, board.h * 0.16)
            ground.map.show(ui, spots, area, room, LEAST)
        turn = (front.serial, front.state, front.theatre.turn)
        if turn != self.turn:
            self.turn, self.since = turn, ui.instant
        key = (state, ground.map.camera)
        ui.layers.retain("operations.map", free, key, lambda: self.theatre(ui, front, places))
        ground.write(self.written)

    def theatre(self, ui: Ui, front: BattleView, places: dict[str, Box]) -> None:
        """Lay out and draw the locations, roads, units and enemy."""
        area, free = places["map"], places["free"]
        battle = front.battle
        small = free.w < 700 or free.h < 480
        sizes, board = SMALL if small else FULL, free.inset(6)
        units = front.drafted_units()
        spots = [self.ground.map.screen_of(ui, area, place.at) for place in front.theatre.places]
        near = min((math.dist(a, b) for place, a in enumerate(spots) for b in spots[:place]), default=math.inf)
        sizes = sizes._replace(ring=max(LEAST_RING * sizes.ring, min(sizes.ring, near / 2 - 2.0)))
        ring = sizes.ring + 2.0
        signs = separate_markers([Box(x - ring, y - ring, 2 * ring, 2 * ring) for x, y in spots], board)
        rooms = [self.room_of(ui, front, place, units, sizes, small) for place in battle.places]
        fight = (front.serial, front.state, round(free.w), round(free.h))
        known, before = self.kept
        words = place_marker_labels(
            tuple(signs), tuple(rooms), board, before if known == fight and len(before) == len(signs) else ()
        )
        self.kept = fight, tuple(one.way for one in words)
        target = front.goal if front.goal >= 0 else max(battle.places, key=front.enemies_at)
        wide, high = LITTLE_SIGN if small else SIGN
        other = 0.0 if small or front.other_target[0] in (-1, front.feared) else SECOND
        taken = [*signs, *(one.box for one in words)]
        near = self.approach(ui, front, signs[battle.places.index(target)].centre, area)
        enemy = clear_of(tuple(taken), (wide, high + other), near, board.inset(20))._replace(h=high)
        centres = {place: sign.centre for place, sign in zip(battle.places, signs, strict=True)}
        covered = [
            (place.name, place.at, spot, box)
            for place, spot, sign, one in zip(front.theatre.places, spots, signs, words, strict=True) for box in (sign, one.box)
        ]  # fmt: skip
        others = (enemy, *(places[panel] for panel in PANELS if panel in places))
        covered += [("", front.theatre.places[0].at, spots[0], box) for box in others]
        self.written = tuple(CoveredArea(name, at, box._replace(x=box.x - x, y=box.y - y)) for name, at, (x, y), box in covered)
        with ui.clip(free):
            self.roads(ui, front, centres, spots, [*taken, enemy], small)
            self.moves(ui, front, units, centres, sizes)
            self.enemy(ui, front, enemy, centres, sizes, small)
            for place, one in zip(battle.places, words, strict=True):
                self.place(ui, front, place, centres[place], one, units, sizes, small)
            self.second(ui, front, enemy, small)

    def approach(self, ui: Ui, front: BattleView, goal: Point, area: Box) -> Point:
        """Return where to draw the enemy: towards its own capital for an army, otherwise near the target."""
        capital = self.ground.capitals.get(front.enemy_state)
        if capital is None:
            return goal
        x, y = self.ground.map.screen_of(ui, area, capital[1])
        far = math.dist((x, y), goal) or 1.0
        return goal[0] + (x - goal[0]) / far * APPROACH, goal[1] + (y - goal[1]) / far * APPROACH

    def room_of(self, ui: Ui, front: BattleView, place: int, units: list[Unit], sizes: Sizes, small: bool) -> Point:
        """Return the size of a location's label: its name, status and units."""
        count = sum(unit.stood == place for unit in units) + (front.enemies_at(place) > 0.0)
        columns = 0 if not count else 1 if count <= ONE_COLUMN else 2
        wide = ui.text_width(sentence_case(front.location_name(place)), NAME_SIZE, "bold") + 12
        if not small:
            wide = max(wide, ui.text_width(status_label(front.status(place), front.is_challenger), 14, "medium") + 12)
        plates = -(-count // columns) * (sizes.plate[1] + 3) if columns else 0.0
        return max(wide, columns * (sizes.plate[0] + 4) - 4), (24.0 if small else 42.0) + plates

    def roads(
        self, ui: Ui, front: BattleView, centres: dict[int, Point], spots: list[Point], taken: list[Box], small: bool
    ) -> None:
        """Draw roads between neighbours, with distances where they fit, and leader lines for displaced markers."""
        places, seen = front.battle.places, front.theatre.places
        joined, roads = {0}, [(km, places.index(one), places.index(other)) for km, one, other in front.links]
        while len(joined) < len(places) and not front.battle.is_front:
            others = [other for other in range(len(places)) if other not in joined]
            roads.append(min((distance(seen[a].at, seen[b].at), a, b) for a in joined for b in others))
            joined.add(roads[-1][2])
        for length, one, other in roads:
            start, end = centres[places[one]], centres[places[other]]
            ui.lines([start, end], (10, 16, 24), 4.0)
            ui.lines([start, end], (196, 204, 196), 1.5)
            if not small and math.dist(start, end) > 210:
                x, y = (start[0] + end[0]) / 2, (start[1] + end[1]) / 2
                words = translate("{n} km", n=f"{round(length, -1):.0f}")
                wide = ui.text_width(words, 14) + 14
                chip = Box(x - wide / 2, y - 10, wide, 20)
                if not any(shared(chip, other) for other in taken):
                    ui.box(chip, (12, 20, 30, 230), 10)
                    ui.text(x, y - 9, words, 14, ui.colours.second, align="middle")
        for place, spot in zip(places, spots, strict=True):
            if math.dist(spot, centres[place]) > 34:
                ui.lines([spot, centres[place]], (120, 140, 160), 1.0)
                ui.circle(*spot, 4, (226, 233, 240))

    def place(
        self,
        ui: Ui,
        front: BattleView,
        place: int,
        at: Point,
        words: LabelPosition,
        units: list[Unit],
        sizes: Sizes,
        small: bool,
    ) -> None:
        """Draw a location with its name, status and units."""
        c, ring, box, (x, y) = ui.colours, sizes.ring, words.box, at
        end = {"right": box.x, "left": box.right}.get(words.side, x)
        if abs(end - x) > ring + FAR / 2 or min(abs(box.y - y), abs(box.bottom - y)) > ring + FAR / 2:
            ui.lines([at, (end, box.y + 10)], (176, 190, 204), 1.0)
        icon, hue = look_of(ui, front.status(place))
        seen = front.theatre.places[front.battle.places.index(place)]
        id = f"operations.map.{place}"
        hit = ui.hit(id, Box(x - ring, y - ring, 2 * ring, 2 * ring), focusable=False, text=seen.name)
        if front.wants_place or place == front.place:
            ui.circle(x, y, ring + 6, with_alpha(c.gold, 60))
            ui.circle(x, y, ring + 5, c.gold, 1.6)
        ui.circle(x, y, ring, mix_colours((12, 20, 30), hue, 0.28))
        ui.circle(x, y, ring, hue, 3.0)
        ui.icon(PLACE_ICONS[seen.kind], x, y, ring * 0.95, c.text, centre=True)
        bx, by, badge = x + ring * 0.75, y - ring * 0.75, ring * 0.36
        ui.circle(bx, by, badge, hue)
        ui.icon(icon, bx, by, badge * 1.3, (12, 20, 30), centre=True)
        if ui.hit(f"{id}.label", box, focusable=False).clicked or hit.clicked:
            self.pick(place)
        called, size = sentence_case(seen.name), NAME_SIZE
        status = "" if small else status_label(front.status(place), front.is_challenger)
        wide = max(ui.text_width(called, size, "bold"), ui.text_width(status, 14, "medium")) + 12
        left = aligned(words, wide)
        ui.box((left, box.y, wide, 22 if small else 39), (10, 16, 24, 200), 5)
        ui.text(left + wide / 2, box.y, called, size, c.text, "bold", "middle")
        if status:
            ui.text(left + wide / 2, box.y + 18, status, 14, hue, "medium", "middle")
        top = box.y + (24 if small else 42)
        wide, high = sizes.plate
        here, enemies = [unit for unit in units if unit.stood == place], front.enemies_at(place)
        count = len(here) + (enemies > 0.0)
        columns = 1 if count <= ONE_COLUMN else 2
        left = aligned(words, columns * (wide + 4) - 4)
        spots = [Box(left + (wide + 4) * (n % columns), top + (high + 3) * (n // columns), wide, high) for n in range(count)]
        for unit, spot in zip(here, spots, strict=False):
            self.plate(ui, front, unit, spot, small)
        if enemies > 0.0:
            spot = spots[-1]
            ui.box(spot, mix_colours((12, 20, 30), c.danger, 0.18), 5, c.danger)
            ui.icon("swords", spot.x + 7, spot.y + (high - 14) / 2, 14, c.danger)
            told = translate("about {n} enemy", n=format_troops(enemies)) if not small else format_troops(enemies)
            ui.text(spot.x + 27, spot.y + (high - 20) / 2, told, 14, c.text, "medium", most=wide - 32)

    def plate(self, ui: Ui, front: BattleView, unit: Unit, box: Box, small: bool) -> None:
        """Draw a unit's plate: flag, name, task and readiness."""
        c, id = ui.colours, f"operations.unit.{unit.row}"
        on, name = unit.row == front.unit, front.unit_label(unit.row)
        state = "on" if on else "" if unit.obeys else "disabled: " + translate("not under your command")
        hit = ui.hit(id, box, text=name, state=state, group="operations.units")
        edge = c.gold if on else c.text if hit.hovered else (c.edge if unit.obeys else c.line)
        ui.box(box, (14, 24, 36, 240) if not on else mix_colours((14, 24, 36), c.gold, 0.16), 5, edge, 1.6 if on else 1.0)
        flag = self.ground.view.flag(unit.state)
        if flag:
            ui.flag(flag, box.x + 7, box.y + (5 if not small else 6), 10)
        if small:
            ui.text(box.x + 28, box.y + 1, format_troops(unit.men), 15, c.text, "medium", most=box.w - 48)
            ui.icon(TASK_ICONS[unit.task], box.right - 18, box.y + 4, 13, c.second)
        else:
            whose = shared_contingent_name(self.ground.view, front, unit, []) if unit.is_guest and not unit.state else name
            if unit.row >= FIRST[2] and ui.text_width(whose, 14, "medium") > box.w - 34:
                whose = translate("Contingent") if unit.is_guest else translate("Army brigade")
            size = ui.fitting(whose, 14, box.w - 34, "medium", 11)
            ui.text(box.x + 28, box.y + 2, whose, size, c.text, "medium", most=box.w - 34)
            goes = unit.place != unit.stood
            words = (
                translate("on the way")
                if unit.arrives
                else translate("attacks {place}", place=front.location_name(unit.place))
                if goes and unit.task == "assault"
                else translate("goes to {place}", place=front.location_name(unit.place))
                if goes
                else translate(TASK_WORDS[unit.task])
            )
            ui.icon("route" if goes or unit.arrives else TASK_ICONS[unit.task], box.x + 9, box.y + 20, 12, c.second)
            ui.text(box.x + 28, box.y + 17, words, 14, c.second, most=box.w - 34)
        bar = Box(box.x + 5, box.bottom - 3, box.w - 10, 2)
        ui.fill(bar, c.pressed)
        ui.fill(bar._replace(w=max(1.0, bar.w * unit.ready)), c.good if unit.ready >= 0.85 else c.gold)
        ui.focus_ring(id, box, 5)
        explain(ui, id, box, lambda: Tip(name))
        if hit.clicked and front.wants_place:
            self.pick(unit.stood)
        elif hit.clicked and unit.obeys:
            front.unit, front.chosen = unit.row, ""

    def moves(self, ui: Ui, front: BattleView, units: list[Unit], centres: dict[int, Point], sizes: Sizes) -> None:
        """Draw the routes of moving units, in gold if the player ordered them."""
        ordered = {int(order.value) // 10 for order in front.orders}
        for unit in units:
            if unit.place != unit.stood:
                colour = ui.colours.gold if unit.row in ordered else (176, 190, 204)
                arrow(ui, centres[unit.stood], centres[unit.place], colour, 3.0, sizes.ring + 6, 0.16 + 0.05 * (unit.row % 3))

    def flown(self, ui: Ui) -> float:
        """Return the progress of the enemy's arrow animation, from 0 to 1. With reduced motion it is always 1."""
        if ui.theme.reduced_motion or ui.instant - self.since >= FLIES:
            return 1.0
        return max(0.1, (ui.now - self.since) / FLIES)

    def second(self, ui: Ui, front: BattleView, box: Box, small: bool) -> None:
        """Draw the label for the enemy's alternative target."""
        place, chance = front.other_target
        if place < 0 or small or place == front.feared:
            return
        words = translate("or {place}, {chance}", place=front.location_name(place), chance=percent(chance))
        x, y = box.x + box.w / 2, box.bottom + 2
        wide = ui.text_width(words, 14) + 14
        ui.box((x - wide / 2, y, wide, 21), (12, 18, 26, 225), 5)
        ui.text(x, y, words, 14, ui.colours.bad, align="middle")

    def enemy(self, ui: Ui, front: BattleView, box: Box, centres: dict[int, Point], sizes: Sizes, small: bool) -> None:
        """Draw the enemy with its reported move, that move's chance, and a less likely alternative."""
        c, outlook, target = ui.colours, front.plain, front.target
        size = 40.0 if small else 68.0
        at = (box.x + box.w / 2, box.bottom - size / 2)
        chances = dict(outlook.targets) if outlook is not None else {}
        other, _ = front.other_target
        if other >= 0:
            arrow(ui, at, centres[other], mix_colours((30, 30, 36), c.danger, 0.65), 2.0, sizes.ring + 6, -0.2)
        if front.goal >= 0:
            arrow(ui, at, centres[front.goal], c.danger, 5.0 if not small else 3.0, sizes.ring + 8, 0.22, self.flown(ui))
        hue: Colour = c.danger if front.goal >= 0 else c.second[:3]
        if not small:
            for radius, alpha in ((60, 22), (48, 34)):
                ui.circle(*at, radius, with_alpha(hue, alpha))
        army = front.enemy_state
        flag = self.ground.view.flag(army)
        face = local_face(self.ground.view.game.scenario, "commander" if army else "armed", army or front.state)
        draw_face(ui, face, hue, at[0] - size / 2, at[1] - size / 2, size, flag)
        label = Box(box.x, box.y, box.w, box.h - size - 4)
        ui.box(label, mix_colours((12, 20, 30), hue, 0.16), 6, hue)
        first = translate("They are attacking {place}", place=front.location_name(target)) if target >= 0 else front.waits()
        room = label.w - 20
        lines = [first] if ui.text_width(first, 14, "bold") <= room else ui.lines_within(2, first, room, 14, "bold")
        size = ui.fitting(max(lines, key=len), 14 if lines[1:] else 15, room, "bold", 11)
        for number, line in enumerate(lines):
            ui.text(label.x + 10, label.y + (2 if lines[1:] else 7) + 16 * number, line, size, c.text, "bold", most=room)
        if not small:
            chance = format_frequency(chances.get(target, 0.0)) if chances else "…"
            men = format_troops(front.theatre.sides[1 - front.battle.side].men)
            words = (
                translate("about {n}, {chance} likely", n=men, chance=chance) if target >= 0 else translate("about {n}", n=men)
            )
            ui.text(label.x + 10, label.y + (35 if lines[1:] else 29), words, 14, c.second, most=room)


def distance(one: Point, other: Point) -> float:
    """Return the distance in km between two nearby (longitude, latitude) points."""
    return KM_A_DEGREE * distance_degrees(one, other)


def aligned(words: LabelPosition, wide: float) -> float:
    """Return the x position of a label line of width `wide`, aligned towards its marker."""
    box = words.box
    return {"right": box.x, "left": box.right - wide}.get(words.side, box.x + (box.w - wide) / 2)


def arrow(
    ui: Ui, start: Point, end: Point, colour: Tint, thick: float, short: float, bend: float, part: float = 1.0
) -> None:  # fmt: skip
    """Draw a curved, dashed arrow that stops `short` of its end. `part` is the fraction drawn so far."""
    length = math.dist(start, end)
    if length < short + 20:
        return
    dx, dy = (end[0] - start[0]) / length, (end[1] - start[1]) / length
    middle = ((start[0] + end[0]) / 2 + dy * length * bend, (start[1] + end[1]) / 2 - dx * length * bend)

    def at(t: float) -> Point:
        rest = 1 - t
        return tuple(rest * rest * start[k] + 2 * rest * t * middle[k] + t * t * end[k] for k in (0, 1))  # type: ignore[return-value]

    last = part * (1.0 - short / length)
    dash = max(2, round(length / 13))
    for step in range(dash):
        if step % 2 == 0:
            a, b = at(last * step / dash), at(last * (step + 1) / dash)
            stroke(ui, a, b, colour, thick)
    tip, before = at(last), at(max(0.0, last - 0.06))
    far = math.dist(tip, before) or 1.0
    ux, uy = (tip[0] - before[0]) / far, (tip[1] - before[1]) / far
    wide = 4.0 + 2.2 * thick
    ui.polygon(
        [
            (tip[0] + ux * wide, tip[1] + uy * wide),
            (tip[0] - ux * wide * 0.6 - uy * wide * 0.8, tip[1] - uy * wide * 0.6 + ux * wide * 0.8),
            (tip[0] - ux * wide * 0.6 + uy * wide * 0.8, tip[1] - uy * wide * 0.6 - ux * wide * 0.8),
        ],
        colour,
    )


def stroke(ui: Ui, start: Point, end: Point, colour: Tint, thick: float) -> None:
    """A short thick line."""
    far = math.dist(start, end) or 1.0
    x, y = (end[1] - start[1]) / far * thick / 2, -(end[0] - start[0]) / far * thick / 2
    ui.polygon(
        [(start[0] + x, start[1] + y), (end[0] + x, end[1] + y), (end[0] - x, end[1] - y), (start[0] - x, start[1] - y)], colour
    )
