"""Check display texts for empty strings, unknown placeholders, duplicate option titles and missing translations."""

from sim.lint.context import LANGUAGES, LintContext
from sim.lint.finding import CERTAIN, LIKELY
from sim.scenario.models.effects import choice_in
from sim.scenario.models.short_text import PLACEHOLDERS, STORY_PLACEHOLDERS
from sim.scenario.reader.document import KeyPath
from sim.utils.placeholders import PLACEHOLDER

MOST = 0.5
"""Minimum share of texts in a language for the scenario to count as translated into it."""
PLAYED = ("bookmarks", "cards")
"""Sections whose translation coverage is measured separately, because they hold the game's many texts."""
SHOWN = 3
READ = ("title", "plain_title", "text", "name", "leader", "summary", "briefing", "credit", "definition", "over", "of", *LANGUAGES)
"""Keys that hold display text, and the language codes."""
NOT_SHOWN = ("note", "source")
"""Keys of remarks for authors, where braces are common: a source may be pasted from BibTeX."""


def texts_without_words(view: LintContext) -> None:
    """Report empty texts, which would leave a button, a name or a heading blank."""
    for path in view.gathered.blanks:
        if path[-1] in READ or path[0] == "words":
            view.tell("empty-text", path, "it is empty, so the player sees no text here", confidence=CERTAIN)


def unknown_placeholders(view: LintContext) -> None:
    """Report a `{name}` that nothing fills in, with one finding for each text."""
    for path, text in view.gathered.with_braces:
        known = placeholders_at(path)
        unknown = [match for match in PLACEHOLDER.finditer(text) if match[1] not in known]
        if unknown and path[-1] not in NOT_SHOWN:
            message = f"nothing fills in {', '.join(dict.fromkeys(match[0] for match in unknown))}, so the player sees the braces"
            hint = "write the words out"
            if known:
                hint += f", or use {', '.join(f'{{{name}}}' for name in known)}"
            elif path[0] == "events":
                hint += "; {it} needs `for:`"
            view.tell("unknown-placeholder", path, message, hint, inside=(text, unknown[0].start()))


def placeholders_at(path: KeyPath) -> tuple[str, ...]:
    """Return the placeholders that the game fills in at a path. Those of templates were filled in when the scenario was read."""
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


def missing_translations(view: LintContext) -> None:
    """Report texts that lack English or a language that most texts have, with one finding per language."""
    languages = set(LANGUAGES)
    if languages.isdisjoint(view.gathered.of_few):
        return
    in_languages = [found for found in view.mappings if found[1] and languages.issuperset(found[1])]
    texts = [(path, mapping) for path, mapping in in_languages if all(isinstance(text, str) for text in mapping.values())]
    lacking = [path for path, text in texts if "en" not in text]
    if lacking:
        _tell(view, "no-english", lacking, "this text has no English", CERTAIN)
    for of_the_game in (False, True):
        part = [(path, text) for path, text in texts if (path[0] in PLAYED) == of_the_game]
        for language, name in LANGUAGES.items():
            lacking = [path for path, text in part if language not in text]
            if language != "en" and lacking and len(lacking) <= (1.0 - MOST) * len(part):
                _tell(view, "missing-translation", lacking, f"this text has no {name}, and most texts have it", LIKELY)


def _tell(view: LintContext, key: str, lacking: list[KeyPath], message: str, confidence: str) -> None:
    """Report all texts that lack a language as one finding, located at the first."""
    first, *others = lacking
    if others:
        more = f" and {len(others) - SHOWN} more" if len(others) > SHOWN else ""
        shown = ", ".join(".".join(map(str, path)) for path in others[:SHOWN])
        message += f" (also missing in {shown}{more})"
    view.tell(key, first, message, confidence=confidence, at_key=True)
