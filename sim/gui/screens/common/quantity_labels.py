"""Display names of state quantities, shared by all screens.

A card game has its own meters (Threat, Home, Trust and season influence), so quantities that would look like duplicates of them
are hidden there.
"""

from sim.gui.i18n import translate, translate_term
from sim.gui.view_state import View
from sim.narration.names import sentence_case

QUANTITY_WORDS = {"opinion": "Opinion of the alliance", "grievance": "Resentment", "gdp": "GDP"}
"""Display names that differ from the column name."""
DOUBLED = ("influence", "reputation", "treasury")
"""Quantities that a card game shows in its own form in the header."""


def quantity_name(column: str) -> str:
    """Return a quantity's display name."""
    return translate(QUANTITY_WORDS[column]) if column in QUANTITY_WORDS else sentence_case(translate_term(column))


def is_shown(view: View, column: str) -> bool:
    """Whether a quantity of states is shown to this player."""
    return view.game.cabinet is None or column not in DOUBLED
