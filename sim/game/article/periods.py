"""The history section: periods of a few years, each named after what happened in it."""

from collections import Counter
from collections.abc import Iterator
from dataclasses import replace
from datetime import date

from sim.game.article import tables
from sim.game.article.document import Claim, Paragraph, Section, serials
from sim.game.article.items import Item
from sim.game.article.passages import NAMED_CONFLICT, Passage, last_day_told, passages
from sim.game.article.prose import Writer, closed
from sim.game.article.stories import Stories
from sim.game.article.threads import by_thread
from sim.game.article.words import say, year_of, years
from sim.game.core.objectives import localised_text
from sim.narration.names import sentence_case
from sim.rules.vocab import kinds
from sim.utils.language.translation import list_names

MOST_PERIODS, FEWEST_YEARS = 7, 2
FEWEST_ITEMS = 5
"""A period with fewer items is joined to its neighbour."""


def history(stories: Stories) -> Section:
    """Return the history, with a subsection for each period, and tables of what has no narrative."""
    timeline, writer, told, last_day = stories.timeline, Writer(stories), passages(stories), last_day_told(stories)
    periods, used = [], set[str]()
    for days, own in _periods(told, timeline.first_day, last_day):
        ordered = by_thread(stories, own)
        themes = _themes(stories, days, ordered)
        themes = [one for one in themes if one not in used][:2] or themes[:1]  # a heading should tell its period apart
        used.update(themes)
        paragraphs = writer.period(ordered)
        cited = {serial for one in paragraphs for claim in one.claims for serial in claim.events}
        closing = [*_orders(stories, days, cited), *_successions(stories, days)]
        if len(closing) == 1 and paragraphs[-1].heading is None:
            paragraphs[-1].claims.extend(closing)
        elif closing:
            paragraphs.append(Paragraph(closing))
        periods.append(Section(f"period-{year_of(days[0])}", _heading(timeline.language, days, themes), tuple(paragraphs)))
    if later := [one for one in told if one.day > last_day]:
        periods.append(Section("aftermath", say(timeline.language, "aftermath"), tuple(writer.period(later))))
    periods += [one for one in (tables.decisions(stories), tables.chronology(stories)) if one.rows]
    nothing = () if periods else (Paragraph([Claim(say(timeline.language, "uneventful"))]),)
    return Section("history", say(timeline.language, "history"), nothing, sections=tuple(periods))


def _periods(told: list[Passage], first_day: int, last_day: int) -> list[tuple[range, list[Passage]]]:
    """Divide the years evenly, and join the periods in which little happened to their neighbours."""
    first, last = year_of(first_day), year_of(last_day)
    count = max(1, min(MOST_PERIODS, (last - first + 1) // FEWEST_YEARS))
    starts = [date(first + round(place * (last - first + 1) / count), 1, 1).toordinal() for place in range(count)]

    def within(days: range) -> list[Passage]:
        return [one for one in told if one.day in days]

    def is_thin(days: range) -> bool:
        return sum(len(one.items) for one in within(days)) < FEWEST_ITEMS

    spans: list[range] = []
    for days in map(range, starts, [*starts[1:], last_day + 1]):
        spans[-1:] = [range(spans[-1].start, days.stop)] if spans and is_thin(spans[-1]) else [*spans[-1:], days]
    if len(spans) > 1 and is_thin(spans[-1]):
        spans[-2:] = [range(spans[-2].start, spans[-1].stop)]
    return [(days, own) for days in spans if (own := within(days))]


def _heading(language: str, days: range, themes: list[str]) -> str:
    joint = say(language, "two themes", first="", second="")
    theme = ("; " if " " in themes[0] or joint in themes[-1] else joint).join(themes)
    return f"{years(days[0], days[-1])}: {sentence_case(theme)}"


def _orders(stories: Stories, days: range, cited: set[int]) -> Iterator[Claim]:
    """Sum up the players' orders for convoys, garrisons and budgets that are not yet `cited`, in a sentence for each kind."""
    language, groups = stories.timeline.language, dict[tuple[int, int], list[Item]]()
    for item in (one for one in stories.orders if one.day in days and one.who in stories.players):
        if item.day >= stories.timeline.replayed_until and int(item.serial) not in cited:
            groups.setdefault((item.who, item.kind), []).append(item)
    for items in groups.values():
        rows, first, last = [row for item in items for row in item.rows], year_of(items[0].day), year_of(items[-1].day)
        for clause in stories.wording.clauses(replace(items[0], rows=rows)):
            text = say(language, "in year" if first == last else "between years", text=clause, first=first, last=last)
            yield Claim(closed(text), serials(rows))


def _successions(stories: Stories, days: range) -> Iterator[Claim]:
    """Yield one sentence on the orderly changes of leader that a period has not mentioned."""
    timeline, language, wording = stories.timeline, stories.timeline.language, stories.wording
    latest = {item.who: item for item in stories.successions if item.day in days}.values()
    items = {name: item for item in latest if (name := wording.change_of_leader(item)[1]) not in wording.named_in_period}
    leaders = [
        say(language, "leader at head", name=name, whose=timeline.called(item.day))
        if item.who in stories.roster.own_governments
        else say(language, "leader in", name=name, state=timeline.the_state(item.who, item.day))
        for name, item in items.items()
    ]
    if items:
        text = say(language, "new leaders" if len(items) > 1 else "new leader", leaders=list_names(leaders, language))
        yield Claim(text, serials(one.first for one in items.values()))


def _themes(stories: Stories, days: range, told: list[Passage]) -> list[str]:
    """Name what happened in a period, the most important first."""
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
        mission = "defence of" if timeline.is_landless(host) else "operation"
        themes.append(say(language, mission, state=timeline.the_state(host, days[0])))
    fights = [
        one for one in stories.told if one.record.day in days and one.record.dead >= NAMED_CONFLICT and host not in one.parties
    ]
    if fights := [
        one for one in fights if not one.is_peripheral and any(roster.concerns(state, one.record.day) for state in one.parties)
    ]:
        row = max(fights, key=lambda one: one.record.dead).record.opening
        state, other = (timeline.the_state(row[side], int(row["day"])) for side in ("who", "whom"))
        is_between = other and row["detail"] in (kinds.AGGRESSION, kinds.BORDER_CLASH)
        at_home = "revolt" if timeline.is_landless(int(row["who"])) else "conflict"
        themes.append(say(language, "war" if is_between else at_home, state=state, other=other))
    named = {one.thread for one in told if one.story and (host in one.story.parties or any(one.story is war for war in fights))}
    sizes = Counter(one.thread for one in told for _ in one.items if one.thread and one.thread not in named)
    titles = (stories.script.threads[thread].title for thread, _ in sizes.most_common())
    themes += [localised_text(title, "", language) for title in titles if title]
    if any(one.began is not None and one.began["day"] in days and one.began["day"] > roster.in_force for one in roster.spells):
        themes.append(say(language, "enlargement"))
    if any(row["day"] in days for row in tables.amendments(stories)):
        themes.append(say(language, "reform"))
    crises = [one.story for one in told if one.story is not None]
    if not themes and crises:
        worst = max(crises, key=lambda one: one.record.dead)
        return [stories.wording.crisis_name(worst.record.opening, worst.record.dead)]
    return themes or [say(language, "politics")]
