"""The scenarios that the picker offers. They are loaded in the background, so that it stays responsive."""

import threading
import traceback
from contextlib import suppress
from functools import cache
from pathlib import Path

import yaml

from sim.game.core.added_crisis import with_added_crisis
from sim.game.core.bookmarks import bookmarks_of
from sim.game.core.setup import start_of
from sim.gui.background import start_background_thread
from sim.gui.i18n import chosen, translate
from sim.gui.place_names import localised_name
from sim.scenario.errors import ScenarioError
from sim.scenario.load import load
from sim.scenario.models.schema import Scenario
from sim.scenario.reader.catalogues import Translations, catalogues_of
from sim.scenario.reader.discovery import find, path_named, shipped
from sim.scenario.reader.installed import installed_paths, own_folder
from sim.scenario.record.recorded_decisions import RecordError
from sim.scenario.treatment import sentence_of

WORLD = "real-timeline"
FIRST = (WORLD, "siberia", "preserved-ussr", "ukraine-intervention")
"""The shipped scenarios listed first. The others follow in id order."""


@cache
def _shipped_title(id: str, language: str) -> str:
    """Return a shipped scenario's title without parsing the rest of its file."""
    file = find(id)
    line = next((line for line in file.read_text(encoding="utf-8").splitlines() if line.startswith("title:")), f"title: {id}")
    title = str(yaml.safe_load(line)["title"])
    return Translations(catalogues_of(file), language).look_up(("title",), title) or title


def states_to_play(scenario: Scenario, bookmark: str) -> list[str]:
    """Return all states: first a bookmark's seats, then those meant to be played, then the alliance's members."""
    members = scenario.organisations[scenario.focus].members
    others = sorted(scenario.states, key=lambda code: (not scenario.states[code].playable, code not in members))
    return [*dict.fromkeys((*bookmarks_of(scenario)[bookmark].seats, *others))]


class ScenarioList:
    """The user's own scenarios, by path, followed by the shipped ones, by id."""

    def __init__(self, named: str) -> None:
        """List the scenarios. The `named` one is among them, under the name that it was given by."""
        self.folder, self.shipped = own_folder(create=True), shipped()
        named_path = None
        with suppress(ScenarioError):  # reported when it is loaded
            named_path = path_named(named)
        self.own = [named if path == named_path else str(path) for path in installed_paths()]
        ids = dict.fromkeys((*self.own, *FIRST, *self.shipped))
        self.ids = (*ids,) if named in ids else (named, *ids)
        self.loaded: dict[str, Scenario] = {}
        self.errors: dict[str, str] = {}
        self.warnings: dict[str, str] = {}
        self.thread: threading.Thread | None = None

    def title(self, id: str) -> str:
        """Return a scenario's title. Until a user's own is loaded, that is its file name."""
        if id in self.loaded:
            return localised_name(self.loaded[id].title)
        return _shipped_title(id, chosen["language"]) if id in self.shipped else Path(id).name

    def load_next(self, selected: str) -> None:
        """Begin to load the selected scenario or else one of the user's own, unless one is being loaded."""
        if self.thread is None or not self.thread.is_alive():
            missing = [id for id in (selected, *self.own) if id not in self.loaded and id not in self.errors]
            self.thread = start_background_thread(lambda: self._load(missing[0]), "scenarios") if missing else None

    def _load(self, id: str) -> None:
        try:
            # Building a user's scenario may measure its reference, for which the picker should not wait.
            built = start_of(id, (), "scripted", False).scenario if id in self.shipped else None
            if built is None or built.start is not None:
                loaded = load(id)
                self.warnings[id] = _without_backticks(" ".join(map(sentence_of, loaded.warnings)))
                built = with_added_crisis(loaded)
            self.loaded[id] = built
        except (ScenarioError, RecordError, ValueError, OSError) as error:
            self.errors[id] = _without_backticks(str(error))
        except Exception as error:
            traceback.print_exc()
            self.errors[id] = translate("Something went wrong: {error}", error=repr(error))


def _without_backticks(text: str) -> str:
    """The window's font draws a backtick as an accent on the letter before it."""
    return text.replace("`", "'")
