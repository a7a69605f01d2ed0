"""Packed scenarios: ZIP archives of a scenario's files, as written by `article4 pack`.

Archives are untrusted. Only scenario files are extracted, into their own folder in the user's cache, and within size
limits. Their content is then read as strictly as any other scenario.
"""

import hashlib
import stat
import zipfile
from contextlib import suppress
from pathlib import Path, PurePosixPath
from shutil import rmtree

from sim.scenario.archive_paths import register_archive
from sim.scenario.errors import Diagnostic, ScenarioError, quote
from sim.scenario.reader.main_files import MAIN_FILE, main_files
from sim.utils.archives import UNREADABLE, UnsupportedArchive, content_entries, member_chunks
from sim.utils.atomic_files import write_atomically
from sim.utils.cache_dirs import ENTRY_NAME, usable_folder
from sim.utils.command_lines import quote_word
from sim.utils.input_files import note_input
from sim.utils.language.font_files import ENDINGS as FONTS

ENDING = ".article4world"
OTHER_ARCHIVES = (".rar", ".7z", ".tar", ".gz", ".tgz", ".bz2", ".xz")
"""Archives that the user has to unpack."""
SCHEMA_FILE = "scenario.schema.json"
"""The JSON Schema for editors, in the shipped scenario folder and next to each new scenario. It is skipped in an archive."""
TEXTS = (".yaml", ".yml", ".md", ".po", ".geojson", ".json", ".svg", ".png", ".jpg", ".jpeg", ".webp", ".txt", *FONTS)
"""Allowed file extensions."""
LARGEST, MOST = 20_000_000, 300
"""Maximum unpacked size in bytes and maximum number of files: five times the largest shipped scenario."""
DEEPEST = 6
"""Maximum path depth, including the file name."""
NOT_IN_NAMES = {*'\\:*?"<>|'}
"""Characters that are special in file names on some system."""
KEPT = 40
"""Number of unpacked scenarios in the cache; the least recently used are evicted first."""


def is_packed(path: Path) -> bool:
    """Return whether a file is an archive, regardless of its name: mail programs rename unknown file types."""
    if path.suffix.lower() in (ENDING, ".zip"):
        return True
    try:
        with path.open("rb") as file:
            return file.read(4) == b"PK\x03\x04"
    except OSError:
        return False


def unpacked(path: Path, *, register: bool = True) -> Path:
    """Unpack a scenario into the cache and return its main file. Raises ScenarioError for an invalid archive.

    With `register`, messages name its files by this archive. Copies of an archive with one name share one folder.
    """
    if path.stat().st_size > LARGEST:
        raise _refused(path, f"has more than {LARGEST // 10**6} MB", "if you trust it, unzip it and use the folder")
    try:
        with zipfile.ZipFile(path) as archive:
            entries = [entry for entry in content_entries(archive, (MAIN_FILE, "README.md")) if entry.filename != SCHEMA_FILE]
            if any(entry.filename.startswith("results/") for entry in entries):
                raise _refused(path, "contains results, not a scenario", f"article4 unpack {quote_word(path)}")
            if path.suffix.lower() != ENDING:
                entries = [entry for entry in entries if not _is_extra(entry)]
            _check(path, entries)
            top = _scenario_name(path, entries)
            texts = {f"{top}/{entry.filename}": b"".join(member_chunks(archive, entry)) for entry in entries}
    except UnsupportedArchive as error:
        why, _, remedy = str(error).partition(": ")
        raise _refused(path, why, remedy) from None
    except UNREADABLE:
        raise _refused(path, "is damaged or is not a packed scenario", "ask for a new copy") from None
    home = usable_folder("worlds")
    folder = home / _folder_name(texts)
    (folder / top).mkdir(parents=True, exist_ok=True)
    for name, text in texts.items():
        target = folder.joinpath(*PurePosixPath(name).parts)
        if not target.is_file() or target.read_bytes() != text:
            target.parent.mkdir(parents=True, exist_ok=True)
            write_atomically(target, text)
    folder.touch()
    _tidy(home)
    mains = main_files(folder / top)
    if not mains:
        raise _refused(path, f"contains no {MAIN_FILE}", "article4 pack SCENARIO creates such a file")
    if len(mains) > 1:
        raise _refused(path, f"contains {len(mains)} scenarios", "unzip it, and use them one by one")
    if register:
        register_archive(folder / top, path)
        note_input(path)
    return mains[0]


def _scenario_name(path: Path, entries: list[zipfile.ZipInfo]) -> str:
    """Return the name of the folder around an archive's files, or else of the archive. A what-if may take its name from it."""
    wrappers = (PurePosixPath(one.orig_filename.replace("\\", "/")).parts[: -one.filename.count("/") - 1] for one in entries)
    name = (next(wrappers, ()) or [path.stem])[-1]
    return "".join(letter for letter in name if letter.isprintable() and letter not in NOT_IN_NAMES)[:60].strip(". ") or "what-if"


def _check(path: Path, entries: list[zipfile.ZipInfo]) -> None:
    """Raise ScenarioError if an archive contains anything but the text files of one scenario."""
    names = [entry.filename for entry in entries]
    if len(entries) > MOST or sum(entry.file_size for entry in entries) > LARGEST:
        raise _refused(
            path, f"would unpack to more than {LARGEST // 10**6} MB or {MOST} files", "no scenario is this large: do not open it"
        )
    for entry in entries:
        if not _is_text_of_a_world(entry):
            raise _refused(
                path,
                f"contains {quote(entry.filename)}, which is not a scenario file",
                "a packed scenario contains only .yaml, .po and .md files, borders, pictures and fonts",
            )
    if len({name.casefold() for name in names}) < len(names):
        raise _refused(path, "contains two files with the same name", "pack the scenario again")


def _is_extra(entry: zipfile.ZipInfo) -> bool:
    """Return whether an entry is one of a repository's other files, such as LICENSE or .gitignore. They are not extracted."""
    name = PurePosixPath(entry.filename)
    is_unused = name.suffix.lower() not in TEXTS or any(part.startswith(".") for part in name.parts)
    return is_unused and not name.is_absolute() and ".." not in name.parts


def _is_text_of_a_world(entry: zipfile.ZipInfo) -> bool:
    """Return whether an entry is a regular file with a plain name inside the archive's own folder."""
    name, mode = PurePosixPath(entry.filename), entry.external_attr >> 16
    is_plain = not stat.S_IFMT(mode) or stat.S_ISREG(mode)
    is_named_plainly = all(part.isprintable() and not part.startswith((".", " ")) for part in name.parts)
    is_ours = name.suffix.lower() in TEXTS and len(name.parts) <= DEEPEST and not name.is_absolute()
    return is_plain and is_named_plainly and is_ours and not NOT_IN_NAMES & {*entry.filename}


def _refused(path: Path, why: str, remedy: str) -> ScenarioError:
    """Return the error for a rejected archive."""
    return ScenarioError([Diagnostic("error", "not-a-world", None, f"{path} {why}", remedy)])


def _folder_name(texts: dict[str, bytes]) -> str:
    """Return the name of the cache folder for these files: a digest of their names and contents."""
    return hashlib.sha256(b"".join(name.encode() + b"\0" + text + b"\0" for name, text in sorted(texts.items()))).hexdigest()[:32]


def _tidy(home: Path) -> None:
    """Evict the least recently used scenarios. A folder that holds anything but what was unpacked there is the user's."""
    with suppress(OSError):
        folders = [folder for folder in home.iterdir() if ENTRY_NAME.fullmatch(folder.name)]
        for folder in sorted(folders, key=lambda one: one.stat().st_mtime)[:-KEPT]:
            texts = {path.relative_to(folder).as_posix(): path.read_bytes() for path in folder.rglob("*") if path.is_file()}
            if _folder_name(texts) == folder.name:
                rmtree(folder, ignore_errors=True)
