"""Embed the files that a scenario names (borders, scenes and flags) in its data, so that they travel wherever the data does."""

import re
from collections.abc import Iterator
from pathlib import Path, PureWindowsPath
from typing import Any, NamedTuple

from sim.scenario.errors import Diagnostic, ScenarioError, SourceLocation, did_you_mean, quote
from sim.scenario.reader import pictures
from sim.scenario.reader.document import Document, KeyPath, mapping_entries
from sim.scenario.reader.geojson import PropertyFilter, in_parts, read_borders
from sim.scenario.reader.svg import rasterised
from sim.scenario.reader.text_files import MAX_BYTES
from sim.scenario.reader.zip_archive import DEEPEST, NOT_IN_NAMES

BORDERS = ("map", "borders")
PUBLISHED_MAP = (*BORDERS, "")
"""The key among the origins of a published map, which waits there until the inherited states are known."""
BORDER_ENDINGS = (".geojson", ".json")
_FILE_NAME = re.compile(r"[^<>\n]*\.[A-Za-z]{2,7}")
Origins = dict[KeyPath, tuple[Document, KeyPath]]


class Problem(NamedTuple):
    """Why a named file cannot be used. It is reported where the scenario names the file."""

    path: KeyPath
    key: str
    message: str
    remedy: str | None


class UnusableFile(Exception):
    """A named file cannot be used. The arguments are the diagnostic code, the cause and the remedy."""


def embed_pictures(data: dict[str, Any], origins: Origins, folder: Path | None) -> Iterator[Problem | Diagnostic]:
    """Replace the names of pictures in a scenario's data by the files' content, and yield the errors.

    A key whose file cannot be used is dropped, so that the rest of the scenario can still be checked.

    Args:
        data: The merged data of one scenario and its includes.
        origins: The document of each value. The embedded files are added.
        folder: The scenario's folder, or None if it was given as text and so may read no files.
    """
    for path, holder in list(_named_pictures(data)):
        name = holder[path[-1]]
        try:
            file = _located(name, folder, (*pictures.ENDINGS, *([".svg"] if path[-2] == "flag" else [])))
            use = pictures.SCENE if path[0] == "bookmarks" else pictures.FLAG
            holder[path[-1]], document = _picture(file, _content(file), use)
            origins[(*path, name)] = (document, path)  # below the key, so that errors still point to the scenario's line
        except (UnusableFile, ScenarioError) as error:
            yield from _leave_out(path, holder, error)


def embed_borders(
    data: dict[str, Any], origins: Origins, folder: Path | None, own_columns: PropertyFilter
) -> Iterator[Problem | Diagnostic]:
    """Like `embed_pictures`, for the file of borders. `own_columns` removes the columns of other programs from it."""
    for path, holder in _named_borders(data):
        try:
            features, published, faults = read_borders(_located(holder[path[-1]], folder, BORDER_ENDINGS), own_columns)
        except (UnusableFile, ScenarioError) as error:
            yield from _leave_out(path, holder, error)
            return
        holder[path[-1]] = {piece: dict(document.data) for piece, document in features.items()}
        origins |= {(*path, piece): (document, (*path, piece)) for piece, document in features.items()}
        origins |= {PUBLISHED_MAP: (published, PUBLISHED_MAP)} if published else {}
        yield from faults


def may_attach(marshalled: bytes) -> bool:
    """Return False if marshalled scenario data has none of the keys that name a file. That is much faster than searching it."""
    return b"picture" in marshalled or b"scene" in marshalled or b"borders" in marshalled


def attached_files(data: dict[str, Any], folder: Path) -> list[Path]:
    """Return the files within a scenario's folder that its data names, whether or not they exist."""
    names = (PureWindowsPath(holder[path[-1]]) for path, holder in (*_named_borders(data), *_named_pictures(data)))
    return [folder.joinpath(*name.parts) for name in names if str(name).isprintable() and not (name.anchor or ".." in name.parts)]


def _leave_out(path: KeyPath, holder: dict[Any, Any], error: UnusableFile | ScenarioError) -> Iterator[Problem | Diagnostic]:
    """Yield the errors of an unusable file, and drop its key. A flag needs content, so it becomes blank."""
    if isinstance(error, UnusableFile):
        yield Problem(path, *error.args)
    else:
        yield from (fault if fault.place else Problem(path, fault.key, fault.message, fault.suggestion) for fault in error.faults)
    if path[-2] == "flag":
        holder["picture"] = "<svg/>"
    else:
        del holder[path[-1]]


def _named_borders(data: dict[str, Any]) -> Iterator[tuple[KeyPath, dict[Any, Any]]]:
    """Yield the path of the name of the file of borders, if there is one, with the mapping that holds it."""
    if isinstance(data.get("map"), dict) and isinstance(data["map"].get("borders"), str):
        yield BORDERS, data["map"]


def _named_pictures(data: dict[str, Any]) -> Iterator[tuple[KeyPath, dict[Any, Any]]]:
    """Yield the path of each picture's file name, with the mapping that holds it."""
    for name, bookmark in mapping_entries(data.get("bookmarks")):
        for key in ("picture", "scene"):  # the latter in formats 2 and 3
            if _is_file_name(bookmark.get(key)):
                yield ("bookmarks", name, key), bookmark
    for section in ("states", "events", "templates", "cards"):
        yield from _flags(data.get(section), (section,))


def _flags(node: Any, path: KeyPath) -> Iterator[tuple[KeyPath, dict[Any, Any]]]:
    """Yield the flags below a node that name a file. A state has one, and so may a `rename` effect."""
    for key, child in node.items() if isinstance(node, dict) else enumerate(node) if isinstance(node, list) else ():
        if isinstance(child, dict | list):
            if key == "flag" and isinstance(child, dict) and _is_file_name(child.get("picture")):
                yield (*path, key, "picture"), child
            else:
                yield from _flags(child, (*path, key))


def _is_file_name(value: object) -> bool:
    return isinstance(value, str) and _FILE_NAME.fullmatch(value) is not None


def _located(name: str, folder: Path | None, endings: tuple[str, ...]) -> Path:
    """Return the file of a name, which must be inside the scenario's folder. Raises UnusableFile."""
    if folder is None:
        raise UnusableFile(
            "bad-attachment", f"a scenario without a folder cannot use the file {quote(name)}", "save it in a folder"
        )
    written = PureWindowsPath(name)  # accepts both kinds of slash
    outside = UnusableFile("bad-attachment", f"{quote(name)} is outside the scenario's folder", "copy the file into the folder")
    if written.anchor or ".." in written.parts:
        raise outside
    if written.suffix.lower() not in endings:
        raise UnusableFile("bad-attachment", f"{quote(name)} is not of a supported type", f"use {', '.join(endings)}")
    is_odd = any(not part.isprintable() or part.startswith((".", " ")) or NOT_IN_NAMES & {*part} for part in written.parts)
    if is_odd or len(written.parts) > DEEPEST:
        raise UnusableFile("bad-attachment", f"{quote(name)} cannot be a file name on every system", "give the file a plain name")
    file = folder.joinpath(*written.parts)
    try:
        if not file.resolve().is_relative_to(folder.resolve()):
            raise outside
        if not file.is_file():
            others = [entry.name for entry in file.parent.iterdir()] if file.parent.is_dir() else []
            hint = did_you_mean(file.name, others) or "copy it into the scenario's folder"
            raise UnusableFile("missing-file", f"there is no file {quote(name)} in the scenario's folder", hint)
        if file.resolve() != folder.resolve().joinpath(*written.parts):  # a pack would hold it under the other name
            raise UnusableFile("bad-attachment", f"{quote(name)} is a link", "name the file itself")
    except (OSError, RuntimeError) as error:
        raise UnusableFile("unreadable-file", f"cannot read {quote(name)}: {error}", "check its name and permissions") from None
    return file


def _content(file: Path) -> bytes:
    """Read a picture file. Raises UnusableFile."""
    try:
        with file.open("rb") as opened:
            content = opened.read(MAX_BYTES + 1)
    except OSError as error:
        raise UnusableFile("unreadable-file", f"cannot read {file.name}: {error.strerror}", "check its permissions") from None
    if len(content) > MAX_BYTES:
        remedy = "scale it down and save it as JPEG; 1280 pixels across are enough"
        raise UnusableFile("bad-picture", f"{file.name} has more than {MAX_BYTES // 10**6} MB", remedy)
    return content


def _picture(file: Path, content: bytes, use: pictures.Use) -> tuple[list[str], Document]:
    """Return a picture as scenario data, and the document that stands for its file. Raises UnusableFile."""
    try:
        uri = pictures.embedded(rasterised(content) if file.suffix.lower() == ".svg" else content, use)
    except pictures.InvalidPicture as error:
        raise UnusableFile("bad-picture", f"{file.name}: {error.args[0]}", error.args[1]) from None
    return in_parts(uri), Document(None, {(): SourceLocation(str(file), 1, 1)}, ("",), {})
