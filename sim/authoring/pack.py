"""Pack a scenario into a single file for sharing."""

import io
import zipfile
from pathlib import Path, PurePosixPath
from typing import NamedTuple

from sim.scenario.errors import Diagnostic, ScenarioError
from sim.scenario.load import ExaminedScenario, examine
from sim.scenario.merging.extends import folders_of
from sim.scenario.reader.cache import read
from sim.scenario.reader.catalogues import catalogue_file
from sim.scenario.reader.discovery import MAIN_FILE, find, find_beside, find_parent, find_shipped, scenario_folder
from sim.scenario.reader.document import Document
from sim.scenario.reader.zip_archive import DEEPEST, ENDING, LARGEST, MOST
from sim.utils.archives import add, is_litter
from sim.utils.input_files import note_input
from sim.utils.language.font_files import FOLDER, read_fonts
from sim.utils.own_files import write_output


class PackedWorld(NamedTuple):
    """The archive that was written, the scenario's title and the files that it contains."""

    file: Path
    title: str
    files: tuple[str, ...]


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
        more = [main.parent / "README.md", *sorted((main.parent / "record").glob("*.yaml"))]
        files |= {path.relative_to(main.parent).as_posix(): path for path in more if path.is_file() and not is_litter(path.name)}
    return files | _installed_parents(main)


def pack_world(world: str, out: Path | None) -> PackedWorld:
    """Write a scenario to an archive, named after its id if `out` is None. Raises ScenarioError if it has errors."""
    examined = examine(world)
    if examined.loaded is None:
        raise ScenarioError(examined.faults)
    files = _files_to_pack(examined, find(world).resolve())
    is_deep = any(name.count("/") >= DEEPEST for name in files)
    if is_deep or len(files) > MOST or sum(path.stat().st_size for path in files.values()) > LARGEST:
        message = f"{world} exceeds an archive's limits: {LARGEST // 10**6} MB, {MOST} files and {DEEPEST - 1} nested folders"
        raise ScenarioError(
            [Diagnostic("error", "too-large", None, message, "use smaller fonts and pictures, or share the folder")]
        )
    scenario = examined.loaded.scenario
    target = out or Path(f"{scenario.id}{ENDING}")
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, path in sorted(files.items()):
            note_input(path)
            add(archive, name, path.read_bytes())
    write_output(target, content.getvalue(), "packed scenario")
    return PackedWorld(target, scenario.title.get("en", scenario.id), tuple(sorted(files)))
