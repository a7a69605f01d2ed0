"""A hindcast from request to result, with the user's agents as a further forecaster."""

from collections.abc import Sequence
from dataclasses import replace

from sim.experiments.agents import Agents, with_agents
from sim.experiments.batches import connected
from sim.experiments.options import ExecutionOptions, OptionError
from sim.hindcast.agent_forecasts import compare_agents, forecast_with_agents
from sim.hindcast.conditional_forecasts import Progress
from sim.hindcast.questions import Question
from sim.hindcast.runner import Hindcast, hindcast
from sim.history.recorded_decisions import Occasion
from sim.scenario.build import Start


def run_hindcast(
    start: Start,
    occasions: Sequence[Occasion],
    questions: Sequence[Question],
    seeds: range,
    way: ExecutionOptions,
    origin: Start | None = None,
    progress: Progress = lambda _done, _of, _what: None,
    agents: Agents = None,
) -> Hindcast:
    """Run `sim.hindcast.runner.hindcast`, which documents the arguments, and let `agents` forecast the same crises.

    Raises:
        AgentError: An agent failed.
        UserCodeError: An agent cannot be loaded.
        OptionError: A cluster is given without agents.
    """
    own, records = with_agents(start, agents)
    if own.agents is None:
        if way.cluster is not None:
            raise OptionError("only the forecasts of --agents run on a cluster", "--cluster")
        return hindcast(start, occasions, questions, seeds, way.jobs, origin, progress)
    with connected(way, has_agents=True) as ready:  # first, so that a faulty agent fails at once
        assert ready.workers is not None
        made = forecast_with_agents(own, occasions, questions, seeds, ready.workers, progress)
    found = hindcast(start, occasions, questions, seeds, way.jobs, origin, progress)
    compared = compare_agents(own.agents.label, records, made, found.forecasts)

    def second(scores: tuple, added: tuple) -> tuple:
        return (scores[0], *added, *scores[1:]) if scores else ()

    answers, appeals = second(found.answers, compared.answers), second(found.appeals, compared.appeals)
    return replace(found, agents=compared, answers=answers, appeals=appeals)
