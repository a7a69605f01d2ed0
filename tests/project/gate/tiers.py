"""Choose which tests run, by their markers alone, and list what was left out."""

import re
import shutil
from collections import Counter

import pytest

ALTERNATIVES = {"chromium": ("chromium", "chromium-browser", "google-chrome")}
"""Other names under which a program is installed."""
LONGEST_TEST = 400
"""Seconds after which a test fails outside `--release`, so that one that hangs is named instead of stopping the run."""
EXTENDED_FILE = re.compile(r"^pytestmark = \[?pytest\.mark\.extended\b(?!\()", re.MULTILINE)
LACKS = "this machine lacks "


def find_program(name):
    """Return the path of an external program, or None if it is not installed."""
    return next(filter(None, map(shutil.which, ALTERNATIVES.get(name, (name,)))), None)


def excluded_tiers(config):
    """Return the markers whose tests this run leaves out."""
    if config.option.release:
        return ()
    return ("release",) if config.option.extended else ("extended", "release")


def is_left_out(path, config):
    """Return whether a file is marked `extended` as a whole and not wanted. Importing it would only cost time."""
    is_wanted = "extended" not in excluded_tiers(config) or path in named_files(config)
    return not is_wanted and path.match("test_*.py") and EXTENDED_FILE.search(path.read_text(encoding="utf-8")) is not None


def named_files(config):
    """Return the paths on the command line. A file that is named there runs its extended tests too."""
    return {(config.invocation_params.dir / name.partition("::")[0]).resolve() for name in config.option.file_or_dir}


def pytest_ignore_collect(collection_path, config):
    return is_left_out(collection_path, config) or None


def is_marked(item, tier):
    """Return whether a test has a tier's marker. `but=` exempts the cases with these ids."""
    return any("but" not in marker.kwargs or item.callspec.id not in marker.kwargs["but"] for marker in item.iter_markers(tier))


def check_exemptions(items):
    """Raise UsageError if `but=` names no case, because a renamed case would silently leave the default run."""
    unmatched = {}
    for item in items:
        for marker in (*item.iter_markers("extended"), *item.iter_markers("release")):
            for text in marker.kwargs.get("but", ()):
                key = item.nodeid.partition("[")[0], text
                unmatched[key] = unmatched.get(key, True) and item.callspec.id != text
    if errors := [f"{test} has no case {text!r}" for (test, text), is_unmatched in unmatched.items() if is_unmatched]:
        raise pytest.UsageError(*errors)


def pytest_addoption(parser):
    parser.addoption("--extended", action="store_true", help="also run the extended tests; fail if a program is missing")
    parser.addoption("--release", action="store_true", help="like --extended, but run every test")


@pytest.hookimpl(tryfirst=True)  # before `-k` and `-m` remove cases
def pytest_collection_modifyitems(config, items):
    """Deselect the excluded tiers. A test that the command line names always runs."""
    named = tuple(argument.partition("::")[2] for argument in config.args if "::" in argument)
    if not named:
        check_exemptions(items)
    tiers, files, wanted, left_out = excluded_tiers(config), named_files(config), [], []
    for item in items:
        is_excluded = any(is_marked(item, tier) for tier in tiers if tier == "release" or item.path not in files)
        if tiers and item.get_closest_marker("timeout") is None:
            item.add_marker(pytest.mark.timeout(LONGEST_TEST))
        (left_out if is_excluded and not item.name.startswith(named) else wanted).append(item)
    config.hook.pytest_deselected(items=left_out)
    items[:] = wanted


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup(item):
    """Skip a test whose programs are missing, before its fixtures start them."""
    missing = [name for marker in item.iter_markers("needs") for name in marker.args if find_program(name) is None]
    if missing and "extended" not in excluded_tiers(item.config):
        pytest.fail(f"{LACKS}{', '.join(missing)}; docs/development.md#testing lists the packages", pytrace=False)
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
