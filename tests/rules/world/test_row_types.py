"""The generated row types are up to date, and the type checker finds mistakes in rules that use them."""

import json
import subprocess
import sys
from pathlib import Path

import numpy as np
import pytest

from sim.rules.compiler.ffi import kind_of_annotation
from sim.rules.compiler.sources import PACKAGE
from sim.rules.engine.write_row_types import TARGET, module_source, row_name
from sim.rules.world.fields import Table, real
from sim.rules.world.layout import SETTING, WORLD, Setting, World
from sim.rules.world.row_types import SettingRows, WorldRows

CORRECT = """
from sim.rules.compiler import call, entry, rule
from sim.rules.world.layout import Setting, World
from sim.rules.world.row_types import CrisisRow, SettingRows, WorldRows


@rule
def need(world: WorldRows, setting: SettingRows, crisis: CrisisRow, state: int) -> float:
    p = setting.parameters[0]
    world.states[state].played = 1
    return p.appeal_need * crisis.intensity * world.pairs[state, crisis.target].dependence


@entry
def first_need(world: WorldRows, setting: SettingRows) -> float:
    return need(world, setting, world.crises[0], 0)


def from_python(tables: World, static: Setting) -> float:
    return first_need(tables, static) + call(need, tables, static, tables.crises[0], 1)
"""

MISTAKES = {
    "misspelt_table": ("world.pairs", "world.pears", "missing-attribute"),
    "misspelt_field": (".dependence", ".dependance", "missing-attribute"),
    "misspelt_field_of_an_argument": ("crisis.intensity", "crisis.intensety", "missing-attribute"),
    "misspelt_assigned_field": (".played", ".plaid", "missing-attribute"),
    "misspelt_parameter": ("p.appeal_need", "p.appeal_needs", "missing-attribute"),
    "misspelt_table_in_an_entry_point": ("world.crises", "world.crisis", "missing-attribute"),
    "float_in_an_integer_field": ("played = 1", "played = 0.5", "bad-assignment"),
    "missing_index": ("[state, crisis.target]", "[state]", "bad-index"),
    "missing_argument": ("world.crises[0], 0)", "world.crises[0])", "missing-argument"),
    "extra_argument": ("world.crises[0], 0)", "world.crises[0], 0, 0)", "bad-argument-count"),
    "swapped_tables": ("need(world, setting,", "need(setting, world,", "bad-argument-type"),
    "index_instead_of_a_row": ("world.crises[0], 0)", "0, 0)", "bad-argument-type"),
    "row_of_another_table": ("world.crises[0]", "world.states[0]", "bad-argument-type"),
    "missing_argument_from_python": ("tables.crises[0], 1)", "tables.crises[0])", "bad-argument-type"),
}
"""For each mistake: the correct text, its replacement, and the error that the type checker must report."""


@pytest.fixture(scope="module")
def errors(tmp_path_factory):
    """Check the correct module and one copy per mistake in a single run. Return the errors by module name."""
    folder = tmp_path_factory.mktemp("rules")
    sources = {"correct": CORRECT} | {name: CORRECT.replace(old, new) for name, (old, new, _) in MISTAKES.items()}
    for name, source in sources.items():
        (folder / f"{name}.py").write_text(source, encoding="utf-8")
    command = [Path(sys.executable).with_name("pyrefly"), "check", "--threads", "1", "--output-format", "json"]
    command += ["--config", PACKAGE.parent / "pyproject.toml", *folder.glob("*.py")]
    done = subprocess.run(command, capture_output=True, encoding="utf-8", check=False)
    assert done.stdout, done.stderr
    found = {name: set() for name in sources}
    for error in json.loads(done.stdout)["errors"]:
        found[Path(error["path"]).stem].add(error["name"])
    return found


@pytest.mark.extended
def test_the_type_checker_accepts_a_correct_rule(errors):
    assert errors["correct"] == set()


@pytest.mark.parametrize("mistake", MISTAKES)
def test_the_type_checker_reports_a_mistake(errors, mistake):
    assert errors[mistake] == {MISTAKES[mistake][2]}


def test_the_generated_module_is_up_to_date():
    is_current = TARGET.read_text(encoding="utf-8") == module_source()
    assert is_current, "run `python -m sim.rules.engine.write_row_types`"


def test_an_entry_point_reads_row_types_as_the_table_families():
    assert kind_of_annotation(WorldRows) == kind_of_annotation(World)
    assert kind_of_annotation(SettingRows) == kind_of_annotation(Setting)


@pytest.mark.parametrize(
    ("table", "name"),
    [("crises", "CrisisRow"), ("pair_stretches", "PairStretchRow"), ("quantities", "QuantityRow"), ("now", "NowRow")],
)
def test_a_row_type_is_named_in_the_singular(table, name):
    assert row_name(table) == name


def test_two_tables_cannot_share_a_row_type():
    with pytest.raises(ValueError, match="tables votes and vote would both have the row type VoteRow"):
        module_source({"World": [Table("votes", ("1",), "", ())], "Setting": [Table("vote", ("1",), "", ())]})


def test_a_field_cannot_be_named_like_a_keyword():
    with pytest.raises(ValueError, match="field 'from' of table roads"):
        module_source({"World": [Table("roads", ("1",), "", (real("from", "", "0..1", ""),))]})


def test_no_field_is_hidden_by_an_attribute_of_numpy_s_rows():
    """Plain Python would read the attribute, such as `base`, where compiled code reads the field."""
    assert not [field.name for table in (*WORLD, *SETTING) for field in table.fields if hasattr(np.void, field.name)]
