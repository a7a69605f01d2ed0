"""Check the effects that end and split states: successors, heirs, and later effects on a state that has certainly ended."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import date, timedelta
from typing import NamedTuple

from sim.scenario.models.effects import EffectBody, bodies
from sim.scenario.models.effects.base import Encoder
from sim.scenario.models.effects.choices import Choice
from sim.scenario.models.effects.crises import encode_crisis
from sim.scenario.models.effects.states import Dissolve, Merge, Split, StateEnding
from sim.scenario.models.effects.world import Appear, Cancel, EndGame
from sim.scenario.models.encoder import Lookup
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import Scenario
from sim.scenario.reader.document import KeyPath
from sim.scenario.validation.context import ValidationContext


class Step(NamedTuple):
    """An effect with its event and its path. `place` is its position in the event; those of options follow all others."""

    event: str
    place: int
    path: KeyPath
    body: EffectBody
    is_optional: bool = False


@dataclass
class _Mentions(Lookup):
    """A lookup that records where states are named."""

    found: list[tuple[str, KeyPath]] = field(default_factory=list)

    def place(self, sort: str, name: str | None, path: KeyPath) -> int:
        """Return the index of an id, and record it if it is a state."""
        if sort == "state" and name is not None:
            self.found.append((name, path))
        return self.number(sort, name) if name is not None else -1


def check_states(review: ValidationContext) -> None:
    """Check successors and heirs, and that no effect names a state after it has certainly ended."""
    scenario = review.scenario
    if not any(isinstance(body, StateEnding) for event in scenario.events.values() for body in bodies(event.do)):
        return
    steps = list(_steps(scenario))
    for step in steps:
        if isinstance(step.body, StateEnding):
            _check_parties(review, step, step.body, steps)
    _check_later_effects(review, steps)


def _steps(scenario: Scenario) -> Iterator[Step]:
    for name, event in scenario.events.items():
        for place, effect in enumerate(event.do):
            path, body = ("events", name, "do", place, effect.key()), effect.body()
            yield Step(name, place, path, body, effect.guard is not None)
            for key, option in body.options.items() if isinstance(body, Choice) else ():
                for index, inner in enumerate(option.do):
                    yield Step(name, len(event.do), (*path, "options", key, "do", index, inner.key()), inner.body(), True)


def _heir_of(body: StateEnding) -> tuple[str, str | None]:
    """Return the key and id of the state that has to exist beforehand, besides the one that ends."""
    return ("into", body.into) if isinstance(body, Merge) else ("heir", body.heir if isinstance(body, Dissolve) else None)


def _check_parties(review: ValidationContext, step: Step, body: StateEnding, steps: list[Step]) -> None:
    """Check that successors are absent at the start, and that the state and its heir exist by the day of a dated event."""
    states, day = review.scenario.states, review.scenario.events[step.event].at
    for name in body.shares() if isinstance(body, Split) else ():
        if name in states and review.is_there(name):
            earliest = max(day or date.min, review.scenario.span.first + timedelta(1))
            hint = f"write `appears: {earliest}` under states.{name}; `cede` gives land to a state that exists"
            message = f"{name} is not declared as a successor: it exists from the first day"
            review.error("undeclared-successor", (*step.path, "into", name), message, hint, at_key=True)
    created = {one.body.state for one in steps if isinstance(one.body, Appear) and one.event in review.written.data["events"]}
    created |= {name for one in steps if isinstance(one.body, Split) for name in one.body.shares()}
    for key, name in (("state", body.state), _heir_of(body)):
        appears = states[name].appears if name in states and name not in created else None
        if day is not None and appears is not None and day < appears:
            hint = "use a later date, or an earlier `appears`"
            review.error("absent-state", (*step.path, key), f"{name} does not exist until {appears}", hint)


def _certain_endings(review: ValidationContext, steps: list[Step]) -> dict[str, tuple[date, Step]]:
    """Return the states that end in every run, each with the day and the effect."""
    events = review.scenario.events
    cancelled = {step.body.event for step in steps if isinstance(step.body, Cancel)}
    endings = [(step, step.body) for step in steps if isinstance(step.body, StateEnding) and step.body.ends_state()]
    certain: dict[str, tuple[date, Step]] = {}
    for step, body in endings:
        event, (_, heir) = events[step.event], _heir_of(body)
        has_crisis = event.crisis is not None or any(effect.key() in ("crisis", "war") for effect in event.do)
        is_fixed = event.requires is None and event.occurs == "fixed" and not has_crisis and step.event not in cancelled
        if event.at is None or not is_fixed or step.is_optional or not review.is_there(body.state):
            continue
        others = {*body.shares()} if isinstance(body, Split) else {heir}
        may_fail = any(one.state in others and (events[at.event].at or date.min) <= event.at for at, one in endings)
        if not may_fail and (heir is None or review.is_there(heir)):
            if body.state not in certain or event.at < certain[body.state][0]:
                certain[body.state] = (event.at, step)
    return certain


def _comes_after(scenario: Scenario, names: Names, event: str, place: int, ending: Step) -> bool:
    """Return whether an effect can only be applied after a dated ending."""
    if event == ending.event:
        return place > ending.place
    seen: set[str] = set()
    while event in scenario.events and event not in seen:
        seen.add(event)
        entry = scenario.events[event]
        if entry.at is not None:
            return names.event(event) >= names.event(ending.event)  # dated events are sorted by day
        event = entry.after or ""
    return False


def _check_later_effects(review: ValidationContext, steps: list[Step]) -> None:
    scenario, certain = review.scenario, _certain_endings(review, steps)
    names = Names.of(scenario)
    mentions: list[tuple[str, int, str, KeyPath]] = []
    for name, event in scenario.events.items():
        if event.crisis is not None:
            lookup = _Mentions(scenario, names)
            encode_crisis(event.crisis, Encoder(lookup, path=("events", name, "crisis")))
            mentions += [(name, -1, *found) for found in lookup.found]
    for step in steps:
        if isinstance(step.body, Choice):
            mentions.append((step.event, len(scenario.events[step.event].do), step.body.state, (*step.path, "state")))
        elif not isinstance(step.body, EndGame):  # it may say how the game ends for the state
            lookup = _Mentions(scenario, names)
            step.body.encode(Encoder(lookup, path=step.path))
            mentions += [(step.event, step.place, *found) for found in lookup.found]
    if scenario.play in certain and str(certain[scenario.play][0]) < str(scenario.first_day):
        day, ending = certain[scenario.play]
        message = f"{scenario.play} does not exist on {scenario.first_day}: the event {ending.event} ends it on {day}"
        review.error("absent-state", ("play",), message, "play another state, or write an earlier `start`")
    for event, place, state, path in dict.fromkeys(mentions):
        if state in certain:
            day, ending = certain[state]
            is_accepted = isinstance(ending.body, StateEnding) and ending.body.drop_later
            if not is_accepted and _comes_after(scenario, names, event, place, ending):
                message = f"{state} no longer exists: the event {ending.event} ends it on {day}"
                hint = f"name its heir, move this earlier, or write `drop_later: true` under `{ending.body.key}` to skip it"
                review.error("ended-state", path, message, hint)
