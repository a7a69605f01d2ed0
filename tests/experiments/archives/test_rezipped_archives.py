"""Archives open after a file manager has unpacked them and zipped them again."""

import zipfile

import pytest

from sim.cli import main
from sim.scenario.load import load
from sim.utils.archives import content_entries

LAYOUTS = {
    "Finder": ("b/", "/", ["b/.DS_Store", "__MACOSX/._b", "__MACOSX/b/._README.md"]),
    "Finder, files selected": ("", "/", ["__MACOSX/._README.md"]),
    "PowerShell": ("b (1)\\", "\\", ["b (1)\\Thumbs.db", "b (1)\\desktop.ini", "b (1)\\empty\\"]),
    "two folders": ("Downloads/b/", "/", ["Downloads/", "Downloads/.DS_Store"]),
    "a folder named like a part": ("results/", "/", []),
    "tar": ("./", "/", ["./", "./._README.md"]),
}


@pytest.fixture(scope="module")
def packed(tmp_path_factory):
    folder = tmp_path_factory.mktemp("packed")
    assert main(["new", "mine", "--into", str(folder)]) == 0
    assert main(["pack", str(folder / "mine"), "--out", str(folder / "world.zip")]) == 0
    assert main(["batch", str(folder / "mine"), "--runs", "2", "--jobs", "1", "--quiet", "--out", str(folder / "b")]) == 0
    assert main(["pack", str(folder / "b"), "--out", str(folder / "b.zip")]) == 0
    return folder


def zip_again(source, target, prefix="", separator="/", litter=(), method=zipfile.ZIP_DEFLATED):
    with zipfile.ZipFile(source) as old, zipfile.ZipFile(target, "w", method) as new:
        for name in old.namelist():
            new.writestr(prefix + name.replace("/", separator), old.read(name))
        for name in litter:
            new.writestr(name, b"")
    return str(target)


@pytest.mark.parametrize("layout", LAYOUTS)
def test_results_unpack_to_the_same_files(packed, tmp_path, layout):
    out = tmp_path / "out"
    assert main(["unpack", zip_again(packed / "b.zip", tmp_path / "again.zip", *LAYOUTS[layout]), "--out", str(out)]) == 0
    with zipfile.ZipFile(packed / "b.zip") as original:
        expected = {name: original.read(name) for name in original.namelist()}
    assert {path.relative_to(out).as_posix(): path.read_bytes() for path in out.rglob("*") if path.is_file()} == expected


@pytest.mark.parametrize("layout", LAYOUTS)
def test_a_packed_scenario_loads(packed, tmp_path, layout):
    again = zip_again(packed / "world.zip", tmp_path / "again.zip", *LAYOUTS[layout])
    assert load(again).scenario == load(packed / "mine").scenario


@pytest.mark.parametrize("prefix", ["../", "/", "C:\\", "b/../../"])
def test_a_folder_outside_the_archive_is_still_refused(packed, tmp_path, prefix):
    assert main(["unpack", zip_again(packed / "b.zip", tmp_path / "a.zip", prefix), "--out", str(tmp_path / "out")]) == 1
    assert [path.name for path in tmp_path.iterdir()] == ["a.zip"]


def test_another_compression_method_is_named(packed, tmp_path, capsys):
    assert main(["unpack", zip_again(packed / "b.zip", tmp_path / "a.zip", method=zipfile.ZIP_LZMA)]) == 1
    assert main(["check", zip_again(packed / "world.zip", tmp_path / "b.zip", method=zipfile.ZIP_LZMA)]) == 1
    assert "".join(capsys.readouterr()).count("with the method Deflate") == 2


def test_undeclared_utf8_names_are_decoded(tmp_path):
    path, name = tmp_path / "a.zip", "и\u0306.yaml".encode()
    with zipfile.ZipFile(path, "w") as archive:
        archive.writestr("x" * len(name), b"")
    path.write_bytes(path.read_bytes().replace(b"x" * len(name), name))
    with zipfile.ZipFile(path) as archive:
        assert [entry.filename for entry in content_entries(archive, ())] == ["й.yaml"]


def test_a_folder_in_place_of_an_archive_gets_a_remedy(packed, tmp_path, capsys):
    assert main(["unpack", str(packed / "b"), "--out", str(tmp_path / "out")]) == 1
    assert "zip the folder again" in capsys.readouterr().err
