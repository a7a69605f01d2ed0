"""How many questions a defender's war asks in the window, and how many of them have one answer that is best on every count."""

from itertools import chain
from pathlib import Path
from tempfile import TemporaryDirectory

import numpy as np
from bench.measures.chapters import STARTS
from bench.measures.figure import Figure, number, scaled, table
from bench.measures.war_skill import APPEALS, INVASION, at_the_appeal, careful

from sim.game.turns.questions import PASS, PLAN

GAMES, FIRST_SEED = 30, 500_000


def has_best_answer(war):
    """Return whether one answer is at least as good as all others in ground, dead and price. No difference is too small."""
    counts = np.array([(-war.outlook(plan).ground, war.outlook(plan).dead, price_of(war, plan)) for plan in war.plans])
    return bool((counts <= counts.min(axis=0)).all(axis=1).any())


def price_of(war, plan):
    price = war.price(plan)
    return price.office + price.independence + (plan.kind == "appeal") * war.price_of_refusal * (1 - war.chance_of_troops)


def questions_of(world, seed):
    """Appeal, and play the war carefully. Return for each question whether it has a best answer."""
    at, found = at_the_appeal(world, seed), []
    at.play(next(move for move in at.question.answers if move.id.endswith(APPEALS)))
    while at.question is not None:
        found += [has_best_answer(at.schedule.wars.plans(at.question.turn))] if at.question.kind == PLAN else []
        at.play(careful(at) if at.question.kind == PLAN else PASS)
    return found


def measure_war_questions(scale: float, first_seed: int = FIRST_SEED) -> dict[str, Figure]:
    """Play the last war of each short start, and the README's invasion."""
    seeds = range(first_seed, first_seed + scaled(GAMES, scale, 1))
    with TemporaryDirectory() as folder:
        (invasion := Path(folder, "invasion.yaml")).write_text(INVASION, "utf-8")
        columns = [[questions_of(world, seed) for seed in seeds] for world in (*STARTS.values(), str(invasion))]
    columns.insert(0, [war for column in columns for war in column])
    rows = [
        ("Median number of questions", *(number(np.median([*map(len, column)]), 0) for column in columns)),
        ("Wars with at least two, %", *(number(100 * np.mean([len(war) > 1 for war in column]), 0) for column in columns)),
        ("Questions with a best answer, %", *(number(100 * np.mean([*chain(*column)] or [0]), 0) for column in columns)),
    ]
    method = f"{len(seeds)} seeds for each war, with careful play. The appeal and its vote are not counted."
    return {"war-questions": Figure(table(("Result", "All", *STARTS, "Invasion"), rows), method)}
