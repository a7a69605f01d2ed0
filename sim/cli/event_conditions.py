"""`article4 explain --conditions`: show when each condition of an event was true or false."""

import math
from datetime import date

from sim.authoring.checks.why_not import ClauseTrace, EventTrace, day_text, trace_event
from sim.cli.common import DONE, FAULT
from sim.cli.options import compile_first
from sim.cli.output import print_notice, show_line, write_json
from sim.rules.vocab.calendar import NEVER, YEARS_IN_WEEK
from sim.rules.vocab.number_format import percent
from sim.scenario.build import Start
from sim.scenario.lint.reachability import rate_of
from sim.scenario.models.event_search import suggest_event

PERIODS = 8
"""Number of periods shown per clause; the rest are only counted."""


def show_conditions(start: Start, event: str, seed: int, as_json: bool, quiet: bool) -> int:
    """Print when each clause of an event held in the run with `seed`. Return the exit code, which is 1 for an unknown event."""
    if event not in start.scenario.events:
        hint = suggest_event(event, start.scenario.events)
        print_notice(f"error: {start.scenario.id} has no event {event!r}" + (f"; {hint}" if hint else ""))
        return FAULT
    compile_first(quiet)
    story = trace_event(start, event, seed)
    if as_json:
        write_json(as_values(story, seed))
        return DONE
    for line in lines(story, seed):
        show_line(line)
    return DONE


def lines(story: EventTrace, seed: int) -> list[str]:
    """Return the full explanation."""
    if story.fired:
        days = ", ".join(map(day_text, story.fired[:PERIODS]))
        begin = f"{story.name} did happen in seed {seed}: on {days}"
    else:
        begin = f"{story.name} did not happen in seed {seed}"
    found = [begin, f"  {trigger(story)}"]
    for clause in story.clauses:
        found += describe_clause_trace(clause)
    found += conclusion(story)
    if story.fault is not None:
        found.append(f"  the run failed: {story.fault}")
    return found


def trigger(story: EventTrace) -> str:
    """Describe what triggers the event."""
    entry = story.entry
    if entry.at is not None:
        return f"it is due on {entry.at}"
    if entry.after is not None:
        days = ", ".join(map(day_text, story.predecessor[:PERIODS])) or "never"
        return f"it comes {entry.delay} days after {entry.after}, which happened: {days}"
    if entry.on is not None:
        when = "on the next day" if not entry.delay else f"{entry.delay + 1} days later"
        words = ", ".join(f"{key} {value}" for key, value in entry.on.model_dump(exclude_none=True).items() if key != "what")
        return f"it follows {entry.on.what}{f' ({words})' if words else ''}, {when}; {describe_trigger(story)}"
    if entry.hazard is not None:
        return f"it occurs at random, {rate_of(entry):g} a year, on a Monday; {story.looks} Mondays were checked"
    return f"it waits for its condition, checked on Mondays; {story.looks} were checked"


def describe_trigger(story: EventTrace) -> str:
    """Describe when a hook's trigger occurred, and how often it occurred for other states."""
    if story.heard is None:
        raise ValueError(f"{story.name} has no trigger")
    meant = story.heard.meant
    days = ", ".join(map(day_text, meant[:PERIODS])) + (f" and {len(meant) - PERIODS} more days" if len(meant) > PERIODS else "")
    others = len(story.heard.others)
    of_others = f"; {others} more of its kind {'was' if others == 1 else 'were'} about other states" if others else ""
    return (f"this occurred on {days}" if meant else "this never occurred") + of_others


def describe_clause_trace(clause: ClauseTrace) -> list[str]:
    """Describe a clause, its periods and how close it came to holding."""
    found = [f"  {clause.key}: {clause.text}"]
    for begin, end, holds in clause.periods[:PERIODS]:
        when = f"on {day_text(begin)}" if begin == end else f"{day_text(begin)} to {day_text(end)}"
        found.append(f"    {'true ' if holds else 'FALSE'}  {when}")
    if len(clause.periods) > PERIODS:
        found.append(f"    and {len(clause.periods) - PERIODS} more periods")
    for reading in clause.readings:
        (least, on), (most, then) = reading.least, reading.most
        if least == most:
            found.append(f"    {reading.number.text} was {amount(reading.number.text, least)}")
        elif math.isfinite(least):
            low, high = (amount(reading.number.text, value) for value in (least, most))
            found.append(f"    {reading.number.text} was {low} ({day_text(on)}) to {high} ({day_text(then)})")
    return found


def amount(text: str, value: float) -> str:
    """Format a value, noting when it counts days since an event that has not happened."""
    if text.startswith("days_since") and value >= NEVER:
        return f"{value:,.0f}, because it had not happened"
    return f"{value:.4g}"


def conclusion(story: EventTrace) -> list[str]:
    """Return the conclusion."""
    entry = story.entry
    if story.fired:
        return []
    if story.obstacle:
        return [f"  {story.obstacle}"]
    if entry.on is not None and story.heard is not None and not story.heard.meant:
        never = [f"  so {entry.on.what} never occurred in the required form"]
        if story.heard.rulings:
            hook = "claim_upheld" if entry.on.what == "vote_passed" else "claim_rejected"
            day = date.fromordinal(story.heard.rulings[0])
            never.append(f"  a council ruled on what a crisis is on {day}, but a ruling has its own hook: {hook}")
        return never
    if story.heard is not None and (barred := on_due_days(story)):
        return barred
    if entry.after is not None and not story.predecessor:
        return [f"  so it was never triggered: ask why {entry.after} did not happen"]
    never = [clause.text for clause in story.clauses if not any(holds for _, _, holds in clause.periods)]
    if never:
        return [f"  so it could not happen: never true {'was' if len(never) == 1 else 'were'} {'; '.join(never)}"]
    if story.clauses and not story.all_held:
        return ["  each clause was true at some time, but never all of them on the same day"]
    if story.is_barred:
        return ["  its crisis could not begin: a party did not exist, or the attacker had no army or kept its troops at home"]
    if entry.occurs == "decided":
        return [f"  its conditions held; {entry.decider} did not go through with it (boldness drives, credibility deters)"]
    rate = rate_of(entry)
    if rate is not None:
        years = story.looks * YEARS_IN_WEEK
        chance = math.exp(-rate * years)
        return [
            (
                f"  it did not occur by chance: at this rate, no occurrence in {years:.1f} years has the probability "
                f"{percent(chance)}"
            )
        ]
    return ["  its conditions held at the start of the day but not when the event was due: something on that day changed them"]


def on_due_days(story: EventTrace) -> list[str]:
    """For each day on which a hooked event was due, the clauses that were false."""
    found = []
    for day in story.due[:PERIODS]:
        barred = [clause.text for clause in story.clauses if clause.held_on(day) is False]
        if barred:
            found.append(f"  on {day_text(day)} it was due but blocked: {'; '.join(barred)}")
    if found and len(story.due) > PERIODS:
        found.append(f"  and {len(story.due) - PERIODS} more days on which it was due")
    return found


def as_values(story: EventTrace, seed: int) -> dict[str, object]:
    """The answer as plain values."""
    return {
        "event": story.name,
        "seed": seed,
        "fired": [day_text(day) for day in story.fired],
        "obstacle": story.obstacle or None,
        "looks": story.looks,
        "all_held": story.all_held,
        "heard": None if story.heard is None else [day_text(day) for day in story.heard.meant],
        "clauses": [
            {
                "key": clause.key,
                "text": clause.text,
                "readings": [
                    {"number": one.number.text, "least": one.least[0], "most": one.most[0]}
                    for one in clause.readings
                    if math.isfinite(one.least[0])
                ],
                "periods": [
                    {"from": day_text(begin), "to": day_text(end), "holds": holds} for begin, end, holds in clause.periods
                ],
            }
            for clause in story.clauses
        ],
    }
