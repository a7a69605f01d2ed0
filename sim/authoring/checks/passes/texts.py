"""Check display texts for empty strings, unknown placeholders and duplicate option titles."""

import re
from fnmatch import fnmatchcase

from sim.scenario.errors import did_you_mean, quote
from sim.scenario.lint.context import LintContext
from sim.scenario.lint.finding import CERTAIN
from sim.scenario.models.effects import choice_in
from sim.scenario.models.event_search import suggest_event
from sim.scenario.models.short_text import PLACEHOLDERS, STORY_PLACEHOLDERS
from sim.scenario.reader.discovery import shipped
from sim.scenario.reader.document import KeyPath
from sim.scenario.reader.languages import LANGUAGE_CODES
from sim.utils.language.catalogues import PLACEHOLDER, find_placeholder_problem
from sim.utils.language.translation import ENGLISH, get_language

READ = (
    "title", "plain_title", "text", "name", "leader", "summary", "briefing", "credit", "definition", "over", "of", "narrative",
    "premise",
)  # fmt: skip
"""Keys that hold display text."""
NOT_SHOWN = ("note", "source")
"""Keys of remarks for authors, where braces are common: a source may be pasted from BibTeX."""


def texts_without_words(view: LintContext) -> None:
    """Report empty texts, which would leave a button, a name or a heading blank."""
    for path in view.gathered.blanks:
        if path[-1] in READ or path[-1] in LANGUAGE_CODES or path[0] == "labels":
            view.tell("empty-text", path, "it is empty, so the player sees no text here", confidence=CERTAIN)


def threads_of_nothing(view: LintContext) -> None:
    """Report an id in a thread or in `watch.news` that matches nothing. A variant need not edit the threads that it inherits."""
    scenario = view.scenario
    known = [*scenario.events, *scenario.cards, *scenario.clauses]
    lists: dict[KeyPath, list[str]] = {("threads", name, "includes"): one.includes for name, one in scenario.threads.items()}
    lists["watch", "news"] = [] if scenario.watch is None else scenario.watch.news
    for path, patterns in lists.items():
        for place, pattern in enumerate(patterns if (view.own or view.written).value(path) is not None else ()):
            if not any(fnmatchcase(one, pattern) for one in known):
                hint = did_you_mean(pattern, known) or suggest_event(pattern, scenario.events) or "correct the id or remove it"
                view.tell("unused-thread-entry", (*path, place), f"no event, card or clause matches {quote(pattern)}", hint)


def unknown_variant(view: LintContext) -> None:
    """Report a `watch.variant` that is no shipped scenario."""
    watch = view.scenario.watch
    if watch is not None and watch.variant is not None and watch.variant not in shipped():
        hint = did_you_mean(watch.variant, shipped()) or "`article4 scenarios` lists their ids"
        view.tell("unknown-variant", ("watch", "variant"), f"no shipped scenario is called {quote(watch.variant)}", hint)


def unknown_placeholders(view: LintContext) -> None:
    """Report a `{name}` that nothing fills in, with one finding for each text."""
    for path, text in view.gathered.with_braces:
        known = placeholders_at(path)
        unknown = [match for match in PLACEHOLDER.finditer(text) if match[1] not in known or not _is_grammatical(match, path)]
        if unknown and path[-1] not in NOT_SHOWN:
            message = f"nothing fills in {', '.join(dict.fromkeys(match[0] for match in unknown))}, so the player sees the braces"
            hint = "write the words out"
            if known:
                hint += f", or use {', '.join(f'{{{name}}}' for name in known)}"
            elif path[0] == "events":
                hint += "; {it} needs `for:`"
            view.tell("unknown-placeholder", path, message, hint, inside=(text, unknown[0].start()))


def _is_grammatical(placeholder: re.Match[str], path: KeyPath) -> bool:
    """Return whether the language of the text at a path has the form or the genders that a placeholder asks for."""
    if ":" not in placeholder[0]:
        return True
    grammar = get_language(str(path[-1]) if path[-1] in LANGUAGE_CODES else ENGLISH).grammar
    return not find_placeholder_problem(placeholder[0], (f"{{{placeholder[1]}}}", ""), grammar)


def placeholders_at(path: KeyPath) -> tuple[str, ...]:
    """Return the placeholders that the game fills in at a path. Those of templates were filled in when the scenario was read."""
    if path[0] == "events" and "options" in path[2:] and "narrative" in path[-2:]:
        return ("state", "leader")
    if path[0] == "cards" and "narrative" in path[-2:]:
        return ("state", "leader", "whom")
    if path[0] != "cards" or "do" in path[2:]:
        return ()
    is_story = "text" in path[2:]
    return (*PLACEHOLDERS, *STORY_PLACEHOLDERS) if is_story else PLACEHOLDERS


def answers_that_read_the_same(view: LintContext) -> None:
    """Report options of a choice that have the same title."""
    for name, event in view.scenario.events.items():
        choice = choice_in(event.do)
        seen: dict[str, str] = {}
        for option, entry in choice.options.items() if choice is not None else ():
            title = next(iter(entry.title.values())).strip().casefold()
            other = seen.setdefault(title, option)
            if title and other != option:
                message = f"the options {other} and {option} of its choice have the same title"
                hint = "give each a distinct title"
                view.tell("same-answer", ("events", name), message, hint, confidence=CERTAIN, at_key=True)
