"""Shared test settings, and the scheduling of parallel runs. `pytest -n 3` helps even on two cores, because some tests wait."""

import gc
import os
import sys
from functools import cache
from pathlib import Path

import pytest
from hypothesis import settings

TESTS = Path(__file__).parent

# Hundreds of tests start a subprocess. Without cached bytecode, each would spend a third of its time compiling the sources.
if sys.dont_write_bytecode:
    sys.dont_write_bytecode = False
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)

# The matrices here are small, and tests run in parallel, so extra OpenBLAS threads would only busy-wait.
os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")

# The first example of a property triggers compilation, so a deadline would measure the compiler.
settings.register_profile("article4", deadline=None)
settings.load_profile("article4")

# With every test in memory, the default garbage collection threshold took a fifteenth of the time. Collect between tests
# instead (`pytest_runtest_logfinish`), and within a test only if it creates millions of objects.
gc.set_threshold(5_000_000, 20, 20)
NEW_OBJECTS = 30_000
"""The number of new objects that triggers a collection between two tests."""

LONGEST = (
    "test_readme.py",
    "gui/screens/test_screens.py",
    "test_contracts.py",
    "gui/test_window.py",
    "test_docs.py",
    "batch/test_batch_interruption.py",
    "gui/screens/test_dialogs.py",
    "hindcast/test_other_fights.py",
    "gui/screens/test_card_table.py",
    "study/test_page_in_a_browser.py",
    "game/ai/test_vote_prediction.py",
    "gui/test_keyboard.py",
    "gui/test_keyboards.py",
    "compiler/test_program.py",
    "compiler/test_edits.py",
    "gui/test_environment_failures.py",
    "promises/test_no_row_before_the_first.py",
    "promises/test_determinism.py",
    "scenario/test_strict_yaml.py",
    "script/test_effects.py",
    "world/test_orders.py",
)
"""The slowest files. They start first, so that no worker is left running one alone at the end.

The first compiles an installed copy while the second compiles this checkout, which all other files need. Files that mostly
wait for a window or a browser are spaced out, because a core is idle while two workers wait.
"""

NOT_QUICK = (
    "agents", "authoring", "batch", "calibration", "cli", "compiler", "features", "game", "hindcast", "lint", "model",
    "gui", "promises", "study",
    "released", "utils", "scenario/test_document_cache.py", "scenario/test_strict_yaml.py",
)  # fmt: skip
"""Tests that start processes, compile, draw, play games, simulate many runs or stress the YAML reader.

All others are marked `quick`, unless they are marked `slow`. They cover the model, the law, scenario files and reports.
"""
NOT_QUICK_PREFIXES = tuple(f"{TESTS / name}{os.sep}" for name in NOT_QUICK)


def pytest_addoption(parser):
    parser.addoption("--release", action="store_true", help="also run the tests marked `release`")


@pytest.hookimpl(tryfirst=True)
def pytest_collection(session):
    """Start each worker's collection at a different file, so that workers reuse each other's cached bytecode.

    With an empty cache, all workers would otherwise compile every file at the same time.
    """
    worker = getattr(session.config, "workerinput", None)
    if worker is not None and session.config.args == [TESTS.name] and not session.config.option.markexpr:
        files = sorted(map(str, TESTS.rglob("test_*.py")))
        first = int(worker["workerid"].removeprefix("gw")) * len(files) // worker["workercount"]
        session.config.args = [*files[first:], *files[:first]]


def pytest_collection_finish():
    """Enlarge the scenario cache, so that each process loads each shipped scenario once.

    Also exclude the collected tests from garbage collection, since they last for the whole session.
    """
    from sim.scenario.reader import cache as scenario_cache

    scenario_cache.KEPT_WORLDS, scenario_cache.KEPT_NODES = 40, 400_000
    gc.collect()
    gc.freeze()


@cache
def is_project_file(name: str) -> bool:
    """Return whether a file belongs to the project."""
    path = TESTS.parent / name
    return path.is_relative_to(TESTS.parent) and path.is_file()


def evict_temporary_scenarios():
    """Evict the scenarios that a test wrote, which would otherwise push the shipped ones out of the cache."""
    scenario_cache = sys.modules.get("sim.scenario.reader.cache")
    if scenario_cache is None:
        return
    with scenario_cache._turn:
        own = {id(scenario_cache._memory.pop(key)) for key in [*scenario_cache._memory] if not is_project_file(key[0])}
        for key in [key for key in scenario_cache._worlds if own & key[1]]:
            del scenario_cache._worlds[key]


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


def is_quick(path: Path) -> bool:
    """Return whether a test file or folder is outside `NOT_QUICK`."""
    return not f"{path}{os.sep}".startswith(NOT_QUICK_PREFIXES)


def pytest_ignore_collect(collection_path, config):
    """Skip collecting the files that `-m quick` excludes, which took a fifth as long as the quick tests."""
    if config.option.markexpr == "quick" and not is_quick(collection_path):
        return True
    return None


def pytest_collection_modifyitems(config, items):
    """Mark the quick tests. Order the slowest files first and the others by name."""
    if not config.option.release:
        items[:] = [item for item in items if item.get_closest_marker("release") is None]
    for item in items:
        if is_quick(item.path) and item.get_closest_marker("slow") is None:
            item.add_marker("quick")
    places = {TESTS / name: place for place, name in enumerate(LONGEST)}
    items.sort(key=lambda item: (places.get(item.path, len(places)), item.path))


@pytest.hookimpl(optionalhook=True)
def pytest_xdist_make_scheduler(config, log):
    """Assign whole files to workers in collection order, so that each file's fixtures are built once."""
    from xdist.scheduler import LoadFileScheduling

    config.option.loadscopereorder = False
    return LoadFileScheduling(config, log)


def pytest_terminal_summary(terminalreporter):
    """Warn if the shipped compiled program is out of date, because new users would then have to compile it."""
    from sim.compiler import PLAIN

    if not PLAIN:
        from sim.compiler.program import ASKED, SHIPPED, read_program

        if read_program(SHIPPED) is None or read_program(SHIPPED.with_name(ASKED)) is None:
            terminalreporter.write_line("shipped rules are stale: `python -m sim.engine.build_bitcode` rebuilds them")
