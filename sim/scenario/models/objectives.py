"""Schema of what a scenario evaluates in its runs: players' objectives, measures (result columns) and expectations (tests).

All three use the expression language of event conditions (`sim.scenario.bytecode.expressions`).
"""

import re
from datetime import date
from typing import TYPE_CHECKING, Annotated, Literal, get_args

from pydantic import BeforeValidator, Field, WithJsonSchema, model_validator

from sim.rules.vocab import goals, kinds
from sim.rules.vocab.cards import LEVELS
from sim.scenario.models.common import Day, Identifier, Positive, Strict, Text, day_or_word
from sim.utils.language.translation import ENGLISH, translate

if TYPE_CHECKING:
    Level = str
else:
    Level = Literal[LEVELS]

END, EVER, ALWAYS = "end", "ever", "always"
MEASURED = (END, "mean", "lowest", "highest", "first")
"""Undated ways to take a measure: on the last day, aggregated over all weeks, or as the days until it first holds."""

_DATE = {"type": "string", "pattern": "^[0-9]{4}-[0-9]{2}-[0-9]{2}$"}
LastOrDay = Annotated[date | str, BeforeValidator(day_or_word(END)), WithJsonSchema({"anyOf": [{"enum": [END]}, _DATE]})]
MeasuredOn = Annotated[
    date | str, BeforeValidator(day_or_word(*MEASURED)), WithJsonSchema({"anyOf": [{"enum": [*MEASURED]}, _DATE]})
]
AskedOn = Annotated[
    date | str,
    BeforeValidator(day_or_word(END, EVER, ALWAYS)),
    WithJsonSchema({"anyOf": [{"enum": [END, EVER, ALWAYS]}, _DATE]}),
]
Level100 = Annotated[float, Field(ge=0, le=100)]
Difficulty = Literal["easy", "middling", "hard"]
DIFFICULTIES = get_args(Difficulty)
Expression = Annotated[str, Field(description="an expression, as in the conditions of events")]


class GoalEntry(Strict):
    """A goal of a state: a fact to bring about, a meter threshold, or a score to maximise."""

    title: Text
    text: Text | None = Field(None, description="what exactly must be true, in words")
    condition: Expression | None = Field(None, description="the condition to meet; scores 1 if met, otherwise 0")
    score: Expression | None = Field(
        None, description="a number, higher is better; a range of 0 to 1 has the same weight as a condition"
    )
    level: Level | None = Field(None, alias="meter", description="a meter that must be `at_most` or `at_least` a threshold")
    at_most: Level100 | None = Field(None, description="the meter's maximum")
    at_least: Level100 | None = Field(None, description="the meter's minimum")
    by: Day | None = Field(None, description="fulfilled when the condition holds in some week up to this day")
    at: LastOrDay | None = Field(None, description="evaluated on this day, or with `always` until it; by default `end`")
    always: bool = Field(False, description="fulfilled when the condition holds in every week")
    weight: Positive = Field(1.0, description="weight in the score")
    won: Text | None = Field(None, description="closing text if the goal was achieved")
    lost: Text | None = Field(None, description="closing text if the goal was missed")
    headline: Text | None = Field(None, description="title of an ending in which the goal was achieved")
    missed: Text | None = Field(None, description="title of an ending in which the goal was missed")

    @model_validator(mode="after")
    def _one_question(self) -> "GoalEntry":
        if sum(one is not None for one in (self.condition, self.score, self.level)) != 1:
            raise ValueError("a goal needs exactly one of `condition`, `score` and `meter`")
        if (self.at_most is not None) + (self.at_least is not None) != (self.level is not None):
            raise ValueError("`meter` needs exactly one of `at_most` and `at_least`, and they need `meter`")
        if self.by is not None and (self.at is not None or self.always):
            raise ValueError("a goal that is met `by` a date takes neither `at` nor `always`")
        if self.score is not None and (self.by is not None or self.always):
            raise ValueError("a score is evaluated `at` a date or the end; `by` and `always` require a condition")
        return self

    @property
    def key(self) -> str:
        """The key that holds what is asked."""
        return "condition" if self.condition is not None else "score" if self.score is not None else "meter"

    @property
    def deadline(self) -> date | None:
        """The day on which it is judged at the latest, or None for the last day."""
        return self.by or (self.at if isinstance(self.at, date) else None)

    @property
    def way(self) -> int:
        """When the condition must hold (`sim.rules.vocab.goals`)."""
        return goals.ALWAYS if self.always else goals.BY_THE_DAY if self.by is not None else goals.ON_THE_DAY

    def expression(self, state: str) -> str:
        """Return what is asked of a state in the expression language."""
        if self.level is None:
            return self.condition if self.condition is not None else str(self.score)
        limit = f"<= {self.at_most:f}" if self.at_most is not None else f">= {self.at_least:f}"
        return f"{self.level}_meter({state}) {limit}"


class ObjectiveEntry(GoalEntry):
    """A goal of a playable state in games from the scenario's first day. It is also a column of the results."""


class MeasureEntry(Strict):
    """A number computed for each run, which becomes a column of the results."""

    title: Text
    unit: str = Field(description="such as share, troops, years; `1` for a pure number")
    definition: Text | None = Field(None, description="what exactly is measured, for a reader of the results")
    expression: Expression = Field(description="a number, or a condition that counts 1 or 0")
    when: MeasuredOn = Field(
        END,
        alias="at",
        description="a date, `end`, `mean`, `lowest` or `highest` over all weeks, or `first`: days until it first holds",
    )
    given: Expression | None = Field(
        None,
        alias="if",
        description="the measure has a value only in runs in which this holds on its date, or else on the last day",
    )


class QuestionEntry(Strict):
    """Something that readers want to know about a world. Every answer about the world or a variant of it gives its chance."""

    title: Text = Field(description="a short statement, such as `The Union ends`")
    expression: Expression = Field(description="the condition under which the statement is true")
    when: AskedOn | None = Field(
        None,
        alias="at",
        description="when it must hold: `end` (the last day), `ever` (any day), `always` (every day) or a date. The default is "
        "`end`, but `ever` for a condition that needs a war, a crisis or troops, unless the title speaks of the end",
    )
    recorded_by: Identifier | None = Field(
        None, description="the event that makes it true in the record, so that an answer does not report the two as separate news"
    )

    def speaks_of_end(self, last: date) -> bool:
        """Return whether the title says that it is about the day `last`, on which runs end."""
        words = rf"\b((at|in|by) the end|last day|still|remains?|continues?|(drags|goes) on|ends|is over|in {last.year})\b"
        return any(re.search(words, title, re.IGNORECASE) for title in self.title.values())

    def time_note(self, last: date, language: str = ENGLISH) -> str:
        """Return what an answer adds to the title, to say when the statement is true."""
        if self.when is None or (self.when == END and self.speaks_of_end(last)):
            return ""
        notes = {
            END: translate("on the last day", language, context="question"),
            EVER: translate("at some time", language, context="question"),
            ALWAYS: translate("throughout", language, context="question"),
        }
        return f" ({notes.get(str(self.when)) or translate('on {day}', language, context='question', day=str(self.when))})"


class WatchEntry(Strict):
    """The history that a spectator sees first, and what it means for a history to follow the scenario's source."""

    seed: Annotated[int, Field(ge=0, lt=2**63)] = Field(description="its seed")
    course: Expression | None = Field(None, description="condition that holds in a history that follows the source")
    at: Day | None = Field(None, description="the day on whose morning `course` is read; defaults to the end")
    news: list[str] = Field([], description="ids of events to tell between crises, each once; `*` stands for any characters")
    variant: Identifier | None = Field(
        None, description="a shipped scenario in which the voting rule decides; a replay that changes nothing points to it"
    )


class ExpectEntry(Strict):
    """A test of the scenario over many seeds: a share or a mean must lie within bounds."""

    title: Text | None = None
    share: Expression | None = Field(None, description="condition on the last day; the share of runs in which it holds")
    mean: Expression | None = Field(None, description="number on the last day; its mean over the runs")
    measure: Identifier | None = Field(None, description="a measure; its mean over the runs that have it")
    given: Expression | None = Field(None, alias="if", description="only runs in which this holds on the last day count")
    at_least: float | None = None
    at_most: float | None = None
    margin: Positive = Field(0.0, description="how far outside the bounds a result may be before the test fails")
    runs: Annotated[int, Field(ge=1, le=100_000)] = Field(200, description="seeds 1 to this number")
    crises: Literal[kinds.CRISES_MODES] | None = Field(  # type: ignore[valid-type]
        None, description="which crises are simulated; defaults to scripted"
    )
    set: list[str] = Field(default_factory=list, description="`path=value` overrides for these runs, as with `--set`")
    because: Text | None = Field(None, description="the reason for this expectation")

    @model_validator(mode="after")
    def _bounded(self) -> "ExpectEntry":
        if (self.share is not None) + (self.mean is not None) + (self.measure is not None) != 1:
            raise ValueError("an expectation needs exactly one of `share`, `mean` and `measure`")
        if self.at_least is None and self.at_most is None:
            raise ValueError("an expectation needs `at_least` or `at_most`; otherwise it can never fail")
        if self.at_least is not None and self.at_most is not None and self.at_least > self.at_most:
            raise ValueError(f"at_least {self.at_least:g} is greater than at_most {self.at_most:g}")
        bounds = [bound for bound in (self.at_least, self.at_most) if bound is not None]
        if self.share is not None and not all(0.0 <= bound <= 1.0 for bound in bounds):
            wrong = "at_most" if self.at_least is None or 0.0 <= self.at_least <= 1.0 else "at_least"
            raise ValueError(f"a share must be from 0 to 1, unlike {wrong}")
        return self
