"""Find the events of a variant's author that never happen, and say why."""

from collections.abc import Sequence
from typing import Any

from sim.experiments.batch.council.recorded_events import common_title
from sim.rules.engine.run import Run
from sim.rules.vocab import kinds
from sim.scenario.attack_obstacles import crises_of, obstacle_of_state
from sim.scenario.build import Start
from sim.scenario.models.battlefields import attacker_of

MOST_RUNS = 100
"""The runs that are searched. An event that happens is nearly always in the first."""


def absent_events(start: Start, events: Sequence[str], first_seed: int, runs: int) -> list[dict[str, Any]]:
    """Return the `event`, `title` and `cause` of each of some events that none of a batch's first `runs` runs has.

    Tables record only crises, so those runs are simulated here. Users' agents are not called a second time, and find nothing.
    """
    missing, searched = [] if start.agents else [*events], min(runs, MOST_RUNS)
    for seed in range(first_seed, first_seed + searched):
        if not missing:
            break
        run = Run(start, seed)
        run.finish()
        if run.fault:  # the failure has its own message
            return []
        missing = [name for name in missing if not run.space.world.events["fired"][start.names.event(name)]]
    return [
        {"event": name, "title": common_title(start, name), "runs": searched, "cause": _cause(start, name)} for name in missing
    ]


def _cause(start: Start, name: str) -> str:
    """Return why an event does not happen, with the remedy."""
    scenario, event = start.scenario, start.scenario.events[name]
    crises = [crisis for _, crisis in crises_of(event)]
    if crises and start.space.world.now["crises_mode"][0] == kinds.DRAWN:
        return "--crises drawn leaves out written crises. Use --crises both"
    for crisis in crises:
        if obstacle := obstacle_of_state(scenario, name, crisis, event.at or scenario.first_day, event.at or scenario.span.last):
            return f"{obstacle}. Choose another attacker or day, or change that under states.{attacker_of(scenario, crisis)}"
    if event.after:
        return f"{event.after}, which it follows, does not happen, or its `if` does not hold. Look at that event first"
    if event.at is None:
        return "its condition never holds, or its chance is too small. Loosen it, or give it a day with `at`"
    if event.requires:
        return f"its `if` ({event.requires}) does not hold on {event.at}. Change the condition or the day"
    return f"on {event.at}, it is cancelled, lacks one of its parties or has nothing to change. article4 check says more"
