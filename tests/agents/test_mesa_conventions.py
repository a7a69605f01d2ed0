"""The model behaves as Mesa's users expect."""

import ast
import contextlib
import copy
import importlib
import inspect
import pickle
import re
import sys
from datetime import date
from pathlib import Path

import mesa
import pytest
from mesa.experimental.data_collection import DataRecorder

from sim.agents.collector import ClockedCollector
from sim.model import AgentError, AllianceModel, Organisation, State, start_of
from sim.rules.engine.run import Run
from sim.rules.orders.order_log import OrderRefused

pytestmark = pytest.mark.extended


@pytest.fixture(scope="module")
def start():
    return start_of("real-timeline")


class Counting(State):
    votes = 0

    def decide(self, decision):
        self.votes += decision.kind == "vote"


def test_a_parameter_as_a_keyword_gives_the_run_of_the_override(start):
    overridden = Run(start_of("real-timeline", overrides=["parameters.vote_habit=2.5"]), 3)
    overridden.finish()
    changed, plain = (AllianceModel(start, seed=3, collect=False, **given) for given in ({"vote_habit": 2.5}, {}))
    for model in (changed, plain):
        model.go_to("2100-01-01")
    assert changed.digest() == overridden.space.digest() != plain.digest()
    assert changed.orders.scenario != plain.orders.scenario


def test_a_wrong_parameter_is_refused(start):
    with pytest.raises(TypeError, match="did you mean 'vote_habit'"):
        AllianceModel(start, vote_habbit=1.0)
    with pytest.raises(ValueError, match="vote_habit must be a number from -1 to"):
        AllianceModel(start, vote_habit=99.0)


def test_batch_run_takes_a_grid_of_parameters(start):
    grid = {"scenario": [start], "seed": 1, "vote_habit": [-1.0, 2.0], "until": "1992-06-01"}
    rows = mesa.batch_run(AllianceModel, grid, display_progress=False)
    assert [row["vote_habit"] for row in rows] == [-1.0, 2.0] and all("credibility" in row for row in rows)


def test_the_clock_counts_days_and_indexes_the_agent_rows(start):
    reporters = {"stability": "stability", "status": lambda agent: agent.status, "votes": "votes"}
    model = AllianceModel(start, 1, state_class=Counting, agent_reporters=reporters, model_reporters={"date": "date"})
    model.go_to(date(2010, 1, 1))
    assert model.time == model.tick > 6000
    model.step()
    model.step()
    assert model.time == model.tick and model.date == date(2010, 1, 3)
    rows = model.datacollector.get_agent_vars_dataframe()
    assert sorted(set(rows.index.get_level_values(0))) == [0, model.tick - 1, model.tick]
    kazakhstan = rows.loc[model.tick, model.state("KAZ").unique_id]
    assert (kazakhstan["stability"], kazakhstan["status"]) == (model.state("KAZ").stability, "member") and kazakhstan["votes"] > 5
    assert rows.loc[model.tick, model.focus.unique_id].isna().all()
    assert list(model.datacollector.get_model_vars_dataframe()["date"])[-1] == model.date


def test_the_models_rows_have_the_steps_of_the_agents_rows(start):
    model = AllianceModel(start, 1, agent_reporters={"stability": "stability"}, model_reporters={"date": "date"})
    model.go_to("1993-01-01")
    model.step()
    for one in (model, pickle.loads(pickle.dumps(model))):
        rows = one.datacollector.get_model_vars_dataframe()
        assert [*rows.index] == sorted(set(one.datacollector.get_agent_vars_dataframe().index.get_level_values("Step")))
        assert rows.loc[model.tick, "date"] == one.datacollector.model_vars["date"][-1] == date(1993, 1, 2)


def test_batch_run_reports_the_right_days_after_go_to(start):
    class Later(AllianceModel):
        def __init__(self, **options):
            super().__init__(start, 1, until="1992-07-05", model_reporters={"tick": "tick"})
            self.go_to("1992-07-01")

    rows = mesa.batch_run(Later, {}, data_collection_period=1, display_progress=False)
    collected = [row for row in rows if row["tick"] is not None]
    assert all(row["tick"] == row["Step"] for row in collected) and {0, 48, 51} <= {row["tick"] for row in collected}


def test_a_parameter_can_be_read_but_not_changed(start):
    class Storing(AllianceModel):
        def __init__(self, stored, passed):
            self.vote_habit, self.patience = stored, []
            super().__init__(start, 1, vote_habit=passed)

    class InTheBody(AllianceModel):
        vote_habit = -1

    model = Storing(0.25, 0.25)
    model.vote_habit = 0.25
    assert (AllianceModel(start, 1, vote_habit=2).vote_habit, model.patience) == (2, [])
    for change in (lambda: setattr(model, "vote_habit", -1), lambda: Storing(-1, 0.25), lambda: InTheBody(start)):
        with pytest.raises(AttributeError, match="create the model with `vote_habit=-1`"):
            change()
    assert model.vote_habit == 0.25


def test_a_form_may_send_numbers_as_text(start):
    model = AllianceModel(start, seed=" 42", vote_habit="0.25")
    assert (model.seed_used, model.vote_habit, AllianceModel(start, 42.0).seed_used) == (42, 0.25, 42)
    for seed in ("", "4x", 1.5):
        with pytest.raises(ValueError, match="the seed must be an integer"):
            AllianceModel(start, seed=seed)


def test_solaras_reset_keeps_the_scenario_and_the_parameters():
    from mesa.experimental.scenarios import Scenario
    from mesa.visualization.solara_viz import _build_model_init_kwargs

    given = {"scenario": "tutorial", "rng": 3, "vote_habit": 0.25}
    model = AllianceModel(**given)
    keywords = _build_model_init_kwargs(model, given, add_scenario_when_empty=True, require_model_accepts_scenario=True)
    for again in (AllianceModel(**keywords), AllianceModel(Scenario(**given), rng=3)):
        assert (again.digest(), again.vote_habit) == (model.digest(), 0.25)
    assert AllianceModel(Scenario(), seed=3).seed_used == 3
    assert len({AllianceModel(Scenario(**given)).seed_used for _ in range(2)}) == 1


def test_the_space_renderer_finds_each_state_at_its_capital(start):
    from sim.viz import AgentPortrayalStyle, SpaceRenderer

    model = AllianceModel(start, 1)
    renderer = SpaceRenderer(model)
    drawn = renderer.backend_renderer.collect_agent_data(renderer.space, lambda state: AgentPortrayalStyle())
    points = dict(zip(model.grid.agents.get("code"), drawn["loc"].tolist(), strict=True))
    assert len(points) == len(model.states) and points["RUS"] == pytest.approx([37.6, 55.7], abs=0.2)
    assert pickle.loads(pickle.dumps(model)).grid.get_k_nearest_agents([44.5, 40.2])[0][0].code == "ARM"


def test_without_the_extra_the_page_says_how_to_install_it(monkeypatch):
    monkeypatch.setitem(sys.modules, "matplotlib", None)
    monkeypatch.delitem(sys.modules, "sim.viz", raising=False)
    with pytest.raises(ModuleNotFoundError, match=r'needs the package matplotlib: pip install "\.\[viz\]"'):
        importlib.import_module("sim.viz")


def test_every_documented_attribute_of_a_state_exists(start):
    page = (Path(__file__).parents[2] / "docs/python.md").read_text(encoding="utf-8")
    names = re.findall(r"`(\w+)`", page.partition("| About | Attributes |")[2].partition("\n\n")[0])
    state = AllianceModel(start, 1).state("KAZ")
    assert len(names) > 20 and [name for name in names if not hasattr(state, name)] == []
    assert state.number == start.space.world.states["number"][state.index] and state.victors_sponsor == 0
    for name in ("number", "victors_sponsor"):
        with pytest.raises(AttributeError, match=name):
            setattr(state, name, 1)


class FailsOnce(State):
    has_failed = False

    def step(self):
        if not self.has_failed:
            self.has_failed = True
            raise ValueError


def test_stepping_goes_on_after_an_agent_has_failed(start):
    model = AllianceModel(start, 1, state_class={"KAZ": FailsOnce})
    with pytest.raises(AgentError):
        model.step()
    model.step()
    assert model.time == model.tick == 1


def test_a_misspelt_agent_reporter_is_an_error(start):
    with pytest.raises(AttributeError, match="stabilty"):
        AllianceModel(start, 1, agent_reporters={"stability": "stabilty"})


def test_a_subclass_may_take_longer_steps(start):
    class TwoDays(AllianceModel):
        def step(self):
            self.go_to(date.fromordinal(self.day + 2))

    model = TwoDays(start, 1)
    for _ in range(5):
        model.step()
    assert (model.tick, model.time) == (10, 5)


def stepped_and_jumped(make, days):
    stepped, jumped = make(), make()
    for _ in range(days):
        stepped.step()
    jumped.go_to(date.fromordinal(jumped.day + days))
    return stepped, jumped


@pytest.mark.parametrize("is_observed", [False, True])
def test_events_of_any_time_and_priority_see_the_same_under_go_to_as_under_step(start, is_observed):
    from mesa.time import Priority

    class Noting(AllianceModel):
        def __init__(self):
            super().__init__(start, 1, collect=False, state_class={"KAZ": Scheduling})
            self.seen = []
            for time in (0.5, 1, 5, 7.5, 7.75, 8, 20, 30):
                for priority in Priority:
                    self.schedule_event(self.note, at=time, priority=priority)
            self.schedule_event(self.chain, at=12)
            self.schedule_event(self.chain, at=15, priority=Priority.HIGH)
            if is_observed:
                self.observe("time", "changed", self.ignore)

        def note(self):
            self.seen.append((self.time, self.tick))

        def chain(self):
            for delay in (0, 0.5, 1, 2):
                self.schedule_event(self.note, after=delay, priority=Priority.HIGH)

        def ignore(self, signal):
            pass

    class Scheduling(State):
        def on_crisis(self, crisis):
            self.model.schedule_event(self.model.note, after=3)

    stepped, jumped = stepped_and_jumped(Noting, 400)
    assert jumped.seen == stepped.seen and stepped.seen[-1][0] > 30
    assert (7.5, 7) in stepped.seen and (5, 4) in stepped.seen and (5, 5) in stepped.seen


@pytest.mark.parametrize(("time", "days"), [(10, 10), (10.5, 10), (0.5, 0)])
def test_an_event_that_clears_running_stops_go_to_where_it_stops_stepping(start, time, days):
    class Halting(AllianceModel):
        def __init__(self):
            super().__init__(start, 1, collect=False)
            self.schedule_event(self.halt, at=time)

        def halt(self):
            self.running = False

    assert [model.tick for model in stepped_and_jumped(Halting, 40)] == [days, days]


def test_an_agent_that_clears_running_stops_go_to_where_it_stops_stepping(start):
    class Halting(State):
        def on_crisis(self, crisis):
            self.model.running = False

    stepped, jumped = stepped_and_jumped(lambda: AllianceModel(start, 1, collect=False, state_class={"KAZ": Halting}), 400)
    assert jumped.tick == stepped.tick < 400


def test_go_to_executes_scheduled_events_on_their_days(start):
    model, days = AllianceModel(start, 1, collect=False), []

    def note():
        days.append(model.tick)

    model.schedule_event(note, at=100)
    model.schedule_event(note, at=500)
    model.go_to(date(1995, 1, 1))
    model.run_for(3)
    assert days == [100, 500] and model.date == date(1995, 1, 4)


def own_names(kind):
    """Return the names that the project's classes among a class's bases define, or assign on `self`."""
    own = [base for base in kind.__mro__ if base.__module__.startswith("sim.")]
    nodes = [node for base in own for node in ast.walk(ast.parse(inspect.getsource(base)))]
    stored = [node for node in nodes if isinstance(node, ast.Attribute) and type(node.ctx) is ast.Store]
    return {name for base in own for name in vars(base)} | {node.attr for node in stored if ast.unparse(node.value) == "self"}


def test_no_name_hides_one_of_mesas_by_accident():
    """A name listed here must do what Mesa's does, or pass Mesa's calls on."""
    model = mesa.Model()
    of_models = {"__getstate__", "__setstate__", "_wrapped_step", "observables", "observe", "running", "step", "time"}
    of_agents = {"__init_subclass__", "__setattr__", "_datasets", "remove", "step"}
    of_every_class = {"__init__", "__repr__", "__annotations__", "__parameters__", *vars(type("Empty", (), {}))}
    of_every_class |= {"__annotate_func__", "__annotations_cache__", "__firstlineno__", "__static_attributes__"}
    for kind, base, intended in (
        (AllianceModel, model, of_models),
        (State, mesa.Agent(model), of_agents),
        (Organisation, mesa.Agent(model), of_agents),
        (ClockedCollector, mesa.DataCollector(), {"collect", "get_model_vars_dataframe"}),
    ):
        assert own_names(kind) & set(dir(base)) - intended - of_every_class == set(), kind


def test_observe_takes_a_state_and_passes_mesas_form_on(start):
    model, signals = AllianceModel(start, 1), []

    def note(signal):
        signals.append(signal)

    assert model.observe(state="KAZ").names == model.observe(model.state("KAZ")).names
    with pytest.raises(TypeError, match=r"call observe\(state\)"):
        model.observe()
    model.observe("time", "changed", note)
    model.observe("time", signal_type="changed", handler=note)
    model.observe(observable_name="time", signal_type="changed", handler=note)
    model.step()
    assert len(signals) == 3


def recording(model):
    """Attach a `DataRecorder` that notes `tick` every day, and return it."""
    model.data_registry.track_model(model, "days", "tick")
    return DataRecorder(model, {"days": {"interval": 1}})


def recorded_days(recorder):
    rows = recorder.get_table_dataframe("days")
    assert list(rows["time"]) == list(rows["tick"])
    return list(rows["tick"])


def test_a_data_recorder_gets_every_day_of_steps_and_jumps(start):
    model, plain, events = AllianceModel(start, 1), AllianceModel(start, 1), []
    recorder = recording(model)

    def note():
        events.append(model.tick)

    model.schedule_event(note, at=5)
    model.run_for(2)
    model.go_to(date.fromordinal(model.day + 6))
    model.step()
    plain.go_to(model.date)
    assert recorded_days(recorder) == list(range(9)) and events == [5] and model.digest() == plain.digest()


def test_an_observed_clock_waits_for_a_day_that_failed(start):
    model = AllianceModel(start, 1, state_class={"KAZ": FailsOnce})
    recorder = recording(model)
    with pytest.raises(AgentError):
        model.go_to(date.fromordinal(model.day + 3))
    assert model.time == model.tick == 0
    model.run_for(3)
    assert recorded_days(recorder) == [0, 1, 2]


def test_a_copy_of_a_recorded_model_has_its_own_recorder(start):
    model = AllianceModel(start, 1)
    model.recorder = recording(model)
    model.step()
    for again in (copy.deepcopy(model), pickle.loads(pickle.dumps(model))):
        again.step()
        assert (recorded_days(again.recorder), recorded_days(model.recorder)) == ([0, 1], [0])


def test_agent_sets_work_on_states_of_any_class(start):
    model = AllianceModel(start, 1, collect=False, state_class={"KAZ": Counting})
    model.go_to(date(2005, 1, 1))
    states = model.agents_by_type[State]
    assert len(states) == len(model.states) and len(model.agents_by_type[Counting]) == 1
    assert len(model.agents) == len(states) + len(model.agents_by_type[Organisation])
    members = states.select(lambda state: state.is_member)
    assert set(members.get("code")) == {state.code for state in model.focus.members}
    assert len(states.groupby("status").groups["member"]) == len(members)
    assert members.sort("gdp").get("code")[0] == "RUS"
    members.set("readiness", 0.25)
    assert members.agg("readiness", max) == 0.25 and len(model.orders) == len(members)


def test_shuffle_do_calls_the_step_of_a_subclass(start):
    class Marking(State):
        def step(self):
            self.marked = True

    model = AllianceModel(start, 1, state_class=Marking)
    model.agents.shuffle_do("step")
    assert all(state.marked for state in model.states)


class Stepping(State):
    calls = 0

    def step(self):
        self.calls += 1


def test_a_model_that_steps_its_agents_steps_each_once_a_day(start):
    class Tutorial(AllianceModel):
        def step(self):
            self.agents.shuffle_do("step")
            super().step()

    model = Tutorial(start, 1, state_class=Stepping)
    for _ in range(3):
        model.step()
    assert {state.calls for state in model.states} == {3}
    plain = pickle.loads(pickle.dumps(AllianceModel(start, 1, state_class=Stepping)))
    plain.state("KAZ").step()
    plain.step()
    plain.step()
    assert plain.state("KAZ").calls == plain.state("RUS").calls == 2


def test_removing_an_agent_is_refused(start):
    model = AllianceModel(start, 1)
    with pytest.raises(RuntimeError, match="KAZ cannot be removed"):
        model.state("KAZ").remove()
    assert model.state("KAZ") in model.agents


def test_rulings_have_named_values_and_keep_their_rows(start):
    model = AllianceModel(start, 1, collect=False)
    model.go_to(date(2005, 1, 1))
    ruling = next(one for one in model.rulings if one.adopted and one.crisis and one.choices)
    row, votes = ruling
    assert (ruling.organisation, ruling.target) == (model.names.organisations[row.organisation], model.names.states[row.target])
    assert len(ruling.voted("yes")) == row.yes and len(votes) == len(model.states)
    assert ruling.verdict.startswith("adopted") and ruling.reason is None and ruling.article in repr(ruling)


def test_a_policy_can_name_an_ally_and_is_asked_for_each_telephone_call():
    allies, called = ["RUS", "KAZ", "BLR", "KGZ", "TJK"], []

    def telephone(model, decision):
        while decision.kind == "phone":
            with contextlib.suppress(OrderRefused):  # one that was betrayed does not answer
                model.decide(decision, "dial", whom=(ally := allies.pop()))
                called.append(ally)
                break

    model = AllianceModel("armenia-2020", rng=1, policies={"ARM": telephone})
    model.go_to("2022-10-01")
    assert len(called) == 2


def test_a_misspelling_in_one_branch_of_a_reporter_is_an_error(start):
    with pytest.raises(AttributeError, match="stabilty"):
        AllianceModel(start, 1, agent_reporters={"risk": lambda state: state.stabilty if state.code == "RUS" else 0.0})


def test_every_form_of_reporter_gives_the_same_values(start):
    for name in ("stability", "cohesion"):
        forms = {"name": name, "function": lambda agent, name=name: getattr(agent, name), "list": [getattr, [name]]}
        rows = AllianceModel(start, 1, agent_reporters=forms).datacollector.get_agent_vars_dataframe()
        assert rows["name"].count() and rows["name"].equals(rows["function"]) and rows["name"].equals(rows["list"])
