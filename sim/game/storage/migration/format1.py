"""Convert a format-1 save by replaying it with a frozen copy of the release that wrote it.

Format 1 holds orders but not the past, so only the old rules can recover it. The copy is unpacked into a temporary folder and run
in a subprocess as plain Python. The result is cached, and the user's file is never changed.
"""

import hashlib
import os
import subprocess
import sys
import tarfile
from pathlib import Path
from tempfile import TemporaryDirectory

from sim.game.storage.save_file import SaveError, SaveFile
from sim.scenario.errors import quote
from sim.utils.cache_dirs import prune_oldest, read_checksummed, usable_folder, write_checksummed
from sim.utils.escaping import single_line

FROZEN = Path(__file__).with_name("frozen")
EXPORTER = FROZEN / "export.py"
CONVERT_FLAG = "--convert-format-1"
"""Makes the PyInstaller build, which has no separate Python, run the exporter (`packaging/start.py`)."""
CONVERSIONS_CACHED = 100
TIMEOUT = 900
"""Seconds. Plain Python replays about three years of the real timeline a second."""
SCENARIO_MISSING, SCENARIO_CHANGED, OTHER_RESULT = 3, 4, 5
"""Exit codes of the exporter."""


def converted(file: SaveFile, data: bytes, folder: Path) -> bytes:
    """Return a format-1 save in format 2.

    Args:
        file: The parsed save, whose header has been validated.
        data: Its bytes.
        folder: The folder that it is in. A save of ad70412 only names its scenario, which is also looked for there.

    Raises:
        SaveError: If the save is too large, its scenario is missing, or its release does not reproduce it.
    """
    file.check_size()
    cached = usable_folder("converted-saves") / hashlib.sha256(data + EXPORTER.read_bytes()).hexdigest()
    result = read_checksummed(cached)
    if result is None:
        try:
            result = _run_exporter(file, data, folder)
        except (OSError, subprocess.TimeoutExpired) as error:
            raise SaveError(f"{file.name} is from version 0.1.0 and could not be converted: {error}; it is unchanged") from None
        write_checksummed(cached, result)
        prune_oldest(cached.parent, CONVERSIONS_CACHED)
    return result


def _run_exporter(file: SaveFile, data: bytes, folder: Path) -> bytes:
    release = "e06bd7f" if "rules" in file.header else "ad70412"
    with TemporaryDirectory(prefix="article4-") as temporary:
        root = Path(temporary)
        with tarfile.open(FROZEN / f"{release}.tar.xz") as archive:
            for member in archive:
                source = archive.extractfile(member)
                if source is not None:
                    (root / member.name).parent.mkdir(parents=True, exist_ok=True)
                    (root / member.name).write_bytes(source.read())
        (root / "old").write_bytes(data)
        python = [sys.executable, CONVERT_FLAG] if getattr(sys, "frozen", False) else [sys.executable, "-B"]
        done = subprocess.run(
            [*python, str(EXPORTER), str(root), str(root / "old"), str(root / "new"), str(folder.resolve())],
            env=os.environ | {"NUMBA_DISABLE_JIT": "1", "ARTICLE4_CACHE": str(root / "cache"), "PYTHONUTF8": "1"},
            input=b"", capture_output=True, timeout=TIMEOUT, check=False,
        )  # fmt: skip
        if done.returncode == 0:
            return (root / "new").read_bytes()
    raise SaveError(_failure(file, done.returncode, done.stderr.decode("utf-8", "replace")))


def _failure(file: SaveFile, code: int, output: str) -> str:
    scenario = quote(file.header["scenario"])
    if code == SCENARIO_MISSING:
        return (
            f"{file.name} needs the scenario {scenario}, which it does not hold: put the scenario's files, as they were when "
            "the game was saved, at that path or in the folder of the save"
        )
    if code == SCENARIO_CHANGED:
        return (
            f"{file.name} was played with another version of the scenario {scenario}: put back the files that it was played "
            "with, or open it with the development version that wrote it"
        )
    if code == OTHER_RESULT:
        return (
            f"the orders in {file.name} do not lead to its saved state under any released version: it was changed, or written "
            "by a development version; open it with that version"
        )
    reason = single_line(output.strip().rpartition("\n")[2])
    return f"{file.name} is from version 0.1.0 and could not be converted ({reason}); it is unchanged: please report this"
