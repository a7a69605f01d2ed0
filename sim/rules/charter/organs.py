"""Organs with limited membership, whose seats rotate among the members after a fixed term.

Permanent members (the chair or the great powers) retain their seats. The other seats rotate in the order of the state table.
`sim.rules.world.queries.is_in_voting_body` determines who votes on a motion.
"""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import NEVER, add_months

THE_CHAIR, GREAT_POWERS = 1, 2
"""Values of `organs.always`: who holds a permanent seat."""


@rule
def always_sits(world, organisation, organ, state):
    """Return True if a member has a permanent seat in an organ."""
    always = world.organs[organisation, organ].always
    if always == THE_CHAIR:
        return world.organisations[organisation].chair == state
    return always == GREAT_POWERS and world.states[state].great_power == 1


@rule
def pass_seats(world, organisation, organ):
    """Assign an organ's seats to its permanent members and to the next members in rotation."""
    body, count = world.organs[organisation, organ], world.states.shape[0]
    left, last = body.seats, body.turn
    for state in range(count):
        seat = world.seats[organisation, state]
        seat.sits_in &= ~(1 << organ)
        if left > 0 and seat.status == kinds.MEMBER and always_sits(world, organisation, organ, state):
            seat.sits_in |= 1 << organ
            left -= 1
    for step in range(1, count + 1):
        state = (body.turn + step) % count
        seat = world.seats[organisation, state]
        if left > 0 and seat.status == kinds.MEMBER and (seat.sits_in >> organ) & 1 == 0:
            seat.sits_in |= 1 << organ
            left -= 1
            last = state
    body.turn = last


@rule
def rotate_organs(world, organisation):
    """Rotate the seats of every organ whose term has ended."""
    today = world.now[0].day
    for organ in range(world.organs.shape[1]):
        body = world.organs[organisation, organ]
        if body.until == 0:  # used rows precede unused ones
            return
        if body.seats > 0 and body.until <= today:
            pass_seats(world, organisation, organ)
            body.until = add_months(today, max(1, int(body.months)))


@rule
def next_change(world, organisation):
    """Return the next day on which an organ's seats rotate, or NEVER."""
    due = NEVER
    for organ in range(world.organs.shape[1]):
        body = world.organs[organisation, organ]
        if body.until == 0:
            return due
        if body.seats > 0 and body.until < due:
            due = body.until
    return due
