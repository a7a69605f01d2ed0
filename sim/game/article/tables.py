"""The tables of an article: operations, garrisons, changes of the charter, members and secretaries general."""

from collections.abc import Iterable
from itertools import groupby

import numpy as np

from sim.game.article.document import Claim, Section, TableRow, serials
from sim.game.article.roster import Roster, Spell
from sim.game.article.stories import Stories
from sim.game.article.timeline import Timeline
from sim.game.article.words import say, table_date, year_of
from sim.game.core.objectives import localised_text
from sim.narration.appeals import ADOPTED
from sim.narration.names import describe_clause, instrument_words, sentence_case
from sim.narration.sentences import script_text
from sim.rules.vocab import kinds
from sim.scenario.models.effects import bodies, unconditional
from sim.scenario.models.effects.organisations import Office
from sim.utils.language.translation import format_number
from sim.utils.placeholders import fill_placeholders

REASONS = {kinds.E_NOT_RENEWED: "not renewed", kinds.E_EXPELLED: "expelled", kinds.E_STATE_ENDED: "ended"}
NOTHING = Claim("")


def _table(timeline: Timeline, key: str, columns: Iterable[str], rows: Iterable[TableRow]) -> Section:
    """Return a section with a table, without the columns that are empty."""
    titles, found = [say(timeline.language, column) for column in columns], list(rows)
    used = [place for place in range(len(titles)) if any(row.cells[place].text for row in found)]
    kept = tuple(row._replace(cells=tuple(row.cells[place] for place in used)) for row in found)
    return Section(key, say(timeline.language, key), columns=tuple(titles[place] for place in used), rows=kept)


def _day(timeline: Timeline, row: np.record) -> Claim:
    return Claim(table_date(timeline.language, row["day"]), serials([row]))


def operations(stories: Stories) -> Section:
    """Return the table of the organisation's forces."""
    timeline, language, rows = stories.timeline, stories.timeline.language, []
    for force in stories.roster.operations:
        raised, came = force.raised, serials(force.arrivals)
        day, story = int(raised["day"]), stories.crises.by_serial.get(force.crisis)
        senders = [f"{timeline.state(one.state, day)} {format_number(one.troops, language)}" for one in force.contingents]
        cells = (
            Claim(timeline.state(raised["who"], day), serials([raised]), story.anchor if story is not None else ""),
            _day(timeline, raised),
            _day(timeline, force.gone) if force.gone is not None else Claim(say(language, "present")),
            Claim(sentence_case(instrument_words(int(raised["detail"]), language).removeprefix("the ")), serials([raised])),
            Claim(format_number(force.troops, language), came),
            NOTHING if timeline.entry.one_army else Claim(", ".join(senders), came),
        )
        rows.append(TableRow(cells))
    return _table(timeline, "operations", ("host", "from", "until", "force", "troops", "contingents"), rows)


def garrisons(timeline: Timeline) -> Section:
    """Return the table of the scenario's garrisons that still have troops, with the government that each obeys."""
    names, rows = timeline.names, []
    for place, row in enumerate(timeline.world.garrisons[: len(names.garrisons)]):
        if row["troops"] >= 1.0:
            location, commander = timeline.state(row["location"]), timeline.state(row["commander"])
            cells = (names.text("garrisons", place), location, format_number(row["troops"], timeline.language), commander)
            rows.append(TableRow(tuple(map(Claim, cells))))
    return _table(timeline, "garrison table", ("garrison", "host", "troops", "commander"), rows)._replace(anchor="garrisons")


def decisions(stories: Stories) -> Section:
    """Return the table of the choices and card answers that have no narrative."""
    timeline, language, rows = stories.timeline, stories.timeline.language, []
    for item in (one for one in stories.headlines if one.kind == kinds.E_CHOSEN):
        if (card := item.card) is not None:
            whom = {"whom": timeline.state(card.whom, item.day)}
            texts = [
                fill_placeholders(localised_text(one, "", language), whom) for one in (card.situation.title, card.entry.title)
            ]
        else:
            question = timeline.names.title(item.event, is_plain=False) or script_text(
                timeline.names, "choices", item.event, None, language
            )
            texts = [question, script_text(timeline.names, "options", item.event, int(item.first["detail"]), language)]
        cells = (table_date(language, item.day), timeline.state(item.who, item.day), *texts)
        rows.append(TableRow(tuple(Claim(text, serials(item.rows)) for text in cells)))
    return _table(timeline, "decisions", ("date", "state", "question", "decision"), rows)


def chronology(stories: Stories) -> Section:
    """Return the table of the events that have a title or a message, but no narrative. Each appears once."""
    timeline, rows = stories.timeline, dict[str, TableRow]()
    for item in (one for one in stories.headlines if one.kind != kinds.E_CHOSEN):
        text = item.matter.text or timeline.names.message(item.event, int(item.first["detail"]), timeline.language) or ""
        rows.setdefault(text, TableRow((_day(timeline, item.first), Claim(text, serials(item.rows)))))
    return _table(timeline, "chronology", ("date", "event"), (row for text, row in rows.items() if text))


def _amending_event(stories: Stories, row: np.record) -> np.record | None:
    """Return the row of the scripted event that made an amendment, if there is one."""
    timeline, effects = stories.timeline, stories.collector.effects
    before = [one for one in timeline.rows if one["day"] == row["day"] and one["serial"] < row["serial"]]
    cause = next((one for one in reversed(before) if one["kind"] in (kinds.E_HAPPENED, kinds.E_PASSED)), None)
    if cause is None or cause["kind"] == kinds.E_PASSED or cause["subject"] >= len(effects):
        return None
    return cause if "amend" in effects[cause["subject"]] else None


def amendments(stories: Stories) -> list[np.record]:
    """Return the rows of the organisation's amendments, without those of an event that is kept out of the article."""
    made = ((row, _amending_event(stories, row)) for row in stories.timeline.own(kinds.E_AMENDED) if row["who"] < 0)
    return [row for row, cause in made if cause is None or not stories.narratives.is_left_out(int(cause["subject"]))]


def charter(stories: Stories) -> Section:
    """Return the table of amendments, with a row for each day."""
    timeline, language, rows = stories.timeline, stories.timeline.language, []
    for day, group in groupby(amendments(stories), key=lambda row: int(row["day"])):
        changes = list(group)
        cause = _amending_event(stories, changes[0])
        clauses = (describe_clause(int(row["detail"]), float(row["value"]), timeline.names, language) for row in changes)
        occasion = NOTHING if cause is None else Claim(sentence_case(stories.narratives.of_event(cause)), serials([cause]))
        for vote, _ in timeline.rulings if not occasion.text and day >= timeline.replayed_until else ():
            if (vote.day, vote.organisation, vote.matter) == (day, timeline.focus, kinds.AMENDMENT) and vote.verdict in ADOPTED:
                passed = [row for row in timeline.own(kinds.E_PASSED) if row["subject"] == vote.serial]
                occasion = Claim(say(language, "council vote", yes=vote.yes, no=vote.no), serials(passed))
        text = "\n".join(dict.fromkeys(map(sentence_case, clauses)))
        rows.append(TableRow((_day(timeline, changes[0]), Claim(text, serials(changes)), occasion)))
    return _table(timeline, "charter", ("date", "change", "occasion"), rows)


def _began(timeline: Timeline, roster: Roster, spell: Spell) -> Claim:
    """Return the first day of a membership. Nobody is a member before the treaty takes effect."""
    if roster.in_force > timeline.first_day and (spell.began is None or spell.began["day"] < roster.in_force):
        return Claim(table_date(timeline.language, roster.in_force), serials(timeline.own(kinds.E_IN_FORCE)))
    if spell.began is None and timeline.entry.in_force is not None and roster.in_force == timeline.first_day:
        return Claim(table_date(timeline.language, roster.in_force))
    if spell.began is None:
        return Claim(say(timeline.language, "by", year=year_of(timeline.first_day)))
    return _day(timeline, spell.began)


def membership(timeline: Timeline, roster: Roster) -> Section:
    """Return the tables of members, of memberships that have ended, and of states with a lesser status."""
    language = timeline.language

    def row_of(state: int, since: Claim | None = None) -> TableRow:
        changes = [row for row in roster.changes if row["who"] == state][-1:]
        status = roster.statuses[state] if state not in roster.signatories else kinds.SIGNATORY
        label = "" if status == kinds.SIGNATORY else say(language, f"status {kinds.SEAT_STATUSES[status]}")
        since = since or (_day(timeline, changes[0]) if changes else Claim(say(language, "by", year=year_of(timeline.first_day))))
        return TableRow((Claim(timeline.state(state)), since, Claim(label, serials(changes))), f"state-{state}")

    seated = {*roster.members, *roster.inactive}
    spells = sorted(roster.spells, key=lambda one: 0 if one.began is None else max(one.began["day"], roster.in_force))
    current = [row_of(one.state, _began(timeline, roster, one)) for one in spells if one.ended is None and one.state in seated]
    former, anchored = [], {*seated, *roster.signatories, *roster.having(kinds.OBSERVER, kinds.PARTNER)}
    for one in spells:
        if one.ended is not None and one.ended["day"] >= roster.in_force:
            reason = Claim(say(language, REASONS.get(int(one.ended["kind"]), "left")), serials([one.ended]))
            cells = (Claim(timeline.state(one.state)), _began(timeline, roster, one), _day(timeline, one.ended), reason)
            former.append(TableRow(cells, "" if one.state in anchored else f"state-{one.state}"))
            anchored.add(one.state)
    columns = ("state", "since", "status")
    tables = (
        _table(timeline, "members", columns, current),
        _table(timeline, "former", ("state", "from", "until", "reason"), former),
        _table(timeline, "signatories", columns, map(row_of, roster.signatories)),
        _table(timeline, "associates", columns, map(row_of, roster.having(kinds.OBSERVER, kinds.PARTNER))),
    )
    return Section("membership", say(language, "membership"), sections=tuple(one for one in tables if one.rows))


def appointee(timeline: Timeline, event: int) -> int | None:
    """Return the state whose candidate a scripted event makes secretary general, or None if it appoints nobody."""
    if event < len(timeline.names.events):
        for body in bodies(unconditional(timeline.scenario.events[timeline.names.events[event]].do)):
            if isinstance(body, Office) and (body.organisation, body.office) == (timeline.subject, "secretary"):
                return timeline.names.state(body.to)
    return None


def secretaries(stories: Stories) -> Section:
    """Return the table of appointments. Where a secretary general has no name, the title of the event stands for it."""
    timeline, by_day = stories.timeline, dict[int, tuple[np.record, int, str]]()
    holder = timeline.names.state(timeline.entry.secretary)
    for row in timeline.rows:
        day = int(row["day"])
        if row["kind"] == kinds.E_HAPPENED and (state := appointee(timeline, int(row["subject"]))) is not None:
            # The engine logs no appointment if the office stays with the same state.
            if state == holder or any(one["day"] == day and one["who"] == state for one in timeline.own(kinds.E_SECRETARY)):
                by_day[day] = row, state, timeline.names.title(int(row["subject"]), is_plain=bool(row["detail"]))
        elif row["kind"] == kinds.E_SECRETARY and row["organisation"] == timeline.focus and row["who"] >= 0:
            is_new, holder = row["who"] != holder or not by_day, int(row["who"])
            if is_new and not (day in by_day and by_day[day][1] == holder):
                by_day[day] = row, holder, ""
    terms = list(by_day.values())
    ends = [*(_day(timeline, row) for row, _, _ in terms[1:]), Claim(say(timeline.language, "present"))]
    rows = []
    for (row, state, note), end in zip(terms, ends, strict=False):
        day = int(row["day"])
        name = stories.collector.secretary(max(one["serial"] for one in timeline.rows if one["day"] == day))
        cells = (Claim(name), Claim(timeline.state(state, day)), _day(timeline, row), end, Claim("" if name else note))
        rows.append(TableRow(cells))
    if rows and (first := stories.collector.secretary(0)):
        home = timeline.state(timeline.names.state(timeline.entry.secretary), timeline.first_day)
        since = _began(timeline, stories.roster, Spell(-1, None))
        rows.insert(0, TableRow((Claim(first), Claim(home), since, rows[0].cells[2], NOTHING)))
    return _table(timeline, "secretaries", ("name", "nationality", "from", "until", "note"), rows)
