"""Options that several experiments share, and their validation. Importing this module does not load NumPy."""

import os
import re
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from datetime import date, datetime
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from sim.experiments.batch.limits import LARGEST_SEED, MOST_RUNS

if TYPE_CHECKING:
    from sim.experiments.batch.remote import Workers
    from sim.scenario.build import Start

OUTCOME_OF_STATE = re.compile(r"(member_|attacks_on_|attacks_by_)(.+)")
Texts = str | Iterable[str]
"""One text or several."""
CRISES = ("scripted", "drawn", "both")


class OptionError(ValueError):
    """An invalid option. `option` is its name on the command line, which reports a usage error."""

    def __init__(self, message: str, option: str = "") -> None:
        super().__init__(message)
        self.option = option


class ExecutionOptions(NamedTuple):
    """How an experiment is executed. None of this affects the results."""

    jobs: int
    """Number of local threads."""
    chunk: int | None = None
    """Runs per work chunk of a batch; chosen from the measured speed if None."""
    fresh: bool = False
    """Whether results produced with other settings are moved aside in any folder."""
    workers: "Workers | None" = None
    """A connected cluster to use instead of local threads."""
    cluster: str | None = None
    """The address of a Dask scheduler, which is contacted once the request has been validated."""
    shard: str | None = None
    """The only partition to simulate, such as `3/16`."""

    def makes_room(self, out: Path | None) -> bool:
        """Return whether other results are moved aside, given the option `--out`. Partitions share their folder on purpose."""
        return (out is None or self.fresh) and self.shard is None


@dataclass(frozen=True)
class RunOptions:
    """Which runs a batch or a comparison simulates in each scenario."""

    runs: int = 1000
    seed: int = 1
    crises: str = "scripted"
    uncertain: int = 0
    """From `uncertainty`."""
    series: bool = False
    since: str | None = None
    """The date until which history follows the record."""

    def __post_init__(self) -> None:
        check_range(self.runs, 1, MOST_RUNS, "--runs")
        check_range(self.seed, 0, LARGEST_SEED, "--seed")
        check_choice(self.crises, CRISES, "--crises")
        if self.seed + self.runs - 1 > LARGEST_SEED:
            raise OptionError(f"seed + runs exceeds the largest seed, {LARGEST_SEED}", "--seed")


def usable_cores() -> int:
    """Return the number of cores that this process may use."""
    return os.process_cpu_count() or 1


def check_range(value: int, least: int, most: int, option: str) -> None:
    """Raise OptionError unless `value` is within `least` and `most`."""
    if not least <= value <= most:
        raise OptionError(f"{option.lstrip('-')} must be between {least:,} and {most:,}, not {value}", option)


def check_choice(value: str, choices: tuple[str, ...], option: str) -> None:
    """Raise OptionError unless `value` is one of `choices`."""
    if value not in choices:
        raise OptionError(f"{option.lstrip('-')} must be one of {', '.join(choices)}, not {value!r}", option)


def as_texts(value: Texts | None) -> tuple[str, ...]:
    """Return one text, several or none as a tuple."""
    return (value,) if isinstance(value, str) else () if value is None else tuple(value)


def as_date(value: date | str, option: str) -> date:
    """Return a date that is given as such or as ISO text. Raises OptionError for any other text."""
    if isinstance(value, date):
        return value.date() if isinstance(value, datetime) else value
    try:
        return date.fromisoformat(value)
    except ValueError:
        raise OptionError(f"{value!r} is not a date such as 2010-06-11", option) from None


def day_within(text: str, option: str, start: "Start") -> int:
    """Return the ordinal of a date within the scenario's span. Raises OptionError for any other date."""
    day, first, last = as_date(text, option), start.scenario.first_day, start.scenario.span.last
    if not first <= day <= last:
        raise OptionError(f"{day} is outside the span, {first} to {last}", option)
    return day.toordinal()


def recorded_until(since: str | None, as_recorded: bool) -> str | None:
    """Return the date of `--from`. Raises OptionError unless it comes together with `--as-recorded`."""
    if (since is not None) != as_recorded:
        missing = "--from DATE" if since is None else "--as-recorded"
        raise OptionError(f"--from and --as-recorded must be used together: {missing} is missing", "--from")
    return since


def uncertainty(told: Texts | None) -> int:
    """Return the `sim.rules.world.uncertainty` flags for some names, which may be separated by commas. Raises OptionError."""
    from sim.rules.world.uncertainty import bits_of

    try:
        return bits_of([word.strip() for text in as_texts(told) if text for word in text.split(",")])
    except ValueError as error:
        raise OptionError(str(error), "--uncertain") from None


def share_of(runs: int, shard: str, what: str = "run") -> tuple[int, int]:
    """Return the first and last run, or point, of a partition such as 3/16. Sizes differ by at most one. Raises OptionError."""
    match = re.fullmatch(r"([0-9]{1,7})/([0-9]{1,7})", shard)
    number, shares = (int(match[1]), int(match[2])) if match else (0, 0)
    if not 1 <= number <= shares <= runs:
        remedy = f"write 3/16 for the third of sixteen; each needs at least one {what}"
        raise OptionError(f"{shard!r} is not a valid partition of {runs:,} {what}s: {remedy}", "--shard")
    return runs * (number - 1) // shares, runs * number // shares - 1


def partition_name(shard: str) -> str:
    """Return the folder name of a valid partition: `shard-3-of-16` for 3/16."""
    return f"shard-{shard.replace('/', '-of-')}"


def with_state_ids(outcomes: Iterable[str], starts: "Collection[Start]") -> tuple[str, ...]:
    """Return outcomes with ids for names of states, as `member_ARM` for `member_Armenia`. Raises OptionError for two meanings."""

    def with_id(outcome: str) -> str:
        if (named := OUTCOME_OF_STATE.fullmatch(outcome)) is None:
            return outcome
        if any(outcome in one.scenario.measures or outcome in one.scenario.events for one in starts):
            return outcome
        prefix, word = named.groups()
        if any(one.names.knows("states", word) for one in starts):
            return outcome
        ids = (one.names.state_id(word.replace("_", " ")) for one in starts)
        return prefix + next((code for code in ids if any(one.names.knows("states", code) for one in starts)), word)

    try:
        return tuple(dict.fromkeys(map(with_id, outcomes)))
    except ValueError as error:
        raise OptionError(str(error), "--outcome") from None
