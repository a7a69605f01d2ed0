"""Fill in the placeholders of text that a user may have written.

`str.format` is only for the program's own templates. A scenario's text may contain any braces, and so may the names that are put
into it.
"""

import re
from collections.abc import Mapping

PLACEHOLDER = re.compile(r"\{(\w+)\}")


def fill_placeholders(text: str, values: Mapping[str, str]) -> str:
    """Replace each `{name}` that has a value. All other braces stay as they are, and the values are not searched again."""
    return PLACEHOLDER.sub(lambda match: values.get(match[1], match[0]), text)
