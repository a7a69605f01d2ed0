"""Check the geography of a scenario that lies among the shipped ones, which loading takes on trust."""

from sim.scenario.lint.context import LintContext
from sim.scenario.lint.finding import finding_of
from sim.scenario.merging.authorship import files_in
from sim.scenario.reader.discovery import is_shipped_file
from sim.scenario.validation.check_geography import geography_warnings


def geography_among_shipped(view: LintContext) -> None:
    """Report impossible geography in the scenario's own files, if they are in the folder of the shipped scenarios."""
    if files := set(filter(is_shipped_file, files_in([view.own or view.written]))):
        view.findings += map(finding_of, geography_warnings(view.scenario, view.written, files.__contains__))
