"""Keep a schedule's memory in a save, so that a loaded game asks exactly what the saved one would have asked."""

from pydantic import BaseModel, ValidationError

from sim.game.battles.battle import next_turn
from sim.game.session import Game
from sim.game.turns.kinds.decision import is_in_plan
from sim.game.turns.kinds.listing import KINDS
from sim.game.turns.kinds.plan import TurningPoint
from sim.game.turns.memory import Key, turn_of
from sim.game.turns.questions import CARD, HAND, PLAN, VOTE, Turn
from sim.game.turns.schedule import REPLACED, Schedule
from sim.game.view.appeals import is_position
from sim.game.view.calendar import DECISIONS, Calendar
from sim.rules.orders.dispatch import OpenDecision

NOTE = "schedule"
"""The key in `Game.notes`."""


class SavedSchedule(BaseModel):
    """The parts of a schedule that cannot be computed from the game. See `Memory` and `WarDecisions`."""

    ask: list[str]
    closed: list[Key]
    worth: list[tuple[Key, bool]]
    early: Key | None = None
    reviews: list[tuple[Key, list[int]]] | None = None
    """None up to release 0.7.0, whose programs had a schedule of their own."""
    left: list[Key] = []


def read_note[Model: BaseModel](game: Game, key: str, model: type[Model]) -> Model | None:
    """Return one of a game's notes, or None if it has none with this key, or a program has used the key for data of its own."""
    try:
        return model.model_validate(game.notes.get(key))
    except ValidationError:
        return None


def note_schedule(schedule: Schedule) -> None:
    """Write a schedule's memory into its game's notes."""
    wars, today = schedule.wars, schedule.game.day
    reviews = [(key, sorted(places)) for key, places in wars.reviews.items()]
    schedule.game.notes[NOTE] = SavedSchedule(
        ask=sorted(schedule.ask), closed=sorted((key for key in schedule.closed if key[1] >= today), key=repr),
        worth=[item for item in schedule.worth.items() if item[0][1] >= today], reviews=reviews,
        early=schedule.early and schedule.key(schedule.early), left=sorted(wars.left, key=repr),
    ).model_dump(mode="json")  # fmt: skip


def restore_schedule(schedule: Schedule, ask: frozenset[str] | None = None) -> None:
    """Give a new schedule the memory in its game's notes, if there is any. Without `ask`, it asks what the saved one did."""
    game, saved = schedule.game, read_note(schedule.game, NOTE, SavedSchedule)
    if saved is not None:
        schedule.ask = frozenset(REPLACED.get(name, name) for name in saved.ask) & {*KINDS}
        schedule.closed, schedule.worth = set(saved.closed), dict(saved.worth)
        if saved.early is not None and saved.early == schedule.key(saved.early[2]):  # the window may have played on since
            schedule.early = saved.early[2]
        schedule.wars.reviews = {key: frozenset(places) for key, places in saved.reviews or ()}
        schedule.wars.left = set(saved.left)
    schedule.ask = schedule.ask if ask is None else ask
    frame = game.branch.before(game.day, game.given_today)
    if frame.day == game.day and frame.origin == "other rules" and (saved is None or saved.reviews is None):
        schedule.early = _question_of_older_save(schedule, is_of_table=saved is not None)


def _question_of_older_save(schedule: Schedule, is_of_table: bool) -> Turn | None:
    """Return the turn at which an older release stopped, if it may be one that ministers now answer.

    Those releases also put routine votes, and questions on every turn of a fight. A plan takes the place of the latter.
    """
    game, first = schedule.game, schedule.next()
    if first is not None and (first.kind in (HAND, CARD) or not is_of_table):
        return None
    due = [one for seat in schedule.seats for one in game.waiting(seat) if one.deadline <= game.today]
    decisions = [turn_of(one) for one in sorted(due, key=lambda one: one.kind == VOTE) if _was_put(schedule, one)]
    fights = [
        turn for turn in TurningPoint.turns(schedule) if PLAN in schedule.ask and next_turn(game, int(turn.subject)) <= game.day
    ]
    return next(iter((*decisions, *filter(schedule.wars.takes_orders, fights))), None)


def _was_put(schedule: Schedule, decision: OpenDecision) -> bool:
    game, turn = schedule.game, turn_of(decision)
    if turn.kind not in schedule.ask or schedule.is_closed(turn) or is_in_plan(schedule, decision):
        return False
    calendar, cabinet = Calendar(game, turn.seat), game.cabinets.get(turn.seat)
    if calendar.exists and calendar.stage == "open":
        return decision.kind in DECISIONS or is_position(game, decision)
    return schedule.worth.get(schedule.key(turn), True) and (cabinet is None or decision.kind not in cabinet.asked_on_cards())
