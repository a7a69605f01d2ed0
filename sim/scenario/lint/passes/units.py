"""Detect figures of the wrong size, such as GDP in billions or a unit that is larger than its army."""

from collections.abc import Iterator, Mapping

from sim.scenario.lint.context import LintContext
from sim.scenario.lint.finding import LIKELY
from sim.scenario.lint.passes.attacks import most_garrisoned
from sim.scenario.merging.authorship import file_of
from sim.scenario.models.battlefields import attacker_of
from sim.scenario.models.common import Series, first_day_of
from sim.scenario.models.effects.operands import MOST_TROOPS
from sim.scenario.models.effects.states import Split
from sim.scenario.models.series import knots, numbers_in, value_on
from sim.scenario.reader.discovery import is_shipped_file
from sim.scenario.reader.document import KeyPath

FEWEST = 500.0
"""Minimum plausible population. The smallest state, Vatican City, has about 800."""
POOREST, RICHEST = 20.0, 1e6
"""Plausible bounds of annual GDP per capita in USD, far outside the observed 100 to 250,000 (current prices; World Bank)."""
MOST_SOLDIERS = 0.5
"""Maximum plausible number of soldiers per inhabitant, far above any observed value."""
SMALL_STATE = 1e5
"""A population that is more often meant in persons than in thousands."""
UNITS = {1e3: "thousands", 1e6: "millions", 1e9: "billions", 1e12: "trillions"}


def figures_in_another_unit(view: LintContext) -> None:
    """Report the first population and the first GDP of each state that are plausible only in another unit."""
    replaced = _born_of_a_split(view)
    for name in view.scenario.states:
        found = [*_implausible_figures(view, name)] if view.examines("states", name) and name not in replaced else []
        for path, message, remedy in {one[0][2]: one for one in reversed(found)}.values():
            view.tell("wrong-unit", path, message, remedy)


def _born_of_a_split(view: LintContext) -> set[str]:
    """Return the states that get their size from a split when they appear. Their own figures only give the trend."""
    states = view.scenario.states
    return {
        name
        for event in view.scenario.events.values()
        for effect in event.do
        if event.at and event.requires is None and isinstance(split := effect.body(), Split)
        for name in split.into
        if name in states and (day := states[name].appears) and event.at <= day
    }


def _implausible_figures(view: LintContext, name: str) -> Iterator[tuple[KeyPath, str, str]]:
    """Yield the path, the message and the remedy for each such figure, on each day for which the state has one."""
    state, first = view.scenario.states[name], view.scenario.span.first.toordinal()
    courses = [knots(series, first) for series in (state.population, state.active_military, state.gdp)]
    for key in ("population", "gdp"):
        series = getattr(state, key)
        for moment, figure in series.items() if isinstance(series, Mapping) else [(None, series)]:
            day = first if moment is None else first_day_of(moment).toordinal()
            path = ("states", name, key, *([] if moment is None else [moment]), *_first(figure)[0])
            people, soldiers, gdp = (value_on(course, day) for course in courses)
            unit = _unit_of_people(people, soldiers, gdp)
            if key == "population":
                if unit is not None:
                    yield path, *_too_little(people, unit, "persons")
                continue
            if unit is not None and not is_shipped_file(file_of(view.written, ("states", name, "population"))):
                people *= unit
            if people > 0 and 0 < gdp < POOREST * people:
                yield path, *_too_little(gdp, next((one for one in UNITS if POOREST * people <= gdp * one), max(UNITS)), "USD")
            elif 0 < RICHEST * people < gdp:
                yield path, f"{gdp:g} USD is far too much for {people:,.0f} people", "write plain USD, and check the zeros"


def absurd_strengths(view: LintContext) -> None:
    """Report armies that their people could not raise, and troops that their army could not supply."""
    scenario = view.scenario
    people = {name: _largest(state.population) for name, state in scenario.states.items()}
    armies = {name: _largest(state.active_military) for name, state in scenario.states.items()}

    def compare(path: KeyPath, troops: float | None, most: float, source: str, commander: str = "") -> None:
        if troops is not None and troops > most > 0 and troops > most + most_garrisoned(view, commander):
            message = f"{troops:,.0f} is more than {source} ({most:,.0f})"
            view.tell("absurd-strength", path, message, "write the number of persons, and check its zeros", confidence=LIKELY)

    for name, state in scenario.states.items():
        if _unit_of_people(_first(state.population)[1], _first(state.active_military)[1], _first(state.gdp)[1]) is None:
            at = max(numbers_in(state.active_military), key=lambda number: number[1], default=((), 0.0))[0]
            compare(("states", name, "active_military", *at), armies[name], people[name], "the whole population")
    for name, unit in scenario.units.items():
        compare(
            ("units", name, "personnel"), unit.personnel, armies.get(unit.owner, 0.0), f"the army of {unit.owner}", unit.owner
        )
    for name, base in scenario.bases.items():
        compare(
            ("bases", name, "personnel"), base.personnel, armies.get(base.holder, 0.0), f"the army of {base.holder}", base.holder
        )
    for name, group in scenario.actors.items():
        compare(("actors", name, "men"), group.men, MOST_TROOPS, "any army has had")
    for name, event in view.events.items():
        if (crisis := event.crisis) is not None:
            home = attacker_of(scenario, crisis) or crisis.target
            for key, troops, state in (("men", crisis.men, home), ("holders", crisis.holders, crisis.target)):
                compare(("events", name, "crisis", key), troops, people.get(state, 0.0), f"the population of {state}", state)


def _largest(series: Series) -> float:
    """Return the largest number in a series."""
    return max((number for _, number in numbers_in(series)), default=0.0)


def _first(series: Series) -> tuple[KeyPath, float]:
    """Return the relative path and the value of the first number in a series."""
    return next(iter(numbers_in(series)), ((), 0.0))


def _unit_of_people(people: float, soldiers: float, gdp: float) -> float | None:
    """Return the unit in which a population was probably written, or None if it is plausible as it is."""
    if people <= 0 or (people >= FEWEST and soldiers <= MOST_SOLDIERS * people and gdp <= RICHEST * people):
        return None
    if people < FEWEST:
        return 1e6
    if people >= SMALL_STATE and POOREST * people <= gdp <= RICHEST * people:  # the GDP bears it out, so the army is wrong
        return None
    return next((one for one in (1e3, 1e6) if soldiers <= MOST_SOLDIERS * people * one and gdp <= RICHEST * people * one), None)


def _too_little(number: float, unit: float, needed: str) -> tuple[str, str]:
    """Return the message about a figure that is written in a larger unit, and the remedy."""
    message = f"{number:g} {needed} is far too little for a state: this looks like {UNITS[unit]}, and plain {needed} are needed"
    return message, f"write {number * unit:.15g}"
