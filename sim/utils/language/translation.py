"""Translate English messages into a language that is given as an argument.

A language is a PO file, `<language>.po`, with an optional `grammar.<language>.yaml`. Both are looked for in the folder that
`ARTICLE4_TEXTS` names, and then in `assets/texts`. English, and a language without a catalogue, get the English text.

A placeholder of a translation can ask for more than its value:

- `{state:gen}` gives one of the grammar's forms, and `{state:Gen}` the same with a capital letter.
- `{state:m=a|f=b|pl=c}` gives the words for the value's gender. The first choice serves for those not listed, and can be
  called `sg`. English templates may choose too, since a list of names is plural.
- `{n:one=a|few=b|many=c}` gives the words for a number's plural category.
"""

import os
import re
from collections.abc import Iterable, Mapping
from decimal import Decimal, InvalidOperation
from functools import cache, cached_property
from pathlib import Path
from typing import TYPE_CHECKING, Any

from sim.utils.asset_paths import asset_folder
from sim.utils.input_warnings import warn_about_input
from sim.utils.language.alphabet import ALPHABET
from sim.utils.language.catalogues import NUMBER_CLASSES, Catalogue, load_catalogue, parse_template
from sim.utils.language.grammar import Grammar, GrammarError, Person, join_names, read_grammar
from sim.utils.language.messages import Listing, Message, Number

if TYPE_CHECKING:
    from babel import Locale

ENGLISH = "en"
NAME_CONTEXTS = PLACE_CONTEXT, PERSON_CONTEXT = "name", "person"
"""The contexts of the names of places, states and organisations, and of given names and surnames. The code has none of them."""
THOUSANDS = re.compile(r"\d{1,3}(,\d{3})+")
"""An integer as a lower layer formats it."""


def text_folders() -> tuple[Path, ...]:
    """Return the folders that hold catalogues, in the order in which they are searched."""
    own = os.environ.get("ARTICLE4_TEXTS")
    return (*([Path(own)] if own else []), asset_folder() / "texts")


def find_text_file(name: str) -> Path | None:
    """Return the first file of this name in `text_folders`, or None."""
    return next((folder / name for folder in text_folders() if (folder / name).is_file()), None)


def languages() -> tuple[str, ...]:
    """Return English and the languages that have a catalogue."""
    stems = {path.stem for folder in text_folders() for path in folder.glob("*.po")}
    return (ENGLISH, *sorted(stem for stem in stems if "." not in stem and stem != ENGLISH))


def require_language(code: str) -> None:
    """Raise ValueError, naming the known languages, unless this is one of `languages`."""
    if code not in languages():
        raise ValueError(f"there is no language {code!r}; there are {', '.join(languages())}")


class Language:
    """What is known of one language. Each part is read on first use."""

    def __init__(self, code: str) -> None:
        self.code = code
        self.is_translated = code != ENGLISH and code in languages()

    @cached_property
    def grammar(self) -> Grammar:
        """The rules of the grammar file, or none if there is no usable one."""
        path = find_text_file(f"grammar.{self.code}.yaml") if self.code != ENGLISH else None
        try:
            return read_grammar(path) if path else Grammar({})
        except GrammarError as error:
            warn_about_input(f"{path}: {error}. English is shown until it is corrected.")
            self.is_translated = False
            return Grammar({})

    @cached_property
    def catalogue(self) -> Catalogue:
        """The translations of the program's messages."""
        grammar = self.grammar  # an unusable one withdraws the language
        path = find_text_file(f"{self.code}.po") if self.is_translated else None
        return ALPHABET.filter_catalogue(load_catalogue(path, grammar), path) if path else Catalogue()

    @cached_property
    def locale(self) -> "Locale | None":
        """The Unicode CLDR data, or None for English and for a language that the CLDR lacks."""
        if not self.is_translated:
            return None
        from babel import Locale, UnknownLocaleError

        try:
            return Locale.parse(self.code.replace("-", "_"))
        except (UnknownLocaleError, ValueError):
            return None

    @cached_property
    def names(self) -> Mapping[str, str]:
        """The names of places, states and organisations by their English ones: the catalogue's, and the CLDR's countries."""
        countries = {}
        if self.locale is not None:
            english, own = type(self.locale).parse(ENGLISH).territories, self.locale.territories
            countries = {
                name: own[code] for code, name in english.items() if code in own and not ALPHABET.find_missing(own[code])
            }
        return countries | {name: text for (context, name), text in self.catalogue.texts.items() if context == PLACE_CONTEXT}

    @cached_property
    def number_marks(self) -> dict[int, str]:
        """A table for `str.translate` from the English separators of thousands and decimals."""
        symbols = self.locale.number_symbols["latn"] if self.locale else {"group": ",", "decimal": "."}
        return str.maketrans({",": symbols["group"], ".": symbols["decimal"]})

    def look_up(self, text: str, context: str = "") -> str:
        """Return the translation of a message id, or the id."""
        return self.catalogue.texts.get((context, text), text)

    def classify_number(self, value: object) -> str:
        """Return the plural category of a number, which may already be formatted in this language."""
        text = f"{value:g}" if isinstance(value, float) else str(value)
        try:
            number = abs(Decimal(text.replace(self.number_marks[ord(",")], "").replace(self.number_marks[ord(".")], ".")))
        except InvalidOperation:
            return "other"
        return self.locale.plural_form(number) if self.locale and number.is_finite() else "one" if number == 1 else "other"

    def fill(self, template: str, values: Mapping[Any, object]) -> str:
        """Fill in a template of this language. Anonymous placeholders are keyed by their index."""
        pieces = []
        for text, key, spec, choices in parse_template(template):
            pieces.append(text)
            if key is None:
                continue
            value = values[key]
            if isinstance(value, Message):
                value = self.translate_message(value) if self.is_translated or choices else value
            if choices:
                first = next(iter(choices))
                choice = self.classify_number(value) if first in NUMBER_CLASSES else self.grammar.gender(_as_text(value))
                pieces.append(choices.get(choice, choices.get("other", choices[first])))
            elif spec and spec.lower() in self.grammar.forms:
                inflected = self.grammar.inflect(_as_text(value), spec.lower())
                pieces.append(inflected[:1].upper() + inflected[1:] if spec[0].isupper() else inflected)
            elif spec and not isinstance(value, str):
                pieces.append(format(value, spec).translate(self.number_marks))
            else:
                pieces.append(format(value, spec))
        return "".join(pieces)

    def translate_message(self, text: str) -> str:
        """Translate a `Message` by its template and each of its arguments, or a plain string as a name or term."""
        if isinstance(text, Listing):
            return list_names(map(self.translate_message, text.arguments), self.code)
        if isinstance(text, Message) and text.arguments:
            arguments = (one if isinstance(one, Message) else self.translate_message(one) for one in text.arguments)
            return self.fill(self.look_up(text.template, text.context), dict(enumerate(arguments)))
        if isinstance(text, Number) or THOUSANDS.fullmatch(text):
            return text.translate(self.number_marks)
        if isinstance(text, Message) and text.context:
            return self.as_template(self.look_up(str(text), text.context))
        term = text.replace("_", " ") if "_" in text and "{" not in text else text
        return self.names.get(term) or self.as_template(self.look_up(term))

    def as_template(self, text: str) -> str:
        """Return a text that can be filled in later with `format`, even if it asks for grammatical forms."""
        if "{" not in text or ":" not in text:
            return text
        template = Template(text)
        template.language = self.code
        return template


class Template(str):
    """A translation whose placeholders are still to be filled in."""

    language: str

    def format(self, *arguments: object, **values: object) -> str:  # pyrefly: ignore[bad-override]
        """Fill in the placeholders, with the grammar of the language."""
        return get_language(self.language).fill(self, {**dict(enumerate(arguments)), **values})


def _as_text(value: object) -> str:
    """Convert a value to text, keeping the subclasses of `str` that the grammar tells apart."""
    return value if isinstance(value, str) else str(value)


@cache
def _load_language(code: str, _own_folder: str | None, _can_draw: object, _fonts: object) -> Language:
    return Language(code)


def get_language(code: str) -> Language:
    """Return a language. Its files are read once for each value of `ARTICLE4_TEXTS` and each alphabet."""
    own_folder = None if code == ENGLISH else os.environ.get("ARTICLE4_TEXTS")
    return _load_language(code, own_folder, ALPHABET.can_draw, own_folder and ALPHABET.fonts)


def translate(text: str, language: str, /, *, context: str = "", **values: object) -> str:
    """Translate a message and fill in its `{name}` placeholders.

    Args:
        text: The English text as a literal, so that the catalogue update finds it, or an unfilled `Message` from a table.
        language: The code of the language.
        context: Tells apart equal English texts that are translated differently. A `Message` has its own.
        **values: One for each placeholder. A `Message` is translated; any other text must be in the language already.
    """
    if language == ENGLISH and "|" not in text:
        return text.format(**values) if values else text
    own = get_language(language)
    template = own.look_up(text, text.context if isinstance(text, Message) else context) if text else text
    return own.fill(template, values) if values else own.as_template(template)


def translate_plural(one: str, many: str, count: float, language: str, /, *, context: str = "", **values: object) -> str:
    """Translate a message in the plural form for `count`. `{n}` is `count`, unless a formatted `n` is passed."""
    own, whole = get_language(language), round(abs(count))
    forms = own.catalogue.plurals.get((context, one))
    template = forms[own.catalogue.plural_index(whole) % len(forms)] if forms else one if whole == 1 else many
    return own.fill(template, {"n": count, **values})


def translate_message(text: str, language: str) -> str:
    """Translate a `Message`, a name or a vocabulary term. Underscores become spaces."""
    if language == ENGLISH or not text:
        return text.replace("_", " ")
    return get_language(language).translate_message(text)


def list_names(names: Iterable[str], language: str) -> str:
    """Join names that are in a language already: "Armenia, Belarus and Russia". In a placeholder, each of them inflects."""
    names = tuple(names)
    if len(names) < 2:
        return names[0] if names else ""
    comma, last = translate(", ", language, context="list"), translate(" and ", language, context="list")
    return join_names(names, ("", *[comma] * (len(names) - 2), last))


def format_number(value: float, language: str, decimals: int = 0) -> str:
    """Format a number with a language's separators of thousands and decimals."""
    text = f"{value:,.{decimals}f}"
    return text if language == ENGLISH else text.translate(get_language(language).number_marks)


def names_in(language: str) -> Mapping[str, str]:
    """Map English names of places, states and organisations to those of a language. Empty for English."""
    return get_language(language).names


def translate_person(name: str, language: str) -> Person:
    """Spell a person's English name in a language. It stays as it is unless the catalogue has each of its words."""
    words = [get_language(language).catalogue.texts.get((PERSON_CONTEXT, word), "") for word in name.split()]
    return Person(" ".join(words) if all(words) else name, name.gender if isinstance(name, Person) else "")


def read_catalogue(path: Path, language: str = "") -> Catalogue:
    """Read and check a PO file. Each unusable entry, or an unusable file, is left out with one `InputWarning`.

    Args:
        path: The file.
        language: The language whose grammatical forms the entries may use. By default that of the name: `ru.po`, `cards.ru.po`.
    """
    return load_catalogue(path, get_language(language or path.stem.rpartition(".")[2]).grammar)
