"""Measure the figures of the manual and write them into their pages, with the version and the method.

    python tests/bench/figures.py                       every group
    python tests/bench/figures.py --list                the groups, their pages, and the version that each shows
    python tests/bench/figures.py history endings       some groups
    python tests/bench/figures.py --scale 0.05 --dry-run speed

A figure stands between `<!-- figures: NAME -->` and `<!-- end of figures -->`. Each group is a function in `measures/` that
takes the scale of its samples and returns a `Figure` for each of its names. Timed groups need an idle machine; the others give
the same figures everywhere.
"""

import argparse
import os
import pkgutil
import platform
import re
import sys
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT), str(ROOT / "tests")]

from bench.measures.figure import Figure  # noqa: E402

from sim import __version__  # noqa: E402
from sim.utils.atomic_files import rewrite_file  # noqa: E402

COMMAND = "python tests/bench/figures.py"
BLOCK = re.compile(r"^<!-- figures: ([\w-]+) -->\n(.*?)^<!-- end of figures -->$", re.MULTILINE | re.DOTALL)
VERSION = re.compile(r"^Version (\d[\w.]*), ", re.MULTILINE)

EXPERIMENTS, VALIDATION, STUDY = "docs/experiments.md", "docs/validation.md", "docs/majority-voting.md"
BALANCE, PERFORMANCE = "docs/development/game-balance.md", "docs/development/performance.md"
STORIES = (
    "ballot-2010", "karabakh-2020-article-4", "karabakh-settled-1997", "nato-georgia-armenia", "no-maidan-2014",
    "no-renewal-1999", "preserved-ussr", "preserved-ussr-federation", "ecowas", "fourteen-votes", "nato",
    "afghan-border-2021",
)  # fmt: skip
WORLDS = ("real-timeline", "siberia", "preserved-ussr")


class Group(NamedTuple):
    """Figures that are measured together.

    Attributes:
        function: `module:name` within `bench.measures`. It is imported only when the group is measured.
        pages: The page of each figure, by the name in its marker.
        is_timed: Whether the figures depend on the machine and its load.
    """

    function: str
    pages: Mapping[str, str]
    is_timed: bool = False


def scenario_pages(suffix: str, scenarios: Sequence[str]) -> dict[str, str]:
    """Return the README of each scenario, under the figure's name `SCENARIO-SUFFIX`."""
    return {f"{scenario}-{suffix}": f"scenarios/{scenario}/README.md" for scenario in scenarios}


GROUPS = {
    "counts": Group("scenario_results:count_content", {"content": "scenarios/README.md"}),
    "first-output": Group("first_output:measure_first_output", {"first-output": EXPERIMENTS}),
    "worlds": Group("first_output:measure_worlds", {"worlds-output": "README.md"}),
    "treaties": Group("first_output:measure_treaties", {"treaties-output": "README.md"}),
    "what-if": Group("first_output:measure_what_if", dict.fromkeys(("what-if-output", "two-histories"), "README.md")),
    "hindcasts": Group(
        "hindcasts:measure_hindcasts",
        {
            "out-of-sample": VALIDATION,
            "in-sample": VALIDATION,
            "own-hindcast": "scenarios/real-timeline/hindcast.md",
            "other-organisations": "scenarios/real-timeline/record/alliances/forecasts.md",
        },
    ),
    "fights": Group("fights:measure_fights", {"fights": VALIDATION}),
    "fronts": Group("fronts:measure_fronts", dict.fromkeys(("front-pace", "front-plans"), VALIDATION)),
    "designs": Group("treaty:measure_designs", {"designs": "docs/treaty.md"}),
    "build-up": Group("build_up:measure_build_up", {"build-up": VALIDATION}),
    "history": Group("history:measure_history", dict.fromkeys(("regional-counts", "recorded-events", "what-ifs"), VALIDATION)),
    "pairs": Group("pairs:measure_pairs", {"pairs": VALIDATION}),
    "causes": Group("causes:measure_causes", dict.fromkeys(("placebos", "turning-points"), VALIDATION)),
    "rulings": Group("rulings:measure_rulings", {"september-2022": STUDY, "forced-rulings": VALIDATION}),
    "headline": Group("rulings:measure_headline", dict.fromkeys(("headline-claim", "without-hindsight"), STUDY)),
    "constants": Group("constants:measure_constants", {"constants": VALIDATION}),
    "guarantees": Group("guarantees:measure_guarantees", {"guarantees": VALIDATION}),
    "majority-study": Group(
        "majority_study:measure_study",
        {f"majority-{part}": STUDY for part in ("recorded", "placebo", "free", "peace", "sweep")},
    ),
    "bargaining": Group("history:measure_bargaining", {"deals": VALIDATION}),
    "scenarios": Group("scenario_results:measure_results", scenario_pages("results", STORIES)),
    "present": Group("scenario_results:measure_present", scenario_pages("forecast", ["present"])),
    "endings": Group("campaigns:measure_endings", scenario_pages("endings", WORLDS)),
    "chapters": Group("chapters:measure_chapters", {"chapters": BALANCE}),
    "war-skill": Group("war_skill:measure_war_skill", {"war-skill": BALANCE}),
    "council-in-war": Group("council_in_war:measure_council_in_war", {"council-in-war": VALIDATION}),
    "war-questions": Group("war_questions:measure_war_questions", {"war-questions": BALANCE}),
    "ladder": Group("skill:measure_ladder", {"ladder": "docs/programs.md"}),
    "speed": Group(
        "speed:measure_speed", {"headline-speed": "README.md", "runs": PERFORMANCE, "batches": EXPERIMENTS}, is_timed=True
    ),
    "play-speed": Group("play_speed:measure_play_speed", {"play-speed": PERFORMANCE}, is_timed=True),
    "compiling": Group("compiling:measure_compiling", {"compiling": PERFORMANCE}, is_timed=True),
    "frames": Group("frames:measure_frames", {"frames": PERFORMANCE}, is_timed=True),  # last: it tunes the garbage collector
}


def describe_machine() -> str:
    """Return the processor, its cores and Python's version. Call it before measuring, to see other work on the machine."""
    info = Path("/proc/cpuinfo")
    model = re.search(r"model name\s*: (.*)", info.read_text(encoding="utf-8")) if info.is_file() else None
    processor = re.sub(r"\((?:R|TM)\)| CPU| Processor", "", model[1]) if model else platform.machine()
    cores = os.cpu_count() or 1
    is_busy = hasattr(os, "getloadavg") and os.getloadavg()[0] > cores
    return f"{processor}, {cores} cores{' shared with other work' * is_busy}, Python {platform.python_version()}"


def render_block(figure: Figure, group: str, machine: str = "") -> str:
    """Return what stands between a figure's markers: the figure, and a line that says how it was measured."""
    stamp = " ".join(filter(None, (f"Version {__version__}, `{COMMAND} {group}`.", figure.method, machine and f"{machine}.")))
    return "\n" + "".join(f"{part.strip()}\n\n" for part in (figure.text, stamp) if part)


def replace_block(page: Path, name: str, body: str) -> None:
    """Replace the text between a figure's markers. Raises ValueError unless the page has them exactly once."""
    text = page.read_text(encoding="utf-8")
    blocks = [block for block in BLOCK.finditer(text) if block[1] == name]
    if len(blocks) != 1:
        raise ValueError(f"{page} must have `<!-- figures: {name} -->` and its `<!-- end of figures -->` once")
    rewrite_file(page, (text[: blocks[0].start(2)] + body + text[blocks[0].end(2) :]).encode())


def measure_group(name: str, scale: float, root: Path | None) -> dict[str, str]:
    """Measure a group, write it into the pages below `root` unless that is None, and return the text of each block."""
    group = GROUPS[name]
    machine = describe_machine() if group.is_timed else ""
    figures = pkgutil.resolve_name(f"bench.measures.{group.function}")(scale)
    if figures.keys() != group.pages.keys():
        raise ValueError(f"{name} measured {sorted(figures)}, but its pages have {sorted(group.pages)}")
    blocks = {key: render_block(figure, name, machine) for key, figure in figures.items()}
    for key, body in blocks.items() if root is not None else ():
        replace_block(root / group.pages[key], key, body)
        if figures[key].write_more is not None:
            figures[key].write_more(root / group.pages[key])
    return blocks


def versions_shown(group: Group) -> set[str]:
    """Return the versions that a group's figures name on their pages."""
    blocks = (block for page in set(group.pages.values()) for block in BLOCK.finditer((ROOT / page).read_text(encoding="utf-8")))
    return {version for block in blocks if block[1] in group.pages for version in VERSION.findall(block[2])}


def list_groups() -> None:
    """Print each group with its kind, the version on its pages, and those pages."""
    for name, group in GROUPS.items():
        versions = versions_shown(group)
        state = ", ".join(sorted(versions)) + ("" if versions == {__version__} else " (out of date)")
        print(f"{name:16}{'timed' if group.is_timed else '':7}{state:24} {' '.join(dict.fromkeys(group.pages.values()))}")


def main(arguments: Sequence[str] | None = None) -> None:
    """Measure the groups that the command line names. Each is written as soon as it is finished."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("groups", nargs="*", metavar="GROUP", help="the groups to measure; by default all")
    parser.add_argument("--list", action="store_true", help="list the groups and measure nothing")
    parser.add_argument("--scale", type=float, default=1.0, help="multiply the size of every sample; the pages state the sizes")
    parser.add_argument("--dry-run", action="store_true", help="print the figures and leave the pages as they are")
    given = parser.parse_args(arguments)
    if unknown := [name for name in given.groups if name not in GROUPS]:
        parser.error(f"there is no group {', '.join(unknown)}; there are {', '.join(GROUPS)}")
    if not 0.0 < given.scale <= 100.0:
        parser.error("--scale must be above 0 and at most 100")
    if given.list:
        list_groups()
        return
    for name in given.groups or GROUPS:
        before = sum(os.times()[:4])
        blocks = measure_group(name, given.scale, None if given.dry_run else ROOT)
        for key, body in blocks.items() if given.dry_run else ():
            print(f"{GROUPS[name].pages[key]}, {key}:\n{body}")
        print(f"{name}: {sum(os.times()[:4]) - before:.0f} CPU s", flush=True)


if __name__ == "__main__":
    main()
