"""Counts of implausible outcomes over runs of the real timeline and two other scenarios.

Each once appeared in a chronicle. `python tests/bench/bench_believed.py` prints them all, and `test_plausibility.py` checks those
that must not return.
"""

import re
from collections import Counter
from collections.abc import Callable
from functools import cache
from typing import Any, NamedTuple

from end_to_end.features import branching
from end_to_end.features.rows import Life, day, event, lives, names, start, state

from sim.game.cards.generic_cards import generic_cards
from sim.narration.chronicle import Chronicler
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import NEVER

WAR_OF_2020 = (day("2020-09-27"), day("2020-11-10"))
AFGHAN = "(by|between|and|men from) Afghanistan|Afghanistan (attacks|prevails)"
"""How a line makes the Afghan state a party."""


class Absurdity(NamedTuple):
    """Something that should not be read. `at_most` is the share of runs in which it may be, or `answer` says why it stays."""

    what: str
    right: str
    happens: Callable[[Any], bool]
    at_most: float = 0.0
    answer: str = ""

    def is_back(self, share: float) -> bool:
        """Whether it is read in more runs than it may be."""
        return not self.answer and share > self.at_most


def chronicle(life: Life | branching.Life) -> list[str]:
    """The chronicle of a life, a line each with its date. The last one is kept: several absurdities read it."""
    if _read.get("life") is not life:
        world = start() if isinstance(life, Life) else branching.start(life.scenario)
        chronicler = Chronicler(world.scenario, world.names)
        lines = [str(line) for line in (*chronicler.tell(life.events, life.rulings), *chronicler.rest())]
        _read.update(life=life, lines=lines)
    return _read["lines"]


_read: dict[str, Any] = {}


def years_outside(life: Life, name: str) -> int:
    """Years from 1994 on at whose end a state was no member."""
    return sum(not life.is_in(name, year) for year in range(1994, 2025))


def chair_on(life: Life, on: int) -> int:
    """Who was in the chair of the alliance on a day."""
    passed = life.told(kinds.E_CHAIR)
    return int(passed["who"][passed["day"] < on][-1])


def arrives_fast(life: Life) -> bool:
    """More than 4,000 troops in place within four days of their mobilisation, other than Russia's division in Tajikistan."""
    called = {int(row["subject"]): int(row["day"]) for row in life.told(kinds.E_MOBILISED, organisation=None)}
    fast: Counter[int] = Counter()
    for row in life.told(kinds.E_ARRIVED, organisation=None):
        is_garrison = (names().states[row["who"]], names().states[row["whom"]]) == ("RUS", "TJK")
        if int(row["day"]) - called.get(int(row["subject"]), 0) <= 4 and not is_garrison:
            fast[int(row["subject"])] += int(row["value"])
    return max(fast.values(), default=0) > 4000


def side_by_side(life: Life) -> bool:
    """Armenians and Azerbaijanis in one force."""
    sent: dict[int, set[int]] = {}
    for row in life.told(kinds.E_ARRIVED, organisation=None):
        sent.setdefault(int(row["subject"]), set()).add(int(row["who"]))
    return any({state("ARM"), state("AZE")} <= contributors for contributors in sent.values())


def without_russia(life: Life) -> bool:
    """A force of the alliance or the Commonwealth in which no Russian serves, on land that is not Russia's."""
    sent: dict[int, set[int]] = {}
    for row in life.told(kinds.E_ARRIVED, organisation=None):
        if int(row["whom"]) != state("RUS"):
            sent.setdefault(int(row["subject"]), set()).add(int(row["who"]))
    return any(state("RUS") not in contributors for contributors in sent.values())


def says(*words: str) -> Callable[[Life], bool]:
    """Whether the chronicle has a line with one of these words."""
    return lambda life: any(word in line for line in chronicle(life) for word in words)


def reads(pattern: str, since: str = "", before: str = "9999") -> Callable[[Life], bool]:
    """Whether a line of the chronicle between two dates has this pattern."""
    return lambda life: any(since <= line < before and re.search(pattern, line) for line in chronicle(life))


def ended_on(life: Life, target: str, begun: str) -> int:
    """The last day of the crisis that began for a state on a day; NEVER where it never began or never ended."""
    opened = life.told(kinds.E_CRISIS_OPENED, target, organisation=None)
    serials = opened["subject"][opened["day"] == day(begun)]
    ends = [*life.told(kinds.E_OUTCOME, organisation=None), *life.told(kinds.E_CRISIS_ENDED, organisation=None)]
    return min((int(row["day"]) for row in ends if row["subject"] in serials), default=NEVER)


@cache
def early_cards_with_drones() -> list[str]:
    """The cards that speak of drones and may be dealt before 2016. Those that fit any state may be dealt in any year."""
    scenario, early = start().scenario, dict(generic_cards())
    for name, card in scenario.cards.items():
        begins = min(scenario.bookmarks[one].day for one in (card.bookmark, *card.also))
        if max(begins, card.comes or card.since or begins).year < 2016:
            early[name] = card
    return [name for name, card in early.items() if re.search("(?i)drone", repr(card))]


def presidency_outlives_union(life: branching.Life) -> bool:
    """The Union has ended, and still has a president, a member or a garrison."""
    return life.holds("flag(union-ended) and (present(UNI) or members(USS) > 0 or troops_commanded(UNI) > 0)")


ABSURDITIES = (
    Absurdity(
        "NATO has a chair that goes round", "it has none of this sort",
        lambda life: len(life.told(kinds.E_CHAIR, organisation=names().organisation("NATO"))) > 0,
    ),
    Absurdity(
        "a state stays away from the session that it hosts", "it presides, and may refuse to sign",
        lambda life: any(chair_on(life, int(row["day"])) == row["who"] for row in life.told(kinds.E_SESSION_BOYCOTTED)),
    ),
    Absurdity(
        "Kyrgyzstan holds the exercise of October 2022, after its war with Tajikistan", "called off on the day before",
        lambda life: event("brotherhood_2022") in set(life.told(kinds.E_EXERCISE)["subject"]), 0.3,
    ),
    Absurdity(
        "Russia stays away from an exercise", "it plans and pays for them",
        lambda life: len(life.told(kinds.E_EXERCISE_BOYCOTTED, "RUS")) > 0,
    ),
    Absurdity(
        "Armenia is a full member in January 2022, and somebody else in the chair", "Armenia presided",
        lambda life: (
            life.status("ARM", 2021) == kinds.MEMBER
            and not set(range(day("2022-01-01"), day("2022-01-05"))) & set(life.told(kinds.E_FROZE, "ARM")["day"])
            and chair_on(life, day("2022-01-05")) != state("ARM")
        ),
    ),
    Absurdity(
        "Iran applies", "a remark is no invitation", lambda life: len(life.told(kinds.E_APPLIED, "IRN")) > 0,
    ),
    Absurdity(
        "an observer of the Parliamentary Assembly has a seat in the Organization", "of the Assembly only",
        lambda life: len(life.told(kinds.E_OBSERVER)) > 0,
    ),
    Absurdity("a leader without a name", "the record has them", says("has a new leader")),
    Absurdity("the CSTO before it was founded", "the Collective Security Treaty", lambda life: any(
        "CSTO" in line and line < "2002-10-07" for line in chronicle(life)
    )),
    Absurdity("terms of the engine", "plain words", says("burden", "intensity", "ratification months", "now holds")),
    Absurdity(
        "one refusal four times", "one sentence", lambda life: any(line.count("not a member") > 1 for line in chronicle(life)),
    ),
    Absurdity(
        "Armenia freezes its part before it is attacked in September 2022", "it did in 2023 and 2024",
        lambda life: any(row["day"] < day("2022-09-13") for row in life.told(kinds.E_FROZE, "ARM")), 0.2,
    ),
    Absurdity("Kyrgyzstan freezes its part", "never", lambda life: len(life.told(kinds.E_FROZE, "KGZ")) > 0, 0.08),
    Absurdity("troops go without Russia, which leads, carries and pays them", "never", without_russia, 0.08),
    Absurdity(
        "help for Bakiyev, who had fled", "words", lambda life: life.granted("kyrgyz_april_2010") >= kinds.MISSION, 0.1,
    ),
    Absurdity(
        "Russia gets aid or troops against the Wagner company", "it asked nobody",
        lambda life: life.granted("wagner_2023") >= kinds.MATERIAL_AID,
    ),
    Absurdity(
        "Ukraine would let peacekeepers of the alliance in", "never: the aggressor leads it",
        lambda life: len(life.told(kinds.E_HOST_CONSENTED, "UKR")) > 0,
    ),
    Absurdity(
        "Armenia freezes its part while the war of 2020 is fought", "not before 2024",
        lambda life: any(WAR_OF_2020[0] <= row["day"] <= WAR_OF_2020[1] for row in life.told(kinds.E_FROZE, "ARM")),
    ),
    Absurdity("Armenians and Azerbaijanis in one force", "unthinkable", side_by_side),
    Absurdity(
        "Uzbek troops abroad for the alliance", "its doctrine forbids it",
        lambda life: len(life.told(kinds.E_ARRIVED, "UZB")) > 0,
    ),
    Absurdity(
        "Russia votes against its own declaration of November 2022", "Armenia alone refused to sign",
        lambda life: any(line.startswith("2022-11-23") and "object" in line and "Russia" in line for line in chronicle(life)),
    ),
    Absurdity("Kazakhstan outside for five years and more", "the core of it", lambda life: years_outside(life, "KAZ") >= 5, 0.15),
    Absurdity("Belarus outside for five years and more", "the core of it", lambda life: years_outside(life, "BLR") >= 5, 0.15),
    Absurdity("more than 4,000 troops are there four days after the vote", "four days bring 2,500", arrives_fast, 0.01),
    Absurdity(
        "Armenian or Moldovan troops in the Tajik war", "Russians, Kazakhs, Kyrgyz and Uzbeks",
        lambda life: any(
            len(life.told(kinds.E_ARRIVED, name, "TJK", organisation=names().organisation("CIS"))) > 0 for name in ("ARM", "MDA")
        ),
    ),
    Absurdity(
        "nobody is there when Azerbaijan attacks in September 2022", "some 300 died in two days",
        lambda life: any(
            day("2022-09-12") < row["day"] < day("2022-10-31") and row["value"] < 30
            for row in life.told(kinds.E_OUTCOME, "ARM", "AZE", organisation=None)
        ),
        0.01,
    ),
    Absurdity(
        "Kyrgyzstan refuses the coalition the air base at Manas", "it let it, for rent",
        lambda life: len(life.told(kinds.E_BASE_REFUSED, "KGZ", "USA", organisation=None)) > 0, 0.25,
    ),
    Absurdity(
        "the Tajik war or the raid on Batken is Afghanistan's", "United Tajik Opposition; Islamic Movement of Uzbekistan",
        lambda life: reads(AFGHAN, before="1998")(life) or reads(AFGHAN, "1999-08", "2000")(life),
    ),
    Absurdity(
        "the Tajik war ends before 1997", "peace in June 1997",
        lambda life: ended_on(life, "TJK", "1992-06-27") < day("1997-06-27"),
    ),
    Absurdity(
        "the force leaves Tajikistan before 2000", "it stayed until 2000",
        reads("force of the Commonwealth has left Taj", before="2000"), 0.02,  # a second, small one for the border post may
    ),
    Absurdity(
        "a force comes to Tajikistan in 1992, and Russians are sent there",
        "from 1993, built on the 201st division, which was there",
        reads("sends .* troops to Tajikistan", before="1993"),
        answer="the Commonwealth votes a month after the appeal; the division is its Russian contingent",
    ),
    Absurdity(
        "a host accepts peacekeepers, and they are refused because it has not asked", "who accepts an offer has asked",
        lambda life: any(
            one.ruling.reason == kinds.NO_REQUEST and one.ruling.instrument == kinds.PEACEKEEPERS
            and one.ruling.day in life.told(kinds.E_HOST_CONSENTED, organisation=None)["day"]
            for one in life.rulings
        ),
    ),
    Absurdity(
        "the base at Sevastopol closes in 2014", "it grew",
        reads("(gives up|closes|leaves).*Sevastopol|Sevastopol.*closes", "2014"),
    ),
    Absurdity(
        "the war in the Donbas is over before 2022", "it went on",
        lambda life: ended_on(life, "UKR", "2014-08-24") < day("2022-02-24"),
    ),
    Absurdity(
        "drones before 2016, in the chronicle or on a card", "from 2016",
        lambda life: bool(early_cards_with_drones()) or reads("(?i)drone", before="2016")(life),
    ),
    Absurdity("order returns in Kyrgyzstan in April 2010", "its government fell", lambda life: (
        says("Bakiyev flees")(life) and reads("Order returns in Kyrgyzstan", "2010-04", "2010-05")(life)
    )),
)  # fmt: skip
"""What was read in the real timeline, what is right, and whether a life has it."""

WORLDS = {
    "real-timeline": ABSURDITIES,
    "preserved-ussr": (Absurdity("the presidency outlives the Union", "both end together", presidency_outlives_union),),
    "siberia": (
        Absurdity(
            "Costa Rica attacks", "no army since 1948", says("Costa Rica marches into Nicoya"),
            answer="there it has raised 6,000 men since it lost Nicoya; no script can make a state without an army attack",
        ),
    ),
}  # fmt: skip
"""The same by the world in which it was read."""


def shares(world: str, seeds: int) -> list[tuple[Absurdity, float]]:
    """What was read in a world, each with the share of lives in which it happens."""
    lived = lives(seeds) if world == "real-timeline" else branching.lives(world, seeds)
    found = [[one.happens(life) for one in WORLDS[world]] for life in lived]
    return [(one, sum(column) / seeds) for one, column in zip(WORLDS[world], zip(*found, strict=True), strict=True)]
