"""Choose portraits: from the sex, age and occupation in a card's caption, or from the speaker's office if it has none.

A government has the same portrait and colour on every screen (`government_of`). Captions are short, such as `Woman at the
bakery`. English rarely marks sex and other languages often do, so translations are checked too.
"""

import re
from collections.abc import Callable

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


GOVERNMENTS = ("foreign minister", "minister", "president", "ambassador", "envoy", "minister of energy", "secretary general")
"""Offices that represent a government if the bookmark names none."""
HUES = ("blue", "good", "gold", "violet", "bad", "danger")
"""Government colours, assigned by state index."""


def government_of(scenario: Scenario, state: str, bookmark: str = "") -> tuple[str, str]:
    """Return the office and colour that represent a government on all screens.

    The office comes from the bookmark if the state is playable there, and otherwise from the state's index.
    """
    place = [*scenario.states].index(state)
    seats = scenario.bookmarks[bookmark].seats if bookmark in scenario.bookmarks else {}
    if state in seats:
        return seats[state].office, HUES[place % len(HUES)]
    others = [office for office in GOVERNMENTS if office not in {seat.office for seat in seats.values()}] or [*GOVERNMENTS]
    return others[place % len(others)], HUES[place % len(HUES)]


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


def flag_beside(speaker: SpeakerEntry, state: str, flag: Callable[[str], str]) -> str:
    """Return the flag for a speaker's portrait: the speaker's own if set, otherwise that of the state represented.

    The secretary general speaks for all members and has no flag.
    """
    if speaker.flag is not None or (speaker.office == "secretary general" and speaker.called is None):
        return speaker.flag or ""
    return flag(speaker.of or state)
