"""Answers to a calendar's decisions. They take effect at once, so that a player sees the rival's reply and the summit's vote."""

from sim.rules.calendars.decisions import settle
from sim.rules.calendars.night import answers_phone
from sim.rules.calendars.pledges import offered_by
from sim.rules.calendars.schedule import continue_same_day
from sim.rules.calendars.visits import next_appellant
from sim.rules.compiler import entry
from sim.rules.orders.ask import Ask
from sim.rules.orders.edits import Refusal, is_ring_full
from sim.rules.vocab import calendars, kinds
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting
from sim.rules.world.row_types import SettingRows, WorldRows
from sim.utils.language.messages import Message

NOT_OPEN = {
    kinds.VISIT: Message("no visit is left today: wait for the next one in the calendar"),
    kinds.CALL: Message("no pledge has been called today"),
    kinds.SUMMIT: Message("no summit meets today: wait for the next one in the calendar"),
    kinds.PHONE: Message("no telephone call is left today: they are made in the night before the crisis"),
}
"""The kinds of decision that a calendar opens, each with the refusal of an answer that comes without one."""


@entry
def ask_of_member(world: WorldRows, setting: SettingRows, member: int) -> int:
    """Return the ask that can be pledged to a member today, or -1."""
    return offered_by(world, setting, member)


@entry
def appellant_to_come(world: WorldRows, setting: SettingRows) -> int:
    """Return the member to which the brigade can be pledged, or -1."""
    return next_appellant(world, setting)


@entry
def can_be_dialled(world: WorldRows, setting: SettingRows, member: int) -> bool:
    """Return True if a member would answer the telephone tonight."""
    return answers_phone(world, setting, member)


@entry
def enter_calendar_answer(world: WorldRows, setting: SettingRows, question: int) -> None:
    """Apply an answered decision of the calendar, and open the next one of today."""
    settle(world, setting, question)
    continue_same_day(world, setting)


def check_calendar_answer(space: StateBuffer, setting: Setting, ask: Ask, row: int) -> Refusal | None:
    """Return why an order cannot answer the decision in a row, which is -1 if none is open; or None."""
    if row < 0:
        return Refusal(None, NOT_OPEN[ask.kind])
    has_appeals = setting.calendar_plan["brigade"][0] >= 0
    if has_appeals and ask.option == calendars.PLEDGE:
        if ask.whom < 0 or ask.whom != appellant_to_come(space.world, setting):
            return Refusal(None, Message("the brigade can be pledged only to the member that appeals next, and only once"))
    elif has_appeals and ask.option == calendars.PAY:
        if ask.whom < 0 or ask_of_member(space.world, setting, ask.whom) < 0:
            return Refusal(None, Message("a payment must name a member that shows an ask today"))
    elif ask.kind == kinds.VISIT and ask.option == calendars.PLEDGE:
        if ask.whom < 0 or ask_of_member(space.world, setting, ask.whom) < 0:
            return Refusal(None, Message("a pledge must name a member whose ask is still open"))
    if ask.kind == kinds.PHONE and ask.option == calendars.DIAL:
        if ask.whom < 0 or not can_be_dialled(space.world, setting, ask.whom):
            return Refusal(None, Message("a telephone call must name a member that still answers"))
    return Refusal(None, Message("too much has happened today; try again tomorrow")) if is_ring_full(space.world) else None
