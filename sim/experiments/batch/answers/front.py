"""Word how far the attacker gets on a front, and how often each of its places falls."""

from collections.abc import Sequence

from rich.cells import cell_len

from sim.experiments.batch.answers import words
from sim.experiments.batch.answers.crisis import CrisisWords
from sim.experiments.batch.answers.parts import Front, Town
from sim.experiments.batch.council.crisis_tables import KEY
from sim.experiments.batch.council.findings import Data
from sim.experiments.formatting.numbers import percentage
from sim.narration.names import sentence_case

LONGEST_NAME = 26
FEWEST_WARS = 10
"""The number of wars from which a part of them gets a figure of its own."""


def front_of(crisis: CrisisWords) -> Front | None:
    """Return the front of a crisis, or None if its summary has none, as none has before format 6."""
    front = next((one for one in crisis.summary.get("fronts", ()) if all(one[key] == crisis.course[key] for key in KEY)), None)
    if front is None:
        return None
    counts = front["all"]
    towns = [
        Town(
            place["name"],
            *(counts[name].get(place["id"], 0) / counts["wars"] for name in ("fallen", "retaken")),
            place=place,
        )
        for place in front["places"]
    ]
    noun = "run" if crisis.is_in_every_run and counts["wars"] == crisis.total else "case"
    return Front(crisis.title, _sentence(counts, labelled(towns), noun), _spread(front, noun), towns, front["map"])


def labelled(towns: Sequence[Town]) -> list[Town]:
    """Return the towns with names that are short enough for a sentence or a map, and as distinct as their whole names."""
    names = {town.name for town in towns}
    starts = {name: words.short_title(name, LONGEST_NAME) for name in names}
    ends = {name: _with_last_word(name) for name in names}

    def label(name: str) -> str:
        return next((short[name] for short in (starts, ends) if [*short.values()].count(short[name]) == 1), name)

    return [town._replace(name=label(town.name)) for town in towns]


def _with_last_word(name: str) -> str:
    """Shorten a name in its middle."""
    start, _, last = name.rpartition(" ")
    room = LONGEST_NAME - cell_len(last) - 1
    return f"{words.short_title(start, room)} {last}" if start and room > LONGEST_NAME // 3 else name


def _km(distance: float) -> str:
    return f"{words.roughly(distance)} km"


def _depth(town: Town, towns: list[Town]) -> int:
    """Return the number of places between the border and a town."""
    depth = 0
    while town.place["behind"] >= 0 and depth < len(towns):
        town, depth = towns[town.place["behind"]], depth + 1
    return depth


def _sentence(counts: Data, towns: list[Town], noun: str) -> str:
    """Return the median advance, the last place that usually falls, and the capital or else the next place to fall."""
    median = counts["median"]
    # Written places may lie at the border or at one point, and then fall without any advance.
    advance = f"The invader usually advances about {_km(median)}. " if round(median) else ""
    held = [town for town in towns if not town.place["starts_lost"]]
    falling = sorted((town for town in held if town.falls), key=lambda town: (-town.falls, _depth(town, towns)))
    if not falling:
        return f"{advance}{'It' if advance else 'The invader'} captures no place."
    usual = [town for town in falling if town.falls > 0.5] or falling[:1]
    first = max(usual, key=lambda town: (town.place["is_capital"], _depth(town, towns)))
    last = [*(town for town in held if town.place["is_capital"]), *falling[len(usual) :], first][0]
    text = sentence_case(f"{first.name} falls {words.in_runs(first.falls, noun)}")
    if last is not first:
        text += f", and {last.name} in {f'{percentage(last.falls)} %' if last.falls else 'none'}"
    return f"{advance}{text}."


def _spread(front: Data, noun: str) -> str:
    """Return how the advance varies between the wars, as far as there are enough of them to tell."""
    counts, helped, alone = (front[name] for name in ("all", "with_troops", "without_troops"))
    sentences = []
    if counts["wars"] >= FEWEST_WARS and _km(counts["ninth_decile"]) != _km(counts["median"]):
        sentences.append(f"In the worst tenth of {noun}s it advances {_km(counts['ninth_decile'])} or more.")
    if min(helped["wars"], alone["wars"]) >= FEWEST_WARS:
        sentences.append(f"The usual advance is {_km(helped['median'])} if troops come, and {_km(alone['median'])} if none do.")
    return " ".join(sentences)
