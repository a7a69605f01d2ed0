"""A page with sliders. Install the extra `viz`, then: solara run docs/examples/agents/app.py"""

import datetime

from free_rider import FreeRider
from grudge import Grudge
from learner import Learner

from sim.model import AllianceModel, State, start_of
from sim.viz import AgentPortrayalStyle, Slider, SolaraViz, SpaceRenderer, Text, make_plot_component

START = start_of("real-timeline")  # loaded once, so that a new run begins at once
THEORIES = {"built-in": State, "grudge": Grudge, "free rider": FreeRider, "learner": Learner}


class YearByYear(AllianceModel):
    """The real timeline, with one year to a step."""

    def __init__(self, theory="built-in", rng=1, vote_habit=None, appeal_habit=None):
        given = {"vote_habit": vote_habit, "appeal_habit": appeal_habit}
        parameters = {name: value for name, value in given.items() if value is not None}
        super().__init__(START, rng=rng, state_class=THEORIES[theory], **parameters)
        self.theory, self.parameters = theory, parameters

    def step(self):
        self.go_to(datetime.date(self.date.year + 1, 1, 1))
        self.datacollector.collect(self)


def status(model):
    members = ", ".join(state.code for state in model.focus.members) or "none yet"
    changed = "".join(f", {name} {value:g}" for name, value in model.parameters.items())
    return Text(f"{model.date}, {model.theory}, seed {model.seed_used}{changed}. Members: {members}")


def portray(state):
    """Members are blue, and a state that does not exist today is not drawn."""
    return AgentPortrayalStyle(color="tab:blue" if state.is_member else "silver", size=60, alpha=float(state.present))


def label_map(axes):
    axes.set(xlabel="longitude of the capital", ylabel="latitude", title="Members in blue")


def slider(name, label, low, high):
    return Slider(label, float(START.setting.parameters[name][0]), low, high, 0.1)


model = YearByYear()
renderer = SpaceRenderer(model, backend="matplotlib").setup_agents(portray)
renderer.post_process = label_map
renderer.draw_agents()
page = SolaraViz(
    model,
    renderer,
    components=[
        status,
        make_plot_component(["credibility", "cohesion"]),
        make_plot_component("members"),
    ],
    model_params={
        "theory": {"type": "Select", "label": "Agents", "value": "built-in", "values": [*THEORIES]},
        "rng": Slider("Seed", 1, 1, 100, 1),
        "vote_habit": slider("vote_habit", "Readiness to vote yes", -1.0, 3.0),
        "appeal_habit": slider("appeal_habit", "Readiness to ask for help", -4.0, 1.0),
    },
    name="Article 4",
)
