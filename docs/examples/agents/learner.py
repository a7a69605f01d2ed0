from collections import Counter

from sim.model import State


class Learner(State):
    """Learns which measures the council grants, and asks for the strongest that it expects to get (Thompson sampling)."""

    decides = ("appeal",)

    def __init__(self, model, index):
        super().__init__(model, index)
        self.granted, self.refused = Counter(), Counter()

    def on_ruling(self, ruling):
        if ruling.crisis:
            outcomes = self.granted if ruling.adopted else self.refused
            outcomes[ruling.organisation, ruling.instrument] += 1

    def decide(self, decision):
        chances = decision.probabilities
        if self.random.random() < chances["none"]:  # as reluctant to ask as the built-in government
            return "none"
        measures = decision.options[1:]  # weakest first
        wanted = max(measures, key=chances.get)
        for measure in reversed(measures[: measures.index(wanted) + 1]):
            key = decision.organisation, measure
            if self.random.betavariate(1 + self.granted[key], 1 + self.refused[key]) > 0.5:
                return measure
        return "none"
