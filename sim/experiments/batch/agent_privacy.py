"""Reduce the record of an agent to what may be shared: the class's own file, and the settings that reveal no other text.

An agent may read a key from the environment, a file or another module. The rule needs only the record, so it also serves for
results of earlier releases.
"""

import ast
import functools
import hashlib
import io
import re
import tokenize
from collections.abc import Collection
from contextlib import suppress

from sim.experiments.batch.agent_records import Record

WITHHELD = "(withheld)"
QUOTED = re.compile(r"""b?(?:'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*")""")
WORD = re.compile(r"\w+")
PLAIN_WORD = re.compile(r"[\dej]+|None|True_?|False_?|inf|nan|np|(u?int|float)\d+|datetime|date|timedelta|days|seconds|range")
"""What occurs in the descriptions of numbers, truth values and dates."""
CUT = "... "
"""Follows the beginning of a long description, and precedes a digest of all of it."""


def shareable(record: Record) -> Record:
    """Return a record without other files than its first, and without texts that are not written in that one.

    If anything is withheld, `omitted` names the other files, and `sha256` becomes its `slow_digest`.
    """
    if "omitted" in record:
        return record
    sources, settings = record.get("sources", {}), record.get("settings", {})
    own = dict([*sources.items()][:1])
    words, literals = _vocabulary("".join(own.values()))
    names = words.union(["self", "defaults"], *(_vocabulary(source)[0] for source in sources.values()))
    kept = {
        name: text if _is_public(text, words, literals) else WITHHELD
        for name, text in settings.items()
        if names.issuperset(WORD.findall(name)) or name in ("decides", "motive_name", "reproducible", "time_limit")
    }
    if (own, kept) == (sources, settings):
        return record
    return {**record, "sha256": slow_digest(record["sha256"]), "settings": kept, "sources": own, "omitted": [*sources][1:]}


def withheld_parts(record: Record) -> str:
    """Return in words what `shareable` has left out of a record."""
    names = [name for name, text in record.get("settings", {}).items() if text == WITHHELD]
    values = [f"the value of {', '.join(names)}"] if names else []
    return " and ".join([*record.get("omitted", ()), *values]) or "some settings"


@functools.cache
def slow_digest(digest: str) -> str:
    """Return a digest that changes with the given one, but against which each guess of a withheld text costs 64 MB and time.

    The given digest covers the class's source, which serves as the salt. A random or secret one would make the partitions of
    one batch differ from machine to machine.
    """
    return hashlib.scrypt(digest.encode(), salt=b"article4 agent", n=2**16, r=8, p=1, maxmem=2**27, dklen=32).hex()


def _is_public(text: str, words: Collection[str], literals: Collection[object]) -> bool:
    """Return whether the description of a value holds only numbers and what a source file shows anyway."""
    try:
        quoted = [ast.literal_eval(one) for one in QUOTED.findall(text)]
    except (SyntaxError, ValueError):
        return False
    rest = QUOTED.sub(" ", text)
    has_known_words = all(word in words or PLAIN_WORD.fullmatch(word) for word in WORD.findall(rest))
    return CUT not in rest and has_known_words and all(one in literals or one in words for one in quoted)


def _vocabulary(source: str) -> tuple[set[str], set[object]]:
    """Return the names and the literal texts in some code. What is recovered from a notebook need not be a valid module."""
    words, literals = set(), set()
    with suppress(SyntaxError, tokenize.TokenError):
        for token in tokenize.generate_tokens(io.StringIO(source).readline):
            if token.type == tokenize.NAME:
                words.add(token.string)
            elif token.type == tokenize.STRING:
                with suppress(ValueError):  # an f-string
                    literals.add(ast.literal_eval(token.string))
    return words, literals
