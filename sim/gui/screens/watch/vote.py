"""The second beat of a crisis: the council's vote, and what follows from it."""

from sim.gui.i18n import translate
from sim.gui.screens.scene.roll_call import roll_call_stage
from sim.gui.screens.scene.stage import Block
from sim.gui.screens.watch import results
from sim.gui.screens.watch.beats import ROLL_CALL, Beat, chamber_on, shown_ruling
from sim.gui.screens.watch.crisis_scene import CrisisScene
from sim.report.names import sentence_case
from sim.report.phrases import BECAUSE
from sim.vocab import kinds

OPEN_DAYS = 14
"""The days after an outbreak in which a council may still decide on lesser help."""


def roll_call_beat(scene: CrisisScene) -> Beat | None:
    """Return the roll call, or None if the council took no vote."""
    if (vote := scene.episode.roll_call) is None:
        return None
    day = int(vote.ruling.day)
    chamber = chamber_on(scene.history, max(day, scene.episode.day + 1), scene.episode.council)
    ruling = shown_ruling(vote, chamber.names)
    stage = roll_call_stage(chamber, ruling, scene.view, scene.spots, _what_follows(scene, ruling.passed))
    if scene.episode.answer == "ruled out":
        text = translate("Troops are ruled out, because {reason}.", reason=BECAUSE[scene.episode.bar])
        stage = stage._replace(card_before=stage.card_before and stage.card_before._replace(text=text))
        stage = stage._replace(card=stage.card._replace(note=text, note_icon="ban"))
    return Beat(ROLL_CALL, stage, day, day)


def _what_follows(scene: CrisisScene, is_adopted: bool) -> Block | None:
    episode = scene.episode
    if episode.answer == "promised":
        return Block(translate("What follows"), results.absence_words(episode), "bad")
    if is_adopted or (episode.ending is None and not episode.granted and scene.history.last_day <= episode.day + OPEN_DAYS):
        return None  # in a game, the council may still be weighing lesser help
    help = results.measure_words(episode.granted) if episode.granted else translate("nothing")
    row, heading = (
        None if episode.roll_call is None else episode.roll_call.ruling,
        translate("Instead, {state} gets", state=scene.target),
    )
    if episode.kind == kinds.AGGRESSION:  # a patron may still come on its own
        heading = translate("From the council, {state} gets", state=scene.target)
    has_majority = row is not None and row.verdict == kinds.OBJECTION and 2 * row.yes > len(scene.chamber.members)
    return Block(heading, sentence_case(help), detail=translate("A majority was in favour.") if has_majority else "")
