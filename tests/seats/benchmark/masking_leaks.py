"""List what masking leaves in the texts of a benchmark suite.

    python tests/seats/benchmark/masking_leaks.py [--games 12]

Plays the suite `quick-v4` with random answers, and reads every briefing, charter and question as a masked seat does. It counts
the replacements, and prints what could still be a name or a year, for a reader to judge: capitalised words that no text writes
in lower case, ISO 3166 names of countries and regions in any case, and numbers from 1900 to 2099.
"""

import argparse
import json
import re
import sys
from collections import Counter
from pathlib import Path
from random import Random

import pycountry

sys.path.insert(0, str(Path(__file__).resolve().parents[3]))

from sim.seats.benchmark.suites import SUITES, Case
from sim.seats.session import SeatSession

REPLACEMENT = re.compile(r"\b(?:(?:State|Capital|Organisation|Place|Name|card)-|[SOY])\d+")


def read(case: Case) -> list[tuple[str, str]]:
    """Return each text of a masked game, with its facts as JSON."""
    session, dice = SeatSession(case.start(), names="masked"), Random(case.seed)
    views = [session.briefing(), session.law()]
    while not session.is_over:
        views.append(session.view())
        session.play(session.mask.move_id(dice.choice(session.table.question.answers).id))
    return [(view.text, json.dumps(view.facts, ensure_ascii=False).replace("\\n", " ")) for view in (*views, session.view())]


def main(games: int) -> None:
    views = [view for case in SUITES["quick-v4"].cases[:games] for view in read(case)]
    texts = "\n".join(text for text, _ in views)
    print(f"{len(views)} texts, {len(texts):,} characters, {len(REPLACEMENT.findall(texts)):,} replacements")
    left = REPLACEMENT.sub("#", "\n".join(part for view in views for part in view))
    words = Counter(re.findall(r"[^\W\d_]{2,}", left))
    places = {one.name.lower() for one in (*pycountry.countries, *pycountry.subdivisions)}
    print("capitalised:", *sorted(word for word in words if not word.islower() and word.lower() not in words))
    print("in ISO 3166:", *sorted({word.lower() for word in words} & places))
    print(
        "like years:", *sorted(set(re.findall(r"(?<![\d.])(?:19|20)\d\d(?!\d) ?[a-z]*", REPLACEMENT.sub("#", texts)))), sep="; "
    )


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--games", type=int, default=12)
    main(parser.parse_args().games)
