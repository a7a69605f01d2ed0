"""Agents in Python whose cost `speed.py` measures. The target for deciding votes is 15 times a plain run."""

from sim.model import State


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
