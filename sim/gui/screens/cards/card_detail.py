"""An opened card: its location, its speaker, and each answer with cost, date, chance and both outcomes."""

from collections.abc import Callable, Iterable
from functools import partial

from sim.game.cards.cabinet import Cabinet
from sim.game.cards.generic_cards import CHOICE
from sim.game.cards.hand import DealtCard, Offer
from sim.game.view.cards import Outlook, describe_cost_if_left, describe_outcomes
from sim.game.view.seat import SeatView
from sim.gui.date_format import format_day
from sim.gui.i18n import translate, translate_term
from sim.gui.illustration_choice import in_climate, scene_of
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.portraits import draw_face
from sim.gui.kit.scenes import draw_scene
from sim.gui.kit.theme import mix_colours
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import button, explain
from sim.gui.screens.cards.answer_odds import answer_words, describe_foresight
from sim.gui.screens.cards.card_history import LISTED, draw_events, draw_story, led_to, story_of
from sim.gui.screens.common.card_text import (
    by_words,
    flag_of,
    format_budget,
    matter_of,
    odds_colour,
    speaker_face,
    speaker_of,
)
from sim.gui.screens.voting.council_levers import lost_words
from sim.gui.view_state import View
from sim.vocab.cards import asked_kind
from sim.vocab.number_format import percent

Stay = Callable[[Ui, str, Box, Callable[[], None]], None]

SHUT, OPEN, LOWEST, TITLED = 68.0, 166.0, 54.0, 40.0
"""Answer heights: unselected, selected, the minimum for two lines, and title only."""
ROOMY = 78.0
"""Height from which an unselected answer also shows its later effects."""
FEW, ROOM, WIDER = 3, 930.0, 92.0
"""With at most `FEW` answers on a card at least `ROOM` high, the picture grows by `WIDER`."""
LOW, TINY = 820.0, 600.0
"""Heights below which a card has a smaller picture, and below which unselected answers show only title and cost."""
NONE = -1
"""No answer is chosen yet."""


class EventCard:
    """The card on the table that is being answered."""

    def __init__(self, view: View, cabinet: Cabinet) -> None:
        self.view, self.cabinet, self.seen = view, cabinet, SeatView(view.game, cabinet.state)
        self.card = self.was_open = ""
        self.chosen = 0
        self.answers = 0
        self.is_warned = False
        """Whether the player has been warned that this card will not return."""
        self.outlooks: dict[str, Outlook | None] = {}
        """The outlook of each answer of the open card."""
        self.is_shown = False
        """Whether the card has been drawn. Its forecasts start afterwards, because both would make one frame too long."""
        self.larger = 0
        """Font size increase for answers when there is space."""

    def open(self, card: DealtCard) -> None:
        """Open a card."""
        self.card = self.was_open = card.name
        self.answers = len(card.offers)
        self.chosen = next((place for place, offer in enumerate(card.offers) if not offer.refusal), 0)
        if card.entry.is_by_itself or self.cabinet.is_asked(card.name):
            # Preselect nothing: the card appears unprompted, so a stray click must not confirm an answer or a hopeless appeal.
            self.chosen = NONE
        self.is_warned = self.is_shown = False

    def keys(self, ui: Ui) -> None:
        """Handle the number keys, which select an answer instead of the game speed, and Esc, which closes the card."""
        for place in range(9):
            if ui.take(str(place + 1)) and place < self.answers:
                self.chosen = place
        if ui.take("escape"):
            self.put_back()

    def put_back(self) -> None:
        """Close the card. A one-time card shows a warning first and closes on the second attempt."""
        if self.cabinet.cards[self.card].is_by_itself and not self.is_warned:
            self.is_warned = True
            self.view.tell(translate("This is asked only once. Close it again and your ministers decide."), "refusal")
            return
        asked = [one for one in self.cabinet.waiting() if one.kind == asked_kind(self.card)]
        if asked and asked[0].deadline.toordinal() > self.view.game.day:
            until = format_day(asked[0].deadline, False)
            self.view.tell(translate("It stays below the top bar until {day}. Then your ministers decide.", day=until))
        elif asked:
            self.view.tell(translate("You have left it to your ministers."))
        self.card = ""

    def draw(self, ui: Ui, stay: Stay, card: DealtCard, area: Box) -> None:
        """Draw the card on the right and the events that led to it on the left."""
        self.is_shown = "event" in ui.layers.blocks
        ui.layers.is_coming |= not (self.is_shown or ui.layers.are_covered)  # under a dialog it never appears
        self.outlooks = {offer.name: self.find_outlook(card, offer) for offer in card.offers}
        wide = min(960.0, area.w * 0.56)
        box = Box(area.right - 34 - wide, area.y + 16, wide, area.h - 46)
        # Two blocks, because new ones appear one per frame, and loading the picture takes half of one.
        picture = card.name, len(card.offers), self.view.game.day
        ui.layers.retain("event.picture", box, picture, lambda: self.draw_ground(ui, card, box))
        stay(ui, "event", box, lambda: self.panel(ui, card, box))
        events, story = led_to(self.view, self.cabinet, card), story_of(self.view, self.cabinet, card)
        before = Box(area.x + 26, area.y + 16, min(360.0, area.w * 0.26), 64 + 52 * LISTED)
        if events:
            stay(ui, "event.before", before, lambda: draw_events(ui, events, before))
        elif story:
            stay(ui, "event.before", before, lambda: draw_story(ui, story, before))

    # -- the card -----------------------------------------------------------------------------------------------------
    def draw_ground(self, ui: Ui, card: DealtCard, box: Box) -> None:
        """Draw the blank card with its picture."""
        ui.panel(box, 10, 255, ui.colours.edge)
        ui.block("event", box)
        draw_scene(ui, self.scene_of(card), picture_box(card, box), 10, 0.75)

    def panel(self, ui: Ui, card: DealtCard, box: Box) -> None:
        """Draw what is written on the card."""
        c, view, scene = ui.colours, self.view, picture_box(card, box)
        hue = matter_of(ui, self.cabinet, card)[1]
        low, tiny = box.h < LOW, box.h < TINY
        today = view.game.today
        where = translate("{place} · {day}", place=card.spot.name, day=format_day(today))
        chip = ui.text_width(where, 14, "medium") + 44
        left = box.right - 62 - chip if tiny else box.x + 22  # on a small picture the portrait covers the left corner
        ui.box((left, box.y + 18, chip, 28), (10, 17, 26, 225), 14)
        ui.icon("map-pin", left + 11, box.y + 24, 15, c.text)
        ui.text(left + 32, box.y + 22, where, 14, c.text, "medium")
        cross = Box(box.right - 46, box.y + 14, 32, 32)
        ui.box(cross, (10, 17, 26, 225), 16)  # the picture may be light
        if button(ui, "event.back", cross, icon="x", quiet=True):
            self.put_back()
        top = scene.bottom - (62 if low else 76)
        size = 128.0 if not low else 104.0 if box.h > 680 else 72.0 if tiny else 88.0
        draw_face(ui, speaker_face(view, card), hue, box.x + 26, top, size, flag_of(view, card))
        x = box.x + 46 + size
        title = card.say(card.entry.title)
        large = ui.fitting(title, 30 if low else 34, box.right - x - 24, "bold", 20)
        ui.text(x, top + size * 0.3, title, large, c.text, "bold", most=box.right - x - 24)
        who = speaker_of(view, card)
        y = top + size * 0.3 + (42 if low else 48)
        used = ui.text(x, y, who, 15, hue, "medium", most=box.right - x - 24)
        line = card.entry.speaker.line
        if line is not None:
            said = translate("“{line}”", line=card.say(line))
            if used + 14 + ui.text_width(said, 15) <= box.right - x - 24:
                ui.text(x + used + 14, y, said, 15, c.text)
            else:
                ui.text(x, y + 21, said, 15, c.text, most=box.right - x - 24)
        y = top + size + 18
        y += ui.paragraph(Box(box.x + 28, y, box.w - 56, 80), card.say(card.entry.text), 16 if low else 17, c.text) + (
            14 if low else 22
        )
        self.answer_list(ui, card, Box(box.x + 20, y, box.w - 40, box.bottom - 76 - y))
        self.foot(ui, card, Box(box.x + 24, box.bottom - 62, box.w - 44, 46))

    def scene_of(self, card: DealtCard) -> str:
        """Return a card's picture: its own, or the bookmark's for the game's first card, or else one that matches its text."""
        entry, hand = card.entry, self.cabinet.ledger.hand
        if entry.picture is not None:
            return entry.picture
        if len(self.cabinet.ledger.past) == 1 and hand and card.name == hand[0]:
            return in_climate(self.view.game.scenario.bookmarks[self.cabinet.bookmark].scene, card.spot.latitude)
        return scene_of(entry.title, entry.text, entry.calls, card.name, self.view.game.today.year, card.spot)

    def answer_list(self, ui: Ui, card: DealtCard, box: Box) -> None:
        """Draw the answers under their column headings."""
        c = ui.colours
        columns = (box.right - 372, box.right - 262, box.right - 142)
        ui.text(box.x + 8, box.y, translate("Your answer").upper(), 13, c.gold, "bold", spacing=1.4)
        for x, word in zip(columns, (translate("costs"), translate("by"), translate("chance")), strict=True):
            ui.text(x, box.y, word, 13, c.third)
        room = box.h - 26 - 8 * len(card.offers)
        self.larger = 2 if room - (SHUT + 20) * (len(card.offers) - 1) >= OPEN + 22 else 0
        least = LOWEST if room - LOWEST * (len(card.offers) - 1) > OPEN - 30 else TITLED
        shut = min(SHUT + 20, max(least, (room - OPEN) / max(1, len(card.offers) - 1)))
        y = box.y + 24
        for place, offer in enumerate(card.offers):
            chosen = place == self.chosen
            high = min(OPEN + 22 + 10 * self.larger, room - shut * (len(card.offers) - 1)) if chosen else shut
            self.answer(ui, card, offer, place, Box(box.x, y, box.w, high), columns)
            y += high + 8

    def answer(self, ui: Ui, card: DealtCard, offer: Offer, place: int, box: Box, columns: tuple[float, float, float]) -> None:
        """Draw one answer. The selected one also shows both outcomes and its effect on a goal."""
        c, chosen = ui.colours, place == self.chosen
        title = card.say(offer.entry.title)
        state = f"disabled: {offer.refusal}" if offer.refusal else "on" if chosen else ""
        hit = ui.hit(f"event.answer.{place}", box, text=title, state=state, group="event.answers")
        ground = (
            mix_colours(c.panel, c.gold, 0.12) if chosen else c.raised if hit.hovered else mix_colours(c.panel, c.raised, 0.45)
        )
        ui.box(box, ground, 7, c.gold if chosen else c.line, 1.6 if chosen else 1.0)
        more, whole = self.larger, box
        later = aside_of(card, offer)
        has_later = bool(later) and not chosen and box.h >= ROOMY
        if not chosen and more:  # centre the text in its row
            box = box._replace(y=box.y + max(0.0, (box.h - (84 if has_later else 60)) / 2))
        ui.circle(box.x + 27, box.y + 27, 14, c.gold if chosen else c.pressed)
        ui.text(box.x + 27, box.y + 17, str(place + 1), 15, c.dark if chosen else c.second, "bold", "middle")
        ink = c.third if offer.refusal else c.text
        beside = columns[0] - box.x - 66
        size = ui.fitting(title, 18 + more, beside, "bold", 15)
        titled = box.h < LOWEST
        narrow = not titled and ui.text_width(title, size, "bold") > beside  # if so, the title gets its own line, above the cost
        if narrow:
            size = ui.fitting(title, 18, box.w - 66, "bold")
        ui.text(box.x + 54, box.y + (5 if narrow else 7), title, size, ink, "bold", most=box.w - 66 if narrow else beside)
        room = beside if narrow else box.w - 66  # the space below the cost is free
        moved = summary_words(offer, self.view.game.names.language, with_effects=not chosen)
        ink = c.third if offer.refusal else c.second
        if ui.text_width(moved, 13) > room and whole.h >= SHUT and not (chosen or has_later):
            for row, line in enumerate(ui.lines_within(2, moved, room, 13)):
                ui.text(box.x + 54, box.y + 30 + 16 * row, line, 13, ink, most=room)
        elif not titled:
            ui.text(box.x + 54, box.y + 30 + more, moved, ui.fitting(moved, 14 + more, room), ink, most=room)
        if has_later:
            ui.icon("info" if offer.entry.later is None else "calendar", box.x + 54, box.y + 57 + more, 15, c.third)
            ui.text(box.x + 76, box.y + 54 + more, later, ui.fitting(later, 14 + more, box.w - 92), ink, most=box.w - 92)
        y = box.y + (21 if narrow else 0)
        self.price(ui, offer, columns[0], y + 10, columns[1])
        if offer.refusal:  # still show cost and effect, so that the player can save up
            why, room = translate_term(offer.refusal), box.right - columns[1] - 12
            ui.text(columns[1], y + 10, why, ui.fitting(why, 14, room, "medium", 11), c.bad, "medium", most=room)
        else:
            ui.text(columns[1], y + 9, by_words(offer, self.view.game.today), 15, c.text, "medium", most=112)
            if (outlook := self.outlooks[offer.name]) is None:
                ui.text(columns[2], y + 9, "…", 15, c.second)
            elif (chance := outlook.chance) >= 1.0:
                ui.text(columns[2], y + 9, translate("certain"), 15, c.second)
            else:
                colour = odds_colour(ui, chance)
                wide = ui.text(columns[2], y + 6, percent(chance), 18, colour, "bold")
                track = Box(columns[2] + wide + 12, y + 16, box.right - columns[2] - wide - 26, 6)
                ui.box(track, c.pressed, 3)
                ui.box(track._replace(w=track.w * chance), colour, 3)
        if chosen and box.h > 100:
            self.both_ways(ui, card, offer, Box(box.x + 54, box.y + 57 + 2 * more, box.w - 74, box.h - 60 - 2 * more))
        if not chosen and ui.text_width(moved, 12) > room:  # on the chosen one, the tooltip would cover the outcomes
            explain(ui, f"event.answer.{place}", whole, partial(Tip, title, note=moved))
        ui.focus_ring(f"event.answer.{place}", whole)
        if hit.clicked:
            self.chosen = place
            if hit.double and not card.entry.is_by_itself:  # a stray double click must not confirm a one-time card
                self.give(ui, card)

    def find_outlook(self, card: DealtCard, offer: Offer) -> Outlook | None:
        """Return an answer's outlook. That of an appeal is computed in the background, and is None until it first arrives."""
        query = self.seen.cards.appeal_outlook(card.name, offer.name, advice=True)
        if query is None:
            return self.seen.cards.outlook(card.name, offer.name)
        return self.view.latest(query) if self.is_shown else None

    def price(self, ui: Ui, offer: Offer, x: float, y: float, right: float) -> None:
        """Draw an answer's cost as in the top bar: diamonds for influence and coins for money."""
        c = ui.colours
        if offer.influence:
            ui.polygon([(x + 6, y + 3), (x + 12, y + 9), (x + 6, y + 15), (x, y + 9)], c.gold)
            x += 20 + ui.text(x + 16, y - 1, format_budget(offer.influence), 15, c.gold, "medium")
        if offer.treasury:
            x += 4 if offer.influence else 0
            ui.icon("coins", x, y + 1, 16, c.violet)
            amount = ("" if offer.treasury > 0 else "+") + format_budget(abs(offer.treasury), offer.cash_unit)
            ui.text(x + 21, y - 1, amount, ui.fitting(amount, 15, right - x - 24, "medium", 11), c.violet, "medium")
        elif not offer.influence:
            ui.text(x, y - 1, translate("nothing"), 15, c.second)

    def both_ways(self, ui: Ui, card: DealtCard, offer: Offer, box: Box) -> None:
        """Draw the outcomes on success and failure, and the effect on the most affected goal."""
        c, y, entry = ui.colours, box.y, offer.entry
        ui.line(box.x, y, box.right, y)
        y += 8
        does = sentence_of(offer.effects)
        written = ui.lines_within(3 if box.h >= 100 else 2, does, box.w - 26, 14) if does else []
        lines = len(written) + 2 + (entry.later is not None) + (entry.fails is not None)
        size, step = 15 + self.larger, min(25.0 + 2 * self.larger, (box.h - 8) / max(1, lines - 1))
        if written:
            ui.icon("arrow-right", box.x, y + 2, 16, c.gold)
        for line in written:
            ui.text(box.x + 26, y, line, 14, c.gold, most=box.w - 26)
            y += min(step, 20.0)
        outlook = self.outlooks[offer.name] or Outlook(offer.chance)
        lower = translate_term(outlook.note or "")
        good = lower or card.say(entry.works.says)  # the meter changes are shown above
        if good != card.say(entry.title):  # an option of a choice may have no text but its title
            ui.icon("scale" if lower else "check", box.x, y + 2, 16, c.gold if lower else c.good)
            ui.text(box.x + 26, y, good, ui.fitting(good, size, box.w - 26), c.text, most=box.w - 26)
            y += step
        lost = lost_words(self.view, outlook.prospect) if outlook.prospect is not None else ""
        if entry.fails is not None or lost:
            ill = lost or card.say(entry.fails.says if entry.fails is not None else "")
            ill = ill if lost else " ".join(filter(None, (ill, sentence_of(offer.effects_on_failure))))
            ui.icon("ban" if lost else "x", box.x, y + 2, 16, c.danger)
            ui.text(box.x + 26, y, ill, ui.fitting(ill, size, box.w - 26), c.text, most=box.w - 26)
            y += step
        if entry.later is not None:
            later = card.say(offer.entry.later)
            ui.icon("calendar", box.x, y + 2, 16, c.second)
            ui.text(box.x + 26, y, later, ui.fitting(later, size, box.w - 26), c.text, most=box.w - 26)
            y += step
        is_open = self.is_shown and not offer.refusal and card.settled is None
        if words := is_open and answer_words(self.view, self.seen.situation, card.name, offer.name):
            row = Box(box.x, y, box.w, 20)
            ui.hit("event.goal", row, focusable=False)
            explain(ui, "event.goal", row, partial(Tip, translate("Your goals"), note=describe_foresight()))
            ui.icon("target", box.x, y + 2, 16, c.gold)
            ui.text(box.x + 26, y, words, ui.fitting(words, size, box.w - 26, "medium"), c.gold, "medium", most=box.w - 26)

    def foot(self, ui: Ui, card: DealtCard, box: Box) -> None:
        """Draw the result of not answering, and the confirm button."""
        c, offer = ui.colours, card.offers[min(self.chosen, len(card.offers) - 1)]
        moved = sentence_of((*card.left_effects, describe_cost_if_left(card, self.view.game.names.language)))
        left = " ".join(filter(None, (card.say(card.entry.leave.says), moved)))
        words = translate("If you do not answer: {what}", what=left)
        size = next((size for size in (14, 13, 12) if len(ui.lines_of(words, box.w - 320, size)) <= 2), 11)
        lines = ui.lines_of(words, box.w - 320, size)[:3]
        y = box.y + 22 - 10 * len(lines)
        ui.icon("user-round", box.x, y + 2, 16, c.third)
        for place, line in enumerate(lines):
            ui.text(box.x + 24, y + (20 if len(lines) < 3 else 15) * place, line, size, c.third, most=box.w - 316)
        verb = card.say(offer.entry.button) if offer.entry.button is not None else translate("Confirm")
        spot = Box(box.right - 276, box.y, 276, 46)
        why = translate_term(offer.refusal) if self.chosen != NONE else translate("choose an answer first")
        if self.chosen == NONE:
            verb = translate("Your answer")
        if button(ui, "event.give", spot, verb, "signature", primary=True, default=True, reason=why, size=16):
            self.give(ui, card)

    def give(self, ui: Ui, card: DealtCard) -> None:
        """Give the chosen answer."""
        if self.view.answer_card(card.name, card.offers[self.chosen].name):
            self.card = ""


def picture_box(card: DealtCard, box: Box) -> Box:
    """Return the area of the picture on a card of this size."""
    large = 214 + (WIDER if len(card.offers) <= FEW and box.h >= ROOM else 0)
    return Box(box.x + 1, box.y + 1, box.w - 2, large if box.h >= LOW else 150 if box.h > 680 else 84 if box.h < TINY else 110)


def aside_of(card: DealtCard, offer: Offer) -> str:
    """Return what an unselected answer says below its effects: what comes later, or the author's text for a choice's option."""
    entry = offer.entry
    if entry.later is not None:
        return card.say(entry.later)
    return card.say(entry.works.says) if card.name.startswith(CHOICE) and entry.works.says != entry.title else ""


def sentence_of(phrases: Iterable[str]) -> str:
    """Join the descriptions of effects, and capitalise the first."""
    said = " · ".join(filter(None, phrases))
    return said[:1].upper() + said[1:]


def summary_words(offer: Offer, language: str, with_effects: bool) -> str:
    """Describe an answer in one line: the changes of the meters on success and on failure, then its order and effects."""
    good, ill = describe_outcomes(offer, language)
    changes = translate("{good}; otherwise {ill}", good=good, ill=ill) if good and ill else good
    return sentence_of((changes, *(offer.effects if with_effects else ())))
