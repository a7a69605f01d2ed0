"""Read the scenarios of stored results, which have their texts in other languages."""

from collections.abc import Iterable
from pathlib import Path

from sim.experiments.comparison.batches import stored_scenario
from sim.experiments.comparison.story.wording import Wording
from sim.utils.language.translation import ENGLISH


def wording_for(language: str, folders: Iterable[Path]) -> Wording:
    """Return the wording of a story about the batches in some folders. English needs none of their scenarios."""
    starts = () if language == ENGLISH else map(stored_scenario, folders)
    return Wording(language, [start for start in starts if start is not None])
