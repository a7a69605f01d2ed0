"""One sentence on why some days of a fight went as they did, and one on why it ended. They suit any seat and a spectator."""

from collections.abc import Mapping, Sequence
from itertools import pairwise

import numpy as np

from sim.game.battles.balance import Balance
from sim.game.battles.fight_day import FightDay
from sim.game.battles.turning_points import TurningPoint
from sim.rules.fights.axes import TOWN_KM
from sim.rules.fights.prospects import SPENT
from sim.rules.vocab import theatre as words
from sim.rules.vocab.calendar import WEEK
from sim.utils.language.messages import translatable
from sim.utils.language.translation import ENGLISH, translate

CLEAR = 1.15
"""The least ratio of numbers, will or skill that counts as a cause."""
OUTNUMBERED = 1.5
"""The ratio of numbers from which an even battle needs an explanation."""
ADVANTAGES = translatable({
    "numbers": "they have more troops", "skill": "they are better trained or rested", "will": "the other side's will is failing",
    "terrain": "the terrain favours them", "fortification": "they are fortified", "distance": "the attackers are overstretched",
    "guards": "many of their enemies do not join the attack",
})  # fmt: skip


def rounded(men: float) -> float:
    """Return a number of people to two significant digits."""
    return float(f"{round(men):.2g}")


def is_description(place: str) -> bool:
    """Return whether a place is described, as "airport at Osh" is, and not named, as "al-Qubba" and "de Aar" are."""
    first, *others = place.split() or [""]
    return first.islower() and (not others or others[0].islower() or first in ("the", *words.PLACE_KINDS))


def in_sentence(place: str, language: str) -> str:
    """Return the name of a place for the middle of a sentence. In English, one such as "airport at Osh" needs its article."""
    is_common = language == ENGLISH and (is_description(place) or place.startswith("The ")) and not place.startswith("a ")
    return f"the {place.removeprefix('The ').removeprefix('the ')}" if is_common else place


def turning_words(days: Sequence[FightDay], point: TurningPoint, names: Mapping[int, str], language: str) -> str:
    """Return `course_words` for the place and the days that led to a turning point, so that they explain its headline."""
    if point.kind == "lull":
        days = days[-2:]
    elif point.kind in ("fell", "price", "appeal") and point.place >= 0:
        before = [index for index, day in enumerate(days) if point.place not in day.lost]
        days = days[max(before, default=len(days)) :]
    return course_words(days, names, language, point.place)


def course_words(days: Sequence[FightDay], names: Mapping[int, str], language: str, at: int = -1) -> str:
    """Return what changed most, or `at` a place, over some mornings of a running fight, and why; "" for one morning."""
    if len(days) < 2:
        return ""
    first, last = days[0], days[-1]
    changes = np.array([_taken(after) - _taken(before) for before, after in pairwise(days)])
    total = changes.sum(axis=0)
    place = max(last.towns, key=lambda place: (place == at, place in first.lost ^ last.lost, abs(total[place])))
    if abs(total[place]) < 1.0 and first.lost == last.lost:
        return _standstill(last, names, language)
    winner, name = words.CHALLENGER if total[place] > 0.0 else words.HOLDER, in_sentence(names[place], language)
    cause = cause_words(days[1 + int((changes[:, place] * np.sign(total[place])).argmax())], place, winner, language)
    if winner == words.CHALLENGER and last.theatre["aim"] == words.PROTEST:
        return translate("The protesters gained ground at {place}: {cause}.", language, place=name, cause=cause)
    if place in last.lost - first.lost:
        return translate("The attackers took {place}: {cause}.", language, place=name, cause=cause)
    if place in first.lost - last.lost and last.is_front:
        return translate("The defenders retook {place}: {cause}.", language, place=name, cause=cause)
    name = in_sentence(names[last.town_near(place)], language)
    if winner == words.CHALLENGER:
        return translate("The attackers gained ground near {place}: {cause}.", language, place=name, cause=cause)
    return translate("The defenders regained ground near {place}: {cause}.", language, place=name, cause=cause)


def _taken(day: FightDay) -> np.ndarray:
    """Return the km that the challenger holds in each sector of a front, or else the steps of each place's status."""
    return (
        day.places["gained"] * (day.places["km"] + TOWN_KM) if day.is_front else words.HELD - day.places["status"].astype(float)
    )


def cause_words(day: FightDay, index: int, winner: int, language: str) -> str:
    """Return the largest of the winner's advantages at a place in the last fighting before a morning."""
    place, loser = day.places[index], 1 - winner
    men, power = [place["men0"], place["men1"]], [place["guard0"] + place["strike0"], place["guard1"] + place["strike1"]]
    if men[winner] < 1.0:  # the line has passed on since
        return translate("they were the stronger there", language)
    if men[loser] < 1.0:
        return translate("hardly anybody stood in their way", language)
    if winner == words.CHALLENGER and day.is_front and place["watch"] >= 0.5 * men[loser]:
        return translate("only a rearguard stood in their way", language)
    numbers, will = men[winner] / men[loser], day.spirit[winner] / day.spirit[loser]
    skill = power[winner] / max(1.0, power[loser]) / numbers / will
    if max(numbers, will, skill) < CLEAR:
        return translate("they pressed on without better odds", language)
    if numbers >= max(will, skill):
        return translate("they had {n:,.0f} there against {m:,.0f}", language, n=rounded(men[winner]), m=rounded(men[loser]))
    return translate("the other side's will was failing" if will >= skill else "they were better trained or rested", language)


def is_even(balance: Balance) -> bool:
    """Return whether neither side is clearly the stronger at the main battle."""
    return balance.strength(balance.stronger) < CLEAR * balance.strength(1 - balance.stronger)


def balance_words(balance: Balance, language: str) -> str:
    """Return which side is the stronger at the main battle, and why."""
    fewer = min((words.HOLDER, words.CHALLENGER), key=balance.men.__getitem__)
    if is_even(balance) and balance.men[1 - fewer] >= OUTNUMBERED * balance.men[fewer]:
        cause = translate(ADVANTAGES[balance.advantage_of(fewer)], language)
        if fewer == words.HOLDER:
            return translate("The defenders are fewer, but about as strong: {cause}.", language, cause=cause)
        return translate("The attackers are fewer, but about as strong: {cause}.", language, cause=cause)
    if is_even(balance):
        return translate("The two sides are about evenly matched.", language)
    cause = translate(ADVANTAGES[balance.cause], language)
    if balance.stronger == words.HOLDER != balance.attacker:
        return translate("The defenders are stronger while they defend: {cause}.", language, cause=cause)
    if balance.stronger != balance.attacker:
        return translate("The attackers are hard to dislodge: {cause}.", language, cause=cause)
    if balance.stronger == words.HOLDER:
        return translate("The defenders are stronger: {cause}.", language, cause=cause)
    return translate("The attackers are stronger: {cause}.", language, cause=cause)


def battle_words(day: FightDay, names: Mapping[int, str], language: str) -> str:
    """Return the numbers at the main battle of a morning, and what they are worth; "" without one."""
    if (balance := day.balance) is None:
        return ""
    place, (n, m) = in_sentence(names[day.town_near(balance.place)], language), map(rounded, balance.men)
    numbers = translate("On the line near {place}, {n:,.0f} defenders faced {m:,.0f}.", language, place=place, n=n, m=m)
    return f"{numbers} {balance_words(balance, language)}"


def _standstill(day: FightDay, names: Mapping[int, str], language: str) -> str:
    if day.theatre["standoff"] != words.RUNNING:
        return translate("The attackers hold their gains, and wait to see what the allies do.", language)
    if not day.is_front:
        return translate("No place changed hands.", language)
    if day.has_halted or day.sides["will"][words.CHALLENGER] < SPENT:
        return translate("The line hardly moved: the attackers have ended their offensive.", language)
    if day.theatre["held_fire"]:
        return translate("The line hardly moved while talks were tried.", language)
    if day.balance and day.balance.stronger == words.HOLDER and day.balance.men[0] < day.balance.men[1]:
        return battle_words(day, names, language)
    return translate("The line has stopped: neither side has the odds to break through.", language)


def end_words(last: FightDay, names: Mapping[int, str], language: str) -> str:
    """Return why a fight has ended, or "" if its state does not tell."""
    theatre, will = last.theatre, last.sides["will"]
    if last.sides["course"][words.HOLDER] == words.YIELDS:
        return translate("The defenders had no hope left, and gave in.", language)
    if last.outcome in (words.HELD_OUT, words.SETTLED):
        if last.is_front and last.day - theatre["regained_on"] <= WEEK:
            return translate("The attackers were being driven back, and gave up what they still held.", language)
        if theatre["standoff"] == last.outcome:
            return translate("The attackers chose to withdraw once the allies had answered.", language)
        if last.is_front and last.sides["course"][words.CHALLENGER] >= words.OFFERS:
            return translate("The attackers saw too little to gain, and went home.", language)
        is_spent = will[words.CHALLENGER] < SPENT and theatre["aim"] != words.PROTEST
        return translate("The attackers lost the will to go on.", language) if is_spent else ""
    if last.is_front and theatre["objective"] in last.lost:
        return translate("The attackers hold their objective, {place}.", language, place=names[int(theatre["objective"])])
    if last.is_front:
        return translate("Nobody drove the attackers out, so they keep what they hold.", language)
    return translate("The defenders lost the will to go on.", language) if will[words.HOLDER] < SPENT else ""
