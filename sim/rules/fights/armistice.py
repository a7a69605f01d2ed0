"""What the end of a war between states does to both armies: most troops go home, some stay on guard, and the loser is wary.

A war that ends as recorded is left to the scenario, whose events and series contain its aftermath. All constants are assumptions.
"""

from sim.rules.compiler import rarely_called, rule
from sim.rules.fights.fallen_governments import oust
from sim.rules.fights.positional_war import is_positional
from sim.rules.fights.setup import own_skill
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import clamp, log, ratio, share
from sim.rules.vocab.calendar import WEEK
from sim.rules.world.alignment import forget_turn
from sim.rules.world.crises.origin import is_in_record
from sim.rules.world.disputes import dispute_between
from sim.rules.world.military.at_hand import might_of, stands_by
from sim.rules.world.military.belligerents import enemy_of, fighters_sent
from sim.rules.world.military.guards import MOST_GUARDING, post_guards
from sim.rules.world.row_types import CrisisRow, SettingRows, WorldRows
from sim.rules.world.succession import has_installed

GUARDS = (1.0, 0.5)
"""The troops that the invaded state and the invader keep on guard, for each that threatens them."""
GUARDS_AFTER_TREATY = 0.5
"""The factor on both after a settlement."""
MOST_FEARED = 10.0
"""The largest attack that a state prepares for, as a multiple of the last. A giant's raid ties down no whole army."""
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
def result_in_field(world: WorldRows, theatre: int) -> int:
    """Return a war's outcome as its armies see it: an invader that settles while it is being pushed back has been defeated."""
    contest = world.theatres[theatre]
    is_driven_out = contest.outcome == words.SETTLED and world.now[0].day - contest.regained_on < WEEK
    return words.HELD_OUT if is_driven_out else contest.outcome


@rule
def weight_of_defeat(outcome: int, side: int, troops: float, army: float) -> float:
    """Return how heavily a state has lost a war of so many troops, from 0 to 1. A line frozen on its side's land counts half."""
    if outcome == words.SETTLED or (outcome == words.HELD_OUT) != (side == words.CHALLENGER):
        return 0.0
    return share(ratio(troops, HEAVY * army)) * (0.5 if outcome == words.FROZEN_LINE else 1.0)


@rule
def guards_needed(world: WorldRows, setting: SettingRows, theatre: int, side: int) -> float:
    """Return the troops that a side keeps on guard. The invaded side also fears what the invader and its allies could bring."""
    country, enemy = world.theatre_sides[theatre, words.HOLDER].state, world.theatre_sides[theatre, 1 - side]
    threat = enemy.start
    if side == words.HOLDER:
        might = 0.0
        for state in range(world.states.shape[0]):
            if state == enemy.state or stands_by(world, state, enemy.state, country):
                might += might_of(world, setting, state, country)
        threat = clamp(ratio(might, world.states[country].readiness), threat, MOST_FEARED * threat)
    return threat * GUARDS[side] * (GUARDS_AFTER_TREATY if world.theatres[theatre].outcome == words.SETTLED else 1.0)


@rule
def stand_party_down(world: WorldRows, setting: SettingRows, theatre: int, side: int, crisis: CrisisRow) -> None:
    """Apply the end of a war to one party. An invader that was thrown back pays at home, as a state that cedes land does."""
    p, contest = setting.parameters[0], world.theatres[theatre]
    own, enemy = world.theatre_sides[theatre, side], world.theatre_sides[theatre, 1 - side]
    state = world.states[own.state]
    if state.present == 0:
        return
    defeat = weight_of_defeat(result_in_field(world, theatre), side, own.start, state.active_military)
    losses = share(ratio(own.lost, HEAVY * state.active_military))  # a victory can cost as much
    is_free = world.now[0].day > setting.history[0].record_until  # or the record says which wars follow its wars and turns
    if is_free or not is_in_record(setting, crisis):
        state.defeat = max(state.defeat, max(defeat, losses))
    engaged_before = crisis.target_away if side == words.HOLDER else crisis.aggressor_away
    state.demobilising = max(state.demobilising, state.engaged - engaged_before)
    if contest.outcome != words.GOVERNMENT_FALLEN and not has_installed(world, enemy.state, own.state):
        post_guards(world, own.state, enemy.state, guards_needed(world, setting, theatre, side))
    if is_free:
        forget_turn(world, setting, own.state, enemy.state)
    if side == words.CHALLENGER and contest.ends == words.RUNNING:
        state.stability = share(state.stability - p.mark_lost * defeat * contest.level)
        oust(world, setting, theatre, side, p.mark_ousted * defeat * contest.level)


@rule
def stand_allies_down(world: WorldRows, setting: SettingRows, theatre: int, crisis: CrisisRow) -> None:
    """Let the states that sent troops to fight share their side's defeat, as far as those troops were part of their armies.

    A leading power that has defended its ally must be ready to do so again, which ties down as many troops as guards would.
    """
    patron = world.organisations[crisis.organisation].leading if crisis.organisation >= 0 else -1
    for index in range(world.states.shape[0]):
        troops, enemy = fighters_sent(world, crisis, index)
        if troops > 0.0:
            state, side = world.states[index], words.HOLDER if enemy == crisis.aggressor else words.CHALLENGER
            defeat = weight_of_defeat(result_in_field(world, theatre), side, troops, state.active_military)
            state.defeat = max(state.defeat, defeat)
            if index == patron and side == words.HOLDER:
                needed = ratio(guards_needed(world, setting, theatre, side), state.active_military)
                state.engaged = max(state.engaged, min(MOST_GUARDING, state.engaged + needed))


@rule
def remember_deadlock(world: WorldRows, setting: SettingRows, crisis: CrisisRow) -> None:
    """Keep the balance that a positional war has shown, so that the weaker army on paper does not collapse in the next war."""
    target, attacker = crisis.target, crisis.aggressor
    dispute = dispute_between(world, target, attacker)
    if dispute >= 0:
        own = 1.0 + world.states[target].active_military * own_skill(world, setting, target, target)
        enemy = 1.0 + world.states[attacker].active_military * own_skill(world, setting, attacker, target)
        world.disputes[dispute].first_edge = log(enemy / own if world.disputes[dispute].first == target else own / enemy)


@rarely_called
@rule
def stand_armies_down(world: WorldRows, setting: SettingRows, theatre: int, crisis: CrisisRow) -> None:
    """Apply the end of a fight to its belligerents, if it ends a war between states otherwise than the record does."""
    if crisis.kind != kinds.AGGRESSION or world.theatre_sides[theatre, words.CHALLENGER].state < 0:
        return
    is_as_recorded = is_in_record(setting, crisis) and world.theatres[theatre].until <= world.now[0].day + 1
    if not is_as_recorded and not is_part_of_larger_war(world, crisis):
        stand_party_down(world, setting, theatre, words.HOLDER, crisis)
        stand_party_down(world, setting, theatre, words.CHALLENGER, crisis)
        stand_allies_down(world, setting, theatre, crisis)
        if is_positional(world, theatre) and world.theatres[theatre].outcome in (words.FROZEN_LINE, words.SETTLED):
            remember_deadlock(world, setting, crisis)
