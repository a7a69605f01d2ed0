"""Cache what is derived from a scenario's files, in memory and on disk, so that an unchanged scenario is checked once.

An entry is named by the program, the scenario's main file and the arguments. It lists the files on which it depends, and is used
only while their digest is the same. It holds plain data and the warnings that were issued. Losing it only costs time.
"""

import hashlib
import marshal
import os
import sys
from collections import OrderedDict
from collections.abc import Callable, Container, Iterator, Mapping
from contextlib import suppress
from functools import cache
from pathlib import Path
from threading import Lock
from types import MappingProxyType
from typing import Any, NamedTuple, TypeVar

from sim.scenario.archive_paths import replace_cache_paths
from sim.scenario.errors import ScenarioError
from sim.scenario.reader import cache as document_cache
from sim.scenario.reader.discovery import MAIN_FILE, find_parent, shipped
from sim.scenario.watched_files import WatchedFiles, files_beside
from sim.utils.asset_paths import asset_folder
from sim.utils.cache_dirs import prune_oldest, read_checksummed, usable_folder, write_checksummed
from sim.utils.file_digests import digest_of_content
from sim.utils.input_files import note_input
from sim.utils.input_warnings import recording_warnings, warn_about_input
from sim.utils.language.font_files import MAX_BYTES
from sim.utils.language.translation import text_folders
from sim.utils.plain_data import Adapter, from_plain_data, to_plain_data

Result = TypeVar("Result")

FOLDER = "checked-scenarios"  # not "scenarios": mods are installed there if the cache and the home are one folder
ON_DISK, IN_MEMORY = 40, 6
"""How many results are cached. One of the real timeline takes 5 MB on disk and 13 MB in memory."""
WRITES_PER_PROCESS, WRITES_PER_SCENARIO = 8, 2
"""A process that derives more results, such as a loop over designs, would only push the useful ones off the disk."""
PACKAGE = Path(__file__).parents[1]
UNUSED_FOLDERS = (
    "__pycache__", "_shipped", "gui", "game", "seats", "table_import",
    "archives", "comparison", "description", "forecast", "pages", "sweep",
)  # fmt: skip
"""No result depends on these parts of the package, because they do not take part in checking a scenario."""
PICTURE_FOLDERS = ("flags", "icons", "pictures", "portraits", "recipe", "scenes")
"""The assets of which only the names matter."""
Stamp = tuple[str, int, int, int]
"""A file's path, size, and times of modification and change."""


class Sources(NamedTuple):
    """What a result depends on besides the program."""

    files: list[str]
    """The files that the scenario reads, or would read if they existed."""
    mains: list[str]
    """The main files of the scenario and its parents."""
    parents: list[tuple[str, str]]
    """Each name under `extends`, with the main file that has it."""

    def digest(self) -> bytes:
        """Return the digest of the files as they are now, and of what the parents' names mean now."""
        files = list(self.files)
        for main in map(Path, self.mains):
            not_included = sorted(main.parent.glob("*.y*ml")) if main.name == MAIN_FILE else []  # loading refuses them
            files += map(str, (*files_beside(main), *not_included))
        for name, main in self.parents:
            with suppress(ScenarioError):
                files.append(str(find_parent(name, Path(main))))
        real_folder = cache(os.path.realpath)  # most files share a few folders
        places = [(replace_cache_paths(file), _real_path(file, real_folder)) for file in files]
        digest = hashlib.sha256(ascii(places).encode())
        for file in dict.fromkeys(files):
            digest.update(_digest_of_file(file))
        return digest.digest()


class Entry(NamedTuple):
    """A result with what it depends on, and the arguments of the warnings that its computation issued."""

    sources: Sources
    digest: bytes
    warnings: list[str]
    result: Any


_memory: OrderedDict[tuple[str, str], Entry] = OrderedDict()
"""By main file and key."""
_lock = Lock()
"""Guards `_memory`, because scenarios are loaded from several threads."""
_written: dict[str, list[str]] = {}
"""The main files of each result that this process has stored, by key."""


def cached_result(
    main: Path,
    arguments: tuple[object, ...],
    compute: Callable[[], Result],
    is_reusable: Callable[[Result], bool] = lambda result: True,
    adapters: Mapping[type, Adapter] = MappingProxyType({}),
) -> Result:
    """Return what `compute` returns for a scenario, and issue the same warnings. The result is shared and must not be modified.

    Args:
        main: The scenario's main file.
        arguments: Plain values that tell this result from all others of the scenario.
        compute: Derives the result from nothing but the arguments, the scenario's files and the program.
        is_reusable: Whether a result may be cached. Errors may not, because their hints depend on other files too.
        adapters: For the result's classes that `sim.utils.plain_data` cannot store by itself.
    """
    names = (str(main), os.path.realpath(main), arguments)
    key = hashlib.sha256(_program_digest(text_folders()) + ascii(names).encode()).hexdigest()
    entry = _from_memory((str(main), key))
    entry, is_edited = (entry, False) if entry is not None else _from_disk(key, adapters)
    if entry is not None:
        repeat_warnings(entry.warnings)
    else:
        watched = WatchedFiles.of_main_file(main)
        sources = Sources([*map(str, watched.paths)], [*map(str, watched.mains)], watched.parents)
        digest = sources.digest()
        with recording_warnings() as warnings:
            entry = Entry(sources, digest, warnings, compute())
        if not is_reusable(entry.result) or watched.have_changed() or sources.digest() != digest:
            return entry.result
        _write(key, entry, adapters, is_edited)
    for file in entry.sources.files:
        note_input(file)
    with _lock:
        _memory[str(main), key] = entry
        _memory.move_to_end((str(main), key))
        while len(_memory) > IN_MEMORY:
            _memory.popitem(last=False)
    return entry.result


def repeat_warnings(warnings: list[str]) -> None:
    """Issue again the warnings that `recording_warnings` has collected."""
    for warning in warnings:
        warn_about_input(warning)


def forget() -> None:
    """Clear the results and the parsed files that are cached in memory."""
    with _lock:
        _memory.clear()
    document_cache.forget()


def _from_memory(name: tuple[str, str]) -> Entry | None:
    """Return the entry in memory if it is current."""
    entry = _memory.get(name)
    return entry if entry is not None and entry.sources.digest() == entry.digest else None


def _from_disk(key: str, adapters: Mapping[type, Adapter]) -> tuple[Entry | None, bool]:
    """Return the entry on disk if it is whole and current, and whether its files have changed since their last use."""
    content = read_checksummed(usable_folder(FOLDER) / key)
    if content is None:
        return None, False
    try:
        stored_key, listed, digest, warnings, result = marshal.loads(content)
        del content  # it is as large as the result
        sources = Sources(*listed)
        if stored_key != key or sources.digest() != digest:
            return None, stored_key == key
        return None if result is None else Entry(sources, digest, warnings, from_plain_data(result, adapters)), False
    except EOFError, ValueError, TypeError, ScenarioError:  # another program wrote it, or a file has just changed
        return None, False


def _write(key: str, entry: Entry, adapters: Mapping[type, Adapter], is_edited: bool) -> None:
    """Store an entry on disk, if there is room.

    A scenario that has just been edited is likely to be edited again before its next use, and storing it takes a third as long as
    checking it. So only its digest is stored, and the result follows once the same files are used again.
    """
    variants = sum(mains == entry.sources.mains for mains in _written.values())
    if key not in _written and (len(_written) >= WRITES_PER_PROCESS or variants >= WRITES_PER_SCENARIO):
        return
    _written[key] = entry.sources.mains
    path = usable_folder(FOLDER) / key
    try:
        result = None if is_edited else to_plain_data(entry.result, adapters)
    except TypeError, RecursionError:  # a scenario that cannot be stored is still valid
        return
    if write_checksummed(path, marshal.dumps((key, tuple(entry.sources), entry.digest, entry.warnings, result))):
        prune_oldest(path.parent, ON_DISK)


def _real_path(file: str, real_folder: Callable[[str], str]) -> str:
    """Return the path of a file without symbolic links, given a function that does so for a folder."""
    folder, name = os.path.split(file)
    return os.path.realpath(file) if os.path.islink(file) else os.path.join(real_folder(folder), name)


def _digest_of_file(file: str) -> bytes:
    """Return the digest of a regular file, or zeros if it cannot be read. No reader accepts more than `MAX_BYTES`."""
    with suppress(OSError):
        if os.path.isfile(file) and os.path.getsize(file) <= MAX_BYTES:
            return digest_of_content(file)
    return bytes(32)


@cache
def _program_digest(texts: tuple[Path, ...]) -> bytes:
    """Return the digest of Python, the installed libraries, and the size and times of the program's code, data and `texts`.

    It is taken once, because a process goes on with the code and data that it has read.
    """
    libraries = [name for folder in sys.path for name in _names_in(folder) if name.endswith((".dist-info", ".egg-info"))]
    pictures = [sorted(_names_in(str(asset_folder() / name))) for name in PICTURE_FOLDERS]
    described = (sys.version, sorted(set(libraries)), shipped(), pictures, sorted(_program_stamps(texts)))
    return hashlib.sha256(marshal.dumps(described, 0)).digest()  # later versions of marshal depend on reference counts


def _names_in(folder: str) -> list[str]:
    try:
        return os.listdir(folder)
    except OSError:
        return []


def _program_stamps(texts: tuple[Path, ...]) -> list[Stamp]:
    """Return the stamps of the code and data from which a result may be derived."""
    stamps = [*_stamps(str(PACKAGE), UNUSED_FOLDERS), *_stamps(str(asset_folder()), PICTURE_FOLDERS)]
    return stamps + [stamp for folder in texts for stamp in _stamps(str(folder), _names_in(str(folder)))]


def _stamps(folder: str, closed: Container[str]) -> Iterator[Stamp]:
    """Yield the stamps of the files below a folder, without entering the folders in `closed`."""
    with suppress(OSError), os.scandir(folder) as entries:
        for entry in entries:
            if entry.is_dir() and entry.name not in closed:
                yield from _stamps(entry.path, closed)
            elif entry.is_file() and not entry.name.endswith(".program"):  # every start renews the time of compiled rules
                status = entry.stat()
                yield entry.path, status.st_size, status.st_mtime_ns, status.st_ctime_ns
