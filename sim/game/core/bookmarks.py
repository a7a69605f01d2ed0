"""Games that start at a later date. History follows the record until then and is stochastic afterwards."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import date

from sim.scenario.build import Start
from sim.scenario.models.bookmarks import BookmarkEntry, SeatStart
from sim.scenario.models.cards import CardEntry
from sim.scenario.models.schema import Scenario
from sim.scenario.record.late_start import past_of
from sim.scenario.record.replay_record import as_recorded

HOUR, EVENING, CAMPAIGN = "hour", "evening", "campaign"
LENGTHS = (HOUR, EVENING, CAMPAIGN)
"""Game lengths: until the bookmark's `until`, until its `evening`, or until the scenario ends."""
YEARS = 4
FIRST_DAY = "first-day"
"""The id of the bookmark that every scenario has on its first day."""
SHORTEST = 2
"""The years that a one-hour game from the first day lasts."""


@dataclass(frozen=True)
class Begun:
    """The bookmark data that a game started from."""

    bookmark: str
    treasuries: Mapping[str, float]
    """The starting treasury of each human-controlled state, in million USD."""
    cards: Mapping[str, Mapping[str, CardEntry]] = field(default_factory=dict)
    """By state, the generic cards that a loaded game brought along because it had already used them."""
    scenario_digest: str = ""
    """The digest of the scenario on its first day. That of the start also covers the history up to the bookmark."""


def bookmarks_of(scenario: Scenario) -> dict[str, BookmarkEntry]:
    """Return a scenario's bookmarks, followed by `FIRST_DAY` unless it defines one of that name."""
    first, last = scenario.first_day, scenario.span.last
    until = min(last, date(min(first.year + SHORTEST, date.max.year), first.month, 1))
    about = scenario.summary or scenario.title
    scene = next((mark.scene for mark in scenario.bookmarks.values()), "night")
    entry = BookmarkEntry.model_construct(
        day=first, until=until, title=scenario.title, line=about, story=scenario.briefing or about, scene=scene, seats={}
    )
    return {**scenario.bookmarks, FIRST_DAY: scenario.bookmarks.get(FIRST_DAY, entry)}


def with_seats(scenario: Scenario, bookmark: str, states: Iterable[str]) -> Scenario:
    """Return a scenario in which a bookmark exists and has a seat for each state. Added seats have no goals of their own."""
    entry = bookmarks_of(scenario)[bookmark]
    missing = {one: scenario.states[one] for one in states if one not in entry.seats}
    added = {id: SeatStart.model_construct(line=state.briefing or state.name, aims={}) for id, state in missing.items()}
    if not added:
        return scenario
    entry = entry.model_copy(update={"seats": {**entry.seats, **added}})
    return scenario.model_copy(update={"bookmarks": {**scenario.bookmarks, bookmark: entry}})


def last_day(scenario: Scenario, bookmark: BookmarkEntry, length: str) -> date:
    """Return the last day of a game. Raises ValueError for an unknown length."""
    if length not in LENGTHS:
        raise ValueError(f"a game lasts {', '.join(LENGTHS)}, not {length!r}")
    evening = bookmark.evening or _usual_evening(scenario, bookmark)
    return {HOUR: bookmark.until, EVENING: evening, CAMPAIGN: max(scenario.span.last, evening)}[length]


def _usual_evening(scenario: Scenario, bookmark: BookmarkEntry) -> date:
    """Return the end of the fourth following year or, if the hour lasts that long, of twice as many years as the hour's."""
    first, hour, last = bookmark.day.year, bookmark.until, scenario.span.last
    evening = date(min(first + YEARS, date.max.year), 12, 31)
    if evening <= hour:
        evening = date(min(2 * hour.year - first + 1, date.max.year), 12, 31)
    return max(hour, min(evening, last))


_made: dict[tuple[str, ...], tuple[Scenario, Start]] = {}
"""A cache of recent bookmark states, for replaying the same bookmark. Each has the scenario from which it was made."""
MADE = 4


def begun_at(start: Start, world: str, bookmark: str, length: str) -> Start:
    """Return a scenario's state at the start of a bookmark's day.

    Raises:
        ValueError: The bookmark or length is unknown.
        RecordError: The scenario cannot be simulated up to that day.
    """
    known = bookmarks_of(start.scenario)
    if bookmark not in known:
        raise ValueError(f"{start.scenario.id} has no bookmark {bookmark!r}; it has {', '.join(known)}")
    key = (world, start.digest, bookmark, length)
    source = _made[key][0] if key in _made else None
    if source is not start.scenario and source != start.scenario:  # the digest leaves out cards and texts
        entry = known[bookmark]
        is_first = not entry.seats
        begun = (
            replace(start, space=start.space.fork())
            if is_first
            else as_recorded(start, past_of(start.scenario.record or world), entry.day)
        )
        begun.space.world.now["last_day"] = last_day(begun.scenario, entry, length).toordinal()
        while len(_made) >= MADE:
            del _made[next(iter(_made))]
        _made[key] = start.scenario, begun
    return _made[key][1]
