"""The passes that loading applies, and the runner of all passes.

An exception in a pass is reported as a bug in the program, and the remaining passes still run.
"""

from collections.abc import Callable, Iterable

from sim.scenario.errors import Diagnostic
from sim.scenario.lint.context import LintContext
from sim.scenario.lint.finding import CERTAIN, Finding
from sim.scenario.lint.passes.attacks import attacks_that_cannot_be_delivered, crises_that_cannot_begin
from sim.scenario.lint.passes.budgets import payments_in_dollars, payments_to_oneself
from sim.scenario.lint.passes.effects import clauses_without_use
from sim.scenario.lint.passes.endings import endings_that_never_hold
from sim.scenario.lint.passes.events import dead_events
from sim.scenario.lint.passes.impossible_effects import effects_ruled_out
from sim.scenario.lint.passes.lands import land_that_nobody_gets, lands_of_the_map
from sim.scenario.lint.passes.measures import measures_never_taken
from sim.scenario.lint.passes.membership import neutral_states_asked, seats_by_date
from sim.scenario.lint.passes.names import events_for_what_they_are_not, files_not_included, mandates_of_arbiters
from sim.scenario.lint.passes.policies import rulers_without_policy
from sim.scenario.lint.passes.reference import events_without_a_chance, history_free_by_default
from sim.scenario.lint.passes.rulings import rulings_without_effect
from sim.scenario.lint.passes.scripted_ends import ends_without_consequence
from sim.scenario.lint.passes.stray_keys import keys_without_effect
from sim.scenario.lint.passes.undone_changes import ignored_base_dates, undone_changes
from sim.scenario.lint.passes.units import absurd_strengths, figures_in_another_unit
from sim.scenario.lint.passes.unread_changes import changes_that_nothing_reads

Pass = Callable[[LintContext], None]
LOADING_PASSES: tuple[Pass, ...] = (
    files_not_included,
    dead_events,
    changes_that_nothing_reads,
    effects_ruled_out,
    crises_that_cannot_begin,
    attacks_that_cannot_be_delivered,
    ends_without_consequence,
    rulers_without_policy,
    history_free_by_default,
    events_without_a_chance,
    keys_without_effect,
    clauses_without_use,
    rulings_without_effect,
    seats_by_date,
    undone_changes,
    ignored_base_dates,
    neutral_states_asked,
    endings_that_never_hold,
    measures_never_taken,
    events_for_what_they_are_not,
    mandates_of_arbiters,
    figures_in_another_unit,
    absurd_strengths,
    payments_in_dollars,
    payments_to_oneself,
    lands_of_the_map,
    land_that_nobody_gets,
)
"""Every pass that can find more than advice."""


def run_passes(view: LintContext, passes: Iterable[Pass]) -> list[Finding]:
    """Run the passes and return their findings."""
    found: list[Finding] = []
    for one in passes:
        view.findings = []
        try:
            one(view)
        except Exception as error:
            found.append(broken(one.__name__, error))
        found += view.findings
    view.shared.clear()  # these refer to the view, and the cycle would keep the whole scenario in memory
    return found


def broken(name: str, error: Exception) -> Finding:
    """Return the finding for a pass that raised an exception."""
    words = f"the pass {name.replace('_', ' ')} crashed ({type(error).__name__}: {error}); the other passes still ran"
    return Finding(Diagnostic("warning", "pass-failed", None, words), CERTAIN)
