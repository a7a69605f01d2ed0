"""`article4 check`: validate scenario files and report each diagnostic with its location."""

import time
from typing import TYPE_CHECKING, Annotated, NamedTuple

import typer

from sim.cli.common import DONE, FAULT
from sim.cli.output import line_of, print_notice, show, show_progress, write_text

if TYPE_CHECKING:
    from sim.authoring.checks.trial_options import DynamicCheckOptions
    from sim.scenario.watched_files import WatchedFiles

GLANCE = 0.4
"""Polling interval of `--watch`, in seconds."""


def command(
    files: Annotated[list[str], typer.Argument(metavar="SCENARIO", help="Scenario ids, files or folders.")],
    overrides: Annotated[
        list[str] | None, typer.Option("--set", metavar="PATH=VALUE", help="Override a value before checking. Repeatable.")
    ] = None,
    runs: Annotated[
        int,
        typer.Option(
            "--runs",
            min=0,
            max=100_000,
            help="Also simulate this many runs, play the seats, and report what never or always happens.",
        ),
    ] = 0,
    seed: Annotated[int, typer.Option("--seed", min=0, max=2**63, help="Seed of the first of these runs.")] = 1,
    expect: Annotated[
        bool,
        typer.Option("--expect", help="Test the `expect:` block over many seeds instead. --runs then overrides their number."),
    ] = False,
    strict: Annotated[bool, typer.Option("--strict", help="Exit code 1 for warnings too.")] = False,
    watch: Annotated[bool, typer.Option("--watch", help="Check again whenever a file changes, until Ctrl-C.")] = False,
    as_json: Annotated[bool, typer.Option("--json", help="Print one JSON object per finding.")] = False,
    quiet: Annotated[bool, typer.Option("--quiet", help="Print findings and nothing else.")] = False,
    show_all: Annotated[
        bool, typer.Option("--all", help="Also list the warnings about shipped parents, and why inherited parts are left out.")
    ] = False,
) -> int:
    """Validate scenario files: syntax, schema, semantics and, with --runs, behaviour.

    The exit code is 1 if there is an error or, with --expect, if an expectation fails.
    """
    from sim.scenario.watched_files import WatchedFiles

    if expect:
        from sim.cli.expectations import check_expectations

        if strict or watch:
            raise typer.BadParameter("--strict and --watch are for a check without --expect", param_hint="'--expect'")
        return check_expectations(files, runs or None, seed, overrides, as_json, quiet)
    trial = trial_of(runs, seed, quiet) if runs else None
    while True:
        watched = WatchedFiles(files) if watch else None
        reports = [(name, check_and_print(name, overrides or [], trial, as_json, quiet, show_all)) for name in files]
        if watched is None:
            break
        wait_for_change(watched, quiet)
    faulty = sum(report.errors + (report.warnings if strict else 0) for _, report in reports)
    return FAULT if faulty else DONE


def trial_of(runs: int, seed: int, quiet: bool) -> "DynamicCheckOptions":
    """Return the runs for the dynamic checks, compiling the model first if necessary."""
    from sim.authoring.checks.trial_options import DynamicCheckOptions
    from sim.authoring.playtest import play_seats
    from sim.cli.options import compile_first

    compile_first(quiet)

    def progress(done: int, of: int, unit: str = "runs") -> None:
        if not quiet:
            show_progress(done, of, unit)

    return DynamicCheckOptions(runs, seed, progress, play_seats, lambda done, of: progress(done, of, "seats"))


class CheckResult(NamedTuple):
    """The result of a check: formatted findings, error and warning counts, the layers checked and the files read."""

    findings: list[str]
    errors: int
    warnings: int
    layers: list[str]
    files: list[str]
    notes: tuple[str, ...] = ()

    @property
    def summary(self) -> str:
        """Return a one-line summary."""
        counts = [
            f"{count} {word}{'s' if count != 1 else ''}"
            for count, word in ((self.errors, "error"), (self.warnings, "warning"))
            if count
        ]
        return f"{', '.join(counts) or 'no problems'} (checked: {', '.join(self.layers)})"


def check_and_print(
    name: str, overrides: list[str], trial: "DynamicCheckOptions | None", as_json: bool, quiet: bool, show_all: bool = False
) -> CheckResult:
    """Check one scenario and print the findings."""
    found = examined(name, overrides, trial, as_json, show_all)
    for finding in found.findings:
        write_text(finding) if as_json else show(finding)
    if not as_json and not quiet:
        for note in found.notes:
            show(f"{name}: note: {note}")
        show(f"{name}: {found.summary}")
    return found


def examined(
    name: str, overrides: list[str], trial: "DynamicCheckOptions | None", as_json: bool, show_all: bool = False
) -> CheckResult:
    """Check one scenario. Warnings about its shipped parents are not counted, and are listed only as JSON or with `show_all`."""
    from sim.authoring.checks.report_cache import cached_report

    found = cached_report(name, overrides, trial)
    shipped = [one for one in found.findings if one.is_shipped and one.fault.severity == "warning"]
    shown = [one for one in found.findings if as_json or show_all or one not in shipped]
    texts = [line_of(finding.as_values(name)) if as_json else finding.render() for finding in shown]
    notes = found.notes if show_all else found.brief_notes
    if shipped and not show_all:
        notes += (f"{len(shipped)} warning{'s' if len(shipped) > 1 else ''} about shipped files; --all lists them",)
    return CheckResult(texts, found.errors, found.warnings - len(shipped), list(found.layers), list(found.files), notes)


def wait_for_change(paths: "WatchedFiles | list[str]", quiet: bool) -> None:
    """Wait until a file is changed, created or deleted. `paths` is a snapshot, or the files to take one of now."""
    from sim.scenario.watched_files import WatchedFiles

    watched = paths if isinstance(paths, WatchedFiles) else WatchedFiles(paths)
    if not quiet:
        count = len(watched.existing)
        print_notice(f"watching {count} file{'s' if count != 1 else ''}; press Ctrl-C to stop")
    while not watched.have_changed():
        time.sleep(GLANCE)
