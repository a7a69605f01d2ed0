"""How the council would answer the announced crisis if it came today. These functions overwrite free rows of the world."""

from sim.rules.charter.powers import claim_needed, owes_help
from sim.rules.compiler import rule
from sim.rules.judgement.headcount import has_a_say
from sim.rules.judgement.vote import odds
from sim.rules.living_history.deterrence import chance_of_request, chance_of_vote, forget_attack, imagine_attack
from sim.rules.script.opcodes import DELIMITED, ON_TERRITORY, SELF_INFLICTED
from sim.rules.vocab import calendars, law
from sim.rules.vocab.arithmetic import clamp, ratio
from sim.rules.world.calendars import announced_event
from sim.rules.world.military.assigned_troops import assigned
from sim.rules.world.pools import IMAGINED
from sim.rules.world.queries import is_boycotting, is_member
from sim.rules.world.row_types import SettingRows, WorldRows

FIRMEST = 20.0
"""The largest stance, in logits."""


@rule
def is_ally(world: WorldRows, state: int) -> bool:
    """Return True for a member of the organisation in focus other than the calendar's state."""
    return state != world.calendar[0].state and is_member(world, world.now[0].focus, state)


@rule
def attends(world: WorldRows, state: int) -> bool:
    """Return True for an ally that does not boycott the council. One that does has no vote to sell."""
    return is_ally(world, state) and not is_boycotting(world, world.now[0].focus, state)


@rule
def shift_stance(world: WorldRows, member: int, logits: float) -> None:
    """Move a member's stance on the calendar's state."""
    pair = world.pairs[member, world.calendar[0].state]
    pair.stance = clamp(pair.stance + logits, -FIRMEST, FIRMEST)


@rule
def rival_strength(world: WorldRows, setting: SettingRows) -> float:
    """Return the rival's effort at even odds, in logits, after the motions that hinder it."""
    logits = setting.parameters[0].calendar_rival
    for motion in range(calendars.MOST_MOTIONS):
        logits *= 1.0 - world.summit_motions[motion].passed * setting.motion_definitions[motion].weakens_rival
    return logits


@rule
def save_stances(world: WorldRows) -> None:
    """Remember all stances and favours, so that a move can be weighed by making it. `restore_stances` undoes it exactly."""
    for state in range(world.states.shape[0]):
        pair = world.pairs[state, world.calendar[0].state]
        world.outcomes[state].saved_stance, world.outcomes[state].saved_debt = pair.stance, pair.debt


@rule
def restore_stances(world: WorldRows) -> None:
    """Return to the stances and favours that `save_stances` remembered."""
    for state in range(world.states.shape[0]):
        pair = world.pairs[state, world.calendar[0].state]
        pair.stance, pair.debt = world.outcomes[state].saved_stance, world.outcomes[state].saved_debt


@rule
def imagine_scripted(world: WorldRows, setting: SettingRows, event: int) -> int:
    """Put an event's crisis before the council in a free row. Return its index, or -1. `forget_attack` must follow."""
    plan, line = setting.calendar_plan[0], setting.script[event].effects  # an event's `crisis` is its first effect
    step, more = setting.instructions[line], setting.instructions[line + 1]
    delimited, covered = 1 if more.b & DELIMITED else 0, 1 if more.b & ON_TERRITORY else 0
    crisis = imagine_attack(world, step.c, step.b, step.x, clarity=more.y, delimited=delimited, covered=covered)
    if crisis >= 0:
        record = world.crises[crisis]
        record.kind, record.external, record.self_inflicted = step.a, more.x, 1 if more.b & SELF_INFLICTED else 0
        record.organisation, record.ruling, record.owed, record.sought = world.now[0].focus, law.UNRULED, 0, plan.measure
        record.ground = setting.instructions[line + 2].a
        # Nobody assaults on a fight's first day, so the council meets after one quiet turn (`read_intensity`).
        record.intensity = step.x * (1.0 - 0.5 * setting.parameters[0].intensity_of_quiet)
    return crisis


@rule
def imagine_announced(world: WorldRows, setting: SettingRows) -> int:
    """Call `imagine_scripted` for the announced crisis."""
    return imagine_scripted(world, setting, announced_event(world, setting))


@rule
def poll_first_vote(world: WorldRows, setting: SettingRows, crisis: int) -> float:
    """Return the chance of the ruling, or of the troops if they need none. The votes stay in the first free motion."""
    record = world.crises[crisis]
    claim = claim_needed(world, record.organisation, crisis, record.sought)
    if claim == law.NO_FUNCTION:
        record.owed = 1 if owes_help(world, record.organisation, crisis) else 0
    return chance_of_vote(world, setting, crisis, record.sought, claim)


@rule
def chance_of_ruling(world: WorldRows, setting: SettingRows) -> float:
    """Return the chance of the first vote. It is the hard one, and far cheaper to compute than `chance_of_rescue`."""
    crisis = imagine_announced(world, setting) if is_member(world, world.now[0].focus, world.calendar[0].state) else -1
    if crisis < 0:
        return 0.0
    chance = poll_first_vote(world, setting, crisis)
    forget_attack(world, crisis)
    return chance


@rule
def chance_of_rescue(world: WorldRows, setting: SettingRows) -> float:
    """Return the chance of allied troops: a ruling if one is needed, a vote on a force, and the leading power's contingent."""
    if not is_member(world, world.now[0].focus, world.calendar[0].state):
        return 0.0
    crisis = imagine_announced(world, setting)
    if crisis < 0:
        return 0.0
    chance = chance_of_request(world, setting, crisis)
    forget_attack(world, crisis)
    return chance


@rule
def troops_in_prospect(world: WorldRows, setting: SettingRows) -> tuple[float, float]:
    """Return the allied troops to expect if the council agrees, and all that the allies have assigned. Only the ayes send any."""
    row, expected, whole = world.now[0].proposals_used, 0.0, 0.0
    crisis = imagine_announced(world, setting) if row < world.proposals.shape[0] else -1
    if crisis < 0:
        return 0.0, 0.0
    poll_first_vote(world, setting, crisis)
    world.proposals[row].serial = IMAGINED
    for member in range(world.states.shape[0]):
        if is_ally(world, member) and has_a_say(world, row, member):
            yes, bearable = odds(world, setting, row, member, world.votes[row, member].utility)
            troops = assigned(world, world.now[0].focus, member, setting.calendar_plan[0].measure, -1)
            expected += troops * ratio(yes, bearable)
            whole += troops
    world.proposals[row].serial = 0
    forget_attack(world, crisis)
    return expected, whole
