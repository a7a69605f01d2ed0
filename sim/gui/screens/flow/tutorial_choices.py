"""What the tutorial advises: the answer to a card, the offer for a vote, and the vote itself."""

from sim.game.cards.hand import DealtCard
from sim.game.session import Game
from sim.game.view.bargains import Offer
from sim.game.view.council import Council
from sim.game.view.motions import MotionReading

ADVISED = {
    "half-a-town": "relief", "new-boots": "army", "asked-appeal": "force", "asked-contribute": "send", "asked-consent": "yes",
    "asked-keep": "keep", "asked-deal": "yes",
}  # fmt: skip
"""By card, the answer that is advised. All other cards are left to ministers."""
HELPFUL = ("yes", "troops")
"""What the tutorial agrees to when another state offers a deal. It is what it would advise anyway."""
SAFE, WORTH_AN_OFFER = 0.9, 0.05
"""The chance of passing below which an offer is advised, and the least that it must add."""
NEIGHBOUR = "COS"
"""The state that is promised troops, because it will ask for them before the tutorial ends. Others are paid."""


def advised_answer(game: Game, card: DealtCard) -> int | None:
    """Return the index of the advised answer among a card's offers, or None if it is answered or left to ministers."""
    wanted = ADVISED.get(card.name) if card.settled is None else None
    if wanted is not None and card.name == "asked-deal":
        asked = [game.deal(one.subject).get for one in game.waiting() if one.kind == "deal"]
        wanted = wanted if all(term in HELPFUL for term in asked) else "no"
    return next((place for place, offer in enumerate(card.offers) if offer.name == wanted and not offer.refusal), None)


def needs_offer(motion: MotionReading, state: str) -> bool:
    """Return whether a motion helps a state and is in doubt."""
    return motion.target == state and motion.chance < SAFE


def advised_offer(council: Council, serial: int, offers: list[Offer]) -> Offer | None:
    """Return the next of the seat's offers for a vote on a motion, or None if none is useful.

    Each member gets one offer, since repeating a refused one changes nothing.
    """
    approached = {deal.taker for deal in council.deals() if deal.proposer == council.seat and deal.subject == serial}
    useful = [one for one in offers if one.refusal is None and one.whom not in approached and one.gain >= WORTH_AN_OFFER]
    fitting = [offer for offer in useful if offer.give == ("troops" if offer.whom == NEIGHBOUR else "money")]
    return min(fitting, key=lambda offer: offer.whom != NEIGHBOUR, default=None)


def advised_vote(game: Game, serial: int, state: str) -> str:
    """Return the vote that `state` has promised on a motion, or else "yes"."""
    return next((promise.choice for promise in game.promises_on(serial, state)), "yes")
