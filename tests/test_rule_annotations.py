"""Compiled functions are annotated with row types, so that the type checker sees the tables and fields that they use."""

import ast

import pytest
from test_rule_sources import rules_of

from sim.compiler.sources import PACKAGE, rule_sources

NOT_YET_ANNOTATED = {
    "sim/charter/agreement_peacekeeping.py",
    "sim/charter/agreement_rapid_reaction.py",
    "sim/charter/appeals.py",
    "sim/charter/charter_07_joint_measures_and_bases.py",
    "sim/charter/charter_12_decisions.py",
    "sim/charter/charter_13_council.py",
    "sim/charter/charter_17_secretariat.py",
    "sim/charter/charter_19_membership.py",
    "sim/charter/charter_20_suspension.py",
    "sim/charter/charter_21_observers_and_partners.py",
    "sim/charter/charter_24_budget.py",
    "sim/charter/charter_25_arrears.py",
    "sim/charter/charter_27_amendment.py",
    "sim/charter/contributions.py",
    "sim/charter/council.py",
    "sim/charter/enact.py",
    "sim/charter/ladder.py",
    "sim/charter/organs.py",
    "sim/charter/powers.py",
    "sim/charter/rulings.py",
    "sim/charter/sanctions.py",
    "sim/charter/treaty_01_no_force_no_alliances.py",
    "sim/charter/treaty_02_consultation.py",
    "sim/charter/treaty_06_use_of_force.py",
    "sim/charter/treaty_11_term_and_renewal.py",
    "sim/charter/voting_power.py",
    "sim/dynamics/aftermath.py",
    "sim/dynamics/crises.py",
    "sim/dynamics/diplomacy.py",
    "sim/dynamics/economy.py",
    "sim/dynamics/escalation.py",
    "sim/dynamics/decay.py",
    "sim/dynamics/logistics.py",
    "sim/dynamics/monthly.py",
    "sim/dynamics/operations.py",
    "sim/dynamics/opinion.py",
    "sim/dynamics/readiness.py",
    "sim/dynamics/relations.py",
    "sim/dynamics/statistics.py",
    "sim/dynamics/trends.py",
    "sim/dynamics/weekly.py",
    "sim/engine/branches.py",
    "sim/engine/day.py",
    "sim/engine/crisis_rollouts.py",
    "sim/engine/batch_loop.py",
    "sim/engine/motions.py",
    "sim/judgement/answers.py",
    "sim/judgement/consent.py",
    "sim/judgement/contribution.py",
    "sim/judgement/headcount.py",
    "sim/judgement/initiatives.py",
    "sim/judgement/membership.py",
    "sim/judgement/pledges.py",
    "sim/judgement/beneficiary.py",
    "sim/judgement/terms.py",
    "sim/judgement/secretariat.py",
    "sim/orders/edits.py",
    "sim/orders/initiatives.py",
    "sim/orders/prices.py",
    "sim/script/choices.py",
    "sim/script/effects.py",
    "sim/script/effects_crises.py",
    "sim/script/effects_diplomacy.py",
    "sim/script/effects_organisations.py",
    "sim/script/effects_seats.py",
    "sim/script/effects_stage.py",
    "sim/script/triggers.py",
    "sim/script/hooks.py",
    "sim/script/interpreter.py",
    "sim/script/quantities.py",
    "sim/script/readings.py",
    "sim/script/watch.py",
    "sim/theatre/order_preview.py",
    "sim/theatre/coups.py",
    "sim/theatre/battle.py",
    "sim/theatre/commands.py",
    "sim/theatre/lifecycle.py",
    "sim/theatre/allied_defaults.py",
    "sim/theatre/allied_forces.py",
    "sim/theatre/losses.py",
    "sim/theatre/marches.py",
    "sim/theatre/consequences.py",
    "sim/theatre/setup.py",
    "sim/theatre/plans.py",
    "sim/theatre/prospects.py",
    "sim/theatre/protests.py",
    "sim/theatre/turn.py",
    "sim/theatre/outcome.py",
    "sim/theatre/insurgency.py",
    "sim/vocab/arithmetic.py",
    "sim/vocab/calendar.py",
    "sim/vocab/law.py",
    "sim/world/bases.py",
    "sim/world/chronicle.py",
    "sim/world/forces.py",
    "sim/world/law.py",
    "sim/world/rng.py",
    "sim/world/aid_costs.py",
    "sim/world/pools.py",
    "sim/world/queries.py",
    "sim/world/memberships.py",
    "sim/world/troops.py",
    "sim/world/yearly_counters.py",
}
"""Files written before the row types. Remove a file once it is annotated, and never add one."""

UNCHECKED = {"World", "Setting", "Any", "object"}
"""Annotations that hide field names from the type checker."""


def gaps(function: ast.FunctionDef) -> list[str]:
    """Return the arguments, and "return" for the result, whose annotation is missing or hides field names."""
    annotations = {node.arg: node.annotation for node in ast.walk(function.args) if isinstance(node, ast.arg)}
    annotations["return"] = function.returns
    return [name for name, annotation in annotations.items() if annotation is None or ast.unparse(annotation) in UNCHECKED]


def gaps_by_file() -> dict[str, list[str]]:
    """Return the gaps of each file that has any, by its path from the repository root."""
    found = {
        path.relative_to(PACKAGE.parent).as_posix(): [f"{rule.name}: {name}" for rule in rules_of(path) for name in gaps(rule)]
        for path in rule_sources()
    }
    return {path: names for path, names in found.items() if names}


def test_new_rule_files_are_fully_annotated():
    assert {path: names for path, names in gaps_by_file().items() if path not in NOT_YET_ANNOTATED} == {}


def test_the_list_of_exceptions_holds_only_files_that_need_it():
    assert NOT_YET_ANNOTATED - gaps_by_file().keys() == set()


@pytest.mark.parametrize(
    ("signature", "expected"),
    [
        ("(world: WorldRows, state: int) -> float", []),
        ("(world: WorldRows, state) -> float", ["state"]),
        ("(world: WorldRows, state: int)", ["return"]),
        ("(world: World, state: int) -> None", ["world"]),
    ],
)
def test_a_gap_is_found(signature, expected):
    assert gaps(ast.parse(f"def f{signature}: ...").body[0]) == expected
