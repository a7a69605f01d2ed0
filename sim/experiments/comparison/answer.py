"""Build the answer of a comparison from its folder: what a change changes, and why."""

import re
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from sim.experiments.batch.answers import words
from sim.experiments.batch.answers.batch import batch_answer, changed_sentence
from sim.experiments.batch.answers.crisis import CrisisWords, help_shares
from sim.experiments.batch.answers.parts import Answer, Change, Share, Side
from sim.experiments.batch.council.findings import completed_runs
from sim.experiments.batch.metadata_reader import read_summary
from sim.experiments.comparison.findings import Findings, all_findings
from sim.experiments.comparison.gravity import crisis_key
from sim.experiments.comparison.milestones import CRISIS, DEFEAT, EVENT, GENERATED_MARK, GOVERNMENT, HELP, MEMBERSHIP
from sim.experiments.comparison.outcomes import COUNT, NOTABLE, SHARE, Outcome
from sim.experiments.formatting.numbers import humanise
from sim.narration.names import sentence_case

Data = dict[str, Any]
CHANCE = "A simulation, not a record. Brackets hold 95 % intervals, for chance alone."
ENDING = "Ending: "
"""The start of the title of an ending as an outcome."""
TONES = {"troops": "troops", "material aid": "aid", "a mission": "mission", "sanctions": "sanctions"}
ASSUMPTIONS = {
    "deterrence": "strength of deterrence",
    "estrangement": "reaction of a patron to a client that turns away",
    "tie": "reasons to leave an alliance",
    "hold": "hold of a government on power",
    "course": "limit at which a state leaves its recorded course",
}
"""What an assumed parameter stands for, by the first word of its name."""


def summaries_of(out: Path, comparison: Data) -> dict[str, Data]:
    """Return the summaries of a comparison's batches, as far as they are still there. Raises BatchError if one is damaged."""
    names = [comparison["first"], *(other["scenario"] for other in comparison["others"])]
    return {name: one for name in names if (one := read_summary(out / comparison.get("folders", {}).get(name, name)))}


def comparison_answers(comparison: Data, explanation: Data, summaries: Mapping[str, Data]) -> list[Answer]:
    """Return an answer for each scenario but the baseline.

    Args:
        comparison: The contents of `comparison.json`.
        explanation: The contents of `consequences.json`.
        summaries: What `summaries_of` returns.
    """
    return [_Comparison(one, summaries).answer() for one in all_findings(comparison, explanation)]


class _Comparison:
    def __init__(self, findings: Findings, summaries: Mapping[str, Data]) -> None:
        self.findings, self.explained = findings, findings.explained
        self.before, self.after = (summaries.get(name, {}) for name in (findings.first, findings.name))
        self.entries = {one.name: entry for entry, one in findings.chain()}

    def answer(self) -> Answer:
        """Return the answer. What the user asked about comes first, whether or not it differs."""
        findings = self.findings
        outcomes = [*findings.asked, *findings.headlines()]
        titles = [one.get("scenario", {}).get("title") for one in (self.before, self.after)]
        is_one = titles[0] and titles[0] == titles[1]
        title = f"{titles[0]}, before and after a change" if is_one else f"“{findings.title}” against “{findings.baseline}”"
        return Answer(
            question=f"{title}: {words.counted(findings.runs, 'pair')} of runs",
            sentence=self._added_crisis() or self._sentence(outcomes),
            changed=self._changed(),
            facts=[*self._arrival(outcomes), *self._refusal_before(outcomes)],
            changes=[*map(self._change, outcomes)],
            closing=[*self._closing(outcomes)],
            chance=CHANCE,
        )

    def _changed(self) -> str:
        changes = [re.sub(r"^Added \((\d{4})[-\d]*\): (.*)", r"\2 (\1)", one["text"]) for one in self.explained["changes"]]
        changes = [re.sub(r"^Cancelled: (.*)", r"“\1” is cancelled", text.removeprefix("Changed: ")) for text in changes]
        is_parent = self.after.get("variant", {}).get("parent") == self.before.get("scenario", {}).get("id", "")
        if self.explained["summary"] and is_parent and self.after["overrides"] == self.before["overrides"]:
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
                    yield f"After the change, an alliance's troops arrive {words.in_runs(shares.get('troops', 0.0))}."

    def _lasting_war(self, shown: set[str]) -> Iterator[str]:
        """Yield that the gravest recorded war comes all the same, if the change is about a state whose wars it could alter."""
        variant = self.after.get("variant", {})
        wars = [one for one in self.after.get("crisis_totals", ()) if one["event"] in variant.get("wars", ())]
        war = max(wars, key=lambda one: (round(one["peak"], 1), one["date"]), default=None)
        if war is None or self.findings.asked or not self.entries or f"{EVENT}/{war['event']}" in shown:
            return
        share, leader = war["runs"] / completed_runs(self.after), self.after["councils"][self.after["focus"]]["leader"]
        if share > 0.5 and {war["target"], leader} & {*variant["states"]}:
            yield f"“{self.after['names']['events'][war['event']]}” still happens {words.in_runs(share)}."

    def _last_day(self, outcomes: Sequence[Outcome]) -> Iterator[str]:
        """Yield the number of members and the likeliest ending before and after, unless the user has asked something else."""
        known = {} if self.findings.asked else {one.name: one for one in self.findings.outcomes}
        if (members := known.get("members_end")) is not None:
            before, after = (f"{value:.1f}".removesuffix(".0") for value in (members.first, members.second))
            instead = f", instead of {before}" if members.is_clear and before != after else ", about as before"
            called = self.after.get("councils", {}).get(self.after.get("focus"), {}).get("names", {"": "the alliance"})
            alliance = sentence_case([*called.values()][-1])  # the rows above may be about another organisation
            yield f"{alliance} ends with {after} {'member' if after == '1' else 'members'} on average{instead}."
        endings = [one for name, one in known.items() if name.startswith("ending_")]
        if (ending := max(endings, key=lambda one: one.second, default=None)) and ending.second and ending not in outcomes[:1]:
            shares = f"{ending.level(ending.second)}, from {ending.level(ending.first)}"
            yield f"Likeliest ending: “{ending.title.removeprefix(ENDING)}” ({shares})."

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

    def _sentence(self, outcomes: Sequence[Outcome]) -> str:
        asked = self.findings.asked
        outcome = next((one for one in asked or outcomes if one.is_clear), None)
        if outcome is None:
            what = f"“{asked[0].title}” does not change" if asked and outcomes != asked else "Nothing changes"
            if not asked and (self.entries or any(one.is_clear for one in self.findings.outcomes)):
                what = "Little else changes: no war, government, membership or ending differs"
            return f"{what} clearly in {words.counted(self.findings.runs, 'pair')} of runs."
        title, entry = self._title(outcome), self.entries.get(outcome.name)
        before, after = outcome.level(outcome.first), outcome.level(outcome.second)
        if outcome.unit != SHARE:
            mean = (" times" if entry else "") + " in an average run" if outcome.unit == COUNT else ""
            return f"{title}: {after} instead of {before}{mean}."
        noun, before = "run" if outcome.given is None else "case", {0.0: "none", 1.0: "all"}.get(outcome.first, before)
        how = f"{words.in_runs(outcome.second, noun)} instead of {before}"
        if entry is not None and entry["category"] in (HELP, DEFEAT):
            clause, _, crisis = title.partition(": ")
            return f"{clause} {how} ({crisis})."
        if (entry is not None and entry["key"][0] in (MEMBERSHIP, GOVERNMENT)) or outcome.name.startswith("member_"):
            return f"{title} {how}."
        if outcome.name.startswith("ending_"):
            return f"The ending “{title.removeprefix(ENDING)}” comes {how}."
        if outcome.name.endswith((".troops", ".lost")):
            crisis, _, clause = title.rpartition(": ")
            return f"{crisis}: {'troops are granted' if outcome.name.endswith('.troops') else clause} {how}."
        return (
            f"“{title}” happens {how}." if entry is not None and entry["category"] in (CRISIS, GOVERNMENT) else f"{title}: {how}."
        )

    def _title(self, outcome: Outcome) -> str:
        is_new_war = outcome.name.startswith(f"{CRISIS}/aggression/")  # the same states may fight a recorded one too
        title = "A new war: " * is_new_war + outcome.title.replace(GENERATED_MARK, "")
        return re.sub(r", (\d{4}) to (\d{4})$", r" between \1 and \2", title) if outcome.name.startswith(MEMBERSHIP) else title

    def _change(self, outcome: Outcome) -> Change:
        entry = self.entries.get(outcome.name)
        key = ("", outcome.name.partition(".")[0]) if entry is None else crisis_key(entry["key"])
        state = key[1] if key[0] == MEMBERSHIP else self.findings.crises.get(key[1], {}).get("target", "")
        tone = TONES.get(entry["key"][2]) if entry is not None and entry["category"] == HELP else None
        tone = "troops" if outcome.name.endswith(".troops") else tone
        contexts = _context(self.before, key[1], tone, outcome.first), _context(self.after, key[1], tone, outcome.second)
        before, after = (
            Side(outcome.level(value), value if outcome.unit == SHARE else None, context if all(contexts) else ())
            for value, context in zip((outcome.first, outcome.second), contexts, strict=True)
        )
        title = self._title(outcome) + f", {'times ' * bool(entry)}in an average run" * (outcome.unit == COUNT)
        title += f", in the {words.counted(outcome.pairs, 'pair')} where both runs have it" if outcome.given else ""
        year = entry["date"][:4] if entry is not None and key[0] == EVENT else ""
        difference = re.sub(r"\[(\S+), (\S+)\]", r"(\1 to \2)", outcome.difference())
        return Change(year, title, state, before, after, difference, self._cause(outcome))

    def _cause(self, outcome: Outcome) -> str:
        if not outcome.is_clear:
            return "No clear change."
        trace = self.explained.get("paths", {}).get(outcome.name)
        if trace is not None and not trace["steps"]:
            return "No cause was found."
        return f"Why: {trace['cause']}" if trace and "cause" in trace else ""

    def _closing(self, outcomes: Sequence[Outcome]) -> Iterator[str]:
        findings, names = self.findings, {one.name for one in outcomes}
        yield from self._lasting_war(names)
        yield from self._last_day(outcomes)
        if any(one.get("runs_with", {}).get("nuclear_powers_fight") for one in (self.before, self.after)):
            yield "Two nuclear powers fight in some of these runs, but nuclear war is not modelled."
        assumed = [one["parameters"][0] for one in self.explained.get("assumptions", ()) if one["name"] in names]
        if links := [*dict.fromkeys(ASSUMPTIONS.get(name.partition("_")[0], humanise(name)) for name in assumed)]:
            yield f"This rests on the assumed {', and the assumed '.join(links[:2])}."
        has_changes = any(one.is_clear for one in outcomes)
        if has_changes and "paths" not in self.explained and self.before:
            yield "Causes were not traced; compare does so with --partings above 0."
        yield from filter(None, [findings.warning])


def _context(summary: Data, event: str, tone: str | None, level: float) -> list[Share]:
    """Return all that comes in a crisis, if the help of this tone has the compared share there; otherwise nothing."""
    entries = [one for one in summary.get("crisis_totals", ()) if one["event"] == event and one["crises"] == one["runs"]]
    shares = help_shares(entries[0], completed_runs(summary)) if tone and len(entries) == 1 else []
    return shares if abs(sum(one.value for one in shares if one.tone in (tone, f"{tone}_promised")) - level) < 1e-9 else []
