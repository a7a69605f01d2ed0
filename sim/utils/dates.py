"""Format dates in any language. The names of months and days are the Unicode CLDR's, and their order is the catalogue's."""

from datetime import date

from babel.dates import DateTimeFormat

from sim.utils.language.alphabet import ALPHABET
from sim.utils.language.catalogues import parse_template
from sim.utils.language.translation import ENGLISH, get_language, translate


def format_date(day: date | int, layout: str, language: str) -> str:
    """Format a date or an ordinal.

    Args:
        day: The date.
        layout: A `Message` whose placeholders are CLDR date fields, such as `{d} {MMMM} {y}`.
        language: The code of the language.
    """
    day = day if isinstance(day, date) else date.fromordinal(int(day))
    fields = DateTimeFormat(day, get_language(language).locale or ENGLISH)
    if ALPHABET.find_missing(fields["MMMM"]):
        fields = DateTimeFormat(day, ENGLISH)
    return translate(layout, language, **{str(part.key): fields[str(part.key)] for part in parse_template(layout) if part.key})
