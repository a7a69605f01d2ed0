"""A page with the treaty's levers. Install the extra `viz`, then: solara run docs/examples/agents/app.py"""

import datetime

from free_rider import FreeRider
from grudge import Grudge
from learner import Learner

from sim.model import AllianceModel, State
from sim.viz import AgentPortrayalStyle, Slider, SolaraViz, SpaceRenderer, Text, make_plot_component

THEORIES = {"built-in": State, "grudge": Grudge, "free rider": FreeRider, "learner": Learner}
AS_IT_IS = "as it is"
LEVERS = {
    "covers": ("What is covered", ["attack", "all"]),
    "voting": ("Who decides", ["consensus", "ballot", "ballot and 65% of population"]),
    "force": ("What goes (men)", ["none", "10000", "80000"]),
}


class YearByYear(AllianceModel):
    """The real timeline, with one year to a step."""

    def __init__(self, theory="built-in", rng=1, **settings):
        self.theory, self.last_vote = theory, None
        self.changes = {name: value for name, value in settings.items() if value != AS_IT_IS}
        super().__init__("real-timeline", rng=rng, state_class=THEORIES[theory], **self.changes)

    def step(self):
        self.go_to(datetime.date(self.date.year + 1, 1, 1))
        votes = [one for one in self.rulings if one.crisis and one.choices and one.organisation == self.focus.code]
        self.last_vote = votes[-1] if votes else self.last_vote
        self.datacollector.collect(self)


def status(model):
    members = ", ".join(state.title for state in model.focus.members) or "none yet"
    changed = "".join(f", {name} {value}" for name, value in model.changes.items())
    run = f"{model.date}, {model.theory}, seed {model.seed_used}{changed}."
    parts = run, f"Members: {members}.", f"The force: {model.focus.rapid_force}.", roll_call(model)
    return Text("\n\n".join(parts), style="white-space: pre-line")


def roll_call(model):
    if (vote := model.last_vote) is None:
        return "The council has not yet voted in a crisis."
    sides = {choice: [model.state(code).title for code in vote.voted(choice)] for choice in ("yes", "abstain", "no")}
    votes = " ".join(f"{choice.capitalize()}: {', '.join(names)}." for choice, names in sides.items() if names)
    motion = f"{vote.claim or vote.instrument} in {model.state(vote.target).title}: {vote.verdict}".replace("_", " ")
    return f"Last roll call, {vote.date}, on {motion}. {votes}"


def portray(state):
    """Members are blue, and a state that does not exist today is not drawn."""
    return AgentPortrayalStyle(color="tab:blue" if state.is_member else "silver", size=60, alpha=float(state.present))


def label_map(axes):
    axes.set(xlabel="longitude of the capital", ylabel="latitude", title="Members in blue", xlim=(15, 85), ylim=(30, 60))
    for state in model.states:
        axes.annotate(state.title, state.pos, xytext=(0, 5), textcoords="offset points", ha="center", size=7)


def choice(label, values):
    return {"type": "Select", "label": label, "value": values[0], "values": values}


model = YearByYear()
renderer = SpaceRenderer(model, backend="matplotlib").setup_agents(portray)
renderer.post_process = label_map
renderer.draw_agents()
page = SolaraViz(
    model,
    renderer,
    components=[
        status,
        make_plot_component(["defence_invoked", "defence_adopted", "rapid_force_served"]),
        make_plot_component(["credibility", "cohesion"]),
    ],
    model_params={
        "theory": choice("Agents", [*THEORIES]),
        **{lever: choice(label, [AS_IT_IS, *values]) for lever, (label, values) in LEVERS.items()},
        "rng": Slider("Seed", 1, 1, 100, 1),
        "vote_habit": Slider("Readiness to vote yes", model.vote_habit, -1.0, 3.0, 0.1),
        "appeal_habit": Slider("Readiness to ask for help", model.appeal_habit, -4.0, 1.0, 0.1),
    },
    name="Article 4",
)
