"""Results of answers, each shown for a few seconds at its map location while the month passes."""

from typing import NamedTuple

from sim.game.cards.cabinet import Cabinet
from sim.game.cards.ledger import CardResult
from sim.game.view.cards import past_card_text
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.theme import Colour, with_alpha
from sim.gui.screens.common.card_text import format_meter_changes
from sim.gui.screens.hud.map_layer import MapLayer
from sim.gui.view_state import View
from sim.scenario.bytecode.compile_cards import spot_of
from sim.vocab.cards import ASKED, LEFT

SECONDS, RING = 4.5, 0.9
"""Seconds for which a result is shown, and for which its ring grows."""
MOST = 3
SAD = -8.0
"""A result is bad news, even after a success, if the net change of all three meters is this low."""
WIDEST = 580.0


class ShownResult(NamedTuple):
    """A result with its card's location and the time at which it appeared."""

    result: CardResult
    at: tuple[float, float]
    since: float


def result_words(view: View, result: CardResult, text: object = None) -> str:
    """Return a result's text, or `text` if given, with the card's subject state filled in."""
    return past_card_text(view.game.names, result.text if text is None else text, result.whom)


def asked_for(cabinet: Cabinet, result: CardResult) -> str:
    """Return the title of the answer that a result refers to, or the card's title if no answer was chosen."""
    answer = None if result.card.startswith(ASKED) else cabinet.cards[result.card].answers.get(result.answer)
    return past_card_text(cabinet.game.names, result.title if answer is None else answer.title, result.whom)


def went_well(result: CardResult) -> bool:
    """Return whether a result is good news: it succeeded and did not cost far more than it gained."""
    threat, home, trust = result.moves
    return result.part in ("works", "kept", "followed") and home + trust - threat > SAD


def changes_colour(ui: Ui, result: CardResult) -> Colour:
    """Return the colour of a result's changes as they are shown: good or bad if all of them are, otherwise neutral."""
    threat, home, trust = result.moves
    are_good = {points > 0 for points in (-threat, home, trust, result.season) if round(points)}
    return ui.colours.good if are_good == {True} else ui.colours.bad if are_good == {False} else ui.colours.second


class Results:
    """Shows one government's results as they arrive."""

    def __init__(self, view: View, ground: MapLayer, cabinet: Cabinet) -> None:
        self.view, self.ground, self.cabinet = view, ground, cabinet
        self.known = len(cabinet.ledger.told)
        self.shown: list[ShownResult] = []

    def draw(self, ui: Ui, area: Box) -> None:
        """Draw the recent results. While a dialog or vote count is open, they wait."""
        if self.view.dialog is not None or self.view.count is not None:
            self.shown = [one._replace(since=ui.instant) for one in self.shown]
            return
        self.shown += [ShownResult(one, self.place_of(one), ui.instant) for one in self.take_fresh()]
        self.shown = [one for one in self.shown if ui.instant - one.since < SECONDS][-MOST:]
        taken: list[Box] = []
        for place, one in enumerate(self.shown):
            taken.append(self.result(ui, area, one, place, taken))

    def tell(self) -> None:
        """Show results as notifications while a battle covers the map, where they would expire unseen."""
        for one in self.take_fresh():
            changes = format_meter_changes(one.moves, one.season)
            words = f"{asked_for(self.cabinet, one)}: {result_words(self.view, one)} {changes}"
            self.view.tell(words, "info" if went_well(one) else "refusal")

    def take_fresh(self) -> list[CardResult]:
        """Return the results since the last call, without those that have grown old behind a calendar's own screen."""
        results, oldest = self.cabinet.ledger.told, self.view.game.day - 1 if self.view.seen.calendar.exists else 0
        fresh, self.known = results[self.known :], len(results)
        return [one for one in fresh if one.part != LEFT and one.day >= oldest]

    def place_of(self, result: CardResult) -> tuple[float, float]:
        """Return the (longitude, latitude) of a card: its own location, or else the capital of its subject state."""
        spot = spot_of(self.cabinet.game.scenario, self.cabinet.cards[result.card])
        if spot is not None:
            return spot.longitude, spot.latitude
        return self.ground.capitals[result.whom or self.cabinet.state][1]

    def result(self, ui: Ui, area: Box, one: ShownResult, place: int, taken: list[Box]) -> Box:
        """Draw a result as a growing ring with its text and meter changes, avoiding `taken`. Return its box."""
        c, good = ui.colours, went_well(one.result)
        hue = c.good if good else c.bad
        x, y = self.ground.map.screen_of(ui, area, one.at)
        x, y = min(area.right - WIDEST / 2, max(area.x + WIDEST / 2, x)), min(area.bottom - 60, max(area.y + 300, y))
        is_first = all(other.at != one.at for other in self.shown[:place])
        words = result_words(self.view, one.result)
        moved = " · ".join(
            filter(None, (asked_for(self.cabinet, one.result), format_meter_changes(one.result.moves, one.result.season)))
        )
        wide = min(WIDEST, max(ui.text_width(words, 15, "medium"), ui.text_width(moved, 14)) + 52)
        lines = ui.lines_of(words, wide - 50, 15, "medium")
        grown = 1.0 if ui.theme.reduced_motion else min(1.0, round((ui.instant - one.since) / RING, 1))
        box = Box(x - wide / 2, y + 20, wide, 10.0 + 20 * len(lines) + (20 if moved else 0))
        for other in sorted(taken, key=lambda other: other.y):
            if other.x < box.right and box.x < other.right and other.y < box.bottom and box.y < other.bottom:
                box = box._replace(y=other.bottom + 6)

        def draw() -> None:
            if grown < 1.0 and is_first:
                ui.circle(x, y, 12 + 34 * grown, with_alpha(hue, round(150 * (1.0 - grown))), 3.0)
            if is_first:
                ui.circle(x, y, 7, hue)
            ui.panel(box, 7, 244, hue)
            ui.icon("check" if good else "x", box.x + 12, box.y + 7, 17, hue)
            for number, line in enumerate(lines):
                ui.text(box.x + 38, box.y + 5 + 20 * number, line, 15, c.text, "medium")
            if moved:
                ui.text(box.x + 38, box.y + 6 + 20 * len(lines), moved, 14, changes_colour(ui, one.result), most=wide - 46)

        around = Box(x - max(50.0, wide / 2), y - 50, max(100.0, wide), box.bottom - y + 60)
        ui.layers.retain(f"table.result.{place}", around, (one.result, grown, x, y, box.y), draw)
        return box
