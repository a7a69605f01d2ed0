"""Files read ahead by a second process: it fills the cache, and whatever becomes of it nobody is told anything else."""

import os
import subprocess
import sys

import pytest

from sim.scenario import ahead
from sim.scenario.extends import files_of
from sim.scenario.find import find

LONG = "# more\n" * 1000
START = """
import os, signal, sys, time
from sim.scenario import ahead, kept
os.sched_getaffinity = lambda _: {0, 1}
ahead.WORTH_A_PROCESS = 10_000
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
    text = "with ahead.read_ahead('.'): ended()\nkept.read_text = None\nkept.read('own.yaml'), kept.read('inherited.yaml')"
    assert after(text, world) == 2


@on_linux
@pytest.mark.parametrize(
    "text",
    [
        "with ahead.read_ahead('nowhere'): pass",
        "open('inherited.yaml', 'a').write('[')\nwith ahead.read_ahead('.'): ended()",
        "kept.read = lambda _: 1 / 0\nwith ahead.read_ahead('.'): ended()",
        "kept.read = lambda _: time.sleep(600)\nwith ahead.read_ahead('.'): pass",
        "os.fork = lambda: os.close(-1)\nwith ahead.read_ahead('.'): assert not signal.pthread_sigmask(signal.SIG_BLOCK, ())",
        "signal.signal(signal.SIGINT, lambda *_: os.write(2, b'interrupted'))\n"
        "kept.read = lambda _: signal.raise_signal(signal.SIGINT)\nwith ahead.read_ahead('.'): ended()",
    ],
    ids=["no such world", "a fault in a file", "it breaks down", "it hangs", "no process is to be had", "Ctrl-C"],
)
def test_what_goes_wrong_there_is_not_seen_here(text, world):
    assert after(text, world) == 0


@on_linux
@pytest.mark.parametrize(("text", "files"), [("kept.read('inherited.yaml')", 1), ("ahead.WORTH_A_PROCESS = 20_000", 0)])
def test_a_world_that_was_read_before_or_is_small_is_not_read_ahead(text, files, world):
    assert after(f"{text}\nos.fork = None\nwith ahead.read_ahead('.'): pass", world) == files


def test_a_process_that_may_have_other_threads_is_not_forked(world, monkeypatch):
    import numpy  # noqa: F401

    monkeypatch.setattr(ahead, "_all_new", lambda _: pytest.fail("forked"))
    with ahead.read_ahead(str(world)):
        pass
