"""An unchanged scenario is checked once, and the cache never changes a result."""

import os
import re
import shutil
import subprocess
import sys
from collections import OrderedDict
from pathlib import Path

import pytest

from sim.cli import main
from sim.scenario import load as loading
from sim.scenario import result_cache
from sim.scenario.build import build
from sim.scenario.load import examine, load
from sim.scenario.reader.discovery import find, scenario_folder
from sim.scenario.start_cache import start_for_runs
from sim.scenario.watched_files import WatchedFiles
from sim.utils import cache_dirs
from sim.utils.asset_paths import asset_folder

ROOT = Path(__file__).resolve().parents[2]
MINIMAL = ROOT / "tests" / "worlds" / "minimal.yaml"
RELEASED = ROOT / "tests" / "released"
MOD = "format: 4\nid: mod\ntitle: A mod\nextends: base\ninclude: [more.yaml]\n"


@pytest.fixture(autouse=True)
def stored(tmp_path, monkeypatch):
    """The empty folder of the disk cache. The cache in memory is off, so that each command is like a new process."""
    folder = tmp_path / "cache"
    folder.mkdir()
    monkeypatch.setattr(result_cache, "usable_folder", lambda name: folder)
    monkeypatch.setattr(result_cache, "_memory", OrderedDict())
    monkeypatch.setattr(result_cache, "_written", {})
    monkeypatch.setattr(result_cache, "IN_MEMORY", 0)
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path / "home"))
    monkeypatch.chdir(tmp_path)
    return folder


@pytest.fixture
def checked(monkeypatch):
    """The files that were examined without the cache."""
    files, examine_file = [], loading._examine_file
    monkeypatch.setattr(loading, "_examine_file", lambda file, *rest: files.append(file) or examine_file(file, *rest))
    return files


def write(name, text):
    Path(name).parent.mkdir(parents=True, exist_ok=True)
    Path(name).write_text(text, encoding="utf-8")


def base(population):
    return MINIMAL.read_text(encoding="utf-8").replace("id: minimal", "id: base").replace("100000000\n", f"{population}\n", 1)


@pytest.fixture
def mod():
    """A scenario with an included file and an installed parent."""
    write("home/scenarios/base.yaml", base(100000000))
    write("mod/scenario.yaml", MOD)
    write("mod/more.yaml", "states: {BET: {stability: 0.1}}\n")
    return "mod"


def output(capsys, *arguments):
    code = main(arguments)
    return code, *capsys.readouterr()


@pytest.mark.parametrize(
    ("scenario", "overrides"),
    [
        ("tutorial", []),
        (MINIMAL, ["states.BET.stability=0.2", "states.BET.name={en: Bet, de: Beta}"]),
        (RELEASED / "f5acd91" / "worlds" / "warsaw-pact.article4world", []),
        pytest.param(RELEASED / "f5acd91" / "worlds" / "variant-early-rains", [], marks=pytest.mark.extended),
        pytest.param("siberia", [], marks=pytest.mark.extended),
    ],
    ids=lambda value: Path(value).name if isinstance(value, str | Path) else "",
)
def test_a_stored_scenario_equals_the_checked_one(scenario, overrides, checked):
    first, second = load(scenario, overrides), load(scenario, overrides)
    assert len(checked) == 1 and first is not second
    assert (first.scenario, first.names, first.script, first.warnings) == (
        second.scenario,
        second.names,
        second.script,
        second.warnings,
    )
    assert first.written.data == second.written.data
    for path in list(first.written.origins)[::7]:
        assert first.written.fault("key", path, "message") == second.written.fault("key", path, "message")
    assert build(first).digest == build(second).digest


@pytest.mark.extended
@pytest.mark.parametrize("scenario", sorted(RELEASED.glob("*/worlds/*")), ids=lambda path: f"{path.parts[-3]}-{path.name}")
def test_every_released_scenario_can_be_stored(scenario, stored):
    assert examine(scenario).loaded is None or list(stored.iterdir())


def test_a_stored_scenario_still_measures_its_reference(checked):
    write("mine.yaml", MINIMAL.read_text(encoding="utf-8") + "history: living\nreference: own\n")
    overrides = ["states.BET.stability=0.2"]
    first, second = load("mine.yaml", overrides), load("mine.yaml", overrides)
    assert len(checked) == 1
    assert second.load_unchanged(()).scenario == first.load_unchanged(()).scenario != first.scenario


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("mod/scenario.yaml", MOD.replace("A mod", "B mod")),
        ("mod/more.yaml", "states: {BET: {stability: 0.9}}\n"),
        ("home/scenarios/base.yaml", base(200000000)),
        ("mod/translations/de.po", 'msgid "A mod"\nmsgstr "Ein Mod"\n'),
    ],
    ids=["main file", "included file", "parent", "new catalogue"],
)
def test_a_change_is_noticed_even_with_the_same_size_and_time(mod, name, text):
    before = load(mod).scenario
    status = Path(name).stat() if Path(name).exists() else None
    write(name, text)
    if status:
        os.utime(name, ns=(status.st_atime_ns, status.st_mtime_ns))
    assert load(mod).scenario != before


def test_an_edited_scenario_is_stored_once_it_is_used_again(mod, stored, checked):
    load(mod)
    write("mod/more.yaml", "states: {BET: {stability: 0.2}}\n")
    sizes = []
    for _ in range(3):
        assert load(mod).written.value(("states", "BET", "stability")) == 0.2
        sizes.append(sum(entry.stat().st_size for entry in stored.iterdir()))
    assert len(checked) == 3 and 2 * sizes[0] < sizes[1] == sizes[2]


def test_a_folder_that_is_linked_elsewhere_is_noticed(mod):
    Path("link").symlink_to(mod)
    load("link")
    shutil.copytree(mod, "other")
    write("other/more.yaml", "states: {BET: {stability: 0.3}}\n")
    Path("link").unlink()
    Path("link").symlink_to("other")
    assert load("link").written.value(("states", "BET", "stability")) == 0.3


def test_a_second_installed_parent_is_noticed(mod):
    load(mod)
    write("home/scenarios/copy.yaml", base(1))
    assert [fault.key for fault in examine(mod).faults] == ["ambiguous-scenario"]


def test_a_nearer_parent_is_noticed(mod):
    load(mod)
    write("mod/base.yaml", base(300000000))
    assert "ambiguous-name" in {fault.key for fault in examine(mod).refusals}


def test_check_notices_a_file_that_is_not_included(mod, capsys):
    assert "not-included" not in output(capsys, "check", mod)[1]
    write("mod/forgotten.yaml", "states: {GAM: {stability: 0.1}}\n")
    assert "not-included" in output(capsys, "check", mod)[1]


def test_a_file_that_changes_during_the_check_is_not_stored(mod, stored, monkeypatch):
    examine_file = loading._examine_file

    def edit_and_undo(*arguments):
        original = Path("mod/more.yaml").read_text(encoding="utf-8")
        write("mod/more.yaml", "states: {BET: {stability: 0.55}}\n")
        result = examine_file(*arguments)
        write("mod/more.yaml", original)
        return result

    monkeypatch.setattr(loading, "_examine_file", edit_and_undo)
    load(mod)
    assert not list(stored.iterdir())


def test_other_interface_texts_or_libraries_have_their_own_entries(mod, checked, monkeypatch):
    load(mod)
    write("texts/de.po", 'msgid "Yes"\nmsgstr "Ja"\n')
    monkeypatch.setenv("ARTICLE4_TEXTS", str(Path("texts").resolve()))
    load(mod)
    Path("libraries/pydantic-99.dist-info").mkdir(parents=True)
    monkeypatch.setattr(sys, "path", [*sys.path, "libraries"])
    monkeypatch.setattr(result_cache, "_program_digest", result_cache._program_digest.__wrapped__)
    load(mod)
    assert len(checked) == 3


@pytest.mark.parametrize("command", ["run", "explain", "check"])
def test_a_repeated_command_prints_the_same_warnings_without_checking(command, checked, capsys):
    write("mine.yaml", MINIMAL.read_text(encoding="utf-8").replace("affinity(BET, GAM) < 0", "stability(BET) < -1"))
    arguments = (command, "mine.yaml", "--set", "organisations.PACT.charter.days=3")
    first = output(capsys, *arguments)
    assert first[0] == 0 and "event-cannot-fire" in first[1] + first[2]
    assert output(capsys, *arguments) == first and len(checked) == 1


def test_a_stored_start_is_the_built_one_and_a_copy_of_its_own():
    built = build(load(MINIMAL), crises="both")
    for _ in range(2):
        start = start_for_runs(str(MINIMAL), (), "both", 0)
        assert (start.digest, start.space.digest()) == (built.digest, built.space.digest())
        assert start.setting_buffer.tobytes() == built.setting_buffer.tobytes()
        start.space.buffer[:] = 0


def test_a_damaged_or_exchanged_entry_is_not_used(mod, stored):
    load(MINIMAL)
    (other,) = stored.iterdir()
    expected = load(mod).scenario
    (entry,) = set(stored.iterdir()) - {other}
    whole = entry.read_bytes()
    for content in (b"", whole[:-10], whole[:99] + b"?" + whole[100:], other.read_bytes()):
        entry.write_bytes(content)
        assert load(mod).scenario == expected
    for content in (b"", b"N", whole[cache_dirs.DIGEST_BYTES : -10]):
        cache_dirs.write_checksummed(entry, content)
        assert load(mod).scenario == expected


def test_a_cache_that_cannot_be_written_only_costs_time(mod, stored, checked):
    stored.rmdir()
    assert load(mod).scenario == load(mod).scenario and len(checked) == 2


def test_a_sweep_of_overrides_does_not_flood_the_cache(stored, monkeypatch):
    monkeypatch.setattr(result_cache, "WRITES_PER_PROCESS", 2)
    for number in range(4):
        load(MINIMAL, [f"states.BET.stability=0.{number}"])
    assert len(list(stored.iterdir())) == 2


AUDIT = """
import os, sys
sys.addaudithook(lambda event, arguments: event == "open" and isinstance(arguments[0], str | os.PathLike) and print(arguments[0]))
from sim.authoring.checks.check import report
from sim.scenario.start_cache import start_for_runs
report(sys.argv[1])
start_for_runs(sys.argv[1], (), "scripted", 0)
"""


@pytest.mark.extended
@pytest.mark.parametrize("name", ["warsaw-pact", "variant-early-rains"])
def test_every_file_that_is_read_is_among_the_dependencies(name, tmp_path):
    """A new kind of file that the cache does not know about would give stale results."""
    folder = Path(shutil.copytree(RELEASED / "f5acd91" / "worlds" / name, tmp_path / name))
    # With a cache prefix, a module's bytecode is not beside its source, and the audit would miss the module.
    environment = os.environ | {"PYTHONPATH": str(ROOT), "PYTHONPYCACHEPREFIX": ""}
    done = subprocess.run([sys.executable, "-c", AUDIT, str(folder)], env=environment, capture_output=True, text=True, check=True)
    opened = {Path(re.sub(r"__pycache__.(\w+).*", r"\1.py", line)).resolve() for line in done.stdout.splitlines()}
    homes = (tmp_path, result_cache.PACKAGE, asset_folder(), scenario_folder())
    opened = {path for path in opened if path.is_file() and any(map(path.is_relative_to, homes)) and path.suffix != ".program"}
    known = {path.resolve() for path in WatchedFiles.of_main_file(find(folder)).paths}
    known |= {Path(stamp[0]).resolve() for stamp in result_cache._program_stamps(())}
    assert len(opened) > 100 and opened - known == set()
