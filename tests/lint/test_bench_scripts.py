"""The scripts in `tests/bench/` are run seldom, and would break unseen."""

import ast
import pkgutil
from pathlib import Path

import pytest
from bench import bench_story

from sim.cli import main
from sim.scenario.load import load

TESTS = Path(__file__).resolve().parents[1]


def test_the_figures_of_a_story_page_can_be_made(monkeypatch, capsys):
    """Every question gets its figure, but one about something that the world does not have."""

    def run_here(*arguments: str) -> str:
        main([*arguments, "--quiet"])
        return capsys.readouterr().out

    monkeypatch.setattr(bench_story, "run", run_here)  # a process for each command would take some seconds
    scenario = load("tutorial").scenario
    asked = bench_story.questions(scenario, runs=4)
    foreign = {"e-foreign": {"share": "fired(karabakh_2020)", "at_least": 0.0, "runs": 4}}
    figures = bench_story.lived("tutorial", scenario, asked | foreign)
    assert figures.keys() == asked.keys()
    assert figures["e-dunmark-votes-no-more"].startswith("1 (")


@pytest.mark.slow
def test_what_a_script_imports_from_the_package_is_there():
    for script in (TESTS / "bench").glob("*.py"):
        for node in ast.parse(script.read_text(encoding="utf-8")).body:
            if isinstance(node, ast.ImportFrom) and node.module.startswith("sim."):
                for name in node.names:
                    pkgutil.resolve_name(f"{node.module}.{name.name}")
