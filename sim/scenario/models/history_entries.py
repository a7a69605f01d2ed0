"""The parts of a scenario that describe living history: governments, conditioned events and the reference."""

from typing import TYPE_CHECKING, Annotated, Literal

from pydantic import BeforeValidator, Field

from sim.rules.vocab import history
from sim.rules.world.tables.history import REFERENCE_INPUTS
from sim.scenario.errors import did_you_mean
from sim.scenario.models.common import Day, Identifier, Share, Signed, Strict, Text, unknown_word
from sim.scenario.unmodelled import CHARACTER_WORDS

Regime = Literal[history.REGIMES[1:]]  # type: ignore[valid-type]
Pair = Annotated[tuple[Identifier, Identifier], Field(strict=False)]
Year = Annotated[int, Field(ge=1, le=9999)]
Input = Literal[tuple(field.name for field in REFERENCE_INPUTS.fields)]  # type: ignore[valid-type]
Amount = Annotated[float, Field(ge=-100.0, le=100.0)]
Term = Annotated[int, Field(ge=1, le=20)]


def _known_character(word: object) -> object:
    if isinstance(word, str) and word not in history.CHARACTERS[1:]:
        meant = did_you_mean(word, history.CHARACTERS[1:])
        hint = f"{meant} A character is {CHARACTER_WORDS}" if meant else f"write {CHARACTER_WORDS}, or leave the key out"
        raise unknown_word("character", word, history.CHARACTERS[1:], hint)
    return word


if TYPE_CHECKING:
    CharacterWord = str
else:
    CharacterWord = Annotated[Literal[history.CHARACTERS[1:]], BeforeValidator(_known_character)]


class ElectionsEntry(Strict):
    """The calendar of a state while it is a democracy. A scripted leader, a fall or a new democracy restarts it."""

    years: Annotated[int, Field(ge=1, le=20)] = Field(4, description="the length of a term")
    term_limit: Annotated[int, Field(ge=0, le=20)] = Field(
        2, description="the most terms of one leader; 0 for a parliamentary system, whose leaders also change within a term"
    )
    next: Day | None = Field(None, description="when the next term begins; by default half a term after the first day")
    term: Term = Field(1, description="which term the first leader is serving")


class GovernmentEntry(Strict):
    """A state's government on the first day. It changes by itself only with `history: living`."""

    regime: Regime | None = Field(None, description="defaults to democracy from a democracy index of 0.5, else personal")
    leader: Text | None = Field(
        None, description="the leader's name; a named one stays until a scripted change, the record's end or the age of 90"
    )
    successors: Literal["recorded", "generated"] = Field(
        "recorded", description="`generated`: even a named leader leaves office as the model decides, as in an invented world"
    )
    invented_names: list[Text] = Field(
        default_factory=list, description="names for generated leaders, used before those that ship for the state's id"
    )
    born: Year | None = Field(None, description="the leader's year of birth; by default the leader is 54")
    character: CharacterWord | None = Field(
        None, description="the character of the ruler in office on the day on which runs begin"
    )
    orientation: Signed = Field(0.0, description="alignment with the first of `patrons` (-1) or the second (1)")
    elections: ElectionsEntry = Field(default_factory=ElectionsEntry, description="its calendar while it is a democracy")
    source: str | None = None


class RiskEntry(Strict):
    """The risk that a conditioned event is an instance of, where its `crisis` or `leader` does not say so."""

    kind: Literal["clash", "war", "fall", "rising", "coup", "succession"] = Field(
        description="clash and war are attacks; fall, rising, coup and succession happen within the target"
    )
    target: Identifier = Field(description="the state that is attacked, or in which it happens")
    by: Identifier | None = Field(None, description="the attacker, for a clash or a war")


class ExplainsEntry(Strict):
    """Series and disputes that contain the consequences of an event. Without the event they stop following the record."""

    affinity: list[Pair] = Field(default_factory=list, description="pairs whose affinity then stays at its last dated value")
    dependence: list[Pair] = Field(default_factory=list, description="the same for the first state's dependence on the second")
    active_military: list[Identifier] = Field(default_factory=list, description="the same for the forces of states")
    stability: list[Identifier] = Field(default_factory=list, description="the same for their stability")
    democracy: list[Identifier] = Field(default_factory=list, description="the same for their democracy index")
    opinion: list[Identifier] = Field(default_factory=list, description="the same for their support of the organisation in focus")
    disputes: list[Identifier] = Field(default_factory=list, description="disputes that then do not exist")


class RecordedChangeEntry(Strict):
    """What an event of the record does to governments. An event of a variant that does something else is a change of history."""

    regime: Regime | None = Field(None, description="the regime that its new leader brings")
    shifts: float = Field(0.0, description="the sum of its lasting shifts")


class BalanceEntry(Strict):
    """The forces in a recorded crisis of the unchanged scenario. Help is the logarithm of its factor on the holder's odds."""

    defenders: Annotated[float, Field(ge=0.0, le=1e9)] = Field(0.0, description="the target's ready troops at the onset")
    attackers: Annotated[float, Field(ge=0.0, le=1e9)] = Field(0.0, description="those of an attacking state")
    least_help: Amount = Field(0.0, description="the low end of what foreign troops added")
    usual_help: Amount = Field(0.0, description="the low end where troops came, if the end rests on them; else 0")
    most_help: Amount = Field(0.0, description="the high end")


class ReferenceEntry(Strict):
    """The model's yearly chances in the unchanged scenario. The program measures it, and variants inherit it."""

    version: Annotated[int, Field(ge=1, le=history.REFERENCE_VERSION)] = Field(
        1, description="the version of the risks that were measured; with an older one, their newer terms are left out"
    )
    since: Day = Field(description="the first day of the scenario that was measured; lists begin with its year")
    until: Day = Field(description="the last day of the record; after it history runs free")
    fingerprint: str | None = Field(
        None, exclude=True, description="a digest of the scenario that was measured; after a change it is measured again"
    )
    regimes: dict[Identifier, Regime] = Field(default_factory=dict, description="each state's regime on the first day")
    changes: dict[Identifier, RecordedChangeEntry] = Field(
        default_factory=dict, description="the events that change a leader, or shift an affinity or a dependence for good"
    )
    script: list[Identifier] | None = Field(
        None,
        description="its own events that open a crisis, shift for good, or change a leader, a seat, a base, an army or a state",
    )
    events: dict[Identifier, Share] = Field(default_factory=dict, description="the chance of each conditioned event's risk")
    balances: dict[Identifier, BalanceEntry] = Field(
        default_factory=dict, description="the forces in each conditioned event's crisis; its recorded end holds only near them"
    )
    force: dict[str, list[Share]] = Field(default_factory=dict, description="for `A-B`, the chance that A uses force against B")
    war: dict[str, list[Share]] = Field(default_factory=dict, description="for `A-B`, the chance that A starts a war against B")
    fall: dict[Identifier, list[Share]] = Field(default_factory=dict, description="the chance that a state's government falls")
    rising: dict[Identifier, list[Share]] = Field(default_factory=dict, description="the chance of an armed rising in a state")
    coup: dict[Identifier, list[Share]] = Field(default_factory=dict, description="the chance of a coup attempt in a state")
    parameters: dict[str, float] = Field(default_factory=dict, description="the parameters of the risks, as they were")
    event_inputs: dict[Identifier, dict[Input, Amount]] = Field(
        default_factory=dict, description="what those parameters acted on for each event, so that its chance can follow them"
    )
    pair_inputs: dict[str, dict[Input, list[Amount]]] = Field(default_factory=dict, description="the same for `A-B`, by year")
    state_inputs: dict[Identifier, dict[Input, list[Amount]]] = Field(default_factory=dict, description="and for a state")


def _unless_a_word(written: object) -> object:
    """Read `own` and `none` as no written reference. Loading has acted on the word already."""
    if isinstance(written, str) and written not in ("own", "none"):
        raise ValueError("write `own` to measure this scenario, or `none` to let history run free; a file goes under `include`")
    return None if isinstance(written, str) else written


Reference = Annotated[
    ReferenceEntry | None, BeforeValidator(_unless_a_word, json_schema_input_type=ReferenceEntry | Literal["own", "none"] | None)
]
