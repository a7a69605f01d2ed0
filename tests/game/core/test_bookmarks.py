"""Days on which a player comes in, in every shipped world that has some: the country has a past, and is asked something."""

import pytest
from project.gate.cases import MULTI_FILE_SCENARIOS

from sim.game.cards.dealing import HAND
from sim.game.session import Game
from sim.rules.vocab import kinds
from sim.scenario.load import load

A_YEAR = 365


@pytest.mark.parametrize("world", [world for world in MULTI_FILE_SCENARIOS if world not in ("real-timeline", "present")])
@pytest.mark.extended
def test_a_world_without_a_record_has_lived_by_its_governments_judgement(world):
    bookmarks = load(world).scenario.bookmarks
    if not bookmarks:
        pytest.skip("nobody comes in later here")
    for name, bookmark in bookmarks.items():
        for state in bookmark.seats:
            game = Game.start(world, 3, {state: "person"}, bookmark=name)
            focus = int(game.space.world.now["focus"][0])
            assert game.today == bookmark.day
            if (bookmark.day - game.scenario.span.first).days > A_YEAR:  # before, a treaty may not have been signed yet
                assert game.space.world.seats["status"][focus, game.names.state(state)] == kinds.MEMBER
                assert game.space.world.events["granted"].any(), "somebody has been answered in all these years"
            assert len(game.cabinet.deal()) <= HAND
            game.pass_time(game.day + 100, answers=False)
            has_chosen = any(event.kind == "option chosen" and event.who == state for event in game.events)
            has_card = game.cabinet.ledger.dealt.keys() & game.scenario.cards.keys()
            has_visited = any(event.kind == "ask taken" and event.who == state for event in game.events)  # the rival's reply
            appeals = game.scenario.calendar.appeals if game.scenario.calendar else ()
            season = [event for event in game.events if event.day >= bookmark.day.toordinal()]
            happened = {event.subject for event in season if event.kind == "event happened"}
            is_appealed_to = any(game.names.event(appeal.event) in happened for appeal in appeals)
            assert has_card or has_chosen or has_visited or is_appealed_to, (
                f"{state} meets nothing of the scenario's own in its first season"
            )
