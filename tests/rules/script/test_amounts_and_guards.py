"""Amounts that are expressions or percentages, and effects with an `if`: what they do, and what is said of them."""

import pytest
from script_world import BASE, do, faults
from test_effect_descriptions import LESS, told
from test_effects import RIOT
from test_resource_cards import table_with, value
from watched_run import WatchedRun, event

from sim.authoring.checks.check import report
from sim.rules.vocab import kinds


@pytest.mark.extended
@pytest.mark.parametrize(
    ("effect", "number"),
    [
        ("shift: {stability: CEL, by: X}", 0.25),
        ("set: {variable: count, to: X}", 7),
        ("intensify: {of: riot, by: X}", 0.25),
        ("enlist: {of: riot, men: X}", 500),
        ("pressure: {kind: gas_cut, from: [ARD, BOR], on: CEL, strength: X}", 0.5),
        ("leader: {state: CEL, term: 2, stability: X}", -0.25),
        ("leader_exit: {state: CEL, how: died, stability: X}", -0.25),
        ("war_effort: {state: ARD, engaged: X}", 0.5),
        ("form_unit: {unit: bor-company, personnel: X}", 700),
        ("garrison: {id: depot, troops: X}", 700),
        ("exercise: {organisation: PACT, host: ARD, troops: X}", 700),
        ("promise: {from: ARD, to: BOR, give: money, money: X}", 5),
        ("send_troops: {from: ARD, to: CEL, troops: X}", 700),
    ],
)
def test_an_expression_does_what_its_value_would(effect, number):
    amounts = (str(number), f"{number} * variable(price) / 100", f"{number} * variable(price) / 200")
    runs = (WatchedRun(RIOT + event(f"{{{effect.replace('X', amount)}}}", "2000-01-03")) for amount in amounts)
    written, computed, halved = (run.through("2000-01-04").run.space.content() for run in runs)
    assert written == computed != halved


@pytest.mark.extended
def test_a_computed_amount_stays_within_the_range_of_its_key():
    assert do("{pressure: {kind: gas_cut, from: ARD, on: CEL, strength: variable(price)}}").decisions()[0].value == 1.0


@pytest.mark.extended
def test_a_condition_sees_the_effects_before_it_and_skips_only_its_own():
    play = do(
        "{set: {flag: calm, to: true}}, {if: flag(calm), shift: {variable: count, by: 1}}, "
        "{war: {from: [FEN, ARD], on: BOR}, if: not flag(calm)}, {shift: {variable: count, by: 10}}"
    )
    assert play.variable("count") == 11 and not play.crises()


@pytest.mark.parametrize(("flag", "successors"), [("alarm", 1), ("calm", 0)])
def test_a_skipped_effect_has_no_sequel(flag, successors):
    run = WatchedRun(event(f"{{if: flag({flag}), leader_exit: {{state: CEL, how: died, vacancy: 10}}}}"))
    assert [len(run.through(day).rows(kinds.E_LEADER)) for day in ("2000-02-10", "2000-02-11")] == [0, successors]


def test_the_chronicle_names_the_leader_who_came():
    leaders = "{if: flag(calm), leader: {state: CEL, name: Ada Dove}}, {if: flag(alarm), leader: {state: CEL, name: Bo Hawk}}"
    text = WatchedRun(f"  vote: {{title: The party meets, at: 2000-02-01, do: [{leaders}]}}\n").through("2000-03-01").chronicle()
    assert "Bo Hawk" in text and "Ada Dove" not in text


@pytest.mark.parametrize(
    ("effects", "words"),
    [
        ("{shift: {gdp: CEL, by: -20%}}", [f"GDP {LESS}20%"]),
        ("{shift: {gdp: CEL, by: 5000000}}", ["GDP +5 million USD"]),
        ("{set: {democracy: CEL, to: 1}}", ["democracy to 100"]),
        ("{set: {neutral: BOR, to: false}}", ["neutrality: Borland (ends)"]),
        ("{shift: {active_military: CEL, by: active_military(BOR) / 3}}", ["armed forces +23,333 (as things stand)"]),
        ("{shift: {variable: price, by: variable(price) / 8}}", ["price +12.5 (as things stand)"]),
        ("{shift: {stability: CEL, by: variable(price) / 100}}", ["stability +100 (as things stand)"]),
        ("{if: flag(calm), shift: {stability: CEL, by: 0.2 / 2}}", ["stability +10 (only if things change)"]),
        (
            "{set: {flag: calm, to: true}}, {if: flag(calm), shift: {term: CEL, by: 1}}",
            ["the leader's term +1 (as things stand)"],
        ),
    ],
)
def test_a_preview_says_what_would_happen_today(effects, words):
    assert list(told(effects, rest="words: {price: price}\n")) == words


@pytest.mark.parametrize(
    ("effect", "message"),
    [
        ("{shift: {gdp: CEL, by: gdp(CELL)}}", 'there is no state "CELL"'),
        ("{shift: {gdp: CEL, by: flag(calm)}}", "a number is needed here"),
        ("{shift: {gdp: CEL, by: [1]}}", "a number or an expression"),
        ("{set: {democracy: CEL, to: 80%}}", "write 0.8"),
        ("{set: {regime: CEL, to: monarcy}}", "monarchy"),
        ("{set: {gdp: CEL, to: -1}}", "gdp is 0 or more"),
        ("{set: {next_election: CEL, to: 2005}}", "a date is written"),
        ("{shift: {neutral: CEL, by: 1}}", "write set: {neutral: CEL, to: true}"),
        ("{if: gdp(CEL), shift: {gdp: CEL, by: 1}}", "a boolean is needed here"),
        ("{when: flag(calm), shift: {gdp: CEL, by: 1}}", "under `if`"),
        ("{shift: {gdp: CEL, by: 1, if: flag(calm)}}", "beside the effect"),
        ("{if: flag(calm), do: [{shift: {gdp: CEL, by: 1}}]}", "with its `if` beside it"),
        ("{pressure: {kind: gas_cut, from: [ARD, BOR], on: CEL, strength: gdp(CELL)}}", 'there is no state "CELL"'),
        ("{war: {from: [ARD, BORR], on: CEL}}", 'there is no state "BORR"'),
        ("{war: {from: ARD, on: CEL, troops: {BOR: 5}}}", "no party to this war"),
        ("{send_troops: {from: ARD, to: CEL, troops: 120%}}", "at most 100%"),
        ("{occupy: {piece: NOWHERE, by: ARD}}", "there is no piece"),
    ],
)
def test_a_mistake_gets_one_message(effect, message):
    (found,) = faults(event(effect))
    assert message in found


def test_a_card_names_a_leader_and_does_not_charge_for_a_skipped_effect(tmp_path):
    table = table_with(
        "{if: gdp(me) < 0, shift: {treasury: me, by: -999999}}, {if: gdp(me) > 0, leader: {state: me, name: Bo Hawk}}", tmp_path
    )
    table.play("offer:act")
    table.play_out(lambda question: question.moves[0])
    assert table.game.leader_name("BIG") == {"en": "Bo Hawk"} and value(table.game, "treasury(BIG)") > 0


@pytest.mark.parametrize(
    ("events", "code", "is_reported"),
    [
        (event("{shift: {gdp: CEL, by: 0%}}"), "shift-of-nothing", True),
        (event("{if: stability(CEL) > 2, shift: {gdp: CEL, by: 1%}}"), "effect-ruled-out", True),
        (event("{if: stability(CEL) > 0.2, shift: {gdp: CEL, by: gdp(BOR)}}"), "effect-ruled-out", False),
        (event("{if: stability(CELL) > 0.2, shift: {gdp: CEL, by: 1%}}"), "effect-ruled-out", False),
        ("  again: {when: neutral(FEN), do: [{set: {neutral: FEN, to: true}}]}\n", "effect-ruled-out", True),
        (event("{send_troops: {from: ARD, of: e2000-02-01}}"), "no-crisis", True),
        (event("{occupy: {piece: BOR, by: FEN}}"), "unknown-land", False),
        (event("{shift: {gdp: CEL, by: 1}}"), "stray-key", True),
        (event("{shift: {gdp: CEL, by: leader_age(ARD)}}"), "stray-key", False),
    ],
)
def test_check_reports_only_what_does_nothing(events, code, is_reported, tmp_path):
    (tmp_path / "world.yaml").write_text(
        BASE.replace("hills", "RU-AST").replace("great_power: true", "government: {born: 1950}") + events
    )
    assert (code in {finding.fault.key for finding in report(tmp_path / "world.yaml").findings}) == is_reported
