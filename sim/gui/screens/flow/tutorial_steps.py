"""The tutorial's lessons, each shown when relevant together with the control to use.

There is no separate script: the `first-quarter` bookmark provides the situations, and the highlighted control is always a valid
action. Following every prompt reaches all three goals.
"""

from collections.abc import Callable
from typing import NamedTuple

from sim.game.cards.hand import DealtCard
from sim.game.view.bargains import Offer
from sim.game.view.motions import MotionReading
from sim.gui.i18n import translate
from sim.gui.screens.battle.result import NAME as AFTERMATH
from sim.gui.screens.battle.screen import PANEL as FIGHT
from sim.gui.screens.cards.card_table import CardTable
from sim.gui.screens.cards.goal_result import NAME as AIM
from sim.gui.screens.common.battle_text import ORDER_TITLES, ORDERS
from sim.gui.screens.flow.protocols import TutorialHost
from sim.gui.screens.flow.tutorial_choices import advised_answer, advised_offer, advised_vote, needs_offer
from sim.gui.screens.voting.council_members import expanded_member
from sim.gui.screens.voting.council_offers import shown_rows, side_of, talks_with
from sim.gui.screens.voting.own_vote import own_ballot
from sim.vocab.theatre import PACKED

SCENARIO, BOOKMARK, STATE = "tutorial", "first-quarter", "VAL"
SEED = 18
"""With this seed the advice wins every goal, and the ministers alone do not. `tests/bench/bench_tutorial.py` lists such seeds."""

TAUGHT_FIGHT, NIGHTS = "valley-bands", 2
"""The event whose battle is taught, and the number of turns that the player leads before delegating."""


class Lesson(NamedTuple):
    """A piece of advice: its title and its lesson."""

    title: Callable[[], str]
    text: Callable[[], str]


PIECES: dict[str, Lesson] = {
    "answer": Lesson(
        lambda: translate("A card is a decision"),
        lambda: translate(
            "Each answer shows its price and what it changes in the world. Your score depends on your three goals. Threat, Home "
            "and Trust, at the top, show how safe you are."
        ),
    ),
    "month": Lesson(
        lambda: translate("Start the month"),
        lambda: translate("Results arrive as time passes. The game pauses when your answer is needed."),
    ),
    "council": Lesson(
        lambda: translate("The council votes"),
        lambda: translate(
            "You see how each member leans, and why. The chance that the motion passes is at the bottom. Allies remember who "
            "voted for them."
        ),
    ),
    "call": Lesson(
        lambda: translate("You may call for help"),
        lambda: translate("Your allies vote on an appeal within days. Troops need consensus, so a single nay blocks them."),
    ),
    "fight": Lesson(
        lambda: translate("Hold on until the vote"),
        lambda: translate(
            "The red arrow shows the enemy's reported target, and reports can be wrong. Each order previews its effect, and the "
            "possible outcomes are at the right."
        ),
    ),
    "deal": Lesson(
        lambda: translate("Votes have a price"),
        lambda: translate(
            "Your motion is in doubt, so make a deal. You can pay a member now, or promise something for later. Each offer shows "
            "the chance that it is accepted. A promised vote is likelier, not certain."
        ),
    ),
    "promise": Lesson(
        lambda: translate("Others bargain too"),
        lambda: translate("If you accept an offer, you have given your word. You can break it, but every member will resent it."),
    ),
    "contingent": Lesson(
        lambda: translate("Your turn to send troops"),
        lambda: translate(
            "A vote sends nobody: each member decides for itself. Choose your unit, its size and what it may do. The forecast "
            "shows what your troops would change."
        ),
    ),
}  # fmt: skip
FORMER_PIECES = {"two": "answer", "word": "promise", "refusal": "contingent"}
"""Lessons of released versions, and the lessons that replace them."""
TEACHES = {"asked-appeal": "call", "asked-deal": "promise", "asked-keep": "promise"}
"""Cards that have a lesson of their own."""


class Advice(NamedTuple):
    """The current instruction: its piece of advice, its text and the control to use."""

    piece: str
    words: str
    control: str
    teaches: bool = True
    """Whether to show the lesson too, or only the instruction."""


def advice(screen: TutorialHost) -> Advice | None:
    """Return the advice for this moment, or None while time passes and where nothing is to be done."""
    view, table = screen.view, screen.table
    if view.count is not None:
        return aside(screen, translate("The ballots are cast, one by one."), "count.on")
    if view.dialog is not None:
        return in_dialog(screen)
    if table is None or view.game.is_over or view.game.is_past:
        return None
    if view.panel == "council" and view.shown in view.motions():
        return in_council(screen)
    if view.panel == FIGHT:
        return in_fight(screen)
    if view.panel:
        return aside(screen, translate("Close this and continue."), "panel.close")
    if table.covers:
        return on_table(screen, table)
    if view.paused:
        return aside(screen, translate("Let time run."), "top.pause")
    if view.fight_waits and screen.operations.is_put_aside:
        return Advice("fight", translate("Return to the fight."), "operations.back.to", False)
    return None


def aside(screen: TutorialHost, words: str, control: str) -> Advice:
    """Return an instruction that teaches nothing new, under the title of the latest lesson."""
    known = screen.tutorial.known if screen.tutorial is not None else []
    return Advice(known[-1] if known else "answer", words, control, False)


def in_dialog(screen: TutorialHost) -> Advice | None:
    """Return the advice for a dialog that the game has opened. Those that the player opens, such as the menu, have none."""
    name, about = screen.view.dialog
    if name == AFTERMATH:
        return aside(screen, translate("It is over. Read the aftermath, then continue."), f"{name}.on")
    if name == AIM:
        return aside(screen, translate("One of your goals is decided. Continue."), f"{name}.on")
    if name == "breach":
        return aside(screen, translate("Vote as you promised."), "breach.keep")
    if name != "decision":
        return None
    if any(one.serial == about and one.kind == "contribute" for one in screen.view.waiting()):
        return Advice("contingent", translate("Send your troops."), "decision.yes")
    return aside(screen, translate("Leave this to your ministers."), "decision.later")


def on_table(screen: TutorialHost, table: CardTable) -> Advice | None:
    """Return the next step at the card table: open a card, answer it, and start the month."""
    hand, game = table.hand(), screen.view.game
    for card in hand:
        if card.name == table.event.card:
            return on_card(screen, table, card)
    for place, card in enumerate(hand if table.is_open else ()):
        if advised_answer(game, card) is not None:
            return Advice("answer", translate("Open the marked card."), f"table.open.{place}")
    if not table.is_open or not table.cabinet.ledger.is_dealt:
        return None
    return Advice("month", translate("Start the month."), "table.start")


def on_card(screen: TutorialHost, table: CardTable, card: DealtCard) -> Advice:
    """Return the advice for an open card: select the answer, then confirm it."""
    place = advised_answer(screen.view.game, card)
    if place is None:
        words = translate("Leave this to your ministers.") if card.settled is None else translate("Close this and continue.")
        return aside(screen, words, "event.back")
    words, control = translate("Give this answer."), "event.give"
    if table.event.chosen != place:
        words, control = translate("Choose “{answer}”.", answer=card.say(card.offers[place].entry.title)), f"event.answer.{place}"
    if table.cabinet.is_asked(card.name) and card.name not in TEACHES:
        return aside(screen, words, control)
    return Advice(TEACHES.get(card.name, "answer"), words, control)


def in_fight(screen: TutorialHost) -> Advice | None:
    """Return the next step of the General Staff's best order, or advise delegating after a few turns."""
    front = screen.operations.front
    if front is None or front.weighing.best is None:
        return None
    if front.theatre.turn >= NIGHTS:
        return Advice("fight", translate("You know the basics. Your General Staff can do the rest."), "operations.staff", False)
    order = front.weighing.best[0]
    planned = {(unit.row, unit.task, unit.place) for unit in front.drafted_units()}
    if order is None or front.orders or (front.unit_of(order), order.option, int(order.value) % PACKED) in planned:
        return Advice("fight", translate("Start the night."), "operations.begin")
    unit = front.unit_of(order)
    if unit >= 0 and unit != front.unit:
        return Advice("fight", translate("Choose the marked unit."), f"operations.unit.{unit}")
    for kind in ORDERS:
        for place, offer in enumerate(front.offers(kind)):
            if offer.order == order and not offer.refusal:
                if front.chosen == kind:
                    return Advice("fight", translate("Choose “{what}”.", what=offer.title), f"operations.option.{place}")
                return Advice(
                    "fight", translate("Press “{order}”.", order=translate(ORDER_TITLES[kind])), f"operations.order.{kind}"
                )
    return Advice("fight", translate("Start the night."), "operations.begin")


def in_council(screen: TutorialHost) -> Advice | None:
    """Return the next step in the council: make a deal if the player's appeal is in doubt, vote, then call the count."""
    view = screen.view
    motion = view.motion(view.shown)
    offers = view.latest(view.seen.council.offers(motion.serial)) if needs_offer(motion, STATE) else []
    if view.awaited(motion.serial) or offers is None:
        return None
    offer = advised_offer(view.seen.council, motion.serial, offers)
    if offer is not None and (step := toward_offer(screen, motion, offer)) is not None:
        return step
    if offer is not None and view.background.is_busy and not talks_with(screen.app.ui, view, motion, offer.whom).rows:
        return None  # the offers are not listed yet
    words, control = translate("Proceed to the count."), "council.call"
    if motion.has_vote(view.seat) and own_ballot(view, motion) is None and motion.refusal is None:
        words, control = translate("Cast your own vote."), f"council.vote.{advised_vote(view.game, motion.serial, STATE)}"
    if screen.tutorial is not None and "council" in screen.tutorial.known[:-1]:
        return aside(screen, words, control)
    return Advice("council", words, control)


def toward_offer(screen: TutorialHost, motion: MotionReading, offer: Offer) -> Advice | None:
    """Return the next step towards making an offer, or None if the council screen has it disabled."""
    view, ui, name = screen.view, screen.app.ui, screen.view.state_name(offer.whom)
    if expanded_member(ui, view, motion) != offer.whom:
        return Advice("deal", translate("Select {state}.", state=name), f"council.member.{offer.whom}")
    if side_of(ui, view, motion) != "yes":
        return Advice("deal", translate("Win {state} over.", state=name), "council.side.yes")
    talks = talks_with(ui, view, motion, offer.whom)
    row = next((row for row in talks.rows if row.order.option == offer.order.option), None)
    if row is None or row.reason:
        return None
    if row not in shown_rows(ui, talks):
        return Advice("deal", translate("Show all offers."), "council.side.all")
    return Advice("deal", translate("Make an offer to {state}: “{what}”.", state=name, what=row.label), row.id)
