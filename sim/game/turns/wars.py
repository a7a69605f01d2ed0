"""When a war that is left to the General Staff asks its government about reserves and terms.

The staff is the model's own rule (`sim.rules.fights.plans`), so such a war needs no orders but the answers. These are ordinary
commands, and the record of orders therefore says what has been asked.
"""

from collections.abc import Iterable

from sim.game.battles.battle import commands_today, days_of_commands, next_turn, suing_enemy
from sim.game.core.standing_orders import is_suing
from sim.game.session import Game
from sim.game.turns.questions import RESERVES, TERMS, Turn
from sim.game.view.wars import Wars
from sim.rules.orders.order import Order
from sim.rules.orders.troop_orders import side_of, theatre_of
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import WEEK

SERIOUS = 0.3
"""The intensity from which a fight asks anything (a judgement). A skirmish is over before an answer could matter."""
PAUSES = (2, 14, 56)
"""The least days before each question on terms, counted from the previous question."""


def due_question(game: Game, fight: Turn, passed: Iterable[int]) -> Turn | None:
    """Return the question that a fight puts to its seat before today's turn, or None.

    Args:
        passed: The days on which a question was closed, possibly without an order.
    """
    serial, world = int(fight.subject), game.space.world
    slot = theatre_of(game.space, serial)
    is_party = side_of(game.space, slot, game.names.state(fight.seat)) >= 0
    if not is_party or world.theatres["level"].item(slot) < SERIOUS or next_turn(game, serial) > game.day:
        return None
    days, seen = sorted({*passed, *days_of_commands(game, serial, fight.seat)}), Wars(game, fight.seat)
    if is_suing(game, serial, fight.seat) and suing_enemy(game, serial, fight.seat):
        return None  # both have agreed
    if not days and len(seen.options(RESERVES, serial)) > 1:
        return fight._replace(kind=RESERVES)
    is_early = len(days) > len(PAUSES) or (bool(days) and game.day < days[-1] + PAUSES[len(days) - 1])
    if not is_early and len(days) > 1 and seen.is_announced(serial):
        has_time = game.day + WEEK <= game.setting.calendar_plan["last_day"].item(0)  # or terms could change little
        is_early = not has_time or (not is_suing(game, serial, fight.seat) and not has_turned(game, serial, days[-1]))
    if (is_early or awaits_vote(game, serial)) and not has_new_offer(game, fight, max(days, default=0)):
        return None
    return fight._replace(kind=TERMS) if len(seen.options(TERMS, serial)) > 1 else None


def has_turned(game: Game, crisis: int, asked_on: int) -> bool:
    """Return whether the prospects may have changed since the morning of `asked_on`.

    They may if allies have sent troops, a council has since voted on them, or the attacker has escalated.
    """
    forces = game.space.world.deployments
    if ((forces["serial"] > 0) & (forces["crisis"] == crisis)).any():
        return True
    force, escalated = kinds.MATTERS[kinds.USE_OF_FORCE], kinds.EVENT_KINDS[kinds.E_ESCALATED]
    has_voted = any(one.day >= asked_on and (one.matter, one.crisis) == (force, crisis) for one in game.rulings)
    return has_voted or any(one.day >= asked_on and (one.kind, one.subject) == (escalated, crisis) for one in game.events)


def has_new_offer(game: Game, fight: Turn, asked_on: int) -> bool:
    """Return whether the enemy has offered terms since the morning of `asked_on`, which is before today."""
    enemy = suing_enemy(game, int(fight.subject), fight.seat)
    return bool(enemy) and asked_on < game.day and asked_on <= max(days_of_commands(game, int(fight.subject), enemy))


def awaits_vote(game: Game, crisis: int) -> bool:
    """Return whether a council has yet to vote on troops for a crisis, or on the ruling that they need."""
    rows = game.space.world.proposals
    is_grave = (rows["matter"] == kinds.USE_OF_FORCE) | (rows["claim"] > 0)
    return bool(((rows["stage"] == kinds.PROPOSAL_OPEN) & (rows["crisis"] == crisis) & is_grave).any())


def awaits_contingents(game: Game, crisis: int) -> bool:
    """Return whether troops have been voted for a crisis, and members have yet to say what they send."""
    forces, decisions = game.space.world.deployments, game.space.world.decisions
    requests = decisions["subject"][(decisions["serial"] > 0) & (decisions["kind"] == kinds.CONTRIBUTE)]
    return not {*forces["serial"][forces["crisis"] == crisis].tolist()}.isdisjoint(requests.tolist())


def renew_offer(game: Game, fight: Turn) -> None:
    """Offer talks for today's turn if the seat's offer of terms stands. An offer lapses after one turn."""
    serial, seat = int(fight.subject), fight.seat
    if next_turn(game, serial) <= game.day and is_suing(game, serial, seat):
        given = (*commands_today(game, serial, seat, "person"), *commands_today(game, serial, seat, "policy"))
        if all(order.option != "talks" for order in given):
            game.give(Order(seat, "command", "talks", serial, by="policy"))
