"""The commands that reproduce stored results, derived from what their folders record."""

import os
import re
from collections.abc import Mapping, Sequence
from datetime import date
from itertools import takewhile
from pathlib import Path, PureWindowsPath
from typing import Any

from sim.experiments.batch.agent_records import agent_options
from sim.experiments.batch.layout import OWN_POINTS, SCENARIO_COPY, STORIES_DATA, SWEEP_CARD, SWEEP_OPTIONS
from sim.experiments.batch.metadata_reader import has_current_rules, read_json
from sim.experiments.batch.request import sampled_inputs, seed_span
from sim.experiments.batch.scenario_copy import flat_scenario
from sim.scenario.errors import ScenarioError
from sim.scenario.load import load_as_written
from sim.scenario.origin_note import without_origin_note
from sim.scenario.reader.discovery import MAIN_FILE, find, find_beside, find_shipped
from sim.utils.command_lines import command_line, quote_word

Card = Mapping[str, Any]
LETTERS = "ABCDEFGHIJ"
"""The letters of a comparison's scenarios, as in `--set B:PATH=VALUE`."""
PARTINGS, MOST_PARTINGS = 100, 100_000
"""The default and the largest number of seeds that are searched for a divergence."""
USUAL_SEEDS = {"first": 1, "runs": 1000}
"""The defaults of `--seed` and `--runs`."""
AGAIN = "reproduced"
"""The output folder in printed commands. The default ones may hold the original."""
WORD = re.compile(r"""(?:'[^']*'|"[^"]*"|[^\s'"])+""")
"""A word of a command that was quoted on any platform."""


def on_page(folder: Path, *below: str) -> str:
    """Return how a page names a file in its result folder: from that folder's name on, since those above may name the user."""
    is_unnamed = folder.name == ".." or os.path.abspath(folder) == os.path.expanduser("~")
    return Path("" if is_unnamed else folder.name, *below).as_posix()


def without_folders(command: str) -> str:
    """Return a command in which each path is reduced to its last part."""
    words = WORD.findall(command)
    for place, (before, word) in enumerate(zip(["", *words], words, strict=False)):
        if re.search(r"[/\\]", word) and before not in ("--set", "--vary", "--outcome"):
            plain = re.sub(r"""'([^']*)'|"([^"]*)\"""", r"\1\2", word)
            states = re.match(r"[^=:/\\]+=", plain) if before == "--agents" else None
            words[place] = quote_word((states[0] if states else "") + _argument(PureWindowsPath(plain).name or "."))
    return " ".join(words)


def unique_names(ids: Sequence[str]) -> list[str]:
    """Return the folder names of a comparison's scenarios: each id, followed by its letter if it is taken."""
    names: list[str] = []
    for letter, name in zip(LETTERS, ids, strict=False):
        while name in names:
            name = f"{name}-{letter}"
        names.append(name)
    return names


def worlds_in(comparison: Mapping[str, Any]) -> list[str]:
    """Return the scenarios of a comparison, baseline first."""
    return [comparison["first"], *(other["scenario"] for other in comparison["others"])]


def analysis_options(folder: Path) -> tuple[int, bool]:
    """Return the `--partings` and `--factorial` of the comparison in a folder."""
    stories = read_json(folder / STORIES_DATA) or {}
    return max((one["seeds"] for one in stories.get("others", {}).values()), default=0), bool(stories.get("changes"))


def command_of(card: Card, folder: str = "", world: str = "") -> str:
    """Return the command that reproduces a batch from its run metadata, with an optional output folder and scenario path."""
    words = ["batch", _argument(world or card["scenario"]["id"]), *_seeds(card), *_repeated("--set", card["overrides"])]
    return _line([*words, *_repeated("--agents", agent_options(card)), *_modes(card)], folder)


def watch_command(card: Card, world: str, seed: int) -> str:
    """Return the command that shows one run of a batch, or "" if `watch` lacks the batch's options or rules."""
    is_alike = has_current_rules(card) and not agent_options(card) and not _modes({**card, "series": False})
    return _line(["watch", _argument(world), "--seed", str(seed)], "") if is_alike else ""


def compare_command(parent: str, world: str, card: Card, source: str = "") -> str:
    """Return the command that compares the batch of a variant with its parent.

    Args:
        parent: The parent, as the variant's file names it.
        world: The id or path of the variant, or of its stored copy.
        card: The batch's run metadata, with the overrides that `world` still needs.
        source: The variant's own file, if `world` is a copy on a page. The folders above it are not named.
    """
    named = Path(source or world)
    main = named / MAIN_FILE if named.is_dir() else named
    beside = find_beside(parent, main) if main.is_file() else None
    if beside and source:
        beside = beside.resolve().relative_to(main.parent.resolve())
        beside = Path(on_page(main.parent), beside) if main.name == MAIN_FILE else beside
    words = ["compare", _argument(beside.as_posix() if beside else Path(parent).name), _argument(world)]
    runs, seed, usual = seed_span(card["seeds"]), card["seeds"]["first"], USUAL_SEEDS
    words += ["--runs", str(max(2, runs))] * (runs != usual["runs"]) + ["--seed", str(seed)] * (seed != usual["first"])
    # Overrides are part of the change, and may name an event or a state that the parent lacks.
    words += _repeated("--set", [f"B:{text}" for text in card["overrides"]])
    return _line([*words, *_repeated("--agents", agent_options(card)), *_modes(card)], "")


def comparison_commands(folder: Path, comparison: Card, cards: Mapping[str, Card], worlds: Mapping[str, str]) -> list[str]:
    """Return the commands that reproduce the comparison in a folder.

    Args:
        folder: The result folder.
        comparison: The contents of its `comparison.json`.
        cards: The run metadata of the batches in it, by name, with the overrides that their `worlds` still need.
        worlds: The id or path of each batch's scenario, by name.
    """
    names, (partings, factorial) = worlds_in(comparison), analysis_options(folder)
    flags = ["--factorial"] * factorial + _repeated("--outcome", comparison.get("question", ()))
    if "folders" in comparison or not all(name in cards for name in names):
        # Finished batches from elsewhere. A name is the end of a path, and stands for one that would show other folders.
        stored = {name: os.path.normpath(on_page(folder, path)) for name, path in comparison.get("folders", {}).items()}
        near = {name: path for name, path in stored.items() if not path.startswith("..") and not Path(path).anchor}
        paths = [near[name] if near.get(name, "").endswith(Path(name).name) else name for name in names]
        return [_line(["compare", *map(_argument, paths), *flags], AGAIN)]
    used = [cards[name] for name in names]
    shared = [*_seeds(used[0]), *_modes(used[0])]
    is_one_command = all([*_seeds(card), *_modes(card)] == shared for card in used) and seed_span(used[0]["seeds"]) > 1
    if not is_one_command or unique_names([card["scenario"]["id"] for card in used]) != names:
        batches = [command_of(cards[name], f"{AGAIN}/{name}", worlds[name]) for name in names]
        if len(names) > len(LETTERS):  # only `batch` compares so many, and then all have the same options
            sets = (
                _repeated("--set", used[0]["overrides"]) if all(one["overrides"] == used[0]["overrides"] for one in used) else []
            )
            sets += _repeated("--agents", agent_options(used[0]))
            return [_line(["batch", *(_argument(worlds[name]) for name in names), *shared, *sets], AGAIN)]
        return [*batches, _line(["compare", *(f"{AGAIN}/{name}" for name in names), *flags], AGAIN)]
    # A later override replaces an earlier one, so only a common beginning may lose its letters.
    columns = zip(*(card["overrides"] for card in used), strict=False)
    common = [column[0] for column in takewhile(lambda column: len(set(column)) == 1, columns)]
    own = [f"{letter}:{text}" for letter, card in zip(LETTERS, used, strict=False) for text in card["overrides"][len(common) :]]
    words = ["compare", *(_argument(worlds[name]) for name in names), *shared, *_repeated("--set", [*common, *own])]
    sides = zip(LETTERS, used, strict=False)
    words += _repeated("--agents", [f"{letter}:{text}" for letter, card in sides for text in agent_options(card)])
    return [_line([*words, "--partings", str(partings), *flags], AGAIN)]


def sweep_command(card: Card, options: Card, worlds: Sequence[str], table: str | None, folder: str = "") -> str:
    """Return the command of a sweep.

    Args:
        card: The contents of `sweep.json`.
        options: The contents of `sweep-options.json`, with the overrides that `worlds` still need.
        worlds: The id or path of each scenario.
        table: The path of the table of points, if the design is one.
        folder: The output folder, if any.
    """
    words = ["sweep", *map(_argument, worlds)]
    if card["design"] == "file":
        words += ["--table", str(table)]
    else:
        words += _repeated("--vary", options["vary"])
        words += [] if "grid" in options else ["--design", card["design"], "--points", str(options["points"])]
    words += ["--runs", str(card["runs_a_point"]), "--seed", str(card["first_seed"])]
    if card["until"] is not None:
        words += ["--until", date.fromordinal(card["until"]).isoformat()]
    words += [*_repeated("--outcome", options["outcomes"]), *_repeated("--set", options["overrides"])]
    words += _repeated("--agents", agent_options(card))
    return _line([*words, *(["--crises", options["crises"]] if options["crises"] != "scripted" else [])], folder)


def stored_batch(folder: Path, card: Card, source: str = "", below: str = "") -> tuple[Card, str]:
    """Return a batch's metadata and scenario for a command: the shipped one if that was simulated, else the folder's copy.

    `source` is the scenario as the user named it, if it has just been simulated. That saves loading it again. `below`
    is the batch's subfolder.
    """
    copy = folder / below / SCENARIO_COPY / MAIN_FILE
    name = card["scenario"]["id"]
    if find(source) != find_shipped(name) if source else _needs_copy(copy, name, card["overrides"]):
        return {**card, "overrides": []}, on_page(folder, below, SCENARIO_COPY, MAIN_FILE)
    return card, card["scenario"]["id"]


def stored_sweep_command(folder: Path, below: str) -> str | None:
    """Return the command that reproduces the sweep in a folder or its subfolder, or None if its format lacks the options."""
    card, options = read_json(folder / below / SWEEP_CARD), read_json(folder / below / SWEEP_OPTIONS)
    if card is None or options is None:
        return None
    copies, worlds = folder / below / SCENARIO_COPY, [*card["worlds"]]
    if any(_needs_copy(copies / f"{name}.yaml", name, options["overrides"]) for name in worlds):
        worlds = [on_page(folder, below, SCENARIO_COPY, f"{name}.yaml") for name in worlds]
        options = {**options, "overrides": []}
    return sweep_command(card, options, worlds, on_page(folder, below, SCENARIO_COPY, OWN_POINTS), Path(AGAIN, below).as_posix())


def _needs_copy(copy: Path, name: str, overrides: Sequence[str]) -> bool:
    """Return whether a scenario copy exists and differs from what its id gives today. An edited scenario may keep its id."""
    if not copy.is_file():
        return False
    shipped = find_shipped(name)
    try:
        return shipped is None or flat_scenario(load_as_written(shipped, overrides)) != without_origin_note(copy.read_bytes())
    except ScenarioError:
        return True


def _seeds(card: Card) -> list[str]:
    return ["--runs", str(seed_span(card["seeds"])), "--seed", str(card["seeds"]["first"])]


def _modes(card: Card) -> list[str]:
    words = ["--crises", card["crises"]] if card["crises"] != "scripted" else []
    words += ["--uncertain", ",".join(sampled_inputs(card))] if sampled_inputs(card) else []
    words += ["--series"] if card["series"] else []
    return words + (["--from", card["as_recorded_until"], "--as-recorded"] if card.get("as_recorded_until") else [])


def _repeated(flag: str, values: Sequence[str]) -> list[str]:
    return [word for value in values for word in (flag, value)]


def _argument(path: str) -> str:
    """Return a path that will not be taken for an option."""
    return f"./{path}" if path.startswith("-") else path


def _line(words: Sequence[str], folder: str) -> str:
    return command_line(["article4", *words, *(["--out", folder] if folder else [])])
