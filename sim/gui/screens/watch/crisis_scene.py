"""What the beats of one crisis share: its council, title, map and row of the record."""

import numpy as np

from sim.game.briefs.war_reports import rounded
from sim.game.watch.history import History
from sim.game.watch.story import Story
from sim.gui.i18n import chosen, translate
from sim.gui.illustration_choice import in_climate
from sim.gui.screens.scene.stage import Block
from sim.gui.screens.watch import results
from sim.gui.screens.watch.beats import BETWEEN_STATES, PICTURES, chamber_on
from sim.narration.crises import CrisisRecord
from sim.narration.names import sentence_case
from sim.narration.sentences import EventContext, describe_event
from sim.rules.compiler import call
from sim.rules.fights.losses import theatre_is_pogrom
from sim.rules.vocab import kinds, theatre
from sim.utils.language.messages import translatable

STAKES = translatable({
    theatre.RAID: "The safety of its towns", theatre.CLASH: "Control of the border", theatre.LAND: "Who keeps the land",
    theatre.POWER: "The government's survival", theatre.PROTEST: "The government's hold on power",
})  # fmt: skip
"""What is at stake in a fight, by the aim of its challenger."""


class CrisisScene:
    """A crisis on the morning after its outbreak. That day is simulated again, so build it outside a frame."""

    def __init__(self, history: Story, episode: CrisisRecord, palette: str) -> None:
        self.history, self.episode, self.palette = history, episode, palette
        self.is_watched = isinstance(history, History)
        self.chamber = chamber = chamber_on(history, episode.day + 1, episode.council)
        crises = chamber.space.world.crises
        self.slot = next(iter(np.flatnonzero(crises["serial"] == episode.serial).tolist()), -1)
        self.event = int(crises["event"][self.slot]) if self.slot >= 0 else -1
        self.occasion = history.record.get(history.names.events[self.event]) if self.event >= 0 else None
        is_fiction = any(not occasion.is_historical for occasion in history.record.values())
        if is_fiction and history.scenario.calendar is not None:  # its crises are its own, whatever ids they share
            self.occasion = None
        self.origin = results.origin_words(episode, self.event >= 0, self.occasion, is_fiction)
        self.enemy = int(episode.opening["whom"]) if episode.kind in BETWEEN_STATES else -1
        self.spots = chamber.spots_of(episode.serial, episode.target, self.enemy, episode.kind)
        self.view = chamber.map_of([self.spots[0].at], palette, episode.target, self.enemy)
        self.target = chamber.in_sentence(episode.target)
        self.picture = in_climate(PICTURES.get(episode.kind, "night"), self.spots[0].at[1])

    def sentence(self, row: np.record) -> str:
        """Return a row of the chronicle as a sentence."""
        return sentence_case(describe_event(EventContext(row, self.chamber.names, language=chosen["language"])))

    @property
    def title(self) -> str:
        """The name of the crisis, or the sentence of its outbreak."""
        return self.chamber.names.title(self.event, is_plain=self._is_plain()) or self.sentence(self.episode.opening)

    @property
    def stakes(self) -> tuple[Block, ...]:
        """What the fight is over, as one block for a spectator. Empty for a player, who has a briefing, or without a fight."""
        world = self.chamber.space.world
        slot = next(iter(np.flatnonzero(world.theatres["crisis"] == self.episode.serial).tolist()), -1)
        if not self.is_watched or slot < 0 or (aim := int(world.theatres["aim"][slot])) not in STAKES:
            return ()
        stake = translate("The lives of civilians") if call(theatre_is_pogrom, world, slot) else translate(STAKES[aim])
        return (Block(translate("At stake"), stake, "danger", self._garrison_words()),)

    def _garrison_words(self) -> str:
        """Return who commands the largest garrison that the scenario puts in the target under another state; "" without one."""
        chamber, target = self.chamber, self.episode.target
        firsts = (chamber.names.state(entry.commander) for entry in chamber.scenario.garrisons.values())
        rows = zip(chamber.space.world.garrisons[["troops", "commander", "location"]].tolist(), firsts, strict=False)
        there = [(troops, now, first) for (troops, now, host), first in rows if host == target != first and troops > 0.0]
        if not there:
            return ""
        troops, now, first = max(there)
        values = {"n": rounded(troops), "state": chamber.in_sentence(now), "former": chamber.in_sentence(first)}
        if now == first:
            return sentence_case(translate("{state} commands a garrison of {n:,.0f} there.", **values))
        return translate("A garrison of {n:,.0f} there has passed from {former} to {state}.", **values)

    def _is_plain(self) -> bool:
        """Return whether what the title of the crisis's event presumes was false on its day."""
        events = self.history.events
        is_own = (events["kind"] == kinds.E_HAPPENED) & (events["subject"] == self.event) & (events["day"] <= self.episode.day)
        return bool(events["detail"][is_own][-1:].any())
