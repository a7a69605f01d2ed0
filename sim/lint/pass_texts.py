"""The passes over texts for readers: none is empty, no two answers read the same, all have English and the languages of most."""

from sim.lint.finding import CERTAIN, LIKELY
from sim.lint.view import LANGUAGES, View
from sim.scenario.document import KeyPath
from sim.scenario.effects import choice_in

MOST = 0.5
"""From this share of the texts on, a language counts as one that the scenario is written in."""
PLAYED = ("bookmarks", "cards")
"""What is translated for itself: its texts are the game's, and there are many of them."""
SHOWN = 3
READ = ("title", "text", "name", "summary", "briefing", "definition", "over", "of", *LANGUAGES)
"""Keys under which a text for readers stands, and those of its languages."""


def texts_without_words(view: View) -> None:
    """Texts that are there and say nothing: a button, a name or a heading would be blank."""
    for path in view.gathered.blanks:
        if path[-1] in READ or path[0] == "words":
            view.tell("empty-text", path, "it is empty, so the player reads nothing here", confidence=CERTAIN)


def answers_that_read_the_same(view: View) -> None:
    """Options of a choice with one title: the player cannot tell them apart."""
    for name, event in view.scenario.events.items():
        choice = choice_in(event.do)
        seen: dict[str, str] = {}
        for option, entry in choice.options.items() if choice is not None else ():
            title = next(iter(entry.title.values())).strip().casefold()
            other = seen.setdefault(title, option)
            if title and other != option:
                message = f"the options {other} and {option} of its choice have the same title"
                hint = "say what each of them means"
                view.tell("same-answer", ("events", name), message, hint, confidence=CERTAIN, at_key=True)


def missing_translations(view: View) -> None:
    """Texts that lack English, or another language that most texts have; one finding a language, at the first place."""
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


def _tell(view: View, key: str, lacking: list[KeyPath], message: str, confidence: str) -> None:
    """One finding for all texts that lack a language."""
    first, *others = lacking
    if others:
        more = f" and {len(others) - SHOWN} more" if len(others) > SHOWN else ""
        shown = ", ".join(".".join(map(str, path)) for path in others[:SHOWN])
        message += f" (nor have {shown}{more})"
    view.tell(key, first, message, confidence=confidence, at_key=True)
