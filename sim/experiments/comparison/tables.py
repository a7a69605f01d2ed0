"""Format a comparison as tables: clear differences, first divergences and factorial effects."""

from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from typing import Any

from sim.experiments.batch.serialisation import as_data
from sim.experiments.comparison.divergence import DivergenceDates, DivergenceExample
from sim.experiments.comparison.factorial import FactorialEffect
from sim.experiments.formatting.numbers import humanise, number
from sim.experiments.formatting.tables import Block


def is_clear(entry: dict[str, Any]) -> bool:
    """Return whether the interval of a difference excludes 0."""
    return entry["low"] is not None and (entry["low"] > 0 or entry["high"] < 0)


def divergence_sentence(first: str, second: str, found: DivergenceDates) -> str:
    """Return a sentence on how often and when two scenarios diverge."""
    if not found.parted:
        return f"{first} and {second} never diverge in {found.seeds:,} seeds: their differences change no event."
    share = "all" if found.parted == found.seeds else f"{found.parted:,} of"
    days = f"most by {found.late}" if found.middle == found.late else f"half of them by {found.middle}, most by {found.late}"
    days = f"on {found.middle}" if found.early == found.late else days
    return f"{first} and {second} diverge in {share} {found.seeds:,} seeds, {days}."


def stored_divergence_sentence(first: str, second: str, parting: Mapping[str, Any]) -> str:
    """Like `divergence_sentence`, from the result of `divergence_data`."""
    days = (date.fromisoformat(parting[name]) if parting[name] else None for name in ("early", "middle", "late"))
    return divergence_sentence(first, second, DivergenceDates(parting["seeds"], parting["parted"], *days))


def divergence_data(first: str, second: str, found: DivergenceDates, told: Iterable[DivergenceExample]) -> dict[str, Any]:
    """Return the dates and examples of divergence as JSON-compatible data."""
    days = {name: str(getattr(found, name) or "") or None for name in ("early", "middle", "late")}
    lines = (
        {
            "seed": story.seed,
            "seeds": story.seeds,
            "lines": [
                {"date": str(line.date), "kind": line.kind, "event": line.text, "only_in": second if line.in_second else first}
                for line in story.lines
            ],
        }
        for story in told
    )
    return {"seeds": found.seeds, "parted": found.parted, **days, "stories": list(lines)}


def story_blocks(first: str, second: str, told: Iterable[DivergenceExample]) -> list[Block]:
    """Return a side-by-side table for each example of divergence."""
    made = []
    for story in told:
        rows = [(str(line.date), *(("", line.text) if line.in_second else (line.text, ""))) for line in story.lines]
        title = f"Seed {story.seed}: this divergence occurs in {story.seeds:,} seed{'' if story.seeds == 1 else 's'}"
        note = "Events that occur in only one of the two scenarios, from the first day on which they differ."
        made.append(Block(title, note, ("day", f"only in {first}", f"only in {second}"), rows, texts=(0, 1, 2)))
    return made


def effects_block(names: Sequence[str], found: Iterable[FactorialEffect]) -> Block:
    """Return the table of two changes' main effects and their interaction."""
    kinds = ("first", "second", "interaction")
    clear = [effect for effect in as_data([*found]) if any(is_clear(effect[kind]) for kind in kinds)]
    rows = []
    for effect in clear:
        rows.append((humanise(effect["name"]), *(number(effect[kind]) for kind in kinds), effect["unit"]))
    note = (
        "With common random numbers: the main effect of each change (its mean effect with and without the other), "
        "and their interaction (the joint effect minus the sum of the separate effects). Outcomes with no clear "
        "effect are omitted."
    )
    head = ("statistic", names[1], names[2], "together", "unit")
    return Block(f"Two changes of {names[0]}", note, head, rows, texts=(0, 4))
