"""Finding a command: the help pages and the folded commands."""

import json
import re
import zipfile
from pathlib import Path

import pytest

from sim.cli import main
from sim.cli.app import COMMANDS

pytestmark = pytest.mark.extended


@pytest.fixture
def printed(capsys, tmp_path, monkeypatch):
    """Run a command line in an empty folder, and return its exit code, output and notices."""
    monkeypatch.chdir(tmp_path)
    return lambda line: (main(line.split()), *capsys.readouterr())


def test_help_has_four_groups(printed):
    _, text, _ = printed("--help")
    assert re.findall(r"(?m)^(\w+):\n  (\w+)", text) == [
        ("Play", "play"),
        ("Simulate", "run"),
        ("Write", "new"),
        ("Research", "sweep"),
    ]
    assert "Did you mean 'show rules'?" in printed("rulez")[2]


@pytest.mark.parametrize("name", ["", "show", *(one.name for one in COMMANDS)])
def test_a_help_page_is_tidy(name, printed):
    code, text, _ = printed(f"{name} --help")
    assert code == 0 and text.startswith(f"Usage: article4 {name}")
    assert max(map(len, text.splitlines())) <= 80


def test_pack_tells_a_scenario_from_its_results(printed):
    printed("new mine")
    assert printed("pack mine")[0] == 0 and Path("mine.article4world").is_file()
    printed("batch mine --runs 2 --jobs 1 --out mine/out")
    assert "to pack the scenario" in printed("pack mine")[2] and Path("mine.zip").is_file()
    assert printed("pack mine --out again.article4world")[0] == 0
    with zipfile.ZipFile("again.article4world") as packed:
        assert not any(name.endswith(".parquet") for name in packed.namelist())


def test_the_real_timeline_leads_the_scenarios(printed):
    assert [one["id"] for one in json.loads(printed("scenarios --json")[1])[:3]] == ["real-timeline", "preserved-ussr", "siberia"]


def test_voting_power_is_that_of_the_treaty_in_force(printed):
    code, text, notice = printed("show power real-timeline --json")
    council = json.loads(text)[0]
    assert (code, council["on"], len(council["members"])) == (0, "1995-01-01", 9) and "1992-05-15" in notice
