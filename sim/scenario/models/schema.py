"""The scenario schema: every key with its type, unit, range and meaning. The JSON Schema is generated from it.

A scenario is a folder (or one file) of YAML; `include:` names further files of the same folder whose keys are merged in.
Dates are `YYYY-MM-DD` strings. A *coded* quantity is a number, or a number with its range and source, or a
series of these by date.
"""

from datetime import date
from typing import Annotated, Any, ClassVar, Literal

from pydantic import AfterValidator, BeforeValidator, Field, model_validator

from sim.scenario.models.bookmarks import BookmarkEntry
from sim.scenario.models.calendars import CalendarEntry
from sim.scenario.models.card_logic.card_events import TRIGGER_NOTE
from sim.scenario.models.cards import CardEntry
from sim.scenario.models.charters import Charter, Covers, WrittenForce
from sim.scenario.models.clauses import ClauseEntry, OfficeRiskEntry
from sim.scenario.models.common import (
    Called,
    CrisisKind,
    Day,
    Days,
    Identifier,
    OrganisationKind,
    Positive,
    Quantity,
    SeatStatus,
    Series,
    Share,
    Strict,
    Text,
)
from sim.scenario.models.crises import ActorEntry, At, AxisEntry, CrisisEffect, FrontTownEntry, Located, TownEntry
from sim.scenario.models.effects import Effect
from sim.scenario.models.endings import EndingEntry, IndicatorEntry
from sim.scenario.models.facts import FactEntry
from sim.scenario.models.flags import FlagEntry
from sim.scenario.models.history_entries import ExplainsEntry, GovernmentEntry, Pair, Reference, RiskEntry
from sim.scenario.models.maps import MapEntry
from sim.scenario.models.objectives import Difficulty, ExpectEntry, MeasureEntry, ObjectiveEntry, QuestionEntry, WatchEntry
from sim.scenario.models.portraits import PortraitEntry
from sim.scenario.models.resources import Amount, BudgetEntry, GarrisonEntry, RouteEntry, StockEntry, SupplyEntry
from sim.scenario.models.rungs import StandingForce
from sim.scenario.models.threads import ThreadEntry
from sim.scenario.models.triggers import Hazard, Hooked, RateEntry
from sim.scenario.reader.formats import FORMAT


class Capital(Located):
    """A state's capital, from which distances are measured."""

    example: ClassVar[str] = "{name: Bishkek, at: [74.6, 42.87]}"
    name: Text


class StateEntry(Strict):
    """A state."""

    name: Text
    capital: Capital
    neighbours: list[Identifier] = Field(default_factory=list, description="states with a land border; either side may list it")
    population: Series = Field(description="persons")
    gdp: Series = Field(description="USD at current prices")
    active_military: Series = Field(description="persons")
    democracy: Series = Field(0.4, description="electoral democracy index, 0 to 1")
    stability: Series = Field(0.6, description="the government's control of the country, 0 to 1")
    readiness: Series = Field(0.3, description="share of the forces ready to deploy immediately, 0 to 1")
    opinion: Series = Field(0.5, description="domestic support for the organisation in focus, 0 to 1")
    engaged: Share = Field(0.0, description="share of forces committed elsewhere on the first day")
    neutral: bool = Field(False, description="stays out of alliances by law")
    great_power: bool = Field(
        False, description="global reach, a veto in the arbiter, a higher cost of fighting it, and a deterrent against war"
    )
    territory: bool = Field(True, description="false for a government without land, which has no borders, risings or coups")
    lift: Amount = Field(
        0.0, description="units of transport, such as convoys, that its routes share between supplies and forces"
    )
    troops_at_home: Day | None = Field(None, description="day from which its doctrine forbids sending troops abroad")
    party_army: Day | None = Field(
        None,
        description="day from which the army belongs to a party that seized power by force, or to a ruling ethnic group",
    )
    appears: Day | None = Field(None, description="first day of a state that does not exist from the start")
    towns: dict[Identifier, TownEntry] = Field(
        default_factory=dict, description="largest first; crises that specify no places are fought here"
    )
    front_towns: dict[Identifier, FrontTownEntry] = Field(
        default_factory=dict, description="further towns for invasions, which no other crisis, card or condition uses"
    )
    approaches: dict[Identifier, list[AxisEntry]] = Field(
        default_factory=dict,
        description="by neighbour, the main axis of an invasion and perhaps a second; under `sea`, one axis for each coast",
    )
    flag: FlagEntry | None = Field(
        None, description="its flag; defaults to the flag of the country with this code, or else a plain shield with its letters"
    )
    government: GovernmentEntry = Field(default_factory=GovernmentEntry)
    playable: bool = Field(False, description="whether a player may govern it in the game")
    difficulty: Difficulty | None = Field(None, description="difficulty, shown on the selection screen")
    briefing: Text | None = Field(None, description="briefing shown to its player at the start")
    objectives: dict[Identifier, ObjectiveEntry] = Field(alias="goals", default_factory=dict)
    source: str | None = None


class PairEntry(Strict):
    """The relations between two states, in the order of the key `A-B`."""

    affinity: Series = Field(0.0, description="how close the governments are, -1 to 1 (symmetric)")
    dependence: Series = Field(0.0, description="how far the first depends on the second, 0 to 1")
    dependence_back: Series = Field(0.0, description="how far the second depends on the first, 0 to 1")
    grievance: Share = Field(0.0, description="the first state's grievance against the second on the first day")
    grievance_back: Share = Field(0.0, description="the second state's grievance against the first on the first day")
    source: str | None = None


class DisputeEntry(Strict):
    """A declared dispute between two states, for which crises may be randomly generated."""

    between: tuple[Identifier, Identifier] = Field(strict=False)
    over: Text | None = Field(None, description="what it is about")
    since: Day | None = None
    until: Day | None = None
    severity: float = Field(1.0, ge=0, le=10, description="multiplier of the base rate of clashes")
    delimited: bool = Field(True, description="whether the border is agreed")
    tension: Share = 0.3
    first_initiates: bool = Field(False, description="only the first side would open fire")
    claim: Literal["land", "border"] | None = Field(
        None,
        description="`land` if they dispute who rules a territory, which makes a war likelier; `border` for a line or a passage. "
        "Without it, a `severity` of 1 or more means `land`",
    )
    piece: Identifier | None = Field(None, description="the piece of the map that the first side takes if it wins a war over it")
    rivals: bool = Field(False, description="the two regard each other as enemies; used by living history")
    treaty_territory: bool = Field(True, description="whether the target's treaties cover the land; used by living history")
    source: str | None = None


class SeatEntry(Strict):
    """A state's membership on the first day."""

    status: SeatStatus = "member"
    dues_share: Share = 0.0
    weight: Positive = 1.0
    opinion: Share | None = None
    signed_force: bool = False
    case_by_case: bool = False
    grievance: Share = 0.0


class HabitsEntry(Strict):
    """How an alliance differs from the scenario's weights when an outside state attacks a member on treaty territory."""

    appeal: Annotated[float, Field(ge=-10, le=10)] = Field(
        0.0, description="logits added to the member's decision to appeal, and to the alarm that shapes its request"
    )
    help: Annotated[float, Field(ge=-10, le=10)] = Field(
        0.0, description="logits added to each member's votes on the attack, and to its decision to send troops"
    )


class OrganisationEntry(Strict):
    """An organisation: the alliance in focus, a rival, a union, an arbiter or a forum."""

    name: Text
    short: Called | None = Field(
        None, description="the name used in sentences, such as `the CSTO`, optionally by year or date; defaults to its name"
    )
    treaty: Text | None = Field(None, description="what its members sign, such as `the North Atlantic Treaty`")
    kind: OrganisationKind = "alliance"
    headquarters: Text | None = Field(None, description="the city of its seat, shown by `article4 article`")
    rapid_force: str | None = Field(None, description="the short name of its rapid reaction force, such as KSOR")
    leading: Identifier | None = None
    appears: Day | None = None
    in_force: Day | None = None
    credibility: Share = 0.5
    cohesion: Share = 0.5
    interoperability: Share = 0.3
    chair: Identifier | None = None
    secretary: Identifier | None = None
    secretaries: dict[Identifier, list[Text]] = Field(
        default_factory=dict,
        description="by state, the names of its candidates for secretary general; with this key, further names are invented",
    )
    next_renewal: Day | None = None
    channel: Share = 0.0
    air_defence: Share = 0.0
    arms_discount: Share = 0.0
    habits: HabitsEntry = Field(default_factory=HabitsEntry, description="its own readiness to ask and to help in a war")
    members: dict[Identifier, SeatEntry] = Field(default_factory=dict)
    one_army: bool = Field(False, description="whether its members share one army, which the chronicle reports as a single force")
    charter: Charter = Field(default_factory=Charter)
    source: str | None = None


class UnitEntry(Strict):
    """A unit assigned to a collective force."""

    organisation: Identifier
    owner: Identifier
    name: Text
    force: StandingForce
    personnel: Positive
    formed: bool = Field(True, description="false for a unit that is formed later by an event")
    home: Identifier | None = Field(None, description="the host state; defaults to the owner")
    since: Day | None = None
    until: Day | None = None
    readiness: Share = 0.5
    source: str | None = None


class BaseEntry(Strict):
    """A military base on foreign territory."""

    name: Text
    host: Identifier
    holder: Identifier
    at: At | None = Field(None, description="longitude and latitude; defaults to a town in its name, or near the capital")
    piece: Identifier | None = Field(
        None, description="the map piece where it is located; a third party that takes the piece closes the base"
    )
    since: Day
    until: Day | None = None
    personnel: Positive = 0.0
    combat: Share = Field(1.0, description="the share of its personnel that are combat troops; 0 for a radar or a test range")
    source: str | None = None


TRIGGER_KEYS = ("at", "after", "on", "when", "hazard")
"""The keys that specify an event's trigger."""


class EventEntry(Strict):
    """A scripted event, triggered by a date, another event, a hook, a condition or a hazard."""

    title: Text | None = None
    presumes: str | None = Field(
        None, description="what the title takes for granted, such as `recorded_leader(UKR)`; the event happens either way"
    )
    plain_title: Text | None = Field(None, description="the title if `presumes` does not hold; without it, none is shown")
    narrative: Text | None = Field(None, description="the event as a past-tense clause for the article, to follow a date")
    in_article: bool = Field(True, description="false keeps the title and messages of a minor event out of the article")
    at: Day | None = None
    beyond_span: bool = Field(False, description="the event belongs after the span, and happens only if the span is extended")
    after: Identifier | None = None
    delay: Days = Field(0, description="days after the trigger given by `after` or `on`")
    when: str | None = None
    on: Hooked | None = Field(None, description="an engine hook; the event follows on the next day")
    hazard: Hazard | None = Field(None, description="yearly rate")
    requires: str | None = Field(None, alias="if", description="condition without which the event is skipped")
    occurs: Literal["fixed", "decided", "conditioned"] = "fixed"
    risk: RiskEntry | None = None
    explains: ExplainsEntry | None = None
    decider: Identifier | None = None
    once: bool = True
    cooldown: Days = Field(0, description="days before it may happen again")
    crisis: CrisisEffect | None = None
    do: list[Effect] = Field(default_factory=list, description="effects, each a mapping with one key")
    source: str | None = None
    note: str | None = None
    like: Identifier | None = Field(None, description="the template under `templates` that this event is based on")
    with_: dict[Identifier, str | float | bool] = Field(
        default_factory=dict, alias="with", description="the template's placeholders and their values"
    )
    then: dict[Identifier, dict[str, Any]] = Field(
        default_factory=dict, description="follow-up events by short name: `then: {summit: ...}` in `coup` defines `coup-summit`"
    )
    for_: str | list[str] | None = Field(
        None,
        alias="for",
        description="a group, a list of states or `members(ORGANISATION)`: creates one event per state, referred to as `it`",
    )

    @model_validator(mode="after")
    def _one_trigger(self) -> "EventEntry":
        triggers = [name for name in TRIGGER_KEYS if getattr(self, name) is not None]
        if triggers not in (["at"], ["after"], ["on"], ["when"], ["hazard"], ["when", "hazard"]):
            keys = ", ".join(f"`{key}`" for key in TRIGGER_KEYS)
            raise ValueError(f"an event needs exactly one of {keys} (`hazard` may have a `when`)")
        if self.when is not None and isinstance(self.hazard, RateEntry) and self.hazard.condition is not None:
            raise ValueError("the condition of a hazard is written once: under `if` or under `when`")
        if self.crisis is None and not self.do and self.note != TRIGGER_NOTE:
            raise ValueError("an event without `crisis` and without `do` changes nothing")
        return self


class HazardEntry(Strict):
    """A kind of crisis that is randomly generated at a yearly rate (used with `--crises drawn` and `both`)."""

    kind: CrisisKind
    state: Identifier | None = Field(
        None, description="the affected state; defaults to every member of the organisation in focus"
    )
    aggressor: Identifier | None = None
    by_dispute: bool = Field(False, description="generated separately for each declared dispute")
    # Without `...`, pydantic 2.9 gives this field the default of another `Positive` one.
    rate: Positive = Field(..., description="per year, for a state of average stability or a dispute of severity 1")
    range: tuple[Positive, Positive] | None = Field(None, strict=False, description="90 % interval of the rate")
    intensity: Share = 0.5
    external: Share = 0.0
    since: Day | None = None
    until: Day | None = None
    source: str | None = None


class Span(Strict):
    """The first and last day of the scenario."""

    first: Day = Field(alias="from")
    last: Day = Field(alias="to")

    @model_validator(mode="after")
    def _forward(self) -> "Span":
        if self.last <= self.first:
            raise ValueError(f"the span ends on {self.last}, which is not after {self.first}")
        return self


class Capacity(Strict):
    """The first sizes of the pools. A run that fills one is repeated with a larger one, so they change no result."""

    crises: Annotated[int, Field(ge=4, le=512)] = 40
    proposals: Annotated[int, Field(ge=4, le=256)] = 24
    decisions: Annotated[int, Field(ge=16, le=4096)] = 192
    deployments: Annotated[int, Field(ge=1, le=64)] = 8
    theatres: Annotated[int, Field(ge=1, le=256)] = 16
    chronicle: Annotated[int, Field(ge=256, le=65536)] = 512
    rulings: Annotated[int, Field(ge=32, le=4096)] = 64


def _listed(written: object) -> object:
    """Convert a single name to a one-item list."""
    return [written] if isinstance(written, str) else written


Parents = Annotated[list[str], BeforeValidator(_listed, json_schema_input_type=str | list[str])]


def _dotted(written: str) -> str:
    """Validate a dotted key path."""
    if not all(part and part == part.strip() for part in written.split(".")):
        raise ValueError("expected keys joined by dots, such as events.osh-2010")
    return written


Dotted = Annotated[str, AfterValidator(_dotted)]


class Scenario(Strict):
    """A whole scenario."""

    format: Literal[2, 3, 4, 5, 6, 7, 8, 9] = Field(
        description=f"version of this file format: write {FORMAT}. Older files still load, and `article4 upgrade` rewrites them"
    )
    id: Identifier = Field(description="with `extends`, by default the name of the file or folder")
    title: Text = Field(description="with `extends`, by default its id")
    summary: Text | None = None
    briefing: Text | None = Field(
        None, description="briefing shown to every player at the start: the setting and its central question"
    )
    premise: Text | None = Field(None, description="how this world came about, in the past tense; the article opens with it")
    credit: Text | None = Field(None, description="attribution and licence of adapted material, shown where a game is started")
    extends: Parents = Field(
        default_factory=list,
        description="scenarios that this one builds on: shipped or installed ids, or files in the same folder",
    )
    remove: list[Dotted] = Field(default_factory=list, description="inherited entries to remove, such as `events.osh-2010`")
    replace: list[Dotted] = Field(
        default_factory=list, description="entries that replace the inherited ones instead of merging with them"
    )
    retired: dict[Literal["events", "variables", "flags"], list[Identifier]] = Field(
        default_factory=dict,
        exclude=True,
        description="entries that earlier versions had; a scenario that extends this one and names one gets a warning",
    )
    include: list[str] = Field(default_factory=list, description="additional files in the same folder")
    span: Span
    start: Day | None = Field(None, description="the day on which runs and games begin; until then history is as recorded")
    play: Identifier | None = Field(None, description="the state that a game offers first")
    voting: str | None = Field(
        None,
        description="how the focus decides on troops, aid and statements from `start` on: `consensus`, `ballot` (a simple "
        "majority), `unanimity` or a fraction such as `2/3`",
    )
    covers: Covers | None = Field(
        None,
        description="the cases in which the focus may send troops from `start` on: any of `attack`, `border`, `quarrel`, "
        "`revolt` and `terror`, or `all`. An attack is always among them",
    )
    force: WrittenForce | None = Field(
        None, description="the rapid reaction force of the focus from `start` on: `none`, its men, or its keys"
    )
    focus: Identifier = Field(description="the organisation in focus")
    history: Literal["scripted", "living"] = Field(
        "scripted",
        description="living: states decide on attacks, governments fall, and conditioned events depend on their causes",
    )
    patrons: Pair | None = Field(None, description="the two states between which new governments realign; used by living history")
    reference: Reference = None
    groups: dict[Identifier, list[Identifier]] = Field(
        default_factory=dict, description="states, or other groups, under one name: valid wherever states are listed"
    )
    templates: dict[Identifier, dict[str, Any]] = Field(default_factory=dict, description="event templates, used with `like`")
    parameters: dict[str, Quantity] = Field(default_factory=dict, description="values of model parameters, by name")
    capacity: Capacity = Field(default_factory=Capacity)
    flags: dict[Identifier, bool] = Field(default_factory=dict)
    variables: dict[Identifier, float] = Field(default_factory=dict)
    facts: dict[Identifier, FactEntry] = Field(default_factory=dict, description="named conditions that texts presume")
    words: dict[Identifier, Text] = Field(
        default_factory=dict,
        alias="labels",
        description="the label shown to players for a flag or variable that an answer changes; hidden if omitted",
    )
    states: dict[Identifier, StateEntry] = Field(min_length=1)
    pairs: dict[str, PairEntry] = Field(default_factory=dict)
    disputes: dict[Identifier, DisputeEntry] = Field(default_factory=dict)
    organisations: dict[Identifier, OrganisationEntry] = Field(min_length=1)
    units: dict[Identifier, UnitEntry] = Field(default_factory=dict)
    bases: dict[Identifier, BaseEntry] = Field(default_factory=dict)
    routes: dict[Identifier, RouteEntry] = Field(default_factory=dict, description="long-distance routes that can close")
    stocks: dict[Identifier, StockEntry] = Field(default_factory=dict, description="stores that are used up and refilled")
    supplies: dict[Identifier, SupplyEntry] = Field(default_factory=dict, description="standing claims on lift, by priority")
    budgets: dict[Identifier, BudgetEntry] = Field(default_factory=dict, description="budgets that other states pay into")
    garrisons: dict[Identifier, GarrisonEntry] = Field(default_factory=dict, description="troops that can change command")
    clauses: dict[Identifier, ClauseEntry] = Field(default_factory=dict, description="own clauses of treaties, open to votes")
    office_risks: dict[Identifier, OfficeRiskEntry] = Field(default_factory=dict, description="own ways to lose office, for Home")
    actors: dict[Identifier, ActorEntry] = Field(default_factory=dict, description="armed groups that crises are fought `by`")
    hazards: dict[Identifier, HazardEntry] = Field(default_factory=dict)
    events: dict[Identifier, EventEntry] = Field(default_factory=dict)
    choices: dict[Identifier, Identifier] = Field(
        default_factory=dict, description="by event, the option that its choice must take whenever that option is available"
    )
    endings: dict[Identifier, EndingEntry] = Field(default_factory=dict, description="named endings; the first match applies")
    threads: dict[Identifier, ThreadEntry] = Field(default_factory=dict, description="subjects that the article groups together")
    indicators: dict[Identifier, IndicatorEntry] = Field(default_factory=dict, description="numbers that the game always shows")
    questions: dict[Identifier, QuestionEntry] = Field(
        default_factory=dict, description="what every answer addresses, gravest first; a variant inherits them"
    )
    measures: dict[Identifier, MeasureEntry] = Field(default_factory=dict, description="columns of the results")
    expect: dict[Identifier, ExpectEntry] = Field(default_factory=dict, description="expected outcomes, tested over many seeds")
    record: Identifier | None = Field(
        None, description="the shipped scenario whose historical record is followed up to a bookmark; `extends` sets it"
    )
    diverges: Day | None = Field(
        None, description="the first day on which the historical record, usually a parent's, is no longer this scenario's history"
    )
    watch: WatchEntry | None = Field(None, description="the history that a spectator sees first; variants do not inherit it")
    calendar: CalendarEntry | None = None
    bookmarks: dict[Identifier, BookmarkEntry] = Field(default_factory=dict, description="dates on which a game can start")
    cards: dict[Identifier, CardEntry] = Field(default_factory=dict, description="decisions presented to a government")
    portraits: dict[str, PortraitEntry] = Field(
        default_factory=dict, description="how leaders look, by a leader's name, or by a state's id for its other leaders"
    )
    map: MapEntry = Field(default_factory=MapEntry)

    @property
    def first_day(self) -> date:
        """The day on which runs and games begin."""
        return self.start or self.span.first
