"""The complete specification of a batch. Equal requests give byte-identical results.

The request is the first part of the run metadata. It omits the time, machine and thread count, which do not affect results.
"""

import hashlib
import json
import platform
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from importlib.metadata import version
from typing import Any

import numpy as np

from sim import __version__
from sim.experiments.batch.agent_records import Record, as_field
from sim.experiments.batch.limits import LARGEST_SEED
from sim.rules.compiler.sources import rules_digest
from sim.rules.world.rng import SCHEME
from sim.rules.world.uncertainty import words_of
from sim.utils.escaping import as_json

FORMAT = 8
"""The format of result folders and archives; see docs/reference/formats.md#result-folders."""
LIBRARIES = ("numpy", "numba", "polars", "mesa")
"""The libraries whose versions are recorded in the run metadata."""


@dataclass(frozen=True)
class Request:
    """A scenario and the runs to simulate. Run i has seed `first_seed + i` in every scenario (common random numbers)."""

    scenario: str
    title: str
    scenario_digest: str
    world_digest: str
    overrides: tuple[str, ...]
    crises: str
    uncertain: int
    """Which values are sampled, as a bit set from `sim.rules.world.uncertainty`."""
    first_seed: int
    runs: int
    series: bool
    since: str | None = None
    """The date until which history follows the record, or None if the run is stochastic from its first day."""
    scenario_files: Mapping[str, bytes] = field(default_factory=dict, compare=False, repr=False)
    """The copy of the scenario for the result folder, by relative path."""
    agents: tuple[Record, ...] = ()
    """The record of the user's agents."""
    record: Mapping[str, Any] = field(default_factory=dict, compare=False, repr=False)
    """For the summary, by scripted event: whether the target `appealed`, the `response`, and whether these are `historical`."""
    own: Mapping[str, list[str]] = field(default_factory=dict, compare=False, repr=False)
    """For the summary: the ids of the `events` with a crisis and of the `measures` that a variant adds or changes."""
    variant: Mapping[str, Any] = field(default_factory=dict, compare=False, repr=False)
    """For the summary: what a variant changes (`sim.experiments.batch.council.variants`)."""
    warnings: Sequence[str] = field(default=(), compare=False, repr=False)
    """For the summary: a sentence for each way in which the scenario does not run as its author may expect."""

    def __post_init__(self) -> None:
        if self.runs < 1:
            raise ValueError(f"a batch needs at least 1 run, not {self.runs}")
        if not 0 <= self.first_seed <= self.first_seed + self.runs - 1 <= LARGEST_SEED:
            raise ValueError(f"all seeds from {self.first_seed} onwards must be between 0 and {LARGEST_SEED}")

    def seeds(self, first: int, last: int) -> np.ndarray:
        """Return the seeds of runs `first` to `last`, inclusive."""
        return np.arange(last - first + 1, dtype=np.uint64) + np.uint64(self.first_seed + first)

    def asked(self) -> dict[str, Any]:
        """Return the request as stored in the run metadata."""
        return {
            **installation(),
            "scenario": {
                "id": self.scenario,
                "title": self.title,
                "digest": self.scenario_digest,
                "world": self.world_digest,
            },
            "overrides": list(self.overrides),
            "crises": self.crises,
            "uncertain": words_of(self.uncertain),
            "seeds": {"first": self.first_seed, "runs": self.runs},
            "series": self.series,
            **({} if self.since is None else {"as_recorded_until": self.since}),
            **as_field(self.agents),
        }


def installation() -> dict[str, Any]:
    """Return the fields of a request that describe this installation."""
    return {
        "format": FORMAT,
        "article4": __version__,
        "versions": {"python": platform.python_version(), **{name: version(name) for name in LIBRARIES}},
        "luck": SCHEME,
        "rules": rules_digest(),
    }


def sampled_inputs(written: Mapping[str, Any]) -> list[str]:
    """Return what was sampled according to run metadata or a summary. Older files store a bool, which refers to `coding`."""
    told = written["uncertain"]
    return (["coding"] if told else []) if isinstance(told, bool) else list(told)


def json_text(data: Any) -> str:
    """Return indented, deterministic JSON."""
    return as_json(data, indent=2) + "\n"


def without_display_text(asked: Mapping[str, Any]) -> dict[str, Any]:
    """Return a request without its display text, so that correcting a title does not invalidate finished runs."""
    scenario = asked.get("scenario")
    plain = {key: value for key, value in scenario.items() if key != "title"} if isinstance(scenario, dict) else scenario
    return {**asked, "scenario": plain}


def fingerprint(asked: Mapping[str, Any]) -> str:
    """Return the SHA-256 that identifies the runs of a request."""
    return hashlib.sha256(json_text(without_display_text(asked)).encode()).hexdigest()


def released_fingerprints(asked: Mapping[str, Any]) -> tuple[str, str]:
    """Return the fingerprints that shards of a stored request may carry. The first release included the title."""
    return fingerprint(asked), hashlib.sha256(json_text(asked).encode()).hexdigest()


def seed_span(seeds: Mapping[str, Any]) -> int:
    """Return the number of seeds from a result's first to its last. It exceeds `runs` if an interrupted batch left gaps."""
    return seeds["ranges"][-1][1] - seeds["first"] + 1 if "ranges" in seeds else seeds["runs"]


def differences(before: Any, now: Any, path: str = "") -> Iterator[str]:
    """Yield one line for each field in which two requests differ."""
    if isinstance(before, dict) and isinstance(now, dict):
        for key in dict.fromkeys([*before, *now]):
            yield from differences(before.get(key), now.get(key), f"{path}.{key}" if path else str(key))
    elif before != now:
        yield f"{path}: {_short(before)} there, {_short(now)} now"


def _short(value: Any) -> str:
    """Return a value as JSON, truncated to 40 characters."""
    text = json.dumps(value, ensure_ascii=False)
    return text if len(text) <= 40 else text[:39] + "…"
