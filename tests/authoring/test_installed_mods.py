"""Installed scenarios are known by their id in any packaging, and those that cannot be loaded are listed with the reason."""

import json
import shutil
import zipfile
from pathlib import Path

import pytest

from sim.cli import main
from sim.scenario.errors import ScenarioError
from sim.scenario.load import load
from sim.scenario.reader.installed import installed
from sim.scenario.watched_files import WatchedFiles
from sim.utils.user_folder import user_folder

pytestmark = pytest.mark.extended

VALLEY = "format: 3\nid: valley\ntitle: The valley\nextends: tutorial\nvariables: {rain: 7}\n"
DRY = "format: 3\nid: dry\ntitle: A dry year\nextends: valley\n"
PACKAGINGS = {
    "folder": {"Valley 1.2/scenario.yaml": VALLEY},
    "unzipped": {"v-main/v-main/scenario.yaml": VALLEY, "v-main/__MACOSX/v-main/._scenario.yaml": ""},
    "files": {"v.YML": VALLEY + "include: [more.yaml]\n", "more.yaml": "flags: {}\n", "notes.txt": "", "flags/a.svg": ""},
    "saved by Notepad": {"v.yaml.txt": "\ufeff" + VALLEY.replace("\n", "\r\n")},
    "repository": {"v.zip": {"v/mod/scenario.yaml": VALLEY, "v/README.md": "", "v/LICENSE": "", "v/.github/ci.yml": ""}},
    "zipped file": {"v (1).ZIP": {"valley.yaml": VALLEY}},
}


@pytest.fixture(autouse=True)
def home(tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))
    monkeypatch.chdir(tmp_path)


def install(files):
    for name, content in files.items():
        path = Path("scenarios", name)
        path.parent.mkdir(parents=True, exist_ok=True)
        if isinstance(content, str):
            path.write_bytes(content.encode())
            continue
        with zipfile.ZipFile(path, "w") as archive:
            for member, text in content.items():
                archive.writestr(member, text)


@pytest.mark.parametrize("packaging", PACKAGINGS)
def test_a_mod_is_found_extended_and_packed_with_its_child(packaging):
    install(PACKAGINGS[packaging] | {"dry/scenario.yaml": DRY})
    Path("valley").mkdir()  # such as a folder of results
    assert [one.id for one in installed()] == ["dry", "valley"] and load("valley").scenario.id == "valley"
    assert main(["pack", "dry"]) == 0
    shutil.rmtree("scenarios")
    assert load("dry.article4world").scenario.variables["rain"] == 7


def test_the_list_gives_the_reason_for_each_mod_that_does_not_load(capsys, monkeypatch):
    monkeypatch.setattr("sim.cli.commands.scenarios.shipped", lambda: ())
    install({"a.zip": "<html>", "b.rar": "Rar!", "c/states.yaml": "states: {}", "d.yaml": DRY, "e.yaml": "id: ["})
    install({"f.zip": {"a.yaml": VALLEY, "b.yaml": DRY}, "g.yaml": VALLEY.replace("id: valley", "id: nato")})
    assert main(["scenarios"]) == 0
    said = capsys.readouterr().out
    for reason in (
        "is damaged",
        "not a ZIP",
        "has no scenario.yaml",
        'no scenario "valley"',
        "e.yaml:",
        "2 scenarios",
        "same id",
    ):
        assert reason in said
    assert main(["scenarios", "--json"]) == 0
    out, err = capsys.readouterr()
    assert [Path(one["path"]).name for one in json.loads(out)] == ["g.yaml"] and err.count("cannot be loaded") == 6


def test_two_versions_are_ambiguous_unless_one_is_unpacked():
    install({"v1.zip": {"scenario.yaml": VALLEY}, "v2.zip": {"scenario.yaml": VALLEY}})
    with pytest.raises(ScenarioError, match=r"v1.zip, .*v2.zip"):
        load("valley")
    install({"v2/scenario.yaml": VALLEY.replace("7", "8")})
    assert load("valley").scenario.variables["rain"] == 8


def test_an_installed_archive_is_extended_and_watched_but_not_edited(capsys):
    install({"v.zip": {"scenario.yaml": VALLEY}})
    assert main(["translate", "pl", "valley"]) == 1 and "unzip it first" in capsys.readouterr().err
    assert main(["new", "mine", "--from", "valley"]) == 0
    watched = WatchedFiles(["mine"])
    install({"v.zip": {"scenario.yaml": VALLEY.replace("7", "70")}})
    assert watched.have_changed() and load("mine").scenario.variables["rain"] == 70


def test_mods_that_extend_each_other_are_an_error():
    install({"v.zip": {"scenario.yaml": VALLEY.replace("tutorial", "dry")}, "dry/scenario.yaml": DRY})
    with pytest.raises(ScenarioError, match="forms a cycle"):
        load("dry")


def test_the_users_folder_is_where_sdl_keeps_preferences(tmp_path, monkeypatch):
    import pygame

    monkeypatch.delenv("ARTICLE4_HOME")
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path))
    assert user_folder() == Path(pygame.system.get_pref_path("article4", "article4"))


def test_messages_name_the_archive_instead_of_the_cache(capsys):
    child = {"scenario.yaml": DRY + "events: {flood: {hazard: 0.000001, do: [{message: {text: Rain.}}]}}\n"}
    install({"v.zip": {"v.yaml": VALLEY}, "copy.zip": child, "../dry.zip": child})
    install({"../bad.zip": {"scenario.yaml": VALLEY + "include: [more.yaml]\n", "more.yaml": "variables: {rain: 8}\n"}})
    for command, expected in {
        "check dry.zip --runs 1": "article4 explain dry.zip flood",
        "show scenario dry.zip --why variables.rain": f"{Path('v.zip', 'v.yaml')} line 5",
        "run bad.zip": f"{Path('bad.zip', 'more.yaml')}:1:",
    }.items():
        main(command.split())
        printed = "".join(capsys.readouterr())
        assert expected in " ".join(printed.split()) and "worlds" not in printed
