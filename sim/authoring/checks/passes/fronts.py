"""Check the links between places, and the approaches of states."""

from sim.authoring.checks.context import LintContext
from sim.authoring.checks.finding import CERTAIN
from sim.authoring.checks.map_regions import lands
from sim.scenario.errors import did_you_mean, quote
from sim.scenario.models.battlefields import circles_in
from sim.scenario.models.crises import At
from sim.scenario.models.fronts import CAPITAL_ID, SAME_PLACE, SEA, km_between
from sim.scenario.reader.document import KeyPath


def circular_places(view: LintContext) -> None:
    """Report places that lie behind each other. It is a warning because such files loaded before format 7."""
    for path, crisis in view.of_events:
        places = crisis.get("places") if path[-1] == "crisis" else None
        for circle in circles_in({name: place.get("behind") for name, place in places.items()}) if places else ():
            chain = ", which is behind ".join((*circle[1:], circle[0]))
            message = f"{circle[0]} is behind {chain}, so none could be reached; this link is ignored"
            hint = "remove `behind` from the place that the attacker reaches first"
            view.tell("circular-places", (*path, "places", circle[0], "behind"), message, hint, confidence=CERTAIN)


def unusable_approaches(view: LintContext) -> None:
    """Report the parts of `approaches` that no front can use."""
    states = view.scenario.states
    for name, state in states.items():
        towns = {id: town.at for id, town in (state.front_towns | state.towns).items()}
        for side, axes in state.approaches.items():
            path = ("states", name, "approaches", side)
            if side == name or (side != SEA and side not in states and not _is_country(side)):
                hint = did_you_mean(side, [SEA, *(id for id in states if id != name)])
                _warn(view, path, f"{quote(side)} is not the id of another state", hint or f"write a neighbour's id, or `{SEA}`")
            if side != SEA and len(axes) > 2:
                _warn(view, (*path, 2), "a front has at most two axes, so this one is ignored", "remove it")
            for number, axis in enumerate(axes):
                _check_towns(view, (*path, number, "via"), axis.via, {CAPITAL_ID: state.capital.at} | towns)


def _check_towns(view: LintContext, path: KeyPath, via: list[str], towns: dict[str, At]) -> None:
    passed: list[At] = []
    for index, town in enumerate(via):
        if town not in towns:
            hint = did_you_mean(town, towns) or "declare it under the state's `front_towns`"
            _warn(view, (*path, index), f"{path[1]} has no town {quote(town)}, so the axis skips it", hint)
            continue
        if any(km_between(at, towns[town]) < SAME_PLACE for at in passed):
            message = f"{town} is within {SAME_PLACE:g} km of an earlier town of this axis, so it is ignored"
            _warn(view, (*path, index), message, "remove it, or correct its `at`")
        elif passed and km_between(passed[-1], towns[CAPITAL_ID]) < SAME_PLACE:
            _warn(view, (*path, index), f"an axis ends at the capital, so {town} is ignored", "list the towns from the border")
        passed.append(towns[town])


def _is_country(code: str) -> bool:
    """Return whether the map has a country. Its border lets distant enemies in, even if the scenario lacks that state."""
    return (held := lands()) is None or code in held.owners


def _warn(view: LintContext, path: KeyPath, message: str, hint: str) -> None:
    view.tell("unusable-approach", path, message, hint, confidence=CERTAIN, at_key=isinstance(path[-1], str))
