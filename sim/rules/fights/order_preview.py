"""Forecast the effect of an order to troops by rolling a theatre out many times from one side's point of view.

The results include outcomes, losses and the status of each location after the next turn. The opponent's true plan is not used: in
most rollouts it follows the intelligence report, and in the rest it plans again.
"""

from typing import Annotated

import numpy as np

from sim.rules.compiler import entry, rule
from sim.rules.fights.axes import is_besieged
from sim.rules.fights.battle import present
from sim.rules.fights.briefing import move_guests_alone
from sim.rules.fights.commands import enlist, leave_to_staff
from sim.rules.fights.consequences import final_status
from sim.rules.fights.fallen_governments import chance_of_ousting
from sim.rules.fights.plans import command, plan
from sim.rules.fights.prospects import share_taken
from sim.rules.fights.setbacks import security_kept
from sim.rules.fights.setup import hide
from sim.rules.fights.standoff import expect_no_answer
from sim.rules.fights.step import simulate_step
from sim.rules.fights.turn import next_fighting
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import ratio
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.crises.rounds import DRAW_WAVE, spread_of_wave
from sim.rules.world.layout import Setting, World
from sim.rules.world.rng import L_COURSE, derive_key, partial_key, random_uniform, uniform_for_key

Seen = Annotated[np.ndarray, "f8[2]"]
SEEN = (
    "outcome", "days", "dead", "civilians", "own_dead", "lost", "target", "soon", "ground",
    "place0", "place1", "place2", "place3", "place4", "kept", "left0", "left1", "left2", "left3", "left4", "turns", "security",
    "ousted", "relieved", *(f"{name}{index}" for name in ("reached", "fell", "deepest") for index in range(words.PLACES)),
    *(f"lost{index}" for index in range(words.FIRST[2], words.FIRST[3])),
)  # fmt: skip
"""The result columns of one rollout.

- outcome, days, dead, civilians, own_dead: how and when it ended, and the deaths by then.
- lost: this side's losses.
- target: the location the opponent attacked in the next turn, or -1.
- soon, ground: the deaths, and the holder's share of the stake (-1 if already over), when an order expires.
- place0 to place4: each location's status after the next turn (`theatre.STATUSES`).
- kept, left0 to left4: the holder's share of the stake, and each location's status, at the end.
- turns: the turns fought by then, in all.
- security: the factor on the holder's security, if it has gauges.
- ousted: the chance that the outcome costs the holder's leader the office.
- relieved: the days until half of the allied troops that were sent stand at their posts.
- reached0 to fell4: the days until the challenger stands before each location, and until it holds it. `NEVER` if it does not.
- deepest0 to deepest4: on a front, the largest share of each sector that the challenger holds from now on.
- lost6 to lost9: the losses of each allied formation, in the whole fight.
"""
PLACE, KEPT, LEFT, TURNS, SECURITY, OUSTED = 9, 14, 15, 20, 21, 22
"""Column indices of `place0`, `kept`, `left0`, `turns`, `security` and `ousted`."""
RELIEVED, REACHED, FELL, DEEPEST, GUESTS_LOST = 23, 24, 29, 34, 39
"""Those of `relieved`, `reached0`, `fell0`, `deepest0` and `lost6`."""
DRAW_REPORT, GUESSED = 60, 9998
"""RNG index for whether a report is correct, and the turn number that keys it, which no crisis reaches."""


@rule
def seed_of(number):
    """Convert an integer to an RNG seed."""
    return np.uint64(number)


@rule
def copy_theatre(world, source, to):
    """Copy a theatre, with its sides, locations and formations, to another row."""
    world.theatres[to] = world.theatres[source]
    for index in range(2):
        world.theatre_sides[to, index] = world.theatre_sides[source, index]
    for index in range(words.PLACES):
        world.theatre_places[to, index] = world.theatre_places[source, index]
    for index in range(words.FORMATIONS):
        world.formations[to, index] = world.formations[source, index]


@rule
def prepare_turn(world: World, theatre: int, joining: Seen, since: int, until: int) -> None:
    """Bring the troops of the rows `since` to `until` of `joining`."""
    for side in range(2):
        for day in range(since, min(until + 1, joining.shape[0])):
            if joining[day, side] > 0.0:
                enlist(world, theatre, side, joining[day, side])


@rule
def guess(world, setting, theatre, other, seed):
    """Make the opponent follow its reported plan or plan again, and position its troops accordingly.

    On the first turn there are no plans yet; both sides fight from their visible starting positions.
    """
    p, contest, record = setting.parameters[0], world.theatres[theatre], world.theatre_sides[theatre, other]
    if contest.is_front == 1:  # its staffs plan every morning
        leave_to_staff(world, theatre, record.state)
        record.is_led = 0
        record.called = record.announced * spread_of_wave(random_uniform(seed, L_COURSE, contest.occasion, other, DRAW_WAVE))
    if contest.turn == 0 or contest.is_front == 1:
        return
    key = partial_key(seed, L_COURSE, derive_key(contest.occasion, GUESSED, 0))
    reported = record.shown
    plan(world, setting, theatre, key, other)
    if uniform_for_key(key, DRAW_REPORT, other) < p.reports_right + p.reports_watched * contest.mediation:
        record.target = reported
    for index in range(words.FORMATIONS):
        if world.formations[theatre, index].side == other:
            world.formations[theatre, index].ordered = 0  # its government's orders are hidden too
    command(world, setting, theatre, other)


@rule
def ground_of(world, theatre):
    """Return the holder's share of the stake, from 0 to 1."""
    held, all_of_it = 0.0, 0.0
    for index in range(words.PLACES):
        place = world.theatre_places[theatre, index]
        held += place.worth * (1.0 - share_taken(world.theatres[theatre], place, place.status))
        all_of_it += place.worth
    return ratio(held, all_of_it)


@rule
def settle_places(world, theatre):
    """Set each location to its final status under the outcome."""
    for index in range(words.PLACES):
        place, status = world.theatre_places[theatre, index], final_status(world, theatre, index)
        place.gained, place.status = share_taken(world.theatres[theatre], place, status), status


@rule
def note_course(world: World, theatre: int, seen: Seen, run: int, days: float) -> None:
    """Update a rollout's columns from `relieved` on, after a step so many days ahead."""
    for index in range(words.PLACES):
        place = world.theatre_places[theatre, index]
        if is_besieged(place):
            seen[run, REACHED + index] = min(seen[run, REACHED + index], days)
        if place.status == words.LOST:
            seen[run, FELL + index] = min(seen[run, FELL + index], days)
        seen[run, DEEPEST + index] = max(seen[run, DEEPEST + index], place.gained)
    sent, posted = 0.0, 0.0
    for index in range(words.FIRST[3] - words.FIRST[2]):
        guest = world.formations[theatre, words.FIRST[2] + index]
        seen[run, GUESTS_LOST + index] = max(seen[run, GUESTS_LOST + index], guest.lost)
        if guest.deployment > 0 and guest.opposes == 0:
            sent += guest.men
            posted += present(guest) if guest.arrives <= world.now[0].day and guest.stood == guest.place else 0.0
    if posted > 0.5 * sent:
        seen[run, RELIEVED] = min(seen[run, RELIEVED], days)


@entry
def look_ahead(
    world: World, setting: Setting, theatre: int, side: int, first: int, longest: int, fog: float, joining: Seen,
    seen: Seen,
) -> None:  # fmt: skip
    """Roll a theatre out from one side's point of view, once per row of `seen`.

    Call this on a copy of the world, because it overwrites another row of the theatre pool. A recorded end is certain.

    Args:
        side: 0 for the holder, 1 for the challenger.
        first: The first of the consecutive seeds.
        longest: The horizon in days.
        fog: The scale of the resampling of hidden values, from 0 to 1.
        joining: The troops that join the holder and the challenger on each day from today.
        seen: Output, with the columns of `SEEN`.
    """
    now, spare = world.now[0], 1 if theatre == 0 else 0
    today = now.day
    copy_theatre(world, theatre, spare)
    lost_before = world.theatre_sides[theatre, side].lost
    dead_before = world.theatres[theatre].dead + world.theatres[theatre].civilians
    for run in range(seen.shape[0]):
        copy_theatre(world, spare, theatre)
        contest, seed = world.theatres[theatre], seed_of(first + run)
        hide(world, setting, theatre, seed, fog)
        expect_no_answer(contest)
        guess(world, setting, theatre, 1 - side, seed)
        seen[run, 6] = world.theatre_sides[theatre, 1 - side].target
        now.day = max(today, next_fighting(contest))
        first_turn, joined = contest.turn, 0
        seen[run, 8] = -1.0
        for column in range(RELIEVED, seen.shape[1]):
            seen[run, column] = float(NEVER) if column < DEEPEST else 0.0
        while contest.outcome == words.RUNNING and now.day - today < longest:
            prepare_turn(world, theatre, joining, since=joined, until=now.day - today)
            move_guests_alone(world, setting, theatre, seed)
            joined = now.day - today + 1
            simulate_step(world, setting, theatre, seed)
            note_course(world, theatre, seen, run, days=float(now.day - today))
            now.day, turns = next_fighting(contest), max(1, contest.turn - first_turn)
            if turns == 1:
                for index in range(words.PLACES):
                    seen[run, PLACE + index] = world.theatre_places[theatre, index].status
            if turns <= words.ORDERS_STAND:
                seen[run, 7] = contest.dead + contest.civilians - dead_before
            if turns == words.ORDERS_STAND:
                seen[run, 8] = ground_of(world, theatre) if contest.outcome == words.RUNNING else -1.0
        seen[run, 0] = contest.outcome
        seen[run, 1] = now.day - today
        seen[run, 2] = contest.dead + contest.civilians - dead_before
        seen[run, 3] = contest.civilians
        seen[run, 4] = contest.own_dead
        seen[run, 5] = world.theatre_sides[theatre, side].lost - lost_before
        seen[run, TURNS] = contest.turn
        seen[run, SECURITY] = security_kept(world, setting, theatre)
        seen[run, OUSTED] = chance_of_ousting(world, setting, theatre)
        settle_places(world, theatre)
        seen[run, KEPT] = ground_of(world, theatre)
        for index in range(words.PLACES):
            seen[run, LEFT + index] = world.theatre_places[theatre, index].status
    now.day = today
    copy_theatre(world, spare, theatre)
