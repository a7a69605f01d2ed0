"""The chronicle's wording of generated history: successions, falls, clashes and what coincides on one day."""

from datetime import date
from functools import cache
from itertools import groupby

import numpy as np
import pytest

from sim.narration.chronicle import Chronicler
from sim.narration.events import event_from_row
from sim.narration.invented_names import NameInventor
from sim.narration.sentences import Row
from sim.rules.vocab import kinds, theatre
from sim.scenario.build import build
from sim.scenario.load import load
from sim.utils.language.translation import get_language, translate_person

DAY = date(2005, 3, 1).toordinal()
ROW = np.dtype([(name, "f8" if name == "value" else "i8") for name in Row._fields])


@cache
def start():
    return build(load("real-timeline"))


def row(kind, who, whom=None, *, day=0, subject=-1, detail=0, value=0.0, organisation=-1):
    state = start().names.state
    values = (1, DAY + day, kind, state(who), state(whom), organisation, subject, detail, value, max(subject, 0), 0, -1)
    return np.rec.array([values], dtype=ROW)[0]


def chronicle(*rows, language="en"):
    """Pass the rows a day at a time, so that no line depends on where a batch ends."""
    chronicler = Chronicler(start().scenario, start().names, language)
    lines = [line for _, of_day in groupby(rows, lambda one: one.day) for line in chronicler.tell(of_day, [])]
    return [line.text for line in (*lines, *chronicler.rest())]


@pytest.mark.parametrize(
    ("how", "language", "expected"),
    [
        (kinds.TERM_ENDED, "en", "The leader of the United States, George H. W. Bush, leaves office; {} takes over"),
        (kinds.DIED, "en", "The leader of the United States, George H. W. Bush, dies in office; {} takes over"),
        (kinds.RESIGNED, "en", "The leader of the United States, George H. W. Bush, resigns; {} takes over"),
        (kinds.TERM_ENDED, "ru", "Глава Соединённых Штатов Джордж Буш-старший покидает пост; власть переходит к {:dat}"),
    ],
)
def test_a_generated_succession_is_one_line_with_the_successor(how, language, expected):
    rows = row(kinds.E_LEADER_LEFT, "USA", detail=how), row(kinds.E_LEADER, "USA", detail=how)
    successor = translate_person(NameInventor(0).invent("USA", DAY)["en"], language)
    assert chronicle(*rows, language=language) == [get_language(language).fill(expected, {0: successor})]
    assert [event_from_row(one, start().names).is_quiet for one in rows] == [False, True]


def test_a_scripted_exit_promises_no_successor():
    lines = chronicle(row(kinds.E_LEADER_LEFT, "UKR", subject=3, detail=kinds.RESIGNED))
    assert lines == ["The leader of Ukraine, Leonid Kravchuk, resigns"]


@pytest.mark.parametrize(("language", "border"), [("en", "border"), ("ru", "границ")])
def test_a_clash_between_states_claims_no_common_border(language, border):
    steps = (kinds.E_CRISIS_OPENED, kinds.E_CRISIS_ENDED)
    lines = chronicle(*(row(kind, "MDA", "RUS", subject=1, detail=kinds.BORDER_CLASH) for kind in steps), language=language)
    assert len(lines) == 2 and not any(border in line for line in lines)


@pytest.mark.parametrize(
    ("outcome", "ending", "how"),
    [
        (theatre.TERRITORY_LOST, "Georgia loses territory to Russia", "falls after the defeat"),
        (theatre.GOVERNMENT_FALLEN, "The government of Georgia falls", "is overthrown"),
    ],
)
def test_a_fall_after_a_lost_war_has_one_line_on_the_leader(outcome, ending, how):
    lines = chronicle(
        row(kinds.E_CRISIS_OPENED, "GEO", "RUS", subject=1, detail=kinds.AGGRESSION),
        row(kinds.E_OUTCOME, "GEO", "RUS", day=9, subject=1, detail=outcome),
        row(kinds.E_LEADER, "GEO", day=9, detail=kinds.OUSTED),
    )
    successor = NameInventor(0).invent("GEO", DAY + 9, is_peaceful=False)["en"]
    assert lines[1:] == [ending, f"The leader of Georgia, Eduard Shevardnadze, {how}; {successor} takes over"]


def test_a_fight_ends_once_if_its_outcome_comes_a_day_later():
    lines = chronicle(
        row(kinds.E_CRISIS_OPENED, "UKR", "RUS", subject=1, detail=kinds.AGGRESSION),
        row(kinds.E_CRISIS_ENDED, "UKR", "RUS", day=9, subject=1, detail=kinds.AGGRESSION),
        row(kinds.E_OUTCOME, "UKR", "RUS", day=10, subject=1, detail=theatre.FROZEN_LINE),
    )
    assert lines == ["Russia attacks Ukraine near Sumy", "The fighting between Russia and Ukraine stops where the troops stand"]


def test_two_exercises_on_one_day_have_a_line_each():
    rows = [
        row(kind, who, subject=subject, organisation=0, value=500.0)
        for subject, host in ((1, "RUS"), (2, "BLR"))
        for kind, who in ((kinds.E_EXERCISE_BOYCOTTED, "ARM"), (kinds.E_EXERCISE, host))
    ]
    first, second = chronicle(*rows)
    assert first.endswith("in Russia, with 500 troops; Armenia stays away")
    assert second.endswith("in Belarus, with 500 troops; Armenia stays away")


@pytest.mark.parametrize(
    ("broker", "expected"),
    [
        ("RUS", "Russia seeks talks with Georgia"),
        ("GEO", "Georgia seeks talks with Russia"),
        ("KAZ", "Kazakhstan mediates between Georgia and Russia"),
    ],
)
def test_a_party_does_not_mediate_in_its_own_conflict(broker, expected):
    opened = row(kinds.E_CRISIS_OPENED, "RUS", "GEO", subject=1, detail=kinds.BORDER_CLASH)
    assert chronicle(opened, row(kinds.E_MEDIATED, broker, "RUS", subject=1))[1:] == [expected]


def test_an_averted_event_is_named_early_enough_for_the_narrow_log():
    averted = row(kinds.E_AVERTED, None, subject=start().names.event("karabakh_2020"))
    assert chronicle(averted) == ["Averted, unlike in history: War over Nagorno-Karabakh"]
