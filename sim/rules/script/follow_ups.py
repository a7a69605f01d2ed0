"""Look ahead, in a copy of the world state, to the events that follow at once from a change."""

from sim.rules.compiler import entry
from sim.rules.script.choices import settle_choice
from sim.rules.script.opcodes import BY_CONDITION, BY_HAZARD
from sim.rules.script.resources import review_resources
from sim.rules.script.triggers import check_condition, consider, first_of, hear
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.row_types import SettingRows, WorldRows

ROUNDS = 4
"""The longest chain of events that is followed."""


@entry
def fire_follow_ups(world: WorldRows, setting: SettingRows, question: int) -> None:
    """Settle the answered choice in a row of `decisions` (-1 for none), and fire the events that follow without delay or chance.

    Events are dropped from the log unread, so the world state must be a copy.
    """
    now = world.now[0]
    now.chronicle_drained = now.chronicle_written
    if question >= 0:
        settle_choice(world, setting, question)
    review_resources(world, setting)
    for _ in range(ROUNDS):
        hear(world, setting)
        now.chronicle_drained = now.chronicle_written
        for number in range(first_of(setting, BY_CONDITION), first_of(setting, BY_HAZARD)):
            check_condition(world, setting, number)
        for number in range(first_of(setting, BY_CONDITION), setting.script.shape[0]):
            event = setting.script[number]
            is_certain = event.trigger != BY_HAZARD and event.decided == 0 and event.is_crisis == 0
            if is_certain and world.due_days[number].day <= now.day + 1:  # a hook fires on the next day
                world.due_days[number].day = NEVER
                consider(world, setting, number)
