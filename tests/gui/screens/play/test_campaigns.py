"""A campaign is one press away, asks only what matters, and says nothing that its run contradicts."""

import pytest
from gui.scene import assert_readable, blank_maps, seated, to_the_question  # noqa: F401
from gui.stage import Stage

from sim.game import KINDS
from sim.game.cards.dealing import GAP_SELDOM, is_too_recent
from sim.game.turns.kinds.plan import TurningPoint
from sim.game.turns.questions import DECISION, PASS, VOTE
from sim.game.turns.routine import is_grave, is_routine_offer
from sim.game.turns.table import Table
from sim.game.view.fights import Fights
from sim.gui.screens.flow.ending_briefs import campaign_brief
from sim.gui.screens.flow.featured_starts import CAMPAIGN_SEATS, start_in
from sim.gui.screens.flow.main_menu import OpeningScreen
from sim.gui.screens.flow.start_page import WORLDS
from sim.gui.screens.play.header import header_of
from sim.gui.screens.play.screen import PlayScreen
from sim.gui.screens.scene.chamber import ENEMY
from sim.rules.orders.order import Order
from sim.rules.vocab import kinds
from sim.scenario.models.bookmarks import ADDED_CRISIS

pytestmark = pytest.mark.extended


def what_if(folder, crisis, seat, **options):
    file = folder / "own.yaml"
    file.write_text(f"format: 7\nextends: real-timeline\nevents:\n  own: {{at: 2013-05-01, crisis: {{{crisis}}}}}\n", "utf-8")
    return Table.start(str(file), seat, ADDED_CRISIS, **options)


@pytest.mark.parametrize("world", WORLDS, ids=lambda world: world.id)
def test_one_press_opens_the_campaign_that_its_button_names(world):
    stage = Stage(OpeningScreen, size=(1280, 720))
    stage.click(f"opening.campaign.{world.id}")
    start = stage.app.top.start
    stage.key("return")
    stage.until(lambda: isinstance(stage.app.top, PlayScreen))
    game = stage.app.top.game
    loaded = start_in(game.scenario, *CAMPAIGN_SEATS[world.id][1:])
    assert (start.mark, start.flag, start.warning) == (loaded.mark, loaded.flag, loaded.warning)
    assert game.scenario.id == CAMPAIGN_SEATS[world.id][0]
    stage.app.close()


@pytest.mark.parametrize("language", ["en", "ru"])
@pytest.mark.parametrize("seat", ["UNI", "KAZ", "UKR"])
def test_the_unions_header_shows_the_seats_own_indicator(seat, language):
    stage, screen = seated(Table.start("preserved-ussr", seat, "the-union-that-stayed").game, language=language)
    to_the_question(stage, screen)
    assert_readable(stage)
    assert stage.has(screen.game.indicators(seat)[0].entry.label[language])
    assert screen.game.indicators("UNI")[0].name == "republics-support"
    stage.app.close()


@pytest.mark.parametrize(("name", "returns"), [("a-poet-in-exile", False), ("two-maps", True), ("ally-in-trouble", True)])
def test_a_generic_card_returns_only_after_ten_years_and_with_news(name, returns):
    game = Table.start("real-timeline", "RUS", "six-signatures").game
    log = game.cabinet.card_log
    log.times[name], log.dealt[name] = 1, log.month - GAP_SELDOM + 1
    assert is_too_recent(game.cabinet, name)
    log.dealt[name] -= 1
    assert is_too_recent(game.cabinet, name) != returns


def test_ministers_vote_on_words_and_refuse_promises_but_leave_troops_to_the_player(monkeypatch):
    table = Table.start("real-timeline", "ARM", "bloody-january", 718589245, [DECISION, VOTE])
    game = table.game
    deal = table.schedule.decision_of(table.question.turn).subject
    serial, rows = game.deal(deal).subject, game.space.world.proposals
    promise = game.deal(deal)._replace(give="support")
    monkeypatch.setattr(game, "deal", lambda _: promise)
    for measure, is_asked in (("peacekeepers", True), ("material_aid", True), ("mission", False), ("statement", False)):
        rows["instrument"][rows["serial"] == serial] = kinds.INSTRUMENTS.index(measure)
        assert is_grave(game, "ARM", serial) == is_asked
        assert is_routine_offer(game, "ARM", deal) == (measure != "peacekeepers")


def test_the_players_own_statement_is_not_asked_again_but_its_vote_is_shown():
    game = Table.start("real-timeline", "RUS", "who-renews").game
    assert game.give(Order("RUS", "propose", "statement", whom="AFG")) is None
    stage, screen = seated(game)
    while not (votes := [beat for beat in to_the_question(stage, screen) if beat.name == "roll call"]):
        assert screen.round.prompt.question.kind != VOTE
        screen.answer(PASS)
    assert not votes[0].crisis and next(one.stance.label for one in votes[0].stage.seats if one.state == "RUS") == "Yes"
    stage.app.close()


def test_a_what_if_is_not_played_without_its_war(tmp_path):
    with pytest.raises(ValueError, match="'own' cannot begin on 2013-05-01"):
        what_if(tmp_path, "kind: border_clash, intensity: 0.9, target: KGZ, by: UZB", "KGZ")


@pytest.mark.parametrize("is_at_home", [True, False])
def test_an_insurgency_abroad_is_not_fought_in_the_players_towns(tmp_path, is_at_home):
    crisis = f"kind: insurgency, aim: land, target: RUS, intensity: 0.6, treaty_territory: {str(is_at_home).lower()}"
    table, played = what_if(tmp_path, crisis, "RUS", ask=KINDS, language="ru"), []
    for fight in TurningPoint.turns(table.schedule) if table.question else ():
        played += [table.schedule.wars.is_played(fight), table.schedule.wars.takes_orders(fight)]
        assert not Fights(table.game, "RUS").battlefield(fight.subject).theatre.sides[1].name.isascii()
        for theatre in (table.game.theatre(fight.subject), Fights(table.game, "RUS").battlefield(fight.subject).theatre):
            assert {"за рубежом" in place.name for place in theatre.places} == {not is_at_home}
    assert played == [is_at_home] * 2


def test_the_afghan_incursion_is_fought_on_the_afghan_border():
    table = Table.start("afghan-border-2021", "TJK", ADDED_CRISIS)
    assert table.question
    places = table.game.theatre(table.game.space.world.main_fight["crisis"].item(0)).places
    assert max(place.at[1] for place in places) < 38.7


def test_trust_is_told_apart_from_an_open_appeal_and_an_earlier_goal_has_its_date():
    table = Table.start("real-timeline", "KAZ", "bloody-january")
    assert table.question and header_of(table.game, "KAZ").gauges[2].label == "Help next time"
    game = table.play_out(lambda _: PASS).game
    assert header_of(game, "KAZ").gauges[2].label == "Chance of help"
    assert any(text.endswith("2022)") for _, text in campaign_brief(game, "KAZ").lines)


def test_ukraine_stays_an_enemy_while_the_narrated_war_goes_on():
    stage, screen = seated(Table.start("russia-2021", "RUS", "last-free-brigade", 948867667).game)
    beats = to_the_question(stage, screen)
    while stage.app.top is screen:
        screen.answer(PASS)
        beats += to_the_question(stage, screen)
    assert [beat.stage.map.ground.look("UKR").key == ENEMY.key for beat in (beats[0], beats[-1])] == [False, True]
    stage.app.close()
