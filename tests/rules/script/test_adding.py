"""Follow the manual's steps for adding a quantity, a kind of event and an effect, in a scratch copy."""

import fnmatch
import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[3]

QUANTITY = {
    "rules/world/tables/polity.py": [
        ('        real("protest", "index"', '        real("joy", "index", UNIT, "how merry the country is"),\n')
    ],
    "rules/world/tables/quantities.py": [('    Quantity("variable"', '    Quantity("joy", STATES, (STATE,), ("merriment",)),\n')],
}
KIND_OF_EVENT = {
    "rules/vocab/events.py": [
        (
            "# fmt: on",
            'E_FEAST = event("feast held", "home", "{who} feasts", Hook("feast_held", "a state feasts"))\n',
        ),
    ],
}
FEAST = '''\
class Feast(EffectBody):
    """A state feasts."""

    key = "feast"
    example = "feast: {state: KGZ}"
    op = opcodes.FEAST
    brings = (kinds.E_FEAST,)
    state: Identifier

    def encode(self, encoder: Encoder) -> None:
        """Emit one row."""
        encoder.add(self.op, encoder.state(self.state, "state"))

    @staticmethod
    def describe(reader: Reader, row: Instruction, more: Instruction) -> str:
        """Describe a feast."""
        return reader.say("{} feasts").format(reader.state(row.a))


'''
EFFECT = {
    "rules/script/opcodes.py": [("\nWITHOUT_RESERVE, ", 'FEAST = effect("feast", ("a: state",), "a state feasts")\n')],
    "scenario/models/effects/world.py": [("class _Unit(", FEAST)],
    "rules/script/effects_stage.py": [
        (
            "    elif step.op == END_GAME:",
            "    elif step.op == opcodes.FEAST:\n        log_event(world, kinds.E_FEAST, who=step.a, subject=event)\n",
        ),
        ("from sim.rules.vocab import kinds", "from sim.rules.script import opcodes\n"),
    ],
}
ROWS = {"a quantity": QUANTITY, "a kind of event": KIND_OF_EVENT, "an effect": EFFECT}
"""For each row of the table of extension points: the files that change, each with (anchor, text inserted before it)."""

EVENTS = """
  feast: {at: 2000-01-02, do: [{feast: {state: CEL}}, {shift: {joy: CEL, by: 0.3}}]}
  echo: {on: feast_held, do: [{shift: {variable: count, by: 1}}]}
  merry: {when: "joy(CEL) > 0.2", do: [{shift: {variable: count, by: 10}}]}
"""

SCRIPT = """
import json, sys
from datetime import date
from script_world import Play
from sim.rules.engine.run import Run
from docs.generator.scenario_reference import format_reference as reference
from sim.narration.effects import effects_in_words
from sim.narration.script import BRINGS
from sim.narration.sentences import line
from sim.rules.vocab import kinds
play = Play(sys.argv[1])
start = play.start
run = Run(start, 1)
told = [line(event, start.names) for part in run.live(date(2000, 2, 1).toordinal()) for event in part.events]
print(json.dumps({
    "count": float(run.space.world.variables["value"][start.names.variable("count")]),
    "told": told,
    "covered": BRINGS["feast"] == (kinds.E_FEAST,),
    "guide": reference(),
    "words": effects_in_words(
        start.space, start.setting, start.names, int(start.setting.script["effects"][start.names.event("feast")])
    ),
}))
"""


def files_named(row: str) -> list[str]:
    """The files that a row of the table names, some as patterns."""
    page = (ROOT / "docs" / "development.md").read_text(encoding="utf-8")
    (found,) = (line for line in page.splitlines() if line.startswith(f"| {row}"))
    return re.findall(r"`sim/([\w/*]+\.py)`", found)


def test_the_page_on_effects_shows_the_code_that_is_tested():
    page = (ROOT / "docs" / "development.md").read_text(encoding="utf-8")
    section = page.partition("### Add an effect")[2].partition("\n## ")[0]
    *snippets, _commands = re.findall(r"^```text\n(.*?)^```$", section, re.MULTILINE | re.DOTALL)
    inserted = [new.strip() for insertions in (EFFECT | KIND_OF_EVENT).values() for _, new in insertions]
    assert len(snippets) == 4 and all(snippet.strip() in inserted for snippet in snippets)


@pytest.mark.parametrize("row", ROWS)
def test_the_table_names_the_files_that_change(row):
    named = files_named(row)
    assert len(named) == len(ROWS[row])
    assert all(any(fnmatch.fnmatch(path, pattern) for pattern in named) for path in ROWS[row])


@pytest.mark.extended
def test_what_is_added_works_everywhere(tmp_path):
    shutil.copytree(ROOT / "docs", tmp_path / "docs")
    shutil.copytree(ROOT / "sim", tmp_path / "sim", ignore=shutil.ignore_patterns("*.program"))
    for folder in ("scenarios", "assets"):
        (tmp_path / folder).symlink_to(ROOT / folder)
    for changes in ROWS.values():
        for path, insertions in changes.items():
            text = (tmp_path / "sim" / path).read_text(encoding="utf-8")
            for before, new in insertions:
                begin, found, rest = text.partition(before)
                assert found, f"{path} lacks {before!r}"
                text = begin + new + found + rest
            (tmp_path / "sim" / path).write_text(text, encoding="utf-8")
    paths = os.pathsep.join(map(str, (tmp_path, ROOT / "tests", ROOT / "tests" / "rules" / "script")))
    environment = {**os.environ, "PYTHONPATH": paths, "NUMBA_DISABLE_JIT": "1"}
    command = [sys.executable, "-P", "-c", SCRIPT, EVENTS]
    done = subprocess.run(command, env=environment, cwd=tmp_path, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr[-2000:]
    found = json.loads(done.stdout)
    assert found["count"] == 11.0, "the hook hears the feast, and the condition the joy"
    assert "2000-01-02  Celia feasts" in found["told"]
    assert found["covered"]
    assert found["words"] == ["Celia feasts", "merriment: Celia +30"]
    for written in (
        "`joy(state)` | number | how merry the country is (0 to 1)",
        "| `feast_held` | a state feasts",
        "| `feast: {state: KGZ}` |",
    ):
        assert written in found["guide"], written
