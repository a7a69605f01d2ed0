"""Measure the CPU time of every test, report it by folder, and derive the `slow` marker and the order of files from it."""

import json
import os
import time
from collections import Counter
from pathlib import Path

import pytest

RECORDED = Path(__file__).with_name("cpu_times.json")
"""The committed times: of every file, and of every slow test. `--save-times` updates them."""
LAST_RUN = Path("build", "cpu_times.json")
"""The times of every test in the latest run, relative to the checkout."""
SLOW_SECONDS = 0.5
SLOWEST_SHOWN = 20


def cpu_seconds():
    """Return the CPU time of this process and of the child processes that it has waited for."""
    times = os.times()
    return time.process_time() + times.children_user + times.children_system


def read_recorded():
    return json.loads(RECORDED.read_text(encoding="utf-8"))


def file_of(test):
    return test.partition("::")[0]


def folder_of(test):
    """Return the folder under `tests` that holds a test, or `tests` itself."""
    return "/".join(file_of(test).split("/")[:-1][:2]) or "."


def add_up(seconds, key):
    totals = Counter()
    for test, spent in seconds.items():
        totals[key(test)] += spent
    return totals


def merge_times(recorded, seconds, root):
    """Return the recorded times with those of a run. Files that the run did not visit keep theirs, if they still exist."""
    visited = add_up(seconds, file_of)
    measured = {"files": visited, "slow": {test: spent for test, spent in seconds.items() if spent >= SLOW_SECONDS}}
    merged = {}
    for part, times in measured.items():
        others = {name: spent for name, spent in recorded[part].items() if file_of(name) not in visited}
        times = {name: spent for name, spent in others.items() if (root / file_of(name)).is_file()} | times
        merged[part] = {name: round(times[name], 1) for name in sorted(times)}
    return merged


class Stopwatch:
    """Puts the CPU time of each phase on its report, which also travels from a parallel worker to the main process."""

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_protocol(self):
        self.started = cpu_seconds()

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_makereport(self):
        report = yield
        now = cpu_seconds()
        report.cpu_seconds, self.started = now - self.started, now
        return report


class Summary:
    """Collects the times in the main process, prints them and writes them."""

    def __init__(self):
        self.seconds = Counter()

    def pytest_runtest_logreport(self, report):
        self.seconds[report.nodeid] += getattr(report, "cpu_seconds", 0.0)  # the report of a crashed worker has none

    def pytest_terminal_summary(self, terminalreporter, config):
        if not self.seconds:
            return
        write = terminalreporter.write_line
        terminalreporter.section(f"CPU time: {self.seconds.total():.1f} s")
        counts = Counter(map(folder_of, self.seconds))
        for folder, spent in add_up(self.seconds, folder_of).most_common():
            write(f"{spent:7.1f} s  {folder} ({counts[folder]} tests)")
        slowest = [(test, spent) for test, spent in self.seconds.most_common(SLOWEST_SHOWN) if spent >= SLOW_SECONDS]
        if slowest:
            terminalreporter.section("slowest tests", "-")
        for test, spent in slowest:
            write(f"{spent:7.1f} s  {test}")
        try:
            write_json(config.rootpath / LAST_RUN, {test: round(spent, 3) for test, spent in self.seconds.most_common()})
        except OSError as error:  # a read-only checkout can still be tested
            write(f"the times were not written: {error}")
        if config.option.save_times:
            write_json(RECORDED, merge_times(read_recorded(), self.seconds, config.rootpath))


def write_json(path, value):
    path.parent.mkdir(exist_ok=True)
    path.write_text(json.dumps(value, indent=1) + "\n", encoding="utf-8")


def pytest_addoption(parser):
    parser.addoption("--save-times", action="store_true", help=f"update {RECORDED.name} for the files of this run")


def pytest_configure(config):
    config.pluginmanager.register(Stopwatch())
    if not hasattr(config, "workerinput"):
        config.pluginmanager.register(Summary())


@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(config, items):
    """Mark the slow tests. In a parallel run, start the dearest files first, so that no worker ends alone with one."""
    recorded = read_recorded()
    for item in items:
        if item.nodeid in recorded["slow"]:
            item.add_marker("slow")
    if hasattr(config, "workerinput"):
        items.sort(key=lambda item: (-recorded["files"].get(file_of(item.nodeid), 0.0), item.path))
