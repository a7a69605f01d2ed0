"""Schema of a charter: which measures an organisation may take in each case, who decides, and by what rule.

The vocabulary has three lists: cases, measures and matters. An organisation orders its measures in a ladder and sets the highest
rung allowed in each case. It has no powers beyond those written.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from functools import reduce
from typing import TYPE_CHECKING, Annotated, Any, Literal

from pydantic import BeforeValidator, Field, model_validator

from sim.rules.vocab import kinds, law
from sim.scenario.errors import did_you_mean
from sim.scenario.models.common import Cited, Identifier, Share, Strict, unknown_word
from sim.scenario.models.rungs import MEASURES

MATTERS = ("use_of_force", "aid", "statement", "accession", "amendment", "procedure", "recognition", "foreign_base", "sanctions",
           "suspension")  # fmt: skip
"""The matters that are voted on, in the order of `kinds.MATTERS`, where `accession` is called `membership`."""
AGAINST_A_GOVERNMENT = ("coup", "atrocities", "breach")
"""Cases caused by a member's own government. Its consent is not needed and its vote is not counted."""
HELP_ONLY = ("aid", "defence")
"""Measures that are never taken against a government."""
FIRST_AGAINST = MEASURES.index("envoys_recalled")
NAMED_RULES = ("consensus", "silence", "unanimity", "majority", "leader")
DOUBLE_MAJORITY = re.compile(f"majority and ([0-9]+/[0-9]+) of ({'|'.join(kinds.SECOND_MAJORITIES)})")
"""Named decision rules. A rule can also be a fraction such as 2/3."""
ALL_MEMBERS, MOST_ORGANS = "members", 8
MOST_MEN = 1_000_000
HOME = "home"
"""The station of a force whose units stand in their owners' countries."""


def _known(sort: str, words: tuple[str, ...]) -> Callable[[Any], Any]:
    """Return a validator that rejects a key not in `words` and suggests the closest match."""

    def checked(word: Any) -> Any:
        if word not in words:
            raise unknown_word(sort, word, words, did_you_mean(word, words) or f"one of {', '.join(words)}")
        return word

    return checked


def _contestable(word: Any) -> Any:
    """Reject a case that no ruling can make graver, and name those that one can."""
    cases = tuple(law.GRAVER)
    if word not in cases:
        milder = [case for case, graver in law.GRAVER.items() if graver == word]
        hint = f"name the case that the council may rule to be {word}: {' or '.join(milder)}" if milder else None
        raise unknown_word("contestable case", word, cases, hint or did_you_mean(word, cases) or f"one of {', '.join(cases)}")
    return word


if TYPE_CHECKING:  # a type checker cannot evaluate these Literal values
    Case = str
    ContestableCase = str
    Measure = str
    Ballot = str
    Need = str
    Function = str
else:
    Case = Annotated[Literal[law.POWERS], BeforeValidator(_known("case", law.POWERS))]
    ContestableCase = Annotated[Literal[tuple(law.GRAVER)], BeforeValidator(_contestable)]
    Measure = Literal[MEASURES[1:]]
    Ballot = Annotated[Literal[(*MATTERS, "default")], BeforeValidator(_known("matter", (*MATTERS, "default")))]
    Need = Literal[law.NEEDS]
    Function = Annotated[Literal[law.FUNCTIONS], BeforeValidator(_known("legal function", law.FUNCTIONS))]


def _listed(written: Any) -> Any:
    """Convert a single word to a one-item list, and `nothing` to an empty list."""
    return [] if written == "nothing" else [written] if isinstance(written, str) else written


Needs = Annotated[list[Need], BeforeValidator(_listed, json_schema_input_type=Need | Literal["nothing"] | list[Need])]
NonVoter = Literal["absent", "abstaining"]
NonVoters = Annotated[
    list[NonVoter], BeforeValidator(_listed, json_schema_input_type=NonVoter | Literal["nothing"] | list[NonVoter])
]


def _rule(written: Any) -> Any:
    """Validate a decision rule: a named rule or the required fraction of yes votes."""
    if written in NAMED_RULES:
        return written
    double = DOUBLE_MAJORITY.fullmatch(str(written))
    over, _, under = (double[1] if double else str(written)).partition("/")
    if over.isdigit() and under.isdigit() and 0 < int(over) <= int(under) <= 100:
        return written
    raise ValueError(
        f"a rule is {', '.join(NAMED_RULES)}, `majority and 2/3 of population`, or a share such as 2/3, not {written}"
    )


RuleOfDecision = Annotated[str, BeforeValidator(_rule)]


def _share(written: Any) -> Any:
    """Convert a fraction such as 2/3 to a number."""
    if isinstance(written, str):
        over, _, under = _rule(written).partition("/")
        return int(over) / int(under) if under else written
    return written


def _measures(written: Any) -> Any:
    """Convert `nothing` to an empty list of measures."""
    return [] if written == "nothing" else written


WrittenMeasures = Measure | list[Measure] | Literal["nothing"]


class Power(Strict):
    """The measures allowed in a case: all up to a rung of the ladder, or exactly those listed."""

    may: Annotated[Measure | list[Measure], BeforeValidator(_measures, json_schema_input_type=WrittenMeasures)] = Field(
        description="the highest rung, a list of allowed measures, or `nothing`"
    )
    needs: Needs | None = Field(None, description="overrides the charter's `needs`")
    by: Identifier | None = Field(
        None, description="the organ that decides, or `members` for all; defaults to the organ for the matter"
    )


class Vote(Strict):
    """How a matter is decided. A bare rule is shorthand for `{rule: ...}`."""

    rule: RuleOfDecision = Field(
        "consensus",
        description="consensus, silence, unanimity, majority, leader, a share such as 2/3, or a double majority such as "
        "`majority and 2/3 of population` (or of `gdp`, `army` or `weight`)",
    )
    by: Identifier | None = Field(None, description="the organ that decides; defaults to all members")
    quorum: Annotated[Share, BeforeValidator(_share, json_schema_input_type=str | float)] | None = Field(
        None,
        description="share of voting members that must be present; defaults to half, or to no quorum where silence is assent",
    )
    weighted: bool = Field(False, description="whether votes are weighted by each member's weight")
    without: Literal["nobody", "aggressor", "parties"] = Field(
        "nobody", description="which parties may not vote on their own case"
    )
    veto: list[Identifier] | Literal["great_powers"] = Field(default_factory=list, description="who can block any decision")
    binds: Literal["all", "willing"] = Field(
        "all",
        description="`willing`: if nobody votes no, two or more ayes may act alone, and only they are bound. "
        "A ballot that reaches its majority still binds all",
    )
    against: NonVoters = Field(
        default_factory=list, description="which members count as a no, or towards the total, without casting a vote"
    )


class Organ(Strict):
    """A body made up of some of the members, or an office."""

    name: str | None = Field(None, description="display name")
    seats: Annotated[int, Field(ge=1, le=64)] | None = Field(
        None, description="number of members; omit for an office held by one state"
    )
    always: list[Literal["chair"]] | Literal["great_powers"] = Field(default_factory=list, description="permanent members")
    months: Annotated[float, Field(ge=0, le=1200)] = Field(0.0, description="how long members serve before they rotate")
    held_by: Identifier | None = Field(None, description="the state that holds the office permanently")
    may: list[Measure | Literal["propose"]] = Field(
        default_factory=list, description="what it may do on its own initiative; `propose` has no effect"
    )


class Term(Strict):
    """How long the treaty runs."""

    years: Annotated[float, Field(ge=0, le=100)] = Field(0.0, description="length of a term")
    renewed_by: Literal["itself", "signature"] = Field(
        "itself", description="`signature`: a member that does not sign the renewal leaves"
    )


class Ratification(Strict):
    """How a signatory becomes a member."""

    months: Annotated[float, Field(ge=0, le=60)] = Field(12.0, description="typical time from signature to ratification")
    needed: Annotated[int, Field(ge=0, le=60)] = Field(0, description="ratifications before the treaty enters into force")


class RapidForce(Strict):
    """The rapid reaction force as a whole. Each key overrules what its units list; without a key, they keep their own."""

    men: Annotated[float, Field(ge=0, le=MOST_MEN)] | None = Field(
        None, description="its strength, which the members share as their units do; 0 abolishes it, and more founds it"
    )
    readiness: Share | None = Field(None, description="the share of it that can leave at once")
    station: Identifier | None = Field(None, description="the member in which it stands, or `home` for each unit's own country")


def as_rapid_force(written: Any) -> Any:
    """Expand `none` or a number of men to `{men: ...}`."""
    if written is False or (isinstance(written, str) and written.strip().lower() in ("none", "no", "off")):
        return {"men": 0}
    return written if isinstance(written, dict | RapidForce) else {"men": written}


WrittenForce = Annotated[RapidForce, BeforeValidator(as_rapid_force, json_schema_input_type=RapidForce | float | Literal["none"])]
Covers = str | list[str]


def _as_power(written: Any) -> Any:
    """Expand a rung or a list of measures to `{may: ...}`."""
    if isinstance(written, dict | Power):
        return written
    if written == "nothing":
        return {"may": []}
    for word in written if isinstance(written, list) else [written]:
        if word not in MEASURES[1:]:
            raise unknown_word("measure", word, MEASURES[1:])
    return {"may": written}


def _as_vote(written: Any) -> Any:
    return {"rule": written} if isinstance(written, str | int | float) else written


class Charter(Strict):
    """The rules of an organisation, arranged by case. It has no powers beyond those written."""

    articles: dict[Function, Cited] = Field(default_factory=dict, description="how its articles are cited, by function")
    ladder: list[Measure] = Field(
        default_factory=list, description="measures, mildest first; a force is unavailable until it is founded"
    )
    in_case_of: dict[Case, Annotated[Power, BeforeValidator(_as_power, json_schema_input_type=Power | WrittenMeasures)]] = Field(
        default_factory=dict, description="for each case, the highest rung or a list of allowed measures"
    )
    needs: Needs = Field(default_factory=list, description="prerequisites for help beyond statements")
    contestable: list[ContestableCase] = Field(
        default_factory=list,
        description="cases on which the council rules if only they bar troops: `border` may be ruled an `attack`, and `revolt` "
        "or `terror` foreign `meddling`",
    )
    dissent: Annotated[int, Field(ge=0, le=2)] = Field(
        0, description="noes that a consensus on the use of force survives; the leading power's no always blocks"
    )
    arbiter: Identifier | None = Field(None, description="the organisation that grants the mandate")
    votes: dict[Ballot, Annotated[Vote, BeforeValidator(_as_vote, json_schema_input_type=Vote | str)]] = Field(
        default_factory=dict, description="the decision rule for each matter"
    )
    organs: Annotated[dict[Identifier, Organ], Field(max_length=MOST_ORGANS)] = Field(
        default_factory=dict, description="bodies and offices: `chair`, `secretary` and any other"
    )
    peace: bool = Field(False, description="whether force among members is a breach")
    other_alliances: Literal[kinds.OTHER_ALLIANCES] = Field("free", description="which other alliances members may join")  # type: ignore[valid-type]
    open_to: Literal["everyone", "nobody"] | list[Identifier] = Field(
        "nobody",
        description="`everyone`, `nobody`, a group or a list of states",
    )
    friends: dict[Literal["observer", "partner"], Measure | Literal["nothing"]] = Field(
        default_factory=dict,
        description="non-member statuses and the highest rung that each may request; `nothing` disables the status",
    )
    may_freeze: bool = Field(
        False,
        description="whether the charter recognises a freeze, which then suspends the member's vote and claim to help; "
        "a government can declare one either way",
    )
    term: Term | None = Field(None, description="duration of the treaty; indefinite if omitted")
    exit_months: Annotated[float, Field(ge=0, le=60)] | None = Field(
        None, description="notice period; if omitted, no member may leave"
    )
    ratification: Ratification = Field(default_factory=Ratification, description="how a signatory becomes a member")
    arrears_years: Annotated[float, Field(ge=0, le=10)] = Field(
        0.0, description="arrears at which a member loses its vote; 0 for never"
    )
    evidence: Share = Field(
        0.5, description="level of evidence of foreign involvement at which internal violence counts as `meddling`"
    )
    days: Annotated[float, Field(ge=0, le=60)] = Field(3.0, description="time from a request to the vote on it")
    mandate_days: Annotated[float, Field(ge=0, le=7300)] = Field(180.0, description="length of a deployment's mandate")
    session_month: Annotated[int, Field(ge=1, le=12)] = Field(12, description="month of the yearly session")
    leader_pays: Share = Field(0.5, description="share of the cost of units and deployments that the leading power bears")
    force: WrittenForce = Field(default_factory=RapidForce, description="the rapid reaction force: `none`, its men, or its keys")

    @model_validator(mode="after")
    def _whole(self) -> "Charter":
        for case, power in self.in_case_of.items():
            for measure in _listed(power.may):
                if self.ladder and measure not in self.ladder:
                    raise ValueError(f"in case of {case}: {measure} is not on the ladder")
            self._known_organ(power.by, f"in case of {case}")
        for matter, vote in self.votes.items():
            self._known_organ(vote.by, f"votes on {matter}")
        for who, measure in self.friends.items():
            if self.ladder and measure != "nothing" and measure not in self.ladder:
                raise ValueError(f"friends: {measure}, which a {who} may ask for, is not on the ladder")
        return self

    def _known_organ(self, name: str | None, where: str) -> None:
        """Raise ValueError for an organ that does not exist or has no seats."""
        if name in (None, ALL_MEMBERS) or not self.organs:
            return
        if name not in self.organs:
            raise ValueError(f"{where}: there is no organ {name}; there are {', '.join(self.organs)} and members")
        if self.organs[name].seats is None:
            raise ValueError(f"{where}: the {name} is an office; a body that votes has `seats`")

    # Lookups used when building the world state.
    def power_in(self, case: str) -> Power | None:
        """Return the entry for a case, falling back to the broader case and then to `otherwise`.

        `otherwise` never applies to `abroad` or to cases against a government.
        """
        found = self.in_case_of.get(case) or self.in_case_of.get(law.WIDER.get(case, ""))
        if found is None and case != "abroad" and case not in AGAINST_A_GOVERNMENT:
            return self.in_case_of.get("otherwise")
        return found

    def measures_in(self, case: str) -> list[str]:
        """Return the measures allowed in a case."""
        power = self.power_in(case)
        return [] if power is None else allowed(case, power.may, self.ladder)

    def needs_in(self, case: str) -> list[str]:
        """Return the preconditions for help in a case."""
        power = self.power_in(case)
        if power is not None and power.needs is not None:
            return power.needs
        return [] if case in AGAINST_A_GOVERNMENT else self.needs

    def vote_on(self, matter: str) -> Vote:
        """Return the voting procedure for one of `MATTERS`: its own entry merged over the default."""
        default, own = self.votes.get("default", Vote()), self.votes.get(matter)
        return default if own is None else default.model_copy(update={key: getattr(own, key) for key in own.model_fields_set})

    def organ(self, name: str | None) -> int:
        """Return the one-based number of an organ: 0 for none, 9 for all members."""
        if name is None:
            return 0
        return MOST_ORGANS + 1 if name == ALL_MEMBERS else [*self.organs].index(name) + 1 if name in self.organs else 0


def up_to(measure: str | None, ladder: Sequence[str]) -> list[str]:
    """Return the rungs of a ladder up to and including `measure`, or an empty list for None or `nothing`."""
    return [*ladder[: ladder.index(measure) + 1]] if measure in ladder else []


def allowed(case: str, may: str | list[str], ladder: Sequence[str]) -> list[str]:
    """Return the measures allowed in a case. "Up to" a rung skips unsuitable ones: aid for a junta, sanctions on a victim."""
    if isinstance(may, list):
        return may
    if case in AGAINST_A_GOVERNMENT:
        return [one for one in up_to(may, ladder) if one not in HELP_ONLY]
    return [one for one in up_to(may, ladder) if MEASURES.index(one) < FIRST_AGAINST]


def bits_of(measures: Iterable[str]) -> int:
    """Return a bit mask of measures, indexed as in `kinds.INSTRUMENTS`."""
    return sum(1 << MEASURES.index(one) for one in set(measures))


def merged(below: Any, above: Any) -> Any:
    """Merge an amendment over charter data: mappings are merged key by key, and lists and scalars are replaced."""
    if isinstance(below, dict) and isinstance(above, dict):
        return below | {key: merged(below.get(key), value) for key, value in above.items()}
    return above


def amended(charter: Charter, *changes: Charter) -> Charter:
    """Return a charter with changes applied in order. Raises ValueError if the result is invalid."""
    return Charter.model_validate(reduce(merged, map(_written, changes), _written(charter)))


def versions_of(charter: Charter, changes: list[Charter]) -> Iterator[Charter]:
    """Yield a charter as written, with each amendment alone, and with all of them."""
    yield charter
    for chosen in (*([change] for change in changes), changes):
        with suppress(ValueError):  # an amendment can depend on an earlier one
            yield amended(charter, *chosen)


def _written(charter: Charter) -> dict[str, Any]:
    """Return the keys of a charter that were set explicitly."""
    return charter.model_dump(exclude_unset=True)
