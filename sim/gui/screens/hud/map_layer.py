"""The layer below the panels: the map with its legend and mode bar."""

from dataclasses import replace
from functools import partial

from sim.gui import i18n
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.tooltips import Tip, TipRow
from sim.gui.kit.widgets import tips_of
from sim.gui.map import adapter
from sim.gui.map.base_layer import THE_UNION
from sim.gui.map.base_layer import BaseLayer as Land
from sim.gui.map.blocs import united_in, with_background, with_union, with_wastelands
from sim.gui.map.framing import framing_of
from sim.gui.map.garrison_markers import garrison_markers
from sim.gui.map.marker_data import Marks, Place
from sim.gui.map.modes import MODES, ModeResult
from sim.gui.map.sea_lanes import with_sea_lanes
from sim.gui.map.territory import Territory
from sim.gui.map.view import MapView, PointerTarget
from sim.gui.place_names import capitals_on, localised_name, translate_place
from sim.gui.screens.common.legend import legend, mode_bar
from sim.gui.screens.common.quantity_labels import quantity_name
from sim.gui.screens.inspectors.ledger import widened
from sim.gui.view_state import View
from sim.narration.names import sentence_case
from sim.rules.vocab import kinds
from sim.rules.vocab.number_format import percent

LEGEND = (290.0, 156.0)
NAMELESS = {"RUS": "Russia"}
"""Countries that have no piece of their own name in the atlas, only regions."""
WIDE = ("ledger", "charts")
"""Panels that cover most of the map."""


class MapLayer:
    """A game's map and its controls."""

    def __init__(self, view: View) -> None:
        self.view = view
        scenario, names = view.game.scenario, view.game.names
        self.territory = Territory(scenario.map, names.states)
        self.map = MapView(*framing_of(scenario))
        self.map.invented = frozenset((*scenario.map.borders, *scenario.map.lands)) - {*scenario.map.wastelands}
        self.mode = 0
        self.placed = adapter.with_places(scenario)
        self.sites = {name: base.at for name, base in scenario.bases.items() if base.at is not None}
        self.landless = frozenset(code for code, entry in scenario.states.items() if not entry.territory)
        held = self.territory.atlas
        named = NAMELESS | {piece: name for piece, name in zip(held.pieces, held.names, strict=True) if piece in held.owners}
        self.names = {piece: translate_place(name) for piece, name in named.items()}
        self.names |= {piece: localised_name(entry.name) for piece, entry in scenario.map.borders.items() if entry.name}
        self.names |= {code: localised_name(land.name) for code, land in scenario.map.lands.items()}
        self.names |= {code: names.text("states", place) for place, code in enumerate(names.states)}
        self.main = frozenset(names.states)
        self.there: tuple[frozenset[str], dict[str, str]] = (frozenset(), self.names)
        """The states that do not exist yet, and the map names without them."""
        self.waiting = False
        self.rests: tuple[str, tuple[float, float], float] | None = None
        """The hovered country, the pointer position, and when the pointer stopped there."""

    @property
    def capitals(self) -> dict[str, tuple[str, Place]]:
        """The name and location of each state's capital on the day shown."""
        view = self.view
        return view.read(("capitals", i18n.chosen["language"]), lambda: capitals_on(view.game.scenario, view.game.today))

    def close(self) -> None:
        """Stop the worker."""
        self.map.close()

    def wait(self) -> None:
        """Make later frames wait for the full-quality map image."""
        self.waiting = True

    # -- a frame ------------------------------------------------------------------------------------------------------
    def draw(self, ui: Ui, places: dict[str, Box]) -> None:
        """Draw the map and handle pointer input on it."""
        view, box = self.view, places["map"]
        reading, land, marks = self.seen(ui)
        self.wished(ui)
        pointed = self.map.draw(ui, box, land, self.there[1], self.main, marks, patient=self.waiting)
        if view.dialog is None:
            self.act(ui, pointed)
        if not view.hidden:
            self.panels(ui, places, reading)

    def seen(self, ui: Ui) -> tuple[ModeResult, Land, Marks]:
        """Return today's mode result, base layer and markers."""
        view, palette, reading = self.view, ui.theme.palette_name, self.reading(ui)
        chosen = view.shown if view.panel == "state" and view.shown in self.capitals else ""
        land = view.read(
            ("ground", self.mode, palette), partial(adapter.base_layer_of, view.snapshot, self.territory, reading, palette)
        )
        self.name_who_exists()
        return (
            reading,
            land,
            view.read(("marks", self.mode, palette, chosen, i18n.chosen["language"]), partial(self._marks, reading, chosen)),
        )

    def _marks(self, reading: ModeResult, chosen: str) -> Marks:
        view = self.view
        countries = view.snapshot.crisis_countries(view.game.setting)
        marks = adapter.marks(
            view.snapshot, self.territory, reading, self.capitals, chosen, self.placed, self.sites, self.landless, countries
        )
        if MODES[self.mode].key == "forces":
            marks = replace(marks, garrisons=tuple(garrison_markers(view.seen.finances, self.capitals)))
        return with_sea_lanes(marks, view.seen.convoys)

    def name_who_exists(self) -> None:
        """Update the map names: renamed states get their present name, and those that do not exist today get none."""
        absent, names = self.view.yet_to_come, self.view.game.names
        today = {code: names.text("states", place) for place, code in enumerate(names.states)}
        if self.territory.union is not None:
            today[THE_UNION] = names.words("organisations", self.territory.union)
        if absent != self.there[0] or not today.items() <= self.names.items():
            self.names = self.names | today
            self.there = (absent, {code: name for code, name in self.names.items() if code not in absent})

    def reading(self, ui: Ui) -> ModeResult:
        """Return today's result of the current map mode."""
        view, mode = self.view, MODES[self.mode]
        palette = ui.theme.palette_name

        def read() -> ModeResult:
            found = existing(mode.read(view.snapshot, palette, view.seat), view)
            entry = view.game.scenario.map
            if mode.key == "membership":
                found = with_union(with_background(found, view.snapshot, entry, palette), united_in(view.snapshot, entry.union))
            return with_wastelands(found, entry)

        return view.read(("mode", self.mode, palette), read)

    def wished(self, ui: Ui) -> None:
        """Move the camera where a panel or the home key requests."""
        view = self.view
        if view.wish_centre in self.capitals:
            self.map.fly_to(ui, self.capitals[view.wish_centre][1])
        view.wish_centre = None
        if ui.action("home"):
            home = view.seat or view.game.names.states[0]
            self.map.fly_to(ui, self.capitals[home][1])

    def act(self, ui: Ui, pointed: PointerTarget) -> None:
        """Open what was clicked and show a tooltip for what is hovered."""
        view = self.view
        kind, _, about = pointed.mark.partition(":")
        if pointed.clicked and kind == "crisis":
            view.open("crisis", int(about))
        elif pointed.clicked and kind in ("convoy", "passage") and view.seen.convoys.sender:
            view.open("actions", "convoys")
        elif pointed.clicked and kind == "garrison":
            view.open("actions", f"garrisons.{about}")
        elif pointed.clicked and kind == "force":
            view.open("state", about)
        elif pointed.clicked and kind == "deployment":
            serial, _, state = about.partition("-")
            view.show_force(int(serial)) if int(serial) else view.open("state", state)
        elif pointed.clicked and pointed.state in self.capitals:
            view.open("state", pointed.state)
            if pointed.double:
                self.map.fly_to(ui, self.capitals[pointed.state][1])
        self.explain_land(ui, pointed.state if not kind and not any(ui.dragged) else "")

    def explain_land(self, ui: Ui, state: str) -> None:
        """Show the hovered country's tooltip. Countries are not widgets, so the hover delay is timed here."""
        if self.rests is None or self.rests[:2] != (state, ui.place):
            self.rests = (state, ui.place, ui.instant)
        tips = tips_of(ui)
        if state and ui.instant - self.rests[2] >= tips.delay:
            x, y = ui.place
            tips.want(f"map.{state}", Box(x - 6, y - 6, 12, 12), lambda: self.tell(state))

    def tell(self, state: str) -> Tip:
        """Return the tooltip of a country."""
        view = self.view
        name = self.names.get(state, state)
        if state in self.capitals and view.absent(state):
            return Tip(name, note=view.absent(state) + ".", flag=view.flag(state))
        if state in view.game.scenario.map.wastelands:
            return Tip(name, note=translate("No state governs this land."))
        if state not in self.capitals:
            known = self.reading(view.app.ui).looks.get(state)
            return Tip(
                name,
                translate("not in this game"),
                [TipRow(translate(MODES[self.mode].title), translate(known.title))] if known else [],
            )
        reading = self.reading(view.app.ui)
        look = reading.looks.get(state)
        snapshot = view.snapshot
        rows = [TipRow(translate(MODES[self.mode].title), translate(look.title) if look else "–")]
        if state in reading.values:
            rows.append(TipRow(translate(MODES[self.mode].explains), reading.values[state]))
        columns = ("stability", "readiness") if view.game.cabinets else ("stability", "readiness", "influence")
        for column in columns:
            value = snapshot.state(column, state)
            rows.append(
                TipRow(translate(sentence_case(column)), f"{value:.0f}" if column == "influence" else f"{100 * value:.0f}")
            )
        if int(snapshot.seat("status", state)) not in (kinds.OUTSIDE, kinds.LEFT, kinds.EXPELLED):
            rows.append(TipRow(quantity_name("opinion"), percent(snapshot.seat("opinion", state))))
        return Tip(name, translate("click for more"), rows, flag=view.flag(state))

    def panels(self, ui: Ui, places: dict[str, Box], reading: ModeResult) -> None:
        """Draw the legend and the mode bar, unless a panel leaves no room."""
        free = places["free"]
        if self.view.panel in WIDE:
            free = free._replace(w=widened(ui, places["panel"]).x - 10 - free.x)
        if free.w < LEGEND[0]:
            return
        bar = Box(free.x, free.bottom - 36, min(870.0, free.w), 36)
        box = Box(free.right - LEGEND[0], free.y, *LEGEND)
        ui.layers.retain("legend", box, (self.mode, id(reading)), partial(legend, ui, box, MODES[self.mode], reading))
        ui.layers.retain("modes", bar, self.mode, partial(self.choose_mode, ui, bar))

    def choose_mode(self, ui: Ui, box: Box) -> None:
        """Draw the buttons of the modes, and take the one that was pressed."""
        self.mode = mode_bar(ui, box, self.mode)


def existing(reading: ModeResult, view: View) -> ModeResult:
    """Remove states that do not exist today from a mode result, so that they get the default style."""
    looks = {code: look for code, look in reading.looks.items() if code not in view.yet_to_come}
    return reading._replace(looks=looks, values={code: shown for code, shown in reading.values.items() if code in looks})
