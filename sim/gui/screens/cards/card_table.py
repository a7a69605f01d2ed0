"""The card table: the month's cards over the map, each with its speaker, stakes, cost and default outcome.

On the first of a month, time stops until the player starts the month. Keys 1 to 3 select a card, Enter opens it and Space starts
the month. A month without cards passes automatically.
"""

from collections.abc import Callable, Iterator
from functools import partial

from sim.game.cards.cabinet import Cabinet
from sim.game.cards.hand import DealtCard, Offer
from sim.game.cards.membership_feedback import WHO_COMES
from sim.game.cards.meters import unit
from sim.game.core.goals import Goal
from sim.game.view.seat import SeatView
from sim.gui.background import start_background_thread
from sim.gui.date_format import month_name
from sim.gui.i18n import text_languages, translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.scenes import picture
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import button
from sim.gui.place_names import towns_in, translate_place
from sim.gui.screens.cards import calendar_box
from sim.gui.screens.cards.card_detail import EventCard
from sim.gui.screens.cards.card_map import CardMap, cards_height
from sim.gui.screens.cards.card_tile import draw_card
from sim.gui.screens.cards.goal_panel import GoalWatch, goals_box
from sim.gui.screens.cards.goal_result import NAME as AIM
from sim.gui.screens.cards.goal_result import fallen_due
from sim.gui.screens.cards.month_summary import month_box, month_height
from sim.gui.screens.cards.news_box import LEAST, latest_news, news_box
from sim.gui.screens.cards.results import Results
from sim.gui.screens.common.card_text import format_meter_changes
from sim.gui.screens.hud.map_layer import MapLayer
from sim.gui.screens.hud.pending_decisions import draw_waits, waiting
from sim.gui.view_state import CALENDAR, View

EDGE, GAP = 34.0, 18.0
"""The margin at the screen's edge, and the gap between cards."""
WIDEST = 336.0
RAISED = 30.0
"""How far the selected card is raised."""
MONTH_HIGH = 410.0
"""Maximum height of the month box."""
NEWS_HIGH = 340.0
RISES = 0.5
"""Duration of the dealing animation in seconds."""
SURE = 30.0
"""Seconds within which a second key press confirms starting a month with nothing answered."""
FAR = ("council", "operations")
"""Panels that move the camera to their subject."""


class CardTable:
    """One government's card table."""

    def __init__(self, view: View, ground: MapLayer, cabinet: Cabinet) -> None:
        self.view, self.cabinet, self.seen = view, cabinet, SeatView(view.game, cabinet.state)
        self.raised = 0
        self.settled = 0
        """How many cards were settled when the selection last moved by itself."""
        self.event = EventCard(view, cabinet)
        self.results = Results(view, ground, cabinet)
        self.map = CardMap(view, ground, cabinet)
        self.watch = GoalWatch(view, cabinet.state)
        self.is_away = False
        """Whether a council or battle has moved the camera."""
        self.was_running: bool | None = None
        """Whether the clock was running when this month's cards appeared; None if none are waiting."""
        self.dealt_at = -RISES
        self.is_dealing = False
        """Whether the cards were dealt in this frame, which leaves no time to `prepare` them."""
        self.asked_at = -SURE
        """When the player was last asked to confirm starting a month with nothing answered."""
        start_background_thread(lambda: view.game.place_names, "places")  # there are many, and the first battle needs them
        self.scenes: list[str] = []
        """The pictures of the hand. They are loaded before a card is opened, because each takes a whole frame."""
        self.uncompiled = cabinet.compile_ahead()
        self.due: list[Goal] = []
        """Goals that have fallen due and are not yet shown."""

    def close(self) -> None:
        """Cancel the forecast of the goals."""
        if self.watch.odds is not None:
            self.watch.odds.ticket.cancel()

    # -- the month ----------------------------------------------------------------------------------------------------
    @property
    def is_open(self) -> bool:
        """Whether the agenda of this month waits."""
        return self.cabinet.is_open

    @property
    def covers(self) -> bool:
        """Whether the cards are visible, that is, waiting and not covered by anything else."""
        view = self.view
        is_waiting = (self.is_open and not self.cabinet.has_calendar) or bool(view.asked_card)
        return is_waiting and not view.panel and view.count is None and not view.hidden

    def hand(self) -> tuple[DealtCard, ...]:
        """The cards on the table."""
        view = self.view
        hand = view.read(("hand", text_languages()), lambda: cards_for_display(view, self.cabinet))
        return tuple(map(self.fill_in_forecast, hand))

    def prepare(self) -> Iterator[bool]:
        """Fill the game's cache with what the table shows. Yields True after each part, which is enough for one frame."""
        self.seen.situation.meter_changes()
        yield True
        for name in self.cabinet.ledger.hand:
            self.cabinet.dealt(name, self.cabinet.ledger.whom[name], forecast=False)
            yield True
        self.watch.start_forecast()
        yield True

    def fill_in_forecast(self, card: DealtCard) -> DealtCard:
        """Return a card with the latest forecast that its text quotes, if one has arrived."""
        text = WHO_COMES in card.words and card.settled is None and self.view.latest(self.seen.cards.help_text(card.name))
        return card._replace(words={**card.words, WHO_COMES: text}) if text else card

    def tend(self, ui: Ui) -> None:
        """On the first of a month, deal the cards. A month without cards starts automatically."""
        view, cabinet, self.is_dealing = self.view, self.cabinet, False
        if view.paused and ui.instant - self.dealt_at > 2 * RISES and not view.app.waits_for_queries:  # the player is reading
            next(self.uncompiled, None)
        self.is_away = self.is_away or view.panel in FAR
        if view.panel == "operations":
            self.results.tell()
        if view.asked_card:
            self.ask()
            return
        if not self.is_open or view.game.is_past or view.game.is_over:
            self.was_running = None
            return
        if cabinet.has_calendar:
            self.tend_calendar(ui)
            return
        if self.was_running is None:
            self.was_running, view.paused = not view.paused, True
            self.due = fallen_due(cabinet)
        if self.due and view.dialog is None and view.count is None and view.handing is None:
            reached = self.due.pop(0)
            view.dialog = (AIM, reached)
            ui.sounds.append("passed" if reached.is_won else "failed")
        elif not view.paused and cabinet.ledger.is_dealt and not self.event.card:  # the player unpaused
            if self.is_sure(ui):
                self.start_month()
                return
        view.paused = True
        if not cabinet.ledger.is_dealt:
            cabinet.deal_cards()
            self.raised, self.dealt_at, self.is_dealing = 0, ui.instant, True
            if cabinet.ledger.hand or view.panel != CALENDAR:  # time passes on the calendar, until there is a card to read
                view.leave()
            if cabinet.ledger.hand:
                ui.sounds.append("decision")
        if len(cabinet.ledger.settled) != self.settled:  # move on to a card that still needs an answer
            self.settled = len(cabinet.ledger.settled)
            unsettled = (index for index, card in enumerate(cabinet.ledger.hand) if card not in cabinet.ledger.settled)
            self.raised = next(unsettled, self.raised)
        if not cabinet.ledger.hand:
            running = self.was_running
            self.start_month()
            view.paused = not running

    def tend_calendar(self, ui: Ui) -> None:
        """Send a month's cards to the calendar's screen whenever time should go on, and start the month once none is left."""
        view, is_new = self.view, not self.cabinet.card_log.is_dealt
        self.cabinet.deal_cards()
        if not self.seen.calendar_cards.waiting():
            is_paused = view.paused
            self.start_month()
            view.paused = is_paused
        elif is_new or not view.paused:
            ui.sounds.append("telephone")
            view.stop_at_calendar()

    def ask(self) -> None:
        """Keep the game paused until the pending decision's card is answered or left to the ministers."""
        view = self.view
        card = next((one for one in self.hand() if one.name == view.asked_card), None)
        if card is not None and card.entry.is_by_itself and card.settled is None and self.is_put_back(card):
            self.cabinet.leave(card.name)  # nothing else would settle it
        if card is None or card.settled is not None or self.is_put_back(card):
            is_left = card is not None and card.settled is None
            view.asked_card, self.event.was_open = "", ""
            view.paused = self.is_open or is_left  # after closing a card, the player may want to look around
            who = None if self.is_open else view.asked_first()  # another decision may be due on the same day
            if who is not None:
                view.paused = True
                if who == view.seat:
                    view.open_next_decision()
                else:
                    view.handing = who
        elif not self.event.card:
            view.paused = True
            view.leave()
            self.event.open(card)

    def is_put_back(self, card: DealtCard) -> bool:
        """Return whether a decision's card was closed without an answer."""
        return self.event.was_open == card.name and not self.event.card

    def is_sure(self, ui: Ui) -> bool:
        """Return whether a key press may start the month. With nothing answered, it takes a second press."""
        could = any(not offer.refusal for card in self.hand() for offer in card.offers)
        if self.cabinet.ledger.settled or not could or ui.instant - self.asked_at < SURE:
            return True
        self.asked_at = ui.instant
        month = month_name(self.view.game.today)
        self.view.tell(translate("You have not answered anything. Press again to start {month} anyway.", month=month), "refusal")
        return False

    def is_asked(self, ui: Ui) -> bool:
        """Return whether the player was just asked to confirm starting a month with nothing answered."""
        return not self.cabinet.ledger.settled and ui.instant - self.asked_at < SURE

    def start_month(self) -> None:
        """Leave the rest to ministers, and let time pass."""
        before = self.cabinet.ledger.levels
        self.cabinet.close()
        after = self.cabinet.ledger.levels
        cost = format_meter_changes((after.threat - before.threat, after.home - before.home, after.trust - before.trust))
        if cost:
            self.view.tell(translate("Left to your ministers: {cost}", cost=cost))
        self.event.card, self.asked_at = "", -SURE  # a confirmation holds for one month only
        self.view.paused, self.was_running = False, None
        game = self.view.game
        self.view.handing = next((state for state, cabinet in game.cabinets.items() if cabinet.is_open), None)

    # -- keys ---------------------------------------------------------------------------------------------------------
    def keys(self, ui: Ui) -> None:
        """Handle the keys that select a card or start the month."""
        if not self.covers or self.view.dialog is not None:
            return
        if self.event.card:
            self.event.keys(ui)
            if self.view.asked_card and ui.action("pause"):
                self.view.tell(translate("This needs your answer. {key} leaves it to your ministers.", key=ui.hint("menu")))
            return
        for place in range(9):  # while cards are shown, number keys do not set the speed
            if ui.take(str(place + 1)) and place < len(self.hand()):
                self.raised = place
        if ui.action("pause") and self.cabinet.ledger.is_dealt and not self.view.game.is_past and self.is_sure(ui):
            self.start_month()

    # -- a frame ------------------------------------------------------------------------------------------------------
    def draw(self, ui: Ui, area: Box) -> None:
        """Draw the cards and boxes over the map, or the incoming results while the month passes."""
        if self.is_away:
            self.is_away, self.map.shown_for = False, None
        event, view = self.event, self.view
        shows_hand = self.covers and self.is_open
        is_preparing = self.is_dealing or (shows_hand and not event.card and next(view.read("prepare", self.prepare), False))
        ui.layers.is_coming |= is_preparing
        if not is_preparing:
            self.watch.start_forecast()
        known = tuple(self.watch.chances().values()), [*event.outlooks.values()], "event" in ui.layers.blocks
        state = (view.stamp(), self.raised, event.card, event.chosen, known, self.covers, self.asked_at, self.is_dealing)

        def stay(ui: Ui, id: str, box: Box, draw: Callable[[], None]) -> None:
            is_new = id not in ui.layers.blocks  # new boxes and cards appear one per frame
            ui.layers.retain(id, box, state, draw, view.tick(), view.settles or is_new)

        above = area.h - 14 - (cards_height(area) + 36 + RAISED + 10 if shows_hand else 64)
        wide = min(452.0, area.w * 0.3)
        left = Box(EDGE, area.y + 14, wide, min(MONTH_HIGH, above, month_height(self, ui, wide)))
        right = Box(area.right - EDGE - min(372.0, area.w * 0.26), area.y + 14, min(372.0, area.w * 0.26), above)
        if self.covers and self.event.card:
            card = next((one for one in self.hand() if one.name == self.event.card), None)
            if card is not None:
                self.map.look_at(ui, area, [card], Box(area.x + 60, area.y + area.h * 0.3, area.w * 0.34, area.h * 0.5))
                key = (self.map.ground.map.camera, card.name)
                left_part = Box(area.x, area.y, area.w * 0.43, area.h)
                ui.layers.retain("table.threads", left_part, key, lambda: self.map.sign(ui, area, card))
                self.map.keep_clear(ui, area, card, (Box(left_part.right, area.y, area.right - left_part.right, area.h),))
                self.event.draw(ui, stay, card, area)
                return
            self.event.card = ""
        hand = self.hand() if shows_hand and not is_preparing else ()  # read before this frame's input can change it
        deals = bool(hand)
        scenes = [event.scene_of(card) for card in hand]
        if scenes and scenes != self.scenes:
            self.scenes = scenes
            start_background_thread(lambda: [*map(picture, scenes)], "scenes")
        boxes = self.places(ui, area) if deals else []
        has_calendar = self.seen.calendar.exists
        aims = right._replace(h=calendar_box.HEIGHT) if has_calendar else self.watch.place(ui, right)
        strip = Box(left.right + 24, area.y + 14, aims.x - left.right - 48, 2 * 50.0)
        if not view.guided and not view.fight_waits and waiting(view):
            stay(ui, "table.waits", strip, lambda: draw_waits(ui, view, strip))
        own = Box(aims.x, aims.bottom + 10, aims.w, 40)
        is_clear = not deals or own.bottom < boxes[0].y - RAISED or boxes[-1].right + RAISED < own.x
        acts = is_clear and not (view.guided or is_preparing)
        if deals:  # draw the lines first, so that none crosses the text of a box
            top = area.bottom - cards_height(area) - 36 - RAISED
            cards = Box(boxes[0].x, top, boxes[-1].right - boxes[0].x, area.bottom - top)
            self.map.tie(
                ui, area, hand, boxes, (cards, left, aims._replace(h=own.bottom - aims.y) if acts else aims), self.raised
            )
        stay(ui, "table.month", left, lambda: month_box(self, ui, left))
        draw_aims = partial(calendar_box.calendar_box, ui, view) if has_calendar else partial(goals_box, self.watch, ui)
        stay(ui, "table.aims", aims, lambda: draw_aims(aims))
        if acts:
            stay(ui, "table.own", own, lambda: self.own_moves(ui, own))
        if deals:
            for place, (dealt, box) in enumerate(zip(hand, boxes, strict=True)):
                stay(ui, f"table.card.{place}", box, partial(draw_card, ui, self, dealt, box, place))
        elif not self.is_open:
            self.map.look_home(ui, area)
            below = Box(left.x, left.bottom + 10, left.w, min(NEWS_HIGH, area.bottom - left.bottom - 30))
            if not view.guided and below.h >= LEAST and (news := latest_news(view)):
                stay(ui, "table.news", below, lambda: news_box(ui, news, below))
            self.results.draw(ui, area)

    def own_moves(self, ui: Ui, box: Box) -> None:
        """Draw the buttons for actions that no card offers, such as motions, deals and aid, to make them easy to find."""
        left, box = box.columns(2, 8)
        words, note = translate("Diplomacy"), translate("Table a motion, bargain over membership, and see your promises.")
        tell = partial(Tip, words, ui.hint("diplomacy"), note=note)
        if button(ui, "table.diplomacy", left, words, "handshake", tell=tell, size=15):
            self.view.wish = "diplomacy"
        words, note = translate("Orders"), translate("Aid, mediation and membership, each with its cost.")
        tell = partial(Tip, words, ui.hint("actions"), note=note)
        if button(ui, "table.actions", box, words, "scroll-text", tell=tell, size=15):
            self.view.wish = "actions"

    # -- the cards ----------------------------------------------------------------------------------------------------
    def places(self, ui: Ui, area: Box) -> list[Box]:
        """Return the boxes of the cards, side by side at the bottom."""
        hand = self.hand()
        wide = min(WIDEST, (area.w - 2 * EDGE - GAP * (len(hand) - 1)) / len(hand), (area.w - 2 * EDGE - GAP * 4) / 4.4)
        high = cards_height(area)
        x = area.x + (area.w - wide * len(hand) - GAP * (len(hand) - 1)) / 2
        boxes = []
        gone = 1.0 if ui.theme.reduced_motion else min(1.0, (ui.instant - self.dealt_at) / RISES)
        below = round(high * 0.5 * (1.0 - gone) ** 3)
        for place in range(len(hand)):
            up = (RAISED if place == self.raised else 0.0) - below * (1 + 0.4 * place)
            boxes.append(Box(x + place * (wide + GAP), area.bottom - high - 36 - up, wide, high))
        return boxes


def cards_for_display(view: View, cabinet: Cabinet) -> tuple[DealtCard, ...]:
    """Return the current hand with translated place names and with the answers shuffled reproducibly.

    Authors put the free answer first and the bold one last, so players would otherwise learn to choose by position.
    """
    towns, seed = towns_in(view.game.scenario), view.game.setup.seed

    def mixed_up(card: DealtCard) -> tuple[Offer, ...]:
        if view.guided or cabinet.is_asked(card.name):
            return card.offers
        return tuple(sorted(card.offers, key=lambda offer: unit(seed, "order", card.name, offer.name)))

    return tuple(
        card._replace(
            spot=card.spot._replace(name=towns.get(card.spot.name) or translate_place(card.spot.name)), offers=mixed_up(card)
        )
        for card in SeatView(view.game, cabinet.state).cards.hand(forecast=False)
    )
