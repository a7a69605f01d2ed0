"""The manual builds, its examples run, and the commands and files that it names exist."""

import os
import re
import shlex
import subprocess
import sys
import tomllib
from functools import cache
from pathlib import Path

import pytest

from sim.cli import main
from sim.cli.app import COMMANDS, Commands
from sim.scenario.diagnostic_codes import ENTRIES, link_to
from sim.scenario.reader.discovery import shipped

pytestmark = pytest.mark.extended

ROOT = Path(__file__).resolve().parents[2]
DOCS = ROOT / "docs"
CALL = re.compile(
    r"article4 (?!needs |saved game)((?:show )?[a-z][a-z-]*)([^`\n]*)"
)  # except an error message and a file signature
PAGES = [ROOT / "README.md", *sorted(DOCS.rglob("*.md"))]
WRITTEN = [page for page in PAGES[1:] if "\n<!-- generated: " not in page.read_text(encoding="utf-8")]
EXAMPLES = [page for page in WRITTEN if page.name not in ("install.md", "development.md")]
"""The pages whose code blocks are run. `test_readme.py` covers installation."""
FEW_RUNS = 4


def page_id(page):
    return page.relative_to(ROOT).as_posix()


def blocks(page, language):
    return re.findall(rf"^```{language}\n(.*?)^```$", page.read_text(encoding="utf-8"), re.MULTILINE | re.DOTALL)


@cache
def options_of(name):
    return {"--help"} | {
        option for parameter in Commands()[name].params for option in (*parameter.opts, *parameter.secondary_opts)
    }


@pytest.mark.parametrize("page", PAGES, ids=page_id)
def test_commands_options_and_scenarios_exist(page):
    for name, rest in CALL.findall(page.read_text(encoding="utf-8")):
        assert name in [one.name for one in COMMANDS], name
        unknown = set(re.findall(r"(?<!\S)--[a-z-]+", rest)) - options_of(name)
        assert not unknown, f"article4 {name} has no {unknown}"
        scenarios = set(re.findall(r"(?<!\S)[a-z]+(?:-[a-z0-9]+)+(?!\S)", rest))
        assert scenarios <= {*shipped(), "my-world", "shots-at-the-weir", "warsaw-pact"}


@pytest.mark.parametrize("page", PAGES, ids=page_id)
def test_source_files_exist(page):
    paths = re.findall(r"(?<![\w/])(?:sim|tests|assets|scenarios)/[\w/-]+\.(?:py|yaml|csv|txt|json)\b", page.read_text("utf-8"))
    assert [path for path in paths if not (ROOT / path).is_file()] == []


def test_examples_do_not_share_a_result_folder():
    """A folder refuses another request, so a reader who tries the examples in turn needs a new one for each."""
    requests = {}
    for page in [PAGES[0], *EXAMPLES, *sorted(ROOT.glob("scenarios/*/README.md"))]:
        text = re.sub(r"(?s)<!-- figures: .*?<!-- end of figures -->", "", page.read_text(encoding="utf-8"))
        for name, rest in CALL.findall(text):
            if name in ("batch", "compare", "sweep") and re.match(" [a-z]", rest):
                given = re.search(r"--out (\S+)", rest)
                folder = given[1] if given else next(one.default for one in Commands()[name].params if "--out" in one.opts)
                requests.setdefault(str(folder), set()).add(re.sub(r" --(outcome|shard) \S+", "", rest))
    assert requests
    assert {folder: calls for folder, calls in requests.items() if len(calls) > 1} == {}


def test_the_scenario_index_lists_every_shipped_scenario():
    index = (ROOT / "scenarios" / "README.md").read_text(encoding="utf-8")
    assert set(re.findall(r"^\| \[`([\w-]+)`\]", index, re.MULTILINE)) == set(shipped())


def test_the_package_metadata_agrees_with_the_credits():
    project = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["project"]
    credits = (DOCS / "credits.md").read_text(encoding="utf-8")
    named = set(re.findall(r"`(MIT|ISC|(?:OFL|CC|Bitstream|LicenseRef)-[\w.-]+)`", credits))
    assert set(project["license"].split(" AND ")) == named
    declared = {path for pattern in project["license-files"] for path in ROOT.glob(pattern)}
    texts = {path for folder in ("assets", "scenarios") for path in (ROOT / folder).rglob("LICENSE*")}
    assert declared == {ROOT / "LICENSE", DOCS / "credits.md", *texts}
    assert [path.name for path in texts if path.name not in credits] == []


def test_the_site_builds_with_its_generated_reference(tmp_path):
    """A strict build fails on any broken link or anchor."""
    command = [sys.executable, "-m", "mkdocs", "build", "--strict", "--site-dir", tmp_path]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, timeout=600)
    assert done.returncode == 0, done.stderr

    def html(name):
        return (tmp_path / "reference" / f"{name}.html").read_text(encoding="utf-8")

    assert all(f"article4 {one.name} " in html("cli") for one in COMMANDS)
    assert "AllianceModel.step()" in html("python-api") and 'id="hindcast"' in html("python-api")
    assert "offer_peacekeepers" in html("scenario-format") and "days_in_place" in html("result-files")
    for entry in ENTRIES:
        assert link_to(entry.key) == f"docs/reference/diagnostics.md#{entry.key}"
        assert f'id="{entry.key}"' in html("diagnostics")


@pytest.mark.parametrize("page", [page for page in EXAMPLES if blocks(page, "sh")], ids=page_id)
def test_shell_examples_run(page, tmp_path, monkeypatch, capsys, pytestconfig):
    """Commands run in this process, which saves starting Python for each. Only a release makes all their runs."""
    monkeypatch.chdir(tmp_path)
    for block in blocks(page, "yaml"):
        if named := re.match(r"# (\S+\.yaml)\n", block):
            (tmp_path / named[1]).write_text(block, encoding="utf-8")
    for line in "".join(blocks(page, "sh")).splitlines():
        program, *arguments = shlex.split(line)
        assert program == "article4"
        if "--runs" in arguments and not pytestconfig.option.release:
            count = arguments.index("--runs") + 1
            arguments[count] = str(min(int(arguments[count]), FEW_RUNS))
        assert main(arguments) == 0, capsys.readouterr().err
        if "--out" in arguments:
            assert (tmp_path / arguments[arguments.index("--out") + 1]).exists()


@pytest.mark.parametrize("page", [page for page in EXAMPLES if blocks(page, "python")], ids=page_id)
def test_python_examples_run(page, tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    for block in blocks(page, "python"):
        exec(compile(block, page.name, "exec"), {"__name__": "example"})
        assert capsys.readouterr().out


@pytest.mark.release
def test_the_example_study_runs(tmp_path):
    here = Path(sys.executable).parent
    environment = os.environ | {"PATH": f"{here}{os.pathsep}{os.environ['PATH']}"}
    command = [DOCS / "studies" / "june-2010.sh", tmp_path / "study", "10"]
    done = subprocess.run(command, env=environment, cwd=tmp_path, capture_output=True, text=True, timeout=900)
    assert done.returncode == 0, done.stderr
    page = (tmp_path / "study" / "report.html").read_text(encoding="utf-8")
    assert "Effect of each change" in page and "Does the difference between the scenarios hold?" in page
    assert (tmp_path / "study.zip").is_file() and [*(tmp_path / "study" / "figures").glob("*.pdf")]
    assert len((DOCS / "studies" / "june-2010.sh").read_text().splitlines()) < 40
