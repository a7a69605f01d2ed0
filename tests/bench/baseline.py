"""Record the program's observable behaviour in a folder, and compare two such folders.

    python tests/bench/baseline.py record FOLDER [PART ...]
    python tests/bench/baseline.py compare BEFORE AFTER [PART ...]

Record before and after a refactoring; `compare` prints every difference and exits with 1 if there is one.
A part that is recorded again replaces its earlier record. The checkout that contains this script is the one recorded.
"""

import argparse
import contextlib
import difflib
import hashlib
import importlib
import inspect
import io
import json
import os
import pkgutil
import random
import re
import shutil
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from datetime import timedelta
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
Records = Iterator[tuple[str, str]]
"""Pairs of a file name and its text."""

SEEDS = range(1, 21)
BATCH_RUNS = 200
HINDCAST_RUNS = 20
GAME_DAYS = 70
DIFF_LINES = 20
SEAT_GAMES = (
    ("real-timeline", ("ARM",), "forty-four-days"),
    ("real-timeline", ("KAZ", "RUS"), "bloody-january"),
    ("siberia", ("SIB",), "an-ocean-away"),
)
SEAT_MOVES = 40


def command(*arguments: object) -> str:
    """Run a command line in this process and return its output and exit code."""
    from sim.cli import main

    output = io.TextIOWrapper(written := io.BytesIO(), encoding="utf-8", write_through=True)
    with contextlib.redirect_stdout(output), contextlib.redirect_stderr(output):
        code = main([str(argument) for argument in arguments])
    return f"{written.getvalue().decode()}exit code {code}\n".replace(f"{ROOT}{os.sep}", "")


def successful(*arguments: object) -> str:
    """Like `command`, but a failure is an error: two equal error messages must not pass for equal results."""
    output = command(*arguments)
    if not output.endswith("exit code 0\n"):
        raise RuntimeError(f"article4 {' '.join(map(str, arguments))} failed:\n{output}")
    return output


def digests() -> Records:
    """Final state digests of every shipped scenario, with scripted and with random crises."""
    from sim.rules.engine.run import Run
    from sim.scenario.build import build
    from sim.scenario.load import load
    from sim.scenario.reader.discovery import shipped

    for name in shipped():
        scenario, lines = load(name), []
        for crises in ("scripted", "drawn"):
            start = build(scenario, crises=crises)
            for seed in SEEDS:
                run = Run(start, seed)
                run.finish()
                lines.append(f"{crises} {seed} {run.space.digest()}\n")
        yield name, "".join(lines)


def batch() -> Records:
    """The schema and a checksum of every column of the tables of a batch."""
    import polars as pl

    with tempfile.TemporaryDirectory() as folder:
        successful("batch", "real-timeline", "--runs", BATCH_RUNS, "--series", "--jobs", 1, "--quiet", "--out", folder)
        for path in sorted(Path(folder).glob("*.parquet")):
            table = pl.read_parquet(path)
            columns = (f"{one.name} {one.dtype} {hashlib.sha256(repr(one.to_list()).encode()).hexdigest()}\n" for one in table)
            yield path.stem, f"{table.height} rows\n{''.join(columns)}"


def reports() -> Records:
    """A hindcast as JSON, and a chronicle in both languages."""
    yield "hindcast", successful("hindcast", "real-timeline", "--runs", HINDCAST_RUNS, "--jobs", 1, "--json", "--quiet")
    for language in ("en", "ru"):
        yield f"chronicle-{language}", successful("run", "real-timeline", "--language", language)


def games() -> Records:
    """One game for each bookmark and player slot, left to its ministers: its digest, and the digest after saving and loading."""
    from sim.game.session import Game
    from sim.game.storage import saves
    from sim.scenario.load import load
    from sim.scenario.reader.discovery import shipped

    seen = set()
    for name in shipped():
        for bookmark, entry in load(name).scenario.bookmarks.items():
            if bookmark in seen:  # inherited by a variant
                continue
            seen.add(bookmark)
            for state in entry.seats:
                game = Game.start(name, 1, {state: "person"}, bookmark=bookmark)
                game.advance(game.today + timedelta(days=GAME_DAYS), answers=False)
                with tempfile.TemporaryDirectory() as folder:
                    loaded = saves.load(saves.save(game, Path(folder) / "game.article4"))
                orders = "".join(f"{order}\n" for order in game.branch.entries)
                yield f"{name}-{bookmark}-{state}", f"{game.today} {game.digest()}\nloaded {loaded.digest()}\n{orders}"
                game.close()
                loaded.close()


def seats() -> Records:
    """What a text player is shown in three games of random moves: the text, and the JSON data with one value a line."""
    from sim.game.turns.table import Table
    from sim.seats.session import SeatSession

    for world, states, bookmark in SEAT_GAMES:
        session, choose = SeatSession(Table.start(world, states, bookmark, seed=1)), random.Random(1).choice
        views = [session.briefing(), session.law()]
        while len(views) < SEAT_MOVES and not session.is_over:
            views.append(view := session.view(initiatives=len(views) % 10 == 0))
            if view.facts["kind"] == "vote":
                views.append(session.explain())
            session.play(choose(["pass", choose(view.moves)]))
        session.game.close()
        yield f"{bookmark}-text", "".join(f"{view.text}\n\n" for view in views)
        yield f"{bookmark}-data", json.dumps([view.facts for view in views], indent=1, ensure_ascii=False)


def observations() -> Records:
    """The numbers that are not zero in the environment's observations, in the same three games."""
    import numpy as np

    from sim.seats import article4_v1

    for world, states, bookmark in SEAT_GAMES:
        environment, choose, lines = article4_v1.raw_env(world, states, bookmark), random.Random(1).choice, []
        environment.reset(seed=1)
        for step, _ in enumerate(environment.agent_iter(SEAT_MOVES)):
            seen, reward, terminated, truncated, _ = environment.last()
            vector = seen["observation"]
            lines.append(f"{step} {reward:.3f} {' '.join(f'{at}:{vector[at]:.4f}' for at in np.flatnonzero(vector))}\n")
            environment.step(None if terminated or truncated else choose([0, choose(np.flatnonzero(seen["action_mask"]))]))
        environment.close()
        yield bookmark, "".join(lines)


def screens() -> Records:
    """The text of every panel, dialog and screen, in both languages."""
    from sim.gui.screenshot import CARDS, PLACES

    for language in ("en", "ru"):
        options = ("--language", language, "--size", "1280x720", "--text")
        for panel in PLACES:
            yield (
                f"{panel}-{language}",
                command("shot", "real-timeline", "--as", "KAZ", "--day", "1993-07-20", "--panel", panel, *options),
            )
        for panel in CARDS:
            yield (
                f"{panel}-{language}",
                command("shot", "real-timeline", "--as", "KAZ", "--panel", f"{panel}:bloody-january", *options),
            )


def messages() -> Records:
    """The diagnostics for every invalid test scenario, the JSON Schema and the translatable strings."""
    from sim.gui.catalogue_update import collect_messages

    for path in sorted((ROOT / "tests" / "scenario" / "bad").iterdir()):
        yield f"check-{path.name}", command("check", path)
    yield "schema", successful("schema")
    yield "translatable", "".join(sorted(f"{message.id!r}\n" for message in collect_messages() if message.id))


def surface() -> Records:
    """Every command-line option, and every public function, class and method with its arguments, without their modules."""
    import typer

    import sim
    from sim.cli.app import app

    commands = typer.main.get_command(app).commands
    yield "options", "".join(f"{name} {' '.join(one.opts)}\n" for name in sorted(commands) for one in commands[name].params)
    lines = []
    for found in pkgutil.walk_packages(sim.__path__, "sim."):
        if "._" not in found.name:
            module = importlib.import_module(found.name)
            own = {name: value for name, value in vars(module).items() if getattr(value, "__module__", None) == found.name}
            lines += signatures("", own)
    yield "python", "".join(sorted(lines))


def signatures(prefix: str, members: dict[str, object]) -> Iterator[str]:
    """Yield one line for each public function and class among `members`, and for the methods of those classes."""
    for name, value in members.items():
        if name.startswith("_") and name != "__init__":
            continue
        if inspect.isclass(value) and not prefix:
            yield f"class {name}\n"
            yield from signatures(f"{name}.", dict(vars(value)))
        elif inspect.isfunction(function := inspect.unwrap(value) if callable(value) else value):
            yield f"{prefix}{name}({', '.join(inspect.signature(function).parameters)})\n"


PARTS: dict[str, Callable[[], Records]] = {
    part.__name__: part for part in (digests, batch, reports, games, seats, observations, screens, messages, surface)
}


def without_home(text: str, home: str) -> str:
    """Remove the random name of the home folder from a text, and the box of any label whose width depends on that name."""
    return re.sub(r"(?m)^\[[^\]]*\] (?=.*HOME/)", "", text.replace(home, "HOME"))


def record(folder: Path, parts: list[str]) -> None:
    """Write each part into its own subfolder, using an empty home folder so that the user's settings and saves do not count."""
    sys.path.insert(0, str(ROOT))
    with tempfile.TemporaryDirectory() as home:
        os.environ.update(ARTICLE4_HOME=home, SDL_VIDEODRIVER="dummy", SDL_AUDIODRIVER="dummy", COLUMNS="130")
        for part in parts:
            started, target = time.process_time(), folder / part
            texts = dict(PARTS[part]())
            if target.exists():
                shutil.rmtree(target)
            target.mkdir(parents=True)
            for name, text in texts.items():
                path = target / f"{re.sub(r'[^A-Za-z0-9_.-]', '_', name)}.txt"
                path.write_text(without_home(text, home), encoding="utf-8")
            print(f"{part}: {len(texts)} files, {time.process_time() - started:.0f} CPU seconds", flush=True)


def compare(before: Path, after: Path, parts: list[str]) -> int:
    """Print the differences between two records. Returns 1 if there are any or nothing was recorded, otherwise 0."""
    names = sorted({path.relative_to(top) for top in (before, after) for part in parts for path in (top / part).glob("*.txt")})
    different = 0
    for name in names:
        missing = [top for top in (before, after) if not (top / name).exists()]
        if missing:
            lines = [f"{name} is missing in {missing[0]}"]
        else:
            old, new = ((top / name).read_text(encoding="utf-8").splitlines() for top in (before, after))
            lines = list(difflib.unified_diff(old, new, str(before / name), str(after / name), n=0, lineterm=""))
        if lines:
            different += 1
            print(*lines[:DIFF_LINES], *([f"... {len(lines) - DIFF_LINES} more lines"] * (len(lines) > DIFF_LINES)), sep="\n")
    print(f"{different} of {len(names)} files differ")
    return int(different > 0 or not names)


def main() -> int:
    """Run the command line."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    actions = parser.add_subparsers(dest="action", required=True)
    for action, folders in (("record", 1), ("compare", 2)):
        one = actions.add_parser(action)
        one.add_argument("folders", nargs=folders, type=Path, metavar="FOLDER")
        one.add_argument("parts", nargs="*", metavar="PART", help=f"any of {', '.join(PARTS)}; all by default")
    given = parser.parse_args()
    if unknown := set(given.parts) - PARTS.keys():
        parser.error(f"unknown part {', '.join(sorted(unknown))}; choose from {', '.join(PARTS)}")
    if given.action == "compare":
        return compare(*given.folders, given.parts or list(PARTS))
    record(*given.folders, given.parts or list(PARTS))
    return 0


if __name__ == "__main__":
    sys.exit(main())
