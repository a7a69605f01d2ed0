"""The list of public names. Everything else in `sim` is internal, and may be renamed or removed.

The Python reference is generated from this list, and `tests/released/check.py` compares it with the latest release.
"""

import importlib
import sys
from collections.abc import Callable
from typing import Any

PUBLIC: dict[str, dict[str, str]] = {
    "sim.model": {
        "sim.model": "AllianceModel start_of State Organisation Seat Relation Charter Procedure Decision OpenDecision Policy "
        "CouncilRuling Crisis Event Motion Offer Refusal AgentError OrderRefused Orders "
        "CRISIS_KINDS DECISION_KINDS EVENT_KINDS MATTERS PARAMETERS",
    },
    "sim.lab": {
        "sim.lab": "run batch compare sweep hindcast forecast merge report pack unpack Results Comparison Swept AllianceModel "
        "AgentError BatchError OrderRefused RecordError ScenarioError InputWarning",
    },
    "sim.viz": {"sim.viz": "SolaraViz Slider SpaceRenderer AgentPortrayalStyle Text make_plot_component make_space_component"},
    "sim.game": {
        "sim.game.turns.table": "Table",
        "sim.game.turns.questions": "Question Move IllegalMove ExpiredQuestion",
        "sim.game.turns.kinds.listing": "KINDS",
        "sim.game.core.failure": "SimulationError",
        "sim.game.turns.baselines": "RandomPlayer autopilot judgement planner",
        "sim.game.turns.search": "Search",
        "sim.game.session": "Game AdvanceResult Order AN_ANSWER AN_EVENT AT_THE_DAY A_FAULT THE_END next_month",
        "sim.game.storage.saves": "save load replay listing info SaveInfo Replayed SaveError ENDING",
        "sim.game.storage.autosaves": "autosave",
        "sim.game.review.card_contradictions": "contradictions",
    },
    "sim.seats": {"sim.seats.session": "SeatSession View Played SeatError"},
    "sim.seats.article4_v1": {"sim.seats.article4_v1": "env raw_env split SEAT_FEATURES QUESTION_FEATURES MOVE_FEATURES"},
    "sim.seats.summits_v1": {"sim.seats.summits_v1": "env raw_env split SEAT_FEATURES QUESTION_FEATURES MOVE_FEATURES"},
    "sim.benchmark": {
        "sim.seats.benchmark.runner": "run_benchmark",
        "sim.seats.benchmark.observation": "Observation",
        "sim.seats.benchmark.summary": "Summary Standing",
        "sim.seats.benchmark.errors": "BenchmarkError",
        "sim.seats.benchmark.suites": "SUITES",
    },
    "sim.cli": {"sim.cli": "main"},
}
"""For each short import path, its names, grouped by the module that provides them."""


def names_of(path: str) -> list[str]:
    """Return the public names of a short import path."""
    return [name for names in PUBLIC[path].values() for name in names.split()]


def export_lazily(package: str) -> tuple[Callable[[str], Any], Callable[[], list[str]], list[str]]:
    """Return `__getattr__`, `__dir__` and `__all__` for a package, so that each public name is imported on first use."""
    homes = {name: module for module, names in PUBLIC[package].items() for name in names.split()}

    def get_attribute(name: str) -> Any:
        if name not in homes:
            raise AttributeError(f"module {package!r} has no attribute {name!r}", name=name, obj=sys.modules[package])
        return getattr(importlib.import_module(homes[name]), name)

    return get_attribute, lambda: sorted({*homes, *vars(sys.modules[package])}), [*homes]
