"""Work out which risk a recorded event is an instance of, and check a scenario's living history."""

from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from sim.rules.vocab import history
from sim.rules.world.params.history import HISTORY_PARAMETERS
from sim.rules.world.tables.history import REFERENCE_INPUTS
from sim.scenario.models.battlefields import attacker_of
from sim.scenario.models.effects.crises import War
from sim.scenario.models.effects.diplomacy import Leader, LeaderExit
from sim.scenario.models.history_entries import ExplainsEntry, ReferenceEntry
from sim.scenario.models.schema import EventEntry, Scenario
from sim.scenario.reader.merged_source import MergedSource
from sim.scenario.validation.context import ValidationContext

RISK_OF_CRISIS = {
    "aggression": history.WAR, "border_clash": history.CLASH, "unrest": history.FALL, "insurgency": history.RISING,
    "coup": history.COUP,
}  # fmt: skip
STATE_SERIES = ("active_military", "stability", "democracy", "opinion")
PAIR_SERIES = ("affinity", "dependence")
"""The keys of `explains`. The pair series are in the order of `setting.pair_courses`."""
UNMEASURED_REMEDY = "set `occurs: fixed`, or make this scenario a record of its own with `reference: own`"


class Risk(NamedTuple):
    """A risk (`history.RISKS`) with the attacker and target, or with the state in which it happens."""

    kind: int
    first: str
    second: str | None = None


def leader_change(event: EventEntry) -> Leader | LeaderExit | None:
    """Return the event's effect that replaces a leader, or None."""
    return next((body for effect in event.do if isinstance(body := effect.body(), Leader | LeaderExit)), None)


def is_known(scenario: Scenario, key: str, subject: str | tuple[str, str]) -> bool:
    """Return whether the scenario has a state, a pair or a dispute. A variant may have removed one that its base names."""
    section = scenario.disputes if key == "disputes" else scenario.states
    return all(name in section for name in ((subject,) if isinstance(subject, str) else subject))


def risk_of(scenario: Scenario, event: EventEntry) -> Risk | None:
    """Return the risk of an event from its `risk`, its crisis, its change of leader or its war; None if they name none."""
    if event.risk is not None:
        kind, target, by = history.RISKS.index(event.risk.kind), event.risk.target, event.risk.by
    elif event.crisis is not None and event.crisis.kind in RISK_OF_CRISIS:
        kind, target, by = RISK_OF_CRISIS[event.crisis.kind], event.crisis.target, attacker_of(scenario, event.crisis)
    elif (change := leader_change(event)) is not None:
        kind, target, by = history.FALL if change.how == "ousted" else history.SUCCESSION, change.state, None
    elif war := next((body for effect in event.do if isinstance(body := effect.body(), War)), None):
        kind, target, by = history.WAR, war.on, war.as_crisis().aggressor
    else:
        return None
    if target not in scenario.states or (by is not None and by not in scenario.states):
        return None
    if kind > history.WAR:
        return Risk(kind, target)
    return Risk(kind, by, target) if by is not None and by != target else None


def explained(explains: ExplainsEntry) -> Iterator[tuple[str, str | tuple[str, str]]]:
    """Yield the key and the subject of everything that an event explains."""
    for key in (*STATE_SERIES, *PAIR_SERIES, "disputes"):
        for subject in getattr(explains, key):
            yield key, subject


def has_usable_reference(scenario: Scenario) -> bool:
    """Return whether the reference was measured from the scenario's first day. Feuds and heat depend on where a run begins."""
    return scenario.reference is not None and scenario.reference.since == scenario.span.first


def is_outdated(scenario: Scenario) -> bool:
    """Return whether the scenario has a reference that was measured with an earlier version of the risks."""
    return scenario.reference is not None and scenario.reference.version < history.WITH_PATRONS


def is_kept_current(written: MergedSource) -> bool:
    """Return whether the program measures a scenario's reference, or can tell that the written one is stale."""
    if written.neighbours and isinstance(written.data.get("reference"), dict):  # it has no chances for them
        return True
    return written.data.get("reference") == "own" or written.value(("reference", "fingerprint")) is not None


def weighed_events(scenario: Scenario) -> Iterator[str]:
    """Yield the conditioned events within the span that need a chance in the reference."""
    for name, event in scenario.events.items():
        if event.occurs == "conditioned" and event.at is not None and scenario.span.first <= event.at <= scenario.span.last:
            if (risk := risk_of(scenario, event)) is not None and risk.kind != history.SUCCESSION:
                yield name


def check_history(review: ValidationContext) -> None:
    """Check conditioned events and the reference.

    Most are warnings: a variant may have changed what an inherited event refers to, and must still be built.
    """
    scenario, reference = review.scenario, review.scenario.reference
    for name, question in scenario.questions.items():
        if question.recorded_by is not None and question.recorded_by not in scenario.events:
            path = ("questions", name, "recorded_by")
            review.warn("bad-conditioned", path, f"there is no event {question.recorded_by}", "correct the id, or remove the key")
    if scenario.history != "living":
        return
    if reference is not None:
        _check_reference_ranges(review, reference)
    for index, patron in enumerate(scenario.patrons or ()):
        if patron not in scenario.states:
            review.warn("bad-conditioned", ("patrons", index), f"there is no state {patron}", "name a state of the scenario")
    for name, event in scenario.events.items():
        path = ("events", name)
        if event.occurs != "conditioned":
            if event.risk is not None:
                review.warn("conflicting-key", (*path, "risk"), "`risk` has no effect unless the event has occurs: conditioned")
        elif event.at is None:
            message = "a conditioned event needs a date; without one it happens whenever its conditions hold"
            review.warn("bad-conditioned", (*path, "occurs"), message, "give it `at`, or set `occurs: fixed`")
        elif risk_of(scenario, event) is None:
            message = "the event names no risk, attacker or target that the scenario has, so it happens regardless of its chance"
            review.warn("bad-conditioned", (*path, "occurs"), message, "add `risk: {kind: war, by: A, target: B}`")
        if event.explains is not None and event.at is None:
            review.warn("bad-conditioned", (*path, "explains"), "only a dated event can explain a series", "give it `at`")
        for key, subject in explained(event.explains) if event.explains is not None else ():
            if not is_known(scenario, key, subject):
                message = f"the scenario does not have {subject if isinstance(subject, str) else ' or '.join(subject)}"
                review.warn("bad-conditioned", (*path, "explains", key), message, "correct the id, or remove it")
    if not is_kept_current(review.written) and review.written.data.get("reference") != "none":
        _check_fixed_reference(review)


def _check_fixed_reference(review: ValidationContext) -> None:
    """Check a reference that the program does not keep current, or the lack of one in an older format."""
    scenario, reference = review.scenario, review.scenario.reference
    unmeasured = [name for name in weighed_events(scenario) if reference is None or name not in reference.events]
    if reference is not None and not has_usable_reference(scenario):
        message = f"the reference was measured from {reference.since}, so recorded events happen regardless of their chance"
        review.warn("no-reference", ("span", "from"), message, "set `reference: own` to have it measured from this day")
    elif is_outdated(scenario):
        message = "the reference was measured by an earlier release, so estrangement and the other newer causes are left out"
        review.warn("no-reference", ("reference",), message, "replace the whole section with `reference: own`")
    elif unmeasured:
        message = f"the reference has no chance for {', '.join(unmeasured[:3])}, so it happens regardless of its chance"
        review.warn("no-reference", ("events", unmeasured[0], "occurs"), message, UNMEASURED_REMEDY)


def _check_reference_ranges(review: ValidationContext, reference: ReferenceEntry) -> None:
    """Report the first parameter or input of a reference that no measurement could have given."""
    ranges = {field.name: field.range for field in REFERENCE_INPUTS.fields}
    ranges |= {one.name: (one.low, one.high) for one in HISTORY_PARAMETERS}
    sections: list[tuple[tuple[str, ...], Mapping[Any, Any]]] = [(("parameters",), reference.parameters)]
    for section in ("event_inputs", "pair_inputs", "state_inputs"):
        sections += [((section, key), inputs) for key, inputs in getattr(reference, section).items()]
    for path, entries in sections:
        for name in (name for name in entries if name in ranges):
            (low, high), values = ranges[name], entries[name] if isinstance(entries[name], list) else [entries[name]]
            if not all(low <= value <= high for value in values):
                hint = "do not edit the reference: measure it again with `article4 reference`"
                review.error("out-of-range", ("reference", *path, name), "no measurement gives this value", hint)
                return
