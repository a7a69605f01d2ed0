"""A settings file that was edited by hand loses only what is wrong in it, and the player is told."""

import json
from concurrent.futures import ThreadPoolExecutor

import pytest

from sim.gui.settings import Settings, StartRecord, load_settings, save_settings
from sim.utils.input_warnings import InputWarning

GOOD = {"palette": "red-green", "language": "ru", "won": {"a/b/KAZ": 2}}
pytestmark = pytest.mark.filterwarnings("error::sim.utils.input_warnings.InputWarning")


@pytest.fixture
def file(tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))
    return tmp_path / "settings.json"


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_windows_encodings_are_read(file, encoding):
    file.write_bytes(json.dumps(GOOD | {"language": " RU"}).encode(encoding))
    assert load_settings() == Settings(**GOOD)


@pytest.mark.parametrize(
    ("wrong", "words"),
    [({"volume": 60}, '"volume"'), ({"volum": 0.1}, 'did you mean "volume"'), ({"language": "russian"}, "en, ru")],
)
def test_one_wrong_value_leaves_the_others(file, wrong, words):
    text = json.dumps(GOOD | wrong)
    file.write_text(text, encoding="utf-8")
    with pytest.warns(InputWarning, match=words):
        assert load_settings() == Settings(**{key: value for key, value in GOOD.items() if key not in wrong})
    assert file.with_suffix(".damaged").read_text(encoding="utf-8") == text


def test_a_syntax_error_is_reported_with_its_line(file):
    file.write_text('{\n"volume": 0,5\n}', encoding="utf-8")
    with pytest.warns(InputWarning, match=r"line 2.*settings\.damaged"):
        assert load_settings() == Settings()


def test_a_later_format_is_kept_even_if_its_values_are_unknown(file):
    file.write_text('{"format": 3, "palette": "sepia"}', encoding="utf-8")
    with pytest.warns(InputWarning, match="later version"):
        assert load_settings() == Settings()
    assert file.with_suffix(".format-3").exists()


def test_two_windows_keep_each_others_changes(file):
    assert save_settings(Settings(keys={"pause": "p", "hide": "h"}, snoozed=["debt"], volume=0.2))
    first, second = load_settings(), load_settings()
    first.keys, first.snoozed, first.volume = {"pause": "p", "search": "f"}, ["war"], Settings().volume
    second.keys, second.snoozed, second.language = {"pause": "o", "hide": "h"}, ["debt", "coup"], "ru"
    assert save_settings(first) and save_settings(second) and save_settings(first)
    assert load_settings() == Settings(keys={"pause": "o", "search": "f"}, snoozed=["war", "coup"], language="ru")


def test_of_two_windows_the_better_score_is_stored(file):
    first, second = load_settings(), load_settings()
    first.won, first.records = {"a": 3}, {"a": StartRecord(best=80, endings=["peace"])}
    second.won, second.records = {"a": 1, "b": 2}, {"a": StartRecord(best=40, endings=["war"])}
    assert save_settings(first) and save_settings(second)
    assert load_settings() == Settings(won={"a": 3, "b": 2}, records={"a": StartRecord(best=80, endings=["peace", "war"])})


def test_changes_that_are_saved_at_the_same_time_are_all_stored(file):
    windows = [load_settings() for _ in range(8)]
    for number, settings in enumerate(windows):
        settings.won = {str(number): 1}
    with ThreadPoolExecutor(len(windows)) as pool:
        assert all(pool.map(save_settings, windows))
    assert len(load_settings().won) == len(windows)


@pytest.mark.parametrize(("text", "volume"), [('{"sound": false}', 0.0), ('{"sound": true}', 0.6), ('{"volume": 0.3}', 0.3)])
def test_the_old_sound_switch_becomes_a_volume(text, volume, tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))
    (tmp_path / "settings.json").write_text(text, encoding="utf-8")
    settings = load_settings()
    settings.scale = 1.0
    assert settings.volume == volume
