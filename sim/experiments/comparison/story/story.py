"""Report what a change brings about: a headline, two histories, the world's questions, the reactions and the limits."""

import re
from collections.abc import Iterator, Mapping
from typing import Any

from sim.experiments.batch.answers.parts import Change, Moment, Reaction, Side
from sim.experiments.batch.answers.questions import as_sentences, in_sentence
from sim.experiments.comparison.findings import Findings
from sim.experiments.comparison.outcomes import NOTABLE, Outcome
from sim.experiments.comparison.story.histories import Histories
from sim.experiments.comparison.story.limits import LIMITS, OF_A_RULER
from sim.experiments.comparison.story.news import WORTH_A_HEADLINE, exodus, ranked_news, what_lasts, what_stays
from sim.experiments.comparison.story.questions import compared_questions
from sim.experiments.comparison.story.wording import Wording
from sim.experiments.formatting.numbers import percentage
from sim.narration.names import sentence_case
from sim.rules.vocab import kinds
from sim.utils.language.messages import Message, translatable
from sim.utils.language.translation import ENGLISH, format_number, translate

Data = Mapping[str, Any]
UNREAD = 0.1
"""The share of pairs with any other crisis, vote or force below which nothing depends on a change."""
HEADLINE = 150
"""The characters up to which a headline takes a second finding."""
NUCLEAR_WAR = Message("Two nuclear powers fight {how}, but nuclear war is not modelled.", context="answer")
AS_BEFORE, NEVER = translatable(("About as before:", "In no run:"), context="answer")
RISING = kinds.EVENT_KINDS[kinds.E_RISK_CAUSE]
OFTEN = 0.1
MOST_REACTIONS, MOST_LIMITS = 4, 2


def interval_words(outcome: Outcome) -> str:
    """Return a difference with its interval, such as "+96 points (+94 to +97)"."""
    return re.sub(r"\[(\S+), (\S+)\]", r"(\1 to \2)", outcome.difference())


class Story:
    """The story of one scenario against the baseline.

    Args:
        findings: Their differences.
        after: The scenario's summary, or {} if it is gone.
        wording: The language.
    """

    def __init__(self, findings: Findings, after: dict[str, Any], wording: Wording) -> None:
        self.findings, self.after, self.wording, self.language = findings, after, wording, wording.language
        since = self._day_of_change()
        self.histories = Histories(findings, after, wording, since)
        self.events = self.histories.changed()
        self.questions = compared_questions(findings, after, wording, since, [one for _, one in self.events])
        self.events = [one for one in self.events if not any(asked.is_made_up_for(one[1]) for asked in self.questions)]
        self._news = ranked_news(self.histories, self.events, self.questions)
        self.has_news = bool(self._news)
        touched, self._limits = findings.explained.get("touched"), findings.explained.get("limits", [])
        self._limits = [one for one in self._limits if one["code"] in LIMITS]  # stored results may name one that is gone
        is_measured = any(
            (one.is_measure or one.name.startswith("ending_")) and one.is_clear and one.size >= NOTABLE
            for one in findings.outcomes
        )
        is_idle = touched is not None and touched < UNREAD and not (self.has_news or is_measured)
        self.is_unread = is_idle and bool(findings.explained["changes"]) and not any(one.is_clear for one in findings.asked)
        is_quiet = not self._news or self._news[0][0] < WORTH_A_HEADLINE
        leading = [one for one in self._limits if is_quiet and one["code"] in OF_A_RULER]
        leading = leading or ([] if self._news or self.is_unread else self._limits)
        self._leading_limit = leading[0] if leading and not self.is_unread else None
        self.is_declined = self.is_unread or bool(leading)

    def _day_of_change(self) -> str:
        """Return the first day that the change names, or else that of the scenario's own change, or its first."""
        texts = (one["text"] for one in self.findings.explained["changes"])
        days = [found[1] for text in texts if (found := re.match(r"(?:Added|Removed) \((\d{4}-\d\d-\d\d)\)", text))]
        first = self.after.get("first_day") or min((entry["date"] for entry, _ in self.findings.chain()), default="0001-01-01")
        return max(first, min(days, default=self.after.get("variant", {}).get("since", first)))

    @property
    def has_members_in_headline(self) -> bool:
        """Whether the headline has the number of members."""
        return any(text in self.headline() for _, text in exodus(self.findings, self.wording))

    def moments(self) -> list[Moment]:
        """Return the columns of the two histories. There are none if no event differs, or the model cannot tell."""
        return self.histories.complete([one for _, one in self.events]) if self.events and not self.is_declined else []

    def headline(self) -> str:
        """Return the gravest news and the gravest thing that stays, or why the model cannot tell, or "" if neither applies."""
        if self.is_unread:
            return translate(
                "The model cannot tell: the paired runs are almost identical, because nothing in them depends on this change. "
                "That is its limit, not a finding.",
                self.language,
                context="answer",
            )
        if self._leading_limit is not None:
            return translate(
                "The model cannot tell. {limit}", self.language, context="answer", limit=self._limit(self._leading_limit)
            )
        if not self._news:
            return ""
        (gravity, first), *others = sorted([*self._news, *what_lasts(self.findings, self.wording)], key=lambda item: -item[0])
        if gravity < WORTH_A_HEADLINE:
            first = translate("Only small things change. {finding}", self.language, context="answer", finding=first)
        fate, still = what_stays(self.histories, self.questions)
        seconds = (text for gravity, text in others[:1] if gravity >= WORTH_A_HEADLINE and len(fate + first + text) <= HEADLINE)
        text = " ".join(filter(None, (fate, first, *seconds)))
        return " ".join(filter(None, (text, self._nuclear_war(OFTEN) or still * (len(text + still) <= HEADLINE))))

    def quiet_headline(self) -> str:
        """Return the headline for a change without grave consequences, which says whether any rule has read it."""
        pairs, touched = format_number(self.findings.runs, self.language), self.findings.explained.get("touched", 0.0)
        if not self.findings.explained["changes"] and not any(one.is_clear for one in self.findings.outcomes):
            return translate("Nothing changes clearly in {pairs} pairs of runs.", self.language, context="answer", pairs=pairs)
        text = translate(
            "No other war, government or seat differs clearly in {pairs} pairs of runs.",
            self.language,
            context="answer",
            pairs=pairs,
        )
        read = translate(
            "The model does read this change: it alters a vote, a force or a crisis in {share} % of them.",
            self.language,
            context="answer",
            share=percentage(touched),
        )
        lasts = [sentence for _, sentence in what_lasts(self.findings, self.wording)]
        return " ".join([*lasts, text, *[read] * (touched >= UNREAD)])

    def rows(self) -> Iterator[Change]:
        """Yield the questions that move, the author's first. Those that the user has named have their rows already."""
        moving = (one for one in self.questions if one.moves and one.outcome.name not in self.findings.question)
        for one in () if self.is_declined else sorted(moving, key=lambda one: not one.is_own):
            before, after = (Side(one.outcome.level(value), value) for value in (one.outcome.first, one.outcome.second))
            doubt = "" if one.outcome.is_clear else translate("No clear change.", self.language, context="answer")
            difference = interval_words(one.outcome)
            if self.language != ENGLISH and (parts := re.fullmatch(r"(\S+) points \((\S+) to (\S+)\)", difference)):
                size, low, high = parts.groups()
                difference = translate(
                    "{size} points ({low} to {high})", self.language, context="answer", size=size, low=low, high=high
                )
            same_events = tuple(
                event.name
                for _, event in self.events
                if one.is_same_fact_as(event) or (event.shift and event.about[0] in one.about)
            )
            yield Change(one.outcome.title, one.state, before, after, difference, doubt, same_events)

    def settled(self) -> str:
        """Return the inherited questions that do not move as one sentence, or "" if there are none."""
        inherited = [one for one in self.questions if not one.is_own]
        if self.is_declined:  # a figure would be quoted as a finding
            listed = ", ".join(in_sentence(one.outcome.title) for one in inherited)
            return listed and translate("Left open: {listed}.", self.language, context="answer", listed=listed)
        steady = [(one.outcome.title, one.share) for one in inherited if not one.moves]
        return as_sentences(steady, translate(AS_BEFORE, self.language), translate(NEVER, self.language))

    def reactions(self) -> Iterator[Reaction]:
        """Yield the usual reactions to what the change brings, the commonest first."""
        risings = {one.state for _, one in self.events if one.about[0] == "insurgency" and one.cause}
        usual = [
            one for one in self.findings.explained.get("reactions", ()) if one["kind"] != RISING or one["who"][0] not in risings
        ]
        for one in () if self.is_declined else usual[:MOST_REACTIONS]:
            text, share = sentence_case(self.wording.reaction(one)), one["share"]
            yield Reaction(one["who"][0], text, self.wording.in_runs(share), share > 0.5)

    def limits(self, headline: str) -> list[str]:
        """Return the limits of the model that bear on this change, apart from one that is in the headline."""
        limits = [self._limit(one) for one in self._limits if one is not self._leading_limit]
        limits += filter(None, [self._nuclear_war(0.0)] * (self._nuclear_war(0.0) not in headline))
        return limits[:MOST_LIMITS]

    def _nuclear_war(self, least: float) -> str:
        """Return how often nuclear powers fight, if that is in more than some share of the runs."""
        share = self.after.get("runs_with", {}).get("nuclear_powers_fight", 0) / max(
            1, self.after.get("counts", {}).get("runs", 0)
        )
        return (
            translate(NUCLEAR_WAR, self.language, how=self.wording.in_runs(share))
            if share > least and not self.is_declined
            else ""
        )

    def _limit(self, limit: Data) -> str:
        name = self.wording.text("states", limit["id"], limit["name"])
        return sentence_case(translate(LIMITS[limit["code"]], self.language, name=name))
