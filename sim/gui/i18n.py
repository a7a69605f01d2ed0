"""The window's short forms of `sim.utils.language.translation`, in the selected language.

`translate("Call the vote")` returns the text in that language, and `translate_plural("{n} year", "{n} years", 3)` selects the
plural form. Lower layers return a `sim.utils.language.messages.Message`, which `translate_term` translates by its template.

`python -m sim.gui.i18n` updates the catalogues from the code and lists the untranslated messages.
"""

from babel import Locale, UnknownLocaleError

from sim.narration.names import sentence_case
from sim.rules.orders.citations import citation
from sim.utils.language import translation
from sim.utils.language.alphabet import ALPHABET

chosen = {"language": "en", "scenario": ""}


def choose(language: str, scenario_language: str = "") -> None:
    """Select the interface language, and a further one that is preferred for a scenario's texts."""
    chosen.update(language=language, scenario=scenario_language)


def text_languages() -> str:
    """Return the languages for a scenario's texts in order of preference, as `localised_text` takes them."""
    return f"{chosen['scenario']}:{chosen['language']}" if chosen["scenario"] else chosen["language"]


def language_name(code: str) -> str:
    """Return what a language calls itself, in English if the fonts cannot draw that, or its code if Babel does not know it."""
    try:
        locale = Locale.parse(code)
    except UnknownLocaleError, ValueError:
        return code
    name = locale.get_language_name(code) or code
    return (locale.english_name or code) if ALPHABET.find_missing(name) else sentence_case(name)


def translate(text: str, /, *, context: str = "", **values: object) -> str:
    """Translate a message and fill in its `{name}` placeholders."""
    return translation.translate(text, chosen["language"], context=context, **values)


def translate_plural(one: str, many: str, count: float, /, *, context: str = "", **values: object) -> str:
    """Translate a message in the plural form for `count`. `{n}` is `count`, unless a formatted `n` is passed."""
    return translation.translate_plural(one, many, count, chosen["language"], context=context, **values)


def translate_term(text: str) -> str:
    """Translate a vocabulary term, a name or a lower layer's `Message` into the interface language."""
    return translation.translate_message(text, chosen["language"])


def translate_citation(article: str) -> str:
    """Translate a legal citation such as "Charter 12"."""
    return translate_term(citation(article))


if __name__ == "__main__":
    from sim.gui.catalogue_update import main

    main()
