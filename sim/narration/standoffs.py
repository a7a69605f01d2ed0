"""What an attacker and its target wait for in a standoff, and what the attacker faces when it reacts to a council's answer."""

from typing import NamedTuple

import numpy as np

from sim.rules.vocab import theatre as words
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.layout import World
from sim.utils.language.messages import Message

REACTIONS = {"stand_down": Message("withdraw"), "hold": Message("hold"), "escalate": Message("press on")}
"""The names of the options of an `escalate` decision, when it is the reaction to a council's answer."""
REACTION_MEANINGS = {
    "stand_down": Message("give back the ground that you took, and end the fight"),
    "hold": Message("keep to your plan; allied troops that arrive may attack you"),
    "escalate": Message("add reserves and go for every objective"),
}


class Relief(NamedTuple):
    """The allied troops on the defender's side, present or on their way."""

    troops: float
    days_away: int | None
    """The days until the first that may attack are there, or None if none may."""

    @property
    def text(self) -> Message:
        """What the attacker faces, as a clause."""
        if self.days_away is not None and self.days_away > 1:
            return Message("the allies send {:,.0f} troops, who can begin to attack in {} days", self.troops, self.days_away)
        if self.days_away is not None:
            return Message("the allies send {:,.0f} troops, who can begin to attack within a day", self.troops)
        if self.troops >= 1.0:
            return Message("the allies send {:,.0f} troops, who may only guard and will not attack", self.troops)
        return Message("the allies send no troops")


class Standoff(NamedTuple):
    """A pause in a fight that the attacker has won so far. It `awaits` the `council`, the attacker's `reaction` or `troops`."""

    awaits: str
    relief: Relief

    @property
    def text(self) -> Message:
        """What is awaited, as a clause."""
        if self.awaits == "council":
            return Message("both sides wait for the allies' answer to the appeal")
        if self.awaits == "reaction":
            return Message("{}; the attacker must now withdraw, hold or press on", self.relief.text)
        return self.relief.text


def is_reaction(kind: str, organisation: object) -> bool:
    """Return whether a decision of this kind and organisation (None for none) is an attacker's reaction to a council."""
    return kind == "escalate" and organisation is not None


def read_relief(world: World, crisis: int) -> Relief:
    """Return the allied troops in the fight of the crisis with this serial; none if it has no fight."""
    rows = world.formations[world.theatres["crisis"] == crisis].reshape(-1)
    guests = rows[(rows["guest"] == 1) & (rows["men"] > 0.0) & (rows["side"] == words.HOLDER)]
    day = int(np.min(guests["arrives"][guests["may_assault"] == 1], initial=NEVER))
    return Relief(float(guests["men"].sum()), max(0, day - int(world.now["day"][0])) if day < NEVER else None)


def read_standoff(world: World, slot: int) -> Standoff | None:
    """Return the standoff in the theatre with this index, or None while the fighting goes on."""
    theatre = world.theatres[slot]
    if theatre["standoff"] not in (words.FROZEN_LINE, words.TERRITORY_LOST):
        return None
    relief = read_relief(world, int(theatre["crisis"]))
    is_open = theatre["reacts_on"] == NEVER or (not theatre["reacts_on"] and relief.days_away is None)  # they are mustering
    awaits = "council" if is_open else "reaction" if theatre["reacts_on"] else "troops"
    return Standoff(awaits, relief)
