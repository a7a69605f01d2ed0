"""The whole program: where it is found, when it fits, and what a first start does with a bad cache."""

import os
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from brief import python

from sim.rules.compiler import PLAIN

ROOT = Path(__file__).resolve().parents[3]
pytestmark = [pytest.mark.extended, pytest.mark.skipif(PLAIN, reason="nothing is compiled")]
if not PLAIN:
    from llvmlite import binding

    from sim.rules.compiler import llvm, program, sources
    from sim.utils.cache_dirs import write_checksummed

ASK = """
import os
from pathlib import Path
from sim.rules.compiler import call, program
program.SHIPPED = Path(os.environ["SHIPPED"])
from sim.rules.vocab.arithmetic import ratio
from sim.rules.vocab.calendar import year_of
print(call(year_of, 700000), call(ratio, 1.0, 4.0))
"""
"""A program was shipped that has the first of these rules; the second is compiled as a piece."""
RIGHT = "1917 0.25\n"


@pytest.fixture(scope="module", autouse=True)
def shipped(tmp_path_factory):
    """A whole program of one rule: translating that of all takes ten seconds for each new cache."""
    from sim.rules.vocab.calendar import year_of

    path = tmp_path_factory.mktemp("shipped") / "rules.program"
    write_checksummed(path, program.link({year_of.key: ("i8",)}).packed())
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("SHIPPED", str(path))
        yield


def ask(cache, **environment):
    """What two rules answer in a new process with a cache folder of its own."""
    return printed(ASK, ARTICLE4_CACHE=str(cache), **environment)


def printed(script, **environment):
    """What a script prints in a new process, run from the project's root."""
    surroundings = {**os.environ, "PYTHONPATH": str(ROOT), **environment}
    command = python(script)
    return subprocess.run(command, cwd=ROOT, env=surroundings, capture_output=True, text=True, check=True).stdout


FAR_APART = """
import mmap
from sim.rules.compiler import program
from sim.rules.vocab.calendar import add_months, add_years
pieces = program.Pieces()
pieces.wrapper(add_months, ("i8", "i8"))
filler = [mmap.mmap(-1, size, prot=0) for size, count in ((4096, 20_000), (1 << 20, 4000), (4096, 2000)) for _ in range(count)]
print(pieces.wrapper(add_years, ("i8", "i8"))(700_000, 1))
"""


@pytest.mark.skipif(os.name != "posix", reason="addresses are reserved without memory")
def test_a_piece_calls_one_that_was_loaded_four_gigabytes_away(tmp_path):
    assert printed(FAR_APART, ARTICLE4_CACHE=str(tmp_path)) == "700365\n"


def small_program():
    """A program of a single entry, quickly made."""
    from sim.rules.vocab.arithmetic import logistic

    return program.link({logistic.key: logistic.kinds})


def test_only_a_rule_that_is_seldom_reached_stays_out_of_its_caller():
    from sim.rules.judgement.initiatives import strikes

    made = program.link({strikes.key: ("f8", "f8")})
    left = {function.name for function in binding.parse_bitcode(made.bitcode).functions if not function.is_declaration}
    assert sorted(name for name in ("strikes", "hazard_probability", "clamp") if any(name in symbol for symbol in left)) == [
        "hazard_probability",
        "strikes",
    ]


def test_a_callee_is_exported_if_it_is_asked_for():
    from sim.rules.vocab.calendar import civil, year_of

    wanted = {year_of.key: ("i8",)}
    assert [rule for rule, *_ in program.link(wanted).doors] == [year_of.key]
    assert [rule for rule, *_ in program.link(wanted, {"civil"}).doors] == [year_of.key, civil.key]


def test_a_program_survives_its_file(tmp_path):
    made = small_program()
    assert program.Program.unpacked(made.packed()) == made
    assert made.fits
    path = tmp_path / "rules.program"
    assert program.read_program(path) is None
    write_checksummed(path, made.packed())
    assert program.read_program(path) == made
    path.write_bytes(path.read_bytes()[:-5])
    assert program.read_program(path) is None


def test_a_program_of_other_rules_is_not_used(tmp_path):
    made = small_program()
    assert made._replace(letters="moved by a comment").fits
    assert not made._replace(letters="", rules="of other rules").fits
    assert not made._replace(translator=made.translator + 1).fits


def test_the_digest_of_the_rules_follows_what_they_say(tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_CACHE", str(tmp_path / "cache"))
    package = tmp_path / "sim"
    package.mkdir()
    monkeypatch.setattr(sources, "PACKAGE", package)
    monkeypatch.setattr(sources, "rule_sources", lambda: [package / "a.py", package / "b.py"])
    monkeypatch.setattr(sources, "source_bytes_digest", sources.source_bytes_digest.__wrapped__)
    (package / "b.py").write_text("X = 1\n")

    def digest(text):
        (package / "a.py").write_text(text)
        sources.rules_digest.cache_clear()
        return sources.rules_digest()

    try:
        before = digest('"""Why."""\n\n\ndef f(x):\n    """Half."""\n    return x / 2\n')
        assert digest('"""Because."""\ndef f(x):  # a comment\n    return x / 2\n') == before
        assert digest('"""Why."""\n\n\ndef f(x):\n    """Half."""\n    return x / 3\n') != before
        assert digest('"""Why."""\n\n\ndef f(x):\n    """Half."""\n    return "x"\n') != before
        assert digest('X = kind("said", "{who} says so")\n') == digest('X = kind("said", "{who} has said so")\n')
    finally:
        sources.rules_digest.cache_clear()


def test_bad_caches_change_nothing_but_the_time(tmp_path):
    """New or damaged."""
    cache = tmp_path / "cache"
    assert ask(cache) == RIGHT
    for path in cache.rglob("*"):
        if path.is_file():
            path.write_bytes(path.read_bytes()[: path.stat().st_size // 2])
    assert ask(cache) == RIGHT


def test_two_first_starts_agree(tmp_path):
    with ThreadPoolExecutor(2) as pool:
        assert [*pool.map(ask, [tmp_path / "shared"] * 2)] == [RIGHT] * 2


def test_a_start_that_is_killed_leaves_nothing_that_hurts(tmp_path):
    """Killed at a moment when files are being written."""
    surroundings = {**os.environ, "PYTHONPATH": str(ROOT), "ARTICLE4_CACHE": str(tmp_path)}
    with subprocess.Popen(python(ASK), env=surroundings, stdout=subprocess.DEVNULL) as first:
        for _ in range(600):
            if any(tmp_path.glob("forms/*")) or first.poll() is not None:
                break
            time.sleep(0.05)
        first.kill()
    assert ask(tmp_path) == RIGHT


def test_machines_with_other_processors_share_a_home_but_no_machine_code(monkeypatch):
    own = llvm.processor()
    monkeypatch.setattr(llvm.binding, "get_host_cpu_name", lambda: "another")
    llvm.processor.cache_clear()
    other = llvm.processor()
    llvm.processor.cache_clear()
    assert other != own
