"""The end of a dispute. It needs a reason: a new government, a war that has decided it, or a mediation."""

from sim.rules.compiler import rule
from sim.rules.living_history.course import has_record
from sim.rules.vocab import history, kinds, theatre
from sim.rules.vocab.calendar import DAYS_IN_YEAR
from sim.rules.world.alignment import is_patron
from sim.rules.world.chronicle import log_event
from sim.rules.world.disputes import dispute_between
from sim.rules.world.lasting import scripted_turn
from sim.rules.world.pools import help_received
from sim.rules.world.row_types import CrisisRow, OpeningRow, SettingRows, WorldRows

YEARS_PER_RIPE_YEAR = 2.5
"""Roughly the years of a dispute for each with a reason. It turns the mean `dispute_end_rate` into the rate of those years."""


@rule
def note_ending(world: WorldRows, crisis: CrisisRow, outcome: int) -> None:
    """Remember whether an attack has ended in a way that may end the dispute too."""
    feud = world.feuds[crisis.aggressor, crisis.target]
    feud.ended_by, feud.ended_on = history.NO_REASON, world.now[0].day
    if crisis.kind == kinds.AGGRESSION:
        feud.war_ended_on = feud.ended_on
    if crisis.kind == kinds.AGGRESSION and (outcome == theatre.TERRITORY_LOST or outcome == theatre.HELD_OUT):
        feud.ended_by = history.AFTER_DEFEAT
    elif outcome == theatre.SETTLED and help_received(crisis) >= kinds.MISSION:
        feud.ended_by = history.AFTER_MEDIATION


@rule
def has_turned_against(world: WorldRows, setting: SettingRows, state: int, other: int) -> bool:
    """Return True if a script has turned a state against another or, if it is a patron, against its rival."""
    turn, patrons = scripted_turn(world, setting, state, other), setting.history[0]
    if turn == 0.0 and is_patron(setting, state):
        turn = scripted_turn(world, setting, patrons.first_patron, patrons.second_patron)
    return turn < -setting.parameters[0].course_tolerance


@rule
def reason_to_settle(world: WorldRows, setting: SettingRows, state: int, other: int) -> int:
    """Return a state's reason to end its dispute with another (`history.SETTLEMENT_REASONS`); 0 if it has none."""
    feud, today, ripe = world.feuds[state, other], world.now[0].day, setting.parameters[0].settlement_years * DAYS_IN_YEAR
    if feud.ended_by != history.NO_REASON and float(today - feud.ended_on) < ripe:
        return feud.ended_by
    since = world.states[state].leader_since
    is_new = since > world.now[0].first_day and float(today - since) < ripe and since > feud.last_attack
    is_new = is_new and history.HARDNESS[world.governments[state].character] <= 0.0
    return history.AFTER_NEW_GOVERNMENT if is_new and not has_turned_against(world, setting, state, other) else history.NO_REASON


@rule
def is_at_peace(world: WorldRows, first: int, second: int) -> bool:
    """Return whether two states have not fought for a year, and neither is behind an open crisis of the other."""
    one, other = world.feuds[first, second], world.feuds[second, first]
    last = max(max(one.last_attack, one.ended_on), max(other.last_attack, other.ended_on))
    for crisis in range(world.now[0].crises_used):
        record = world.crises[crisis]
        if record.stage == kinds.CRISIS_OPEN and record.target + record.aggressor == first + second:
            if record.target == first or record.target == second:
                return False
    return float(world.now[0].day - last) > DAYS_IN_YEAR


@rule
def consider_settlement(world: WorldRows, setting: SettingRows, opening: OpeningRow) -> None:
    """Let two states at peace settle their dispute. One that follows or anticipates the record leaves that to the record.

    The logged event has the reason as its detail, and names first the state whose new government or whose attack it was.
    """
    dispute = dispute_between(world, opening.first, opening.second)
    if dispute < 0 or opening.draw >= YEARS_PER_RIPE_YEAR * setting.parameters[0].dispute_end_rate:
        return
    for side in range(2):
        state, other = (opening.first, opening.second) if side == 0 else (opening.second, opening.first)
        reason = reason_to_settle(world, setting, state, other)
        is_bound = has_record(world, setting) and world.governments[state].on_course + world.governments[state].is_ahead > 0
        if reason != history.NO_REASON and not is_bound and is_at_peace(world, state, other):
            record = world.disputes[dispute]
            record.until, record.rivals = world.now[0].day, 0
            log_event(world, kinds.E_DISPUTE_SETTLED, who=state, whom=other, subject=-1, detail=reason)
            return
