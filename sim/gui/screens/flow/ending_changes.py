"""What the players changed: each result beside that of their ministers and the record, and the decision that settled it."""

from collections.abc import Iterator
from datetime import date
from typing import NamedTuple

from sim.game.core.goals import Goal
from sim.game.review.alternatives import GOAL, HAPPENED, Alternatives, DecisionPoint, Outcome
from sim.game.view.situation import goal_text
from sim.gui.date_format import format_month, short_day
from sim.gui.game_reader import GameQueries
from sim.gui.i18n import translate, translate_term
from sim.gui.number_format import format_number
from sim.gui.screens.common.decision_text import order_words
from sim.gui.screens.scene.stage import Card
from sim.narration import facts
from sim.narration.facts import Fact, Key
from sim.narration.names import describe_clause, sentence_case
from sim.narration.outcomes import outcome_label
from sim.rules.compiler import call
from sim.rules.vocab.theatre import OUTCOMES
from sim.rules.world.law import NUMBER, value_of_clause

GOAL_WORDS = {"won": "reached", "lost": "missed", "open": "still open"}
ICONS = {
    facts.SEAT: "users", facts.STATE: "flag", facts.CLAUSE: "scroll-text", facts.FIGHT: "swords", facts.FORCE: "plane-landing",
    facts.LAND: "map", facts.BASE: "tent", facts.DISPUTE: "flame", facts.SECRETARY: "landmark", GOAL: "target",
}  # fmt: skip
MISSING_WORDS = {
    facts.SEAT: "Outside", facts.STATE: "Exists", facts.FIGHT: "Did not happen",
    facts.FORCE: "None came", facts.LAND: "Did not change hands", facts.BASE: "No base", facts.DISPUTE: "No open dispute",
    facts.SECRETARY: "Vacant",
}  # fmt: skip
"""What it means for a history to lack a fact."""
RESULT_WORDS = {
    **{name: outcome_label(outcome).past for outcome, name in enumerate(OUTCOMES)}, "over": "Ended", HAPPENED: "It happened",
}  # fmt: skip


class Change(NamedTuple):
    """One result, in words. It `is_yours` if the ministers reach another.

    Attributes:
        results: How it turned out, by the title of each history. This game's comes first.
    """

    key: Key
    topic: str
    when: str
    results: dict[str, str]
    is_yours: bool


def changes_of(view: GameQueries, alternatives: Alternatives, seat: str, goals: tuple[Goal, ...]) -> Iterator[Change]:
    """Yield the goals that the player changed, and then `Alternatives.differences`. That simulates, so do it outside a frame."""
    histories = {translate("Your history") if seat else translate("This history"): alternatives.yours}
    if seat:  # in a calendar, "without you" is the mean of many games
        title = translate("Your ministers") if view.game.scenario.calendar else translate("Without you")
        histories[title] = alternatives.ministers
    for goal in goals:
        key = (GOAL, seat, goal.name)
        results = {title: _goal_words(goal, outcome.facts.get(key)) for title, outcome in histories.items()}
        if len(set(results.values())) > 1:
            yield Change(key, goal_text(view.game.names, goal, goal.title), translate("Your goals"), results, True)
    if alternatives.record is not None:
        histories[translate("As recorded")] = alternatives.record
    for key, is_yours, _ in alternatives.differences():
        fact = next(outcome.facts[key] for outcome in histories.values() if key in outcome.facts)
        results = {title: result_words(view, key, outcome) for title, outcome in histories.items()}
        when = format_month(date.fromordinal(fact.day), True) if fact.day else ""
        yield Change(key, topic_words(view, key, fact), when, results, is_yours)


def change_card(view: GameQueries, change: Change, causes: dict[Key, DecisionPoint | None], picture: str) -> Card:
    """Return the card of a change, with the decision that settled it. `causes` lacks those that are still being traced."""
    card, people = Card(picture, change.when, change.topic, note_icon="git-branch", tone="gold"), view.game.seats.people
    if not change.is_yours:
        return card._replace(text=translate("It ends the same way without you.") if people else "")
    if change.key not in causes:
        return card._replace(text=translate("Tracing the cause …"))
    if (point := causes[change.key]) is None:
        return card
    who = [view.state_name(point.entry["state"])] if len(people) > 1 else []
    text = " · ".join((short_day(date.fromordinal(point.day)), *who, order_words(view, point.entry)))
    note = translate("This decision settled it. Had your ministers taken over just before, it would have ended otherwise.")
    return card._replace(text=text, note=note)


def _goal_words(goal: Goal, fact: Fact | None) -> str:
    if fact is None:
        return translate("Never set")
    if goal.entry.score is not None:
        return f"{100 * fact.size:.0f}"
    return sentence_case(translate(GOAL_WORDS[fact.value]))


def topic_words(view: GameQueries, key: Key, fact: Fact) -> str:
    """Say what a fact is about."""
    names, (category, *ids) = view.game.names, key
    if category == facts.FIGHT:
        return fact.text
    if category == facts.STATE:
        return view.state_name(ids[0])
    if category == facts.DISPUTE:
        return translate("Dispute: {first} and {second}", first=view.state_name(ids[0]), second=view.state_name(ids[1]))
    if category == facts.BASE:
        return sentence_case(names.text("bases", names.base(ids[0])))
    if category == facts.LAND:
        piece = names.text("pieces", names.place("pieces", ids[0]))
        return translate("Owner of {land}", land=piece) if ids[1] == "owner" else translate("Control of {land}", land=piece)
    group = view.council_label(ids[0], view.game.day)
    if category == facts.CLAUSE and ids[1] in names.clauses:
        return sentence_case(names.words("clauses", ids[1]))
    if category == facts.CLAUSE:
        return translate("Charter: {organisation}", organisation=group)
    if category == facts.SECRETARY:
        return translate("Secretary general: {organisation}", organisation=group)
    if category == facts.FORCE:
        return translate("Troops for {state}: {organisation}", state=view.state_name(ids[1]), organisation=group)
    return translate("{state} in {organisation}", state=view.state_name(ids[1]), organisation=group)


def result_words(view: GameQueries, key: Key, outcome: Outcome) -> str:
    """Say how a fact turned out in one history."""
    category, fact, names = key[0], outcome.facts.get(key), view.game.names
    if fact is None and category == facts.CLAUSE:  # "unchanged" would be read as said of the whole treaty
        value = call(value_of_clause, outcome.snapshot.world, names.organisation(key[1]), NUMBER[key[2]])
        return sentence_case(describe_clause(NUMBER[key[2]], value, names, names.language))
    if fact is None:
        return translate(MISSING_WORDS[category])
    if category == facts.FIGHT:
        result = translate(RESULT_WORDS[fact.value])
        return translate("{result}; {n} dead", result=result, n=format_number(fact.size)) if fact.size >= 1.0 else result
    if category == facts.FORCE:
        return translate("{n} troops came", n=format_number(fact.size)) if fact.size >= 1.0 else translate("Troops came")
    if category == facts.CLAUSE:
        return sentence_case(fact.text)
    if category in (facts.LAND, facts.SECRETARY):
        return view.state_name(fact.value) or translate("Nobody")
    if category == facts.STATE:
        return translate("No longer exists")
    if category == facts.DISPUTE:
        return translate("Unresolved")
    return translate("Base open") if category == facts.BASE else sentence_case(translate_term(fact.value))
