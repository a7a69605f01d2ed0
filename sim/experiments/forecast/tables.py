"""Present a forecast as tables and as JSON values."""

import math
from datetime import date
from itertools import groupby
from typing import Any

from sim.experiments.forecast.runner import OF_MEMBERS, Chance, Forecast, members_at
from sim.experiments.formatting.tables import Block
from sim.rules.world.uncertainty import words_of

CAVEAT = (
    "This is a model's projection, conditional on its rules and on the record; it is not a prediction. The yearly chances of "
    "attacks, risings and falls are fitted on public datasets, and the region's rates are calibrated on 1992 to 2024. Asking and "
    "helping are scored by `article4 hindcast`, and on unseen crises are no better than a base rate. Exits from the alliance, "
    "the ends of wars and forecasts over several years have not been validated. Intervals do not cover errors of the model."
)
TITLES = {
    "leaves": "Who leaves",
    "freezes": "Who freezes participation",
    "returns": "Who resumes participation",
    "joins": "Who joins, or joins again after leaving",
    "asks": "Who asks for help",
    "helped": "Who is granted material aid or troops",
    "troops": "Where the alliance's troops arrive",
    "war_ends": "Which war under way ends",
    "war": "Where a new war begins",
    "clash": "Where a border clash begins",
    "rising": "Where an armed rising begins",
    "falls": "Whose government falls",
    "new_leader": "Who gets a new leader, by any means",
}
NOTES = {
    "leaves": "Counted when the exit takes effect, after any period of notice. It rests on assumed weights.",
    "war": "A war that resumes after its end counts as a new one.",
    "clash": "Any use of force, with or without deaths. Only the likeliest pairs are shown.",
    "new_leader": "Democracies keep their election calendars and term limits, so a last term ends in every run.",
}
LEAST_SHOWN = 0.02
"""The tables omit less likely events, except a member's exit, appeal or help."""
MOST_CLASHES = 10
"""Rows of the table of border clashes, in which nearly every border would otherwise appear."""
YEARS_SHOWN = (0, 2, 4)
"""The indices of the horizons that the tables show before the last one."""


def forecast_blocks(result: Forecast, today: date) -> list[Block]:
    """Return one table for each question that has a row to show. Horizons before `today` are marked."""
    last = len(result.horizons) - 1
    columns = [*(index for index in YEARS_SHOWN if index < last), last]
    has_range = any(chance.parameter_low is not None for chance in result.chances)
    horizons = (result.horizons[index] for index in columns)
    head = (*(f"by {day} (past)" if day < today else f"by {day}" for day in horizons), *(("parameters",) if has_range else ()))
    members = {result.origin.names.states[state] for state in members_at(result.origin)}
    blocks = []
    for question, chances in groupby(result.chances, lambda chance: chance.question):
        rows = []
        for _, group in groupby(chances, lambda chance: (chance.state, chance.attacker)):
            series = list(group)
            final = series[last]
            if final.probability >= LEAST_SHOWN or (question in OF_MEMBERS and final.state in members):
                cells = [_cell(series[index]) for index in columns]
                if final.parameter_low is not None and final.parameter_high is not None:
                    cells.append(f"{100 * final.parameter_low:.0f}-{100 * final.parameter_high:.0f}")
                rows.append((_label(result, final), *cells))
        if rows:
            shown = rows[:MOST_CLASHES] if question == "clash" else rows
            blocks.append(Block(TITLES[question], NOTES.get(question, ""), ("", *head), shown))
    return blocks


def forecast_values(result: Forecast) -> dict[str, Any]:
    """Return the whole forecast as JSON values."""
    return {
        "format": 1,
        "scenario": result.origin.scenario.id,
        "digest": result.origin.digest,
        "first_day": result.first_day.isoformat(),
        "until": result.horizons[-1].isoformat(),
        "runs": len(result.seeds),
        "seed": result.seeds[0],
        "uncertain": words_of(int(result.origin.space.world.now["uncertain"][0])),
        "caveat": CAVEAT,
        "chances": [chance._asdict() | {"by": chance.by.isoformat()} for chance in result.chances],
    }


def _label(result: Forecast, chance: Chance) -> str:
    names = result.origin.names
    state = names.text("states", names.state(chance.state))
    return state if chance.attacker is None else f"{names.text('states', names.state(chance.attacker))} against {state}"


def _cell(chance: Chance) -> str:
    """The interval is rounded outwards, so that a rare event does not read as impossible."""
    return f"{100 * chance.probability:.0f} ({math.floor(100 * chance.low)}-{math.ceil(100 * chance.high)})"
