"""The beat in which the days of a fight pass, and the land that earlier fights have left occupied."""

from itertools import accumulate, pairwise

import numpy as np

from sim.charter.contributions import ANSWER_NO
from sim.game.battles.fight_day import FightDay, read_fight
from sim.game.briefs.war_reports import course_words, end_words
from sim.game.watch.episodes import Episode
from sim.game.watch.story import Story
from sim.gui.i18n import chosen, translate, translate_plural
from sim.gui.screens.scene.stage import Card, Stage
from sim.gui.screens.scene.war.panels import tone_of
from sim.gui.screens.scene.war.refusals import refusals
from sim.gui.screens.scene.war_records import Advance, Geography, Milestone
from sim.gui.screens.scene.war_stage import war_stage
from sim.gui.screens.watch import results
from sim.gui.screens.watch.beats import FIGHTING, Beat, chamber_on
from sim.gui.screens.watch.crisis_scene import CrisisScene
from sim.gui.screens.watch.outcome import outcome_title
from sim.orders.troop_orders import side_seen_by, theatre_of
from sim.report.names import sentence_case
from sim.vocab import kinds
from sim.vocab import theatre as words

MOST_MORNINGS = 14
"""The mornings that one beat samples, beside those after a capture. Each is simulated again."""
CLOSE_KM = 450.0
"""The least width of a map whose subject is a town on an earlier front."""


def mornings_of(story: Story, episode: Episode) -> range:
    """Return the mornings on which a crisis can be seen, up to the one after its end."""
    return range(
        max(episode.day + 1, story.first_day), 1 + (story.last_day if episode.ending is None else episode.ending["day"] + 1)
    )


def _captures(story: Story, episode: Episode) -> np.ndarray:
    events = story.events[story.events["subject"] == episode.serial]
    return events[np.isin(events["kind"], (kinds.E_PLACE_FELL, kinds.E_PLACE_RETAKEN))]


def _days_of(story: Story, episode: Episode, slot: int, first: int, last: int) -> tuple[FightDay, ...]:
    """Return some mornings of a fight, more of them from its first days, in which most happens."""
    days = {*(first - 1 + np.geomspace(1, last - first + 1, MOST_MORNINGS).round()).astype(int).tolist(), last - 1}
    days |= {*(_captures(story, episode)["day"] + 1).tolist()}
    worlds = (story.morning(day).space.world for day in sorted(days) if first <= day <= last)
    fights = [read_fight(world, slot, episode.serial) for world in worlds if world.theatres["opened"][slot] == episode.day]
    votes = {one.answered: one.answer for one in fights}  # the day of a vote passes after its roll call was shown
    return tuple(one._replace(answer=votes[one.day], answered=one.day) if one.day in votes else one for one in fights)


def occupied_words(end: FightDay) -> str:
    """Return how many places a front has left occupied."""
    if not end.lost:
        return translate("No place stays occupied")
    return translate_plural("{n} place stays occupied", "{n} places stay occupied", len(end.lost))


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
    running, numbers = [one for one in days if one.outcome == words.RUNNING], days[0].places["number"].tolist()
    falls = {int(row["detail"]): int(row["day"]) for row in _captures(story, episode)[::-1] if row["kind"] == kinds.E_PLACE_FELL}
    labels = ((day, translate("{place} falls", place=names[numbers.index(number)])) for number, day in falls.items())
    war = war._replace(milestones=tuple(Milestone(day, sentence_case(label), "flag", tone_of(war, 1)) for day, label in labels))
    refused = story.morning(max(running or days, key=lambda day: sum(one.answer == ANSWER_NO for one in day.help)).day)
    war = war._replace(refusals=dict(refusals(refused.space, refused.setting, episode.serial)))  # not with hindsight
    captures = (course_words(pair, names, language) if pair[0].lost != pair[1].lost else "" for pair in pairwise(running))
    war = war._replace(captions=tuple(accumulate(map(sentence_case, captures), lambda last, new: new or last, initial="")))
    after = card._replace(text=sentence_case(course_words(running, names, language)))
    if days[-1].outcome != words.RUNNING:
        deepest = tuple(np.max([one.places["gained"] for one in days], axis=0).tolist())
        if first <= episode.day + 1:
            war = war._replace(advances=(Advance(deepest, "text", translate("The furthest advance")),))
        title = outcome_title(scene, chamber_on(story, last + 1, episode.council)) if seat else occupied_words(days[-1])
        text = end_words(days[-1], names, language)
        after = Card(scene.picture, card.kicker, title, text, results.dead_words(episode.dead), "heart-pulse", "gold")
    return Beat(FIGHTING, stage._replace(card=after, card_before=card, war=war), first, last, crisis=episode.serial)


def front_beat(scene: CrisisScene) -> Beat | None:
    """Return the whole course of a war on a front for a spectator, or None for any other crisis."""
    slot, mornings = theatre_of(scene.chamber.space, scene.episode.serial), mornings_of(scene.history, scene.episode)
    if slot < 0 or not scene.chamber.space.world.theatres["is_front"][slot] or len(mornings) < 2:
        return None
    beat = fighting_beat(scene, mornings[0], mornings[-1])
    return beat and beat._replace(last_day=mornings[-2])  # the last morning shows what the day before has left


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

    def _left_by(self, story: Story, episode: Episode, last: int) -> tuple[tuple[Geography, tuple[float, ...]], ...]:
        if episode.serial not in self._ground:
            beat = fighting_beat(CrisisScene(story, episode, "standard"), last - 1, last)
            war = beat and beat.stage.war
            self._ground[episode.serial] = ((war.geography, tuple(war.days[-1].places["gained"].tolist())),) if war else ()
        return self._ground[episode.serial]
