"""Files read ahead by a second process: it fills the cache, and whatever becomes of it nobody is told anything else."""

import os
import subprocess
import sys
import zipfile

import pytest

from sim.scenario.extends import files_of
from sim.scenario.find import find
from sim.system import aside, folders

LONG = "# more\n" * 1000
START = """
import os, signal, sys, time
from sim.scenario import ahead, kept
from sim.system.aside import aside
os.sched_getaffinity = lambda _: {0, 1}
def reading(words):
    return aside(lambda: ahead.read_ahead(words))
def ended():
    os.waitid(os.P_ALL, 0, os.WEXITED | os.WNOWAIT)
"""
END = """
try:
    os.wait()
except ChildProcessError:
    print("nobody is left")
"""
on_linux = pytest.mark.skipif(sys.platform != "linux", reason="nothing is read ahead elsewhere")


@pytest.fixture
def world(tmp_path):
    """A folder with a world that includes a file, and extends another that does."""
    (tmp_path / "scenario.yaml").write_text("extends: base\ninclude: [own.yaml, ../outside.yaml, missing.yaml]\n")
    (tmp_path / "base.yaml").write_text("include: [inherited.yaml]\n")
    for name in ("own", "inherited"):
        (tmp_path / f"{name}.yaml").write_text(f"flags: {{{name}: true}}\n{LONG}")
    return tmp_path


def after(text, world):
    """How many files are kept after some lines in a young process, which must end well, say nothing and leave nobody behind."""
    environment = {**os.environ, "ARTICLE4_CACHE": str(world / "cache")}
    arguments = [sys.executable, "-c", START + text + END]
    done = subprocess.run(arguments, cwd=world, env=environment, capture_output=True, text=True, timeout=60, check=False)
    assert (done.returncode, done.stdout, done.stderr) == (0, "nobody is left\n", "")
    return len([*(world / "cache").glob("documents/*")])


def test_the_files_are_those_that_a_reader_would_open(world):
    (world / "base.yaml").write_text("include: [inherited.yaml]\nextends: scenario\n")  # in a circle
    assert [file.name for file in files_of(find(world))] == ["own.yaml", "inherited.yaml"]


@on_linux
def test_the_second_process_keeps_what_the_first_will_read(world):
    text = "with reading(['.']): ended()\nkept.read_text = None\nkept.read('own.yaml'), kept.read('inherited.yaml')"
    assert after(text, world) == 2


@on_linux
@pytest.mark.parametrize(
    "text",
    [
        "with reading(['nowhere']): ended()",
        "open('inherited.yaml', 'a').write('[')\nwith reading(['.']): ended()",
        "kept.read = lambda _: 1 / 0\nwith reading(['.']): ended()",
        "kept.read = lambda _: time.sleep(600)\nwith reading(['.']): pass",
        "os.fork = lambda: os.close(-1)\nwith reading(['.']): assert not signal.pthread_sigmask(signal.SIG_BLOCK, ())",
        "signal.signal(signal.SIGINT, lambda *_: os.write(2, b'interrupted'))\n"
        "kept.read = lambda _: signal.raise_signal(signal.SIGINT)\nwith reading(['.']): ended()",
    ],
    ids=["no such world", "a fault in a file", "it breaks down", "it hangs", "no process is to be had", "Ctrl-C"],
)
def test_what_goes_wrong_there_is_not_seen_here(text, world):
    assert after(text, world) == 0


@on_linux
def test_options_and_their_values_do_not_keep_it_from_the_world_after_them(world):
    assert after("with reading(['--set', 'title=x', '', '.']): ended()", world) == 2


@on_linux
def test_after_an_edit_it_reads_the_edited_file_alone(world):
    text = (
        "kept.read('own.yaml'), kept.read('inherited.yaml')\nopen('own.yaml', 'a').write('# an edit')\n"
        "kept._from_disk = lambda name, *_: print(name, flush=True) if name != 'own.yaml' else None\n"
        "with reading(['.']): ended()"
    )
    assert after(text, world) == 3


@on_linux
def test_a_packed_world_is_unpacked_by_who_reads_it_alone(world):
    with zipfile.ZipFile(world / "sent", "w") as archive:
        for name in ("scenario", "base", "own", "inherited"):
            archive.write(world / f"{name}.yaml", f"{name}.yaml")
    assert after("with reading(['sent']): ended()", world) == 0
    assert not (world / "cache" / "worlds").exists()


@on_linux
def test_where_no_cache_can_be_shared_it_leaves_no_folder_of_its_own_behind(world):
    (world / "temporary").mkdir()
    text = (
        "import tempfile\nfrom sim.system import folders\ntempfile.tempdir = 'temporary'\n"
        "folders.is_ours_alone = lambda _: False\nwith reading(['.']): ended()"
    )
    assert after(text, world) == 0
    assert [folder.name for folder in (world / "temporary").iterdir()] == [folders.temporary_home().name]


@on_linux
@pytest.mark.parametrize(("line", "files"), [("check .", 2), ("resolve --json .", 2), ("batch .", 0), ("check", 0), ("", 0)])
def test_the_commands_that_read_a_whole_world_have_it_read_while_they_load(line, files, world):
    text = (
        f"from sim import cli\nsys.argv[1:] = {line.split()}\ncli._leave = lambda _: None\n"
        f"cli._carried_out = lambda _: {'ended() or' if files else ''} 0\n{'' if files else 'os.fork = None'}\ncli.main()"
    )
    assert after(text, world) == files


def test_a_process_that_may_have_other_threads_is_not_forked(monkeypatch):
    import numpy  # noqa: F401

    monkeypatch.setattr(aside, "_begun", lambda _: pytest.fail("forked"))
    with aside.aside(print):
        pass
