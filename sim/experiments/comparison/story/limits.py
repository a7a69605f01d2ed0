"""The limits of the model that bear on a change, found from what its events do."""

from collections.abc import Collection, Iterator

from sim.experiments.batch.measures import in_language
from sim.scenario.models.effects import bodies
from sim.scenario.models.effects.base import EffectBody
from sim.scenario.models.effects.diplomacy import Leader, LeaderExit
from sim.scenario.models.effects.states import Merge
from sim.scenario.models.effects.world import FormUnit
from sim.scenario.models.schema import Scenario
from sim.utils.language.messages import translatable

OF_A_RULER = ("ruler", "heir")
"""The limits that lead unless something grave differs. The others lead only if nothing does."""
LIMITS = translatable({
    "deterrent": "A great power deters war by an assumed amount. Nuclear war, and the cost of the weapons, are not modelled.",
    "patron": "{name} is no patron in the model, so it neither courts nor protects a state that turns to it.",
    "economy": "The model has no prices or trade, so a change of GDP does not spread to other economies.",
    "absorbed": "The model does not ask whether the people of {name} consent, and they cannot rise on their own.",
    "ruler": "The new ruler of {name} has no character, so only the regime and relations differ. "
    "Give one: liberal, loyalist, nationalist or hawk.",
    "heir": "Nothing says who takes over in {name}, or what that ruler wants. Add a leader with a character.",
    "units": "The size of a force matters only in a crisis that needs it. To test it, add such a crisis.",
}, context="answer")  # fmt: skip
"""The gravest first."""


def limits_of(scenario: Scenario, events: Collection[str]) -> list[dict[str, str]]:
    """Return each limit that the effects of some events meet: its `code`, and the `id` and English `name` that it is about."""
    own = (scenario.events[name] for name in sorted(events) if name in scenario.events and _is_new(scenario, name))
    found = dict(limit for event in own for body in bodies(event.do) for limit in _limits(scenario, body))
    parties = scenario.states
    return [
        {"code": code, "id": found[code], "name": in_language(parties[found[code]].name) if found[code] in parties else ""}
        for code in LIMITS
        if code in found
    ]


def _is_new(scenario: Scenario, name: str) -> bool:
    """Return whether an event may happen, and is not one of the record's."""
    event = scenario.events[name]
    return event.occurs != "conditioned" and str(event.requires).lower() != "false"


def _limits(scenario: Scenario, body: EffectBody) -> Iterator[tuple[str, str]]:
    if isinstance(body, Merge):
        yield "absorbed", body.state
    elif isinstance(body, Leader) and not body.character and body.regime not in ("democracy", "military"):
        yield "ruler", body.state
    elif isinstance(body, LeaderExit):
        yield "heir", body.state
    elif isinstance(body, FormUnit):
        yield "units", ""
    elif getattr(body, "great_power", None):
        yield "deterrent", ""
    elif getattr(body, "gdp", None):
        yield "economy", ""
    elif (pair := getattr(body, "affinity", None)) and scenario.patrons and {*scenario.patrons}.isdisjoint(pair):
        yield from (("patron", state) for state in pair if state in scenario.states and scenario.states[state].great_power)
