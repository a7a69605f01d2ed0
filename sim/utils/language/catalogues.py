"""Read a translation catalogue, and check each entry against its English text."""

import gettext
import re
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, field
from functools import lru_cache
from pathlib import Path
from string import Formatter
from typing import NamedTuple

from sim.utils.gc_control import gc_paused
from sim.utils.input_warnings import warn_about_input
from sim.utils.language.grammar import PLURAL, Grammar
from sim.utils.language.po_files import PoEntry, decode_po, split_entries

PLURAL_FORMS = re.compile(r"^Plural-Forms:\s*nplurals\s*=\s*(\d+)\s*;\s*plural\s*=([^;\n]+)", re.MULTILINE | re.IGNORECASE)
NUMBER_CLASSES = ("zero", "one", "two", "few", "many", "other")
"""The plural categories of the Unicode CLDR, by which a placeholder can choose its words."""
BRACES = re.compile(r"\{[^{}]*\}|[{}]")
CHOICE = re.compile(r"[a-z]{1,9}=[^|{}]*(\|[a-z]{1,9}=[^|{}]*)+")
PLACEHOLDER = re.compile(r"\{(\w+)(?::[A-Za-z]+|:[a-z]{1,9}=[^|{}]*(?:\|[a-z]{1,9}=[^|{}]*)+)?\}")
"""A placeholder in a scenario's text, which may ask for a grammatical form or choose among words."""


class Segment(NamedTuple):
    """A stretch of a template: literal text, then a placeholder unless `key` is None."""

    text: str
    key: str | int | None
    spec: str
    choices: dict[str, str]
    """The words for each gender or number, if the placeholder chooses among words instead of showing its value."""


@lru_cache(maxsize=8192)
def parse_template(template: str) -> tuple[Segment, ...]:
    """Split a template at its placeholders, numbering the anonymous ones.

    Raises:
        ValueError: A brace is unmatched, or a placeholder is more than a name or number with a specification.
    """
    segments, anonymous, is_numbered = [], 0, False
    for text, name, spec, conversion in Formatter().parse(template):
        key: str | int | None = name
        if name == "":
            key, anonymous = anonymous, anonymous + 1
        elif name and name.isdecimal():
            key, is_numbered = int(name), True
        elif name and not name.isidentifier():
            raise ValueError(f"{{{name}}} is not a plain name")
        if conversion:
            raise ValueError(f"!{conversion} is not allowed in a placeholder")
        choices = dict(choice.split("=", 1) for choice in spec.split("|")) if spec and CHOICE.fullmatch(spec) else {}
        segments.append(Segment(text, key, spec or "", choices))
    if anonymous and is_numbered:
        raise ValueError("{} is mixed with numbered placeholders")
    return tuple(segments)


@dataclass
class Catalogue:
    """The usable translations of a PO file, keyed by context and English text."""

    texts: dict[tuple[str, str], str] = field(default_factory=dict)
    plurals: dict[tuple[str, str], tuple[str, ...]] = field(default_factory=dict)
    """The forms of the entries that depend on a number, keyed by the English singular."""
    plural_index: Callable[[int], int] = lambda count: int(count != 1)
    plural_count: int = 2
    exact_forms: frozenset[int] = frozenset({0})
    """The plural forms that serve a single number. Only they may leave it out, as "a day" does."""


def find_placeholder_problem(translation: str, english: tuple[str, ...], grammar: Grammar) -> str:
    """Return what is wrong with the placeholders of a translation, or "". It may omit those that one of `english` lacks."""
    try:
        originals = [[part for part in parse_template(text) if part.key is not None] for text in english]
    except ValueError:  # a scenario's text, in which only `{name}` has a meaning
        changed = {*PLACEHOLDER.findall(english[0])} ^ {*PLACEHOLDER.findall(translation)}
        return f"only one of the two texts has {{{min(changed)}}}" if changed else ""
    try:
        placeholders = [part for part in parse_template(translation) if part.key is not None]
    except ValueError as error:
        return f"its braces are malformed ({error})"
    allowed = {(part.key, spec) for original in originals for part in original for spec in ("", part.spec)}
    for _, key, spec, choices in placeholders:
        if (key, "") not in allowed:
            return f"the English text has no {{{key}}}, and placeholders are not translated"
        if unknown := choices.keys() - {"sg", PLURAL, *grammar.genders, *NUMBER_CLASSES}:
            return f"`{min(unknown)}` in {{{key}:{spec}}} is no gender or number"
        if not choices and (key, spec) not in allowed and spec.lower() not in grammar.forms:
            return f"`{spec}` in {{{key}:{spec}}} is none of the forms {', '.join(sorted(grammar.forms))}"
    required = set.intersection(*({part.key for part in original if not part.choices} for original in originals))
    missing = required - {part.key for part in placeholders if not part.choices}
    return f"it lacks {{{min(missing, key=str)}}}" if missing else ""


def find_entry_problem(entry: PoEntry, catalogue: Catalogue, grammar: Grammar) -> str:
    """Return why an entry cannot be used under a catalogue's plural rule, or ""."""
    translations = entry.translations
    if entry.bad_line or "msgid" not in entry.texts or not translations:
        return (
            f"line {entry.bad_line or entry.line} is not a keyword with its text in double quotes, has an unknown escape "
            "(write \\\\ for a backslash), or msgid or msgstr is missing"
        )
    if not any(translations):
        return ""
    if entry.is_fuzzy:
        return "it is marked fuzzy"
    singular, plural = entry.texts["msgid"], entry.texts.get("msgid_plural")
    expected = 1 if plural is None else catalogue.plural_count
    if len(translations) != expected or not all(translations):
        return f"it has {sum(map(bool, translations))} plural forms instead of {expected}"
    for index, translation in enumerate(translations):
        english = (singular,) if plural is None else (singular, plural) if index in catalogue.exact_forms else (plural,)
        is_changed = BRACES.findall(translation) != BRACES.findall(english[-1])  # the full check takes far longer
        if is_changed and (problem := find_placeholder_problem(translation, english, grammar)):
            return problem
    return ""


def read_plural_rule(header: str, catalogue: Catalogue) -> None:
    """Set a catalogue's plural rule from its header, if that has one.

    Raises:
        ValueError: The rule is malformed or selects a form that does not exist.
    """
    if rule := PLURAL_FORMS.search(header):
        catalogue.plural_count, catalogue.plural_index = int(rule[1]), gettext.c2py(rule[2].strip())
        uses = Counter(map(catalogue.plural_index, range(200)))
        if any(not 0 <= form < catalogue.plural_count for form in uses):
            raise ValueError("the rule in Plural-Forms needs more forms than nplurals")
        catalogue.exact_forms = frozenset(form for form in range(catalogue.plural_count) if uses[form] <= 1)


@gc_paused()
def load_catalogue(path: Path, grammar: Grammar) -> Catalogue:
    """Read a PO file. Each unusable entry, or an unusable file, is left out with one `InputWarning`."""
    catalogue = Catalogue()
    try:
        entries = [*split_entries(decode_po(path.read_bytes()))]
        if entries and not any("msgid" in entry.texts for entry in entries):
            raise ValueError("it has no msgid")
        for header in (entry for entry in entries if entry.texts.get("msgid") == ""):
            read_plural_rule(header.texts.get("msgstr", ""), catalogue)
    except (OSError, LookupError, ValueError, ZeroDivisionError) as error:
        warn_about_input(f"{path}: not a usable PO file ({error}). English is shown until it is corrected and saved as UTF-8.")
        return Catalogue()
    for entry in entries:
        key = entry.key
        if entry.texts.get("msgid") == "" and not entry.bad_line:
            continue
        if problem := find_entry_problem(entry, catalogue, grammar):
            name = key[1] if len(key[1]) <= 80 else f"{key[1][:77]}..."
            warn_about_input(f"{path}:{entry.line}: entry {name!r}: {problem}. English is shown until it is corrected.")
        elif first := entry.translations[0]:
            catalogue.texts[key] = first
            if "msgid_plural" in entry.texts:
                catalogue.plurals[key] = entry.translations
                # gettext has one entry for a text that is also the singular of a plural.
                catalogue.texts[key] = entry.translations[catalogue.plural_index(1)]
    return catalogue
