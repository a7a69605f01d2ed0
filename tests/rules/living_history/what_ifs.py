"""Changes to the real timeline: those that remove the cause of a crisis, placebos that should not, and turning points."""

from collections import Counter
from typing import NamedTuple

import numpy as np

from sim.rules.engine.run import Run
from sim.rules.vocab import history, kinds
from sim.scenario.build import build
from sim.scenario.load import load_text


class WhatIf(NamedTuple):
    event: str
    title: str
    change: str


def event(name, day, *effects):
    return f"  {name}: {{at: {day}, do: [{', '.join('{' + effect + '}' for effect in effects)}]}}\n"


def on(day, *effects):
    return "events:\n" + event("change", day, *effects)


def like_successor(state, day, born):
    return on(day, f"leader: {{state: {state}, stability: 0, born: {born}}}")


def westward(state, day, leader, away, towards):
    return on(day, f"leader: {{state: {state}, {leader}}}", shift(state, "RUS", -away), shift(state, "USA", towards))


def shift(state, other, by):
    return f"shift: {{affinity: [{state}, {other}], by: {by}, lasting: true}}"


NO_MAIDAN = on("2013-11-01", "cancel: {event: maidan_2014}")
LATE_MAIDAN = westward("UKR", "2018-02-22", "how: ousted, born: 1965", 0.3, 0.2)
LATE_MAIDAN += event("calm", "2013-11-01", "cancel: {event: maidan_2014}")
WESTWARD_DEMOCRAT = on("1999-12-31", "leader: {state: RUS, regime: democracy, born: 1959}", shift("RUS", "USA", 0.4))
WESTWARD_DEMOCRAT += event("no_putin", "1999-12-01", "cancel: {event: putin_2000}")
DEFECTION, FALL_WITHOUT_TURN = (
    westward("BLR", "2020-08-20", "how: ousted, regime: democracy, born: 1982", *turn) for turn in ((0.7, 0.8), (0.01, 0.01))
)
COLLAPSE = """states:
  SIB: {name: Siberia, appears: 1998-09-01, capital: {name: Novosibirsk, latitude: 55.0, longitude: 82.9},
        neighbours: [RUS, KAZ, CHN], population: 1, gdp: 1, active_military: 1, democracy: 0.3, stability: 0.4}
""" + on(
    "1998-09-01",
    "leader: {state: RUS, how: ousted, regime: interim, stability: -0.3}",
    "split: {state: RUS, into: {RUS: 0.5, SIB: 0.5}, violent: true}",
    "war_effort: {state: RUS, engaged: 0.9}",
)

PEACE_OF_2019 = on("2019-12-09", "ceasefire: {between: [RUS, UKR], ends: settled}", "settle: {between: [RUS, UKR]}")

MAJOR_CRISES = (
    "tajik_civil_war", "batken_1999", "rose_2003", "tulip_2005", "georgia_war_2008", "kyrgyz_april_2010", "maidan_2014",
    "crimea_2014", "donbas_2014", "velvet_2018", "karabakh_2020", "kyrgyz_tajik_2021", "kazakhstan_2022", "ukraine_2022",
    "armenia_sept_2022", "karabakh_2023",
)  # fmt: skip
PLACEBOS = {
    "Putin stays in 2008": on("2008-03-01", "cancel: {event: medvedev_2008}"),
    "Bush loses in 2000": on("2001-01-01", "cancel: {event: bush_2001}"),
    "like successor in Russia": like_successor("RUS", "2004-05-07", 1953),
    "like successor in Kazakhstan": like_successor("KAZ", "2005-12-04", 1950),
    "like successor in Armenia": like_successor("ARM", "2003-03-05", 1954),
    "like successor in Kyrgyzstan": like_successor("KGZ", "2000-10-29", 1948),
    "like successor in Azerbaijan": like_successor("AZE", "2008-10-15", 1960),
    "like successor in Ukraine": like_successor("UKR", "1999-11-14", 1945),
}
"""Changes of person that leave every cause as it was."""
SMALL_SHIFTS = {
    "patrons warmer": on("2012-06-01", shift("RUS", "USA", 0.05)),
    "patrons colder": on("2012-06-01", shift("RUS", "USA", -0.05)),
    "Ukraine warmer": on("2013-06-01", shift("UKR", "RUS", 0.05)),
    "Ukraine colder": on("2013-06-01", shift("UKR", "RUS", -0.05)),
    "Georgia warmer": on("2007-06-01", "shift: {affinity: [GEO, RUS], by: 0.1}"),
    "Georgia colder": on("2007-06-01", "shift: {affinity: [GEO, RUS], by: -0.1}"),
}
"""Shifts of the size that a card makes."""
WHAT_IFS = (
    WhatIf("karabakh_2020", "Armenia and Azerbaijan settle in 1997", on("1997-10-01", "settle: {between: [ARM, AZE]}")),
    WhatIf("georgia_war_2008", "Russia and Georgia settle in 2004", on("2004-03-01", "settle: {between: [RUS, GEO]}")),
    WhatIf("kyrgyz_tajik_2021", "the Kyrgyz-Tajik border is agreed in 2010", on("2010-01-01", "settle: {between: [KGZ, TJK]}")),
    WhatIf("armenia_sept_2022", "peace treaty in 2021", on("2021-12-01", "settle: {between: [ARM, AZE]}")),
    WhatIf("crimea_2014", "no Maidan", NO_MAIDAN),
    WhatIf("ukraine_2022", "Russia and Ukraine settle in 2019", PEACE_OF_2019),
    WhatIf("kyrgyz_april_2010", "no Tulip revolution", on("2005-01-01", "cancel: {event: tulip_2005}")),
    WhatIf("kazakhstan_2022", "a democratic Kazakhstan", "states:\n  KAZ: {democracy: 0.85, government: {regime: democracy}}\n"),
    WhatIf("crimea_2014", "Ukraine is in NATO from 2008", on("2008-04-03", "join: {organisation: NATO, state: UKR}")),
    WhatIf("georgia_war_2008", "Georgia is in NATO from 2004", on("2004-06-28", "join: {organisation: NATO, state: GEO}")),
)


def variant(change):
    return load_text(f"format: 2\nid: what-if\ntitle: What if\nextends: real-timeline\n{change}")


def share_of_runs(change, event, runs, first_seed=1):
    """Return the share of runs in which an event has happened by the end of its recorded day."""
    start = build(variant(change))
    index, count = start.names.event(event), 0
    for seed in range(first_seed, first_seed + runs):
        run = Run(start, seed)
        for _ in run.live(start.scenario.events[event].at.toordinal() + 1):
            pass
        assert run.fault is None
        count += run.space.world.events["fired"][index] > 0
    return count / runs


def facts_of(run, rows, start):
    """Return what a finished run contains: events by id, and phrases such as `war RUS>UKR`, `rising RUS` or `BLR out`."""
    names, world = start.names, run.space.world
    events = world.events[: len(names.events)]
    facts = {names.events[index] for index in np.flatnonzero(events["fired"])}
    facts |= {f"{names.events[index]} on its date" for index in np.flatnonzero((events["fired"] > 0) & (events["moved_by"] == 0))}
    for row in rows[(rows["kind"] == kinds.E_RISK_WEIGHED) & (rows["subject"] < 0) & (rows["whom"] < 0)]:
        facts.add(f"{history.RISKS[row['detail']]} {names.states[row['who']]}")
    for row in rows[(rows["kind"] == kinds.E_CRISIS_OPENED) & (rows["whom"] >= 0)]:
        pair = f"{names.states[row['whom']]}>{names.states[row['who']]}"
        facts |= {f"war {pair}", f"force {pair}"} if row["detail"] == kinds.AGGRESSION else set()
        facts |= {f"force {pair}"} if row["detail"] == kinds.BORDER_CLASH else set()
    status = world.seats["status"][names.organisation("CSTO")]
    facts |= {f"{state} out" for state, one in zip(names.states, status, strict=False) if one != kinds.MEMBER}
    if np.isin(status, (kinds.MEMBER, kinds.FROZEN, kinds.LEAVING)).sum() <= 5:
        facts.add("at most five members")
    if facts & {"BLR out", "force RUS>BLR"}:
        facts.add("BLR out or attacked")
    return facts


def shares_of_facts(change, runs, first_seed=1, step=1, **options):
    """Return the share of runs with each fact of `facts_of`. `options` go to `build`."""
    start, found = build(variant(change), **options), Counter()
    for seed in range(first_seed, first_seed + runs * step, step):
        run = Run(start, seed)
        rows = run.finish()[0]
        assert run.fault is None, f"seed {seed}: {run.fault}"
        found.update(facts_of(run, rows, start))
    return Counter({fact: count / runs for fact, count in found.items()})


def largest_move(unchanged, changed):
    """Return the largest difference in the share of runs in which a major crisis happens on its date."""
    return max(abs(changed[f"{name} on its date"] - unchanged[f"{name} on its date"]) for name in MAJOR_CRISES)
