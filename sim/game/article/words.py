"""The article's own sentences, labels and dates. The catalogues translate `TEXTS` under the context `CONTEXT`."""

from datetime import date

from sim.game.article.phrases import PHRASES
from sim.utils.dates import format_date
from sim.utils.language.messages import Message
from sim.utils.language.translation import translate

CONTEXT = "article"
TEXTS = {
    # Labels
    "subtitle": "From the timeline “{title}”", "contents": "Contents", "history": "History", "operations": "Operations",
    "charter": "Changes of the charter", "membership": "Membership", "members": "Members", "former": "Former members",
    "signatories": "Signatories", "associates": "Observers and partners", "secretaries": "Secretaries general",
    "secretary": "Secretary general", "sources": "Sources", "founded": "Founded", "treaty signed": "Treaty signed",
    "dissolved on": "Dissolved", "aftermath": "Aftermath", "garrison table": "Garrisons on the last day", "garrison": "Garrison",
    "commander": "Obeys", "wasteland": "Wasteland", "seat": "Seat", "leading": "Leading power", "ending": "Outcome",
    "as of": "As of", "state": "State", "since": "Since", "from": "From", "until": "Until", "status": "Status",
    "reason": "Reason", "date": "Date", "change": "Change", "occasion": "Occasion", "host": "Place", "force": "Force",
    "troops": "Troops", "contingents": "Contingents", "nationality": "Nominated by", "note": "Note", "none": "None",
    "map": "The organisation on {date}", "not founded": "Not founded", "from state": "From {state}", "by": "{year} or earlier",
    "present": "present", "council vote": "Vote of the council, {yes} to {no}",
    "status member": "Member", "status leaving": "Has given notice", "status frozen": "Participation frozen",
    "status suspended": "Suspended", "status observer": "Observer", "status partner": "Partner",
    "inactive": "Frozen or suspended", "left": "Withdrew", "not renewed": "Did not renew or ratify", "expelled": "Expelled",
    "ended": "Ceased to exist", "decisions": "Other decisions", "chronology": "Chronology", "event": "Event",
    "question": "Question", "decision": "Decision", "head": "Head", "name": "Name", "holder": "{name} ({state})",
    # The lead
    "alliance": "an alliance", "union": "a union", "organisation": "an organisation",
    "full name": "The {name}",
    "is": "{name} is {kind} of {count} {n:one=state|other=states}: {states}.",
    "is large": "{name} is {kind} of {n} states.",
    "is rump": "{name} is {kind} whose only member is {states}.",
    "was": "{name} was {kind} that has no members left.",
    "dissolved": "{name} was {kind} of {count} {n:one=state|other=states} that lasted until {date}.",
    "members were": "Its {states:sg=only member was|pl=members were} {states}.",
    "proposed": "{name} is a proposed organisation whose treaty had not taken effect by {date}.",
    "signed": "Its treaty was first signed on {date}, by {states}.",
    "took effect": "The treaty took effect on {date}.",
    "has left": "{states} {states:sg=is a former member|pl=are former members}.",
    "is suspended": "The membership of {states} is suspended.",
    "is frozen": "{states} {states:sg=has frozen its|pl=have frozen their} participation.",
    "proposed by": "Its treaty was proposed by {states} on {date}.",
    "record since": "This account begins in {year}, and its counts leave out the years before.",
    "appeal": "It was asked for help in one crisis.",
    "appeals": "It was asked for help in {count} {n:one=crisis|other=crises}.",
    "no appeals": "No state asked it for help.",
    "no troops": "It never sent troops.",
    "exercises": "Its members held {count} joint {n:one=exercise|other=exercises}.",
    "one force": "Its only deployment was of {troops} troops to {state} in {year}.",
    "forces": "It deployed {count} {n:one=force|other=forces}; the largest, of {troops} troops, went to {state} in {year}.",
    "deadliest": "The deadliest conflict of the period was the {name} ({years}), with {dead} dead.",
    "deadliest ended": "Of the conflicts that had ended by {year}, the deadliest was the {name} ({years}), with {dead} dead.",
    "deadliest near": "The deadliest fighting to concern it was the {name} ({years}), with {dead} dead.",
    "outcome": "This history ends as “{title}”.",
    "counts": "two three four five six seven eight nine ten eleven twelve",
    # The history
    "uneventful": "Nothing of note is recorded in this time.",
    "dissolution": "dissolution", "foundation": "foundation", "enlargement": "enlargement", "departure": "departure of {state}",
    "departures": "departures", "operation": "operation in {state}", "conflict": "conflict in {state}",
    "revolt": "revolt against {state}", "defence of": "defence of {state}",
    "war": "conflict between {other} and {state}", "reform": "changes of the charter",
    "politics": "political developments", "two themes": "{first} and {second}",
    # The sources
    "simulated": (
        "This is an alternate history, simulated by Article 4 from the scenario “{title}” with seed {seed}. Every statement "
        "comes from that scenario or that run; none is a source for real events."
    ),
    "replayed": (
        "The time before {date} is replayed from the scenario's record. What the record does not fix, such as the exact "
        "requests and the numbers of troops and dead, is the model's."
    ),
    "begins late": "The history begins on {date}, because this version does not reproduce the earlier years of the saved game.",
    "played": "Governed by a player from {date}: {states}.",
    **PHRASES,
}  # fmt: skip
DAY, DAY_OF_YEAR = Message("{d} {MMMM}", context="date"), Message("{d} {MMMM} {y}", context="date in a sentence")
MONTH, MONTH_OF_YEAR = Message("{LLLL}", context="date after 'in'"), Message("{LLLL} {y}", context="date after 'in'")
TABLE_DAY = Message("{d} {MMMM} {y}", context="date")


def say(language: str, key: str, **fields: object) -> str:
    """Translate one of `TEXTS` and fill in its fields, which are never read as templates."""
    return translate(TEXTS[key], language, context=CONTEXT, **fields)


def count_words(language: str, number: int) -> dict[str, object]:
    """Return the fields of a count: `n` as a number, and `count` in words if it is small."""
    words = say(language, "counts").split()
    return {"n": number, "count": words[number - 2] if 2 <= number < len(words) + 2 else number}


def year_of(day: int) -> int:
    """Return the year of an ordinal day."""
    return date.fromordinal(int(day)).year


def years(first: int, last: int) -> str:
    """Format the years between two days as a range, or as one year."""
    return "\u2013".join(dict.fromkeys(str(year_of(day)) for day in (first, last)))


def long_date(language: str, day: int, with_year: bool = True) -> str:
    """Format a day for a sentence: "6 January 2022"."""
    return format_date(day, DAY_OF_YEAR if with_year else DAY, language)


def month_date(language: str, day: int, with_year: bool = True) -> str:
    """Format a month to follow "in": "January 2022"."""
    return format_date(day, MONTH_OF_YEAR if with_year else MONTH, language)


def table_date(language: str, day: int) -> str:
    """Format a day for a table."""
    return format_date(day, TABLE_DAY, language)
