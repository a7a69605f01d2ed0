"""Make room for a different request in the folder that a command uses when none is named, or in any with `--fresh`.

An author edits a scenario and runs the same command again. The finished results then move to a numbered subfolder of
`earlier-results`. Where they must stay, the command meets them as it would in a named folder.
"""

from collections.abc import Callable, Mapping
from pathlib import Path

from sim.experiments.batch.files import write_error_message
from sim.experiments.batch.folder import Folder
from sim.experiments.batch.lock import hold_folder
from sim.experiments.batch.request import Request
from sim.experiments.batch.result_folders.claims import reason_to_stay, set_aside_results
from sim.experiments.batch.result_folders.kinds import BATCH, COMPARISON, SWEEP, ResultKind, compared_batches
from sim.experiments.comparison.batch_places import folder_at
from sim.experiments.drivers.display import Display
from sim.experiments.sweep.runner import SweepPlan, holds_other_sweep
from sim.utils.atomic_files import copy_atomically


def make_room_for_batch(out: Path, request: Request, display: Display, fresh: bool) -> None:
    """Move the finished results of any other request out of the way. Raises BatchError if that fails."""
    _make_room(out, BATCH, Folder(out, request).holds_other_request, display, fresh)


def make_room_for_comparison(out: Path, requests: Mapping[str, Request], display: Display, fresh: bool) -> None:
    """Do as `make_room_for_batch` for some batches by name. One that is unchanged, such as the baseline, keeps its runs."""

    def is_other() -> bool:
        batches = (Folder(out / name, request) for name, request in requests.items())
        return compared_batches(out) != [*requests] or any(batch.holds_other_request() for batch in batches)

    if (target := _make_room(out, COMPARISON, is_other, display, fresh)) is None:
        return
    for name, request in requests.items():
        if Folder(target / name, request).finished() is not None:
            try:
                for entry in BATCH.names_in(target / name):
                    (out / name).mkdir(exist_ok=True)
                    copy_atomically(target / name / entry, out / name / entry)
            except OSError as error:
                raise write_error_message(out / name, error) from None


def make_room_for_folders(out: Path, folders: Mapping[str, Path], display: Display, fresh: bool) -> None:
    """Do as `make_room_for_batch` for a comparison of finished batches, given by name."""

    def is_other() -> bool:
        stored = (COMPARISON.read_marker(out) or {}).get("folders")
        paths = stored.values() if isinstance(stored, dict) else compared_batches(out)
        return [folder_at(out, str(path)).resolve() for path in paths] != [folder.resolve() for folder in folders.values()]

    _make_room(out, COMPARISON, is_other, display, fresh)


def make_room_for_sweep(out: Path, plan: SweepPlan, display: Display, fresh: bool) -> None:
    """Do as `make_room_for_batch` for a sweep."""
    _make_room(out, SWEEP, lambda: holds_other_sweep(out, plan), display, fresh)


def _make_room(out: Path, kind: ResultKind, is_other: Callable[[], bool], display: Display, fresh: bool) -> Path | None:
    """Move the results in `out` if they are of another kind or `is_other`. Return their new folder, or None if they stay."""
    hold_folder(out)
    held = [one for one in (BATCH, COMPARISON, SWEEP) if one.read_marker(out) is not None]
    if not held or (held == [kind] and not is_other()):
        return None
    try:
        if reason := reason_to_stay(out, held, fresh):
            display.warn(f"The earlier results in {out} were not moved aside, because {reason}.")
            return None
        target = set_aside_results(out, held)
    except OSError as error:
        raise write_error_message(Path(error.filename or out), error) from None
    display.warn(f"The earlier results in {out} are now in {target}.")
    return target
