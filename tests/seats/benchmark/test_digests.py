"""The digest of a benchmark's rules covers only files that a game can use."""

from sim.seats.benchmark import digests


def test_hidden_files_change_no_digest(tmp_path, monkeypatch):
    monkeypatch.setattr(digests, "PACKAGE", tmp_path)
    (tmp_path / "game" / ".ipynb_checkpoints").mkdir(parents=True)
    (tmp_path / "game" / "score.py").touch()
    expected = digests.rules_digest.__wrapped__()
    for name in ("game/.ipynb_checkpoints/score-checkpoint.py", "game/._score.py", "._lab.py"):
        (tmp_path / name).touch()
    assert digests.rules_digest.__wrapped__() == expected
