"""Interface translation with gettext.

English text is in the code, and each other language has a catalogue.

`translate("Call the vote")` returns the text in the selected language, and `translate_plural("{n} year", "{n} years", 3)` selects
the plural form. Lower layers return a `sim.utils.messages.Message`, which `translate_term` translates by its template.

Each catalogue is a standard PO file, `assets/texts/<language>.po`. `python -m sim.gui.i18n` updates the
catalogues from the code and lists the untranslated messages.
"""

import ast
import io
import json
import re
from collections.abc import Iterable, Iterator, Mapping
from functools import cache
from gettext import GNUTranslations, NullTranslations
from pathlib import Path

import yaml
from babel import Locale, UnknownLocaleError
from babel.messages.catalog import Catalog
from babel.messages.mofile import write_mo
from babel.messages.pofile import read_po, write_po
from babel.numbers import get_group_symbol

from sim.orders.citations import citation
from sim.report import names
from sim.scenario.models.effects import deals, diplomacy, organisations, world
from sim.utils.asset_paths import asset, asset_folder
from sim.utils.atomic_files import open_atomically
from sim.utils.fast_yaml import LOADER
from sim.utils.messages import Message, message_id
from sim.vocab import kinds, theatre
from sim.world.parameters import PARAMETERS
from sim.world.tables.quantities import REGISTER

FOLDER = "texts"
THOUSANDS = re.compile(r"\d{1,3}(,\d{3})+")
"""An integer as a lower layer formats it."""
chosen = {"language": "en", "scenario": ""}


def languages() -> tuple[str, ...]:
    """Return the interface languages: English and those with a catalogue."""
    return ("en", *sorted(path.stem for path in (asset_folder() / FOLDER).glob("*.po")))


@cache
def translation(language: str) -> NullTranslations:
    """Return a language's translations, or English if it has no catalogue."""
    path = asset(FOLDER, f"{language}.po")
    if not path.is_file():
        return NullTranslations()
    compiled = io.BytesIO()
    write_mo(compiled, catalogue(path))
    compiled.seek(0)
    return GNUTranslations(compiled)


def catalogue(path: Path) -> Catalog:
    """Read a PO file, reviving its translated obsolete entries in case they are used again."""
    with path.open("rb") as file:
        found = read_po(file, locale=path.stem)
    for message in found.obsolete.values():
        if any(message.string or ()):
            found[message.id] = message
    found.obsolete.clear()
    return found


def choose(language: str, scenario_language: str = "") -> None:
    """Select the interface language, and a further one that is preferred for a scenario's texts."""
    chosen.update(language=language, scenario=scenario_language)


def text_languages() -> str:
    """Return the languages for a scenario's texts in order of preference, as `localised_text` takes them."""
    return f"{chosen['scenario']}:{chosen['language']}" if chosen["scenario"] else chosen["language"]


def language_name(code: str) -> str:
    """Return what a language calls itself, or its code if Babel does not know it."""
    try:
        return names.sentence_case(Locale.parse(code).get_language_name(code) or code)
    except UnknownLocaleError:
        return code


def translate(text: str, **values: object) -> str:
    """Translate a message and fill in its `{name}` placeholders."""
    words = translation(chosen["language"]).gettext(text) if text else text
    return words.format(**values) if values else words


def translate_plural(one: str, many: str, count: float, **values: object) -> str:
    """Translate a message in the plural form for `count`. `{n}` is `count`, unless a formatted `n` is passed."""
    words = translation(chosen["language"]).ngettext(one, many, round(abs(count)))
    return words.format(**{"n": count, **values})


@cache
def names_in(language: str) -> Mapping[str, str]:
    """Map English names of places, states and organisations to those of a language.

    Empty for English. Country names come from Babel's Unicode CLDR data; the rest are in `assets/texts/places.*.yaml`.
    """
    if language == "en" or language not in languages():
        return {}
    here, there = Locale.parse("en").territories, Locale.parse(language).territories
    countries = {name: there[code] for code, name in here.items() if code in there}
    path = asset(FOLDER, f"places.{language}.yaml")
    return countries | (yaml.load(path.read_text(encoding="utf-8"), LOADER) if path.is_file() else {})


# -- messages from lower layers --


@cache
def words_of(language: str) -> Mapping[str, str]:
    """Return a language's translations of messages and names as a dictionary."""
    written = catalogue(asset(FOLDER, f"{language}.po"))
    said = {text.id: text.string for text in written if isinstance(text.id, str) and isinstance(text.string, str) and text.string}
    said.pop("", None)  # the catalogue's header
    return said | dict(names_in(language))


def as_it_is(text: str) -> str:
    """Return untranslated text unchanged, such as a number or a name that needs no translation."""
    return text


def _translated(text: str, words: Mapping[str, str]) -> str:
    """Look up a plain string, or a `Message` by its template and then each of its arguments."""
    if isinstance(text, Message) and text.arguments:
        template = words.get(text.template) or as_it_is(text.template)
        return template.format(*(_translated(argument, words) for argument in text.arguments))
    if THOUSANDS.fullmatch(text):
        return text.replace(",", get_group_symbol(chosen["language"]))
    term = names.display_name(text)
    return words.get(term) or as_it_is(term)


def translate_term(text: str) -> str:
    """Translate a vocabulary term, a name or a lower layer's `Message` into the interface language."""
    if chosen["language"] == "en" or not text:
        return names.display_name(text)
    return _translated(text, words_of(chosen["language"]))


def translate_citation(article: str) -> str:
    """Translate a legal citation such as "Charter 12"."""
    return translate_term(citation(article))


# -- the catalogues ------------------------------------------------------------------------------------------------------------

TABLES = ("words", "meanings", "titles")
"""Name suffixes of the tables, such as `VERDICT_WORDS`, whose values are passed to `translate`."""
SAID = ("title", "group", "explains")
"""Record fields, for example of a key binding or map mode, whose values are passed to `translate`."""


def records_in(nodes: Iterable[ast.AST]) -> dict[str, list[int]]:
    """Return the classes that have fields in `SAID`, with the argument positions of those fields."""
    found: dict[str, list[int]] = {}
    for node in (node for node in nodes if isinstance(node, ast.ClassDef)):
        fields = [line.target.id for line in node.body if isinstance(line, ast.AnnAssign) and isinstance(line.target, ast.Name)]
        if places := [place for place, name in enumerate(fields) if name in SAID]:
            found[node.name] = places
    return found


def texts_of(node: ast.AST, records: Mapping[str, list[int]]) -> Iterator[str | tuple[str, str]]:
    """Yield the messages in a call, table or record. Plural messages are (singular, plural) pairs."""
    if isinstance(node, ast.Assign) and isinstance(node.targets[0], ast.Name) and node.targets[0].id.lower().endswith(TABLES):
        value = node.value
        parts = value.values if isinstance(value, ast.Dict) else [value]
        yield from plain(part for one in parts for part in (one.elts if isinstance(one, ast.Tuple) else [one]))
    elif isinstance(node, ast.Call) and isinstance(node.func, ast.Name):
        if node.func.id == "translate":
            yield from plain(node.args[:1])
        elif node.func.id == "translate_plural" and len(found := plain(node.args[:2])) == 2:
            yield found[0], found[1]
        elif node.func.id in records:
            yield from plain(node.args[place] for place in records[node.func.id] if place < len(node.args))


def plain(nodes: Iterable[ast.AST]) -> list[str]:
    """Return the string constants among the nodes, including both branches of a conditional expression."""
    parts = (part for node in nodes for part in either(node))
    return [part.value for part in parts if isinstance(part, ast.Constant) and isinstance(part.value, str) and part.value]


def texts_in(folder: Path) -> Catalog:
    """Extract all messages from the sources under a folder. Babel's extractor would miss calls inside f-strings."""
    sources = (path.read_text(encoding="utf-8") for path in sorted(folder.rglob("*.py")))
    nodes = [node for source in sources for node in ast.walk(ast.parse(source))]
    found, records = Catalog(), records_in(nodes)
    for node in nodes:
        for text in texts_of(node, records):
            found.add(text)
    return found


COLUMNS = (
    "active military", "democracy", "engaged", "legitimacy", "outside patron", "population", "protest", "readiness", "reputation",
    "treasury", "troops abroad", "stability", "influence", "air defence", "arms discount", "budget paid", "channel",
    "interoperability", "credibility", "cohesion", "gdp", "opinion", "alliance", "union", "arbiter", "main", "standard",
    "red-green", "blue-yellow", "high contrast",
)  # fmt: skip
"""World state columns and other terms that the screens display directly."""
SHOWN = (
    COLUMNS, kinds.CRISIS_KINDS, kinds.INSTRUMENTS, kinds.MATTERS, kinds.DECISION_RULES, kinds.REASONS, kinds.TASKS,
    kinds.SEAT_STATUSES, kinds.DEPLOYMENT_STAGES, kinds.MEMBERSHIP_MOVES, kinds.PRESSURES, kinds.VERDICTS, kinds.VOTE_TERMS,
    kinds.CHOICES, kinds.DECISION_KINDS, theatre.COMMANDS[theatre.FIRST_TASK : theatre.LAST_TASK + 1],
)  # fmt: skip
"""The vocabularies whose terms the screens display."""


MARKERS = {"Message": 0, "Refusal": 1, ".say": 0, "of_seat": 0, "of_organisation": 0, "of_event": 0}
"""The calls that take a message id in any module, with the position of that argument. A dot marks a method."""


def marked_texts(tree: ast.AST) -> Iterator[str]:
    """Yield the message ids that a module passes to the `MARKERS`. A `|` separates alternative forms."""
    for node in ast.walk(tree):
        if isinstance(node, ast.Call) and (position := MARKERS.get(called(node))) is not None:
            for text in plain(node.args[position : position + 1]):
                yield from (message_id(text),) if called(node) == "Message" else text.split("|")


def texts_below(folder: Path) -> Catalog:
    """Extract the vocabulary and the lower layers' displayed messages, with `{}` for placeholders."""
    found = Catalog()
    for words in SHOWN:
        for word in words:
            if word != "none":
                found.add(names.display_name(word))
    for path in sorted(folder.rglob("*.py")):
        source = path.read_text(encoding="utf-8")
        if any(f"{marker}(" in source for marker in MARKERS):  # parsing every module would take seconds
            for text in marked_texts(ast.parse(source)):
                found.add(text)
    for text in texts_of_effects():
        found.add(text)
    for number in PARAMETERS:  # the handbook's parameter list
        for text in (number.meaning, number.source, number.unit):
            found.add(text)
    return found


def texts_of_effects() -> Iterator[str]:
    """Yield the effect descriptions that are stored in tables, with `{}` for placeholders."""
    for quantity in REGISTER:
        yield from (text for text in quantity.told if text != "{}")
    tables = (organisations.OFFICES, diplomacy.BASES, world.UNITS, *diplomacy.PRESSURES.values(), deals.GIVEN.values())
    yield from (text for table in tables for text in table if text)
    yield "your country"  # the argument of `Reader.state`


def texts_said() -> Catalog:
    """Return all translatable messages, from the screens and from lower layers."""
    said = texts_in(Path(__file__).parent)
    for text in texts_below(Path(__file__).parents[1]):
        if text.id and text.id not in said:
            said.add(text.id)
    return said


def called(node: ast.Call) -> str:
    """Return the name of the called function, or of the method after a dot."""
    if isinstance(node.func, ast.Attribute):
        return f".{node.func.attr}"
    return node.func.id if isinstance(node.func, ast.Name) else ""


def either(node: ast.AST | None) -> list[ast.AST]:
    """Return the possible values of an expression, expanding conditional expressions."""
    return [*either(node.body), *either(node.orelse)] if isinstance(node, ast.IfExp) else [node] if node is not None else []


def untranslated(language: Catalog, texts: Catalog) -> list[str]:
    """Return the messages whose translation is missing or marked fuzzy."""
    missing = []
    for text in texts:
        there = language.get(text.id) if text.id else text
        words = () if there is None or there.fuzzy else there.string if isinstance(there.string, tuple) else (there.string,)
        if text.id and not (words and all(words)):
            missing.append(text.id if isinstance(text.id, str) else text.id[0])
    return sorted(missing)


def bring_up_to_date(path: Path, texts: Catalog) -> list[str]:
    """Update a catalogue with the current messages, keeping obsolete ones at the end. Return the untranslated messages."""
    language = catalogue(path)
    language.update(texts, no_fuzzy_matching=True, update_creation_date=False)
    with open_atomically(path) as file:
        write_po(file, language, width=0, no_location=True, sort_output=True)
    return untranslated(language, texts)


if __name__ == "__main__":
    said = texts_said()
    for place in sorted((asset_folder() / FOLDER).glob("*.po")):
        left = bring_up_to_date(place, said)
        print(f"{place.name}: {len(said)} texts, {len(left)} to translate", *map(json.dumps, left), sep="\n  ")
