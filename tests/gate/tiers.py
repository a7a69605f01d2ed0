"""Choose which tests run: the `release` marker, the `needs` marker, and the list of what was left out."""

import os
import shutil
from collections import Counter

import pytest

ALTERNATIVES = {"chromium": ("chromium", "chromium-browser", "google-chrome")}
"""Other names under which a program is installed."""
LACKS = "this machine lacks "
REQUIRE_TOOLS = "ARTICLE4_REQUIRE_TOOLS"
"""The environment variable that makes a missing program a failure. `.ci/run` sets it."""


def find_program(name):
    """Return the path of an external program, or None if it is not installed."""
    return next(filter(None, map(shutil.which, ALTERNATIVES.get(name, (name,)))), None)


def pytest_addoption(parser):
    parser.addoption("--release", action="store_true", help="also run the tests marked `release`; fail on a missing program")


def pytest_collection_modifyitems(config, items):
    """Deselect the `release` tests, unless the option or the test's own id asks for them."""
    if config.option.release:
        return
    named = tuple(argument.rpartition("::")[2] for argument in config.args if "::" in argument)
    wanted, left_out = [], []
    for item in items:
        is_wanted = item.get_closest_marker("release") is None or item.nodeid.rpartition("::")[2].startswith(named)
        (wanted if is_wanted else left_out).append(item)
    config.hook.pytest_deselected(items=left_out)
    items[:] = wanted


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup(item):
    """Skip a test whose programs are missing, before its fixtures start them."""
    missing = [name for marker in item.iter_markers("needs") for name in marker.args if find_program(name) is None]
    if missing and (item.config.option.release or os.environ.get(REQUIRE_TOOLS)):
        pytest.fail(f"{LACKS}{', '.join(missing)}; docs/development/testing.md lists the packages", pytrace=False)
    if missing:
        pytest.skip(LACKS + ", ".join(missing))


def pytest_terminal_summary(terminalreporter):
    """List the tests that were left out for lack of a program."""
    left_out = Counter()
    for report in terminalreporter.stats.get("skipped", ()):
        _, lacks, programs = report.longrepr[2].partition(LACKS)
        if lacks:
            left_out[programs, report.nodeid.partition("[")[0]] += 1
    if left_out:
        terminalreporter.section("left out for lack of a program")
    for (programs, test), count in sorted(left_out.items()):
        terminalreporter.write_line(f"{programs}: {test}" + (f" ({count} cases)" if count > 1 else ""))
