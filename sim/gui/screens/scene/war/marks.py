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
from sim.gui.map.projections import Projection, place_on
from sim.gui.map.render import Picture
from sim.gui.number_format import format_number
from sim.gui.screens.scene.war.panels import ROUTE_ICONS, draw_banner, tone_of
from sim.gui.screens.scene.war.placement import Placement
from sim.gui.screens.scene.war.roads import Roads, land_at_stake, paint_ground, unit
from sim.gui.screens.scene.war_records import Advance, Geography, Party, War
from sim.rules.vocab import theatre as words
from sim.rules.vocab.calendar import NEVER
from sim.rules.vocab.number_format import percent
from sim.utils.language.messages import translatable

TOWN, UNIT = "war.town.", "war.unit."
"""The prefixes of the ids of what can be pressed."""
RADIUS, TAG, TOGETHER = 14.0, 28.0, 26.0
"""The radius of a town, the height of a force's tag, and the distance within which allies' or one state's forces share a tag."""
FLAG, SPACING, THRUST = 28.0, 4.0, 56.0
"""The room for each flag on a tag, that between the letters of a country's name, and the least length of a thrust."""
MOST_FLAGS = 4
BATTLEMENTS = np.array([
    (RADIUS + height) * np.array([np.sin(angle), np.cos(angle)])
    for step in range(20) for height in [(7.0, 3.0)[step % 2]] for angle in np.pi / 10 * np.array([step, step + 1])
])  # fmt: skip
"""The outline of a fortified town."""
STATUSES = translatable(("Held by the attackers", "Fought over", "Held by the defenders"))


def projected(picture: Picture, kind: Projection, density: float, place: Place) -> np.ndarray:
    """Return a place in logical pixels from the corner of a map."""
    return np.array(picture.camera.to_screen(*place_on(kind, place))) / density


class WarMarks:
    """The marks of one fight on one picture of the map, which fills `box`. Nothing covers its part `free`."""

    def __init__(
        self, ui: Ui, geography: Geography, is_front: bool, picture: Picture, kind: Projection, box: Box, free: Box
    ) -> None:
        self.box, self.corner, density = box, np.array(box[:2]), ui.theme.scale
        self._project = partial(projected, picture, kind, density)
        self.roads = Roads(geography, self._project, free._replace(x=free.x - box.x, y=free.y - box.y), is_front)
        land = land_at_stake(picture, self.roads, density)
        self._ground = lru_cache(8)(lambda gained, *style: paint_ground(self.roads, gained, land, density, *style))
        ways = [self.roads.point(index, along) for index in self.roads.towns if is_front for along in np.linspace(0.0, 1.0, 9)]
        self._room = room = Placement(free, self.corner + np.reshape(ways, (-1, 2)))
        self._towns = {index: self.corner + at for index, at in self.roads.towns.items()}
        room.begin([Box(*_xy(at - RADIUS), 2 * RADIUS, 2 * RADIUS).inset(-4.0) for at in self._towns.values()])
        middle, self._labels, self._countries = np.mean([*self._towns.values()], axis=0), [], []
        for town, at in zip(geography.towns, self._towns.values(), strict=True):
            size = ui.text_width(town.name, 17, "bold") + 10.0, 24.0
            self._labels.append(room.beside(town, at, size, RADIUS + 7.0, unit(at - middle) * (6.0, 0.0)))
        for state, name in zip((geography.country, geography.enemy), map(str.upper, geography.names), strict=True):
            claims = zip(picture.ground.holders, picture.ground.owners, strict=True)
            is_its = np.array([*(claim == (state, state) for claim in claims), False])[picture.pieces[::4, ::4]]
            if name and (label := room.on_land(is_its, box, ui.text_width(name, 16, "medium") + SPACING * len(name))):
                self._countries.append((name, label))
        self._fixed = room.taken

    def draw(self, ui: Ui, war: War, progress: float) -> str:
        """Draw the fight at a share of its days. Return the id of the town or the unit that was pressed, or ""."""
        c, towns, (before, after, share) = ui.colours, self._towns, war.moment(progress)
        gained = before.places["gained"] + share * (after.places["gained"] - before.places["gained"])
        forces = (*before.forces, *(one for one in before.waiting if one.sector in towns))
        later = {one.row: self.roads.position(one, after.places["gained"]) for one in after.forces}
        stands = {one.row: self.roads.position(one, before.places["gained"]) for one in forces}
        stands = {row: self.corner + at + share * (later.get(row, at) - at) for row, at in stands.items()}
        self._room.begin(self._fixed)
        if before.is_front:
            self._draw_front(ui, war, gained, war.lines if before is after else ())
            self._draw_thrusts(ui, war, after if share and after.outcome == words.RUNNING else before, gained)
        else:
            self._draw_target(ui, war, before)
        for town in () if before.is_front else war.geography.towns:  # its mark may have been moved aside
            ui.lines([(self.corner + self._project(town.at)).tolist(), towns[town.index].tolist()], c.second, 1.0)
        for name, label in self._countries:
            ui.text(label.x, label.y, name, 16, c.second, "medium", spacing=SPACING)
        marches = [*self._draw_marches(ui, war, stands, gained)]
        relief = self._draw_relief_way(ui, war, before, towns)
        tags = [(group, self._pin(ui, war, before, group, stands[group[0].row])) for group in _groups(war, forces, stands)]
        pressed = [*self._draw_towns(ui, war, before), *(_draw_force(ui, war, before, *tag) for tag in tags)]
        if relief is not None:
            self._draw_relief(ui, war, before, relief)
        if marches:
            self._draw_days(ui, *max(marches))
        return max(pressed, default="")

    def _draw_front(self, ui: Ui, war: War, gained: np.ndarray, lines: Sequence[Advance]) -> None:
        """Draw the ground, other lines and the roads. A single line shows only where it leaves the front."""
        layers = [(gained.tolist(), tone_of(war, words.CHALLENGER), True), *((one.gained, one.tone, False) for one in lines)]
        for shares, tone, is_filled in layers if len(lines) > 1 else layers[::-1]:
            self._draw_ground(ui, shares, getattr(ui.colours, tone), is_filled)
        for town in (town for town in war.geography.towns if town.behind >= 0):
            ui.lines([self._towns[town.behind].tolist(), self._towns[town.index].tolist()], ui.colours.second, 3.0)

    def _draw_ground(self, ui: Ui, gained: Sequence[float] | np.ndarray, colour: Colour, is_filled: bool) -> None:
        if any(gained) and (ground := self._ground(tuple(np.round(gained, 2).tolist()), colour, is_filled)):
            ui.blit(ground[0], ground[0].get_rect(topleft=ground[1]).move(ui.device(self.box).topleft))

    def _draw_thrusts(self, ui: Ui, war: War, day: FightDay, gained: np.ndarray) -> None:
        """Draw an arrow where the line has just moved or, until the first blow, where the invader stands."""
        invaded = {one.sector for one in day.forces if one.side == words.CHALLENGER and not day.dead and not gained.any()}
        for index in day.towns:
            km, heading = float(day.places["advance"][index]), self.roads.heading(index)
            line = self.corner + self.roads.point(index, gained[index])
            share = [min(1.0, float(day.places[f"men{side}"][index] / max(1.0, day.sides["start"][side]))) for side in (0, 1)]
            if km <= -0.1:
                self._draw_thrust(ui, tone_of(war, words.HOLDER), line - 22.0 * heading, -THRUST * heading, share[0])
            elif index in invaded or (km >= 0.1 and not gained[day.places["behind"] == index].any()):
                tip = line + heading * min(36.0, float((self._towns[index] - line) @ heading) - RADIUS - 2.0)
                length = np.clip(((tip - self.corner - self.roads.starts[index]) @ heading).round(-1), THRUST, 2.5 * THRUST)
                self._draw_thrust(ui, tone_of(war, words.CHALLENGER), tip, length * heading, share[1] or 0.5)

    def _draw_target(self, ui: Ui, war: War, day: FightDay) -> None:
        """Draw an arrow at the enemy's reported target in a fight without a line, from where most of its other men are."""
        if (index := int(day.sides["shown"][1 - war.side])) in self._towns:
            others = [(one.men, one.sector) for one in day.forces if one.side == 1 - war.side and one.sector != index]
            heading = unit(self._towns[index] - self._towns[max(others)[1]]) if others else -self.roads.heading(index)
            self._draw_thrust(ui, "danger", self._towns[index] - (RADIUS + 2.0) * heading, THRUST * heading, 0.3)

    def _draw_thrust(self, ui: Ui, tone: str, tip: np.ndarray, way: np.ndarray, strength: float) -> None:
        _draw_arrow(ui, tip, unit(way), float(np.hypot(*way)), 4.0 + 5.0 * strength, getattr(ui.colours, tone))
        self._room.avoid(np.linspace(tip - way, tip, 7)[1:-1], 22.0)

    def _draw_marches(self, ui: Ui, war: War, stands: dict[int, np.ndarray], gained: np.ndarray) -> Iterator[tuple[int, Place]]:
        """Draw the planned marches, and yield the days and the middle of each whose time is known."""
        forces, behind, gold = {one.row: one for one in war.days[-1].forces}, war.days[-1].places["behind"], ui.colours.gold
        for row, sector, is_to_line, days in war.marches:
            start = stands[row] - self.corner
            if sector < 0:
                way = [start + 110.0 * unit(self._project(war.capitals[forces[row].owner]) - start)]
            else:
                passed = _towns_between(behind, forces[row].sector, sector) if war.days[-1].is_front else []
                way = [
                    *(self.roads.towns[town] for town in passed),
                    self.roads.point(sector, gained[sector] if is_to_line else 1.0),
                ]
            points = self.corner + np.array([start, *way])
            if (length := float(np.hypot(*np.diff(points, axis=0).T).sum())) < 2 * RADIUS:
                if not is_to_line:
                    ui.circle(*_xy(points[-1]), RADIUS + 10.0, gold, 2.5)
                continue
            dots = np.array([arcs.point_along(points, offset / length) for offset in np.arange(length - RADIUS, 0.0, -10.0)])
            while len(dots) > 2 and min(np.hypot(*(at - dots[1])) for at in self._towns.values()) < RADIUS + 6.0:
                dots = dots[1:]  # a town would hide the arrowhead
            self._room.avoid(dots[:-2], 6.0)
            for dot in map(_xy, dots[2:]):
                ui.circle(*dot, 3.4, gold)
            _draw_arrow(ui, dots[0], unit(dots[0] - dots[1]), 17.0, 4.5, gold)
            if days:
                yield days, arcs.point_along(points, 0.4)

    def _draw_days(self, ui: Ui, days: int, at: Place) -> None:
        text = translate_plural("{n} day's march", "{n} days' march", days)
        box = self._room.beside(at, np.array(at), (ui.text_width(text, 15, "bold") + 10.0, 22.0), 8.0, np.zeros(2))
        ui.box(box, (*NIGHT, 190), 6)
        ui.middle_text(box, text, 15, ui.colours.gold, "bold")

    def _draw_towns(self, ui: Ui, war: War, day: FightDay) -> Iterator[str]:
        c = ui.colours
        for town, mark, label in zip(war.geography.towns, self._fixed, self._labels, strict=False):
            status, id = day.status_of(town.index), f"{TOWN}{town.index}"
            tone = getattr(c, (tone_of(war, words.CHALLENGER), "bad", tone_of(war, words.HOLDER))[status])
            hit = ui.hit(id, mark, focusable=False, state=f"{town.name}: {translate(STATUSES[status])}")
            if day.is_fortified(town.index):
                ui.polygon([_xy(at) for at in np.round(mark.centre) + BATTLEMENTS], c.text)
            ui.circle(*mark.centre, RADIUS + 1.5, NIGHT)
            ui.circle(*mark.centre, RADIUS, tone, 0.0 if status == words.LOST else 2.2)
            held = day.share_held(town.index)
            if day.is_front and (status == words.CONTESTED or 0.0 < held < 1.0):
                _draw_siege(ui, war, mark, held)
            icon = "swords" if status == words.CONTESTED else town.icon
            ui.icon(icon, *mark.centre, 16, NIGHT if status == words.LOST else tone, centre=True)
            ui.box(label, (*NIGHT, 150), 6)
            ui.middle_text(label, town.name, 17, c.text, "bold")
            if war.selected < 0:  # it would hide the unit's way to the town
                explain(ui, id, mark, partial(_town_tip, town.name, day, town.index))
            yield id if hit.clicked else ""

    def _pin(self, ui: Ui, war: War, day: FightDay, group: list[Force], at: np.ndarray) -> Box:
        """Mark where some forces stand, and return the box of their tag."""
        first, tone = group[0], getattr(ui.colours, tone_of(war, group[0].side))
        toward = self.roads.heading(first.sector) * (-26.0 if first.side == words.CHALLENGER else 26.0)
        wide = ui.text_width(_count(group), 16, "bold") + 18.0 + FLAG * len(_flags_of(war, day, group))
        others = sorted(self._towns.values(), key=lambda town: np.hypot(*(town - at)))[1:]
        box = self._room.beside(first.row, at, (wide, TAG), RADIUS + 7.0, toward, others, day.is_front)
        ui.lines([at.tolist(), Box(*_xy(at), 0.0, 0.0).within(box).centre], tone, 1.5)
        ui.circle(*_xy(at), 4.0, tone)
        return box

    def _draw_relief_way(self, ui: Ui, war: War, day: FightDay, towns: dict[int, np.ndarray]) -> np.ndarray | None:
        """Draw the way of the first troops while they are not there, and return a point for its tag."""
        if not day.day < day.lands < NEVER or day.outcome != words.RUNNING or day.landing not in towns:
            return None
        first, end = next(one for one in day.help if one.arrives == day.lands), towns[day.landing]
        heading = unit(self.corner + self._project(war.capitals[first.state]) - end)
        for distance in range(24, 200, 11):
            ui.circle(*_xy(end + distance * heading), 2.0, getattr(ui.colours, tone_of(war, words.HOLDER)))
        return end + 60.0 * heading

    def _draw_relief(self, ui: Ui, war: War, day: FightDay, at: np.ndarray) -> None:
        first, tone = next(one for one in day.help if one.arrives == day.lands), getattr(ui.colours, tone_of(war, words.HOLDER))
        text = translate("{force} approaching", force=war.relief)
        box = self._room.beside("relief", at, (ui.text_width(text, 16, "bold") + 46.0, TAG), 4.0, np.zeros(2))
        ui.box(box, ui.colours.panel, 6, tone, 1.4)
        ui.icon(ROUTE_ICONS[first.route], box.x + 18.0, box.centre[1], 17, tone, centre=True)
        ui.text(box.x + 35.0, box.centre[1] - ui.line_height(16) / 2, text, 16, ui.colours.text, "bold")


def draw_legend(ui: Ui, war: War, day: FightDay, advances: Sequence[Advance], x: float, bottom: float) -> None:
    """Name the map's symbols in a row above `bottom`, and the other front lines above that."""
    c, left = ui.colours, x
    if day.is_front and day.places["gained"].any():
        box, tone = _draw_key(ui, translate("Occupied"), left, bottom), getattr(c, tone_of(war, words.CHALLENGER))
        ui.box(Box(left + 10.0, box.y + 6.0, 24.0, 14.0), (*tone[:3], 110), 3, tone, 1.5)
        for stripe in (11.0, 17.0, 23.0):
            ui.lines([(left + stripe, box.y + 19.0), (left + stripe + 10.0, box.y + 7.0)], tone, 1.5)
        left = box.right + 4.0
    if not day.is_front and words.CONTESTED in map(day.status_of, day.towns):
        box = _draw_key(ui, translate(STATUSES[words.CONTESTED]), left, bottom)
        ui.icon("swords", left + 22.0, box.centre[1], 16, c.bad, centre=True)
        left = box.right + 4.0
    if not day.is_front and not (group := war.sides[words.CHALLENGER]).flag:
        box = _draw_key(ui, group.name, left, bottom)
        draw_banner(ui, "", left + 10.0, box.centre[1], getattr(c, tone_of(war, words.CHALLENGER)))
    if any(map(day.is_fortified, day.towns)):
        box = _draw_key(ui, translate("Fortified"), left, bottom)
        middle, left = (left + 22.0, box.centre[1]), box.right
        ui.polygon([*map(_xy, 0.55 * BATTLEMENTS + middle)], c.text)
        ui.circle(*middle, 7.5, NIGHT)
    for line, advance in enumerate(reversed([one for one in advances if any(one.gained)]), left > x):
        y = _draw_key(ui, advance.label, x, bottom - 30.0 * line).centre[1]
        for dash in (10.0, 19.0, 28.0):
            ui.line(x + dash, y, x + dash + 6.0, y, getattr(c, advance.tone), 2.5)


def _draw_key(ui: Ui, label: str, x: float, bottom: float) -> Box:
    ui.box(box := Box(x, bottom - 30.0, ui.text_width(label, 15) + 52.0, 26.0), ui.colours.panel, 6)
    ui.text(x + 42.0, box.y + 3.0, label, 15, ui.colours.text)
    return box


def _xy(point: np.ndarray) -> tuple[float, float]:
    return float(point[0]), float(point[1])


def _draw_siege(ui: Ui, war: War, mark: Box, held: float) -> None:
    """Divide a town's ring by how much of it each side has."""
    ui.circle(*mark.centre, RADIUS + 1.0, getattr(ui.colours, tone_of(war, words.CHALLENGER)), 5.0)
    angles = np.linspace(0.0, 2 * np.pi * max(0.02, round(held, 2)), 24)
    arc = np.column_stack([np.sin(angles), -np.cos(angles)])
    outline = np.array(mark.centre) + np.concatenate([(RADIUS + 1.5) * arc, (RADIUS - 4.5) * arc[::-1]])
    ui.polygon([*map(_xy, outline)], getattr(ui.colours, tone_of(war, words.HOLDER)))


def _count(group: list[Force]) -> str:
    count = format_number(rounded(sum(one.men for one in group)))
    return translate("Base {n}", n=count) if group[0].is_stationed else count


def _party_of(war: War, force: Force) -> Party:
    if force.owner >= 0:
        return war.states[force.owner]
    return Party(translate("Allies"), "") if force.is_guest else war.sides[force.side % 2]


def _flags_of(war: War, day: FightDay, group: list[Force]) -> list[str]:
    """Return the flags on a tag. A formation of several allies has those of the senders without one of their own."""
    owners = {one.owner for one in day.forces if not one.is_stationed}
    pooled = [war.states[one.state].flag for one in day.help if one.there >= 1.0 and one.state not in owners]
    each = (pooled if one.is_guest and one.owner < 0 and pooled else [_party_of(war, one).flag] for one in group)
    flags = [*dict.fromkeys(flag for some in each for flag in some)]
    return flags if len(flags) <= MOST_FLAGS else [*flags[: MOST_FLAGS - 1], ""]


def _draw_force(ui: Ui, war: War, day: FightDay, group: list[Force], box: Box) -> str:
    """Draw the tag of some forces that stand together. Each press returns the id of the next of them."""
    c, first, count, id = ui.colours, group[0], _count(group), f"{UNIT}{group[0].row}"
    parties = {one.owner: _party_of(war, one) for one in group}
    name = parties[first.owner].name if len(parties) == 1 else translate("Allies")
    rows, ordered = [one.row for one in group if one.row in war.units], {war.selected, *(one.row for one in war.marches)} - {-1}
    tone = c.gold if any(one.row in ordered for one in group) else getattr(c, tone_of(war, first.side))
    hit = ui.hit(id, box, focusable=False, state=f"{name}: {count}")
    ui.box(box, c.pressed if rows and hit.hovered else c.panel, 6, tone, 1.6)
    for index, flag in enumerate(_flags_of(war, day, group)):
        draw_banner(ui, flag, box.x + 7.0 + FLAG * index, box.centre[1], tone)
    ui.text(box.right - 8.0, box.centre[1] - ui.line_height(16) / 2, count, 16, c.text, "bold", "right")
    figures = [TipRow(parties[one.owner].name, _count([one])) for one in group if len(parties) > 1]
    if not figures and first.skill:
        figures = [TipRow(translate("Worth of a soldier, against a regular"), percent(round(first.skill, 2)))]
    notes = [translate("It is changing roads, and does not fight on the way.")] if all(one.crossed for one in group) else []
    notes += [translate("Press to move a unit.")] if rows else []
    explain(ui, id, box, lambda: Tip(name, count, rows=figures, note=" ".join(notes)))
    return f"{UNIT}{next((row for row in rows if row > war.selected), rows[0])}" if rows and hit.clicked else ""


def _towns_between(behind: np.ndarray, first: int, last: int) -> list[int]:
    """Return the towns on the road from one sector to another; none if they are on different axes."""
    for inner, outer, step in ((first, last, 1), (last, first, -1)):
        towns = [inner]
        while towns[-1] not in (outer, -1) and len(towns) <= words.PLACES:
            towns.append(int(behind[towns[-1]]))
        if towns[-1] == outer:
            return towns[1:][::step]
    return []


def _groups(war: War, forces: Sequence[Force], stands: dict[int, np.ndarray]) -> list[list[Force]]:
    """Return the forces that share a tag. A player's units and a base's troops are never merged with those of other allies.

    Nor are those on a line merged with any behind it, so that the tags add up to the numbers that are reported of a battle.
    """
    groups: list[list[Force]] = []
    owners = {one.row: None if one.is_guest and one.row not in war.units else one.owner for one in forces}
    keys = {one.row: (one.side, one.is_stationed, owners[one.row], one.sector if one.is_engaged else -1) for one in forces}
    for force in forces:
        alike = (group for group in groups if keys[group[0].row] == keys[force.row])
        near = next((group for group in alike if np.hypot(*(stands[group[0].row] - stands[force.row])) < TOGETHER), None)
        if near is None:
            groups.append(near := [])
        near.append(force)
    return sorted(groups, key=lambda group: -sum(one.men for one in group))  # the largest gets the nearest place


def _draw_arrow(ui: Ui, tip: np.ndarray, heading: np.ndarray, length: float, wide: float, colour: Colour) -> None:
    neck = min(length, 3.2 * wide + 4.0)
    half = np.array([(0.0, 0.0), (-neck, 2.2 * wide), (-neck, wide), (-length, 0.5 * wide)])
    outline = np.concatenate([half, half[:0:-1] * (1.0, -1.0)]) @ np.array([heading, (-heading[1], heading[0])])
    ui.polygon([(x, y) for x, y in (tip.round() + outline).tolist()], colour)


def _town_tip(name: str, day: FightDay, index: int) -> Tip:
    place = day.places[index]
    rows = [TipRow(translate("Inhabitants"), format_number(rounded(place["inhabitants"])))] if place["inhabitants"] else []
    rows += [TipRow(translate("Fortified"), percent(round(float(place["dug"]), 1)))] if day.is_front else []
    rows += [TipRow(translate("Held by the defenders"), percent(round(day.share_held(index), 2)))] if day.is_front else []
    return Tip(name, rows=rows, note=translate(STATUSES[day.status_of(index)]))
