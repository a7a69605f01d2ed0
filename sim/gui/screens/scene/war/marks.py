"""Draw a fight on its map: occupied ground, roads, thrusts, planned marches, towns and forces."""

from collections.abc import Iterator, Sequence
from functools import lru_cache, partial

import numpy as np

from sim.game.battles.fight_day import FightDay, Force
from sim.game.briefs.war_reports import rounded
from sim.gui.i18n import translate, translate_plural
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.scenes import NIGHT
from sim.gui.kit.theme import Colour
from sim.gui.kit.tooltips import Tip, TipRow
from sim.gui.kit.widgets import explain
from sim.gui.map import arcs
from sim.gui.map.marker_data import Place
from sim.gui.map.marker_layout import covering
from sim.gui.map.projections import Projection, place_on
from sim.gui.map.render import Picture
from sim.gui.number_format import format_number
from sim.gui.screens.scene.war.panels import ROUTE_ICONS, draw_banner, tone_of
from sim.gui.screens.scene.war.records import Geography, War
from sim.gui.screens.scene.war.roads import Roads, land_at_stake, paint_ground, unit
from sim.utils.messages import translatable
from sim.vocab import theatre as words
from sim.vocab.calendar import NEVER
from sim.vocab.number_format import percent

TOWN, UNIT = "war.town.", "war.unit."
"""The prefixes of the ids of what can be pressed."""
RADIUS, TAG, TOGETHER = 14.0, 28.0, 26.0
"""The radius of a town, the height of a force's tag, and the distance within which one state's forces share a tag."""
STATUSES = translatable(("Held by the attackers", "Fought over", "Held by the defenders"))
DIRECTIONS = np.array([(1, 0), (-1, 0), (1, -1), (-1, -1), (1, 1), (-1, 1), (0, -1), (0, 1)], dtype=float)


def projected(picture: Picture, kind: Projection, density: float, place: Place) -> np.ndarray:
    """Return a place in logical pixels from the corner of a map."""
    return np.array(picture.camera.to_screen(*place_on(kind, place))) / density


class WarMarks:
    """The marks of one fight on one picture of the map, which fills `box`. Nothing covers its part `free`."""

    def __init__(
        self, ui: Ui, geography: Geography, is_front: bool, picture: Picture, kind: Projection, box: Box, free: Box
    ) -> None:
        self.box, self.free, self.corner, density = box, free, np.array(box[:2]), ui.theme.scale
        self._project = partial(projected, picture, kind, density)
        self.roads = Roads(geography, self._project, free._replace(x=free.x - box.x, y=free.y - box.y), is_front)
        land = land_at_stake(picture, self.roads, density)
        self._ground = lru_cache(8)(lambda gained, *style: paint_ground(self.roads, gained, land, density, *style))
        ways = (self.roads.point(index, along) for index in self.roads.towns if is_front for along in np.linspace(0.0, 1.0, 9))
        self._ways = np.array([(*(self.corner + at - 5.0), 10.0, 10.0) for at in ways]).reshape(-1, 4)
        self._taken: list[Box] = []

    def draw(self, ui: Ui, war: War, progress: float) -> str:
        """Draw the fight at a share of its days. Return the id of the town or the unit that was pressed, or ""."""
        c, (before, after, share) = ui.colours, war.moment(progress)
        gained = before.places["gained"] + share * (after.places["gained"] - before.places["gained"])
        later = {one.row: self.roads.position(one) for one in after.forces}
        stands = {one.row: self.roads.position(one) for one in before.forces}
        stands = {row: self.corner + at + share * (later.get(row, at) - at) for row, at in stands.items()}
        towns = {index: self.corner + at for index, at in self.roads.towns.items()}
        self._taken = [Box(*(at - RADIUS).tolist(), 2 * RADIUS, 2 * RADIUS) for at in towns.values()]
        if before.is_front:
            self._draw_ground(ui, gained, getattr(c, tone_of(war, words.CHALLENGER)), True)
            for advance in war.advances if before is after else ():
                self._draw_ground(ui, advance.gained, getattr(c, advance.tone), False)
            for town in (town for town in war.geography.towns if town.behind >= 0):
                arcs.stroke(ui, np.array([towns[town.behind], towns[town.index]]), c.second, 2.0)
        self._draw_thrusts(ui, war, after if after.outcome == words.RUNNING else before, gained)
        self._draw_marches(ui, war, stands, gained)
        relief = self._draw_relief_way(ui, war, before, towns)
        pressed = [*self._draw_towns(ui, war, before, towns)]
        pressed += [self._draw_force(ui, war, before, group, stands[group[0].row]) for group in _groups(before, stands)]
        if relief is not None:
            self._draw_relief(ui, war, before, relief)
        return max(pressed, default="")

    def _draw_ground(self, ui: Ui, gained: Sequence[float] | np.ndarray, colour: Colour, is_filled: bool) -> None:
        if any(gained) and (ground := self._ground(tuple(np.round(gained, 2).tolist()), colour, is_filled)):
            ui.blit(ground[0], ground[0].get_rect(topleft=ground[1]).move(ui.device(self.box).topleft))

    def _draw_thrusts(self, ui: Ui, war: War, day: FightDay, gained: np.ndarray) -> None:
        """Draw an arrow where the line has just moved, or else at the enemy's reported target."""
        for index in day.towns if day.is_front else {int(day.sides["shown"][1 - war.side])} & {*day.towns}:
            km, heading, side = float(day.places["advance"][index]), self.roads.heading(index), 1 - war.side
            tip = self.corner + self.roads.towns[index] - RADIUS * heading
            if day.is_front:
                if abs(km) < 0.1:
                    continue
                side, heading = words.CHALLENGER if km > 0.0 else words.HOLDER, heading * np.sign(km)
                line = self.corner + self.roads.point(index, gained[index])
                tip = line + heading * (min(22.0, float((tip - line) @ heading)) if km > 0.0 else 22.0)
            wide = 4.0 + 5.0 * min(1.0, float(day.places[f"men{side}"][index] / max(1.0, day.sides["start"][side])))
            _draw_arrow(ui, tip, heading, 44.0 + 2.0 * min(15.0, abs(km)), wide, getattr(ui.colours, tone_of(war, side)))

    def _draw_marches(self, ui: Ui, war: War, stands: dict[int, np.ndarray], gained: np.ndarray) -> None:
        owners = {one.row: one.owner for one in war.days[-1].forces}
        for row, sector, is_to_line in war.marches:
            start = stands[row]
            if sector < 0:
                end = start + 110.0 * unit(self.corner + self._project(war.capitals[owners[row]]) - start)
            else:
                end = self.corner + self.roads.point(sector, gained[sector] if is_to_line else 1.0)
            heading, length = unit(end - start), float(np.hypot(*(end - start))) - RADIUS
            if length < 16.0:
                ui.circle(*end.tolist(), RADIUS + 8.0, ui.colours.gold, 2.5)
                continue
            for offset in np.arange(8.0, length - 20.0, 13.0):
                arcs.stroke(ui, start + heading * np.array([[offset], [offset + 8.0]]), ui.colours.gold, 4.0)
            _draw_arrow(ui, start + heading * length, heading, 16.0, 4.0, ui.colours.gold)

    def _place(self, at: np.ndarray, size: tuple[float, float], gap: float, toward: np.ndarray) -> Box:
        """Return and reserve a box beside a point: clear of the others, then off the roads, near, and `toward` a direction."""
        gaps, ways = np.repeat(gap + np.array([0.0, 18.0, 40.0, 70.0]), len(DIRECTIONS)), np.tile(DIRECTIONS, (4, 1))
        half, free = np.array(size) / 2, self.free
        corners = at - half + ways * half + ways * (gaps / np.hypot(*ways.T) ** 2)[:, None]
        corners = np.clip(corners, free[:2], (free.right - size[0], free.bottom - size[1]))
        boxes = np.column_stack([corners - 2.0, np.tile(2 * half + 4.0, (len(gaps), 1))])[:, None]
        cost = covering(boxes, np.array(self._taken)).sum(axis=1) + 0.03 * covering(boxes, self._ways).sum(axis=1)
        cost += gaps + 6.0 * np.abs(ways[:, 1]) - 12.0 * ways @ toward
        self._taken.append(box := Box(*corners[cost.argmin()].tolist(), *size))
        return box

    def _draw_towns(self, ui: Ui, war: War, day: FightDay, towns: dict[int, np.ndarray]) -> Iterator[str]:
        c, middle = ui.colours, np.mean([*towns.values()], axis=0)
        for town, mark in zip(war.geography.towns, self._taken[:], strict=True):
            status, at, id = day.status_of(town.index), towns[town.index], f"{TOWN}{town.index}"
            tone = getattr(c, (tone_of(war, words.CHALLENGER), "gold", tone_of(war, words.HOLDER))[status])
            hit = ui.hit(id, mark.inset(-4.0), focusable=False, state=f"{town.name}: {translate(STATUSES[status])}")
            ui.circle(*mark.centre, RADIUS + 1.5, NIGHT)
            ui.circle(*mark.centre, RADIUS, tone, 0.0 if status == words.LOST else 2.2)
            icon = "swords" if status == words.CONTESTED else town.icon
            ui.icon(icon, *mark.centre, 16, NIGHT if status == words.LOST else tone, centre=True)
            size = ui.text_width(town.name, 17, "bold") + 10.0, 24.0
            label = self._place(at, size, RADIUS + 3.0, unit(at - middle) * (1.0, 0.0))
            ui.box(label, (*NIGHT, 150), 6)
            ui.middle_text(label, town.name, 17, c.text, "bold")
            explain(ui, id, mark, partial(_town_tip, town.name, day, town.index))
            yield id if hit.clicked else ""

    def _draw_force(self, ui: Ui, war: War, day: FightDay, group: list[Force], at: np.ndarray) -> str:
        """Draw the tag of some forces that stand together. Each press selects the next of them."""
        c, first, count = ui.colours, group[0], format_number(rounded(sum(one.men for one in group)))
        party = war.states[first.owner] if first.owner >= 0 else war.sides[first.side % 2]
        party = party._replace(name=translate("Allies"), flag="") if first.is_guest and first.owner < 0 else party
        rows = [one.row for one in group if one.row in war.units]
        tone = c.gold if war.selected in rows else getattr(c, tone_of(war, first.side))
        toward = self.roads.heading(first.sector) * (-1.0 if first.side == words.CHALLENGER else 1.0)
        box, id = self._place(at, (ui.text_width(count, 16, "bold") + 46.0, TAG), RADIUS + 3.0, toward), f"{UNIT}{first.row}"
        nearest = np.array(Box(*at.tolist(), 0.0, 0.0).within(box).centre)
        town = self.corner + self.roads.towns[first.sector]
        is_in_town = np.hypot(*(at - town)) < RADIUS
        ui.lines([(town + RADIUS * unit(nearest - town) if is_in_town else at).tolist(), nearest.tolist()], tone, 1.5)
        if not is_in_town:
            ui.circle(*at.tolist(), 4.0, tone)
        hit = ui.hit(id, box, focusable=False, state=f"{party.name}: {count}")
        ui.box(box, c.pressed if rows and hit.hovered else c.panel, 6, tone, 1.6)
        draw_banner(ui, party.flag, box.x + 7.0, box.centre[1], tone)
        ui.text(box.right - 8.0, box.centre[1] - ui.line_height(16) / 2, count, 16, c.text, "bold", "right")
        figures = [TipRow(translate("Worth of a soldier, against a regular"), percent(round(first.skill, 2)))]
        note = translate("Press to move a unit.") if rows else ""
        explain(ui, id, box, lambda: Tip(party.name, count, rows=figures, note=note))
        return f"{UNIT}{next((row for row in rows if row > war.selected), rows[0])}" if rows and hit.clicked else ""

    def _draw_relief_way(self, ui: Ui, war: War, day: FightDay, towns: dict[int, np.ndarray]) -> np.ndarray | None:
        """Draw the way of the first troops while they are not there, and return a point for its tag."""
        if not day.day <= day.lands < NEVER or day.outcome != words.RUNNING or day.landing not in towns:
            return None
        first, end = next(one for one in day.help if one.arrives == day.lands), towns[day.landing]
        heading = unit(self.corner + self._project(war.capitals[first.state]) - end)
        for distance in range(24, 200, 11):
            ui.circle(*(end + distance * heading).tolist(), 2.0, getattr(ui.colours, tone_of(war, words.HOLDER)))
        return end + 60.0 * heading

    def _draw_relief(self, ui: Ui, war: War, day: FightDay, at: np.ndarray) -> None:
        first, tone = next(one for one in day.help if one.arrives == day.lands), getattr(ui.colours, tone_of(war, words.HOLDER))
        text = translate_plural("{force}: in {n} day", "{force}: in {n} days", day.lands - day.day, force=war.relief)
        text = translate("{force}: today", force=war.relief) if day.lands == day.day else text
        box = self._place(at, (ui.text_width(text, 16, "bold") + 46.0, TAG), 4.0, np.zeros(2))
        ui.box(box, ui.colours.panel, 6, tone, 1.4)
        ui.icon(ROUTE_ICONS[first.route], box.x + 18.0, box.centre[1], 17, tone, centre=True)
        ui.text(box.x + 35.0, box.centre[1] - ui.line_height(16) / 2, text, 16, ui.colours.text, "bold")


def _groups(day: FightDay, stands: dict[int, np.ndarray]) -> list[list[Force]]:
    groups: list[list[Force]] = []
    for force in day.forces:
        alike = (group for group in groups if (group[0].side, group[0].owner) == (force.side, force.owner))
        near = next((group for group in alike if np.hypot(*(stands[group[0].row] - stands[force.row])) < TOGETHER), None)
        if near is None:
            groups.append(near := [])
        near.append(force)
    return groups


def _draw_arrow(ui: Ui, tip: np.ndarray, heading: np.ndarray, length: float, wide: float, colour: Colour) -> None:
    neck = min(length, 3.2 * wide + 4.0)
    half = np.array([(0.0, 0.0), (-neck, 2.2 * wide), (-neck, wide), (-length, 0.5 * wide)])
    outline = np.concatenate([half, half[:0:-1] * (1.0, -1.0)]) @ np.array([heading, (-heading[1], heading[0])])
    ui.polygon([(x, y) for x, y in (tip.round() + outline).tolist()], colour)


def _town_tip(name: str, day: FightDay, index: int) -> Tip:
    place = day.places[index]
    rows = [TipRow(translate("Inhabitants"), format_number(rounded(place["inhabitants"])))] if place["inhabitants"] else []
    rows += [TipRow(translate("Fortified"), percent(round(float(place["dug"]), 1)))] if day.is_front else []
    return Tip(name, rows=rows, note=translate(STATUSES[day.status_of(index)]))
