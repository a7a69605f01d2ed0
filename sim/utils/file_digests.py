"""Digests of files' contents, which are not computed again while the file system vouches that a file is unchanged."""

import hashlib
import os
import time
from functools import lru_cache

SETTLED_NS = 3_000_000_000
"""The age from which a file's time of change is trusted. Two saves within one tick of a coarse clock have the same time."""
HAS_TIME_OF_CHANGE = os.name == "posix"
"""Windows gives the time of creation instead, and a program can restore the time of modification."""
REMEMBERED = 1024
"""The files whose digests are kept."""


def digest_of_content(file: str) -> bytes:
    """Return the SHA-256 of a regular file. Raises OSError."""
    descriptor = os.open(file, os.O_RDONLY)  # a network file system refreshes its cached times on opening
    try:
        status = os.fstat(descriptor)
    finally:
        os.close(descriptor)
    is_settled = HAS_TIME_OF_CHANGE and time.time_ns() - max(status.st_ctime_ns, status.st_mtime_ns) > SETTLED_NS
    version = status.st_dev, status.st_ino, status.st_size, status.st_mtime_ns, status.st_ctime_ns
    return (_digest if is_settled else _digest.__wrapped__)(file, version)


@lru_cache(maxsize=REMEMBERED)
def _digest(file: str, _version: tuple[int, ...]) -> bytes:
    with open(file, "rb") as opened:
        return hashlib.file_digest(opened, "sha256").digest()
