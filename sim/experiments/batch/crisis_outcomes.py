"""Outcomes that are counted from a batch's table of crises: attacks, and what became of each scripted crisis."""

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

import polars as pl

from sim.experiments.batch.council.recorded_events import common_title
from sim.narration.phrases import with_article
from sim.narration.script import effects_of
from sim.rules.vocab import kinds, theatre
from sim.scenario.build import Start

PREFIX = "crisis_"
"""Prefix of these outcomes' columns."""
IS_ATTACK = pl.col("aggressor").is_not_null() & pl.col("kind").is_in(["aggression", "border_clash"])
IS_WAR = IS_ATTACK & (pl.col("kind") == "aggression")


class Aspect(NamedTuple):
    """Something that may become of a scripted crisis. It is null in runs without the crisis."""

    title: str
    value: pl.Expr
    unit: str = "share"
    given: str = "the crisis happens"


ASPECTS = {
    "upheld": Aspect("claim upheld", pl.col("ruling") == "upheld", given="the council rules on the claim"),
    "troops": Aspect("troops granted", pl.col("best_response").is_in([kinds.INSTRUMENTS[one] for one in kinds.TROOPS])),
    "days": Aspect("days until half of the force is there", pl.col("days_to_half"), "days", "a council's force arrives"),
    "lost": Aspect(
        "the target loses land or its government",
        pl.col("outcome").is_in([theatre.OUTCOMES[one] for one in theatre.LOST_OUTCOMES]),
        given="the crisis is fought",
    ),
    "dead": Aspect("dead", pl.col("dead"), "persons", "the crisis is fought"),
}


class CrisisOutcome(NamedTuple):
    """An outcome of a run that `per_run` derives from its crises."""

    name: str
    title: str
    unit: str
    value: pl.Expr
    """An aggregation over the crises of one run."""
    given: str | None = None
    """The condition without which it is null. Without a condition, a run without crises has 0."""
    is_listed: bool = True
    """False for those that exist for every state or crisis, which a list describes by their pattern."""

    @property
    def column(self) -> str:
        """Its column in the result of `per_run`, and in a sweep's table of runs."""
        return PREFIX + self.name


COUNTS = (
    CrisisOutcome("attacks", "attacks of one state on another, anywhere, border clashes included", "count", IS_ATTACK.sum()),
    CrisisOutcome("wars", "attacks that begin as a war, anywhere", "count", IS_WAR.sum()),
)
"""The outcomes that every comparison reports."""
PATTERNS = (
    "attacks_on_STATE and attacks_by_STATE count one state's attacks, and member_STATE says whether it is a member at the end. "
    f"A crisis's id may be followed by {', '.join(f'.{name} ({one.title})' for name, one in ASPECTS.items())}."
)


def crisis_outcomes(starts: Sequence[Start], until: int | None = None) -> dict[str, CrisisOutcome]:
    """Return, by name, the outcomes of the states and scripted crises that any of the scenarios has by the day `until`."""
    outcomes: dict[str, CrisisOutcome] = {}
    shared = shared_titles(starts)
    for one in (*COUNTS, *(one for start in starts for one in (*_of_states(start), *_of_events(start, until, shared)))):
        outcomes.setdefault(one.name, one)
    return outcomes


def shared_titles(starts: Sequence[Start]) -> dict[str, str]:
    """Return a title that fits every scenario, for each event to which they give different titles, years or targets."""
    titles = {}
    for name in {name for start in starts[1:] for name in start.scenario.events}:
        entries = [(start, start.scenario.events[name]) for start in starts if name in start.scenario.events]
        if all(entry == entries[0][1] for _, entry in entries[1:]):
            continue
        labels = [*dict.fromkeys(_dated_title(start, name) for start, _ in entries)]
        if len(labels) == len(starts) == 2:
            titles[name] = f"{labels[0]} or, after the change, {labels[1]}"
        elif len(labels) > 1:
            titles[name] = f"The event “{name}”"
        elif len({entry.crisis and entry.crisis.target for _, entry in entries}) > 1:
            titles[name] = labels[0]
    return titles


def _dated_title(start: Start, event: str) -> str:
    day = start.scenario.events[event].at
    return common_title(start, event) + (f" ({day.year})" if day else "")


def _of_states(start: Start) -> Iterator[CrisisOutcome]:
    for index, state in enumerate(start.names.states):
        for word, role in (("on", "target"), ("by", "aggressor")):
            title, count = with_article(start.names.text("states", index)), (IS_ATTACK & (pl.col(role) == state)).sum()
            yield CrisisOutcome(f"attacks_{word}_{state}", f"attacks {word} {title}", "count", count, is_listed=False)


def _of_events(start: Start, until: int | None, shared: Mapping[str, str]) -> Iterator[CrisisOutcome]:
    if start.space.world.now["crises_mode"][0] == kinds.DRAWN:
        return
    for name, effects in zip(start.names.events, effects_of(start.scenario, start.names), strict=True):
        day = start.scenario.events[name].at if "crisis" in effects else None
        if "crisis" not in effects or (day is not None and until is not None and day.toordinal() > until):
            continue
        title = shared.get(name) or _dated_title(start, name)
        is_own = pl.col("event") == name
        yield CrisisOutcome(name, title, "share", is_own.any())
        for word, aspect in ASPECTS.items():
            value = aspect.value.filter(is_own).max()
            yield CrisisOutcome(f"{name}.{word}", f"{title}: {aspect.title}", aspect.unit, value, aspect.given, is_listed=False)


def per_run(runs: pl.DataFrame, crises: pl.LazyFrame, outcomes: Sequence[CrisisOutcome]) -> pl.DataFrame:
    """Return one column per outcome, with a row for each row of `runs`; null in failed runs.

    Args:
        runs: The columns that identify a run, such as `seed`, and `faulted`.
        crises: The crises of those runs, with the same identifying columns.
        outcomes: What to derive.
    """
    keys = [name for name in runs.columns if name != "faulted"]
    derived = crises.group_by(keys).agg(one.value.cast(pl.Float64).alias(one.column) for one in outcomes)
    values = (pl.col(one.column) if one.given else pl.col(one.column).fill_null(0.0) for one in outcomes)
    joined = runs.lazy().join(derived, on=keys, how="left", maintain_order="left")
    return joined.select(pl.when(~pl.col("faulted")).then(value) for value in values).collect()
