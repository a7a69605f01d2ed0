"""Find, validate and merge the partitions of a batch that was split over array jobs."""

import json
import re
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from sim.experiments.batch.earlier_results import assemble_stored, valid_shards
from sim.experiments.batch.errors import BatchError
from sim.experiments.batch.files import write_error_message
from sim.experiments.batch.layout import REQUEST, SHARDS
from sim.experiments.batch.metadata_reader import check_format, damaged, is_request
from sim.experiments.batch.request import differences, without_display_text
from sim.experiments.batch.result_folders.claims import claim_folder
from sim.experiments.batch.result_folders.kinds import BATCH
from sim.experiments.batch.result_folders.request_differences import plain_differences
from sim.utils.command_lines import quote_word

SHARE = re.compile(r"shard-([0-9]+)-of-([0-9]+)")


def find_partitions(folder: Path) -> list[Path]:
    """Return the partition subfolders of a folder, by number. Raises BatchError if there are none."""
    if not folder.is_dir():
        raise BatchError(f"{folder} is not a folder")
    found = [(int(match[1]), path) for path in folder.iterdir() if (match := SHARE.fullmatch(path.name))]
    if not found:
        command = f"article4 batch --shard 1/16 --out {quote_word(folder)}"
        raise BatchError(f"{folder} holds no partitions of a batch: {command} writes the first of 16")
    return [path for _, path in sorted(found)]


def read_partition_request(share: Path) -> dict[str, Any]:
    """Return the stored request of a partition. Raises BatchError if it cannot be read."""
    try:
        asked = json.loads((share / SHARDS / REQUEST).read_text(encoding="utf-8"))
        # The stored order of the keys is part of the fingerprint.
        return asked | {key: asked[key] for key in ("scenario", "seeds", "overrides", "crises", "uncertain", "series")}
    except (OSError, ValueError, KeyError, TypeError):
        raise BatchError(f"{share} holds no readable partition: run its command again") from None


def same_request(share: Path, there: Mapping[str, Any], here: Mapping[str, Any]) -> None:
    """Raise BatchError if a partition was simulated with a different scenario or version."""
    before, now = without_display_text(there), without_display_text(here)
    if before != now:
        told = "\n".join(f"  {line}" for line in differences(before, now))
        raise BatchError(
            f"{share} was simulated with a different scenario or version:\n{told}\nname the scenario with --world, or "
            "merge on the installation that ran it"
        )


def merge_stored(shares: Sequence[Path], target: Path) -> dict[str, Any]:
    """Assemble the partitions that another installation simulated, and return the summary.

    Missing runs cannot be added under the same rules, so the result holds the finished ones and states their seeds.

    Raises:
        BatchError: The partitions differ in their request or have a newer format, none has a run, or `target` holds other
        results.
    """
    request = read_partition_request(shares[0])
    check_format(request, shares[0])
    if not is_request(request):
        raise damaged(shares[0] / SHARDS / REQUEST)
    for share in shares[1:]:
        if lines := plain_differences(read_partition_request(share), request):
            raise BatchError(
                f"{share} and {shares[0]} belong to different requests and cannot be merged:\n  " + "\n  ".join(lines)
            )
    finished = valid_shards(shares, request)
    if not finished:
        raise BatchError(f"{shares[0].parent} holds no finished run: run the partitions again")
    claim_folder(target, BATCH, None)
    if BATCH.read_marker(target) is not None:
        raise BatchError(f"{target} holds results already: choose another folder (--out)")
    try:
        target.mkdir(parents=True, exist_ok=True)
        return assemble_stored(finished, request, shares[0], target)
    except OSError as error:
        raise write_error_message(target, error) from None


def missing(gaps: Sequence[tuple[int, int]], runs: int, shares: Sequence[Path], command: str = "article4 batch") -> str:
    """Return a message that lists the missing runs and the partitions to run again."""
    listed = ", ".join(f"{first + 1:,} to {last + 1:,}" for first, last in gaps)
    number = max(int(match[2]) for path in shares if (match := SHARE.fullmatch(path.name)))
    again = [
        f"{share}/{number}"
        for share in range(1, number + 1)
        if any(first <= runs * share // number - 1 and last >= runs * (share - 1) // number for first, last in gaps)
    ]
    told = f"runs {listed} of {runs:,} are missing; the finished runs are saved"
    return f"{told}\nrun {command} again with --shard {', '.join(again)}"
