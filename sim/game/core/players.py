"""Who controls each state: a person, or the AI at one of three difficulties."""

from collections.abc import Iterable, Mapping

from sim.rules.orders.order_log import NameLookup

PERSON = "person"
JUDGEMENT, OBJECTIVES, LOOK_AHEAD = "judgement", "objectives", "look-ahead"
LEVELS = (JUDGEMENT, OBJECTIVES, LOOK_AHEAD)
"""The AI levels: the built-in decision model, a short search on the state's objectives, and a long one."""
GOVERNORS = (PERSON, *LEVELS)

DIFFICULTIES = ("calm", "even", "keen")
"""The difficulty names. No AI level sees more than a player or pays less."""
LEVEL_OF = dict(zip(DIFFICULTIES, LEVELS, strict=True))


class Seats:
    """The controller of each state by id. Unlisted states use the built-in decision model."""

    def __init__(self, states: tuple[str, ...], governors: Mapping[str, str]) -> None:
        """Validate the controllers. Raises ValueError, listing the valid names, for an unknown state or controller."""
        for state, governor in governors.items():
            NameLookup("states", states).of(state)
            NameLookup("governors", GOVERNORS).of(governor)
        self.governors = dict(governors)
        self.people = tuple(state for state, governor in governors.items() if governor == PERSON)
        """The human-controlled states, in the order given."""

    def who(self, state: str) -> str:
        """Return the controller of a state (`GOVERNORS`)."""
        return self.governors.get(state, JUDGEMENT)

    def computers(self, *levels: str) -> tuple[str, ...]:
        """Return the states that the AI controls at any of these levels."""
        return tuple(state for state, governor in self.governors.items() if governor in levels)

    def __repr__(self) -> str:
        """Return the controllers by state."""
        return f"Seats({self.governors})"


def seats_for(states: tuple[str, ...], people: Iterable[str], difficulty: str, rivals: Iterable[str]) -> Seats:
    """Return the player slots for `people`, with `rivals` controlled by the AI at a difficulty.

    Raises:
        ValueError: A state or the difficulty is unknown.
    """
    if difficulty not in DIFFICULTIES:
        raise ValueError(f"the difficulty must be one of {', '.join(DIFFICULTIES)}, not {difficulty!r}")
    governors = dict.fromkeys(people, PERSON)
    level = LEVEL_OF[difficulty]
    if level != JUDGEMENT:
        governors |= {state: level for state in rivals if state not in governors}
    return Seats(states, governors)
