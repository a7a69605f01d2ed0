"""A scenario's own measures, named endings and questions in a batch: one column of `runs.parquet` and one summary row each.

The run computes the values (`sim.rules.script.readings`). This module adds names, units and the aggregation: a proportion of runs
for a condition, otherwise a mean.
"""

import re
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

import numpy as np
import polars as pl

from sim.experiments.batch.columns import where, words
from sim.results.raw import RunResults
from sim.rules.vocab import kinds
from sim.rules.vocab.readings import AT_DAY, AT_END, FIRST, NOT_YET
from sim.scenario.bytecode.expressions import is_condition
from sim.scenario.merging.questions import words_in
from sim.scenario.models.encoder import Lookup
from sim.scenario.models.name_index import Names
from sim.scenario.models.readings import readings_of
from sim.scenario.models.schema import Scenario

COLUMN = "measure_"
"""Prefix of the measure columns in `runs.parquet`."""
ENDING = "ending"
"""The column that names each run's ending. `ending_ID` is true for the runs with the ending `ID`."""
QUESTION = "question_"
"""Prefix of the columns of a world's questions."""


class MeasureSpec(NamedTuple):
    """A measure: its id, its index among the readings, and how it is summarised."""

    name: str
    place: int
    unit: str
    sort: str  # share or mean
    meaning: str
    may_lack: bool
    """True for `first` measures: a run in which the condition never held has no value and is excluded from the mean."""
    is_ending: bool = False
    """True for a named ending, whose reading says only whether its own condition holds."""
    given: str | None = None
    """The condition under which it has a value, as the scenario writes it."""
    given_place: int | None = None
    """The index of that condition among the readings."""
    is_question: bool = False
    notes: Mapping[str, object] | None = None
    """Further keys of its summary row: what an ending means, or what a question is about."""

    @property
    def section(self) -> str:
        """The key of the summary under which it is listed."""
        return "endings" if self.is_ending else "questions" if self.is_question else "measures"

    @property
    def column(self) -> str:
        """Its column in `runs.parquet`."""
        return f"{ENDING}_{self.name}" if self.is_ending else (QUESTION if self.is_question else COLUMN) + self.name

    @property
    def column_meaning(self) -> str:
        """The description of that column."""
        return self.meaning if self.given is None else f"{self.meaning}; null unless {self.given}"


def scenario_measures(scenario: Scenario, names: Names) -> list[MeasureSpec]:
    """Return the measures of a scenario in definition order."""
    found = []
    givens = {reading.path[1]: place for place, reading in enumerate(readings_of(scenario)) if reading.is_given}
    for place, reading in enumerate(readings_of(scenario)):
        if not reading.is_measure:
            continue
        name = str(reading.path[1])
        entry = scenario.measures[name]
        is_share = reading.way in (AT_END, AT_DAY) and is_condition(reading.text, Lookup(scenario, names))
        title = entry.title.get("en") or next(iter(entry.title.values()))
        spec = MeasureSpec(name, place, entry.unit, "share" if is_share else "mean", title, reading.way == FIRST)
        found.append(spec._replace(given=entry.given, given_place=givens.get(name)))
    return found


def scenario_endings(scenario: Scenario, names: Names) -> list[MeasureSpec]:
    """Return the named endings of a scenario in order, each as a share of runs."""
    places = {str(reading.path[1]): place for place, reading in enumerate(readings_of(scenario)) if reading.is_ending}
    return [
        MeasureSpec(name, place, "share", "share", names.words("endings", name, "en"), False, True)._replace(
            notes={"explanation": explain_ending(scenario, name)}
        )
        for name, place in places.items()
    ]


def explain_ending(scenario: Scenario, name: str, language: str = "en") -> str:
    """Return one sentence on what an ending means: the first of its `narrative`, or else of its `text`. It may be empty."""
    texts = scenario.endings[name].narrative or scenario.endings[name].text or {"en": ""}
    return re.split(r"(?<=[.!?])\s", " ".join(in_language(texts, language).split()))[0]


def in_language(texts: Mapping[Any, str], language: str = "en") -> str:
    """Return a scenario's text in a language, else in English, else in its first."""
    return texts.get(language) or texts.get("en") or next(iter(texts.values()))


def scenario_questions(scenario: Scenario) -> list[MeasureSpec]:
    """Return a world's questions. Each notes the ids that it is `about`, and its `date` if it is only about dated events."""
    found = []
    for place, reading in enumerate(readings_of(scenario)):
        if reading.is_question:
            name = str(reading.path[1])
            recorded_by = scenario.questions[name].recorded_by
            words_used = words_in(reading.text) | {recorded_by or ""}
            about = sorted(words_used & {*scenario.states, *scenario.organisations, *scenario.events})
            events = [scenario.events[one] for one in about if one in scenario.events]
            days = [one.at.isoformat() for one in events if one.at]
            named, targets = [one for one in about if one in scenario.states], [one.crisis.target for one in events if one.crisis]
            states = targets + named if recorded_by else named + targets
            notes = {"about": about, "date": max(days) if days and len(days) == len(events) else "", "state": [*states, ""][0]}
            title = in_language(scenario.questions[name].title) + scenario.questions[name].time_note(scenario.span.last)
            found.append(MeasureSpec(name, place, "share", "share", title, False, is_question=True, notes=notes))
    return found


def columns(lived: RunResults, measures: Sequence[MeasureSpec]) -> list[pl.Series]:
    """Return one column per measure and ending, null for failed runs, an unmet `given` and a `first` that never held."""
    sound = lived.runs["fault"] == kinds.NO_FAULT
    found = _ending_columns(lived, [measure for measure in measures if measure.is_ending], sound)
    for measure in (measure for measure in measures if not measure.is_ending):
        values = lived.readings[:, measure.place]
        known = sound & np.isfinite(values) & ~(measure.may_lack & (values == NOT_YET))
        if measure.given_place is not None:
            known &= lived.readings[:, measure.given_place] != 0.0
        found.append(where(values, known).alias(measure.column))
    return found


def _ending_columns(lived: RunResults, endings: Sequence[MeasureSpec], sound: np.ndarray) -> list[pl.Series]:
    """Return the column that names each run's first matching ending, and a Boolean column for each ending."""
    if not endings:
        return []
    holds = lived.readings[:, [ending.place for ending in endings]] != 0.0
    first = np.where(sound & holds.any(axis=1), holds.argmax(axis=1), -1)
    named = words(first, [ending.name for ending in endings]).alias(ENDING)
    return [named, *(where(first == index, sound).alias(ending.column) for index, ending in enumerate(endings))]
