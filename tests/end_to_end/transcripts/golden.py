"""Golden transcripts: what became of one run of each shipped scenario, kept beside this file for people to read.

Two scenarios are written out whole: the chronicle as `article4 run SCENARIO --seed 1` prints it, each ruling with the votes
behind it, the alliance year by year. The others have a page: the first vote, the last word on each matter,
what the law refused,
who is a member at the end. The digest is taken from every event that the chronicle tells: it moves when anything happens
otherwise, also where the page has no room for it, and not when only words or the layout of a world change. After a change that
was meant, write them anew and read the diff before committing it:

    python tests/end_to_end/transcripts/regenerate.py                 # all
    python tests/end_to_end/transcripts/regenerate.py siberia         # some, by id
"""

from collections import Counter
from collections.abc import Iterator
from hashlib import sha256
from pathlib import Path

import numpy as np

from sim.narration.chronicle import Chronicler
from sim.narration.rulings import article_of, headline
from sim.rules.engine.run import Ruling, Run
from sim.rules.vocab import kinds
from sim.rules.world.layout import World
from sim.scenario.build import build
from sim.scenario.load import load
from sim.scenario.models.name_index import Names

FOLDER = Path(__file__).parent
SEED = 1
WHOLE = ("real-timeline", "ukraine-intervention")
"""The scenarios written out whole. No other two tell of more kinds of events in so few lines."""
PAGE = 66
"""Lines that the page of any other scenario has at most."""


def path_of(scenario: str) -> Path:
    """Where the transcript of a scenario lies."""
    return FOLDER / f"{scenario}.txt"


def transcript(scenario: str) -> str:
    """The transcript of a shipped scenario. Raises AssertionError for a run with a fault, ScenarioError for a bad file."""
    run = Run(build(load(scenario)), SEED)
    events, rulings = run.finish()
    assert run.fault is None, f"{scenario}: {run.fault}"
    names = run.start.names
    by_year, chronicler = list(years(run.space.world, names)), Chronicler(run.start.scenario, names)
    parts = {
        "Chronicle": [str(line) for line in (*chronicler.tell(events, rulings), *chronicler.rest())],
        "Councils": [text for ruling in rulings for text in (in_a_line(ruling, names), *votes(ruling, names))],
        "Years": by_year,
    }
    if scenario not in WHOLE:
        parts = {
            "The first vote": first_vote(rulings, names),
            "What the councils decided": [
                in_a_line(one, names) for one in rulings if int(one.ruling.last) and not int(one.ruling.reason)
            ],
            "What the law refused": refused(rulings),
            "At the end": by_year[-1:],
        }
    digest = sha256(events.tobytes()).hexdigest()[:16]
    first = f"{scenario}, seed {SEED}, digest of its events {digest}. Written by tests/end_to_end/transcripts/regenerate.py."
    blocks = ["\n".join([title, *(lines or ["nothing"])]) for title, lines in parts.items()]
    return "\n\n".join([first, *blocks]) + "\n"


def first_vote(rulings: list[Ruling], names: Names) -> list[str]:
    """The first motion on which a council voted, with the votes; nothing where none ever did."""
    return next(([in_a_line(ruling, names), *cast] for ruling in rulings if (cast := votes(ruling, names))), [])


def refused(rulings: list[Ruling]) -> list[str]:
    """How many motions the law refused before any vote, by reason, the most frequent first."""
    reasons = Counter(kinds.REASONS[int(ruling.ruling.reason)] for ruling in rulings if int(ruling.ruling.reason))
    return [f"{count:3}  {reason}" for reason, count in reasons.most_common()]


def in_a_line(ruling: Ruling, names: Names) -> str:
    """A ruling with the article that decided."""
    return headline(ruling, names, article_of(ruling, names))


def votes(ruling: Ruling, names: Names) -> list[str]:
    """The votes that were cast in one line, each with the chance that it was a yes; no line when there were none."""
    cast = [
        f"{names.states[place]} {kinds.CHOICES[int(vote['choice'])]} {float(vote['probability']):.2f}"
        for place, vote in enumerate(ruling.votes)
        if int(vote["choice"]) != kinds.NO_CHOICE
    ]
    return ["            " + ", ".join(cast)] if cast else []


def years(world: World, names: Names) -> Iterator[str]:
    """The alliance at the end of each year: credibility, cohesion, and who sits where."""
    for place in range(int(world.now["year_count"][0])):
        year, seats = world.years[place], world.year_seats[place]
        seated = [
            f"{names.states[state]} {kinds.SEAT_STATUSES[int(status)]}"
            for state, status in enumerate(np.asarray(seats["status"]))
            if int(status) != kinds.OUTSIDE
        ]
        yield f"{int(year['year'])}  credibility {year['credibility']:.2f}, cohesion {year['cohesion']:.2f}: {', '.join(seated)}"
