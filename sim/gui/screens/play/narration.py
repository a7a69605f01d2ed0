"""What has happened since a game's last question, as the beats that a spectator would have seen."""

from collections.abc import Iterator

from sim.engine.run import Ruling
from sim.game.session import Game
from sim.game.turns.questions import VOTE, Question
from sim.game.watch.episodes import Episode, has_stands
from sim.game.watch.played import PlayedStory
from sim.gui.i18n import translate
from sim.gui.screens.scene.roll_call import roll_call_stage, sequel_words
from sim.gui.screens.scene.stage import Block
from sim.gui.screens.watch.beats import (
    APPEAL,
    BETWEEN_STATES,
    DEPLOYMENT,
    OUTCOME,
    ROLL_CALL,
    Beat,
    EpisodeBeats,
    chamber_on,
    shown_ruling,
)
from sim.gui.screens.watch.bridges import bridge_between
from sim.vocab import kinds

PATIENCE = 7
"""Days after which a crisis is told without waiting for a late appeal, and a force without its last contingents."""


class Narration:
    """Follows a game from the present day on.

    Attributes:
        story: The game as of the last call of `catch_up`.
    """

    def __init__(self, game: Game) -> None:
        self.game, self.story = game, PlayedStory(game, game.day)
        self._day, self._rulings = game.day, game.seen_rulings
        self._motions: set[int] = set()
        """The serials of the motions that were put to a player."""
        self._told: set[tuple[int, str]] = set()
        """The beats that need no telling any more, by the serial of their crisis."""
        for episode in self.story.episodes:
            self._told |= {(episode.serial, name) for name in self._due(episode)}

    def note(self, question: Question) -> None:
        """Note a question that is being put. It stands in for its crisis's appeal, and its vote will be shown."""
        self._told |= {(brief.crisis, APPEAL) for brief in question.briefs}
        self.story.involved.update(brief.crisis for brief in question.briefs)
        if question.kind == VOTE:
            self._motions.add(int(question.turn.subject))

    def catch_up(self, palette: str) -> list[Beat]:
        """Return the beats since the last call, in order of time. That simulates days again, so do it outside a frame."""
        story = self.story = self.story.today()
        votes = [one for one in story.rulings[self._rulings :] if one.ruling.serial in self._motions and has_stands(one)]
        beats = [self._roll_call(vote, palette) for vote in votes]
        for episode in story.episodes:
            if due := [name for name in self._due(episode) if (episode.serial, name) not in self._told]:
                self._told |= {(episode.serial, name) for name in due}
                if episode.roll_call is not None and episode.roll_call.ruling.serial in self._motions:
                    due = [name for name in due if name != ROLL_CALL]
                beats += filter(None, map(EpisodeBeats(story, episode, palette).beat, due))
        beats.sort(key=lambda beat: beat.day)
        bridge = bridge_between(story, self._day, self.game.day, palette) if self._day < self.game.day else None
        self._day, self._rulings = self.game.day, len(story.rulings)
        return beats if bridge is None else [*beats, bridge]

    def _due(self, episode: Episode) -> Iterator[str]:
        """Yield the beats of a crisis that later days can no longer change."""
        today, motions = self.game.day, self.game.space.world.proposals
        is_over = episode.ending is not None or self.game.is_over
        is_heard = not ((motions["stage"] == kinds.PROPOSAL_OPEN) & (motions["crisis"] == episode.serial)).any()
        if is_over or episode.appeal is not None or today > episode.day + PATIENCE:
            yield APPEAL
        if is_heard and episode.roll_call is not None:
            yield ROLL_CALL
        if episode.contingents and (is_over or today > episode.forces[0]["day"] + PATIENCE):
            yield DEPLOYMENT
        if episode.ending is not None and is_heard:
            yield OUTCOME

    def _roll_call(self, vote: Ruling, palette: str) -> Beat:
        row = vote.ruling
        day, crisis, target, kind = int(row.day), int(row.crisis), int(row.target), int(row.crisis_kind)
        chamber, enemy = chamber_on(self.story, day, int(row.organisation)), int(row.aggressor) if kind in BETWEEN_STATES else -1
        spots = chamber.spots_of(crisis, target, enemy, kind) if crisis > 0 and target >= 0 else ()
        view = chamber.map_of([spots[0].at], palette, target, enemy) if spots else chamber.alliance_map(palette)
        ruling = shown_ruling(vote, chamber.names)
        follows = Block(translate("What follows"), detail=sequel_words(chamber.names, ruling))
        return Beat(ROLL_CALL, roll_call_stage(chamber, ruling, view, spots, follows), day, day)
