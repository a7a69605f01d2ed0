"""A game's news names the same invented leaders however its events are read."""

from datetime import date

from sim.game.session import Game
from sim.narration.narrator import Narrator


def test_news_read_in_steps_or_after_a_rewind_names_the_same_leaders():
    game = Game.start("real-timeline", seed=3, crises="drawn")
    for year in (1994, 1996):
        game.advance(date(year, 1, 1))
        texts = [event.text for event in game.events]
    narrator = Narrator(game.scenario, game.names, 3)
    expected = [text for row in game.branch.events if " takes over" in (text := narrator.follow(row, game.names))]
    assert len(expected) > 2 and [text for text in texts if "; " in text and " takes over" in text] == expected
    game.rewind(date(1994, 1, 1))
    assert len(game.events) < len(texts)
    game.advance(date(1996, 1, 1))
    assert [event.text for event in game.events] == texts
