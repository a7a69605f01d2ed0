"""Build a batch request from a loaded scenario, for both the command line and `sim.lab`."""

from pathlib import Path

from sim.batch.request import Request
from sim.batch.scenario_copy import flat_scenario
from sim.scenario.build import Start, build
from sim.scenario.load import LoadedScenario
from sim.scenario.models.effects import bodies
from sim.scenario.reader.discovery import MAIN_FILE

OPENS_CRISIS = ("crisis", "war")
"""The keys of the effects that open a crisis."""


def plan_batch(
    loaded: LoadedScenario, *, runs: int, seed: int, crises: str = "scripted", uncertain: int = 0, series: bool = False
) -> tuple[Start, Request]:
    """Return the initial state and the request. Raises ValueError for invalid seeds or modes."""
    start = build(loaded, crises=crises, uncertain=uncertain)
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
        own=_own_entries(loaded),
    )
    return start, request


def _own_entries(loaded: LoadedScenario) -> dict[str, list[str]]:
    """Return the crises and measures that overrides or a variant's own files write. A variant inherits events."""
    scenario, written = loaded.scenario, loaded.written
    main = written.origins[()][0]
    file = Path(main.place(()).file)
    is_variant = main.data.get("extends") and "events" not in (main.data.get("replace") or ())
    files = {file, *(file.parent / name for name in main.data.get("include") or ())} if is_variant else set()
    crises = [
        name
        for name, event in scenario.events.items()
        if event.crisis is not None or any(type(body).key in OPENS_CRISIS for body in bodies(event.do))
    ]
    entries = {"events": crises, "measures": [*scenario.measures]}
    paths = {(section, name) for section, names in entries.items() for name in names}
    origins = {path: written.origin(path) for path in {*paths, *written.origins} if path[:2] in paths}
    # Only the document of an override has a root path.
    own = {path[:2] for path, (document, root) in origins.items() if root or Path(document.place(()).file) in files}
    sections = {section: [name for name in names if (section, name) in own] for section, names in entries.items()}
    return {section: names for section, names in sections.items() if names}
