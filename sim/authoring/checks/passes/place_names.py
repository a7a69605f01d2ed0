"""Check the dated names of places."""

from sim.scenario.errors import did_you_mean, quote
from sim.scenario.lint.context import LintContext
from sim.scenario.lint.finding import CERTAIN


def unknown_dated_places(view: LintContext) -> None:
    """Report dated names and former capitals of places that the scenario does not have, which would never be shown."""
    scenario = view.scenario
    capitals = {state.capital.name.get("en", "") for state in scenario.states.values()}
    named = [town.name for state in scenario.states.values() for town in (state.front_towns | state.towns).values()]
    named += [place.name or {} for event in scenario.events.values() if event.crisis for place in event.crisis.places.values()]
    named += [one.name for one in scenario.map.former_capitals.values()]
    places = {
        *capitals,
        *(name.get("en", "") for name in named),
        *(one for mark in scenario.bookmarks.values() for one in mark.places),
    }
    for key, sort, known in (("place_names", "place", places), ("former_capitals", "capital", capitals)):
        for name in getattr(scenario.map, key):
            # A variant that renames or removes a place has no use for the entry that it inherits, and need not remove it.
            if name not in known and (not scenario.extends or did_you_mean(name, known)):
                hint = did_you_mean(name, known) or f"use the English name that the scenario gives the {sort}"
                message = f"the scenario has no {sort} called {quote(name)}"
                view.tell("unknown-place-name", ("map", key, name), message, hint, confidence=CERTAIN, at_key=True)
