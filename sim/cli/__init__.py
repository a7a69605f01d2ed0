"""The command line. `article4` calls `main`; the commands are listed in `sim.cli.app`.

This module imports little, so that Ctrl-C prints one line instead of a traceback even while a command is loading.
"""

import gc
import os
import signal
import sys
import threading
from collections.abc import Sequence
from contextlib import suppress
from types import FrameType
from typing import NoReturn, TextIO

from sim.utils.exit_codes import INTERRUPTED

NEW_OBJECTS = 100_000
"""The number of new objects that triggers a garbage collection."""


def main(arguments: Sequence[str] | None = None) -> int:
    """Run a command line and return its exit code.

    Without arguments, the process's own command line is used and Ctrl-C ends the process.
    """
    if arguments is None:
        signal.signal(signal.SIGINT, _interrupted)
        # Nearly all that a start creates stays alive, and the default of 700 has it scanned for garbage again and again.
        gc.set_threshold(NEW_OBJECTS)
        # Pydantic would otherwise scan every installed package for plugins.
        os.environ.setdefault("PYDANTIC_DISABLE_PLUGINS", "__all__")
        # The matrices are small, so extra OpenBLAS threads would only busy-wait.
        os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")
    for stream in (sys.stdout, sys.stderr):
        _set_encoding(stream)
    from sim.cli.app import run_command_line  # imported after the Ctrl-C handler is installed

    code = run_command_line(arguments)
    if arguments is None:
        if not _all_printed() and code == 0:
            code = 1
        # Python resets our handler during shutdown, so a late Ctrl-C would kill a command that has already finished.
        signal.signal(signal.SIGINT, signal.SIG_IGN)
        if threading.active_count() > 1:
            # A thread that is still simulating would delay the shutdown or crash during it.
            _leave(code)
        # Skip the final garbage collection, which would scan objects that are about to be freed anyway.
        gc.freeze()
    return code


def _set_encoding(stream: TextIO | None) -> None:
    """Make redirected output UTF-8 on Windows, and let no character that a stream cannot encode end the command.

    Python writes files and pipes on Windows in the ANSI code page, which turns Russian or Armenian names into question marks.
    An encoding that the user chose with `PYTHONIOENCODING` is respected.
    """
    if stream is None or not hasattr(stream, "reconfigure"):
        return
    chosen = os.environ.get("PYTHONIOENCODING", "").partition(":")[0]
    redirected = sys.platform == "win32" and not chosen and not stream.isatty()
    stream.reconfigure(encoding="utf-8" if redirected else None, errors="replace")


def _all_printed() -> bool:
    """Flush the output and return whether that succeeded.

    Unwritable output is dropped: some Python versions would retry it at exit, fail again and exit with code 120.
    """
    if sys.stdout is None:  # closed by the caller
        return True
    try:
        sys.stdout.flush()
    except OSError:
        with open(os.devnull, "wb") as nowhere:
            os.dup2(nowhere.fileno(), sys.stdout.fileno())
        return False
    return True


def _interrupted(_signal: int, _frame: FrameType | None) -> NoReturn:
    """Handle Ctrl-C when no work can be lost. Commands with work to finish install their own handler (`common.wishes`)."""
    os.write(2, b"interrupted\n")
    _leave(INTERRUPTED)


def _leave(code: int) -> NoReturn:
    """End the process at once."""
    for stream in (sys.stdout, sys.stderr):
        if stream is not None:  # closed by the caller
            with suppress(OSError, RuntimeError, ValueError):
                stream.flush()
    os._exit(code)
