"""Keep a world's `questions` from breaking a variant that does without something which they name."""

import re
from collections.abc import Sequence

from sim.scenario.reader.document import mapping_entries
from sim.scenario.reader.merged_source import MergedSource

NAMED = ("states", "organisations", "events", "flags", "variables", "facts", "endings", "bases", "units", "garrisons", "stocks")
"""The sections whose ids an expression may have."""


def words_in(expression: object) -> set[str]:
    """Return the words of an expression, among which are all of its ids."""
    return set(re.findall(r"[\w-]+", str(expression)))


def drop_unanswerable_questions(written: MergedSource, layers: Sequence[MergedSource]) -> None:
    """Drop each inherited question that names something which the scenario has removed, in place.

    Args:
        written: The merged scenario, with its overrides.
        layers: What each of its main files writes with its includes, base first.
    """
    inherited = [one for one in mapping_entries(written.data.get("questions")) if one[0] not in _ids(layers[-1], "questions")]
    if not inherited:
        return
    gone = set(written.never)
    for section in NAMED:
        gone |= set().union(*(_ids(layer, section) for layer in layers)) - _ids(written, section)
    for name, question in inherited:
        if gone & (words_in(question.get("expression")) | {str(question.get("recorded_by"))}):
            written.drop(("questions", name))


def _ids(source: MergedSource, section: str) -> set[str]:
    entries = source.data.get(section)
    return set(entries) if isinstance(entries, dict) else set()
