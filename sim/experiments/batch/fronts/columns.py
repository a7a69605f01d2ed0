"""The columns of the table `crises` that describe a front."""

from functools import cache

import numpy as np
import polars as pl

from sim.experiments.batch.columns import where, words
from sim.narration.front_captures import find_place
from sim.results.raw import RunResults
from sim.scenario.models.name_index import Names


def front_columns(results: RunResults, names: Names) -> dict[str, pl.Series]:
    """Return `advance`, `places_fallen` and `places_retaken`, with a row for each crisis."""
    crises = results.crises

    @cache
    def id_of(number: int, event: int, target: int) -> str:
        place = find_place(names, number, event, target)
        assert place is not None, f"the scenario has no place with the number {number}"
        return place.id

    def listed(numbers: np.ndarray) -> pl.Series:
        rows = np.flatnonzero(numbers.any(axis=1))
        fights = zip(numbers[rows].tolist(), crises["event"][rows].tolist(), crises["target"][rows].tolist(), strict=True)
        texts = [" ".join(id_of(number, event, target) for number in own if number) for own, event, target in fights]
        vocabulary, indices = sorted(set(texts)), np.full(len(crises), -1)
        indices[rows] = [vocabulary.index(text) for text in texts]
        return words(indices, vocabulary)

    fallen, retaken = (listed(results.captures[:, side]) for side in (0, 1))
    return {"advance": where(crises["advance"], crises["advance"] >= 0.0), "places_fallen": fallen, "places_retaken": retaken}
