"""Write the archives in `sim/game/storage/migration/frozen` from git history.

They never change; this records how they were made.
"""

import io
import re
import subprocess
import tarfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
RELEASES = ("ad70412", "e06bd7f")
NOT_NEEDED = re.compile(r"^sim/(play|cli|lint|study|calibration|mesa)/|\.(program|md|svg)$|schema\.json$|/record/[^/]+/")


def freeze(commit: str) -> None:
    """Write the archive of one commit."""
    tree = subprocess.run(["git", "archive", commit, "sim", "scenarios"], cwd=ROOT, capture_output=True, check=True).stdout
    target = ROOT / "sim" / "game" / "storage" / "migration" / "frozen" / f"{commit}.tar.xz"
    with tarfile.open(fileobj=io.BytesIO(tree)) as source, tarfile.open(target, "w:xz") as archive:
        for member in source:
            if member.isfile() and not NOT_NEEDED.search(member.name):
                archive.addfile(member, source.extractfile(member))


if __name__ == "__main__":
    for release in RELEASES:
        freeze(release)
