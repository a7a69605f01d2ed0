"""The rapid reaction force (agreement of 14 June 2009).

RR.1 The force has four tasks: repelling aggression, countering terrorism, fighting crime and the drug trade, and disaster relief.
     It is not used where no task applies. A charter may remove tasks or add guard duty. In collective defence, its units go
     first.
RR.2 Members that signed contribute the units that they assigned; the others are not asked. Where the charter itself
     fixes the force's men, every member is a party.
RR.3 A member may reserve the decision on each use of its troops (Belarus), or contribute case by case only (Uzbekistan).
RR.4 The cost of moving a force is shared: the leading power pays its share whether or not it sends troops, and the other
     contributors pay the rest in proportion to their dues. Without a leading power the contributors pay everything.
RR.5 The force is armed by a common programme (33 billion rubles from 2014). Not modelled here: readiness of units is set by
     dates.

Source: record of the force (contributors, tasks, Belarusian reservation); KSOR agreement of 2009. Guard duty as a further task
and the sharing of costs are assumptions: no text on who pays was found.
"""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds
from sim.rules.vocab.arithmetic import ratio
from sim.rules.world.yearly_counters import count_cost


@rule
def task_of(crisis_kind, instrument):
    """Return the task that troops would have in this kind of crisis, or NO_TASK if none applies. Clause RR.1."""
    if instrument == kinds.PEACEKEEPERS:
        return kinds.GUARD
    if crisis_kind == kinds.AGGRESSION or crisis_kind == kinds.BORDER_CLASH or instrument == kinds.COLLECTIVE_DEFENCE:
        return kinds.REPEL_AGGRESSION
    if crisis_kind == kinds.TERROR or crisis_kind == kinds.INSURGENCY:
        return kinds.COUNTER_TERROR
    if crisis_kind == kinds.TRAFFICKING:
        return kinds.CRIME_AND_DRUGS
    if crisis_kind == kinds.DISASTER:
        return kinds.DISASTER_RELIEF
    return kinds.GUARD if crisis_kind == kinds.UNREST else kinds.NO_TASK


@rule
def contributes(world, organisation, state, instrument):
    """Return True if a member may be asked to contribute troops to an instrument. Clauses RR.2, RR.3."""
    seat = world.seats[organisation, state]
    is_party = seat.signed_force == 1 or seat.case_by_case == 1 or world.charters[organisation].force_men > 0.0
    return instrument != kinds.RAPID_REACTION_FORCE or is_party


@rule
def is_committed(world, organisation, state, instrument, choice):
    """Return True if a member must send its units: it signed without reservation and voted for their use. Clauses RR.2, RR.3."""
    seat = world.seats[organisation, state]
    return instrument == kinds.RAPID_REACTION_FORCE and seat.signed_force == 1 and seat.case_by_case == 0 and choice == kinds.YES


@rule
def charge_mobilisation(world, setting, force):
    """Charge the cost of moving a force to the leading power and the contributors, up to what their treasuries hold.

    Clause RR.4.
    """
    deployment = world.deployments[force]
    organisation = deployment.organisation
    leading = world.organisations[organisation].leading
    total = deployment.troops * setting.parameters[0].mobilisation_cost
    dues = 0.0
    for state in range(world.states.shape[0]):
        if state != leading and world.contingents[force, state].troops > 0.0:
            dues += world.seats[organisation, state].dues_share
    for_leading = 1.0 if dues <= 0.0 else world.charters[organisation].leader_pays if leading >= 0 else 0.0
    for state in range(world.states.shape[0]):
        if state == leading:
            part = for_leading
        elif world.contingents[force, state].troops > 0.0:
            part = (1.0 - for_leading) * ratio(world.seats[organisation, state].dues_share, dues)
        else:
            part = 0.0
        world.states[state].treasury = max(0.0, world.states[state].treasury - part * total)
    count_cost(world, force, total)
