"""A benchmark's result folder, and the cache of the baselines' games."""

import hashlib
import json
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import asdict, dataclass
from pathlib import Path

from pydantic import TypeAdapter, ValidationError

from sim.experiments.batch.errors import BatchError
from sim.experiments.batch.layout import EARLIER
from sim.experiments.batch.lock import locked
from sim.experiments.batch.result_folders.claims import RESULTS, claim_folder, start_afresh
from sim.experiments.batch.result_folders.kinds import BENCHMARK
from sim.seats.benchmark.errors import BenchmarkError
from sim.seats.benchmark.suites import Case
from sim.utils.atomic_files import write_atomically
from sim.utils.cache_dirs import prune_oldest, read_checksummed, usable_folder, write_checksummed
from sim.utils.input_files import require_not_input
from sim.utils.own_files import keeping_edits

HEADER, GAMES, SUMMARY, SAVES = "benchmark.json", "games.jsonl", "summary.json", "saves"
FORMAT = 1
CACHED_GAMES = 10_000


@dataclass(frozen=True)
class Header:
    """What was measured. Scores are comparable only if `suite`, `rules` and `scenario` are equal."""

    agent: str
    masked: bool
    suite: str
    rules: str
    scenario: str
    version: str
    format: int = FORMAT

    def differences(self, other: "Header", fields: tuple[str, ...] = ("suite", "rules", "scenario")) -> str:
        """Describe the fields in which another header differs from this one; "" if there are none."""
        pairs = ((name, str(getattr(other, name)), str(getattr(self, name))) for name in fields)
        width = {"rules": 12, "scenario": 12}
        return "; ".join(
            f"{name} {old[: width.get(name)]}, not {new[: width.get(name)]}" for name, old, new in pairs if old != new
        )


@dataclass(frozen=True)
class GameResult:
    """A finished game: one line of `games.jsonl`.

    Attributes:
        game: `Case.key`, which is also the name of the save.
        fell: Whether the government lost office, or the state ended.
        moves: The moves played, including passes.
        characters: The characters of text and facts that the agent read. Baselines read none.
        first_illegal: Describes the game's first illegal move, if there was one.
        seconds: The time that the agent took to choose.
        world: The digest of the final world state.
        source: The digest of the agent's source (`Agent.digest`).
    """

    game: str
    bookmark: str
    seat: str
    seed: int
    score: float
    fell: bool
    moves: int
    illegal: int
    characters: int
    first_illegal: str
    seconds: float
    world: str
    source: str


_HEADER, _GAME = TypeAdapter(Header), TypeAdapter(GameResult)


class ResultFolder:
    """The games of one agent on one suite.

    Attributes:
        games: The finished games by key.
    """

    def __init__(self, path: Path, header: Header, games: dict[str, GameResult]) -> None:
        """Wrap a folder's content. Use `read` or `opened` instead."""
        self.path, self.header, self.games = path, header, games

    @classmethod
    def read(cls, path: Path) -> "ResultFolder":
        """Read a folder. Raises BenchmarkError if it holds no results or is damaged."""
        if not (path / HEADER).is_file():
            raise BenchmarkError(f"{path} has no {HEADER}; name a folder that article4 bench wrote")
        place, games = str(path / HEADER), {}
        try:
            header = _HEADER.validate_json((path / HEADER).read_bytes())
            if header.format > FORMAT:
                raise BenchmarkError(f"{path} was written by Article 4 {header.version}; upgrade to read it")
            lines = (path / GAMES).read_bytes().splitlines() if (path / GAMES).exists() else []
            for number, line in enumerate(lines, 1):
                place = f"{path / GAMES}, line {number},"
                if line.strip():
                    game = _GAME.validate_json(line)
                    games[game.game] = game
        except ValidationError as error:
            first = error.errors()[0]
            cause = ": ".join([*map(str, first["loc"]), first["msg"]])
            raise BenchmarkError(f"{place} is damaged ({cause}); restore or delete it") from None
        return cls(path, header, games)

    @classmethod
    @contextmanager
    def opened(cls, path: Path, header: Header, fresh: bool = False) -> Iterator["ResultFolder"]:
        """Create a folder or resume it, and lock it for the block.

        Args:
            fresh: Move the results that it holds to `earlier-results`.

        Raises:
            BenchmarkError: The folder is in use, or holds other files or results of other settings.
        """
        with ExitStack() as guards:
            try:
                if BENCHMARK.read_marker(path) is not None or not (path / HEADER).exists() or fresh:  # `read` explains damage
                    claim_folder(path, BENCHMARK, fresh)
                guards.enter_context(locked(path))
            except BatchError as error:
                raise BenchmarkError(str(error)) from None
            require_not_input(path / HEADER)
            path.mkdir(parents=True, exist_ok=True)
            if not (path / HEADER).exists() and any(not one.name.startswith((".", HEADER, EARLIER)) for one in path.iterdir()):
                raise BenchmarkError(f"{path} holds files but no {HEADER}; choose an empty folder with --out")
            if fresh and (path / HEADER).exists():
                start_afresh(path, BENCHMARK)
            found = cls.read(path) if (path / HEADER).exists() else cls(path, header, {})
            if found.games and (other := header.differences(found.header, ("agent", "masked", "suite", "rules", "scenario"))):
                remedy = f"choose another --out, or move them to {EARLIER} with --fresh"
                raise BenchmarkError(f"{path} holds other results ({other}); {remedy}")
            found.header = header
            found.write(HEADER, asdict(header))
            with keeping_edits(path / SUMMARY, RESULTS):
                yield found

    def add(self, game: GameResult) -> None:
        """Record a finished game. The file is replaced atomically, so an interruption cannot damage it."""
        self.games[game.game] = game
        ordered = sorted(self.games.values(), key=lambda one: one.seed)
        write_atomically(self.path / GAMES, b"".join(_GAME.dump_json(one) + b"\n" for one in ordered))

    def write(self, name: str, data: object) -> None:
        """Write a JSON file into the folder."""
        write_atomically(self.path / name, json.dumps(data, indent=2).encode() + b"\n")


class BaselineCache:
    """The baselines' finished games under the rules and scenario of a header."""

    def __init__(self, header: Header) -> None:
        """Open the cache in the user's cache folder."""
        self.folder, self.digests = usable_folder("benchmark"), (header.rules, header.scenario)
        prune_oldest(self.folder, CACHED_GAMES)

    def _file(self, baseline: str, case: Case) -> Path:
        return self.folder / hashlib.sha256(json.dumps([*self.digests, baseline, case]).encode()).hexdigest()

    def get(self, baseline: str, case: Case) -> GameResult | None:
        """Return a game, or None if it has to be played."""
        content = read_checksummed(self._file(baseline, case))
        return None if content is None else _GAME.validate_json(content)

    def put(self, baseline: str, case: Case, game: GameResult) -> None:
        """Keep a game. A cache that cannot be written only costs time."""
        write_checksummed(self._file(baseline, case), _GAME.dump_json(game))
