"""Find a leader's features: those that the scenario declares, or else stable ones derived from the state's id."""

from datetime import date
from functools import lru_cache
from hashlib import sha256
from typing import Any, NamedTuple

from sim.gui.kit.portrait_drawing import USUAL_AGE, portrait_asset
from sim.narration.invented_names import Name
from sim.rules.vocab import history
from sim.rules.world.layout import World
from sim.scenario.models.portraits import PortraitEntry
from sim.scenario.models.schema import Scenario
from sim.utils.language.grammar import Person


class Incumbent(NamedTuple):
    """What a portrait needs to know of a leader. `since`, the day of a succession, tells nameless leaders apart."""

    name: Name | None
    age: int
    is_soldier: bool = False
    since: int = 0


def incumbent_in(world: World, scenario: Scenario, state: int, name: Name | None) -> Incumbent:
    """Return the leader of this `name` who governs the state with this index in a `world`."""
    government = world.governments[state]
    age = date.fromordinal(int(world.now["day"][0])).year - date.fromordinal(max(1, int(government["leader_born"]))).year
    since = int(world.states["leader_since"][state]) - scenario.span.first.toordinal()
    return Incumbent(name, age, history.REGIMES[government["regime"]] == "military", since)


@lru_cache(maxsize=512)
def derived_features(state: str, who: str, is_woman: bool = False) -> dict[str, Any]:
    """Return features that are plausible in a `state`, always the same for the same `who`. Do not modify the result."""
    people = portrait_asset("people")
    regional = next((region["features"] for region in people["regions"] if state in region["states"]), {})
    choices = people["anywhere"] | regional | (people["women"] if is_woman else {})
    return {key: values[sha256(f"{state} {who} {key}".encode()).digest()[0] % len(values)] for key, values in choices.items()}


def leader_portrait(scenario: Scenario, state: str, leader: Incumbent) -> PortraitEntry:
    """Return the features of a state's `leader`.

    An entry for the leader's name is a whole portrait. Without one, an entry for the state overrides derived features.
    """
    names = leader.name or {}
    name = names.get("en") or next(iter(names.values()), "")
    own = next((scenario.portraits[text] for text in names.values() if text in scenario.portraits), None)
    shared = scenario.portraits[state].model_dump(exclude_unset=True, exclude_none=True) if state in scenario.portraits else {}
    is_woman = shared["sex"] == "female" if "sex" in shared else isinstance(name, Person) and name.gender == "f"
    uniform = {"dress": "uniform", "dress_colour": "olive", "hat": "peaked cap"} if leader.is_soldier else {}
    features = derived_features(state, name or str(leader.since), is_woman) | uniform | shared
    if own is not None:
        features = {"skin": features["skin"]} | own.model_dump(exclude_none=True)
    # In scripted history one nameless leader stands for decades of governments, and so does not age.
    age = min(120, max(10, leader.age)) if name or scenario.history == "living" else USUAL_AGE
    return PortraitEntry.model_validate({"age": age} | features)
