"""What a run with Python agents costs, as a multiple of a run of a plain batch. The target for deciding votes is 15.

    python tests/bench/agents/bench_state_classes.py [--rounds 7]

Both sides are timed by the worker that a batch uses, in turns, and the fastest round of each counts.
"""

import argparse
import time

import numpy as np

from sim.batch.worker import LocalWorker
from sim.experiments.agents import with_agents
from sim.model import State
from sim.scenario.build import build
from sim.scenario.load import load


class Voter(State):
    decides = ("vote",)
    reproducible = False  # leaves out the second run of the first seed

    def decide(self, decision):
        return "yes" if decision.probabilities["yes"] > 0.5 else "no"


class ListeningVoter(Voter):
    def on_ruling(self, ruling):
        self.opponents = ruling.voted("no")


class AskedEverything(Voter):
    decides = None

    def decide(self, decision):
        return super().decide(decision) if decision.kind == "vote" else None


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rounds", type=int, default=7)
    start = build(load("real-timeline"))
    cases = {"plain batch": (None, 60), **{own.__name__: (own, 10) for own in (Voter, ListeningVoter, AskedEverything)}}
    workers = {name: LocalWorker(with_agents(start, own)[0]) for name, (own, _) in cases.items()}
    best = dict.fromkeys(cases, float("inf"))
    for _ in range(parser.parse_args().rounds):
        for name, (_, runs) in cases.items():
            began = time.process_time()
            workers[name].live(np.arange(1, runs + 1, dtype=np.uint64))
            best[name] = min(best[name], (time.process_time() - began) / runs)
    for name, seconds in best.items():
        print(f"{name:<16} {1000 * seconds:7.1f} ms a run {seconds / best['plain batch']:6.1f} times")


if __name__ == "__main__":
    main()
