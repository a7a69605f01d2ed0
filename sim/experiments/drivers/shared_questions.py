"""Ask all scenarios of a comparison or a sweep the same questions, by overrides. A question changes no run."""

import json
from collections.abc import Mapping, Sequence

from sim.scenario.bytecode.expressions import is_condition
from sim.scenario.load import examine, load_for_runs
from sim.scenario.models.encoder import Lookup
from sim.scenario.models.objectives import QuestionEntry
from sim.scenario.own_entries import own_entries

World = tuple[str, Sequence[str]]
"""A scenario's id or path, with its overrides."""


def with_shared_questions(worlds: Sequence[World]) -> list[list[str]]:
    """Return each scenario's overrides, followed by those that ask it the others' questions. The first is the baseline.

    What a file itself writes replaces what another inherits, and the baseline's wording gives way. If two of the others write
    different questions under one id, the later one's id gets its place in the list.

    Raises:
        ScenarioError: A scenario or one of its own overrides is invalid.
    """
    loaded = [load_for_runs(*world) for world in worlds]
    own = [{name: one.scenario.questions[name] for name in own_entries(one).get("questions", ())} for one in loaded]
    asked: dict[str, QuestionEntry] = {}
    for number, questions in enumerate(own[1:], start=2):
        for name, question in questions.items():
            asked[name if _is_alike(asked.get(name, question), question) else f"{name}-{number}"] = question
    for questions in (own[0], *(one.scenario.questions for one in loaded[1:])):
        asked |= {name: question for name, question in questions.items() if name not in asked}
    return [[*overrides, *asking((world, overrides), asked)] for world, overrides in worlds]


def asking(world: World, questions: Mapping[str, QuestionEntry]) -> list[str]:
    """Return the overrides that put some questions to a scenario, as far as it has what they name. Raises ScenarioError."""
    (name, overrides), loaded = world, load_for_runs(*world)
    lookup, present = Lookup(loaded.scenario, loaded.names), loaded.scenario.questions
    more = [
        f"questions.{id}={json.dumps(one.model_dump(mode='json', by_alias=True, exclude_defaults=True), ensure_ascii=False)}"
        for id, one in questions.items()
        # Loading would tell as well, but a scenario with an error is never cached.
        if not (id in present and _is_alike(present[id], one)) and is_condition(one.expression, lookup)
    ]

    def loads(*tried: str) -> bool:
        examined = examine(name, (*overrides, *tried), is_played=False)
        return examined.loaded is not None and not examined.refusals

    return more if not more or loads(*more) else [*filter(loads, more)]


def _is_alike(first: QuestionEntry, second: QuestionEntry) -> bool:
    return first.model_dump(exclude={"title"}) == second.model_dump(exclude={"title"})
