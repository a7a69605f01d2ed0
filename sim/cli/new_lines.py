"""Mark the lines of a what-if's chronicle that its parent's run lacks."""

import warnings
from collections.abc import Collection
from typing import TYPE_CHECKING

from sim.cli.options import Crises, with_own_agents
from sim.cli.output import print_notice
from sim.experiments.drivers.options import uncertainty
from sim.utils.input_warnings import InputWarning
from sim.utils.language.messages import Message

if TYPE_CHECKING:
    from sim.narration.chronicle import Line
    from sim.scenario.start import Start

NEW = "*"
LEGEND = Message(
    "* marks what the change brought about in this run. The other lines are carried over from the same run without it. "
    "The model did not test whether those that come from the record still fit."
)


def parent_of(
    scenario: str, start: "Start", overrides: list[str] | None, crises: Crises, uncertain: str | None, agents: list[str] | None
) -> "Start | None":
    """Return the initial state of a what-if's parent, or None for any other scenario. A parent that fails is only a warning."""
    from sim.scenario.reader.discovery import find
    from sim.scenario.reader.text_files import bytes_of

    if b"extends" not in bytes_of(find(scenario), scenario):  # a cached world starts without the imports below
        return None
    from sim.experiments.batch.council.variants import describe_variant
    from sim.experiments.batch.errors import BatchError
    from sim.experiments.drivers.parent_start import parent_start
    from sim.scenario.errors import ScenarioError
    from sim.scenario.load import load_for_runs

    with warnings.catch_warnings(action="ignore", category=InputWarning):  # they have been shown
        variant = describe_variant(load_for_runs(scenario, overrides or ()))
        if not variant.get("changes"):
            return None
        try:
            parent = parent_start(scenario, variant["parent"], start, overrides or (), crises.value, uncertainty(uncertain))
            return with_own_agents(parent, agents)
        except (ScenarioError, BatchError) as error:
            cause = str(error).strip().partition("\n")[0]
            print_notice(f"warning: new lines are not marked, because {variant['parent']} could not be run: {cause}")
            return None


def marked(line: "Line", carried: "Collection[Line] | None") -> str:
    """Return a dated line, with a mark after its date if it is not `carried` over. Without a parent, nothing is marked."""
    return str(line if carried is None or line in carried else line._replace(text=f"{NEW} {line.text}"))
