"""What a player's decisions in a war are worth, beside fixed plans and beside the allies' help."""

from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory

import numpy as np
from bench.measures.chapters import STARTS
from bench.measures.figure import Figure, number, scaled, table

from sim.game import Table
from sim.game.turns.questions import PASS, PLAN
from sim.rules.orders.order import Order
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.scenario.load import load

GAMES, FIRST_SEED = 40, 400_000
INVASION = """format: 7
extends: real-timeline
start: 2023-03-01
events:
  invasion: {at: 2023-05-01, crisis: {kind: aggression, target: TJK, by: AFG, men: 30000}}
"""
APPEALS = (":rapid_reaction_force", ":defence")


def careful(at, plans=()):
    """Take the answer with the best forecast for its price. The screen and its tooltips show all that this uses."""
    war, p = at.schedule.wars.plans(at.question.turn), at.game.setting.parameters[0]

    def value(plan):
        outlook = war.outlook(plan)
        security, price = 100 * outlook.security, war.price(plan)
        risk = (plan.kind == "appeal") * war.price_of_refusal * (1 - war.chance_of_troops)
        return security - p["calendar_defeat"] * max(0, p["calendar_safe"] - security) - price.office - price.independence - risk

    return max(plans or war.plans, key=value).id


def at_random(at):
    """Take any answer."""
    return Random(at.game.setup.seed * at.game.day).choice(at.question.answers[1:]).id


def always(kind):
    """Return the player that takes one kind of answer whenever it is offered, and otherwise the first."""
    return lambda at: f"plan:{kind}" if at.question.move(f"plan:{kind}") else at.question.answers[1].id


def spending(sign):
    """Return the player that takes the dearest answer, or with -1 the cheapest. Among equals it chooses carefully."""

    def player(at):
        war = at.schedule.wars.plans(at.question.turn)
        bills = {plan: sign * round(war.price(plan).office + war.price(plan).independence) for plan in war.plans}
        fighting = {plan: bill for plan, bill in bills.items() if plan.kind not in ("offer", "accept")} or bills
        return careful(at, [plan for plan, bill in fighting.items() if bill == max(fighting.values())])

    return player


RIVALS = {
    "flight": [("fall_back", 0), ("recall", words.PACKED), ("recall", 2 * words.PACKED)],
    "random answers": at_random,
    "always fighting forward": [("fight_forward", 0)],
    "falling back": [("fall_back", 0)],
    "always attacking": always("attack"),
    "always paying": spending(1),
    "never paying": spending(-1),
    "the General Staff": [],
}
"""Players, or the orders that are given once on the first day."""


def at_the_appeal(world, seed):
    """Return a game on the first morning of its war. Ministers have answered everything before it."""
    scenario = load(world).scenario
    seat, bookmark = (scenario.calendar.state, next(iter(scenario.bookmarks))) if scenario.calendar else ("TJK", "added-crisis")
    at = Table.start(world, seat, bookmark, seed)
    while not any(move.id.endswith(APPEALS) for move in at.question.answers):
        at.play(PASS)
    return at


def play(start, player, appeals=True):
    """Play the war. Return the score, whether troops were voted, and the number of its decisions."""
    at, seat, decisions = start.clone(), start.question.seat, 0
    game, serial = at.game, at.schedule.decision_of(at.question.turn).subject
    at.play(next(move for move in at.question.answers if move.id.endswith(APPEALS if appeals else (":none", ":nothing"))))
    if not callable(player):
        at.schedule.ask = at.schedule.ask - {PLAN}
        for option, value in player:
            assert game.give(Order(seat, "command", option, serial, float(value))) is None
    while at.question is not None:
        decisions += at.question.kind == PLAN
        at.play(player(at) if at.question.kind == PLAN else PASS)
    events = game.space.world.events
    return at.score(seat), events["granted"][events["crisis"] == serial].max() >= kinds.PEACEKEEPERS, decisions


def study(world, seeds):
    """Return for each row of the table its value in each game."""
    rows = {}
    for seed in seeds:
        start = at_the_appeal(world, seed)
        score, is_helped, decisions = play(start, careful)
        found = {"Score of careful play": score, "Its decisions in the war": decisions}
        found |= {f"Points ahead of {name}": score - play(start, rival)[0] for name, rival in RIVALS.items()}
        found["Points that voted troops add to it"] = score - play(start, careful, appeals=False)[0] if is_helped else np.nan
        for title, value in found.items():
            rows.setdefault(title, []).append(value)
    return {title: [value for value in values if not np.isnan(value)] for title, values in rows.items()}


def measure_war_skill(scale: float, first_seed: int = FIRST_SEED) -> dict[str, Figure]:
    """Play the last war of each short start, and the README's invasion, by each player on the same seeds."""
    seeds = range(first_seed, first_seed + scaled(GAMES, scale, 1))
    with TemporaryDirectory() as folder:
        (invasion := Path(folder, "invasion.yaml")).write_text(INVASION, "utf-8")
        columns = [study(world, seeds) for world in (*STARTS.values(), str(invasion))]
    rows = []
    for title in columns[0]:
        pooled = np.concatenate([column[title] for column in columns])
        means = (number(np.mean(column[title]), 1) if column[title] else "" for column in columns)
        rows.append((title, f"{number(pooled.mean(), 1)} ± {pooled.std() / len(pooled) ** 0.5:.1f}", *means))
    method = f"{len(seeds)} seeds for each war, which were not used for tuning; ± gives the standard error."
    return {"war-skill": Figure(table(("Result", "All", *STARTS, "Invasion"), rows), method)}
