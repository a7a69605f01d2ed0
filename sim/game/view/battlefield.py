"""One fight as a seat with a part in it knows it: locations, own and allied units, and the enemy as last seen."""

from functools import cached_property
from typing import NamedTuple

import numpy as np

from sim.game.battles.battle import battle_of
from sim.game.forecasting.hidden_information import troops_before_turn
from sim.game.readings import read_theatre
from sim.game.session import Game
from sim.game.view.stakes import TITLES
from sim.narration.levers import units_today
from sim.narration.names import sentence_case
from sim.narration.outcomes import outcome_label
from sim.narration.theatres import TheatreView
from sim.rules.compiler import call
from sim.rules.fights.prospects import SPENT
from sim.rules.vocab import theatre as words
from sim.rules.world.units import standing_force
from sim.utils.language.messages import Message, join_messages
from sim.utils.language.translation import translate

UNIT_NAMES = {
    words.PROTEST: (Message("Police"), Message("Interior troops"), Message("Special police")),
    words.CLASH: (Message("Border guards"), Message("Mobile group"), Message("Reserve company")),
    words.LAND: (Message("Garrison"), Message("First brigade"), Message("Second brigade")),
}
"""The names of a side's three formations by the challenger's aim. Other aims use those of a war over land."""
TAKER_TITLES = {"held": Message("{place} holds out"), "territory_lost": Message("{place} is ours")}
"""The titles of outcomes that differ for the challenger."""
NAMED = {
    "held": (("held",), Message("The attackers have left")),
    "territory_lost": (("lost", "given_up"), outcome_label(words.TERRITORY_LOST).title),
}
"""The fates (`battle_summary.FATES`) of the location that an outcome is named after, and its title if there is none."""
MORALE_CAUSES = {
    "moved_by_ground": (Message("lowered by setbacks in the field"), Message("raised by the ground that you have won")),
    "moved_by_losses": (Message("lowered by losses and fear"), Message("recovering")),
    "moved_by_allies": (
        Message("lowered because the help so far is less than was hoped for"),
        Message("raised by help that has come or is expected"),
    ),
}
"""What has lowered or raised a side's will, by its field of `theatre_sides`."""
NOTICED = 0.03
"""The least change of will that is worth a cause."""
ENEMY_MORALE = (Message("The enemy's is low."), Message("The enemy's is fair."), Message("The enemy's is high."))


class Location(NamedTuple):
    """A location that is fought over. `status` is from the seat's side, and `enemies` are the troops last seen there."""

    status: int
    enemies: float


class Unit(NamedTuple):
    """A unit that is not the enemy's. It carries out its `task` at `place`."""

    row: int
    state: str | None
    men: float
    place: int
    task: str
    arrives: int
    """Days until it is there."""


class Battlefield:
    """One position of a fight. It holds copies, so it does not change when the game moves on.

    Attributes:
        battle: Checks orders. Its world state is not for display, because it has the enemy's plans.
        target: The location that the enemy is reported to attack next, or -1.
    """

    def __init__(self, game: Game, serial: int, seat: str) -> None:
        """Read the fight of the crisis with this serial. Raises ValueError if the seat has no part in it."""
        self.battle = battle = battle_of(game, serial, seat)
        self._game, self._world = game, battle.space.world
        self._theatre, self._plans = self._world.theatres[battle.slot], self._world.formations[battle.slot]
        self._troops = game.space.world.formations[battle.slot].copy()
        self.is_challenger, self.target = battle.side == words.CHALLENGER, battle.threatened
        self.dead = float(self._theatre["dead"] + self._theatre["civilians"])

    @cached_property
    def locations(self) -> dict[int, Location]:
        """The locations by index."""
        rows, enemy = self._world.theatre_places[self.battle.slot], self._troops[self._troops["side"] == 1 - self.battle.side]
        statuses = words.HELD - rows["status"] if self.is_challenger else rows["status"]
        enemies = np.bincount(enemy["stood"], enemy["men"], words.PLACES)
        return {place: Location(int(statuses[place]), float(enemies[place])) for place in self.battle.places}

    @cached_property
    def units(self) -> tuple[Unit, ...]:
        """The units, with the plan that is in force."""
        battle, today, units = self.battle, int(self._world.now["day"][0]), []
        for row in np.flatnonzero((self._troops["men"] > 0.0) & (self._troops["side"] != 1 - battle.side)).tolist():
            unit = self._troops[row]
            plan, men = self._plans[row] if self._plans["men"][row] > 0.0 else unit, float(unit["men"])
            units.append(
                Unit(
                    row, (*battle.names.states, None)[unit["owner"]], men, int(plan["place"]),
                    words.FORMATION_TASKS[plan["task"]], max(0, int(unit["arrives"]) - today),
                )
            )  # fmt: skip
        return tuple(units)

    @cached_property
    def theatre(self) -> TheatreView:
        """The names and totals of the fight. Plans, morale, reserves and `next_turn`, which may be a recorded end, are blank."""
        seen = read_theatre(self._game, self._world, self.battle.slot, self.battle.serial)
        holder, challenger = (side._replace(will=0.0, reserve=0.0) for side in seen.sides)
        return seen._replace(sides=(holder, challenger), formations=(), next_turn=0)

    @cached_property
    def joining(self) -> tuple[float, float]:
        """The troops, allies apart, that are about to join the seat's side and the enemy's. The enemy's orders are unknown."""
        battle, today = self.battle, int(self._world.now["day"][0])
        after = troops_before_turn(battle.space, battle.setting, battle.slot)
        is_enemy = after["side"] == 1 - battle.side
        counted = self._troops["men"] * (is_enemy | (self._troops["arrives"] <= today))
        more = np.maximum(0.0, after["men"] - counted) * (after["guest"] == 0)
        return float(more[~is_enemy].sum()), float(more[is_enemy].sum())

    @property
    def strengths(self) -> tuple[float, float]:
        """The troops that are present on the seat's side and on the enemy's."""
        return sum(unit.men for unit in self.units if not unit.arrives), sum(one.enemies for one in self.locations.values())

    @property
    def faces_crowd(self) -> bool:
        """Whether the seat's enemy is a crowd, whose people are no troops."""
        return bool(self._theatre["aim"] == words.PROTEST) and not self.is_challenger

    def location_name(self, place: int) -> str:
        """Return the name of the location with this index."""
        return self.theatre.places[self.battle.places.index(place)].name

    def unit_name(self, row: int) -> str:
        """Return a unit's name from the scenario, or else a generic one for its role."""
        if self._troops["stationed"][row]:
            return Message("Stationed allies")
        if row < words.FIRST[2] and row % words.EACH_SIDE == 0 and self._theatre["is_front"]:
            return Message("Reserve brigade")
        if row < words.FIRST[2]:
            return UNIT_NAMES.get(int(self._theatre["aim"]), UNIT_NAMES[words.LAND])[row % words.EACH_SIDE]
        owner, force = (int(self._troops[column][row]) for column in ("owner", "deployment"))
        listed = units_today(self._world)
        serving = (listed["owner"] == owner) & (listed["personnel"] > 0.0)
        if force:
            sent = self._world.deployments[self._world.deployments["serial"] == force]
            sorts = [call(standing_force, self._world, int(one["organisation"]), int(one["instrument"])) for one in sent]
            serving &= np.isin(listed["force"], sorts)
            serving &= self._world.contingents["from_units"][self._world.deployments["serial"] == force, owner].any()
        largest = sorted(np.flatnonzero(serving), key=lambda unit: -float(listed["personnel"][unit]))
        rank = 0 if force else row - words.FIRST[2]
        if owner < 0 or rank >= len(largest):
            return Message("Contingent") if force else Message("Army brigade")
        return sentence_case(self.battle.names.text("units", int(largest[rank])).partition(",")[0])

    @property
    def morale(self) -> Message:
        """The morale of the seat's side with its largest cause, and the enemy's as far as it shows."""
        own, enemy = (self._world.theatre_sides[self.battle.slot, side] for side in (self.battle.side, 1 - self.battle.side))
        cause = max(MORALE_CAUSES, key=lambda field: abs(own[field]))
        sentence = Message("Your morale is {:.0f} of 100.", 100.0 * own["will"])
        if abs(own[cause]) >= NOTICED:
            why = MORALE_CAUSES[cause][bool(own[cause] > 0.0)]
            if cause == "moved_by_allies" and own[cause] < 0.0 and (self.is_challenger or enemy["help"] > own["help"]):
                why = Message("lowered by the help that the enemy gets")
            sentence = Message("Your morale is {:.0f} of 100, {}.", 100.0 * own["will"], why)
        if own["will"] < SPENT and self._theatre["aim"] == words.LAND and not self.is_challenger:
            sentence = join_messages(" ", (sentence, Message("Even a larger army breaks without morale.")))
        return join_messages(" ", (sentence, ENEMY_MORALE[min(2, int(3.0 * enemy["will"]))]))


def end_title(theatre: TheatreView, end: str, is_challenger: bool, fates: tuple[str, ...], language: str) -> str:
    """Return an outcome's title for one side. It names the most valuable location with a fitting fate, or of all for ()."""
    title, places = TITLES.get(f"{theatre.aim} {end}", TITLES[end]), theatre.places
    title = TAKER_TITLES.get(end, title) if is_challenger else title
    if fates and end in NAMED and title in (TITLES[end], TAKER_TITLES[end]):
        places = [place for place, fate in zip(places, fates, strict=True) if fate in NAMED[end][0]]
    if not places:
        return translate(NAMED[end][1], language)
    return sentence_case(translate(title, language, place=max(places, key=lambda place: place.worth).name))
