"""Find the path from a change to any milestone that only one run of a pair has, by asking the mechanism that decides it."""

import ast
from collections.abc import Iterator
from datetime import date

from sim.experiments.comparison.attack_paths import YEAR, Attack, attack_path, home_path, strength_terms
from sim.experiments.comparison.council_paths import SharedCrisis, crisis_of, seat_path
from sim.experiments.comparison.influences import TheChange
from sim.experiments.comparison.milestones import COURSE, CRISIS, DEFEAT, DISPUTE, GOVERNMENT, HELP, MEMBERSHIP, MOVED, Milestone
from sim.experiments.comparison.pair_search import CONDITION, PairSearch, Path, Term, extend, resting_on, shortest, terms_in
from sim.experiments.comparison.run_record import RunRecord
from sim.rules.vocab import history, kinds
from sim.scenario.bytecode.expression_parser import parsed
from sim.scenario.models.triggers import RateEntry

OF_EVENTS = ("fired", "days_since", "outcome", "crisis_open", "granted", "chosen")
"""The quantities whose first argument is an event."""


def search_pair(change: TheChange, seed: int) -> PairSearch:
    """Simulate the two runs of a seed, and return them ready for questions about paths."""
    return PairSearch(change, seed, _explain)


def expression_path(search: PairSearch, expression: str, day: int) -> Path | None:
    """Return the shortest path through a quantity that an expression reads, as it is on a day."""
    return shortest(_term_path(search, term, day) for term in terms_in(expression))


def _explain(search: PairSearch, milestone: Milestone, side: int) -> Path | None:
    kind, row, run = milestone.key[0], milestone.row, search.runs[side]
    if milestone.event:
        path = _event_path(search, milestone, side)
        return _with_outbreak(path, run, milestone) if kind == MOVED else path
    if row is None:
        return None
    for party in (run.names.states[one] for one in (row.who, row.whom) if one >= 0):
        if not search.runs[1 - side].names.knows("states", party):
            return extend(search.edited([f"states.{party}"]), f"{search.name(party)} exists in only one scenario")
    if kind == MEMBERSHIP:
        return seat_path(search, milestone, side)
    if kind in (HELP, DEFEAT):
        return _result_path(search, crisis_of(run, row.subject), side, milestone.key[1] if kind == HELP else "")
    state, other = run.names.states[row.who], run.names.states[row.whom] if row.whom >= 0 else ""
    if kind == COURSE:
        return _course_path(search, milestone, state, other)
    if kind == GOVERNMENT:
        return _leader_path(search, milestone, side, state)
    if kind == DISPUTE:
        if row.kind == kinds.E_DISPUTE_SETTLED:
            return search.through_term(Term("on_course", (state,)), row.day)
        return search.recent(row.day, 0, lambda one: one.milestone.category == CRISIS and one.reach.ids >= {state, other})
    if other and row.detail in (kinds.AGGRESSION, kinds.BORDER_CLASH):
        path = attack_path(search, Attack(other, state, row.day, side, row.detail == kinds.AGGRESSION))
    else:
        path = home_path(search, state, row.day, side)
    return path or search.edited(["crises", "hazards"])


def _with_outbreak(path: Path | None, run: RunRecord, war: Milestone) -> Path | None:
    """Add to the path of a war that was averted on its date what had changed in its own run when it broke out."""
    first, second = (run.weighing(war.event, day) for day in (run.reader.wars[war.event], war.day))
    if first is None or second is None:
        return path
    rise, motive = max((value - first.motives.get(name, 0.0), name) for name, value in second.motives.items())
    return (
        extend(path, f"it breaks out on {second.day}, when the motive {motive} has risen by {rise:.1f}", "")
        if rise > 0.0
        else path
    )


def _event_path(search: PairSearch, milestone: Milestone, side: int) -> Path | None:
    """Return why a scripted event is missing from the other run, or, if both have it, from the later one on the earlier day."""
    name, change, day = milestone.event, search.change, milestone.day
    first_days = [run.events[name].day for run in search.runs if name in run.events]
    if len(set(first_days)) > 1 and day in first_days:
        day, side = min(first_days), first_days.index(min(first_days))
    lacking = search.runs[1 - side]
    own = (change.describe(name),) if name in change.events else None
    if name not in lacking.start.scenario.events:
        return own
    if lacking.space_on(day).world.events["cancelled"][lacking.names.event(name)]:
        return own or search.recent(day, day, lambda one: "cancel" in one.reach.effects and name in one.reach.ids)
    return next(filter(None, _reasons_missing(search, name, day, side)), own) or search.edited(["crises"])


def _reasons_missing(search: PairSearch, name: str, day: int, side: int) -> Iterator[Path | None]:
    """Yield a path, or None, for each of the things that may have kept an event from the run opposite `side`."""
    lacking = search.runs[1 - side]
    entry, recorded = lacking.start.scenario.events[name], lacking.start.setting.recorded[lacking.names.event(name)]
    if recorded["sequel_of"] >= 0 and entry.at is not None and any(_days_moved(run, name, day) for run in search.runs):
        war, due = lacking.names.events[recorded["sequel_of"]], entry.at.toordinal() + _days_moved(lacking, name, day)
        step = f"as a sequel, it moves too, to {date.fromordinal(due)}, after the last day"
        yield extend(
            _term_path(search, Term("fired", (war,)), day), step if due > lacking.last_day else "as a sequel, it moves too", ""
        )
    if entry.after is not None:
        yield _term_path(search, Term("fired", (entry.after,)), day)
    rate = (entry.hazard.condition, entry.hazard.times) if isinstance(entry.hazard, RateEntry) else ()
    failed = [
        part for text in (entry.requires, entry.when) if text for part in _conjuncts(text) if _fails(search, part, day, side)
    ]
    if failed:
        verb = "no longer holds" if side == 0 else "now holds"
        # A missing event says more than the quantities that it would have moved.
        for parts in ([part for part in failed if any(term.word in OF_EVENTS for term in terms_in(part))], failed):
            yield shortest(extend(expression_path(search, part, day), f"{CONDITION} {part} {verb}", "") for part in parts)
        return
    if recorded["risk"] != history.NO_RISK:
        first = lacking.names.states[recorded["first"]]
        if recorded["risk"] <= history.WAR:
            target = lacking.names.states[recorded["second"]]
            yield _means_path(search, first, day, side) if recorded["risk"] == history.WAR else None
            yield attack_path(search, Attack(first, target, day, side, bool(recorded["risk"] == history.WAR)), name)
        elif recorded["risk"] == history.SUCCESSION:
            yield search.through_term(Term("on_course", (first,)), day)
        else:
            yield home_path(search, first, day, side)
    if entry.on is not None:
        yield search.recent(day - 1 - entry.delay, 0, lambda one: one.side == side)
    yield from (expression_path(search, text, day) for text in rate if text)
    if entry.decider is not None:
        yield search.through_terms([Term("boldness", (entry.decider,), 1)], day, side)
    if entry.crisis is not None:
        parties = [one for one in (entry.crisis.target, entry.crisis.by) if one]
        able = strength_terms(parties[-1], 1) if entry.crisis.by and recorded["risk"] == history.NO_RISK else []
        yield search.through_terms([*(Term("present", (one,), 1) for one in parties), *able], day, side)


def _means_path(search: PairSearch, attacker: str, day: int, side: int) -> Path | None:
    """Return the path through an economy so much smaller that it averts a recorded war. No logged motive shows that."""
    term, near = Term("gdp", (attacker,)), float(search.runs[1].start.setting.parameters["record_near"][0])
    having, lacking = (search.runs[one].value(term.text, day) or 0.0 for one in (side, 1 - side))
    step = f"{search.name(attacker)} {'has' if side else 'lacks'} the means that it had in history"
    return extend(search.through_term(term, day), step, "") if near * lacking < having else None


def _days_moved(run: RunRecord, name: str, day: int) -> int:
    return int(run.space_on(day).world.events["moved_by"][run.names.event(name)]) if run.names.knows("events", name) else 0


def _conjuncts(condition: str) -> list[str]:
    """Split a condition at its outermost `and`."""
    text, tree = condition.strip(), parsed(condition)
    parts = tree.values if isinstance(tree, ast.BoolOp) and isinstance(tree.op, ast.And) else [tree]
    return [" ".join(text[part.col_offset : part.end_col_offset].split()) for part in parts]


def _fails(search: PairSearch, condition: str, day: int, side: int) -> bool:
    """Return whether a condition is false in the run opposite `side`. An earlier event of the same day may still decide it."""
    lacking, having = (
        [run.value(condition, one) for one in (day, day + 1)] for run in (search.runs[1 - side], search.runs[side])
    )
    return lacking == [0.0, 0.0] or (lacking[1] == 0.0 and having[1] == 1.0) or (lacking[0] == 0.0 and having[0] == 1.0)


def _term_path(search: PairSearch, term: Term, day: int) -> Path | None:
    if term.word not in OF_EVENTS:
        return search.through_term(term, day if search.gap(term, day) else day + 1)
    occurrences = [(one, side) for side, run in enumerate(search.runs) if (one := run.events.get(term.ids[0])) and one.day <= day]
    if len(occurrences) == 1 or len({one.day for one, _ in occurrences}) > 1:
        return search.path_through(*occurrences[-1])
    if not occurrences or term.word in ("fired", "days_since", "chosen"):
        return None
    crisis, side = occurrences[-1]
    if term.word != "granted":
        return _result_path(search, crisis, side, "")
    return shortest(_result_path(search, crisis, side, one) for one in term.ids[1:] or search.runs[side].names.organisations)


def _result_path(search: PairSearch, crisis: Milestone | None, side: int, organisation: str) -> Path | None:
    """Return the path to a crisis's other answer by an organisation or, without one, to its other outcome."""
    if crisis is None:
        return None
    if search.is_alone(crisis):
        return search.path_through(crisis, side)
    shared = SharedCrisis.of(search, crisis, side)
    if shared is None:
        return None
    path = shared.answer_path(organisation) if organisation else shared.fight_path()
    return path or ((search.change.describe(crisis.event),) if crisis.event in search.change.events else None)


def _course_path(search: PairSearch, milestone: Milestone, state: str, patron: str) -> Path | None:
    day = milestone.day
    if patron:
        return resting_on(search.through_term(Term("on_course", (patron,)), day + 1), "course_contagion")
    path = search.recent(day, 0, lambda one: one.reach.subject == state)
    if path is None and milestone.row is not None and milestone.row.detail == history.TURNED:
        patrons = search.runs[1].start.scenario.patrons or ()
        turns = (Term("affinity", (state, one)) for one in patrons if one != state)
        path = resting_on(search.through_terms(turns, day + 1, 1), "course_tolerance")
    return path or search.edited(["government", "regime", "democracy", "course"], [state])


def _leader_path(search: PairSearch, milestone: Milestone, side: int, state: str) -> Path | None:
    run, day = search.runs[side], milestone.day
    if milestone.key[2] == "fall":
        ends = run.rows[(run.rows["kind"] == kinds.E_OUTCOME) & (run.rows["who"] == run.names.state(state))]
        ends = ends[(ends["day"] <= day) & (ends["day"] > day - YEAR)]
        return _result_path(search, crisis_of(run, int(ends["subject"][-1])), side, "") if len(ends) else None
    unnamed = shortest(search.through_term(Term(word, (state,)), day) for word in ("on_course", "recorded_leader"))
    if unnamed is not None:
        return extend(unnamed, f"the record no longer names the rulers of {search.name(state)}, so terms end and leaders die")
    earlier = search.recent(day - 1, day, lambda one: one.reach.subject == state)
    return earlier or search.through_terms([Term("legitimacy", (state,), -1)], day, side)
