"""Log the course of a front: the places that change hands, and how far the attacker has come."""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.world.chronicle import log_event
from sim.rules.world.row_types import WorldRows


@rule
def log_capture(world: WorldRows, theatre: int, index: int) -> None:
    """Log that a place has fallen or has been retaken. Two scripted events may give one id to different places."""
    contest, place = world.theatres[theatre], world.theatre_places[theatre, index]
    log_event(
        world,
        kinds.E_PLACE_FELL if place.has_fallen == 1 else kinds.E_PLACE_RETAKEN,
        who=world.theatre_sides[theatre, words.HOLDER].state,
        whom=world.theatre_sides[theatre, words.CHALLENGER].state,
        subject=contest.crisis,
        detail=int(place.number),
        value=float(contest.event),
    )


@rule
def log_advance(world: WorldRows, theatre: int) -> None:
    """Log the attacker's furthest advance on a front that closes."""
    contest = world.theatres[theatre]
    holder, challenger = world.theatre_sides[theatre, words.HOLDER].state, world.theatre_sides[theatre, words.CHALLENGER].state
    log_event(world, kinds.E_FRONT_CLOSED, who=holder, whom=challenger, subject=contest.crisis, value=contest.deepest)
