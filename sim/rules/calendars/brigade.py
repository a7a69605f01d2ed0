"""The one brigade of a calendar of appeals: it leaves, wears out, returns and rests. The defenders at home follow from it."""

from sim.rules.calendars.pledges import MOST_AWAY
from sim.rules.compiler import rule
from sim.rules.script.effects import apply_effects
from sim.rules.vocab import deeds, kinds
from sim.rules.world.chronicle import log_event
from sim.rules.world.deals import add_favour, name_deed
from sim.rules.world.row_types import SettingRows, WorldRows

MOST_WEAR = 0.9
"""The largest share of the brigade that can be unfit, so that there is always somebody to send."""


@rule
def has_appeals(setting: SettingRows) -> bool:
    """Return True if the calendar's acts have appeals, and False if they have summits."""
    return setting.calendar_plan[0].brigade >= 0


@rule
def share_absent(setting: SettingRows, wear: float, is_away: bool) -> float:
    """Return the share of the defenders that a brigade in this condition leaves missing."""
    return min(MOST_AWAY, setting.calendar_plan[0].brigade_share * (1.0 if is_away else wear))


@rule
def update_defenders(world: WorldRows, setting: SettingRows) -> None:
    """Derive the unit's strength and the absent defenders from the brigade's wear and whereabouts."""
    calendar, plan = world.calendar[0], setting.calendar_plan[0]
    world.units[plan.brigade].personnel = plan.brigade_men * (1.0 - calendar.wear)
    world.outcomes[calendar.state].troops_away = share_absent(setting, calendar.wear, calendar.tour >= 0)


@rule
def favour_of_brigade(world: WorldRows, setting: SettingRows) -> float:
    """Return what the brigade earns with its host: as `remember_troops` has it, in proportion to the men who are fit."""
    p = setting.parameters[0]
    return max(p.favour_of_backing, p.favour_of_troops * (1.0 - world.calendar[0].wear))


@rule
def forfeit_favour(world: WorldRows, setting: SettingRows) -> None:
    """Take back what the brigade has earned where it is, if it is away, and change nothing else."""
    calendar = world.calendar[0]
    if calendar.tour >= 0:
        add_favour(world, setting.appeal_definitions[calendar.tour].host, calendar.state, -world.chapters[calendar.tour].earned)


@rule
def end_tour(world: WorldRows, setting: SettingRows) -> None:
    """Bring the brigade home."""
    world.calendar[0].tour = -1
    update_defenders(world, setting)
    apply_effects(world, setting, setting.calendar_plan[0].on_return, -1)


@rule
def recall_brigade(world: WorldRows, setting: SettingRows) -> None:
    """Take the brigade from its host before the agreed day, if it is away. That forfeits the deed."""
    calendar = world.calendar[0]
    if calendar.tour < 0:
        return
    host, chapter = setting.appeal_definitions[calendar.tour].host, world.chapters[calendar.tour]
    forfeit_favour(world, setting)
    name_deed(world, host, calendar.state, deeds.LEFT_EARLY, -chapter.earned)
    chapter.is_forfeited = 1
    log_event(world, kinds.E_BRIGADE_RECALLED, who=calendar.state, whom=host)
    end_tour(world, setting)


@rule
def begin_tour(world: WorldRows, setting: SettingRows) -> None:
    """Send the fit men to the open appeal, from wherever they are."""
    calendar, plan = world.calendar[0], setting.calendar_plan[0]
    recall_brigade(world, setting)
    chapter = world.chapters[calendar.chapter]
    chapter.sent, chapter.earned = world.units[plan.brigade].personnel, favour_of_brigade(world, setting)
    chapter.dead_before = world.setbacks[calendar.state].soldiers_lost
    calendar.tour = calendar.chapter
    update_defenders(world, setting)
    apply_effects(world, setting, plan.on_leaving, -1)


@rule
def wear_brigade(world: WorldRows, setting: SettingRows, casualties: float) -> None:
    """Add a tour's wear and its casualties, in persons."""
    calendar, plan = world.calendar[0], setting.calendar_plan[0]
    calendar.wear = min(MOST_WEAR, calendar.wear + plan.tour_wear + casualties / plan.brigade_men)
    update_defenders(world, setting)


@rule
def rest_brigade(world: WorldRows, setting: SettingRows) -> None:
    """Bring the brigade back to full strength, if it is at home and worn."""
    calendar = world.calendar[0]
    if calendar.tour < 0 and calendar.wear > 0.0:
        calendar.wear = 0.0
        update_defenders(world, setting)
        log_event(world, kinds.E_BRIGADE_RESTED, who=calendar.state)
        apply_effects(world, setting, setting.calendar_plan[0].on_rest, -1)
