"""Two histories: the gravest events of a comparison as gone, moved, new or unchanged."""

import re
from collections.abc import Collection, Iterator, Mapping
from datetime import date
from typing import Any

from sim.experiments.batch.answers.parts import Moment
from sim.experiments.batch.answers.questions import in_sentence
from sim.experiments.batch.council.findings import completed_runs
from sim.experiments.comparison.findings import Entry, Findings
from sim.experiments.comparison.gravity import LESSER_HELP, OTHER_CRISIS, WAR, crisis_key
from sim.experiments.comparison.milestones import CRISIS, DEFEAT, EVENT, GOVERNMENT, HELP, MEMBERSHIP, MOVED
from sim.experiments.comparison.outcomes import NOTABLE, SHARE, Outcome
from sim.experiments.comparison.story.wording import RECORDED, Wording
from sim.experiments.formatting.numbers import percentage
from sim.rules.vocab.calendar import DAYS_IN_YEAR
from sim.utils.language.messages import Message, translatable
from sim.utils.language.translation import translate, translate_plural

Data = Mapping[str, Any]
MOST_COLUMNS, MOST_CHANGED, MOST_MOVED = 9, 6, 2
"""A moved event takes two columns. The unchanged ones fill what the others leave."""
LEAST_GRAVITY = 0.45
"""The weight times the size below which a difference is trivia: less than a twentieth more of a war."""
NEARLY_ALWAYS = 0.9
CROWD, ALIKE = 3, 0.15
"""From so many states, the same move of a seat has one column, if their shares are this close."""
SAME_TIME = 200
"""The days within which a recorded leader who is gone was displaced by the change."""
LABELS = translatable({
    "change": "Your change", "gone": "Gone in {share}", "rarer": "Rarer: {share}", "new": "New in {share}",
    "likelier": "Likelier: {share}", "sooner": "Sooner in {share}", "later": "Later in {share}", "stays": "Stays in {share}",
}, context="answer")  # fmt: skip
COUNTED = Message("{title}, {after} times in an average run instead of {before}.", context="answer")
SHIFTS = translatable({"sooner": "{time} sooner", "later": "{time} later"}, context="answer")


def _is_alike(first: Entry, second: Entry) -> bool:
    """Return whether two differences are the same move of a seat, about as often and within a few years."""
    (one, own), (other, theirs) = first, second
    is_same_move = one["category"] == other["category"] == MEMBERSHIP and one["key"][2:] == other["key"][2:]
    return is_same_move and abs(int(one["date"][:4]) - int(other["date"][:4])) <= 5 and abs(own.second - theirs.second) <= ALIKE


class Histories:
    """Selects and words the events of one scenario against the baseline.

    Args:
        findings: Their differences.
        after: The scenario's summary, or {} if it is gone.
        wording: The language.
        since: The day of the change.
    """

    def __init__(self, findings: Findings, after: dict[str, Any], wording: Wording, since: str) -> None:
        self.findings, self.after, self.wording, self.since = findings, after, wording, since
        self.states: Collection[str] = after.get("variant", {}).get("states", ())

    def changed(self) -> list[tuple[float, Moment]]:
        """Return the events that differ, each with its gravity, the gravest first. The change itself is none of them."""
        ranked = [item for item in self.findings.ranked_events() if item[0] >= LEAST_GRAVITY and not self._is_trivia(*item[1:])]
        found: list[tuple[float, Moment]] = []
        covered: set[tuple[str, ...]] = set()
        for gravity, entry, outcome in ranked:
            is_moved, moved = entry["category"] == MOVED, sum(bool(one.shift) for _, one in found)
            subject = crisis_key(entry["key"]) if is_moved else tuple(entry["key"])  # a rarer and later war has one column
            if subject in covered or len(found) + moved + is_moved >= MOST_CHANGED:
                continue
            if not is_moved:
                alike = [tuple(other["key"]) for _, other, one in ranked if _is_alike((entry, outcome), (other, one))]
                others = alike if len(alike) >= CROWD else [subject]
                found.append((gravity, self._differing(entry, outcome, len(others) - 1)))
                covered.update(others)
                if subject[:2] == (CRISIS, "aggression"):  # the clashes of two states are no news beside their war
                    covered.add((CRISIS, "border_clash", *sorted(subject[2:])))
            elif outcome.value >= ALIKE and moved < MOST_MOVED:
                found.append((gravity, self._moved(entry, outcome)))
                covered.add(subject)
        return found

    def _is_trivia(self, entry: Data, outcome: Outcome) -> bool:
        """Return whether a difference is only a count, a lesser seat, a recorded succession, or the change's own fall."""
        is_war = tuple(entry["key"][:2]) == (CRISIS, "aggression")
        is_succession = entry["category"] == GOVERNMENT and entry["key"][0] == EVENT
        is_own_fall = entry["key"][0] == GOVERNMENT and entry["date"] == self.since and outcome.size >= NEARLY_ALWAYS
        is_landless = entry["category"] == MEMBERSHIP and entry["key"][1] in self.findings.explained.get("landless", ())
        is_lesser = is_succession or is_own_fall or is_landless or self.findings.weight(entry) < LESSER_HELP
        return is_lesser or (outcome.unit != SHARE and not is_war)

    def complete(self, changed: Collection[Moment]) -> list[Moment]:
        """Return the change, the events that differ, and the gravest of those that stay."""
        room = MOST_COLUMNS - 1 - sum(1 + (one.kind in SHIFTS) for one in changed)
        differing = {crisis_key(entry["key"])[1] for entry, one in self.findings.chain() if one.size >= 2 * NOTABLE}
        staying = self.staying(differing | {one.about[0] for one in changed})
        return [self.change(), *changed, *[*staying][: min(room, 3)]]

    def _differing(self, entry: Data, outcome: Outcome, others: int) -> Moment:
        """Return an event that is rarer or likelier, and in which so many `others` do the same."""
        if outcome.value < 0:
            is_gone = outcome.first > 0.5 and outcome.second <= 1.0 - NEARLY_ALWAYS
            kind = "gone" if outcome.unit == SHARE and is_gone else "rarer"
        else:
            kind = "new" if outcome.first < NOTABLE else "likelier"
        before, after = outcome.level(outcome.first), outcome.level(outcome.second)
        shown = f"{percentage(1.0 - outcome.second)} %" if kind == "gone" else after
        title, key = self.wording.milestone(entry), crisis_key(entry["key"])
        if tuple(entry["key"][:2]) == (CRISIS, "aggression"):  # the same states may fight a recorded one too
            title = translate("A further war: {title}", self.wording.language, context="answer", title=title)
        if others:
            title = translate("{title} (and so do {n} others)", self.wording.language, context="answer", title=title, n=others)
        is_dated = key[0] == EVENT and key[1] not in self.findings.explained.get("undated", ())
        label = translate(LABELS[kind], self.wording.language, share=shown)
        if entry["category"] in (HELP, DEFEAT):
            clause, _, crisis = title.partition(": ")
            shown = translate("{clause} in “{crisis}”", self.wording.language, context="answer", clause=clause, crisis=crisis)
        else:
            shown = title
        moment = Moment(kind, label, shown, self._state(key), entry["date"], is_dated, before, after, outcome.name, key[1:])
        return moment._replace(
            sentence=self._sentence(entry, outcome, title), cause=self.findings.cause(outcome), size=outcome.size
        )

    def _sentence(self, entry: Data, outcome: Outcome, title: str) -> str:
        language, how = self.wording.language, self.wording.instead(outcome.first, outcome.second)
        if outcome.unit != SHARE:
            before, after = outcome.level(outcome.first), outcome.level(outcome.second)
            return translate(COUNTED, language, title=title, before=before, after=after)
        if entry["category"] in (HELP, DEFEAT):
            clause, _, crisis = title.partition(": ")
            return f"{clause} {how} ({crisis})."
        own = {tuple(one["key"][:3]) for one, _ in self.findings.chain() if one["is_change"]}
        if entry["category"] == MEMBERSHIP and tuple(entry["key"][:3]) in own:  # without the change, it had no such seat
            return translate(
                "Around {year}, {title} {how}.",
                language,
                context="answer",
                year=entry["date"][:4],
                title=in_sentence(title),
                how=self.wording.in_runs(outcome.second),
            )
        if entry["key"][0] in (MEMBERSHIP, GOVERNMENT, CRISIS):
            return f"{title} {how}."
        return translate("“{title}” happens {how}.", language, context="answer", title=title, how=how)

    def _moved(self, entry: Data, outcome: Outcome) -> Moment:
        language, recorded = self.wording.language, entry["title"].rpartition(RECORDED)[2]
        days = (date.fromisoformat(entry["date"]) - date.fromisoformat(recorded)).days
        kind, years, title = "later" if days > 0 else "sooner", abs(days) / DAYS_IN_YEAR, self.wording.milestone(entry)
        if years < 1.5:
            time = translate_plural("{n} month", "{n} months", max(1, round(12 * years)), language, context="answer")
        else:
            time = translate_plural("{n} year", "{n} years", round(years), language, context="answer")
        shift, share = translate(SHIFTS[kind], language, time=time), outcome.level(outcome.second)
        how = self.wording.in_runs(outcome.second)
        sentence = translate(
            "“{title}” comes about {shift} {how}.", language, context="answer", title=title, shift=shift, how=how
        )
        label, state = translate(LABELS[kind], language, share=share), self._state(crisis_key(entry["key"]))
        moment = Moment(kind, label, title, state, entry["date"], False, "", share, outcome.name)
        return moment._replace(
            about=(entry["key"][1],),
            was_day=recorded,
            shift=shift,
            sentence=sentence,
            cause=self.findings.cause(outcome),
            size=outcome.size,
        )

    def _state(self, key: tuple[str, ...]) -> str:
        if key[0] == EVENT:
            return self.findings.crises.get(key[1], {}).get("target", "")
        return key[2] if key[0] == CRISIS else key[1]

    def staying(self, differing: Collection[str]) -> Iterator[Moment]:
        """Yield the grave scripted crises that most runs still have, apart from the events in `differing`."""
        asked = {name for one in self.after.get("questions", ()) for name in one["about"]}
        totals = [one for one in self.after.get("crisis_totals", ()) if one["event"] and one["date"] >= self.since]
        totals = [one for one in totals if one["event"] not in differing and 2 * one["runs"] > completed_runs(self.after)]

        def gravity(total: Data) -> float:
            return (WAR if total["kind"] == "aggression" else OTHER_CRISIS) * total["peak"] + WAR * (total["event"] in asked)

        for total in (one for one in sorted(totals, key=lambda one: -gravity(one)) if gravity(one) >= OTHER_CRISIS):
            name, share = total["event"], total["runs"] / completed_runs(self.after)
            title, level = self.wording.text("events", name, self.after["names"]["events"][name]), f"{percentage(share)} %"
            language, how = self.wording.language, self.wording.in_runs(share)
            is_dated = name not in self.findings.explained.get("undated", ())
            label = translate(LABELS["stays"], language, share=level)
            moment = Moment(
                "stays", label, title, total["target"], total["date"], is_dated, "", level, f"{EVENT}/{name}", (name,)
            )
            yield moment._replace(
                sentence=translate("“{title}” still happens {how}.", language, context="answer", title=title, how=how)
            )

    def change(self) -> Moment:
        """Return the first change, with the recorded event that it displaces."""
        first = next(iter(self.findings.explained["changes"]), {"text": self.findings.title, "path": ""})
        title = re.sub(r"^(Added( \(.*?\))?|Changed): ", "", first["text"])
        if first["text"].startswith("Added") and first["path"].startswith("events."):
            title = self.wording.text("events", first["path"].removeprefix("events."), title)
        label = translate(LABELS["change"], self.wording.language)
        moment = Moment(
            "change", label, title, next(iter(self.states), ""), self.since, True, "", "", sentence=f"{label}: {title}."
        )
        for entry, outcome in self.findings.chain():
            is_near = abs((date.fromisoformat(entry["date"]) - date.fromisoformat(self.since)).days) <= SAME_TIME
            is_displaced = entry["is_change"] or (entry["category"] == GOVERNMENT and is_near)
            if is_displaced and entry["key"][0] == EVENT and outcome.value <= -NEARLY_ALWAYS:
                return moment._replace(was_title=self.wording.milestone(entry), was_day=entry["date"])
        return moment
