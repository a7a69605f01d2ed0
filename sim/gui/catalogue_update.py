"""Collect the translatable messages of all of `sim`, and bring the catalogues up to date. Run as `python -m sim.gui.i18n`."""

import ast
import json
import sys
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path

from babel.messages.catalog import Catalog

from sim.game.article import words
from sim.game.core.players import GOVERNORS
from sim.gui.handbook_texts import read_glossary, read_paragraphs
from sim.narration.claims import MERITS
from sim.narration.names import display_name
from sim.narration.sentences import list_event_messages
from sim.narration.templates import CONTEXT, list_template_messages
from sim.rules.charter.articles import ARTICLES
from sim.rules.vocab import kinds, theatre
from sim.rules.vocab.motives import VOTE_MOTIVES
from sim.rules.world.parameters import PARAMETERS
from sim.rules.world.tables.polity import ORGANISATIONS, SEATS, STATES
from sim.rules.world.tables.quantities import FROM_DATES, REGISTER
from sim.scenario.models.effects import deals, diplomacy, organisations, world
from sim.scenario.models.name_index import ITS_OWN_RULES
from sim.utils.asset_paths import asset
from sim.utils.atomic_files import rewrite_file
from sim.utils.language.messages import message_id
from sim.utils.language.po_editor import PoEditor, PoError
from sim.utils.language.translation import NAME_CONTEXTS, read_catalogue, text_folders
from sim.utils.module_files import modules_in

Entry = tuple[str, str | tuple[str, str]]
"""A context with a message id, or with the singular and plural ids."""

MARKERS = {
    "translate": 0, ".translate": 0, "Message": 0, "translatable": 0, "Refusal": 1, ".say": 0,
    "of_seat": 0, "of_organisation": 0, "of_event": 0,
}  # fmt: skip
"""The calls that take a message id, with the position of that argument. A dot marks a method."""
TABLES = ("words", "meanings", "titles")
"""Name suffixes of the screens' tables, such as `GROUND_WORDS`, whose values are passed to `translate`."""
RECORD_FIELDS = ("title", "group", "explains")
"""Fields of the screens' records, for example of a key binding or map mode, whose values are passed to `translate`."""
COLUMNS = (
    "active military", "democracy", "engaged", "legitimacy", "outside patron", "population", "protest", "readiness", "reputation",
    "treasury", "troops abroad", "stability", "influence", "air defence", "arms discount", "budget paid", "channel",
    "interoperability", "credibility", "cohesion", "gdp", "opinion", "main", "standard",
    "red-green", "blue-yellow", "high contrast", "deployment", "low", "medium", "high", ITS_OWN_RULES, "grievance", "boycott",
    "council", "diplomacy", "forces", MERITS,
)  # fmt: skip
"""World state columns and other terms that the screens display directly."""
VOCABULARIES = (
    COLUMNS, kinds.CRISIS_KINDS, kinds.INSTRUMENTS, kinds.MATTERS, kinds.DECISION_RULES, kinds.REASONS, kinds.TASKS,
    kinds.SEAT_STATUSES, kinds.DEPLOYMENT_STAGES, kinds.MEMBERSHIP_MOVES, kinds.PRESSURES, kinds.VERDICTS, kinds.VOTE_TERMS,
    kinds.CHOICES, kinds.DECISION_KINDS, theatre.COMMANDS[theatre.FIRST_TASK : theatre.LAST_TASK + 1],
    kinds.ORGANISATION_KINDS, GOVERNORS,
)  # fmt: skip
"""The vocabularies whose terms are displayed."""


def called_name(node: ast.Call) -> str:
    """Return the name of the called function, or of the method after a dot."""
    if isinstance(node.func, ast.Attribute):
        return f".{node.func.attr}"
    return node.func.id if isinstance(node.func, ast.Name) else ""


def find_literals(nodes: Iterable[ast.AST]) -> Iterator[str]:
    """Yield the string constants among the nodes, including those in tables and in both branches of a conditional."""
    for node in nodes:
        if isinstance(node, ast.IfExp):
            yield from find_literals((node.body, node.orelse))
        elif isinstance(node, ast.Dict | ast.Tuple):
            yield from find_literals(node.values if isinstance(node, ast.Dict) else node.elts)
        elif isinstance(node, ast.Constant) and isinstance(node.value, str) and node.value:
            yield node.value


def extract_call(node: ast.Call) -> Iterator[Entry]:
    """Yield the messages that a call marks. Babel's extractor would miss calls inside f-strings."""
    name = called_name(node)
    context = next(find_literals(keyword.value for keyword in node.keywords if keyword.arg == "context"), "")
    if name == "translate_plural" and len(forms := [*find_literals(node.args[:2])]) == 2:
        yield context, (forms[0], forms[1])
    elif (position := MARKERS.get(name)) is not None:
        for text in find_literals(node.args[position : position + 1]):
            ids = (
                [text]
                if name.endswith("translate")
                else [message_id(text)]
                if name in ("Message", "translatable")
                else text.split("|")
            )
            yield from ((context, one) for one in ids)


def extract_screen_tables(nodes: list[ast.AST]) -> Iterator[str]:
    """Yield the messages in the screens' `TABLES` and `RECORD_FIELDS`."""
    positions: dict[str, list[int]] = {}
    for node in (node for node in nodes if isinstance(node, ast.ClassDef)):
        fields = [line.target.id for line in node.body if isinstance(line, ast.AnnAssign) and isinstance(line.target, ast.Name)]
        if indices := [index for index, name in enumerate(fields) if name in RECORD_FIELDS]:
            positions[node.name] = indices
    for node in nodes:
        if (
            isinstance(node, ast.Assign)
            and isinstance(target := node.targets[0], ast.Name)
            and target.id.lower().endswith(TABLES)
        ):
            yield from find_literals([node.value])
        elif isinstance(node, ast.Call):
            yield from find_literals(node.args[index] for index in positions.get(called_name(node), ()) if index < len(node.args))


def extract_sources(package: Path) -> Iterator[Entry]:
    """Yield the messages in the source files of `sim`."""
    screen_nodes = []
    for path in modules_in(package):
        source, is_screen = path.read_text(encoding="utf-8"), path.is_relative_to(package / "gui")
        if is_screen or any(f"{name}(" in source for name in (*MARKERS, "translate_plural")):  # parsing all would take seconds
            nodes = [*ast.walk(ast.parse(source))]
            yield from (entry for node in nodes if isinstance(node, ast.Call) for entry in extract_call(node))
            screen_nodes += nodes if is_screen else []
    yield from (("", text) for text in extract_screen_tables(screen_nodes))


def extract_data() -> Iterator[str]:
    """Yield the messages that are not marked in the source: terms, descriptions of effects and the parameter list."""
    yield from (display_name(term) for terms in VOCABULARIES for term in terms if term != "none")
    yield from (text for quantity in (*REGISTER, *FROM_DATES) for text in quantity.told if text != "{}")
    tables = (organisations.OFFICES, world.UNITS, *diplomacy.PRESSURES.values(), deals.GIVEN.values())
    yield from (text for table in tables for text in table)
    yield from (message_id(text) for one in VOTE_MOTIVES for text in (one.label, one.in_favour, one.against))
    yield "your country"  # the argument of `Reader.state`
    fields = (*STATES.fields, *SEATS.fields, *ORGANISATIONS.fields)
    yield from (field.meaning for field in fields if display_name(field.name) in COLUMNS)
    yield from (text for parameter in PARAMETERS for text in (parameter.meaning, parameter.source, parameter.unit))


def extract_documents() -> Iterator[Entry]:
    """Yield the messages of the encyclopedia article and of the handbook."""
    yield from ((words.CONTEXT, text) for text in words.TEXTS.values())
    yield from (("law", text) for article in ARTICLES for text in (article.label, article.title, *read_paragraphs(article)))
    yield from (("glossary", text) for entry in read_glossary().items() for text in entry)


def collect_messages() -> Catalog:
    """Return all translatable messages. The names of places and persons are those that the shipped Russian catalogue has."""
    names = [key for key in read_catalogue(asset("texts", "ru.po")).texts if key[0] in NAME_CONTEXTS]
    entries = (
        *extract_sources(Path(__file__).parents[1]),
        *(("", text) for text in extract_data()),
        *extract_documents(),
        *list_event_messages(),
        *names,
    )
    messages = Catalog()
    for entry in entries:
        for context, text in list_template_messages(str(entry[1])) if entry[0] == CONTEXT else (entry,):
            if text:
                messages.add(text, context=context or None)
    return messages


def find_untranslated(path: Path, messages: Catalog) -> list[str]:
    """Return the messages for which a catalogue has no usable translation, each after its context if it has one."""
    catalogue, missing = read_catalogue(path), []
    for message in messages:
        context, text = message.context or "", message.id if isinstance(message.id, str) else message.id[0]
        usable: Mapping[tuple[str, str], object] = catalogue.plurals if message.pluralizable else catalogue.texts
        if text and (context, text) not in usable:
            missing.append(f"[{context}] {text}" if context else text)
    return sorted(missing)


def update_catalogue(path: Path, messages: Catalog) -> None:
    """Give a catalogue the current messages. Obsolete translations stay at its end, and return if they are used again.

    Raises:
        PoError: The catalogue is malformed. It is left as it is.
    """
    editor = PoEditor(path, path.read_bytes(), path.stem, "Article 4")
    keys = {key for key, entry in editor.entries.items() if key[0] in NAME_CONTEXTS and not entry.is_obsolete}
    for message in messages:
        english, plural = (message.id, None) if isinstance(message.id, str) else message.id
        if english:
            keys.add(editor.add((message.context or "", english), plural).key)
    rewrite_file(path, editor.format(sorted(keys, key=lambda key: key[::-1])))


def main() -> None:
    """Update the catalogues in the first of `text_folders`, and list what is left to translate."""
    messages = collect_messages()
    for path in sorted(path for path in text_folders()[0].glob("*.po") if "." not in path.stem):
        try:
            update_catalogue(path, messages)
        except (PoError, OSError) as error:
            sys.exit(str(error))
        missing = find_untranslated(path, messages)
        print(f"{path.name}: {len(messages)} texts, {len(missing)} to translate", *map(json.dumps, missing), sep="\n  ")
