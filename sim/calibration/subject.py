"""What a calibration needs of a kind of question: the answers to crises, or who was a member."""

from collections.abc import Sequence
from typing import Protocol

import numpy as np

from sim.world.parameter import Parameter


class Question(Protocol):
    """Something that is on record."""

    @property
    def id(self) -> str:
        """What a reader knows it by."""
        ...

    @property
    def organisation(self) -> str:
        """Whose record it is in."""
        ...

    @property
    def crisis(self) -> str:
        """What it shares with questions that would give its answer away."""
        ...

    @property
    def year(self) -> int:
        """The year with which it is left out of a fit."""
        ...

    @property
    def answer(self) -> int:
        """What came, as a column of what runs say."""
        ...

    @property
    def asked(self) -> bool | None:
        """Whether a target asked for help; None where that is no question."""
        ...


class Subject(Protocol):
    """Questions of one kind, with the weights that are fitted to them."""

    @property
    def name(self) -> str:
        """A word for files and for the count of what is done."""
        ...

    @property
    def trials(self) -> Sequence[Question]:
        """The questions."""
        ...

    @property
    def weights(self) -> Sequence[Parameter]:
        """What may be fitted."""
        ...

    @property
    def yes(self) -> Sequence[int]:
        """The answers that count as a yes in a ranking."""
        ...

    def worlds(self) -> Sequence[np.ndarray]:
        """The bytes from which runs begin."""
        ...

    def lived(self, rows: np.ndarray, seeds: range, jobs: int) -> np.ndarray:
        """What runs say at each row of parameters: trials, rows, then the share with each answer and last that of appeals."""
        ...

    def forecast(self, part: np.ndarray, row: np.ndarray, seeds: range) -> np.ndarray:
        """The chance of each answer to some trials (a mask) at one row of parameters, however long an answer takes."""
        ...

    def usual(self, part: np.ndarray, groups: Sequence[str]) -> np.ndarray:
        """The same by one who has no simulation and goes by the trials of the other groups."""
        ...
