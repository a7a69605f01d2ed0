"""The beat in which the days of a fight pass, and the land that earlier fights have left occupied."""

from collections.abc import Sequence
from itertools import pairwise

import numpy as np

from sim.game.battles.balance import read_balance
from sim.game.battles.fight_day import FightDay, read_fight
from sim.game.briefs.dispatches import dispatches_of
from sim.game.briefs.war_reports import battle_words, course_words, end_words
from sim.game.watch.story import Story
from sim.gui.i18n import chosen, translate, translate_plural
from sim.gui.screens.scene.stage import Card, Stage
from sim.gui.screens.scene.war.news import date_words, pace_of
from sim.gui.screens.scene.war.race import capture_milestones, captures_in
from sim.gui.screens.scene.war.refusals import refusals
from sim.gui.screens.scene.war_records import Advance, Geography, War
from sim.gui.screens.scene.war_stage import relief_name, war_stage
from sim.gui.screens.watch import results
from sim.gui.screens.watch.beats import FIGHTING, Beat, chamber_on
from sim.gui.screens.watch.crisis_scene import CrisisScene
from sim.gui.screens.watch.outcome import outcome_title
from sim.narration.crises import CrisisRecord
from sim.narration.names import sentence_case
from sim.rules.charter.contributions import ANSWER_NO
from sim.rules.orders.troop_orders import side_seen_by, theatre_of
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.utils.language.translation import list_names

MOST_MORNINGS = 32
"""The mornings that one beat samples, beside those around a capture. Each is simulated again."""
CLOSE_KM = 450.0
"""The least width of a map whose subject is a town on an earlier front."""


def mornings_of(story: Story, episode: CrisisRecord) -> range:
    """Return the mornings on which a crisis can be seen, up to the one after its end."""
    return range(
        max(episode.day + 1, story.first_day), 1 + (story.last_day if episode.ending is None else episode.ending["day"] + 1)
    )


def _days_of(story: Story, episode: CrisisRecord, slot: int, first: int, last: int) -> tuple[FightDay, ...]:
    """Return some mornings of a fight, more of them from its first days, in which most happens."""
    days = {*(first - 1 + np.geomspace(1, last - first + 1, MOST_MORNINGS).round()).astype(int).tolist(), last - 1}
    days |= {int(row["day"]) + after for row in captures_in(story.events, episode.serial) for after in (0, 1)}
    mornings = (story.morning(day) for day in range(first, last + 1) if day in days or last - first < MOST_MORNINGS)
    fights = [
        read_fight(space.world, setting, slot, episode.serial)._replace(balance=read_balance(space, setting, slot))
        for space, setting, _ in mornings
        if space.world.theatres["opened"][slot] == episode.day
    ]
    if episode.appeal is not None and episode.asked in kinds.TROOPS:  # the day of an appeal passes after the appeal was shown
        asked = int(episode.appeal["day"])
        fights = [one._replace(answer="open") if (one.day, one.answer) == (asked, "unasked") else one for one in fights]
    votes = {one.answered: one.answer for one in fights}  # the day of a vote passes after its roll call was shown
    return tuple(one._replace(answer=votes[one.day], answered=one.day) if one.day in votes else one for one in fights)


def occupied_words(end: FightDay) -> str:
    """Return how many places a front has left occupied."""
    if not end.lost:
        return translate("No place stays occupied")
    return translate_plural("{n} place stays occupied", "{n} places stay occupied", len(end.lost))


def held_words(war: War) -> str:
    """Return which places the attackers hold on the last morning."""
    places = list_names((town.called for town in war.geography.towns if town.index in war.days[-1].lost), chosen["language"])
    return translate("The attackers hold {places}.", places=places) if places else translate("The attackers hold no place.")


def _latest_news(war: War, day: FightDay) -> str:
    """Return the weightiest of the latest dispatches, for a screen without room for all of them."""
    known = sorted((one for one in war.dispatches if one.morning <= day.day), key=lambda one: (one.morning, one.is_major))
    return "".join(f"{date_words(one)}. {one.title}. {one.detail}" for one in known[-1:])


def fighting_beat(scene: CrisisScene, first: int, last: int, seat: str = "") -> Beat | None:
    """Return a fight from one morning to another, as a player's seat or a spectator sees it; None if the crisis has no fight."""
    story, episode, language = scene.history, scene.episode, chosen["language"]
    chamber = chamber_on(story, max(first, last - 1), episode.council)
    if (slot := theatre_of(chamber.space, episode.serial)) < 0 or not (days := _days_of(story, episode, slot, first, last)):
        return None
    side = side_seen_by(chamber.space, slot, story.names.state(seat)) if seat else words.HOLDER
    card = Card(scene.picture, translate("The fighting"), scene.title)
    stage = war_stage(chamber, episode.serial, card, scene.palette, side)
    assert stage.war is not None
    war, names = stage.war._replace(days=days), {town.index: town.called for town in stage.war.geography.towns}
    running = [one for one in days if one.outcome == words.RUNNING]
    news = tuple(dispatches_of(days, names, [one.name for one in war.states], language))
    war = war._replace(
        milestones=(*capture_milestones(war, story.events, episode.serial),), dispatches=news, pace=pace_of(days, news)
    )
    refused = story.morning(max(running or days, key=lambda day: sum(one.answer == ANSWER_NO for one in day.help)).day)
    war = war._replace(refusals=dict(refusals(refused.space, refused.setting, episode.serial)))  # not with hindsight
    if coming := next((one for one in days if one.help), None):  # by the last morning the force may have gone home
        war = war._replace(relief=relief_name(chamber_on(story, coming.day, episode.council), episode.serial))
    war = war._replace(captions=tuple(battle_words(day, names, language) if seat else _latest_news(war, day) for day in days))
    after = card._replace(text=sentence_case(course_words(running, names, language)))
    if days[-1].outcome != words.RUNNING:
        war = _with_furthest_advance(war, days) if first <= episode.day + 1 else war
        title = outcome_title(scene, chamber_on(story, last + 1, episode.council)) if seat else occupied_words(days[-1])
        text = end_words(days[-1], names, language)
        after = Card(scene.picture, card.kicker, title, text, results.dead_words(episode.dead), "heart-pulse", "gold")
    return Beat(FIGHTING, stage._replace(card=after, card_before=card, war=war), first, last, crisis=episode.serial)


def _with_furthest_advance(war: War, days: Sequence[FightDay]) -> War:
    deepest = tuple(np.max([one.places["gained"] for one in days], axis=0).tolist())
    return war._replace(advances=(Advance(deepest, "text", translate("The furthest advance")),))


def front_beats(scene: CrisisScene, since: int, votes: Sequence[Beat]) -> list[Beat]:
    """Return a war on a front from a day on for a spectator, cut by its votes and decisions; nothing for any other crisis."""
    slot, mornings = theatre_of(scene.chamber.space, scene.episode.serial), mornings_of(scene.history, scene.episode)
    first, last = max(since, mornings.start), mornings.stop - 1
    if slot < 0 or not scene.chamber.space.world.theatres["is_front"][slot] or first >= last:
        return []
    cuts = (first, *sorted({vote.day for vote in votes if first < vote.day < last}), last)
    beats = [beat for days in pairwise(cuts) if (beat := fighting_beat(scene, *days))]
    if not (wars := [beat.stage.war for beat in beats if beat.stage.war]):
        return []
    war = _with_furthest_advance(wars[-1], [day for one in wars for day in one.days]) if wars[-1].is_closing else wars[-1]
    beats[-1] = beats[-1]._replace(stage=beats[-1].stage._replace(war=war), last_day=last - 1)  # its last morning shows that day
    return sorted((*votes, *beats), key=lambda beat: beat.day)


class LostLand:
    """The ground that a story's fronts have left occupied. It is drawn until the two sides settle, or fight over it again."""

    def __init__(self) -> None:
        self._ground: dict[int, tuple[tuple[Geography, tuple[float, ...]], ...]] = {}

    def drawn_on(self, stage: Stage, story: Story, day: int) -> Stage:
        """Return a stage of some day with that ground on its map."""
        events, occupied = story.events[story.events["day"] <= day], ()
        fronts = events["subject"][events["kind"] == kinds.E_FRONT_CLOSED].tolist()
        for episode in story.grave_crises if stage.war is None else ():
            if episode.serial in fronts and episode.outcome in (words.FROZEN_LINE, words.TERRITORY_LOST):
                parties, last = (episode.target, episode.opening["whom"]), mornings_of(story, episode)[-1]
                later = events[(events["day"] >= last) & np.isin(events["who"], parties) & np.isin(events["whom"], parties)]
                if not np.isin(later["kind"], (kinds.E_DISPUTE_SETTLED, kinds.E_FRONT_CLOSED)).any():
                    occupied += self._left_by(story, episode, last)
        view = stage.map._replace(occupied=occupied)
        for geography, _ in occupied if len(view.subject) == 1 else ():
            if view.subject[0] in (towns := tuple(town.at for town in geography.towns)):  # its mark would hide the ground
                view = view._replace(subject=towns, narrowest=CLOSE_KM)
        return stage._replace(map=view) if occupied else stage

    def _left_by(self, story: Story, episode: CrisisRecord, last: int) -> tuple[tuple[Geography, tuple[float, ...]], ...]:
        if episode.serial not in self._ground:
            beat = fighting_beat(CrisisScene(story, episode, "standard"), last - 1, last)
            war = beat and beat.stage.war
            self._ground[episode.serial] = ((war.geography, tuple(war.days[-1].places["gained"].tolist())),) if war else ()
        return self._ground[episode.serial]
