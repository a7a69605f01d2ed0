"""The real timeline with many more events, for `speed.py` to measure what they cost.

The events are of the sorts that authors write (`TRIGGERS`): they wait for a condition over states, pairs, seats, organisations,
crises, flags, variables or dates, with levels that lie where these quantities live; others have a date, come by hazard, on a
hook, after another event. What they do is to change a variable of their own, so that the history is the same with them and
without, to the last vote (which is checked), and the whole difference is their cost.
"""

import itertools

from sim.rules.engine.run import Run
from sim.scenario.build import Start, build
from sim.scenario.load import load, load_text

BASE = "real-timeline"
CONDITIONS = (
    "stability({a}) < {level} and member({a}, CSTO)",
    "affinity({a}, {b}) > {level} or grievance({a}, {b}) > {level}",
    "opinion({a}, CSTO) < {level} and year >= {year}",
    "status({a}, CSTO) == 'frozen' and credibility(CSTO) < {level}",
    "any(members(CSTO), grievance_with(it, CSTO) > {level})",
    "member({a}, CSTO) and legitimacy({a}) < {level} and not fired(watch-0)",
    "crises({a}) > 0 and readiness({a}) > {level}",
    "at_war({a}, {b}) and today >= '{year}-06-01'",
    "flag(alarm) or (cohesion(CSTO) < {level} and members(CSTO) >= 4)",
    "variable(count) > {year} or (month == 3 and protest({a}) > {level})",
    "{level} < dependence({a}, {b}) <= 0.9 and not member({a}, CSTO)",
    "year >= {year} and days_since(watch-0) > 400",
    "stability({a}) + stability({b}) < 2 * {level} and year == {year}",
)
TRIGGERS = (
    *('at: {year}-03-01, requires: "{condition}"',) * 8,
    *('when: "{condition}", once: false, cooldown: 200',) * 2,
    *('when: "{condition}"',) * 3,
    "hazard: 0.05, once: false",
    'hazard: {{per_year: 0.1, if: "{condition}"}}',
    'hazard: {{per_year: 0.1, if: "{condition}", times: "1 + stability({a})"}}',
    "on: {{what: vote_failed, state: {a}}}, once: false",
    "on: member_left",
    *("after: watch-{before}, delay: 30",) * 2,
)
"""Of twenty events eight have a date, five wait for a condition, three come by hazard, two on a hook, two after another. The
shipped worlds have more with a date (seven of ten) and fewer that wait for a condition (one of twenty)."""
NEAR = 9
"""The states that the events are about: as many as the treaty ever had members, with every pair of them."""


def with_events(count: int) -> Start:
    """The real timeline with so many events more."""
    if count == 0:
        return build(load(BASE))
    states = list(load(BASE).scenario.states)
    pairs = itertools.cycle(itertools.permutations(states[:NEAR], 2))
    lines = ["format: 2", "id: busy", "title: Busy", f"extends: {BASE}"]
    lines += ["flags: {alarm: false}", "variables: {count: 0}", "events:"]
    for number in range(count):
        a, b = next(pairs)
        condition = CONDITIONS[number % len(CONDITIONS)]
        level, year = 0.2 + 0.05 * (number % 11), 1994 + number % 29
        written = condition.format(a=a, b=b, level=f"{level:.2f}", year=year)
        trigger = TRIGGERS[number % len(TRIGGERS)].format(condition=written, a=a, year=year, before=number - 1)
        lines.append(f"  watch-{number}: {{{trigger}, do: [{{shift: {{variable: count, by: 1}}}}]}}")
    start = build(load_text("\n".join(lines) + "\n"))
    if history(start) != history(with_events(0)):
        raise RuntimeError("the events change the history, so the difference in time would not be their cost")
    return start


def history(start: Start) -> bytes:
    """Return what must not differ at the end of a run: states, seats, pairs and the votes of rulings."""
    run = Run(start, 1)
    run.finish()
    world = run.space.world
    tables = (world.states, world.seats, world.pairs, world.rulings["yes"], world.rulings["verdict"])
    return b"".join(table.tobytes() for table in tables)
