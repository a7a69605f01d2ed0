"""The list of public names. Everything else in `sim` is internal, and may be renamed or removed without an alias.

The Python reference is generated from this list, and `tests/project/test_public_names.py` compares it with every release.
"""

import importlib
import sys
from collections.abc import Callable
from typing import Any

PUBLIC: dict[str, dict[str, str]] = {
    "sim.model": {
        "sim.model": "AllianceModel start_of State Organisation Seat Relation Charter Procedure Decision OpenDecision Policy "
        "CouncilRuling Crisis Event Motion Offer Refusal AgentError OrderRefused "
        "CRISIS_KINDS DECISION_KINDS EVENT_KINDS MATTERS PARAMETERS",
    },
    "sim.lab": {
        "sim.lab": "run batch compare sweep hindcast forecast merge report pack unpack Results Comparison Swept AllianceModel "
        "AgentError BatchError OrderRefused RecordError ScenarioError InputWarning",
    },
    "sim.viz": {"sim.viz": "SolaraViz Slider SpaceRenderer AgentPortrayalStyle Text make_plot_component make_space_component"},
    "sim.game": {
        "sim.game.turns.table": "Table",
        "sim.game.turns.questions": "Question Move IllegalMove KINDS",
        "sim.game.core.failure": "SimulationError",
        "sim.game.turns.baselines": "RandomPlayer autopilot judgement planner",
        "sim.game.turns.search": "Search",
        "sim.game.session": "Game AdvanceResult Order AN_ANSWER AN_EVENT AT_THE_DAY A_FAULT THE_END next_month",
        "sim.game.storage.saves": "save load replay listing info SaveInfo Replayed SaveError ENDING",
        "sim.game.storage.autosaves": "autosave",
        "sim.game.review.card_contradictions": "contradictions",
    },
    "sim.seats": {"sim.seats.session": "SeatSession View Played SeatError"},
    "sim.seats.article4_v0": {"sim.seats.article4_v0": "env raw_env split SEAT_FEATURES QUESTION_FEATURES MOVE_FEATURES"},
    "sim.seats.summits_v0": {"sim.seats.summits_v0": "env raw_env SEAT_FEATURES MOVE_FEATURES"},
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

RELEASED: dict[str, str] = {
    "sim.agents": "Charter MEMBER_STATUSES Named Organisation Procedure Relation Seat State VOCABULARY View is_flag quantity",
    "sim.benchmark.observation": "Observation",
    "sim.benchmark.runner": "run_benchmark",
    "sim.benchmark.suites": "SUITES",
    "sim.cli.app": "COMMANDS app",
    "sim.compiler": "PLAIN always_inlined call entry rarely_called rule seldom",
    "sim.engine.run": "AT_AN_ERROR AT_A_FAULT Drained Ruling Run TO_BE_ANSWERED drain",
    "sim.game.operations": "",
    "sim.game.order": "Order",
    "sim.game.review.card_contradictions": "contradictions",
    "sim.game.saves": "Replayed SaveInfo autosave beginning_of branch_of content_of header_of info laid lay_branches listing "
    "load next_number remedy replay save",
    "sim.game.session": "AN_ANSWER AN_EVENT AT_THE_DAY A_FAULT AdvanceResult Advanced Game Order THE_END next_month",
    "sim.game.storage.autosaves": "autosave",
    "sim.game.storage.saves": "ENDING Replayed SaveError SaveInfo beginning_of branch_of content_of header_of info laid "
    "lay_branches listing load next_number remedy replay save",
    "sim.game.theatres": "chances",
    "sim.game.turns.baselines": "RandomPlayer autopilot judgement",
    "sim.game.turns.questions": "IllegalMove KINDS Move Question",
    "sim.game.turns.search": "Search",
    "sim.game.turns.table": "Table",
    "sim.gui.kit.widgets": "bar button chip choice_chip drop_down explain heading key_cap slider tabs term tips_of toggle",
    "sim.gui.screens.battle.screen": "Battle Operations PANEL can_lead",
    "sim.gui.screens.common.panel": "Flow body empty_panel head headline nothing say translate",
    "sim.gui.screens.flow.settings_dialog": "Callable draw_settings settings_dialog",
    "sim.gui.screens.flow.tutorial": "STATE Tutorial begin",
    "sim.gui.screens.inspectors.force": "Box force_panel",
    "sim.gui.settings": "Settings save_settings",
    "sim.hindcast.questions": "MAIN_FILE Question questions_of read_occasions record_of world_with",
    "sim.lab": "Unwatched",
    "sim.mesa.agents": "Charter Organisation Procedure Relation Seat State",
    "sim.mesa.compat": "Agent AgentSet DataCollector Model clock_of count_ids_weakly next_scheduled restart_clock set_clock",
    "sim.mesa.model": "AllianceModel Crisis Event Motion OpenDecision OrderRefused Policy Refusal cohesion credibility "
    "last_day_of member_count open_crisis_count opened seed_of start_of troops_deployed",
    "sim.model": "cohesion credibility last_day_of member_count open_crisis_count opened seed_of troops_deployed",
    "sim.order_log": "Orders replay",
    "sim.orders.order_log": "Orders",
    "sim.engine.replay": "replay",
    "sim.play.settings": "kept",
    "sim.scenario.bytecode.expression_functions": "FUNCTIONS",
    "sim.scenario.migration.retired": "RETIRED_PARAMETERS",
    "sim.scenario.models.effects": "EFFECTS Effect EffectBody EffectEntry KEYS bodies choice_in messages",
    "sim.seats.mcp_server": "tools",
    "sim.seats.session": "Played SeatSession View",
    "sim.utils.input_warnings": "InputWarning",
    "sim.words.kinds": "CRISIS_KINDS DECISION_KINDS EVENT_KINDS MATTERS",
    "sim.words.theatre": "COMMANDS",
    "sim.world.parameters": "PARAMETERS",
}
"""The other paths and names that a release documented, exported or used in its corpus. They keep working."""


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
