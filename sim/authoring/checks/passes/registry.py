"""The passes of the "meaning" (semantic) layer of `article4 check`, one function per check."""

from sim.authoring.checks.passes.calendars import cards_without_stakes, occasions_that_never_arise
from sim.authoring.checks.passes.card_timing import cards_between_deals
from sim.authoring.checks.passes.cards import cards_never_dealt, cards_waiting_in_vain
from sim.authoring.checks.passes.expected_runs import overrides_of_expectations
from sim.authoring.checks.passes.fonts import letters_without_font
from sim.authoring.checks.passes.geography import geography_among_shipped
from sim.authoring.checks.passes.goals import goals_that_never_hold
from sim.authoring.checks.passes.leaders import (
    leaders_without_successor,
    portraits_of_nobody,
    titles_without_effect,
    unguarded_leaders,
)
from sim.authoring.checks.passes.outcomes import presumed_outcomes
from sim.authoring.checks.passes.place_names import unknown_dated_places
from sim.authoring.checks.passes.presumptions import cards_with_empty_claims, undeclared_presumptions
from sim.authoring.checks.passes.seizures import seizures_without_crisis
from sim.authoring.checks.passes.texts import (
    answers_that_read_the_same,
    texts_without_words,
    threads_of_nothing,
    unknown_placeholders,
    unknown_variant,
)
from sim.authoring.checks.passes.translations import missing_translations, unused_entries
from sim.scenario.lint.passes.effects import effects_of_nothing
from sim.scenario.lint.passes.events import always_true_conditions, unused_own
from sim.scenario.lint.passes.lands import (
    land_of_another_country,
    land_of_two_states,
    states_without_land,
)
from sim.scenario.lint.passes.names import (
    verdicts_of_players,
)
from sim.scenario.lint.passes.registry import LOADING_PASSES, Pass

ADVISING_PASSES: tuple[Pass, ...] = (
    unused_own,
    always_true_conditions,
    effects_of_nothing,
    presumed_outcomes,
    seizures_without_crisis,
    unguarded_leaders,
    undeclared_presumptions,
    titles_without_effect,
    leaders_without_successor,
    portraits_of_nobody,
    goals_that_never_hold,
    occasions_that_never_arise,
    cards_never_dealt,
    cards_between_deals,
    cards_waiting_in_vain,
    cards_with_empty_claims,
    cards_without_stakes,
    verdicts_of_players,
    overrides_of_expectations,
    unknown_dated_places,
    geography_among_shipped,
    land_of_two_states,
    states_without_land,
    land_of_another_country,
    texts_without_words,
    unknown_placeholders,
    threads_of_nothing,
    unknown_variant,
    answers_that_read_the_same,
    unused_entries,
    missing_translations,
    letters_without_font,
)
"""The passes that loading does without, because nothing that they find changes a run."""
PASSES = (*LOADING_PASSES, *ADVISING_PASSES)
