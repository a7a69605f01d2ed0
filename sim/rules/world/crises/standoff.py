"""An attacker's three courses after a council's answer, as they change its theatre. Runs and forecasts share them."""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import share
from sim.rules.world.crises.rounds import has_rounds
from sim.rules.world.row_types import TheatreRow, WorldRows

FRESH = 0.5
"""Reserves that an attacker adds when it escalates, as a share of its initial strength. An assumption."""


@rule
def reaction_at(contest: TheatreRow, u: float) -> int:
    """Return the attacker's reaction (`kinds.ESCALATIONS`) for a uniform number."""
    if u < contest.presses:
        return kinds.DO_ESCALATE
    return kinds.HOLD if u < 1.0 - contest.withdraws else kinds.STAND_DOWN


@rule
def widen(world: WorldRows, theatre: int, is_war: bool, step: float) -> None:
    """Escalate a theatre: add reserves and pursue all objectives. A clash that has become a war now aims at territory.

    In a war with rounds, the attacker instead calls up a full wave with its next day of fighting.
    """
    contest, attacker = world.theatres[theatre], world.theatre_sides[theatre, words.CHALLENGER]
    contest.level = share(contest.level + step)
    contest.enough, contest.standoff, contest.has_ceasefire = 1.0, words.RUNNING, 0
    if is_war:
        contest.aim = words.LAND
    if has_rounds(contest):
        attacker.course, attacker.reason, attacker.has_escalated, attacker.has_widened = words.HOLDS, words.TO_WIN, 1, 1
    else:
        attacker.reserve += FRESH * attacker.start


@rule
def withdraw(contest: TheatreRow) -> None:
    """Make the attacker give back what it has taken. Leaving a clash is no defeat."""
    contest.standoff = words.SETTLED if contest.aim == words.CLASH else words.HELD_OUT


@rule
def holds_gains(outcome: int) -> bool:
    """Return True for an outcome that leaves the challenger with ground."""
    return outcome == words.FROZEN_LINE or outcome == words.TERRITORY_LOST
