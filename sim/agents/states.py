"""States and organisations as Mesa agents: live views of rows in the world state.

Every field of a table is an attribute, documented with its meaning, unit and range. Reads go straight to the world state, so a
view is never stale. A write is an external edit: it is range-checked, logged and reported in the chronicle. An invalid value
raises `OrderRefused` (a ValueError) and changes nothing. References to states and organisations read as agents, enumerations (a
status, a decision rule) as names, and flags as bool.
"""

from collections.abc import Collection, Sequence
from typing import Any, ClassVar, NoReturn, Protocol, Self, cast

from sim.agents.compat import Agent, Model
from sim.agents.decisions import Decision
from sim.agents.news import CouncilRuling, Offer
from sim.agents.protocols import ModelView
from sim.agents.records import Crisis
from sim.agents.views import View
from sim.narration.levers import describe_force
from sim.rules.orders.edits import Refusal
from sim.rules.vocab import kinds
from sim.rules.world.tables.polity import CHARTERS, ORGANISATIONS, PAIRS, PROCEDURES, SEATS, STATES
from sim.utils.language.translation import translate_message

METHODS = ("decide", "motive", "step", "on_ruling", "on_crisis", "on_offer")
"""The methods of `State` that a subclass may define."""
CLASS_SETTINGS = ("decides", "motive_name", "reproducible")
"""The attributes of `State` that are read from the class, never from an instance."""
NOT_INITIATIVES = {"attack": "decide", "reply": "decide", "motive": "motive"}
"""Kinds of order that have an effect only on their occasion, and the method of `State` that is called on it."""


class AgentHost(ModelView, Protocol):
    """A model together with its state agents."""

    @property
    def states(self) -> "Sequence[State]": ...
    @property
    def day(self) -> int: ...


class Named(View, Agent):  # type: ignore[inconsistent-inheritance]
    """An agent with its own table row and a scenario id."""

    model: AgentHost  # type: ignore[bad-override]
    _stored = ("model", "index")  # and whatever the constructor of Mesa's `Agent` sets, which depends on its version

    def __init__(self, model: AgentHost, index: int) -> None:
        """Create the agent for row `index` of its table in `model`."""
        vars(self).pop("index", None)  # from `unregistered`; Mesa may set its own attributes only while it is missing
        super().__init__(cast(Model, model))  # a protocol cannot state that it is also a Mesa model
        self.index = index

    @classmethod
    def unregistered(cls, model: AgentHost, index: int) -> Self:
        """Return an agent that can read its row but whose constructor is still to be called, so that others can refer to it."""
        agent = cls.__new__(cls)
        vars(agent).update(model=model, index=index)
        return agent

    @property
    def place(self) -> tuple[int]:
        """The row's index in its table."""
        return (self.index,)

    @property
    def row(self) -> tuple[str]:
        """The row's id, as the order log records it."""
        return (self.code,)

    @property
    def code(self) -> str:
        """Its id in the scenario, such as KGZ or CSTO."""
        return getattr(self.model.names, self.table.name)[self.index]

    @property
    def title(self) -> str:
        """Its display name."""
        return self.model.names.text(self.table.name, self.index)

    def remove(self) -> NoReturn:
        """Raise RuntimeError: the simulation would go on with this agent, whatever Mesa's lists say."""
        raise RuntimeError(
            f"{self.code} cannot be removed from a running model. To end a membership, set `state.seat().status = 'left'`; to "
            "end a state, use the scenario effect `dissolve`; to replace its agent, pass `state_class` to the model"
        )


class State(Named):
    """A state, with its own variables, its relations to other states and its memberships.

    Subclass it to decide for states. The model calls `decide`, `motive`, `step` and the `on_` hooks where they are defined, at
    the start of a day and only while the state exists.
    """

    table = STATES
    decides: ClassVar[Collection[str] | None] = None
    """The kinds of decision for which `decide` is called; None for all but "own_help". Fewer kinds make a run faster."""
    motive_name: ClassVar[str] = "own motive"
    """The name of `motive` in explanations and results."""
    time_limit: ClassVar[float | None] = 60.0
    """Seconds that one call of a method may take; None for no limit, as in a debugger."""
    reproducible: ClassVar[bool] = True
    """Whether a seed determines its choices. Experiments check this, unless it is False."""

    def __setattr__(self, name: str, value: Any) -> None:
        """Set an attribute. Raises AttributeError for one that the model needs for itself, or that it would never read."""
        if name in CLASS_SETTINGS or (name in METHODS and callable(value) and not defines(type(self), name)):
            raise AttributeError(f"the model reads {name} from the class; define it in the class body, not on an instance")
        if name in RESERVED and (name not in self._stored or vars(self).get(name, value) != value):
            raise AttributeError(f"State uses the name {name!r} itself; give an attribute of your own another name")
        super().__setattr__(name, value)

    def decide(self, decision: Decision) -> str | None:
        """Return one of `decision.options`, or None to leave the decision to the built-in judgement."""
        return None

    def motive(self, decision: Decision) -> float | None:
        """Return what to add to the built-in motives of a vote, in logits from -100 to 100. Positive values favour yes."""
        return None

    def on_ruling(self, ruling: CouncilRuling) -> None:
        """Hear of a ruling of any council, on the morning after it."""

    def on_crisis(self, crisis: Crisis) -> None:
        """Hear of a new crisis anywhere, on the morning after it began."""

    def on_offer(self, offer: Offer) -> None:
        """Hear that an offer to or from this state was accepted or refused."""

    def step(self) -> None:
        """Act at the start of every day. This makes a run far slower than the other methods do.

        The model calls it unless your own code, such as `shuffle_do("step")`, has done so that day.
        """

    def order(
        self, kind: str, option: str, subject: int = 0, value: float = 0.0, whom: "State | str | None" = None
    ) -> Refusal | None:
        """Take an initiative today, such as `order("membership", "freeze")`, in the organisation in focus or on a motion.

        Arguments and result are those of `AllianceModel.order`.

        Raises:
            ValueError: A name is unknown, or `kind` is one of `NOT_INITIATIVES`.
        """
        if kind in NOT_INITIATIVES:
            raise ValueError(f"{kind} is not an initiative; return it from `{NOT_INITIATIVES[kind]}` when the state is asked")
        other = whom.code if isinstance(whom, State) else whom
        return self.model.order(self.code, kind, subject, option, value, other, self.model.focus.code)

    def seat(self, organisation: "Organisation | str | None" = None) -> "Seat":
        """Return the state's membership in an organisation.

        Args:
            organisation: An agent or id. Defaults to the organisation in focus.

        Raises:
            ValueError: The id is unknown.
        """
        return Seat(self.model.one("organisations", organisation), self)

    def towards(self, other: "State | str") -> "Relation":
        """Return the state's relation to another state.

        Args:
            other: An agent or id.

        Raises:
            ValueError: The id is unknown.
        """
        return Relation(self, self.model.one("states", other))

    def affinity_to(self, other: "State | str") -> float:
        """Return its affinity to the government of `other`, from -1 to 1. Arguments and errors are those of `towards`."""
        return self.towards(other).affinity

    def dependence_on(self, other: "State | str") -> float:
        """Return its dependence on `other`, from 0 to 1. Arguments and errors are those of `towards`."""
        return self.towards(other).dependence

    def fear_of(self, other: "State | str") -> float:
        """Return the threat it perceives from `other`, from 0 to 1. Arguments and errors are those of `towards`."""
        return self.towards(other).threat

    @property
    def is_member(self) -> bool:
        """Whether it has the duties of a member of the organisation in focus."""
        return self.seat().is_member

    @property
    def status(self) -> str:
        """Its status in the organisation in focus, by name (`kinds.SEAT_STATUSES`)."""
        return self.seat().status

    @property
    def opinion(self) -> float:
        """Domestic support for the organisation in focus, from 0 to 1."""
        return self.seat().opinion

    @opinion.setter
    def opinion(self, value: float) -> None:
        self.seat().opinion = value

    @property
    def grievance(self) -> float:
        """Its disappointment with the organisation in focus, 0 to 1."""
        return self.seat().grievance

    @grievance.setter
    def grievance(self, value: float) -> None:
        self.seat().grievance = value

    def __repr__(self) -> str:
        """Return its id, status, stability and readiness."""
        return f"<State {self.code}: {self.status}, stability {self.stability:.2f}, readiness {self.readiness:.2f}>"


RESERVED = frozenset(
    {*State._stored, "table", "order", "seat", "towards", "affinity_to", "dependence_on", "fear_of"}
    | {name for name in dir(State) if isinstance(own := getattr(State, name), property) and own.fset is None}
)
"""The names of `State` that cannot hold a value of the user's."""


def defines(state_class: type[State], method: str) -> bool:
    """Return whether a class replaces one of the empty `METHODS` of `State`."""
    return getattr(state_class, method) is not getattr(State, method)


class DailyStep:
    """Stands in for a state's `step` and notes its day, so that the model does not repeat a call such as `shuffle_do("step")`."""

    def __init__(self, state: State) -> None:
        """Wrap the state's method."""
        self.state, self.method, self.last_day = state, state.step, 0

    def __call__(self, *arguments: Any, **options: Any) -> Any:
        """Call the method."""
        result = self.method(*arguments, **options)
        self.last_day = self.state.model.day
        return result


class Organisation(Named):
    """An organisation, with its current variables, members and charter."""

    table = ORGANISATIONS

    def seat(self, state: State | str) -> "Seat":
        """Return a state's membership in this organisation.

        Args:
            state: An agent or id.

        Raises:
            ValueError: The id is unknown.
        """
        return Seat(self, self.model.one("states", state))

    @property
    def members(self) -> list[State]:
        """The states with the duties of members, in the order of their ids."""
        return [state for state in self.model.states if self.seat(state).is_member]

    @property
    def charter(self) -> "Charter":
        """Its charter."""
        return Charter(self)

    @property
    def rapid_force(self) -> str:
        """The men, the readiness and the stations of its rapid reaction force today, in words."""
        return translate_message(describe_force(self.model.space.world, self.index, self.model.names), self.model.names.language)

    def __repr__(self) -> str:
        """Return its id, member count and credibility."""
        return f"<Organisation {self.code}: {len(self.members)} members, credibility {self.credibility:.2f}>"


class Seat(View):
    """A state's membership in an organisation. One exists for every pair; `status` says whether the state belongs."""

    table = SEATS
    _stored = ("model", "organisation", "state")

    def __init__(self, organisation: Organisation, state: State) -> None:
        """Create the view of `state`'s membership in `organisation`."""
        self.model = state.model
        self.organisation, self.state = organisation, state

    @property
    def place(self) -> tuple[int, int]:
        """The organisation and state indices."""
        return self.organisation.index, self.state.index

    @property
    def row(self) -> tuple[str, str]:
        """The organisation and state ids."""
        return self.organisation.code, self.state.code

    @property
    def is_member(self) -> bool:
        """Whether it carries the duties of a member: member, under notice, or frozen."""
        return kinds.SEAT_STATUSES.index(self.status) in kinds.IN

    def __repr__(self) -> str:
        """Return the state, organisation and status."""
        return f"<Seat of {self.state.code} in {self.organisation.code}: {self.status}>"


class Relation(View):
    """The directed relation of one state to another."""

    table = PAIRS
    _stored = ("model", "state", "other")

    def __init__(self, state: State, other: State) -> None:
        """Create the view of the relation of `state` to `other`."""
        self.model = state.model
        self.state, self.other = state, other

    @property
    def place(self) -> tuple[int, int]:
        """The indices of both states."""
        return self.state.index, self.other.index

    @property
    def row(self) -> tuple[str, str]:
        """The ids of both states."""
        return self.state.code, self.other.code

    def __repr__(self) -> str:
        """Return both ids and the affinity."""
        return f"<{self.state.code} towards {self.other.code}: affinity {self.affinity:+.2f}>"


class Charter(View):
    """The charter of an organisation."""

    table = CHARTERS
    _stored = ("model", "organisation")

    def __init__(self, organisation: Organisation) -> None:
        """Create the view of `organisation`'s charter."""
        self.model = organisation.model
        self.organisation = organisation

    @property
    def place(self) -> tuple[int]:
        """The organisation's index."""
        return (self.organisation.index,)

    @property
    def row(self) -> tuple[str]:
        """The organisation's id."""
        return (self.organisation.code,)

    def procedure(self, matter: str) -> "Procedure":
        """Return the council's decision procedure for a matter.

        Args:
            matter: A name from `kinds.MATTERS`.

        Raises:
            ValueError: The matter is unknown.
        """
        return Procedure(self.organisation, matter)

    def __repr__(self) -> str:
        """Return the organisation's id."""
        return f"<Charter of {self.organisation.code}>"


class Procedure(View):
    """How the council of an organisation decides on a matter."""

    table = PROCEDURES
    _stored = ("model", "organisation", "matter")

    def __init__(self, organisation: Organisation, matter: str) -> None:
        """Create the view of `organisation`'s procedure for `matter`. Raises ValueError if it is not in `kinds.MATTERS`."""
        if matter not in kinds.MATTERS:
            raise ValueError(f"matter must be one of {', '.join(kinds.MATTERS)}, not {matter!r}")
        self.model = organisation.model
        self.organisation, self.matter = organisation, matter

    @property
    def place(self) -> tuple[int, int]:
        """The organisation and matter indices."""
        return self.organisation.index, kinds.MATTERS.index(self.matter)

    @property
    def row(self) -> tuple[str, str]:
        """The organisation's id and the matter."""
        return self.organisation.code, self.matter

    def __repr__(self) -> str:
        """Return the organisation, matter and decision rule."""
        return f"<Procedure of {self.organisation.code} on {self.matter}: {self.rule}>"
