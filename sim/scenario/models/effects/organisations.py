"""Effects on an organisation: its charter, existence, forces, exercises and sessions."""

from collections.abc import Mapping
from typing import Annotated, Any, Literal, Self

from pydantic import Field, model_validator

from sim.rules.script import opcodes
from sim.rules.vocab import kinds
from sim.rules.world.law import NUMBER
from sim.rules.world.tables.polity import MOST_RIDERS
from sim.scenario.models.charter_clauses import clauses_of
from sim.scenario.models.charters import FIRST_AGAINST, MEASURES, Charter, Covers, Measure, WrittenForce, amended
from sim.scenario.models.common import Identifier, Share, Text
from sim.scenario.models.effects.base import EffectBody, Encoder
from sim.scenario.models.effects.operands import MOST_TROOPS, PositiveAmount
from sim.scenario.models.effects.wording import Reader, of_organisation, of_seat
from sim.scenario.models.encoder import Instruction
from sim.scenario.models.rungs import StandingForce

OFFICES = ("the chair", "the office of secretary general")


class Renewal(EffectBody):
    """Every member has to decide by the next day whether it renews the treaty."""

    key = "renewal"
    example = "renewal: {organisation: CSTO}"
    op = opcodes.RENEWAL
    describe = staticmethod(of_organisation("the members of {whose} decide on another term"))
    organisation: Identifier

    def encode(self, encoder: Encoder) -> None:
        """Emit one row."""
        encoder.add(self.op, encoder.organisation(self.organisation, "organisation"))


def clauses_changed(organisation: str, change: Charter, encoder: Encoder, only_new: bool = False) -> list[tuple[int, float]]:
    """Return the (clause number, value) pairs that an amendment sets.

    Other clauses keep whatever value they have on that day. With `only_new`, clauses whose value does not change are omitted.
    """

    scenario, names = encoder.lookup.scenario, encoder.lookup.names
    organisation = encoder.lookup.aliases.get(("organisation", organisation), organisation)
    entry = scenario.organisations.get(organisation)
    if entry is None:
        return []
    earlier = changes_before(scenario.events, organisation, str(encoder.path[1]))
    try:
        before = clauses_of(amended(entry.charter, *earlier), names) if only_new else {}
        found = clauses_of(change, names, amended(entry.charter, *earlier, change))
        return [(NUMBER[name], float(value)) for name, value in found.items() if before.get(name) != value]
    except ValueError as error:
        encoder.misstep("bad-value", str(error).partition("Value error, ")[2].partition(" [type=")[0] or str(error))
    except KeyError as error:  # the arbiter or the holder of a veto
        section, name = error.args[0]
        encoder.misstep(f"unknown-{section[:-1]}", f'there is no {section[:-1]} "{name}"')
    return []


def changes_before(events: Mapping[str, Any], organisation: str, name: str) -> list[Charter]:
    """Return the amendments dated before an event, in date order. The list is empty for an undated event."""
    day = events[name].at if name in events else None
    earlier = sorted((event.at, other) for other, event in events.items() if event.at and day and event.at < day)
    bodies = [effect.body() for _, other in earlier for effect in events[other].do]
    return [body.set for body in bodies if type(body) is Amend and body.organisation == organisation]


def describe_amendment(reader: Reader, row: Instruction, more: Instruction) -> str:
    """Describe an amendment or a proposed amendment of a clause."""
    words = reader.clause(row.b, row.x)
    if row.op == opcodes.PROPOSE_AMENDMENT and row.y > 0 and more.a > 0:
        words = reader.say("{clause} (further changes: {n})").format(clause=words, n=more.a)
    text = reader.say("the council votes: {}") if row.op == opcodes.PROPOSE_AMENDMENT else "{}"
    return text.format(f"{reader.organisation(row.a)}, {words}")


class _Amendment(EffectBody):
    """Base class of changes to a charter. Loading turns the three levers into keys under `set`."""

    describe = staticmethod(describe_amendment)
    organisation: Identifier
    set: Charter = Field(default_factory=Charter, description="charter keys; only those given are changed")
    covers: Covers | None = Field(None, description="as the scenario's own key `covers`")
    voting: str | None = Field(None, description="as the scenario's own key `voting`")
    force: WrittenForce | None = Field(None, description="as the scenario's own key `force`")

    @model_validator(mode="after")
    def _something(self) -> Self:
        if "articles" in self.set.model_fields_set:
            raise ValueError("articles change by date: write `votes: {1992: Treaty 3, 2003: Charter 12}` in the charter itself")
        if not self.set.model_fields_set:
            raise ValueError("it changes nothing: write `covers`, `voting`, `force`, or keys of the charter under `set`")
        return self


class Amend(_Amendment):
    """Amends an organisation's charter with immediate effect, without a vote."""

    key = "amend"
    example = "amend: {organisation: CSTO, set: {in_case_of: {revolt: force}, votes: {aid: majority}}}"
    op = opcodes.AMEND
    brings = (kinds.E_AMENDED,)

    def encode(self, encoder: Encoder) -> None:
        """Emit one row per clause."""
        organisation = encoder.organisation(self.organisation, "organisation")
        for clause, value in clauses_changed(self.organisation, self.set, encoder):
            encoder.add(self.op, organisation, clause, x=value)


class ProposeAmendment(_Amendment):
    """A member puts an amendment to the council, as one motion. New obligations need yes votes, and are then ratified."""

    key = "propose_amendment"
    example = "propose_amendment: {organisation: CSTO, by: KAZ, set: {in_case_of: {revolt: force}}}"
    op = opcodes.PROPOSE_AMENDMENT
    by: Identifier = Field(description="the member that proposes it")

    def encode(self, encoder: Encoder) -> None:
        """Emit one row for the first clause, and one for each further one. Those that are likely to be new come first."""
        organisation = encoder.organisation(self.organisation, "organisation")
        proposer = encoder.state(self.by, "by")
        written = clauses_changed(self.organisation, self.set, encoder)
        new = clauses_changed(self.organisation, self.set, encoder, only_new=True) if written else []
        changes = [*new, *(one for one in written if one not in new)]
        if len(changes) > 1 + MOST_RIDERS:
            encoder.misstep("bad-value", f"a motion may change {1 + MOST_RIDERS} clauses, but this one has {len(changes)}")
        elif changes:
            encoder.add(self.op, organisation, changes[0][0], proposer, changes[0][1], len(changes) - 1)
            for clause, value in changes[1:]:
                encoder.add(opcodes.MORE, max(0, len(new) - 1), clause, x=value)


class Propose(EffectBody):
    """A member puts a motion to the council, such as a statement that the others judge by what it says and omits."""

    key = "propose"
    example = "propose: {organisation: CSTO, by: RUS, about: ARM, names: RUS, falls_short: 0.9, text: A declaration}"
    op = opcodes.PROPOSE
    organisation: Identifier
    by: Identifier = Field(description="the member that proposes it")
    matter: Literal["statement", "aid", "use_of_force"] | None = Field(
        None,
        description="only in a converted file: the matter that it is voted under, where that does not follow from `measure`",
        json_schema_extra={"old": True},
    )
    measure: Measure | None = Field(
        None,
        description="what is proposed, by default a statement; help responds to a `crisis`, other measures target `about`",
    )
    about: Identifier | None = Field(None, description="the state concerned, which treats the motion as its own case")
    names: Identifier | None = Field(None, description="the state that the text blames")
    falls_short: Share = Field(0.0, description="how far the text falls short of what the state it is about wants, 0 to 1")
    burden: Annotated[float, Field(ge=0, le=2)] = Field(
        1.0, description="cost and length asked of the members, where 1 is typical"
    )
    crisis: Identifier | None = Field(
        None, description="the event whose open crisis it responds to; if omitted, the motion is standalone"
    )
    text: Text | None = Field(None, description="the text of the motion")

    @model_validator(mode="after")
    def _sound(self) -> "Propose":
        if self.is_against:
            if self.about is None or self.crisis is not None or self.names is not None or self.matter is not None:
                raise ValueError(f"a motion on {self.measure} takes `about`, and neither `crisis` nor `names`")
            return self
        if self.matter not in (None, "statement") and self.measure is None:
            raise ValueError(f"a motion on {self.matter} needs a `measure` and the `crisis` that it answers")
        if self.crisis is None and self.matter != "statement" and (self.matter or self.measure not in (None, "statement")):
            raise ValueError(f"a motion on {self.measure} needs the `crisis` that it answers")
        if self.crisis is not None and (self.names is not None or self.falls_short > 0.0):
            raise ValueError("`names` and `falls_short` apply only to a standalone statement; a crisis has its own sides")
        return self

    @property
    def is_against(self) -> bool:
        """Whether the motion is on a measure against a government."""
        return self.measure is not None and MEASURES.index(self.measure) >= FIRST_AGAINST

    @property
    def voted_on(self) -> tuple[int, int]:
        """The indices of the motion's matter and instrument."""
        instrument = MEASURES.index(self.measure or "statement")
        return kinds.MATTER_OF[instrument] if self.matter is None else kinds.MATTERS.index(self.matter), instrument

    def encode(self, encoder: Encoder) -> None:
        """Emit two rows."""
        organisation = encoder.organisation(self.organisation, "organisation")
        matter, instrument = self.voted_on
        crisis = -1 if self.crisis is None else encoder.event(self.crisis, "crisis")
        about, names = encoder.state(self.about, "about"), encoder.state(self.names, "names")
        if self.is_against:  # for a membership motion, this operand holds the resulting status
            names = {"suspension": kinds.SUSPENDED, "expulsion": kinds.EXPELLED}.get(str(self.measure), -1)
        encoder.add(self.op, organisation, matter, encoder.state(self.by, "by"), self.burden, self.falls_short)
        encoder.add(opcodes.MORE, about, names, crisis, instrument)

    @staticmethod
    def describe(reader: Reader, row: Instruction, more: Instruction) -> str:
        """Describe a motion that a member puts to its council."""
        whose, what = reader.organisation(row.a), reader.term(kinds.INSTRUMENTS[int(more.x)])
        if more.a < 0:
            return reader.say("the council of {whose} votes on {what}").format(whose=whose, what=what)
        return reader.say("the council of {whose} votes on {what} on {who}").format(
            whose=whose, what=what, who=reader.state(more.a)
        )


class _Organisation(EffectBody):
    """Base class of effects whose only key is an organisation."""

    organisation: Identifier

    def encode(self, encoder: Encoder) -> None:
        """Emit one row."""
        encoder.add(self.op, encoder.organisation(self.organisation, "organisation"))


class Create(_Organisation):
    """Creates a declared organisation that `appears` after the start."""

    key = "create"
    example = "create: {organisation: CSTO}"
    op = opcodes.CREATE
    describe = staticmethod(of_organisation("{whose} is founded"))
    brings = (kinds.E_CREATED,)


class Found(EffectBody):
    """Founds a declared organisation. Each listed state decides whether to sign, and ratification follows the charter."""

    key = "found"
    example = "found: {organisation: CSTO, signatories: [KGZ, ARM], days: 60}"
    op = opcodes.ASK_SIGNATURE
    describe = staticmethod(of_seat("{state} is asked to sign the treaty of {whose}|you are asked to sign the treaty of {whose}"))
    brings = (kinds.E_CREATED,)
    organisation: Identifier
    signatories: Annotated[list[Identifier], Field(min_length=1)]
    days: Annotated[int, Field(ge=1, le=3650)] = Field(30, description="days to decide")

    def encode(self, encoder: Encoder) -> None:
        """Emit one row for the organisation and one per signatory."""
        organisation = encoder.organisation(self.organisation, "organisation")
        encoder.add(opcodes.CREATE, organisation)
        for index, state in enumerate(self.signatories):
            encoder.add(self.op, encoder.state(state, "signatories", index), organisation, self.days)


class InForce(_Organisation):
    """The treaty of an organisation takes effect today."""

    key = "in_force"
    example = "in_force: {organisation: CSTO}"
    op = opcodes.ENTER_INTO_FORCE
    describe = staticmethod(of_organisation("the treaty of {whose} is in force"))
    brings = (kinds.E_IN_FORCE,)


class Force(EffectBody):
    """Creates a collective force, which makes its rung of the ladder available."""

    key = "force"
    example = "force: {organisation: CSTO, kind: force, signed_by: [ARM], case_by_case: [UZB]}"
    op = opcodes.FORCE
    brings = (kinds.E_FORCE_CREATED,)
    organisation: Identifier
    kind: StandingForce
    signed_by: list[Identifier] = Field(
        default_factory=list, description="members that contribute to the rapid reaction force by treaty"
    )
    case_by_case: list[Identifier] = Field(
        default_factory=list, description="members that decide on each deployment nationally; non-signatories contribute ad hoc"
    )

    @model_validator(mode="after")
    def _signed_for(self) -> "Force":
        if self.kind == "peacekeepers" and (self.signed_by or self.case_by_case):
            raise ValueError("peacekeepers have no signatories, because each member contributes voluntarily; remove the list")
        return self

    def encode(self, encoder: Encoder) -> None:
        """Emit one row for the force and one per contributor."""
        organisation = encoder.organisation(self.organisation, "organisation")
        encoder.add(self.op, organisation, kinds.INSTRUMENTS.index(self.kind))
        for index, state in enumerate(self.signed_by):
            way = opcodes.WITH_RESERVE if state in self.case_by_case else opcodes.WITHOUT_RESERVE
            encoder.add(opcodes.SIGN_FORCE, encoder.state(state, "signed_by", index), organisation, way)
        for index, state in enumerate(self.case_by_case):
            if state not in self.signed_by:
                encoder.add(opcodes.SIGN_FORCE, encoder.state(state, "case_by_case", index), organisation, opcodes.AD_HOC)

    @staticmethod
    def describe(reader: Reader, row: Instruction, more: Instruction) -> str:
        """Describe the creation of a force."""
        return reader.say("{} gets a force: {}").format(reader.organisation(row.a), reader.term(kinds.INSTRUMENTS[row.b]))


class Exercise(EffectBody):
    """Holds an exercise if the host takes part. Each member decides whether to attend."""

    key = "exercise"
    example = "exercise: {organisation: CSTO, host: KGZ, troops: 4000}"
    op = opcodes.EXERCISE
    names_itself = True
    organisation: Identifier
    host: Identifier
    troops: PositiveAmount = Field(description="persons")

    def encode(self, encoder: Encoder) -> None:
        """Emit one row."""
        organisation = encoder.organisation(self.organisation, "organisation")
        encoder.add(
            self.op, organisation, encoder.state(self.host, "host"), x=encoder.amount(self.troops, "troops", 0.0, MOST_TROOPS)
        )

    @staticmethod
    def describe(reader: Reader, row: Instruction, more: Instruction) -> str:
        """Describe an exercise."""
        return reader.say("an exercise of {} in {}, {} troops").format(
            reader.organisation(row.a), reader.state(row.b, "your country"), reader.say(f"{row.x:,.0f}")
        )


class Session(_Organisation):
    """The council meets in extraordinary session on the next day."""

    key = "session"
    example = "session: {organisation: CSTO}"
    op = opcodes.SESSION
    describe = staticmethod(of_organisation("the council of {whose} meets tomorrow"))


class Vacancy(EffectBody):
    """An office falls vacant early, for example through a death.

    The next secretary general comes from the state that holds the chair. The chair passes to the next member in rotation.
    """

    key = "vacancy"
    example = "vacancy: {organisation: CSTO, office: secretary}"
    op = opcodes.VACANCY
    organisation: Identifier
    office: Literal["chair", "secretary"]

    def encode(self, encoder: Encoder) -> None:
        """Emit one row."""
        organisation = encoder.organisation(self.organisation, "organisation")
        encoder.add(self.op, organisation, int(self.office == "secretary"))

    @staticmethod
    def describe(reader: Reader, row: Instruction, more: Instruction) -> str:
        """Describe a vacancy."""
        return reader.say("{} of {} falls vacant").format(reader.say(OFFICES[row.b]), reader.organisation(row.a))


class Office(EffectBody):
    """The chair or the secretary general passes to a state, as a documented fact."""

    key = "office"
    example = "office: {organisation: CSTO, office: chair, to: KGZ}"
    op = opcodes.OFFICE
    brings = (kinds.E_CHAIR, kinds.E_SECRETARY)
    organisation: Identifier
    office: Literal["chair", "secretary"]
    to: Identifier
    name: Text | None = Field(None, description="the name of the new secretary general")

    def encode(self, encoder: Encoder) -> None:
        """Emit one row."""
        organisation = encoder.organisation(self.organisation, "organisation")
        encoder.add(self.op, organisation, int(self.office == "secretary"), encoder.state(self.to, "to"))

    @staticmethod
    def describe(reader: Reader, row: Instruction, more: Instruction) -> str:
        """Describe an appointment."""
        return reader.say("{} of {} goes to {}").format(
            reader.say(OFFICES[row.b]), reader.organisation(row.a), reader.state(row.c)
        )
