"""Which beats of a crisis a player has yet to see."""

from collections.abc import Iterable, Iterator

from sim.game.session import Game
from sim.game.watch.played import PlayedStory
from sim.gui.screens.watch.beats import APPEAL, DEPLOYMENT, OUTCOME, ROLL_CALL
from sim.narration.crises import ADOPTED, CrisisRecord, is_about_troops
from sim.rules.vocab import kinds

PATIENCE = 7
"""Days after which a crisis is shown without waiting for a late appeal."""


class BeatQueue:
    """Follows a game's crises from the present day on."""

    def __init__(self, game: Game, story: PlayedStory) -> None:
        self.game = game
        self._shown = {(episode.serial, name) for episode in story.episodes for name in self._due(story, episode)}
        """The beats that need not be shown any more, by the serial of their crisis."""
        self._forces = {episode.serial: _forces_of(episode) for episode in story.episodes}
        """What each crisis's deployment has shown. It is shown again when the other kind of force follows."""
        self._roll_calls: dict[int, int] = {}
        """For each crisis, the appeal whose roll call has been shown. A second appeal has its own."""

    def skip_appeals(self, crises: Iterable[int]) -> None:
        """Leave out the appeals of the crises with these serials."""
        self._shown |= {(serial, APPEAL) for serial in crises}

    def take(self, story: PlayedStory, episode: CrisisRecord) -> list[str]:
        """Return the beats of a crisis that are due and new, and count them as shown."""
        if self._forces.get(episode.serial) != _forces_of(episode):
            self._forces[episode.serial] = _forces_of(episode)
            self._shown.discard((episode.serial, DEPLOYMENT))
        if self._roll_calls.setdefault(episode.serial, _attempt_of(episode)) < _attempt_of(episode):
            self._roll_calls[episode.serial] = _attempt_of(episode)
            self._shown.discard((episode.serial, ROLL_CALL))
        due = [name for name in self._due(story, episode) if (episode.serial, name) not in self._shown]
        self._shown |= {(episode.serial, name) for name in due}
        return due

    def _due(self, story: PlayedStory, episode: CrisisRecord) -> Iterator[str]:
        """Yield the beats of a crisis that later days can no longer change."""
        today, motions = self.game.day, self.game.space.world.proposals
        is_over = episode.ending is not None or self.game.is_over
        is_heard = not ((motions["stage"] == kinds.PROPOSAL_OPEN) & (motions["crisis"] == episode.serial)).any()
        is_heard |= episode.ending is not None and story.is_own(episode)  # the next question may be about its end
        if is_over or episode.appeal is not None or today > episode.day + PATIENCE:
            yield APPEAL
        vote = episode.roll_call
        is_decided = vote is not None and is_about_troops(vote) and not (vote.ruling.claim and vote.ruling.verdict in ADOPTED)
        if vote is not None and episode.appeal is not None and not is_about_troops(vote):
            is_decided = vote.ruling.instrument == episode.appeal["detail"]
        if vote is not None and (is_heard or is_decided):
            yield ROLL_CALL
        if episode.helpers:
            yield DEPLOYMENT
        if episode.ending is not None and is_heard:
            yield OUTCOME


def _forces_of(episode: CrisisRecord) -> tuple[bool, bool]:
    return bool(episode.contingents), episode.own_help is not None


def _attempt_of(episode: CrisisRecord) -> int:
    return 0 if episode.roll_call is None else int(episode.roll_call.ruling.attempt)
