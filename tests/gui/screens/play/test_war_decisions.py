"""A turning point asks only what an order can change, and its report follows the orders that are in force."""

from datetime import date

import pytest
from gui.screens.play.test_war_screen import invasion, to_plan  # noqa: F401

from sim.game.battles.war_plans import UNCHANGED
from sim.game.briefs.war_plans import PlanWords
from sim.game.turns.table import Table
from sim.gui.screens.play.prompts import war_prompt
from sim.rules.vocab.calendar import NEVER
from sim.scenario.models.bookmarks import ADDED_CRISIS

pytestmark = pytest.mark.extended


def wars(table, *preferred):
    """Yield each turning point of a game, and answer it with the first preferred plan that it offers."""
    while (question := to_plan(table)) is not None:
        yield table.schedule.wars.plans(question.turn)
        table.play(next(filter(question.move, (*preferred, question.answers[1].id))))


def test_the_report_follows_the_orders_in_force_and_each_preview_its_answer():
    table, reports = Table.start("armenia-2021", "ARM", "one-brigade", 30), []
    table.schedule.wars.asks_every_turn = True
    for war in wars(table, "plan:guard"):
        (page,), wording = war_prompt(table.question, war, "standard", "").pages, PlanWords(war)
        assert all(page.previews[plan.id].card.text == wording.report(plan) for plan in war.plans)
        if kept := next(filter(war.renews, war.plans), None):
            reports.append((page.stage.card.text, wording.report(kept), wording.report(war.plans[0])))
    assert reports and all(shown == kept for shown, kept, _ in reports)
    assert any(shown != first for shown, _, first in reports)


@pytest.mark.parametrize("seed", [1, 6, 7])
def test_answers_differ_and_a_race_is_for_a_town_that_may_fall_before_help_comes(seed):
    for war in wars(Table.start("armenia-2021", "ARM", "one-brigade", seed), "plan:guard"):
        brief, now = PlanWords(war).brief(), war.outlook(UNCHANGED)
        assert brief.text and len({caption.effects for caption in brief.captions.values()}) > 1
        for town in (town for town in war.fight.towns if PlanWords(war).field.location_name(town) in brief.ask):
            assert now.falls[town] > 0.05 and not now.relieved_in < now.falls_in[town] < NEVER


def test_the_staff_asks_once_and_a_government_with_its_portrait_asks_the_rest(invasion):  # noqa: F811
    table, asked = Table.start(invasion, "TJK", ADDED_CRISIS, 16), {}
    while not table.question.move("asked-appeal:defence"):
        table.play("pass")
    table.play("asked-appeal:defence")
    for war in wars(table):
        (page,) = war_prompt(table.question, war, "standard", "").pages
        assert war.is_of_staff == (not asked) == (not page.stage.card.face)
        assert all(war.beats(one, other) for one in war.plans for other in war.plans if one != other)
        asked[war.point.kind] = page.speaker or table.question.briefs[0].speaker, page.tiles[0].caption.price
    assert asked["price"][0] == "RUS" and asked["price"][1].startswith("Independence \N{MINUS SIGN}")
    assert asked["appeal"] == ("TJK", "Office \N{MINUS SIGN}6 if refused")


def test_ministers_give_an_answer_that_is_best_on_every_count_and_say_so(invasion):  # noqa: F811
    table = Table.start(invasion, "TJK", ADDED_CRISIS, 100)
    assert all(war.point.kind != "appeal" for war in wars(table))
    ((_, day, _), (title, reason)), *_ = table.schedule.wars.taken.items()
    assert title == "Appeal again" and reason.startswith("Your ministers decide")
    assert any(one["kind"] == "command" and one["day"] == date.fromordinal(day).isoformat() for one in table.game.past_orders)
