"""Warnings about a user's file, from code that has no output of its own."""

import warnings
from collections.abc import Callable, Generator, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any

_records: ContextVar[tuple[list[str], ...]] = ContextVar("records", default=())


class InputWarning(UserWarning):
    """A part of a user's file was ignored or may be misread. The message gives the place, the cause and the remedy."""


def warn_about_input(message: str) -> None:
    """Issue an `InputWarning`."""
    for record in _records.get():
        record.append(message)
    warnings.warn(message, InputWarning, stacklevel=2)


@contextmanager
def recording_warnings() -> Generator[list[str]]:
    """Collect this thread's warnings, so that a cached result can repeat them. They are issued as usual."""
    record: list[str] = []
    token = _records.set((*_records.get(), record))
    try:
        yield record
    finally:
        _records.reset(token)


@contextmanager
def showing_input_warnings(show: Callable[[str], None]) -> Iterator[None]:
    """Pass the text of each distinct `InputWarning` to `show`. Other warnings are displayed as usual."""
    usual, shown = warnings.showwarning, set[str]()

    def display(message: Warning | str, category: type[Warning], *place: Any, **options: Any) -> None:
        if not issubclass(category, InputWarning):
            usual(message, category, *place, **options)
        elif str(message) not in shown:
            shown.add(str(message))
            show(str(message))

    with warnings.catch_warnings():
        warnings.simplefilter("always", InputWarning)
        warnings.showwarning = display
        yield
