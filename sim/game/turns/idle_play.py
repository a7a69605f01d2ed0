"""What a deal of a calendar of appeals is worth to a player who does nothing, as a yardstick for the one who played it."""

from sim.game.session import Game
from sim.game.turns.questions import DECISION, VOTE
from sim.game.turns.schedule import Schedule
from sim.game.view.appeals import Appeals
from sim.game.view.calendar_records import Outcomes


def expected_when_idle(game: Game, seat: str) -> Outcomes | None:
    """Play a game's start and seed again, standing aside at every appeal and staying at home at every visit.

    Returns:
        `Calendar.expected` on the morning of the crisis, or None if the game ends before that.
    """
    idle = Game(game.beginning)
    schedule, seen = Schedule(idle, (DECISION, VOTE)), Appeals(idle, seat)
    morning = seen.chapters()[-1].day.toordinal()
    while idle.day < morning and not idle.is_over:
        if schedule.next() is not None:
            orders = seen.orders()
            for id in orders.keys() & {"vote:abstain", "visit:stay"}:
                idle.give(orders[id][0])
        schedule.pass_time(morning)
    return seen.expected().result()
