"""Check for texts that lack a language, and for entries of catalogues that are not used."""

from collections import Counter
from pathlib import Path

from sim.scenario.lint.context import LintContext
from sim.scenario.lint.finding import CERTAIN, LIKELY, Finding
from sim.scenario.merging.extends import FAULTS_ON_LOADING
from sim.scenario.models.translations import find_texts
from sim.scenario.reader.catalogues import context_of
from sim.scenario.reader.document import KeyPath
from sim.scenario.reader.text_places import TextPlace
from sim.scenario.reader.zip_archive import is_packed
from sim.utils.command_lines import quote_word

MOST = 0.5
"""Minimum share of texts in a language for the scenario to count as translated into it."""
PLAYED = ("bookmarks", "cards")
"""Sections whose translation coverage is measured separately, because they hold the game's many texts."""
SHOWN = 3
"""Maximum number of further places that a finding lists."""


def unused_entries(view: LintContext) -> None:
    """Report the entries of the scenario's own catalogues that match no text, and the unusable ones that loading left out."""
    if not view.layers[-1].catalogues:
        return
    texts = view.written.english_texts
    english_texts, keys = set(texts.values()), {(context_of(path), english) for path, english in texts.items()}
    for catalogue in view.layers[-1].catalogues:
        faults = catalogue.faults[FAULTS_ON_LOADING:]
        for (context, english), line in catalogue.content.lines.items():
            if english not in english_texts:
                cause, remedy = "no text has this English any more", "correct its msgid"
            elif context and (context, english) not in keys:
                cause, remedy = f"this text is not at {context}", "correct its msgctxt"
            else:
                continue
            remedy += f", or run `article4 translate {catalogue.language} {quote_word(view.named)}`"
            faults.append(catalogue.warning("stale-translation", line, english, cause, remedy))
        view.findings += [Finding(fault, CERTAIN) for fault in faults]


def missing_translations(view: LintContext) -> None:
    """Report texts that lack English or a language that most texts have, with one finding per language."""
    places = find_texts(view.written.data)
    if lacking := [place.path for place in places if "en" not in place.by_language]:
        _tell(view, "no-english", lacking, "this text has no English", None, CERTAIN)
    catalogued = {catalogue.language for catalogue in view.layers[-1].catalogues}
    for of_the_game in (False, True):
        part = [place for place in places if (place.path[0] in PLAYED) == of_the_game]
        counts = Counter(code for place in part for code in place.by_language if code != "en")
        for language, count in counts.items():
            lacking = [place.path for place in part if _is_missing(view, place, language, language in catalogued)]
            if lacking and count >= MOST * (count + len(lacking)):
                message = f"this text has no `{language}`, and most texts have it"
                hint = f"`article4 translate {language} {quote_word(view.named)}` adds it to the catalogue"
                if is_packed(Path(view.named)):
                    hint = f"unzip the scenario; `article4 translate {language} FOLDER` then adds it to the catalogue"
                _tell(view, "missing-translation", lacking, message, hint if language in catalogued else None, LIKELY)


def _is_missing(view: LintContext, place: TextPlace, language: str, has_catalogue: bool) -> bool:
    """Return whether a text should have a language that it lacks. Without a catalogue, plain text is meant to be English only."""
    if language in place.by_language:
        return False
    if not has_catalogue:
        return isinstance(place.holder[place.path[-1]], dict) and place.by_language.keys() == {"en"}
    return view.own is not None and view.own.value(place.path) is not None and place.needs_translation(language)


def _tell(view: LintContext, key: str, lacking: list[KeyPath], message: str, hint: str | None, confidence: str) -> None:
    """Report all texts that lack a language as one finding, located at the first."""
    first, *others = lacking
    if others:
        more = f" and {len(others) - SHOWN} more" if len(others) > SHOWN else ""
        message += f" (also missing in {', '.join(map(context_of, others[:SHOWN]))}{more})"
    view.tell(key, first, message, hint, confidence=confidence, at_key=True)
