"""Log the course of a front: the places that change hands, the principals' decisions, and how far the attacker has come."""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.world.chronicle import log_event
from sim.rules.world.row_types import WorldRows

Standing = tuple[int, int, float, float]
"""Whether the holder and the invader would stop on the line, the holder's reserve and the invader's wave."""


@rule
def log_capture(world: WorldRows, theatre: int, index: int) -> None:
    """Log that a place has fallen or has been retaken. Two scripted events may give one id to different places."""
    contest, place = world.theatres[theatre], world.theatre_places[theatre, index]
    log_event(
        world,
        kinds.E_PLACE_FELL if place.has_fallen == 1 else kinds.E_PLACE_RETAKEN,
        who=world.theatre_sides[theatre, words.HOLDER].state,
        whom=world.theatre_sides[theatre, words.CHALLENGER].state,
        crisis=contest.crisis,
        detail=int(place.number),
        value=float(contest.event),
    )


@rule
def log_advance(world: WorldRows, theatre: int) -> None:
    """Log the attacker's furthest advance on a front that closes."""
    contest = world.theatres[theatre]
    holder, challenger = world.theatre_sides[theatre, words.HOLDER].state, world.theatre_sides[theatre, words.CHALLENGER].state
    log_event(world, kinds.E_FRONT_CLOSED, who=holder, whom=challenger, crisis=contest.crisis, value=contest.deepest)


@rule
def standing_of(world: WorldRows, theatre: int) -> Standing:
    """Return what the principals have decided so far, for `log_decisions`."""
    holder, invader = world.theatre_sides[theatre, words.HOLDER], world.theatre_sides[theatre, words.CHALLENGER]
    return 1 if holder.course >= words.OFFERS else 0, world.theatres[theatre].has_ceasefire, holder.reserve, invader.called


@rule
def log_side(world: WorldRows, theatre: int, side: int, kind: int, value: float) -> None:
    """Log an event of a side, with the reason for its course."""
    record, enemy = world.theatre_sides[theatre, side], world.theatre_sides[theatre, 1 - side].state
    reason = record.reason if record.is_led == 0 and kind != kinds.E_WAVE_ARRIVED and kind != kinds.E_CALLED_UP else 0
    reason = words.TO_HOLD if kind == kinds.E_WAVE_GATHERS and reason > words.TO_HOLD else reason
    log_event(world, kind, who=record.state, whom=enemy, crisis=world.theatres[theatre].crisis, detail=reason, value=value)


@rule
def log_decisions(world: WorldRows, theatre: int, before: Standing) -> None:
    """Log the waves, call-ups, offers and refusals of a day. A forecast makes the same decisions, and logs none."""
    contest, today = world.theatres[theatre], world.now[0].day
    holder, invader = world.theatre_sides[theatre, words.HOLDER], world.theatre_sides[theatre, words.CHALLENGER]
    was_sought, was_offered, reserve, wave = before
    is_sought, is_offered = holder.course >= words.OFFERS, contest.has_ceasefire == 1
    if wave > 0.0 and invader.called != wave:
        log_side(world, theatre, words.CHALLENGER, kinds.E_WAVE_ARRIVED, wave)
    if holder.called_on == today and holder.reserve < reserve:
        log_side(world, theatre, words.HOLDER, kinds.E_CALLED_UP, reserve - holder.reserve)
    for side in range(2):
        if world.theatre_sides[theatre, side].course == words.YIELDS:
            log_side(world, theatre, side, kinds.E_YIELDED, 0.0)
            return
    if invader.is_wave_new == 1 and contest.outcome == words.RUNNING:
        log_side(world, theatre, words.CHALLENGER, kinds.E_WAVE_GATHERS, invader.announced)
    invader.is_wave_new = 0
    if is_offered and was_offered == 0:
        log_side(world, theatre, words.CHALLENGER, kinds.E_CEASEFIRE_OFFERED, contest.level)
    if is_sought and was_sought == 0 and contest.outcome == words.RUNNING and holder.reason != words.HAS_AIM:
        log_side(world, theatre, words.HOLDER, kinds.E_PEACE_SOUGHT, 0.0)
    is_refusal = is_offered and not is_sought and holder.is_led == 0 and (was_offered == 0 or was_sought == 1)
    if is_refusal and contest.outcome == words.RUNNING:
        log_side(world, theatre, words.HOLDER, kinds.E_FIGHTS_ON, 0.0)
    if not is_offered and was_offered == 1:
        log_side(world, theatre, words.CHALLENGER, kinds.E_FIGHTS_ON, 0.0)
