"""A state that is invaded while it wages a war abroad breaks that war off, if it cannot defend itself otherwise.

In a war with rounds it decides that itself, since the invasion leaves it a smaller army.
"""

from sim.rules.compiler import rarely_called, rule
from sim.rules.fights.recorded_end import open_end
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.world.chronicle import log_event, schedule_wakeup
from sim.rules.world.crises.origin import is_in_record
from sim.rules.world.crises.patrons import is_invasion
from sim.rules.world.crises.rounds import has_rounds
from sim.rules.world.military.belligerents import is_open_war
from sim.rules.world.row_types import CrisisRow, SettingRows, WorldRows

RECALLED = 0.5
"""The share of its army abroad that a state brings home. The rest holds the line. An assumption."""


@rarely_called
@rule
def break_off_other_wars(world: WorldRows, setting: SettingRows, invasion: CrisisRow) -> None:
    """On an invasion's first day, end its target's offensives against third states if its army at home is outnumbered."""
    if invasion.theatre < 0 or not is_invasion(setting, invasion) or is_in_record(setting, invasion):
        return
    home, invader = world.theatre_sides[invasion.theatre, words.HOLDER], world.theatre_sides[invasion.theatre, words.CHALLENGER]
    for index in range(world.now[0].crises_used):
        war = world.crises[index]
        if not is_open_war(war) or war.theatre < 0 or war.aggressor != invasion.target or war.target == invasion.aggressor:
            continue
        abroad = world.theatre_sides[war.theatre, words.CHALLENGER]
        if (
            abroad.state == invasion.target
            and home.men + home.distant < invader.men
            and not has_rounds(world.theatres[war.theatre])
        ):
            ends_by = min(war.until, world.now[0].day + int(setting.parameters[0].stand_down_days))
            open_end(world, war)
            war.until, world.theatres[war.theatre].has_ceasefire = ends_by, 1
            home.distant += RECALLED * abroad.men
            schedule_wakeup(world, ends_by)
            log_event(
                world, kinds.E_CEASEFIRE_OFFERED, who=war.aggressor, whom=war.target, crisis=war.serial, value=war.intensity
            )
