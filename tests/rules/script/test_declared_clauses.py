"""A scenario's own clauses are tabled and voted on by interest, and its own ways to lose office lower Home."""

import pytest
from resource_world import WORLD, Run, errors

from sim.game.core.meters import explain_meters
from sim.game.core.players import PERSON
from sim.game.review.alternatives import Alternatives
from sim.game.session import Game
from sim.game.turns.table import Table
from sim.game.view.situation import Situation
from sim.narration.facts import CLAUSE
from sim.rules.orders.order import Order, is_clause_motion
from sim.rules.vocab import kinds
from sim.rules.world.law import FIRST_DECLARED

MOTION = "{propose_clause: {clause: tax, level: levied, by: ISL}}"


def clause(interests: str = "{others: 12}", more: str = "initiative: 0", level: str = "votable: true") -> str:
    return f"""
variables: {{tax: 0}}
clauses:
  tax:
    organisation: PACT
    title: Common tax
    {more}
    levels:
      none: {{title: there is no tax, votable: false}}
      levied: {{title: the Pact levies a tax, interests: {interests}, {level}}}
"""


def game_with(sections: str, tmp_path) -> Game:
    (tmp_path / "world.yaml").write_text(WORLD + sections)
    return Game.start(str(tmp_path / "world.yaml"), seed=1, governors={"BIG": PERSON})


def table_level(level: float = 1.0, number: int = FIRST_DECLARED) -> Order:
    return Order("BIG", "amend", "table_amendment", number, level, None, "PACT")


@pytest.mark.parametrize(("interests", "level"), [("{others: 12}", 1), ("{ISL: 12, others: -12}", 0)])
def test_the_members_interests_decide_the_vote(interests, level):
    run = Run(clause(interests), MOTION)
    assert run.until("2000-01-12")["variable(tax)"] == 0, "nothing changes before the vote"
    assert run.until("2000-06-01")["variable(tax)"] == level
    assert ["the Pact levies a tax" in line for line in run.told(kinds.E_AMENDED)] == [True] * level


@pytest.mark.parametrize(("interests", "level"), [("{others: 12}", 1), ("{others: 1}", 0)])
def test_computer_states_table_a_clause_only_if_they_gain_enough(interests, level):
    assert Run(clause(interests, "initiative: 12")).until("2001-06-01")["variable(tax)"] == level


def test_a_level_whose_condition_fails_is_not_tabled():
    assert Run(clause(level="condition: flag(shut)"), MOTION).until("2000-06-01")["variable(tax)"] == 0


def test_a_player_tables_a_clause_and_the_ending_names_it(tmp_path):
    game = game_with(clause(), tmp_path)
    (action,) = (one for one in game.proposals("BIG") if is_clause_motion(one.order))
    assert action.order == table_level()
    assert game.give(action.order) is None
    assert "already before the council" in game.give(action.order).text
    game.advance(game.day + 120, answers=False)
    review, key = Alternatives(game), (CLAUSE, "PACT", "tax")
    assert (review.yours.facts[key].text, review.ministers.facts[key].text) == ("the Pact levies a tax", "there is no tax")
    assert key in [one.key for one in review.differences() if one.is_yours]


@pytest.mark.parametrize(
    ("sections", "order", "reason"),
    [
        (clause(), table_level(2.0), "levels 0 to 1, and no level 2"),
        (clause(), table_level(0.5), "no level 0.5"),
        (clause(), table_level(number=FIRST_DECLARED + 1), "there is no clause"),
        (clause(more="tabled_by: [ISL]"), table_level(), "may not table"),
        (clause(more="condition: flag(shut)"), table_level(), "as things stand"),
        ("", table_level(), "there is no clause"),
    ],
    ids=["level", "fraction", "number", "sponsor", "condition", "undeclared"],
)
def test_a_bad_order_is_refused_and_changes_nothing(sections, order, reason, tmp_path):
    game = game_with(sections, tmp_path)
    before = game.space.digest()
    assert reason in game.give(order).text
    assert game.space.digest() == before


@pytest.mark.parametrize(
    ("sections", "message"),
    [
        (clause(more="tabled_by: [PAN]"), "no member can table this clause"),
        (clause(more="tabled_by: []"), "no member can table this clause"),
        (clause(level="votable: false"), "no member can table this clause"),
        (clause(more="condition: 'false'"), "no member can table this clause"),
        (clause(level="condition: '1 > 2'"), "no member can table this clause"),
        (clause().replace("organisation: PACT", "organisation: PACK"), 'did you mean "PACT"?'),
        (clause().replace("{tax: 0}", "{}"), "no variable of this id"),
        (clause("{ISLX: 1}"), 'there is no state "ISLX"'),
        (clause("{others: 'stabilty(me)'}"), "stability"),
        ("office_risks: {coup: {state: BIG, title: a coup}}\n", "add `event` or `chance`"),
        ("office_risks: {coup: {state: BIG, title: a coup, event: coup}}\n", "coup"),
    ],
    ids=[
        "outsider",
        "nobody",
        "unvotable",
        "closed",
        "level closed",
        "council",
        "variable",
        "state",
        "function",
        "chance",
        "event",
    ],
)
def test_a_bad_declaration_is_one_clear_error(sections, message):
    (error,) = errors(sections)
    assert message in error


@pytest.mark.parametrize("state", ["BIG", "UNI"])
def test_home_counts_and_names_a_declared_risk(state):
    risk = f"office_risks: {{plot: {{state: {state}, title: a plot, event: plot}}}}\n"
    run = Run(
        risk,
        "{set: {flag: shut, to: true}}",
        "  plot: {title: A plot, hazard: 0.7, when: flag(shut), do: [{leader: {state: ISL}}]}\n",
    )
    calm = run.until("2000-01-09")[f"home_meter({state})"]
    assert run.world.office_risks["chance"][0] == 0
    assert run.until("2000-01-11")[f"home_meter({state})"] < 20 < calm
    assert run.world.office_risks["chance"][0] == pytest.approx(0.503, abs=0.001)
    home = explain_meters(run.space, run.setting, run.start.names, state)[1]
    assert ("scenario", "plot") in home.terms


@pytest.mark.parametrize(("state", "shown"), [("BIG", ["trust"]), ("UNI", ["home", "trust"])])
def test_an_office_without_territory_is_shown_home_only_if_it_can_be_lost(state, shown, tmp_path):
    risk = f"office_risks: {{plot: {{state: {state}, title: a plot, chance: '0.2'}}}}\n"
    (tmp_path / "world.yaml").write_text(WORLD.replace("territory: false", "territory: false, playable: true") + risk)
    assert [*Situation(Table.start(str(tmp_path / "world.yaml"), "UNI").game, "UNI").shown_meters()] == shown
