"""The crises of a timeline, and which of them each item belongs to."""

from dataclasses import dataclass, field

import numpy as np

from sim.game.article.items import AUTHORED, Item
from sim.game.article.roster import Roster
from sim.game.article.script_index import OPEN_CRISIS, ScriptIndex, strings
from sim.game.article.timeline import CardAnswer, Timeline
from sim.narration.crises import decision_of_force, vote_bought
from sim.narration.facts import FOUGHT
from sim.narration.front_captures import CAPTURES
from sim.narration.matters import Matter
from sim.rules.vocab import deals, kinds
from sim.scenario.models.card_logic.card_conditions import FIGHTS, split_condition

OF_A_CRISIS = frozenset({
    kinds.E_CRISIS_ENDED, kinds.E_OUTCOME, kinds.E_NO_APPEAL, kinds.E_SPOKE, kinds.E_MEDIATED, kinds.E_ESCALATED,
    kinds.E_CEASEFIRE, kinds.E_RUPTURE, kinds.E_STANDOFF, kinds.E_ATTACKER_WITHDREW, kinds.E_ATTACKER_HELD,
    *CAPTURES, kinds.E_WAVE_ARRIVED, kinds.E_HELP_BOUGHT, kinds.E_CAVEAT_BOUGHT, kinds.E_ALLY_KEPT, kinds.E_ALLY_UNPAID,
})  # fmt: skip
"""Kinds whose subject is the serial of a crisis."""
OF_A_FORCE = (kinds.E_MOBILISED, kinds.E_GONE, kinds.E_BROUGHT_HOME)
OF_AN_EXPEDITION = (kinds.E_TROOPS_SENT, kinds.E_FIGHT_JOINED, kinds.E_TROOPS_RETURNED)
"""Their subject is the serial of a crisis, or 0 for troops that are only stationed."""
AFTERMATH = (kinds.E_LEADER, kinds.E_LEADER_LEFT, kinds.E_REGIME, kinds.E_REALIGNED, kinds.E_DISPUTE_OPENED, kinds.E_LAND)
"""Kinds that belong to a crisis if they concern one of its parties on the day on which it is decided."""
LINGERS = 31
"""Days after its end for which an event that names a crisis still belongs to it."""


@dataclass
class Story:
    """A crisis and all that followed from it."""

    opened: np.record
    opening: Item
    """The scripted event that opened it, or else its own first row."""
    event: int = -1
    """The index of that event, or -1."""
    items: list[Item] = field(default_factory=list)
    ended: int | None = None
    outcome: np.record | None = None
    is_peripheral: bool = False
    """Whether only its beginning and the appeals to the organisation are told."""

    @property
    def day(self) -> int:
        """The day on which it began."""
        return int(self.opened["day"])

    @property
    def anchor(self) -> str:
        """Its anchor in the page."""
        return f"crisis-{self.opened['subject']}"

    @property
    def parties(self) -> set[int]:
        """The state in crisis and its attacker, if there is one."""
        return {int(self.opened["who"]), int(self.opened["whom"])} - {-1}

    @property
    def fighters(self) -> set[int]:
        """The parties without the sponsor of a rising."""
        return self.parties if self.opened["detail"] in (kinds.AGGRESSION, kinds.BORDER_CLASH) else {int(self.opened["who"])}

    @property
    def dead(self) -> float:
        """The deaths, once it is decided."""
        return float(self.outcome["value"]) if self.outcome is not None else 0.0

    def is_open(self, day: int, longer: int = 0) -> bool:
        """Return whether it was going on on a day, or had ended at most `longer` days before."""
        return self.day <= day and (self.ended is None or day <= self.ended + longer)


class Crises:
    """Finds the story of an item. `by_serial` has all the stories, in order of date."""

    def __init__(self, timeline: Timeline, roster: Roster, script: ScriptIndex) -> None:
        """Read the beginning and end of each crisis."""
        self.timeline, self.roster, self.script = timeline, roster, script
        self.by_serial = self._crises()

    def _crises(self) -> dict[int, Story]:
        found: dict[int, Story] = {}
        event, event_day, effects = -1, 0, self.script.collector.effects
        for row in self.timeline.rows:
            kind, subject = int(row["kind"]), int(row["subject"])
            if kind == kinds.E_HAPPENED:
                event, event_day = subject if subject < len(effects) and "crisis" in effects[subject] else -1, row["day"]
            elif kind == kinds.E_CRISIS_OPENED:
                found[subject], event = Story(row, _item_of(row), event if event_day == row["day"] else -1), -1
            elif kind in (kinds.E_CRISIS_ENDED, kinds.E_OUTCOME) and subject in found:
                found[subject].ended = found[subject].ended or int(row["day"])
                found[subject].outcome = row if kind == kinds.E_OUTCOME else found[subject].outcome
        return found

    def story_of_card(self, card: CardAnswer) -> Story | None:
        """Return the open crisis that a card names, or the fight at home for which it was dealt."""
        effects = strings(card.entry.model_dump(mode="json", include={"works", "fails"}, exclude_unset=True))
        entry = card.situation
        named = {*effects, entry.trigger_event, *OPEN_CRISIS.findall(f"{entry.guard} {entry.trigger_condition}")}
        is_for_fight = any(part in FIGHTS.values() for part in split_condition(entry.guard))
        for story in (one for one in reversed(self.by_serial.values()) if one.is_open(card.day)):
            is_named = story.event >= 0 and self.timeline.names.events[story.event] in named
            if is_named or (is_for_fight and story.opened["who"] == card.state and story.opened["detail"] in FOUGHT):
                return story
        return None

    def story_of(self, item: Item) -> Story | None:
        """Return the crisis that an item of the chronicle is part of, or None."""
        row, subject = item.first, int(item.first["subject"])
        if item.matter.appeal is not None:
            return self.by_serial.get(item.matter.appeal.crisis)
        if item.kind in OF_A_CRISIS or item.kind in OF_AN_EXPEDITION:
            return self.by_serial.get(subject)
        if item.kind in OF_A_FORCE:
            return self.story_of_force(subject)
        if item.kind == kinds.E_DEAL:
            return self._story_of_deal(row)
        decided = [story for story in self.by_serial.values() if story.outcome is not None and story.outcome["day"] == item.day]
        if item.kind in AFTERMATH:
            return next((story for story in decided if row["who"] in story.parties), None)
        if item.kind not in AUTHORED:
            return None
        if (entry := self.script.entry(subject)) is not None and entry.on is not None and entry.on.what == "deployment_sent":
            raised = [serial for serial, force in self.roster.forces.items() if force.raised["serial"] < item.serial]
            return self.story_of_force(raised[-1]) if raised else None
        named, effects = self.script.named_by(subject), self.script.effects(subject)
        states = self.script.states_in(named)
        is_sequel = entry is not None and entry.on is not None and entry.on.what in ("territory_lost", "line_frozen")
        for story in reversed(self.by_serial.values()):
            if is_sequel and story.ended is not None and 0 <= item.day - story.ended <= 1 and story.opened["who"] in states:
                return story
            if story.is_open(item.day, LINGERS) and story.event >= 0 and self.timeline.names.events[story.event] in named:
                return story
            if (
                story.is_open(item.day)
                and "ceasefire" in effects
                and story.parties <= states
                and story.opened["detail"] in FOUGHT
            ):
                return story
            is_attacker = story.opened["whom"] in states or (not states and story.opened["detail"] == kinds.INSURGENCY)
            if story.is_open(item.day, LINGERS) and effects & {"occupy", "cede"} and is_attacker:
                return story
        return next((story for story in decided if effects & {"leader", "leader_exit"} and story.opened["who"] in states), None)

    def story_of_force(self, serial: int) -> Story | None:
        """Return the crisis for which a force was voted, or None if it was sent without one."""
        if serial not in self.roster.forces:
            return None
        decision = decision_of_force(self.roster.forces[serial].raised, self.timeline.rulings)
        return None if decision is None else self.by_serial.get(int(decision.ruling.crisis))

    def _story_of_deal(self, row: np.record) -> Story | None:
        """Return the crisis that a deal was about. Its row names none, so the motion or force must be the only candidate."""
        request = int(row["detail"]) % deals.TERM_BASE
        if request == deals.TROOPS:
            raising = [
                serial for serial, force in self.roster.forces.items()
                if force.raised["organisation"] == row["organisation"] and 0 <= row["day"] - force.raised["day"] <= LINGERS
            ]  # fmt: skip
            return self.story_of_force(raising[0]) if len(raising) == 1 else None
        vote = vote_bought(row, self.timeline.rulings)
        # The sentence has no date, and would seem to be about the first vote.
        return None if vote is None or vote.ruling.business == deals.RENEWAL else self.by_serial.get(int(vote.ruling.crisis))


def _item_of(row: np.record) -> Item:
    return Item(Matter(int(row["day"]), [row]), [row], float(row["serial"]))
