"""`explain` uses plain words where its JSON has the model's names."""

import re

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
    assert "logits" not in screen
    assert main([*command, "--json"]) == 0
    assert '"patrons pull"' in capsys.readouterr().out


def test_a_vote_is_shown_once_and_its_number_leads_to_its_motives(capsys):
    assert main(["explain", "tutorial", "examination"]) == 0
    story = capsys.readouterr().out
    assert "Vote on" in story and "logits" not in story
    assert main(["explain", "tutorial", story.split()[-1].removesuffix(".")]) == 0
    lines = capsys.readouterr().out.splitlines()
    votes = [line for line in lines if line.startswith("  ") and not re.match(r"   \S", line)]
    assert not any("Vote on" in line for line in lines) and any("logits: " in line for line in votes)
    assert max(map(len, votes)) <= 80


@pytest.mark.extended
@pytest.mark.parametrize(("asked", "meant"), [("osh_2010", "kyrgyz_june_2010"), ("velvet_revolution", "velvet_2018")])
def test_an_event_is_suggested_by_its_title(asked, meant, capsys):
    assert main(["explain", "real-timeline", asked]) == 1
    assert meant in capsys.readouterr().err
