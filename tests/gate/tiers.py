"""Choose which tests run, by the markers `extended`, `release` and `needs`, and list what was left out."""

import shutil
from collections import Counter

import pytest

ALTERNATIVES = {"chromium": ("chromium", "chromium-browser", "google-chrome")}
"""Other names under which a program is installed."""
LACKS = "this machine lacks "


def find_program(name):
    """Return the path of an external program, or None if it is not installed."""
    return next(filter(None, map(shutil.which, ALTERNATIVES.get(name, (name,)))), None)


def excluded_tiers(config):
    """Return the markers whose tests this run leaves out."""
    if config.option.release:
        return ()
    return ("release",) if config.option.extended else ("extended", "release")


def pytest_addoption(parser):
    parser.addoption("--extended", action="store_true", help="also run the tests marked `extended`; fail if a program is missing")
    parser.addoption("--release", action="store_true", help="like --extended, and also run the tests marked `release`")


def pytest_collection_modifyitems(config, items):
    """Deselect the excluded tiers. A test that the command line names always runs."""
    named = tuple(argument.partition("::")[2] for argument in config.args if "::" in argument)
    wanted, left_out = [], []
    for item in items:
        is_excluded = any(map(item.get_closest_marker, excluded_tiers(config)))
        (left_out if is_excluded and not item.name.startswith(named) else wanted).append(item)
    config.hook.pytest_deselected(items=left_out)
    items[:] = wanted


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup(item):
    """Skip a test whose programs are missing, before its fixtures start them."""
    missing = [name for marker in item.iter_markers("needs") for name in marker.args if find_program(name) is None]
    if missing and "extended" not in excluded_tiers(item.config):
        pytest.fail(f"{LACKS}{', '.join(missing)}; docs/development/testing.md lists the packages", pytrace=False)
    if missing:
        pytest.skip(LACKS + ", ".join(missing))


def pytest_terminal_summary(terminalreporter, config):
    """List the tests that were left out for lack of a program, and the tiers that did not run."""
    left_out = Counter()
    for report in terminalreporter.stats.get("skipped", ()):
        _, lacks, programs = report.longrepr[2].partition(LACKS)
        if lacks:
            left_out[programs, report.nodeid.partition("[")[0]] += 1
    if left_out:
        terminalreporter.section("left out for lack of a program")
    for (programs, test), count in sorted(left_out.items()):
        terminalreporter.write_line(f"{programs}: {test}" + (f" ({count} cases)" if count > 1 else ""))
    if tiers := excluded_tiers(config):
        terminalreporter.write_line(f"not run: the tests that {' and '.join(f'--{tier}' for tier in tiers)} would add")
