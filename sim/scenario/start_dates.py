"""Generate the events that create states and organisations whose `appears` date lies within the span.

Each gets a scripted event, as if the author had written it. If one of the author's own events creates the state or organisation,
no event is added.
"""

from datetime import date

from sim.scenario.models.effects import EffectBody, bodies
from sim.scenario.models.effects.organisations import Create, Found
from sim.scenario.models.effects.states import Split
from sim.scenario.models.effects.world import Appear
from sim.scenario.models.schema import EventEntry, Scenario

ENDING = "-appears"
"""Suffix added to an id to name its generated event."""


def with_beginnings(scenario: Scenario) -> Scenario:
    """Return the scenario with a generated event for each `appears` date that no event of its own covers."""
    first, last = scenario.span.first, scenario.span.last
    coming = [(Appear.key, "state", name, entry.appears) for name, entry in scenario.states.items()]
    coming += [(Create.key, "organisation", name, entry.appears) for name, entry in scenario.organisations.items()]
    coming = [one for one in coming if one[3] is not None and first < one[3] <= last]
    if not coming:
        return scenario
    effects = [body for event in scenario.events.values() for body in bodies(event.do)]
    brought = {*map(begun_by, effects)}
    brought |= {("state", name) for body in effects if isinstance(body, Split) for name in body.shares()}
    events = {
        name + ENDING: EventEntry.model_validate({"at": day, "do": [{effect: {sort: name}}]})
        for effect, sort, name, day in coming
        if (sort, name) not in brought
    }
    return scenario.model_copy(update={"events": events | scenario.events}) if events else scenario


def begun_by(body: EffectBody) -> tuple[str, str] | None:
    """Return the (type, id) of the state or organisation that an effect creates, or None."""
    if isinstance(body, Appear):
        return "state", body.state
    return ("organisation", body.organisation) if isinstance(body, Create | Found) else None


def day_of_beginning(scenario: Scenario, name: str) -> date | None:
    """Return the date of the generated event that creates a state or organisation, or None if there is no such event."""
    event = scenario.events.get(name + ENDING)
    return event.at if event is not None else None
