"""Split text into graphemes (user-perceived letters), such as a base with accents, a flag or an emoji sequence."""

import unicodedata

import regex

JOINER = "\u200d"
"""The zero-width joiner, used in emoji sequences and in Indic and Arabic scripts."""
GRAPHEME = regex.compile(r"\X")


def split_graphemes(text: str) -> list[str]:
    """Split text into graphemes. Joining them gives the original text."""
    return GRAPHEME.findall(text)


def clean_line(text: str) -> str:
    """Clean text for a single-line field: normalise spaces and remove control characters."""
    found = []
    for character in replace_surrogates(text):
        kind = unicodedata.category(character)
        if kind in ("Zs", "Zl", "Zp") or character in "\t\n":
            found.append(" ")
        elif kind != "Cc" and (kind != "Cf" or character in (JOINER, "\u200c")):
            found.append(character)
    return "".join(found)


def replace_surrogates(text: str) -> str:
    """Replace lone surrogates, which other programs can produce and which cannot be written to a file."""
    if any("\ud800" <= character <= "\udfff" for character in text):
        return text.encode("utf-16", "surrogatepass").decode("utf-16", "replace")
    return text


def is_right_to_left(text: str) -> bool:
    """Return whether text starts in a right-to-left script such as Arabic or Hebrew."""
    return bool(text) and unicodedata.bidirectional(text[0]) in ("R", "AL")


def digits(text: str) -> str:
    """Return the decimal digits in text, in any script, as ASCII digits. Superscripts do not count."""
    return "".join(str(unicodedata.decimal(character)) for character in text if character.isdecimal())
