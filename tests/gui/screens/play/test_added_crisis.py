"""A what-if is played as its own story, and no player starts a war without being told."""

import re
from datetime import date
from pathlib import Path

import pytest
from gui.scene import assert_readable, blank_maps, prompts, seated, skip_background_work, to_the_question  # noqa: F401
from gui.stage import Stage

from sim.game.battles.battle_summary import closed_row, ended_fights
from sim.game.core.added_crisis import added_crisis, with_added_crisis
from sim.game.core.setup import Setup
from sim.game.review.crisis_account import lost_in_main_fight
from sim.game.session import Game
from sim.game.turns.questions import HAND, PASS
from sim.game.turns.table import Table
from sim.game.watch.history import History
from sim.gui.screens.flow.briefing import Briefing
from sim.gui.screens.flow.ending_briefs import campaign_brief
from sim.gui.screens.flow.featured_starts import start_in
from sim.gui.screens.flow.watching import WatchExits
from sim.scenario.load import load
from sim.scenario.models.bookmarks import ADDED_CRISIS
from sim.utils.language.translation import list_names

pytestmark = pytest.mark.extended
INVASION = "crisis: {kind: aggression, target: TJK, by: AFG, men: 20000}"


def what_if(folder, event, start="start: 2023-03-01"):
    file = folder / "own.yaml"
    file.write_text(f"format: 6\nextends: real-timeline\n{start}\nevents:\n  own: {{at: 2023-05-01, {event}}}\n", "utf-8")
    return str(file)


def test_the_authors_crisis_comes_first_under_its_own_title(tmp_path, monkeypatch):
    skip_background_work(monkeypatch)
    stage, screen = seated(Game.start(what_if(tmp_path, INVASION), 1, {"TJK": "person"}, bookmark=ADDED_CRISIS))
    (opening,), answers, kinds = to_the_question(stage, screen), [], []
    assert opening.stage.card.title == "Afghanistan attacks Tajikistan"
    while stage.app.top is screen:
        kinds.append(screen.round.prompt.question.kind)
        answers.append(screen.round.prompt.pages[0].tiles[0].id)
        screen.answer(answers[-1])
        to_the_question(stage, screen)
    assert [one.split(":")[0] for one in answers[:3]] == ["asked-appeal", "plan", "vote"] and HAND not in kinds
    votes = [one for one in screen.game.rulings if one.target == "TJK" and one.instrument == "collective_defence"]
    assert screen.game.goals("TJK")[0].is_won and any(one.passed for one in votes)
    stage.app.close()


@pytest.mark.parametrize("language", ["en", "ru"])
@pytest.mark.parametrize(("seed", "answer"), [(1, "no"), (2, "no"), (5, "yes")])
def test_an_ally_is_asked_readably_and_only_about_the_main_war(tmp_path, monkeypatch, seed, answer, language):
    """Of the allies, one vetoes, some stand aside, or none does. After the veto, Russia sends troops of its own."""
    skip_background_work(monkeypatch)
    file = tmp_path / "invasion.yaml"
    file.write_text(Path(what_if(tmp_path, INVASION)).read_text("utf-8").replace("own:", "invasion:"), "utf-8")
    stage, screen = seated(game := Game.start(str(file), seed, {"RUS": "person"}, bookmark=ADDED_CRISIS), language=language)
    least = 0
    for prompt in prompts(stage, screen, lambda _: None):
        first, (brief,) = prompt.pages[0].tiles[0].id, prompt.question.briefs
        assert prompt.question.kind != "card" and brief.crisis in (0, *game.space.world.main_fight["crisis"])
        if first == "vote:yes" and (price := brief.captions[first].price):
            least = int(re.sub(r"\D", "", price))
        if first == "send:all":
            assert seed == 1 or least <= int(re.sub(r"\D", "", brief.readings[0].result))
            assert language == "ru" or brief.ways[0].origin == ("TJK" if "from a base" in brief.captions[first].note else "RUS")
            assert_readable(stage)
            assert language == "ru" or ("Not all members" in brief.text) == (seed == 2)
        screen.answer(f"asked-deal:{answer}" if "deal" in first else first)
    stage.app.close()


@pytest.mark.parametrize(
    ("event", "start", "goals"),
    [
        ("title: 'A \"long\" 100% {war}: " + "and on " * 9 + "', do: [war: {from: Poland, on: BLR}]", "",
         {"BLR": "security office independence", "POL": "prevail office", "RUS": "security office trust"}),
        ("crisis: {kind: disaster, target: KGZ}", "start: 2023-05-01", {"KGZ": "aid office"}),
    ],
)  # fmt: skip
def test_each_seat_has_the_goals_of_its_part_and_a_save_keeps_them(tmp_path, event, start, goals):
    file = what_if(tmp_path, event, start)
    shown = with_added_crisis(load(file)).bookmarks[ADDED_CRISIS]
    saved = Table.start(file, goals, ADDED_CRISIS).save(tmp_path / "game.article4")
    (tmp_path / "own.yaml").unlink()
    game = Table.load(saved).play_out(lambda _: PASS).game
    for state, names in goals.items():
        assert [goal.name for goal in game.goals(state) if not goal.is_open] == names.split() == [*shown.seats[state].aims]


def test_no_story_is_promised_for_a_crisis_that_may_not_come(tmp_path):
    assert added_crisis(load(what_if(tmp_path, f"if: 'member(UZB, CSTO)', {INVASION}"))) is None


def test_a_seat_with_wars_on_record_is_told_before_it_is_taken():
    history, stage = History(Setup("real-timeline")), Stage(size=(1280, 720))
    WatchExits(stage.app).take_seat(history, date(2022, 1, 2).toordinal(), "RUS")
    stage.step(count=3)
    text = " ".join(stage.ui.texts())
    assert isinstance(stage.app.top, Briefing) and "Russia invades Ukraine (2022)" in text and "Crimea" not in text
    assert "Crimea" in start_in(history.scenario, "six-signatures", "RUS", "campaign").warning
    assert not start_in(history.scenario, "six-signatures", "RUS").warning
    assert not start_in(history.scenario, "bloody-january", "ARM").warning
    stage.app.close()


def test_the_ending_names_the_towns_that_stay_lost(tmp_path):
    file = what_if(tmp_path, INVASION.replace("20000", "40000"))
    game = Table.start(file, "RUS", ADDED_CRISIS, 1).play_out(lambda _: PASS).game
    lost = lost_in_main_fight(game)
    assert "Panj" in lost and f"The attackers keep {list_names(lost, 'en')}." in campaign_brief(game, "RUS").text
    end = next(row for row in ended_fights(game, 0) if row["subject"] in game.space.world.main_fight["crisis"])
    game.space.world.theatres["opened"][closed_row(game.space, end)] = 0  # as if another fight had taken its row
    assert lost_in_main_fight(game) == lost


def test_a_member_of_another_alliance_sits_with_its_own_allies(tmp_path, monkeypatch):
    skip_background_work(monkeypatch)
    file = what_if(tmp_path, "crisis: {kind: aggression, target: Poland, by: Belarus, men: 20000}")
    stage, screen = seated(Game.start(file, 1, {"Poland": "person"}, bookmark=ADDED_CRISIS))
    to_the_question(stage, screen)
    table = {seat.state for seat in screen.round.prompt.pages[0].stage.seats}
    assert {"POL", "USA"} <= table and table.isdisjoint({"BLR", "RUS"})
    stage.app.close()
