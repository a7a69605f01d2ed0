"""A player's one position on an appeal: the ballot that it cast in person also answers the votes and the request that follow."""

from sim.game.diplomacy.available_orders import answer_order
from sim.game.session import Game
from sim.game.turns.questions import VOTE
from sim.game.view.fights import Fights
from sim.game.view.relief import is_for_main_war
from sim.rules.orders.dispatch import OpenDecision
from sim.rules.orders.order import Order
from sim.rules.orders.prices import open_motion_index
from sim.rules.vocab import kinds

LASTS = 14
"""Days for which a position holds. A later vote in the same crisis has new facts, and is put again."""


def position_in(game: Game, seat: str, crisis: int, organisation: int) -> str:
    """Return a player's recent ballot on troops for a crisis, or on their claim; "" if it has cast none in person."""
    state = game.names.state(seat)
    for vote in reversed(game.branch.rulings[: game.seen_rulings]):
        row, own = vote.ruling, vote.votes[state]
        if row.day < game.day - LASTS:
            break
        is_same = (row.crisis, row.organisation) == (crisis, organisation) and (row.claim or row.instrument in kinds.TROOPS)
        if is_same and own["chosen_by"] == kinds.BY_PERSON:
            return kinds.CHOICES[own["choice"]]
    return ""


def _breaks_promise(game: Game, decision: OpenDecision, option: str) -> bool:
    if decision.kind == VOTE:
        return any(promise.choice != option for promise in game.promises_on(decision.subject, str(decision.state)))
    return option == "no" and Fights(game, str(decision.state)).has_promised_troops(decision.subject)


def answer_by_position(game: Game, decision: OpenDecision) -> Order | None:
    """Return the answer to a decision that follows from the player's position, unless it is refused or breaks a promise."""
    world, crisis = game.space.world, 0
    if decision.kind == VOTE and (slot := open_motion_index(game.space, decision.subject)) >= 0:
        motion = world.proposals[slot]
        crisis = int(motion["crisis"]) if motion["instrument"] in kinds.TROOPS and not motion["business"] else 0
    elif decision.kind == "contribute":
        crisis = int(world.deployments["crisis"][world.deployments["serial"] == decision.subject].max(initial=0))
    if crisis <= 0:
        return None
    option = position_in(game, str(decision.state), crisis, game.names.organisation(str(decision.organisation)))
    if option and decision.kind == "contribute":
        option = "no" if option != "yes" and "no" in decision.options else "yes"
    if option and _breaks_promise(game, decision, option):
        return None
    order = answer_order(decision, option) if option in decision.options else None
    return order if order is not None and game.try_order(order) is None else None


def has_relief_to_choose(game: Game, decision: OpenDecision) -> bool:
    """Return whether a decision asks for troops for the main war, which neither a ballot has refused nor a card asks for."""
    cabinet = game.cabinets.get(str(decision.state))
    if not is_for_main_war(game, decision) or (cabinet is not None and decision.kind in cabinet.asked_on_cards()):
        return False
    return (answer := answer_by_position(game, decision)) is None or answer.option == "yes"
