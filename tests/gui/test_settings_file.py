"""A settings file that was edited by hand loses only what is wrong in it, and the player is told."""

import json

import pytest

from sim.gui.settings import Settings, load_settings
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
