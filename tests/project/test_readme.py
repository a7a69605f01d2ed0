"""The README's words are carried out as they stand: in a fresh copy, in the order of the page, by the shell of a newcomer.

The one exception is the test command of the README: continuous integration runs it to the letter, and this test with it. So the
packages that Article 4 needs were installed a minute ago: they are lent to the newcomer's environment instead of being installed
again. That the project declares every one of them is a test of its own.
"""

import ast
import atexit
import os
import re
import shutil
import subprocess
import sys
import tempfile
import tomllib
from collections.abc import Iterable
from functools import cache
from importlib.metadata import packages_distributions
from pathlib import Path

import numpy
import pytest

ROOT = Path(__file__).resolve().parents[2]
BLOCK = re.compile(r"^```(\w+)\n(.*?)^```$", re.MULTILINE | re.DOTALL)
LEFT_OUT = shutil.ignore_patterns(
    ".git", ".venv", "venv", "out", "out-*", "__pycache__", ".*_cache", ".hypothesis", "build", "dist"
)
MINUTES_A_BLOCK = 20


def blocks(language: str) -> list[str]:
    """The code blocks of the README in a language."""
    return [text for found, text in BLOCK.findall((ROOT / "README.md").read_text(encoding="utf-8")) if found == language]


@cache
def lent() -> str:
    """A folder that lends the packages of this environment to another, behind its own: pip finds them installed."""
    folder = tempfile.mkdtemp(prefix="article4-lent-")
    atexit.register(shutil.rmtree, folder, ignore_errors=True)
    line = f"import sys; sys.path.append({str(Path(numpy.__file__).parents[1])!r})"
    (Path(folder) / "sitecustomize.py").write_text(line, encoding="utf-8")
    return folder


def carry_out(command: list[str], where: Path) -> str:
    """What a command prints; it must end well."""
    environment = {name: value for name, value in os.environ.items() if not name.startswith(("PYTEST", "COV", "PYTHONPATH"))}
    environment |= {"PIP_NO_COMPILE": "1", "PYTHONPATH": lent()}
    done = subprocess.run(
        command, cwd=where, env=environment, capture_output=True, text=True, timeout=60 * MINUTES_A_BLOCK, check=False
    )  # fmt: skip
    assert done.returncode == 0, f"{command}\n{done.stdout[-3000:]}\n{done.stderr[-3000:]}"
    return done.stdout


@pytest.fixture(scope="module")
def newcomer(tmp_path_factory):
    """A fresh copy in which the README's blocks have been carried out, with what each printed."""
    copy = tmp_path_factory.mktemp("newcomer") / "article4"
    shutil.copytree(ROOT, copy, ignore=LEFT_OUT)
    return copy, {block: carry_out(["bash", "-ec", block], copy) for block in blocks("sh") if "pytest" not in block}


def test_the_page_has_only_blocks_that_are_carried_out_or_shown():
    languages = {language for language, _ in BLOCK.findall((ROOT / "README.md").read_text(encoding="utf-8"))}
    assert {"sh", "python"} <= languages <= {"sh", "python", "text", "yaml"}


def test_the_what_if_is_the_one_that_the_tutorial_runs():
    what_if = blocks("yaml")[0]
    assert BLOCK.findall((ROOT / "docs" / "first-scenario.md").read_text(encoding="utf-8"))[0] == ("yaml", what_if)


@pytest.mark.extended
def test_the_agent_prints_what_the_page_shows(capsys):
    (example,) = blocks("python")
    exec(compile(example, "README.md", "exec"), {"__name__": "example"})
    assert capsys.readouterr().out in blocks("text")


def test_the_map_of_the_source_names_every_package_and_only_files_that_exist():
    source = ROOT / "sim"
    page = (source / "README.md").read_text(encoding="utf-8")
    assert set(re.findall(r"^\| `(\w+)` \|", page, re.M)) == {path.parent.name for path in source.glob("*/__init__.py")}
    assert [path for path in re.findall(r"`([\w/]+\.py)`", page) if not (source / path).is_file()] == []


def test_the_table_of_dependencies_names_each_one_and_the_extras_are_told():
    project = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["project"]
    extras = project["optional-dependencies"]
    page = (ROOT / "docs" / "development.md").read_text(encoding="utf-8")
    table = page[page.index("## Dependencies") : page.index("Extras:")]
    rows = {re.sub(r" \(.*", "", name) for row in re.findall(r"^\| (.*?) \|", table, re.M) for name in row.split(", ")}
    needed = {re.split(r"[<>=\[]", entry)[0] for entry in project["dependencies"]}
    assert rows - {"Package", "---"} == needed
    assert set(extras) == {"agents", "mcp", "pandas", "cluster", "figures", "viz", "docs", "test", "dev"}
    assert set(re.findall(r"`(\w+)` \(", page[page.index("Extras:") :].split("\n\n")[0])) == set(extras)
    for entry in [*project["dependencies"], *(entry for extra in extras.values() for entry in extra)]:
        assert "<" in entry or entry.startswith("article4[") or entry.startswith("types-"), f"{entry} has no upper bound"


NEED_AN_EXTRA = ("mcp_server.py", "environment.py", "article4_v1.py", "summits_v1.py", "single_seat.py", "features.py", "viz.py")
"""Modules that are imported only on request, behind a message that names the extra."""


def imported(nodes: Iterable[ast.AST]) -> set[str]:
    """The foreign packages that some lines import."""
    names = {name.name for node in nodes if isinstance(node, ast.Import) for name in node.names}
    names |= {node.module or "" for node in nodes if isinstance(node, ast.ImportFrom) and not node.level}
    return {name.partition(".")[0] for name in names} - set(sys.stdlib_module_names) - {"sim", "pydantic_core"}


def provided(entries: Iterable[str]) -> set[str]:
    """What can be imported where these packages are installed."""
    wanted = {re.split(r"[<>=\[]", entry)[0].lower().replace("_", "-") for entry in entries}
    makers = packages_distributions()
    return {name for name, made_by in makers.items() if wanted & {one.lower().replace("_", "-") for one in made_by}}


@pytest.mark.extended
def test_every_package_that_is_imported_is_declared():
    """Without extras everything begins, and no function needs a package that no extra brings."""
    project = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["project"]
    extras = project["optional-dependencies"]
    always = provided(project["dependencies"])
    somewhere = always | provided(entry for name in ("agents", "mcp", "cluster", "figures") for entry in extras[name])
    somewhere |= {"pandas", "solara"}  # through `mesa` and `mesa[viz]`
    for path in (ROOT / "sim").rglob("*.py"):
        tree = ast.parse(path.read_text(encoding="utf-8"))
        assert imported([*ast.walk(tree)]) <= somewhere, path
        assert imported(tree.body) <= (somewhere if path.name in NEED_AN_EXTRA else always), path


@pytest.mark.release
def test_the_first_block_does_the_main_job(newcomer):
    copy, printed = newcomer
    assert blocks("text")[0] in printed[blocks("sh")[0]]
    for name in ("report.html", "grid.csv"):
        assert (copy / "worlds" / name).is_file()


@pytest.mark.release
@pytest.mark.parametrize(("name", "promised"), [("invasion", "Afghanistan attacks Tajikistan"), ("liberal", "before  after")])
def test_the_what_ifs_run_after_the_quick_start(newcomer, name, promised):
    copy, _ = newcomer
    [what_if] = (block for block in blocks("yaml") if block.startswith(f"# {name}.yaml"))
    (copy / f"{name}.yaml").write_text(what_if, encoding="utf-8")
    [command] = re.findall(rf"`([^`]* batch {name}.yaml[^`]*)`", (copy / "README.md").read_text(encoding="utf-8"))
    assert promised in carry_out(["bash", "-ec", command], copy)


@pytest.mark.release
def test_the_sweep_of_treaties_prints_what_the_page_shows(newcomer):
    copy, _ = newcomer
    (copy / "invasion.yaml").write_text(blocks("yaml")[0], encoding="utf-8")
    [command] = re.findall(r"`([^`]* sweep invasion.yaml[^`]*)`", (copy / "README.md").read_text(encoding="utf-8"))
    [shown] = (block for block in blocks("text") if "designs" in block)
    assert shown in carry_out(["bash", "-ec", command], copy)


def test_continuous_integration_runs_exactly_the_test_command():
    assert blocks("sh")[1].strip() in (ROOT / ".ci" / "run").read_text(encoding="utf-8")


@pytest.mark.release
def test_shell_blocks_print_what_they_promise(newcomer):
    _, printed = newcomer
    text = "\n".join(printed.values())
    for promised in ("3 scenarios under 2 voting rules", "1992-05-15", "Charter 12", "approves troops for Kyrgyzstan"):
        assert promised in text, promised


@pytest.mark.parametrize("block", blocks("python"), ids=range(len(blocks("python"))))
@pytest.mark.release
def test_python_blocks_run_from_another_folder(newcomer, tmp_path, block):
    copy, _ = newcomer
    assert "1992-05-15" in carry_out([str(copy / ".venv/bin/python"), "-W", "error::FutureWarning", "-c", block], tmp_path)


@pytest.mark.release
def test_an_installed_package_finds_its_scenarios_from_another_folder(newcomer, tmp_path):
    copy, _ = newcomer
    assert "real-timeline" in carry_out([str(copy / ".venv/bin/article4"), "scenarios"], tmp_path)
    where = carry_out([str(copy / ".venv/bin/python"), "-c", "import sim; print(sim.__file__)"], tmp_path)
    assert "site-packages" in where


@pytest.mark.release
def test_an_installed_package_checks_its_scenarios_and_caches_the_parsed_files(newcomer, tmp_path, monkeypatch):
    copy, _ = newcomer
    monkeypatch.setenv("ARTICLE4_CACHE", str(tmp_path / "cache"))
    assert "no problems" in carry_out([str(copy / ".venv/bin/article4"), "check", "real-timeline", "nato"], tmp_path)
    assert [*tmp_path.glob("cache/documents/*")]
    assert not (copy / "sim" / "_shipped").exists()


@pytest.mark.release
def test_an_installed_package_has_all_that_the_game_shows(newcomer, tmp_path):
    """Fonts, icons, scenes, texts and the entry for a desktop's menu: the game begins without the checkout."""
    copy, _ = newcomer
    shown = carry_out([str(copy / ".venv/bin/article4"), "shot", "tutorial", "--panel", "tutorial", "--text"], tmp_path)
    assert "Do you go?" in shown and "Almaty is burning" in shown
    for file in ("applications/article4.desktop", "icons/hicolor/256x256/apps/article4.png"):
        assert (copy / ".venv" / "share" / file).is_file(), file
