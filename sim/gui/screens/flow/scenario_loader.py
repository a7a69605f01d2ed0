"""The playable scenarios, loaded one by one in the background so that the menu stays responsive."""

import traceback
from datetime import date
from itertools import islice
from pathlib import Path
from typing import NamedTuple

import yaml

from sim.gui.background import start_background_thread
from sim.gui.i18n import chosen, translate
from sim.gui.kit.flags import flag_code
from sim.gui.place_names import localised_name
from sim.gui.screens.common.map_preview import PreviewData, land_of
from sim.report.names import sentence_case
from sim.scenario.errors import ScenarioError, quote
from sim.scenario.load import load_for_runs
from sim.scenario.models.flags import svg_of
from sim.scenario.models.schema import Scenario
from sim.scenario.reader.catalogues import Translations, catalogues_of
from sim.scenario.reader.discovery import find, scenario_folder, shipped
from sim.vocab.calendar import DAYS_IN_YEAR

FIRST = ("real-timeline", "siberia", "preserved-ussr", "tutorial")
"""The shipped scenarios listed first. The others follow in id order."""


HEAD = 20
"""Number of leading lines of a scenario file that are searched for its title."""


class ScenarioSummary(NamedTuple):
    """A scenario as the start screen shows it."""

    id: str
    title: str
    story: str
    first: date
    last: date
    focus: str
    states: tuple[tuple[str, str], ...]
    """Ids and names of the states that can be governed, those meant to be played first."""
    meant: tuple[str, ...]
    land: PreviewData
    flags: dict[str, str]
    """What the flag of each state is drawn from."""
    scene: str
    """Its picture (`assets/scenes/`)."""

    @property
    def years(self) -> float:
        """Its duration in years."""
        return (self.last - self.first).days / DAYS_IN_YEAR


_known: dict[tuple[str, str, int], ScenarioSummary] = {}
"""Cache of shipped scenarios by id, language and latest modification time, so that returning to the list is instant."""


def newest_edit() -> int:
    """Return the latest modification time of any shipped scenario file, in nanoseconds, since one may extend another."""
    return max(file.stat().st_mtime_ns for file in scenario_folder().rglob("*") if file.suffix in (".yaml", ".po"))


def title_on(id: str) -> str:
    """Return a shipped scenario's title from the first lines of its file, or else a title made from its id."""
    file = find(id)
    with file.open(encoding="utf-8") as lines:
        line = next((line for line in islice(lines, HEAD) if line.startswith("title:")), "")
    found = yaml.safe_load(line) if line else None
    title = found["title"] if isinstance(found, dict) else None
    if isinstance(title, str):
        language = chosen["language"]
        title = {"en": title, language: Translations(catalogues_of(file), language).look_up(("title",), title) or title}
    return localised_name(title) if title else sentence_case(id.replace("-", " "))


class ScenarioList:
    """Loads the named scenarios (ids or paths), then all shipped ones. Each is available as soon as it is loaded."""

    def __init__(self, named: tuple[str, ...] = ()) -> None:
        every = (*named, *sorted(shipped(), key=lambda id: (FIRST.index(id) if id in FIRST else len(FIRST), id)))
        self.ids: tuple[str, ...] = tuple(dict.fromkeys(every))
        self.titles = {id: title_on(id) for id in shipped()}
        """Titles of the shipped scenarios, shown until they are loaded."""
        self.loaded: dict[str, ScenarioSummary] = {}
        self.faults: dict[str, str] = {}
        self.closed = False
        self.thread = start_background_thread(self._load, "worlds")

    def _load(self) -> None:
        edit, of_ours = newest_edit(), shipped()
        for id in self.ids:
            if self.closed:
                return
            known = (id, chosen["language"], edit)
            try:
                world = _known.get(known) or world_of(id, load_for_runs(id).scenario)
                if id in of_ours:
                    _known[known] = world
                self.loaded[id] = world
            except ScenarioError as error:
                first = next((one for one in error.faults if one.severity == "error"), error.faults[0])
                # A whole path would leave the tile no room for the cause.
                place = f"{Path(first.place.file).name}:{first.place.line}: " if first.place else ""
                remedy = f"; {first.suggestion}" if first.suggestion and not first.place else ""
                self.faults[id] = place + first.message.replace(quote(id), quote(Path(id).name)) + remedy
            except Exception as error:  # keep loading the others
                traceback.print_exc()
                self.faults[id] = translate("Something went wrong: {error}", error=repr(error))

    def close(self) -> None:
        """Stop loading."""
        self.closed = True

    def wait(self) -> None:
        """Wait until all are loaded."""
        self.thread.join()


SCENES = {
    "real-timeline": "pass", "tutorial": "border", "ballot-2010": "hall", "ballot-only-2010": "office", "ecowas": "harbour",
    "fourteen-votes": "lake", "karabakh-2020-article-4": "drones", "nato-georgia-armenia": "column", "no-renewal-1999": "masts",
    "preserved-ussr": "square", "preserved-ussr-federation": "steppe", "nato": "blocks",
    "karabakh-settled-1997": "market", "no-maidan-2014": "pipes", "afghan-border-2021": "border",
}  # fmt: skip
"""Pictures for the shipped scenarios, chosen so that adjacent tiles look different."""


def scene_of(id: str, scenario: Scenario) -> str:
    """Return a scenario's picture from `SCENES`, or else that of its first bookmark."""
    return SCENES.get(id) or next((mark.scene for mark in scenario.bookmarks.values()), "night")


def world_of(id: str, scenario: Scenario) -> ScenarioSummary:
    """Return the start screen's summary of a scenario."""
    present = [code for code, entry in scenario.states.items()]
    focus = scenario.organisations[scenario.focus]
    meant = tuple(code for code in present if scenario.states[code].playable)
    members = tuple(code for code in present if code in focus.members)
    order = list(dict.fromkeys((*meant, *members, *present)))
    names = tuple((code, localised_name(scenario.states[code].name) or code) for code in order)
    later = {code for code, entry in scenario.states.items() if entry.appears is not None and entry.appears > scenario.span.first}
    return ScenarioSummary(
        id, localised_name(scenario.title) or id, localised_name(scenario.summary), scenario.span.first, scenario.span.last,
        localised_name(focus.name), names, meant or members or tuple(present),
        land_of(scenario, tuple(code for code in present if code not in later)),
        {code: flag_code(code, svg_of(entry.flag), scenario.span.first) for code, entry in scenario.states.items()},
        scene_of(id, scenario),
    )  # fmt: skip
