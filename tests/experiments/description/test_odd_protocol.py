"""The description of a world says what really runs."""

import ast
import re
from functools import cache
from pathlib import Path

from sim.experiments.description.model_page import PAGES
from sim.experiments.description.odd_protocol import description
from sim.experiments.description.rule_constants import TECHNICAL, rule_constants
from sim.experiments.description.schedule import WHEN, order_of_the_day
from sim.rules.compiler.sources import rule_sources
from sim.rules.world.parameters import PARAMETERS
from sim.scenario.build import build
from sim.scenario.load import load, load_text

PAGE = "".join((Path(__file__).parents[3] / "docs" / name).read_text(encoding="utf-8") for name in PAGES)
FIRST_FUNCTIONS = {
    "Decisions": "answer_due", "History": "weigh_due", "Quarrels": "weekly", "Fighting": "advance_theatres",
    "Slow change": "monthly", "Transport": "move", "Bargaining": "work_on_motions", "Consequences": "settle",
}  # fmt: skip


@cache
def told() -> str:
    return description(build(load("tutorial", ("parameters.vote_habit=0.77",))))


def test_the_steps_of_a_day_are_in_the_order_of_the_engine():
    steps = order_of_the_day()
    rules = [step.rule.rpartition(".")[2] for step in steps]
    named = re.findall(r"(?m)^\d\. \*\*([\w ]+)\.\*\*", told().partition("## 4.")[0])
    assert named == sorted(FIRST_FUNCTIONS, key=lambda name: rules.index(FIRST_FUNCTIONS[name]))
    assert rules.index("answer_due") < rules.index("enact") < rules.index("fire_due") < rules.index("note")
    assert {step.when for step in steps} - {""} == set(WHEN.values()), "no condition is explained that the day does not have"


def test_all_seven_elements_stand_there_with_the_numbers_of_this_world():
    assert re.findall(r"^## (\d)\.", told(), re.M) == [*"1234567"]
    assert re.search(r"^\| vote_habit \| 0.77 \|", told(), re.M)
    listed = re.findall(r"(?m)^\| (\w+) \| [-\d]", told().partition("### B.")[2].partition("### C.")[0])
    assert listed == [one.name for one in PARAMETERS]
    assert "| rules.fights.losses | KILLED = 0.35 | Share of losses that are killed." in told()


def test_the_submodels_have_every_equation_of_the_manual():
    blocks = re.findall(r"```py\n.*?```", PAGE, re.DOTALL)
    assert len(blocks) >= 10 and all(block in told().partition("## Appendix")[0] for block in blocks)


def test_markdown_is_sound_and_every_link_leads_to_a_heading():
    assert "\n\n\n" not in told() and "<!--" not in told()
    widths = [line.count("|") for line in told().splitlines() if line.startswith("|")]
    assert min(widths) >= 3
    anchors = {"#" + re.sub(r"[^\w -]", "", title).lower().replace(" ", "-") for title in re.findall(r"(?m)^#+ (.*)", told())}
    assert {*re.findall(r"\]\(([^)]*)\)", told())} <= anchors


def test_every_constant_has_a_reason_and_every_exception_exists():
    constants = rule_constants()
    assert [one.assignments() for one in constants if not one.reason] == []
    assert {"OUTMATCHED", "BORDER_TROOPS", "LULL", "ATTACK_WEIGHTS"} <= {name for one in constants for name in one.values}
    statements = [(path.stem, one) for path in rule_sources() for one in ast.parse(path.read_bytes()).body]
    targets = [(stem, one.targets[0]) for stem, one in statements if isinstance(one, ast.Assign)]
    names = [(stem, part.id) for stem, target in targets for part in ast.walk(target) if isinstance(part, ast.Name)]
    assert {word for stem, name in names for word in (name, f"{stem}.{name}")} >= TECHNICAL


def test_an_effect_with_a_condition_is_counted_by_its_kind():
    events = "events: {x: {at: 2000-11-01, do: [{if: 'true', leave: {organisation: COMPACT, state: COS}}]}}"
    assert "`leave` (1)" in description(build(load_text(f"format: 7\nextends: tutorial\n{events}")))
