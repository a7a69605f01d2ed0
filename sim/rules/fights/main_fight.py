"""Count the ground and the lives that the main fight costs, for a game's goals and a scenario's questions."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.fights.losses import KILLED
from sim.rules.fights.setbacks import security_kept
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import ratio, share
from sim.rules.vocab.calendars import FULL
from sim.rules.world.gauges import cost_of_defeat
from sim.rules.world.row_types import SettingRows, WorldRows

HEAVY_TOLL = 0.1
"""The dead, as a share of both sides' fighters, that cost a government half of its office. An assumption."""


@rarely_called
@rule
def note_main_fight(world: WorldRows, setting: SettingRows, theatre: int) -> None:
    """Begin the count if a new theatre is the first of the event that a bookmark names or, outside a game, of an added event."""
    fight, contest = world.main_fight[0], world.theatres[theatre]
    if fight.crisis > 0 or contest.event < 0:
        return
    is_added = world.goal_clock[0].began == 0 and setting.recorded[contest.event].is_added == 1
    if is_added or setting.script[contest.event].number == fight.number:
        holder, challenger = world.theatre_sides[theatre, words.HOLDER], world.theatre_sides[theatre, words.CHALLENGER]
        fight.crisis, fight.army = contest.crisis, holder.start + holder.distant
        fight.troops = holder.start + challenger.start


@rarely_called
@rule
def count_main_fight(world: WorldRows, setting: SettingRows, theatre: int, lost: float) -> None:
    """Update the count. `lost` is the challenger's share of its objectives, of which it may have begun with some."""
    fight, contest, holder = world.main_fight[0], world.theatres[theatre], world.theatre_sides[theatre, words.HOLDER]
    begun = contest.begun if contest.begun < contest.enough else 0.0
    fight.ground_lost = share(ratio(lost - begun, contest.enough - begun))
    fight.ground_taken = max(fight.ground_taken, fight.ground_lost)
    fight.army_lost = share(ratio(holder.lost + fight.recalled, fight.army))
    fight.deaths = KILLED * holder.lost + contest.civilians
    if fight.has_gauges == 1:
        update_gauges(world, setting, theatre)


@rule
def cost_of_dead(world: WorldRows, setting: SettingRows, dead: float) -> float:
    """Return the office that its dead soldiers cost an attacker or an ally."""
    return setting.parameters[0].gauge_start * ratio(dead, dead + HEAVY_TOLL * world.main_fight[0].troops)


@rule
def update_gauges(world: WorldRows, setting: SettingRows, theatre: int) -> None:
    """Set the holder's security and each state's office to what they would be if the fight ended today."""
    holder = world.theatre_sides[theatre, words.HOLDER].state
    for state in range(world.states.shape[0]):
        outcomes, cost = world.outcomes[state], cost_of_dead(world, setting, world.setbacks[state].fight_soldiers_lost)
        if state == holder:
            outcomes.security = FULL * security_kept(world, setting, theatre)
            cost = cost_of_defeat(setting, outcomes.security)
        before = min(FULL, outcomes.office + outcomes.cost_of_war)
        outcomes.cost_of_war = min(cost, before)
        outcomes.office = before - outcomes.cost_of_war


@rarely_called
@rule
def end_main_fight(world: WorldRows) -> None:
    """If the bookmark's game ends with its fight, make the goals of its first period due tomorrow."""
    fight, now = world.main_fight[0], world.now[0]
    if now.day < fight.judges_until:
        fight.judged_on = now.day + 1
        now.reading_due, now.script_due = min(now.reading_due, fight.judged_on), min(now.script_due, fight.judged_on)
        if fight.judges_until < now.last_day:  # a longer game goes on with its next period
            world.goal_clock[0].round_ends = fight.judged_on
        for state in range(world.goals.shape[0]):
            for goal in range(world.goals.shape[1]):
                if world.goals[state, goal].due == fight.judges_until:
                    world.goals[state, goal].due = fight.judged_on
