"""Pack a scenario into a single file for sharing."""

import io
import zipfile
from pathlib import Path, PurePosixPath
from typing import NamedTuple

from sim.scenario.errors import Diagnostic, ScenarioError
from sim.scenario.load import ExaminedScenario, examine
from sim.scenario.reader.catalogues import catalogue_file
from sim.scenario.reader.discovery import MAIN_FILE, find, scenario_folder
from sim.scenario.reader.document import Document
from sim.scenario.reader.zip_archive import ENDING
from sim.utils.archives import add, is_litter
from sim.utils.atomic_files import rewrite_file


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
    home, own = scenario_folder().resolve(), main.parent
    is_shipped = main.is_relative_to(home)
    return {
        path.relative_to(own): path
        for path in sorted({main, *written})
        if path.is_relative_to(own) and (is_shipped or not path.is_relative_to(home))
    }


def pack_world(world: str, out: Path | None) -> PackedWorld:
    """Write a scenario to an archive, named after its id if `out` is None. Raises ScenarioError if it has errors."""
    main = find(world).resolve()
    examined = examine(world)
    if examined.loaded is None:
        raise ScenarioError(examined.faults)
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
    scenario = examined.loaded.scenario
    target = out or Path(f"{scenario.id}{ENDING}")
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, path in sorted(files.items()):
            add(archive, name, path.read_bytes())
    rewrite_file(target, content.getvalue())
    return PackedWorld(target, scenario.title.get("en", scenario.id), tuple(sorted(files)))
