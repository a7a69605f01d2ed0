"""A game in progress as a story, so that its crises are shown as a spectator's are."""

import numpy as np

from sim.game.core.standing_orders import own_commands
from sim.game.session import Game
from sim.game.storage.copies import copy_of
from sim.game.watch.story import Morning, Story
from sim.narration.crises import CrisisRecord
from sim.rules.vocab import kinds
from sim.rules.world.layout import World


def _outbreaks_before(world: World, events: np.ndarray) -> np.ndarray:
    """Return the rows of outbreak and appeal for the open crises that began before a game's log, as one from a bookmark has."""
    logged, rows = events["subject"][events["kind"] == kinds.E_CRISIS_OPENED], []
    for crisis in world.crises[(world.crises["stage"] == kinds.CRISIS_OPEN) & ~np.isin(world.crises["serial"], logged)]:
        day, target, serial = crisis["opened"], crisis["target"], crisis["serial"]
        rows.append((-1, day, kinds.E_CRISIS_OPENED, target, crisis["aggressor"], -1, serial, crisis["kind"], crisis["peak"]))
        if crisis["appeal"] == kinds.APPEAL_ASKED:
            rows.append((-1, day, kinds.E_APPEAL, target, -1, crisis["organisation"], serial, crisis["sought"], 0.0))
    return np.array(rows, events.dtype)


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
        events = np.frombuffer(b"".join(row.tobytes() for row in game.branch.events[: game.seen_events]), world.chronicle.dtype)
        self.focus, self.first_day, self.last_day = int(world.now["focus"][0]), since, game.day
        first = self.morning(since).space.world if earlier is None else world
        self._before = _outbreaks_before(first, events) if earlier is None else earlier._before
        events = np.concatenate((self._before, events))
        super().__init__(
            game.setup.scenario, game.scenario, game.beginning.names, events, game.branch.rulings[: game.seen_rulings]
        )
        is_open = first.crises["stage"] == kinds.CRISIS_OPEN
        self._open_at_first: set[int] = {*first.crises["serial"][is_open].tolist()} if earlier is None else earlier._open_at_first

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
