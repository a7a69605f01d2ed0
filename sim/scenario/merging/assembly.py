"""Assemble one entry of a scenario from several parts, each of which keeps the location where its author wrote it."""

import re
from dataclasses import dataclass, field
from typing import Any, Literal, NamedTuple

from sim.scenario.errors import Diagnostic, SourceLocation
from sim.scenario.reader.document import Document, KeyPath, as_mapping
from sim.scenario.reader.languages import LANGUAGE_CODES, is_by_language
from sim.scenario.reader.merged_source import MergedSource
from sim.utils.language.translation import get_language, names_in
from sim.utils.placeholders import fill_placeholders

PROSE = ("title", "plain_title", "narrative", "text", "note", "source", "briefing", "summary", "credit")
"""Keys that hold display text, in which only `{it}` is substituted (by a name) and a bare "it" is left alone."""
OWN = ("like", "with", "then", "for")
"""The shorthand keys of an event, which expansion removes."""


class TemplateLayer(NamedTuple):
    """A node of source data and its key path. An item of a list may be one itself, if it was written elsewhere."""

    node: Any
    path: KeyPath


@dataclass(frozen=True)
class Assembled(Document):
    """A document assembled from several locations, possibly in several files. `sources` holds the lines of each file."""

    sources: dict[str, tuple[str, ...]] = field(default_factory=dict)

    def files(self) -> dict[str, tuple[str, ...]]:
        """Return the lines of each source file by name."""
        return self.sources

    def fault(
        self, key: str, path: KeyPath, message: str, suggestion: str | None = None, *, at_key: bool = False,
        severity: Literal["error", "warning"] = "error",
    ) -> Diagnostic:  # fmt: skip
        """Create a diagnostic at the value of a path, or at its key, with the source line."""
        place = self.key_place(path) if at_key else self.place(path)
        return Diagnostic(severity, key, place, message, suggestion, self.sources[place.file][place.line - 1])


def assemble(
    written: MergedSource, path: KeyPath, layers: list[TemplateLayer], words: dict[str, Any], only_if: str | None = None
) -> None:
    """Merge layers into one entry at `path`, recording the source location of each value."""
    maker = LayerMerger(written, words)
    data = maker.joined(path, layers, False)
    if only_if is not None:
        data["if"] = f"{only_if} and ({data['if']})" if data.get("if") else only_if
        maker.places.setdefault((*path, "if"), maker.places[path])
    written.drop(path)
    written.value(path[:-1])[path[-1]] = data
    whole: Any = data
    for part in reversed(path):
        whole = {part: whole}
    places = {path[:depth]: maker.places[path] for depth in range(len(path))} | maker.places
    document = Assembled(whole, places, (), maker.key_places, sources=maker.sources)
    written.origins[path] = (document, ())


DATED = re.compile(r"\d{1,4}(-\d\d-\d\d)?")
"""A year or a date, as a key of a time series."""


def is_one_value(node: dict[str, Any]) -> bool:
    """Return whether a mapping is a time series, a coded number or a text, which is replaced whole instead of merged."""
    is_text = "en" in node and is_by_language(node)
    return is_text or "value" in node or (bool(node) and all(DATED.fullmatch(str(key)) for key in node))


class LayerMerger:
    """Merges layers into plain data and records the source location of each value."""

    def __init__(self, written: MergedSource, words: dict[str, Any]) -> None:
        self.written, self.words = written, words
        self.places: dict[KeyPath, SourceLocation] = {}
        self.key_places: dict[KeyPath, SourceLocation] = {}
        self.sources: dict[str, tuple[str, ...]] = {}
        either = "|".join(map(re.escape, sorted(words, key=len, reverse=True)))
        self.in_prose = re.compile(rf"\{{({either})\}}")
        self.in_words = re.compile(rf"(?<![\w-])({either})(?![\w-])")

    def joined(self, path: KeyPath, layers: list[TemplateLayer], prose: bool) -> Any:
        """Merge the layers: mappings key by key, lists by concatenation, and anything else by replacement."""
        node, at = layers[-1]
        self.note(path, at)
        if isinstance(node, dict):
            layers = layers[-1:] if is_one_value(node) else [layer for layer in layers if isinstance(layer.node, dict)]
            keys = dict.fromkeys(key for layer in layers for key in layer.node if len(path) != 2 or key not in OWN)
            whole = {}
            for key in keys:
                parts = [TemplateLayer(one.node[key], (*one.path, key)) for one in layers if key in one.node]
                whole[key] = self.joined((*path, key), parts, prose or key in PROSE)
            return whole
        if isinstance(node, list):
            parts = [one if isinstance(one, TemplateLayer) else TemplateLayer(one, (*layer.path, index))
                     for layer in layers if isinstance(layer.node, list) for index, one in enumerate(layer.node)]  # fmt: skip
            return [self.joined((*path, index), [part], prose) for index, part in enumerate(parts)]
        return self.filled(node, prose, str(path[-1]) if path[-1] in LANGUAGE_CODES else "en")

    def note(self, path: KeyPath, at: KeyPath) -> None:
        """Record the source locations of a value and its key."""
        document, inside = self.written.inside(at)
        place = document.place(inside)
        self.places[path], self.key_places[path] = place, document.key_place(inside)
        self.sources |= document.files()

    def filled(self, text: Any, prose: bool, language: str) -> Any:
        """Substitute the parameters in a value, matching whole words. Display text gets names in its own language."""
        if not isinstance(text, str) or not self.words:
            return text
        if prose:
            if ":" in text and "{" in text:  # a translation may ask for a grammatical form
                names = {word: self.called(word, language) for word in self.words}
                text = fill_placeholders(get_language(language).as_template(text), names)
            return self.in_prose.sub(lambda hit: self.called(hit[1], language), text)
        return self.words[text] if text in self.words else self.in_words.sub(lambda hit: str(self.words[hit[1]]), text)

    def called(self, word: str, language: str) -> str:
        """Return the display text of a parameter: the state's name if it is a state id, otherwise its value."""
        value = self.words[word]
        name = as_mapping(as_mapping(self.written.data.get("states")).get(value) if isinstance(value, str) else None).get("name")
        if isinstance(name, dict) and name:
            if name.get(language):
                return str(name[language])
            name = name.get("en") or next(iter(name.values()))
        return names_in(language).get(str(name), str(name)) if name else str(value)
