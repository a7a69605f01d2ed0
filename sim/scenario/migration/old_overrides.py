"""`--set` paths of format 1, translated into paths of the current format."""

from datetime import date
from pathlib import Path
from typing import Any

from sim.scenario.migration.charter_text import MOVED, flow
from sim.scenario.migration.format1_law import full, written
from sim.scenario.migration.format1_schema import charter_errors
from sim.scenario.migration.old_paths import split_charter_path
from sim.scenario.migration.rewriting import Files
from sim.scenario.migration.upgrade_law import changed, is_old, old_law, settings_of
from sim.scenario.migration.upgrade_paths import in_words, laid
from sim.scenario.reader.document import Document
from sim.scenario.reader.merged_source import MergedSource
from sim.utils.deprecation import warn_deprecated


class OldOverrideError(ValueError):
    """An override with a format-1 path has an invalid key or value."""

    def __init__(self, code: str, message: str, hint: str | None) -> None:
        super().__init__(message)
        self.code, self.hint = code, hint


class OldOverrides:
    """Translates the overrides of one scenario, in order."""

    def __init__(self, scenario: MergedSource) -> None:
        self.scenario = scenario
        self._given: dict[str, list[tuple[list[str], Any]]] = {}
        """Earlier old keys by charter. They are applied again, as `majority` shows only once `rule` is a ballot."""

    def translate(self, name: str, value: Any) -> list[str] | None:
        """Return the `path=value` texts that replace an override, with a warning; None if it is not of format 1.

        Raises:
            OldOverrideError: The key or the value was not valid in format 1.
        """
        head, keys = split_charter_path(name.strip().split("."))
        holder = self.scenario.value(tuple(int(part) if part.isdecimal() else part for part in head[:-1]))
        if not head or not isinstance(holder, dict) or not isinstance(given := laid({}, keys, value) if keys else value, dict):
            return None
        if not is_old(given):
            return None
        for _, code, message, hint in charter_errors(given):
            raise OldOverrideError(code, message, hint)
        law = old_law(Files(Path(), {Path(): Document({}, {}, (), {})}, {}, [self.scenario.data]))
        prefix = ".".join(head)
        if head[0] == "organisations":
            later, before = law.later(head[1]), law.on(head[1], "")
        else:
            organisation, day = str(holder.get("organisation")), str(law.events[head[1]].get("at") or date.max)
            later, before = law.later(organisation), changed(law.on(organisation, day), settings_of(holder))
        if not keys and head[0] == "organisations":
            warn_deprecated(f"A charter of format 1 in `{prefix}`", "use the keys of format 2")
            return [f"{prefix}={flow(written(full(value, later)))}"]
        after = before
        self._given.setdefault(prefix, []).extend([(keys, value)] if keys else [([key], part) for key, part in value.items()])
        for path, part in self._given[prefix]:
            after = laid(after, path, part)
        old, new = full(before, later), full(after, later)
        if "foreign_base" in old["votes"] and "foreign_base" not in new["votes"] and head[0] == "organisations":
            self.scenario.drop((*head, "votes", "foreign_base"))  # no value can express that the vote is absent
        paths = {path: part for key in given for path, part in in_words(key, old, new)}
        if "request_needed" not in given and old["needs"] == new["needs"]:
            paths.pop("needs", None)
        texts = [f"{prefix}.{path}={flow(part)}" for path, part in paths.items()]
        successor = ".".join((prefix, *MOVED.get(next(iter(given)), ())))
        advice = f"use {' and '.join(f'`{text}`' for text in texts)}" if texts else f"it changes nothing here; see `{successor}`"
        warn_deprecated(f"`{name.strip()}`", advice)
        return texts
