"""A first start runs on unoptimised code, and changes to optimised code when a child process has generated it."""

import ctypes
import subprocess
import sys
import threading

import pytest
from llvmlite import binding
from rules.compiler.current import current_program

from sim.rules.compiler import PLAIN, llvm, machine_code, program, sources
from sim.rules.compiler.machine_code import MachineCode
from sim.rules.engine.run import Run
from sim.scenario.build import build
from sim.scenario.load import load
from sim.utils.cache_dirs import write_checksummed

pytestmark = pytest.mark.extended

BITCODE = binding.parse_assembly("define i64 @twice(i64 %x) {\n %y = add i64 %x, %x\n ret i64 %y\n}").as_bitcode()


@pytest.fixture
def cache(tmp_path, monkeypatch):
    monkeypatch.setattr(machine_code, "usable_folder", lambda name: tmp_path)
    return tmp_path


def twice(code, number):
    return ctypes.CFUNCTYPE(ctypes.c_int64, ctypes.c_int64)(code.addresses["twice"])(number)


def suffixes(cache):
    return [path.suffix for path in cache.glob("[!.]*")]


def replace_child(monkeypatch, script):
    """Make the child process run a script, and return an event that is set when it has started."""
    started, popen = threading.Event(), subprocess.Popen

    def start(command, **options):
        started.set()
        return popen([sys.executable, "-c", script], **options)

    monkeypatch.setattr(subprocess, "Popen", start)
    return started


@pytest.mark.parametrize("child", ["works", "prints", "missing", "frozen"])
def test_optimised_code_replaces_the_first_and_serves_the_next_start(cache, monkeypatch, child):
    if child == "prints":
        replace_child(monkeypatch, "print('a greeting from a start-up hook ' * 3)")
    elif child == "missing":
        monkeypatch.setattr(sys, "executable", str(cache / "no-python"))
    monkeypatch.setattr(sys, "frozen", child == "frozen", raising=False)
    generated, translated, replaced = [], llvm.translated, threading.Event()

    def translate(bitcode, is_optimised=True):
        generated.append(is_optimised)
        return translated(bitcode, is_optimised=is_optimised)

    monkeypatch.setattr(llvm, "translated", translate)
    code = MachineCode(BITCODE, ["twice"], replaced.set)
    assert twice(code, 4) == 8
    code.wait()
    assert replaced.is_set() and twice(code, 5) == 10 and suffixes(cache) == [""]
    assert twice(MachineCode(BITCODE, ["twice"], replaced.set), 6) == 12
    assert generated == ([False] if child == "works" else [False, True])


def test_a_short_command_ends_its_child_and_keeps_the_unoptimised_code(cache, monkeypatch):
    started, replaced = replace_child(monkeypatch, "import time; time.sleep(600)"), threading.Event()
    code = MachineCode(BITCODE, ["twice"], replaced.set)
    assert started.wait(60)
    code.stop()
    code.wait()
    assert not replaced.is_set() and twice(code, 4) == 8 and suffixes(cache) == [".unoptimised"]


@pytest.mark.skipif(PLAIN, reason="nothing is compiled")
def test_unoptimised_code_gives_the_same_bytes(request, monkeypatch):
    def digests():
        program.forget_wrappers()
        runs = [Run(start, seed) for start in starts for seed in range(10)]
        for run in runs:
            run.finish()
        return [run.space.digest() for run in runs]

    unoptimised, starts = program.Whole(current_program()), [build(load(name)) for name in ("real-timeline", "preserved-ussr")]
    program.wait_for_optimised_code()
    expected, cache = digests(), request.getfixturevalue("cache")
    request.addfinalizer(program.forget_wrappers)
    monkeypatch.setattr(program, "linked_program", lambda: unoptimised)
    unoptimised.code.stop()
    assert digests() == expected and suffixes(cache) == [".unoptimised"]


def test_only_unedited_sources_take_the_shipped_digest(tmp_path, monkeypatch):
    expected = sources.rules_digest()
    monkeypatch.setattr(sources, "SHIPPED", tmp_path / "rules.program")
    for letters, digest in ((sources.source_bytes_digest(), "shipped"), ("edited", expected)):
        write_checksummed(sources.SHIPPED, program.Program("shipped", letters, 0, [], b"").packed())
        assert sources.rules_digest.__wrapped__() == digest


@pytest.mark.skipif(PLAIN, reason="nothing is compiled")
def test_the_child_ends_when_its_parent_has_gone():
    bitcode = current_program().bitcode
    done = subprocess.run([sys.executable, "-P", llvm.__file__], input=b"%d\n%b" % (len(bitcode), bitcode), capture_output=True)
    assert (done.returncode, done.stdout, done.stderr) == (1, b"", b"")
