"""Files are written only through `sim.utils.atomic_files`, so that a full disk or a crash never destroys the old file."""

import ast
import errno
import os
import re
from pathlib import Path

import pygame
import pytest

from sim.cli import main
from sim.gui.picture_file import save_picture

PACKAGE = Path(__file__).resolve().parents[2] / "sim"
WRITERS = re.compile(
    r".*\.(write_text|write_bytes|write_(parquet|csv|ipc|ipc_stream|json|ndjson|excel)|sink_\w+|to_(csv|parquet|json|excel)"
    r"|tofile|savefig|drawToFile|extractall|writeto)|shutil\.(copy|copy2|copyfile|copytree|move)|np\.save\w*|(\w+\.)?image\.save"
)
OPENERS = re.compile(r"(.*\.)?(open|fdopen|ZipFile|FileIO)")
SAFE_FILES = re.compile(r"(io\.)?BytesIO|open_atomically|open_sink")
EXEMPT = {
    "utils/atomic_files.py": "the implementation",
    "utils/cache_dirs.py:write_checksummed": "replaces the file itself, under a name that other processes do not share",
    "utils/archives.py:add_file": "writes a member of an archive that is already open",
    "experiments/archives/archive.py:_extract": "creates new files in an empty folder, and removes them on failure",
    "game/storage/migration/format1.py:_run_exporter": "writes into a temporary folder",
    "gui/app.py:dump_screen_text": "replaces the file itself, too often to wait for the disk",
    "cli/__init__.py": "opens the null device",
}


def direct_writes(source):
    """Yield the function and line of each call that writes to anything but a buffer or an atomically opened file."""
    tree = ast.parse(source)
    for top in (one for node in tree.body for one in (node.body if isinstance(node, ast.ClassDef) else [node])):
        safe, calls = set(), []
        for node in ast.walk(top):
            if isinstance(node, ast.Call):
                calls.append(node)
            elif isinstance(node, ast.Assign | ast.withitem):
                name, value = (
                    (node.targets[0], node.value) if isinstance(node, ast.Assign) else (node.optional_vars, node.context_expr)
                )
                if isinstance(name, ast.Name) and isinstance(value, ast.Call) and SAFE_FILES.fullmatch(ast.unparse(value.func)):
                    safe.add(name.id)
        for call in calls:
            name = ast.unparse(call.func)
            given = [*call.args, *(keyword.value for keyword in call.keywords if keyword.arg == "mode")]
            is_writing = any(
                isinstance(one, ast.Constant) and re.fullmatch(r"[wax][bt+]*|r[bt]?\+b?", str(one.value)) for one in given
            )
            returns_text = name.endswith((".write_csv", ".write_json")) and not call.args and not call.keywords
            if (WRITERS.fullmatch(name) and not returns_text) or (OPENERS.fullmatch(name) and is_writing):
                if not any(isinstance(one, ast.Name) and one.id in safe for one in given):
                    yield getattr(top, "name", ""), call.lineno


@pytest.mark.extended
def test_no_module_writes_a_file_directly():
    direct, used = [], set()
    for path in PACKAGE.rglob("*.py"):
        module, source = path.relative_to(PACKAGE).as_posix(), path.read_text(encoding="utf-8")
        if re.search(r"open\(|\.write|sink_|shutil|\.save|File|\.to_?(csv|parquet|json|excel|file)|extractall", source):
            for function, line in () if "/frozen/" in module else direct_writes(source):
                exemptions = EXEMPT.keys() & {module, f"{module}:{function}"}
                used |= exemptions
                direct += [] if exemptions else [f"sim/{module}:{line}"]
    assert direct == [], "use write_atomically, rewrite_file (for a file that the user names), open_atomically or open_sink"
    assert used == EXEMPT.keys()


@pytest.mark.parametrize(
    "call",
    ["out.write_text(text)", "open(out, mode='a')", "out.open('wb')", "zipfile.ZipFile(out, 'w')", "frame.sink_csv(out)",
     "shutil.copy(old, out)", "pygame.image.save(surface, out)"],
)  # fmt: skip
def test_the_search_finds_each_way_to_write(call):
    assert [*direct_writes(f"def export(out):\n    {call}")] == [("export", 2)]


@pytest.fixture
def full_disk(monkeypatch):
    def refuse(_handle):
        raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC))

    monkeypatch.setattr(os, "fsync", refuse)


@pytest.mark.parametrize("command", [["pack", "tutorial"], ["show", "schema", "--of", "record"]])
def test_a_full_disk_keeps_the_old_file(command, tmp_path, full_disk, capsys):
    (out := tmp_path / "old.zip").write_bytes(b"old")
    assert main([*command, "--out", str(out)]) != 0 and "old.zip" in capsys.readouterr().err
    assert [path.read_bytes() for path in tmp_path.iterdir()] == [b"old"]


def test_a_full_disk_keeps_the_old_picture(tmp_path, full_disk):
    (out := tmp_path / "old.png").write_bytes(b"old")
    with pytest.raises(OSError, match=r"old\.png"):
        save_picture(pygame.Surface((4, 4)), out)
    assert [path.read_bytes() for path in tmp_path.iterdir()] == [b"old"]


def test_a_full_disk_leaves_no_half_of_a_new_scenario(tmp_path, full_disk):
    assert main(["new", str(tmp_path / "mine")]) != 0 and [*tmp_path.iterdir()] == []
