"""What can be heard of a game: a crisis at home, a place that changes hands, a card that is taken up and answered."""

from gui.games import game_on
from gui.stage import Stage

from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screens.hud.sound_cues import HEARD
from sim.gui.sound import SOUNDS
from sim.vocab import kinds
from sim.vocab import theatre as words


def test_a_crisis_at_home_and_its_places_are_heard():
    stage = Stage(lambda app: GameScreen(app, game_on("2022-01-04")), size=(1600, 900), reduced_motion=True)
    screen, heard = stage.app.top, []
    stage.app.sounds.play = heard.extend
    screen.view.go(screen.view.game.day + 1)
    stage.step()
    assert "drum" in heard
    hearing = screen.hearing
    hearing.ground()
    assert hearing.places and hearing.ground() == []
    place = next(place for place, status in hearing.places.items() if status != words.CONTESTED)
    status, hearing.places[place] = hearing.places[place], words.CONTESTED
    assert hearing.ground() == ["lost" if status == words.LOST else "held"]
    stage.app.close()


def test_every_event_that_is_heard_exists_and_has_a_sound():
    assert HEARD.keys() <= set(kinds.EVENT_KINDS) and set(HEARD.values()) <= SOUNDS.keys()
