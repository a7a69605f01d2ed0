"""Measure a campaign of reforms with programs that play it on paired seeds.

    python tests/bench/bench_campaign.py SCENARIO [--first SEED] [--seeds N] [--players NAME ...] [--search N]

`--search` looks for Blind's list on so many other seeds. Seeds below 4000 were used for tuning.
"""

import argparse
import gc
import multiprocessing
from collections import Counter
from functools import partial

import numpy as np
from campaign_players import NOTHING, PLAYERS, SEARCH_SEEDS, blind, by_rule_of_thumb, play, start

from sim.game.forecasting import act_rehearsals
from sim.scenario.load import load


def set_rehearsals(count):
    act_rehearsals.REHEARSALS = count


def one_seed(scenario, names, proposals, seed):
    first, games = start(scenario, seed), {}
    for name in names:
        player = blind(proposals) if name == "blind" else PLAYERS[name]
        games[name] = play(first.clone(), player, name == "reader", name in ("never", "deepest"))
    gc.collect()  # Planner's recursive caches are cycles that hold whole worlds
    return games


def scores_of_lists(scenario, lists, seed):
    first = start(scenario, seed)
    return [play(first.clone(), blind(proposals, by_rule_of_thumb)).score for proposals in lists]


def search_blind(pool, scenario, seeds):
    """Return the best fixed list that two rounds of changing one summit at a time find. The computer pays and votes for it."""
    calendar = load(scenario).scenario.calendar
    steps = [f"{plate}:{name}" for plate, name, _ in calendar.plate_steps]
    best = [NOTHING] * len(calendar.summits)
    for summit in [*range(len(best))] * 2:
        repeals = [id.replace(":adopt:", ":repeal:") for id in best[:summit] if ":adopt:" in id]
        options = dict.fromkeys((best[summit], NOTHING, *(f"summit:adopt:{step}" for step in steps), *repeals))
        lists = [[*best[:summit], option, *best[summit + 1 :]] for option in options]
        scores = pool.map(partial(scores_of_lists, scenario, lists), range(SEARCH_SEEDS, SEARCH_SEEDS + seeds))
        best = lists[int(np.argmax(np.mean(scores, axis=0)))]
    return best


def interval(values):
    return f"{np.mean(values):+.1f} ± {1.96 * np.std(values, ddof=1) / len(values) ** 0.5:.1f}"


def measures(games):
    """Yield each measure's name and value, from the games of each seed by player."""
    own = [one["reader"] for one in games]
    yield "Reader's score", f"{np.mean([game.score for game in own]):.1f}"
    for name in [*games[0]][1:]:
        gaps = [one["reader"].score - one[name].score for one in games]
        yield f"Reader less {name}", interval(gaps)
    charter, count = Counter(game.charter for game in own).most_common(1)[0]
    yield "Commonest final charter", f"{count / len(own):.0%} ({', '.join(charter) or 'the first'})"
    plates = Counter(plate for game in own for plate in game.changed)
    yield "Games in which a plate changes", ", ".join(f"{plate} {n / len(own):.0%}" for plate, n in sorted(plates.items()))
    yield "Proposals that would pass unpaid", f"{np.mean([chance for game in own for chance in game.unpaid]):.0%}"
    acts = np.array(sorted(pair for game in own for pair in game.forecasts))
    thirds = np.minimum(2, 3 * (acts[:, 0] - acts[0, 0]) // np.ptp(acts[:, 0]))
    means = (acts[thirds == third].mean(axis=0) for third in np.unique(thirds))
    yield "Last forecast / result, by thirds", ", ".join(f"{forecast:.0f} / {result:.0f}" for forecast, result in means)
    yield "Most questions in a game", str(max(game.questions for one in games for game in one.values()))
    for name in ("never", "deepest") if {"never", "deepest"} <= games[0].keys() else ():
        mine, old = np.array([one[name].replay for one in games]).T
        yield f"Endings of {name}", f"equal {np.mean(mine == old):.0%}, old charter better {np.mean(old > mine):.0%}"
    yield "Allies lost in a game", ", ".join(f"{name} {np.mean([one[name].lost for one in games]):.2f}" for name in games[0])


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("scenario")
    parser.add_argument("--first", type=int, default=4000)
    parser.add_argument("--seeds", type=int, default=300)
    parser.add_argument("--players", nargs="*", default=[*PLAYERS], choices=[*PLAYERS])
    parser.add_argument("--search", type=int, default=0)
    parser.add_argument("--blind", nargs="*", default=[], help="Blind's moves, in place of a search")
    parser.add_argument("--rehearsals", type=int, default=act_rehearsals.REHEARSALS, help="fewer are faster and noisier")
    given = parser.parse_args()
    with multiprocessing.Pool(2, set_rehearsals, (given.rehearsals,)) as pool:
        proposals = search_blind(pool, given.scenario, given.search) if given.search else given.blind
        print("Blind:", *proposals, flush=True)
        names = [*dict.fromkeys(("reader", *given.players, *(["blind"] if proposals else [])))]
        games = pool.map(partial(one_seed, given.scenario, names, proposals), range(given.first, given.first + given.seeds), 1)
    for name, value in measures(games):
        print(f"{name}: {value}")


if __name__ == "__main__":
    main()
