"""The beats of a crisis: the appeal, the roll call, the deployment, the fighting on its front, and the outcome."""

from collections.abc import Iterator

from sim.gui.screens.watch.appeal import appeal_beat
from sim.gui.screens.watch.beats import (
    APPEAL,
    DEPLOYMENT,
    OUTCOME,
    ROLL_CALL,
    Beat,
)
from sim.gui.screens.watch.crisis_scene import CrisisScene
from sim.gui.screens.watch.decisions import decision_beats
from sim.gui.screens.watch.deployment import deployment_beat
from sim.gui.screens.watch.fighting import front_beats
from sim.gui.screens.watch.outcome import outcome_beat
from sim.gui.screens.watch.vote import renewal_beats, roll_call_beat


class EpisodeBeats(CrisisScene):
    """Builds the beats of one crisis. That simulates its days again, so do it outside a frame."""

    def __iter__(self) -> Iterator[Beat]:
        """Yield the beats that the crisis has. A front shows who is coming, so it needs no deployment."""
        appeal, vote = self.beat(APPEAL), self.beat(ROLL_CALL)
        votes = [*filter(None, [vote]), *decision_beats(self), *renewal_beats(self)]
        course = front_beats(self, appeal.last_day if appeal else 0, votes) or (vote, self.beat(DEPLOYMENT))
        return filter(None, (appeal, *course, self.beat(OUTCOME)))

    def beat(self, name: str) -> Beat | None:
        """Return one of the beats. There is no roll call without a vote on help, and no deployment without troops."""
        if (name == ROLL_CALL and self.episode.answer == "no appeal") or (name == DEPLOYMENT and not self.episode.helpers):
            return None
        beat = {APPEAL: appeal_beat, ROLL_CALL: roll_call_beat, DEPLOYMENT: deployment_beat, OUTCOME: outcome_beat}[name](self)
        return beat and beat._replace(crisis=self.episode.serial)
