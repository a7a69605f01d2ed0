"""A small invented alliance for tests: no scenario file, every number plain to see, and each one can be set by name.

`make()` gives a world in which the treaty of 1992 is law between six members and nothing has happened yet. States,
organisations and their order are the tuples below; a test that needs another size or another state passes its own.
"""

from collections.abc import Sequence
from datetime import date
from typing import NamedTuple

import numpy as np

from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.buffer import StateBuffer, empty_setting, empty_world
from sim.rules.world.layout import WORLD, Setting, World
from sim.rules.world.parameters import PARAMETERS, SETTING
from sim.rules.world.rng import hash_id
from sim.rules.world.tables.setting import TREND_NAMES
from sim.scenario.models.charters import Charter
from sim.scenario.tables.law import LawRows, law_of

STATES = ("ARM", "AZE", "BLR", "KAZ", "KGZ", "RUS", "TJK", "UZB", "UKR", "USA")
MEMBERS = ("ARM", "BLR", "KAZ", "KGZ", "RUS", "TJK")
ORGANISATIONS = ("CSTO", "NATO", "UN", "GUAM", "SCO")
KINDS = {"CSTO": kinds.ALLIANCE, "NATO": kinds.ALLIANCE, "UN": kinds.ARBITER, "GUAM": kinds.BLOC, "SCO": kinds.FORUM}
LEADING = {"CSTO": "RUS", "NATO": "USA"}
GREAT_POWERS = ("RUS", "USA")
FIRST_DAY, LAST_DAY = date(1992, 5, 15), date(2030, 12, 31)

SIZES = {
    "goal_slots": 3, "named_places": 1, "routes": 1, "stocks": 1, "supplies": 1, "budgets": 1, "garrisons": 1,
    "voyage_forces": 1, "voyage_states": 1, "asks": 1, "clauses": 1, "clause_levels": 1, "office_risks": 1,
    "acts": 1, "appeals": 4, "plate_steps": 1,
    "S": len(STATES), "O": len(ORGANISATIONS), "K": len(kinds.MATTERS), "X": 4, "C": 6, "P": 8, "D": 64, "M": 3, "U": 8,
    "B": 3, "Y": 40, "N": 64, "R": 512, "E": 2, "t": 2, "a": 1, "V": 1, "W": 1, "Z": 1, "c": 1, "J": 1, "w": 1,
    "F": len(STATES) ** 2, "f": 1, "o": 1,
}  # fmt: skip
SETTING_SIZES = {"Q": len(TREND_NAMES), "T": 2, "L": 1, "G": 1, "H": 1, "E": 2, "I": 4, "W": 1, "c": 1, "J": 1, "w": 1, "j": 1,
                 "h": 1, "A": 1, "g": 1, "f": 1, "y": 1, "x": 1, "reference_inputs": 1, "goal_definitions": 1, "goal_wants": 1,
                 "routes": 1, "stocks": 1, "supplies": 1, "budgets": 1, "garrisons": 1,
                 "appeals": 4, "plate_steps": 1, "announced_crises": 1,
                 "asks": 1, "calendar_steps": 1, "clauses": 1, "clause_levels": 1, "office_risks": 1}  # fmt: skip


class Small(NamedTuple):
    """The world, its bytes, its setting, and where each state and organisation stands."""

    space: StateBuffer
    world: World
    setting: Setting
    states: tuple[str, ...]
    organisations: tuple[str, ...]

    def state(self, name: str) -> int:
        """The place of a state by its id."""
        return self.states.index(name)

    def organisation(self, name: str) -> int:
        """The place of an organisation by its id."""
        return self.organisations.index(name)


def make(
    today: date = date(2015, 6, 1), seed: int = 1, states: Sequence[str] = STATES, members: Sequence[str] = MEMBERS
) -> Small:
    """A fresh world on a day: `members` are in the first organisation, which is in focus."""
    space = empty_world(WORLD, SETTING_SIZES | SIZES | {"S": len(states), "F": len(states) ** 2})
    _, setting = empty_setting(SETTING, SETTING_SIZES | {"S": len(states)})
    for parameter in PARAMETERS:
        setting.parameters[parameter.name] = parameter.default
    small = Small(space, space.world, setting, tuple(states), ORGANISATIONS)
    _clock(small.world, today, seed)
    _states(small)
    _organisations(small)
    _seats(small, members)
    _law(small)
    _nothing_yet(small.world)
    small.world.clauses["organisation"] = small.world.office_risks["state"] = -1
    return small


def _clock(world: World, today: date, seed: int) -> None:
    world.now["day"] = today.toordinal()
    world.now["first_day"] = FIRST_DAY.toordinal()
    world.now["last_day"] = LAST_DAY.toordinal()
    world.now["seed"] = np.uint64(seed)
    world.now["next_serial"] = 1
    world.now["wake"] = world.now["election_due"] = NEVER
    world.now["focus"] = 0


def _states(small: Small) -> None:
    states, traits = small.world.states, small.setting.traits
    for place, name in enumerate(small.states):
        states["number"][place] = traits["number"][place] = hash_id(name)
        states["great_power"][place] = int(name in GREAT_POWERS)
    states["present"] = 1
    states["population"] = 10e6
    states["gdp"] = 50e9
    states["active_military"] = 50_000.0
    small.world.transfers["factor"] = 1.0
    if "RUS" in small.states:
        states["active_military"][small.state("RUS")] = 900_000.0
    for field in ("democracy", "stability", "readiness", "legitimacy", "reputation"):
        states[field] = 0.5
    states["treasury"] = 500.0
    states["influence"] = 50.0
    small.setting.roads["distance"] = 2_000.0


def _organisations(small: Small) -> None:
    groups = small.world.organisations
    for place, name in enumerate(small.organisations):
        groups["number"][place] = hash_id(name)
        groups["kind"][place] = KINDS[name]
        leading = LEADING.get(name)
        groups["leading"][place] = small.state(leading) if leading in small.states else -1
        groups["absent_leader"][place] = -1
    groups["present"] = 1
    groups["in_force"] = date(1994, 4, 20).toordinal()
    for field in ("credibility", "cohesion", "interoperability"):
        groups[field] = 0.5
    groups["chair"] = groups["secretary"] = -1
    for field in ("chair_until", "secretary_until", "next_session"):
        groups[field] = NEVER


def _seats(small: Small, members: Sequence[str]) -> None:
    seats = small.world.seats
    joined = date(1994, 4, 20).toordinal()
    seats["leaves_on"] = seats["ratify_on"] = NEVER
    seats["opinion"] = 0.5
    seats["weight"] = 1.0
    seats["pays"] = 1
    for name in members:
        seat = seats[0, small.state(name)]
        seat.status, seat.since, seat.joined, seat.dues_share = kinds.MEMBER, joined, joined, 0.1
    for place, name in enumerate(small.states):
        seats["status"][2, place] = kinds.MEMBER
        if name == "USA":
            seats["status"][1, place] = kinds.MEMBER


LAW = Charter.model_validate({
    "other_alliances": "not_against_members",
    "peace": True,
    "ladder": ["consultation", "statement", "mission", "aid", "peacekeepers", "force", "defence", "suspension", "expulsion"],
    "in_case_of": {
        "attack": "defence", "border": "aid", "quarrel": "mission", "revolt": ["consultation", "statement", "aid"],
        "terror": ["consultation", "statement", "aid", "force"],
        "trafficking": ["consultation", "statement", "mission", "aid", "force"],
        "disaster": ["consultation", "statement", "mission", "aid", "force"],
        "abroad": {"may": ["peacekeepers"], "needs": ["consent", "mandate"]},
        "breach": ["suspension", "expulsion"], "otherwise": "aid",
    },
    "needs": "request",
    "arbiter": "UN",
    "votes": {"default": {"rule": "consensus", "quorum": 0.0}, "procedure": "majority"},
    "organs": {"chair": {"months": 12}, "secretary": {"months": 36}},
    "open_to": "everyone",
    "friends": {"observer": "mission", "partner": "aid"},
    "exit_months": 6,
    "arrears_years": 2,
    "mandate_days": 30,
})  # fmt: skip
"""The law of the CSTO before the changes of December 2010, with all its forces."""


class Places(NamedTuple):
    """The names of a small world, as far as law needs them."""

    small: Small

    def state(self, name: str | None) -> int:
        """The place of a state; -1 for None."""
        return -1 if name is None else self.small.state(name)

    def organisation(self, name: str | None) -> int:
        """The place of an organisation; -1 for None."""
        return -1 if name is None else self.small.organisation(name)


_USUAL: list[LawRows] = []
"""The law of the first organisation, and that of every other."""


def give_law(small: Small, organisation: int, charter: Charter) -> None:
    """Write a charter into the world."""
    write_law(small, organisation, law_of(charter, Places(small)))


def write_law(small: Small, organisation: int, rows: LawRows) -> None:
    """Write the rows of a charter into the world."""
    world = small.world
    world.charters[organisation], world.procedures[organisation] = rows.charter[0], rows.procedures
    world.powers[organisation], world.rungs[organisation] = rows.powers, rows.rungs


def _law(small: Small) -> None:
    if not _USUAL:  # the same in every small world, and half of the time of making one
        free = {"other_alliances": "free", "arbiter": None}
        _USUAL.extend(law_of(charter, Places(small)) for charter in (LAW, LAW.model_copy(update=free)))
    for organisation in range(len(small.organisations)):
        write_law(small, organisation, _USUAL[min(organisation, 1)])
    small.world.organisations["force_created"] = small.world.organisations["peacekeepers_created"] = 1


def _nothing_yet(world: World) -> None:
    world.crises["event"] = world.crises["dispute"] = world.crises["aggressor"] = -1
    world.disputes["first"] = world.disputes["second"] = -1
    world.units["organisation"] = world.units["owner"] = world.units["home"] = -1
    world.bases["host"] = world.bases["holder"] = -1
    world.due_days["day"] = NEVER
