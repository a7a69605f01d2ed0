"""Choose portraits: from the sex, age and occupation in a card's caption, or from the speaker's office if it has none.

A government is shown by its leader, in the same colour everywhere (`government_under`). Captions are short, such as `Woman at the
bakery`. English rarely marks sex and other languages often do, so translations are checked too.
"""

import re
from functools import lru_cache

from sim.gui.kit.portrait_drawing import Mood
from sim.gui.kit.portraits import face_key, read_face
from sim.gui.leader_portraits import Incumbent, derived_features, leader_portrait
from sim.scenario.models.cards import SpeakerEntry
from sim.scenario.models.schema import Scenario
from sim.utils.recognised_words import recognised

WOMEN = re.compile(
    r"\b(\w*woman|mother|grandmother|widow|wife|bride|nurse|midwife|milkmaid|\w*mistress|girl|schoolgirl|daughter|sister|aunt|"
    r"actress|waitress|" + "|".join(recognised("woman")) + r")\b",
    re.I,
)
"""Words that refer only to women."""
MEN = re.compile(
    r"\b(\w*man|father|grandfather|\w*boy|son|brother|uncle|lord|king|bishop|priest|imam|general|colonel|marshal|admiral|"
    r"grandpa|fisherman|shepherd)\b",
    re.I,
)
"""Words for men, or for occupations that are typically male in the cards' countries."""
OLD = re.compile(r"\b(grandmother|grandfather|pensioner|elder|retired|old|63)\b", re.I)
YOUNG = re.compile(r"\b(pupil|student|school(?:boy|girl)|girl|young|cadet)\b", re.I)
TRADES = {
    "chief of staff": re.compile(r"\b(general(?! of the alliance)|marshal|admiral)\b", re.I),
    "commander": re.compile(r"\b(colonel|commander|sergeant|corporal|captain without|pilot)\b", re.I),
    "priest": re.compile(r"\b(bishop|priest|imam|monk)\b", re.I),
    "worker": re.compile(
        r"\b(driver|shepherd|fisherman|forester|foreman|dustman|gravedigger|postman|worker|farmer|hunters?|keeper of the lake|"
        r"ferry captain|projectionist|printer|tomato grower|cow|pit)\b",
        re.I,
    ),
}
"""Occupations that have their own portrait."""
UNIFORMED = re.compile(r"\b(police|guard|army|staff|force|peacekeepers|brigade|security|airport|military)\b", re.I)
"""Captions that imply a uniform."""
HEADED = re.compile(r"\b(secretary general|attorney general|chief of|head of|governor|minister|ambassador|consul|envoy)\b", re.I)
"""Captions that name an office, and so use the office's portrait."""


HUES = ("blue", "good", "gold", "violet", "bad", "danger")
"""Government colours, assigned by state index."""


def government_under(scenario: Scenario, state: str, leader: Incumbent, mood: Mood) -> tuple[str, str]:
    """Return the face of a state's `leader` in a `mood`, and the name of the state's colour."""
    return face_key(leader_portrait(scenario, state, leader), mood), HUES[[*scenario.states].index(state) % len(HUES)]


def local_face(scenario: Scenario, speaker: str, state: str) -> str:
    """Return the face of a stock `speaker`, such as `commander`, with the colouring declared for a `state` or common in it."""
    declared = scenario.portraits[state].model_dump(exclude_unset=True, exclude_none=True) if state in scenario.portraits else {}
    return _coloured_face(speaker, state, tuple(declared.items()))


@lru_cache(maxsize=512)
def _coloured_face(speaker: str, state: str, declared: tuple[tuple[str, object], ...]) -> str:
    local = derived_features(state, speaker) | dict(declared)
    colouring = {key: local[key] for key in ("skin", "hair_colour", "eyes", "eye_colour")}
    return face_key(read_face(speaker)[0].model_copy(update=colouring))


def face_of(speaker: SpeakerEntry) -> str:
    """Return the name of the portrait (`sim.gui.kit.portraits`) for a speaker."""
    if speaker.called is None:
        return speaker.office
    english = speaker.called.get("en", "")
    is_old, is_young = OLD.search(english), YOUNG.search(english)
    if any(WOMEN.search(text) for text in speaker.called.values()):
        return "old woman" if is_old else "girl" if is_young else "woman"
    if HEADED.search(english) or speaker.office == "armed":
        is_odd = speaker.office in ("chief of staff", "commander") and not UNIFORMED.search(english)
        return "minister" if is_odd else speaker.office
    trade = next((face for face, words in TRADES.items() if words.search(english)), "")
    if trade and not is_old:
        return trade
    if is_old or is_young:
        return "old man" if is_old else "young man"
    return "man" if MEN.search(english) else speaker.office
