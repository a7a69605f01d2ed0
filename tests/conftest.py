"""Shared test settings, and the scheduling of parallel runs. The tiers and the CPU times are in `project/gate/`."""

import gc
import os
import sys
from functools import cache
from pathlib import Path

import pytest
from hypothesis import settings

TESTS = Path(__file__).parent

pytest_plugins = ["pytester", "project.gate.tiers", "project.gate.cpu_times"]

# Hundreds of tests start a subprocess. Without cached bytecode, each would spend a third of its time compiling the sources.
if sys.dont_write_bytecode:
    sys.dont_write_bytecode = False
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)

# The matrices here are small, and tests run in parallel, so extra OpenBLAS threads would only busy-wait.
os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")

# The first example of a property triggers compilation, so a deadline would measure the compiler.
settings.register_profile("article4", deadline=None, derandomize=True)
settings.load_profile("article4")

# With every test in memory, the default garbage collection threshold took a fifteenth of the time. Collect between tests
# instead (`pytest_runtest_logfinish`), and within a test only if it creates millions of objects.
gc.set_threshold(5_000_000, 20, 20)
NEW_OBJECTS = 30_000
"""The number of new objects that triggers a collection between two tests."""
KEPT_TEMPORARY = 3
"""How many of the latest temporary scenarios stay cached, because the tests of a file often share one."""


@pytest.fixture(autouse=True, scope="session")
def _no_installed_scenarios(tmp_path_factory):
    """Keep the developer's own scenarios, settings and saves out of the tests."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("ARTICLE4_HOME", str(tmp_path_factory.mktemp("user")))
        yield


@pytest.hookimpl(tryfirst=True)
def pytest_collection(session):
    """Start each worker's collection at a different file, so that workers reuse each other's cached bytecode.

    With an empty cache, all workers would otherwise compile every file at the same time.
    """
    worker = getattr(session.config, "workerinput", None)
    if worker is not None and session.config.args == [TESTS.name] and not session.config.option.markexpr:
        from project.gate.tiers import is_left_out

        files = sorted(str(path) for path in TESTS.rglob("test_*.py") if not is_left_out(path, session.config))
        first = int(worker["workerid"].removeprefix("gw")) * len(files) // worker["workercount"]
        session.config.args = [*files[first:], *files[:first]]


def pytest_collection_finish():
    """Enlarge the scenario cache, so that each process loads each shipped scenario once.

    Also exclude the collected tests from garbage collection, since they last for the whole session.
    """
    from sim.scenario import result_cache
    from sim.scenario.reader import cache as document_cache

    result_cache.IN_MEMORY, document_cache.KEPT_NODES = 60, 400_000
    gc.collect()
    gc.freeze()


@cache
def is_project_file(name: str) -> bool:
    """Return whether a file belongs to the project."""
    path = TESTS.parent / name
    return path.is_relative_to(TESTS.parent) and path.is_file()


def evict_temporary_scenarios():
    """Evict the scenarios that a test wrote, which would otherwise push the shipped ones out of the cache."""
    for module in ("sim.scenario.reader.cache", "sim.scenario.result_cache"):
        memory = getattr(sys.modules.get(module), "_memory", {})
        for key in [key for key in [*memory] if not is_project_file(key[0])][:-KEPT_TEMPORARY]:
            memory.pop(key, None)


def pytest_runtest_logfinish():
    """Collect garbage after a test, then freeze the surviving objects so that they are not scanned again."""
    evict_temporary_scenarios()
    if gc.get_count()[0] > NEW_OBJECTS:
        gc.collect()
        gc.freeze()


def pytest_sessionfinish():
    """Collect and freeze once more, or pytest and Python would scan all remaining objects several times at exit."""
    gc.collect()
    gc.freeze()


@pytest.hookimpl(optionalhook=True)
def pytest_xdist_make_scheduler(config, log):
    """Assign whole files to workers in collection order, so that each file's fixtures are built once."""
    from xdist.scheduler import LoadFileScheduling

    config.option.loadscopereorder = False
    return LoadFileScheduling(config, log)


@pytest.fixture(scope="module", autouse=True)
def english_afterwards():
    """The window's language is global, so a file that ends in Russian would pass it on to the next one."""
    yield
    if (module := sys.modules.get("sim.gui.i18n")) is not None:
        module.choose("en")


@pytest.fixture(scope="session", autouse=True)
def few_rollouts_for_stakes():
    """Hundreds of tests show a vote, whose stakes would take up to a second each. Those of the forecast itself ask for more."""
    if (module := sys.modules.get("sim.game.forecasting.vote_stakes")) is not None:
        module.ROLLOUTS = 8


def pytest_terminal_summary(terminalreporter):
    """Warn if the shipped compiled program is out of date, because new users would then have to compile it."""
    from sim.rules.compiler import PLAIN

    if not PLAIN:
        from sim.rules.compiler.program import SHIPPED, read_program

        if read_program(SHIPPED) is None:
            terminalreporter.write_line("shipped rules are stale: `python -m sim.rules.engine.build_bitcode` rebuilds them")
