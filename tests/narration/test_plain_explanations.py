"""`explain` uses plain words where its JSON has the model's names."""

import pytest

from sim.cli import main
from sim.narration.risks import RISK_PHRASES
from sim.rules.vocab import history


def test_every_risk_has_words():
    assert tuple(RISK_PHRASES) == history.RISKS


@pytest.mark.extended
def test_the_screen_is_plain_and_the_json_keeps_its_names(capsys):
    command = ["explain", "real-timeline", "kazakhstan_2022", "--seed", "11"]
    assert main(command) == 0
    screen = " ".join(capsys.readouterr().out.split())
    assert "a bid to remove the leader of Kazakhstan took place" in screen
    assert not any(words in screen for words in ("adopted limited", "patrons pull"))
    assert main([*command, "--json"]) == 0
    assert '"patrons pull"' in capsys.readouterr().out
