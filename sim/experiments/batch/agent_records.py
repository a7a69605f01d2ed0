"""What results record of the agents that took part: their names, states and source. Reading a record never runs its code."""

import re
from collections.abc import Mapping, Sequence
from typing import Any

from sim.experiments.batch.errors import BatchError

Record = Mapping[str, Any]
"""One class: its `name` (FILE.py:CLASS), `states` (empty for all others), `motive`, `settings`, `sources` and `sha256`.

If something is withheld (`sim.experiments.batch.agent_privacy`), `omitted` names the class's other files.
"""
FILE_NAME = re.compile(r"[^/\\:\x00-\x1f]{1,200}\.py")


def stored_agents(card: Mapping[str, Any]) -> tuple[Record, ...]:
    """Return the agents in the metadata or summary of a result. Raises BatchError if they are damaged."""
    records = card.get("agents", [])
    if not isinstance(records, list) or not all(map(_is_record, records)):
        raise BatchError("the record of the agents in these results is damaged: run their command again")
    return tuple(records)


def _is_record(record: Any) -> bool:
    if not isinstance(record, dict) or not isinstance(record.get("states"), list):
        return False
    sources, settings, omitted = record.get("sources", {}), record.get("settings", {}), record.get("omitted", [])
    if not isinstance(sources, dict) or not all(FILE_NAME.fullmatch(name) for name in sources):
        return False
    if not isinstance(settings, dict) or not isinstance(omitted, list):
        return False
    texts = (record.get("name"), record.get("sha256"), *record["states"], *sources.values(), *settings.values(), *omitted)
    return all(isinstance(text, str) for text in texts) and re.fullmatch(r"[0-9a-f]{64}", record["sha256"]) is not None


def as_field(records: Sequence[Record], with_sources: bool = True) -> dict[str, Any]:
    """Return the field `agents` of a result file, or no field without agents."""
    kept = [{key: value for key, value in record.items() if with_sources or key != "sources"} for record in records]
    return {"agents": kept} if kept else {}


def agent_options(card: Mapping[str, Any]) -> list[str]:
    """Return the values of `--agents` with which a result was made."""
    return [(",".join(record["states"]) + "=" if record["states"] else "") + record["name"] for record in stored_agents(card)]


def source_folder(record: Record) -> str:
    """Return where `article4 unpack` puts the source of a class, relative to the unpacked archive."""
    return f"agents/{record['sha256'][:8]}"


def as_unpacked(card: Mapping[str, Any]) -> dict[str, Any]:
    """Return metadata in which the agents' files have the paths that they get in an unpacked archive."""
    moved = [{**record, "name": f"{source_folder(record)}/{record['name']}"} for record in stored_agents(card)]
    return {**card, **as_field(moved)}
