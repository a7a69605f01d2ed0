"""Effects on a state's membership in an organisation."""

from sim.rules.compiler import rule
from sim.rules.judgement.attachment import tie
from sim.rules.script.opcodes import (
    AD_HOC,
    ASK_SIGNATURE,
    FREEZE,
    INVITE,
    JOIN,
    LAPSE,
    LEAVE,
    OBSERVE,
    PARTNER_WITH,
    RESUME,
    SIGN,
    SIGN_FORCE,
    SUSPEND,
    WITHOUT_RESERVE,
    YES_OR_NO,
)
from sim.rules.vocab import kinds
from sim.rules.world.chronicle import log_event
from sim.rules.world.memberships import set_status
from sim.rules.world.pools import close_decision, open_decision
from sim.rules.world.queries import is_member
from sim.rules.world.row_types import SettingRows, WorldRows
from sim.rules.world.succession import serves_outsider

TO_BE_DRAWN = 0
"""Value of `ratify_on` for a ratification date that has not been sampled yet."""


@rule
def change_seat(world, setting, step, event):
    """Dispatch a membership effect. Do nothing if the state or the organisation does not exist yet."""
    state, organisation = step.a, step.b
    if world.states[state].present == 0 or world.organisations[organisation].present == 0:
        return
    if is_member(world, organisation, state):
        change_membership(world, step)
    elif serves_outsider(world, organisation, state) and (event < 0 or setting.recorded[event].is_added == 0):
        return  # the world's script was written for a government of its own
    elif step.op == SIGN:
        set_status(world, organisation, state, kinds.SIGNATORY, kinds.E_SIGNED)
        world.seats[organisation, state].ratify_on = TO_BE_DRAWN
    elif step.op == INVITE:
        if world.seats[organisation, state].status == kinds.SIGNATORY:
            return  # it has already accepted
        legal = (1 << kinds.STAY) | (1 << kinds.APPLY)
        question = open_decision(
            world,
            state,
            kind=kinds.CHANGE_MEMBERSHIP,
            subject=state,
            organisation=organisation,
            deadline=world.now[0].day + 1,
            legal=legal,
        )
        if question >= 0:
            world.decisions[question].value = kinds.ASKED_IN
    elif step.op == JOIN:
        join(world, setting, organisation, state)
    elif step.op == OBSERVE:
        set_status(world, organisation, state, kinds.OBSERVER, kinds.E_OBSERVER)
    elif step.op == PARTNER_WITH:
        set_status(world, organisation, state, kinds.PARTNER, kinds.E_PARTNER)
    elif step.op == ASK_SIGNATURE:
        if world.seats[organisation, state].status != kinds.SIGNATORY:
            deadline = world.now[0].day + max(1, step.c)
            open_decision(
                world, state, kind=kinds.SIGN_TREATY, subject=state, organisation=organisation, deadline=deadline, legal=YES_OR_NO
            )
    elif step.op == RESUME:
        if world.seats[organisation, state].status == kinds.SUSPENDED:
            set_status(world, organisation, state, kinds.MEMBER, kinds.E_UNFROZE)
    elif step.op == LAPSE or step.op == LEAVE:
        lapse(world, organisation, state)


@rule
def join(world: WorldRows, setting: SettingRows, organisation: int, state: int) -> None:
    """Apply `join`. In the organisation in focus, the state also gets what its accession implies.

    It has reasons enough to apply, even if the scenario's data show none, and it can be asked for troops.
    """
    seat = world.seats[organisation, state]
    set_status(world, organisation, state, kinds.MEMBER, kinds.E_JOINED)
    seat.moved_on = world.now[0].day
    if organisation == world.now[0].focus:
        lacking = setting.parameters[0].apply_threshold - tie(world, setting, organisation, state)
        seat.attachment += max(0.0, lacking)
        if seat.signed_force == 0:
            seat.case_by_case = 1


@rule
def change_membership(world, step):
    """Apply `leave`, `suspend`, `freeze`, `resume` or `sign_force` to a member. Other effects do nothing for a member."""
    seat = world.seats[step.b, step.a]
    if step.op == LEAVE:
        set_status(world, step.b, step.a, kinds.LEFT, kinds.E_LEFT)
        seat.moved_on = world.now[0].day
    elif step.op == SUSPEND:
        set_status(world, step.b, step.a, kinds.SUSPENDED, kinds.E_SUSPENDED)
    elif step.op == FREEZE:
        set_status(world, step.b, step.a, kinds.FROZEN, kinds.E_FROZE)
        seat.moved_on = world.now[0].day
    elif step.op == RESUME:
        set_status(world, step.b, step.a, kinds.MEMBER, kinds.E_UNFROZE)
        seat.moved_on = world.now[0].day
    elif step.op == SIGN_FORCE:
        seat.signed_force = int(step.c != AD_HOC)
        seat.case_by_case = int(step.c != WITHOUT_RESERVE)


@rule
def lapse(world, organisation, state):
    """Apply `lapse`: end the status of an applicant, observer, partner, signatory or suspended member."""
    status = world.seats[organisation, state].status
    if status == kinds.SUSPENDED:
        set_status(world, organisation, state, kinds.LEFT, kinds.E_LEFT)
    elif status == kinds.APPLICANT or status == kinds.OBSERVER or status == kinds.PARTNER or status == kinds.SIGNATORY:
        set_status(world, organisation, state, kinds.OUTSIDE, kinds.E_STATUS_LAPSED)


@rule
def take_signature(world, question):
    """Apply a government's answer on signing a treaty, and close the decision."""
    decision = world.decisions[question]
    state, organisation = decision.state, decision.organisation
    if decision.option == 1 and not is_member(world, organisation, state):
        set_status(world, organisation, state, kinds.SIGNATORY, kinds.E_SIGNED)
        world.seats[organisation, state].ratify_on = TO_BE_DRAWN
    else:
        log_event(world, kinds.E_NOT_SIGNED, who=state, organisation=organisation, value=decision.probability)
    close_decision(world, question)
