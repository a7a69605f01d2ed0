"""Broken scenarios: each file of `tests/scenario/bad` has one fault, and is refused with its expected message and no other."""

import json
import random
import subprocess
import sys
from pathlib import Path
from typing import get_args

import pytest

from sim.rules.world.rng import hash_id
from sim.scenario.diagnostic_codes import ADVISE, ANSWER, CLASS_OF, REFUSE
from sim.scenario.errors import ScenarioError
from sim.scenario.load import examine, examine_text, load, load_text
from sim.scenario.migration.upgrade_keys import upgrade_source
from sim.scenario.models.introspection import SCENARIO, Shape
from sim.scenario.models.schema import Scenario
from sim.scenario.validation.checks import CHECKS, NUMBERED
from sim.scenario.validation.references import KEY, REFERENCES

pytestmark = pytest.mark.extended

TESTS = Path(__file__).resolve().parents[1]
BAD = TESTS / "scenario" / "bad"
WORLDS = TESTS / "worlds"
BROKEN = sorted([*BAD.glob("*.yaml"), *BAD.glob("*/scenario.yaml")])
MINIMAL = (WORLDS / "minimal.yaml").read_text(encoding="utf-8")


def faults_of(text: str, *overrides: str) -> list:
    """Errors and warnings of a scenario given as text."""
    try:
        return list(load_text(text, "a.yaml", overrides).warnings)
    except ScenarioError as error:
        return list(error.faults)


def changed(old: str, new: str, text: str = MINIMAL) -> str:
    """A text with one piece replaced, which must be there."""
    assert old in text
    return text.replace(old, new, 1)


@pytest.mark.parametrize("path", BROKEN, ids=lambda path: str(path.relative_to(BAD)))
def test_a_broken_file_is_refused_with_its_one_expected_message(path):
    first_line = path.read_text(encoding="utf-8").splitlines()[0]
    assert first_line.startswith("# expect: ")
    with pytest.raises(ScenarioError) as refused:
        load(path)
    errors = [fault for fault in refused.value.faults if fault.severity == "error"]
    assert len(errors) == 1, str(refused.value)
    told = str(refused.value).splitlines()[0]
    assert told.replace(f"{BAD}/", "") == first_line.removeprefix("# expect: ")


def test_there_are_enough_broken_files():
    assert len(BROKEN) >= 160


def test_check_lists_what_load_refuses_and_never_raises():
    for path in BROKEN[:10]:
        with pytest.raises(ScenarioError) as refused:
            load(path)
        assert sorted(examine(path).faults, key=lambda fault: fault.severity) == list(refused.value.faults)
    assert [fault.key for fault in examine("no-such-world").faults] == ["unknown-scenario"]


MANY_INDICATORS = "".join(f"  gauge-{number}: {{label: Gauge, expression: stability(me)}}\n" for number in range(9))
DUES = "{organisation: PACT, title: Dues, levels: {low: {title: dues are low}, high: {title: dues are high}}}"
CAMPAIGN_ERRORS = (
    ("no-route", changed("pairs:", "supplies:\n  oil: {name: Oil, from: ALF, to: GAM, lift: 1}\npairs:")),
    ("no-territory", changed("neighbours: [ALF, GAM]", "neighbours: [ALF, GAM]\n    territory: false")),
    ("too-large", changed("pairs:", f"indicators:\n{MANY_INDICATORS}pairs:")),
    ("unknown-variable", changed("pairs:", f"clauses:\n  dues: {DUES}\npairs:")),
    ("unknown-event", changed("pairs:", "office_risks:\n  coup: {state: ALF, title: a coup, event: putsch}\npairs:")),
    ("impossible-birth", changed("democracy: 0.6", "democracy: 0.6\n    government: {leader: Ivan Petrov, born: 2040}")),
    ("outside-record", changed("pairs:", "start: 1900-01-01\npairs:")),
    ("unknown-name", changed("pairs:", "choices: {raid: go}\npairs:")),
)


@pytest.mark.parametrize(("key", "text"), CAMPAIGN_ERRORS, ids=[key for key, _ in CAMPAIGN_ERRORS])
def test_a_wrong_campaign_section_is_reported(key, text):
    assert key in {fault.key for fault in faults_of(text)}


def test_every_check_can_find_something():
    """For each check there is a scenario in which it alone reports."""
    from sim.scenario.validation.context import ValidationContext

    silent = {one.__name__ for one in CHECKS}
    texts = [path.read_text(encoding="utf-8") for path in BROKEN if path.parent == BAD]
    texts += [text for _, text in (*WARNED, *CAMPAIGN_ERRORS)]
    texts += [
        (TESTS / "rules" / "calendars" / "five.yaml").read_text(encoding="utf-8").replace("day: 2000-09-04", "day: 2001-01-01")
    ]
    for text in texts:
        scenario, written = validated_text(text)
        if scenario is None:
            continue
        for one in CHECKS:
            review = ValidationContext(scenario, written)
            one(review)
            if review.faults:
                silent.discard(one.__name__)
    # See test_ids_that_share_a_number_are_refused, and test_own_borders.py for the checks that need further files.
    assert silent == {"check_numbers", "check_borders", "check_geography", "check_embedded_size"}


def validated_text(text: str):
    """The scenario of a text and its written form; None where the structure is unsound."""
    from sim.scenario.reader.merged_source import read_scenario_text
    from sim.scenario.validation.pydantic_errors import validated

    try:
        written = read_scenario_text(text, "a.yaml")
    except ScenarioError:
        return None, None
    upgrade_source(written, [])
    return validated(written)[0], written


CLASHES = "hazards:\n  h: {kind: border_clash, by_dispute: true, rate: 0.1}\n"
LIVING = changed("format: 2", "format: 3") + "history: living\n"
WARNED = (
    ("repeated-neighbour", changed("neighbours: [ALF, GAM]", "neighbours: [ALF, GAM, ALF]")),
    ("neutral-member", changed("stability: 0.5\n", "stability: 0.5\n    neutral: true\n")),
    ("no-units", changed(MINIMAL[MINIMAL.index("units:") : MINIMAL.index("bases:")], "")),
    ("no-ladder", changed(MINIMAL[MINIMAL.index("      ladder:") : MINIMAL.index("      votes:")], "")),
    ("veto-of-outsider", changed("{rule: consensus, quorum: 0.66}", "{rule: majority, veto: [GAM]}")),
    ("unit-of-outsider", changed("organisation: PACT, owner: BET", "organisation: PACT, owner: GAM")),
    ("no-arbiter", changed("in_case_of:\n", "in_case_of:\n        abroad: {may: mission, needs: mandate}\n")),
    ("beyond-span", changed("severity: 1.5", "since: 2010-01-01, severity: 1.5")),
    ("no-aggressor", changed("kind: border_clash, target: BET, aggressor: GAM,", "kind: border_clash, target: BET,")),
    ("conflicting-key", changed("at: 2000-10-01", "at: 2000-10-01\n    decider: GAM")),
    ("conflicting-key", changed("at: 2000-10-01", "at: 2000-10-01\n    cooldown: 30")),
    ("no-disputes", changed(MINIMAL[MINIMAL.index("disputes:") : MINIMAL.index("organisations:")], CLASHES)),
    ("no-term", changed("needs: request\n", "needs: request\n      term: {renewed_by: signature}\n")),
    ("bad-conditioned", LIVING + "patrons: [ALF, DEL]\n"),
    ("bad-conditioned", changed("at: 2000-10-01", "at: 2000-10-01\n    explains: {stability: [DEL]}", LIVING)),
    ("bad-conditioned", changed("at: 2000-10-01", "at: 2000-10-01\n    occurs: conditioned\n    risk: {kind: coup, target: DEL}",
                                LIVING)),
    ("no-reference", changed("at: 2000-10-01", "at: 2000-10-01\n    occurs: conditioned", LIVING)),
)  # fmt: skip


@pytest.mark.parametrize(
    "asked",
    [
        "found: {organisation: PACT, signatories: [GAM]}",
        "sign: {organisation: PACT, states: [GAM]}",
        "join: {organisation: PACT, state: GAM}",
        "invite: {organisation: PACT, state: GAM}",
    ],
)
def test_a_unit_may_wait_for_the_seat_of_its_owner(asked):
    text = changed("organisation: PACT, owner: BET", "organisation: PACT, owner: GAM")
    text = text.replace("      - leader:", f"      - {asked}\n      - leader:")
    assert asked in text
    assert "unit-of-outsider" not in {fault.key for fault in faults_of(text)}


@pytest.mark.parametrize(("key", "text"), WARNED, ids=lambda one: one if "\n" not in one else "")
def test_a_doubtful_scenario_can_be_built_and_is_treated_by_its_class(key, text):
    examined = examine_text(text)
    assert examined.loaded is not None and key in {fault.key for fault in examined.faults}
    severity = {REFUSE: {"error"}, ANSWER: {"warning"}, ADVISE: set()}[CLASS_OF[key]]
    assert {fault.severity for fault in faults_of(text) if fault.key == key} == severity


def many_members(text: str) -> str:
    """The scenario with twelve more states in its alliance."""
    entry = '  N{0}:\n    name: {{en: "N{0}"}}\n    capital: {{name: "N", latitude: 1, longitude: {0}}}\n'
    entry += "    population: 1000000\n    gdp: 1000000000\n    active_military: 1000\n"
    states = "".join(entry.format(number) for number in range(12))
    seats = "".join(f"      N{number}: {{}}\n" for number in range(12))
    return text.replace("\npairs:\n", f"\n{states}\npairs:\n").replace("    members:\n", f"    members:\n{seats}", 1)


def test_the_worlds_of_the_tests_are_clean():
    for path in sorted(WORLDS.glob("*.yaml")):
        assert list(examine(path).faults) == [], path.name


def test_all_faults_are_told_at_once():
    text = changed("stability: 0.7", "stability: high")
    text = changed("leading: ALF", "leading: ALV", text)
    text = changed("at: 2000-05-04", "at: 2000-05-34", text)
    text = changed("ALF-GAM:", "ALF-GAN:", text)
    keys = [fault.key for fault in faults_of(text)]
    assert sorted(keys) == ["bad-value", "unknown-state", "unknown-state", "wrong-type"]
    text = changed("at: 2000-05-04", "at: 2010-05-04")
    text = changed("chair: ALF", "chair: GAM", text)
    text = changed("stability: 0.7", "stability: 1.7", text)
    keys = [fault.key for fault in faults_of(text)]
    assert sorted(keys) == ["office-of-outsider", "out-of-range", "outside-span"]


def test_a_hundred_faults_are_told_and_the_rest_counted():
    text = changed("events:", "flags:\n" + "".join(f"  f{number}: 7\n" for number in range(250)) + "events:")
    faults = faults_of(text)
    assert len(faults) == 101
    assert faults[-1].message == "150 more errors are not shown"


def test_ids_that_share_a_number_are_refused():
    assert hash_id("S28093") == hash_id("S60712")
    text = MINIMAL.replace("raid:", "S28093:").replace("riots:", "S60712:")
    (fault,) = faults_of(text)
    assert fault.key == "number-collision"
    assert "S28093" in fault.message


def test_every_id_that_is_a_key_of_luck_is_compared():
    compared = {section for group in NUMBERED for section in group}
    assert compared == {"states", "organisations", "events", "disputes", "units", "bases", "hazards"}


def test_a_world_too_large_for_a_computer_is_refused():
    dates = ", ".join(f"{1600 + number}: 0.5" for number in range(399))
    text = many_members(changed("stability: 0.7", f"stability: {{{dates}}}"))
    assert faults_of(text) == []
    more = text.replace("    stability: 0.5\n", "    stability: {" + dates + ", 2100: 0.5, 2101: 0.5}\n", 1)
    assert [fault.key for fault in faults_of(more)] == ["too-many-dates"]
    states = "".join(
        f'  M{number}: {{name: {{en: "M"}}, capital: {{name: "M", latitude: 1, longitude: 1}}, population: 1, gdp: 1, '
        "active_military: 1}\n"
        for number in range(2_000)
    )
    huge = text.replace("\npairs:\n", f"\n{states}\npairs:\n")
    assert [fault.key for fault in faults_of(huge)] == ["too-large"]


def test_every_key_that_holds_an_id_is_a_reference():
    """A new field that names a state or an organisation must be entered in `REFERENCES`."""
    known = {pattern for pattern, _ in REFERENCES}
    found = set(identifiers(SCENARIO, ()))
    defines = {("id",), ("states", "*", "goals", KEY), ("map", "pieces", KEY), ("states", "*", "towns", KEY)}
    defines |= {path for path in found if {"front_towns", "approaches"} & {*path}}  # `check_approaches` looks these up
    crisis = ("events", "*", "crisis")
    defines |= {(*crisis, "by"), (*crisis, "places", KEY), (*crisis, "places", "*", "behind"), (*crisis, "places", "*", "piece")}
    charter = ("organisations", "*", "charter")
    defines |= {(*charter, "organs", KEY), (*charter, "votes", "*", "by"), (*charter, "in_case_of", "*", "by")}
    defines |= {("groups", "*", "*"), ("events", "*", "like"), ("events", "*", "with", KEY), ("events", "*", "then", KEY)}
    defines |= {("bookmarks", "*", "seats", "*", "goals", KEY), ("cards", "*", "answers", KEY), ("cards", "*", "leave", "answer")}
    defines |= {
        path for path in found if path[0] == "cards" and {"answered", "after", "on"} & {*path}
    }  # `sim.scenario.bytecode.compile_cards` looks these up
    defines |= {path for path in found if {"fallen", "stands"} & {*path}}  # these name places of crises: `place_errors`
    defines |= {("map", "borders", "*", "owner"), ("record",), ("watch", "variant")}  # a country, and shipped scenarios
    defines |= {
        ("map", "pieces", "*", key) for key in ("owner", "control")
    }  # without dates: tests/authoring/checks/test_stray_keys.py
    defines |= {("map", "borders", KEY), ("map", "lands", KEY)}
    defines |= {("force", "station")}  # the lever looks it up: tests/scenario/test_treaty_levers.py
    defines |= {("bases", "*", "piece")}  # `check_bases` looks it up: tests/scenario/bad/base_on_undeclared_land.yaml
    defines |= {("disputes", "*", "piece"), ("questions", "*", "recorded_by")}  # `check_disputes` and `check_history` warn
    # `check_history` (sim/scenario/validation/risks.py) only warns of unknown ids under `patrons`, `risk` and `explains`, and
    # those under `reference` are ignored. This is deliberate: a variant that removes a state must still load.
    lenient = (("patrons",), ("reference",), ("events", "*", "risk"), ("events", "*", "explains"))
    defines |= {path for path in found for start in lenient if path[: len(start)] == start}
    # Cards may use `me`, `whom` and other roles, so `compile_cards` looks these up.
    defines |= {path for path in found if path[0] == "cards" and {"order", "promise", "whom", "speaker"} & {*path}}
    defines |= {path for path in found if path[0] == "retired"}  # ids that no longer exist
    defines |= {("choices", "*"), ("bookmarks", "*", "picture")}  # `check_choices`, and a picture or a shipped scene
    # A calendar's ids are looked up when it is compiled: tests/rules/calendars/test_calendar_mistakes.py
    defines |= {path for path in found if path[0] == "calendar"}
    # `check_clauses` and `check_office_risks` look these up, and a route checks its own branches.
    defines |= {path for path in found if path[:3] in (("clauses", "*", "levels"), ("routes", "*", "branches"))}
    defines |= {("office_risks", "*", "event"), ("office_risks", "*", "options", "*")}
    assert found - known <= defines | {path for path in found if "do" in path}
    assert not {pattern for pattern in known if pattern not in found}


NAMING = {("choices",), ("labels",)}
"""Sections whose keys are ids of another section."""


def test_words_are_for_flags_and_variables_that_there_are():
    (fault,) = faults_of(changed("\npairs:\n", "\nflags: {dry: false}\nwords: {dri: The well is dry}\npairs:\n"))
    assert fault.key == "unknown-flag" and "there is no flag or variable" in fault.message and "dry" in fault.suggestion


def identifiers(shape: Shape, path: tuple[str, ...]):
    """Every place of the schema whose value is an id, and every mapping by id that does not itself define the ids."""
    for way in shape.alternatives():
        keys = way.annotation
        if any("A-Za-z" in str(mark) for mark in way.metadata):
            yield path
        if hasattr(keys, "model_fields"):
            for name in way.key_names():
                yield from identifiers(way.child(name), (*path, name))
        elif getattr(keys, "__origin__", None) is dict:
            key, value = get_args(keys)
            if (len(path) > 1 or path in NAMING) and "A-Za-z" in str(key):
                yield (*path, KEY)
            yield from identifiers(Shape(value), (*path, "*"))
        elif getattr(keys, "__origin__", None) is list:
            yield from identifiers(Shape(get_args(keys)[0]), (*path, "*"))
        elif getattr(keys, "__origin__", None) is tuple and "A-Za-z" in str(keys):
            yield (*path, "*")


REPLACEMENTS = (None, True, 5, -3.5, "zzz", "ARD", [], {}, 1e300, 2**64 - 1, "2001-01-01", "", "a b", [[]])


def one_change(data: dict, chance: random.Random) -> str:
    """Replace, remove or rename one thing somewhere in the data, in place; says what."""
    path: list = []
    node = data
    while True:
        key = chance.choice(list(node) if isinstance(node, dict) else range(len(node)))
        path.append(key)
        if not isinstance(node[key], dict | list) or not node[key] or chance.random() < 0.3:
            break
        node = node[key]
    how = chance.choice(("replaced", "replaced", "removed", "renamed"))
    if how == "renamed" and isinstance(node, dict):
        node[chance.choice(("zzz", f"{key}x"))] = node.pop(key)
    elif how == "removed":
        del node[key]
    else:
        node[key] = chance.choice(REPLACEMENTS)
    return f"{path} {how}"


def test_one_change_anywhere_gives_one_error_at_most():
    """All but one in a hundred: an arbiter made an alliance, for one, breaks two rules at once."""
    chance = random.Random(4)
    plain = load(WORLDS / "six.yaml").written.data
    several = []
    for _ in range(200):
        data = json.loads(json.dumps(plain))
        change = one_change(data, chance)
        errors = [fault for fault in faults_of(json.dumps(data, indent=1)) if fault.severity == "error"]
        assert all(fault.place is not None for fault in errors), change
        if len(errors) > 1:
            several.append((change, [fault.render() for fault in errors]))
    assert len(several) <= 2, several


HOSTILE = {
    "bomb": "a: &a [x, x, x, x, x, x, x, x, x]\n"
    + "".join(f"{b}: &{b} [{', '.join([f'*{a}'] * 9)}]\n" for a, b in zip("abcdefgh", "bcdefghi", strict=True)),
    "deep": "id: " + "[" * 10_000 + "]" * 10_000,
    "deep_blocks": "".join(" " * depth + "a:\n" for depth in range(2_000)),
    "object": "id: !!python/object/apply:os.system ['true']\n",
    "many": "states:\n" + "".join(f"  S{number}: 1\n" for number in range(150_000)),
    "long": "id: " + "x" * 3_000_000,
}


@pytest.mark.parametrize("name", HOSTILE)
def test_hostile_files_are_refused(name, tmp_path):
    path = tmp_path / "hostile.yaml"
    path.write_text(HOSTILE[name], encoding="utf-8")
    with pytest.raises(ScenarioError) as refused:
        load(path)
    assert len(refused.value.faults) < 110
    assert len(str(refused.value)) < 100_000


def test_a_file_of_100_megabytes_is_refused_within_200_megabytes(tmp_path):
    path = tmp_path / "large.yaml"
    with path.open("wb") as file:
        for _ in range(100):
            file.write(b"a: 1\n" * 200_000)
    program = (
        "import sys\n"
        "from pathlib import Path\n"
        "from sim.scenario.load import examine\n"
        "faults = examine(sys.argv[1]).faults\n"
        "status = Path('/proc/self/status')\n"
        "peak = status.read_text().split('VmHWM:')[1].split()[0] if status.exists() else 0\n"
        "print(faults[0].key, peak)\n"
    )
    root = TESTS.parent
    done = subprocess.run([sys.executable, "-c", program, str(path)], cwd=root, capture_output=True, text=True, timeout=600)
    assert done.returncode == 0, done.stderr
    key, kilobytes = done.stdout.split()
    assert key == "too-large"
    assert int(kilobytes) < 200_000


def test_the_schema_of_a_scenario_is_closed():
    assert Scenario.model_config["extra"] == "forbid"
