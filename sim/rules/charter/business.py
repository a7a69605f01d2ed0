"""Routine business of a council: table a motion outside a crisis, and apply its outcome.

No text sets the amounts. Statements, joint exercises, aid programmes and the choice of a secretary general are what the yearly
sessions decide. Members remember how others voted on their motions.
"""

from sim.rules.charter.charter_13_council import coming_session
from sim.rules.compiler import rule
from sim.rules.vocab import deals, kinds
from sim.rules.vocab.arithmetic import clamp, share
from sim.rules.vocab.calendar import add_years, week_of
from sim.rules.world.business import bill_of
from sim.rules.world.chronicle import log_event, schedule_wakeup
from sim.rules.world.deals import add_favour, add_grievance
from sim.rules.world.memberships import move_affinity, raise_grievance
from sim.rules.world.pools import open_proposal
from sim.rules.world.rng import derive_key
from sim.rules.world.row_types import SettingRows, WorldRows

MATTER_OF = (kinds.PROCEDURE, kinds.DECLARATION, kinds.AID, kinds.AID, kinds.PROCEDURE, kinds.AMENDMENT)
"""The matter under which the council votes on each of `deals.BUSINESS`."""


@rule
def table_business(
    world: WorldRows, setting: SettingRows, organisation: int, state: int, business: int, subject: int, value: float
) -> None:
    """Table a member's routine motion. `subject` is the state that a statement names, the clause to amend, or -1."""
    today = world.now[0].day
    deadline = today + int(setting.parameters[0].business_days)
    if business == deals.AMENDMENT:
        deadline = coming_session(world, setting, organisation)
    instrument = kinds.STATEMENT if business == deals.STATEMENT else kinds.NO_INSTRUMENT
    cause = derive_key(world.organisations[organisation].number, business, 1)
    motion = open_proposal(
        world, organisation, matter=MATTER_OF[business], instrument=instrument, sought=instrument, crisis=0,
        target=-1 if business == deals.AMENDMENT else state, proposer=state, subject=subject, value=value, deadline=deadline,
        occasion=derive_key(cause, week_of(today), world.states[state].number), attempt=0,
    )  # fmt: skip
    if motion >= 0:
        world.proposals[motion].business = business
        world.dealings[state].tabled_on = today
        schedule_wakeup(world, deadline - 1)


@rule
def conclude_business(world: WorldRows, setting: SettingRows, motion: int, adopted: bool) -> None:
    """Apply the outcome of a counted routine motion. An amendment itself is applied like any other."""
    p, proposal = setting.parameters[0], world.proposals[motion]
    sponsor = proposal.proposer
    for state in range(world.states.shape[0]):
        choice = world.votes[motion, state].choice
        if state != sponsor and choice == kinds.YES:
            add_favour(world, sponsor, state, p.favour_of_vote)
        elif state != sponsor and choice == kinds.NO:
            add_grievance(world, sponsor, state, p.business_slight)
            if adopted:
                add_grievance(world, state, sponsor, p.business_slight)
        is_bound = choice == kinds.YES or (proposal.verdict == kinds.ADOPTED and kinds.NO <= choice <= kinds.ABSTAIN)
        if adopted and is_bound:
            take_part(world, setting, motion, state)
    group, host, gain = world.organisations[proposal.organisation], world.states[sponsor], p.business_gain * proposal.burden
    if not adopted:
        raise_grievance(world, proposal.organisation, sponsor, p.outvoted_grievance)
    elif proposal.business == deals.STATEMENT:
        host.legitimacy = share(host.legitimacy + gain)
        world.states[proposal.subject].boldness = clamp(world.states[proposal.subject].boldness - gain, -1.0, 1.0)
    elif proposal.business == deals.EXERCISE:
        host.readiness = share(host.readiness + gain)
        group.interoperability = share(group.interoperability + gain)
    elif proposal.business == deals.PROGRAMME:
        host.stability = share(host.stability + gain)
    elif proposal.business == deals.SECRETARY and world.seats[proposal.organisation, sponsor].status == kinds.MEMBER:
        years = max(1, int(world.charters[proposal.organisation].secretary_years))
        group.secretary, group.secretary_until = sponsor, add_years(world.now[0].day, years)
        host.influence = min(p.influence_most, host.influence + p.secretary_influence)
        log_event(world, kinds.E_SECRETARY, who=sponsor, organisation=proposal.organisation, value=float(years))


@rule
def take_part(world: WorldRows, setting: SettingRows, motion: int, state: int) -> None:
    """Apply an adopted routine motion to a member that it binds: its share of the bill, and the named state's anger."""
    p, proposal, member = setting.parameters[0], world.proposals[motion], world.states[state]
    bill = min(member.treasury, bill_of(world, setting, motion, state))
    member.treasury -= bill
    if proposal.business == deals.PROGRAMME:
        world.states[proposal.target].treasury += bill
    elif proposal.business == deals.EXERCISE:
        member.readiness = share(member.readiness + p.business_gain * proposal.burden)
    elif proposal.business == deals.STATEMENT and world.votes[motion, state].choice == kinds.YES and state != proposal.subject:
        move_affinity(world, state, proposal.subject, -p.business_offence)
        add_grievance(world, proposal.subject, state, p.business_offence)
