"""Loading the user's code, and interrupting it."""

import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from importlib.util import find_spec

import pytest

from sim.utils.time_limit import TimeLimitExceeded, time_limit
from sim.utils.user_code import UserCodeError, load_object, source_of


def test_a_file_is_loaded_again_once_it_has_changed(tmp_path):
    file = tmp_path / "rule.py"
    file.write_text("class Rule:\n    weight = 1\n")
    first = load_object(f"{file}:Rule")
    assert load_object(f"{file}:Rule") is first
    file.write_text("class Rule:\n    weight = 2\n")
    assert (first.weight, load_object(f"{file}:Rule").weight) == (1, 2)
    assert source_of(load_object(f"{file}:Rule")) == file.read_text()


@pytest.mark.parametrize(
    ("source", "name", "message"),
    [
        ("class Rule: pass", "Rul", "has no Rul; did you mean Rule?"),
        ("class Rule pass", "Rule", r"SyntaxError: .* \(rule.py, line 1\)"),
        ("\nimport no_such_module", "Rule", r"ModuleNotFoundError: .* \(rule.py, line 2\)"),
        ("raise SystemExit(3)", "Rule", "SystemExit: 3"),
        ("", "", "write FILE.py:NAME"),
        (None, "Rule", "there is no file"),
    ],
)
def test_code_that_cannot_be_loaded_is_explained(tmp_path, source, name, message):
    if source is not None:
        (tmp_path / "rule.py").write_text(source)
    with pytest.raises(UserCodeError, match=message):
        load_object(f"{tmp_path / 'rule.py'}:{name}")


def test_a_thread_never_gets_a_module_that_is_half_loaded(tmp_path):
    (tmp_path / "slow.py").write_text("import time\ntime.sleep(0.2)\nclass Rule: pass\n")
    with ThreadPoolExecutor(2) as threads:
        first, second = threads.map(load_object, [f"{tmp_path / 'slow.py'}:Rule"] * 2)
    assert first is second


def spin():
    while True:
        try:  # noqa: SIM105
            sum(range(100))
        except Exception:
            pass


@pytest.mark.parametrize("work", [spin, lambda: time.sleep(600)])
def test_a_time_limit_interrupts_loops_and_blocking_calls(work):
    with pytest.raises(TimeLimitExceeded), time_limit(0.05):
        work()
    time.sleep(0.15)  # and nothing is raised after the block


def test_a_time_limit_interrupts_another_thread():
    caught = []

    def work():
        try:
            with time_limit(0.05):
                spin()
        except TimeLimitExceeded:
            caught.append(True)

    thread = threading.Thread(target=work, daemon=True)
    thread.start()
    thread.join(30)
    assert caught


def test_a_library_cannot_import_a_file_beside_an_agent_but_the_agent_finds_its_package(tmp_path, monkeypatch):
    monkeypatch.setattr(sys, "path", [*sys.path])
    (tmp_path / "own_package").mkdir()
    files = {"plain": "import beside as Rule", "beside": "", "optional": "", "user": "import own_package.part as Rule"}
    for name, text in (files | {"own_package/part": ""}).items():
        (tmp_path / f"{name}.py").write_text(text)
    load_object(f"{tmp_path}/plain.py:Rule")
    assert find_spec("optional") is None
    assert load_object(f"{tmp_path}/user.py:Rule").__name__ == "own_package.part"
