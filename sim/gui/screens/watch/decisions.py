"""The beats in which a spectator sees a leader decide in a round of a war, with the choice and its reason."""

import numpy as np

from sim.gui.i18n import translate
from sim.gui.screens.scene.stage import Card
from sim.gui.screens.scene.war.race import capture_milestones
from sim.gui.screens.scene.war_stage import war_stage
from sim.gui.screens.watch.beats import DECISION, Beat, chamber_on
from sim.gui.screens.watch.crisis_scene import CrisisScene
from sim.narration.names import sentence_case
from sim.narration.sentences import sentence
from sim.rules.orders.troop_orders import theatre_of
from sim.rules.vocab import kinds
from sim.utils.language.messages import translatable

CHOICES = translatable({
    kinds.E_WAVE_GATHERS: "A new wave is coming", kinds.E_FIGHTS_ON: "No ceasefire", kinds.E_GAVE_UP: "An ally goes home",
    kinds.E_LEFT_FORCE: "An ally goes home", kinds.E_SEPARATE_PEACE: "An ally goes home",
    kinds.E_ALLY_KEPT: "An ally is kept, at a price", kinds.E_ALLY_UNPAID: "A tired ally gets nothing",
    kinds.E_TROOPS_SENT: "The patron sends more",
})  # fmt: skip
"""The title of each kind of decision. Only the first of each kind gets a beat."""
MOST = 3
"""The decisions that one war shows. The dispatches have the others."""


def decision_beats(scene: CrisisScene) -> list[Beat]:
    """Return the first decisions in the rounds of a crisis's war. That simulates days again, so do it outside a frame."""
    story, episode, beats = scene.history, scene.episode, []
    rows = story.events[(story.events["subject"] == episode.serial) & np.isin(story.events["kind"], [*CHOICES])]
    firsts: dict[int, np.record] = {}
    for row in rows:
        is_first_help = episode.patron_sent is not None and row["serial"] == episode.patron_sent["serial"]
        if not (is_first_help and not episode.contingents) and all(row["day"] != one["day"] for one in firsts.values()):
            firsts.setdefault(int(row["kind"]), row)
    for row in [*firsts.values()][:MOST]:
        if (beat := _beat_of(scene, row)) is not None:
            beats.append(beat)
    return beats


def _beat_of(scene: CrisisScene, row: np.record) -> Beat | None:
    """Return the morning after a decision, or None if the war or the story is over by then."""
    story, serial, day, state = scene.history, scene.episode.serial, int(row["day"]) + 1, int(row["who"])
    if day > story.last_day or theatre_of((chamber := chamber_on(story, day, scene.episode.council)).space, serial) < 0:
        return None
    earlier = story.events[story.events["serial"] < row["serial"]]
    offers = earlier[(earlier["kind"] == kinds.E_CEASEFIRE_OFFERED) & (earlier["subject"] == serial)]
    shown = [*offers[offers["day"] == row["day"]], row] if row["kind"] == kinds.E_FIGHTS_ON else [row]
    text = " ".join(f"{sentence_case(sentence(one, chamber.names))}." for one in shown)
    card = Card(scene.picture, translate("The fighting"), translate(CHOICES[int(row["kind"])]), text, tone="gold")
    if state >= 0:
        (leader,) = chamber.seats([state], {}, worried=scene.episode.target)
        card = card._replace(picture="office", kicker=leader.tip.title, face=leader.face, flag=leader.flag, is_close=True)
    stage = war_stage(chamber, serial, card, scene.palette)
    assert stage.war is not None
    war = stage.war._replace(milestones=(*capture_milestones(stage.war, story.events, serial),))
    return Beat(DECISION, stage._replace(war=war), day, day, crisis=serial)
