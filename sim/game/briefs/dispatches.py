"""Dated news of a fight, read from the differences between its mornings."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise
from typing import NamedTuple

from sim.game.battles.fight_day import FightDay
from sim.game.briefs.war_reports import balance_words, cause_words, in_sentence, rounded
from sim.narration.names import sentence_case
from sim.rules.fights.prospects import SPENT
from sim.rules.vocab.calendar import NEVER
from sim.rules.vocab.theatre import CHALLENGER, CONTESTED, HELD, HOLDER, RUNNING
from sim.utils.language.translation import list_names, translate

LOW_WILL = 2.0 * SPENT
"""The will below which a side is reported to waver."""
GROWTH = 0.1
"""An army's reinforcements are reported in steps of this share of its first strength."""


class Dispatch(NamedTuple):
    """News that is good for a `side`. It happened on `day` or, unless it `is_exact`, by then. It is known from `morning` on."""

    title: str
    detail: str
    side: int
    is_major: bool = False
    day: int = 0
    morning: int = 0
    is_exact: bool = True
    is_arrival: bool = False


def dispatches_of(days: Sequence[FightDay], towns: Mapping[int, str], states: Sequence[str], language: str) -> list[Dispatch]:
    """Return the news of some mornings in order. Minor news is not repeated."""
    news: list[Dispatch] = []
    for before, after in pairwise(days):
        if after.outcome == RUNNING:
            fresh = [*_of_armies(before, after, towns, language)] if after.is_front else []
            fresh += [*_of_allies(before, after, states, language), *_of_towns(before, after, towns, language)]
        else:
            fresh = [*_of_last_day(before, after, towns, language)]
        for one in sorted(fresh, key=lambda one: (one.day or after.day - 1, one.is_major)):
            one = one._replace(title=sentence_case(one.title), detail=sentence_case(one.detail), morning=after.day)
            if one.is_major or all(one.title != old.title for old in news):
                news.append(one if one.day else one._replace(day=after.day - 1, is_exact=after.day == before.day + 1))
    return news


def recap_of(news: Sequence[Dispatch]) -> list[Dispatch]:
    """Return the major news of a fight in order, with all arrivals of allies joined in the last one."""
    recap, arrivals = [one for one in news if one.is_major], [one for one in news if one.is_arrival]
    if len(arrivals) > 1:
        senders = ", ".join(one.detail for one in arrivals)
        recap[recap.index(arrivals[-1])] = arrivals[-1]._replace(detail=senders, is_exact=False)
        recap = [one for one in recap if one not in arrivals]
    return recap


def _of_last_day(before: FightDay, end: FightDay, towns: Mapping[int, str], language: str) -> Iterator[Dispatch]:
    """Yield the towns that changed hands as a fight ended, by force or by its terms."""
    for index in sorted(before.lost ^ end.lost):
        place = in_sentence(towns[index], language)
        if index in end.lost:
            yield Dispatch(translate("{place} falls", language, place=place), "", CHALLENGER, True)
        elif end.status_of(index) == HELD:
            yield Dispatch(translate("{place} is clear of attackers", language, place=place), "", HOLDER, True)


def _of_towns(before: FightDay, after: FightDay, towns: Mapping[int, str], language: str) -> Iterator[Dispatch]:
    for index in after.towns:
        place = in_sentence(towns[index], language)
        if index in after.lost - before.lost:
            why = translate("The attackers took it: {cause}.", language, cause=cause_words(after, index, CHALLENGER, language))
            yield Dispatch(translate("{place} falls", language, place=place), why, CHALLENGER, True)
        elif index in before.lost - after.lost and (after.is_front or after.status_of(index) == HELD):
            why = translate("The defenders freed it: {cause}.", language, cause=cause_words(after, index, HOLDER, language))
            yield Dispatch(translate("{place} is retaken", language, place=place), why, HOLDER, True)
        elif after.is_front and index not in after.lost and after.share_held(index) <= 0.5 < before.share_held(index):
            yield Dispatch(translate("Half of {place} is lost", language, place=place), "", CHALLENGER)
        elif after.status_of(index) == CONTESTED != before.status_of(index):
            detail = translate("It is fortified.", language) if after.is_fortified(index) else ""
            side = HOLDER if index in before.lost else CHALLENGER
            yield Dispatch(translate("Fighting reaches {place}", language, place=place), detail, side)
        elif (before.status_of(index), after.status_of(index)) == (CONTESTED, HELD):
            yield Dispatch(translate("{place} is clear of attackers", language, place=place), "", HOLDER)
        elif after.is_front and index in after.lost and before.share_held(index) <= 0.0 < after.share_held(index):
            yield Dispatch(translate("Defenders enter {place}", language, place=place), "", HOLDER)


def _of_allies(before: FightDay, after: FightDay, states: Sequence[str], language: str) -> Iterator[Dispatch]:
    side, landed = int(after.theatre["against"]), [one for one in after.help if before.day < one.arrives <= after.day]
    for day in {one.arrives for one in landed}:
        senders = list_names((states[one.state] for one in landed if one.arrives == day), language)
        yield Dispatch(translate("Allied troops arrive", language), senders, side, True, day, is_arrival=True)
    if before.renewal < after.day and before.renewal < after.renewal < NEVER:
        yield Dispatch(translate("The mandate is renewed", language), "", side, True, before.renewal)
    was_tired = {one.state for one in before.help if one.is_tired}
    for one in (one for one in after.help if one.is_tired and one.there >= 1.0 and one.state not in was_tired):
        title = translate("Tired of the war: {state}", language, state=states[one.state])
        yield Dispatch(title, translate("It may go home, or oppose a new mandate.", language), 1 - side)
    staying = {one.state for one in after.help if one.troops >= 1.0}
    if gone := [states[one.state] for one in before.help if one.there >= 1.0 and one.state not in staying]:
        yield Dispatch(translate("Allies go home", language), list_names(gone, language), 1 - side, True)
    engaged = {one.row for one in before.forces if one.is_engaged}
    for one in (one for one in after.forces if one.is_guest and one.is_engaged and one.row not in engaged):
        name = states[one.owner] if one.owner >= 0 else translate("Allies", language)
        name = translate("{state}'s base", language, state=name) if one.is_stationed else name
        detail = translate("Troops there: {n:,.0f}.", language, n=rounded(one.men))
        yield Dispatch(translate("On the line: {force}", language, force=name), detail, one.side)


def _of_armies(before: FightDay, after: FightDay, towns: Mapping[int, str], language: str) -> Iterator[Dispatch]:
    for side, (old, new) in enumerate(zip(before.sides, after.sides, strict=True)):
        steps = [int(max(0.0, one["men"] / max(1.0, new["start"]) - 1.0) / GROWTH) for one in (old, new)]
        if steps[1] > steps[0] and (side == HOLDER or before.wave is None):
            title = translate("The attackers are reinforced" if side else "The defenders are reinforced", language)
            detail = translate("Recruits and reserves bring their own army to {n:,.0f}.", language, n=rounded(new["men"]))
            yield Dispatch(title, detail, side)
        if side == CHALLENGER and new["will"] < SPENT <= old["will"]:
            yield Dispatch(translate("The attackers' will is spent", language), "", HOLDER)
        elif new["will"] < LOW_WILL <= old["will"]:
            title = translate("The attackers waver" if side else "The defenders waver", language)
            yield Dispatch(title, translate("Their will is low, so they fight worse.", language), 1 - side)
    if after.wave is not None and after.wave != before.wave:
        size = translate("{fewest:,.0f} to {most:,.0f} more troops.", language, fewest=after.wave.fewest, most=after.wave.most)
        yield Dispatch(translate("A new wave gathers", language), size, CHALLENGER, True, after.wave.announced)
    if before.wave is not None and before.wave.due < after.day:
        size = translate("The attackers now have {n:,.0f}.", language, n=rounded(after.sides["men"][CHALLENGER]))
        yield Dispatch(translate("The wave arrives", language), size, CHALLENGER, True, before.wave.due)
    if before.sides["shown"][CHALLENGER] >= 0 > after.sides["shown"][CHALLENGER]:
        yield Dispatch(translate("The attack halts", language), _why_halted(after, towns, language), HOLDER)
    elif before.sides["shown"][CHALLENGER] < 0 <= after.sides["shown"][CHALLENGER] and after.places["advance"].max() > 0.0:
        yield Dispatch(translate("The attackers advance", language), "", CHALLENGER)
    if after.places["advance"].min() < 0.0 <= before.places["advance"].min():
        place = in_sentence(towns[after.town_near(int(after.places["advance"].argmin()))], language)
        detail = translate("They regain ground near {place}.", language, place=place)
        yield Dispatch(translate("The defenders strike back", language), detail, HOLDER)


def _why_halted(day: FightDay, towns: Mapping[int, str], language: str) -> str:
    if day.theatre["objective"] in day.lost:
        return translate("The attackers hold their objective, {place}.", language, place=towns[int(day.theatre["objective"])])
    if day.sides["will"][CHALLENGER] < SPENT:
        return translate("The attackers lost the will to go on.", language)
    if day.has_halted or (day.theatre["held_fire"] | day.theatre["offer"]) >> CHALLENGER & 1:
        return translate("The attackers offer a ceasefire.", language)
    return balance_words(day.balance, language) if day.balance and day.balance.stronger == HOLDER else ""
