"""Find the texts in plain data, and add the translations of catalogues as if they had been written inline."""

from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

from sim.scenario.errors import Diagnostic
from sim.scenario.reader.catalogues import Catalogue, Translations, context_of
from sim.scenario.reader.document import KeyPath
from sim.scenario.reader.languages import is_by_language
from sim.utils.language.translation import names_in
from sim.utils.placeholders import measure_text

TextLayout = tuple[bool, int | None, dict[Any, Any]]
"""Whether a value is a text, the length limit of its translations, and the layouts of its keys that hold texts."""
NO_TEXTS: TextLayout = (False, None, {})
ANY_KEY = "*"
"""The key that stands for every item of a list, or every id of a mapping."""
FOR_RESEARCHERS = ("measures", "expect")
"""Sections whose texts appear in tables of results."""


class TextPlace(NamedTuple):
    """A text in plain data: its path, the mapping or list that holds it, and the length limit of its translations."""

    path: KeyPath
    holder: Any
    limit: int | None

    @property
    def by_language(self) -> dict[str, str]:
        """The text in each language that it has."""
        text = self.holder[self.path[-1]]
        return {"en": text} if isinstance(text, str) else text

    @property
    def english(self) -> str:
        """The English text, or "" if there is none."""
        return self.by_language.get("en", "")

    def needs_translation(self, language: str) -> bool:
        """Return whether players would see English here. The interface knows many names, and results are always in English."""
        return self.path[0] not in FOR_RESEARCHERS and self.english not in names_in(language)


def collect_texts(node: Any, layout: TextLayout, path: KeyPath = ()) -> Iterator[TextPlace]:
    """Yield the texts below a mapping or list of unvalidated data, in file order. Malformed values are passed over."""
    children = layout[2]
    items = children.get(ANY_KEY)
    for key, child in node.items() if type(node) is dict else enumerate(node) if type(node) is list else ():
        if below := children.get(key, items):
            is_text, limit, _ = below
            if is_text and (type(child) is str or is_by_language(child)):
                yield TextPlace((*path, key), node, limit)
            else:
                yield from collect_texts(child, below, (*path, key))


def add_translations(places: Sequence[TextPlace], catalogues: Sequence[Catalogue]) -> list[Diagnostic]:
    """Give each text the translations that it lacks, in place. Return a warning for each that is too long for its place."""
    faults = []
    for language in sorted({catalogue.language for catalogue in catalogues}):
        translations = Translations(catalogues, language)
        for place in places:
            text = place.by_language
            if language in text or (translation := translations.look_up(place.path, text.get("en", ""))) is None:
                continue
            if place.limit is None or (length := measure_text(translation)) <= place.limit:
                place.holder[place.path[-1]] = {**text, language: translation}
                continue
            catalogue, line = translations.sources_of(translations.key_for(place.path, place.english))[-1]
            cause = f"it has {length} characters, and {context_of(place.path)} has room for {place.limit}"
            faults.append(catalogue.warning("bad-translation", line, place.english, cause, "shorten the translation"))
    return faults
