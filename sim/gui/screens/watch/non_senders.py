"""The members that send no troops to a council's force, each with the reason."""

import numpy as np

from sim.game.watch.senders import force_index
from sim.gui.i18n import translate
from sim.gui.screens.scene.stage import Stance
from sim.narration.crises import CrisisRecord
from sim.rules.charter.contributions import ANSWER_NO, ANSWER_YES
from sim.rules.compiler import call
from sim.rules.vocab import contingents, kinds
from sim.rules.world.layout import World
from sim.rules.world.military.belligerents import fights_at_home


def stance_at_home(world: World, episode: CrisisRecord, state: int) -> tuple[Stance | None, str]:
    """Return the stance and the reason of a member without a contingent. It has none before the council's force has set out."""
    if not episode.contingents or (force := force_index(world, episode.forces[0])) < 0:
        return None, ""
    row = world.contingents[force, state]
    if row["answer"] == ANSWER_YES and row["route"] == contingents.SEA:
        return Stance(translate("Waits for ships"), "ship", "gold"), translate("Its troops cannot sail yet")
    is_own_choice = world.states["played"][state] and row["answer"] == ANSWER_NO
    return Stance(translate("Sends none"), "minus", "second"), "" if is_own_choice else _reason(world, episode, state, row)


def _reason(world: World, episode: CrisisRecord, state: int, contingent: np.record) -> str:
    if contingent["answer"] == ANSWER_NO and call(fights_at_home, world, state):
        return translate("Its army is fighting at home")
    vote, is_for = episode.deciding_vote, episode.choice_of(state) == kinds.YES
    is_exempt = vote is not None and vote.ruling.verdict == kinds.ADOPTED_LIMITED and not is_for
    if contingent["answer"] == ANSWER_NO or is_exempt:
        return translate("It gives only its vote" if is_for else "It chooses to stay out")
    return translate("It has none to send" if contingent["answer"] == ANSWER_YES else "None are asked of it")
