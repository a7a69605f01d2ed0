"""Folders of results into which somebody else writes, or that somebody deletes; and what makes no other batch of one."""

import json
import shutil
from dataclasses import replace

import pytest
from batch_world import MINIMAL, Silent, digests, perform, request_for, start_of

from sim.experiments.batch.errors import BatchError
from sim.experiments.batch.folder import Folder
from sim.experiments.batch.layout import CARD, FILES, SHARDS
from sim.experiments.batch.runner import Batch

pytestmark = pytest.mark.extended

RUNS = 12


@pytest.fixture(scope="module")
def reference(tmp_path_factory):
    """What the batch gives when nothing happens to it."""
    path = tmp_path_factory.mktemp("reference")
    perform(start_of(MINIMAL), path, RUNS)
    return digests(path)


@pytest.fixture
def pieces(tmp_path, monkeypatch):
    """A folder in which all runs are lived, in pieces of two, and nothing is put together yet; the pieces in their order."""
    with monkeypatch.context() as patched:
        patched.setattr(Folder, "remove_shards", Folder.close)
        perform(start_of(MINIMAL), tmp_path, RUNS, chunk=2)
    for name in FILES:
        (tmp_path / name).unlink(missing_ok=True)
    found = sorted((tmp_path / SHARDS).glob("*.zip"))
    assert len(found) == RUNS / 2
    return found


def test_a_piece_under_the_name_of_another_is_lived_again(tmp_path, pieces, reference):
    pieces[3].write_bytes(pieces[0].read_bytes())
    folder = Folder(tmp_path, request_for(start_of(MINIMAL), RUNS))
    folder.open(replace=False)
    assert (folder.damaged, folder.gaps()) == ([pieces[3]], [(6, 7)])
    folder.close()
    summary = perform(start_of(MINIMAL), tmp_path, RUNS)
    assert summary["counts"]["runs"] == RUNS and digests(tmp_path) == reference


@pytest.mark.parametrize("way", ["replaced", "deleted", "added"])
def test_results_with_other_runs_than_were_asked_for_are_not_sealed(tmp_path, pieces, reference, way):
    """Whatever has written into the folder since it was opened."""

    class Meddling(Silent):
        def phase(self, name: str) -> None:
            if name != "assembling":
                return
            if way == "deleted":
                pieces[2].unlink()
            else:
                target = pieces[1] if way == "replaced" else pieces[1].with_name("000000001-000000002.zip")
                target.write_bytes(pieces[0].read_bytes())

    start, request = start_of(MINIMAL), request_for(start_of(MINIMAL), RUNS)
    folder = Folder(tmp_path, request)
    folder.open(replace=False)
    with pytest.raises(BatchError, match=r"another process has changed .*run the same command again"):
        Batch(start, request, folder, Meddling()).perform(1)
    folder.close()
    assert not (tmp_path / CARD).exists()
    perform(start, tmp_path, RUNS)
    assert digests(tmp_path) == reference


@pytest.mark.parametrize("phase", ["living", "assembling"])
def test_a_folder_that_somebody_deletes_is_told_as_such(tmp_path, phase):
    """Not as a disk that cannot be written, with runs that were kept."""
    out = tmp_path / "out"

    class Deleting(Silent):
        def phase(self, name: str) -> None:
            if name == phase:
                shutil.rmtree(out)

    start, request = start_of(MINIMAL), request_for(start_of(MINIMAL), RUNS)
    folder = Folder(out, request)
    folder.open(replace=False)
    with pytest.raises(BatchError, match=f"{out} was deleted while the batch was writing to it.*run the same command again"):
        Batch(start, request, folder, Deleting()).perform(1, 2)
    folder.close()


def test_a_mended_title_makes_no_other_batch(tmp_path, pieces):
    """Neither of one that was interrupted nor of one that is complete; the results show the title that it has now."""
    pieces[5].unlink()
    request = replace(request_for(start_of(MINIMAL), RUNS), title="Three states & an alliance")
    folder = Folder(tmp_path, request)
    folder.open(replace=False)
    assert folder.gaps() == [(10, 11)]
    summary = Batch(start_of(MINIMAL), request, folder, Silent()).perform(1)
    folder.close()
    assert summary["scenario"]["title"] == "Three states & an alliance"
    assert Folder(tmp_path, request_for(start_of(MINIMAL), RUNS)).finished() == summary


@pytest.mark.parametrize("files", [None, 5, {}, {"runs.parquet": 5}, {"../x": {"bytes": 1, "sha256": "0"}}], ids=str)
def test_a_card_that_vouches_for_less_than_all_results_is_not_believed(tmp_path, files):
    perform(start_of(MINIMAL), tmp_path, 2)
    card = json.loads((tmp_path / CARD).read_text(encoding="utf-8"))
    if isinstance(files, dict) and files:
        files = card["files"] | files
    (tmp_path / CARD).write_text(json.dumps(card | {"files": files}), encoding="utf-8")
    assert Folder(tmp_path, request_for(start_of(MINIMAL), 2)).finished() is None
