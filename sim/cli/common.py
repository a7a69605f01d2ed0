"""Shared by all commands: exit codes, error reporting and two-stage Ctrl-C handling."""

import errno
import functools
import os
import signal
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from types import FrameType
from typing import Any

import typer

from sim.cli.output import print_notice
from sim.experiments.drivers.options import OptionError
from sim.utils.exit_codes import INTERRUPTED
from sim.utils.input_warnings import showing_input_warnings

DONE, FAULT, USAGE = 0, 1, 2
"""Exit codes: success; invalid input or failed run; usage error. 130 means interrupted, with finished work saved."""


def telling(function: Callable[..., int | None]) -> Callable[..., None]:
    """Wrap a command so that expected failures give one clear message and the right exit code.

    The command returns its exit code, or None for 0. Unexpected exceptions are bugs and are shown with a traceback.
    """

    @functools.wraps(function)
    def command(*arguments: Any, **options: Any) -> None:
        try:
            with showing_input_warnings(print_notice):
                for name in _scenario_arguments(options):
                    _refuse_namesake(name)
                code = function(*arguments, **options)
        except KeyboardInterrupt:
            print_notice("interrupted")
            code = INTERRUPTED
        except OptionError as error:
            raise typer.BadParameter(str(error), param_hint=f"'{error.option}'") from None
        except Exception as error:
            code = report_failure(error)
            if code is None:
                raise
        raise typer.Exit(code or DONE)

    return command


def _scenario_arguments(options: dict[str, Any]) -> list[str]:
    """Return the scenarios that a command was given."""
    given = (options.get(key) for key in ("scenario", "scenarios", "world", "worlds", "files", "source"))
    return [name for one in given for name in (one if isinstance(one, list) else [one]) if isinstance(name, str)]


def _refuse_namesake(name: str) -> None:
    """Raise ScenarioError if a name is that of a shipped or installed scenario, and of a file in this folder too."""
    if any(os.path.isfile(name + ending) for ending in ("/scenario.yaml", ".yaml", ".yml")):  # nothing is imported otherwise
        from sim.scenario.reader.discovery import unambiguous

        unambiguous(name)


def report_failure(error: Exception) -> int | None:
    """Report an expected failure and return its exit code; return None for an unexpected one."""
    from sim.experiments.batch.errors import BatchError, Interrupted
    from sim.scenario.errors import ScenarioError
    from sim.scenario.record.recorded_decisions import RecordError
    from sim.utils.user_code import AgentError, UserCodeError

    if isinstance(error, ScenarioError) or (isinstance(error, RecordError) and error.faults):
        print_notice(str(error))
        return FAULT
    if isinstance(error, BatchError | RecordError | AgentError | UserCodeError):
        print_notice(f"error: {error}")
        return FAULT
    if isinstance(error, Interrupted):
        print_notice(str(error))
        return INTERRUPTED
    if isinstance(error, OSError) and error.errno != errno.EPIPE:
        where = f"{error.filename}: " if error.filename else ""
        print_notice(f"error: {where}{error.strerror or error}")
        return FAULT
    return None


class Wishes:
    """Counts how many times the user has pressed Ctrl-C."""

    def __init__(self) -> None:
        self.count = 0

    def heard(self, _signal: int, _frame: FrameType | None) -> None:
        """Record one Ctrl-C."""
        self.count += 1


@contextmanager
def wishes() -> Iterator[Wishes]:
    """Turn Ctrl-C into a stop request that is polled, instead of an exception that can be raised anywhere."""
    asked = Wishes()
    if threading.current_thread() is not threading.main_thread():
        yield asked  # only the main thread hears signals
        return
    before = signal.signal(signal.SIGINT, asked.heard)
    try:
        yield asked
    finally:
        signal.signal(signal.SIGINT, before)
