"""Build a batch request from a loaded scenario, for both the command line and `sim.lab`."""

from typing import Any

from sim.experiments.batch.council.variants import describe_variant
from sim.experiments.batch.request import FORMAT, Request
from sim.experiments.batch.scenario_copy import flat_scenario
from sim.scenario.build import Start
from sim.scenario.load import LoadedScenario
from sim.scenario.origin_note import noted, with_origin_note
from sim.scenario.own_entries import own_entries
from sim.scenario.reader.discovery import MAIN_FILE
from sim.scenario.record.late_start import build_at_start
from sim.scenario.treatment import sentence_of

VARIANT = f"variant-{FORMAT}"
"""The part of a copy's note that goes into the summary. Its name has the format, because another one has other keys."""


def plan_batch(
    loaded: LoadedScenario, *, runs: int, seed: int, crises: str = "scripted", uncertain: int = 0, series: bool = False
) -> tuple[Start, Request]:
    """Return the initial state and the request. Raises ValueError for invalid seeds or modes."""
    start = build_at_start(loaded, crises=crises, uncertain=uncertain)
    title = loaded.scenario.title.get("en") or next(iter(loaded.scenario.title.values()))
    own, variant = own_entries(loaded), describe_variant(loaded) or _noted_variant(loaded)
    warnings = [*dict.fromkeys((*noted(loaded.file, "warnings"), *map(sentence_of, loaded.warnings)))]
    note = {"own": own, VARIANT: variant, "warnings": dict.fromkeys(warnings)}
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
        scenario_files={MAIN_FILE: with_origin_note(flat_scenario(loaded), note)},
        own=own,
        variant=variant,
        warnings=warnings,
    )
    return start, request


def _noted_variant(loaded: LoadedScenario) -> dict[str, Any]:
    """Return what the original of a stored copy changes. Overrides may undo that, so there is nothing with them."""
    return {} if loaded.overrides else noted(loaded.file, VARIANT)
