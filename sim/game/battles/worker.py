"""Evaluate a fight in a background thread: first the best order, then any orders requested."""

from collections import deque
from concurrent.futures import ThreadPoolExecutor

from sim.game.battles.battle import LIVES, Battle
from sim.game.battles.outlook import Outlook
from sim.orders.order import Order


class BattleEvaluator:
    """A battle with its background evaluation thread."""

    def __init__(self, battle: Battle) -> None:
        """Start searching for the best order."""
        self.battle = battle
        self.best: tuple[Order | None, float] | None = None
        """The best order and its gain in points; None until it is known."""
        self.wanted: deque[tuple[Order, ...]] = deque()
        self.asked: set[tuple[Order, ...]] = set()
        self.pool = ThreadPoolExecutor(1, "operations")
        self.first = self.pool.submit(self.find)
        self.jobs = [self.first]

    def find(self) -> None:
        """Find the best order."""
        self.battle.outlook()
        self.best = self.battle.best()

    def live(self) -> None:
        """Evaluate the most recently requested orders."""
        self.battle.outlook(self.wanted.pop())

    def look(self, orders: tuple[Order, ...]) -> Outlook | None:
        """Return the outlook of some valid orders, or request it and return None."""
        known = self.battle.known.get((orders, LIVES, 0))
        if known is None and orders not in self.asked:
            self.asked.add(orders)
            self.wanted.append(orders)
            self.jobs.append(self.pool.submit(self.live))
        return known

    @property
    def known(self) -> int:
        """The number of requested outlooks that have arrived."""
        return sum((orders, LIVES, 0) in self.battle.known for orders in self.asked)

    def raise_if_failed(self) -> None:
        """Raise the error of an evaluation that has failed, whose result would otherwise be awaited for ever."""
        for job in self.jobs:
            if job.done() and not job.cancelled():
                job.result()

    def wait(self) -> None:
        """Wait for all requested outlooks."""
        self.pool.submit(lambda: None).result()
        self.first.result()

    def close(self) -> None:
        """Cancel pending work without waiting."""
        self.pool.shutdown(wait=False, cancel_futures=True)
