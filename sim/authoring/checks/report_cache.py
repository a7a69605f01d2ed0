"""Cache the findings of `article4 check`, so that an unchanged scenario needs neither the schema nor the passes."""

from collections.abc import Iterable

from sim.authoring.checks.trial_options import DynamicCheckOptions
from sim.scenario.errors import ScenarioError
from sim.scenario.lint.finding import Report
from sim.scenario.reader.discovery import find
from sim.scenario.result_cache import cached_result


def cached_report(name_or_path: str, overrides: Iterable[str], trial: DynamicCheckOptions | None) -> Report:
    """Return what `sim.authoring.checks.check.report` returns for the same arguments. A check with runs is always repeated."""
    changes = tuple(overrides)

    def check() -> Report:
        from sim.authoring.checks.check import report  # deferred: a cached report needs none of it

        return report(name_or_path, changes, trial)

    try:
        main = find(name_or_path)
    except ScenarioError:
        return check()  # which reports the error
    return check() if trial else cached_result(main, ("check", changes), check, _is_complete)


def _is_complete(report: Report) -> bool:
    return not report.errors and all(finding.fault.key != "pass-failed" for finding in report.findings)
