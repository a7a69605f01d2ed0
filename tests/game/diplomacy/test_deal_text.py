"""A deal is described in one well-formed sentence."""

from sim.game.diplomacy.deal_view import deal_at
from sim.game.session import Game


def test_a_state_has_its_article_and_the_sentence_its_capital():
    game = Game.start("preserved-ussr", 1, {})
    deals, names = game.space.world.deals, game.names
    for giver, taker, words in (("RUS", "UNI", " the Union presidency "), ("UNI", "RUS", "The Union presidency ")):
        deals["giver"][0], deals["taker"][0], deals["opened"][0] = names.state(giver), names.state(taker), game.day
        game.space.world.promises["due"][0] = game.day
        text = deal_at(game.space, game.setting, names, 0).text
        assert words in text and text[0].isupper()
