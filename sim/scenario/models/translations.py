"""The texts of a scenario, and those of the generic cards and goals with their translations."""

import marshal
from collections.abc import Mapping
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

import yaml

from sim.scenario.reader.cache import stored_on_disk
from sim.scenario.reader.catalogues import built_in_catalogues
from sim.scenario.reader.text_places import TextLayout, TextPlace, add_translations, collect_texts
from sim.utils.input_warnings import warn_about_input
from sim.utils.module_files import modules_in


@cache
def _scenario_layout() -> TextLayout:
    """Return where a scenario has texts. It is cached on disk, because `resolve` needs the slow schema for nothing else."""

    def derive() -> bytes:
        from sim.scenario.models.text_layout import derive_scenario_layout

        return marshal.dumps(derive_scenario_layout())

    sources = b"".join(file.read_bytes() for file in modules_in(Path(__file__).parent))
    return marshal.loads(stored_on_disk(sources, derive))


def find_texts(data: Any, annotation: Any = None) -> list[TextPlace]:
    """Return the texts in the unvalidated data of a scenario, or of the type `annotation`, in file order."""
    if annotation is None:
        return list(collect_texts(data, _scenario_layout()))
    from sim.scenario.models.text_layout import derive_layout

    return list(collect_texts(data, derive_layout(annotation)))


def remove_translations(data: dict[str, Any]) -> dict[str, Any]:
    """Reduce each text of scenario data that has English to that alone, in place, and return the data."""
    for place in find_texts(data):
        if place.english:
            place.holder[place.path[-1]] = {"en": place.english}
    return data


class BuiltInTexts(NamedTuple):
    """Shipped data files that serve every scenario, with the type of each. Their catalogues are `<name>.<language>.po`."""

    files: Mapping[Path, Any]
    name: str

    def read(self, file: Path, annotation: Any = None) -> dict[str, Any]:
        """Return the data of a file, with each text by language. Each unusable entry issues an `InputWarning`.

        A file that is not one of `files` needs its type as `annotation`.
        """
        data = yaml.load(file.read_text(encoding="utf-8"), yaml.CSafeLoader)
        catalogues = built_in_catalogues(self.name)
        places = find_texts(data, annotation or self.files[file])
        too_long = add_translations(places, catalogues)
        for place in places:
            place.holder[place.path[-1]] = place.by_language
        for fault in (*(fault for catalogue in catalogues for fault in catalogue.faults), *too_long):
            warn_about_input(fault.render())
        return data
