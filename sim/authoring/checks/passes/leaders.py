"""Detect texts that name a leader who may have gone, titles whose alternatives do nothing, and leaders who never leave."""

import calendar
import re
from collections.abc import Collection, Iterable, Iterator
from datetime import date
from difflib import get_close_matches
from functools import cached_property
from typing import NamedTuple

from sim.rules.vocab.history import DEMOCRATIC
from sim.scenario.lint.context import LintContext
from sim.scenario.lint.finding import CERTAIN
from sim.scenario.models.effects import bodies
from sim.scenario.models.effects.diplomacy import Leader, LeaderExit
from sim.scenario.models.effects.world import Cancel
from sim.scenario.models.schema import EventEntry, Scenario
from sim.scenario.models.series import knots, value_on
from sim.scenario.passages import Passage, card_passages, event_passages
from sim.scenario.reader.document import as_mapping
from sim.scenario.validation.risks import has_usable_reference, is_kept_current
from sim.utils.language.grammar import Person
from sim.utils.language.translation import get_language

CODE = "unguarded-leader"
WORD = re.compile(r"[^\W\d_]+")
GUARD = re.compile(r"(?<!not )\b(?:recorded_leader|leader_days)\s*\(\s*([\w-]+)\s*\)")
"""A condition on who leads a state."""
FACT = re.compile(r"(?<!not )\bfact\s*\(\s*([\w-]+)\s*\)")
SHORTEST_SURNAME = 3


class NamedLeader(NamedTuple):
    """A leader whom the scenario names, with the first day on which that leader can be in office."""

    state: str
    name: dict[str, str]
    since: date


class LeaderChange(NamedTuple):
    """An effect that replaces a leader, with its event and that event's date."""

    event: str
    day: date | None
    body: Leader | LeaderExit


class LeaderIndex:
    """Finds the scenario's leaders in a text, by surname in any form that the grammar file of its language gives."""

    def __init__(self, view: LintContext) -> None:
        self.view = view
        self.by_word: dict[tuple[str, str], list[NamedLeader]] = {}
        # The parent's texts were written without the neighbours' leaders, so a shared word there is chance.
        for leader in (one for one in _named_leaders(view.scenario) if one.state not in view.written.neighbours):
            for language, name in leader.name.items():
                grammar = get_language(language).grammar
                forms = grammar.forms - grammar.prepositions.keys()
                for surname in {_surname(grammar.inflect(Person(name), form)) for form in forms} - {""}:
                    self.by_word.setdefault((language, surname), []).append(leader)

    @cached_property
    def common_words(self) -> set[str]:
        """The capitalised words that need not be names: months, and words that the events' titles also have in lower case."""
        titles = (text for event in self.view.scenario.events.values() for text in (event.title or {}).values())
        return {*calendar.month_name, *(word.capitalize() for text in titles for word in WORD.findall(text) if word.islower())}

    def find(self, language: str, text: str, day: date) -> Iterator[NamedLeader]:
        """Yield the leaders up to a day whom a text names. A surname that is also a common word needs the first name."""
        for word in WORD.findall(text):
            for leader in self.by_word.get((language, word), ()):
                if leader.since <= day and (leader.name[language] in text or word not in self.common_words):
                    yield leader


def _surname(name: str) -> str:
    """Return the last capitalised word of a name, passing over numerals and initials; "" if there is none."""
    words = [word for word in WORD.findall(name) if word.istitle() and len(word) >= SHORTEST_SURNAME]
    return words[-1] if words else ""


def _named_leaders(scenario: Scenario) -> Iterator[NamedLeader]:
    """Yield the first leaders that have a name, and those that events install."""
    for state, entry in scenario.states.items():
        if entry.government.leader is not None:
            yield NamedLeader(state, entry.government.leader, scenario.span.first)
    for event in scenario.events.values():
        for body in bodies(event.do):
            if isinstance(body, Leader) and body.name is not None:
                yield NamedLeader(body.state, body.name, event.at or scenario.span.first)


def unguarded_leaders(view: LintContext) -> None:
    """Report texts of events, choices and cards that name a leader, with no condition on who is in office."""
    if view.scenario.history != "living":
        return
    index = LeaderIndex(view)
    if not index.by_word:
        return
    for name, event in view.scenario.events.items():
        if event.at != view.scenario.span.first:  # nobody has gone by the first day
            _check_event(view, index, name, event)
    for name, card in view.scenario.cards.items():
        day = card.comes or card.until or view.scenario.span.last
        for passage, leader in _unguarded(index, card_passages(card), day, []):
            hint = f"add `presumes: recorded_leader({leader.state})` to the card, or write the office instead of the name"
            view.tell(CODE, ("cards", name, *passage.path), _describe(leader), hint)
            break


def _describe(leader: NamedLeader) -> str:
    name = leader.name.get("en") or next(iter(leader.name.values()))
    return f"it names {name}, but {leader.state} may have another leader by then"


def _check_event(view: LintContext, index: LeaderIndex, name: str, event: EventEntry) -> None:
    """Report the first unguarded leader of each of an event's texts. It may name the leader whom it installs."""
    installed = [body.name for body in bodies(event.do) if isinstance(body, Leader) and body.name is not None]
    for passage, leader in _unguarded(index, event_passages(event), event.at or date.max, installed, _decided(view, event)):
        guard, hint = f"recorded_leader({leader.state})", "write the office instead of the name"
        if passage.path == ("title",):
            hint = f"add `presumes: {guard}` and a `plain_title` without the name, or `if: {guard}`"
        elif "choice" in passage.path:
            hint = f"add `presumes: {guard}` to the choice, or {hint}"
        view.tell(CODE, ("events", name, *passage.path), _describe(leader), hint, at_key=True)


def _decided(view: LintContext, event: EventEntry) -> set[str]:
    """Return the states whose ruler a what-if's event replaces or keeps. That ruler is its premise, and may be named."""
    if not view.is_what_if or view.own is None or event.occurs == "conditioned":
        return set()
    events, own = view.scenario.events, as_mapping(view.own.data.get("events"))
    cancelled = [events[body.event] for body in bodies(event.do) if isinstance(body, Cancel) and body.event in events]
    cancelled += [events[name] for name in own if name in events and str(events[name].requires).lower() == "false"]
    states = {body.state for one in (event, *cancelled) for body in bodies(one.do) if isinstance(body, Leader | LeaderExit)}
    states |= {one.crisis.target for one in cancelled if one.crisis is not None and one.crisis.kind in ("unrest", "coup")}
    # A removed event no longer says whose ruler it would have replaced, so the file's first event may name anyone.
    first = min((day for name in own if name in events and (day := events[name].at)), default=None)
    has_removal = any(str(text).startswith("events.") for text in view.own.data.get("remove") or ())
    return {*view.scenario.states} if has_removal and first is not None and event.at == first else states


def _unguarded(
    index: LeaderIndex, passages: Iterable[Passage], day: date, installed: list[dict[str, str]], decided: Collection[str] = ()
) -> Iterator[tuple[Passage, NamedLeader]]:
    """Yield each passage that names a leader without a condition on who leads that state, with the first such leader."""
    facts = index.view.scenario.facts
    for passage in passages:
        conditions = [
            *passage.guards,
            *(facts[name].condition for name in FACT.findall(" ".join(passage.guards)) if name in facts),
        ]
        guarded = [*GUARD.findall(" ".join(conditions)), *decided]
        named = (
            leader
            for language, text in passage.text.items()
            for leader in index.find(language, text, day)
            if leader.state not in guarded and not _is_successor(leader, language, text, installed)
        )
        if (leader := next(named, None)) is not None:
            yield passage, leader


def _is_successor(leader: NamedLeader, language: str, text: str, installed: list[dict[str, str]]) -> bool:
    """Return whether the name in a text is that of a leader whom the event installs, who may share a predecessor's surname."""
    own = leader.name[language]
    successors = [name[language] for name in installed if language in name]
    return own in successors or (own not in text and _surname(own) in map(_surname, successors))


def portraits_of_nobody(view: LintContext) -> None:
    """Report a portrait whose key is neither a leader's name nor a state's id."""
    scenario = view.scenario
    names = [leader.name for leader in _named_leaders(scenario)]
    names += [name for state in scenario.states.values() for name in state.government.invented_names]
    known = {*scenario.states, *(text for name in names for text in name.values())}
    for key in scenario.portraits:
        # A variant that drops a leader need not remove the portrait that it inherits.
        if key not in known and (view.own or view.written).value(("portraits", key)) is not None:
            near = get_close_matches(key, sorted(known), 1)
            hint = f"did you mean {near[0]}?" if near else "write a state's id, its `government.leader` or a new leader's `name`"
            view.tell("unused-portrait", ("portraits", key), f"no leader or state is called {key}", hint, at_key=True)


def titles_without_effect(view: LintContext) -> None:
    """Report a `plain_title` that is never shown, and a `presumes` that has no title to replace."""
    for name, event in view.scenario.events.items():
        if event.plain_title is not None and event.presumes is None:
            message = "it is never shown, because the event has no `presumes`"
            hint = "add the condition that `title` takes for granted, such as `presumes: recorded_leader(STATE)`"
            view.tell("unused-title", ("events", name, "plain_title"), message, hint, confidence=CERTAIN, at_key=True)
        elif event.presumes is not None and event.title is None:
            message = "it only chooses the title, and the event has no `title`"
            hint = "add a `title`, or write `if` if the event is to depend on the condition"
            view.tell("unused-title", ("events", name, "presumes"), message, hint, confidence=CERTAIN, at_key=True)


def leaders_without_successor(view: LintContext) -> None:
    """Report a democracy's named leader whom the record keeps in office beyond the term limit, because it has no successor."""
    scenario = view.scenario
    if scenario.history != "living" or not (is_kept_current(view.written) or has_usable_reference(scenario)):
        return
    reference = scenario.reference
    last_year = min(reference.until, scenario.span.last).year if reference else scenario.span.last.year
    changes: dict[str, list[LeaderChange]] = {}
    for name, event in sorted(scenario.events.items(), key=lambda pair: pair[1].at or date.max):
        for body in bodies(event.do):
            if isinstance(body, Leader | LeaderExit):
                changes.setdefault(body.state, []).append(LeaderChange(name, event.at, body))
    for state, entry in scenario.states.items():
        if entry.government.successors != "recorded" or entry.government.elections.term_limit == 0:
            continue
        own = changes.get(state, [])
        if any(isinstance(one.body, Leader) and one.body.character for one in own):
            continue  # the state leaves its course, so its later leaders are generated
        due = _end_of_last_term(scenario, state, own)
        if due is None or due >= last_year or _last_regime(scenario, state, own) != "democracy":
            continue
        if not any(view.may_change(key, state) for key in ("regime", "term", "term_years", "term_limit", "next_election")):
            message = f"the leader's last term ends in {due}, but the record runs to {last_year} and names no successor"
            hint = f"script the successor with a `leader` effect, or set `successors: generated` in the `government` of {state}"
            path = ("events", own[-1].event) if own else ("states", state, "government", "leader")
            view.tell("no-successor", path, message, hint, at_key=True)


def _end_of_last_term(scenario: Scenario, state: str, changes: list[LeaderChange]) -> int | None:
    """Return the year in which a state's last scripted leader reaches the term limit; None without a name or a date."""
    government = scenario.states[state].government
    elections = government.elections
    if changes:
        _, day, body = changes[-1]
        if day is None or not isinstance(body, Leader) or body.name is None:
            return None
        next_year, term = day.year + elections.years, body.term
    elif government.leader is None:
        return None
    else:
        next_year = elections.next.year if elections.next else scenario.span.first.year + elections.years // 2
        term = elections.term
    return next_year + elections.years * max(0, elections.term_limit - term)


def _last_regime(scenario: Scenario, state: str, changes: list[LeaderChange]) -> str:
    """Return a state's regime after its scripted changes of leader."""
    entry, first_day = scenario.states[state], scenario.span.first.toordinal()
    scripted = (one.body.regime for one in reversed(changes) if isinstance(one.body, Leader))
    recorded = scenario.reference.regimes.get(state) if scenario.reference else None
    usual = "democracy" if value_on(knots(entry.democracy, first_day), first_day) >= DEMOCRATIC else "personal"
    return next(filter(None, scripted), None) or recorded or entry.government.regime or usual
