"""A rewritten file is UTF-8, and keeps its permissions and symbolic links."""

import errno
import os
import sys
from pathlib import Path

import pytest

from sim.cli import main
from sim.experiments.pages.hindcast import BEGIN, END, write_page
from sim.scenario.load import load
from sim.utils.atomic_files import write_atomically

OLD = """format: 1
id: old
title: Союз  # a comment
extends: tutorial
include: [more.yaml]
"""
MORE = """events:
  ballot:
    title: A ballot
    at: 2010-05-08
    do:
      - amend:
          organisation: CSTO
          set: {scope: [external, internal], stability_threats: true}
          council:
            aid: {rule: ballot, majority: 0.667, quorum: 0.667}
"""
posix = pytest.mark.skipif(sys.platform == "win32", reason="POSIX permissions and links")


def old_scenario(folder: Path, encode=str.encode) -> Path:
    folder.mkdir()
    (folder / "scenario.yaml").write_bytes(encode(OLD.replace("tutorial", "real-timeline")))
    (folder / "more.yaml").write_bytes(encode(MORE))
    return folder


@pytest.mark.extended
@pytest.mark.parametrize(
    ("end", "encoding"), [("\r\n", "utf-8"), ("\r", "utf-8"), ("\r\n", "utf-8-sig"), ("\r\n", "utf-16"), ("\n", "utf-32")]
)
def test_upgrade_reads_any_encoding_and_line_ends(tmp_path, end, encoding):
    def encode(text):
        return text.replace("\n", end).encode(encoding)

    plain, other = old_scenario(tmp_path / "plain"), old_scenario(tmp_path / "other", encode)
    assert main(["upgrade", str(plain), str(other)]) == 0
    assert (plain / "more.yaml").read_bytes() != MORE.encode()
    for name in ("scenario.yaml", "more.yaml"):
        assert (other / name).read_bytes() == (plain / name).read_bytes()


@pytest.mark.extended
def test_an_old_scenario_from_windows_loads_without_an_upgrade(tmp_path):
    folder = old_scenario(tmp_path / "old", lambda text: text.replace("\n", "\r\n").encode("utf-8-sig"))
    assert load(folder).scenario == load(old_scenario(tmp_path / "plain")).scenario


@posix
def test_upgrade_keeps_permissions_and_links(tmp_path):
    folder = old_scenario(tmp_path / "old")
    (folder / "scenario.yaml").rename(folder / "real.yaml")
    (folder / "scenario.yaml").symlink_to("real.yaml")
    (folder / "real.yaml").chmod(0o600)
    (folder / "more.yaml").chmod(0o664)
    assert main(["upgrade", str(folder)]) == 0
    assert (folder / "scenario.yaml").is_symlink() and (folder / "real.yaml").read_bytes().startswith(b"format: 9")
    assert [(folder / name).stat().st_mode & 0o777 for name in ("real.yaml", "more.yaml")] == [0o600, 0o664]
    assert not [*tmp_path.rglob("*part")]


def test_a_failed_upgrade_leaves_every_file_in_the_old_format(tmp_path, capsys, monkeypatch):
    folder = old_scenario(tmp_path / "old")
    before = (folder / "scenario.yaml").read_bytes()
    replace = os.rename

    def replace_unless_more(source, target):
        if os.path.basename(target) == "more.yaml":
            raise OSError(errno.ENOSPC, "No space left on device")
        replace(source, target)

    monkeypatch.setattr(os, "rename", replace_unless_more)
    assert main(["upgrade", str(folder)]) == 1
    assert "more.yaml" in capsys.readouterr().err
    assert (folder / "scenario.yaml").read_bytes() == before and (folder / "more.yaml").read_bytes() == MORE.encode()


def test_upgrade_does_not_pretend_to_change_a_packed_scenario(tmp_path, capsys):
    packed = tmp_path / "old.article4world"
    assert main(["pack", str(old_scenario(tmp_path / "old")), "--out", str(packed)]) == 0
    assert main(["upgrade", str(packed)]) == 1
    assert "unzip it and upgrade the folder" in capsys.readouterr().err


@posix
def test_a_replaced_result_keeps_its_permissions_but_a_link_in_its_place_is_not_followed(tmp_path):
    private, link = tmp_path / "private", tmp_path / "link"
    private.touch(0o600)
    link.symlink_to(private)
    write_atomically(private, b"one")
    write_atomically(link, b"two")
    assert private.read_bytes() == b"one" and private.stat().st_mode & 0o777 == 0o600


def test_a_hindcast_page_from_windows_gets_one_kind_of_line_end(tmp_path):
    page = tmp_path / "page.md"
    page.write_bytes(f"# Title\r\n{BEGIN}\r\n{END}\r\n".encode("utf-8-sig"))
    write_page(page, "Headline", [], [])
    content = page.read_bytes()
    assert content.startswith(b"# Title\n") and b"Headline" in content and b"\r" not in content
