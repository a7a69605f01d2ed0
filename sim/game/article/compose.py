"""Compose the article of a timeline: its lead, infobox, sections and sources."""

from collections.abc import Iterable, Iterator
from math import inf

import numpy as np

from sim.game.article import tables
from sim.game.article.document import Article, Claim, Paragraph, serials
from sim.game.article.passages import NAMED_CONFLICT
from sim.game.article.periods import history
from sim.game.article.prose import closed
from sim.game.article.roster import Roster
from sim.game.article.stories import Stories
from sim.game.article.timeline import Timeline
from sim.game.article.words import count_words, long_date, say, table_date, year_of, years
from sim.game.core.objectives import localised_text
from sim.narration.facts import FOUGHT
from sim.narration.names import sentence_case
from sim.rules.vocab import kinds
from sim.utils.language.translation import format_number, list_names

MOST_NAMED = 12
"""The most members that the first sentence names."""


def compose(timeline: Timeline) -> Article:
    """Return the article about the timeline's organisation, in the language of the timeline."""
    roster, language = Roster(timeline), timeline.language
    stories, members = Stories(timeline, roster), tables.membership(timeline, roster)
    sections = (
        history(stories), tables.operations(stories), tables.garrisons(timeline), tables.charter(stories), members,
        tables.secretaries(stories),
    )  # fmt: skip
    kept = tuple(one for one in sections if one.paragraphs or one.rows or one.sections)
    listed_states = {row.anchor for table in members.sections for row in table.rows}
    anchors = {
        name: f"state-{state}" if f"state-{state}" in listed_states else ""
        for state in range(len(timeline.names.states))
        for day in (0, timeline.last_day)
        for name in timeline.inflections(timeline.state(state, day))
    }
    premise = [Claim(stories.narratives.premise)] if stories.narratives.premise else []
    headed = {paragraph.anchor for period in sections[0].sections for paragraph in period.paragraphs}
    record = [*_record(stories), *_deadliest(stories, headed)]
    lead = tuple(map(Paragraph, (premise, [*_identity(timeline, roster)], record, [*_ending(stories)])))
    return Article(
        language, _title(timeline), say(language, "subtitle", title=localised_text(timeline.scenario.title, "", language)),
        tuple(one for one in lead if one.claims), tuple(_infobox(stories, {one.anchor for one in kept})), kept,
        tuple(_notes(timeline)), anchors,
    )  # fmt: skip


def _title(timeline: Timeline) -> str:
    """Return the organisation's full name or, if it is yet to get that name, what it is called on the last day."""
    is_early = any(since > timeline.last_day for since in timeline.names.texts.get(("shorts", timeline.subject), {}))
    name = timeline.called(timeline.last_day) if is_early else timeline.names.text("organisations", timeline.focus)
    return sentence_case(name.removeprefix("the ").removeprefix("The "))


def _states(timeline: Timeline, states: Iterable[int], day: int | None = None) -> str:
    ordered = sorted(states, key=lambda state: timeline.state(state, day))
    return list_names([timeline.the_state(state, day) for state in ordered], timeline.language)


def _identity(timeline: Timeline, roster: Roster) -> Iterator[Claim]:
    """Yield what the organisation is, and how it began."""
    language, members, name = timeline.language, roster.members, _title(timeline)
    short = timeline.called(timeline.last_day).removeprefix("the ")
    full = timeline.names.text("organisations", timeline.focus)
    name = say(language, "full name", name=name) if " " in full else name
    name += f" ({short})" if short.casefold() not in name.casefold() else ""
    kind = say(language, timeline.entry.kind if timeline.entry.kind in ("alliance", "union") else "organisation")
    key = {0: "was", 1: "is rump"}.get(len(members), "is" if len(members) <= MOST_NAMED else "is large")
    last = long_date(language, timeline.last_day)
    fields = {"name": name, "kind": kind, "states": _states(timeline, members), "date": last}
    if (end := roster.dissolution) is None:
        yield Claim(say(language, key if roster.is_founded else "proposed", **fields, **count_words(language, len(members))))
    else:
        fields |= {"date": long_date(language, end["day"])}
        yield Claim(say(language, "dissolved", **fields, **count_words(language, len(roster.former))), serials([end]))
    if first := _founders(timeline, roster):
        day = int(first[0]["day"])
        states = _states(timeline, (int(row["who"]) for row in first), day)
        yield Claim(
            say(language, "signed" if len(first) > 1 else "proposed by", date=long_date(language, day), states=states),
            serials(first),
        )
    if _knows_founding(timeline, roster):
        yield Claim(
            say(language, "took effect", date=long_date(language, roster.in_force)), serials(timeline.own(kinds.E_IN_FORCE))
        )
    for key, status in (("is frozen", kinds.FROZEN), ("is suspended", kinds.SUSPENDED)):
        if inactive := [state for state in roster.inactive if roster.statuses[state] == status]:
            yield Claim(closed(say(language, key, states=_states(timeline, inactive))))
    if former := roster.former:
        ends = serials(one.ended for one in roster.spells if one.ended is not None and one.state in former)
        yield Claim(
            closed(say(language, "has left" if end is None else "members were", states=_states(timeline, former))),
            ends,
        )


def _founders(timeline: Timeline, roster: Roster) -> list[np.record]:
    """Return the rows of the first day's signatures, if the history includes that day."""
    signed = [row for row in timeline.own(kinds.E_SIGNED) if row["day"] < roster.in_force]
    earlier = any(seat.status != "outside" for seat in timeline.entry.members.values())
    is_whole = timeline.first_day == timeline.scenario.span.first.toordinal()
    return [row for row in signed if row["day"] == signed[0]["day"] and is_whole and not earlier]


def _knows_founding(timeline: Timeline, roster: Roster) -> bool:
    """Return whether the day on which the treaty took effect is known. Without one, the engine takes the first day."""
    is_default = roster.in_force == timeline.scenario.span.first.toordinal() and timeline.entry.in_force is None
    return roster.is_founded and (not is_default or bool(timeline.own(kinds.E_IN_FORCE)))


def _record(stories: Stories) -> Iterator[Claim]:
    """Yield what the organisation was asked to do, and what it did."""
    timeline, roster, language = stories.timeline, stories.roster, stories.timeline.language
    if not roster.is_founded:
        return
    if year_of(roster.in_force) < year_of(timeline.first_day):
        yield Claim(say(language, "record since", year=year_of(timeline.first_day)))
    appeals = [row for row in timeline.own(kinds.E_APPEAL) if row["detail"] > kinds.CONSULTATION]
    crises = len({int(row["subject"]) for row in appeals})
    is_for_help = bool(appeals) or timeline.entry.kind != "union"  # nobody expects a union to be asked
    if is_for_help:
        yield Claim(
            say(language, {0: "no appeals", 1: "appeal"}.get(crises, "appeals"), **count_words(language, crises)),
            serials(appeals),
        )
    if forces := roster.operations:
        largest = max(forces, key=lambda force: force.troops)
        day = int(largest.raised["day"])
        text = say(
            language, "one force" if len(forces) == 1 else "forces", **count_words(language, len(forces)), year=year_of(day),
            troops=format_number(largest.troops, language), state=timeline.the_state(largest.raised["who"], day),
        )  # fmt: skip
        yield Claim(text, serials([*(force.raised for force in forces), *largest.arrivals]))
    elif is_for_help:
        yield Claim(say(language, "no troops"))
    if len(held := timeline.own(kinds.E_EXERCISE)) > 1:
        yield Claim(say(language, "exercises", **count_words(language, len(held))), serials(held))


def _deadliest(stories: Stories, anchors: set[str]) -> Iterator[Claim]:
    """Yield the deadliest of all the conflicts on the page, given their anchors. One that goes on has no toll yet."""
    language, shown = stories.timeline.language, [one for one in stories.told if one.anchor in anchors and not one.is_peripheral]
    worst = max(shown, key=lambda one: one.record.dead, default=None)
    if worst is not None and worst.record.ending is not None and worst.record.dead >= NAMED_CONFLICT:
        is_open = any(one.record.ended_on is None and one.record.kind in FOUGHT for one in stories.told)
        name = stories.wording.crisis_name(worst.record.opening, worst.record.dead)
        name, span = name[0].lower() + name[1:], years(worst.record.day, worst.record.ending["day"])
        dead, year = format_number(worst.record.dead, language), year_of(stories.timeline.last_day)
        is_outdone = any(one.record.dead > worst.record.dead for one in stories.crises.by_serial.values())
        if is_open and is_outdone:
            return
        key = "deadliest near" if is_outdone else "deadliest ended" if is_open else "deadliest"
        text = say(language, key, name=name, years=span, dead=dead, year=year)
        yield Claim(text, serials([worst.record.opening, worst.record.ending]), worst.anchor, name)


def _ending(stories: Stories) -> Iterator[Claim]:
    """Yield the state of affairs at the end, in the words of the named ending. The infobox has its title."""
    timeline = stories.timeline
    if (ending := timeline.ending) is not None:
        title = say(timeline.language, "outcome", title=localised_text(ending.title, "", timeline.language))
        yield Claim(closed(stories.narratives.of_ending(ending) or title))


def _infobox(stories: Stories, sections: set[str]) -> Iterator[tuple[str, Claim]]:
    timeline, roster = stories.timeline, stories.roster
    language, state = timeline.language, timeline.world.organisations[timeline.focus]

    def line(key: str, text: str, link: str = "", events: tuple[int, ...] = ()) -> tuple[str, Claim]:
        return say(language, key), Claim(text, events, link if link in sections else "")

    def names(states: list[int]) -> str:
        return ", ".join(sorted(map(timeline.state, states)))

    if first := _founders(timeline, roster):
        yield line("treaty signed", table_date(language, first[0]["day"]), events=serials(first))
    if _knows_founding(timeline, roster):
        yield line("founded", table_date(language, roster.in_force), events=serials(timeline.own(kinds.E_IN_FORCE)))
    elif roster.is_founded:
        yield line("founded", say(language, "by", year=year_of(roster.in_force)))
    else:
        yield line("status", say(language, "not founded"))
    if (end := roster.dissolution) is not None:
        yield line("dissolved on", table_date(language, end["day"]), events=serials([end]))
    if timeline.entry.headquarters and (roster.members or end is not None):
        yield line("seat", localised_text(timeline.entry.headquarters, "", language))
    if roster.is_founded and end is None:
        yield line("members", f"{len(roster.members)}: {names(roster.members)}" if roster.members else say(language, "none"))
    associates = roster.having(kinds.OBSERVER, kinds.PARTNER)
    suspended = [one for one in roster.inactive if one not in roster.members]
    groups = {"status suspended": suspended, "former": roster.former, "signatories": roster.signatories, "associates": associates}
    for key, states in groups.items():
        if states:
            yield line(key, names(states))
    for government in sorted(roster.own_governments) if end is None else ():
        if timeline.world.states["present"][government] and (head := stories.collector.leader(government, inf)):
            yield line("head", head)
    if state["leading"] in roster.members:
        yield line("leading", timeline.state(state["leading"]))
    if state["secretary"] >= 0 and roster.members and ("secretaries" in sections or not _gets_office_later(timeline)):
        name, home = stories.collector.secretary(inf), state["secretary"]
        holder = say(language, "holder", name=name, state=timeline.state(home))
        yield line("secretary", holder if name else say(language, "from state", state=timeline.the_state(home)), "secretaries")
    if roster.operations or (roster.is_founded and timeline.entry.kind != "union"):
        yield line("operations", str(len(roster.operations) or say(language, "none")), "operations")
    if timeline.ending is not None:
        yield line("ending", localised_text(timeline.ending.title, "", language))
    yield line("as of", table_date(language, timeline.last_day))


def _gets_office_later(timeline: Timeline) -> bool:
    """Return whether the office is yet to be filled for the first time, by the state that the scenario starts with."""
    first = timeline.names.state(timeline.entry.secretary)
    return any(tables.appointee(timeline, event) == first for event in range(len(timeline.names.events)))


def _notes(timeline: Timeline) -> Iterator[str]:
    language, scenario = timeline.language, timeline.scenario
    yield say(language, "simulated", title=localised_text(scenario.title, "", language), seed=timeline.seed)
    if timeline.replayed_until:
        yield say(language, "replayed", date=long_date(language, timeline.replayed_until))
    if timeline.first_day > scenario.span.first.toordinal():
        yield say(language, "begins late", date=long_date(language, timeline.first_day))
    if timeline.players:
        states = _states(timeline, map(timeline.names.state, timeline.players))
        yield say(language, "played", date=long_date(language, timeline.replayed_until or timeline.first_day), states=states)
    if scenario.credit:
        yield localised_text(scenario.credit, "", language)
