"""What the start screen leads with. It is read from each scenario's own files, without loading or building the scenario."""

import re
from datetime import date
from functools import cache
from typing import Any, NamedTuple

from sim.game.core.bookmarks import FIRST_DAY, HOUR, last_day, with_seats
from sim.game.core.scripted_crises import wars_begun_by
from sim.gui.i18n import translate
from sim.gui.place_names import localised_name
from sim.rules.world.parameters import PARAMETERS
from sim.scenario.merging.extends import Layer, translate_texts
from sim.scenario.models.bookmarks import BookmarkEntry, SeatStart
from sim.scenario.models.calendars import ActEntry, AnnouncedCrisis, RivalEntry
from sim.scenario.models.common import Coded
from sim.scenario.models.flags import FlagEntry, svg_of
from sim.scenario.models.schema import Scenario
from sim.scenario.reader.catalogues import catalogues_of
from sim.scenario.reader.discovery import MAIN_FILE, find, shipped
from sim.scenario.reader.merged_source import read_scenario

CALENDAR = re.compile(rb"^calendar:", re.MULTILINE)
TUTORIAL = "first-appeal"
CAMPAIGNS = ("siberia", "preserved-ussr")
"""The alternate worlds that the start screen offers beside the real timeline."""
CAMPAIGN_SEATS = {
    "real-timeline": ("real-timeline", "six-signatures", "RUS"), "siberia": ("siberia", "an-ocean-away", "SIB"),
    "preserved-ussr": ("preserved-ussr", "the-union-that-stayed", "UNI"),
}  # fmt: skip
"""The scenario, the bookmark and the state of each world's campaign."""
SECTIONS = ("title", "summary", "briefing", "bookmarks", "calendar", "endings", "states")
SAFE = next(one.default for one in PARAMETERS if one.name == "calendar_safe")


class WorldTitle(NamedTuple):
    """A scenario's id, with its title, summary and credit as written and translated."""

    id: str
    title: Any
    summary: Any
    credit: Any = ""


class FeaturedStart(NamedTuple):
    """A scenario, a bookmark and the state that is played. Only a calendar of appeals gives it a rival, a crisis and acts.

    Attributes:
        campaign: The one of `CAMPAIGNS` that it extends, or "" for a start in the real timeline.
        departures: What happened on record or in the source, and what the start invents.
        flag: The state's flag as SVG, if the scenario itself draws one, or "".
        warning: Its `war_warning`.
        safe: The security below which its announced crisis costs office.
    """

    world: WorldTitle
    state: str
    bookmark: str
    mark: BookmarkEntry
    rival: RivalEntry | None = None
    crisis: AnnouncedCrisis | None = None
    acts: tuple[ActEntry, ...] = ()
    endings: tuple[str, ...] = ()
    departures: Any = ""
    campaign: str = ""
    flag: str = ""
    warning: str = ""
    safe: float = SAFE


def _read(id: str, sections: tuple[str, ...]) -> dict[str, Any]:
    """Return a shipped scenario's own data with translations. Included files that have none of the sections are skipped."""
    file = find(id)
    written = read_scenario(file, sections.__contains__)
    translate_texts(written, (Layer(written, (), catalogues=catalogues_of(file)),))
    return written.data


def _has_calendar(id: str) -> bool:
    file = find(id)
    return any(CALENDAR.search(one.read_bytes()) for one in (file.parent.glob("*.yaml") if file.name == MAIN_FILE else [file]))


def _campaign_of(id: str) -> str:
    """Return the one of `CAMPAIGNS` on which a shipped scenario builds, or ""."""
    if id in CAMPAIGNS:
        return id
    parent = _read(id, ("extends",)).get("extends")
    return _campaign_of(parent) if isinstance(parent, str) else ""


def _safe_of(id: str) -> float:
    """Return the `calendar_safe` that a shipped calendar sets, or inherits from another."""
    data = _read(id, ("extends", "parameters"))
    if (safe := data.get("parameters", {}).get("calendar_safe")) is not None:
        return float(safe["value"] if isinstance(safe, dict) else safe)
    return _safe_of(parent) if isinstance(parent := data.get("extends"), str) and _has_calendar(parent) else SAFE


def _start_of(id: str) -> FeaturedStart | None:
    """Return a scenario's featured start, or None if its calendar has no appeals, or no bookmark of its own for its state."""
    data = _read(id, SECTIONS)
    calendar = data.get("calendar", {})
    for name, mark in data.get("bookmarks", {}).items():
        if calendar.get("state") in mark.get("seats", ()) and any("appeal" in act for act in calendar.get("acts", ())):
            flag = data.get("states", {}).get(calendar["state"], {}).get("flag")
            campaign = _campaign_of(id)
            credit = _read(campaign, ("credit",)).get("credit", "") if campaign else ""
            return FeaturedStart(
                WorldTitle(id, data.get("title", id), data.get("summary"), credit), calendar["state"], name,
                BookmarkEntry.model_validate(mark), RivalEntry.model_validate(calendar.get("rival")),
                AnnouncedCrisis.model_validate(calendar.get("crisis")), tuple(map(ActEntry.model_validate, calendar["acts"])),
                tuple(data.get("endings", ())), data.get("briefing", ""), campaign,
                svg_of(FlagEntry.model_validate(flag)) if flag else "", safe=_safe_of(id),
            )  # fmt: skip
    return None


@cache
def featured_starts() -> tuple[FeaturedStart, ...]:
    """Return the featured starts in the order of their ids. Raises ScenarioError or ValueError for a damaged file."""
    return tuple(start for id in shipped() if id != TUTORIAL and _has_calendar(id) and (start := _start_of(id)) is not None)


@cache
def tutorial_start() -> FeaturedStart:
    """Return the tutorial's start, which has its own menu entry. Raises ScenarioError or ValueError for a damaged file."""
    start = _start_of(TUTORIAL)
    if start is None:
        raise ValueError(f"{TUTORIAL} has no bookmark for the state of its calendar")
    return start


@cache
def campaign_start(world: str) -> FeaturedStart:
    """Return the campaign of one of `CAMPAIGN_SEATS`. Raises ScenarioError or ValueError for a damaged file."""
    id, bookmark, state = CAMPAIGN_SEATS[world]
    data = _read(id, ("title", "summary", "credit", "bookmarks", "states"))
    mark, flag = data.get("bookmarks", {}).get(bookmark), data.get("states", {}).get(state, {}).get("flag")
    title = WorldTitle(id, data.get("title", id), data.get("summary"), data.get("credit", ""))
    svg = svg_of(FlagEntry.model_validate(flag)) if flag else ""
    return FeaturedStart(title, state, bookmark, BookmarkEntry.model_validate(mark), flag=svg)


def war_warning(scenario: Scenario, state: str, first: date, last: date) -> str:
    """Return which wars the scenario may begin in a state's name between two days, or "" if there is none."""
    wars = []
    for war in wars_begun_by(scenario, state, first, last):
        target = localised_name(scenario.states[war.target].name)
        title = localised_name(scenario.events[war.event].title) or translate("War: {state}", state=target)
        wars.append(f"{title} ({war.day.year})" if war.day else title)
    warning = translate("This history may start a war in your name, even without your order: {wars}.", wars="; ".join(wars))
    return warning if wars else ""


def start_in(scenario: Scenario, bookmark: str, state: str, length: str = HOUR) -> FeaturedStart:
    """Return any start of a loaded scenario, for a game of some length."""
    world = WorldTitle(scenario.id, scenario.title, scenario.summary, scenario.credit)
    mark, calendar = with_seats(scenario, bookmark, [state]).bookmarks[bookmark], scenario.calendar
    start = FeaturedStart(world, state, bookmark, mark, flag=svg_of(scenario.states[state].flag))
    if calendar is None or calendar.state != state or not any(act.appeal for act in calendar.acts):
        return start._replace(warning=war_warning(scenario, state, mark.day, last_day(scenario, mark, length)))
    safe = scenario.parameters.get("calendar_safe", SAFE)
    start = start._replace(safe=safe.value if isinstance(safe, Coded) else safe)
    return start._replace(rival=calendar.rival, crisis=calendar.crisis, acts=tuple(calendar.acts), departures=scenario.briefing)


def seat_taken(scenario: Scenario, state: str, day: date) -> FeaturedStart:
    """Return the start of a spectator who takes a seat. It has none of the texts about the scenario's first day."""
    start, seat = start_in(scenario, FIRST_DAY, state), SeatStart.model_construct(line=scenario.states[state].name, aims={})
    return start._replace(mark=start.mark.model_copy(update={"day": day, "story": start.mark.title, "seats": {state: seat}}))
