"""Digests of everything that decides a benchmark's scores, apart from the agent."""

import hashlib
import json
from functools import cache
from pathlib import Path

from sim.scenario.models.translations import remove_translations
from sim.seats.benchmark.suites import Suite

PACKAGE = Path(__file__).resolve().parents[2]
UNUSED = frozenset(("cli", "gui", "authoring", "experiments", "agents"))
"""Packages that no game runs. Every other one counts, so a new package cannot be forgotten."""


@cache
def rules_digest() -> str:
    """Return the SHA-256 of the code and cards that a game uses, including the baselines and the wording of questions.

    It is stricter than `sim.rules.compiler.sources.rules_digest`, which covers only compiled functions.
    """
    digest = hashlib.sha256()
    names = (path.relative_to(PACKAGE).as_posix() for ending in ("py", "yaml") for path in PACKAGE.rglob(f"*.{ending}"))
    visible = (name for name in names if "/." not in f"/{name}")  # editors leave copies in `.ipynb_checkpoints`
    for name in sorted(name for name in visible if name.partition("/")[0] not in UNUSED):
        digest.update(name.encode() + b"\0" + (PACKAGE / name).read_bytes().replace(b"\r\n", b"\n") + b"\0")
    return digest.hexdigest()


def scenario_digest(suite: Suite) -> str:
    """Return the SHA-256 of a suite's scenarios in English and of the world on each starting day, which follows the record."""
    firsts = {(case.scenario, case.bookmark): case for case in suite.cases[: len(suite.starts)]}
    games, digest = [case.start().game for case in firsts.values()], hashlib.sha256()
    for text in dict.fromkeys(game.beginning.scenario_text for game in games):
        seen = {key: value for key, value in json.loads(text).items() if key not in ("portraits", "threads")}  # no seat sees them
        digest.update(json.dumps(remove_translations(seen)).encode())
    for game in games:
        digest.update(game.digest().encode())
    return digest.hexdigest()
