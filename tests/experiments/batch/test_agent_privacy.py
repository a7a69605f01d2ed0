"""A record shows numbers and the texts of the class's own file. Of the rest it only notices a change."""

import hashlib
import json
import subprocess
import sys

import pytest

from sim.agents.lineup import record_of
from sim.experiments.batch.agent_privacy import WITHHELD, shareable
from sim.experiments.drivers.agents import matching
from sim.utils.user_code import load_object

SOURCE = 'class Rule:\n    value = "yes", b"raw", Mood.CALM\n'
SCRIPT = """
from sim.agents.lineup import record_of
from sim.experiments.batch.agent_privacy import shareable
from sim.model import State

class Rule(State):
    weight = 2.5

    def motive(self, decision):
        return self.weight

OUT = "/home/planted/out"
print(shareable(record_of(Rule)))
"""


def shown(text):
    record = {"name": "a.py:Rule", "sha256": "0" * 64, "settings": {"value": text}, "sources": {"a.py": SOURCE}}
    return shareable(record)["settings"]["value"]


@pytest.mark.parametrize("text", ["-1.5e-07", "None", "np.float64(0.3)", "{'yes': [b'raw', True]}", "<Mood.CALM: 1>"])
def test_numbers_and_the_files_own_texts_are_kept(text):
    assert shown(text) == text


@pytest.mark.parametrize("text", ["'1234'", "'ye'", "{'no': 1}", "b'yes'", "<Mood.key: 1>", "'123... 4567", "array 12", "'\\x'"])
def test_any_other_text_is_withheld(text):
    assert shown(text) == WITHHELD


def test_a_changed_secret_is_noticed_but_has_no_fast_digest(tmp_path):
    (tmp_path / "rule.py").write_text("from sim.model import State\nclass Rule(State):\n    key = 1\n")
    own = load_object(f"{tmp_path}/rule.py:Rule")
    assert shareable(record_of(own)) == record_of(own)
    digests = set()
    for own.key in ("1234", "1235"):
        record = shareable(record_of(own))
        digests |= {record["sha256"], record_of(own)["sha256"]}
        assert shareable(record) == record
    assert len(digests) == 4


@pytest.mark.extended
def test_of_a_script_only_the_class_is_recorded(tmp_path):
    (tmp_path / "study.py").write_text(SCRIPT)
    printed = subprocess.check_output([sys.executable, tmp_path / "study.py"], text=True)
    assert "planted" not in printed and "return self.weight" in printed and "'weight': '2.5'" in printed


def test_an_agent_matches_its_record_of_0_7_0_under_either_mesa(tmp_path):
    source = "from sim.model import State\nclass Rule(State):\n    key = 1\n"
    (tmp_path / "rule.py").write_text(source)
    for settings in ({"key": "1"}, {"key": "1", "_datasets": "{}"}):
        digest = hashlib.sha256(json.dumps(["Rule", [source], settings], sort_keys=True).encode()).hexdigest()
        (entry,) = matching([{"states": ["KAZ"], "sha256": digest}], f"{tmp_path}/rule.py:Rule")
        assert entry.own.key == 1
