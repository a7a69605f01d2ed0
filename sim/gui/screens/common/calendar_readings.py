"""The latest forecasts of a calendar, for the top bar. All are computed in the background."""

from typing import NamedTuple

from sim.game.view.calendar import CrisisStakes, Outcomes, Outlook
from sim.gui.game_reader import GameQueries


class Readings(NamedTuple):
    """What is known of a calendar today. A forecast is None until its first value arrives.

    Attributes:
        expected: The outcomes to expect after the crisis. Until it begins, office and independence are as they stand.
        ruling: The chance of the ruling.
        is_upheld: Whether the council has made or refused the ruling; None until it has voted.
    """

    outlook: Outlook | None
    stakes: CrisisStakes | None
    expected: Outcomes | None
    ruling: float | None
    is_upheld: bool | None = None


def expect(outcomes: Outcomes, outlook: Outlook, stakes: CrisisStakes) -> Outcomes:
    """Return outcomes with the security to expect. Office stays as it stands, so that a bill is seen to lower it."""
    return outcomes._replace(security=stakes.expected(outlook.troops).security)


def read_calendar(view: GameQueries) -> Readings:
    """Return the readings of the player's calendar. The crisis is not rehearsed again while the clock runs."""
    calendar = view.seen.calendar
    if calendar.stage != "open":
        return read_crisis(view)
    outlook, query = view.latest(calendar.prospects()), calendar.stakes()
    stakes = (view.background.previous(query) if view.running else None) or view.latest(query)
    if outlook is None:
        return Readings(None, stakes, None, None)
    expected = expect(calendar.outcomes(), outlook, stakes) if stakes is not None else None
    return Readings(outlook, stakes, expected, outlook.ruling)


def read_crisis(view: GameQueries) -> Readings:
    """Return the readings once the crisis has begun. While the ruling is before the council, its chance is the motion's."""
    calendar = view.seen.calendar
    outcomes, is_upheld, ruling = calendar.outcomes(), calendar.is_upheld(), None
    if calendar.stage == "closed":
        return Readings(None, None, outcomes, None, is_upheld)
    cost = view.latest(calendar.crisis_forecast())
    expected = Outcomes(cost.security, max(0.0, outcomes.office - cost.office_lost), outcomes.independence) if cost else None
    if is_upheld is None:
        motions = (view.motion(serial) for serial in view.motions())
        ruling = next((one.chance for one in motions if one.crisis == calendar.crisis() and one.claim is not None), None)
        if ruling is None and (outlook := view.latest(calendar.prospects())) is not None:
            ruling = outlook.ruling
    return Readings(None, None, expected, ruling, is_upheld)
