"""Chronicles of the three worlds and of variants, read for events and endings that contradict what came before."""

from collections.abc import Callable, Iterator
from functools import cache
from typing import NamedTuple

import numpy as np
import pytest

from sim.narration.sentences import sentence
from sim.rules.engine.run import Run
from sim.rules.vocab import kinds
from sim.scenario.build import build
from sim.scenario.evaluate import read_out
from sim.scenario.load import load_text
from sim.scenario.start import Start

pytestmark = pytest.mark.extended

SEEDS = range(1, 21)
LATELY = 3 * 365
WORLDS = ("real-timeline", "siberia", "preserved-ussr")
VARIANTS = {
    "early-acts": (
        "real-timeline",
        "1994-01-01",
        "base: {base: georgian-bases, state: close}, join: {organisation: NATO, state: UKR}",
    ),
    "no-russia": ("real-timeline", "1994-01-01", "dissolve: {state: RUS, drop_later: true}"),
    "no-georgia": ("real-timeline", "1995-01-01", "merge: {state: GEO, into: RUS, drop_later: true}"),
    "no-invasion": ("real-timeline", "2021-01-01", "cancel: {event: ukraine_2022}"),
    "no-emperor": ("siberia", "2010-01-01", "dissolve: {state: IMC, drop_later: true}"),
    "brazil-invades": ("siberia", "2012-05-01", "crisis: {kind: aggression, target: CUB, by: BRA, men: 80000}"),
    "no-ukraine": ("preserved-ussr", "1994-01-01", "merge: {state: UKR, into: RUS, drop_later: true}"),
    "china-invades": ("preserved-ussr", "1999-05-01", "crisis: {kind: aggression, target: KAZ, by: CHN, men: 300000}"),
}
OFFERS = {"china-offers-KAZ": ("CHN", "KAZ"), "courted-cuba": ("BRA", "CUB")}
"""Friendly events, with their two parties."""
REPORTS = {
    "base": (kinds.E_BASE_OPENED, kinds.E_BASE_CLOSED),
    "join": (kinds.E_JOINED,),
    "partner": (kinds.E_PARTNER,),
    "observer": (kinds.E_OBSERVER,),
    "leave": (kinds.E_LEFT, kinds.E_STATUS_LAPSED),
}
"""The rows that show that an effect has changed something."""


class Chronicle(NamedTuple):
    start: Start
    rows: np.recarray
    ending: str | None

    def of(self, *wanted: int) -> np.recarray:
        return self.rows[np.isin(self.rows.kind, wanted)]

    def titled(self) -> Iterator[tuple[np.record, str, str]]:
        """Yield the row, id and sentence of each scripted event that has a title."""
        names = self.start.names
        for row in self.of(kinds.E_HAPPENED):
            if row.subject < len(names.events) and self.start.scenario.events[names.events[row.subject]].title:
                yield row, names.events[row.subject], sentence(row, names)


@cache
def chronicles(name: str) -> list[Chronicle]:
    world, day, effects = VARIANTS.get(name, (name, "", ""))
    events = f"events:\n  change: {{at: {day}, do: [{effects}]}}\n" if effects else ""
    start, finished = build(load_text(f"format: 7\nextends: {world}\n{events}", "variant.yaml")), []
    for seed in SEEDS:
        run = Run(start, seed)
        rows = run.finish()[0].view(np.recarray)
        assert run.fault is None
        finished.append(Chronicle(start, rows, read_out(start, run.space.world).ending))
    return finished


def deeds_of_ended_states(run: Chronicle) -> Iterator[str]:
    names = run.start.names
    for end in run.of(kinds.E_STATE_ENDED):
        later = run.rows[run.rows.day > end.day]
        is_object = (later.whom == end.who) & (later.kind != kinds.E_COURSE_LEFT)  # a lost patron can be the cause of that
        yield from (sentence(row, names) for row in later[(later.who == end.who) | is_object])
        if names.states[end.who] != "NCY":  # Nicoya remains the name of a province
            yield from (text for row, _, text in run.titled() if row.day > end.day and names.text("states", end.who) in text)


def acts_that_change_nothing(run: Chronicle) -> Iterator[str]:
    for row, name, text in run.titled():
        event = run.start.scenario.events[name]
        keys = {effect.key() for effect in event.do}
        if keys and keys <= REPORTS.keys() and event.crisis is None:
            if row.day not in run.of(*(kind for key in keys for kind in REPORTS[key])).day:
                yield text


def captures_that_spare_the_government(run: Chronicle) -> Iterator[str]:
    leaders = run.of(kinds.E_LEADER)
    capitals = [state.capital.name["en"] for state in run.start.scenario.states.values()]
    for row, _, text in run.titled():
        for state, capital in enumerate(capitals):
            if f"take {capital}" in text or f"enter {capital}" in text:
                if not np.any((leaders.who == state) & (abs(leaders.day - row.day) <= 7)):
                    yield text


def offers_between_enemies(run: Chronicle) -> Iterator[str]:
    disputes = run.of(kinds.E_DISPUTE_OPENED, kinds.E_DISPUTE_SETTLED)
    for row, name, text in run.titled():
        if name in OFFERS:
            parties = {run.start.names.state(state) for state in OFFERS[name]}
            theirs = [one.kind for one in disputes if one.day < row.day and {one.who, one.whom} == parties]
            if theirs[-1:] == [kinds.E_DISPUTE_OPENED]:
                yield text


def belief_after_abandonment(run: Chronicle) -> Iterator[str]:
    """A member was attacked, asked for troops and got none."""
    crises, since = run.of(kinds.E_CRISIS_OPENED), run.start.scenario.span.last.toordinal() - LATELY
    attacks = crises[np.isin(crises.detail, (kinds.AGGRESSION, kinds.BORDER_CLASH))].subject
    helped = run.of(kinds.E_ANSWERED)
    helped = helped[np.isin(helped.detail, kinds.TROOPS)].subject
    for row in run.of(kinds.E_APPEAL) if run.ending == "guarantee-believed" else ():
        if row.day > since and row.detail in kinds.TROOPS and row.subject in attacks and row.subject not in helped:
            yield sentence(row, run.start.names)


@pytest.mark.parametrize(
    "contradictions",
    [
        deeds_of_ended_states,
        acts_that_change_nothing,
        captures_that_spare_the_government,
        offers_between_enemies,
        belief_after_abandonment,
    ],
)
def test_no_chronicle_contradicts_itself(contradictions: Callable[[Chronicle], Iterator[str]]) -> None:
    assert not {(name, text) for name in (*WORLDS, *VARIANTS) for run in chronicles(name) for text in contradictions(run)}


@pytest.mark.parametrize("world", WORLDS)
def test_a_stable_democracy_loses_elections_unless_the_record_names_its_leaders(world: str) -> None:
    stable, defeats, victories = {"USA", "GBR", "FRA", "DEU", "ANZ", "BRA", "ARG"}, 0, 0
    for run in chronicles(world):
        for row in run.of(kinds.E_LEADER, kinds.E_REELECTED):
            if run.start.names.states[row.who] in stable:
                victories += row.kind == kinds.E_REELECTED
                defeats += row.kind == kinds.E_LEADER and row.detail == kinds.VOTED_OUT
    assert defeats == 0 if world == "real-timeline" else len(SEEDS) / 4 < defeats < victories


@pytest.mark.parametrize(
    ("world", "day", "effects", "baseless"),
    [
        ("real-timeline", "2007-11-01", "set: {orientation: GEO, to: -0.2}", "georgian_bases_close_2007 bucharest_2008"),
        ("real-timeline", "2008-03-01", "join: {organisation: NATO, state: RUS}", "bucharest_2008"),
        ("real-timeline", "2005-01-01", "leader: {state: RUS, name: Heir, born: 1960, how: died}", "putin_2012"),
        ("real-timeline", "2016-07-15", "leader: {state: TUR, name: Heir, born: 1960, how: died}", "erdogan_2018"),
        ("real-timeline", "2015-09-01", "war_effort: {state: RUS, engaged: 0.35}", "syria_2015"),
        ("real-timeline", "2019-05-01", "crisis: {kind: aggression, target: RUS, by: USA}", "us_looks_for_a_base_2021"),
        ("real-timeline", "2020-10-01", "set: {orientation: BLR, to: 1}", "brotherhood_2020"),
        ("real-timeline", "2023-01-01", "set: {orientation: ARM, to: -0.6}", "eu_mission_2023"),
        ("siberia", "2011-11-01", "settle: {between: [SIB, IMC]}, set: {affinity: [SIB, IMC], to: 0.5}", "emperor-vows"),
    ],
)
def test_an_event_needs_its_political_premise(world: str, day: str, effects: str, baseless: str) -> None:
    start = build(load_text(f"format: 7\nextends: {world}\nevents:\n  change: {{at: {day}, do: [{effects}]}}\n", "variant.yaml"))
    changed = Chronicle(start, Run(start, SEEDS[1]).finish()[0].view(np.recarray), None)
    before, after = ({name for _, name, _ in run.titled()} for run in (chronicles(world)[1], changed))
    assert set(baseless.split()) <= before - after
