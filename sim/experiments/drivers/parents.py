"""Run the parent of a what-if that adds no crisis on some of its seeds, so that its batch can say what the change changes."""

import hashlib
import warnings
from contextlib import suppress
from pathlib import Path
from typing import Any

from sim.experiments.batch.answers.batch import batch_answer
from sim.experiments.batch.files import file_digest
from sim.experiments.batch.layout import AGAINST_PARENT, CARD
from sim.experiments.batch.request import FORMAT, json_text
from sim.experiments.batch.result_folders.claims import RESULTS
from sim.experiments.comparison.batch_answer import stored_comparison
from sim.experiments.drivers.agents import Agents, with_agents
from sim.experiments.drivers.batches import PlannedBatch
from sim.experiments.drivers.display import Display
from sim.experiments.drivers.parent_start import parent_start
from sim.scenario.start import Start
from sim.utils.input_warnings import InputWarning
from sim.utils.own_files import keeping_edits, write_output

FEWEST_PAIRS, MOST_PAIRS, RUNS_A_PAIR = 100, 500, 10
"""A hundred pairs show a change of about 15 points. A pair costs three runs, and all chronicles are kept in memory."""


def compare_batch_with_parent(
    world: str,
    batch: PlannedBatch,
    folder: Path,
    summary: dict[str, Any],
    display: Display,
    agents: Agents = None,
    may_run: bool = True,
) -> None:
    """Store the comparison of a finished batch with its parent, if its answer needs one. A failure is only a warning.

    A stored one is kept only if the parent is unchanged.

    Args:
        world: The batch's scenario, by id or path.
        batch: Its plan.
        folder: Its folder.
        summary: Its summary.
        display: Shows the warning.
        agents: The user's agents, which govern in the parent too.
        may_run: False to run no parent, and only remove an outdated comparison.
    """
    name, runs = batch_answer(summary).parent, batch.request.runs
    earlier = stored_comparison(folder)
    if not name or runs < 2 or not (may_run or earlier):
        return
    from sim.experiments.comparison.against_parent import compare_with_parent  # deferred: other batches need no comparison

    pairs = min(runs, MOST_PAIRS, max(FEWEST_PAIRS, runs // RUNS_A_PAIR))
    try:
        with warnings.catch_warnings(action="ignore", category=InputWarning):  # the variant has shown them
            asked = batch.request
            start = parent_start(world, name, batch.start, asked.overrides, asked.crises, asked.uncertain, asked.since)
            parent = with_agents(start, agents)[0]
        inputs = _digest(start, batch.start)
        if earlier and earlier.get("inputs") == inputs:
            return
        _remove_comparison(folder)
        if may_run:
            stored = compare_with_parent(parent, batch.start, folder, summary, pairs)
            content = {"format": FORMAT, "card": file_digest(folder / CARD), "inputs": inputs, **stored}
            write_output(folder / AGAINST_PARENT, json_text(content).encode(), RESULTS)
    except Exception as error:  # whatever the parent or the user's agents raise, the results are complete and must be shown
        with suppress(OSError):
            _remove_comparison(folder)
        cause = str(error).strip().partition("\n")[0] or type(error).__name__
        display.warn(f"warning: the answer does not say what the change causes, because {name} could not be run: {cause}")


def _remove_comparison(folder: Path) -> None:
    with keeping_edits(folder / AGAINST_PARENT, RESULTS):
        (folder / AGAINST_PARENT).unlink(missing_ok=True)


def _digest(parent: Start, variant: Start) -> str:
    """Return a hash of what a comparison reads besides the batch: the parent's runs, and both scenarios' words."""
    definitions = (one.scenario.model_dump_json(exclude={"reference", "map", "cards"}) for one in (parent, variant))
    return hashlib.sha256("".join([parent.digest, parent.space.digest(), *definitions]).encode()).hexdigest()
