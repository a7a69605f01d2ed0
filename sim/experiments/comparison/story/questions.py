"""A world's questions before and after a change: those that move, and those that do not."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from sim.experiments.batch.answers.parts import Moment, OwnQuestion
from sim.experiments.batch.answers.questions import is_open
from sim.experiments.batch.measures import QUESTION
from sim.experiments.comparison.findings import Findings
from sim.experiments.comparison.milestones import MEMBERSHIP
from sim.experiments.comparison.outcomes import NOTABLE, SHARE, Outcome, only_side
from sim.experiments.comparison.story.wording import Wording
from sim.narration.names import sentence_case
from sim.utils.language.messages import translatable
from sim.utils.language.translation import translate

Data = Mapping[str, Any]
MOVED, TOO_FAR_APART = 0.1, 0.15
"""The differences from which a question is not "as before": if it is clear, and even if chance may explain it."""
FINDINGS = translatable({
    "second": "{how}; the baseline does not answer this question",
    "first": "{how} of the baseline; the other scenario does not answer this question",
    "steady": "{how}, about as before",
    "unclear": "{how}, no clear change",
}, context="answer")  # fmt: skip


class Question(NamedTuple):
    """A compared question, as an outcome with the ids that it is about and the state whose flag it has."""

    outcome: Outcome
    about: frozenset[str]
    state: str
    share: float
    """Its share of all of the scenario's runs, of which the pairs may be only a part."""
    is_premise: bool
    """Whether the change itself decides it, so that it is no news."""
    is_own: bool
    """Whether the author has written it or the user has named it, so that it opens the answer."""
    has_event: bool = False
    """Whether the two histories show the same fact as changed, so that it must not be called unchanged."""

    @property
    def moves(self) -> bool:
        """Whether it needs a row of its own."""
        return self.has_event or self.outcome.size >= (MOVED if self.outcome.is_clear else TOO_FAR_APART)

    @property
    def is_news(self) -> bool:
        """Whether it may be a headline."""
        return self.moves and self.outcome.is_clear and not self.is_premise

    def is_same_fact_as(self, moment: Moment) -> bool:
        """Return whether an event is the same fact: it has the question's subject, and differs about as much."""
        return not moment.shift and moment.about[0] in self.about and abs(moment.size - self.outcome.size) <= 2 * NOTABLE

    def is_made_up_for(self, moment: Moment) -> bool:
        """Return whether a recorded event is often missing while the question still comes true, by another."""
        is_missing = moment.kind in ("gone", "rarer") and moment.about[0] in self.about
        return is_missing and self.outcome.first > 0.5 and moment.size - self.outcome.size > NOTABLE


def compared_questions(
    findings: Findings, after: dict[str, Any], wording: Wording, since: str, events: Sequence[Moment]
) -> list[Question]:
    """Return the paired questions that are the author's, move, or are still open on the day `since`, in the world's order.

    `after` is the summary, and `events` are those that the two histories show as changed.
    """
    own = [entry for entry, _ in findings.chain() if entry["is_change"]]
    premises = [{*entry["key"][1:3]} if entry["category"] == MEMBERSHIP else {entry["event"]} for entry in own]
    shares, found = {one["name"]: one["value"] for one in after.get("questions", ())}, []
    for entry in (one for one in findings.compared.get("questions", ()) if one["value"] is not None):
        name, about = entry["name"], frozenset(entry["about"])
        outcome = Outcome.of(wording.text("questions", name, entry["meaning"]), SHARE, entry, name=QUESTION + name)
        share, is_premise = shares.get(name, outcome.second), any(one <= about for one in premises)
        question = Question(outcome, about, entry["state"], share, is_premise, _is_own(entry, findings))
        question = question._replace(has_event=any(map(question.is_same_fact_as, events)))
        found += [question] * (question.is_own or question.moves or is_open(entry, since))
    return found


def own_questions(findings: Findings, paired: Sequence[Question], wording: Wording) -> Iterator[OwnQuestion]:
    """Yield the author's questions and those that the user has named, given what `compared_questions` returns."""
    by_name = {one.outcome.name: one for one in paired}
    for entry in (one for one in findings.compared.get("questions", ()) if _is_own(one, findings)):
        if side := only_side(entry):
            finding = translate(FINDINGS[side], wording.language, how=wording.in_runs(entry[side]))
        elif (question := by_name.get(QUESTION + entry["name"])) is None:  # every pair has a failed run
            continue
        elif question.outcome.is_clear:
            finding = wording.instead(entry["first"], entry["second"])
        elif question.moves:
            finding = translate(FINDINGS["unclear"], wording.language, how=wording.instead(entry["first"], entry["second"]))
        else:
            finding = translate(FINDINGS["steady"], wording.language, how=wording.in_runs(question.share))
        yield OwnQuestion(sentence_case(wording.text("questions", entry["name"], entry["meaning"])), finding)


def _is_own(entry: Data, findings: Findings) -> bool:
    return entry.get("is_own", False) or QUESTION + entry["name"] in findings.question
