"""A campaign's summit: its state tables one step of a plate, may pay the opponents, and calls the vote.

The motion is an ordinary amendment. So the members judge it by `sim.rules.judgement.treaty`, and agents can vote on it.
"""

from sim.rules.bargaining.prices import poll
from sim.rules.calendars.outlook import chance_of_rescue, imagine_scripted, is_ally
from sim.rules.calendars.plates import can_table, draft_motion, enter_step, suppose_step, tokens_after
from sim.rules.calendars.pledges import DRAW_VOTE
from sim.rules.calendars.tokens import tokens_at_home
from sim.rules.compiler import rule
from sim.rules.judgement.headcount import chance_of_adoption, has_a_say
from sim.rules.judgement.treaty import allows_troops_in, units_for
from sim.rules.judgement.vote import odds
from sim.rules.living_history.deterrence import forget_attack
from sim.rules.vocab import calendars, deals, kinds, law
from sim.rules.world.calendars import appeal_to_come
from sim.rules.world.chronicle import log_event
from sim.rules.world.crises.cases import case_of
from sim.rules.world.pools import IMAGINED, clear_vote, open_proposal, proposal_slot
from sim.rules.world.queries import is_ratification
from sim.rules.world.rng import derive_key
from sim.rules.world.row_types import SettingRows, WorldRows

ASSURED = 0.9
"""The chance of a yes below which a member counts as an opponent, and names a price. A choice of game design."""


@rule
def steps_available(world: WorldRows, setting: SettingRows) -> int:
    """Return the lawful options of a summit as a bit mask."""
    legal = 1 << calendars.NOTHING
    for step in range(world.plate_steps.shape[0]):
        legal |= 1 << (step + 1) if can_table(world, setting, step) else 0
    return legal


@rule
def poll_step(world: WorldRows, setting: SettingRows, step: int) -> int:
    """Put the motion on a step, with the weighed votes, into a free row. Return it, or -1. Set its serial to 0 afterwards."""
    row, focus, state = world.now[0].proposals_used, world.now[0].focus, world.calendar[0].state
    if row >= world.proposals.shape[0]:
        return -1
    proposal = world.proposals[row]
    proposal.serial, proposal.organisation, proposal.matter = IMAGINED, focus, kinds.AMENDMENT
    proposal.instrument, proposal.sought, proposal.claim = kinds.NO_INSTRUMENT, kinds.NO_INSTRUMENT, law.NO_FUNCTION
    proposal.crisis, proposal.target, proposal.proposer, proposal.business = 0, -1, state, deals.NO_BUSINESS
    proposal.burden, proposal.organ = 1.0, world.procedures[focus, kinds.AMENDMENT].organ
    draft_motion(world, setting, row, step)
    for voter in range(world.states.shape[0]):
        clear_vote(world.votes[row, voter])
    poll(world, setting, row)
    world.votes[row, state].choice = kinds.YES
    return row


@rule
def appeal_of(world: WorldRows, setting: SettingRows, member: int) -> int:
    """Return a member's next appeal in this act if troops would be lawful in it and no vote is promised yet; else -1."""
    for place in range(calendars.MOST_STEPS):
        number = appeal_to_come(world, setting, place)
        if number >= 0 and setting.appeal_definitions[number].host == member and world.chapters[number].is_pledged == 0:
            crisis, focus = imagine_scripted(world, setting, setting.appeal_definitions[number].event), world.now[0].focus
            if crisis >= 0:
                is_lawful = allows_troops_in(world, focus, case_of(world, focus, crisis))
                forget_attack(world, crisis)
                if is_lawful:
                    return number
    return -1


@rule
def hear_demands(world: WorldRows, setting: SettingRows, step: int) -> None:
    """Note each member's chance of a yes to a step, and an opponent's demand: a vote at its appeal, or else a token."""
    row = poll_step(world, setting, step)
    for member in range(world.states.shape[0]):
        notes = world.outcomes[member]
        notes.assent, notes.demand, notes.is_paid = 1.0, calendars.NO_DEMAND, 0
        if row >= 0 and is_ally(world, member) and has_a_say(world, row, member):
            notes.assent = odds(world, setting, row, member, world.votes[row, member].utility)[0]
            if notes.assent < ASSURED and world.states[member].played == 0:  # another player's vote is not for sale
                notes.demand = calendars.VOTE_WANTED if appeal_of(world, setting, member) >= 0 else calendars.TOKEN_WANTED
    if row >= 0:
        world.proposals[row].serial = 0


@rule
def choose_payees(world: WorldRows, option: int) -> int:
    """Mark whom a payment reaches: all opponents, the firmer half of them, or none. Return the tokens that it takes."""
    opponents, tokens = 0, 0
    for member in range(world.states.shape[0]):
        opponents += 1 if world.outcomes[member].demand != calendars.NO_DEMAND else 0
    wanted = opponents if option == calendars.PAY_ALL else (opponents + 1) // 2 if option == calendars.PAY_SOME else 0
    for member in range(world.states.shape[0]):
        notes, firmer = world.outcomes[member], 0
        for other in range(world.states.shape[0]):
            rival = world.outcomes[other]
            is_firmer = rival.assent < notes.assent or (rival.assent == notes.assent and other < member)
            firmer += 1 if rival.demand != calendars.NO_DEMAND and is_firmer else 0
        notes.is_paid = 1 if notes.demand != calendars.NO_DEMAND and firmer < wanted else 0
        tokens += notes.is_paid if notes.demand == calendars.TOKEN_WANTED else 0
    return tokens


@rule
def count_payees(world: WorldRows) -> int:
    """Return how many members `choose_payees` has marked."""
    payees = 0
    for member in range(world.states.shape[0]):
        payees += world.outcomes[member].is_paid
    return payees


@rule
def payments_available(world: WorldRows, setting: SettingRows, step: int) -> int:
    """Return the affordable payments, and the unpaid vote, as a bit mask. Requires `hear_demands`."""
    legal, fewer = 1 << calendars.CALL_VOTE, 0
    for option in (calendars.PAY_SOME, calendars.PAY_ALL):
        is_affordable, payees = choose_payees(world, option) <= tokens_after(world, setting, step), count_payees(world)
        if is_affordable and payees > 0:
            legal = (legal & ~(1 << calendars.PAY_SOME) if payees == fewer else legal) | 1 << option
        fewer = payees
    return legal


@rule
def chance_of_step(world: WorldRows, setting: SettingRows, step: int) -> float:
    """Return the chance that a summit today passes the motion on a step, with the yes of those that `choose_payees` marked."""
    row = poll_step(world, setting, step)
    if row < 0:
        return 0.0
    for member in range(world.states.shape[0]):
        if world.outcomes[member].is_paid == 1:
            world.votes[row, member].choice = kinds.YES
    chance = chance_of_adoption(world, setting, row)
    world.proposals[row].serial = 0
    return chance


@rule
def call_vote(world: WorldRows, setting: SettingRows, payment: int) -> None:
    """Table the chosen step for tomorrow, with the yes of its sponsor and of the members that are paid."""
    calendar, now, none = world.calendar[0], world.now[0], kinds.NO_INSTRUMENT
    choose_payees(world, payment)
    motion = open_proposal(
        world, now.focus, matter=kinds.AMENDMENT, instrument=none, sought=none, crisis=0, target=-1, proposer=calendar.state,
        subject=0, value=0.0, deadline=now.day + 1, occasion=derive_key(DRAW_VOTE, calendar.next_step, 0), attempt=0,
    )  # fmt: skip
    if motion < 0:
        return
    draft_motion(world, setting, motion, calendar.tabled)
    calendar.motion = world.proposals[motion].serial
    for question in range(now.decisions_used):
        decision = world.decisions[question]
        if decision.serial > 0 and decision.kind == kinds.VOTE and decision.subject == calendar.motion:
            if decision.state == calendar.state or world.outcomes[decision.state].is_paid == 1:
                decision.option, decision.chosen_by, decision.probability = kinds.YES, kinds.BY_JUDGEMENT, 1.0


@rule
def pay_members(world: WorldRows, setting: SettingRows) -> int:
    """Meet the demands of the members that are marked as paid. Return the tokens that they take."""
    tokens = 0
    for member in range(world.states.shape[0]):
        notes = world.outcomes[member]
        if notes.is_paid == 1:
            log_event(world, kinds.E_VOTE_PAID, who=world.calendar[0].state, whom=member, organisation=world.now[0].focus)
            number = appeal_of(world, setting, member) if notes.demand == calendars.VOTE_WANTED else -1
            if number >= 0:
                world.chapters[number].is_pledged = 1
            tokens += 1 if notes.demand == calendars.TOKEN_WANTED else 0
    return tokens


@rule
def ratify_at_summit(world: WorldRows, ruling: int) -> None:
    """Let every member that voted yes ratify. The others decide for themselves."""
    for question in range(world.now[0].decisions_used):
        decision = world.decisions[question]
        if decision.serial > 0 and is_ratification(decision) and world.ruling_votes[ruling, decision.state].choice == kinds.YES:
            decision.option, decision.chosen_by, decision.probability = 1, kinds.BY_JUDGEMENT, 1.0


@rule
def review_summit(world: WorldRows, setting: SettingRows) -> None:
    """Enter the result of the summit's vote, once it is counted. Nothing is paid for a motion that fails."""
    calendar = world.calendar[0]
    if proposal_slot(world, calendar.motion) >= 0:
        return
    for row in range(world.rulings.shape[0]):
        verdict = world.rulings[row].verdict
        if world.rulings[row].serial == calendar.motion and (verdict == kinds.ADOPTED or verdict == kinds.ADOPTED_LIMITED):
            enter_step(world, setting, calendar.tabled, pay_members(world, setting))
            ratify_at_summit(world, row)
    calendar.tabled, calendar.motion = -1, 0


@rule
def rough_safety(world: WorldRows, setting: SettingRows) -> float:
    """Return the computer's measure of a position: the chance of troops, more if they are quick, and the defenders at home."""
    quick = units_for(world, setting, world.now[0].focus, world.calendar[0].state)[0]
    return 0.5 * (1.0 + quick) * chance_of_rescue(world, setting) + tokens_at_home(world) * setting.calendar_plan[0].token_share


@rule
def rough_gain(world: WorldRows, setting: SettingRows, step: int) -> float:
    """Return what adopting or repealing a step adds to `rough_safety`, and leave the charter as it was."""
    before = rough_safety(world, setting)
    suppose_step(world, setting, step, 0)
    after = rough_safety(world, setting)
    suppose_step(world, setting, step, 0)
    return after - before


@rule
def advise_reform(world: WorldRows, setting: SettingRows, legal: int) -> int:
    """Return the computer's step at a summit or, once one is chosen, its payment."""
    step = world.calendar[0].tabled
    chosen, best = calendars.NOTHING if step < 0 else calendars.CALL_VOTE, 0.0
    for option in range(1, len(calendars.SUMMITS)):
        if (legal >> option) & 1 == 1:
            gain = rough_gain(world, setting, option - 1 if step < 0 else step)
            if step >= 0:
                gain -= choose_payees(world, option) * setting.calendar_plan[0].token_share
                gain *= chance_of_step(world, setting, step)
            if gain > best:
                chosen, best = option, gain
    return chosen
