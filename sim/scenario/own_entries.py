"""What a variant's author has written, as opposed to what the variant inherits."""

from pathlib import Path

from sim.scenario.load import LoadedScenario
from sim.scenario.models.effects import bodies

OPENS_CRISIS = ("crisis", "war")
"""The keys of the effects that open a crisis."""


def own_entries(loaded: LoadedScenario) -> dict[str, list[str]]:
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
