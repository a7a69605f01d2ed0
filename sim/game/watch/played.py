"""A game in progress as a story, so that its crises are shown as a spectator's are."""

import numpy as np

from sim.game.core.position import chronicle_of
from sim.game.core.standing_orders import own_commands
from sim.game.session import Game
from sim.game.storage.copies import copy_of
from sim.game.watch.story import Morning, Story
from sim.narration.crises import CrisisRecord, rows_before
from sim.rules.vocab import kinds


class PlayedStory(Story):
    """A game up to the moment at which this is made. It tells the crises that are open on the day `since`, and all later ones."""

    def __init__(self, game: Game, since: int, earlier: "PlayedStory | None" = None) -> None:
        """Copy the game. What an `earlier` story of the same branch has simulated again is kept."""
        self._game, self._copy, self._since, self._branch = game, copy_of(game), since, game.branch.number
        self._mornings: dict[int, Morning] = {} if earlier is None else earlier._mornings
        self.involved: set[int] = set() if earlier is None else earlier.involved
        """The serials of the crises about which a player has been asked. They are shown, however grave they are."""
        self._today = self._read(game)
        world = game.space.world
        events = chronicle_of(game)
        self.focus, self.first_day, self.last_day = int(world.now["focus"][0]), since, game.day
        first = self.morning(since).space.world if earlier is None else world
        self._before: np.ndarray = rows_before(first) if earlier is None else earlier._before
        """Rows for the crises that were open at first. Those that began before a bookmark are not in the game's log."""
        logged = events["crisis"][events["kind"] == kinds.E_CRISIS_OPENED]
        events = np.concatenate((self._before[~np.isin(self._before["crisis"], logged)], events))
        super().__init__(
            game.setup.scenario, game.scenario, game.beginning.names, events, game.branch.rulings[: game.seen_rulings]
        )
        self._open_at_first: set[int] = {*self._before["crisis"].tolist()}

    def today(self) -> "PlayedStory":
        """Return the story of the same game at its present position."""
        return PlayedStory(self._game, self._since, self)

    def leads_to(self, game: Game) -> bool:
        """Return whether a game has only gone on since this story was made, and has not been rewound."""
        return game is self._game and game.branch.number == self._branch and game.day >= self.last_day

    def morning(self, day: int) -> Morning:
        """Return the start of a day, of `since` for an earlier one, and the present for today or a later one."""
        day = max(day, self._since)
        if day >= self.last_day:
            return self._today
        if day not in self._mornings:
            self._copy.rewind(day)
            self._mornings[day] = self._read(self._copy)
        return self._mornings[day]

    def is_own(self, episode: CrisisRecord) -> bool:
        """Return whether a player has given orders in a crisis, or has appealed in it in a game without a calendar."""
        has_appealed = episode.appeal is not None and self.names.states[episode.target] in self._game.seats.people
        has_commanded = any(own_commands(self._game, episode.serial, seat) for seat in self._game.seats.people)
        return has_commanded or (has_appealed and self.scenario.calendar is None)

    def _covers(self, opening: np.record) -> bool:
        return bool(opening["day"] >= self._since) or int(opening["subject"]) in self._open_at_first

    def _is_shown(self, episode: CrisisRecord) -> bool:
        return episode.serial in self.involved or self.is_own(episode) or super()._is_shown(episode)

    @staticmethod
    def _read(game: Game) -> Morning:
        return Morning(game.space.fork(), game.setting, [game.leader_name(state) for state in game.names.states])
