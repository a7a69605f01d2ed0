"""Schema of a calendar: the appeals or summits, visits and asks by which one state prepares for an announced crisis."""

from datetime import date
from typing import Annotated, Literal, Self

from pydantic import Field, model_validator

from sim.rules.vocab import calendars
from sim.scenario.models.campaigns import PlateEntry, PlateStepEntry, PoolCrisis, TokensEntry
from sim.scenario.models.common import Day, Identifier, Strict, Text
from sim.scenario.models.effects.registry import PlainEffect
from sim.scenario.models.objectives import Expression, Level100
from sim.scenario.models.rungs import TroopRung
from sim.scenario.models.short_text import AnswerTitle, Label, Line, Said, Story, Title

Deed = Annotated[Text | None, Field(description="the same for the article, as an infinitive: `to lease its railways`")]
Logits = Annotated[float, Field(ge=-10, le=10)]
Landscape = Literal["bay", "blocks", "border", "column", "harbour", "ice", "jungle", "lake", "market", "pass", "pipes", "steppe"]


class RivalEntry(Strict):
    """The power that courts one member before each visit and telephone call."""

    name: Title = Field(description="what the screens and the chronicle call it, such as `Baku`")
    state: Identifier | None = Field(None, description="the state, unless the rival is a faction or a bloc")


class AnnouncedCrisis(Strict):
    """The crisis that is announced on the first day, and ends the calendar."""

    event: Identifier = Field(description="a dated event with a `crisis` whose target is the calendar's state")
    title: AnswerTitle = Field(description="the warning that stays on screen")
    label: Label | None = Field(None, description="its name on a calendar of appeals, such as `Syunik`")
    supposed: Title | None = Field(None, description="the heading of the chance of help, such as `If Baku attacked today`")
    ruling: Line = Field(description="what the council must find, such as `call it aggression`")
    measure: TroopRung = Field("collective_defence", description="the troops that the state asks for")
    until: Day = Field(description="the day on which the calendar closes if the fighting goes on")


class SummitEntry(Strict):
    """A summit, at which the state may table one motion."""

    day: Day
    title: Title


class AppealEntry(Strict):
    """An ally's appeal for troops, on which the state takes one position. One of each of its lists is dealt for each game."""

    event: Identifier = Field(description="a dated event with a `crisis` whose target is another member")
    label: Label = Field(description="its name on the calendar, such as `Batken`")
    title: AnswerTitle = Field(description="its headline")
    text: Said = Field(description="what has happened")
    preview: Said | None = Field(None, description="what is known of it at the visit before")
    objectors: Annotated[dict[Identifier, Title], Field(max_length=calendars.MOST_TERMS)] = Field(
        default_factory=dict, description="the members that may want it stopped, each with its reason"
    )
    bills: Annotated[list[Annotated[float, Field(ge=-50, le=50)]], Field(min_length=1, max_length=calendars.MOST_TERMS)] = Field(
        [0.0], description="the office that sending the brigade may cost; negative if the cause is popular at home"
    )
    tours: Annotated[list[Literal["short", "long"]], Field(min_length=1, max_length=calendars.MOST_TERMS)] = Field(
        ["short"], description="`long` keeps the brigade until the next appeal is over, or through the state's own crisis"
    )
    days: Annotated[int, Field(ge=7, le=180)] = Field(25, description="days after which a truce ends the crisis")
    recorded: bool = Field(
        False, description="in a campaign, whether it follows a recorded crisis, and so is not called invented"
    )


class StepEntry(Strict):
    """A step of a campaign's act: a summit or an ally's appeal."""

    summit: SummitEntry | None = None
    appeal: AppealEntry | None = None

    @model_validator(mode="after")
    def _is_one(self) -> Self:
        if (self.summit is None) == (self.appeal is None):
            raise ValueError("a step is one summit or one appeal: write either `summit` or `appeal`")
        return self


class ActEntry(Strict):
    """An act: visits that lead to a summit, an ally's appeal and the visits after it, or a campaign's steps and crises."""

    appeal: AppealEntry | None = Field(None, description="the appeal that begins the act")
    visits: Annotated[list[Day], Field(max_length=4)] = Field(default_factory=list, description="the days of the visits")
    summit: SummitEntry | None = None
    steps: Annotated[list[StepEntry], Field(max_length=calendars.MOST_STEPS)] = Field(
        default_factory=list, description="in a campaign, its summits and appeals in order"
    )
    crises: Annotated[list[PoolCrisis], Field(max_length=6)] = Field(
        default_factory=list, description="in a campaign, the pool from which the crisis that ends it is drawn"
    )


class BrigadeEntry(Strict):
    """The one unit with which the state answers appeals."""

    unit: Identifier = Field(description="one of the state's `units`, of the force that the calendar's `crisis.measure` names")
    share: Annotated[float, Field(ge=0, le=0.9)] = Field(0.6, description="its share of the defenders in the state's own crisis")
    wear: Annotated[float, Field(ge=0, le=0.9)] = Field(0.3, description="the share of it that a tour wears out, besides losses")
    leaves: list[PlainEffect] = Field(default_factory=list, description="further effects of sending it")
    returns: list[PlainEffect] = Field(default_factory=list, description="further effects of its coming home")
    rests: list[PlainEffect] = Field(default_factory=list, description="further effects of resting it")


class AbroadEntry(Strict):
    """The outside power that a visit can go to instead, once an act. It raises independence, and the leading power resents it."""

    to: Identifier = Field(description="a state outside the alliance")
    title: AnswerTitle
    text: Said = Field(description="what comes of the visit")


class BillEntry(Strict):
    """What keeping a pledge, a telephone call or a motion costs."""

    office: Level100 = Field(0.0, description="points of office")
    independence: Level100 = Field(0.0, description="points of independence")
    troops: Annotated[float, Field(ge=0, le=0.9)] = Field(0.0, description="share of the defenders that is sent away")


class PhoneEntry(Strict):
    """What a member says when it is telephoned in the last night."""

    title: AnswerTitle = Field(description="its price, unless it is a friend")
    narrative: Deed = None
    text: Story = Field(description="how it names that price, in its own voice")
    bill: BillEntry = Field(description="what that price costs, at once")
    paid: Said = Field(description="what follows if the price is paid")
    favour: Said = Field(description="what follows if it is a friend, and returns the favour")


class AllyEntry(Strict):
    """A member as the calendar's state finds it."""

    lean: Logits = Field(0.0, description="its mean stance on the first day, in logits, on top of its other motives")
    line: Said | None = Field(None, description="why it hesitates, in its own voice")
    hopeful: Said | None = Field(None, description="what it says instead while it is owed a pledge")
    friend: Said | None = Field(None, description="what it says after a pledge to it was kept")
    betrayed: Said | None = Field(None, description="what it says after a pledge to it was broken")
    scene: Landscape | None = Field(None, alias="picture", description="the picture on its card and behind its calls")
    sways: Identifier | None = Field(None, description="the member that listens to it, when it is betrayed or returns a favour")
    phone: PhoneEntry | None = Field(None, description="lets it be telephoned in the `last_night`")


class PlotEntry(Strict):
    """A plan of the rival. It is announced when an act begins, and cools its targets unless the summit stops it."""

    title: AnswerTitle
    text: Said = Field(description="what the rival is preparing")
    targets: Annotated[list[Identifier], Field(min_length=1, max_length=3)] = Field(description="the members that it cools")
    succeeded: Said = Field(description="what follows if it is not stopped")


class SummitMotionEntry(Strict):
    """A motion that changes the coming ruling."""

    title: AnswerTitle
    narrative: Deed = None
    text: Line = Field(description="why it helps")
    passed: Said | None = Field(None, description="what follows if it is adopted")
    acts: Annotated[list[Annotated[int, Field(ge=1)]], Field(min_length=1)] | None = Field(
        None, description="the acts, counted from 1, in which it can be on the agenda; by default all"
    )
    ease: Logits = Field(0.0, description="what it adds to every vote on it, in logits")
    stance: Logits = Field(0.0, description="what it adds to every member's stance, in logits")
    interests: dict[Identifier, Logits] = Field(
        default_factory=dict, description="by member: what it adds to the vote on it and, if it passes, to the stance, in logits"
    )
    dissent: Annotated[int, Field(ge=0, le=2)] = Field(
        0, description="amends the charter's `dissent` to this number; 2 can be tabled once 1 is in force"
    )
    weakens_rival: Annotated[float, Field(ge=0, le=0.9)] = Field(0.0, description="the share of its effort that the rival loses")
    strengthens_phone: Annotated[float, Field(ge=0, le=1)] = Field(
        0.0, description="the share that it adds to the effect of each telephone call in the `last_night`"
    )
    bill: BillEntry = Field(default_factory=BillEntry, description="what its adoption costs")
    plot: PlotEntry | None = Field(None, description="the rival's plot that it stops; the two are dealt together")

    @model_validator(mode="after")
    def _does_something(self) -> Self:
        if not any((self.stance, self.dissent, *self.interests.values(), self.weakens_rival, self.strengthens_phone, self.plot)):
            raise ValueError("this motion changes nothing: write `stance`, `interests`, `dissent` or `plot`")
        return self


class CallEntry(Strict):
    """An occasion on which a pledge may be called."""

    day: Day
    when: Expression | None = Field(None, alias="if", description="what must be true on the day before")
    text: Story = Field(description="the scene")


class AskEntry(Strict):
    """Something that a member wants. With summits it is pledged, and paid when it is called; with appeals it is paid at once."""

    holder: Identifier = Field(description="the member that asks")
    thing: Identifier | None = Field(None, description="asks with the same thing can all be pledged, but only one delivered")
    title: AnswerTitle
    narrative: Deed = None
    text: Story = Field(description="the request, in the holder's voice")
    when: Expression | None = Field(None, alias="if", description="what must be true for the ask to be shown in an act")
    bill: BillEntry = Field(default_factory=BillEntry)
    offends: Identifier | None = Field(None, description="the member whose red line keeping it crosses")
    calls: Annotated[list[CallEntry], Field(max_length=6)] = Field(
        default_factory=list, alias="occasions", description="its occasions; required with summits"
    )
    kept: Said = Field(description="what follows if it is kept")
    broken: Said | None = Field(None, description="what follows if it is broken; required with summits")
    taken: Line | None = Field(None, description="how the rival meets it; required with summits")
    do: list[PlainEffect] = Field(default_factory=list, description="further effects of keeping it")


class CalendarEntry(Strict):
    """One state's preparation for an announced crisis, before the council of the organisation in focus."""

    state: Identifier = Field(description="the state that follows it, whether a player or the computer governs it")
    opens: Day = Field(description="its first day, on which a bookmark for its state should start")
    office: Level100 = Field(70.0, description="its initial office")
    independence: Level100 = Field(70.0, description="its initial independence")
    rival: RivalEntry | None = None
    crisis: AnnouncedCrisis | None = None
    plates: Annotated[dict[Identifier, PlateEntry], Field(max_length=3)] = Field(
        default_factory=dict, description="the changes to the charter that its summits offer; they make it a campaign"
    )
    tokens: TokensEntry | None = Field(None, description="required in a campaign")
    acts: Annotated[list[ActEntry], Field(min_length=1, max_length=calendars.MOST_ACTS)] = Field(description="its acts, in order")
    brigade: BrigadeEntry | None = Field(None, description="required if the acts have appeals")
    abroad: AbroadEntry | None = None
    last_night: Story | None = Field(
        None, description="the scene of the night before the crisis, which gives two telephone calls"
    )
    allies: dict[Identifier, AllyEntry] = Field(default_factory=dict, description="the other members, by state")
    motions: Annotated[dict[Identifier, SummitMotionEntry], Field(max_length=calendars.MOST_MOTIONS)] = Field(
        default_factory=dict, description="the deck from which each summit's agenda of three is dealt"
    )
    asks: Annotated[dict[Identifier, AskEntry], Field(max_length=64)] = Field(
        default_factory=dict, description="what members want; required with summits"
    )

    @property
    def appeals(self) -> list[AppealEntry]:
        """The acts' appeals in order; none in a calendar of summits."""
        return [one.appeal for act in self.acts for one in (act, *act.steps) if one.appeal is not None]

    @property
    def summits(self) -> list[SummitEntry]:
        """The acts' summits in order; none in a calendar of appeals."""
        return [one.summit for act in self.acts for one in (act, *act.steps) if one.summit is not None]

    @property
    def plate_steps(self) -> list[tuple[str, str, PlateStepEntry]]:
        """The steps of all plates in order, each after the ids of its plate and of itself."""
        return [(plate, name, step) for plate, entry in self.plates.items() for name, step in entry.steps.items()]

    @property
    def pool(self) -> list[PoolCrisis]:
        """The crises that a campaign's acts may announce, in order."""
        return [crisis for act in self.acts for crisis in act.crises]

    @property
    def effects(self) -> list[PlainEffect]:
        """The effects that its brigade and its asks may have."""
        of_brigade = [*self.brigade.leaves, *self.brigade.returns, *self.brigade.rests] if self.brigade else []
        return [*of_brigade, *(effect for ask in self.asks.values() for effect in ask.do)]

    def is_played_by(self, state: str, first_day: date) -> bool:
        """Return whether a game of a state that begins on a day is a game of this calendar."""
        return state == self.state and self.opens <= first_day <= (self.crisis.until if self.crisis else date.max)
