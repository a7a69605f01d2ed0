"""What the council scene shows at one moment, in the language of the screens. Building a stage draws nothing."""

from collections.abc import Mapping
from typing import NamedTuple

from sim.gui.kit.tooltips import Tip
from sim.gui.map.base_layer import BaseLayer
from sim.gui.map.marker_data import Place
from sim.gui.map.projections import Projection
from sim.gui.screens.scene.war_records import Geography, War

Tone = str
"""The name of a colour of `sim.gui.kit.theme.Palette`."""


class Card(NamedTuple):
    """The card at the left, which says what is happening. Its `note` explains the law, or how it relates to the record."""

    picture: str
    kicker: str
    title: str
    text: str = ""
    note: str = ""
    note_icon: str = "scale"
    tone: Tone = "danger"
    lines: tuple[tuple[str, str], ...] = ()
    """A list below the text, as (icon, sentence)."""
    face: str = ""
    """The portrait of whoever speaks, if that is nobody at the table."""
    flag: str = ""
    """That of the speaker's country."""
    is_close: bool = False
    """Whether the speaker stands in the picture, instead of beside the card."""


class Stance(NamedTuple):
    """What a member does, as a label with an icon."""

    label: str
    icon: str
    tone: Tone


class Seat(NamedTuple):
    """A member at the table.

    Attributes:
        face: A `face_key`, for as long as its stance is not shown; "" for an empty chair.
        face_after: The one that goes with its stance.
        hue: The colour of its government.
        demand: What it wants for its vote.
    """

    state: str
    name: str
    flag: str
    face: str
    face_after: str
    hue: Tone
    tip: Tip
    stance: Stance | None = None
    reason: str = ""
    demand: str = ""


class Block(NamedTuple):
    """A part of the tally at the right: a small heading, a result and a line of detail."""

    heading: str
    result: str = ""
    tone: Tone = "text"
    detail: str = ""
    shares: tuple[tuple[str, float], ...] = ()
    """Bars with their labels."""
    flags: tuple[tuple[str, Stance, Tip], ...] = ()
    """A row of flags, each with a mark for its stance."""
    level: float | None = None
    """A bar below the result, from 0 to 1."""


class Journey(NamedTuple):
    """A contingent's way to the crisis. It sets out when the stage begins, and `arrives` at that fraction of its time.

    One that `arrives` at 0 is only planned. If its `course` is a single place, it comes from nowhere on the map.
    """

    flag: str
    troops: str
    icon: str
    course: tuple[Place, ...]
    arrives: float
    tip: Tip
    tone: Tone = "good"


class Spot(NamedTuple):
    """A labelled place on the map. Only the crisis has an icon."""

    at: Place
    label: str
    icon: str = ""
    tone: Tone = "text"
    detail: str = ""


class MapView(NamedTuple):
    """The map behind the table, which keeps the places of `subject` in view."""

    kind: Projection
    ground: BaseLayer
    subject: tuple[Place, ...]
    narrowest: float = 1500.0
    """The least kilometres across the part of the map that nothing covers."""
    margin: tuple[float, float] = (36.0, 26.0)
    occupied: tuple[tuple[Geography, tuple[float, ...]], ...] = ()
    """The fronts that earlier wars have left, each with the share of its sectors that is lost."""


class Stage(NamedTuple):
    """One beat of the scene.

    Attributes:
        call_order: The states whose stances are shown one after another, before the `tally`. All others show at once.
        tally_before, card_before: What stands in the place of tally and card until then.
        aftermath: Where the beat leaves a player.
        war: The fight that takes the place of the table. Its `card_before` stands while its days pass.
    """

    card: Card
    map: MapView
    seats: tuple[Seat, ...]
    tally: tuple[Block, ...] = ()
    spots: tuple[Spot, ...] = ()
    journeys: tuple[Journey, ...] = ()
    call_order: tuple[str, ...] = ()
    tally_before: tuple[Block, ...] = ()
    card_before: Card | None = None
    aftermath: tuple[Block, ...] = ()
    war: War | None = None

    def with_stances(self, stances: Mapping[str, tuple[Stance | None, str]]) -> "Stage":
        """Return the stage with these stances and reasons, by state."""
        seats = (
            seat._replace(stance=stances[seat.state][0], reason=stances[seat.state][1]) if seat.state in stances else seat
            for seat in self.seats
        )
        return self._replace(seats=tuple(seats))
