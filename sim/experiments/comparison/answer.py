"""Build the answer of a comparison from its folder: what a change changes, and why."""

import re
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from sim.experiments.batch.answers import words
from sim.experiments.batch.answers.batch import batch_answer, changed_sentence
from sim.experiments.batch.answers.crisis import CrisisWords, help_shares
from sim.experiments.batch.answers.parts import Answer, Change, Share, Side
from sim.experiments.batch.answers.questions import changing_overrides
from sim.experiments.batch.answers.warnings import VOID, is_void, warnings_of
from sim.experiments.batch.council.findings import completed_runs, is_historical, meaning_of
from sim.experiments.batch.metadata_reader import read_summary
from sim.experiments.comparison.batch_places import folder_at
from sim.experiments.comparison.findings import Findings, all_findings
from sim.experiments.comparison.gravity import crisis_key
from sim.experiments.comparison.milestones import HELP
from sim.experiments.comparison.outcomes import COUNT, NOTABLE, SHARE, Outcome
from sim.experiments.comparison.story.questions import own_questions
from sim.experiments.comparison.story.story import Story, interval_words
from sim.experiments.comparison.story.wording import Wording
from sim.experiments.formatting.numbers import percentage
from sim.experiments.grid.parts import Resized
from sim.experiments.grid.sizes import plain_name
from sim.narration.names import sentence_case
from sim.utils.language.messages import Message
from sim.utils.language.translation import ENGLISH, format_number, translate, translate_plural

Data = dict[str, Any]
CHANCE = Message("A simulation, not a record. Ranges are 95 % intervals, for chance alone.", context="answer")
MEMBERS = Message("{alliance} ends with {after} members on average, instead of {before}.", context="answer")
LIKELIEST = Message("Likeliest ending: “{title}” ({after} %, from {before} %)", context="answer")
HALF_A_MEMBER = 0.5
ENDING = "Ending: "
"""The start of the title of an ending as an outcome."""


def summaries_of(out: Path, comparison: Data) -> dict[str, Data]:
    """Return the summaries of a comparison's batches, as far as they are still there. Raises BatchError if one is damaged."""
    names = [comparison["first"], *(other["scenario"] for other in comparison["others"])]
    places = comparison.get("folders", {})
    return {name: one for name in names if (one := read_summary(folder_at(out, places.get(name, name))))}


def comparison_answers(
    comparison: Data, explanation: Data, summaries: Mapping[str, Data], wording: Wording | None = None
) -> list[Answer]:
    """Return an answer for each scenario but the baseline.

    Args:
        comparison: The contents of `comparison.json`.
        explanation: The contents of `consequences.json`.
        summaries: What `summaries_of` returns.
        wording: The language, by default English.
    """
    return [_Comparison(one, summaries, wording or Wording()).answer() for one in all_findings(comparison, explanation)]


class _Comparison:
    def __init__(self, findings: Findings, summaries: Mapping[str, Data], wording: Wording) -> None:
        self.findings, self.explained, self.wording, self.language = findings, findings.explained, wording, wording.language
        self.before, self.after = (summaries.get(name, {}) for name in (findings.first, findings.name))
        self.entries = {one.name: entry for entry, one in findings.chain()}
        self.story = Story(findings, self.after, wording)

    def answer(self) -> Answer:
        """Return the answer. What the user asked about comes first, whether or not it differs."""
        findings, story = self.findings, self.story
        by_name = {one.name: one for _, one in findings.chain()}
        outcomes = [*findings.asked, *(by_name[one.name] for _, one in story.events)]
        totals = [] if story.is_declined else [one for one in findings.headlines() if self._is_total(one)]
        is_english, sentence = self.language == ENGLISH, self._sentence()
        return Answer(
            question=self._question(),
            sentence=sentence,
            changed=self._changed(),
            facts=[*self._arrival(outcomes), *self._refusal_before(outcomes)] if is_english else [],
            changes=[*map(self._change, findings.asked), *story.rows(), *map(self._change, totals)],
            closing=[*self._closing([*outcomes, *totals])],
            chance=translate(CHANCE, self.language),
            warnings=[*dict.fromkeys(text for one in (self.after, self.before) if one for text in warnings_of(one))],
            history=story.moments(),
            reactions=[*story.reactions()],
            questions=story.settled(),
            limits=[*story.limits(sentence)],
            ending="" if findings.asked or story.is_declined or self._is_history() else self._ending(sentence),
            language=self.language,
            own_questions=[*own_questions(findings, story.questions, self.wording)],
        )

    def _is_total(self, outcome: Outcome) -> bool:
        """Return whether an outcome of a whole run gets a row: a measure of a world without questions, or any if no event does.

        The ending has a sentence of its own.
        """
        is_wanted = not self.story.has_news or (outcome.is_measure and not self.after.get("questions"))
        return is_wanted and outcome.name not in self.entries and not outcome.name.startswith("ending_")

    def _question(self) -> str:
        first, second = (one.get("scenario", {}).get("title") for one in (self.before, self.after))
        runs = translate_plural(
            "{n} pair of runs",
            "{n} pairs of runs",
            self.findings.runs,
            self.language,
            context="answer",
            n=format_number(self.findings.runs, self.language),
        )
        if first and first == second:
            title = self.wording.scenario(first)
            return translate(
                "{title}, before and after a change: {runs}", self.language, context="answer", title=title, runs=runs
            )
        title, baseline = map(self.wording.scenario, (self.findings.title, self.findings.baseline))
        return translate(
            "“{title}” against “{baseline}”: {runs}", self.language, context="answer", title=title, baseline=baseline, runs=runs
        )

    def _changed(self) -> str:
        if self.language != ENGLISH:
            return self.story.histories.change().sentence
        changes = [re.sub(r"^Added \((\d{4})[-\d]*\): (.*)", r"\2 (\1)", one["text"]) for one in self.explained["changes"]]
        changes = [re.sub(r"^Cancelled: (.*)", r"“\1” is cancelled", text.removeprefix("Changed: ")) for text in changes]
        is_parent = self.after.get("variant", {}).get("parent") == self.before.get("scenario", {}).get("id", "")
        if self.explained["summary"] and is_parent and changing_overrides(self.after) == changing_overrides(self.before):
            return f"Changed: {self.explained['summary']}"
        return changed_sentence(changes or self.findings.changes(0))

    def _arrival(self, outcomes: Sequence[Outcome]) -> Iterator[str]:
        """If the first outcome is a grant of troops that often stays on paper after the change, yield how often they arrive."""
        entry = self.entries.get(outcomes[0].name) if outcomes else None
        is_grant = entry is not None and entry["category"] == HELP and entry["key"][2] == "troops"
        event = (
            crisis_key(entry["key"])[1] if entry and is_grant else outcomes[0].name.removesuffix(".troops") if outcomes else ""
        )
        if is_grant or (outcomes and outcomes[0].name.endswith(".troops")):
            for total in (one for one in self.after.get("crisis_totals", ()) if one["event"] == event):
                shares = {one.tone: one.value for one in help_shares(total, completed_runs(self.after))}
                if shares.get("troops_promised", 0.0) >= NOTABLE:
                    yield f"The granted troops arrive {words.in_runs(shares.get('troops', 0.0))}."
                    for course in (one for one in self.after.get("crisis_courses", ()) if one["event"] == event):
                        yield from CrisisWords(self.after, course).absence()

    def _members(self) -> Iterator[str]:
        """Yield a clear change in the number of members at the end."""
        members, language = next((one for one in self.findings.outcomes if one.name == "members_end"), None), self.language
        if members is not None and members.is_clear and abs(members.value) >= HALF_A_MEMBER:
            before, after = self.wording.members(members.first), self.wording.members(members.second)
            called = self.after.get("councils", {}).get(self.after.get("focus"), {}).get("names", {"": "the alliance"})
            alliance = sentence_case([*called.values()][-1])  # the rows above may be about another organisation
            alliance = self.wording.text("organisations", self.after.get("focus", ""), alliance)
            yield translate(MEMBERS, language, alliance=alliance, before=before, after=after)

    def _is_history(self) -> bool:
        """Return whether the world is history with questions. Its endings then say less than those, and may hide one."""
        return bool(self.after.get("questions")) and is_historical(self.after)

    def _ending(self, headline: str) -> str:
        """Return the likeliest ending with what it means, if it is clearly likelier or rarer than before, by ten points.

        It is not repeated if the headline has it.
        """
        ending = max(self.findings.compared.get("endings", ()), key=lambda one: one["second"] or 0.0, default=None)
        if ending is None or not ending["second"] or not Outcome.of("", SHARE, ending).is_clear or abs(ending["value"]) < 0.1:
            return ""
        (title, meaning), before, after = self.wording.ending(ending), percentage(ending["first"]), percentage(ending["second"])
        text = translate(LIKELIEST, self.language, title=title, before=before, after=after)
        return "" if title in headline else f"{text}. {meaning}".rstrip()

    def _refusal_before(self, outcomes: Sequence[Outcome]) -> Iterator[str]:
        """If the first outcome is the grant of troops in a crisis, yield who stood in its way, and who came all the same."""
        for course in self.before.get("crisis_courses", ()) if outcomes else ():
            if outcomes[0].name == f"{course['event']}.troops":
                crisis = CrisisWords(self.before, course)
                if texts := [*crisis.refusal(), *crisis.help_alone()]:
                    yield f"Before the change: {' '.join(texts)}"

    def _added_crisis(self) -> str:
        """Return what happens in the author's crisis if the baseline lacks it, so that no pair of runs compares it."""
        event = self.after.get("own_crisis", {}).get("event")
        is_new = event and all(one["event"] != event for one in self.before.get("crisis_totals", ()))
        return batch_answer(self.after).sentence if is_new and not self.findings.asked else ""

    def _sentence(self) -> str:
        if self.after and is_void(self.after):
            return VOID
        if asked := self.findings.asked:
            outcome, pairs = next((one for one in asked if one.is_clear), None), words.counted(self.findings.runs, "pair")
            return self._about(outcome) if outcome else f"“{asked[0].title}” does not change clearly in {pairs} of runs."
        if sentence := self._added_crisis() or self.story.headline():
            return sentence
        return self.story.quiet_headline()

    def _about(self, outcome: Outcome) -> str:
        """Return the sentence on an outcome that the user asked about."""
        title, before, after = outcome.title, outcome.level(outcome.first), outcome.level(outcome.second)
        if outcome.unit != SHARE:
            return f"{title}: {after} instead of {before}{' in an average run' * (outcome.unit == COUNT)}."
        noun, before = "run" if outcome.given is None else "case", {0.0: "none", 1.0: "all"}.get(outcome.first, before)
        how = f"{words.in_runs(outcome.second, noun)} instead of {before}"
        if outcome.name.startswith("member_"):
            return f"{title} {how}."
        if outcome.name.startswith("ending_"):
            ending = next(one for one in self.findings.compared["endings"] if outcome.name == f"ending_{one['name']}")
            return f"The ending “{title.removeprefix(ENDING)}” comes {how}{meaning_of(ending)}"
        if outcome.name.endswith((".troops", ".lost")):
            crisis, _, clause = title.rpartition(": ")
            return f"{crisis}: {'troops are granted' if outcome.name.endswith('.troops') else clause} {how}."
        return f"{title}: {how}."

    def _change(self, outcome: Outcome) -> Change:
        """Return the row of an outcome of a whole run."""
        event, tone = outcome.name.partition(".")[0], "troops" if outcome.name.endswith(".troops") else None
        contexts = _context(self.before, event, tone, outcome.first), _context(self.after, event, tone, outcome.second)
        before, after = (
            Side(outcome.level(value), value if outcome.unit == SHARE else None, context if all(contexts) else ())
            for value, context in zip((outcome.first, outcome.second), contexts, strict=True)
        )
        title = outcome.title + ", in an average run" * (outcome.unit == COUNT)
        title += f", in the {words.counted(outcome.pairs, 'pair')} where both runs have it" if outcome.given else ""
        state = self.findings.crises.get(event, {}).get("target", "")
        return Change(title, state, before, after, interval_words(outcome), self.findings.cause(outcome))

    def _closing(self, outcomes: Sequence[Outcome]) -> Iterator[str]:
        findings, names = self.findings, {one.name for one in outcomes}
        yield from () if findings.asked or self.story.is_declined or self.story.has_members_in_headline else self._members()
        if self.language != ENGLISH:  # the rest is about the English tables below
            return
        entries = [one for one in self.explained.get("assumptions", ()) if one["name"] in names]
        assumed = [one["parameters"][0] for one in entries if not ("resized" in one and Resized(**one["resized"]).is_steady)]
        if links := [*dict.fromkeys(map(plain_name, assumed))]:
            yield f"This rests on the assumed {', and the assumed '.join(links[:2])}."
        has_changes = any(one.is_clear for one in outcomes)
        if has_changes and {"paths", "causes"}.isdisjoint(self.explained) and self.before:
            yield "Causes were not traced; compare does so with --partings above 0."
        yield from filter(None, [findings.warning])


def _context(summary: Data, event: str, tone: str | None, level: float) -> list[Share]:
    """Return all that comes in a crisis, if the help of this tone has the compared share there; otherwise nothing."""
    entries = [one for one in summary.get("crisis_totals", ()) if one["event"] == event and one["crises"] == one["runs"]]
    shares = help_shares(entries[0], completed_runs(summary)) if tone and len(entries) == 1 else []
    return shares if abs(sum(one.value for one in shares if one.tone in (tone, f"{tone}_promised")) - level) < 1e-9 else []
