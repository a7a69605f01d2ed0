"""`article4 show scenario`: print a scenario after `extends`, `include` and overrides, or trace one value."""

from collections.abc import Iterator
from itertools import groupby
from typing import TYPE_CHECKING, Annotated

import typer

from sim.cli.common import DONE
from sim.cli.options import JsonOption, ScenarioArgument, SetOption
from sim.cli.output import line_of, show, write_json, write_text
from sim.utils.escaping import as_json as json_of

if TYPE_CHECKING:
    from sim.scenario.merging.resolve import Resolved

LONG = 100
"""Characters of a value that are shown."""


def command(
    scenario: ScenarioArgument,
    why: Annotated[
        list[str] | None, typer.Option("--why", metavar="PATH", help="Show where this value came from. Repeatable.")
    ] = None,
    overrides: SetOption = None,
    as_json: JsonOption = False,
) -> int:
    """Print a scenario merged with its parents as YAML, and what was derived; with --why, each step that led to a value."""
    from sim.scenario.archive_paths import replace_cache_paths
    from sim.scenario.merging.resolve import resolve

    resolved = resolve(scenario, tuple(overrides or ()))
    if not why:
        is_measured_what_if = resolved.written.data.get("reference") == "own" and (overrides or len(resolved.layers) > 1)
        if is_measured_what_if or resolved.written.neighbours or resolved.written.value(("reference", "fingerprint")):
            from sim.scenario.build import with_reference
            from sim.scenario.load import examine

            # The flattened file no longer knows the unchanged scenario. One with errors is printed as it is, to find them.
            if (loaded := examine(scenario, resolved.overrides).loaded) is not None:
                resolved.written.data["reference"] = with_reference(loaded).written.data.get("reference")
        if as_json:
            write_text(line_of(resolved.data))
        else:
            write_text(with_ignores(resolved, scenario) + "".join(derived_comments(resolved, scenario)))
        return DONE
    for path in why:
        steps = resolved.why(path)
        if as_json:
            write_json({"path": path, "steps": [step._asdict() for step in steps]})
            continue
        show(path)
        for step in steps:
            mark = "->" if step.stands else "  "
            show(f" {mark} {replace_cache_paths(step.where)}: {step.what}{shown(step.value)}")
        if not any(step.stands for step in steps):
            show("    no value is set there now")
    return DONE


def with_ignores(resolved: "Resolved", name: str) -> str:
    """Return a flattened scenario that is refused and warned of only where its original is.

    Flattening loses the ignore comments, and makes inherited lines look like the author's.
    """
    from sim.scenario.load import examine, examine_text
    from sim.scenario.reader.ignore_comments import comment_for

    text = resolved.text()
    flat, original = (
        (*one.refusals, *(one.loaded.warnings if one.loaded else ()))
        for one in (examine_text(text), examine(name, resolved.overrides))
    )
    kept, codes = {(fault.key, fault.path) for fault in original}, dict[int, set[str]]()
    for fault in flat:
        if fault.place is not None and (fault.key, fault.path) not in kept:
            codes.setdefault(fault.place.line - 1, set()).add(fault.key)
    lines = text.split("\n")
    for index, keys in codes.items():
        lines[index] = f"{comment_for(', '.join(sorted(keys)), 'accepted in the original')}\n{lines[index]}"
    return "\n".join(lines)


def derived_comments(resolved: "Resolved", name: str) -> Iterator[str]:
    """Yield YAML comments on the values that were derived, and on the places of the crises that they belong to."""
    from sim.scenario.load import examine
    from sim.scenario.models.battlefields import sites_of
    from sim.scenario.models.crises import CrisisEffect

    written = resolved.written
    loaded = examine(name, resolved.overrides).loaded if written.derived else None
    for holder, paths in groupby(written.derived, key=lambda path: path[:-1]):
        if loaded is None or written.value(holder) is None:
            continue
        yield f"# Derived for {'.'.join(map(str, holder)) or 'the scenario'}:\n"
        for path in paths:
            yield f"#   {path[-1]}:{shown(written.value(path))}, from {written.derived[path]}\n"
        is_crisis = (*holder[:1], *holder[-1:]) == ("events", "crisis")
        crisis = CrisisEffect.model_validate(written.value(holder)) if is_crisis else None
        if crisis is not None and not crisis.places and crisis.kind not in ("trafficking", "disaster", "pressure"):
            places = ", ".join(site.id for site in sites_of(loaded.scenario, crisis))
            yield f"#   places: {places}, from its kind and the towns of {crisis.country or crisis.target}\n"


def shown(value: object) -> str:
    """Format a value on one line, truncated if long."""
    if value is None:
        return ""
    text = json_of(value)
    return f" {text if len(text) <= LONG else text[: LONG - 1] + '…'}"
