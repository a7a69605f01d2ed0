"""Run the council and the raising of troops ahead of the fighting, for forecasts of what they would change."""

from sim.bargaining.keeping import answer_deals
from sim.bargaining.troop_bids import bid_for_troops
from sim.charter import enact as charter
from sim.compiler import entry
from sim.dynamics import logistics
from sim.judgement.answers import answer_due
from sim.judgement.arrangements import arrange_new_forces
from sim.living.reaction import await_answer, is_fought_by_attacker, weigh_reaction
from sim.theatre.briefing import brief
from sim.vocab.calendar import NEVER
from sim.world.crises.appeals import is_pending
from sim.world.row_types import SettingRows, WorldRows

LONGEST = 120
"""Days after which an answer that is still pending is left out of a forecast."""


@entry
def answer_ahead(world: WorldRows, setting: SettingRows, crisis: int) -> None:
    """Decide everything that is pending in a crisis on its due day, tell the theatre, and turn the clock back to today.

    The theatre then holds the future dates of the answer and of each arrival, and the odds of the attacker's reaction. Call this
    on a copy of the world.
    """
    now, record = world.now[0], world.crises[crisis]
    today, may_react = now.day, is_fought_by_attacker(world, record)
    while is_pending(world, record.serial) and now.day < today + LONGEST:
        if may_react:
            await_answer(world, setting, crisis)
        answer_deals(world, setting)
        answer_due(world, setting)
        charter.enact(world, setting)
        logistics.move(world, setting)
        arrange_new_forces(world, setting)
        bid_for_troops(world, setting)
        brief(world, setting, record.theatre, crisis)
        now.chronicle_drained, now.rulings_drained = now.chronicle_written, now.rulings_written
        now.day += 1
    if may_react and world.theatres[record.theatre].reacts_on == NEVER:
        weigh_reaction(world, setting, crisis)
    now.day = today
