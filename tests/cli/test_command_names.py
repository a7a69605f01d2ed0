"""Finding a command: the help pages, the folded commands and their older names."""

import json
import re
import zipfile
from pathlib import Path

import pytest

from sim.cli import main
from sim.cli.app import ALIASES, COMMANDS

pytestmark = pytest.mark.extended


@pytest.fixture
def printed(capsys, tmp_path, monkeypatch):
    """Run a command line in an empty folder, and return its exit code, output and notices."""
    monkeypatch.chdir(tmp_path)
    return lambda line: (main(line.split()), *capsys.readouterr())


def test_help_has_four_groups_and_no_older_name(printed):
    _, text, _ = printed("--help")
    assert re.findall(r"(?m)^(\w+):\n  (\w+)", text) == [
        ("Play", "play"),
        ("Simulate", "run"),
        ("Write", "new"),
        ("Research", "sweep"),
    ]
    assert not {one.name for one in ALIASES} & set(re.findall(r"(?m)^  (\S+)", text))
    assert "Did you mean 'show rules'?" in printed("rulez")[2]


@pytest.mark.parametrize("name", ["", "show", *(one.name for one in COMMANDS)])
def test_a_help_page_is_tidy(name, printed):
    code, text, _ = printed(f"{name} --help")
    assert code == 0 and text.startswith(f"Usage: article4 {name}")
    assert max(map(len, text.splitlines())) <= 80
    assert not re.search(r"<\w|<=|\d{10}|\w-\n", text)


@pytest.mark.parametrize(
    ("old", "new", "rest"),
    [
        ("why-not", "explain --conditions", "tutorial examination --json --seed 2"),
        ("why-not", "explain --conditions", "tutorial nothing"),
        ("why-not", "explain", "tutorial no-examination"),
        ("test", "check --expect", "tutorial --runs 3"),
        ("pack-world", "pack", "tutorial"),
        ("rules", "show rules", "tutorial"),
        ("power", "show power", "tutorial --json"),
        ("describe", "show description", "tutorial"),
        ("resolve", "show scenario", "tutorial --why title"),
        ("schema", "show schema", "--of record"),
    ],
)
def test_an_older_name_does_what_the_new_one_does(old, new, rest, printed):
    before = printed(f"{old} {rest}")
    assert before[0] != 2 and before == printed(f"{new} {rest}")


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
