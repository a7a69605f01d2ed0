"""The container of a saved game: written atomically, checksummed, and bounded in size before anything is decompressed.

Layout: a line that names the format; the length of the header in 8 bytes; the header as JSON; the content, compressed with zlib;
a SHA-256 of all of that. `docs/reference/formats.md#saved-games` describes header and content. Nothing in a save is ever
executed.
"""

import hashlib
import json
import re
import zlib
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

from sim.utils.atomic_files import write_atomically
from sim.utils.input_files import note_input

FORMAT = 6
MAGIC = b"article4 saved game, format "
LARGEST = 128 * 2**20
"""The most bytes in a file, and in its content once decompressed. The whole real timeline takes 11 MB decompressed."""
LARGEST_HEADER = 48 * 2**20
MOST_BRANCHES = 2000
MOST_ORDERS = 5_000_000
"""The most orders in all branches together, counting those that a branch shares with its parent."""
CHECK = 32
"""Bytes of the checksum at the end."""
CHUNK = 2**20
PEEK = 4096
"""The first bytes of a file, which hold the save's number unless its title is very long."""
_encode = json.JSONEncoder(ensure_ascii=False, allow_nan=False, separators=(",", ":")).encode


class SaveError(ValueError):
    """A saved game cannot be read or written. The message gives the cause and the remedy."""


class SaveFile(NamedTuple):
    """A file whose checksum is right, with its content still compressed."""

    name: str
    format: int
    header: dict[str, Any]
    compressed: bytes

    def chunks(self) -> Iterator[bytes]:
        """Yield the content in small pieces. Raises SaveError if it is damaged or exceeds `LARGEST`."""
        reader, size = zlib.decompressobj(), 0
        for begin in range(0, len(self.compressed), CHUNK):
            rest = self.compressed[begin : begin + CHUNK]
            while not reader.eof:
                try:
                    chunk = reader.decompress(rest, CHUNK)
                except zlib.error as error:
                    raise _damaged(self.name, str(error)) from None
                size, rest = size + len(chunk), reader.unconsumed_tail
                if size > LARGEST:
                    raise _damaged(self.name, f"it would decompress to more than {LARGEST >> 20} MB, the limit for a save")
                yield chunk
                if not rest and len(chunk) < CHUNK:
                    break
        if not reader.eof:
            raise _damaged(self.name, "its content is incomplete")

    def check_size(self) -> None:
        """Raise SaveError if the content is damaged or too large, without holding it in memory."""
        for _ in self.chunks():
            pass

    def content(self) -> bytes:
        """Return the decompressed content. Raises SaveError as `check_size` does."""
        self.check_size()
        return b"".join(self.chunks())


def _damaged(name: str, cause: str) -> SaveError:
    return SaveError(f"{name} is damaged: {cause}; load an earlier save")


def encode_json(value: Any, depth: int = 4) -> str:
    """Return compact JSON, encoding the parts below `depth` levels one by one.

    A single call of the C encoder would hold the interpreter lock for several frames of the window.
    """
    if depth and isinstance(value, list):
        return f"[{','.join([encode_json(part, depth - 1) for part in value])}]"
    if depth and isinstance(value, dict):
        return f"{{{','.join([f'{_encode(str(key))}:{encode_json(part, depth - 1)}' for key, part in value.items()])}}}"
    return _encode(value)


def pack(header: dict[str, Any], content: bytes) -> bytes:
    """Return the bytes of a save in the current format."""
    stored = header | {"branches": _without_shared_orders(header["branches"])} if header.get("branches") else header
    text = encode_json(stored).encode()
    body = MAGIC + f"{FORMAT}\n".encode() + len(text).to_bytes(8, "little") + text + zlib.compress(content, 1)
    return body + hashlib.sha256(body).digest()


def _without_shared_orders(branches: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Replace the orders that each branch shares with its parent by their number."""
    result = []
    for number, branch in enumerate(branches):
        parent = branch.get("parent")
        if isinstance(parent, int) and 0 <= parent < number:
            pairs = enumerate(zip(branch["orders"], branches[parent]["orders"], strict=False))
            shared = next((index for index, (own, other) in pairs if own != other), None)
            shared = min(len(branch["orders"]), len(branches[parent]["orders"])) if shared is None else shared
            branch = branch | {"shared_orders": shared, "orders": branch["orders"][shared:]}
        result.append(branch)
    return result


def _add_shared_orders(branches: list[Any], name: str) -> None:
    """Undo `_without_shared_orders` in place."""
    total = 0
    for number, branch in enumerate(branches):
        if isinstance(branch, dict) and "shared_orders" in branch:
            try:
                branch["orders"] = branches[:number][branch["parent"]]["orders"][: branch.pop("shared_orders")] + branch["orders"]
            except IndexError, KeyError, TypeError:
                raise _damaged(name, f"branch {number} shares orders with a branch that is not there") from None
            total += len(branch["orders"])
            if total > MOST_ORDERS:
                raise _damaged(name, f"its branches have more than {MOST_ORDERS:,} orders, the limit for a save")


def parse(data: bytes, name: str) -> SaveFile:
    """Check the bytes of a save of any known format and parse its header.

    Raises:
        SaveError: If they are not a save, are of a newer format, truncated, damaged, or beyond a limit.
    """
    head = data[:64].partition(b"\n")[0]
    if not head.startswith(MAGIC):
        raise SaveError(f"{name} is not a saved game of Article 4")
    written = head[len(MAGIC) :].decode("ascii", "replace")
    if "\r" in written:
        raise SaveError(f"{name} is damaged: its line ends were changed, as by a transfer in text mode; copy it again as binary")
    if not written.isdigit():
        raise _damaged(name, f"its format is {written!r}, which is no number")
    if written not in map(str, range(1, FORMAT + 1)):
        raise SaveError(
            f"{name} has save format {written}; this version reads formats 1 to {FORMAT}: update Article 4 to open it"
        )
    if len(data) < len(head) + 9 + CHECK or hashlib.sha256(memoryview(data)[:-CHECK]).digest() != data[-CHECK:]:
        raise SaveError(f"{name} is damaged or cut off: its checksum does not match; load an earlier save")
    begin = len(head) + 9
    length = int.from_bytes(data[begin - 8 : begin], "little")
    if length > LARGEST_HEADER:
        raise _damaged(name, f"its header has more than {LARGEST_HEADER >> 20} MB, the limit for a save")
    try:
        header = json.loads(data[begin : begin + length])
    except (ValueError, RecursionError) as error:
        raise _damaged(name, str(error)) from None
    if not isinstance(header, dict):
        raise _damaged(name, "it has no header")
    branches = header.get("branches")
    if isinstance(branches, list):
        if len(branches) > MOST_BRANCHES:
            raise _damaged(name, f"it has {len(branches):,} branches, and the limit for a save is {MOST_BRANCHES:,}")
        _add_shared_orders(branches, name)
    return SaveFile(name, int(written), header, data[begin + length : -CHECK])


def unpack(data: bytes, name: str) -> tuple[dict[str, Any], bytes]:
    """Return the header and the decompressed content of a save's bytes. Raises SaveError as `parse` does."""
    file = parse(data, name)
    return file.header, file.content()


def read_bytes(path: Path) -> bytes:
    """Return the bytes of a file. Raises SaveError if it cannot be read or is too large to be a save."""
    try:
        if path.stat().st_size > LARGEST:
            raise SaveError(f"{path.name} is not a saved game of Article 4: it has more than {LARGEST >> 20} MB")
        note_input(path)
        return path.read_bytes()
    except OSError as error:
        raise SaveError(f"cannot read {path.name}: {error.strerror or error}") from None


def read_header(path: Path) -> dict[str, Any]:
    """Return the header of a save without decompressing its content. Raises SaveError."""
    return parse(read_bytes(path), path.name).header


def peek_number(path: Path) -> int | None:
    """Return the number at the start of a save's header without verifying the file, or None if it is not found there."""
    try:
        with path.open("rb") as file:
            match = re.search(rb'[{,]"number":(\d{1,20})[,}]', file.read(PEEK))
    except OSError:
        return None
    return int(match[1]) if match else None


def read_file(path: Path) -> tuple[dict[str, Any], bytes]:
    """Return the header and the decompressed content of a save. Raises SaveError."""
    return unpack(read_bytes(path), path.name)


def write_save(path: Path, header: dict[str, Any], content: bytes) -> None:
    """Write a save atomically.

    Raises:
        SaveError: If writing fails, or if the game is beyond a limit of the reader. An existing file is then unchanged.
    """
    data, branches = pack(header, content), header["branches"]
    header_bytes = int.from_bytes(data[(at := data.index(b"\n") + 1) : at + 8], "little")
    for what, size, limit in (
        ("bytes", max(len(content), len(data)), LARGEST),
        ("bytes of orders", header_bytes, LARGEST_HEADER),
        ("branches", len(branches), MOST_BRANCHES),
        ("orders", sum(len(branch["orders"]) for branch in branches), MOST_ORDERS),
    ):
        if size > limit:
            raise SaveError(
                f"the game was not saved to {path.name}: it has {size:,} {what}, and the limit for a save is {limit:,}; "
                "earlier saves are unchanged, so continue from one of them"
            )
    write_file(path, data)


def write_file(path: Path, data: bytes) -> None:
    """Write bytes to a file atomically. Raises SaveError, and an existing file is then unchanged."""
    try:
        path.parent.mkdir(parents=True, exist_ok=True)
        if path.is_file():
            with path.open("rb") as old:
                if not MAGIC.startswith(old.read(len(MAGIC))):
                    raise SaveError(f"the game was not saved to {path.name}: that file is not a saved game; choose another name")
        write_atomically(path, data)
    except OSError as error:
        cause = error.strerror or error
        raise SaveError(f"the game was not saved to {path.name}: {cause}; earlier saves are unchanged") from None
