"""Protocols for the kinds of question that can be calibrated: responses to crises, and membership."""

from collections.abc import Sequence
from typing import Protocol

import numpy as np

from sim.rules.world.params.definition import Parameter


class Observation(Protocol):
    """An observation in the historical record."""

    @property
    def id(self) -> str:
        """A readable identifier."""
        ...

    @property
    def organisation(self) -> str:
        """The organisation whose record contains it."""
        ...

    @property
    def crisis(self) -> str:
        """A key shared by questions that would leak each other's outcome."""
        ...

    @property
    def year(self) -> int:
        """The year that determines its cross-validation fold."""
        ...

    @property
    def answer(self) -> int:
        """The actual outcome, as a column index of the simulation results."""
        ...

    @property
    def asked(self) -> bool | None:
        """Whether the target appealed, or None if that does not apply."""
        ...


class Subject(Protocol):
    """Questions of one kind, with the weights that are fitted to them."""

    @property
    def name(self) -> str:
        """A short name for file names and progress messages."""
        ...

    @property
    def trials(self) -> Sequence[Observation]:
        """The questions."""
        ...

    @property
    def weights(self) -> Sequence[Parameter]:
        """The parameters that may be fitted."""
        ...

    @property
    def yes(self) -> Sequence[int]:
        """The outcomes that count as positive for the AUC."""
        ...

    def worlds(self) -> Sequence[np.ndarray]:
        """Return the state buffers from which runs start."""
        ...

    def lived(self, rows: np.ndarray, seeds: range, jobs: int) -> np.ndarray:
        """Simulate every trial at each parameter row. Return shares indexed by trial, row and outcome; appeals come last."""
        ...

    def forecast(self, part: np.ndarray, row: np.ndarray, seeds: range) -> np.ndarray:
        """Return the outcome probabilities of the trials in the mask `part` at one parameter row, over the full horizon."""
        ...

    def usual(self, part: np.ndarray, groups: Sequence[str]) -> np.ndarray:
        """Return baseline probabilities for the trials in `part`, estimated from the other groups without simulation."""
        ...
