"""The article's own sentences, labels and dates. The catalogues translate `TEXTS` under the context `CONTEXT`."""

from datetime import date

from sim.utils.dates import format_date
from sim.utils.messages import Message
from sim.utils.translation import translate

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
    "present": "present", "background": "Other events", "council vote": "Vote of the council, {yes} to {no}",
    "status member": "Member", "status leaving": "Has given notice", "status frozen": "Participation frozen",
    "status suspended": "Suspended", "status observer": "Observer", "status partner": "Partner",
    "inactive": "Frozen or suspended", "left": "Withdrew", "not renewed": "Did not renew or ratify", "expelled": "Expelled",
    "ended": "Ceased to exist",
    # The lead
    "alliance": "an alliance", "union": "a union", "organisation": "an organisation",
    "full name": "The {name}",
    "is": "{name} is {kind} of {n} {n:one=state|other=states}: {states}.",
    "is large": "{name} is {kind} of {n} states.",
    "is rump": "{name} is {kind} whose only member is {states}.",
    "was": "{name} was {kind} that has no members left.",
    "dissolved": "{name} was {kind} of {n} {n:one=state|other=states} that lasted until {date}.",
    "members were": "Its {states:sg=only member was|pl=members were} {states}.",
    "proposed": "{name} is a proposed organisation whose treaty had not taken effect by {date}.",
    "signed": "Its treaty was first signed on {date}, by {states}.",
    "took effect": "The treaty took effect on {date}.",
    "has left": "{states} {states:sg=is a former member|pl=are former members}.",
    "is suspended": "The membership of {states} is suspended.",
    "is frozen": "{states} {states:sg=has frozen its|pl=have frozen their} participation.",
    "appeal": "Since {year} it has been asked for help in one crisis.",
    "appeals": "Since {year} it has been asked for help in {n} crises.",
    "no appeals": "Since {year} no state has asked it for help.",
    "appeal then": "From {year} it was asked for help in one crisis.",
    "appeals then": "From {year} it was asked for help in {n} crises.",
    "no appeals then": "From {year} no state asked it for help.",
    "no troops": "It sent no troops in that time.",
    "one force": "It sent troops once: {troops} to {state} in {year}.",
    "forces": "It sent troops {n} times; the largest force, of {troops}, went to {state} in {year}.",
    "one year": "{year}",
    "years": "{first}–{last}",
    "deadliest": "Of the finished conflicts of its members, the deadliest involved {state} in {years} and left {dead} dead.",
    "outcome": "This history ends as “{title}”.",
    # The history
    "uneventful": "Nothing of note is recorded in this time.",
    "on": "On {date}", "in": "In {date}", "same day": "The same day", "next day": "The next day", "same month": "That month",
    "chooses": "{state} decides: “{option}”.",
    "choose": "{states} {states:sg=decides|pl=decide}: “{option}”.",
    "choose too": "Faced with the same, {states} {states:sg=decides|pl=decide}: “{option}”.",
    "decision": "Its decision is: “{option}”.",
    "garrisons": "{former} loses command of {n} garrisons with {troops} troops to {states}",
    "garrisons taken": "{states} takes command of {n} garrisons with {troops} troops from {former}",
    "no appeal": "{state} does not ask for help.",
    "but": "{request}, but {obstacle}",
    "tally": "The vote is {yes} to {no}.",
    "tally abstaining": "The vote is {yes} to {no}, with {n} {n:one=abstention|other=abstentions}.",
    "sends": "{whose} sends {troops} troops to {state}",
    "contingents are": "They come from {parts}.",
    "contingent is": "All of them come from {state}.",
    "raises": "{whose} begins to raise a force for {state}",
    "withdraws": "{whose} completes its withdrawal from {state}",
    "deal": "{giver} gives {payments} in return for {request}",
    "payment": "{taker} {payment}",
    "widens": "this fighting becomes part of a new war",
    "goes on": "The crisis is not over on {date}.",
    "amends": "{whose} amends its rules: {clauses}",
    "joins": "{states} {states:sg=joins|pl=join} {whose}",
    "exercise": "The organisation holds one exercise in this period, in {state} in {year}, with {troops} troops.",
    "exercises": "The organisation holds {n} exercises in this period; the largest, in {state} in {year}, has {troops} troops.",
    "dissolution": "dissolution", "foundation": "foundation", "enlargement": "enlargement", "departure": "departure of {state}",
    "departures": "departures", "operation": "operation in {state}", "conflict": "conflict in {state}",
    "war": "conflict between {other} and {state}", "reform": "changes of the charter",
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
}  # fmt: skip
DAY, DAY_OF_YEAR = Message("{d} {MMMM}", context="date"), Message("{d} {MMMM} {y}", context="date in a sentence")
MONTH, MONTH_OF_YEAR = Message("{LLLL}", context="date after 'in'"), Message("{LLLL} {y}", context="date after 'in'")
TABLE_DAY = Message("{d} {MMMM} {y}", context="date")


def say(language: str, key: str, **fields: object) -> str:
    """Translate one of `TEXTS` and fill in its fields, which are never read as templates."""
    return translate(TEXTS[key], language, context=CONTEXT, **fields)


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
