"""A campaign's convoys and stocks bear on its announced crisis, in the fight and in the forecast of it."""

from datetime import date

import numpy as np

from sim.game.forecasting.crisis_rehearsals import rehearse
from sim.game.forecasting.hidden_information import fork_without_script
from sim.game.review.alternatives import leave_to_ministers
from sim.game.session import Game
from sim.game.turns.table import Table
from sim.game.view.calendar import Calendar
from sim.rules.engine.calendar_forecasts import COLUMNS, rehearse_crisis

RELEASES = ("cuba-releases", "nicaragua-releases", "dominicans-release")


def siberia() -> Game:
    return Game.start("siberia-2012", 1, {"SIB": "person"}, bookmark="the-spare-convoy")


def released(game: Game, is_helped: bool, seed: int) -> set[str]:
    """Return the releases of tankers in one rehearsal of the war."""
    origin, setting = fork_without_script(game.space, game.setting)
    scratch = origin.fork()
    words = scratch.buffer.view(np.int64), origin.buffer.view(np.int64)
    rehearse_crisis(scratch.world, setting, *words, seed, int(is_helped), np.zeros((1, COLUMNS)))
    return {event for event in RELEASES if scratch.world.events["fired"][game.names.event(event)]}


def test_every_rehearsed_vote_releases_the_tankers_of_allies_with_fuel():
    game = siberia()
    assert all(released(game, True, seed) == set(RELEASES) for seed in range(12))
    assert not released(game, False, 0)
    game.space.world.stocks["amount"][game.names.stocks.index("cuba-fuel")] = 1.5
    assert released(game, True, 0) == set(RELEASES[1:])


def test_an_idle_convoy_goes_on_filling_the_depots():
    game = siberia()
    leave_to_ministers(game, date(2012, 5, 1).toordinal())
    assert game.space.world.events["fired"][game.names.event("first-load")] == 5
    assert not game.space.world.events["fired"][game.names.event("second-load")]


def test_a_forecast_in_the_crisis_keeps_the_announced_events_that_are_due():
    game = Game.start("kazakhstan-2021", 1, {"KAZ": "person"}, bookmark="two-presidents")
    leave_to_ministers(game, date(2022, 1, 6).toordinal())
    world = fork_without_script(game.space, game.setting).space.world
    assert world.now["events_due"][0] <= world.due_days["day"][game.names.event("spies-defect")] == date(2022, 1, 9).toordinal()


def test_a_president_without_his_generals_is_less_safe_even_with_allied_troops():
    game = Game.start("kazakhstan-2021", 1, {"KAZ": "person"}, bookmark="two-presidents")
    masked, security = fork_without_script(game.space, game.setting), {}
    for office in (85, 66, 40):
        masked.space.world.outcomes["office"][game.names.state("KAZ")] = office
        security[office] = rehearse(masked, True).security
    assert security[85] == security[66] > security[40] + 5  # even his officers wait for allies that are due


def test_a_bill_that_the_rival_has_raised_shows_the_generals_that_it_would_lose():
    game = Table.start("kazakhstan-2021", "KAZ", "two-presidents", 1, ("decision",)).game
    seen = Calendar(game, "KAZ")
    ask = next(ask for ask in seen.asks() if 0 < ask.entry.bill.office < 10)
    game.space.world.calendar["courted"] = game.names.state(ask.entry.holder)
    game.space.world.outcomes["office"][game.names.state("KAZ")] = 65 + ask.entry.bill.office
    (change,) = seen._changes_if_kept([*seen.entry.asks].index(ask.id))
    assert (change.name, change.value) == ("generals", -1)
