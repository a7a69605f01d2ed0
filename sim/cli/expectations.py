"""`article4 check --expect`: check a scenario's `expect:` block over many seeds."""

import math
from typing import TYPE_CHECKING

from sim.cli.common import DONE, FAULT
from sim.cli.options import compile_first
from sim.cli.output import TableOutput, print_notice, show, show_progress, write_json
from sim.rules.vocab.number_format import percent

if TYPE_CHECKING:
    from sim.authoring.checks.expectations import ExpectationResult


def check_expectations(
    files: list[str], runs: int | None, seed: int, overrides: list[str] | None, as_json: bool, quiet: bool
) -> int:
    """Test each of a scenario's expectations over its seeds. Exit code 1 if any fails."""
    from sim.authoring.checks.expectations import ExpectationOptions, run_expectations

    compile_first(quiet)
    asked = ExpectationOptions(tuple(overrides or ()), runs, seed, counted if not quiet else lambda _done, _of: None)
    failed = 0
    for name in files:
        outcomes = list(run_expectations(name, asked))
        failed += sum(not outcome.holds for outcome in outcomes)
        if as_json:
            for outcome in outcomes:
                write_json(as_values(name, outcome))
        elif outcomes:
            show_outcomes(name, outcomes)
        else:
            print_notice(f"{name}: it has no `expect:` block, so there is nothing to test")
    return FAULT if failed else DONE


def counted(done: int, of: int) -> None:
    """Show progress."""
    show_progress(done, of, "runs")


def show_outcomes(name: str, outcomes: "list[ExpectationResult]") -> None:
    """Print one table row per expectation, then the total."""
    head = ("expectation", "result", "95 % interval", "wanted", "runs", "outcome")
    rows = [
        (title_of(outcome), *figures(outcome), wanted(outcome), str(outcome.result.n), outcome.verdict()) for outcome in outcomes
    ]
    TableOutput().table(head, rows, right=(1, 4), title=name)
    if empty := [outcome.name for outcome in outcomes if outcome.result.n == 0 and not outcome.faults]:
        show(f"{', '.join(empty)}: no run qualifies: change the `if` of the expectation or its measure, or raise `runs`")
    held = sum(outcome.holds for outcome in outcomes)
    show(f"{held} of {len(outcomes)} hold")


def title_of(outcome: "ExpectationResult") -> str:
    """Return an expectation's label."""
    title = outcome.expectation.title
    return title.get("en", outcome.name) if title else outcome.name


def figures(outcome: "ExpectationResult") -> tuple[str, str]:
    """The result and its interval; shares in percent."""
    result = outcome.result
    if result.n == 0:
        return "-", "-"
    if math.isnan(result.value):
        return "no number", "-"
    return number(outcome, result.value), f"{number(outcome, result.low)} to {number(outcome, result.high)}"


def number(outcome: "ExpectationResult", value: float) -> str:
    """Format a result for display."""
    if math.isinf(value):
        return "any"
    return percent(value, 1) if outcome.expectation.share is not None else f"{value:.4g}"


def wanted(outcome: "ExpectationResult") -> str:
    """Describe the bounds and the allowed margin."""
    one = outcome.expectation
    parts = []
    if one.at_least is not None:
        parts.append(f"at least {number(outcome, one.at_least)}")
    if one.at_most is not None:
        parts.append(f"at most {number(outcome, one.at_most)}")
    margin = f" (margin {number(outcome, one.margin)})" if one.margin else ""
    return ", ".join(parts) + margin


def as_values(name: str, outcome: "ExpectationResult") -> dict[str, object]:
    """An outcome as plain values; no interval where there is none."""
    result = outcome.result
    finite = [value if math.isfinite(value) else None for value in (result.value, result.low, result.high)]
    one = outcome.expectation
    return {
        "scenario": name,
        "expectation": outcome.name,
        "holds": outcome.holds,
        "close": outcome.is_close,
        "result": finite[0],
        "low": finite[1],
        "high": finite[2],
        "at_least": one.at_least,
        "at_most": one.at_most,
        "margin": one.margin,
        "counted": result.n,
        "runs": outcome.runs,
        "failed_runs": outcome.faults,
    }
