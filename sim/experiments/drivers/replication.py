"""Write replication archives, and verify them by simulating their contents again."""

import tempfile
from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path

from sim.experiments.archives import archive
from sim.experiments.archives.archive import (
    NOTES,
    ArchivedBatch,
    ArchivedSweep,
    Origin,
    archived_sweeps,
    contents_label,
    rerun_request,
)
from sim.experiments.archives.archive_limits import RESULTS
from sim.experiments.archives.verification import (
    compared_files,
    differing_comparison_files,
    differing_files,
    differing_sweep_files,
)
from sim.experiments.batch.agent_privacy import withheld_parts
from sim.experiments.batch.agent_records import as_unpacked, source_folder, stored_agents
from sim.experiments.batch.commands import analysis_options, worlds_in
from sim.experiments.batch.metadata_reader import has_current_rules, read_json, rules_label
from sim.experiments.batch.request import differences
from sim.experiments.batch.result_folders.kinds import note_results_as_input
from sim.experiments.comparison.differences import COMPARISON_DATA
from sim.experiments.drivers.agents import Agents, matching, with_agents
from sim.experiments.drivers.batches import plan_again, run_batch
from sim.experiments.drivers.comparisons import finish_comparison
from sim.experiments.drivers.display import Display
from sim.experiments.drivers.options import ExecutionOptions
from sim.experiments.drivers.sweeps import PlannedSweep, run_sweep
from sim.experiments.sweep.cells import Source
from sim.experiments.sweep.findings import plan_of
from sim.experiments.sweep.runner import OPTIONS
from sim.scenario.build import Start
from sim.scenario.load import load_as_written
from sim.scenario.record.late_start import build_at_start, record_beside
from sim.utils.archives import left_out, packing_list
from sim.utils.atomic_files import write_atomically
from sim.utils.input_files import protecting_inputs


def pack(folder: Path, target: Path | None, worlds: Mapping[str, str], display: Display) -> Path:
    """Write the archive of a result folder, by default as FOLDER.zip, and return its path. Raises as `archive.pack` does."""
    target = target or Path(f"{folder.resolve()}.zip")
    note_results_as_input(folder)  # locks it before anything is read
    origins, files, agents = archive.pack(folder, target, worlds, record_beside)
    for name, origin in origins.items():
        if origin in NOTES:
            display.warn(f"warning: {folder / name}: {NOTES[origin]}")
    display.note(f"{target}: {contents_label(origins.values(), len(archive.sweeps_in(folder)))}")
    sources = dict.fromkeys(f"the source of {name}" for record in agents for name in record.get("sources", ()))
    withheld = [f"{withheld_parts(record)} (for {record['name']})" for record in agents if "omitted" in record]
    for line in packing_list([*files, *sources], [*left_out(folder, [target, *(folder / name for name in files)]), *withheld]):
        display.note(line)
    return target


def unpack(file: Path, folder: Path, verify: bool, display: Display, way: ExecutionOptions, agents: Agents = None) -> list[str]:
    """Extract an archive into a new folder and, with `verify`, simulate all of it again.

    The source of any agents is written to `agents/` in that folder and is not run. `agents` names the classes to verify with.

    Returns:
        One message for each result that was not reproduced.

    Raises:
        BatchError: The folder is in use, or the archive is damaged, oversized, unsafe or of a newer format.
    """
    batches = archive.unpack(file, folder)
    sweeps = archived_sweeps(folder)
    display.note(f"{folder}: {contents_label([one.origin for one in (*batches, *sweeps)], len(sweeps))}")
    for record in (record for one in (*batches, *sweeps) for record in stored_agents(one.card)):
        (folder / source_folder(record)).mkdir(parents=True, exist_ok=True)
        for name, text in record.get("sources", {}).items():
            write_atomically(folder / source_folder(record) / name, text.encode(errors="replace"))
    if not verify:
        return []
    with tempfile.TemporaryDirectory(prefix="article4-") as temporary, protecting_inputs():  # unlocks it for its removal
        check = _Verification(Path(temporary), display, way, agents, folder)
        for batch in batches:
            check.batch(batch)
        check.comparison(folder / RESULTS)
        for sweep in sweeps:
            check.sweep(sweep)
    return check.failures


class _Verification:
    """Repeats archived results in a scratch folder and collects those that differ."""

    def __init__(self, scratch: Path, display: Display, way: ExecutionOptions, agents: Agents, folder: Path) -> None:
        self._agents, self._folder = agents, folder
        self._scratch, self._display, self._way = scratch, display, way
        self._starts: dict[str, Start] = {}
        self._cards: dict[str, Mapping] = {}
        self.failures: list[str] = []

    def batch(self, packed: ArchivedBatch) -> None:
        name, card = "the batch" if packed.name == "." else packed.name, packed.card
        if not self._can_repeat(name, packed):
            return
        start, request = plan_again(rerun_request(card, packed.origin), str(packed.world), self._display)
        start = self._with_agents(start, card)
        changes = [*differences(card["scenario"], request.asked()["scenario"], "scenario")]
        if changes and has_current_rules(card):
            self._display.warn("\n  ".join([f"{name}: the settings differ on this machine:", *changes]))
        again = self._scratch / "batches" / packed.name
        run_batch(start, request, again, self._display, self._way)
        self._starts[packed.name], self._cards[packed.name] = start, card
        work = f"{name}: {card['seeds']['runs']:,} runs simulated again"
        self._conclude(work, differing_files(card, packed.folder, again), f"all {len(compared_files(card))} tables and summaries")

    def comparison(self, stored: Path) -> None:
        comparison = read_json(stored / COMPARISON_DATA)
        names = [] if comparison is None else worlds_in(comparison)
        # A batch that could not be repeated has been reported; seeds with gaps cannot be repeated as they were.
        if not names or any(name not in self._starts or "ranges" in self._cards[name]["seeds"] for name in names):
            return
        (partings, factorial), first = analysis_options(stored), self._cards[names[0]]["seeds"]["first"]
        again = self._scratch / "batches"
        folders = {name: again / name for name in names}
        seeds, question = range(first, first + partings), (comparison or {}).get("question", ())
        finish_comparison(again, folders, self._starts, seeds, factorial, self._display, question)
        self._conclude("the comparison was made again", differing_comparison_files(stored, again), "its differences and effects")

    def sweep(self, packed: ArchivedSweep) -> None:
        name, card = "the sweep" if packed.name == "." else packed.name, packed.card
        if not self._can_repeat(name, packed):
            return
        options = read_json(packed.folder / OPTIONS)
        if options is None:
            self._fail(f"{name}: cannot be verified, its format does not record all options ({rules_label(card)})")
            return
        loaded = {world: load_as_written(path) for world, path in packed.worlds.items()}
        starts = {world: self._with_agents(build_at_start(one, crises=options["crises"]), card) for world, one in loaded.items()}
        plan = replace(plan_of(card), worlds={world: start.digest for world, start in starts.items()})
        again = self._scratch / "sweeps" / packed.name
        targets = {world: one["target"] for world, one in options.get("grid", {}).items()}
        sources = {world: Source(str(packed.worlds[world]), (), options["crises"], target) for world, target in targets.items()}
        run_sweep(PlannedSweep(plan, starts, options, sources), again, self._display, self._way)
        work = f"{name}: {len(starts) * len(plan.points) * plan.runs:,} runs simulated again"
        self._conclude(work, differing_sweep_files(packed.folder, again), "its runs, points and findings")

    def _with_agents(self, start: Start, card: Mapping) -> Start:
        return with_agents(start, matching(stored_agents(card), self._agents))[0]

    def _can_repeat(self, name: str, packed: ArchivedBatch | ArchivedSweep) -> bool:
        if packed.origin is Origin.missing:
            self._fail(f"{name}: cannot be verified, it was {NOTES[Origin.missing]}")
            return False
        if matching(stored_agents(packed.card), self._agents) is None:
            named = " ".join(f"--agents {self._folder / one['name']}" for one in stored_agents(as_unpacked(packed.card)))
            withheld = "; ".join(withheld_parts(one) for one in stored_agents(packed.card) if "omitted" in one)
            self._fail(
                f"{name}: not verified, because it needs the user's own agents. Read their source; if you trust it, "
                f"unpack again into another folder with --verify {named}"
                + f"\nThey must be as their author ran them. Ask for what the archive does not hold: {withheld}"
                * bool(withheld)
            )
            return False
        if not has_current_rules(packed.card):
            self._display.warn(
                f"{name}: simulated under other rules ({rules_label(packed.card)}), so a new simulation cannot be expected to "
                "match; verify it with the version that made it"
            )
        return True

    def _conclude(self, work: str, differing: list[str], compared: str) -> None:
        if differing:
            self._fail(f"{work}; results differ in {', '.join(differing)}")
        else:
            self._display.note(f"{work}, {compared} have the same content")

    def _fail(self, message: str) -> None:
        self.failures.append(message)
        self._display.warn(message)
