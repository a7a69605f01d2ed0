"""Atomic streaming writes of large files, file checksums and write-error messages."""

import hashlib
import io
from collections.abc import Generator
from contextlib import contextmanager
from pathlib import Path
from typing import IO, Any, BinaryIO, cast

from sim.experiments.batch.errors import BatchError
from sim.utils.atomic_files import FULL, open_atomically


class AtomicFile(io.RawIOBase):
    """The file of `open_sink`. It stores the original OSError, because Polars rewords a full disk or calls it a format error."""

    def __init__(self, file: BinaryIO) -> None:
        """Wrap an open file."""
        super().__init__()
        self._file = file
        self.failure: OSError | None = None
        """The first error raised by a write."""

    def writable(self) -> bool:
        """Return True."""
        return True

    def write(self, data: Any) -> int:
        """Append data. An OSError is stored in `failure` and re-raised."""
        try:
            return self._file.write(data)
        except OSError as failure:
            self.failure = self.failure or failure
            raise


@contextmanager
def open_sink(path: Path) -> Generator[IO[bytes]]:
    """Provide a file for one of Polars' `sink_` methods that replaces `path` atomically. Raises OSError naming `path`."""
    with open_atomically(path) as file:
        sink = AtomicFile(file)
        try:
            yield cast(IO[bytes], sink)
        except Exception:
            if sink.failure is not None:
                raise sink.failure from None
            raise


def file_digest(path: Path) -> str:
    """Return the SHA-256 of a file."""
    with open(path, "rb") as file:
        return hashlib.file_digest(file, "sha256").hexdigest()


def write_error_message(path: Path, error: OSError) -> BatchError:
    """Return the user-facing error for a path that cannot be written."""
    if error.errno in FULL:
        return BatchError(f"the disk is full: cannot write {path} ({error.strerror})")
    return BatchError(f"cannot write {path}: {error.strerror or error}")
