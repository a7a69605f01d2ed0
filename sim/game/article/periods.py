"""The history section: periods of a few years, each named after what happened in it."""

from collections import Counter
from collections.abc import Iterator
from dataclasses import replace
from datetime import date

from sim.game.article.document import Claim, Paragraph, Section, serials
from sim.game.article.prose import Writer
from sim.game.article.stories import AUTHORED, NEW_MAP, Item, Stories
from sim.game.article.words import say, year_of, years
from sim.report.names import sentence_case
from sim.utils.translation import format_number
from sim.vocab import kinds

MOST_PERIODS, FEWEST_YEARS = 7, 2
PARAGRAPH = 7
"""The most items in a paragraph."""
PAUSE = 550
"""Days without an item after which a new paragraph begins."""
MERGED = (kinds.E_AMENDED, kinds.E_GARRISON_CHANGED)
RECURRING, OFTEN = (kinds.E_ROUTE_OPENED, kinds.E_ROUTE_CLOSED, kinds.E_STOCK_EMPTY, kinds.E_BUDGET_SHORT), 3
"""Kinds of the engine's events that are told only once if they happen more than `OFTEN` times, such as a seasonal route."""
ECHO = 200
"""Days within which the same choice in other states is told together with the first."""
WINDING_UP = 90
"""Days after an organisation's end that still belong to its last period."""
NAMED_CONFLICT = 100.0
"""Deaths from which a conflict can give a period its name."""


def history(stories: Stories) -> Section:
    """Return the history, with a subsection for each period in which something happened."""
    timeline, writer = stories.timeline, Writer(stories)
    end = stories.roster.dissolution
    last_day = timeline.last_day if end is None else min(timeline.last_day, int(end["day"]) + WINDING_UP)
    first, last = year_of(timeline.first_day), year_of(last_day)
    count = max(1, min(MOST_PERIODS, (last - first + 1) // FEWEST_YEARS))
    starts = [date(first + round(place * (last - first + 1) / count), 1, 1).toordinal() for place in range(count)]
    periods = []
    for since, until in zip(starts, [*starts[1:], last_day + 1], strict=True):
        days = range(since, until)
        if paragraphs := tuple(_paragraphs(writer, days)):
            span, theme = years(since, until - 1), _theme(stories, days)
            periods.append(Section(f"period-{year_of(since)}", f"{span}: {theme}" if theme else span, paragraphs))
    if paragraphs := tuple(_aftermath(writer, range(last_day + 1, timeline.last_day + 1))):
        periods.append(Section("aftermath", say(timeline.language, "aftermath"), paragraphs))
    nothing = () if periods else (Paragraph([Claim(say(timeline.language, "uneventful"))]),)
    return Section("history", say(timeline.language, "history"), nothing, sections=tuple(periods))


def _paragraphs(writer: Writer, days: range) -> Iterator[Paragraph]:
    """Yield the crises and the organisation's affairs by date, then the background."""
    stories, language = writer.stories, writer.language
    dated = [(story.day, writer.story(story)) for story in stories.told if story.day in days]
    dated += [(group[0].day, writer.paragraph(group)) for group in _groups(_within(stories, stories.affairs, days))]
    yield from (paragraph for _, paragraph in sorted(dated, key=lambda one: one[0]))
    if held := [row for row in stories.timeline.own(kinds.E_EXERCISE) if row["day"] in days]:
        largest = max(held, key=lambda row: row["value"])
        text = say(
            language, "exercise" if len(held) == 1 else "exercises", n=len(held), year=year_of(largest["day"]),
            state=stories.timeline.the_state(largest["who"], int(largest["day"])),
            troops=format_number(largest["value"], language),
        )  # fmt: skip
        yield Paragraph([Claim(text, serials(held))])
    for place, group in enumerate(_even(_within(stories, stories.background, days))):
        yield writer.paragraph(group, "" if place else say(language, "background"))


def _aftermath(writer: Writer, days: range) -> Iterator[Paragraph]:
    """Yield what matters after the organisation has ended: deadly conflicts, new states and the players' decisions."""
    stories, players = writer.stories, {*map(writer.timeline.names.state, writer.timeline.players)}
    yield from (writer.story(story) for story in stories.told if story.day in days and story.dead >= NAMED_CONFLICT)
    items = sorted((*stories.affairs, *stories.background), key=lambda item: int(item.first["serial"]))
    items = [item for item in items if item.kind in NEW_MAP or (item.choice is not None and item.choice["who"] in players)]
    for place, group in enumerate(_even(_within(stories, items, days))):
        yield writer.paragraph(group, "" if place else say(writer.language, "background"))


def _situation(stories: Stories, item: Item) -> str:
    """Return the title of a choice without the state that makes it, or "" if the title does not name that state."""
    state = stories.timeline.state(item.choice["who"], item.day) if item.choice is not None else ""
    return item.text.replace(state, "") if state and state in item.text else ""


def _within(stories: Stories, items: list[Item], days: range) -> list[Item]:
    """Return the items of a period. Like changes of one day are one item, and a recurring event is told only the first time."""
    found, said = list[Item](), set[tuple[str, int]]()
    times = Counter(item.text for item in items)
    for item in items:
        key = (item.text, -1 if item.choice is None else int(item.choice["detail"]))
        is_repeated = key in said and (item.kind in AUTHORED or (item.kind in RECURRING and times[item.text] > OFTEN))
        said.add(key)
        if item.day not in days or is_repeated:
            continue
        situation = _situation(stories, item)
        like = [at for at, one in enumerate(found) if item.day - one.day <= ECHO and _situation(stories, one) == situation]
        if situation and like and item.choice is not None and item.text != found[like[0]].text:
            found[like[0]] = replace(found[like[0]], echoes=(*found[like[0]].echoes, item.choice))
        elif found and item.kind in MERGED and _is_same_change(found[-1], item):
            found[-1] = replace(found[-1], rows=[*found[-1].rows, *item.rows])
        else:
            found.append(item)
    return found


def _is_same_change(earlier: Item, item: Item) -> bool:
    """Return whether two changes of one day and kind affect the same state: garrisons that it loses, or that it gains."""
    sides = ("whom", "who") if item.kind == kinds.E_GARRISON_CHANGED else ("whom",)
    is_shared = any(all(row[side] == item.first[side] for row in earlier.rows) for side in sides)
    return (earlier.kind, earlier.day) == (item.kind, item.day) and is_shared


def _groups(items: list[Item]) -> Iterator[list[Item]]:
    """Split items into paragraphs, at long pauses and where there are too many."""
    start = 0
    for place in range(1, len(items) + 1):
        if place == len(items) or items[place].day - items[place - 1].day > PAUSE:
            yield from _even(items[start:place])
            start = place


def _even(items: list[Item]) -> Iterator[list[Item]]:
    """Split items at their longest pauses until no paragraph is too long."""
    if len(items) > PARAGRAPH:
        place = max(range(2, len(items) - 1), key=lambda at: (items[at].day - items[at - 1].day, -abs(2 * at - len(items))))
        yield from (*_even(items[:place]), *_even(items[place:]))
    elif items:
        yield items


def _theme(stories: Stories, days: range) -> str:
    """Name the two most important things that happened in a period, or return ""."""
    timeline, roster, language = stories.timeline, stories.roster, stories.timeline.language
    themes = []
    is_known = bool(timeline.own(kinds.E_IN_FORCE) or timeline.entry.in_force or roster.in_force > timeline.first_day)
    if roster.is_founded and roster.in_force in days and is_known:
        themes.append(say(language, "foundation"))
    gone = [one for one in roster.spells if one.ended is not None and one.ended["day"] in days and roster.is_founded]
    if roster.dissolution is not None and roster.dissolution["day"] in days:
        themes.append(say(language, "dissolution"))
    elif gone:
        themes.append(
            say(language, "departure" if len(gone) == 1 else "departures", state=timeline.the_state(gone[0].state, days[0]))
        )
    forces = [force for force in roster.operations if force.raised["day"] in days]
    host = max(forces, key=lambda force: force.troops).raised["who"] if forces else -1
    if forces:
        themes.append(say(language, "operation", state=timeline.the_state(host, days[0])))
    fights = [one for one in stories.told if one.day in days and one.dead >= NAMED_CONFLICT and host not in one.parties]
    if fights := [one for one in fights if any(roster.concerns(state, one.day) for state in one.parties)]:
        row = max(fights, key=lambda one: one.dead).opened
        state, other = (timeline.the_state(row[side], int(row["day"])) for side in ("who", "whom"))
        is_between = other and row["detail"] in (kinds.AGGRESSION, kinds.BORDER_CLASH)
        themes.append(say(language, "war" if is_between else "conflict", state=state, other=other))
    if any(one.began is not None and one.began["day"] in days and one.began["day"] > roster.in_force for one in roster.spells):
        themes.append(say(language, "enlargement"))
    if any(row["who"] < 0 and row["day"] in days for row in timeline.own(kinds.E_AMENDED)):
        themes.append(say(language, "reform"))
    return sentence_case(", ".join(themes[:2]))
