"""Baseline players for a `Table`: random, autopilot, judgement and planner. The fifth is `sim.game.turns.search.Search`."""

from random import Random

from sim.game.session import Game
from sim.game.turns.bargains import made_today
from sim.game.turns.questions import CARD, HAND, PASS, PLAN, VOTE, Move, Question
from sim.game.turns.table import Table
from sim.game.view.appeals import calendar_of, is_position
from sim.game.view.calendar import DECISIONS
from sim.game.view.calendar_cards import CalendarCards
from sim.game.view.campaign import Campaign
from sim.game.view.wars import Wars

INFLUENCE, MONEY = 0.8, 1.0
"""What judgement gives for a point of influence and for a month of budget, in points of a meter at 50."""
WORTH_BUYING = 0.1
"""The least expected change in a motion's chance for which judgement makes an offer."""


class RandomPlayer:
    """Picks a category of move at random, then a move of it, so that dozens of offers do not crowd out the vote."""

    def __init__(self, seed: int = 0) -> None:
        """Seed the player's own random numbers."""
        self.dice = Random(seed)

    def __call__(self, table: Table) -> Move:
        """Choose a move."""
        moves = open_question(table).moves
        category = self.dice.choice(sorted({move.category for move in moves}))
        return self.dice.choice([move for move in moves if move.category == category])


def open_question(table: Table) -> Question:
    """Return a table's question. Raises ValueError if the game is over."""
    if table.question is None:
        raise ValueError("the game is over, so there is no move to choose")
    return table.question


def autopilot(table: Table) -> str:
    """Leave everything to ministers and commanders."""
    return PASS


def judgement(table: Table, bargains: bool = True) -> Move:
    """Play by the numbers on the screen, without looking ahead.

    Cards are answered for the meter that is in most trouble. Votes follow the ministers' advice and, with `bargains`, the best
    offer for the same side is made first. Other decisions, and fights, are left to ministers and commanders.

    In a calendar it follows the rule of thumb of computer states, makes no offers before the crisis, and then asks for the troops
    that it has prepared for. In a campaign it takes the best forecast.
    """
    question = open_question(table)
    if Campaign(table.game, question.seat).exists:
        return max(question.answers[:0:-1], key=lambda move: move.facts["outlook"]["score"])  # in a tie, it changes nothing
    calendar = calendar_of(table.game, question.seat)
    stage = calendar.stage if calendar.exists else ""
    if is_calendar_question(table):
        return next(move for move in question.answers if move.id == calendar.advice())
    if question.kind in (HAND, CARD) and (card := (cards := CalendarCards(table.game, question.seat)).waiting()):
        return question.move(cards.advice_on(card)) or question.answers[0]
    if stage == "crisis" and any(move.category == "appeal" for move in question.answers):
        return next((move for move in question.answers if move.option == calendar.announced.measure), question.answers[0])
    if question.kind == VOTE:
        side = advised_side(table)
        offers = best_offers(table, side) if bargains and stage != "open" else []
        return offers[0] if offers else question.move(f"vote:{side}") or question.answers[0]
    if question.kind == PLAN:
        return question.answers[0]
    return max(question.answers, key=lambda move: printed_worth(table.game, question.seat, move))


def planner(table: Table) -> Move:
    """Answer a calendar's visits, calls and summits by simulating the rest of it, and its crisis by the printed forecasts.

    It answers everything else as `judgement` does.
    """
    question = open_question(table)
    if Campaign(table.game, question.seat).exists:
        return judgement(table)
    wars, decision = Wars(table.game, question.seat), table.schedule.decision_of(question.turn)
    is_appeal = decision is not None and decision == wars.appeal()
    if is_appeal or (question.kind == PLAN and wars.is_announced(int(question.turn.subject))):
        return max(question.answers[1:], key=lambda move: move.facts["outlook"]["score"])
    if not is_calendar_question(table):
        return judgement(table)
    values = calendar_of(table.game, question.seat).plan().result()
    return max(question.answers[1:], key=lambda move: values[move.id])


def is_calendar_question(table: Table) -> bool:
    """Return whether the open question is a calendar's visit, call or summit, or the vote on one of its appeals."""
    decision = table.schedule.decision_of(open_question(table).turn)
    return decision is not None and (decision.kind in DECISIONS or is_position(table.game, decision))


def advised_side(table: Table) -> str:
    """Return "yes" or "no": the vote that the seat has promised, or else the one that its ministers lean to."""
    question, game = open_question(table), table.game
    serial = int(question.turn.subject)
    for promise in game.promises_on(serial, question.seat):
        return promise.choice
    own = next(voter for voter in game.motion(serial, question.seat).voters if voter.state == question.seat)
    return "yes" if own.yes >= own.no else "no"


def best_offers(table: Table, side: str) -> list[Move]:
    """Return the offers that are expected to move a vote clearly towards "yes" or "no", best and then cheapest first.

    A state that has had an offer on this motion gets no second one.
    """
    question = open_question(table)
    asked = {whom for _, whom, _ in made_today(table.game, question.seat, int(question.turn.subject))}
    sign = 1.0 if side == "yes" else -1.0
    offers = [move for move in question.moves if move.id.startswith("offer:") and move.id.endswith(f"_for_{side}")]
    offers = [move for move in offers if move.order is not None and move.order.whom not in asked]
    gains = {move: sign * move.facts["gain"] * move.facts["acceptance"] for move in offers}
    worthwhile = (move for move in offers if gains[move] >= WORTH_BUYING)
    return sorted(worthwhile, key=lambda move: (-round(gains[move], 1), move.facts["million"]))


def printed_worth(game: Game, seat: str, move: Move) -> float:
    """Return what an answer to a card gains over leaving the card, by its printed effects and price; 0 for other moves."""
    facts = move.numbers
    if "works" not in facts:
        return 0.0
    threat, home, trust = game.meters(seat)
    weights = {"threat": -((threat / 50) ** 2), "home": ((100 - home) / 50) ** 2, "trust": ((100 - trust) / 50) ** 2}
    chance = facts["chance"]
    gain = sum(
        weight * (chance * facts["works"][name] + (1.0 - chance) * facts["fails"][name] - facts["if_left"][name])
        for name, weight in weights.items()
    )
    return float(gain - INFLUENCE * facts["influence"] - MONEY * facts["money"])
