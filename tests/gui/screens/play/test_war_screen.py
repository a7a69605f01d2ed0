"""A war is played and watched on its front, and what its screen says is true of the run."""

import re
from pathlib import Path

import numpy as np
import pytest
from gui.scene import assert_readable, blank_maps, prompts, seated, skip_background_work, to_the_kind  # noqa: F401
from gui.stage import Stage

from sim.game import KINDS
from sim.game.battles.balance import Balance
from sim.game.battles.fight_day import Help
from sim.game.briefs.dispatches import Dispatch, recap_of
from sim.game.briefs.war_reports import balance_words, battle_words, rounded
from sim.game.core.setup import Setup
from sim.game.session import Game
from sim.game.turns.questions import PASS, PLAN
from sim.game.turns.table import Table
from sim.game.watch.history import History
from sim.game.watch.what_if import under_rule
from sim.gui.kit.shapes import flag
from sim.gui.screens.flow.watching import WatchExits
from sim.gui.screens.scene.backdrop import Backdrop
from sim.gui.screens.scene.drawing import EDGE, TALLY
from sim.gui.screens.scene.war.marks import _groups
from sim.gui.screens.scene.war.panels import ally_rows, help_words
from sim.gui.screens.scene.war.race import milestones_of
from sim.gui.screens.watch.beats import FIGHTING, OUTCOME
from sim.gui.screens.watch.programme import beats_of
from sim.gui.screens.watch.screen import WatchScreen
from sim.rules.charter.contributions import ANSWER_NO, ANSWER_YES
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.scenario.models.bookmarks import ADDED_CRISIS

pytestmark = pytest.mark.extended


@pytest.fixture(scope="module")
def invasion(tmp_path_factory):
    file = tmp_path_factory.mktemp("war") / "invasion.yaml"
    event = "{at: 2023-05-01, crisis: {kind: aggression, target: TJK, by: AFG, men: 30000}}"
    file.write_text(f"format: 7\nextends: real-timeline\nstart: 2023-03-01\nevents:\n  invasion: {event}\n", "utf-8")
    return str(file)


@pytest.fixture
def window(invasion, monkeypatch):
    skip_background_work(monkeypatch)
    stages = []

    def open_window(seat="TJK", seed=16, **settings):
        stage, screen = seated(Game.start(invasion, seed, {seat: "person"}, bookmark=ADDED_CRISIS), **settings)
        stages.append(stage)
        return stage, screen

    yield open_window
    for stage in stages:
        stage.app.close()


def to_plan(table):
    while table.question is not None and table.question.kind != PLAN:
        table.play(PASS)
    return table.question


@pytest.mark.parametrize(("seat", "seed", "language"), [("TJK", 1, "en"), ("TJK", 2, "ru"), ("RUS", 4, "en"), ("AFG", 3, "en")])
def test_every_turning_point_shows_the_run_as_it_stands(window, seat, seed, language):
    (stage, screen), asked = window(seat, seed, language=language), 0
    for prompt in prompts(stage, screen):
        page, game = prompt.pages[0], screen.game
        if prompt.question.kind == PLAN:
            assert_readable(stage)
            today, units = page.stage.war.days[-1], game.space.world.formations[prompt.plans.battle.slot]
            assert 2 <= len(page.tiles) <= 3 and {*page.previews} == {tile.id for tile in page.tiles}
            assert {effect.text for tile in page.tiles for effect in tile.caption.effects} <= {*stage.ui.texts()}
            assert all(units["arrives"][one.row] <= game.day and one.men <= units["men"][one.row] for one in today.forces)
            rows = [row["kind"] for row in game.branch.events if row["subject"] == prompt.question.turn.subject]
            assert len(today.lost) == rows.count(kinds.E_PLACE_FELL) - rows.count(kinds.E_PLACE_RETAKEN)
            votes = [one for one in game.rulings if (one.event, one.instrument) == ("invasion", "collective_defence")]
            assert (today.answer == "granted") == any(one.passed for one in votes)
            drawn = {one.owner for one in (*today.forces, *today.waiting) if one.is_guest}
            assert all(drawn & {one.state, -1} for one in today.help if one.there >= 1.0)
            assert today.answered in (0, *(one.day for one in votes))
            assert {*page.stage.war.refusals} == {one.state for one in today.help if one.answer == ANSWER_NO}
            assert language == "en" or not re.search("[A-Za-z]{2}", " ".join(stage.ui.texts()))
            assert page.stage.card.note or not asked
            if language == "en":
                is_even = "evenly" in battle_words(today, dict.fromkeys(today.towns, ""), language)
                assert stage.has("Evenly matched") == is_even
            asked += 1
        screen.answer(page.tiles[0].id)
    assert 1 <= asked <= 7


@pytest.mark.parametrize("by_keyboard", [False, True])
def test_a_unit_is_sent_to_a_town(window, by_keyboard):
    stage, screen = window()
    to_the_kind(stage, screen, PLAN)
    for key, widget in (("u", "war.unit.0"), ("2", "war.town.1")):
        stage.key(key) if by_keyboard else stage.click(widget)
    orders = [(one["option"], one["value"]) for one in screen.game.past_orders if one["kind"] == "command"]
    assert orders == [("guard", 1.0)]


def test_an_ally_that_waits_for_its_formation_is_drawn_where_it_has_landed(window):
    stage, screen = window()
    prompt = to_the_kind(stage, screen, PLAN)
    (page,), war = prompt.pages, prompt.pages[0].stage.war
    day, state = screen.game.day, screen.game.names.state("KGZ")
    today = war.days[-1]._replace(help=(Help(state, ANSWER_YES, 370.0, 370.0, day, day, 3, 0),))
    page = page._replace(stage=page.stage._replace(war=war._replace(days=(today,))))
    screen.round = screen.round._replace(prompt=prompt._replace(pages=(page,)))
    stage.step()
    assert stage.has("Here, in reserve") and stage.ui.place_of(f"war.unit.{today.waiting[0].row}")


def test_the_tooltip_of_an_answer_leaves_the_report_and_its_map_in_view(window):
    stage, screen = window()
    for tile in to_the_kind(stage, screen, PLAN).pages[0].tiles:
        stage.hover(f"play.answer.{tile.id}", label := tile.caption.figures[-1][0])
        row = next(note.box for note in stage.ui.notes if note.text == label)
        assert row.x > stage.ui.screen.w - EDGE - TALLY and row.y > stage.ui.place_of("war.will.1").bottom


@pytest.mark.parametrize(
    ("scenario", "seat", "bookmark", "seed"), [("", "RUS", ADDED_CRISIS, 58), ("armenia-2021", "ARM", "one-brigade", 4)]
)
def test_each_preview_is_readable_and_its_days_are_to_one_scale(invasion, monkeypatch, scenario, seat, bookmark, seed):
    skip_background_work(monkeypatch)
    stage, screen = seated(Game.start(scenario or invasion, seed, {seat: "person"}, bookmark=bookmark))
    for prompt in prompts(stage, screen):
        page, scales = prompt.pages[0], []
        for tile in page.tiles if prompt.plans else ():
            stage.point(*stage.ui.place_of(f"play.answer.{tile.id}").centre, seconds=0.01)
            assert_readable(stage)
            box, clock = stage.ui.place_of(f"play.answer.{tile.id}"), stage.ui.place_of("war.clock")
            assert (clock is None) == (not scenario)  # a what-if ends long after its war
            texts = [note.box for note in stage.ui.notes if note.kind == "text"]
            assert all(one.within(box) == one for one in texts if one.common(box).w and one.common(box).h)
            assert clock is None or sum(bool(one.common(clock).w and one.common(clock).h) for one in texts) == 2
            war = page.previews[tile.id].war
            days = [one.day for one in milestones_of(war, war.days[-1]) if one.day - one.is_expected <= war.last_day]
            xs = [stage.ui.place_of(f"war.race.{index}").centre[0] for index in range(len(days))]
            scales += [(x - xs[0]) / (day - days[0]) for day, x in zip(days, xs, strict=True) if day > days[0]]
            stage.point(1, 1)
        assert scales == pytest.approx(scales[:1] * len(scales))
        screen.answer(page.tiles[0].id)
    stage.app.close()


def test_a_replay_skips_a_war_in_which_nothing_differs(invasion, tmp_path):
    file = tmp_path / "invasion.yaml"
    file.write_text(Path(invasion).read_text("utf-8").replace("30000", "20000"), "utf-8")
    histories = (History(Setup(str(file), seed)) for seed in range(1, 30))
    wars = (
        (history, act, one) for history in histories for act, one in enumerate(history.episodes) if one.serial in history.added
    )
    history, act = next(
        (history, act) for history, act, one in wars if one.helpers == under_rule(history, one, is_ballot=True)[1].helpers
    )
    stage = Stage(lambda app: WatchScreen(app, history, WatchExits(app)), (1280, 720), reduced_motion=True)
    stage.app.top.go_to(act, OUTCOME)
    stage.step()
    stage.key("r")
    stage.step()
    stage.key("right")
    stage.step()
    assert stage.has("Nothing differs in the war")
    assert_readable(stage)
    stage.app.close()


def test_the_dispatches_are_those_of_the_log_and_the_line_of_days_keeps_them(window):
    (stage, screen), wars, starts = window(), [], set()
    for prompt in prompts(stage, screen):
        wars += [beat.stage.war for beat in screen.round.beats if beat.stage.war]
        if prompt.plans and wars:
            rows = [row for row in screen.game.branch.events if row["subject"] == prompt.plans.battle.serial]
            falls, war = [row["day"] for row in rows if row["kind"] == kinds.E_PLACE_FELL], prompt.pages[0].stage.war
            assert [one.day for one in wars[-1].dispatches if one.title.endswith("falls")] == falls
            assert [one.day for one in war.milestones if one.label.endswith("falls")] == falls
            assert war.last_day == wars[-1].last_day
            starts.add(stage.ui.place_of("war.race.0").centre[0])
        screen.answer(prompt.pages[0].tiles[0].id)
    assert falls and len(starts) == 1
    for war, day in ((one, morning) for one in wars for morning in one.days):
        assert sum(day.killed) == pytest.approx(day.theatre["dead"], rel=1e-3)
        assert sum(one.men for one in day.forces if one.is_guest) <= 1.02 * sum(row[2] for row in ally_rows(war, day))
        for help in (one for one in day.help if "so far" in help_words(war, day, one)[0]):
            own = [one.men for one in day.forces if one.owner == help.state and not one.is_stationed]
            assert not own or help_words(war, day, help)[0].startswith(f"{rounded(sum(own)):,.0f} ")
        tags = _groups(war, day.forces, {one.row: np.zeros(2) for one in day.forces})
        assert all(len({one.is_engaged for one in tag}) == 1 for tag in tags)
        if day.balance:
            there = [one for one in day.forces if one.is_engaged and one.sector == day.balance.place]
            assert sum(day.balance.men) == pytest.approx(sum(one.men for one in there), rel=0.05)


def test_the_map_stays_on_the_morning_that_is_being_read(window):
    war = to_the_kind(*window(), PLAN).pages[0].stage.war
    war = war._replace(days=war.days * 2, pace=(3.0, 3.0))
    assert [war.position(seconds / 6.0) for seconds in (0.0, 2.5, 2.85, 3.0, 6.0)] == pytest.approx([0.0, 0.0, 0.5, 1.0, 1.0])


def test_the_marks_stay_while_the_next_map_of_a_fight_is_rendered(window, monkeypatch):
    stage, screen = window()
    to_the_kind(stage, screen, PLAN)
    monkeypatch.setattr(Backdrop, "_fetch", lambda backdrop, *_: backdrop._pictures.clear())
    stage.step()
    assert stage.ui.place_of("war.town.0") and stage.ui.place_of("war.unit.0")


def test_a_recap_has_one_card_for_all_arrivals():
    fall = Dispatch("Goris falls", "", words.CHALLENGER, True, 1)
    arrivals = [Dispatch("Arrival", name, words.HOLDER, True, day, is_arrival=True) for day, name in ((2, "A"), (3, "B"))]
    assert recap_of([fall, *arrivals]) == [fall, arrivals[1]._replace(detail="A, B", is_exact=False)]
    assert recap_of([fall, arrivals[0]]) == [fall, arrivals[0]]


def test_a_game_that_ends_during_its_war_closes_on_the_front(window):
    stage, screen = window("RUS", 4)
    to_the_kind(stage, screen, PLAN)
    screen.game.last_day = screen.game.day + 2
    screen.answer(PASS)
    stage.step()
    last = screen.round.beats[-1]
    assert screen.game.is_over and last.stage.war.is_cut_short and not last.is_passing


def test_the_flag_on_a_tag_has_its_repeated_parts():
    assert flag("cn", 48).get_at((12, 12)).g > 200


def test_the_days_pass_by_themselves_between_two_questions(window):
    stage, screen = window(reduced_motion=False)
    to_the_kind(stage, screen, PLAN)
    screen.answer("plan:fall_back")
    to_the_kind(stage, screen, PLAN)
    screen.answer("plan:wait")
    stage.step()
    assert screen.round.beats[0].is_passing and screen.beat == 0
    stage.step(count=10, seconds=1.0)
    assert screen.beat > 0


def test_the_general_staff_fights_as_if_nobody_had_been_asked(invasion):
    asked, plain = (Table.start(invasion, "TJK", ADDED_CRISIS, 16, ask) for ask in (KINDS, KINDS[:-1]))
    assert to_plan(asked) is not None
    asked.play(PASS)
    assert to_plan(asked) is to_plan(plain) is None and asked.game.space.digest() == plain.game.space.digest()


def test_a_loaded_war_asks_what_the_saved_one_does(invasion, tmp_path):
    table = Table.start(invasion, "TJK", ADDED_CRISIS, 2)
    while (question := to_plan(table)) is not None:
        again = Table.load(table.save(tmp_path / "war.article4")).question
        assert (again.day, again.briefs) == (question.day, question.briefs)
        table.play(question.answers[1].id)


def test_a_price_is_what_the_next_morning_lacks():
    table = Table.start("armenia-2021", "ARM", "one-brigade", 6)
    while not to_plan(table).move("plan:reserves"):
        table.play(table.question.answers[1].id)
    price, offices = to_plan(table).briefs[0].captions["plan:reserves"].price, []
    for move in ("plan:wait", "plan:reserves"):
        (other := table.clone()).play(move)
        other.schedule.pass_time(other.game.day + 1)
        offices.append(other.game.space.world.outcomes["office"][other.game.names.state("ARM")])
    assert price == f"Office \N{MINUS SIGN}{offices[0] - offices[1]:.0f}"


def test_a_rejected_offer_of_peace_is_reported_and_may_be_repeated():
    table, asked = Table.start("armenia-2021", "ARM", "one-brigade", 7), []
    while not table.question.move("appeal:rapid_reaction_force"):
        table.play(PASS)
    table.play("appeal:rapid_reaction_force")
    while (question := to_plan(table)) is not None:
        move = next(filter(question.move, ("plan:offer", "plan:fall_back", "plan:hold", "plan:wait")))
        asked += [table.schedule.wars.plans(question.turn).point.kind, move]
        table.play(move)
    assert asked[asked.index("rejected") - 1] == asked[asked.index("rejected") + 1] == "plan:offer"


def test_an_even_battle_between_unequal_numbers_is_explained():
    unequal = Balance(0, (5_000.0, 20_000.0), {"skill": (1.0, 0.8), "fortification": (3.0, 1.0)}, words.CHALLENGER)
    assert balance_words(unequal, "en") == "The defenders are fewer, but about as strong: they are fortified."
    assert balance_words(unequal._replace(men=(5_000.0, 5_200.0), factors={}), "en") == "The two sides are about evenly matched."


def test_a_second_shift_to_a_town_takes_nobody_out_of_it():
    table, repeats = Table.start("armenia-2021", "ARM", "one-brigade", 3), []
    table.schedule.wars.asks_every_turn = True
    while not to_plan(table).move("plan:guard"):
        table.play(table.question.answers[1].id)
    while (question := to_plan(table)) is not None:
        if not question.move("plan:guard"):
            table.play(question.answers[-1].id)
            continue
        war = table.schedule.wars.plans(question.turn)
        shift = next(plan for plan in war.plans if plan.kind == "guard")
        if repeats:
            after = {row for row, goal, _ in war.marches(shift) if goal == shift.place}
            assert {one.row for one in war.own if one.goal == shift.place} <= after
        repeats.append(shift.place)
        table.play("plan:guard")
    assert len(repeats) > len({*repeats})


def test_a_spectator_sees_the_rapid_force_by_its_name_although_it_leaves_before_the_end(invasion):
    for history in (History(Setup(invasion, seed)) for seed in range(1, 30)):
        act, episode = next((act, one) for act, one in enumerate(history.episodes) if one.serial in history.added)
        gone = history.events[history.events["kind"] == kinds.E_GONE]
        has_left = ((gone["day"] > episode.day) & (gone["day"] < episode.ending["day"] - 1)).any()
        if episode.has_rapid_force and has_left and episode.own_help is None:  # a patron that stays on is plain help
            assert beats_of(history, act, "standard")[-2].stage.war.relief == "KSOR"
            return
    raise AssertionError("no force has left early")


def lost_war(invasion):
    for history in (History(Setup(invasion, seed)) for seed in range(1, 30)):
        act, episode = next((act, one) for act, one in enumerate(history.episodes) if one.serial in history.added)
        if episode.outcome == words.FROZEN_LINE and episode.is_minority_veto:
            return history, act
    raise AssertionError("no veto has cost land")


def test_a_spectator_sees_the_front_move_the_land_stay_lost_and_both_fronts_of_a_replay(invasion):
    history, act = lost_war(invasion)
    *_, fighting, outcome = beats_of(history, act, "standard")
    gained = np.array([day.places["gained"].sum() for day in fighting.stage.war.days])
    assert fighting.name == FIGHTING and len({*gained}) > 3
    assert all(day.answer != "open" for day in fighting.stage.war.days if day.day >= fighting.stage.war.days[-1].answered)
    for beat in (outcome, beats_of(history, len(history.episodes), "standard")[-1]):
        assert sum(beat.stage.map.occupied[0][1]) == pytest.approx(gained[-1])  # a later war may add more
    stage = Stage(lambda app: WatchScreen(app, history, WatchExits(app)), (1280, 720), reduced_motion=True)
    screen = stage.app.top
    screen.go_to(act, FIGHTING)
    stage.step()
    assert_readable(stage)
    stage.key("r")
    screen.go_to(screen.act, OUTCOME)
    stage.step()
    assert stage.has("The final front: under consensus")
    assert stage.has("The final front: under majority vote") != stage.has("No place stays occupied")
    stage.app.close()
