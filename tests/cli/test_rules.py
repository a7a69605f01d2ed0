"""`article4 show rules`: the law of any organisation in sentences, each with the article by which it is cited."""

import json
import re

import pytest

from sim.cli import main
from sim.game import Table
from sim.seats import SeatSession

pytestmark = pytest.mark.extended


def told(capsys, *arguments):
    """The exit code and what is printed."""
    code = main(["show", "rules", *arguments])
    output = capsys.readouterr()
    return code, output.out, output.err


def test_the_law_of_an_organisation_on_a_day(capsys):
    code, before, _ = told(capsys, "real-timeline", "CSTO", "--on", "2009-01-01")
    assert code == 0 and "collective defence; more than a statement needs the state's request [Treaty 4]" in before
    assert re.search("On use of force.*: consensus", before) and not re.search("On use of force.*go ahead alone", before)
    _, after, _ = told(capsys, "real-timeline", "--on", "2012-01-01")
    assert re.search("On use of force.*go ahead alone", after), (
        "the limited format of December 2010; the alliance in focus when none is named"
    )
    _, nato, _ = told(capsys, "real-timeline", "NATO")
    assert "[North Atlantic Treaty 5]" in nato and "[Treaty 4]" not in nato


def test_the_power_in_all_other_cases_is_printed(capsys):
    assert "a threat: consultation, statement, mission, material aid; more" in told(capsys, "real-timeline", "CSTO")[1]


def test_the_command_and_a_seat_read_the_same_law(capsys):
    table = Table.start("tutorial", "VAL")
    printed = told(capsys, "tutorial", "--on", table.game.today.isoformat())[1]
    assert SeatSession(table).law().text.endswith(printed.partition("\n")[2].strip()) and "Other clauses:" in printed


def test_organs_and_vetoes_are_named_and_terms_that_do_not_exist_are_not(capsys):
    text = told(capsys, "real-timeline", "UN")[1]
    assert "each great power has a veto; decided by the Security Council" in text and "Security Council (seats: 7" in text
    assert " 0 years" not in text and " 0 months" not in text


def test_as_json(capsys):
    _, text, _ = told(capsys, "tutorial", "COMPACT", "--json")
    found = json.loads(text)
    assert found["organisation"] == "COMPACT" and any("force" in one for one in found["law"])


def test_articles_and_numbers_as_before(capsys):
    assert "4.1" in told(capsys, "Treaty 4")[1]
    assert "vote_habit" in told(capsys, "--numbers")[1]


def test_what_is_not_there_is_told(capsys):
    code, _, error = told(capsys, "real-timeline", "NATTO")
    assert code == 1 and "there is no organisation NATTO" in error
    code, _, error = told(capsys, "real-timeline", "--on", "soon")
    assert code == 1 and "a date such as 2011-01-01" in error
    code, _, error = told(capsys, "Treaty 44")
    assert code == 1 and "Treaty 44" in error
