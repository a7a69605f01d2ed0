"""A stateless register machine that evaluates conditions and expressions.

The registers are in the world state because compiled code cannot allocate and the static data is shared between runs. They are
zeroed after each evaluation, so equal states have equal bytes. `and` and `or` short-circuit.
"""

from sim.rules.compiler import always_inlined, rule
from sim.rules.living_history.meters import home_meter, threat_meter, trust_meter
from sim.rules.script import opcodes
from sim.rules.script.quantities import quantity
from sim.rules.script.state_quantities import read_from_date
from sim.rules.vocab import calendars, deals, kinds
from sim.rules.vocab.arithmetic import ratio
from sim.rules.vocab.calendar import NEVER, civil
from sim.rules.vocab.goals import ME
from sim.rules.world import facts
from sim.rules.world.disputes import dispute_between
from sim.rules.world.garrisons import garrisoned
from sim.rules.world.law import value_of_clause
from sim.rules.world.military.belligerents import at_war_with
from sim.rules.world.pools import crisis_slot
from sim.rules.world.promises import owes
from sim.rules.world.queries import allied, in_force, is_member, member_count
from sim.rules.world.row_types import SettingRows, WorldRows
from sim.rules.world.succession import has_installed


@rule
def truth(world, setting, first):
    """Return whether the condition starting at instruction `first` holds. No condition (`first` is 0) counts as true."""
    if first == 0:
        return True
    return value(world, setting, first) != 0.0


@rule
def value(world, setting, first):
    """Evaluate the expression starting at instruction `first`, leaving the world unchanged. Booleans are 1 or 0.

    An expression that only reads one value, as most measures do, bypasses the registers.
    """
    if first + 1 < setting.instructions.shape[0] and setting.instructions[first + 1].op == opcodes.END:
        only = setting.instructions[first]
        if only.op >= opcodes.FIRST_QUANTITY:
            return reading(world, setting, only.op, only.a, only.b)
    line = first
    deepest = world.scratch.shape[0] - 1
    while line < setting.instructions.shape[0]:
        step = setting.instructions[line]
        line += 1
        if step.op == opcodes.END:
            deepest = step.a
            break
        register = world.scratch[step.c]
        if step.op == opcodes.SKIP_IF_FALSE or step.op == opcodes.SKIP_IF_TRUE:
            if (register.value == 0.0) == (step.op == opcodes.SKIP_IF_FALSE):
                line += step.a
        elif step.op == opcodes.NUMBER:
            register.value = step.x
        elif step.op == opcodes.NEGATE:
            register.value = -register.value
        elif step.op < opcodes.FIRST_QUANTITY:
            register.value = combined(step.op, register.value, world.scratch[step.c + 1].value)
        else:
            register.value = reading(world, setting, step.op, step.a, step.b)
    result = world.scratch[0].value
    for depth in range(deepest + 1):
        world.scratch[depth].value = 0.0
    return result


@rule
def combined(op, left, right):
    """Apply an arithmetic, comparison or `not` op-code to two register values."""
    if op == opcodes.ADD:
        return left + right
    if op == opcodes.SUBTRACT:
        return left - right
    if op == opcodes.MULTIPLY:
        return left * right
    if op == opcodes.DIVIDE:
        return ratio(left, right)
    if op == opcodes.GREATER_OF:
        return max(left, right)
    if op == opcodes.LESSER_OF:
        return min(left, right)
    holds = (
        (op == opcodes.EQUAL and left == right)
        or (op == opcodes.UNEQUAL and left != right)
        or (op == opcodes.LESS and left < right)
        or (op == opcodes.AT_MOST and left <= right)
        or (op == opcodes.GREATER and left > right)
        or (op == opcodes.AT_LEAST and left >= right)
        or (op == opcodes.NEGATION and left == 0.0)
    )
    return 1.0 if holds else 0.0


@always_inlined
@rule
def reading(world, setting, op, a, b):
    """Evaluate a function of the expression language: a registered quantity or a computed value."""
    if a >= ME or b >= ME:
        a, b = bound_state(world, a), bound_state(world, b)
    if op <= opcodes.LAST_QUANTITY:
        return quantity(world, setting, op, a, b)
    if op == opcodes.CRISIS_OPEN:
        return 1.0 if open_crisis_of(world, a, 0) >= 0 else 0.0
    if op == opcodes.DAYS_SINCE:
        event = world.events[a]
        return float(world.now[0].day - event.last_day) if event.fired > 0 else float(NEVER)
    if op == opcodes.FIRED:
        return 1.0 if world.events[a].fired > 0 else 0.0
    if op == opcodes.IN_FORCE:
        return 1.0 if in_force(world, a) else 0.0
    return rarer_reading(world, setting, op, a, b)


@rule
def rarer_reading(world: WorldRows, setting: SettingRows, op: int, a: int, b: int) -> float:
    """Evaluate a computed value other than those that `reading` answers itself, which scripts ask for every week."""
    if op == opcodes.TERRITORY:
        return float(1 - setting.traits[a].is_landless)
    if op == opcodes.THREAT_METER:
        return threat_meter(world, setting, a)
    if op == opcodes.HOME_METER:
        return home_meter(world, setting, a)
    if op == opcodes.TRUST_METER:
        return trust_meter(world, setting, a)
    return answer(world, op, a, b)


@rule
def bound_state(world: WorldRows, operand: int) -> int:
    """Return the state that `me` or `rival` stands for in a generic goal. Other operands are returned unchanged."""
    if operand < ME:
        return operand
    return world.goal_clock[0].me if operand == ME else world.goal_clock[0].rival


@rule
def fact(world: WorldRows, op: int, a: int, b: int) -> float:
    """Evaluate a function about places, setbacks, troops or the charter. Booleans are 1 or 0."""
    if op == opcodes.PLACE_HELD:
        return 1.0 if facts.place_held(world, a) else 0.0
    if op == opcodes.OVERTHROWN:
        return float(world.setbacks[a].overthrown)
    if op == opcodes.LOST_LAND:
        return float(world.setbacks[a].lost_land)
    if op == opcodes.SOLDIERS_LOST:
        return world.setbacks[a].soldiers_lost
    if op == opcodes.INVADERS:
        return world.pairs[a, b].invaders
    if op == opcodes.INSTALLED:
        return 1.0 if has_installed(world, a, b) else 0.0
    if op == opcodes.TROOPS_SENT:
        return facts.troops_sent(world, a, b)
    if op == opcodes.TROOPS_HOSTED:
        return facts.troops_hosted(world, a)
    if op == opcodes.GARRISONED:
        return garrisoned(world, a, b)
    if op == opcodes.DEPARTURES:
        return float(facts.departures(world, a))
    if op == opcodes.BY_BALLOT:
        return 1.0 if facts.by_ballot(world, a, b) else 0.0
    if op == opcodes.TROOPS_ALLOWED:
        return 1.0 if facts.troops_allowed(world, a, b) else 0.0
    return value_of_clause(world, a, b)


@rule
def answer(world, op, a, b):
    """Evaluate a computed function of the expression language. Booleans are 1 or 0."""
    if opcodes.PLACE_HELD <= op <= opcodes.CLAUSE:
        return fact(world, op, a, b)
    if op == opcodes.MEMBERS:
        return float(member_count(world, a))
    if op == opcodes.CHOSEN:
        return float(world.events[a].chosen + 1)
    if op == opcodes.YEAR or op == opcodes.MONTH:
        year, month, _ = civil(world.now[0].day)
        return float(year) if op == opcodes.YEAR else float(month)
    if op == opcodes.LEADER_DAYS:
        return float(world.now[0].day - world.states[a].leader_since)
    if op == opcodes.LEADER_AGE or op == opcodes.TROOPS_AT_HOME or op == opcodes.PARTY_ARMY:
        return read_from_date(world, op, a)
    if op == opcodes.CRISES:
        return float(crises_of(world, a))
    if op == opcodes.DEPLOYED:
        return deployed(world, a)
    if op == opcodes.PROMISES_KEPT or op == opcodes.PROMISES_BROKEN:
        return float(world.dealings[a].kept if op == opcodes.PROMISES_KEPT else world.dealings[a].broken)
    if op == opcodes.OUTCOME:
        return float(outcome_of(world, a))
    return 1.0 if holds(world, op, a, b) else 0.0


@rule
def outcome_of(world: WorldRows, event: int) -> int:
    """Return how an event's latest crisis ended (`theatre.OUTCOMES`), or 0 if it has not.

    The script runs before the day's fighting. An end that is fixed for today already counts, so that an event dated on the last
    day of a war can depend on it.
    """
    crisis = crisis_slot(world, world.events[event].crisis)
    if crisis >= 0 and world.crises[crisis].theatre >= 0 and world.crises[crisis].until <= world.now[0].day:
        return world.theatres[world.crises[crisis].theatre].ends
    return world.events[event].outcome


@rule
def crises_of(world, state):
    """Return the number of open crises that target a state."""
    count = 0
    for crisis in range(world.now[0].crises_used):
        row = world.crises[crisis]
        if row.serial > 0 and row.stage == kinds.CRISIS_OPEN and row.target == state:
            count += 1
    return count


@rule
def deployed(world, organisation):
    """Return an organisation's troops in place or in transit."""
    troops = 0.0
    for force in range(world.now[0].deployments_used):
        deployment = world.deployments[force]
        if deployment.serial > 0 and deployment.organisation == organisation and deployment.stage != kinds.GONE:
            troops += deployment.troops
    return troops


@rule
def holds(world, op, a, b):
    """Evaluate a boolean function of the expression language."""
    if op == opcodes.IS_MEMBER:
        return is_member(world, b, a)
    if op == opcodes.AT_WAR:
        return at_war_with(world, a, b)
    if op == opcodes.DISPUTED:
        return dispute_between(world, a, b) >= 0
    if op == opcodes.OWES:
        return owes(world, a, b, deals.NOTHING)
    if op == opcodes.ALLIED:
        return allied(world, a, b)
    if op == opcodes.MOTION_PASSED:
        return world.summit_motions[a].passed == 1
    if opcodes.PLEDGE_OWED <= op <= opcodes.PLEDGE_BROKEN:
        return world.asks[a].status == calendars.OWED + op - opcodes.PLEDGE_OWED
    if op == opcodes.BASE_OPEN:
        return world.bases[a].status == kinds.BASE_OPEN
    unit = world.units[a]
    return unit.since <= world.now[0].day and world.now[0].day < unit.until


@rule
def open_crisis_of(world, event, begin):
    """Return the first index from `begin` on of an open crisis caused by an event, or -1."""
    for crisis in range(begin, world.now[0].crises_used):
        record = world.crises[crisis]
        if record.serial > 0 and record.stage == kinds.CRISIS_OPEN and record.event == event:
            return crisis
    return -1
