"""The crises of a timeline, and which of them each item belongs to."""

from dataclasses import dataclass, field

import numpy as np

from sim.game.article.items import AUTHORED, Item
from sim.game.article.roster import Roster
from sim.game.article.script_index import OPEN_CRISIS, ScriptIndex, strings
from sim.game.article.timeline import CardAnswer, Timeline
from sim.narration.crises import OF_A_FORCE, CrisisRecord, read_crises, vote_bought
from sim.narration.facts import FOUGHT
from sim.narration.front_captures import CAPTURES
from sim.narration.matters import Matter
from sim.rules.vocab import deals, kinds
from sim.rules.world.chronicle import AFTERMATH
from sim.scenario.models.card_logic.card_conditions import FIGHTS, split_condition

OF_A_CRISIS = frozenset({
    kinds.E_CRISIS_ENDED, kinds.E_OUTCOME, kinds.E_NO_APPEAL, kinds.E_SPOKE, kinds.E_MEDIATED, kinds.E_ESCALATED,
    kinds.E_CEASEFIRE, kinds.E_RUPTURE, kinds.E_STANDOFF, kinds.E_ATTACKER_WITHDREW, kinds.E_ATTACKER_HELD,
    *CAPTURES, kinds.E_WAVE_ARRIVED, kinds.E_HELP_BOUGHT, kinds.E_CAVEAT_BOUGHT, kinds.E_ALLY_KEPT, kinds.E_ALLY_UNPAID,
})  # fmt: skip
"""Kinds whose subject is the serial of a crisis."""
OF_AN_EXPEDITION = (kinds.E_TROOPS_SENT, kinds.E_FIGHT_JOINED, kinds.E_TROOPS_RETURNED)
"""Their subject is the serial of a crisis, or 0 for troops that are only stationed."""
OF_ITS_STORY = OF_A_CRISIS.union(OF_AN_EXPEDITION, AFTERMATH)
LINGERS = 31
"""Days after its end for which an event that names a crisis still belongs to it."""


@dataclass
class Story:
    """A crisis and all that followed from it."""

    record: CrisisRecord
    opening: Item
    """The scripted event that opened it, or else its own first row."""
    items: list[Item] = field(default_factory=list)
    is_peripheral: bool = False
    """Whether only its beginning and the appeals to the organisation are told."""

    @property
    def event(self) -> int:
        """The index of the scripted event that stands for its outbreak, or -1."""
        return -1 if self.record.headline is None else int(self.record.headline["subject"])

    @property
    def anchor(self) -> str:
        """Its anchor in the page."""
        return f"crisis-{self.record.serial}"

    @property
    def parties(self) -> set[int]:
        """The state in crisis and its attacker, if there is one."""
        return {self.record.target, int(self.record.opening["whom"])} - {-1}

    @property
    def fighters(self) -> set[int]:
        """The parties without the sponsor of a rising."""
        return self.parties if self.record.kind in (kinds.AGGRESSION, kinds.BORDER_CLASH) else {self.record.target}

    def is_decided_on(self, day: int) -> bool:
        """Return whether its fight had its outcome on a day."""
        return self.record.ending is not None and (self.record.ending["kind"], self.record.ending["day"]) == (
            kinds.E_OUTCOME,
            day,
        )

    def is_open(self, day: int, longer: int = 0) -> bool:
        """Return whether it was going on on a day, or had ended at most `longer` days before."""
        return self.record.day <= day and (self.record.ended_on is None or day <= self.record.ended_on + longer)


class Crises:
    """Finds the story of an item. `by_serial` has all the stories, in order of date."""

    def __init__(self, timeline: Timeline, roster: Roster, script: ScriptIndex) -> None:
        """Read the beginning and end of each crisis."""
        self.timeline, self.roster, self.script = timeline, roster, script
        records = read_crises(np.array(timeline.rows, timeline.world.chronicle.dtype), timeline.rulings, timeline.focus)
        self.by_serial = {record.serial: Story(record, _item_of(record.opening)) for record in records}

    def story_of_card(self, card: CardAnswer) -> Story | None:
        """Return the open crisis that a card names, or the fight at home for which it was dealt."""
        effects = strings(card.entry.model_dump(mode="json", include={"works", "fails"}, exclude_unset=True))
        entry = card.situation
        named = {*effects, entry.trigger_event, *OPEN_CRISIS.findall(f"{entry.guard} {entry.trigger_condition}")}
        is_for_fight = any(part in FIGHTS.values() for part in split_condition(entry.guard))
        for story in (one for one in reversed(self.by_serial.values()) if one.is_open(card.day)):
            is_named = story.event >= 0 and self.timeline.names.events[story.event] in named
            if is_named or (is_for_fight and story.record.target == card.state and story.record.kind in FOUGHT):
                return story
        return None

    def story_of(self, item: Item) -> Story | None:
        """Return the crisis that an item of the chronicle is part of, or None."""
        row, subject = item.first, int(item.first["subject"])
        if item.matter.appeal is not None or item.kind in OF_ITS_STORY or self._is_told_deal(row):
            return self.by_serial.get(int(row["crisis"]))
        if item.kind in OF_A_FORCE:
            return self.by_serial.get(self.roster.forces[subject].crisis) if subject in self.roster.forces else None
        if item.kind not in AUTHORED:
            return None
        if (entry := self.script.entry(subject)) is not None and entry.on is not None and entry.on.what == "deployment_sent":
            raised = [force for force in self.roster.forces.values() if force.raised["serial"] < item.serial]
            return self.by_serial.get(raised[-1].crisis) if raised else None
        named, effects = self.script.named_by(subject), self.script.effects(subject)
        states = self.script.states_in(named)
        is_sequel = entry is not None and entry.on is not None and entry.on.what in ("territory_lost", "line_frozen")
        for story in reversed(self.by_serial.values()):
            ended = story.record.ended_on
            if is_sequel and ended is not None and 0 <= item.day - ended <= 1 and story.record.target in states:
                return story
            if story.is_open(item.day, LINGERS) and story.event >= 0 and self.timeline.names.events[story.event] in named:
                return story
            if story.is_open(item.day) and "ceasefire" in effects and story.parties <= states and story.record.kind in FOUGHT:
                return story
            is_attacker = story.record.opening["whom"] in states or (not states and story.record.kind == kinds.INSURGENCY)
            if story.is_open(item.day, LINGERS) and effects & {"occupy", "cede"} and is_attacker:
                return story
        decided = (story for story in self.by_serial.values() if story.is_decided_on(item.day))
        return next((story for story in decided if effects & {"leader", "leader_exit"} and story.record.target in states), None)

    def _is_told_deal(self, row: np.record) -> bool:
        """Return whether a row is a deal for troops, or one that has bought a vote.

        A vote on a renewal is left out. The sentence has no date, and would seem to be about the first vote.
        """
        if row["kind"] != kinds.E_DEAL or row["detail"] % deals.TERM_BASE == deals.TROOPS:
            return bool(row["kind"] == kinds.E_DEAL)
        vote = vote_bought(row, self.timeline.rulings)
        return vote is not None and bool(vote.ruling.business != deals.RENEWAL)


def _item_of(row: np.record) -> Item:
    return Item(Matter(int(row["day"]), [row]), [row], float(row["serial"]))
