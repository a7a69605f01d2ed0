"""Play a scenario's seats for `article4 check --runs`: report cards that never come, and goals that are always or never won."""

from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import date

from sim.authoring.checks.trial_options import DynamicCheckOptions
from sim.game.cards.cabinet import Cabinet
from sim.game.core.bookmarks import CAMPAIGN
from sim.game.core.failure import SimulationError
from sim.game.core.players import PERSON
from sim.game.core.setup import GameStart, Setup
from sim.game.review.card_watch import CardWatch
from sim.game.session import Game
from sim.game.turns.baselines import RandomPlayer, autopilot, judgement
from sim.game.turns.questions import PLAN, VOTE, Turn
from sim.game.turns.schedule import Schedule
from sim.game.turns.table import Player, Table
from sim.rules.vocab.calendar import DAYS_IN_YEAR
from sim.scenario.build import Start
from sim.scenario.lint.context import LintContext
from sim.scenario.lint.finding import CERTAIN, POSSIBLE
from sim.scenario.reader.document import KeyPath

PLAYERS: dict[str, Callable[[int], Player]] = {
    "idle": lambda seed: autopilot,
    "random": RandomPlayer,
    "rule-of-thumb": lambda seed: lambda table: judgement(table, bargains=False),
}
"""Makes each kind of player from a seed."""
ROUND = ("idle", "random", "rule-of-thumb", "random")
"""The players in turn. A seat with a finding has been played by at least one round."""
YEARS_PER_RUN = 2
"""Beyond their first round, the seats share this many years of play for each run that was asked for."""


@dataclass
class SeatSample:
    """One seat's cards and goals that are tested, with each goal's results, the games by kind of player, and their days."""

    bookmark: str
    state: str
    cards: list[str]
    results: dict[str, list[bool]]
    games: Counter[str] = field(default_factory=Counter)
    days: int = 0


class ObservedSchedule(Schedule):
    """A schedule that calls a function before it looks for the next turn."""

    def __init__(self, schedule: Schedule, observe: Callable[[], None]) -> None:
        """Ask what `schedule` asks, except votes and plans, which take most of a game's time."""
        super().__init__(schedule.game, schedule.ask - {PLAN, VOTE})
        self.observe = observe

    def next(self) -> Turn | None:
        """See `Schedule.next`."""
        self.observe()
        return super().next()


def play_seats(view: LintContext, start: Start, trial: DynamicCheckOptions) -> list[str]:
    """Play the seats for which a scenario itself writes cards or goals, and add the findings to `view`.

    There are no more games than runs, except for one whole round. A seat that no round is left for gets no finding.
    Runs deal no cards, so their findings on an event that never fired are removed from `view` if a game fires it.

    Returns:
        Notes on the sample, or none if there was nothing to play.
    """
    test = Playtest(view, start)
    seats = [seat for seat in test.seats if test.is_undecided(seat)]
    days, games = trial.runs * YEARS_PER_RUN * DAYS_IN_YEAR, max(trial.runs, len(ROUND))
    for index, seat in enumerate(seats):
        later = len(seats) - index - 1
        for number in range(games if games >= len(ROUND) else 0):
            is_spent = seat.days >= days / (later + 1) or games - number <= later * len(ROUND)
            if (number >= len(ROUND) and is_spent) or not test.is_undecided(seat):
                break
            if not test.play(seat, ROUND[number % len(ROUND)], trial.seed + number):
                return []
        days, games = days - seat.days, games - seat.games.total()
        trial.seat_progress(index + 1, len(seats))
    left = [seat for seat in seats if not seat.games and test.is_undecided(seat)]
    test.report(left)
    played = [seat for seat in seats if seat.games]
    notes = [f"played {describe_sample(played)}; votes and battles were left to ministers and commanders"] if played else []
    if left:
        notes.append(f"{len(left)} of {len(seats)} seats were not played: `--runs {len(seats) * len(ROUND)}` plays them all")
    return notes


def describe_sample(seats: list[SeatSample]) -> str:
    """Format the games of some seats, such as `4 games as ARM (players: 1 idle, 3 random)`."""
    games = sum((seat.games for seat in seats), Counter[str]())
    states = ", ".join(dict.fromkeys(seat.state for seat in seats))
    players = ", ".join(f"{count} {kind}" for kind, count in games.items())
    return f"{games.total()} game{'s' * (games.total() != 1)} as {states} (players: {players})"


class Playtest:
    """The cards and events that have not come yet, and the results of each seat's goals."""

    def __init__(self, view: LintContext, start: Start) -> None:
        """Select the cards and goals that the scenario writes or changes."""
        self.view, self.start = view, start
        cards = view.scenario.cards
        self.unseen = {name: CardWatch(name, card) for name, card in cards.items() if self._is_own(("cards", name))}
        self.unfired = {str(one.about[1]) for one in view.findings if one.fault.key in ("never-fires", "never-decided")}
        self.seats: list[SeatSample] = []
        for key, bookmark in view.scenario.bookmarks.items():
            asked = (state for card in cards.values() for state in card.seats if card.is_for(key, state))
            for state in dict.fromkeys((*bookmark.seats, *asked)):
                goals = bookmark.seats[state].aims if state in bookmark.seats else {}
                own = (name for name in goals if self._is_own(("bookmarks", key, "seats", state, "goals", name)))
                dealt = [name for name in self.unseen if cards[name].is_for(key, state)]
                self.seats.append(SeatSample(key, state, dealt, {name: [] for name in own}))

    def _is_own(self, path: KeyPath) -> bool:
        return self.view.own is None or self.view.own.value(path) is not None

    def _list_unseen(self, seat: SeatSample) -> list[CardWatch]:
        return [self.unseen[name] for name in seat.cards if name in self.unseen]

    def _awaits_event(self, seat: SeatSample) -> bool:
        """Return whether a seat has cards that might yet cause one of the scenario's own events."""
        return bool(seat.cards) and any(self._is_own(("events", name)) for name in self.unfired)

    def is_undecided(self, seat: SeatSample) -> bool:
        """Return whether another game could remove a finding about a seat."""
        has_constant_goal = any(len(set(results)) < 2 for results in seat.results.values())
        return has_constant_goal or bool(self._list_unseen(seat)) or self._awaits_event(seat)

    def play(self, seat: SeatSample, kind: str, seed: int) -> bool:
        """Play a campaign while a card or an event may come or a goal is open. Report a failure, and return False for it."""
        path: KeyPath = ("bookmarks", seat.bookmark)
        setup = Setup(self.view.named, seed, {seat.state: PERSON}, bookmark=seat.bookmark, length=CAMPAIGN)
        try:
            game = Game(GameStart(setup, self.start))
        except ValueError as error:
            hint = f"move the bookmark's day, or remove {seat.state} from its seats and cards"
            self.view.tell("run-failed", path, f"a game cannot start: {error}", hint, confidence=CERTAIN, at_key=True)
            return False
        cabinet, table, player = game.cabinets[seat.state], Table(game), PLAYERS[kind](seed)
        replayed = game.space.world.events["fired"].tolist()  # the history before the bookmark was not played
        table.schedule = ObservedSchedule(table.schedule, lambda: self._observe(seat, cabinet, replayed))
        try:
            while table.advance() is not None and self._is_worth_playing(seat, game):
                table.play(player(table))
        finally:
            game.close()
        if game.failure is not None:
            message = f"a game as {seat.state} failed (seed {seed}, {kind} player): {SimulationError(game.failure)}"
            self.view.tell("run-failed", path, message, confidence=CERTAIN, severity="error", at_key=True)
            return False
        self._observe(seat, cabinet, replayed)
        seat.games[kind] += 1
        seat.days += game.day - game.first_day
        goals = {goal.name: goal.holds if goal.is_open else goal.is_won for goal in game.goals(seat.state)}  # as in the score
        for name, results in seat.results.items():
            results.append(goals.get(name, False))
        return True

    def _observe(self, seat: SeatSample, cabinet: Cabinet, replayed: list[int]) -> None:
        fired = cabinet.game.space.world.events["fired"]
        for name in tuple(self.unfired):
            index = self.view.names.event(name)
            if fired[index] > replayed[index]:
                self._withdraw_findings(name)
        for watch in self._list_unseen(seat):
            if watch.name in cabinet.card_log.dealt:
                del self.unseen[watch.name]
            else:
                watch.observe(cabinet)

    def _withdraw_findings(self, event: str) -> None:
        self.unfired.remove(event)
        self.view.findings[:] = [one for one in self.view.findings if one.fault.path[:2] != ("events", event)]

    def _is_worth_playing(self, seat: SeatSample, game: Game) -> bool:
        if any(game.today <= (watch.card.comes or watch.card.until or date.max) for watch in self._list_unseen(seat)):
            return True
        settled = {goal.name for goal in game.goals(seat.state) if not goal.is_open}
        return not seat.results.keys() <= settled or self._awaits_event(seat)

    def report(self, left: list[SeatSample]) -> None:
        """Add the findings, except on the seats that are `left`. Those that follow from another card are folded into its own."""
        if any(map(self._awaits_event, left)):  # their cards might have fired these
            for name in tuple(self.unfired):
                self._withdraw_findings(name)
        for name, watch in self.unseen.items():
            if any(name in seat.cards for seat in left):
                continue
            card, path, (reason, remedy) = watch.card, ("cards", name), watch.explain()
            sample = describe_sample([seat for seat in self.seats if name in seat.cards])
            because = ("cards", card.follows.card) if card.follows and card.follows.card in self.unseen else path
            message = f"came in none of {sample}: {reason}"
            self.view.tell(
                "card-never-seen", path, message, remedy, confidence=POSSIBLE, about=path, because=because, at_key=True
            )
        for seat in (seat for seat in self.seats if seat not in left):
            for name, results in seat.results.items():
                where, sample = ("bookmarks", seat.bookmark, "seats", seat.state, "goals", name), describe_sample([seat])
                if all(results):
                    hint = "make it harder, or add an event or a card that threatens it"
                    self.view.tell("goal-always-won", where, f"won in all {sample}", hint, confidence=POSSIBLE, at_key=True)
                elif not any(results):
                    hint = "unless it is meant to need a plan, make it easier or add an answer that leads to it"
                    self.view.tell("goal-never-won", where, f"won in none of {sample}", hint, confidence=POSSIBLE, at_key=True)
