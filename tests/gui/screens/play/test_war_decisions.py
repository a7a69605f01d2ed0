"""A turning point asks only what an order can change, and its report follows the orders that are in force."""

import pytest
from gui.screens.play.test_war_screen import invasion, to_plan  # noqa: F401

from sim.game.battles.war_plans import UNCHANGED
from sim.game.briefs.war_plans import PlanWords
from sim.game.turns.questions import WINDOW_KINDS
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
    table, reports = Table.start("armenia-2021", "ARM", "one-brigade", 1, WINDOW_KINDS), []
    for war in wars(table, "plan:guard"):
        (page,), wording = war_prompt(table.question, war, "standard", "").pages, PlanWords(war)
        assert all(page.previews[plan.id].card.text == wording.report(plan) for plan in war.plans)
        if kept := next(filter(war.renews, war.plans), None):
            reports.append((page.stage.card.text, wording.report(kept), wording.report(war.plans[0])))
    assert reports and all(shown == kept for shown, kept, _ in reports)
    assert any(shown != first for shown, _, first in reports)


@pytest.mark.parametrize("seed", [1, 6, 7])
def test_answers_differ_and_a_race_is_for_a_town_that_may_fall_before_help_comes(seed):
    for war in wars(Table.start("armenia-2021", "ARM", "one-brigade", seed, WINDOW_KINDS), "plan:guard"):
        brief, now = PlanWords(war).brief(), war.outlook(UNCHANGED)
        assert brief.text and len({caption.effects for caption in brief.captions.values()}) > 1
        for town in (town for town in war.fight.towns if PlanWords(war).field.location_name(town) in brief.ask):
            assert now.falls[town] > 0.05 and not now.relieved_in < now.falls_in[town] < NEVER


def test_an_ally_is_asked_when_the_relief_has_gathered_and_a_running_attack_is_not_offered_as_new(invasion):  # noqa: F811
    table = Table.start(invasion, "RUS", ADDED_CRISIS, 4, WINDOW_KINDS)
    while not table.question.move("send:all"):
        table.play("vote:yes" if table.question.move("vote:yes") else "pass")
    table.play("send:all")
    war = next(war for war in wars(table) if war.point.kind == "relieved")
    storm = next(plan for plan in war.plans if plan.kind == "attack")
    assert PlanWords(war).title(storm).startswith("Storm")
    table.play(storm.id)
    to_plan(table)
    table.game.rewind(int(war.fight.theatre["next_turn"]) + 1)
    later = type(war)(table.game, "RUS", war.battle.serial, war.point)
    assert PlanWords(later).title(storm).startswith("Keep attacking")
