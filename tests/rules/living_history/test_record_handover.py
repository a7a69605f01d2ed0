"""Nothing jumps where a replay hands over to the simulation, or where the record ends. Expectations are model-labelled."""

from datetime import date
from functools import cache

import numpy as np
import pytest

from sim.narration.chronicle import Chronicler
from sim.rules.engine.run import Run
from sim.rules.vocab import kinds, theatre
from sim.scenario.build import build
from sim.scenario.load import load, load_text
from sim.scenario.record.late_start import build_at_start, past_of
from sim.scenario.record.replay_record import as_recorded

pytestmark = pytest.mark.extended

SEEDS, WINDOW = range(1, 31), 5 * 365
STARTS = {"present": range(1994, 2027, 4), "preserved-ussr": range(1994, 2020, 3), "siberia": range(2010, 2019)}


def events_of(start, until=None):
    return np.concatenate([part.events for seed in SEEDS for part in Run(start, seed).live(until)])


def rates(events, first, alliance):
    """Return the revolts, wars and exits from an alliance of a mean run in the `WINDOW` from a day."""
    events = events[(events["day"] >= first) & (events["day"] < first + WINDOW)]
    crises = events["detail"][events["kind"] == kinds.E_CRISIS_OPENED]
    revolts = np.isin(crises, (kinds.UNREST, kinds.INSURGENCY, kinds.COUP))
    exits = np.isin(events["kind"], (kinds.E_LEFT, kinds.E_NOT_RENEWED)) & (events["organisation"] == alliance)
    return np.array([revolts.sum(), (crises == kinds.AGGRESSION).sum(), exits.sum()]) / len(SEEDS)


@pytest.mark.parametrize("world", STARTS)
def test_a_late_start_keeps_the_rates_of_revolts_wars_and_exits(world):
    """The recorded past is one of many, so rates may differ by half, and by one event that is still due in only one of them."""
    first = build(load(world))
    whole, past, alliance = events_of(first), past_of(world), first.space.world.now["focus"][0]
    for day in (date(year, 3, 1) for year in STARTS[world]):
        until = min(day.toordinal() + WINDOW, first.scenario.span.last.toordinal() + 1)
        usual = rates(whole, day.toordinal(), alliance)
        late = rates(events_of(as_recorded(first, past, day), until), day.toordinal(), alliance)
        assert (np.maximum(usual, late) <= 1.5 * np.minimum(usual, late) + 1.0).all(), (day, usual, late)


@cache
def variant(start, effect=""):
    change = f"events:\n  change: {{title: A change, at: {start}, do: [{effect}]}}\n" if effect else ""
    return build_at_start(load_text(f"format: 7\nextends: present\nstart: {start}\n{change}"))


def chronicle(start, until):
    chronicler = Chronicler(start.scenario, start.names, seed=1, world=start.space.world)
    lines = [line for part in Run(start, 1).live(until.toordinal()) for line in chronicler.tell(part.events, part.rulings)]
    return "\n".join(map(str, (*lines, *chronicler.rest())))


def test_a_released_front_holds_and_costs_lives_until_a_ceasefire():
    start = variant("2026-03-11")
    (war,) = start.space.world.theatres[start.space.world.theatres["crisis"] > 0]
    events = events_of(start, date(2031, 1, 1).toordinal())
    events = events[events["subject"] == war["crisis"]]
    assert (events["day"][events["kind"] == kinds.E_PLACE_FELL] > date(2027, 1, 1).toordinal()).all()
    ends = events[events["kind"] == kinds.E_OUTCOME]
    assert (ends["detail"] == theatre.FROZEN_LINE).sum() > 0.7 * len(SEEDS) and len(set(ends["day"])) > 10
    assert (ends["value"] - war["dead"] - war["civilians"] > 50 * (ends["day"] - date(2026, 3, 11).toordinal())).all()


def test_a_much_larger_army_breaks_a_released_front_and_the_chronicle_says_so():
    text = chronicle(variant("2026-03-11", "{enlist: {of: ukraine_2022, side: challenger, men: 2000000}}"), date(2028, 1, 1))
    assert "Russia captures Kyiv" in text and "captures Mariupol" not in text


def test_the_chronicle_knows_the_crises_that_are_open_at_a_late_start():
    text = chronicle(variant("2015-03-01"), date(2022, 3, 1))
    assert "cannot consider help for Ukraine" not in text and "becomes part of this war" in text


def test_the_events_of_a_war_end_with_it():
    sequels = ("reservists", "annexed", "Wagner", "enter the Kursk", "retaken the Kursk", "2023-07-31  Russia ends its build-up")
    war, peace = (
        chronicle(variant("2022-04-15", effect), date(2026, 1, 1))
        for effect in ("", "{ceasefire: {between: [RUS, UKR], ends: settled}}")
    )
    assert all(words in war and words not in peace for words in sequels)


def test_a_counterattack_does_not_end_a_war_that_is_only_narrated():
    assert "but their war goes on" in chronicle(build(load("russia-2021")), date(2024, 1, 1))
