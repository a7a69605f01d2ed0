"""How much turns on skill in a start with a calendar: `python tests/bench/summit_targets.py SCENARIO [--quick]`.

Prints each target of docs/explanation/game-balance.md in per cent. A score is the mean over the dice of the last vote, and to
beat is to lead by more than a point. Cards and fights are left to ministers. `--quick` leaves out the rows that need further
games of the planner, each of which takes a few seconds.
"""

import argparse
import sys
from pathlib import Path
from random import Random
from statistics import fmean

import numpy as np

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))

from bench.summit_players import SIMPLE, advised, exploit, go_it_alone, idle, planner, recipe

from sim.engine.day import OF_NOBODY, simulate_until
from sim.game.ai.calendar_planner import Aim
from sim.game.turns.table import Table
from sim.game.view.calendar import Calendar, Outcomes
from sim.scenario.load import load
from sim.vocab import calendars, kinds

DICE = 48
FIRST_SEED = 5000
"""Seeds below this were seen while the starts were tuned."""
TRAINING = range(9000, 9020)
CLIMBS = 50


class Start:
    """A scenario's calendar, with the bookmark on its first day."""

    def __init__(self, scenario, overrides=()):
        written = load(scenario).scenario
        self.scenario, self.overrides, self.calendar = scenario, tuple(overrides), written.calendar
        self.bookmark = next(name for name, mark in written.bookmarks.items() if mark.day == self.calendar.opens)

    def table(self, seed, ask=("decision",)):
        return Table.start(self.scenario, self.calendar.state, self.bookmark, seed, ask, overrides=self.overrides)


def view(table):
    return Calendar(table.game, table.game.seats.people[0])


def play_to_crisis(table, player, log=None):
    """Play until the first question of the crisis. `log` receives a copy of the table and the move at each decision."""
    while table.question is not None and (seen := view(table)).stage == "open":
        is_own = (decision := seen.decision()) is not None and table.question.turn.subject == decision.serial
        move = player(seen) if is_own else "pass"
        if is_own and log is not None:
            log.append((table.clone(), move))
        table.play(move)
    return table


def endings(table):
    """Return the outcomes of the crisis under other dice, each with whether troops were granted."""
    game, seen = table.game, view(table)
    if game.is_over:  # the government fell before the crisis
        return [(Outcomes(0.0, 0.0, 0.0), False)]
    state, event, found = game.names.state(seen.seat), game.names.event(seen.entry.crisis.event), []
    for dice in range(DICE):
        world = game.space.fork().world
        world.now["seed"] = np.uint64(2**32 + DICE * game.setup.seed + dice)
        while world.calendar["stage"][0] != calendars.CLOSED:
            world.now["chronicle_drained"], world.now["rulings_drained"] = (
                world.now["chronicle_written"],
                world.now["rulings_written"],
            )
            simulate_until(world, game.setting, int(world.now["day"][0]) + 10, OF_NOBODY)
            assert world.now["fault"][0] == kinds.NO_FAULT
        outcomes = Outcomes(*(float(world.outcomes[name][state]) for name in calendars.OUTCOMES))
        found.append((outcomes, world.events["granted"][event] >= kinds.PEACEKEEPERS))
    return found


def expected(table):
    return Outcomes(*np.mean([outcomes for outcomes, _ in endings(table)], axis=0))


def scores(start, seeds, player):
    return [expected(play_to_crisis(start.table(seed), player)).score for seed in seeds]


def exploited(start, seed):
    table = start.table(seed, ("decision", "vote"))
    while table.question is not None and view(table).stage == "open":
        table.play(exploit(table))
    return table


def unaided(start, seed):
    """Go it alone, and then ask for nothing, which spares the defenders a refusal."""
    table = play_to_crisis(start.table(seed), go_it_alone)
    while table.question is not None and (move := table.question.move("appeal:none")) is None:
        table.play("pass")
    if table.question is not None:
        table.game.give(move.order)
    return table


def fought_out(start, seed, player, calls_up):
    """Return the score of one whole game, in which all reserves are called up or the matter is left to the commanders."""
    table = Table(play_to_crisis(start.table(seed), player).game, ask=("decision", "reserves", "terms"))
    table.advance()
    while table.question is not None:
        table.play("reserves:all" if calls_up and table.question.move("reserves:all") else "pass")
    return view(table).outcomes().score


def percent(values):
    values = list(values)
    return round(100 * fmean(values)) if values else None


def beats(own, others):
    return percent(one > other + 1 for one, other in zip(own, others, strict=True))


def gain_of_keeping(table):
    """Return what keeping a called pledge gains over breaking it, in futures that the planner did not use."""
    values = view(table).plan(futures=40, sample=1).result()
    return values["call:keep"] - values["call:break"]


def rival_after(table, move):
    """Return what the rival takes after a visit, and whom it courts at the next."""
    table = table.clone()
    table.play(move)
    taken = [ask.id for ask in view(table).asks() if ask.status == "taken"]
    while table.question is not None and not view(table).courted():
        table.play("pass")
    return taken, view(table).courted()


def troops_decide(table):
    """Return whether troops move the security of a position's crisis by 20 points; None if the dice show only one case."""
    cases = [[outcomes.security for outcomes, came in endings(table) if came == wanted] for wanted in (False, True)]
    return fmean(cases[1]) - fmean(cases[0]) >= 20 if all(cases) else None


def best_recipe(start):
    """Climb from the best of four of the planner's games, or from staying at home, to a fixed plan, on seeds of its own."""
    logs, dice = [[] for _ in range(4)], Random(1)
    for seed, log in zip(TRAINING, logs, strict=False):
        play_to_crisis(start.table(seed), planner(), log)
    menus = {view(table).decision().subject: [*view(table).orders()] for log in logs for table, _ in log}
    plans = [{}, *({view(table).decision().subject: move for table, move in log} for log in logs)]
    best, plan = max(((sum(scores(start, TRAINING, recipe(one))), one) for one in plans), key=lambda pair: pair[0])
    for step in dice.choices([*menus], k=CLIMBS):
        other = plan | {step: dice.choice(menus[step])}
        if other != plan and (value := sum(scores(start, TRAINING, recipe(other)))) > best:
            best, plan = value, other
    return recipe(plan)


def measure(start, seeds, is_quick):
    """Yield the name and value of each figure."""
    logs = [[] for _ in seeds]
    ends = [play_to_crisis(start.table(seed), planner(), log) for seed, log in zip(seeds, logs, strict=True)]
    own, field = [expected(end).score for end in ends], {name: scores(start, seeds, one) for name, one in SIMPLE.items()}
    field["the exploit script"] = [expected(exploited(start, seed)).score for seed in seeds]
    field["never asking for help"] = [expected(unaided(start, seed)).score for seed in seeds]
    field["the rule of thumb"] = scores(start, seeds, advised)
    yield "planner's score", round(fmean(own), 1)
    for name, others in field.items():
        yield f"beats {name} (70)", f"{beats(own, others)} (it scores {fmean(others):.0f})"
    yield "an outcome below 50 (25)", percent(fmean(min(one) < 50 for one, _ in endings(end)) for end in ends)
    last_act = start.calendar.acts[-1].visits[0]
    late = [next((table for table, _ in log if table.game.today >= last_act), end) for log, end in zip(logs, ends, strict=True)]
    yield "idling in the last act hurts (50)", beats(own, [expected(play_to_crisis(one.clone(), idle)).score for one in late])
    gains = [gain_of_keeping(table) for log in logs for table, move in log if move.startswith("call:")]
    yield "calls a game", round(len(gains) / len(seeds), 1)
    yield "keeping is better (30)", percent(gain > 1 for gain in gains)
    yield "breaking is better (20)", percent(gain < -1 for gain in gains)
    firsts = [(table, made, other) for table, made in (log[0] for log in logs) for other in view(table).orders() if other != made]
    yield (
        "the rival replies (50)",
        percent(rival_after(table, made) != rival_after(table, other) for table, made, other in firsts),
    )
    visits = [(view(table).courted(), move) for log in logs for table, move in log if move.startswith("visit")]
    yield "visits that outbid the rival", percent(move.endswith(f":{courted}") for courted, move in visits)
    calls = [(view(table).allies(), move.split(":")[-1]) for log in logs for table, move in log if move.startswith("phone")]
    relations = [allies[whom].relation if whom in allies else "" for allies, whom in calls]
    favours, prices = (percent(one == relation for one in relations) for relation in ("friend", "neutral"))
    yield "telephone calls for a favour, and at a price", f"{favours}, {prices}"
    shown = [view(end).chance_at_crisis() for end in ends]
    yield "the last vote is open (50)", percent(0.2 < chance < 0.85 for chance in shown)
    granted = percent(fmean(came for _, came in endings(end)) for end in ends)
    yield "chance of troops shown, and granted", f"{percent(shown)}, {granted}"
    yield "the ruling moves security by 20 (40)", percent(one for one in map(troops_decide, ends) if one is not None)
    if not is_quick:
        yield from measure_variants(start, seeds, own, fmean(field["idle"]))


def measure_variants(start, seeds, own, idle_score):
    """Yield the figures that compare the planner's scores `own` with further players and rules."""
    first_summit, plan = start.calendar.acts[0].summit.day, planner()
    early = scores(start, seeds, lambda seen: idle(seen) if seen.game.today <= first_summit else plan(seen))
    yield "idling in the first act hurts (50)", beats(own, early)
    fixed = fmean(scores(start, seeds, best_recipe(start)))
    yield "the best recipe's share of the lead (under 50)", round(100 * (fixed - idle_score) / (fmean(own) - idle_score))
    aims = Aim(security=3), Aim(independence=3)
    safe, free = ([expected(play_to_crisis(start.table(seed), planner(aim))) for seed in seeds] for aim in aims)
    yield "a planner for security is safer (80)", beats([one.security for one in safe], [one.security for one in free])
    yield "one for independence is freer (80)", beats([one.independence for one in free], [one.independence for one in safe])
    unopposed = Start(start.scenario, (*start.overrides, "parameters.calendar_rival=0"))
    yield "removing the rival helps (70)", beats(scores(unopposed, seeds, plan), own)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("scenario")
    parser.add_argument("--seeds", type=int, default=60)
    parser.add_argument("--first", type=int, default=FIRST_SEED, help="the first seed")
    parser.add_argument("--quick", action="store_true")
    parser.add_argument("--set", action="append", default=[], metavar="PATH=VALUE")
    given = parser.parse_args()
    for name, value in measure(Start(given.scenario, given.set), range(given.first, given.first + given.seeds), given.quick):
        print(f"{name}: {value}", flush=True)
