"""When a player is asked for the plan of a fight."""

from collections.abc import Callable, Iterable
from functools import partial

from sim.game.battles.battle import days_of_commands, fights_of, is_left, next_turn
from sim.game.battles.calls import call_of
from sim.game.battles.fight_day import read_fight
from sim.game.battles.turning_points import TurningPoint, turning_point
from sim.game.battles.war_plans import WarPlans
from sim.game.briefs.war_plans import PlanWords
from sim.game.core.standing_orders import HANDED_OVER, own_commands
from sim.game.session import Game
from sim.game.storage.copies import copy_of
from sim.game.turns.questions import Turn
from sim.game.view.calendar import Calendar
from sim.game.view.campaign import Campaign
from sim.game.view.wars import Wars
from sim.narration.script import is_off_map
from sim.rules.orders.order import Order
from sim.rules.orders.troop_orders import commands_of, side_of, theatre_of
from sim.rules.vocab.theatre import RUNNING
from sim.scenario.models.bookmarks import ADDED_CRISIS

SERIOUS = 0.3
"""The intensity from which a fight asks anything (a judgement). A skirmish is over before an answer could matter."""


class WarDecisions:
    """The turning points of a game's fights. In a save without its memory, the record of orders stands in for it."""

    def __init__(self, game: Game) -> None:
        """Start with no fight reviewed."""
        self.game = game
        self.reviews: dict[tuple[int, int, Turn], frozenset[int]] = {}
        """The places that the challenger held whenever a plan was decided or left no choice, by (branch, day, turn)."""
        self.left: set[tuple[int, int, Turn]] = set()
        """The fights that were left to the General Staff without any order, which would have released a recorded end."""
        self.taken: dict[tuple[int, int, Turn], tuple[str, str]] = {}
        """The title and the reason of each answer that ministers have given, because it was best on every count."""
        self.asks_every_turn = False
        self._reviewed: dict[Turn, tuple[int, int, int]] = {}
        """The position of each fight's last review. Only another player's offer asks again on the same day."""

    def copy_from(self, other: "WarDecisions", is_kept: Callable[[tuple[int, int, Turn]], bool]) -> None:
        """Remember some of what another game has reviewed."""
        self.reviews = {key: places for key, places in other.reviews.items() if is_kept(key)}
        self.left, self.asks_every_turn = {*filter(is_kept, other.left)}, other.asks_every_turn

    def is_played(self, turn: Turn) -> bool:
        """Return whether a fight asks its seat anything. A short start or a what-if asks only about its main war."""
        game, serial = self.game, int(turn.subject)
        if Campaign(game, turn.seat).exists:  # its crises test what the player has prepared
            return False
        if own_commands(game, serial, turn.seat):
            return not is_left(game, serial, turn.seat)
        if self._days_in(self.left, turn) or is_off_map(game.scenario, game.names, game.space.world, serial):
            return False
        slot = theatre_of(game.space, serial)
        theatre, is_party = game.space.world.theatres[slot], side_of(game.space, slot, game.names.state(turn.seat)) >= 0
        if self.asks_every_turn or Calendar(game, turn.seat).exists:
            return self.asks_every_turn or Wars(game, turn.seat).is_announced(serial)
        if game.setup.bookmark == ADDED_CRISIS and game.is_in_story:
            return bool(theatre["opened"] == game.first_day)
        return bool(theatre["level"] >= SERIOUS and (is_party or theatre["is_front"]))

    def takes_orders(self, turn: Turn) -> bool:
        """Return whether a seat can be asked today: it leads a side of the fight, or troops of its own have arrived."""
        game, serial, state = self.game, int(turn.subject), self.game.names.state(turn.seat)
        if game.is_past or game.is_over or Campaign(game, turn.seat).exists or serial not in fights_of(game.space, state):
            return False
        if is_off_map(game.scenario, game.names, game.space.world, serial):
            return False
        slot = theatre_of(game.space, serial)
        present = {one.row for one in read_fight(game.space.world, game.setting, slot, serial).forces if one.owner == state}
        return side_of(game.space, slot, state) >= 0 or not present.isdisjoint(commands_of(game.space, slot, state))

    def next_day(self, turn: Turn) -> int:
        """Return the next morning on which a fight may have a turning point."""
        game, serial = self.game, int(turn.subject)
        return game.day if game.space.world.theatres["is_front"][theatre_of(game.space, serial)] else next_turn(game, serial)

    def is_due(self, turn: Turn) -> bool:
        """Return whether a fight is at a turning point today."""
        game, serial = self.game, int(turn.subject)
        if self._reviewed.get(turn) == (game.branch.number, game.day, game.revision):
            return False
        if call_of(game, turn.seat, serial) is not None:  # even in a fight that is too small for other questions
            is_asked = self.takes_orders(turn) and not is_left(game, serial, turn.seat) and not self._days_in(self.left, turn)
        else:
            is_asked = self.is_played(turn) and self.next_day(turn) <= game.day
        return is_asked and bool(self._point(turn))

    def plans(self, turn: Turn) -> WarPlans:
        """Return what a seat can decide in a fight today, even between turning points."""
        point = self._point(turn) or TurningPoint("orders")
        return self.game.cached((WarPlans, turn, point), partial(WarPlans, self.game, turn.seat, int(turn.subject), point))

    def note_review(self, turn: Turn) -> None:
        """Note that today's news of a fight need no further answer."""
        self.reviews[self.game.branch.number, self.game.day, turn] = self._lost(turn)
        self._reviewed[turn] = self.game.branch.number, self.game.day, self.game.revision

    def take_only_answer(self, turn: Turn) -> None:
        """Let ministers give the answer that is best on every count. To go on as before needs neither an order nor a report."""
        war = self.plans(turn)
        if war.fight.theatre["ends"] != RUNNING and not own_commands(self.game, int(turn.subject), turn.seat):
            return  # an order would release the end that the scenario gives, which only the player may do
        for plan in (one for one in war.plans if war.call is not None or one.kind not in ("wait", "stay", "carry_on")):
            self.taken[self.game.branch.number, self.game.day, turn] = PlanWords(war).taken(plan)
            war.adopt(plan)

    def leave_to_staff(self, turn: Turn) -> None:
        """Cancel a seat's orders in a fight, and ask no more about it."""
        game, serial = self.game, int(turn.subject)
        self.left.add((game.branch.number, game.day, turn))
        if own_commands(game, serial, turn.seat):
            game.give(Order(turn.seat, "command", HANDED_OVER, serial))

    def _days_in(self, keys: Iterable[tuple[int, int, Turn]], turn: Turn) -> list[int]:
        return [day for branch, day, one in keys if (branch, one) == (self.game.branch.number, turn) and day <= self.game.day]

    def _lost(self, turn: Turn) -> frozenset[int]:
        return read_fight(
            self.game.space.world, self.game.setting, theatre_of(self.game.space, int(turn.subject)), int(turn.subject)
        ).lost

    def _point(self, turn: Turn) -> TurningPoint | None:
        game, serial = self.game, int(turn.subject)
        decided = days_of_commands(game, serial, turn.seat)
        since = max((*decided, *self._days_in(self.reviews, turn)), default=0)
        if (key := (game.branch.number, since, turn)) not in self.reviews:
            self.reviews[key] = self._lost_on(turn, since)
        point = turning_point(game, turn.seat, serial, since, self.reviews[key], len(decided))
        is_wanted = self.asks_every_turn and since < game.day and next_turn(game, serial) <= game.day
        return point or (TurningPoint("orders") if is_wanted else None)

    def _lost_on(self, turn: Turn, day: int) -> frozenset[int]:
        """Return the places that the challenger held on an earlier morning, or today if the fight cannot be found then."""
        if day < self.game.first_day:
            return self._lost(turn)
        (earlier := copy_of(self.game)).rewind(day)
        slot = theatre_of(earlier.space, int(turn.subject))
        return read_fight(earlier.space.world, self.game.setting, slot, int(turn.subject)).lost if slot >= 0 else self._lost(turn)
