"""A world in one file is the same world to every command, and what a stranger packed neither writes nor reads elsewhere."""

import stat
import zipfile
from pathlib import Path

import pytest

from sim.cli import main
from sim.scenario.build import build
from sim.scenario.errors import ScenarioError
from sim.scenario.load import load
from sim.scenario.reader.discovery import find, shipped

pytestmark = pytest.mark.extended

STRAITS = Path(__file__).resolve().parents[1] / "worlds" / "straits"
MINIMAL = (Path(__file__).resolve().parents[1] / "worlds/minimal.yaml").read_text(encoding="utf-8")


def packed(folder: Path, files: dict[str, str | zipfile.ZipInfo]) -> Path:
    """An archive of some files, named as a world is."""
    path = folder / "given.article4world"
    with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, text in files.items():
            archive.writestr(
                text if isinstance(text, zipfile.ZipInfo) else name, "x" if isinstance(text, zipfile.ZipInfo) else text
            )
    return path


@pytest.mark.parametrize("world", [str(STRAITS), "fourteen-votes", "ballot-2010"])
def test_a_packed_world_is_the_same_world(world, tmp_path, capsys):
    file = tmp_path / "a world.article4world"
    assert main(["pack", world, "--out", str(file)]) == 0
    assert "article4 play" in capsys.readouterr().err
    before = file.read_bytes()
    assert main(["pack", world, "--out", str(file)]) == 0 and file.read_bytes() == before
    file = file.rename(tmp_path / "renamed by a mail program.zip")
    assert build(load(file)).digest == build(load(world)).digest
    assert main(["check", str(file), "--quiet"]) == 0
    assert main(["run", str(file), "--quiet"]) == 0
    assert main(["new", "mine", "--from", str(file), "--into", str(tmp_path)]) == 0
    assert load(tmp_path / "mine").scenario.id == "mine"


def test_a_single_file_is_packed_with_what_it_uses(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("parent.yaml").write_text(MINIMAL, encoding="utf-8")
    Path("README.md").write_text("of something else", encoding="utf-8")
    Path("child.yaml").write_text("format: 2\nid: child\ntitle: C\nextends: parent\n", encoding="utf-8")
    assert main(["pack", "child.yaml"]) == 0
    with zipfile.ZipFile("child.article4world") as archive:
        assert archive.namelist() == ["parent.yaml", "scenario.yaml"]
    assert load("child.article4world").scenario.id == "child"


def test_a_world_with_a_fault_is_not_packed(tmp_path, capsys):
    (tmp_path / "bad.yaml").write_text(MINIMAL.replace("title:", "titel:", 1), encoding="utf-8")
    assert main(["pack", str(tmp_path / "bad.yaml"), "--out", str(tmp_path / "bad.zip")]) == 1
    assert "titel" in capsys.readouterr().err and not (tmp_path / "bad.zip").exists()


def link(name: str) -> zipfile.ZipInfo:
    """A symbolic link as archives hold them."""
    entry = zipfile.ZipInfo(name)
    entry.external_attr = (stat.S_IFLNK | 0o777) << 16
    return entry


@pytest.mark.parametrize(
    ("more", "told"),
    [
        ({"../outside.yaml": "a: 1"}, 'contains "../outside.yaml"'),
        ({"/etc/outside.yaml": "a: 1"}, 'contains "/etc/outside.yaml"'),
        ({"C:\\outside.yaml": "a: 1"}, "which is not a scenario file"),
        ({"link.yaml": link("link.yaml")}, 'contains "link.yaml"'),
        ({"run.py": "1"}, 'contains "run.py"'),
        ({".hidden.yaml": "a: 1"}, 'contains ".hidden.yaml"'),
        ({"a.yaml": "a: 1", "A.yaml": "a: 2"}, "two files with the same name"),
        ({"huge.md": "0" * 20_000_001}, "would unpack to more than 20 MB"),
        ({f"{number}.md": "" for number in range(300)}, "300 files"),
        ({"results/batch.json": "{}"}, "article4 unpack"),
    ],
)
def test_a_strangers_archive_writes_nothing_but_texts_of_a_world(more, told, tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "caches"))
    with pytest.raises(ScenarioError) as caught:
        find(packed(tmp_path, {"scenario.yaml": MINIMAL, **more}))
    assert told in str(caught.value)
    assert {path.name for path in tmp_path.rglob("*.*")} <= {"given.article4world"}


def test_a_strangers_world_reads_nothing_outside_it(tmp_path):
    (tmp_path / "secret.yaml").write_text("variables: {secret: 1}", encoding="utf-8")
    for key in (f"include: [{tmp_path}/secret.yaml]", "include: [../../secret.yaml]", f"extends: {tmp_path}/secret.yaml"):
        with pytest.raises(ScenarioError) as caught:
            load(packed(tmp_path, {"scenario.yaml": f"{MINIMAL}\n{key}\n"}))
        assert "folder" in str(caught.value)


def test_what_is_no_archive_is_told(tmp_path):
    path = tmp_path / "cut.article4world"
    path.write_bytes(b"PK\x03\x04 and then nothing")
    with pytest.raises(ScenarioError, match="is damaged or is not a packed scenario"):
        find(path)
    with pytest.raises(ScenarioError, match=r"contains no scenario.yaml"):
        find(packed(tmp_path, {"README.md": ""}))
    assert "tutorial" in shipped()


@pytest.mark.parametrize(
    ("name", "id", "title"), [("my-war.yaml", "my-war", "My war"), ("война/scenario.yaml", "what-if", "Война")]
)
def test_a_packed_what_if_keeps_its_name(name, id, title, tmp_path):
    (tmp_path / name).parent.mkdir(exist_ok=True)
    (tmp_path / name).write_text("format: 8\nextends: tutorial\n", encoding="utf-8")
    assert main(["pack", str(tmp_path / name), "--out", str(tmp_path / "renamed.zip")]) == 0
    scenario = load(tmp_path / "renamed.zip").scenario
    assert (scenario.id, scenario.title["en"]) == (id, title)


def test_a_what_if_of_an_earlier_release_is_named_after_its_archive(tmp_path):
    assert load(packed(tmp_path, {"scenario.yaml": "format: 8\nextends: tutorial\n"})).scenario.id == "given"


def test_pack_says_what_it_left_and_refuses_a_whole_path(tmp_path, capsys):
    folder, out = tmp_path / "pact", ["--out", str(tmp_path / "pact.zip")]
    (folder / "drafts").mkdir(parents=True)
    for name, text in {"scenario.yaml": MINIMAL, "README.md": "", "notes.md": "", "drafts/one.yaml": ""}.items():
        (folder / name).write_text(text, encoding="utf-8")
    assert main(["pack", str(folder), *out]) == 0
    assert capsys.readouterr().err.endswith("packed: README.md, scenario.yaml\nleft out: drafts/, notes.md\n")
    (tmp_path / "variant.yaml").write_text(f"format: 8\nextends: {folder.as_posix()}\n", encoding="utf-8")
    assert main(["pack", str(tmp_path / "variant.yaml"), *out]) == 1
    assert "line 2, has a whole path" in capsys.readouterr().err
