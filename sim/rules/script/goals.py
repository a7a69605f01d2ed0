"""Set and judge the goals of a game. Goals are checked on Mondays and on their own days, before the day's events."""

from sim.rules.compiler import entry, rule
from sim.rules.compiler.ffi import Reals
from sim.rules.script.goal_interests import add_want, clear_interests
from sim.rules.script.interpreter import value
from sim.rules.vocab.arithmetic import share
from sim.rules.vocab.calendar import NEVER, is_week_start, next_week_start
from sim.rules.vocab.goals import ALWAYS, BY_THE_DAY, LOST, NO_GOAL, ON_THE_DAY, OPEN, THEMES, WON
from sim.rules.world.row_types import SettingRows, WorldRows

SHORTEST_ROUND = 180
"""Days that must remain in a game for new generic goals to be set."""
ENOUGH = 0.5
"""The value from which a goal that is a score counts as won."""
THEME_COUNT = len(THEMES)


@rule
def definition_of(world: WorldRows, setting: SettingRows, state: int, goal_slot: int) -> int:
    """Return the row of `goal_definitions` for a state's goal, or -1. The row may have moved since a game was saved."""
    goal, count = world.goals[state, goal_slot], setting.goal_definitions.shape[0]
    if 0 <= goal.definition < count and setting.goal_definitions[goal.definition].number == goal.number:
        return goal.definition
    for row in range(count):
        if setting.goal_definitions[row].number == goal.number:
            return row
    return -1


@rule
def value_for(world: WorldRows, setting: SettingRows, first: int, state: int, rival: int) -> float:
    """Evaluate an expression in which `me` is a state and `rival` its opponent, leaving the world unchanged."""
    clock = world.goal_clock[0]
    clock.me, clock.rival = state, max(0, rival)
    found = value(world, setting, first)
    clock.me, clock.rival = 0, 0
    return found


@rule
def present_value(world: WorldRows, setting: SettingRows, state: int, goal_slot: int) -> float:
    """Return how far a goal's condition holds today, from 0 to 1. A state that has ended achieves nothing."""
    goal = world.goals[state, goal_slot]
    definition = definition_of(world, setting, state, goal_slot)
    if definition < 0 or world.states[state].ended == 1:
        return 0.0
    return share(value_for(world, setting, setting.goal_definitions[definition].first, state, goal.rival))


@rule
def judge_goal(world: WorldRows, setting: SettingRows, state: int, goal_slot: int) -> int:
    """Decide an open goal if today settles it. Return the next day on which it must be checked."""
    goal, today = world.goals[state, goal_slot], world.now[0].day
    definition = definition_of(world, setting, state, goal_slot)
    way = setting.goal_definitions[definition].way if definition >= 0 else ON_THE_DAY
    if today >= goal.due or (way != ON_THE_DAY and is_week_start(today)):
        found = present_value(world, setting, state, goal_slot)
        if today >= goal.due or (way == BY_THE_DAY and found > 0.0) or (way == ALWAYS and found == 0.0):
            goal.result, goal.decided, goal.value = WON if found >= ENOUGH else LOST, today, found
            return NEVER
    return goal.due if way == ON_THE_DAY else min(goal.due, next_week_start(today))


@rule
def renew_interests(world: WorldRows, setting: SettingRows, state: int) -> bool:
    """Replace the interests of a state whose goals make any by those of its open goals. Return whether it has some left."""
    is_cleared, has_some = False, False
    for goal_slot in range(world.goals.shape[1]):
        result = world.goals[state, goal_slot].result
        row = definition_of(world, setting, state, goal_slot) if result != NO_GOAL else -1
        if row >= 0 and setting.goal_definitions[row].last_want > setting.goal_definitions[row].first_want:
            definition = setting.goal_definitions[row]
            if not is_cleared:
                clear_interests(world, state)
            is_cleared, has_some = True, has_some or result == OPEN
            for want in range(definition.first_want, definition.last_want if result == OPEN else 0):
                add_want(world, state, setting.goal_wants[want], definition.weight)
    return has_some


@rule
def judge_goals(world: WorldRows, setting: SettingRows) -> int:
    """Judge all open goals, and set generic ones when a period ends. Return the next day on which a goal must be checked."""
    clock, now, following = world.goal_clock[0], world.now[0], NEVER
    if clock.began == 0:
        return NEVER
    for state in range(world.goals.shape[0]):
        for goal_slot in range(world.goals.shape[1]):
            if world.goals[state, goal_slot].result == OPEN:
                following = min(following, judge_goal(world, setting, state, goal_slot))
        if renew_interests(world, setting, state):  # what a goal needs changes with the charter
            following = min(following, next_week_start(now.day))
    if clock.round_ends <= now.day:
        is_soon = clock.next_ends - now.day < SHORTEST_ROUND or now.last_day - clock.next_ends < SHORTEST_ROUND
        clock.round_ends, clock.next_ends = now.last_day if is_soon else clock.next_ends, now.last_day
        if now.last_day - now.day < SHORTEST_ROUND:
            clock.round_ends = NEVER
        else:
            set_generic_goals(world, setting)
            following = now.day + 1
    return min(following, clock.round_ends)


@rule
def rival_of(world: WorldRows, state: int) -> int:
    """Return the other party to a state's most severe open dispute, or -1."""
    rival, worst, today = -1, 0.0, world.now[0].day
    for row in range(world.disputes.shape[0]):
        dispute = world.disputes[row]
        if dispute.since <= today < dispute.until and (dispute.first == state or dispute.second == state):
            if dispute.severity + dispute.tension > worst:
                rival, worst = dispute.second if dispute.first == state else dispute.first, dispute.severity + dispute.tension
    return rival


@rule
def times_set(world: WorldRows, state: int, number: int) -> int:
    """Return how often a state has had a goal."""
    count = 0
    for goal_slot in range(world.goals.shape[1]):
        if world.goals[state, goal_slot].result != NO_GOAL and world.goals[state, goal_slot].number == number:
            count += 1
    return count


@rule
def fitting_goal(world: WorldRows, setting: SettingRows, state: int, theme: int, rival: int) -> int:
    """Return the first generic goal of a theme that fits a state's situation, among those that it has had least; -1 if none."""
    best, fewest = -1, NEVER
    for row in range(setting.goal_definitions.shape[0]):
        definition = setting.goal_definitions[row]
        if definition.theme == theme and (rival >= 0 or definition.names_rival == 0):
            times = times_set(world, state, definition.number)
            if times < fewest and (definition.when == 0 or value_for(world, setting, definition.when, state, rival) != 0.0):
                best, fewest = row, times
    return best


@rule
def set_generic_goals(world: WorldRows, setting: SettingRows) -> None:
    """Give each state without an open goal one generic goal of every theme, due when the present period ends."""
    for state in range(world.goals.shape[0]):
        used, is_idle = 0, world.states[state].ended == 0
        for goal_slot in range(world.goals.shape[1]):
            used += 1 if world.goals[state, goal_slot].result != NO_GOAL else 0
            is_idle = is_idle and world.goals[state, goal_slot].result != OPEN
        rival = rival_of(world, state) if is_idle else -1
        for theme in range(1, THEME_COUNT):
            row = fitting_goal(world, setting, state, theme, rival) if is_idle and used < world.goals.shape[1] else -1
            if row >= 0:
                goal = world.goals[state, used]
                goal.number, goal.definition, goal.result = setting.goal_definitions[row].number, row, OPEN
                goal.since, goal.due, goal.rival = world.now[0].day, world.goal_clock[0].round_ends, rival
                used += 1


@entry
def begin_goals(world: WorldRows, setting: SettingRows) -> None:
    """Set the generic goals of a game's first period, once its written goals are in place, and schedule the first check."""
    now = world.now[0]
    set_generic_goals(world, setting)
    for state in range(world.goals.shape[0]):
        renew_interests(world, setting, state)
    now.reading_due = min(now.reading_due, now.day)
    now.script_due = min(now.script_due, now.day)


@entry
def goal_values(world: WorldRows, setting: SettingRows, state: int, into: Reals) -> None:
    """Write into `into`, for each slot of a state's goals, how far its condition holds today."""
    for goal_slot in range(world.goals.shape[1]):
        into[goal_slot] = (
            present_value(world, setting, state, goal_slot) if world.goals[state, goal_slot].result != NO_GOAL else 0.0
        )
