"""A fight on one morning, as anybody could see it on the ground. It holds no plan of the enemy, and no recorded end."""

from collections.abc import Iterator
from typing import Literal, NamedTuple

import numpy as np

from sim.game.battles.balance import Balance
from sim.narration.rounds import wave_range
from sim.rules.charter.contributions import ANSWER_NO, ANSWER_YES
from sim.rules.compiler import call
from sim.rules.fights.axes import CONTACT_KM, TOWN_KM, entry_of, is_engaged, km_between
from sim.rules.fights.battle import troops_by
from sim.rules.fights.consequences import final_status
from sim.rules.fights.front.combat import spirit_of
from sim.rules.fights.losses import KILLED
from sim.rules.vocab import contingents, deals, kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.crises.appeals import is_before_council
from sim.rules.world.crises.rounds import TIRED, has_rounds
from sim.rules.world.journeys import troops_in_host
from sim.rules.world.layout import Setting, World
from sim.rules.world.military.arrivals import troops_there
from sim.rules.world.troops import side_helped

Answer = Literal["unasked", "open", "refused", "granted"]
FORTIFIED = 0.25
"""The entrenchment from which a town is shown as fortified."""


class Force(NamedTuple):
    """A formation that is in the theatre.

    Attributes:
        owner: The index of its state; -1 for an armed group, or for several allies together.
        sector, along: The place on whose road it stands, and the share of that road that lies between it and the border.
        goal, crossed: The place on another axis to which it is crossing, and the share of that way which it has covered.
        following: Its troops that have landed, and are still marching up to its `men`.
        is_stationed: Whether it comes from an ally's base in the country, and so is no part of any `Help`.
    """

    row: int
    side: int
    owner: int
    is_guest: bool
    men: float
    skill: float
    sector: int
    along: float
    goal: int
    crossed: float
    following: float = 0.0
    is_stationed: bool = False
    is_engaged: bool = False


class Help(NamedTuple):
    """What one state sends: its `troops`, of which some are `there`. `arrives` is `NEVER` until they have set out."""

    state: int
    answer: int
    troops: float
    there: float
    arrives: int
    complete: int
    route: int
    caveat: int
    is_tired: bool = False


class Wave(NamedTuple):
    """The troops that an invader is seen to gather: since when, when they are due, and their range."""

    announced: int
    due: int
    fewest: float
    most: float


class FightDay(NamedTuple):
    """The state of a fight. `theatre`, `sides` and `places` are copies of its rows, and `answer` is the council's on troops."""

    day: int
    theatre: np.ndarray
    sides: np.ndarray
    places: np.ndarray
    forces: tuple[Force, ...]
    help: tuple[Help, ...]
    answer: Answer
    landing: int
    """The place at which help joins the holder, or -1 if there is no such place."""
    answered: int
    """The day of the council's answer, or 0."""
    killed: tuple[float, float] = (0.0, 0.0)
    """The dead soldiers of the holder and of the challenger, with their allies'."""
    spirit: tuple[float, float] = (1.0, 1.0)
    """The share of its power that its will leaves to each side's own army. Will weakens an army only on a front."""
    balance: Balance | None = None
    """That of the main battle, if a screen has added it."""
    renewal: int = NEVER
    """On a front, the day of the council's next vote on keeping its force there."""
    wave: Wave | None = None

    @property
    def is_front(self) -> bool:
        """Whether it has a front line."""
        return bool(self.theatre["is_front"])

    @property
    def outcome(self) -> int:
        """How it has ended, or `RUNNING`."""
        return int(self.theatre["outcome"])

    @property
    def has_halted(self) -> bool:
        """Whether the invader has ended its offensive with an offer. One whose reason is its odds or its costs may fight on."""
        return bool(self.theatre["has_ceasefire"] and self.sides["reason"][words.CHALLENGER] <= words.HAS_AIM)

    @property
    def dead(self) -> float:
        """All its dead so far."""
        return float(self.theatre["dead"] + self.theatre["civilians"])

    @property
    def towns(self) -> list[int]:
        """The indices of its places."""
        return np.flatnonzero(self.places["worth"] > 0.0).tolist()

    @property
    def lost(self) -> frozenset[int]:
        """The places that the challenger holds."""
        return frozenset(index for index in self.towns if self.places["status"][index] == words.LOST)

    @property
    def lands(self) -> int:
        """The day on which the first troops arrive that are sent from abroad, or `NEVER`."""
        return min((one.arrives for one in self.help if one.route != contingents.IN_COUNTRY and one.troops > 0.0), default=NEVER)

    @property
    def waiting(self) -> tuple[Force, ...]:
        """The allies that have landed but are in none of the `forces`, under negative rows. They do not fight yet.

        A formation of several allies takes the field only with its largest part.
        """
        owners, side = {one.owner for one in self.forces if one.is_guest and not one.is_stationed}, int(self.theatre["against"])
        landed = (one for one in self.help if one.there >= 1.0 and one.state not in owners and min(owners, default=0) >= 0)
        return tuple(
            Force(-1 - one.state, side, one.state, True, one.there, 0.0, self.landing, 1.0, self.landing, 0.0) for one in landed
        )

    def town_near(self, index: int) -> int:
        """Return the town after which the battle in a sector is named: its own, or the one at its other end if that is nearer."""
        sector = self.places[index]
        return int(sector["behind"]) if self.is_front and sector["behind"] >= 0 and sector["gained"] < 0.5 else index

    def km_to_town(self, index: int) -> float:
        """Return how far the line in a sector is from the outskirts of its town. It is negative inside them."""
        place = self.places[index]
        return float((1.0 - place["gained"]) * (place["km"] + TOWN_KM) - TOWN_KM - CONTACT_KM)

    def share_held(self, index: int) -> float:
        """Return how much of a town on a front the holder has."""
        place = self.places[index]
        return min(1.0, float((1.0 - place["gained"]) * (place["km"] + TOWN_KM) / TOWN_KM))

    def is_fortified(self, index: int) -> bool:
        """Return whether a town on a front has fortifications that matter."""
        return self.is_front and bool(self.places["dug"][index] >= FORTIFIED)

    def status_of(self, index: int) -> int:
        """Return a place's own status. On a front, fighting on the road to a town leaves the town held."""
        status = int(self.places["status"][index])
        return words.HELD if self.is_front and status == words.CONTESTED and self.km_to_town(index) > 0.0 else status


def read_fight(world: World, setting: Setting, slot: int, serial: int) -> FightDay:
    """Return the fight of a crisis from its row of the theatres. On the morning after its end, the places are as it left them."""
    theatre, sides, places = (table[slot].copy() for table in (world.theatres, world.theatre_sides, world.theatre_places))
    theatre["until"], theatre["ends"], sides["target"] = NEVER, words.RUNNING, sides["shown"]
    forces = tuple(forces_in(world, slot))
    if theatre["outcome"] != words.RUNNING:
        places["status"] = [call(final_status, world, slot, index) for index in range(words.PLACES)]
        places["gained"] *= places["status"] != words.HELD
        places["advance"], sides["shown"] = 0.0, -1
        has_left = theatre["outcome"] in (words.HELD_OUT, words.SETTLED)
        forces = tuple(one for one in forces if one.side != words.CHALLENGER or not has_left)
    help = tuple(sorted(_help(world, slot, serial), key=lambda one: -one.troops))
    landing = int(call(entry_of, world, slot, words.HOLDER))
    today, answer = int(world.now["day"][0]), _answer(world, serial)
    units, answered = world.formations[slot], _answered(world, slot, serial, answer)
    attackers = KILLED * float(units["lost"][units["side"] == words.CHALLENGER].sum())
    killed = max(0.0, float(theatre["dead"]) - attackers), attackers
    holder, challenger = (float(call(spirit_of, setting, side)) if theatre["is_front"] else 1.0 for side in sides)
    renewal, wave, invader = _renewal(world, slot, serial), None, sides[words.CHALLENGER]
    if invader["called"] > 0.0 and theatre["outcome"] == words.RUNNING:
        due = int(invader["called_on"])
        wave = Wave(due - int(setting.parameters["notice_of_others"][0]), due, *wave_range(float(invader["announced"])))
    sides["called"] = 0.0  # only its size is secret
    return FightDay(
        today, theatre, sides, places, forces, help, answer, landing, answered, killed, (holder, challenger), renewal=renewal,
        wave=wave,
    )  # fmt: skip


def _renewal(world: World, slot: int, serial: int) -> int:
    forces, motions = world.deployments, world.proposals
    is_open = (motions["stage"] == kinds.PROPOSAL_OPEN) & (motions["crisis"] == serial) & (motions["business"] == deals.RENEWAL)
    if not call(has_rounds, world.theatres[slot]) or world.theatres["outcome"][slot] != words.RUNNING:
        return NEVER
    if is_open.any():
        return int(motions["deadline"][is_open].min())
    is_out = (
        (forces["crisis"] == serial) & (forces["organisation"] >= 0) & np.isin(forces["stage"], (kinds.MOVING, kinds.IN_PLACE))
    )
    staying = forces[is_out & (forces["troops"] > 0.0) & (forces["leaves"] >= forces["mandate_until"])]
    return int((staying["mandate_until"] + np.maximum(1, world.charters["days"][staying["organisation"]])).min(initial=NEVER))


def forces_in(world: World, slot: int) -> Iterator[Force]:
    """Yield the formations that are in a theatre."""
    today, is_front = world.now["day"][0], world.theatres["is_front"][slot]
    for row, unit in enumerate(world.formations[slot].copy()):
        men, sector = float(unit["men"] * (1.0 - unit["en_route"])), int(unit["stood"])
        landed = float(call(troops_by, unit, int(today))) if unit["guest"] else men
        men = min(men, landed) - (_leaving_base(world, slot, int(unit["owner"])) if unit["stationed"] else 0.0)
        if men >= 1.0 and (row < words.FIRST[2] or unit["arrives"] <= today):
            along = 1.0 - float(unit["depth"] / (world.theatre_places["km"][slot, sector] + TOWN_KM)) if is_front else 1.0
            goal = int(unit["place"]) if unit["marched"] > 0.0 else sector
            crossed = float(unit["marched"] / max(1.0, call(km_between, world, slot, sector, goal))) if goal != sector else 0.0
            side, owner, is_guest = int(unit["side"]), int(unit["owner"]), bool(unit["guest"])
            unit["depth"] -= min(0.0, world.theatre_places["advance"][slot, sector])  # it follows its own gains only today
            is_on_line = bool(is_front and call(is_engaged, unit, world.theatre_places[slot, sector]))
            yield Force(
                row, side, owner, is_guest, men, float(unit["skill"]), sector, along, goal, min(1.0, crossed),
                landed - men, bool(unit["stationed"]), is_on_line,
            )  # fmt: skip


def _leaving_base(world: World, slot: int, owner: int) -> float:
    """Return the troops that join a contingent from their base today. The engine takes them from it only when the day begins."""
    forces, today = world.deployments, int(world.now["day"][0])
    is_here = (forces["serial"] > 0) & (forces["crisis"] == world.theatres["crisis"][slot])
    joining = np.flatnonzero(is_here & (world.contingents["arrives"][:, owner] == today)).tolist()
    return sum(
        min(call(troops_there, world.contingents[force, owner], today), call(troops_in_host, world, force, owner))
        for force in joining
    )


def _help(world: World, slot: int, serial: int) -> Iterator[Help]:
    """Yield each state's answer to the helped side. Its own troops and its contingent count together."""
    forces, today = world.deployments, int(world.now["day"][0])
    is_for = (forces["organisation"] >= 0) | (forces["side"] == call(side_helped, world.theatres[slot]))
    is_sent = (forces["serial"] > 0) & (forces["crisis"] == serial) & is_for
    weariness = world.positions["weariness"][world.crises["serial"] == serial]
    for state in np.flatnonzero(world.contingents["answer"][is_sent].any(axis=0)).tolist():
        if state in world.theatre_sides["state"][slot]:
            continue
        rows = [world.contingents[force, state] for force in np.flatnonzero(is_sent & (forces["stage"] <= kinds.IN_PLACE))]
        rows = [row for row in rows if row["answer"] == ANSWER_YES]
        moving = sorted((row for row in rows if row["route"] > 0 and row["troops"] >= 1.0), key=lambda row: row["arrives"])
        if moving:
            first, troops = moving[0], sum(float(row["troops"]) for row in moving)
            there, last = sum(float(call(troops_there, row, today)) for row in moving), max(row["complete"] for row in moving)
            arrives, route, caveat = (int(first[field]) for field in ("arrives", "route", "caveat"))
            is_tired = bool((weariness[:, state] >= TIRED).any() and not world.states["played"][state])
            yield Help(state, ANSWER_YES, troops, there, arrives, int(last), route, caveat, is_tired)
        else:
            is_waiting = any(row["arrives"] > today or row["route"] == contingents.NO_ROUTE for row in rows)
            has_sent = ANSWER_YES in world.contingents["answer"][is_sent, state]
            yield Help(state, ANSWER_YES if has_sent else ANSWER_NO, 0.0, 0.0, NEVER if is_waiting else 0, NEVER, 0, 0)


def _answer(world: World, serial: int) -> Answer:
    forces, crises = world.deployments, world.crises[world.crises["serial"] == serial]
    if ((forces["serial"] > 0) & (forces["crisis"] == serial) & (forces["organisation"] >= 0)).any():
        return "granted"
    if np.isin(crises["granted"], kinds.TROOPS).any():
        return "granted"
    motions = world.proposals[(world.proposals["crisis"] == serial) & (world.proposals["stage"] == kinds.PROPOSAL_OPEN)]
    has_asked = np.isin(crises["sought"], kinds.TROOPS).any()
    if np.isin(motions["instrument"], kinds.TROOPS).any() or motions["claim"].any():
        return "open"
    if has_asked and (len(motions) or (crises["appeal"] == kinds.APPEAL_ANSWERED).any()):
        return "refused"
    rows = world.decisions[(world.decisions["serial"] > 0) & (world.decisions["subject"] == serial)]
    has_asked |= np.isin(rows["option"][rows["kind"] == kinds.APPEAL], kinds.TROOPS).any()  # today's appeal has no motion yet
    return "open" if has_asked and not len(motions) and call(is_before_council, world, serial) else "unasked"


def _answered(world: World, slot: int, serial: int, answer: Answer) -> int:
    """Return the day of the deciding vote. The theatre notes only the first answer, and a refusal only after the patron's."""
    if answer not in ("granted", "refused"):
        return 0
    votes = world.rulings[: world.now["rulings_written"][0]]
    votes = votes[(votes["crisis"] == serial) & (np.isin(votes["instrument"], kinds.TROOPS) | (votes["claim"] > 0))]
    forces = world.deployments[(world.deployments["serial"] > 0) & (world.deployments["crisis"] == serial)]
    days = forces["decided"][forces["organisation"] >= 0] if answer == "granted" else np.sort(votes["day"])[-1:]
    return int(min(days, default=world.theatres["answered"][slot]))
