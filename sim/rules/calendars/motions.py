"""Motions at a summit, which change the coming ruling.

Members know what such a motion is for, so each weighs its view of the ruling, the motion's `ease` and its own
interest. The charter's rule for amendments counts the votes.
"""

from sim.rules.calendars.outlook import imagine_announced, is_ally, poll_first_vote, shift_stance
from sim.rules.calendars.pledges import DRAW_VOTE, pay_bill, release_pledges, shift_outcomes
from sim.rules.charter.charter_12_decisions import tally, verdict_on
from sim.rules.compiler import rule
from sim.rules.judgement.headcount import chance_of_adoption, has_a_say
from sim.rules.judgement.vote import choice_at, odds
from sim.rules.living_history.deterrence import forget_attack
from sim.rules.vocab import kinds, law
from sim.rules.world.chronicle import log_event
from sim.rules.world.law import amend, charter_clause
from sim.rules.world.pools import IMAGINED
from sim.rules.world.queries import is_in_voting_body
from sim.rules.world.rng import L_CALENDAR, derive_key, random_uniform
from sim.rules.world.row_types import SettingRows, WorldRows

DISSENT = charter_clause("dissent")
CERTAIN = 50.0
"""A utility, in logits, at which a voter always says yes."""


@rule
def poll_summit(world: WorldRows, setting: SettingRows, motion: int) -> int:
    """Put a summit's motion and its voters' utilities into a free row. Return it, or -1. Set its serial to 0 afterwards."""
    calendar, definition, row = world.calendar[0], setting.motion_definitions[motion], world.now[0].proposals_used
    crisis = imagine_announced(world, setting) if row < world.proposals.shape[0] else -1
    if crisis < 0:
        return -1
    poll_first_vote(world, setting, crisis)
    forget_attack(world, crisis)
    proposal = world.proposals[row]
    proposal.serial, proposal.matter, proposal.instrument = IMAGINED, kinds.AMENDMENT, kinds.NO_INSTRUMENT
    proposal.crisis, proposal.claim = 0, law.NO_FUNCTION
    for state in range(world.states.shape[0]):
        p, stake = setting.parameters[0], setting.motion_interests[motion, state]
        defence = p.calendar_veto if state == calendar.defender and definition.dissent > 0 else 0.0
        world.votes[row, state].utility *= p.calendar_linkage
        world.votes[row, state].utility += definition.ease + stake.interest - defence - stake.is_target * p.calendar_temptation
    world.votes[row, calendar.state].utility = CERTAIN
    return row


@rule
def chance_at_summit(world: WorldRows, setting: SettingRows, motion: int) -> float:
    """Return the chance that a summit today adopts a motion."""
    row = poll_summit(world, setting, motion)
    if row < 0:
        return 0.0
    chance = chance_of_adoption(world, setting, row)
    world.proposals[row].serial = 0
    return chance


@rule
def warm_members(world: WorldRows, setting: SettingRows, motion: int) -> None:
    """Add a motion's `stance` and each member's own interest to the stances."""
    for member in range(world.states.shape[0]):
        if is_ally(world, member):
            interest = setting.motion_interests[motion, member].interest
            shift_stance(world, member, setting.motion_definitions[motion].stance + interest)


@rule
def adopt(world: WorldRows, setting: SettingRows, motion: int) -> None:
    """Apply a motion, and pay its bill."""
    definition = setting.motion_definitions[motion]
    world.summit_motions[motion].passed = 1
    pay_bill(world, definition.office, definition.independence, definition.troops, 1.0)
    warm_members(world, setting, motion)
    if definition.dissent > 0:
        amend(world, world.now[0].focus, DISSENT, float(definition.dissent))


@rule
def cast_votes(world: WorldRows, setting: SettingRows, row: int, step: int) -> None:
    """Draw and log the votes on the motion that `poll_summit` has put in a row. `step` is the summit's place in the calendar."""
    for state in range(world.states.shape[0]):
        vote = world.votes[row, state]
        if has_a_say(world, row, state):
            yes, bearable = odds(world, setting, row, state, vote.utility)
            u = random_uniform(world.now[0].seed, L_CALENDAR, derive_key(DRAW_VOTE, step, 0), world.states[state].number, 0)
            vote.choice = choice_at(yes, bearable, u)
            if state != world.calendar[0].state:
                log_event(world, kinds.E_SUMMIT_VOTE, who=state, subject=step, detail=vote.choice, value=yes)
        elif is_in_voting_body(world, row, state) and vote.choice != kinds.BARRED:
            vote.choice = kinds.ABSENT


@rule
def hold_vote(world: WorldRows, setting: SettingRows, motion: int, step: int) -> None:
    """Vote on a motion at a summit. A failure costs office, and a member that says no loses what it was pledged."""
    row, is_adopted = poll_summit(world, setting, motion), False
    if row >= 0:
        cast_votes(world, setting, row, step)
        yes, no, abstain, absent, _ = tally(world, row)
        verdict = verdict_on(world, setting, row, yes, no, abstain=abstain, absent=absent)
        is_adopted = verdict == kinds.ADOPTED or verdict == kinds.ADOPTED_LIMITED
        world.proposals[row].serial = 0
    event = kinds.E_SUMMIT_PASSED if is_adopted else kinds.E_SUMMIT_FAILED
    log_event(world, event, who=world.calendar[0].state, organisation=world.now[0].focus, subject=motion)
    if is_adopted:
        adopt(world, setting, motion)
    else:
        shift_outcomes(world, -setting.parameters[0].calendar_rebuff, 0.0)
    for state in range(world.states.shape[0] if row >= 0 else 0):
        if world.votes[row, state].choice == kinds.NO:
            release_pledges(world, setting, state)
