"""A weekly check is taken when it may have turned: all comes out as if every one were taken each week."""

import itertools
import math
from datetime import date

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st
from script_world import BASE, FIRST, Play

from sim.rules.compiler import call
from sim.rules.engine.run import Run
from sim.rules.script import opcodes
from sim.rules.script.interpreter import reading
from sim.rules.vocab import kinds
from sim.rules.world.tables.quantities import locate
from sim.scenario.build import Start, build
from sim.scenario.evaluate import read_array
from sim.scenario.load import load_text

STATES = ("ARD", "BOR", "CEL", "FEN")
PAIRS = tuple(itertools.permutations(STATES, 2))
LAST = FIRST + 900

number = st.sampled_from(["0", "0.05", "0.2", "0.35", "0.4", "0.5", "0.62", "0.7", "0.9"])
state = st.sampled_from(STATES)
quantity = st.one_of(
    st.builds("stability({})".format, state),
    st.builds("readiness({})".format, state),
    st.sampled_from([f"affinity({a}, {b})" for a, b in PAIRS]),
    st.sampled_from([f"grievance({a}, {b})" for a, b in PAIRS]),
    st.builds("opinion({}, PACT)".format, state),
    st.sampled_from(["credibility(PACT)", "cohesion(PACT)", "variable(count) / 10", "members(PACT) / 6", "month / 12"]),
    st.just("crises(CEL)"),
)
amount = st.one_of(
    quantity,
    st.builds("({} + {})".format, quantity, quantity),
    st.builds("-{}".format, quantity),
    st.builds("({} if flag(alarm) else {})".format, number, number),
    st.builds("max({}, {})".format, quantity, number),
    st.sampled_from(["sum(members(PACT), opinion(it, PACT))", "most(states, stability(it))"]),
)
question = st.one_of(
    st.builds("member({}, PACT)".format, state),
    st.builds("status({}, PACT) == 'frozen'".format, state),
    st.sampled_from([f"at_war({a}, {b})" for a, b in PAIRS]),
    st.sampled_from(
        [
            "flag(alarm)",
            "fired(e-0)",
            "days_since(e-0) > 60",
            "crisis_open(trouble)",
            "today >= '2001-03-01'",
            "year == 2001",
            "days_since(trouble) <= 90",
            "leader_days(CEL) > 200",
            "month == 3",
            "allied(ARD, CEL)",
            "granted(trouble) >= 'statement'",
        ]
    ),
    st.builds("any(members(PACT), stability(it) < {})".format, number),
)
comparison = st.builds("{} {} {}".format, amount, st.sampled_from(["<", "<=", ">", ">=", "==", "!="]), number)
condition = st.recursive(
    st.one_of(comparison, question),
    lambda inner: st.one_of(
        st.builds("({} and {})".format, inner, inner),
        st.builds("({} or {})".format, inner, inner),
        st.builds("not {}".format, inner),
    ),
    max_leaves=4,
)
effect = st.one_of(
    st.builds("shift: {{stability: {}, by: {}}}".format, state, st.sampled_from(["-0.2", "0.1"])),
    st.builds("shift: {{affinity: [{}, FEN], by: -0.3}}".format, st.sampled_from(STATES[:3])),
    st.sampled_from(
        [
            "shift: {variable: count, by: 1}",
            "set: {flag: alarm, to: false}",
            "set: {flag: alarm, to: true}",
            "freeze: {state: CEL, organisation: PACT}",
            "return: {state: CEL, organisation: PACT}",
        ]
    ),
)
trigger = st.one_of(
    st.builds('when: "{}", once: false, cooldown: {}'.format, condition, st.sampled_from(["0", "50", "200"])),
    st.builds('when: "{}"'.format, condition),
    st.builds('hazard: {{per_year: 9, if: "{}"}}, once: false'.format, condition),
    st.builds('hazard: {{per_year: 5, if: "{}", clock: waiting}}, once: false'.format, condition),
    st.builds('hazard: {{per_year: 5, if: "{}", times: "1 + stability(CEL)"}}'.format, condition),
)
TROUBLE = "  trouble: {hazard: 3, once: false, crisis: {kind: border_clash, target: CEL, aggressor: FEN, intensity: 0.4}}\n"


measure = st.one_of(
    st.builds('{{title: a, unit: days, when: first, expression: "{}"}}'.format, condition),
    st.builds(
        '{{title: a, unit: index, when: {}, expression: "{}"}}'.format,
        st.sampled_from(["mean", "lowest", "highest", "2001-05-05"]),
        quantity,
    ),
)
objective = st.one_of(
    st.builds('{{title: a, always: true, condition: "{}"}}'.format, condition),
    st.builds('{{title: a, by: 2001-05-05, condition: "{}"}}'.format, condition),
)


def start_of(events: list[tuple[str, str]], measures: tuple[str, ...] = (), objectives: tuple[str, ...] = ()) -> Start:
    """The small world with these events, measures, and objectives of one of its states."""
    written = "".join(f"  e-{place}: {{{when}, do: [{{{do}}}]}}\n" for place, (when, do) in enumerate(events))
    entries = "".join(f"  m_{place}: {text}\n" for place, text in enumerate(measures))
    wanted = ", ".join(f"o_{place}: {text}" for place, text in enumerate(objectives))
    base = BASE.replace("readiness: 0.35,", f"readiness: 0.35, objectives: {{{wanted}}},", 1)
    return build(load_text(f"{base}{TROUBLE}{written}" + (f"measures:\n{entries}" if entries else "")))


def history(start: Start, seed: int, *, checks_all: bool) -> tuple[list[tuple[int, ...]], bytes, list[float]]:
    """How often each event has happened by each Monday and when last, what has come of it, and the measures at the end."""
    run, seen = Run(start, seed), []
    for day in range(FIRST + 1, LAST, 7):
        if checks_all:
            run.space.world.due_checks["flag"] = 1
        for _ in run.live(day):
            pass
        events = run.space.world.events
        seen.append((*map(int, events["fired"]), *map(int, events["last_day"]), *map(int, events["was_true"])))
    world = run.space.world
    return seen, world.states.tobytes() + world.seats.tobytes() + world.pairs.tobytes(), read_array(start.setting, world).tolist()


@settings(max_examples=80, deadline=None, suppress_health_check=list(HealthCheck))
@given(
    st.lists(st.tuples(trigger, effect), min_size=1, max_size=8),
    st.lists(measure, max_size=4).map(tuple),
    st.lists(objective, max_size=4).map(tuple),
    st.integers(0, 2**32),
)
@pytest.mark.extended
def test_all_comes_out_as_if_every_check_were_taken_each_week(events, measures, objectives, seed):
    start = start_of(events, measures, objectives)
    sleeping, working = (history(start, seed, checks_all=every) for every in (False, True))
    assert sleeping == working


TURNING = (
    "stability(CEL) < 0.4",
    "0.3 < stability(CEL) <= 0.9",
    "0.4 > stability(CEL) or flag(calm)",
    "stability(CEL) + stability(BOR) < 1",
    "stability(CEL) + 0.3 < 0.8",
    "-stability(CEL) > -0.4",
    "max(stability(CEL), 0.3) < 0.4",
    "stability(CEL) < stability(BOR)",
    "most(states, stability(it)) > 0.85",
    "any(members(PACT), stability(it) < 0.15)",
    "count(members(PACT), stability(it) < 0.65) > 1",
    "variable(count) * 2 >= 4",
    "flag(alarm)",
    "not flag(alarm)",
    "member(FEN, PACT)",
    "members(PACT) == 4",
    "status(CEL, PACT) == 'frozen'",
    "fired(act-3)",
    "days_since(act-3) <= 60",
    "leader_days(CEL) > 200",
    "year == 2001",
    "year < 2000.5",
    "year - 2000 > 0.5",
    "month == 3",
    "today >= '2001-03-01'",
    "crises(CEL) > 0",
    "at_war(FEN, CEL)",
    "crisis_open(act-3)",
)
"""Conditions of each kind, with what makes them turn."""
ACTS = (
    "at: 2000-02-10, do: [{set: {stability: CEL, to: 0.1}}, {set: {flag: alarm, to: false}}]",
    "at: 2000-04-10, do: [{set: {stability: CEL, to: 0.95}}, {freeze: {state: CEL, organisation: PACT}}]",
    "at: 2000-06-10, do: [{join: {state: FEN, organisation: PACT}}, {shift: {variable: count, by: 2}}]",
    "at: 2000-08-10, crisis: {kind: border_clash, target: CEL, aggressor: FEN, intensity: 0.4}",
    "at: 2000-11-10, do: [{end_crisis: {of: act-3}}, {leave: {state: FEN, organisation: PACT}}, {set: {flag: alarm, to: true}}]",
)


def test_each_kind_of_condition_turns_on_the_monday_on_which_it_would_be_found():
    """With what a world of one's own does by itself, and with an event and two measures for each condition."""
    acts = "".join(f"  act-{place}: {{{act}}}\n" for place, act in enumerate(ACTS))
    told = "do: [{message: {text: {en: a}}}]"
    events = "".join(f'  e-{place}: {{when: "{text}", once: false, {told}}}\n' for place, text in enumerate(TURNING))
    entries = "".join(
        f'  m_{place}: {{title: a, unit: days, when: first, expression: "{text}"}}\n' for place, text in enumerate(TURNING)
    )
    start = build(load_text(f"{BASE}{acts}{events}measures:\n{entries}"))
    sleeping, working = (history(start, 1, checks_all=every) for every in (False, True))
    count = len(start.space.world.events)
    for place, text in enumerate(TURNING):
        event = start.names.event(f"e-{place}")
        truths, found = ([row[2 * count + event] for row in seen] for seen, _, _ in (sleeping, working))
        assert truths == found, text
        assert len(set(truths[2:])) == 2, f"{text} never turned, so this says nothing of it"
    assert sleeping == working


def test_the_checks_of_these_tests_fall_between_two_mondays():
    """Else a check would be asked for on a day on which none is taken, and the tests above could not fail."""
    start = start_of([("when: 'year >= 2001'", "shift: {variable: count, by: 1}")])
    (place,) = (place for place, name in enumerate(start.names.events) if name == "e-0")
    seen, _, _ = history(start, 1, checks_all=True)
    assert seen[0][place] == 0 and seen[-1][place] == 1


def played(condition: str) -> Play:
    return Play(f'  watch: {{when: "{condition}", once: false, do: [{{shift: {{variable: count, by: 1}}}}]}}\n')


def levels_of(condition: str) -> set[tuple[str, float | None]]:
    """What a condition reads, with the levels that count, None for every change."""
    script = load_text(f'{BASE}  watch: {{when: "{condition}", do: [{{shift: {{variable: count, by: 1}}}}]}}\n').script
    found = set()
    for (op, _, _), levels in script.watched:
        for _, below, above in levels:
            level = None if below == -math.inf else math.nextafter(below, math.inf)
            assert level is None or math.nextafter(level, math.inf) == above
            found.add((opcodes.OPCODES[op].name, level))
    return found


@pytest.mark.parametrize(
    ("condition", "levels"),
    [
        ("stability(CEL) < 0.4", {("stability", 0.4)}),
        ("0.4 > stability(CEL) or flag(alarm)", {("stability", 0.4), ("flag", None)}),
        ("0.2 < stability(CEL) <= 0.4", {("stability", 0.2), ("stability", 0.4)}),
        ("stability(CEL) > -0.5", {("stability", None)}),
        ("stability(CEL) < stability(BOR)", {("stability", None)}),
        ("2 * stability(CEL) < 1", {("stability", None)}),
        ("max(stability(CEL), 0.3) < 0.5", {("stability", None)}),
        ("stability(CEL) + 0.3 < 0.5", {("stability", None)}),
        ("not member(CEL, PACT)", {("member", None)}),
        ("status(CEL, PACT) == 'frozen'", {("status", float(kinds.SEAT_STATUSES.index("frozen")))}),
        ("any(members(PACT), grievance_with(it, PACT) > 0.5)", {("member", None), ("grievance_with", 0.5)}),
        ("today >= '2001-03-01'", {("today", float(date(2001, 3, 1).toordinal()))}),
        ("year >= 2001", {("today", float(date(year, 1, 1).toordinal())) for year in (2001, 2002)}),
        ("year < 2001.5", {("today", float(date(2002, 1, 1).toordinal()))}),
        ("year > 20010", {("today", float(date(9999, 1, 1).toordinal()))}),
        ("year - 2000 > stability(CEL)", {("year", None), ("stability", None)}),
        ("days_since(watch) > 400", {("days_since", 400.0)}),
    ],
)
def test_a_condition_knows_at_which_levels_it_may_turn(condition, levels):
    assert levels_of(condition) == levels


def test_what_an_event_requires_beside_its_condition_is_not_watched():
    event = "when: 'stability(CEL) < 0.4', requires: 'readiness(CEL) > 0.5', do: [{shift: {variable: count, by: 1}}]"
    script = load_text(f"{BASE}  watch: {{{event}}}\n").script
    assert [opcodes.OPCODES[op].name for (op, _, _), _ in script.watched] == ["stability"]


STORED = [op for op, row in enumerate(opcodes.OPCODES) if row.stored_in is not None]


@pytest.mark.extended
@pytest.mark.parametrize("op", STORED, ids=lambda op: opcodes.OPCODES[op].name)
def test_a_stored_reading_is_what_the_machine_reads(op):
    """A number that stands only there is read by the machine; and what follows from a whole number changes with it alone."""
    start = start_of([("when: 'year >= 2001'", "shift: {variable: count, by: 1}")])
    space = start.world(1)
    row = opcodes.OPCODES[op]
    place = locate(space.world, *row.stored_in, row.takes)
    first = 0 if {*row.takes[:1]} & {"route", "stock", "supply", "budget", "garrison"} else 1  # these have one row here
    word = place.word + first * place.step_a
    before = call(reading, space.world, start.setting, op, first, 0)
    if place.is_whole:
        found = set()
        for number in range(6):
            space.world.wholes[word] = number
            found.add(call(reading, space.world, start.setting, op, first, 0))
        assert len(found) > 1
    else:
        space.world.reals[word] = 0.123
        assert call(reading, space.world, start.setting, op, first, 0) == 0.123 != before


def test_what_is_stored_nowhere_is_computed_each_week_or_when_the_chronicle_has_grown():
    """A new question of conditions has to say in which field its answer is stored, or belongs here."""
    others = {row for row in opcodes.OPCODES[opcodes.FIRST_QUANTITY : opcodes.LAST_READING + 1] if row.stored_in is None}
    assert {row.name for row in others if row.in_chronicle} == {"at_war", "crisis_open", "crises", "members"}
    with_time = {"allied", "chosen", "days_since", "deployed", "disputed", "formed", "in_force", "leader_days", "month", "year"}
    assert {row.name for row in others if not row.in_chronicle} == with_time | {
        "outcome",
        "garrisoned",
        "leader_age",
        "troops_at_home",
        "party_army",
        "territory",
        "owes",
        "promises_kept",
        "promises_broken",
        "threat_meter",
        "home_meter",
        "trust_meter",
        *("place_held", "troops_sent", "troops_hosted", "departures", "by_ballot", "troops_allowed", "clause"),
        *("invaders", "installed"),
        *("pledge_owed", "pledge_kept", "pledge_broken", "motion_passed"),
    }


@pytest.mark.extended
def test_a_condition_is_not_checked_while_its_reading_stays_on_one_side_of_its_level():
    play = played("stability(CEL) < 0.2")
    monday = FIRST + 2
    play.fire(monday)
    states = play.world.states["stability"]
    for week, value in enumerate((0.3, 0.25, 0.9, 0.21), start=1):
        states[2] = value
        play.world.events["was_true"] = 1  # a check would find it false
        play.fire(monday + 7 * week)
        assert play.event("watch").was_true == 1
    play.world.events["was_true"] = 0
    states[2] = 0.19
    play.fire(monday + 7 * 5)
    assert play.variable("count") == 1.0
