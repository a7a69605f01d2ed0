"""Write reproducible ZIP archives, and read untrusted ones in bounded memory."""

import copy
import shutil
import unicodedata
import zipfile
import zlib
from collections.abc import Collection, Iterable, Iterator
from contextlib import suppress
from pathlib import Path

STAMP = (1980, 1, 1, 0, 0, 0)
"""The date of every file in an archive."""
CHUNK = 2**20
UNREADABLE = (zipfile.BadZipFile, zlib.error, EOFError, NotImplementedError, RuntimeError, ValueError)
"""What `zipfile` raises for a damaged, encrypted or unsupported archive."""
LITTER = ("__macosx", ".ds_store", "thumbs.db", "desktop.ini", ".directory")
"""Files and folders that file managers add, in lower case. macOS also adds `._NAME` beside a file."""
UTF8_NAME = 0x800
"""The flag of an entry whose name is declared as UTF-8."""


class UnsupportedArchive(zipfile.BadZipFile):
    """The archive may be intact, but is not read. The message is a predicate with a remedy, to follow the archive's name."""


def add(archive: zipfile.ZipFile, name: str, content: bytes) -> None:
    """Add a file, always with the same date and rights."""
    archive.writestr(_entry(name, zipfile.ZIP_DEFLATED), content)


def add_file(archive: zipfile.ZipFile, name: str, path: Path, *, compress: bool = True) -> None:
    """Add a file from disk like `add`, without loading it into memory."""
    entry = _entry(name, zipfile.ZIP_DEFLATED if compress else zipfile.ZIP_STORED)
    entry.file_size = path.stat().st_size  # lets zipfile choose ZIP64 where needed
    with path.open("rb") as source, archive.open(entry, "w") as target:
        shutil.copyfileobj(source, target, CHUNK)


def is_litter(name: str) -> bool:
    """Return whether a path with forward slashes belongs to a file manager, not to the user."""
    return any(part.lower() in LITTER or part.startswith("._") for part in name.split("/"))


def left_out(folder: Path, packed: Iterable[Path]) -> list[str]:
    """Return the visible files below a folder that were not packed. A subfolder from which nothing was packed is named alone."""
    files = {path.resolve() for path in packed}
    used = {parent for path in files for parent in path.parents}

    def walk(below: Path) -> Iterator[str]:
        for path in sorted((folder / below).iterdir()):
            if path.resolve() in used and not path.is_symlink():
                yield from walk(below / path.name)
            elif path.resolve() not in files and not path.name.startswith(".") and not is_litter(path.name):
                yield (below / path.name).as_posix() + "/" * path.is_dir()

    return [*walk(Path())]


def packing_list(packed: Collection[str], left: Collection[str]) -> list[str]:
    """Return the lines that tell the user what an archive holds, and what it does not."""
    return [f"{label}: {', '.join(names)}" for label, names in (("packed", packed), ("left out", left)) if names]


def content_entries(archive: zipfile.ZipFile, markers: Collection[str]) -> list[zipfile.ZipInfo]:
    """Return an archive's files under the names that they had before someone unpacked it and zipped it again.

    Litter is left out, Windows separators are converted, and folders around the whole content are removed. The names are still
    untrusted.

    Args:
        archive: The open archive.
        markers: File names, one of which is at the top of the original archive.
    """
    entries = [copy.copy(entry) for entry in archive.infolist()]
    for entry in entries:
        entry.filename = _portable_name(entry)
    entries = [entry for entry in entries if not entry.filename.endswith("/") and not is_litter(entry.filename)]
    tops = [entry.filename.rpartition("/") for entry in entries]
    wrapper = min((folder + slash for folder, slash, name in tops if name in markers), key=len, default="")
    is_relative = not wrapper.startswith("/") and ":" not in wrapper and ".." not in wrapper.split("/")
    if is_relative and all(entry.filename.startswith(wrapper) for entry in entries):
        for entry in entries:
            entry.filename = entry.filename.removeprefix(wrapper)
    return entries


def _portable_name(entry: zipfile.ZipInfo) -> str:
    """Return an entry's name with forward slashes. macOS and Info-ZIP write UTF-8 names without declaring them."""
    name = entry.filename
    if not entry.flag_bits & UTF8_NAME:
        with suppress(UnicodeError):
            name = unicodedata.normalize("NFC", name.encode("cp437").decode())
    return name.replace("\\", "/")


def member_chunks(archive: zipfile.ZipFile, entry: zipfile.ZipInfo) -> Iterator[bytes]:
    """Yield a member in chunks, at most `entry.file_size` bytes in total.

    `ZipFile.read` inflates up to a gigabyte before it applies the declared size, and bzip2 and LZMA have no bound at all.

    Raises:
        One of `UNREADABLE`: The member is damaged, encrypted, or neither stored nor deflated.
    """
    if entry.compress_type not in (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED):
        raise UnsupportedArchive("uses an unsupported compression method: unzip it, and zip it again with the method Deflate")
    if entry.flag_bits & 1:
        raise UnsupportedArchive("is protected by a password: unzip it, and zip it again without one")
    with archive.open(entry) as member:
        while chunk := member.read(CHUNK):
            yield chunk


def _entry(name: str, compression: int) -> zipfile.ZipInfo:
    entry = zipfile.ZipInfo(name, STAMP)
    entry.compress_type = compression
    entry.external_attr = 0o644 << 16
    return entry
