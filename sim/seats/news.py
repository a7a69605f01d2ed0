"""What has happened since a seat's last question: public events, its own results, deals and goals."""

from collections.abc import Iterator
from datetime import date
from typing import Any

from pydantic import BaseModel, NonNegativeInt

from sim.game.cards.ledger import CardResult
from sim.game.session import Game
from sim.game.view.bargains import Deal
from sim.game.view.cards import past_card_text
from sim.game.view.meters import describe_changes
from sim.game.view.situation import Situation, describe_result
from sim.narration.events import COUNTED, ChronicleEvent
from sim.narration.names import describe_clause
from sim.rules.orders.prices import open_motion_index
from sim.rules.vocab import kinds
from sim.rules.vocab.cards import ASKED, LEFT
from sim.utils.language.messages import Message
from sim.utils.language.translation import translate, translate_message, translate_plural

Item = dict[str, Any]
"""A piece of news: its `day`, its `kind` (event, result, deal or goal), its `text`, and for a council's event the `motion`."""
ON_MOTIONS = ("proposal opened", *COUNTED)
ON_OFFERS = ("deal offered", "deal made", "deal refused")
MINISTERS_DID = {
    "yes": Message("Your ministers voted yes."), "no": Message("Your ministers voted no."),
    "abstain": Message("Your ministers abstained."), "absent": Message("Your ministers stayed away."),
}  # fmt: skip
ANSWERED = ("agreed", "closed", "refused")
"""The stages of a deal whose offer has been answered."""
MOST_EVENTS = 40
"""The most public events in one view. Only a table that leaves out kinds of question has longer gaps."""


class Cursor(BaseModel):
    """How far a seat has read."""

    events: NonNegativeInt = 0
    results: NonNegativeInt = 0
    messages: NonNegativeInt = 0
    deals: list[int] = []
    """The numbers of the answered offers."""
    goals: list[str] = []
    """The names of the decided goals."""


def cursor_now(game: Game, seat: str, messages: int) -> Cursor:
    """Return the cursor of a seat that has read everything, including this many messages."""
    return Cursor(
        events=game.seen_events,
        results=len(results_of(game, seat)),
        messages=messages,
        deals=[deal.number for deal in game.deals(seat) if deal.stage in ANSWERED],
        goals=[goal.name for goal in Situation(game, seat).goals() if not goal.is_open],
    )


def results_of(game: Game, seat: str) -> list[CardResult]:
    """Return the results of a seat's cards so far."""
    return game.cabinets[seat].ledger.told if seat in game.cabinets else []


def news(game: Game, seat: str, since: Cursor, numbers: bool) -> list[Item]:
    """Return a seat's news after a cursor, oldest first. Without `numbers`, results do not state their effects."""
    found = [result_item(game, one, numbers) for one in results_of(game, seat)[since.results :] if is_reported(one)]
    found += [deal_item(game, deal) for deal in game.deals(seat) if deal.stage in ANSWERED and deal.number not in since.deals]
    events = list(public_events(game, seat, game.events[since.events :]))
    if len(events) > MOST_EVENTS:
        count, language = len(events) - MOST_EVENTS, game.names.language
        text = translate_plural("({n} earlier event is left out.)", "({n} earlier events are left out.)", count, language)
        events = [{"day": events[0]["day"], "kind": "event", "text": text}, *events[-MOST_EVENTS:]]
    found += events
    for goal in Situation(game, seat).goals():
        if goal.decided is not None and goal.name not in since.goals:
            text = f"{describe_result(game.names, goal)}."
            found.append({"day": goal.decided.isoformat(), "kind": "goal", "text": text})
    return sorted(found, key=lambda item: item["day"])


def is_reported(result: CardResult) -> bool:
    """Return whether a card's result is news. The chronicle reports what follows from decisions of the model."""
    return result.part != LEFT and not result.card.startswith(ASKED)


def result_item(game: Game, result: CardResult, numbers: bool) -> Item:
    """Describe the result of an answer."""
    title, text = (past_card_text(game.names, one, result.whom) for one in (result.title, result.text))
    text = translate('Result of "{title}": {text}', game.names.language, title=title, text=text)
    if numbers and (changes := describe_changes(result.moves, result.season)):
        text += f" ({translate_message(changes, game.names.language)})"
    return {"day": date.fromordinal(result.day).isoformat(), "kind": "result", "text": text}


def deal_item(game: Game, deal: Deal) -> Item:
    """Describe the answer to one of the seat's offers, or to an offer to it. The chronicle only has it on the next day."""
    is_agreed = deal.stage != "refused"
    text = translate("Agreed: {deal}." if is_agreed else "Refused: {deal}.", game.names.language, deal=deal.text.rstrip("."))
    return {"day": deal.opened.isoformat(), "kind": "deal", "text": text, "is_agreed": is_agreed}


def public_events(game: Game, seat: str, events: list[ChronicleEvent]) -> Iterator[Item]:
    """Yield the events that the window's log shows, without the seat's own offers and the rejected appeals of outsiders."""
    for event in events:
        if event.is_quiet or (event.kind in ON_OFFERS and seat in event.states):
            continue
        if event.kind == "appeal inadmissible" and event.who not in (seat, *game.snapshot.members()):
            continue
        item: Item = {"day": event.date.isoformat(), "kind": "event", "text": f"{event.text.rstrip('.')}."}
        if event.kind in ON_MOTIONS and event.subject > 0:
            item["motion"] = event.subject
            if event.kind == ON_MOTIONS[0] and (words := amendment_of(game, event.subject)):
                item["text"] = f"{event.text.rstrip('.')}: {words}."
            text = translate("Motion {number}: {text}", game.names.language, number=event.subject, text=item["text"])
            item["text"] = text + ministers_vote(game, seat, event)
        yield item


def amendment_of(game: Game, serial: int) -> str:
    """Return what a pending motion would change in a charter, which the chronicle does not say; "" for any other motion."""
    index = open_motion_index(game.space, serial)
    if index < 0 or (row := game.space.world.proposals[index]).matter != kinds.AMENDMENT or row.subject < 0:
        return ""
    return describe_clause(int(row.subject), float(row.value), game.names, game.names.language)


def ministers_vote(game: Game, seat: str, event: ChronicleEvent) -> str:
    """Return a sentence on how a seat's ministers voted on the motion that an event decides, or ""."""
    rulings = game.rulings if event.kind != ON_MOTIONS[0] else []
    for vote in (vote for one in rulings if one.serial == event.subject for vote in one.votes):
        if vote.state == seat and vote.chosen_by != kinds.DECIDERS[kinds.BY_PERSON] and vote.choice in MINISTERS_DID:
            return f" {translate(MINISTERS_DID[vote.choice], game.names.language)}"
    return ""
