"""The moments of a fight at which its government is asked for a decision."""

from collections.abc import Iterable
from datetime import timedelta
from typing import Any, Literal, NamedTuple

from sim.game.battles.battle import days_of_commands, pending_commands
from sim.game.battles.calls import call_of, is_declined_enough
from sim.game.battles.fight_day import FightDay, read_fight
from sim.game.core.standing_orders import given
from sim.game.session import Game
from sim.rules.compiler import call
from sim.rules.orders.troop_orders import commands_of, side_of, theatre_of
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.calendar import WEEK
from sim.rules.world.crises.appeals import is_before_council
from sim.rules.world.layout import World

Kind = Literal[
    "opening", "orders", "price", "appeal", "terms", "rejected", "answer", "fell", "besieged", "lull", "goes_on", "wave"
]
OF_THE_STAFF = ("opening", "orders")
"""The kinds at which the General Staff asks where to stand. At all others, a government asks what to pay."""
OFFERS = (kinds.E_CEASEFIRE_OFFERED, kinds.E_PEACE_SOUGHT)
MOST, MOST_AS_ALLY, PAUSE = 5, 2, 3
"""The decisions of a party and of an ally in one fight, besides offers, and the least days between two."""
LONG_QUIET = 8 * WEEK
"""The least days without a question after which a party reviews its war on a front, however often it has decided before."""


class TurningPoint(NamedTuple):
    """What has happened, and the index of the place that it concerns, or -1. `orders` is the player's own wish to be asked."""

    kind: Kind
    place: int = -1
    is_repeated: bool = False
    """Whether it only repeats a call that the seat keeps declining, so that ministers answer it."""


def is_offered_terms(game: Game, serial: int, side: int) -> bool:
    """Return whether the enemy of a side offers to stop the fighting."""
    world, slot = game.space.world, theatre_of(game.space, serial)
    has_stood_down = world.theatres["has_ceasefire"][slot] if side == words.HOLDER else _seeks_peace(world, slot)
    is_sent = world.theatre_sides["state"][slot, 1 - side] in pending_commands(game.space, serial, words.TALKS)["state"]
    return bool(has_stood_down or is_sent or world.theatres["offer"][slot] >> 1 - side & 1)


def _seeks_peace(world: World, slot: int) -> bool:
    return bool(world.theatre_sides["course"][slot, words.HOLDER] == words.OFFERS)


def turning_point(game: Game, seat: str, serial: int, since: int, lost: frozenset[int], decided: int) -> TurningPoint | None:
    """Return the gravest news of a fight that calls for a decision today, or None.

    Args:
        since: The day on which the seat's plan was last reviewed, or 0.
        lost: The places that the challenger held then.
        decided: The decisions that the seat has made in this fight.
    """
    slot, state = theatre_of(game.space, serial), game.names.state(seat)
    fight, side = read_fight(game.space.world, game.setting, slot, serial), side_of(game.space, slot, state)
    own = [one.row for one in fight.forces if one.row in commands_of(game.space, slot, state) and one.owner == state]
    if (decision := call_of(game, seat, serial)) is not None and not _is_lesson(game):
        is_repeated = is_declined_enough(game, decision) and not _is_offer_new(game, seat, serial, since)
        place = _most_valuable(fight, fight.lost - lost)
        return TurningPoint("price" if decision.kind == "price" else "appeal", place, is_repeated)
    if side >= 0 and is_offered_terms(game, serial, side) and _is_offer_new(game, seat, serial, since):
        return TurningPoint("terms")
    if side < 0 and (not own or _has_just_chosen(game, seat, serial)):
        return None
    if since == 0 and side >= 0:
        return TurningPoint("opening")
    if side >= 0 and fight.is_front and game.day >= since + max(LONG_QUIET, 2 * (since - int(fight.theatre["opened"]))):
        return TurningPoint("goes_on")  # ministers make no peace for a player, who must therefore be asked again
    is_mustering = fight.answer == "granted" and not fight.help and game.day <= fight.theatre["answered"] + PAUSE
    if (
        decided >= (1 if _is_lesson(game) else MOST if side >= 0 else MOST_AS_ALLY)
        or game.day < since + (PAUSE if side >= 0 else WEEK)
        or is_mustering
        or (game.day < since + WEEK and call(is_before_council, game.space.world, serial))
    ):
        return None
    news = _news(fight, since or int(fight.theatre["opened"]), lost, side >= 0)
    if side >= 0 and given(game, serial, seat)[-1:] == ["talks"] and fight.is_front:
        is_answered = fight.theatre["held_fire"] >> side & 1 and since == max(days_of_commands(game, serial, seat))
        if is_answered and not fight.theatre["offer"] and (news is None or news.kind in ("besieged", "lull")):
            return TurningPoint("rejected")
    return news


def _has_just_chosen(game: Game, seat: str, serial: int) -> bool:
    """Return whether a patron has decided on its own help within the last week."""
    choice, since = (seat, "own_help", serial), (game.today - timedelta(WEEK)).isoformat()
    recent = (entry for entry in game.past_orders if entry["day"] > since)
    return any(tuple(map(entry.get, ("state", "kind", "subject"))) == choice for entry in recent)


def _is_lesson(game: Game) -> bool:
    """Return whether a game is an easy short start, whose war asks one question."""
    bookmark = game.scenario.bookmarks.get(game.setup.bookmark)
    return game.scenario.calendar is not None and bookmark is not None and bookmark.difficulty == "easy"


def _commands(game: Game, serial: int) -> list[dict[str, Any]]:
    return [entry for entry in game.past_orders if entry["kind"] == "command" and entry["subject"] == serial]


def _is_offer_new(game: Game, seat: str, serial: int, since: int) -> bool:
    """Return whether a player's offer follows the seat's last order, or a computer state's its last review."""
    orders = [entry for entry in _commands(game, serial) if entry["state"] == seat or entry["option"] == "talks"]
    rows = (row for row in game.branch.events[: game.seen_events] if row["day"] >= since)
    has_stood_down = any(row["kind"] in OFFERS and row["subject"] == serial for row in rows)
    return has_stood_down or (bool(orders) and orders[-1]["state"] != seat)


def _given_up(fight: FightDay) -> set[int]:
    """Return the lesser towns that the holder's government has ordered its army out of. Their fall is no news."""
    rally, worth = int(fight.theatre["rally"]), fight.places["worth"]
    is_ordered = fight.theatre["plan"] == words.FALL_BACK and rally >= 0
    return {town for town in fight.towns if is_ordered and worth[town] < 0.5 * worth[rally]}


def _most_valuable(fight: FightDay, places: Iterable[int]) -> int:
    return max(places, key=lambda index: fight.places["worth"][index], default=-1)


def _news(fight: FightDay, since: int, lost: frozenset[int], is_party: bool) -> TurningPoint | None:
    towns = {*fight.towns} - _given_up(fight)
    if is_party and fight.theatre["answered"] >= since:
        return TurningPoint("answer")
    if is_party and fight.wave is not None and fight.wave.announced >= since:
        return TurningPoint("wave")
    if fallen := (fight.lost - lost) & towns:
        return TurningPoint("fell", _most_valuable(fight, fallen))
    if not fight.is_front:
        return TurningPoint("goes_on") if fight.day >= since + max(WEEK, since - int(fight.theatre["opened"])) else None
    reached = (one for one in towns - fight.lost if -fight.places["advance"][one] < fight.km_to_town(one) <= 0.0)
    if is_party and (town := _most_valuable(fight, reached)) >= 0:
        return TurningPoint("besieged", town)
    return TurningPoint("lull") if since < fight.theatre["moved_on"] + WEEK <= fight.day else None
