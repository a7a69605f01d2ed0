"""The stage of a turning point, and what each of its answers would draw on the map."""

from collections.abc import Iterator, Sequence

from sim.game.battles.war_plans import UNCHANGED, Plan, WarPlans
from sim.game.briefs.votes import stand_at
from sim.game.briefs.war_plans import FAR_OFF, PlanWords
from sim.game.briefs.war_texts import RENEWING
from sim.game.briefs.wording import odds_words
from sim.gui.i18n import translate
from sim.gui.screens.scene.chamber import Chamber
from sim.gui.screens.scene.stage import Card, Stage
from sim.gui.screens.scene.war.panels import IN_STRENGTH, tone_of
from sim.gui.screens.scene.war.race import capture_milestones
from sim.gui.screens.scene.war_records import Advance, March, Milestone, Renewal, War
from sim.gui.screens.scene.war_stage import war_stage
from sim.rules.compiler import call
from sim.rules.fights.front.movement import march
from sim.rules.vocab import theatre as words
from sim.rules.vocab.calendar import NEVER


def turning_point_stage(chamber: Chamber, plans: WarPlans, card: Card, palette: str) -> Stage:
    """Return today's fight, with the race as it is expected without new orders."""
    stage = war_stage(chamber, plans.battle.serial, card, palette, plans.battle.side)
    assert stage.war is not None
    units = {row: PlanWords(plans).unit_name(row) for row in sorted({plan.unit for plan in plans.unit_moves})}
    war = stage.war._replace(units=units, last_day=min(stage.war.last_day, plans.game.last_day))
    war = war._replace(renewal=_renewal(plans, UNCHANGED))
    days = (one.day for plan in (UNCHANGED, *plans.plans) for one in _milestones(war, plans, plan))
    return stage._replace(war=war._replace(milestones=(*_milestones(war, plans, UNCHANGED),), horizon=max(days, default=0)))


def previews_of(stage: Stage, plans: WarPlans, answers: Sequence[Plan]) -> dict[str, Stage]:
    """Return the stage of each answer by its id: its marches, race and report, and how far the attacker is expected to get."""
    war, wording, previews = stage.war, PlanWords(plans), {}
    assert war is not None
    for plan in answers:
        outlook, fight = plans.outlook(plan), plans.fight
        marches = [March(one.row, -1, False) for one in plans.own if plan.kind == "home"]
        for row, goal, task in plans.marches(plan) if plan.place >= 0 else ():
            is_to_line = fight.is_front and task != words.REST and fight.places["status"][goal] != words.HELD
            marches.append(March(row, goal, is_to_line, _days_of_march(plans, row, goal, task) if fight.is_front else 0))
        advances = (Advance(outlook.deepest, tone_of(war, words.CHALLENGER), translate("Expected advance")),)
        shown = war._replace(marches=tuple(marches), advances=advances, milestones=(*_milestones(war, plans, plan),))
        shown = shown._replace(renewal=_renewal(plans, plan))
        previews[plan.id] = stage._replace(war=shown, card=stage.card._replace(text=wording.report(plan)))
    return previews


def _renewal(plans: WarPlans, plan: Plan) -> Renewal | None:
    if (coalition := plans.coalition(plan)) is None:
        return None
    language, allies = plans.game.names.language, sorted(coalition.allies, key=lambda one: one.state != plans.tired_ally)
    members = tuple((one, stand_at(one.yes, 1.0 - one.yes - one.no, one.no, language)) for one in allies)
    return Renewal(coalition.chance, odds_words(RENEWING, coalition.chance, language), members, plans.tired_ally)


def _days_of_march(plans: WarPlans, row: int, goal: int, task: int) -> int:
    """Return the days in which a formation reaches its post on a front that stands still."""
    world, slot = plans.game.space.fork().world, plans.battle.slot
    unit, seen = world.formations[slot, row], set()
    unit["place"], unit["task"] = goal, task
    while (where := (int(unit["stood"]), round(unit["depth"]), round(unit["marched"]))) not in seen:
        seen.add(where)
        call(march, world, slot, unit, float(plans.battle.setting.parameters["march_speed"][0]))
    return len(seen) - 1


def _milestones(war: War, plans: WarPlans, plan: Plan) -> Iterator[Milestone]:
    today, outlook = war.days[-1], plans.outlook(plan)
    yield from capture_milestones(war, plans.game.branch.events[: plans.game.seen_events], plans.battle.serial)
    falling = [town for town in war.geography.towns if town.index not in today.lost and outlook.falls_in[town.index] < FAR_OFF]
    falling = [town for town in falling if outlook.falls[town.index] >= 0.5]  # within the days that the answers speak of
    falling.sort(key=lambda town: outlook.falls_in[town.index])
    reported = [town for town in falling if town.index == plans.line]  # the one that the staff speaks of
    for town in [*dict.fromkeys((*reported, *falling[-1:], *falling[:1]))][:2]:
        label = translate("{place} falls?", place=town.name)
        yield Milestone(today.day + 1 + outlook.falls_in[town.index], label, "swords", tone_of(war, words.CHALLENGER), True)
    if today.help and 0 < outlook.relieved_in < NEVER:
        label = translate("{force} in strength", force=war.relief)
        yield Milestone(
            today.day + 1 + outlook.relieved_in, label, "shield", tone_of(war, words.HOLDER), True, translate(IN_STRENGTH)
        )
