"""The JSON Schema, read by a validator that knows nothing of this program: what it takes and what it refuses."""

import json
from functools import cache
from pathlib import Path

import pytest
from jsonschema import Draft202012Validator
from pydantic import ValidationError

from sim.authoring.json_schema import scenario_schema, schema_text
from sim.authoring.shared_definitions import with_shared
from sim.cli import main
from sim.lint.diagnostic_codes import KEYS
from sim.scenario.load import examine
from sim.scenario.models.charters import Charter
from sim.scenario.models.effects import EFFECTS
from sim.scenario.reader.cache import read
from sim.scenario.reader.discovery import SCHEMA_FILE
from sim.scenario.reader.strict_yaml import read_text

ROOT = Path(__file__).resolve().parents[2]
SCENARIOS = ROOT / "scenarios"
HEADER = "# yaml-language-server: $schema="


@cache
def validator() -> Draft202012Validator:
    """What an editor checks files with."""
    return Draft202012Validator(scenario_schema())


BAD = sorted([*(ROOT / "tests/bad").glob("*.yaml"), *(ROOT / "tests/bad").glob("*/scenario.yaml")])
BEYOND = ("bad-value", "unknown-format")
"""Sorts of fault of the schema layer that a JSON Schema may not see: rules between several keys."""
TOO_DEEP = ("hazard_outside_its_range.yaml", "out_of_range_in_series.yaml")
"""Ranges that a JSON Schema of this size does not hold: of one key by another, of dated numbers."""


def shipped_files() -> list[Path]:
    """Every file that belongs to a shipped scenario: main files, what they include, single files."""
    found = {path for path in SCENARIOS.glob("*.yaml")}
    for main_file in SCENARIOS.glob("*/scenario.yaml"):
        found.add(main_file)
        found |= {main_file.parent / name for name in read(main_file).data.get("include", [])}
    return sorted(found)


def as_json(node):
    """The data as a JSON reader would have it: keys are texts."""
    if isinstance(node, dict):
        return {str(key): as_json(value) for key, value in node.items()}
    return [as_json(item) for item in node] if isinstance(node, list) else node


def complaints(path: Path) -> list[str]:
    """What the validator says of a file."""
    return [f"{'.'.join(map(str, one.path))}: {one.message[:200]}" for one in validator().iter_errors(as_json(read(path).data))]


def test_it_is_a_schema_of_its_dialect_and_small_enough_for_an_editor():
    Draft202012Validator.check_schema(scenario_schema())
    assert len(schema_text()) < 480_000


def test_the_shipped_schema_is_current():
    assert (SCENARIOS / SCHEMA_FILE).read_text(encoding="utf-8") == schema_text(), (
        f"article4 show schema --out scenarios/{SCHEMA_FILE}"
    )


@pytest.mark.parametrize("path", shipped_files(), ids=lambda path: str(path.relative_to(SCENARIOS)))
def test_every_shipped_file_names_the_schema_and_keeps_to_it(path):
    first = path.read_text(encoding="utf-8").splitlines()[0]
    assert first.startswith(HEADER), f"{path} begins with {first!r}"
    assert (path.parent / first.removeprefix(HEADER)).resolve() == SCENARIOS / SCHEMA_FILE
    assert complaints(path) == []


@pytest.mark.parametrize("path", sorted((ROOT / "tests/worlds").glob("*.yaml")), ids=lambda path: path.name)
def test_the_worlds_of_the_tests_keep_to_it(path):
    assert complaints(path) == []


LAW = "organisations: {PACT: {charter: {in_case_of: {attack: %s}, votes: {aid: %s}}}}"


@pytest.mark.parametrize("power", ["aid", "nothing", "[aid, mission]", "{may: nothing}", "{may: aid, needs: request}", "sermon"])
@pytest.mark.parametrize("vote", ["majority", "2/3", "{rule: 2/3, quorum: 0.5}", "{rule: 2/3, quorums: 0.5}"])
def test_a_short_way_to_write_a_law_is_one_for_the_validator_too(power, vote):
    written = read_text(LAW % (power, vote), "a.yaml").data
    try:
        Charter.model_validate(written["organisations"]["PACT"]["charter"])
        taken = True
    except ValidationError:
        taken = False
    assert taken == ("sermon" not in power and "quorums" not in vote)
    assert (list(validator().iter_errors(as_json(written))) == []) == taken


def schema_faults() -> list[Path]:
    """The broken files whose fault is one of the schema layer, and one that a JSON Schema can see."""
    found = []
    for path in BAD:
        errors = [fault for fault in examine(path).faults if fault.severity == "error"]
        if (
            path.name not in TOO_DEEP
            and errors
            and all(KEYS[one.key].layer == "schema" and one.key not in BEYOND for one in errors if one.key in KEYS)
        ):
            if all(one.key in KEYS for one in errors):
                found.append(path)
    return found


def test_what_the_loader_refuses_by_its_schema_the_validator_refuses_too():
    found = schema_faults()
    assert len(found) > 20
    for path in found:
        document = read(path)
        if "include" in document.data:
            document = read(path.parent / "more.yaml")
        assert list(validator().iter_errors(as_json(document.data))), path


def test_an_included_file_may_be_a_part_and_a_lone_file_may_not():
    part = as_json(read_text("states:\n  KGZ: {stability: 0.3}\n", "a.yaml").data)
    assert list(validator().iter_errors(part)) == []
    assert list(validator().iter_errors({"format": 1, **part}))


def test_every_effect_can_be_completed_with_an_example():
    definitions = scenario_schema()["$defs"]
    for body in EFFECTS:
        assert definitions[body.__name__]["examples"] == [body.example]


def test_the_command_writes_what_is_shipped(tmp_path, capsys):
    assert main(["schema", "--out", str(tmp_path / "s.json")]) == 0
    assert (tmp_path / "s.json").read_text(encoding="utf-8") == schema_text()
    capsys.readouterr()
    assert main(["schema"]) == 0
    assert json.loads(capsys.readouterr().out)["title"] == "An Article 4 scenario"
    assert main(["schema", "--out", str(tmp_path / "no" / "s.json")]) == 1


def test_a_repeated_subschema_is_written_once_and_keeps_its_descriptions():
    word = {"type": "string", "pattern": "^[a-z]+$", "minLength": 2, "maxLength": 20}
    found = with_shared({"A": {"properties": {name: word | {"description": name} for name in ("default", "items")}}})
    (shared,) = found.keys() - {"A"}
    assert found[shared] == word
    assert found["A"]["properties"] == {name: {"$ref": f"#/$defs/{shared}", "description": name} for name in ("default", "items")}
