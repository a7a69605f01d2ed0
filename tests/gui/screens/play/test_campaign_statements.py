"""What a campaign's gauges, cards and news say is true, nothing important stays in the log, and no screen is a dead end."""

from datetime import date
from itertools import pairwise
from types import SimpleNamespace

import numpy as np
import pytest
from gui.scene import blank_maps, prompts, seated, skip_background_work  # noqa: F401
from gui.stage import Stage

from sim.game.battles.fight_day import forces_in
from sim.game.briefs.cards import card_briefs
from sim.game.briefs.votes import bearing_of, vote_brief
from sim.game.session import Game
from sim.game.turns.questions import PASS, VOTE
from sim.game.turns.table import Table
from sim.game.view.cards import Cards
from sim.game.view.council import Council
from sim.game.view.goal_effects import GoalEffects
from sim.game.watch.played import PlayedStory
from sim.gui.map.territory_styles import UNION
from sim.gui.screens.flow.ending import Ending
from sim.gui.screens.play.meter_news import record_meters, shifts_between
from sim.gui.screens.play.screen import PlayScreen
from sim.gui.screens.watch.beats import chamber_on
from sim.narration.sentences import EventContext, Row
from sim.narration.war_fronts import civil_wars, front_words
from sim.rules.orders.meter_readings import read_meters
from sim.rules.orders.troop_orders import theatre_of
from sim.rules.vocab import kinds
from sim.rules.vocab.theatre import SETTLED

pytestmark = pytest.mark.extended

RUSSIA = "real-timeline", "RUS", "six-signatures"
SIBERIA = "siberia", "SIB", "an-ocean-away"
PRESIDENCY = "preserved-ussr", "UNI", "the-union-that-stayed"


@pytest.fixture(autouse=True)
def quick(monkeypatch):
    skip_background_work(monkeypatch)


def campaign(start, seed=1, until=None):
    world, seat, bookmark = start
    game = Game.start(world, seed, {seat: "person"}, bookmark=bookmark)
    if until is not None:
        game.pass_time(until, answers=False)
    return game


def questions(table):
    """Yield each question, and then give its first answer."""
    while (question := table.question) is not None:
        yield question
        table.play(next((move.id for move in question.answers if move.id != PASS), PASS))


@pytest.mark.parametrize("seed", [1, 3, 6])
def test_home_warns_of_the_end_of_the_union_presidency(seed):
    table = Table.start(*PRESIDENCY, seed, ("hand", "card", "decision", "vote"))
    while (question := table.question) is not None:
        home = question.facts["meters"]["home"]
        table.play(PASS)
    assert table.game.is_out("UNI") and home < 50


def changed_meter(game, change):
    """Return how the chance of help is shown to move when `change` alters the world."""

    def record():
        trust = read_meters(game.space.fork().world, game.setting, game.names.state("SIB")).trust
        return record_meters(game, "SIB")._replace(readings={"trust": trust})

    before = record()
    after = change(game.space.world, record)
    (shift,) = shifts_between(game, before, after)
    return shift


def test_a_new_voting_rule_is_not_blamed_on_an_ally():
    def end_the_veto(world, record):
        world.procedures["rule"][world.now["focus"][0]] = kinds.DECISION_RULES.index("simple_majority")
        return record()

    shift = changed_meter(campaign(SIBERIA, until=date(2010, 4, 1)), end_the_veto)
    assert shift.after > shift.before and shift.cause == "The council's new voting rule makes help harder to block."


def test_a_vote_on_the_veto_shows_its_effect_on_the_chance_of_help():
    table = Table.start(*SIBERIA, 84996458, ("hand", "card", "decision", "vote"))
    question = next(one for one in questions(table) if one.kind == VOTE and "majority decides" in one.briefs[0].title)
    captions = vote_brief(Council(table.game, "SIB"), question.turn.subject).captions
    assert any(one.text.startswith("Help for you ↑") for one in captions["vote:yes"].effects)
    assert not any(one.text.startswith("Help for you") for one in captions["vote:no"].effects)


def test_a_choice_about_convoys_counts_the_idle_ones():
    game = campaign(SIBERIA, until=date(2010, 4, 1))
    game.cabinets["SIB"].put(name := next(one for one in game.cabinets["SIB"].cards if one.endswith("-manchuria")))
    (brief,) = card_briefs(Cards(game, "SIB"), name)
    world, state = game.space.world, game.names.state("SIB")
    assert brief.note == f"Idle convoys today: {world.resources['lift_free'][state]:.0f}." and "goes short" not in str(brief)


def test_a_card_does_not_offer_its_only_answer_twice():
    table = Table.start(*RUSSIA, 763986749, ("hand", "card", "decision", "vote"))
    brief = next(one for question in questions(table) for one in question.briefs if one.card == "minsk-waits-for-an-answer")
    assert [one.title for one in brief.captions.values()] == ["Collect the gas debt"]
    assert brief.note == "Offer cheap gas and invite it: you cannot afford that."


def test_peacekeepers_do_not_harm_a_goal_that_allows_them(monkeypatch):
    table = Table.start(*RUSSIA, ask=[VOTE])
    game, council = table.game, Council(table.game, "RUS")
    motion = council.motion(table.question.turn.subject)
    war = game.space.world.events["crisis"].item(game.names.event("tajik_civil_war"))
    monkeypatch.setattr(Council, "goal_bearing", lambda council, serial: -1.0)
    assert GoalEffects(game, "RUS").allows_help(war, "peacekeepers")
    assert bearing_of(council, motion._replace(crisis=war, instrument="peacekeepers", claim=None)) == 0.0
    assert bearing_of(council, motion._replace(crisis=war, instrument="rapid_reaction_force", claim=None)) < 0.0


@pytest.mark.parametrize(("stage", "words"), [(kinds.CRISIS_OPEN, "its civil war goes on"), (0, "")])
def test_a_settlement_is_no_peace_while_a_civil_war_goes_on(stage, words):
    crises = np.array([(1, 3, kinds.INSURGENCY, stage)], [(name, int) for name in ("serial", "target", "kind", "stage")])
    names = Game.start("real-timeline", 1).names
    row = Row(1, 1, kinds.E_OUTCOME, 3, -1, -1, 2, SETTLED, 0.0)
    assert front_words(civil_wars(SimpleNamespace(crises=crises)), EventContext(row, names)).partition(", but ")[2] == words


@pytest.mark.parametrize("seed", [352659040, 784384085])
def test_an_allys_base_stays_on_the_war_map_until_it_joins_the_contingent(seed, tmp_path):
    (path := tmp_path / "invasion.yaml").write_text(
        "format: 9\nextends: real-timeline\nstart: 2023-03-01\n"
        "events: {invasion: {at: 2023-05-01, crisis: {kind: aggression, target: TJK, by: AFG, men: 30000}}}\n"
    )
    game = campaign((str(path), "TJK", "added-crisis"), seed)
    for day in range(2, 10):  # the attack draws it in on its second day
        game.pass_time(game.first_day + day, answers=False)
        world, russia = game.space.world, game.names.state("RUS")
        forces = forces_in(world, theatre_of(game.space, world.main_fight["crisis"].item(0)))
        assert sum(one.men for one in forces if one.owner == russia) > 1000, game.today


def test_a_base_is_counted_once_on_the_morning_on_which_it_joins_the_contingent(tmp_path):
    (path := tmp_path / "invasion.yaml").write_text(
        "format: 9\nextends: real-timeline\nstart: 2023-03-01\n"
        "events: {invasion: {at: 2023-05-01, crisis: {kind: aggression, target: TJK, by: AFG, men: 30000}}}\n"
    )
    game, counts = campaign((str(path), "TJK", "added-crisis"), 1), []
    for day in range(2, 11):
        game.pass_time(game.first_day + day, answers=False)
        forces = forces_in(game.space.world, theatre_of(game.space, game.space.world.main_fight["crisis"].item(0)))
        counts.append(sum(one.men for one in forces if one.owner == game.names.state("RUS")))
    assert counts[-1] > 2 * counts[0] and all(later > 0.9 * earlier for earlier, later in pairwise(counts)), counts


def test_the_union_is_red_unless_the_map_has_an_enemy():
    game = campaign(PRESIDENCY)
    story = PlayedStory(game, game.day)
    chamber = chamber_on(story, game.day, story.focus)
    assert dict(chamber.alliance_map("standard").ground.looks)["KAZ"].key == UNION.key
    assert UNION.key not in {look.key for _, look in chamber.alliance_map("standard", game.names.state("AFG")).ground.looks}


@pytest.mark.parametrize(
    ("start", "seed", "words"),
    [
        (SIBERIA, 84996458, ("Imperial China is preparing a campaign", "The leader of Cuba")),
        (RUSSIA, 763986749, ("Georgia signs the Collective Security Treaty", "The new leader of Tajikistan")),
    ],
    ids=["siberia", "russia"],
)
def test_warnings_new_members_and_new_leaders_reach_the_scene(start, seed, words):
    stage, screen = seated(campaign(start, seed))
    seen = []
    for prompt in prompts(stage, screen, lambda stage: None):
        seen += [line for beat in screen.round.beats for _, line in beat.stage.card.lines]
        seen += [block.detail for block in prompt.pages[0].stage.tally]
        if all(any(one in line for line in seen) for one in words):
            break
        screen.answer(next((tile.id for tile in prompt.pages[0].tiles if not tile.caption.whom), PASS))
    assert all(sum(one in line for line in seen) == 1 for one in words), seen
    assert not any("United States is" in line for line in seen), "it has no seat at the table"
    stage.app.close()


def test_enter_continues_after_a_member_was_pressed():
    stage, screen = seated(campaign(PRESIDENCY, 783939677))
    stage.step(count=2)
    stage.click("scene.seat.RUS")
    stage.key("return")
    assert screen.beat == 1
    while screen.beat == len(screen.round.beats):
        stage.click("scene.seat.RUS")
        stage.key("return")  # a question has no Continue, so this moves the keyboard's focus to the member
        screen.answer(PASS)
        stage.step(count=2)
    stage.key("return")
    assert screen.beat == 1
    stage.app.close()


def test_a_face_in_a_large_council_selects_its_member():
    stage, screen = seated(campaign(PRESIDENCY, 783939677))
    prompt = next(one for one in prompts(stage, screen, lambda stage: None) if one.partners - {"UNI"} and one.plans is None)
    stage.step(count=2)
    face = next(target.id for target in stage.ui.targets if target.id.startswith("scene.face."))
    stage.click(face)
    assert len(prompt.pages[0].stage.seats) > 8 and screen.question.selected == face.removeprefix("scene.face.")
    stage.app.close()


def test_a_campaign_can_be_played_on_after_its_ending():
    table = Table.start(*SIBERIA, 84996458, ("hand", "card", "decision", "vote"))
    for _ in questions(table):
        pass
    stage = Stage(lambda app: Ending(app, table.game), (1280, 720), reduced_motion=True)
    assert stage.note("ending.longer").text == "Play on to 2020"
    stage.click("ending.longer")
    stage.until(lambda: isinstance(stage.app.top, PlayScreen) and stage.app.top.is_at_rest)
    game = stage.app.top.game
    assert not game.is_over and game.day >= table.game.day
    assert [one.text for one in game.events[: len(table.game.events)]] == [one.text for one in table.game.events]
    stage.app.close()
