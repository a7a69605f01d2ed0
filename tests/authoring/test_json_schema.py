"""The JSON Schema, read by a validator that knows nothing of this program: what it takes and what it refuses."""

import json
from functools import cache
from pathlib import Path

import pytest
from jsonschema import Draft202012Validator
from pydantic import ValidationError

from docs.generator.reference_examples import EXAMPLE
from sim.authoring.json_schema import scenario_schema, schema_text
from sim.authoring.schema_definitions import build_definitions
from sim.authoring.shared_definitions import with_shared
from sim.authoring.upgrade import upgraded
from sim.cli import main
from sim.rules.vocab.hooks import HOOKS
from sim.scenario.bytecode.expression_functions import FUNCTIONS, OF_TWO, QUANTIFIERS, WORDS
from sim.scenario.diagnostic_codes import KEYS
from sim.scenario.load import examine
from sim.scenario.models.charters import Charter
from sim.scenario.models.effects import EFFECTS
from sim.scenario.reader.cache import read
from sim.scenario.reader.discovery import SCHEMA_FILE
from sim.scenario.reader.strict_yaml import read_text

pytestmark = pytest.mark.extended

ROOT = Path(__file__).resolve().parents[2]
SCENARIOS = ROOT / "scenarios"
HEADER = "# yaml-language-server: $schema="


@cache
def validator() -> Draft202012Validator:
    """What an editor checks files with."""
    return Draft202012Validator(scenario_schema())


def is_valid(text: str) -> bool:
    """Whether a part of a scenario keeps to the schema."""
    return validator().is_valid(as_json(read_text(text, "a.yaml").data))


BAD = sorted([*(ROOT / "tests/scenario/bad").glob("*.yaml"), *(ROOT / "tests/scenario/bad").glob("*/scenario.yaml")])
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


def test_the_example_of_the_reference_keeps_to_it():
    assert complaints(EXAMPLE) == []


@pytest.mark.parametrize("path", sorted((ROOT / "tests/worlds").glob("*.yaml")), ids=lambda path: path.name)
def test_the_worlds_of_the_tests_keep_to_it_once_upgraded(path):
    assert all(is_valid(file.after) for file in upgraded(str(path)))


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


def test_every_effect_is_offered_once_with_a_valid_example():
    definitions = validator().schema["$defs"]
    assert [key for key in definitions["Effect"]["properties"] if key != "if"] == [body.key for body in EFFECTS]
    assert [name for name in definitions if "__" in name] == []
    for body in EFFECTS:
        assert definitions[body.__name__]["description"].endswith(body.example)
        assert is_valid(f"events: {{a: {{do: [{{{body.example}}}]}}}}"), body.example


@pytest.mark.parametrize("effect", ["{}", "{if: x}", "{cancel: {}}", "{cancel: {event: a}, appear: {state: A}}", "{feast: {}}"])
def test_an_effect_has_one_complete_body(effect):
    assert not is_valid(f"events: {{a: {{do: [{effect}]}}}}")


def test_released_files_of_formats_2_and_3_keep_to_it_once_upgraded():
    worlds = [*ROOT.glob("tests/released/*/worlds/*.yaml"), *ROOT.glob("tests/released/*/worlds/*/scenario.yaml")]
    worlds = [path for path in worlds if read(path).data["format"] in (2, 3)]
    assert len(worlds) >= 8
    for world in worlds:
        marked = [file.path.name for file in upgraded(str(world)) if not is_valid(file.after)]
        assert marked == [], world


@pytest.mark.parametrize(
    "text",
    [
        "units: {a: {force: rapid_reaction_force}}",
        "events: {a: {on: {what: appeal_made, instrument: material_aid}}}",
        "bookmarks: {a: {heat: 3}}",
        "bookmarks: {a: {seats: {A: {treasury: 3}}}}",
        "cards: {a: {follows: {after: [x], days: 3}}}",
        "states: {A: {capital: {latitude: 3}}}",
    ],
)
def test_an_old_form_is_marked(text):
    assert not is_valid(text)


@pytest.mark.parametrize("states", ["the-six", "[the-six]", "[A, the-six]"])
def test_a_group_stands_for_states(states):
    for text in (
        "states: {A: {neighbours: %s}}",
        "disputes: {a: {between: %s}}",
        "cards: {a: {seats: %s}}",
        "organisations: {A: {members: {the-six: {}}, charter: {open_to: %s}}}",
        "organisations: {A: {charter: {votes: {aid: {veto: %s}}}}}",
        "events: {a: {do: [force: {organisation: A, kind: force, signed_by: %s}]}}",
    ):
        assert is_valid(text % states), text


def test_conditions_voting_rules_parents_and_hooks_are_completed():
    definitions = build_definitions()
    snippets = {one["label"]: one["body"] for one in definitions["Expression"]["defaultSnippets"]}
    assert snippets.keys() >= {*FUNCTIONS, *QUANTIFIERS, *OF_TWO, *WORDS}
    assert snippets["member"] == "member(${1:state}, ${2:organisation})"
    for name, definition in definitions.items():
        assert "if" not in definition.get("properties", ()) or "/Expression" in str(definition["properties"]["if"]), name
    for rule in definitions["VotingRule"]["anyOf"][0]["enum"]:
        Charter.model_validate({"votes": {"aid": rule}})
    assert not is_valid(LAW % ("aid", "simple_majority"))
    assert "siberia" in definitions["ScenarioName"]["anyOf"][0]["enum"] and is_valid("extends: [siberia, mine.yaml]")
    assert len(set(definitions["HookName"]["enumDescriptions"])) == len(HOOKS)


def test_the_command_writes_what_is_shipped(tmp_path, capsys):
    assert main(["show", "schema", "--out", str(tmp_path / "s.json")]) == 0
    assert (tmp_path / "s.json").read_text(encoding="utf-8") == schema_text()
    capsys.readouterr()
    assert main(["show", "schema"]) == 0
    assert json.loads(capsys.readouterr().out)["title"] == "An Article 4 scenario"
    assert main(["show", "schema", "--out", str(tmp_path / "no" / "s.json")]) == 1


def test_a_repeated_subschema_is_written_once_and_keeps_its_descriptions():
    word = {"type": "string", "pattern": "^[a-z]+$", "minLength": 2, "maxLength": 20}
    found = with_shared({"A": {"properties": {name: word | {"description": name} for name in ("default", "items")}}})
    (shared,) = found.keys() - {"A"}
    assert found[shared] == word
    assert found["A"]["properties"] == {name: {"$ref": f"#/$defs/{shared}", "description": name} for name in ("default", "items")}


def test_only_a_scenario_that_extends_another_may_omit_its_id_and_title():
    assert is_valid("format: 7\nextends: tutorial")
    assert not is_valid("format: 7\ninclude: [states.yaml]")
