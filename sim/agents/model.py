"""The simulation as a Mesa model: one step is one day, and states and organisations are agents.

    from sim.agents.model import AllianceModel

Subclass `State` to decide for states (`state_class`). A policy is the simpler form: any callable `policy(model, decision)`. It is
called for each open decision of its state at the start of the deadline day, and returns the name of an option, or None to use the
built-in decision model. If all agents and policies return None, the run is byte-identical to the compiled engine's run of the
same scenario and seed.

The built-in model still takes initiatives (lobbying, pressure, offers) for such a state. Set the state's `played` to True to make
it act only on orders. Once `running` is False, the run cannot be continued.
"""

import datetime
import math
import os
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from functools import cached_property
from html import escape
from typing import Any

import numpy as np

from sim.agents.access import WorldAccess
from sim.agents.collector import ClockedCollector
from sim.agents.compat import (
    AgentSet,
    ContinuousSpace,
    drop_mesa_scenario,
    execute_events_before_step,
    is_clock_observed,
    keywords_in,
    next_scheduled,
    restart_clock,
    set_clock,
    show_time,
    space_with,
)
from sim.agents.consultation import Consultation
from sim.agents.news import CouncilRuling, News
from sim.agents.parameters import ParameterAttributes
from sim.agents.records import Event, event_from_row
from sim.agents.reporters import REPORTERS, member_count
from sim.agents.starts import as_overrides, last_day_of, opened, seed_of, with_parameters
from sim.agents.state_classes import StateClasses, classes_by_index, construct_states
from sim.agents.states import Organisation, State
from sim.narration.motions import motion_descriptions
from sim.results.counts import CHAIN
from sim.results.ledger import Ledger
from sim.rules.engine.day import AT_AN_ERROR, AT_THE_DAY, OF_ANYBODY, OF_NOBODY, TO_BE_DRAINED
from sim.rules.engine.pool_growth import resized
from sim.rules.engine.run import Drained, Run
from sim.rules.orders.dispatch import OpenDecision, decision_from_row
from sim.rules.orders.edits import Refusal
from sim.rules.orders.order_log import Desk, NameLookup, Orders
from sim.scenario.build import Start
from sim.scenario.models.name_index import Names
from sim.scenario.portable_start import Opening

Policy = Callable[["AllianceModel", OpenDecision], str | None]


class AllianceModel(WorldAccess, ParameterAttributes):
    """A Mesa model that simulates a scenario one day per step.

    Change the world state only through the agents, `order` and `edit`, so that the order log records every change. Each
    parameter, such as `vote_habit`, can be read as an attribute; assigning another number raises AttributeError, or in a
    subclass warns.

    Attributes:
        start: The initial state.
        orders: All accepted orders and edits. With the scenario and seed they determine the run.
        space: Read-only access to every table of the world state.
        states: The state agents, sorted by id. `agents_by_type[State]` has them as an `AgentSet`, whatever their classes.
        organisations: The organisation agents, sorted by id.
        tick: The number of days simulated.
    """

    _consultation: Consultation | None

    def __init__(
        self,
        scenario: "str | os.PathLike[str] | Opening | Start | Run" = "real-timeline",
        rng: Any = None,
        policies: Mapping[str, Policy] | None = None,
        crises: str = "scripted",
        uncertain: bool = False,
        until: datetime.date | str | None = None,
        collect: bool = True,
        on_event: Callable[[Event], None] | None = None,
        *,
        state_class: StateClasses = State,
        model_reporters: Mapping[str, Any] | None = None,
        agent_reporters: Mapping[str, Any] | None = None,
        covers: str | Sequence[str] | None = None,
        voting: str | None = None,
        force: str | float | Mapping[str, Any] | None = None,
        overrides: str | Iterable[str] = (),
        **parameters: Any,
    ) -> None:
        """Create a model at the start of the scenario's first day.

        Args:
            scenario: A scenario id or path, the result of `start_of`, or a `Run` to continue with its own seed. Mesa's
                `Scenario` object is read as further keywords: `rng`, parameters and `scenario`.
            rng: The seed; see `seed_of`.
            policies: A policy for each state that has one, by id or name.
            crises: `"scripted"`, `"drawn"` (randomly generated) or `"both"`.
            uncertain: Sample coded quantities from their ranges.
            until: The last day to simulate, as a date or ISO text. Defaults to the end of the scenario.
            collect: Record the reporters in `datacollector` at the start and after every step.
            on_event: Called with each event.
            state_class: A subclass of `State` for all states, or one by id or name, with `"*"` for the rest.
            model_reporters: Reporters in addition to `REPORTERS`, as Mesa's `DataCollector` takes them.
            agent_reporters: Likewise, for each agent. Organisations are agents too. An agent reports None for what it lacks.
            covers, voting, force: The treaty's three levers, with the values that a scenario takes.
            overrides: Further values as `path=value`, as `--set` takes them.
            **parameters: Model parameters, such as `vote_habit=0.8`. `seed` is accepted as another name for `rng`.

        Raises:
            ScenarioError: The scenario is invalid.
            TypeError: A keyword is not a parameter, or a class is not a subclass of `State`.
            ValueError: The seed, a state id, a parameter or `until` is invalid; or `crises`, `uncertain`, a lever or an
                override is given with a built scenario.
        """
        if (keywords := keywords_in(scenario)) is not None:
            scenario, own_rng = keywords.pop("scenario", "real-timeline"), keywords.pop("rng", None)
            rng, parameters = own_rng if rng is None and "seed" not in parameters else rng, keywords | parameters
        seed = parameters.pop("seed", None)  # not in the signature, or `mesa.batch_run` would rename its column `rng`
        if seed is not None and rng is not None:
            raise ValueError("give the seed as `rng` or as `seed`, not both")
        levers = {name: parameters.pop(name, given) for name, given in (("covers", covers), ("voting", voting), ("force", force))}
        changes = as_overrides(parameters.pop("overrides", overrides), levers)
        if isinstance(scenario, Run):
            if parameters or changes or seed is not None or rng is not None:
                raise ValueError("a run that has begun keeps its seed and parameters")
            self._run, self.start = scenario, opened(scenario.start, crises, uncertain)  # type: ignore[bad-argument-type]
        else:
            number = seed_of(seed if rng is None else rng)
            self.start = with_parameters(opened(scenario, crises, uncertain, changes), parameters)
            self._run = Run(self.start, number)
        self._check_stored_parameters()
        self._ledger = None if isinstance(scenario, Run) else Ledger(self._run.space.world)
        super().__init__(rng=self._run.seed)
        drop_mesa_scenario(self)
        self.seed_used = self._run.seed
        self.orders = Orders(self.start.digest)
        self.names = self.start.names
        self._is_living, self._is_in_step, self._clock_counts_days = False, False, True
        self.tick = 0
        self._forget_step()
        self.on_event = on_event
        self._last_day = last_day_of(until, self._run)
        self.policies = policies or {}
        self._sit_down()
        if isinstance(state_class, Mapping):
            state_class = self.names.by_state_id(state_class)
        classes = classes_by_index(state_class, self.names.states)
        self._state_at = [own.unregistered(self, index) for index, own in enumerate(classes)]
        self._organisation_at = [Organisation.unregistered(self, index) for index in range(len(self.names.organisations))]
        self.states = sorted(self._state_at, key=lambda state: state.code)
        self.organisations = sorted(self._organisation_at, key=lambda organisation: organisation.code)
        construct_states(self, self._state_at)  # only now, so that a user's constructor can read the whole world
        for organisation in self._organisation_at:
            organisation.__init__(self, organisation.index)
        if {type(state) for state in self.states} != {State}:
            self.agents_by_type[State] = AgentSet(self._state_at, random=self.random)  # type: ignore[unsupported-operation]
        self._consultation = Consultation(self, self._run, self.orders, self._state_at)
        self.collect = collect
        self.datacollector = ClockedCollector({**REPORTERS, **(model_reporters or {})}, dict(agent_reporters or {}))
        if collect:
            self.datacollector.collect(self)

    def _sit_down(self) -> None:
        """Bind the state view and the order log to the current run."""
        self._run.on_move = self._follow_run
        self._follow_run()
        self._consultation = None  # while the agents are being created

    def _follow_run(self) -> None:
        self.space = self._run.space.read_only()
        self._desk = Desk(self._run.space, self._run.setting, self.names, self.orders)
        self._orders_kept = -1
        """The number of orders and edits before the run's checkpoint."""

    @property
    def policies(self) -> dict[str, Policy]:
        """A copy of the policies by state id. Assign to replace them from today; an unknown id raises ValueError."""
        return {self.names.states[place]: policy for place, policy in self._policies.items()}

    @policies.setter
    def policies(self, policies: Mapping[str, Policy]) -> None:
        states = NameLookup("states", self.names.states)
        self._policies = {states.of(code): policy for code, policy in self.names.by_state_id(policies).items()}

    @cached_property
    def grid(self) -> ContinuousSpace:
        """A Mesa space with every state at the longitude and latitude of its capital, which `SpaceRenderer` draws."""
        traits = self._run.setting.traits
        return space_with(self, self._state_at, np.column_stack([traits["longitude"], traits["latitude"]]), margin=5.0)

    def __repr__(self) -> str:
        """Return the date, the seed and the members of the organisation in focus."""
        focus = self._organisation_at[int(self.space.world.now["focus"][0])]
        members = ", ".join(state.code for state in focus.members) or "no members yet"
        return f"<AllianceModel of {self.date}, seed {self.seed_used}: {members} in {focus.code}>"

    def _repr_html_(self) -> str:
        """Return a notebook table of the members with their stability and domestic support."""
        focus = self._organisation_at[int(self.space.world.now["focus"][0])]
        rows = "".join(
            f"<tr><td>{escape(state.title)}</td><td>{state.stability:.2f}</td><td>{state.seat(focus).opinion:.2f}</td></tr>"
            for state in focus.members
        )
        head = "<tr><th>member</th><th>stability</th><th>domestic support</th></tr>"
        return f"<p><b>{escape(focus.title)}</b>, {self.date}, seed {self.seed_used}</p><table>{head}{rows}</table>"

    # --- time ---------------------------------------------------------------------------------------------------------

    def _wrapped_step(self, *arguments: Any, **options: Any) -> None:
        """Guard Mesa's wrapper of `step`, which moves the clock first and, from 3.5 on, stalls after an unfinished step."""
        self._refuse_reentry()
        if self._is_in_step:  # the last one raised, or this model was copied during it
            restart_clock(self, self.tick if self._clock_counts_days else int(self.time))
        self._is_in_step = True
        super()._wrapped_step(*arguments, **options)
        self._is_in_step = False

    def step(self) -> None:
        """Call the agents and policies, simulate one day and report its events. Does nothing once the run has ended.

        Raises:
            AgentError: A method of an agent raised an exception, gave an illegal answer or exceeded its time limit.
            RuntimeError: Called from a policy, listener or reporter during a step.
        """
        if not self.running:
            return
        with self._living():
            self._advance(self.day + 1, moves_clock=False)
            if self.collect:
                self.datacollector.collect(self)

    def go_to(self, day: datetime.date | str) -> None:
        """Advance to the start of a day. The run is the same as with `step`, but faster, and `datacollector` gets no rows.

        Mesa's clock counts the days, unless a subclass calls this from its own `step`: then it goes on counting steps.

        Args:
            day: The day to stop before, as a date or ISO text. The model stops earlier if the run ends or `running` is
                cleared.

        Raises:
            ValueError: `day` is in the past.
            AgentError, RuntimeError: As for `step`.
        """
        day = datetime.date.fromisoformat(day) if isinstance(day, str) else day
        if day < self.date:
            raise ValueError(f"cannot go back to {day}: the model is already at {self.date}")
        with self._living():
            self._clock_counts_days &= self.time == self.tick
            try:
                if self.running:
                    self._advance(min(day.toordinal(), self._last_day + 1), self._clock_counts_days)
            finally:
                if self._clock_counts_days and self.time > self.tick:  # an observed clock had moved, and the day failed
                    restart_clock(self, self.tick)

    def replay(self, orders: Orders) -> None:
        """Give the orders of another run again, each on its day, and stop on the day of the last one.

        Create the model with the scenario, seed and parameters of that run, and without its agents or policies.

        Raises:
            ValueError: The orders belong to another scenario, or one of them is refused.
        """
        if orders.scenario and orders.scenario != self.start.digest:
            raise ValueError(f"these orders belong to scenario {orders.scenario[:12]}, not to {self.start.digest[:12]}")
        for number, entry in enumerate([*orders], 1):
            self.go_to(entry["day"])
            is_due = self.date.isoformat() == entry["day"]
            refusal = self._desk.give(entry) if is_due else Refusal(None, f"the run has stopped on {self.date}")
            if refusal is not None:
                raise ValueError(f"order {number} of {entry['day']} is refused on replay: {refusal.text}")
            self._take()

    def live(self, end: int) -> Iterator[Drained]:
        """Advance to the ordinal day `end` and yield the raw events and rulings. `Run.live` calls this for a run with agents."""
        with self._living():
            self._advance(end, moves_clock=True, can_halt=False)  # a batch's runs all cover the same days
        for part, _ in self._parts:
            yield part
        yield Drained(self.space.world.chronicle[:0].copy(), [], AT_THE_DAY if self.fault is None else AT_AN_ERROR)

    def recall(self, past: "list[News]") -> None:
        """Pass earlier news to the agents' hooks, so that they remember a history that they did not live through.

        They keep what they note in their own attributes. Orders and edits that they give meanwhile are undone.
        """
        if self._consultation is not None and self._consultation.watched:
            today = self._run.space.buffer.copy()
            self._consultation.news.extend(past)
            self._consultation.deliver()
            self._run.space.take(today)
            self.orders.entries.clear()

    def _refuse_reentry(self) -> None:
        """Guard against re-entrant stepping, which would simulate the same day twice."""
        if self._is_living:
            raise RuntimeError(
                f"a policy, listener or reporter cannot step the model that calls it: {self.date} is still being simulated"
            )

    @contextmanager
    def _living(self) -> Iterator[None]:
        """Begin a step or a jump."""
        self._refuse_reentry()
        self._is_living = True
        self._forget_step()
        try:
            yield
        finally:
            self._is_living = False

    def _advance(self, end: int, moves_clock: bool, can_halt: bool = True) -> None:
        """Simulate up to, but not including, `end`. Python runs only on the mornings on which somebody is needed.

        With `can_halt`, an event or an agent that clears `running` ends it early.
        """
        agents = self._consultation
        assert agents is not None
        run, today = self._run, self.day
        while today < end and run.fault is None:
            if moves_clock:
                execute_events_before_step(self)
            if can_halt and not self.running:
                break
            if moves_clock:  # Mesa moves the clock before each step, and a recorder stores what it then sees under the old time
                show_time(self, self.tick + 1)
            if self._policies:
                self._consult()
            stop = agents.begin_day(self._next_pause(end, moves_clock))
            stop = min(stop, self._next_pause(end, moves_clock))  # an agent may have scheduled an event, or halted the model
            if self._policies:
                self._simulate(today + 1, OF_NOBODY)
            self._simulate(stop, OF_ANYBODY if self._policies else OF_NOBODY)
            self.tick += run.day - today
            today = run.day
            self.running = self.running and today <= self._last_day
            if moves_clock:
                show_time(self, self.tick)
            if agents.watched or self.on_event is not None or self.names.has_renames:  # the others can wait
                self._take()
                agents.deliver()
            if moves_clock:
                set_clock(self, self.tick)
        self.running = self.running and run.fault is None
        self._take()

    def _next_pause(self, end: int, moves_clock: bool) -> int:
        """Return the next morning, at most `end`, on which Mesa's clock, its events or `running` need attention."""
        if not self.running or (moves_clock and is_clock_observed(self)):
            return self.day + 1
        return max(self.day + 1, min(end, self.day + next_scheduled(self) - self.tick)) if moves_clock else end

    def _simulate(self, day: int, stop_for_answers: int) -> None:
        while True:
            if self._orders_kept != len(self.orders.entries):
                self._orders_kept = len(self.orders.entries)
                self._run.checkpoint()
            if self._run.simulate(day, stop_for_answers) != TO_BE_DRAINED:
                return
            self._take()

    def _consult(self) -> None:
        """Call the policies for the decisions due today, also for those that an answer opens."""
        rows, asked = self.space.world.decisions, 0
        while (due := (rows["serial"] > asked) & (rows["option"] < 0) & (rows["deadline"] <= self.day)).any():
            asked = rows["serial"][due].max()
            for row in np.flatnonzero(due):
                policy = self._policies.get(int(rows["state"][row]))
                if policy is not None and rows["option"][row] < 0 and 0 < rows["serial"][row] <= asked:
                    decision = decision_from_row(self.space, int(row), self.names)
                    if (chosen := policy(self, decision)) is not None:
                        self.decide(decision, chosen)

    def _before_offer(self, order: tuple[Any, ...]) -> Refusal | None:
        if self._consultation is None:
            raise RuntimeError("no offer can be made while the agents are being created; make it in `step` or a hook")
        return self._consultation.before_offer(order)

    # --- events -------------------------------------------------------------------------------------------------------

    def _forget_step(self) -> None:
        self._parts: list[tuple[Drained, Names]] = []
        self._chronicle: list[Event] = []
        self._worded = 0
        """How many of `_parts` are in `_chronicle`. Putting events into words costs more than simulating them."""
        self._rulings: list[CouncilRuling] = []

    @property
    def chain(self) -> Mapping[str, float]:
        """The counts from appeal to outcome so far, by their columns in `runs.parquet`. NaN in a model that continues a `Run`."""
        self._take()
        counts = dict.fromkeys(CHAIN, math.nan) if self._ledger is None else self._ledger.counts(self.space.world)
        return counts | {"members_end": member_count(self)}

    @property
    def rulings(self) -> list[CouncilRuling]:
        """The council rulings since the last step began."""
        self._take()
        return self._rulings

    @rulings.setter
    def rulings(self, rulings: list[CouncilRuling]) -> None:
        self._rulings = rulings

    @property
    def chronicle(self) -> list[Event]:
        """The events since the last step began."""
        self._take()
        for part, names in self._parts[self._worded :]:
            motions = motion_descriptions(part.rulings, names)
            self._chronicle += [event_from_row(row, names, motions) for row in part.events]
        self._worded = len(self._parts)
        return self._chronicle

    @chronicle.setter
    def chronicle(self, events: list[Event]) -> None:
        self._chronicle, self._worded = events, len(self._parts)

    def _take(self) -> None:
        """Drain the ring buffers into `chronicle` and `rulings`, queue the news for the agents, and notify `on_event`."""
        if not self._run.has_news:
            return
        if self._ledger is not None:
            self._ledger.note(self._run.space.world, self._run.setting)
        events, rulings = self._run.drain()
        known = len(self.chronicle) if self.on_event is not None else 0
        self.names = self.names.with_renames(events)
        self._parts.append((Drained(events, rulings, TO_BE_DRAINED), self.names))
        self._rulings += [CouncilRuling.of(ruling, self.names) for ruling in rulings]
        if self._consultation is not None:
            self._consultation.hear(events, rulings)
        if self.on_event is not None:
            for event in self.chronicle[known:]:
                self.on_event(event)

    # --- pickling -----------------------------------------------------------------------------------------------------

    def __getstate__(self) -> dict[str, Any]:
        """Return the picklable state, with the world's bytes in place of its views. Agents can look ahead on a copy."""
        inherited: Any = super().__getstate__()  # from 3.5.4 on, Mesa makes its subscribers picklable
        kept = inherited | {"_is_living": False}
        for part in ("_run", "space", "_desk", "_consultation"):
            del kept[part]
        kept["_kept"] = self.space.content(), list(self._consultation.news if self._consultation else ())
        return kept | {"_layout": self.space.drawn}

    def __setstate__(self, kept: dict[str, Any]) -> None:  # type: ignore[bad-override-param-name]
        """Restore the world state from its bytes and rebuild the views."""
        content, news = kept.pop("_kept")
        drawn = kept.pop("_layout", kept["start"].space.drawn)
        restore = getattr(super(), "__setstate__", self.__dict__.update)
        restore(kept)
        self._run = Run(self.start, self.seed_used)
        self._run.move_to(resized(self._run.space, drawn))
        self._run.space.take(content)
        self._sit_down()
        self._consultation = Consultation(self, self._run, self.orders, self._state_at)
        self._consultation.news.extend(news)
