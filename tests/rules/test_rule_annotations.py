"""Compiled functions are annotated with row types, so that the type checker sees the tables and fields that they use."""

import ast

import pytest
from rules.test_rule_sources import rules_of

from sim.rules.compiler.sources import PACKAGE, rule_sources

NOT_YET_ANNOTATED = {
    "sim/rules/charter/agreement_peacekeeping.py",
    "sim/rules/charter/agreement_rapid_reaction.py",
    "sim/rules/charter/appeals.py",
    "sim/rules/charter/charter_07_joint_measures_and_bases.py",
    "sim/rules/charter/charter_12_decisions.py",
    "sim/rules/charter/charter_13_council.py",
    "sim/rules/charter/charter_17_secretariat.py",
    "sim/rules/charter/charter_19_membership.py",
    "sim/rules/charter/charter_20_suspension.py",
    "sim/rules/charter/charter_21_observers_and_partners.py",
    "sim/rules/charter/charter_24_budget.py",
    "sim/rules/charter/charter_25_arrears.py",
    "sim/rules/charter/charter_27_amendment.py",
    "sim/rules/charter/contributions.py",
    "sim/rules/charter/council.py",
    "sim/rules/charter/enact.py",
    "sim/rules/charter/ladder.py",
    "sim/rules/charter/organs.py",
    "sim/rules/charter/powers.py",
    "sim/rules/charter/rulings.py",
    "sim/rules/charter/sanctions.py",
    "sim/rules/charter/treaty_01_no_force_no_alliances.py",
    "sim/rules/charter/treaty_02_consultation.py",
    "sim/rules/charter/treaty_06_use_of_force.py",
    "sim/rules/charter/treaty_11_term_and_renewal.py",
    "sim/rules/charter/voting_power.py",
    "sim/rules/dynamics/aftermath.py",
    "sim/rules/dynamics/crises.py",
    "sim/rules/dynamics/diplomacy.py",
    "sim/rules/dynamics/economy.py",
    "sim/rules/dynamics/escalation.py",
    "sim/rules/dynamics/decay.py",
    "sim/rules/dynamics/logistics.py",
    "sim/rules/dynamics/monthly.py",
    "sim/rules/dynamics/operations.py",
    "sim/rules/dynamics/opinion.py",
    "sim/rules/dynamics/readiness.py",
    "sim/rules/dynamics/relations.py",
    "sim/rules/dynamics/statistics.py",
    "sim/rules/dynamics/trends.py",
    "sim/rules/dynamics/weekly.py",
    "sim/rules/engine/branches.py",
    "sim/rules/engine/day.py",
    "sim/rules/engine/crisis_rollouts.py",
    "sim/rules/engine/batch_loop.py",
    "sim/rules/engine/motions.py",
    "sim/rules/judgement/answers.py",
    "sim/rules/judgement/consent.py",
    "sim/rules/judgement/contribution.py",
    "sim/rules/judgement/headcount.py",
    "sim/rules/judgement/initiatives.py",
    "sim/rules/judgement/membership.py",
    "sim/rules/judgement/pledges.py",
    "sim/rules/judgement/beneficiary.py",
    "sim/rules/judgement/terms.py",
    "sim/rules/judgement/secretariat.py",
    "sim/rules/orders/edits.py",
    "sim/rules/orders/initiatives.py",
    "sim/rules/orders/prices.py",
    "sim/rules/script/choices.py",
    "sim/rules/script/effects.py",
    "sim/rules/script/effects_crises.py",
    "sim/rules/script/effects_diplomacy.py",
    "sim/rules/script/effects_organisations.py",
    "sim/rules/script/effects_seats.py",
    "sim/rules/script/effects_stage.py",
    "sim/rules/script/triggers.py",
    "sim/rules/script/hooks.py",
    "sim/rules/script/interpreter.py",
    "sim/rules/script/quantities.py",
    "sim/rules/script/readings.py",
    "sim/rules/script/watch.py",
    "sim/rules/fights/order_preview.py",
    "sim/rules/fights/coups.py",
    "sim/rules/fights/battle.py",
    "sim/rules/fights/commands.py",
    "sim/rules/fights/lifecycle.py",
    "sim/rules/fights/allied_defaults.py",
    "sim/rules/fights/allied_forces.py",
    "sim/rules/fights/losses.py",
    "sim/rules/fights/marches.py",
    "sim/rules/fights/consequences.py",
    "sim/rules/fights/setup.py",
    "sim/rules/fights/plans.py",
    "sim/rules/fights/prospects.py",
    "sim/rules/fights/protests.py",
    "sim/rules/fights/turn.py",
    "sim/rules/fights/outcome.py",
    "sim/rules/fights/insurgency.py",
    "sim/rules/vocab/arithmetic.py",
    "sim/rules/vocab/calendar.py",
    "sim/rules/vocab/law.py",
    "sim/rules/world/bases.py",
    "sim/rules/world/chronicle.py",
    "sim/rules/world/forces.py",
    "sim/rules/world/law.py",
    "sim/rules/world/rng.py",
    "sim/rules/world/aid_costs.py",
    "sim/rules/world/pools.py",
    "sim/rules/world/queries.py",
    "sim/rules/world/memberships.py",
    "sim/rules/world/troops.py",
    "sim/rules/world/yearly_counters.py",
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
