"""Keep a folder to one kind of results, and never leave a report beside results that it does not describe.

Results are never deleted: they move to a subfolder of `earlier-results`, with all that was derived from them.
"""

import itertools
import json
from collections.abc import Container, Generator, Iterable, Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path

from sim.experiments.batch.errors import BatchError
from sim.experiments.batch.files import write_error_message
from sim.experiments.batch.layout import AGAINST_PARENT, CARD, EARLIER, REPORT, REQUEST, SHARDS
from sim.experiments.batch.lock import hold_folder, locked
from sim.experiments.batch.request import FORMAT
from sim.experiments.batch.result_folders.kinds import (
    BATCH,
    COMPARISON,
    HINDCAST,
    KINDS,
    SWEEP,
    SWEEP_FINDINGS,
    ResultKind,
    compared_batches,
)
from sim.experiments.batch.result_folders.own_page import is_own_page
from sim.experiments.batch.result_folders.relocation import correct_paths
from sim.utils.archives import is_litter
from sim.utils.atomic_files import write_atomically
from sim.utils.input_files import OutputIsInputError, require_not_input
from sim.utils.input_warnings import warn_about_input
from sim.utils.own_files import is_own, keeping_edits

EXPORTS = ".exports.json"
"""Lists the pages, tables, figures and archives that were written into a result folder."""
RESULTS = "results"
"""The kind of output of the files that a repeated command writes again; see `keeping_edits`."""


def claim_folder(folder: Path, kind: ResultKind, fresh: bool | None, holds: bool = True) -> None:
    """Make sure that a folder holds no results of another kind, and no file that those of `kind` would replace.

    Args:
        folder: The result folder. It need not exist.
        kind: The results to be written. If the folder holds such results already, the caller decides about them.
        fresh: Whether to set aside what is in the way. None for a command that has no `--fresh`.
        holds: Whether to lock the folder until the command ends. Partitions share theirs.

    Raises:
        BatchError: Something is in the way and `fresh` is not true, or it cannot be moved, or the folder is in use.
    """
    if holds:
        hold_folder(folder)
    others = [other for other in KINDS if other is not kind and other.read_marker(folder) is not None]
    is_new = kind.read_marker(folder) is None
    unknown = [name for name in kind.names_in(folder) if is_new and not name.startswith(".")]
    if (others or unknown) and not fresh:
        held = " and ".join(other.label for other in others) or f"files of unknown origin ({', '.join(unknown)})"
        remedy = "" if fresh is None else f", or move them to {EARLIER} (--fresh)"
        raise BatchError(f"{folder} holds {'the results of ' * bool(others)}{held}\nchoose another folder (--out){remedy}")
    try:
        if others or unknown:
            target = set_aside_results(folder, others, unknown)
            warn_about_input(f"{folder} held other results, or files with the names of results. They are now in {target}.")
        elif is_new:
            set_aside_derived(folder)
    except OSError as error:
        raise write_error_message(Path(error.filename or folder), error) from None


def start_afresh(folder: Path, kind: ResultKind) -> None:
    """Set aside the results of a kind, as `--fresh` asks, and say where they are. Raises as `set_aside_results` does."""
    warn_about_input(f"The earlier results in {folder} are now in {set_aside_results(folder, [kind])}.")


def set_aside_results(folder: Path, kinds: Sequence[ResultKind], more: Sequence[str] = ()) -> Path:
    """Move results, `more` files and all that was derived from them to a new subfolder of `earlier-results`, and return it.

    Raises:
        BatchError: Another command is using a batch of the comparison there.
        OSError: A file cannot be moved, or is an input of the running command.
    """
    batches = [folder / name for name in compared_batches(folder)] if COMPARISON in kinds else []
    with ExitStack() as locks:
        for batch in batches:
            locks.enter_context(locked(batch))
        target = move_to_earlier_results(folder, _result_names(folder, kinds, more))
    for batch in batches:
        with suppress(OSError):  # it also holds something else
            batch.rmdir()
    return target


def _result_names(folder: Path, kinds: Sequence[ResultKind], more: Sequence[str] = ()) -> list[str]:
    """Return the relative paths of a folder's results, of what was derived from them, and `more`. The markers come last."""
    batches = compared_batches(folder) if COMPARISON in kinds else []
    names = [f"{batch}/{name}" for batch in batches for name in (*derived_files(folder / batch), *BATCH.names_in(folder / batch))]
    return [*names, *derived_files(folder), *more, *(name for kind in kinds for name in kind.names_in(folder))]


def reason_to_stay(folder: Path, kinds: Sequence[ResultKind], fresh: bool) -> str:
    """Return why the results of some kinds in a folder must not be moved, as a clause; "" if they may be. Raises OSError."""
    names = _result_names(folder, kinds)
    try:
        for name in names:
            require_not_input(folder / name)
    except OutputIsInputError as error:
        return f"this command reads {error.filename}"
    if fresh:
        return ""
    for kind in kinds:
        stored = (kind.read_marker(folder) or {}).get("format")
        if isinstance(stored, int) and stored > FORMAT:
            return "a later version of Article 4 wrote them"
    inner = (path for name in names for path in (folder / name).rglob(SHARDS))
    under_way = [path for path in (folder / SHARDS, *folder.glob(f"*/{SHARDS}"), *inner) if path.is_dir()]
    is_unfinished = any((shards / REQUEST).exists() and not (shards.parent / CARD).exists() for shards in under_way)
    if is_unfinished or (SWEEP in kinds and not (folder / SWEEP_FINDINGS).exists()):
        return "they are unfinished; their own command resumes them"
    other = next(_other_files(folder, {folder / name for name in names}), None)
    return "" if other is None else f"{other} is not one of them"


def _other_files(folder: Path, results: Container[Path]) -> Iterator[Path]:
    """Yield the files below a folder that the user has put there."""
    for path in sorted(folder.iterdir()):
        if path in results or path.name in (EARLIER, HINDCAST) or path.name.startswith(".") or is_litter(path.name):
            continue
        yield from _other_files(path, results) if path.is_dir() and not path.is_symlink() else [path]


def move_to_earlier_results(folder: Path, names: Sequence[str]) -> Path:
    """Move files, given by relative path, in their order to a numbered subfolder of `earlier-results`. Return that subfolder.

    Raises:
        OSError: A file cannot be moved, or is an input of the running command.
    """
    for name in names:
        require_not_input(folder / name)
    _set_aside_parent(folder)
    target = new_subfolder(folder, names)
    move_files(folder, target, names)
    correct_paths(folder, target)
    return target


def set_aside_derived(folder: Path) -> None:
    """Move the report and the exports of results that are being replaced, and a comparison of them. Raises OSError."""
    _set_aside_parent(folder)
    if is_own_page(folder / REPORT):
        (folder / REPORT).unlink()
    if is_own(folder / AGAINST_PARENT, RESULTS):
        (folder / AGAINST_PARENT).unlink()
    if names := derived_files(folder):
        paths = (folder / EARLIER / f"reports-{number}" for number in itertools.count(1))
        target = next(path for path in paths if not path.exists())
        move_files(folder, target, names)
        warn_about_input(f"{folder} held a report or exports of other results. They are now in {target}.")


def _set_aside_parent(folder: Path) -> None:
    """Move what the comparison in the parent folder says about the results in a folder."""
    folder = folder.resolve()
    parent = folder.parent
    if folder.name in compared_batches(parent):
        with locked(parent):
            names = [*derived_files(parent), *COMPARISON.names_in(parent)]
            target = new_subfolder(parent, names)
            move_files(parent, target, names)
        warn_about_input(f"{parent} held a comparison of the earlier results in {folder.name}. It is now in {target}.")
    elif COMPARISON.read_marker(parent) is not None and any(kind.read_marker(folder) for kind in KINDS):
        set_aside_derived(parent)  # its report also shows the sweeps below it


@contextmanager
def replacing_results(folder: Path, names: Iterable[str]) -> Generator[None]:
    """Set aside a folder's report and exports if the block changes one of these small files, and keep edits. Raises OSError."""
    paths = [folder / name for name in names]
    before = [path.read_bytes() if path.is_file() else None for path in paths]
    try:
        with ExitStack() as guards:
            for path in paths:
                guards.enter_context(keeping_edits(path, RESULTS))
            yield
    finally:
        if before != [path.read_bytes() if path.is_file() else None for path in paths]:
            set_aside_derived(folder)


def record_exports(folder: Path, files: Iterable[Path]) -> None:
    """Remember those files that were derived from a folder's results and written below it. Raises OSError."""
    home = folder.resolve()
    paths = (file.parent.resolve() / file.name for file in files)
    names = {path.relative_to(home).as_posix() for path in paths if path.is_relative_to(home)} - {REPORT}
    if names:
        write_atomically(folder / EXPORTS, json.dumps(sorted({*names, *_recorded_exports(folder)})).encode())


def derived_files(folder: Path) -> list[str]:
    """Return the relative paths of a folder's report and exports. A `report.html` of another program is not among them."""
    report = folder / REPORT
    names = [REPORT] if report.is_file() and b"article4 " in report.read_bytes() else []
    names += [AGAINST_PARENT] * _has_parent_runs(folder)
    return names + [*_recorded_exports(folder), *([EXPORTS] if (folder / EXPORTS).is_file() else [])]


def _has_parent_runs(folder: Path) -> bool:
    file = folder / AGAINST_PARENT
    return file.is_file() and b'"explanation"' in file.read_bytes()


def _recorded_exports(folder: Path) -> list[str]:
    """Return the exports that still exist. The list may come from someone else, so it cannot name a file outside the folder."""
    try:
        names = [name for name in json.loads((folder / EXPORTS).read_bytes()) if _is_relative(Path(name))]
        existing = (name for name in names if (folder / name).is_file())
        return [name for name in existing if (folder / name).resolve().is_relative_to(folder.resolve())]
    except (OSError, ValueError, TypeError):
        return []


def _is_relative(path: Path) -> bool:
    return not path.anchor and ".." not in path.parts


def new_subfolder(folder: Path, names: Sequence[str] = ()) -> Path:
    """Create and return the first numbered subfolder of `earlier-results` that holds no complete result and none of `names`.

    A marker is written or moved last, so an interrupted move continues into the same subfolder.
    """
    taken = (*(kind.marker for kind in KINDS), f"{SHARDS}/{REQUEST}", *names)
    candidates = (folder / EARLIER / str(number) for number in itertools.count(1))
    target = next(path for path in candidates if not any((path / name).exists() for name in taken))
    target.mkdir(parents=True, exist_ok=True)
    return target


def move_files(folder: Path, target: Path, names: Iterable[str]) -> None:
    """Move those of the named files and subfolders that exist, in the given order. Raises OSError."""
    for name in names:
        if (folder / name).exists():
            (target / name).parent.mkdir(parents=True, exist_ok=True)
            (folder / name).replace(target / name)
