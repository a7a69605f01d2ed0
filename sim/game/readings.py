"""The read-only queries of a game: today's tables, its record so far, meters, motions and fights."""

from collections.abc import Mapping
from datetime import date
from typing import Any

import numpy as np

from sim.game.cards.record import GameRecord
from sim.game.cards.standings import read_ending
from sim.game.core import event_details
from sim.game.core.branch import GameBranch
from sim.game.core.meters import UNEXPLAINED, Cause, causes_of, explain_meters
from sim.game.core.monthly_samples import History
from sim.game.core.motion_texts import written_motion
from sim.game.core.setup import GameStart
from sim.game.core.snapshot import Snapshot
from sim.game.core.story_readings import Indicator, IndicatorReader, NamedEnding, describe_ending
from sim.game.core.trust_ledger import TrustLedger, trust_ledger
from sim.game.diplomacy import motion_view
from sim.game.diplomacy.actions import AmendableClause, actions, clauses
from sim.game.diplomacy.available_orders import Action
from sim.game.diplomacy.bargains import Bargaining
from sim.game.diplomacy.contingents import Arrangement, Contingent, contingent_moves, contingents
from sim.game.diplomacy.levers import Lever, Mover, levers, movers
from sim.game.diplomacy.motion_view import MotionReading
from sim.narration.events import ChronicleEvent
from sim.narration.motions import describe_motion
from sim.narration.narrator import Narrator
from sim.narration.ruling_view import RulingView, decided
from sim.narration.script import is_off_map
from sim.narration.theatres import TheatreView, dated_place_names, place_names, seen_theatre, unnamed_places
from sim.rules.orders.dispatch import OpenDecision
from sim.rules.orders.meter_readings import Meters
from sim.rules.orders.order import Order
from sim.rules.orders.prices import price_of_reward
from sim.rules.orders.troop_orders import theatre_of
from sim.rules.vocab import calendars, kinds
from sim.rules.world.layout import World
from sim.scenario.models.name_index import Names
from sim.scenario.models.readings import readings_of


class GameReadings(Bargaining, GameRecord):
    """The part of `sim.game.session.Game` that only reads the world state and the branch."""

    def __init__(self, beginning: GameStart, is_blank: bool = False) -> None:
        """Start with empty caches. The arguments are those of `GameRecord`."""
        self._events: dict[GameBranch, list[ChronicleEvent]] = {}
        self._rulings: dict[GameBranch, list[RulingView]] = {}
        self._narrator: tuple[Narrator, GameBranch, int] | None = None
        """The narrator, the branch that it follows, and how many of its rows it has read."""
        self._indicators: dict[str, IndicatorReader] = {}
        self._undated_places: Mapping[int, Mapping[Any, str]] = {}
        self._places_by_era: dict[tuple[str, ...], Mapping[int, Mapping[Any, str]]] = {}
        super().__init__(beginning, is_blank)

    @property
    def snapshot(self) -> Snapshot:
        """A read-only copy of today's tables, cached until the world state changes."""
        return self.cached("snapshot", lambda: Snapshot(self.space, self.names))

    @property
    def events(self) -> list[ChronicleEvent]:
        """The events so far on this branch, oldest first."""
        events = self._events.setdefault(self.branch, [])
        del events[self.seen_events :]
        if len(events) == self.seen_events:
            return events
        motions = self.space.world.proposals
        ruled = {int(row.serial): self.motion_title(row) for row in motions[motions["stage"] == kinds.PROPOSAL_OPEN]}
        ruled |= {one.serial: one.motion for one in self.rulings}
        narrator = self._narrator_after(len(events))
        for one in event_details.events_with_context(
            self.branch.events[len(events) : self.seen_events], self.names, ruled, self.rulings, events, narrator
        ):
            events.append(one)
        self._narrator = narrator, self.branch, len(events)
        return events

    def leader_name(self, state: str) -> Mapping[str, str] | None:
        """Return the name of a state's present leader by language, as the chronicle has it, or None if it has none."""
        state = self.names.state_id(state)
        return self._present_narrator().leaders.current[self.names.state(state)]

    def secretary_name(self, organisation: str) -> Mapping[str, str] | None:
        """Return the name of an organisation's present secretary general by language, or None if it has none."""
        return self._present_narrator().secretaries.current[self.names.organisation(organisation)]

    def _present_narrator(self) -> Narrator:
        # Wording the chronicle is slow. Once that has begun, it has to keep up, because it needs the same narrator.
        count = len(self.events) if self._events.get(self.branch) else self.seen_events
        narrator = self._narrator_after(count)
        self._narrator = narrator, self.branch, count
        return narrator

    def _narrator_after(self, count: int) -> Narrator:
        """Return a narrator that has followed the first `count` rows of this branch."""
        cached, self._narrator = self._narrator, None
        if cached is not None and cached[1] is self.branch and cached[2] <= count:
            narrator, _, followed = cached
        else:
            narrator = Narrator(self.scenario, self.names, self.beginning.setup.seed, self.beginning.start.space.world)
            followed = 0
        for row in self.branch.events[followed:count]:
            narrator.follow(row, self.names)
        return narrator

    @property
    def rulings(self) -> list[RulingView]:
        """The council rulings so far on this branch, oldest first."""
        ruled = self._rulings.setdefault(self.branch, [])
        del ruled[self.seen_rulings :]
        for one in self.branch.rulings[len(ruled) : self.seen_rulings]:
            seen = decided(one, self.names)
            ruled.append(seen._replace(motion=self._written(one.ruling, seen.asked_on) or seen.motion))
        return ruled

    def motion_title(self, row: np.record) -> str:
        """Describe a row of `proposals`, in the scenario's own words if it gives any."""
        return self._written(row, int(row.opened)) or describe_motion(row, self.names)

    def _written(self, motion: np.record, tabled: int) -> str:
        return written_motion(self.scenario, self.names, self.branch.events, motion, tabled)

    @property
    def history(self) -> History:
        """The monthly samples so far on this branch."""
        return History(self.branch.samples[: self.seen_samples])

    def waiting(self, state: str | None = None) -> list[OpenDecision]:
        """Return the open decisions of one state, or of all human-controlled states, by deadline."""
        state = state and self.names.state_id(state)
        states = self.seats.people if state is None else (state,)
        decisions = [one for who in states for one in self.decisions_of(who)]
        return sorted(decisions, key=lambda decision: (decision.deadline, decision.serial))

    def speak(self, names: Names) -> None:
        """Switch the display language, given the same scenario's names in that language."""
        if names.text_languages == self.names.text_languages:
            return
        self._use_names(names)
        self._events.clear()
        self._rulings.clear()
        self._moved()

    def digest(self) -> str:
        """Return the SHA-256 of the current world state."""
        return self.space.digest()

    def meters(self, state: str) -> Meters:
        """Return a state's Threat, Home and Chance of help today, each from 0 to 100 (`sim.rules.living_history.meters`)."""
        state = self.names.state_id(state)
        saved = self._saved_standing(state)
        return (saved and saved.meters) or self.measure_meters(state)

    def meter_causes(self, state: str) -> list[Cause]:
        """Return what makes up a state's meters today. The causes of each meter add up to its reading."""
        state = self.names.state_id(state)
        explanations, saved = explain_meters(self.space, self.setting, self.names, state), self._saved_standing(state)
        if saved is not None and saved.meters and saved.meters != tuple(one.reading for one in explanations):
            return [Cause(one.level, UNEXPLAINED, "", points) for one, points in zip(explanations, saved.meters, strict=True)]
        return causes_of(explanations)

    def trust_ledger(self, state: str) -> TrustLedger:
        """Return how each ally would vote on troops if the state were attacked, and why."""
        state = self.names.state_id(state)
        return trust_ledger(self.space, self.setting, self.names, state)

    def motions(self) -> list[int]:
        """Return the serials of the open motions."""
        rows = self.space.world.proposals
        return [int(rows["serial"][row]) for row in self.snapshot.open_rows("proposals")]

    def motion(self, serial: int, seat: str | None = None) -> MotionReading:
        """Return an open motion's decision rule, voters, motives and probability. Raises ValueError for an unknown serial.

        With `seat`, the ballots of the other players are sealed.
        """
        seat = seat and self.names.state_id(seat)
        return motion_view.read(self.seen_by(seat), self.setting, self.names, serial, self.aims(serial, seat))

    def levers(self, serial: int, state: str) -> list[Lever]:
        """Return a state's ways to influence an open motion, with cost and gain. Raises ValueError for an unknown serial."""
        state = self.names.state_id(state)
        return levers(self.seen_by(state), self.setting, self.names, serial, state, self.aims(serial, state))

    def movers(self, serial: int) -> list[Mover]:
        """Return the factors in an open motion's probability, largest first. Raises ValueError for an unknown serial."""
        return movers(self.space, self.setting, self.names, serial, self.aims(serial))

    def actions(self, state: str) -> list[Action]:
        """Return every initiative of a state today, with its cost and, if it is unavailable, the reason."""
        state = self.names.state_id(state)
        return actions(self.space, self.setting, self.names, state)

    def theatre(self, crisis: int) -> TheatreView | None:
        """Return the current theatre of the crisis with this serial, or None if it has none."""
        slot = theatre_of(self.space, crisis)
        return None if slot < 0 else read_theatre(self, self.space.world, slot, crisis)

    @property
    def place_names(self) -> Mapping[int, Mapping[Any, str]]:
        """Today's names of the theatre locations, by index."""
        entry, today = self.scenario.map, self.today
        era = tuple(str(entry.name_on({"en": name}, today)) for name in entry.place_names)
        if era not in self._places_by_era:
            self._undated_places = self._undated_places or place_names(self.scenario)
            self._places_by_era[era] = dated_place_names(self._undated_places, entry, today)
        return self._places_by_era[era]

    def clauses(self, state: str, organisation: str | None = None) -> list[AmendableClause]:
        """Return the charter clauses that a state could amend. `organisation` defaults to the one in focus."""
        state = self.names.state_id(state)
        whose = organisation or self.names.organisations[self.snapshot.focus]
        return clauses(self.space, self.setting, self.names, state, whose)

    @property
    def named_ending(self) -> NamedEnding | None:
        """The first of the scenario's `endings` that holds, once the game is over; otherwise None."""
        if not self.is_over or self.failure is not None:
            return None
        if self.space.world.calendar["stage"].item(0) in (calendars.WAITING, calendars.OPEN):
            return None  # its endings describe a crisis that has not come
        saved = self.saved_standings
        name = read_ending(self, self.space.world) if saved is None else saved.ending
        return describe_ending(self.beginning.start, name, date.fromordinal(self.day - 1))

    def indicators(self, state: str = "", world: World | None = None) -> tuple[Indicator, ...]:
        """Return the scenario's `indicators` for a state's player, or for a spectator, today or in another world state."""
        state = self.names.state_id(state)
        if state not in self._indicators:
            self._indicators[state] = IndicatorReader(self.beginning.start, state)
        return self._indicators[state].read(self.space.world if world is None else world)

    def too_dear(self, order: Order) -> str:
        """Return why a state cannot pay the influence for an order; "" if it can. `try_order` reports every refusal."""
        refusal = self.try_order(order)
        return refusal.text if refusal is not None and "influence" in refusal.text else ""

    def money_for(self, order: Order) -> float:
        """Return an order's cost to the treasury, in million USD."""
        if order.kind == "pay" and order.whom is not None:
            return price_of_reward(self.space, self.setting, self.names.state(self.names.state_id(order.whom)), order.value)
        return order.value if order.kind == "budget" else 0.0

    def contingents(self, force: int) -> list[Contingent]:
        """Return the contingents of the force with this serial while it is being raised."""
        return contingents(self, force)

    def contingent_moves(self, force: int, state: str) -> list[Arrangement]:
        """Return the changes of unit, caveat and lift that a state could make to a force that is being raised."""
        state = self.names.state_id(state)
        return contingent_moves(self, force, state)

    def reading_place(self, state: str, objective: str) -> int:
        """Return the index of a state's objective among the readings. Raises ValueError if it does not exist."""
        for index, reading in enumerate(readings_of(self.scenario)):
            if reading.path[:4] == ("states", state, "goals", objective):
                return index
        raise ValueError(f"{state} has no objective {objective!r}")


def read_theatre(game: GameReadings, world: World, slot: int, crisis: int) -> TheatreView:
    """Return a crisis's theatre from its row of a world state. A fight off the map names no towns."""
    names, is_abroad = game.names, is_off_map(game.scenario, game.names, world, crisis)
    places = unnamed_places(world, slot, names.language) if is_abroad else game.place_names
    return seen_theatre(world, slot, names, places, names.language)
