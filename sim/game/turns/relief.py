"""The window's one question on what an ally sends to the main war. Programs arrange a contingent by separate moves."""

from collections.abc import Iterator
from functools import partial

from sim.game.briefs.records import Brief
from sim.game.briefs.relief import offer_title, relief_brief
from sim.game.session import Game
from sim.game.turns.positions import answer_by_position
from sim.game.turns.questions import Description, Move
from sim.game.view.relief import Offer, Relief, is_for_main_war
from sim.rules.orders.dispatch import OpenDecision
from sim.rules.orders.edits import Refusal


def has_relief_to_choose(game: Game, decision: OpenDecision) -> bool:
    """Return whether a decision asks for troops for the main war, which neither a ballot has refused nor a card asks for."""
    cabinet = game.cabinets.get(str(decision.state))
    if not is_for_main_war(game, decision) or (cabinet is not None and decision.kind in cabinet.asked_on_cards()):
        return False
    return (answer := answer_by_position(game, decision)) is None or answer.option == "yes"


def relief_moves(game: Game, request: OpenDecision) -> Iterator[Move]:
    """Yield the answers to such a request."""
    relief = Relief(game, request)
    for offer in _offers(relief):
        describe, answer = partial(Description, offer_title(relief, offer), {}), offer.orders[-1]
        yield Move(offer.id, "contingent", partial(_give, game, offer), describe, answer, ends_turn=True, option=answer.option)


def request_brief(game: Game, request: OpenDecision) -> Brief:
    """Return the brief of such a request."""
    relief = Relief(game, request)
    return relief_brief(relief, _offers(relief))


def _offers(relief: Relief) -> list[Offer]:
    """Return the offers. A player who has just chosen to send troops is not asked again whether to."""
    return relief.offers(may_refuse=answer_by_position(relief.game, relief.request) is None)


def _give(game: Game, offer: Offer) -> Refusal | None:
    return next(filter(None, map(game.give, offer.orders)), None)
