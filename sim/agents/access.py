"""The part of the Mesa model that reads the world and gives orders. `sim.agents.model` adds time."""

import datetime
from typing import Any, overload

import numpy as np

from sim.agents.compat import Model
from sim.agents.observation import Observation, observe
from sim.agents.records import Crisis, Motion, crisis_from_row, motion_from_row
from sim.agents.states import Organisation, State
from sim.rules.engine.run import Run
from sim.rules.orders.dispatch import OpenDecision, open_decisions
from sim.rules.orders.edits import EDITABLE, Refusal
from sim.rules.orders.order_log import Desk, NameLookup, OrderRefused, row_names
from sim.rules.vocab import kinds
from sim.rules.world.buffer import StateBuffer
from sim.scenario.models.name_index import Names


class WorldAccess(Model):
    """The orders and queries of `AllianceModel`, which documents the attributes."""

    time: float
    space: StateBuffer
    names: Names
    _run: Run
    _desk: Desk
    _state_at: list[State]
    _organisation_at: list[Organisation]

    def _take(self) -> None:
        """Collect the events and rulings that an order or edit has caused."""
        raise NotImplementedError

    def _before_offer(self, order: tuple[Any, ...]) -> Refusal | None:
        """Put an offer with these arguments of `Desk.order` to the other state's agent. Return a refusal if it must wait."""
        raise NotImplementedError

    @property
    def day(self) -> int:
        """The day that the next step simulates, as an ordinal."""
        return self._run.day

    @property
    def date(self) -> datetime.date:
        """The day that the next step simulates."""
        return datetime.date.fromordinal(self.day)

    @property
    def fault(self) -> str | None:
        """The error that ended the run, or None."""
        return self._run.fault

    # --- orders -------------------------------------------------------------------------------------------------------

    def open_decisions(self, state: "State | str | None" = None) -> list[OpenDecision]:
        """Return the decisions that are still open.

        Args:
            state: An agent or id, or None for all states.

        Raises:
            ValueError: The id is unknown.
        """
        place = None if state is None else self.one("states", state).index
        return open_decisions(self.space, self.names, place)

    def decide(self, decision: OpenDecision, option: str, value: float = 0.0, whom: str | None = None) -> None:
        """Answer an open decision on behalf of its state.

        Args:
            decision: A decision from `open_decisions`, or the one passed to a policy.
            option: One of `decision.options`.
            value: The amount, for options that take one; see `order`.
            whom: The id or name of the ally, for a pledge or a telephone call.

        Raises:
            OrderRefused: The option is not available, or the order is refused.
        """
        if option not in decision.options:
            lawful = ", ".join(decision.options)
            raise OrderRefused(
                Refusal(None, f"{option!r} is not available to {decision.state} in this decision; choose from {lawful}")
            )
        organisation = None if decision.organisation is None else str(decision.organisation)
        refusal = self.order(str(decision.state), decision.kind, decision.subject, option, value, whom, organisation)
        if refusal is not None:
            raise OrderRefused(refusal)

    def order(
        self,
        state: str,
        kind: str,
        subject: int,
        option: str,
        value: float = 0.0,
        whom: str | None = None,
        organisation: str | None = None,
        by: str = "policy",
    ) -> Refusal | None:
        """Answer a decision or take an initiative today, on behalf of a state.

        Args:
            state: The id or name of the acting state.
            kind: A name from `kinds.DECISION_KINDS`.
            subject: The serial of the crisis, motion or deployment, or the number of the clause to amend.
            option: The name of an option of that kind.
            value: Troops, influence points, million USD, strength, burden or a clause's new value, depending on `kind`.
            whom: The id or name of the other state, if any.
            organisation: The id of the organisation, if any.
            by: Who chose, as a name from `kinds.DECIDERS`.

        Returns:
            None if the order is accepted, otherwise the refusal with its reason.
        """
        self._take()  # an order may need room in the ring buffers
        state, whom = self.names.state_id(state), whom and self.names.state_id(whom)
        arguments = (state, kind, subject, option, value, whom, organisation, by)
        if kind in ("offer", "demand") and (refusal := self._before_offer(arguments)):
            return refusal
        refusal = self._desk.order(*arguments)
        self._take()
        return refusal

    def edit(self, table: str, row: tuple[str, ...], field: str, value: float) -> None:
        """Set one field of the world state and log the edit.

        Args:
            table: The table, such as `"states"`.
            row: The row's ids, such as `("KGZ",)`.
            field: The field, such as `"stability"`.
            value: The new value.

        Raises:
            OrderRefused: The edit is invalid. Nothing is changed.
        """
        self._take()
        if table in EDITABLE and len(row) == len(sorts := row_names(self.names, table)):
            row = tuple(self.names.state_id(word) if one.sort == "states" else word for one, word in zip(sorts, row, strict=True))
        refusal = self._desk.edit(table, row, field, value)
        self._take()
        if refusal is not None:
            raise OrderRefused(refusal)

    # --- queries ------------------------------------------------------------------------------------------------------

    def at(self, table: str, place: int) -> Any:
        """Return the agent at index `place` of `table` (`"states"` or `"organisations"`), or None for -1."""
        agents: list = self._state_at if table == "states" else self._organisation_at
        return agents[place] if place >= 0 else None

    def one(self, table: str, named: Any) -> Any:
        """Resolve an agent or id to an agent.

        Args:
            table: `"states"` or `"organisations"`.
            named: An agent or id. For organisations, None means the one in focus.

        Raises:
            ValueError: The id is unknown.
        """
        if named is None and table == "organisations":
            return self.focus
        if not isinstance(named, str):
            return named
        if table == "states":
            return self.at(table, NameLookup(table, self.names.states).of(self.names.state_id(named)))
        return self.at(table, NameLookup(table, self.names.organisations).of(named))

    def state(self, code: str) -> State:
        """Return the state with the id or name `code`, such as `"KGZ"` or `"Kyrgyzstan"`.

        Raises:
            ValueError: The id is unknown.
        """
        return self.one("states", code)

    def organisation(self, code: str) -> Organisation:
        """Return the organisation with the id `code`, such as `"CSTO"`.

        Raises:
            ValueError: The id is unknown.
        """
        return self.one("organisations", code)

    @property
    def focus(self) -> Organisation:
        """The organisation in focus."""
        return self._organisation_at[int(self.space.world.now["focus"][0])]

    def digest(self) -> str:
        """Return the SHA-256 of the world state. Equal states have equal digests."""
        return self.space.digest()

    def motions(self) -> list[Motion]:
        """Return the open motions of all councils."""
        rows = self.space.world.proposals
        return [motion_from_row(rows[row], self.names) for row in np.flatnonzero(rows["stage"] == kinds.PROPOSAL_OPEN)]

    def crises(self) -> list[Crisis]:
        """Return the open crises."""
        rows = self.space.world.crises
        return [crisis_from_row(rows[row], self.names) for row in np.flatnonzero(rows["stage"] == kinds.CRISIS_OPEN)]

    @overload
    def observe(self, state: "State | str") -> Observation: ...
    @overload
    def observe(self, state: str | None = None, *subscription: Any, **keywords: Any) -> None: ...
    def observe(self, state: "State | str | None" = None, *subscription: Any, **keywords: Any) -> Observation | None:
        """Return a state's observation vector, for learning policies.

        Mesa's `Model` has a method of the same name. A call in its form, `observe(name, signal_type, handler)`,
        is passed on to it.

        Args:
            state: An agent or id.
            *subscription: The further arguments of Mesa's method.
            **keywords: Likewise.

        Returns:
            Values scaled to 0..1, with a name for each entry. None for a call in Mesa's form.

        Raises:
            TypeError: Neither a state nor Mesa's arguments are given.
            ValueError: The id is unknown.
        """
        if state is not None and not subscription and not keywords:
            return observe(self, self.one("states", state).index)
        if not (subscription or keywords):
            raise TypeError("call observe(state), or Mesa's observe(name, signal_type, handler)")
        subscribe: Any = super().observe
        return subscribe(**keywords) if state is None else subscribe(state, *subscription, **keywords)
