"""The hidden events that trigger a player's cards (`sim.scenario.models.card_logic.card_events`).

The world state holds all that they remember, so saves and earlier days need nothing more.
"""

import numpy as np

from sim.rules.world.layout import World
from sim.scenario.models.card_logic.card_events import trigger_event_id
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import Scenario


class CardTriggers:
    """The triggers of one seat's cards."""

    def __init__(self, scenario: Scenario, names: Names, bookmark: str, state: str) -> None:
        """Find the hidden events of the cards that `state` has in a game from `bookmark`."""
        self._cards, self._names = scenario.cards, names
        own = (name for name, card in scenario.cards.items() if card.is_triggered and card.is_for(bookmark, state))
        ids = {(name, whom): trigger_event_id(name, state, whom) for name in own for whom in ("", *names.states)}
        self._subjects = [subject for subject, id in ids.items() if names.knows("events", id)]
        self._events = np.array([names.event(ids[subject]) for subject in self._subjects], np.int64)
        cards = [scenario.cards[name] for name, _ in self._subjects]
        self._is_scheduled = np.array([card.on is not None or card.delay > 0 for card in cards], bool)

    def __bool__(self) -> bool:
        """Return whether the seat has any."""
        return bool(self._subjects)

    def enable(self, world: World) -> None:
        """Switch the events on, in the world of a game's first day. A delay that began before that day runs on."""
        for (name, _), event in zip(self._subjects, self._events, strict=True):
            card = self._cards[name]
            world.events["cancelled"][event] = 0
            world.due_checks["flag"] = 1
            if isinstance(card.after, str) and world.events["fired"][cause := self._names.event(card.after)]:
                day = int(world.events["last_day"][cause]) + card.delay
                if day >= world.now["day"][0]:
                    world.due_days["day"][event] = day
                    for clock in ("events_due", "script_due", "wake"):
                        world.now[clock] = min(day, world.now[clock][0])

    def list_due(self, world: World) -> list[tuple[str, str]]:
        """Return the cards that are triggered today, each with the state that its trigger calls `whom`, or "".

        Players act at the start of a day. An event that is scheduled ahead counts on its own day, and any other on the next.
        """
        if not self._subjects:
            return []
        days = np.where(self._is_scheduled, world.due_days["day"][self._events], world.events["last_day"][self._events] + 1)
        return [self._subjects[index] for index in np.flatnonzero(days == world.now["day"].item(0))]
