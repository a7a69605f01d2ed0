"""The numbers of a card's answer and of a motion without their words, for programs that play many games."""

from collections.abc import Callable
from typing import cast

from sim.game.cards import previews
from sim.game.cards.cabinet import Cabinet
from sim.game.diplomacy.motion_view import MotionFork
from sim.game.session import Game
from sim.game.turns.descriptions import appeal_prospect, changes
from sim.game.turns.questions import Facts
from sim.game.turns.votes import DRAWS
from sim.vocab import kinds


def if_left(cabinet: Cabinet, name: str) -> dict[str, float]:
    """Return the changes of the meters if a card in hand is left to ministers."""
    return changes(previews.changes(cabinet, cabinet.ministers_act(name, cabinet.ledger.whom[name])))


def answer(cabinet: Cabinet, name: str, answer: str, left: Callable[[], dict[str, float]]) -> Facts:
    """Return the facts of `descriptions.answer` except `effects`. `left` is `if_left`, which a card's answers share."""
    card, whom = cabinet.cards[name], cabinet.ledger.whom[name]
    entry, (influence, money) = card.answers[answer], cabinet.cost(name, answer, whom)
    chance = cabinet.chance(card, entry, whom)
    if (found := appeal_prospect(cast(Game, cabinet.game), cabinet, entry)) is not None and entry.order is not None:
        chance = found.chance if found.instrument == entry.order.option else 0.0
    outcomes = {way: previews.outcome_act(cabinet, name, answer, way, whom) for way in ("works", "fails")}
    return {
        "card": name, "influence": influence, "money": money, "chance": round(chance, 3), "if_left": left(), "days": entry.days,
        **{way: changes(previews.changes(cabinet, act)) for way, act in outcomes.items()},
    }  # fmt: skip


def motion(game: Game, seat: str, serial: int) -> Facts:
    """Return the main facts of `descriptions.motion`, with a rough chance from fewer samples. Other ballots are sealed."""
    fork, states = MotionFork(game.seen_by(seat), game.setting, serial, game.aims(serial)), (*game.names.states, None)
    row, odds = fork.proposal, fork.odds()
    leanings = {states[voter]: round(float(odds[voter, 0]), 2) for voter in fork.votes()}
    own = leanings.pop(seat, 0.0)
    facts = {
        "matter": kinds.MATTERS[int(row.matter)], "proposer": states[int(row.proposer)], "target": states[int(row.target)],
        "chance": round(fork.chance(draws=DRAWS), 3), "yes": leanings, "ministers_yes": own,
    }  # fmt: skip
    return {"motion": facts, "promised": [{"to": one.to, "vote": one.choice} for one in game.promises_on(serial, seat)]}
