"""What a screen is told of an event that its row does not hold: a fight that a larger one swallows has not ended for anybody."""

from sim.game.core.event_details import CRISIS_ENDED, CRISIS_OPENED, fights_on
from sim.narration.events import ChronicleEvent


def told(kind: str, subject: int, who: str = "UKR", whom: str = "RUS") -> ChronicleEvent:
    """An event about a crisis between two states."""
    return ChronicleEvent(**{name: None for name in ChronicleEvent._fields} | {
        "kind": kind, "subject": subject, "who": who, "whom": whom, "is_quiet": False
    })  # fmt: skip


def test_the_end_of_a_fight_is_told_unless_a_larger_one_between_the_same_two_goes_on():
    shelling, war, ended = told(CRISIS_OPENED, 1), told(CRISIS_OPENED, 2, "RUS", "UKR"), told(CRISIS_ENDED, 1)
    assert fights_on(ended, [shelling, war])
    assert not fights_on(ended, [shelling]) and not fights_on(ended, [war, told(CRISIS_ENDED, 2), shelling])
