"""Fill in the placeholders of text that a user may have written.

`str.format` is only for the program's own templates. A scenario's text may contain any braces, and so may the names that are put
into it.
"""

import re
from collections.abc import Mapping

from sim.utils.language.catalogues import PLACEHOLDER as PLACEHOLDER
from sim.utils.language.translation import ENGLISH, Template, get_language


def fill_placeholders(text: str, values: Mapping[str, str]) -> str:
    """Replace each `{name}` that has a value. All other braces stay as they are, and the values are not searched again.

    `{name:gen}` and `{name:m=he|f=she}` follow the grammar of a `Template`'s language (see `sim.utils.language.translation`). A
    form that the language lacks gives the value as it is.
    """

    def fill(match: re.Match[str]) -> str:
        name, spec = match[1], match[0][1:-1].partition(":")[2]
        if name not in values or not spec:
            return values.get(name, match[0])
        language = get_language(text.language if isinstance(text, Template) else ENGLISH)
        is_known = "=" in spec or spec.lower() in language.grammar.forms
        return language.fill(match[0], values) if is_known and name.isidentifier() else values[name]

    return PLACEHOLDER.sub(fill, text)


def measure_text(text: str) -> int:
    """Return the length of a text, counting `{name:gen}` as `{name}` and a choice among words as its longest."""

    def shorten(match: re.Match[str]) -> str:
        words = [choice.partition("=")[2] for choice in match[0][:-1].split("|")]
        return max(words, key=len) if len(words) > 1 else f"{{{match[1]}}}"

    return len(PLACEHOLDER.sub(shorten, text)) if "{" in text else len(text)
