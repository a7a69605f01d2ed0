"""Bargaining in the orders panel, and the words of orders."""

import pytest
from gui.games import game_on
from gui.stage import Stage

from sim.game.session import Game
from sim.game.turns.bargains import initiatives
from sim.game.view.council import Action
from sim.gui.screens.common.decision_text import order_words
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screens.inspectors.action_topics import Topic, categories_of
from sim.rules.orders.order import Order
from sim.rules.vocab import deals, kinds

pytestmark = pytest.mark.extended

DAY = "2003-03-03"


def staged(seats, **settings):
    """Return a stage on which Russia has tabled a joint exercise, the view, and the motion's serial."""
    game = game_on(DAY, seats)
    game.space.world.procedures["rule"][:] = kinds.CONSENSUS
    game.space.world.deals["stage"][:], game.space.world.deals["number"][:] = deals.FREE, 0
    game.space.world.promises["status"][:] = deals.NOT_OWED
    game.space.world.pairs["debt"][game.names.state("KAZ"), game.names.state("RUS")] = 1.0  # so that it takes the first offer
    assert game.give(Order("RUS", "propose", "exercise")) is None
    stage = Stage(lambda app: GameScreen(app, game), size=(1920, 1080), reduced_motion=True, **settings)
    view = stage.app.top.view
    return stage, view, max(view.motions())


@pytest.fixture
def alone():
    made = staged("RUS")
    yield made
    made[0].app.close()


@pytest.fixture
def together():
    made = staged(("KAZ", "RUS"))
    yield made
    made[0].app.close()


def enabled(stage, prefix):
    return [note.id for note in stage.ui.notes if note.id.startswith(prefix) and not note.state]


def test_a_reform_is_tabled_from_the_diplomacy_panel_with_its_likely_support(together):
    stage, view, _ = together
    stage.key("i")
    stage.click("actions.council.reforms")
    first = enabled(stage, "actions.amend.")[0]
    assert "Chance of passing: " in stage.note(first).text
    stage.click(first)
    stage.click("sure.do")
    entry = view.game.branch.entries[-1]
    assert entry["option"] == "table_amendment" and first.startswith(f"actions.amend.table_amendment.CSTO.{entry['subject']}.")
    assert order_words(view, entry).startswith("Amendment: ")


def test_a_member_is_paid_to_stay(alone):
    stage, view, _ = alone
    stage.key("p")
    stage.click("actions.states.ARM")
    stage.click(enabled(stage, "actions.offer.")[0])
    stage.click("sure.do")
    deal = view.game.deals("RUS")[-1]
    assert (deal.taker, deal.get, deal.stage) == ("ARM", "stay", "agreed") and stage.has("Yerevan accepts")


@pytest.mark.parametrize(
    ("kind", "option", "value", "said"),
    [
        ("contribute", "yes", 500.0, "Send 500 troops"),
        ("contribute", "no_combat", 0.0, "Keep your troops out of combat"),
        ("contribute", "offer_lift", 0.0, "Offer to fly the troops of Armenia"),
        ("demand", "gas_for_no", 12.0, "Price named to Armenia: cheap gas (12 million USD) for a no vote"),
        ("propose", "statement", 0.0, "Motion: a statement against Armenia"),
    ],
)
def test_orders_are_worded_plainly(kind, option, value, said):
    stage = Stage(lambda app: GameScreen(app, game_on(DAY, "RUS")))
    entry = Order("RUS", kind, option, 0, value, "ARM").entry(DAY)
    assert order_words(stage.app.top.view, entry) == said
    stage.app.close()


@pytest.mark.parametrize(("world", "seat"), [("siberia", "SIB"), ("preserved-ussr", "UNI")])
def test_the_panel_lists_every_initiative_of_a_program(world, seat):
    game = Game.start(world, 1, {seat: "person"})
    stage = Stage(lambda app: GameScreen(app, game), size=(1280, 720))
    view = stage.app.top.view
    entries = [entry for listing in categories_of(view).values() for entry in listing(view)]
    entries += [action for entry in entries if isinstance(entry, Topic) for action in entry.actions()]
    listed = {entry.order for entry in entries if isinstance(entry, Action) and entry.refusal is None}
    assert listed > {move.order for move in initiatives(game, seat)} > set()
    stage.app.close()
