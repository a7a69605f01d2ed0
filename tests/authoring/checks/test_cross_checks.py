"""What `article4 check` finds by looking at several things together: clauses, conditions and triggers, effects and conditions."""

import pytest

from sim.authoring.checks.check import report
from sim.authoring.new_scenario import create_scenario
from sim.scenario.bytecode.expressions import compile_condition
from sim.scenario.geography.map_regions import borders, lands
from sim.scenario.lint.passes.impossible_effects import NEEDED_BY, NEEDS, needed_by
from sim.scenario.load import load
from sim.scenario.models.effects import EFFECTS
from sim.scenario.models.encoder import Lookup
from sim.scenario.reader.strict_yaml import read_text

pytestmark = pytest.mark.extended

BEFORE = "# Columns of the results"
"""The comment of the world of `article4 new` before which events are put."""
EXCLUDED = (
    # the keys of an event, the text under the caret, what is said
    ('when: "stability(MID) > 0.7 and opinion(MID, PACT) > 0.3 and stability(MID) < 0.3"', "stability(MID) < 0.3",
     "`stability(MID) > 0.7` and `stability(MID) < 0.3` exclude each other"),
    ('when: "0.7 < stability(MID) < 0.3"', "0.7 <", "`0.7 < stability(MID) < 0.3`"),
    ('when: "member(MID, PACT) and not member(MID, PACT)"', "not member", "exclude each other"),
    ("when: \"year > 2003 and today < '2002-01-01'\"", "today <", "exclude each other"),
    ('when: "at_war(RIV, MID) and not at_war(MID, RIV)"', "not at_war", "exclude each other"),
    ('when: "member(MID, PACT)", if: "status(MID, PACT) == \'left\'"', "status(MID", "exclude each other"),
    ('hazard: {per_year: 1, if: "stability(MID) < 0.3"}, if: "stability(MID) > 0.5"', "stability(MID) > 0.5",
     "exclude each other"),
    ('at: 2002-01-01, if: "year > 2003"', "year >", "`year > 2003` is false on 2002-01-01"),
    ('after: shots, if: "not fired(shots)"', "not fired", "is false once shots has happened, on 2001-04-12"),
    ('after: shots, if: "year < 2001"', "year <", "is false once shots has happened, on 2001-04-12"),
    ('when: "fired(told)"', "fired(told)", "`fired(told)` is false until it has happened"),
)  # fmt: skip


def faults_with(event: str, tmp_path, do: str = "[{shift: {affinity: [MID, BIG], by: 0.1}}]"):
    """What check says of the world of `article4 new` with one more event, which is called `told`."""
    path = create_scenario("world", None, tmp_path).folder / "scenario.yaml"
    text = path.read_text(encoding="utf-8")
    assert BEFORE in text
    path.write_text(text.replace(BEFORE, f"  told: {{{event}, do: {do}}}\n{BEFORE}", 1), encoding="utf-8")
    return [one.fault for one in report(path).findings]


@pytest.mark.parametrize(("event", "under", "said"), EXCLUDED, ids=[event for event, _, _ in EXCLUDED])
def test_an_event_whose_conditions_exclude_each_other_is_told_with_the_clauses(event, under, said, tmp_path):
    (fault,) = faults_with(event, tmp_path)
    assert fault.key == "event-cannot-fire"
    assert said in fault.message
    assert fault.source_line[fault.place.column - 1 :].startswith(under)


RULED_OUT = (
    # the condition, the effect, what is said to be needed
    ("not member(MID, PACT)", "leave: {organisation: PACT, state: MID}", "member(MID, PACT)"),
    ("member(MID, PACT)", "join: {organisation: PACT, state: MID}", "not member(MID, PACT)"),
    ("status(MID, PACT) == 'left'", "freeze: {organisation: PACT, state: MID}", "member(MID, PACT)"),
    ("status(MID, PACT) == 'member'", "return: {organisation: PACT, state: MID}", "status(MID, PACT) == 'frozen'"),
    ("flag(let-down)", "set: {flag: let-down, to: true}", "not flag(let-down)"),
    ("not flag(let-down)", "set: {flag: let-down, to: false}", "flag(let-down)"),
    ("stability(MID) >= 1", "shift: {stability: MID, by: 0.1}", "stability(MID) != 1"),
    ("affinity(MID, BIG) == 0.5", "set: {affinity: [BIG, MID], to: 0.5}", "affinity(BIG, MID) != 0.5"),
    ("not at_war(MID, RIV)", "ceasefire: {between: [RIV, MID]}", "at_war(RIV, MID)"),
    ("not crisis_open(shots)", "end_crisis: {of: shots}", "crisis_open(shots)"),
    ("not fired(shots)", "intensify: {of: shots, by: 0.1}", "crisis_open(shots)"),
    ("chairs(MID, PACT)", "office: {organisation: PACT, office: chair, to: MID}", "not chairs(MID, PACT)"),
    ("formed(mid-company)", "form_unit: {unit: mid-company}", "not formed(mid-company)"),
    ("in_force(PACT)", "in_force: {organisation: PACT}", "not in_force(PACT)"),
)


@pytest.mark.parametrize(("asked", "effect", "needed"), RULED_OUT, ids=[f"{asked}: {effect}" for asked, effect, _ in RULED_OUT])
def test_an_effect_that_the_condition_of_its_event_rules_out_is_told(asked, effect, needed, tmp_path):
    (fault,) = faults_with(f'at: 2004-01-01, if: "{asked}"', tmp_path, f"[{{{effect}}}]")
    assert fault.key == "effect-ruled-out"
    assert f"`{asked}`" in fault.message
    assert f"it needs `{needed}" in fault.message
    assert fault.source_line[fault.place.column - 1 :].startswith(effect.partition(":")[0])


@pytest.mark.parametrize(
    ("asked", "effects"),
    [
        ("member(MID, PACT)", "[{leave: {organisation: PACT, state: MID}}, {join: {organisation: PACT, state: MID}}]"),
        ("not member(MID, PACT)", "[{join: {organisation: PACT, state: MID}}]"),
        ("not member(BIG, PACT)", "[{leave: {organisation: PACT, state: MID}}]"),
        ("not at_war(MID, RIV)", "[{war: {from: RIV, on: MID, intensity: 0.5}}, {ceasefire: {between: [RIV, MID]}}]"),
        ("stability(MID) > 0.9", "[{shift: {stability: MID, by: 0.1}}]"),
        ("formed(mid-company)", "[{form_unit: {unit: mid-company, personnel: 900}}]"),
        ("fired(shots)", "[{end_crisis: {of: shots}}]"),
    ],
)
def test_an_effect_that_may_change_something_is_not_told(asked, effects, tmp_path):
    assert faults_with(f'at: 2004-01-01, if: "{asked}"', tmp_path, effects) == []


def test_what_each_effect_needs_can_be_asked():
    """Every sentence of the table is a condition of the language, for the example of its effect."""
    shipped_world = load("real-timeline")
    for body in EFFECTS:
        need = needed_by(body(**read_text(body.example, "example").data[body.key]))
        if need is None:  # of the example of `form_unit` too, which gives the unit other numbers
            assert body.key not in NEEDS
            continue
        lookup = Lookup(shipped_world.scenario, shipped_world.names)
        compile_condition(need, lookup, ())
        assert all(one.key.startswith("unknown-") and one.key != "unknown-function" for one in lookup.missteps), need
    assert set(NEEDS) | set(NEEDED_BY) <= {body.key for body in EFFECTS}


def faults_after(old: str, new: str, tmp_path):
    """What check says of the world of `article4 new` with one text in the place of another."""
    path = create_scenario("world", None, tmp_path).folder / "scenario.yaml"
    text = path.read_text(encoding="utf-8")
    assert old in text
    path.write_text(text.replace(old, new, 1), encoding="utf-8")
    return [one.fault for one in report(path).findings]


def test_a_piece_of_the_map_that_two_states_have_is_told(tmp_path):
    (fault,) = faults_after("MID: [RU-STA, RU-KL, RU-AST]", "MID: [RU-STA, RU-KL, RU-AST, RU-ROS]", tmp_path)
    assert fault.key == "land-of-two"
    assert "RU-ROS is assigned to both BIG and MID" in fault.message
    assert fault.source_line[fault.place.column - 1 :].startswith("RU-ROS")


def test_a_part_of_a_country_may_be_shown_as_another_state(tmp_path):
    assert faults_after("MID: [RU-STA, RU-KL, RU-AST]", "MID: [RUS]", tmp_path) == []


@pytest.mark.parametrize(
    ("old", "new", "meant"),
    [
        ("gdp: 20000000000", "gdp: 20", "write 20000000000"),
        ("gdp: 20000000000", "gdp: 20000", "write 20000000000"),
        ("gdp: {2000: 80000000000, 2005: 110000000000}", "gdp: {2000: 80, 2005: 110}", "write 80000000000"),
        ("population: 8000000", "population: 8", "write 8000000"),
        ("population: 8000000", "population: 8000", "write 8000000"),
    ],
)
def test_a_figure_in_another_unit_is_told_with_the_plain_number(old, new, meant, tmp_path):
    (fault,) = faults_after(old, new, tmp_path)
    assert (fault.key, fault.suggestion) == ("wrong-unit", meant)


def test_a_capital_whose_coordinates_are_swapped_is_told(tmp_path):
    (fault,) = faults_after("at: [42, 45]", "at: [45, 42]", tmp_path)
    assert (fault.key, fault.suggestion) == ("swapped-coordinates", "write [42, 45], longitude first")


def test_every_capital_of_a_real_country_lies_on_its_land_and_nowhere_else():
    """So that no right capital is taken for a swapped one, and each swapped one is found."""
    held, outlines = lands(), borders()
    for name, state in load("ukraine-intervention").scenario.states.items():
        pieces = [place for place, of in enumerate(zip(held.pieces, held.owners, strict=True)) if name in of]
        place = (state.capital.latitude, state.capital.longitude)
        if pieces:
            assert outlines.enclose(pieces, *place), name
            assert not outlines.enclose(pieces, *place[::-1]), name
