"""In the short starts, each answer to a visit has a gain and a cost, and the ending is true of the game played."""

from random import Random

import pytest

from sim.game import Table
from sim.game.briefs.wording import states_words
from sim.game.review.calendar_review import CalendarReview
from sim.game.view.appeals import Appeals
from sim.gui.screens.flow.ending_briefs import calendar_brief
from sim.gui.screens.flow.ending_choices import repayment_words
from sim.gui.screens.scene.sites import site_of
from sim.gui.settings import Settings
from sim.seats.benchmark.suites import Suite

pytestmark = pytest.mark.extended

SHORT_STARTS = Suite(
    "short starts", ("armenia-2021", "siberia-convoy", "union-1996", "russia-2021"),
    (("one-brigade", "ARM"), ("one-convoy", "SIB"), ("back-pay", "KAZ"), ("last-free-brigade", "RUS")), 3, 60_001,
)  # fmt: skip


def check_visit(seen, brief):
    rival, home = seen.say(seen.entry.rival.name), seen.previews()["visit:stay"].cases[0].help
    assert brief.note.count(rival) == 1
    for id, caption in brief.captions.items():
        text = " ".join(effect.text for effect in caption.effects)
        assert rival not in text and caption.effects[0].tone == "good"
        assert caption.price or caption.effects[1].tone in ("gold", "bad")
        assert "↑" not in text or seen.previews()[id].cases[0].help > home
        assert "↓" not in text or id == "visit:recall"


@pytest.mark.parametrize("case", SHORT_STARTS.cases, ids=lambda case: case.key)
def test_visits_show_both_sides_and_the_ending_follows_the_game(case):
    table, dice = case.start(), Random(case.seed)
    while (question := table.question) and (seen := Appeals(table.game, case.seat)).stage == "open":
        if question.kind == "decision":
            check_visit(seen, question.briefs[0])
        table.play(dice.choice(question.answers[1:]))
    missing, host = round(sum(seen.missing_defenders()), -1), seen.position().brigade.host
    game = table.play_out(lambda table: "pass").game
    review, seen = CalendarReview(game, case.seat), Appeals(game, case.seat)
    text, senders = calendar_brief(game, review, Settings()).text, {ally.state for ally in review.allies if ally.has_sent}
    assert ("got troops" in text) == bool(senders)
    assert ("missed the fight" if host else f"{missing:,.0f} defenders" if missing else "home and rested") in text
    for appeal in seen.appeals():
        if senders and "You sent troops" in text:
            is_named = states_words(game.names, game.names.state(appeal.host)) in repayment_words(seen, review.allies)
            assert is_named == (appeal.host in senders and appeal.sent > 0 and not appeal.is_forfeited)


@pytest.mark.parametrize(
    ("move", "words"),
    [
        ("vote:yes", "You sent troops to Kazakhstan, and got troops in return."),
        ("vote:abstain", "You sent nobody to Kazakhstan, and got a no in return."),
        ("vote:no", "You said no to Kazakhstan, and got a no in return."),
    ],
)
def test_the_tutorial_ends_with_its_lesson(move, words):
    table = Table.start("first-appeal", "ARM", "one-good-turn", 7)
    table.play(move)
    game = table.play_out(lambda table: "pass").game
    assert words in calendar_brief(game, CalendarReview(game, "ARM"), Settings()).text


def test_the_unions_track_and_map_name_the_same_town():
    table = Table.start("union-1996", "KAZ", "back-pay", 1)
    table.advance()
    game, seen = table.game, Appeals(table.game, "KAZ")
    entry, world = seen.appeals()[0].entry, game.space.world
    crisis = world.events["crisis"][game.names.event(entry.event)]
    assert site_of(game.scenario, game.names, world, crisis).town == seen.say(entry.label)
