"""List the Python modules of a folder, without the copies that editors and file systems leave beside them."""

from pathlib import Path


def modules_in(folder: Path) -> list[Path]:
    """Return the importable files below a folder, sorted. `.ipynb_checkpoints`, `._vote.py` and `vote (1).py` do not count."""
    files = sorted(folder.rglob("*.py"))
    return [path for path in files if all(map(str.isidentifier, path.relative_to(folder).with_suffix("").parts))]
