"""What an experiment shows while it runs. `sim.lab` uses this class as it is; the command line overrides it."""

import warnings
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

from sim.experiments.batch.earlier_results import moved_notice
from sim.experiments.batch.folder import Folder
from sim.experiments.batch.runner import ProgressListener
from sim.rules.engine.compiling import compile_rules


class Unwatched:
    """A batch progress listener that shows nothing."""

    def phase(self, name: str) -> None:
        """Ignore the start of a phase."""

    def compiled(self, done: int, of: int) -> None:
        """Ignore compilation progress."""

    def progress(self, done: int, wanted: int) -> None:
        """Ignore simulation progress."""

    def wants_stop(self) -> int:
        """Return 0, never requesting a stop. Ctrl-C still ends the call, and finished runs stay in the folder."""
        return 0


class Display:
    """Shows no progress, and passes warnings to Python's `warnings`."""

    def note(self, text: str) -> None:
        """Report something that needs no action."""

    def warn(self, text: str) -> None:
        """Report something that the user must not miss."""
        warnings.warn(text, stacklevel=2)

    def count(self, done: int, total: int, what: str) -> None:
        """Report the progress of work other than a batch."""

    def found(self, folder: Folder, wanted: int) -> None:
        """Report what an earlier batch left in the folder."""
        if folder.earlier is not None:
            self.warn(moved_notice(folder.path, folder.earlier))

    def partition_saved(self, path: Path, content: str, out: Path) -> None:
        """Report a finished partition of the experiment in `out`."""

    def compile(self) -> None:
        """Compile the model if it was edited."""
        compile_rules(lambda _done, _total: None)

    @contextmanager
    def batch_listener(self) -> Iterator[ProgressListener]:
        """Provide the listener for one batch."""
        yield Unwatched()

    @contextmanager
    def stop_requests(self) -> Iterator[Callable[[], bool]]:
        """Provide a function that returns whether the user has asked to stop."""
        yield lambda: False
