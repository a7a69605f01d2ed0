"""A hindcast from request to result, with the user's agents as a further forecaster."""

from collections.abc import Sequence
from dataclasses import replace

from sim.experiments.drivers.agents import Agents, with_agents
from sim.experiments.drivers.batches import connected
from sim.experiments.drivers.options import ExecutionOptions, OptionError
from sim.experiments.hindcast.agent_forecasts import compare_agents, forecast_with_agents
from sim.experiments.hindcast.conditional_forecasts import Progress
from sim.experiments.hindcast.questions import Question
from sim.experiments.hindcast.runner import Hindcast, hindcast
from sim.experiments.hindcast.training import training_origins
from sim.scenario.record.late_start import history_with
from sim.scenario.record.recorded_decisions import Occasion
from sim.scenario.start import Start


def run_hindcast(
    world: str,
    start: Start,
    occasions: Sequence[Occasion],
    questions: Sequence[Question],
    seeds: range,
    way: ExecutionOptions,
    origin: Start | None = None,
    progress: Progress = lambda _done, _of, _what: None,
    agents: Agents = None,
) -> Hindcast:
    """Run `sim.experiments.hindcast.runner.hindcast`, which documents the arguments, and let `agents` forecast the same crises.

    `world` is the id or path of the scenario. Its own record is replayed too, and gives the baseline models their training data.

    Raises:
        AgentError: An agent failed.
        UserCodeError: An agent cannot be loaded.
        OptionError: A cluster is given without agents.
    """
    own, records = with_agents(start, agents)
    if own.agents is None and way.cluster is not None:
        raise OptionError("only the forecasts of --agents run on a cluster", "--cluster")
    occasions, training = history_with(world, tuple(occasions)), training_origins(world, questions)
    if own.agents is None:
        return hindcast(start, occasions, questions, seeds, way.jobs, origin, progress, training)
    with connected(way, has_agents=True) as ready:  # first, so that a faulty agent fails at once
        assert ready.workers is not None
        made = forecast_with_agents(own, occasions, questions, seeds, ready.workers, progress)
    found = hindcast(start, occasions, questions, seeds, way.jobs, origin, progress, training)
    compared = compare_agents(own.agents.label, records, made, found.forecasts)

    def second(scores: tuple, added: tuple) -> tuple:
        return (scores[0], *added, *scores[1:]) if scores else ()

    answers, appeals = second(found.answers, compared.answers), second(found.appeals, compared.appeals)
    return replace(found, agents=compared, answers=answers, appeals=appeals)
