"""Locate trusted cache folders, and read and write checksummed cache files.

Compiled code planted in a cache would run as the user. A folder is therefore used only if it is a real directory, owned by the
user and writable by no one else. A file is used only if it matches its leading checksum, so one truncated by a full disk or a
killed process is rebuilt.

The user can choose a cache root that holds other files. Only what has a cache entry's name and checksum is ever deleted.
"""

import hashlib
import os
import re
import stat
from contextlib import suppress
from pathlib import Path

from platformdirs import user_cache_path

DIGEST_BYTES = 32
"""The length of the SHA-256 digest at the start of a checksummed file."""
ENTRY_NAME = re.compile(r"[0-9a-f]{32}")
"""How the name of a cache entry starts: with a digest of what it depends on."""
BY_PRODUCT_NAME = re.compile(r"\.[0-9a-f]{32}.*\.(lock|\d+)")
"""The name of an entry's lock, or of what a killed process left while it wrote the entry."""
REMEDY = "set ARTICLE4_CACHE to a folder that only you can write to"


class CacheError(OSError):
    """There is no folder for the cache. The message gives the cause and the remedy."""


def cache_home() -> Path:
    """Return the cache root: `ARTICLE4_CACHE` if set, otherwise the platform's user cache folder. Raises CacheError."""
    if chosen := os.environ.get("ARTICLE4_CACHE"):
        return Path(chosen)
    try:
        return user_cache_path("article4", appauthor=False)
    except RuntimeError:  # a user without a home, such as a bare uid in a container
        raise CacheError(f"there is no home folder for the cache: {REMEDY}") from None


def is_private_folder(folder: Path) -> bool:
    """Return whether a path is a real directory (not a link) that only this user can write. Windows isolates users itself."""
    try:
        state = folder.lstat()
    except OSError:
        return False
    if not stat.S_ISDIR(state.st_mode):
        return False
    return not hasattr(os, "getuid") or (state.st_uid == os.getuid() and not state.st_mode & 0o022)


def usable_folder(name: str) -> Path:
    """Return a private, writable cache folder with this name. Raises CacheError if there can be none."""
    folder = cache_home() / name
    try:
        folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    except OSError as error:
        raise CacheError(f"cannot create the cache folder {folder} ({error.strerror}): {REMEDY}") from None
    if not (is_private_folder(folder) and os.access(folder, os.W_OK | os.X_OK)):
        raise CacheError(f"the cache folder {folder} is a link, is read-only, or can be changed by another user: {REMEDY}")
    return folder


def write_checksummed(path: Path, content: bytes) -> bool:
    """Write a file atomically, prefixed with its checksum. Return False if the write fails."""
    beside = path.with_name(f".{path.name}.{os.getpid()}")
    try:
        beside.write_bytes(hashlib.sha256(content).digest() + content)
        os.replace(beside, path)
    except OSError:
        with suppress(OSError):
            beside.unlink(missing_ok=True)
        return False
    return True


def read_checksummed(path: Path) -> bytes | None:
    """Return the content of a file written by `write_checksummed`, or None if it is missing or corrupt.

    Reading renews the file's age, so that `prune_oldest` keeps what every start needs.
    """
    try:
        whole = path.read_bytes()
    except OSError:
        return None
    with suppress(OSError):  # a read-only folder is never pruned
        os.utime(path)
    return _verified(whole)


def _verified(whole: bytes) -> bytes | None:
    """Return what follows the leading checksum, or None if it does not match."""
    head, content = whole[:DIGEST_BYTES], whole[DIGEST_BYTES:]
    return content if head == hashlib.sha256(content).digest() else None


def prune_oldest(folder: Path, files: int) -> None:
    """Delete the oldest cache files if a folder has more than `files` of them. Concurrent deletions are tolerated.

    An extra tenth is deleted, so that the next few writes need not check every file's age.
    """
    present = [path for path in folder.iterdir() if ENTRY_NAME.match(path.name) or BY_PRODUCT_NAME.fullmatch(path.name)]
    if len(present) <= files:
        return
    found = []
    for path in present:
        with suppress(OSError):
            found.append((path.stat().st_mtime, path))
    for _, path in sorted(found)[: max(0, len(found) - (files - files // 10))]:
        with suppress(OSError):
            if BY_PRODUCT_NAME.fullmatch(path.name) or _verified(path.read_bytes()) is not None:
                path.unlink(missing_ok=True)
