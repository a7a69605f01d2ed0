"""Check a government's initiatives against the law and its budget, and record the accepted ones.

Each kind has one check, which changes nothing. An accepted initiative becomes an answered decision due today, like the
model's own initiatives, and `sim.rules.dynamics` or `sim.rules.charter` applies it. A charter amendment becomes a motion at once.
"""

from collections.abc import Callable

import numpy as np

from sim.rules.charter.charter_13_council import coming_session
from sim.rules.charter.charter_19_membership import move_refusal
from sim.rules.compiler import call, entry
from sim.rules.orders import deal_orders, finance_orders
from sim.rules.orders.ask import Ask, check_whom
from sim.rules.orders.clause_orders import check_declared_clause, enter_clause_motion
from sim.rules.orders.edits import REFERS, Refusal, field_value_error, is_ring_full
from sim.rules.orders.lift_orders import check_assignment
from sim.rules.orders.prices import (
    free_influence,
    free_money,
    open_crisis_index,
    open_motion_index,
    price_of_reward,
    refuse_if_unaffordable,
    rows_of,
    today,
)
from sim.rules.orders.troop_orders import check_command
from sim.rules.orders.visits import check_no_calendar, check_visit, read_needs_visit
from sim.rules.vocab import calendars, contingents, deals, finance, kinds, law, questions, theatre
from sim.rules.vocab.calendar import week_of
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.calendars import needs_visit, use_visit
from sim.rules.world.chronicle import schedule_wakeup
from sim.rules.world.fields import Field
from sim.rules.world.law import CLAUSE, CLAUSES, FIRST_DECLARED, clause_name
from sim.rules.world.layout import Setting, World
from sim.rules.world.pools import open_decision, open_proposal
from sim.rules.world.queries import is_dormant, is_open_for_signature
from sim.rules.world.rng import derive_key
from sim.rules.world.tables.polity import VOTES
from sim.utils.language.messages import Message

CUT_MOTION, TABLE_AMENDMENT, POSTPONE = kinds.CUT_MOTION, kinds.TABLE_AMENDMENT, kinds.POSTPONE

NO_OR_YES = ("no", "yes")
NOTHING_OR_DO = ("none", "do")
OPTIONS: dict[int, tuple[str, ...]] = {
    kinds.APPEAL: kinds.HELP,
    kinds.VOTE: kinds.CHOICES,
    kinds.CONTRIBUTE: contingents.ORDERS,
    kinds.OWN_HELP: contingents.OWN_HELP_ORDERS,
    kinds.PRICE: NO_OR_YES,
    kinds.CONSENT: NO_OR_YES,
    kinds.ESCALATE: kinds.ESCALATIONS,
    kinds.RENEW: NO_OR_YES,
    kinds.AMEND: kinds.AMENDMENTS,
    kinds.LOBBY: NOTHING_OR_DO,
    kinds.PAY: kinds.PRESSURES,
    kinds.PRESS: kinds.PRESSURES,
    kinds.MEDIATE: NOTHING_OR_DO,
    kinds.CHANGE_MEMBERSHIP: kinds.MEMBERSHIP_MOVES,
    kinds.BUDGET: NOTHING_OR_DO,
    kinds.GARRISON: finance.GARRISON_ORDERS,
    kinds.FINANCE: finance.BUDGET_ORDERS,
    kinds.SIGN_TREATY: NO_OR_YES,
    kinds.COMMAND: theatre.COMMANDS,
    kinds.OFFER: deals.EXCHANGE_NAMES,
    kinds.DEMAND: deals.EXCHANGE_NAMES,
    kinds.DEAL: NO_OR_YES,
    kinds.KEEP: NO_OR_YES,
    kinds.PROPOSE: deals.BUSINESS[: deals.AMENDMENT],
    kinds.ATTACK: questions.ATTACKS,
    kinds.REPLY: NO_OR_YES,
    kinds.MOTIVE: ("none", "add"),
    kinds.VISIT: calendars.VISITS,
    kinds.CALL: calendars.CALLS,
    kinds.SUMMIT: calendars.SUMMITS,
    kinds.PHONE: calendars.PHONES,
    kinds.ASSIGN: kinds.ASSIGNMENTS,
    kinds.CHOOSE: tuple(f"option_{number}" for number in range(1, 13)),
}
"""The option names for each kind of decision. An option's number is its index."""


def check_option(ask: Ask, *lawful: int) -> Refusal | None:
    """Refuse an option that is not among the lawful ones."""
    if ask.option in lawful:
        return None
    names = OPTIONS[ask.kind]
    return Refusal(
        None,
        (
            Message(
                "{} is not a valid option; expected one of: {}", names[ask.option], ", ".join(names[option] for option in lawful)
            )
        ),
    )


def check_lobby(space: StateBuffer, setting: Setting, ask: Ask) -> Refusal | None:
    """Check lobbying: spending a visit and influence on another state's vote on a pending motion."""
    refusal = check_no_calendar(space, ask.state) or check_option(ask, 1) or check_whom(space, ask)
    if refusal:
        return refusal
    if open_motion_index(space, ask.subject) < 0:
        return Refusal(None, Message("there is no pending motion {}", ask.subject))
    rows = space.world.decisions
    if not (rows_of(space, kinds.VOTE) & (rows["subject"] == ask.subject) & (rows["state"] == ask.whom)).any():
        return Refusal(None, "the other state has no seat in that council")
    if ask.value <= 0.0:
        return Refusal(None, Message("lobbying needs a positive amount of influence, not {:g} points", ask.value))
    favour = favour_after(space, ask)
    if field_value_error(LOBBIED, favour):
        return Refusal(None, "further lobbying would not move this government")
    refusal = refuse_if_unaffordable(ask.value, free_influence(space, setting, ask.state), "influence points")
    return refusal or check_visit(space, ask.state)


LOBBIED = next(field for field in VOTES.fields if field.name == "lobbied")


def favour_after(space: StateBuffer, ask: Ask) -> float:
    """Return the lobbying points on a vote after all pending orders and this one are applied."""
    rows = space.world.decisions
    coming = rows_of(space, kinds.LOBBY) & (rows["subject"] == ask.subject) & (rows["whom"] == ask.whom)
    spent = float(space.world.votes["lobbied"][open_motion_index(space, ask.subject), ask.whom])
    return spent + float(rows["value"][coming].sum()) + ask.value


def check_amend(space: StateBuffer, setting: Setting, ask: Ask) -> Refusal | None:
    """Check an AMEND order: scaling down one's own motion, postponing a vote, or tabling a charter amendment."""
    refusal = check_option(ask, CUT_MOTION, TABLE_AMENDMENT, POSTPONE)
    if refusal:
        return refusal
    if ask.option == TABLE_AMENDMENT:
        return check_text(space, setting, ask)
    if ask.option == POSTPONE:
        return check_postponement(space, setting, ask)
    place = open_motion_index(space, ask.subject)
    if place < 0:
        return Refusal(None, Message("there is no pending motion {}", ask.subject))
    if int(space.world.proposals["proposer"][place]) != ask.state:
        return Refusal(None, "only the proposer can amend its motion")
    if ask.option in (kinds.WITHDRAW, kinds.INSIST):
        return None
    if space.world.proposals["claim"][place]:
        return Refusal(None, "a ruling asks for no troops or money, so it cannot be cut")
    if space.world.proposals["matter"][place] == kinds.AMENDMENT:
        return Refusal(None, "an amendment asks for no troops or money, so it cannot be cut")
    if space.world.proposals["business"][place] == deals.RENEWAL:
        return Refusal(None, "a renewal keeps the force as it is, so it cannot be cut")
    lowest = float(setting.parameters["lowest_burden"][0])
    burden = min(float(space.world.proposals["burden"][place]), *map(float, pending_cuts(space, ask.subject)), 1.0)
    if not lowest <= ask.value < burden:
        return Refusal(
            None, Message("the motion requests {:g} now; it can be cut to {:g} or more, not to {:g}", burden, lowest, ask.value)
        )
    return None


def pending_cuts(space: StateBuffer, serial: int) -> np.ndarray:
    """Return the burdens to which pending orders will reduce a motion."""
    rows = space.world.decisions
    return rows["value"][rows_of(space, kinds.AMEND) & (rows["subject"] == serial) & (rows["option"] == CUT_MOTION)]


def check_postponement(space: StateBuffer, setting: Setting, ask: Ask) -> Refusal | None:
    """Check a postponement: by the proposer or the chair, in full days, within the time limit, and affordable."""
    place = open_motion_index(space, ask.subject)
    if place < 0:
        return Refusal(None, Message("there is no pending motion {}", ask.subject))
    row = space.world.proposals[place]
    rule = (int(row.organisation), law.SESSION)
    if ask.state not in (int(row.proposer), int(space.world.organisations["chair"][int(row.organisation)])):
        return Refusal(None, "only the proposer or the chair can postpone a vote", rule)
    if int(row.business) == deals.AMENDMENT:
        return Refusal(None, "the vote on an amendment cannot be postponed", rule)
    longest = int(setting.parameters["postponement_days"][0]) - (int(row.deadline) - int(row.opened))
    if ask.value != int(ask.value) or not 1 <= ask.value <= longest:
        return Refusal(None, Message("it can be postponed by 1 to {} days, not by {:g}", max(0, longest), ask.value), rule)
    rows = space.world.decisions
    if (rows_of(space, kinds.AMEND) & (rows["subject"] == ask.subject) & (rows["option"] == POSTPONE)).any():
        return Refusal(None, "this vote is already being postponed", rule)
    price = float(setting.parameters["postponement_cost"][0])
    return refuse_if_unaffordable(price, free_influence(space, setting, ask.state), "influence points")


def clause_field(clause: int) -> Field:
    """Return the layout field that stores a clause."""
    return CLAUSE[clause].field


def check_text(space: StateBuffer, setting: Setting, ask: Ask) -> Refusal | None:
    """Check a charter amendment: by a member, of a charter in force, in range, not already pending, and affordable."""
    if ask.organisation < 0:
        return Refusal(None, "an organisation must be chosen")
    is_declared = ask.subject >= FIRST_DECLARED
    refusal = check_no_calendar(space, ask.state) or check_standing(space, ask)
    refusal = refusal or (check_declared_clause(space, setting, ask) if is_declared else check_clause_value(space, ask))
    if refusal:
        return refusal
    motions = space.world.proposals
    waiting = (motions["serial"] > 0) & (motions["stage"] == kinds.PROPOSAL_OPEN) & (motions["matter"] == kinds.AMENDMENT)
    if (waiting & (motions["organisation"] == ask.organisation) & (motions["subject"] == ask.subject)).any():
        return Refusal(
            None, Message("an amendment of {} is pending", clause_name(ask.subject)), (ask.organisation, law.AMENDMENT)
        )
    own = waiting & (motions["proposer"] == ask.state)
    if is_declared and (own & (motions["subject"] >= FIRST_DECLARED)).any():
        return Refusal(None, "this state already has a clause before the council")
    if not is_declared and (own & (motions["subject"] < FIRST_DECLARED)).any():
        return Refusal(None, "this state already has an amendment waiting for the session")
    if lacks_motion_capacity(space):
        return Refusal(None, "too many motions are pending")
    price = float(setting.parameters["lobby_cost"][0])
    return refuse_if_unaffordable(price, free_influence(space, setting, ask.state), "influence points")


def check_standing(space: StateBuffer, ask: Ask) -> Refusal | None:
    """Refuse an amendment by a non-member, or of a charter that is not in force. Clause 27.1."""
    group = space.world.organisations[ask.organisation]
    if int(group.present) == 0 or int(group.in_force) > today(space):
        return Refusal(None, kinds.REASONS[kinds.NOT_IN_FORCE], (ask.organisation, law.AMENDMENT))
    if int(space.world.seats["status"][ask.organisation, ask.state]) not in kinds.IN:
        return Refusal(None, kinds.REASONS[kinds.NOT_A_MEMBER], (ask.organisation, law.AMENDMENT))
    if call(is_dormant, space.world, ask.organisation):
        return Refusal(None, kinds.REASONS[kinds.TOO_FEW_MEMBERS], (ask.organisation, law.TERM))
    return None


def check_clause_value(space: StateBuffer, ask: Ask) -> Refusal | None:
    """Refuse an unknown clause or an invalid value for it."""
    if not 0 <= ask.subject < CLAUSES:
        return Refusal(None, Message("there is no clause {}", ask.subject), (ask.organisation, law.AMENDMENT))
    field = clause_field(ask.subject)
    why = field_value_error(field, ask.value)
    target = REFERS.get((CLAUSE[ask.subject].table.name, field.name))
    if why is None and target is not None and ask.value >= len(getattr(space.world, target)):
        why = f"{field.name} is an index into the {target}, of which there are {len(getattr(space.world, target))}"
    return Refusal(None, why) if why else None


def lacks_motion_capacity(space: StateBuffer) -> bool:
    """Return True if there is too little capacity for a motion, its votes and its events, plus a reserve for the day."""
    world = space.world
    few_motions = int((world.proposals["serial"] == 0).sum()) < 2
    few_decisions = int((world.decisions["serial"] == 0).sum()) < 2 * world.states.shape[0]
    return few_motions or few_decisions or bool(is_ring_full(world))


@entry
def enter_amendment(world: World, setting: Setting, state: int, organisation: int, clause: int, value: float) -> None:
    """Open a motion to amend a clause at the council's next session, at the cost of lobbying one vote.

    Its random numbers are keyed by clause, proposer and week, so an immediate retry has the same result.
    """
    now, group = world.now[0], world.organisations[organisation]
    world.states[state].influence -= setting.parameters[0].lobby_cost
    deadline = coming_session(world, setting, organisation)
    occasion = derive_key(derive_key(group.number, clause, 0), week_of(now.day), world.states[state].number)
    none = kinds.NO_INSTRUMENT
    motion = open_proposal(
        world,
        organisation,
        matter=kinds.AMENDMENT,
        instrument=none,
        sought=none,
        crisis=0,
        target=-1,
        proposer=state,
        subject=clause,
        value=value,
        deadline=deadline,
        occasion=occasion,
        attempt=0,
    )
    if motion >= 0:
        world.proposals[motion].business = deals.AMENDMENT
        schedule_wakeup(world, max(now.day, deadline - 1))
    now.orders += 1


def check_press(space: StateBuffer, setting: Setting, ask: Ask) -> Refusal | None:
    """Check pressure: a gas cut or trade ban on another state. It costs affinity, but no money."""
    refusal = check_option(ask, kinds.GAS_CUT, kinds.TRADE_BAN) or check_whom(space, ask)
    return refusal or check_strength(ask) or check_visit_to_voter(space, ask)


def check_pay(space: StateBuffer, setting: Setting, ask: Ask) -> Refusal | None:
    """Check a reward: a price discount or aid for another state, paid from the treasury."""
    refusal = check_option(ask, kinds.PRICE_DISCOUNT, kinds.GIVE_AID) or check_whom(space, ask) or check_strength(ask)
    price = price_of_reward(space, setting, ask.whom, ask.value)
    refusal = refusal or check_visit_to_voter(space, ask)
    return refusal or refuse_if_unaffordable(price, free_money(space, setting, ask.state), "million USD")


def check_visit_to_voter(space: StateBuffer, ask: Ask) -> Refusal | None:
    """Refuse a reward or pressure that works on a vote, if no visit is left for it."""
    return check_visit(space, ask.state) if read_needs_visit(space.world, ask.state, ask.kind, ask.whom) else None


def check_strength(ask: Ask) -> Refusal | None:
    """Refuse a strength outside its range."""
    if 0.0 < ask.value <= 1.0:
        return None
    return Refusal(None, Message("its strength must be above 0 and at most 1, not {:g}", ask.value))


def check_mediate(space: StateBuffer, setting: Setting, ask: Ask) -> Refusal | None:
    """Check mediation in a conflict between two other states."""
    place = open_crisis_index(space, ask.subject)
    if place < 0:
        return Refusal(None, Message("there is no open crisis {}", ask.subject))
    target, aggressor = (int(space.world.crises[side][place]) for side in ("target", "aggressor"))
    if aggressor < 0:
        return Refusal(None, "there is no other side to talk to")
    if ask.state in (target, aggressor):
        return Refusal(None, "a party to the fight cannot mediate in it")
    price = float(setting.parameters["mediation_cost"][0])
    return check_option(ask, 1) or refuse_if_unaffordable(price, free_influence(space, setting, ask.state), "influence points")


def check_budget(space: StateBuffer, setting: Setting, ask: Ask) -> Refusal | None:
    """Check military spending, which converts treasury money into readiness."""
    if ask.value <= 0.0:
        return Refusal(None, Message("readiness needs a positive amount of money, not {:g} million USD", ask.value))
    return check_option(ask, 1) or refuse_if_unaffordable(ask.value, free_money(space, setting, ask.state), "million USD")


IDLE_MOVES = (kinds.NO_MOVE, kinds.STAY)
"""Moves that change nothing and serve only to answer an invitation."""


@entry
def law_on_move(world: World, setting: Setting, organisation: int, state: int, move: int) -> tuple[int, int]:
    """Return (reason, legal function) if the charter bars a state's membership move, else zeros."""
    if move == kinds.APPLY and not is_open_for_signature(world, organisation):
        return kinds.NOT_IN_FORCE, law.ACCESSION
    return move_refusal(world, setting, organisation, state, move)


def check_membership(space: StateBuffer, setting: Setting, ask: Ask) -> Refusal | None:
    """Check a membership move: lawful, effective, the only one pending, and affordable if it pays arrears."""
    if ask.organisation < 0:
        return Refusal(None, "an organisation must be chosen")
    if ask.option in IDLE_MOVES:
        return Refusal(None, Message("{} answers an invitation, and none is open", OPTIONS[ask.kind][ask.option]))
    if space.world.organisations["present"][ask.organisation] == 0:
        return Refusal(None, "this organisation does not exist yet")
    if ask.option == kinds.BOYCOTT and not 0.0 <= ask.value <= 1.0:
        return Refusal(None, Message("the strength of a boycott must be from 0 (a full boycott) to 1, not {:g}", ask.value))
    rows = space.world.decisions
    same = rows_of(space, kinds.CHANGE_MEMBERSHIP) & (rows["state"] == ask.state)
    if (same & (rows["organisation"] == ask.organisation)).any():
        return Refusal(None, "a membership change of this state is pending")
    reason, function = law_on_move(space.world, setting, ask.organisation, ask.state, ask.option)
    if reason != kinds.NO_REASON:
        return Refusal(None, kinds.REASONS[int(reason)], (ask.organisation, int(function)))
    return idle_move(space, setting, ask)


def idle_move(space: StateBuffer, setting: Setting, ask: Ask) -> Refusal | None:
    """Refuse a lawful move that would change nothing, and a payment beyond the treasury."""
    row = space.world.seats[ask.organisation, ask.state]
    status, move = int(row.status), ask.option
    idle = (
        (move == kinds.APPLY and status == kinds.APPLICANT)
        or (move == kinds.FREEZE and status == kinds.FROZEN)
        or (move == kinds.UNFREEZE and status == kinds.MEMBER)
        or (move == kinds.STOP_DUES and int(row.pays) == 0)
        or (move == kinds.PAY_DUES and int(row.pays) == 1 and float(row.arrears) == 0.0)
        or (move == kinds.BOYCOTT and int(row.boycott_until) > today(space))
    )
    if idle:
        return Refusal(None, Message("{} would change nothing", OPTIONS[ask.kind][move]))
    if move == kinds.PAY_DUES:
        debt = float(row.arrears) * float(row.dues_share) * float(setting.parameters["organisation_budget"][0])
        return refuse_if_unaffordable(debt, free_money(space, setting, ask.state), "million USD")
    return None


def check_troops(space: StateBuffer, setting: Setting, ask: Ask) -> Refusal | None:
    """Check an order to troops in a crisis (`sim.rules.orders.troop_orders`)."""
    return check_command(space, setting, ask.state, ask.subject, ask.option, ask.value)


def check_business(space: StateBuffer, setting: Setting, ask: Ask) -> Refusal | None:
    """Check a routine motion. A statement must name another state."""
    refusal = check_option(ask, *range(deals.STATEMENT, deals.AMENDMENT))
    refusal = refusal or (check_whom(space, ask) if ask.option == deals.STATEMENT else None)
    if refusal is None and lacks_motion_capacity(space):
        refusal = Refusal(None, "too many motions are pending")
    return refusal or deal_orders.check_business(space, setting, ask)


CHECKS: dict[int, Callable[[StateBuffer, Setting, Ask], Refusal | None]] = {
    kinds.AMEND: check_amend,
    kinds.LOBBY: check_lobby,
    kinds.PAY: check_pay,
    kinds.PRESS: check_press,
    kinds.MEDIATE: check_mediate,
    kinds.CHANGE_MEMBERSHIP: check_membership,
    kinds.BUDGET: check_budget,
    kinds.GARRISON: finance_orders.check_finance,
    kinds.FINANCE: finance_orders.check_finance,
    kinds.COMMAND: check_troops,
    kinds.OFFER: deal_orders.check_deal,
    kinds.DEMAND: deal_orders.check_deal,
    kinds.PROPOSE: check_business,
    kinds.ASSIGN: check_assignment,
}
"""The legal and cost check for each kind of initiative."""


def take_initiative(space: StateBuffer, setting: Setting, ask: Ask, by: int) -> Refusal | None:
    """Check an initiative and record it for today. Return None if it is accepted, else a `Refusal`."""
    check = CHECKS[ask.kind]
    refusal = check(space, setting, ask)
    if refusal is None and not (space.world.decisions["serial"] == 0).any():
        refusal = Refusal(None, "too many decisions are pending")
    if refusal is not None:
        return refusal
    if ask.kind == kinds.AMEND and ask.option == TABLE_AMENDMENT and ask.subject >= FIRST_DECLARED:
        enter_clause_motion(space.world, setting, ask.state, ask.subject, int(ask.value))
        return None
    if ask.kind == kinds.AMEND and ask.option == TABLE_AMENDMENT:
        enter_amendment(space.world, setting, ask.state, ask.organisation, ask.subject, ask.value)
        return None
    if ask.kind in finance_orders.KINDS:
        finance_orders.enter_finance_order(space.world, setting, *ask[:4], ask.whom)
        return None
    if ask.kind in (kinds.OFFER, kinds.DEMAND, kinds.PROPOSE):
        deal_orders.enter(space, setting, ask)
        return None
    if ask.kind in (kinds.LOBBY, kinds.AMEND):
        ask = ask._replace(organisation=int(space.world.proposals["organisation"][open_motion_index(space, ask.subject)]))
    if ask.kind == kinds.MEDIATE:
        ask = ask._replace(whom=int(space.world.crises["target"][open_crisis_index(space, ask.subject)]))
    enter_initiative(space.world, *ask[:4], ask.whom, ask.organisation, ask.value, by)
    return None


@entry
def enter_initiative(
    world: World, state: int, kind: int, subject: int, option: int, whom: int, organisation: int, value: float, by: int
) -> None:
    """Record an initiative as an answered decision, to be applied at the start of today."""
    if needs_visit(world, state, kind, whom):
        use_visit(world, state)
    question = open_decision(world, state, kind, subject, organisation, deadline=world.now[0].day, legal=1 << option)
    decision = world.decisions[question]
    decision.whom = whom
    decision.option = option
    decision.value = value
    decision.chosen_by = by
    world.now[0].orders += 1
