"""Where compiled rules and files read before are kept between starts, and which folder deserves trust.

Why: compiled code that somebody else has put into a folder would run as the user. A folder is used only if it is a real directory
that belongs to the user and that nobody else may write to; and a file only if its content fits the digest at its head, so that
one cut short by a full disk or a killed process is made anew.
"""

import atexit
import functools
import hashlib
import os
import shutil
import stat
import tempfile
from contextlib import suppress
from pathlib import Path

from platformdirs import user_cache_path

DIGEST_BYTES = 32
"""Length of the SHA-256 digest at the head of a sealed file."""


def cache_home() -> Path:
    """The folder below which things are cached: `ARTICLE4_CACHE`, else the platform's place for the caches of a user."""
    chosen = os.environ.get("ARTICLE4_CACHE")
    if chosen:
        return Path(chosen)
    with suppress(RuntimeError):  # a user without a home, such as a bare number in a container
        usual = user_cache_path("article4", appauthor=False)
        if usual.is_absolute():  # older platformdirs give "~/.cache" as it stands
            return usual
    return temporary_home()


def temporary_home() -> Path:
    """The user's own folder in the system's place for temporary files."""
    return Path(tempfile.gettempdir()) / f"article4-{os.getuid() if hasattr(os, 'getuid') else 'cache'}"


def is_ours_alone(folder: Path) -> bool:
    """True for a real directory (no link) of this user which nobody else may write to. Windows keeps users apart by itself."""
    try:
        state = folder.lstat()
    except OSError:
        return False
    if not stat.S_ISDIR(state.st_mode):
        return False
    return not hasattr(os, "getuid") or (state.st_uid == os.getuid() and not state.st_mode & 0o022)


def usable_folder(name: str) -> Path:
    """A folder of this name that can be written and is ours alone.

    It lies below `cache_home`; where that is read-only or somebody else's, in the system's place for temporary files; and where
    that fails too, in a new folder for this process.
    """
    return lasting_folder(name) or folder_of_this_process()


def lasting_folder(name: str) -> Path | None:
    """The usable folder of this name where it outlasts the process; None where there is no such place."""
    for home in (cache_home(), temporary_home()):
        folder = home / name
        with suppress(OSError):
            if home == temporary_home():
                home.mkdir(mode=0o700, exist_ok=True)
                if not is_ours_alone(home):  # everybody may write beside it, so it could be replaced
                    continue
            home.mkdir(parents=True, exist_ok=True)
            folder.mkdir(mode=0o700, exist_ok=True)
            if is_ours_alone(folder) and os.access(folder, os.W_OK | os.X_OK):
                return folder
    return None


@functools.cache
def folder_of_this_process() -> Path:
    """A folder that goes when the process ends, for who has no place of his own: then each start compiles anew."""
    folder = Path(tempfile.mkdtemp(prefix="article4-"))
    atexit.register(shutil.rmtree, folder, ignore_errors=True)
    return folder


def write_sealed(path: Path, content: bytes) -> bool:
    """Write a file whole or not at all, with the digest of its content at its head. False where the disk does not take it."""
    beside = path.with_name(f".{path.name}.{os.getpid()}")
    try:
        beside.write_bytes(hashlib.sha256(content).digest() + content)
        os.replace(beside, path)
    except OSError:
        with suppress(OSError):
            beside.unlink(missing_ok=True)
        return False
    return True


def read_sealed(path: Path) -> bytes | None:
    """The content of a file written by `write_sealed`; None where there is none or it is damaged."""
    try:
        whole = path.read_bytes()
    except OSError:
        return None
    head, content = whole[:DIGEST_BYTES], whole[DIGEST_BYTES:]
    return content if head == hashlib.sha256(content).digest() else None


def keep_newest(folder: Path, files: int) -> None:
    """Delete the oldest files of a folder beyond a number. One that another process has deleted meanwhile is no fault.

    A tenth of the number goes with them, so that the next new files are written without looking at the age of all.
    """
    present = [*folder.iterdir()]
    if len(present) <= files:
        return
    found = []
    for path in present:
        with suppress(OSError):
            found.append((path.stat().st_mtime, path))
    for _, path in sorted(found)[: max(0, len(found) - (files - files // 10))]:
        with suppress(OSError):
            path.unlink(missing_ok=True)
