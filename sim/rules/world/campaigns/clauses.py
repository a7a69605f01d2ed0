"""Queries about the clauses that a scenario declares, shared by the vote, the bargaining and the orders."""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds
from sim.rules.world.law import FIRST_DECLARED, declared_level
from sim.rules.world.queries import in_force, is_member
from sim.rules.world.row_types import SettingRows, WorldRows

MAY_TABLE, NOT_SEATED, NOT_ENTITLED, ALREADY_LAW, LEVEL_CLOSED, IS_PENDING, TOO_SOON = range(7)
"""Results of `clause_obstacle`."""


@rule
def has_clauses(world: WorldRows) -> bool:
    """Return True if the scenario declares any clause."""
    return world.clauses[0].organisation >= 0


@rule
def gain_from_level(world: WorldRows, index: int, level: int, state: int) -> float:
    """Return what a state gains, in logits, if a declared clause moves from its present level to another."""
    present = declared_level(world, index)
    return world.clause_interests[index, level, state].worth - world.clause_interests[index, present, state].worth


@rule
def is_before_council(world: WorldRows, index: int, level: int) -> bool:
    """Return True if a motion for this level of a declared clause is pending; with a level of -1, for any."""
    for motion in range(world.now[0].proposals_used):
        proposal = world.proposals[motion]
        if proposal.serial > 0 and proposal.matter == kinds.AMENDMENT and proposal.subject == FIRST_DECLARED + index:
            if level < 0 or proposal.value == float(level):
                return True
    return False


@rule
def clause_obstacle(world: WorldRows, setting: SettingRows, index: int, level: int, state: int) -> int:
    """Return why a state cannot table a level of a declared clause today, or `MAY_TABLE`. The most lasting reason comes first."""
    clause = world.clauses[index]
    if not in_force(world, clause.organisation) or not is_member(world, clause.organisation, state):
        return NOT_SEATED
    if setting.clause_stakes[index, level, state].may_table == 0:
        return NOT_ENTITLED
    if declared_level(world, index) == level:
        return ALREADY_LAW
    if (clause.open_levels >> level) & 1 == 0:
        return LEVEL_CLOSED
    if is_before_council(world, index, -1):
        return IS_PENDING
    return TOO_SOON if world.now[0].day < clause.closed_until else MAY_TABLE
