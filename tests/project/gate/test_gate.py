"""The gate's own plugins, run on a small suite."""

import json

import pytest
from project.gate import cpu_times, tiers

SUITE = """
import subprocess, sys
import pytest

def test_plain(): pass

def test_busy_child():
    subprocess.run([sys.executable, "-S", "-c", "import time\\nwhile time.process_time() < 0.6: pass"], check=True)

@pytest.mark.extended
def test_install(): pass

@pytest.mark.release
def test_long(): pass

@pytest.mark.needs("no-such-program")
def test_window(): pass
"""


@pytest.fixture
def run(pytester, monkeypatch):
    monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")
    monkeypatch.setattr(cpu_times, "RECORDED", pytester.makefile(".json", '{"files": {}, "slow": {}}'))
    pytester.makepyfile(test_suite=SUITE)
    pytester.makeini("[pytest]\nmarkers =\n extended\n release\n needs\n slow")
    return lambda *options: pytester.runpytest_inprocess(*options, plugins=[tiers, cpu_times])


def test_a_missing_program_is_listed_and_release_tests_are_left_out(run):
    result = run("-k", "not busy")
    result.assert_outcomes(passed=1, skipped=1, deselected=3)
    result.stdout.fnmatch_lines(["*left out for lack of a program*", "no-such-program: test_suite.py::test_window"])


def test_some_cases_are_exempt_and_must_exist(run, pytester):
    cases = "import pytest\n@pytest.mark.release(but=[%r])\n@pytest.mark.parametrize('n', ['one', 'two'])\ndef test_it(n): pass"
    pytester.makepyfile(test_exempt=cases % "two", test_renamed=cases % "three")
    run("test_exempt.py", "-vv").stdout.fnmatch_lines(["*test_it[[]two] PASSED*", "*1 passed, 1 deselected*"])
    run("test_renamed.py").stderr.fnmatch_lines(["*test_it has no case 'three'"])


def test_a_file_that_is_extended_as_a_whole_is_imported_only_if_it_runs(run, pytester):
    lines = ("import pytest", "pytestmark = pytest.mark.extended", "open('imported', 'w').close()", "def test_all(): pass")
    pytester.makepyfile(test_whole="\n".join(lines))
    run("-k", "test_all").assert_outcomes(passed=0)
    assert not (pytester.path / "imported").exists()
    run("-k", "test_all", "--extended").assert_outcomes(passed=1)
    run("test_whole.py").assert_outcomes(passed=1)


def test_a_named_file_runs_its_extended_tests_but_not_those_of_a_release(run):
    run("test_suite.py", "-k", "install or long").assert_outcomes(passed=1, deselected=4)


def test_a_release_test_runs_when_it_is_named(run):
    run("test_suite.py::test_long").assert_outcomes(passed=1)


def test_a_missing_program_fails_a_release_and_continuous_integration(run):
    run("--release", "-k", "not busy").assert_outcomes(passed=3, errors=1)
    run("--extended", "-k", "not busy").assert_outcomes(passed=2, errors=1)


def test_the_time_of_a_child_process_is_recorded_and_marks_its_test_as_slow(run):
    run("--save-times").stdout.fnmatch_lines(["*CPU time: *", "*slowest tests*", "* s  test_suite.py::test_busy_child"])
    assert json.loads(cpu_times.LAST_RUN.read_text())["test_suite.py::test_busy_child"] >= 0.5
    run("-m", "not slow").assert_outcomes(passed=1, skipped=1, deselected=3)


def test_saving_keeps_other_files_and_forgets_deleted_ones(tmp_path):
    (tmp_path / "other.py").touch()
    recorded = {"files": {"other.py": 3.0, "gone.py": 2.0, "run.py": 9.0}, "slow": {"other.py::a": 3.0, "run.py::old": 9.0}}
    assert cpu_times.merge_times(recorded, {"run.py::a": 1.0, "run.py::b": 0.2}, tmp_path) == {
        "files": {"other.py": 3.0, "run.py": 1.2},
        "slow": {"other.py::a": 3.0, "run.py::a": 1.0},
    }
