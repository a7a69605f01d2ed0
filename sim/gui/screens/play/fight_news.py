"""The days of a player's fights, shown between the other beats of its game."""

from collections.abc import Iterator, Mapping, Sequence

from sim.game.battles.fight_day import FightDay
from sim.game.battles.turning_points import TurningPoint
from sim.game.briefs.dispatches import Dispatch
from sim.game.briefs.war_reports import turning_words
from sim.game.turns.questions import Turn
from sim.game.watch.story import Story
from sim.gui.i18n import chosen, translate
from sim.gui.screens.scene.war.news import toll_words
from sim.gui.screens.watch.beats import DEPLOYMENT, OUTCOME, Beat
from sim.gui.screens.watch.crisis_scene import CrisisScene
from sim.gui.screens.watch.fighting import fighting_beat, held_words, mornings_of
from sim.narration.names import sentence_case
from sim.rules.vocab.calendar import WEEK
from sim.rules.vocab.theatre import RUNNING


class FightNews:
    """Follows the fights in which a player has been asked for a plan.

    Attributes:
        seats: That player's seat, by the serial of the crisis.
    """

    def __init__(self, last_day: int) -> None:
        """`last_day` is that of the game."""
        self._last_day = last_day
        self._dispatches: dict[int, tuple[Dispatch, ...]] = {}
        self.seats: dict[int, str] = {}
        self._days: dict[int, list[FightDay]] = {}
        """The mornings that have been shown since each fight's last question."""
        self._names: dict[int, dict[int, str]] = {}
        self._reports: dict[int, str] = {}
        self._taken: list[tuple[int, int, str, str]] = []

    def note_taken(self, taken: Mapping[tuple[int, int, Turn], tuple[str, str]], branch: int) -> None:
        """Note the answers that ministers have given on a branch (`WarDecisions.taken`). Each becomes a dispatch."""
        own = [(turn, day, words) for (number, day, turn), words in taken.items() if number == branch]
        self.seats |= {int(turn.subject): turn.seat for turn, _, _ in own}
        self._taken = [(int(turn.subject), day, *words) for turn, day, words in own]

    def report(self, crisis: int, point: TurningPoint) -> str:
        """Return why a fight has come to a turning point since the last report."""
        if days := self._days.pop(crisis, None):
            self._reports[crisis] = sentence_case(turning_words(days, point, self._names[crisis], chosen["language"]))
        return self._reports.get(crisis, "")

    def among(self, beats: Sequence[Beat], story: Story, since: int, asked: int, palette: str) -> list[Beat]:
        """Return some beats with the fighting since a day before each beat of its crisis, and before a question about it.

        Args:
            asked: The serial of the crisis that today's question or closing account is about, or 0.
        """
        shown, result = dict.fromkeys(self.seats, since), []
        for index, beat in enumerate((*beats, None)):
            crisis, day = (asked, story.last_day) if beat is None else (beat.crisis, beat.day + (beat.name == OUTCOME))
            if crisis in shown and beat is not None and beat.name == DEPLOYMENT:
                continue  # the fight shows who is coming
            if crisis and crisis not in shown:  # another crisis interrupts the fight that is shown next, in order of date
                following = next((one.crisis for one in beats[index:] if one.crisis in shown), asked)
                crisis = following if day > shown.get(following, day) + WEEK else crisis
            if crisis in shown:
                result += self._fighting(story, crisis, shown[crisis], day, palette)
                shown[crisis] = max(day, shown[crisis])
            result += [beat] if beat is not None else []
        return result

    def _fighting(self, story: Story, crisis: int, first: int, last: int, palette: str) -> Iterator[Beat]:
        for episode in (one for one in story.episodes if one.serial == crisis):
            mornings = mornings_of(story, episode)
            first, last = max(first, mornings.start), min(last, mornings.stop - 1)
            beat = fighting_beat(CrisisScene(story, episode, palette), first, last, self.seats[crisis]) if first < last else None
            if beat is not None and (war := beat.stage.war) is not None:
                self._days.setdefault(crisis, []).extend(day for day in war.days if day.outcome == RUNNING)
                self._names[crisis] = {town.index: town.called for town in war.geography.towns}
                fresh = [
                    Dispatch(title, reason, war.side, day=day, morning=min(one.day for one in war.days if one.day > day))
                    for serial, day, title, reason in self._taken
                    if serial == crisis and war.days[0].day <= day < war.days[-1].day
                ]
                fresh = sorted((*fresh, *war.dispatches), key=lambda one: one.morning)
                news = self._dispatches[crisis] = (*self._dispatches.get(crisis, ()), *fresh)
                war = war._replace(dispatches=news, last_day=min(war.last_day, self._last_day))
                yield beat._replace(stage=beat.stage._replace(war=war))


def cut_short(beat: Beat) -> Beat:
    """Return the last beat of a game. If it shows a fight that goes on, it waits and says how that stands."""
    if (war := beat.stage.war) is None or war.is_closing:
        return beat
    title, toll = translate("The game ends, but the fighting goes on"), toll_words(war.days[-1])
    card = beat.stage.card._replace(title=title, text=held_words(war), note=toll, note_icon="heart-pulse", tone="gold")
    return beat._replace(stage=beat.stage._replace(card=card, war=war._replace(is_cut_short=True)))
