"""A stored format that has changed since the last release has the next number."""

import json
from functools import cache

import formats
import pytest
from changed_copy import changed_copy, run_in_copy

import sim
from sim.scenario.load import load_text
from sim.scenario.merging.resolve import resolve
from sim.scenario.models.schema import Scenario
from sim.scenario.reader.formats import FORMAT

pytestmark = pytest.mark.extended

RELEASED = json.loads(formats.RECORD.read_bytes())
installed = cache(formats.describe)
SEEDED = {
    "save": ("sim/game/cards/ledger.py", r"(?m)^    taken: int = 0$", r"\g<0>\n    seeded: int = 0"),
    "save, by a note of the window": ("sim/gui/view_state.py", r'notes\["seat"\] = ', r'\g<0>self.game.notes["seeded"] = '),
    "scenario": ("sim/scenario/models/cards.py", r"(?m)^    stake: ", r"    seeded: int = 0\n\g<0>"),
    "packed scenario": ("sim/scenario/reader/zip_archive.py", r'"\.webp"', r'\g<0>, ".seeded"'),
    "results": ("sim/experiments/batch/request.py", r'"series": self\.series,', r'\g<0> "seeded": 0,'),
    "order log": ("sim/rules/orders/card_actions.py", r"(?m)^    trust_change: float = 0\.0$", r"\g<0>\n    seeded: float = 0.0"),
    "order log, by an option": ("sim/rules/vocab/theatre.py", r'"fight_forward", "fall_back",\n', r'\g<0>    "seeded",\n'),
    "order log, by a kind": (
        "sim/rules/orders/initiatives.py",
        r"(?m)^    kinds\.ASSIGN: .*$",
        r'\g<0> kinds.EDIT: ("seeded",),',
    ),
    "settings": ("sim/gui/settings.py", r"(?m)^    last_save: ", r"    seeded: int = 0\n\g<0>"),
    "forecast": ("sim/experiments/forecast/tables.py", r'"caveat":', '"seeded":'),
    "benchmark": ("sim/seats/benchmark/results.py", r"(?m)^    source: str$", r"\g<0>\n    seeded: int = 0"),
    "seat protocol": ("sim/seats/protocol.py", r'"turn": session\.turn', '"seeded": session.turn'),
}


@pytest.mark.parametrize("name", formats.FORMATS)
def test_a_changed_format_has_a_new_number(name):
    complaint = formats.complaint(name, RELEASED["formats"][name], installed(name))
    assert not complaint, complaint


def test_a_release_has_recorded_its_formats():
    assert "dev" in sim.__version__ or RELEASED["version"] == sim.__version__, "run python tests/released/formats.py --record"


@pytest.mark.parametrize(
    ("number", "value", "expected"),
    [
        (1, {"day": 2, "rows": [], "note": "text"}, ""),
        (1, {"day": 2, "rows": [{"cost": 2.5}], "note": None, "more": 1}, "+ file.more: number"),
        (1, {"day": "2", "rows": [{"cost": 1}], "note": None}, "- file.day: number"),
        (1, {"day": 2, "rows": [{"price": 1}], "note": None}, "raise its number to 2"),
        (1, {"day": 2, "rows": []}, "- file.note"),
        (2, {"other": 1}, ""),
        (3, {"other": 1}, "rises once"),
    ],
)
def test_the_rule(number, value, expected):
    released = {"number": 1, "shape": formats.value_lines({"day": 1, "rows": [{"cost": 1}], "note": None}, "file")}
    complaint = formats.complaint("file", released, {"number": number, "shape": formats.value_lines(value, "file")})
    assert expected in complaint and bool(complaint) == bool(expected)


def test_every_scenario_key_loads_under_format_3():
    """One schema serves all numbers from 3 on, so an author who adds a new key need not change `format`."""
    assert load_text(json.dumps(resolve("tutorial").data | {"format": 3})).warnings == ()
    schema = Scenario.model_json_schema()
    assert set(range(3, FORMAT + 1)) <= set(schema["properties"]["format"]["enum"])


@pytest.mark.parametrize("change", dict.fromkeys([*formats.FORMATS, *SEEDED]))
def test_a_seeded_change_is_noticed(change, tmp_path):
    """The installed formats count as released here, because some of them already have their next number."""
    name, record = change.partition(",")[0], tmp_path / "formats.json"
    record.write_text(json.dumps({"formats": {name: installed(name)}}))
    done = run_in_copy(changed_copy(tmp_path / "copy", [SEEDED[change]]), "formats.py", name, RELEASED_FORMATS=str(record))
    assert done.returncode == 1 and f"{name}: the format has changed" in done.stdout, done.stdout + done.stderr
