"""List the goals that a game of a scenario can have: its bookmarks' aims, its states' objectives and the generic goals."""

from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import Literal, NamedTuple

from pydantic import Field

from sim.rules.vocab import goals
from sim.rules.world.rng_keys import hash_id
from sim.scenario.models.objectives import Expression, GoalEntry
from sim.scenario.models.schema import Scenario
from sim.scenario.models.translations import BuiltInTexts
from sim.scenario.reader.document import KeyPath

GENERIC_FILE = Path(__file__).parents[1] / "data" / "goals.yaml"


class GenericGoal(GoalEntry):
    """A goal for any state in a certain situation. Its expressions may name `me`, `rival` and `alliance`."""

    theme: Literal[goals.THEMES] = Field(description="a state gets one goal of each theme; `none` is never set")  # type: ignore[valid-type]
    when: Expression | None = Field(None, alias="if", description="the situation for which it is set")


GOAL_TEXTS = BuiltInTexts({GENERIC_FILE: dict[str, GenericGoal]}, "goals")


class SavedScenario(Scenario):
    """A saved game's scenario, with the generic goals and the room for goals that the game began with."""

    generic_goals: dict[str, GenericGoal] = Field(exclude=True)
    goal_slots: int = Field(exclude=True)

    @classmethod
    def of(cls, scenario: Scenario, generic_goals: dict[str, GenericGoal], goal_slots: int) -> "SavedScenario":
        """Add the two to a validated scenario."""
        return cls.model_construct(
            scenario.model_fields_set, **vars(scenario), generic_goals=generic_goals, goal_slots=goal_slots
        )


class GoalSource(NamedTuple):
    """A goal with the place where it is written. `state` is "" for a generic goal, and `bookmark` unless it is an aim."""

    path: KeyPath
    entry: GoalEntry
    state: str = ""
    bookmark: str = ""

    @property
    def name(self) -> str:
        """The goal's id."""
        return str(self.path[-1])

    @property
    def number(self) -> int:
        """The stable number by which world states and saves refer to it."""
        key = "aims" if self.bookmark else "objectives" if self.state else "goals"  # as when the first saves were written
        return hash_id("/".join(map(str, (*self.path[:-2], key, self.name))))


def read_generic_goals(file: Path) -> dict[str, GenericGoal]:
    """Read a shipped file of generic goals."""
    written = GOAL_TEXTS.read(file, dict[str, GenericGoal])
    return {name: GenericGoal.model_validate(entry) for name, entry in written.items()}


@cache
def generic_goals() -> dict[str, GenericGoal]:
    """Return the installed generic goals by id, in order of preference."""
    return read_generic_goals(GENERIC_FILE)


def generic_goals_of(scenario: Scenario) -> dict[str, GenericGoal]:
    """Return the generic goals for games of a scenario: a saved game's own, or else the installed ones."""
    return scenario.generic_goals if isinstance(scenario, SavedScenario) else generic_goals()


def written_goals(scenario: Scenario) -> Iterator[GoalSource]:
    """Yield the aims of every seat of every bookmark, then the objectives of every state."""
    for bookmark, mark in scenario.bookmarks.items():
        for state, seat in mark.seats.items():
            for name, aim in seat.aims.items():
                yield GoalSource(("bookmarks", bookmark, "seats", state, "goals", name), aim, state, bookmark)
    for state, entry in scenario.states.items():
        for name, objective in entry.objectives.items():
            yield GoalSource(("states", state, "goals", name), objective, state)


def goals_of(scenario: Scenario) -> list[GoalSource]:
    """Return the written goals, then the generic ones, in the order of the table `goal_definitions`."""
    generic = (GoalSource(("goals", name), entry) for name, entry in generic_goals_of(scenario).items())
    return [*written_goals(scenario), *generic]


def goal_slots(scenario: Scenario) -> int:
    """Return the most goals that one state can have in a game."""
    seats = [len(seat.aims) for mark in scenario.bookmarks.values() for seat in mark.seats.values()]
    written = max([*seats, *(len(state.objectives) for state in scenario.states.values())], default=0)
    themes = len(goals.THEMES) - 1
    needed = max(written, themes) + themes * (goals.ROUNDS - 1)
    return max(needed, scenario.goal_slots) if isinstance(scenario, SavedScenario) else needed
