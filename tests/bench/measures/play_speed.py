"""The speed of play without a window, and what the PettingZoo environment adds. The target is a ratio of at most 1.5.

Random moves are recorded once. Then a `Table` plays their ids, and the environment plays their slots and builds the observation
before each. Both are timed in turn, in CPU seconds and including the start of the game, and the best of the repeats counts.
"""

import time
from collections.abc import Callable
from functools import partial
from typing import Any

from bench.measures.figure import Figure, scaled, table

from sim.game import KINDS
from sim.game.turns.baselines import RandomPlayer
from sim.game.turns.table import Table
from sim.seats.pages import MORE

STARTS = (("KAZ",), ("KAZ", "RUS"))
MODES = {"Without fights": tuple(kind for kind in KINDS if kind != "plan"), "All": KINDS}


def record(env: Any, seed: int) -> list[tuple[int, str]]:
    """Let `RandomPlayer` play a game. Return the slot and id of each action, with the turns of the page that it needs."""
    player, actions = RandomPlayer(seed), []
    env.reset(seed=seed)
    for seat in env.agent_iter():
        if env.terminations[seat]:
            env.step(None)
            continue
        wanted = player(env.table).id
        while True:
            slots = {id: slot for slot, id in env.infos[seat]["moves"].items()}
            id = wanted if wanted in slots else MORE
            actions.append((slots[id], id))
            env.step(slots[id])
            if id == wanted:
                break
    return actions


def headless(env: Any, seed: int, actions: list[tuple[int, str]]) -> str:
    table = Table.start(env.world, env.possible_agents, env.bookmark, seed, env.ask)
    for _, id in actions:
        if id != MORE:
            table.play(id)
    assert table.question is None
    return table.game.digest()


def stepped(env: Any, seed: int, actions: list[tuple[int, str]]) -> str:
    env.reset(seed=seed)
    slots = iter(actions)
    for _ in env.agent_iter():
        _, _, is_over, _, _ = env.last()
        env.step(None if is_over else next(slots)[0])
    return env.table.game.digest()


def timed(play: Callable[[], str]) -> tuple[float, str]:
    began = time.process_time()
    digest = play()
    return time.process_time() - began, digest


def measure_play_speed(scale: float) -> dict[str, Figure]:
    """Time the same random games at a table and in the environment."""
    from sim.seats import article4_v1  # PettingZoo does not install on every Python

    games, repeats, rows = scaled(4, scale), scaled(2, scale), []
    for mode, ask in MODES.items():
        steps, seconds = 0, [0.0, 0.0]
        for seed in range(1, games + 1):
            env = article4_v1.env(seats=STARTS[(seed - 1) % len(STARTS)], ask=ask)
            actions = record(env, seed)
            rounds = [[timed(partial(play, env, seed, actions)) for play in (headless, stepped)] for _ in range(repeats)]
            assert len({digest for one in rounds for _, digest in one}) == 1, "the two played different games"
            steps += len(actions)
            seconds = [total + min(one[way][0] for one in rounds) for way, total in enumerate(seconds)]
        rows.append((mode, *(f"{steps / one:.0f}" for one in seconds), f"{seconds[1] / seconds[0]:.2f}"))
    head = ("Questions", "Steps a CPU second at a `Table`", "In the PettingZoo environment", "Ratio of the times")
    method = f"{games} random games of the real timeline, with their start; the fastest of {repeats} repeats counts."
    return {"play-speed": Figure(table(head, rows), method)}
