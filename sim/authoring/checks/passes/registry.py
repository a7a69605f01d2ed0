"""The list of passes of the "meaning" (semantic) layer, one function per check, and their runner.

An exception in a pass is reported as a bug in the program, and the remaining passes still run.
"""

from collections.abc import Callable, Iterable

from sim.authoring.checks.context import LintContext
from sim.authoring.checks.finding import CERTAIN, Finding
from sim.authoring.checks.passes.attacks import attacks_that_cannot_be_delivered, crises_that_cannot_begin
from sim.authoring.checks.passes.budgets import payments_in_dollars, payments_to_oneself
from sim.authoring.checks.passes.calendars import cards_without_stakes, occasions_that_never_arise
from sim.authoring.checks.passes.card_timing import cards_between_deals
from sim.authoring.checks.passes.cards import cards_never_dealt, cards_waiting_in_vain
from sim.authoring.checks.passes.effects import clauses_without_use, effects_of_nothing
from sim.authoring.checks.passes.endings import endings_that_never_hold
from sim.authoring.checks.passes.events import always_true_conditions, dead_events, unused_own
from sim.authoring.checks.passes.fonts import letters_without_font
from sim.authoring.checks.passes.geography import geography_among_shipped
from sim.authoring.checks.passes.goals import goals_that_never_hold
from sim.authoring.checks.passes.impossible_effects import effects_ruled_out
from sim.authoring.checks.passes.lands import (
    land_of_another_country,
    land_of_two_states,
    land_that_nobody_gets,
    lands_of_the_map,
    states_without_land,
)
from sim.authoring.checks.passes.leaders import (
    leaders_without_successor,
    portraits_of_nobody,
    titles_without_effect,
    unguarded_leaders,
)
from sim.authoring.checks.passes.measures import measures_never_taken
from sim.authoring.checks.passes.membership import neutral_states_asked, seats_by_date
from sim.authoring.checks.passes.names import (
    events_for_what_they_are_not,
    files_not_included,
    mandates_of_arbiters,
    overrides_of_expectations,
    verdicts_of_players,
)
from sim.authoring.checks.passes.outcomes import presumed_outcomes
from sim.authoring.checks.passes.place_names import unknown_dated_places
from sim.authoring.checks.passes.policies import rulers_without_policy
from sim.authoring.checks.passes.presumptions import cards_with_empty_claims, undeclared_presumptions
from sim.authoring.checks.passes.reference import history_free_by_default, reference_that_does_not_fit
from sim.authoring.checks.passes.rulings import rulings_without_effect
from sim.authoring.checks.passes.scripted_ends import ends_without_consequence
from sim.authoring.checks.passes.seizures import seizures_without_crisis
from sim.authoring.checks.passes.stray_keys import keys_without_effect
from sim.authoring.checks.passes.texts import (
    answers_that_read_the_same,
    texts_without_words,
    threads_of_nothing,
    unknown_placeholders,
    unknown_variant,
)
from sim.authoring.checks.passes.translations import missing_translations, unused_entries
from sim.authoring.checks.passes.undone_changes import ignored_base_dates, undone_changes
from sim.authoring.checks.passes.units import absurd_strengths, figures_in_another_unit
from sim.authoring.checks.passes.unread_changes import changes_that_nothing_reads
from sim.scenario.errors import Diagnostic

PASSES: tuple[Callable[[LintContext], None], ...] = (
    files_not_included,
    unused_own,
    dead_events,
    always_true_conditions,
    effects_of_nothing,
    changes_that_nothing_reads,
    effects_ruled_out,
    crises_that_cannot_begin,
    attacks_that_cannot_be_delivered,
    presumed_outcomes,
    ends_without_consequence,
    seizures_without_crisis,
    unguarded_leaders,
    undeclared_presumptions,
    titles_without_effect,
    leaders_without_successor,
    rulers_without_policy,
    history_free_by_default,
    reference_that_does_not_fit,
    portraits_of_nobody,
    keys_without_effect,
    clauses_without_use,
    rulings_without_effect,
    seats_by_date,
    undone_changes,
    ignored_base_dates,
    neutral_states_asked,
    goals_that_never_hold,
    endings_that_never_hold,
    occasions_that_never_arise,
    measures_never_taken,
    cards_never_dealt,
    cards_between_deals,
    cards_waiting_in_vain,
    cards_with_empty_claims,
    cards_without_stakes,
    events_for_what_they_are_not,
    mandates_of_arbiters,
    verdicts_of_players,
    overrides_of_expectations,
    figures_in_another_unit,
    absurd_strengths,
    payments_in_dollars,
    payments_to_oneself,
    lands_of_the_map,
    unknown_dated_places,
    geography_among_shipped,
    land_of_two_states,
    states_without_land,
    land_of_another_country,
    land_that_nobody_gets,
    texts_without_words,
    unknown_placeholders,
    threads_of_nothing,
    unknown_variant,
    answers_that_read_the_same,
    unused_entries,
    missing_translations,
    letters_without_font,
)
"""Every pass, in the order in which findings are listed."""


def run_passes(view: LintContext, passes: Iterable[Callable[[LintContext], None]] = PASSES) -> list[Finding]:
    """Run the passes and return their findings."""
    found: list[Finding] = []
    for one in passes:
        view.findings = []
        try:
            one(view)
        except Exception as error:
            found.append(broken(one.__name__, error))
        found += view.findings
    return found


def broken(name: str, error: Exception) -> Finding:
    """Return the finding for a pass that raised an exception."""
    words = f"the pass {name.replace('_', ' ')} crashed ({type(error).__name__}: {error}); the other passes still ran"
    return Finding(Diagnostic("warning", "pass-failed", None, words), CERTAIN)
