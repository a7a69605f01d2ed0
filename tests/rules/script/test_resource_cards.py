"""Cards that change stocks, lift, budgets and garrisons say what they do, and do it."""

import pytest
from resource_world import ARMY, SEA, WORLD

from sim.game.session import Game
from sim.game.turns.table import Table
from sim.scenario.evaluate import Expression

GAME = """
bookmarks:
  start:
    day: 2000-03-01
    until: 2001-03-01
    title: Start
    line: A line
    story: A story
    more: false
    seats:
      BIG: {line: Hold on, aims: {stay: {title: Stay, day: 2001-01-01, condition: "member(BIG, PACT)", won: In, lost: Out}}}
cards:
  offer:
    bookmark: start
    seats: [BIG]
    opens: true
    once: true
    place: capital
    speaker: {office: minister}
    title: An offer
    text: Something can be done.
    stake: The stores
    answers:
      act: {title: Do it, works: {says: It is done., do: [EFFECT]}}
      wait: {title: Wait, works: {says: You wait., do: [{shift: {stability: me, by: 0.01}}]}}
    leave: {says: Nothing happens.}
"""


def table_with(effect: str, tmp_path) -> Table:
    (tmp_path / "world.yaml").write_text(WORLD + SEA + ARMY + GAME.replace("EFFECT", effect))
    return Table.start(str(tmp_path / "world.yaml"), "BIG", bookmark="start", seed=1, ask=("hand",))


def value(game: Game, text: str) -> float:
    start = game.beginning.start
    return Expression(start.scenario, start.names, text).using(start.setting).value(game.space.world)


@pytest.mark.parametrize(
    ("effect", "shown", "reading", "before", "after"),
    [
        ("{shift: {stock: cay-fuel, by: 1.5}}", "Fuel: in store +1.5", "stock(cay-fuel)", 2, 3.5),
        ("{shift: {stock: cay-fuel, by: 9}}", "Fuel: in store +9", "stock(cay-fuel)", 2, 4),
        ("{shift: {stock_use: cay-fuel, by: -0.25}}", "monthly use \N{MINUS SIGN}0.25", "stock_use(cay-fuel)", 1, 0.75),
        ("{shift: {lift: me, by: 2}}", "transport capacity +2", "lift_free(BIG)", 1, 3),
        ("{shift: {balance: union, by: 30}}", "cash +30 million USD", "balance(union)", 0, 30),
        ("{set: {withheld: [me, union], to: 0.5}}", "withheld to 50", "income(union)", 100, 60),
        ("{garrison: {id: north, payer: me}}", "Northern Army: paid by your country", "pays(BIG, north)", 0, 1),
    ],
)
def test_an_answer_changes_the_resource_that_it_names(tmp_path, effect, shown, reading, before, after):
    table = table_with(effect, tmp_path)
    (move,) = (move for move in table.question.moves if move.id == "offer:act")
    assert shown.lower() in move.text.lower()
    assert value(table.game, reading) == pytest.approx(before)
    assert table.game.cabinet.take("offer", "act") is None
    assert value(table.game, reading) == pytest.approx(after)


def test_withholding_on_a_card_costs_the_union_a_garrison(tmp_path):
    table = table_with("{set: {withheld: [me, union], to: 1}}", tmp_path)
    table.play("offer:act")
    while table.question is not None:
        table.play("pass")
    assert value(table.game, "commands(ISL, south)") == 1
