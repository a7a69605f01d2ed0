"""Why a member sends no troops to a fight, in the few words that fit beside its flag."""

from collections.abc import Iterator

import numpy as np

from sim.gui.i18n import translate
from sim.narration.positions.reasons import LEAST_MOTIVE
from sim.rules.charter.contributions import ANSWER_NO
from sim.rules.compiler import call
from sim.rules.judgement.contribution import adopting_ruling, contribution_utility, is_unable
from sim.rules.vocab import kinds
from sim.rules.vocab.questions import MOTIVES
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting
from sim.rules.world.military.belligerents import fights_at_home
from sim.utils.language.messages import translatable

REASONS = translatable({
    "solidarity": "no sympathy", "dependence": "follows its patron", "relations": "ties to the enemy",
    "sovereignty": "fears a precedent", "distance": "too costly", "overstretch": "army is busy", "opinion": "public is against",
    "legality": "weak legal case", "grievance": "bears a grudge", "prospects": "sees no use", "entrapment": "fears the war",
    "leadership": "nobody leads", "enemy": "feud with an ally", "interest": "not its interest", "promises": "gave its word",
})  # fmt: skip
"""By the motive that weighs most against sending. Those that say nothing about the state are left out."""


def refusals(space: StateBuffer, setting: Setting, serial: int) -> Iterator[tuple[int, str]]:
    """Yield each computer state that has refused troops for a crisis, with what holds it back today, if that is known."""
    world = space.fork().world
    forces = world.deployments
    is_asked = (forces["serial"] > 0) & (forces["crisis"] == serial) & (forces["organisation"] >= 0)
    has_refused = is_asked[:, None] & (world.contingents["answer"] == ANSWER_NO) & (world.states["played"] == 0)
    for force, state in np.argwhere(has_refused).tolist():
        if world.contingents["probability"][force, state] == 0.0 and call(is_unable, world, force, state):  # then as now
            yield state, translate("has its own war" if call(fights_at_home, world, state) else "boycotts")
        elif (ruling := call(adopting_ruling, world, force)) >= 0 and world.ruling_votes["choice"][ruling, state] == kinds.NO:
            yield state, translate("voted no")
        elif ruling >= 0:
            world.inquiry["current"], world.motives["weight"] = 1, 0.0  # the rule then records its terms
            call(contribution_utility, world, setting, force, state)
            weight, motive = min((world.motives["weight"][0, MOTIVES.index(name)], name) for name in REASONS)
            if weight <= -LEAST_MOTIVE:
                yield state, translate(REASONS[motive])
