"""Membership.

19.1 Any state that shares the aims and takes on the duties may ask to join, while the organisation is open (Treaty 10); the
     council decides.
19.2 A state admitted signs, and becomes a member when it has ratified (11.5). Before the treaty is in force it signs without
     a vote, but only on invitation if no state has signed yet.
19.3 A member may leave: it gives notice for the stated time (at least six months), and stays bound until the notice has run
     out.
19.4 It leaves after settling its obligations. Only arrears are modelled; they delay the exit by at most `settlement_months`.
19.5 A notice may be withdrawn before it expires.
19.6 Where the charter provides for frozen membership, a frozen member has no vote, no duty and no claim to help until it returns.
19.7 Where it does not (Armenia 2024), a frozen member keeps every right and duty, and merely stays away.
19.8 A state that left or was suspended may come back (Uzbekistan 2006): one that was only suspended without ratifying again.
19.9 A state bound by an alliance that excludes this one, or that this charter excludes, cannot join (1.3, 1.4).

Source: Charter, Article 19; Treaty, Articles 10 and 11; the recorded actions of Uzbekistan and Armenia. How long debts delay an
exit, and that a notice may be withdrawn, are assumptions.
"""

from sim.rules.charter.charter_20_suspension import TOLD_AS
from sim.rules.charter.charter_25_arrears import pay_arrears, stop_dues
from sim.rules.charter.rulings import give_answer, write_ruling
from sim.rules.charter.treaty_01_no_force_no_alliances import other_alliances_refusal
from sim.rules.compiler import rule
from sim.rules.vocab import kinds, law
from sim.rules.vocab.calendar import add_months, year_of
from sim.rules.world.chronicle import log_event, new_serial
from sim.rules.world.memberships import set_status
from sim.rules.world.pools import open_proposal
from sim.rules.world.queries import has_measure, in_force, is_member, is_open_for_signature
from sim.rules.world.rng import derive_key
from sim.rules.world.row_types import SettingRows, WorldRows


@rule
def is_frozen_in_law(world, organisation, state):
    """Return True for a frozen member whose charter provides for that status. Clauses 19.6, 19.7."""
    return world.seats[organisation, state].status == kinds.FROZEN and world.charters[organisation].may_freeze == 1


@rule
def move_refusal(world, setting, organisation, state, move):
    """Return (reason, article) if a state may not make a membership move, else (0, 0).

    Clauses 19.1, 19.3, 19.5, 19.9, 20.1.
    """
    status = world.seats[organisation, state].status
    member = is_member(world, organisation, state)
    if move == kinds.APPLY:
        closed = world.charters[organisation].open_to_others == 0 or world.seats[organisation, state].closed == 1
        if member or status == kinds.SIGNATORY or closed:
            return kinds.NOT_OPEN_TO_THIS_STATE, law.ACCESSION
        return other_alliances_refusal(world, setting, state, organisation)
    if not member:
        return kinds.NOT_A_MEMBER, law.ACCESSION
    if status == kinds.LEAVING and (move == kinds.GIVE_NOTICE or move == kinds.ASK_SUSPENSION or move == kinds.FREEZE):
        return kinds.NOTICE_RUNNING, law.EXIT
    if move == kinds.GIVE_NOTICE and world.charters[organisation].no_exit == 1:
        return kinds.UNKNOWN_TO_THE_CHARTER, law.EXIT
    charter = world.charters[organisation]
    # Where suspension is only a penalty for coups, a member cannot request it.
    knows_it = (world.powers[organisation, law.BREACH - 1].measures >> kinds.SUSPENSION) & 1 == 1
    may_rest = charter.may_freeze == 1 or (knows_it and has_measure(world, organisation, kinds.SUSPENSION))
    if move == kinds.ASK_SUSPENSION and not may_rest:
        return kinds.UNKNOWN_TO_THE_CHARTER, law.SUSPENSION
    return kinds.NO_REASON, law.NO_FUNCTION


@rule
def take_move(world, setting, organisation, state, move, value):
    """Apply or refuse a government's membership move. Clauses 19.1, 19.3, 19.5, 19.6, 19.7, 20.1, 24.3, 25.2."""
    if move == kinds.STAY or move == kinds.NO_MOVE:
        return
    reason, article = move_refusal(world, setting, organisation, state, move)
    if move == kinds.APPLY and value != kinds.ASKED_IN and not is_open_for_signature(world, organisation):
        reason, article = kinds.NOT_IN_FORCE, law.ACCESSION
    if reason != kinds.NO_REASON:
        refuse_move(world, organisation, state, status=status_after(move), reason=reason, article=article)
        return
    seat = world.seats[organisation, state]
    seat.moved_on = world.now[0].day
    if move == kinds.FREEZE or move == kinds.UNFREEZE or move == kinds.GIVE_NOTICE:
        status = kinds.FROZEN if move == kinds.FREEZE else kinds.MEMBER if move == kinds.UNFREEZE else kinds.LEAVING
        set_status(world, organisation, state, status, TOLD_AS[status])
        if status == kinds.LEAVING:
            seat.leaves_on = add_months(seat.since, int(world.charters[organisation].exit_months))
    elif move == kinds.APPLY:
        apply_to_join(world, organisation, state, value)
    elif move == kinds.ASK_SUSPENSION:
        move_status(world, organisation, state, proposer=state, status=kinds.SUSPENDED, value=0.0)
    elif move == kinds.STOP_DUES:
        stop_dues(world, organisation, state)
    elif move == kinds.PAY_DUES:
        pay_arrears(world, setting, organisation, state)
    else:
        boycott(world, setting, organisation, state, value)


@rule
def log_invitation_answer(world: WorldRows, setting: SettingRows, question: int) -> None:
    """Log whether an invited state declines, accepts, or would accept but is barred by law. Part of clause 19.1."""
    decision = world.decisions[question]
    event, reason = kinds.E_INVITATION_DECLINED, kinds.NO_REASON
    if decision.option == kinds.APPLY:
        reason, _ = move_refusal(world, setting, decision.organisation, decision.state, kinds.APPLY)
        event = kinds.E_INVITATION_ACCEPTED if reason == kinds.NO_REASON else kinds.E_INVITATION_BARRED
    log_event(world, event, who=decision.state, organisation=decision.organisation, detail=reason, value=decision.probability)


@rule
def status_after(move):
    """Return the status that a membership move leads to, or -1 if it leaves the status unchanged."""
    if move == kinds.APPLY or move == kinds.UNFREEZE:
        return kinds.MEMBER
    if move == kinds.ASK_SUSPENSION:
        return kinds.SUSPENDED
    if move == kinds.FREEZE:
        return kinds.FROZEN
    return kinds.LEAVING if move == kinds.GIVE_NOTICE else -1


@rule
def refuse_move(world, organisation, state, status, reason, article):
    """Log an event and a ruling for a refused change of status."""
    log_event(world, kinds.E_INADMISSIBLE, who=state, organisation=organisation, detail=reason, value=float(article))
    today = world.now[0].day
    row = write_ruling(
        world,
        organisation,
        matter=kinds.MEMBERSHIP,
        crisis=-1,
        target=state,
        sought=0,
        instrument=0,
        serial=new_serial(world),
        asked_on=today,
    )
    if row >= 0:
        world.rulings[row].subject = status
        give_answer(world, row, verdict=kinds.NO_VERDICT, reason=reason, article=article, attempt=0, last=1)


@rule
def boycott(world, setting, organisation, state, value):
    """Start a temporary boycott of sessions and exercises. `value` is its extent; 0 means a full boycott. Part of clause 13.2."""
    seat = world.seats[organisation, state]
    seat.boycott = value if value > 0.0 else 1.0
    seat.boycott_until = add_months(world.now[0].day, int(setting.parameters[0].boycott_months))


@rule
def apply_to_join(world, organisation, state, value):
    """Put an application to the vote, or sign at once if the treaty is not yet in force. Clauses 19.1, 19.2, 19.8.

    `value` is `kinds.ASKED_IN` for an invited state and 0 for one that applies on its own initiative.
    """
    seat = world.seats[organisation, state]
    status = seat.status
    if not in_force(world, organisation):
        status = kinds.SIGNATORY
        seat.ratify_on = 0
    elif status == kinds.OUTSIDE or status == kinds.LEFT or status == kinds.EXPELLED:
        status = kinds.APPLICANT
    set_status(world, organisation, state, status, TOLD_AS[status])
    if status != kinds.SIGNATORY:
        move_status(world, organisation, state, proposer=state, status=kinds.MEMBER, value=value)


@rule
def move_status(world, organisation, state, proposer, status, value):
    """Table a motion to give a state another status in the organisation. Clauses 19.1, 20.1, 21.1."""
    today = world.now[0].day
    deadline = today + max(1, int(world.charters[organisation].days))
    occasion = derive_key(world.states[state].number, status, year_of(today))
    open_proposal(
        world,
        organisation,
        matter=kinds.MEMBERSHIP,
        instrument=kinds.NO_INSTRUMENT,
        sought=kinds.NO_INSTRUMENT,
        crisis=0,
        target=state,
        proposer=proposer,
        subject=status,
        value=value,
        deadline=deadline,
        occasion=occasion,
        attempt=0,
    )


@rule
def leave_when_due(world, setting, organisation, state):
    """Remove a member whose notice has expired. Unpaid arrears delay this for a limited time. Clauses 19.3, 19.4."""
    seat, today = world.seats[organisation, state], world.now[0].day
    if seat.leaves_on > today:
        return
    held_until = add_months(seat.since, int(world.charters[organisation].exit_months + setting.parameters[0].settlement_months))
    if seat.arrears > 0.0 and today < held_until:
        seat.leaves_on = held_until
        refuse_move(world, organisation, state, status=kinds.LEFT, reason=kinds.OBLIGATIONS_OPEN, article=law.EXIT)
    else:
        set_status(world, organisation, state, kinds.LEFT, kinds.E_LEFT)
