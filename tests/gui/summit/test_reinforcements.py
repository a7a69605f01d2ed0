"""The front of a featured seat names its enemy, and tells which events have brought troops."""

from sim.game.turns.table import Table
from sim.game.view.battlefield import Battlefield
from sim.game.view.calendar import Calendar
from sim.game.view.fights import Fights
from sim.gui.screens.war.places import scenes_of
from sim.gui.screens.war.reinforcements import describe_troops


def test_the_front_tells_who_has_joined_each_side():
    table = Table.start("nicaragua-2012", "NIC", "before-the-rains", 101, ("decision",))
    while table.question.answers[-1].category != "appeal":
        table.play("pass")
    table.play("appeal:none")
    table.game.advance(table.game.day + 2)
    field = Fights(table.game, "NIC").battlefield(Calendar(table.game, "NIC").crisis())
    arrivals = {one.title: (one.men, one.is_own) for one in field.reinforcements}
    assert arrivals["Lorries bring the Granada militia to Rivas"] == (300, True)
    assert arrivals["The exiled ranchers join the rebels' march"] == (700, False)
    assert describe_troops(field.reinforcements) == "+300 for your side, +1,400 for the enemy"
    assert field.summary.startswith("Against you: rebels backed by Nicoya")
    assert len(set(scenes_of(field.theatre))) == len(field.locations)

    # An internal event, such as the end of a temporary effect, has an index beyond the scenario's events.
    game = table.game
    game.events[0] = game.events[-1]._replace(kind="event happened", subject=len(game.names.events))
    assert Battlefield.reinforcements.func(field) == field.reinforcements


def test_the_summary_counts_those_who_join_today():
    table = Table.start("nicaragua-2012", "NIC", "before-the-rains", 101, ("decision",))
    while table.question.answers[-1].category != "appeal":
        table.play("pass")
    game, crisis = table.game, Calendar(table.game, "NIC").crisis()
    assert "300 more are joining you. 1,400 are joining the enemy." in Fights(game, "NIC").battlefield(crisis).summary
    assert game.give(Fights(game, "NIC").battlefield(crisis).battle.order("reinforce", 200.0)) is None
    assert "500 more are joining you." in Fights(game, "NIC").battlefield(crisis).summary
