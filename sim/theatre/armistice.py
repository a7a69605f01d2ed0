"""What the end of a war between states does to both armies: most troops go home, some stay on guard, and the loser is wary.

A war that ends as recorded is left to the scenario, whose events and series contain its aftermath. All constants are assumptions.
"""

from sim.compiler import rarely_called, rule
from sim.theatre.fallen_governments import oust
from sim.vocab import kinds
from sim.vocab import theatre as words
from sim.vocab.arithmetic import ratio, share
from sim.world.crises.origin import is_in_record
from sim.world.military.belligerents import enemy_of
from sim.world.military.guards import post_guards
from sim.world.row_types import CrisisRow, SettingRows, WorldRows

GUARDS = (1.0, 0.5)
"""The troops that the invaded state and the invader keep on guard, for each that the other began the war with."""
GUARDS_AFTER_TREATY = 0.5
"""The factor on both after a settlement."""
HEAVY = 0.5
"""The share of its army that a state must have had in the field for a defeat to weigh in full."""


@rule
def is_part_of_larger_war(world: WorldRows, crisis: CrisisRow) -> bool:
    """Return True if a fight's two states are also fighting each other in another open war."""
    for index in range(world.now[0].crises_used):
        other = world.crises[index]
        if other.serial != crisis.serial and other.kind == kinds.AGGRESSION:
            if enemy_of(world, other, crisis.target) == crisis.aggressor:
                return True
    return False


@rule
def weight_of_defeat(world: WorldRows, theatre: int, side: int) -> float:
    """Return how heavily a side has lost, from 0 to 1. A line that is frozen on the holder's land counts half."""
    outcome, record = world.theatres[theatre].outcome, world.theatre_sides[theatre, side]
    size = share(ratio(record.start, HEAVY * world.states[record.state].active_military))
    if outcome == words.SETTLED or (outcome == words.HELD_OUT) != (side == words.CHALLENGER):
        return 0.0
    return 0.5 * size if outcome == words.FROZEN_LINE else size


@rarely_called
@rule
def stand_armies_down(world: WorldRows, setting: SettingRows, theatre: int, crisis: CrisisRow) -> None:
    """Apply the end of a war to its parties. An invader that was thrown back pays at home, as a state that cedes land does."""
    p, contest = setting.parameters[0], world.theatres[theatre]
    if crisis.kind != kinds.AGGRESSION or world.theatre_sides[theatre, words.CHALLENGER].state < 0:
        return
    if (is_in_record(setting, crisis) and contest.until <= world.now[0].day + 1) or is_part_of_larger_war(world, crisis):
        return
    for side in range(2):
        own, enemy = world.theatre_sides[theatre, side].state, world.theatre_sides[theatre, 1 - side]
        state, defeat = world.states[own], weight_of_defeat(world, theatre, side)
        if state.present == 0:
            continue
        before = crisis.target_away if side == words.HOLDER else crisis.aggressor_away
        state.demobilising, state.defeat = max(state.demobilising, state.engaged - before), max(state.defeat, defeat)
        if contest.outcome != words.GOVERNMENT_FALLEN:
            wariness = GUARDS_AFTER_TREATY if contest.outcome == words.SETTLED else 1.0
            post_guards(world, own, enemy.state, wariness * GUARDS[side] * enemy.start)
        if side == words.CHALLENGER and contest.ends == words.RUNNING:
            paid = defeat * contest.level
            state.stability = share(state.stability - p.mark_lost * paid)
            oust(world, theatre, side, p.mark_ousted * paid)
