"""Store the simulation results of a calibration in its folder, so that it can resume after any interruption."""

import hashlib
import io
import json
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

import numpy as np

from sim.experiments.batch.errors import BatchError
from sim.experiments.batch.layout import EARLIER
from sim.experiments.batch.result_folders.claims import claim_folder, move_to_earlier_results
from sim.experiments.batch.result_folders.kinds import CALIBRATION
from sim.experiments.calibration.fit_target import Subject
from sim.experiments.hindcast.conditional_forecasts import Progress
from sim.rules.compiler.sources import rules_digest
from sim.utils.atomic_files import write_atomically
from sim.utils.input_files import is_input
from sim.utils.input_warnings import warn_about_input

CARD = CALIBRATION.marker
STRIDE = 4
"""Number of points simulated between saves."""


@dataclass(frozen=True)
class CalibrationOptions:
    """The size of a calibration, its seed and its number of threads."""

    points: int
    """Points in each of the two sampling passes over parameter space. A power of two covers it evenly."""
    runs: int
    """Runs of each question at each point."""
    seed: int
    jobs: int


class CalibrationStore:
    """A folder of simulation results, stored by stage."""

    def __init__(
        self, folder: Path, subjects: Sequence[Subject], parameters: np.ndarray, options: CalibrationOptions, fresh: bool
    ) -> None:
        """Open or create the folder. Raises BatchError if it holds a different calibration, unless `fresh` sets that aside."""
        worlds = hashlib.sha256(parameters.tobytes())
        for world in (world for subject in subjects for world in subject.worlds()):
            worlds.update(world.data)
        questions = sum(len(subject.trials) for subject in subjects)
        asked = {"points": options.points, "runs": options.runs, "seed": options.seed}
        card = json.dumps({**asked, "rules": rules_digest(), "questions": questions, "worlds": worlds.hexdigest()}, indent=1)
        claim_folder(folder, CALIBRATION, fresh)
        folder.mkdir(parents=True, exist_ok=True)
        path = folder / CARD
        if path.exists() and path.read_text(encoding="utf-8") != card:
            if not fresh:
                remedy = f"choose another folder (--out), or move it to {EARLIER} (--fresh)"
                raise BatchError(f"{folder} holds a calibration of another model version, scenario or options\n{remedy}")
            names = [name for name in CALIBRATION.names_in(folder) if not is_input(folder / name)]  # weights may be included
            warn_about_input(f"{folder} held another calibration. It is now in {move_to_earlier_results(folder, names)}.")
        write_atomically(path, card.encode())
        self._folder, self._options = folder, options

    def lived(self, subject: Subject, stage: str, rows: np.ndarray, progress: Progress) -> np.ndarray:
        """Return the results of every trial at each parameter row, simulating only the rows that are not stored yet."""
        path, options = self._folder / f"{subject.name}-{stage.replace(' ', '-')}.npy", self._options
        told = [np.load(path)] if path.exists() else []
        for done in range(told[0].shape[1] if told else 0, len(rows), STRIDE):
            told.append(subject.lived(rows[done : done + STRIDE], range(options.seed, options.seed + options.runs), options.jobs))
            content = io.BytesIO()
            np.save(content, np.concatenate(told, axis=1))
            write_atomically(path, content.getvalue())
            progress(min(done + STRIDE, len(rows)), len(rows), f"points, {subject.name}, {stage}")
        return np.concatenate(told, axis=1)
