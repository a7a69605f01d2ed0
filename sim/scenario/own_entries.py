"""What a variant's author has written, as opposed to what the variant inherits."""

from collections.abc import Collection

from sim.scenario.load import LoadedScenario
from sim.scenario.models.effects import bodies
from sim.scenario.origin_note import noted

OPENS_CRISIS = ("crisis", "war")
"""The keys of the effects that open a crisis."""


def own_entries(loaded: LoadedScenario) -> dict[str, list[str]]:
    """Return the crises, measures and questions that overrides or a variant's own files write. A variant inherits events.

    A variant without a crisis of its own is about that of the nearest variant which it extends. The copy of a variant in a
    result folder has the entries of its original.
    """
    found = (_written_in(loaded, files) for files in loaded.written.variants)
    own = next(found, None) or _written_in(loaded, ())
    return own if "events" in own else next(({"events": one["events"]} | own for one in found if "events" in one), own)


def _written_in(loaded: LoadedScenario, files: Collection[str]) -> dict[str, list[str]]:
    scenario = loaded.scenario
    crises = [
        name
        for name, event in scenario.events.items()
        if event.crisis is not None or any(type(body).key in OPENS_CRISIS for body in bodies(event.do))
    ]
    entries = {"events": crises, "measures": [*scenario.measures], "questions": [*scenario.questions]}
    own, note = written_paths(loaded, files, entries), noted(loaded.file, "own")
    own |= {(section, name) for section in entries if isinstance(ids := note.get(section), list) for name in map(str, ids)}
    sections = {section: [name for name in names if (section, name) in own] for section, names in entries.items()}
    return {section: names for section, names in sections.items() if names}


def written_paths(loaded: LoadedScenario, files: Collection[str], sections: Collection[str]) -> set[tuple[object, ...]]:
    """Return the section and id of each entry in some sections to which an override or one of some files writes anything."""
    written = loaded.written
    paths = {(section, name) for section in sections for name in written.data.get(section) or ()}
    origins = {path: written.origin(path) for path in {*paths, *written.origins} if path[:2] in paths}
    # Only the document of an override has a root path.
    return {path[:2] for path, (document, root) in origins.items() if root or document.place(()).file in files}
