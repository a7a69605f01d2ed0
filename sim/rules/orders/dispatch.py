"""The entry point through which a player, policy or tool gives orders to a government.

An *answer* fills an open decision. An *initiative* is checked against the law and its cost, and is recorded as an answered
decision that is applied at the start of the same day (`sim.rules.orders.initiatives`). A refused order changes nothing, because
all checks precede the first write. Manual edits go through `sim.rules.orders.edits` instead.
"""

import math
from datetime import date
from typing import NamedTuple, Protocol

import numpy as np

from sim.rules.orders import agent_orders, calendar_orders
from sim.rules.orders.contingent_orders import arrange_contingent
from sim.rules.orders.deal_orders import check_answer, enter_answer
from sim.rules.orders.edits import Refusal
from sim.rules.orders.initiatives import OPTIONS, Ask, take_initiative
from sim.rules.orders.lift_orders import take_assignment
from sim.rules.orders.prices import today
from sim.rules.orders.visits import read_has_calendar
from sim.rules.vocab import kinds
from sim.rules.vocab.contingents import FIRST_CAVEAT, SEND_AT_A_PRICE, SEND_TO_GUARD
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting
from sim.utils.language.messages import Message

ANSWERS = (
    kinds.APPEAL, kinds.VOTE, kinds.CONTRIBUTE, kinds.CONSENT, kinds.ESCALATE, kinds.RENEW, kinds.SIGN_TREATY, kinds.CHOOSE,
    kinds.DEAL, kinds.KEEP, kinds.VISIT, kinds.CALL, kinds.SUMMIT, kinds.PHONE, kinds.OWN_HELP, kinds.PRICE,
)  # fmt: skip
"""Kinds of decision that are opened with a deadline. An invitation to join is answered in the same way."""

LARGEST_SERIAL = 2**63 - 1
"""The largest value of an integer field."""


class Named(Protocol):
    """A scenario's ids in index order; implemented by `sim.scenario.models.name_index.Names`."""

    @property
    def states(self) -> tuple[str, ...]:
        """The states."""
        ...

    @property
    def organisations(self) -> tuple[str, ...]:
        """The organisations."""
        ...


class OpenDecision(NamedTuple):
    """A decision awaiting an answer. States and organisations are ids if names were given, otherwise indices."""

    serial: int
    state: int | str
    kind: str
    subject: int
    organisation: int | str | None
    options: tuple[str, ...]
    deadline: date
    value: float
    is_ratification: bool = False
    """Whether a `renew` is on an amendment. Its `value` is then what the state gains by it, in logits."""

    @property
    def topic(self) -> str:
        """The kind, or `ratify` for a ratification."""
        return "ratify" if self.is_ratification else self.kind


def option_names(kind: int, legal: int) -> tuple[str, ...]:
    """Return the names of a decision's lawful options. Bit i of `legal` is set for option i."""
    return tuple(name for index, name in enumerate(OPTIONS[kind]) if (legal >> index) & 1)


def open_decisions(space: StateBuffer, names: Named | None = None, state: int | None = None) -> list[OpenDecision]:
    """Return the unanswered decisions of one state, or of all states, in row order."""
    rows = space.world.decisions
    waiting = (rows["serial"] > 0) & (rows["option"] < 0) & (rows["deadline"] >= today(space))
    if state is not None:
        waiting &= rows["state"] == state
    return [decision_from_row(space, int(row), names) for row in np.flatnonzero(waiting)]


def decision_from_row(space: StateBuffer, place: int, names: Named | None) -> OpenDecision:
    """Convert a row of the decisions table to an `OpenDecision`."""
    row = space.world.decisions[place]
    kind, state, organisation = int(row.kind), int(row.state), int(row.organisation)
    if names is None:
        who: int | str = state
        whose: int | str | None = organisation if organisation >= 0 else None
    else:
        who = names.states[state]
        whose = names.organisations[organisation] if organisation >= 0 else None
    options = option_names(kind, int(row.legal))
    deadline = date.fromordinal(int(row.deadline))
    return OpenDecision(
        int(row.serial), who, kinds.DECISION_KINDS[kind], int(row.subject), whose, options, deadline, float(row.value),
        bool(kind == kinds.RENEW and row.whom >= 0),
    )  # fmt: skip


def order(
    space: StateBuffer,
    setting: Setting,
    state: int,
    kind: int,
    subject: int,
    option: int,
    value: float = 0.0,
    whom: int = -1,
    organisation: int = -1,
    by: int = kinds.BY_PERSON,
) -> Refusal | None:
    """Answer an open decision or take an initiative today, on behalf of a state.

    Args:
        state: The index of the acting state.
        kind: An index into `kinds.DECISION_KINDS`.
        subject: The serial of the crisis, motion or deployment, or the number of the clause to amend.
        option: An index into `OPTIONS[kind]`.
        value: Troops, influence points, million USD, strength, burden or a clause's new value, depending on `kind`.
        whom: The index of the other state, or -1.
        organisation: The index of the organisation, or -1.
        by: Who chose, as an index into `kinds.DECIDERS`.

    Returns:
        None if the order was accepted, or a `Refusal` with the world state unchanged.
    """
    ask = Ask(int(state), int(kind), int(subject), int(option), float(value), int(whom), int(organisation))
    refusal = malformed(space, ask)
    if refusal is not None:
        return refusal
    if ask.kind == kinds.CONTRIBUTE and ask.option >= FIRST_CAVEAT:
        return arrange_contingent(space, setting, ask)
    if ask.kind == kinds.ASSIGN:
        return take_assignment(space, setting, ask)
    if ask.kind in agent_orders.KINDS:
        return agent_orders.take_agent_order(space, ask)
    place = decision_place(space, ask)
    if place < 0 and ask.kind == kinds.CHANGE_MEMBERSHIP and by == kinds.BY_POLICY:
        place = planned_move_place(space, ask)
    if ask.kind in calendar_orders.NOT_OPEN:
        return answer_calendar(space, setting, ask, place, by)
    if place >= 0 and ask.kind in (kinds.DEAL, kinds.KEEP):  # final at once, since the other state acts on it
        refusal = check_answer(space, setting, ask.kind, ask.subject, ask.option) or answer(space, place, ask, by)
        if refusal is None:
            enter_answer(space.world, setting, place)
        return refusal
    if place >= 0:
        return answer(space, place, ask, by)
    if ask.kind in ANSWERS:
        return Refusal(None, Message("no {} on {} is open to this state", kinds.DECISION_KINDS[ask.kind], ask.subject))
    if setting.calendar_plan["tokens"][0] > 0 and read_has_calendar(space.world, ask.state):
        return Refusal(None, Message("in a campaign, you act only at its summits and appeals"))
    return take_initiative(space, setting, ask, by)


def answer_calendar(space: StateBuffer, setting: Setting, ask: Ask, row: int, by: int) -> Refusal | None:
    """Answer and apply the calendar's decision in a row of `decisions`, which is -1 if none is open."""
    if row >= 0 and space.world.decisions["serial"][row] != space.world.calendar["pending"][0]:
        row = -1  # the compiled rules trust its subject as an index
    refusal = calendar_orders.check_calendar_answer(space, setting, ask, row) or answer(space, row, ask, by)
    if refusal is None:
        space.world.decisions["whom"][row] = ask.whom
        calendar_orders.enter_calendar_answer(space.world, setting, row)
    return refusal


def malformed(space: StateBuffer, ask: Ask) -> Refusal | None:
    """Return a `Refusal` if an argument is out of range, the run has ended, or the state does not exist yet; else None."""
    world = space.world
    if ask.kind not in OPTIONS:
        return Refusal(None, Message("there is no order of kind {}", ask.kind))
    if not 0 <= ask.state < world.states.shape[0]:
        return Refusal(None, Message("there is no state {}", ask.state))
    if not -1 <= ask.whom < world.states.shape[0]:
        return Refusal(None, Message("there is no state {}", ask.whom))
    if not -1 <= ask.organisation < world.organisations.shape[0]:
        return Refusal(None, Message("there is no organisation {}", ask.organisation))
    if not 0 <= ask.option < len(OPTIONS[ask.kind]):
        return Refusal(None, Message("{} has no option {}", kinds.DECISION_KINDS[ask.kind], ask.option))
    if not 0 <= ask.subject <= LARGEST_SERIAL:
        return Refusal(None, Message("there is nothing with the number {}", ask.subject))
    if not math.isfinite(ask.value):
        return Refusal(None, Message("an amount must be a finite number, not {}", ask.value))
    if world.now["fault"][0] != kinds.NO_FAULT:
        return Refusal(None, "the run has failed")
    if today(space) > int(world.now["last_day"][0]):
        return Refusal(None, "the run is over")
    if world.states["ended"][ask.state]:
        return Refusal(None, "this state no longer exists")
    if world.states["present"][ask.state] == 0:
        return Refusal(None, "this state does not exist yet")
    return None


def decision_place(space: StateBuffer, ask: Ask) -> int:
    """Return the index of the decision that an order answers, or -1 if none can still be answered.

    An answer given by a player or policy can be changed until its deadline.
    """
    rows = space.world.decisions[: space.world.now["decisions_used"][0]]
    outside = (rows["chosen_by"] == kinds.BY_PERSON) | (rows["chosen_by"] == kinds.BY_POLICY)
    mine = (rows["serial"] > 0) & (rows["state"] == ask.state) & (rows["kind"] == ask.kind)
    mine &= (rows["deadline"] >= today(space)) & ((rows["option"] < 0) | outside)
    if ask.kind == kinds.CHANGE_MEMBERSHIP:
        mine &= (rows["organisation"] == ask.organisation) & (rows["option"] < 0)
    else:
        mine &= rows["subject"] == ask.subject
        if ask.kind not in ANSWERS:
            return -1
        if ask.organisation >= 0:
            mine &= rows["organisation"] == ask.organisation
    found = np.flatnonzero(mine)
    return int(found[0]) if len(found) else -1


def planned_move_place(space: StateBuffer, ask: Ask) -> int:
    """Return the index of a membership move that the built-in judgement has planned and an order confirms or calls off, or -1."""
    rows = space.world.decisions
    mine = (rows["serial"] > 0) & (rows["kind"] == ask.kind) & (rows["state"] == ask.state)
    mine &= (rows["organisation"] == ask.organisation) & (rows["chosen_by"] == kinds.BY_JUDGEMENT)
    found = np.flatnonzero(mine & ((rows["legal"] >> kinds.STAY) & (rows["legal"] >> ask.option) & 1 == 1))
    return int(found[0]) if len(found) else -1


def answer(space: StateBuffer, place: int, ask: Ask, by: int) -> Refusal | None:
    """Answer an open decision. Return a `Refusal` for an unlawful option or troop count, else None."""
    rows = space.world.decisions
    legal, asked = int(rows["legal"][place]), float(rows["value"][place])
    if ask.kind == kinds.OWN_HELP and rows["serial"][place] not in space.world.deployments["awaited_decision"]:
        legal |= 1 << SEND_TO_GUARD | 1 << SEND_AT_A_PRICE  # troops that only stay on keep the terms that they have
    if (legal >> ask.option) & 1 == 0:
        name, lawful = OPTIONS[ask.kind][ask.option], ", ".join(option_names(ask.kind, legal))
        return Refusal(None, Message("{} is not available to this state here; available: {}", name, lawful))
    has_size = ask.kind in (kinds.CONTRIBUTE, kinds.OWN_HELP)
    if has_size and not 0.0 <= ask.value <= asked:
        return Refusal(None, Message("between 0 (the full request) and {:g} troops can be sent, not {:g}", asked, ask.value))
    rows["option"][place] = ask.option
    rows["chosen_by"][place] = by
    if has_size and ask.value > 0.0:
        rows["value"][place] = ask.value
    space.world.now["orders"][0] += 1
    return None
