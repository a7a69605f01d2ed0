"""The moments of a fight at which its government is asked for a decision."""

from typing import Any, Literal, NamedTuple

from sim.game.battles.battle import days_of_commands, pending_commands
from sim.game.battles.fight_day import FightDay, read_fight
from sim.game.core.standing_orders import given
from sim.game.session import Game
from sim.rules.compiler import call
from sim.rules.fights.axes import TOWN_KM
from sim.rules.orders.troop_orders import commands_of, side_of, theatre_of
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.calendar import NEVER, WEEK
from sim.rules.world.crises.appeals import is_before_council

Kind = Literal[
    "opening", "terms", "fell", "answer", "landed", "relieved", "besieged", "streets", "turned", "retaken", "lull", "rejected",
    "orders",
]  # fmt: skip
MOST, MOST_MINOR, PAUSE = 6, 4, 3
"""The decisions in one fight, those after which only grave news asks again, and the least days between two."""
MOST_AS_ALLY = 3
"""An ally has the same few answers at every turning point, so it is asked less often."""
NOTICED_KM = 1.0
"""The ground that the holder regains in a day when the tide has turned."""


class TurningPoint(NamedTuple):
    """What has happened, and the index of the place that it concerns, or -1. `orders` is the player's own wish to be asked."""

    kind: Kind
    place: int = -1


def is_offered_terms(game: Game, serial: int, side: int) -> bool:
    """Return whether the enemy of a side offers to stop the fighting."""
    world, slot = game.space.world, theatre_of(game.space, serial)
    has_stood_down = side == words.HOLDER and world.theatres["has_ceasefire"][slot]
    is_sent = world.theatre_sides["state"][slot, 1 - side] in pending_commands(game.space, serial, words.TALKS)["state"]
    return bool(has_stood_down or is_sent or world.theatres["offer"][slot] >> 1 - side & 1)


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
    if side >= 0 and is_offered_terms(game, serial, side) and _is_offer_new(game, seat, serial, since):
        return TurningPoint("terms")
    if side < 0 and not own:
        return None
    if since == 0:
        return TurningPoint("landed" if side < 0 else "opening" if fight.theatre["turn"] <= 1 else "orders")
    is_mustering = fight.answer == "granted" and not fight.help and game.day <= fight.theatre["answered"] + PAUSE
    is_awaited = is_mustering or (game.day < since + WEEK and call(is_before_council, game.space.world, serial))
    if (
        decided >= (1 if _is_lesson(game) else MOST if side >= 0 else MOST_AS_ALLY)
        or game.day < since + (PAUSE if side >= 0 else WEEK)
        or is_awaited
    ):
        return None
    news = _news(fight, since, lost, side >= 0)
    if side >= 0 and given(game, serial, seat)[-1:] == ["talks"] and fight.is_front:
        is_answered = fight.theatre["held_fire"] >> side & 1 and since == max(days_of_commands(game, serial, seat))
        if is_answered and not fight.theatre["offer"] and (news is None or news.kind in ("besieged", "streets", "lull")):
            return TurningPoint("rejected")
    is_major = news is not None and news.place in (fight.theatre["objective"], fight.places["worth"].argmax())
    is_grave = news is not None and (news.kind in ("answer", "landed", "relieved", "lull") or (is_major and news.place >= 0))
    return news if is_grave or decided < MOST_MINOR else None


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
    has_stood_down = any((row["kind"], row["subject"]) == (kinds.E_CEASEFIRE_OFFERED, serial) for row in rows)
    return has_stood_down or (bool(orders) and orders[-1]["state"] != seat)


def _given_up(fight: FightDay) -> set[int]:
    """Return the lesser towns that the holder's government has ordered its army out of. Their fall is no news."""
    rally, worth = int(fight.theatre["rally"]), fight.places["worth"]
    is_ordered = fight.theatre["plan"] == words.FALL_BACK and rally >= 0
    return {town for town in fight.towns if is_ordered and worth[town] < 0.5 * worth[rally]}


def _relieved_on(fight: FightDay) -> int:
    """Return the day on which the contingents that are complete make up most of the help, or `NEVER`."""
    sent, there = sum(one.troops for one in fight.help), 0.0
    for one in sorted(fight.help, key=lambda one: one.complete):
        if (there := there + one.troops) > 0.5 * sent:
            return one.complete
    return NEVER


def _news(fight: FightDay, since: int, lost: frozenset[int], is_party: bool) -> TurningPoint | None:
    def most_valuable(places: frozenset[int]) -> int:
        return max(places, key=lambda index: fight.places["worth"][index])

    towns = sorted({*fight.towns} - _given_up(fight), key=lambda index: -fight.places["worth"][index])
    if is_party and fight.theatre["answered"] >= since:
        return TurningPoint("answer")
    if fallen := (fight.lost - lost) & {*towns}:
        return TurningPoint("fell", most_valuable(fallen))
    if is_party and since < fight.lands <= fight.day:
        return TurningPoint("landed")
    if fight.is_front and since < _relieved_on(fight) <= fight.day:
        return TurningPoint("relieved")
    for index in towns if fight.is_front else ():
        km, gained = fight.km_to_town(index), fight.places["advance"][index]
        if index not in fight.lost and -gained < km <= 0.0:
            return TurningPoint("besieged", index)
        if index not in fight.lost and -gained < km + 0.5 * TOWN_KM <= 0.0:
            return TurningPoint("streets", index)
    if lost - fight.lost:
        return TurningPoint("retaken", most_valuable(lost - fight.lost))
    advances = fight.places["advance"]
    if fight.is_front and advances.max() <= 0.0 and advances.sum() <= -NOTICED_KM and fight.day >= since + WEEK:
        return TurningPoint("turned")
    if fight.is_front:
        return TurningPoint("lull") if since < fight.theatre["moved_on"] + WEEK <= fight.day else None
    return TurningPoint("orders") if fight.day >= since + max(WEEK, since - int(fight.theatre["opened"])) else None
