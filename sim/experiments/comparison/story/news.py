"""The sentences from which the headline of a story is chosen, each with its gravity."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from sim.experiments.batch.answers.parts import Moment
from sim.experiments.batch.answers.questions import in_sentence
from sim.experiments.comparison.findings import Findings
from sim.experiments.comparison.gravity import ENDING, LAND, LEADER, LESSER_HELP, SEAT, WAR
from sim.experiments.comparison.milestones import HELP, MEMBERSHIP
from sim.experiments.comparison.outcomes import SHARE, Outcome
from sim.experiments.comparison.story.histories import NEARLY_ALWAYS, Histories
from sim.experiments.comparison.story.questions import Question
from sim.experiments.comparison.story.wording import Wording
from sim.narration.names import sentence_case
from sim.rules.vocab import kinds
from sim.utils.language.messages import translatable
from sim.utils.language.translation import translate

News = tuple[float, str]
WORTH_A_HEADLINE = 1.0
"""The gravity of ten points of a war, or twenty of a seat. Any event that moves by `WIDELY` has at least this."""
WIDELY = 0.25
ELSEWHERE = 0.6
"""The factor for an event in which none of the changed states takes part. A change of the leading power concerns all."""
LATER_QUESTION = 0.95
"""The factor on a question's gravity for each one that its world lists before it."""
LASTS = translatable({
    "ceasefire": "{first} and {second} begin no further war until {year} {how}.",
    "seat": "{first} stays an active member until {year} {how}.",
}, context="answer")  # fmt: skip
EXODUS, STILL, AS_BEFORE = translatable((
    "Other members go too, and the alliance ends with {after} on average instead of {before}.",
    "Still, {statement}, as recorded.",
    "{statement} {how}, about as before.",
), context="answer")  # fmt: skip


def ranked_news(histories: Histories, events: Sequence[tuple[float, Moment]], questions: Sequence[Question]) -> list[News]:
    """Return a sentence for each thing that the change brings about but does not itself decide, the gravest first."""
    findings, wording = histories.findings, histories.wording
    asked = [one for one in questions if one.is_news]
    left = {entry["key"][1] for entry, _ in findings.chain() if entry["is_change"] and entry["key"][-1] == "leaves"}
    minor, wars = findings.explained.get("minor", ()), histories.after.get("variant", {}).get("wars", ())
    concerns_all = {*histories.states} <= {_leader(histories.after)}

    def nearness(*parties: str) -> float:
        return 1.0 if concerns_all or not any(parties) or {*parties} & {*histories.states} else ELSEWHERE

    news = [
        (WAR * LATER_QUESTION ** questions.index(one) * one.outcome.size * nearness(one.state), _about(one, wording))
        for one in asked
        if one.state not in left
    ]
    at_home: list[News] = []
    seats: set[tuple[str, ...]] = set()
    for gravity, event in events:
        is_premise = event.name.startswith(HELP) and event.state in left  # no alliance helps one that has left
        is_repeat = event.about[:2] in seats  # a state that leaves has often frozen its seat first
        if not is_premise and not is_repeat and not any(one.is_same_fact_as(event) for one in asked):
            gravity *= nearness(event.state, *event.about)
            news.append((max(gravity, WORTH_A_HEADLINE * (event.size >= WIDELY and event.about[0] not in minor)), event.sentence))
            at_home += news[-1:] * (event.state in histories.states and event.about[0] not in minor)
            seats |= {event.about[:2]} if event.name.startswith(MEMBERSHIP) else set()
    news += [*exodus(findings, wording), *([] if questions else _ending(findings, wording))]
    for gravity, reaction in _reaction(findings, wording):
        # What becomes of the changed state goes before what others think of it.
        attacks = histories.staying({name for one in questions for name in one.about})
        at_home += [(0.0, one.sentence) for one in attacks if one.state in left and one.about[0] in wars]
        fate = max(at_home, key=lambda item: item[0], default=None)
        if fate is not None and gravity > max(news, default=(0.0, ""))[0]:
            news = [(gravity, fate[1]), *(one for one in news if one != fate)]
        news.append((gravity, reaction))
    return sorted(news, key=lambda item: -item[0])


def _leader(summary: Mapping[str, Any]) -> str | None:
    return summary.get("councils", {}).get(summary.get("focus"), {}).get("leader")


def _about(question: Question, wording: Wording) -> str:
    return f"{question.outcome.title} {wording.instead(question.outcome.first, question.outcome.second)}."


def _reaction(findings: Findings, wording: Wording) -> Iterator[News]:
    """Yield the commonest reaction. The alarm of neighbours is graver than a patron's words."""
    for one in findings.explained.get("reactions", ())[:1]:
        weight = SEAT if one["kind"] == kinds.EVENT_KINDS[kinds.E_ALARMED] else LESSER_HELP
        yield weight * one["share"], f"{sentence_case(wording.reaction(one))} ({wording.in_runs(one['share'])})."


def _ending(findings: Findings, wording: Wording) -> Iterator[News]:
    """Yield the ending that gains most, which in a world without questions may be all that differs."""
    for entry in sorted(findings.compared.get("endings", ()), key=lambda one: -(one["value"] or 0.0))[:1]:
        if (entry["value"] or 0.0) >= WIDELY and Outcome.of("", SHARE, entry).is_clear:
            (title, meaning), how = wording.ending(entry), wording.instead(entry["first"], entry["second"])
            sentence = translate("The ending “{title}” comes {how}.", wording.language, context="answer", title=title, how=how)
            yield max(WORTH_A_HEADLINE, ENDING * entry["value"]), f"{sentence} {meaning}".rstrip()


def what_lasts(findings: Findings, wording: Wording) -> Iterator[News]:
    """Yield whether the change itself lasts. Where a seat often does not, an event says so."""
    for one in findings.explained.get("aftermath", ())[:1]:
        names = [wording.text("states", state, name) for state, name in one["states"].items()]
        values = {"first": names[0], "second": names[-1], "year": one["year"], "how": wording.in_runs(one["share"])}
        if one["code"] == "ceasefire" or one["share"] > 0.5:
            yield (
                LAND if one["code"] == "ceasefire" else LEADER,
                sentence_case(translate(LASTS[one["code"]], wording.language, **values)),
            )


def exodus(findings: Findings, wording: Wording) -> Iterator[News]:
    """Yield that the alliance loses at least one member more than the change takes from it."""
    own = sum(entry["is_change"] and findings.focus in entry["key"][2:3] for entry, _ in findings.chain())
    for one in findings.outcomes:
        if one.name == "members_end" and one.is_clear and own and -one.value - own >= 1.0:
            before, after = wording.members(one.first), wording.members(one.second)
            yield SEAT * (-one.value - own), translate(EXODUS, wording.language, before=before, after=after)


def what_stays(histories: Histories, questions: Sequence[Question]) -> tuple[str, str]:
    """Return the sentences for before and after the news; either may be empty.

    The first is the fate of an invented world, if that does not move. The second is the gravest recorded war that comes all the
    same, if the change is about a state that could alter it.
    """
    after, wording, leader = histories.after, histories.wording, _leader(histories.after)
    first, wars = next(iter(after.get("questions", ())), None), {*after.get("variant", {}).get("wars", ())}
    steady = [one for one in questions if not one.moves and not one.is_own]
    if first is not None and not first["date"] and questions and questions[0] in steady:
        how = wording.in_runs(questions[0].share)
        return translate(AS_BEFORE, wording.language, statement=questions[0].outcome.title, how=how), ""
    for one in steady:
        if one.share >= NEARLY_ALWAYS and one.about & wars and {one.state, leader} & {*histories.states}:
            return "", translate(STILL, wording.language, statement=in_sentence(one.outcome.title))
    return "", ""
