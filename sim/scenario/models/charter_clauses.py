"""Convert a charter to numeric clauses, named as in `sim.rules.world.law`.

A full charter yields every clause. An amendment yields only the clauses that it sets, so that earlier amendments are preserved.
Both use the mapping defined here.
"""

from collections.abc import Callable, Iterator, Sequence
from typing import Any, NamedTuple

from sim.rules.vocab import kinds, law
from sim.scenario.models.charters import DOUBLE_MAJORITY, HOME, MATTERS, MEASURES, Charter, Vote, allowed, bits_of, up_to
from sim.scenario.models.protocols import NameIndex

NOBODY = -1
RULES = {
    "consensus": kinds.CONSENSUS, "silence": kinds.CONSENSUS, "unanimity": kinds.UNANIMITY, "majority": kinds.SIMPLE_MAJORITY,
    "leader": kinds.LEADING_POWER,
}  # fmt: skip
"""Codes of the named decision rules. A fraction means a qualified majority."""
HALF = 0.5
MONTHS_IN_YEAR = 12.0


class Key(NamedTuple):
    """A clause's key path in a charter, and a function that returns its numeric value."""

    path: str
    value: Callable[[Charter], float]


def organ_months(name: str) -> Callable[[Charter], float]:
    """Return a function that gives an office's term in months, or 0 if it is unlimited."""
    return lambda charter: charter.organs[name].months if name in charter.organs else 0.0


KEYS: dict[str, Key] = {
    "other_alliances": Key("other_alliances", lambda charter: kinds.OTHER_ALLIANCES.index(charter.other_alliances)),
    "peace": Key("peace", lambda charter: charter.peace),
    "evidence": Key("evidence", lambda charter: charter.evidence),
    "needs": Key("needs", lambda charter: bits(charter.needs, law.NEEDS)),
    "contestable": Key("contestable", lambda charter: bits(charter.contestable, law.CASES)),
    "dissent": Key("dissent", lambda charter: charter.dissent),
    "base_consent": Key("votes.foreign_base", lambda charter: "foreign_base" in charter.votes),
    "term_years": Key("term.years", lambda charter: charter.term.years if charter.term else 0.0),
    "renewed_by_signature": Key(
        "term.renewed_by", lambda charter: charter.term is not None and charter.term.renewed_by == "signature"
    ),
    "exit_months": Key("exit_months", lambda charter: charter.exit_months or 0.0),
    "no_exit": Key("exit_months", lambda charter: charter.exit_months is None),
    "ratification_months": Key("ratification.months", lambda charter: charter.ratification.months),
    "ratification_needed": Key("ratification.needed", lambda charter: charter.ratification.needed),
    "open_to_others": Key("open_to", lambda charter: charter.open_to not in ("nobody", [])),
    "may_freeze": Key("may_freeze", lambda charter: charter.may_freeze),
    "arrears_years": Key("arrears_years", lambda charter: charter.arrears_years),
    "days": Key("days", lambda charter: charter.days),
    "mandate_days": Key("mandate_days", lambda charter: charter.mandate_days),
    "chair_months": Key("organs.chair.months", organ_months("chair")),
    "secretary_years": Key("organs.secretary.months", lambda charter: organ_months("secretary")(charter) / MONTHS_IN_YEAR),
    "session_month": Key("session_month", lambda charter: charter.session_month),
    "leader_pays": Key("leader_pays", lambda charter: charter.leader_pays),
    "force_men": Key("force.men", lambda charter: law.AS_LISTED if charter.force.men is None else charter.force.men),
    "force_readiness": Key(
        "force.readiness", lambda charter: law.AS_LISTED if charter.force.readiness is None else charter.force.readiness
    ),
}
"""The scalar clauses, by field name in the `charters` table."""


def clauses_of(charter: Charter, names: NameIndex, whole: Charter | None = None) -> dict[str, float]:
    """Return the clause values of a charter, or only those that an amendment sets.

    Args:
        charter: A full charter, or an amendment if `whole` is given.
        names: The scenario's ids.
        whole: The charter after the amendment, which supplies the ladder and the organs.

    Raises:
        ValueError: The amendment sets something that cannot be amended, such as a new body.
    """
    changes = whole is not None
    whole = whole or charter
    found = {name: float(key.value(charter)) for name, key in KEYS.items() if not changes or is_written(charter, key.path)}
    if not changes or is_written(charter, "arbiter"):
        found["arbiter"] = names.organisation(charter.arbiter)
    if not changes or is_written(charter, "force.station"):
        station = charter.force.station
        found["force_station"] = law.AT_HOMES if station is None else law.AT_OWNERS if station == HOME else names.state(station)
    for friend in ("observer", "partner"):
        if not changes or friend in charter.friends:
            found[f"{friend}s_may"] = bits_of(up_to(charter.friends.get(friend), whole.ladder))
    found |= dict(power_clauses(charter, whole))
    for matter, name in zip(MATTERS, kinds.MATTERS, strict=True):
        vote = charter.vote_on(matter)
        written = vote.model_fields_set if changes else set(Vote.model_fields)
        found |= {f"council.{name}.{field}": value for field, value in vote_clauses(vote, written, whole, names)}
    if not changes or charter.ladder:
        for measure, name in zip(MEASURES, kinds.INSTRUMENTS, strict=True):
            found[f"ladder.{name}.rung"] = charter.ladder.index(measure) + 1 if measure in charter.ladder else 0
    if changes:
        refuse_what_no_change_can_write(charter)
    return found


def power_clauses(charter: Charter, whole: Charter) -> Iterator[tuple[str, float]]:
    """Yield the clauses of each listed case. For other cases the engine falls back to the broader case."""
    for case, power in charter.in_case_of.items():
        title = f"in_case_of.{case}"
        yield f"{title}.measures", 1 | bits_of(allowed(case, power.may, whole.ladder))
        if power.needs is not None:
            yield f"{title}.needs", bits(power.needs, law.NEEDS)
        if power.by is not None:
            yield f"{title}.organ", whole.organ(power.by)


def vote_clauses(vote: Vote, written: set[str], whole: Charter, names: NameIndex) -> Iterator[tuple[str, float]]:
    """Yield a voting procedure as fields of the `procedures` table."""
    if "rule" in written or "weighted" in written:
        double = DOUBLE_MAJORITY.fullmatch(vote.rule)
        over, _, under = (double[1] if double else vote.rule).partition("/")
        share = int(over) / int(under) if under else HALF
        single = kinds.WEIGHTED_MAJORITY if vote.weighted else RULES.get(vote.rule, kinds.QUALIFIED_MAJORITY)
        yield "rule", kinds.AND_POPULATION + kinds.SECOND_MAJORITIES.index(double[2]) if double else single
        yield "majority", share
    if "quorum" in written or vote.rule == "silence":
        yield "quorum", vote.quorum if vote.quorum is not None else 0.0 if vote.rule == "silence" else HALF
    if "binds" in written:
        yield "limited_format", vote.binds == "willing"
    if "without" in written:
        yield "parties_vote", vote.without != "parties"
        yield "aggressor_barred", vote.without == "aggressor"
    if "against" in written:
        yield "absence_blocks", "absent" in vote.against
        yield "abstention_counts", "abstaining" in vote.against
    if "veto" in written:
        yield "great_powers_veto", vote.veto == "great_powers"
        yield "veto", names.state(vote.veto[0]) if isinstance(vote.veto, list) and len(vote.veto) == 1 else NOBODY
    if "by" in written:
        yield "organ", whole.organ(vote.by)


def bits(chosen: Sequence[str], names: Sequence[str]) -> int:
    """Return a bit mask in which bit i is set if `names[i]` is chosen."""
    return sum(1 << names.index(name) for name in set(chosen))


def is_written(charter: Any, path: str) -> bool:
    """Return whether a key path such as `term.years` is set explicitly in a charter."""
    key, _, rest = path.partition(".")
    if isinstance(charter, dict):
        return key in charter and (not rest or is_written(charter[key], rest))
    return key in charter.model_fields_set and (not rest or is_written(getattr(charter, key), rest))


def refuse_what_no_change_can_write(change: Charter) -> None:
    """Raise ValueError if an amendment sets keys that only the original charter may set."""
    if change.articles:
        raise ValueError("articles change by date: write `votes: {1992: Treaty 3, 2003: Charter 12}` in the charter itself")
    for name, organ in change.organs.items():
        if name not in ("chair", "secretary") or organ.model_fields_set - {"months"}:
            raise ValueError(
                f"an amendment can only set how many months the chair and secretary serve; define the {name} in the "
                "charter itself"
            )
    if isinstance(change.open_to, list):
        raise ValueError(
            "an amendment can only open an organisation to `everyone` or `nobody`; write a list of states in the charter itself"
        )
    for matter, vote in change.votes.items():
        if isinstance(vote.veto, list) and len(vote.veto) > 1:
            raise ValueError(f"votes on {matter}: an amendment can only give a veto to one state or to `great_powers`")
