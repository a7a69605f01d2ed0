"""Build a batch request from a loaded scenario, for both the command line and `sim.lab`."""

from sim.batch.council.variants import describe_variant
from sim.batch.request import Request
from sim.batch.scenario_copy import flat_scenario
from sim.history.late_start import build_at_start
from sim.scenario.build import Start
from sim.scenario.load import LoadedScenario
from sim.scenario.own_entries import own_entries
from sim.scenario.reader.discovery import MAIN_FILE


def plan_batch(
    loaded: LoadedScenario, *, runs: int, seed: int, crises: str = "scripted", uncertain: int = 0, series: bool = False
) -> tuple[Start, Request]:
    """Return the initial state and the request. Raises ValueError for invalid seeds or modes."""
    start = build_at_start(loaded, crises=crises, uncertain=uncertain)
    title = loaded.scenario.title.get("en") or next(iter(loaded.scenario.title.values()))
    request = Request(
        scenario=loaded.scenario.id,
        title=title,
        scenario_digest=start.digest,
        world_digest=start.space.digest(),
        overrides=loaded.overrides,
        crises=crises,
        uncertain=uncertain,
        first_seed=seed,
        runs=runs,
        series=series,
        scenario_files={MAIN_FILE: flat_scenario(loaded)},
        own=own_entries(loaded),
        variant=describe_variant(loaded),
    )
    return start, request
