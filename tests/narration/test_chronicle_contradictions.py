"""Lines of the chronicle that must not contradict the law, the map or an earlier line."""

from datetime import date
from functools import cache

import numpy as np
import pytest

from sim.narration.appeals import AppealSummary
from sim.narration.chronicle import Chronicler
from sim.narration.narrator import Narrator
from sim.narration.sentences import Row
from sim.narration.short_chronicle import ShortChronicler
from sim.rules.engine.run import Ruling, Run
from sim.rules.vocab import history, kinds, theatre
from sim.scenario.build import build
from sim.scenario.load import load

DAY = date(1992, 6, 1).toordinal()
ROW = np.dtype([(name, "f8" if name == "value" else "i8") for name in Row._fields])


@cache
def free():
    return build(load("real-timeline"), crises="drawn")


def row(kind, who, whom=None, *, day=0, subject=-1, detail=0, value=0.0, organisation=-1, crisis=0):
    state = free().names.state
    return (DAY + day, kind, state(who), state(whom), organisation, subject, detail, value, max(subject, crisis), 0, -1)


def table(*rows):
    return np.rec.array([(serial, *one) for serial, one in enumerate(rows, 1)], dtype=ROW)


def texts(*rows, language="en"):
    chronicler = ShortChronicler(free(), free().names, language, 0, date(2024, 12, 31).toordinal())
    return [line.text for line in (*chronicler.tell(table(*rows), ()), *chronicler.rest())]


def ruling(instrument, verdict, enemy=None):
    values = {"serial": instrument, "day": DAY + 1, "asked_on": DAY, "crisis": 1, "instrument": instrument, "verdict": verdict}
    values |= {"aggressor": free().names.state(enemy), "organisation": 0, "reason": 0, "claim": 0, "last": 1, "no": 0}
    values |= {"holdout": 0}
    return Ruling(np.rec.array([tuple(values.values())], names=list(values))[0], np.zeros(0))


def answer(*rulings, over):
    asked, answered = table(
        row(kinds.E_APPEAL, "KGZ", subject=1, detail=kinds.PEACEKEEPERS, organisation=0),
        row(kinds.E_ANSWERED, "KGZ", day=2, subject=1, detail=kinds.CONSULTATION, organisation=0),
    )
    appeal = AppealSummary(1, asked, free().names)
    appeal.take(answered, rulings)
    return appeal.words(DAY + over)


def election(state, day):
    when = date.fromisoformat(day).toordinal() - DAY
    return [row(kind, state, day=when, detail=kinds.VOTED_OUT) for kind in (kinds.E_LEADER_LEFT, kinds.E_LEADER)]


def clash(serial, target, attacker, *between):
    return (
        row(kinds.E_CRISIS_OPENED, target, attacker, day=9 * serial, subject=serial, detail=kinds.BORDER_CLASH), *between,
        row(kinds.E_OUTCOME, target, attacker, day=9 * serial + 3, subject=serial, detail=theatre.SETTLED, value=2),
    )  # fmt: skip


def test_a_president_who_may_not_stand_again_is_not_voted_out():
    days = ("1997-01-20", "2001-01-20", "2009-01-20")
    lines = texts(*(one for day in days for one in election("USA", day)), *election("GBR", "2012-05-02"))
    assert ["is voted out" in line for line in lines] == [False, True, False, True]
    assert "Bush, leaves office as the ruling party loses the election; " in lines[0]


def test_the_years_of_an_autocrat_count_as_no_terms():
    freed = row(kinds.E_REGIME, "KAZ", day=date(2010, 1, 1).toordinal() - DAY, detail=history.DEMOCRACY)
    assert "Nazarbayev, is voted out" in texts(freed, *election("KAZ", "2015-01-01"))[-1]


def test_a_request_that_lapses_says_so():
    text = answer(ruling(kinds.PEACEKEEPERS, kinds.NO_VERDICT), ruling(kinds.STATEMENT, kinds.ADOPTED), over=1)
    assert text.endswith("for peacekeepers; the vote comes too late; it gets a statement 2 days later")


@pytest.mark.parametrize(("over", "ending"), [(1, "after the crisis has ended"), (2, "as the crisis ends"), (3, "2 days later")])
def test_help_on_the_last_day_does_not_come_after_the_crisis(over, ending):
    assert answer(ruling(kinds.PEACEKEEPERS, kinds.ADOPTED), over=over).endswith(ending)


def test_a_quarrel_of_two_members_names_both():
    (tabled,) = table(row(kinds.E_TABLED, "RUS", "ARM", detail=kinds.STATEMENT, value=kinds.QUARREL_AT_TABLE, organisation=0))
    appeal = AppealSummary(1, tabled, free().names)
    appeal.take(table(row(kinds.E_PASSED, "ARM", day=1))[0], [ruling(kinds.STATEMENT, kinds.ADOPTED, "AZE")])
    assert "a statement on Armenia and Azerbaijan and gets it" in appeal.words()


def test_a_state_that_has_asked_is_not_said_to_keep_silent():
    war = row(kinds.E_CRISIS_OPENED, "GEO", "RUS", subject=1, detail=kinds.AGGRESSION)
    asked = row(kinds.E_APPEAL, "GEO", day=1, subject=1, detail=kinds.MISSION, organisation=0)
    silent = row(kinds.E_NO_APPEAL, "GEO", day=30, subject=1)
    assert "Georgia does not ask for help" in texts(war, silent)
    assert "Georgia does not ask for help" not in texts(war, asked, silent)


def test_a_withdrawal_is_complete_when_the_last_force_has_left():
    sent = [row(kinds.E_MOBILISED, "TJK", day=serial, subject=serial, value=500, organisation=0) for serial in (1, 2)]
    gone = [row(kinds.E_GONE, "TJK", day=9 + serial, subject=serial, value=500, organisation=0) for serial in (2, 1)]
    first, last = texts(*sent, *gone)[2:]
    assert first.endswith("withdraws one of its forces from Tajikistan") and "completes its withdrawal" in last


def test_a_chronicle_that_begins_later_knows_who_is_frozen():
    start, boycott = free(), table(row(kinds.E_SESSION_BOYCOTTED, "ARM", organisation=0))
    world = Run(start, 1).space.world
    for status, count in ((kinds.MEMBER, 1), (kinds.FROZEN, 0)):
        world.seats["status"][0, start.names.state("ARM")] = status
        assert len(list(Chronicler(start.scenario, start.names, world=world).tell(boycott, ()))) == count


def test_no_troops_are_attacked_in_land_that_they_have_left():
    pieces = [free().names.pieces.index(piece) for piece in ("AZ-KARABAKH", "AZ-AROUND-KARABAKH")]
    taken = [row(kinds.E_LAND, "AZE", "ARM", day=900, subject=piece, detail=kinds.CONTROL) for piece in pieces]
    war = row(kinds.E_CRISIS_OPENED, "ARM", "AZE", day=1000, subject=1, detail=kinds.AGGRESSION)
    assert texts(taken[0], war)[-1].endswith("in disputed land beyond its borders")
    assert texts(*taken, war)[-1] == "Azerbaijan attacks Armenia along their disputed border"


def test_terrorists_make_no_settlement():
    (line,) = texts(
        row(kinds.E_CRISIS_OPENED, "TJK", subject=1, detail=kinds.TERROR),
        row(kinds.E_OUTCOME, "TJK", day=5, subject=1, detail=theatre.SETTLED, value=30),
    )
    assert line.endswith("the attacks end (30 dead)")


def test_the_clash_that_opens_a_dispute_is_not_folded():
    (line,) = texts(*clash(1, "BLR", "UKR", row(kinds.E_DISPUTE_OPENED, "BLR", "UKR", day=9, crisis=1)))
    assert line.startswith("A clash begins between Ukraine and Belarus") and "; a lasting dispute opens; " in line


@pytest.mark.parametrize(
    ("language", "expected"),
    [
        ("en", "skirmishes between Armenia and Azerbaijan and between Russia and Georgia;"),
        ("ru", "стычки между Арменией и Азербайджаном и между Россией и Грузией;"),
    ],
)
def test_the_pairs_of_a_year_stay_apart(language, expected):
    assert expected in texts(*clash(1, "ARM", "AZE"), *clash(2, "GEO", "RUS"), language=language)[0]


@pytest.mark.parametrize("outcome", [theatre.HELD_OUT, theatre.SETTLED, theatre.FROZEN_LINE])
def test_the_end_of_an_incursion_is_reported_but_not_as_the_end_of_the_war(outcome):
    rows = (
        row(kinds.E_CRISIS_OPENED, "UKR", "RUS", subject=1, detail=kinds.AGGRESSION),
        row(kinds.E_CRISIS_OPENED, "RUS", "UKR", day=10, subject=2, detail=kinds.AGGRESSION),
        row(kinds.E_CEASEFIRE, "UKR", "RUS", day=100, subject=2, detail=kinds.AGGRESSION),
        row(kinds.E_OUTCOME, "RUS", "UKR", day=100, subject=2, detail=outcome, value=500.0),
        row(kinds.E_CRISIS_ENDED, "RUS", "UKR", day=100, subject=2, detail=kinds.AGGRESSION),
    )
    lines, narrator = texts(*rows), Narrator(free().scenario, free().names, 0)
    assert "One battle ends in the war between Ukraine and Russia" in [narrator.follow(one, free().names) for one in table(*rows)]
    assert len(lines) == 3 and lines[-1].endswith("(500 dead), but their war goes on")
