"""Pack a scenario into a single file for sharing."""

import io
import re
import zipfile
from collections.abc import Iterable
from pathlib import Path, PurePosixPath
from typing import NamedTuple

from sim.scenario.errors import Diagnostic, ScenarioError
from sim.scenario.load import ExaminedScenario, examine
from sim.scenario.merging.extends import folders_of
from sim.scenario.reader.cache import read
from sim.scenario.reader.catalogues import catalogue_file
from sim.scenario.reader.discovery import ENDINGS, MAIN_FILE, find, find_beside, find_parent, find_shipped, scenario_folder
from sim.scenario.reader.document import Document
from sim.scenario.reader.zip_archive import DEEPEST, ENDING, LARGEST, MOST
from sim.scenario.record.late_start import RECORD
from sim.utils.archives import add, left_out
from sim.utils.input_files import note_input
from sim.utils.language.font_files import FOLDER, read_fonts
from sim.utils.own_files import write_output


class PackedWorld(NamedTuple):
    """The archive that was written, the scenario's title, the files that it contains and the others in the scenario's folder."""

    file: Path
    title: str
    files: tuple[str, ...]
    left: tuple[str, ...] = ()


def texts_of(examined: ExaminedScenario, main: Path) -> dict[Path, Path]:
    """Return a scenario's source files by path relative to its folder. Shipped parents are omitted, as every user has them."""
    documents: dict[int, Document] = {
        id(document): document for layer in examined.layers for document, _ in layer.written.origins.values()
    }
    written = {Path(name).resolve() for document in documents.values() for name in document.files()}
    written |= {catalogue.file.resolve() for layer in examined.layers for catalogue in layer.catalogues}
    for folder in map(Path.resolve, folders_of(examined.layers)):
        licences = (file for file in (folder / FOLDER).rglob("[!.]*") if file.suffix.lower() in (".txt", ".md"))
        written |= {file.resolve() for file in (*read_fonts(folder)[0], *licences)}
    home, own = scenario_folder().resolve(), main.parent
    is_shipped = main.is_relative_to(home)
    return {
        path.relative_to(own): path
        for path in sorted({main, *written})
        if path.is_relative_to(own) and (is_shipped or not path.is_relative_to(home))
    }


def _installed_parents(main: Path) -> dict[str, Path]:
    """Return the files of a scenario's installed parents, placed where `extends` finds them without an installation."""
    files, mains = {}, [main]
    for file in mains:
        names = read(file).data.get("extends") or []
        for name in [names] if isinstance(names, str) else names:
            if beside := find_beside(name, file):
                mains.append(beside.resolve())
            elif not find_shipped(name) and (parent := find_parent(name, file)):
                folder = file.parent.relative_to(main.parent) / name
                inside = _files_to_pack(examine(parent), parent.resolve())
                files |= {(folder / place).as_posix(): path for place, path in inside.items()}
    return files


def _files_to_pack(examined: ExaminedScenario, main: Path) -> dict[str, Path]:
    """Return a scenario's files by their names in an archive. Raises ScenarioError if two need the same name."""
    files = {PurePosixPath(place).as_posix(): path for place, path in texts_of(examined, main).items()}
    if main.name != MAIN_FILE:
        if MAIN_FILE in files:
            message = (
                f"{main.name} uses a {MAIN_FILE} in the same folder, but a packed scenario reserves that name for its main file"
            )
            raise ScenarioError([Diagnostic("error", "bad-include", None, message, f"rename that {MAIN_FILE}")])
        files[MAIN_FILE] = files.pop(main.name)
        for catalogue in examined.layers[-1].catalogues:
            if catalogue.file.name in files:
                files[catalogue_file(Path(MAIN_FILE), catalogue.language).as_posix()] = files.pop(catalogue.file.name)
    else:
        more = [main.parent / "README.md", main.parent / RECORD]
        files |= {path.relative_to(main.parent).as_posix(): path for path in more if path.is_file()}
    return files | _installed_parents(main)


def pack_world(world: str, out: Path | None) -> PackedWorld:
    """Write a scenario to an archive, named after its id if `out` is None. Raises ScenarioError if it has errors."""
    examined = examine(world)
    if examined.loaded is None:
        raise ScenarioError(examined.faults)
    main = find(world).resolve()
    files = _files_to_pack(examined, main)
    _refuse_whole_paths(files.values(), main.parent)
    is_deep = any(name.count("/") >= DEEPEST for name in files)
    if is_deep or len(files) > MOST or sum(path.stat().st_size for path in files.values()) > LARGEST:
        message = f"{world} exceeds an archive's limits: {LARGEST // 10**6} MB, {MOST} files and {DEEPEST - 1} nested folders"
        raise ScenarioError(
            [Diagnostic("error", "too-large", None, message, "use smaller fonts and pictures, or share the folder")]
        )
    scenario = examined.loaded.scenario
    target = out or Path(f"{scenario.id}{ENDING}")
    # A what-if without an id or a title is named after its file or folder, so it needs a folder of that name.
    is_named = {"id", "title"} <= read(main).data.keys()
    top = "" if is_named else f"{main.parent.name if main.name == MAIN_FILE else main.stem}/"
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, path in sorted(files.items()):
            note_input(path)
            add(archive, top + name, path.read_bytes())
    write_output(target, content.getvalue(), "packed scenario")
    left = left_out(main.parent, [target, *files.values()]) if main.name == MAIN_FILE else []
    return PackedWorld(target, scenario.title.get("en", scenario.id), tuple(sorted(files)), tuple(left))


def _refuse_whole_paths(files: Iterable[Path], folder: Path) -> None:
    """Raise ScenarioError if a scenario names one of its files by a whole path, which no recipient could open."""
    whole = re.compile(r"(?<![\w./-])" + r"[/\\]+".join(map(re.escape, [*folder.as_posix().split("/"), ""])))
    for file in (file for file in files if file.suffix in ENDINGS):
        for number, line in enumerate(file.read_text(encoding="utf-8", errors="replace").splitlines(), 1):
            if whole.search(line.partition("#")[0]):
                message = f"{file.name}, line {number}, has a whole path, which shows your folders and opens on no other machine"
                raise ScenarioError([Diagnostic("error", "bad-include", None, message, f"write the path without {folder}")])
