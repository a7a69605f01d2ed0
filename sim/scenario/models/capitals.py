"""The capital of a state as it is shown on a day."""

from datetime import date

from sim.scenario.models.schema import Capital, Scenario


def capital_on(scenario: Scenario, state: str, day: date) -> Capital:
    """Return a state's seat of government on a day, under its name of that day."""
    capital = scenario.states[state].capital
    former = scenario.map.former_capitals.get(capital.name.get("en", ""))
    seat = former if former is not None and day < former.until else capital
    return Capital.model_construct(name=scenario.map.name_on(seat.name, day), at=seat.at)
