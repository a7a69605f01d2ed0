"""The scene of one of a war's questions: the allies or the front above, and the answers with their forecasts below."""

from functools import partial

from sim.game.core.standing_orders import TAKEN_OVER
from sim.game.view.battlefield import Battlefield
from sim.game.view.calendar_records import ENOUGH
from sim.game.view.wars import HEADINGS, WarAnswer, WarForecast
from sim.gui.date_format import format_day
from sim.gui.i18n import translate, translate_term
from sim.gui.illustration_choice import in_climate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.tooltips import Tip
from sim.gui.number_format import format_number
from sim.gui.screens.battle.result import SCENES
from sim.gui.screens.battle.screen import can_lead
from sim.gui.screens.battle.side_panels import look_of
from sim.gui.screens.common.battle_text import PLACE_MEANINGS, format_troops, status_label
from sim.gui.screens.common.calendar_text import UNKNOWN
from sim.gui.screens.summit.board import Board
from sim.gui.screens.summit.canvas import Canvas
from sim.gui.screens.summit.tiles import Tile, draw_tile, place_tiles
from sim.gui.screens.war.allies import Stand, show_allies
from sim.gui.screens.war.gauges import ROOM, draw_outcomes
from sim.gui.screens.war.page import FOOT, HEADING, Page
from sim.gui.screens.war.places import PlaceCard, draw_place, scenes_of, shares_of
from sim.gui.screens.war.reinforcements import show_reinforcements
from sim.gui.view_state import View
from sim.orders.order import Order
from sim.report.names import sentence_case
from sim.vocab.number_format import percent
from sim.vocab.theatre import HELD, LOST

TILES = {"appeal": 184.0, "reserves": 204.0, "terms": 156.0}
"""The height of the answers to each question."""
NOTABLE = 0.05
"""The chance from which the fall of the government is shown beside the risk of defeat."""


class WarQuestion:
    """The scene of one question.

    Attributes:
        left_for: How the player has left it: "answer", "command" or "map"; "" while it is open.
    """

    def __init__(self, view: View, topic: str, crisis: int) -> None:
        """Put a question on one of `wars.TOPICS` about the crisis with this serial."""
        self.view, self.topic, self.crisis = view, topic, crisis
        self.selected, self.left_for = "", ""

    @property
    def answers(self) -> tuple[WarAnswer, ...]:
        """The answers that can be given."""
        return self.view.seen.wars.options(self.topic, self.crisis)

    def forecasts(self) -> dict[str, WarForecast]:
        """Return today's forecasts by answer; none until they have arrived."""
        query = self.view.seen.wars.rehearse(self.topic, self.crisis)
        self.view.latest(query)
        return query.result() if query.job().is_done else {}

    def keys(self, ui: Ui) -> None:
        """Handle the number keys and the arrows, which select an answer, and the key that leaves for the map."""
        ids = [answer.id for answer in self.answers]
        for number in range(9):
            if ui.take(str(number + 1)) and number < len(ids):
                self.selected = ids[number]
        if ids and (step := ui.take("right", repeats=True) - ui.take("left", repeats=True)):
            self.selected = ids[(ids.index(self.selected) + step) % len(ids) if self.selected in ids else min(0, step)]
        if ui.action("menu"):
            self.left_for = "map"

    def draw(self, ui: Ui, board: Board | None) -> None:
        """Draw the scene. `board` is the calendar whose crisis this is, if any."""
        self.keys(ui)
        view, forecasts, page = self.view, self.forecasts(), Page(ui, self.view, None)
        after = forecasts[self.selected].outcomes if self.selected in forecasts else None
        if board is not None:  # the outcomes are those of the first answer, so that selecting it shows no change
            expected = next((forecast.outcomes for forecast in forecasts.values()), None)
            board = board._replace(readings=board.readings._replace(expected=expected))
        page.header(view.crisis_title(view.crisis_place(self.crisis)), board, after)
        heading, cards, lower = page.divide(HEADING + TILES[self.topic] - 12)
        field = view.seen.fights.battlefield(self.crisis) if can_lead(view, self.crisis) else None
        if field is not None:
            scene = in_climate(SCENES.get(field.theatre.aim, "night"), field.theatre.places[0].at[1])
            page.banner("summary", heading, translate_term(field.summary), scene)
        if board is not None and (self.topic == "appeal" or field is None):
            show_allies(page, board, self.stands(board), cards, 32.0)
        elif field is not None:
            cards = show_reinforcements(page, field.reinforcements, cards)
            for place, box in zip(field.locations, page.columns(cards, len(field.locations)), strict=True):
                page.stay(f"place.{place}", box, partial(draw_location, page.canvas, field, place, box))
        draw = partial(self.draw_answers, page, forecasts, lower, field is not None and self.topic != "appeal")
        page.stay("answers", lower, draw, (self.selected, bool(forecasts)))

    def stands(self, board: Board) -> dict[str, Stand]:
        """Return each ally's odds on the ruling, as long as that has not been voted on."""
        prospects = self.view.latest(board.calendar.prospects()) if board.readings.is_upheld is None else None
        odds, other = (prospects.outlook.odds, Stand(translate("Stays away"))) if prospects is not None else ({}, Stand(""))
        voters = {
            state: Stand(translate("yes {yes} · no {no}", yes=percent(one.yes), no=percent(one.no)), chance=one.yes)
            for state, one in odds.items()
        }
        return {state: voters.get(state, other) for state, is_member in board.members.items() if is_member}

    def draw_answers(self, page: Page, forecasts: dict[str, WarForecast], box: Box, can_command: bool) -> None:
        """Draw the question, its answers and the buttons."""
        canvas, view, answers = page.canvas, self.view, self.answers
        line, row = box._replace(h=HEADING - 18), Box(box.x, box.y + HEADING - 12, box.w, TILES[self.topic])
        used = canvas.text(line, translate_term(HEADINGS[self.topic]), 22, canvas.colours.gold, "bold") + 24
        stakes = next((forecast.stakes for forecast in forecasts.values()), None)
        if self.topic == "appeal" and stakes is not None:
            beside = Box(line.x + used, line.y, line.w - used, line.h)
            canvas.text(beside, describe_stakes(view, *stakes), 16, canvas.colours.text, align="right")
        tiles = [tile_of(answer, forecasts.get(answer.id), describe_difference(answer, forecasts)) for answer in answers]
        for tile, place in zip(tiles, place_tiles(tiles, row), strict=True):
            if draw_tile(canvas, tile, place, tile.move == self.selected):
                self.selected, canvas.ui.focus = tile.move, None  # so that Enter gives the answer
            if tile.move in forecasts and (outcomes := forecasts[tile.move].outcomes) is not None:
                draw_outcomes(canvas, outcomes, place)
        chosen = next((answer for answer in answers if answer.id == self.selected), None)
        reason = "" if chosen else translate("Choose an answer first: click it, or use the arrow keys.")
        label = translate_term(chosen.title) if chosen else translate("Give your answer")
        if page.main_button(box, label, reason) and chosen is not None and view.give(chosen.order):
            self.left_for = "answer"
        side = Box(box.x, box.bottom - FOOT + 14, 84, 34)
        tell = partial(Tip, translate("Map"), canvas.ui.hint("menu"), note=translate("You are asked again when time goes on."))
        if canvas.button("war.map", side, translate("Map"), tell=tell):
            self.left_for = "map"
        side = Box(side.right + 8, side.y, 190, side.h)
        if can_command:
            tell = partial(Tip, translate("Take command"), note=translate("You give the orders of each turn."))
            if canvas.button("war.command", side, translate("Take command"), tell=tell):
                self.left_for = "command" if view.give(Order(str(view.seat), "command", TAKEN_OVER, self.crisis)) else ""
        note = translate("The figures are what to expect at the end, if ministers and the General Staff do the rest.")
        if self.topic == "appeal" and stakes is not None:
            note = translate("The figures for troops are the mean of help and refusal, weighted by their chances.")
        if view.seen.wars.is_announced(self.crisis):
            last, enough = format_day(view.seen.calendar.entry.crisis.until, False), round(ENOUGH)
            note += " " + translate("A defeat is security below {n} when the fight ends, or on {day}.", n=enough, day=last)
        canvas.paragraph(Box(side.right + 16, side.y, box.w - 340 - 314, 40), note, 15, canvas.colours.second)


def describe_stakes(view: View, alone: float, helped: float) -> str:
    """Say what troops would change, and why that differs from the last forecast that the calendar has shown."""
    words = translate("Security {alone} after a refusal, {helped} with allied troops", alone=round(alone), helped=round(helped))
    before = view.background.previous(view.seen.calendar.stakes())
    if before is None or (round(before.alone.security), round(before.helped.security)) == (round(alone), round(helped)):
        return words
    return translate(
        "{stakes} (estimated before the fight: {alone} and {helped})", stakes=words,
        alone=round(before.alone.security), helped=round(before.helped.security),
    )  # fmt: skip


def describe_difference(answer: WarAnswer, forecasts: dict[str, WarForecast]) -> str:
    """Explain figures that seem at odds with an answer's words, beside those of doing nothing."""
    idle = next((id for id in forecasts if id.endswith(":none")), answer.id)
    if idle == answer.id or (before := forecasts[idle].outcomes) is None or (after := forecasts[answer.id].outcomes) is None:
        return ""
    if answer.order.kind == "appeal" and [*map(round, before)] == [*map(round, after)]:
        return translate("Here it makes next to no difference.")
    regained = round(answer.office) - (round(before.office) - round(after.office))
    if round(answer.office) and regained > 0 and after.security > before.security:
        return translate("The fight then costs {n} less office on average.", n=regained)
    return ""


def tile_of(answer: WarAnswer, forecast: WarForecast | None, note: str) -> Tile:
    """Return an answer's tile, with what a calendar scores or else with the course of the fight. `note` follows its text."""
    figures, warning = [(UNKNOWN, "")], ""
    if forecast is not None and forecast.outcomes is not None:
        figures, defeat = [*ROOM], percent(forecast.defeat)
        if forecast.falls >= NOTABLE:
            warning = translate("Risk of defeat {defeat}, of losing office {falls}", defeat=defeat, falls=percent(forecast.falls))
        else:
            warning = translate("Risk of defeat {defeat}", defeat=defeat)
    elif forecast is not None:
        figures = [
            (percent(forecast.ground), translate("ground held")), (format_number(forecast.dead), translate("more deaths")),
            (percent(forecast.settled), translate("settlement")),
        ]  # fmt: skip
    title = translate_term(answer.title)
    if forecast is not None and forecast.granted is not None:
        title = translate("{request} ({chance} chance)", request=title, chance=percent(forecast.granted))
    return Tile(title, f"{translate_term(answer.text)} {note}".strip(), figures, answer.id, warning)


def draw_location(canvas: Canvas, field: Battlefield, place: int, box: Box) -> None:
    """Draw a location with who holds it, its share of the stake, and the forces in it or before it."""
    location, index, theatre = field.locations[place], field.battle.places.index(place), field.theatre
    meaning = translate(PLACE_MEANINGS[theatre.places[index].kind])
    own = sum(unit.men for unit in field.units if unit.stood == place and not unit.arrives)
    ours = translate("Our forces outside it") if location.status == LOST and own else translate("Our forces there")
    theirs = translate("Enemy outside it") if location.status == HELD and location.enemies else translate("Enemy, as last seen")
    rows = (
        (translate("Share of what is at stake"), percent(shares_of(theatre)[index])), (ours, format_number(round(own, -1))),
        (translate("In the streets") if field.faces_crowd else theirs, format_troops(location.enemies)),
    )  # fmt: skip
    status = f"{sentence_case(status_label(location.status, field.is_challenger))} · {meaning}"
    name, hue = sentence_case(field.location_name(place)), look_of(canvas.ui, location.status)[1]
    draw_place(canvas, PlaceCard(name, scenes_of(theatre)[index], status, hue, rows), box)
