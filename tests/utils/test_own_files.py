"""An output replaces only an unedited output of its kind. Any other file is kept."""

import os
import warnings
from pathlib import Path

import pytest

from sim.utils.input_warnings import InputWarning
from sim.utils.own_files import free_name, keeping_edits, write_output

FILE = Path("page.html")


@pytest.fixture(autouse=True)
def _in_an_empty_folder_with_an_empty_cache(tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_CACHE", str(tmp_path / "cache"))
    (tmp_path / "work").mkdir()
    monkeypatch.chdir(tmp_path / "work")
    with warnings.catch_warnings(action="error"):
        yield


def contents():
    return {path.as_posix(): path.is_file() and path.read_bytes() for path in Path().rglob("*")}


def test_an_own_file_is_replaced_without_a_trace_even_in_a_moved_folder():
    Path("a").mkdir()
    write_output("a" / FILE, b"1", "page")
    Path("a").rename("b")
    write_output("b" / FILE, b"2", "page")
    assert contents() == {"b": False, "b/page.html": b"2"}


@pytest.mark.parametrize("content", [b"", b"new"])
def test_an_empty_or_equal_file_is_nothing_to_keep(content):
    FILE.write_bytes(content)
    write_output(FILE, b"new", "page")
    write_output(FILE, b"newer", "page")
    assert contents() == {"page.html": b"newer"}


def test_every_edit_is_kept():
    for number in (1, 2):
        FILE.write_bytes(b"edit %d" % number)
        with pytest.warns(InputWarning, match=f"page.html was edited.* now earlier-results.files-{number}.page.html"):
            write_output(FILE, b"new", "page")
    assert [path.read_bytes() for path in sorted(Path().rglob("files-*/page.html"))] == [b"edit 1", b"edit 2"]


@pytest.mark.parametrize(("name", "kind"), [("page.html", "archive"), ("draft.html", "page")])
def test_the_output_of_another_command_and_a_renamed_one_are_kept(name, kind):
    write_output(Path(name), b"old", kind)
    Path(name).rename(FILE)
    with pytest.warns(InputWarning):
        write_output(FILE, b"new", "page")
    assert contents()["earlier-results/files-1/page.html"] == b"old"


def test_a_failed_write_changes_nothing_and_a_deleted_file_is_kept():
    FILE.write_bytes(b"mine")
    with pytest.raises(OSError, match="full"), keeping_edits(FILE, "page"):
        raise OSError("full")
    assert contents() == {"page.html": b"mine"}
    with pytest.warns(InputWarning), keeping_edits(FILE, "page"):
        FILE.unlink()
    assert contents()["earlier-results/files-1/page.html"] == b"mine"


def test_a_file_that_cannot_be_kept_is_not_replaced():
    FILE.write_bytes(b"mine")
    Path("earlier-results").write_bytes(b"a file")
    with pytest.raises(OSError, match=r"page\.html"):
        write_output(FILE, b"new", "page")
    assert FILE.read_bytes() == b"mine"


@pytest.mark.skipif(os.name != "posix", reason="needs links")
@pytest.mark.parametrize("link", [os.link, os.symlink])
def test_a_file_behind_a_link_is_kept(link):
    Path("mine.txt").write_bytes(b"mine")
    link("mine.txt", FILE)
    with pytest.warns(InputWarning):
        write_output(FILE, b"new", "page")
    assert [path.read_bytes() for path in Path().glob("earlier-results/*/*")] == [b"mine"]


def test_a_free_name_is_numbered():
    assert free_name(FILE) == FILE
    FILE.touch()
    assert free_name(FILE) == Path("page-2.html")
