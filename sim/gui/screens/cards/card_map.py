"""Map markers for the cards in hand, and the lines that connect each card to its location."""

import math

import numpy as np

from sim.game.cards.cabinet import Cabinet
from sim.game.cards.hand import DealtCard
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.theme import with_alpha
from sim.gui.map.marker_data import CoveredArea
from sim.gui.map.marker_layout import place_marker_labels, separate_markers, shared
from sim.gui.map.projections import degrees_apart, place_on
from sim.gui.number_format import format_number
from sim.gui.screens.common.card_text import matter_of
from sim.gui.screens.hud.map_layer import MapLayer
from sim.gui.view_state import View
from sim.scenario.build import great_circle

NEAR = 12.0
"""Capitals within this many degrees of the player's are kept in view while a month passes."""
BESIDE = 18.0
"""Card locations within this many degrees of the capital are kept in view; farther ones get a marker at the edge."""
FAR_BORDER, WIDEST = 4.0, 12000.0
"""Far from any second capital, the view is this many times as wide as the way to it, up to a limit in km."""
SHARES = [step / 24 for step in range(25)]
Point = tuple[float, float]
LOWEST = 0.54
"""The fraction of the screen height that cards may cover."""
ICONS = {"threat": "flame", "home": "house", "trust": "handshake"}


def cards_height(area: Box) -> float:
    """Return the height of the cards for a screen area."""
    return min(440.0, area.h * LOWEST)


def distance(one: Point, other: Point) -> float:
    """Return the great-circle distance in km between two (longitude, latitude) points."""
    (east, north), (to_east, to_north) = (tuple(map(math.radians, place)) for place in (one, other))
    return great_circle(north, east, to_north, to_east)


class CardMap:
    """Shows the locations of one government's cards on the map."""

    def __init__(self, view: View, ground: MapLayer, cabinet: Cabinet) -> None:
        self.view, self.ground, self.cabinet = view, ground, cabinet
        self.written: tuple[CoveredArea, ...] = ()
        """The map areas covered by the cards' markers and labels."""
        self.shown_for: object = None
        """The hand or month for which the camera last moved."""

    def tie(
        self, ui: Ui, area: Box, hand: tuple[DealtCard, ...], boxes: list[Box], covered: tuple[Box, ...], raised: int
    ) -> None:
        """Bring the cards' locations into view, connect each card to its location, and keep map labels clear of them."""
        high = cards_height(area)
        above = Box(area.x + area.w * 0.31, area.y + 90, area.w * 0.38, area.h - high - 240)
        self.look_at(ui, area, hand, above)
        sky = Box(area.x, area.y, area.w, area.h - high - 30)
        key = (self.ground.map.camera, raised, tuple(card.name for card in hand))
        ui.layers.retain("table.threads", sky, key, lambda: self.threads(ui, area, hand, boxes, covered, raised))
        self.keep_clear(ui, area, hand[0], covered)

    def keep_clear(self, ui: Ui, area: Box, card: DealtCard, covered: tuple[Box, ...]) -> None:
        """Tell the map which areas markers and cards cover, relative to one card's location."""
        spot = card.spot.longitude, card.spot.latitude
        x, y = self.ground.map.screen_of(ui, area, spot)
        self.ground.write((*self.written, *(CoveredArea("", spot, box._replace(x=box.x - x, y=box.y - y)) for box in covered)))

    def look_at(self, ui: Ui, area: Box, hand: tuple[DealtCard, ...] | list[DealtCard], seen: Box) -> None:
        """Move the camera to the cards' locations, once per hand and per opened card."""
        wanted = (self.view.game.branch.number, tuple(card.name for card in hand), round(seen.w))
        if wanted == self.shown_for or self.ground.map.camera is None:
            return
        self.shown_for = wanted
        places = [(card.spot.longitude, card.spot.latitude) for card in hand]
        home = self.ground.capitals[self.cabinet.state][1]
        if not self.view.game.scenario.states[self.cabinet.state].territory:  # an office has no country of its own to show
            self.ground.map.show(ui, [*filter(self.reaches, places), home, *self.member_capitals()], area, seen, 1900.0)
            return
        if len(hand) == 1:
            shown = places[0] if self.reaches(places[0]) else home
            self.ground.map.show(ui, [shown], area, seen, self.span(shown, 1700.0))
            return
        near = [one for one in places if degrees_apart(one, home) < BESIDE] or places
        self.ground.map.show(ui, [*near, home], area, seen, self.span(near[0], 1900.0))

    def member_capitals(self) -> list[Point]:
        """Return the capitals of the members of the organisations in which the government has a seat."""
        rolls = map(self.view.snapshot.members, self.view.game.scenario.organisations)
        states = {state for members in rolls if self.cabinet.state in members for state in members}
        return [place for state, (_, place) in self.ground.capitals.items() if state in states]

    def span(self, spot: Point, least: float) -> float:
        """Return the km to show around a place: at least `least`, and enough to take in a border in a very large country."""
        capitals = sorted(distance(spot, place) for _, place in self.ground.capitals.values())
        return min(WIDEST, FAR_BORDER * capitals[1]) if len(capitals) > 1 and capitals[1] > least else least

    def reaches(self, spot: Point) -> bool:
        """Return whether a location is within the map's extent. A map of Eurasia has Blagoveshchensk but not New York."""
        x, y = place_on(self.ground.map.kind, spot)
        extent = self.ground.map.extent
        return extent.left <= x <= extent.right and extent.low <= y <= extent.top

    def look_home(self, ui: Ui, area: Box) -> None:
        """Move the camera to the player's region once per month. A country without close neighbours is shown with its allies."""
        wanted = (self.view.game.branch.number, "home", len(self.cabinet.ledger.past))
        if wanted == self.shown_for or self.ground.map.camera is None:
            return
        self.shown_for = wanted
        home = self.ground.capitals[self.cabinet.state][1]
        near = [place for _, place in self.ground.capitals.values() if degrees_apart(place, home) < NEAR]
        if len(near) == 1:
            seats = self.view.game.scenario.bookmarks[self.cabinet.bookmark].seats
            others = [
                self.ground.capitals[one][1] for one in (*seats, *self.view.snapshot.members()) if one in self.ground.capitals
            ]
            near += filter(self.reaches, others)
        self.ground.map.show(ui, near, area, area.inset(area.w * 0.24, area.h * 0.14), self.span(home, 2600.0))

    def sign(self, ui: Ui, area: Box, card: DealtCard) -> None:
        """Draw the marker of the card being answered."""
        colour = matter_of(ui, self.cabinet, card)[1]
        spot, home = (card.spot.longitude, card.spot.latitude), self.ground.capitals[self.cabinet.state][1]
        x, y = self.ground.map.screen_of(ui, area, spot)
        named = card.spot.name
        if not self.reaches(spot):  # off the map: put the marker at the edge, with a line to it
            start = self.ground.map.screen_of(ui, area, home)
            is_east = (spot[0] - home[0] + 180.0) % 360.0 < 180.0
            x, y = area.x + area.w * (0.24 if is_east else 0.05), area.y + area.h * 0.16
            way = [(start[0] + (x - start[0]) * t, start[1] + (y - start[1]) * t - 90.0 * t * (1 - t)) for t in SHARES]
            ui.lines([(px, py + 1) for px, py in way], (10, 16, 24), 3.0)
            ui.lines(way, colour, 1.6)
            ui.circle(*start, 4, colour)
            named = translate("{place}, {n} km away", place=named, n=format_number(round(distance(home, spot), -2)))
        for radius, alpha in ((46, 26), (34, 44), (24, 70)):
            ui.circle(x, y, radius, with_alpha(colour, alpha))
        ui.circle(x, y, 15, (14, 22, 32))
        ui.circle(x, y, 15, colour, 2.2)
        ui.icon(ICONS[card.entry.calls], x, y, 17, colour, centre=True)
        name = Box(x + 22, y - 12, ui.text_width(named, 16, "medium") + 14, 25)
        self.written = written(card, (x, y), Box(x - 24, y - 24, 48, 48), name)
        ui.box(name, (10, 16, 24, 200), 5)
        ui.text(x + 29, y - 11, named, 16, ui.colours.text, "medium")

    def threads(
        self, ui: Ui, area: Box, hand: tuple[DealtCard, ...], boxes: list[Box], covered: tuple[Box, ...], raised: int
    ) -> None:  # fmt: skip
        """Draw each card's marker and connecting line. Cards at the same location share a label."""
        rows: dict[str, list[DealtCard]] = {}
        for card in hand:
            rows.setdefault(card.spot.name, []).append(card)
        spots = [self.ground.map.screen_of(ui, area, (row[0].spot.longitude, row[0].spot.latitude)) for row in rows.values()]
        sky = Box(area.x + 15, area.y + 15, area.w - 30, covered[0].y - area.y - 24)
        signs = [Box(x - 14, y - 14, 28 + 27 * (len(row) - 1), 28) for (x, y), row in zip(spots, rows.values(), strict=True)]
        signs = separate_markers([seen(sign, covered, area) for sign in signs], sky)
        names = place_marker_labels(tuple(signs), tuple((ui.text_width(name, 14, "medium") + 8, 20.0) for name in rows), sky)
        at: dict[str, tuple[float, float]] = {}
        self.written = ()
        for row, spot, sign, words in zip(rows.values(), spots, signs, names, strict=True):
            self.written += written(row[0], spot, sign, words.box)
            at |= {card.name: (sign.x + 14 + 27 * place, sign.y + 14) for place, card in enumerate(row)}
        for place, (card, box) in enumerate(zip(hand, boxes, strict=True)):
            colour, (x, y) = matter_of(ui, self.cabinet, card)[1], at[card.name]
            share = np.linspace(0.0, 1.0, 25)[:, None]
            start, end = np.array([box.centre[0], box.y + 2]), np.array([x, y + 12])
            bend = max(30.0, (start[1] - end[1]) * 0.5)
            first, second = start - (0, bend), end + (0, bend)
            rest = 1 - share
            curve = rest**3 * start + 3 * rest**2 * share * first + 3 * rest * share**2 * second + share**3 * end
            ui.lines([tuple(point) for point in curve + (0, 1)], (10, 16, 24), 3.0)
            ui.lines([tuple(point) for point in curve], colour, 2.0 if place == raised else 1.0)
            ui.circle(x, y, 13, (14, 22, 32))
            ui.circle(x, y, 13, colour, 2.0)
            ui.icon(ICONS[card.entry.calls], x, y, 15, colour, centre=True)
        for name, words in zip(rows, names, strict=True):
            ui.box(words.box, (10, 16, 24, 225), 4)
            ui.text(words.box.x + 4, words.box.y, name, 14, ui.colours.text, "medium")


def seen(sign: Box, covered: tuple[Box, ...], area: Box) -> Box:
    """Move a marker out from under side panels, towards the centre of the map."""
    for box in covered:
        if shared(sign, box) > 0.0 and box.w < area.w / 2:
            sign = sign._replace(x=box.right + 6 if box.centre[0] < area.centre[0] else box.x - 6 - sign.w)
    return sign


def written(card: DealtCard, spot: tuple[float, float], *boxes: Box) -> tuple[CoveredArea, ...]:
    """Return the areas covered at a card's location, relative to its screen position `spot`."""
    at = (card.spot.longitude, card.spot.latitude)
    return tuple(CoveredArea(card.spot.name, at, box._replace(x=box.x - spot[0], y=box.y - spot[1])) for box in boxes)
