"""The words that a scenario gives to a statement that one of its events puts to a council.

A motion's row does not record the event, so the two are matched by the day of tabling, the council and the state concerned.
"""

from collections.abc import Sequence

import numpy as np

from sim.game.core.objectives import localised_text
from sim.rules.vocab import kinds
from sim.scenario.models.effects import choice_in
from sim.scenario.models.effects.organisations import Propose
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import Scenario


def written_motion(scenario: Scenario, names: Names, told: Sequence[np.record], motion: np.record, tabled: int) -> str:
    """Return the `text` of a scripted statement in the language of `names`, or "" for any other motion.

    Args:
        scenario: The scenario that is played.
        names: Its names.
        told: The chronicle's rows so far.
        motion: A row of `proposals` or `rulings`.
        tabled: The day on which the motion was tabled.
    """
    if motion.instrument != kinds.STATEMENT or motion.crisis > 0 or motion.business > 0:
        return ""
    about = names.states[int(motion.target)] if motion.target >= 0 else None
    for row in (one for one in told if one["day"] == tabled and one["kind"] in (kinds.E_HAPPENED, kinds.E_CHOSEN)):
        if row["subject"] >= len(names.events):  # an internal event
            continue
        effects = scenario.events[names.events[int(row["subject"])]].do
        if row["kind"] == kinds.E_CHOSEN and (choice := choice_in(effects)) is not None:
            effects = [*choice.options.values()][int(row["detail"])].do
        for body in (effect.body() for effect in effects):
            if isinstance(body, Propose) and body.text and body.about == about:
                if names.organisation(body.organisation) == motion.organisation:
                    return localised_text(body.text, "", names.language)
    return ""
