"""Words of other languages than English that are recognised in users' tables and scenarios."""

from functools import cache

import yaml

from sim.utils.asset_paths import asset_folder


def recognised(meaning: str) -> tuple[str, ...]:
    """Return the words that the files `assets/texts/recognised.*.yaml` list for a meaning, such as "year"."""
    return tuple(word for words in _read_files() for word in words.get(meaning, ()))


@cache
def _read_files() -> list[dict[str, list[str]]]:
    paths = sorted((asset_folder() / "texts").glob("recognised.*.yaml"))
    return [yaml.load(path.read_text(encoding="utf-8"), yaml.CSafeLoader) for path in paths]
