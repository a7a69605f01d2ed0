"""Tell the page that a command wrote unasked from any other file of that name, and from one that was edited since."""

import hashlib
from pathlib import Path

SEAL = b"<!-- article4 page "


def sealed(page: bytes) -> bytes:
    """Return a page with a closing comment that holds its checksum."""
    return page + SEAL + hashlib.sha256(page).hexdigest().encode() + b" -->\n"


def is_own_page(path: Path) -> bool:
    """Return whether a file is a `sealed` page that nobody has changed. Raises OSError if it cannot be read."""
    content = path.read_bytes() if path.is_file() and not path.is_symlink() else b""
    return content == sealed(content.rpartition(SEAL)[0])
