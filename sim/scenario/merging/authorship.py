"""Tell which file of a chain wrote a value of the merged scenario."""

from collections.abc import Iterable

from sim.scenario.reader.document import KeyPath
from sim.scenario.reader.merged_source import MergedSource

OPTION = "--set"
"""Stands for the file of an override."""


def file_of(written: MergedSource, path: KeyPath) -> str:
    """Return the name of the file that wrote the value at a path."""
    document, inside = written.inside(path)
    return document.place(inside).file


def files_in(layers: Iterable[MergedSource]) -> set[str]:
    """Return the names of some main files and of the files that they include."""
    return {name for layer in layers for document, _ in layer.origins.values() for name in document.file_names()}
