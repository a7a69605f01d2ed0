"""How the fight in a calendar's announced crisis ended, and how that makes the security figure."""

from collections.abc import Sequence
from typing import NamedTuple

from sim.game.battles.battle_summary import Aftermath, aftermath, closed_row, ended_fights, fate_of, fates_of
from sim.game.core.position import chronicle_of
from sim.game.core.standing_orders import given
from sim.game.readings import read_theatre
from sim.game.session import Game
from sim.game.storage.copies import copy_of
from sim.game.view.calendar import Calendar
from sim.narration.crises import forces_in
from sim.narration.theatres import TheatreView
from sim.rules.compiler import call
from sim.rules.fights.setbacks import lose_security, shares_power
from sim.rules.orders.troop_orders import theatre_of
from sim.rules.vocab import calendars
from sim.rules.vocab.theatre import GOVERNMENT_FALLEN


class SecurityLoss(NamedTuple):
    """The points of security that the lost ground, the dead and earlier fights have cost. With what is left, they make 100."""

    ground: float
    dead: float
    earlier: float
    regained: float = 0.0
    """Those for ground that was occupied for a time. `ground` is what stays lost."""


class CrisisAccount(NamedTuple):
    """The last fight of a calendar.

    Attributes:
        after: Its end, or None if it was still going on when the calendar closed.
        fates: Each location's fate (`battle_summary.FATES`).
        terms: What came of the player's offer: "accepted", "refused" or "withdrawn"; "" if none was made.
        has_halted_first: Whether its front line had moved for the last time before any of the council's troops arrived.
    """

    seen: TheatreView
    after: Aftermath | None
    fates: tuple[str, ...]
    terms: str
    loss: SecurityLoss
    has_halted_first: bool = False


def account_of(game: Game, seat: str) -> CrisisAccount | None:
    """Return the account of a game whose calendar has closed, or None if nobody fought in its crisis."""
    calendar = Calendar(game, seat)
    crisis = calendar.crisis() if game.is_calendar_over else 0
    if not crisis:
        return None
    end = next((row for row in reversed(ended_fights(game, 0)) if row["subject"] == crisis), None)
    slot = theatre_of(game.space, crisis) if end is None else closed_row(game.space, end)
    if slot < 0:
        return None
    after, world = aftermath(game, end, seat) if end is not None else None, game.space.world
    state = game.names.state(seat)
    has_fought_before = any(row["subject"] != crisis and state in (row["who"], row["whom"]) for row in ended_fights(game, 0))
    fates, is_shared = fates_of(world, slot), bool(call(shares_power, world, slot))
    if is_shared:
        places = world.theatre_places[slot]
        fates = tuple(fate_of(status, status) for status in places["status"][places["worth"] > 0.0].tolist())
    arrivals = (row for force in forces_in(crisis, chronicle_of(game)) for row in force.arrivals)
    was_helped = any(row["day"] <= world.theatres["moved_on"][slot] for row in arrivals)
    return CrisisAccount(
        read_theatre(game, world, slot, crisis), after, fates,
        _terms(given(game, crisis, seat), after), _loss(game, seat, slot, calendar.outcomes().security, has_fought_before),
        bool(world.theatres["is_front"][slot]) and not was_helped,
    )  # fmt: skip


def lost_places(seen: TheatreView, fates: Sequence[str]) -> list[str]:
    """Return the names of the locations that a fight's holder is left without."""
    return [place.name for place, fate in zip(seen.places, fates, strict=True) if fate in ("lost", "given_up")]


def lost_in_main_fight(game: Game) -> list[str]:
    """Return the `lost_places` of a what-if's fight; none if it goes on or has toppled a government."""
    crisis = int(game.space.world.main_fight["crisis"].max(initial=0))
    end = next((row for row in reversed(ended_fights(game, 0)) if row["subject"] == crisis), None)
    if end is None or end["detail"] == GOVERNMENT_FALLEN:
        return []
    if closed_row(game.space, end) < 0:  # a later fight has reused its row
        game = copy_of(game)
        game.rewind(int(end["day"]) + 1)
    world, slot = game.space.world, closed_row(game.space, end)
    return lost_places(read_theatre(game, world, slot, crisis), fates_of(world, slot)) if slot >= 0 else []


def _terms(commands: list[str], after: Aftermath | None) -> str:
    if "talks" not in commands:
        return ""
    if [command for command in commands if command != "reinforce"][-1] != "talks":
        return "withdrawn"
    return "accepted" if after is not None and after.stopped == "talks" else "refused"


def _loss(game: Game, seat: str, slot: int, security: float, has_fought_before: bool) -> SecurityLoss:
    """Apply the model's rule to full security in a copy of the world, then without the dead, then also without regained ground.

    The last fight takes a share of what earlier ones left, so these count in full, as they were reported at the time.
    """
    world, state, left = game.space.fork().world, game.names.state(seat), []
    world.calendar["stage"] = calendars.IN_CRISIS
    for step in range(3):
        world.outcomes["security"][state] = calendars.FULL
        call(lose_security, world, game.setting, slot)
        left.append(world.outcomes["security"].item(state))
        world.theatres["dead"][slot] = world.theatres["civilians"][slot] = world.theatre_sides["lost"][slot] = 0.0
        if step:
            world.theatres["most_occupied"][slot] = 0.0
    ground, dead, regained = calendars.FULL - left[2], left[1] - left[0], left[2] - left[1]
    if not has_fought_before and left[0] < calendars.FULL:  # the rule's inputs, such as the population, have moved since
        scale = (calendars.FULL - security) / (calendars.FULL - left[0])
        return SecurityLoss(scale * ground, scale * dead, 0.0, scale * regained)
    share = min(1.0, security / left[0]) if left[0] > 0.0 else 1.0
    return SecurityLoss(share * ground, share * dead, (1.0 - share) * calendars.FULL, share * regained)
