"""Sort the items of a timeline into crises, other events that matter and headlines, and drop what is routine."""

import re
from collections.abc import Iterable

from sim.game.article.crises import OF_A_CRISIS, OF_AN_EXPEDITION, Crises, Story
from sim.game.article.items import AUTHORED, LEADER_CHANGES, MINOR_EFFECTS, Collector, Item
from sim.game.article.roster import Roster
from sim.game.article.script_index import IDENTIFIER, ScriptIndex, strings
from sim.game.article.timeline import Timeline
from sim.game.article.wording import ROUTINE_ORDERS, Wording
from sim.narration.facts import FOUGHT
from sim.narration.matters import OF_AN_APPEAL
from sim.rules.vocab import deals, kinds

ROUTINE = frozenset({
    kinds.E_POLL, kinds.E_EXERCISE, kinds.E_EXERCISE_BOYCOTTED, kinds.E_EXERCISE_CANCELLED, kinds.E_SESSION_BOYCOTTED,
    kinds.E_OFFER, kinds.E_DEMAND, kinds.E_POSTPONED, kinds.E_MISSION_REPORTED, kinds.E_AVERTED, kinds.E_GAME_OVER,
    kinds.E_INVITATION_ACCEPTED, kinds.E_UNIT_FORMED, kinds.E_UNIT_MOVED, kinds.E_UNIT_DISBANDED,
    kinds.E_INADMISSIBLE, kinds.E_WITHDRAWN, kinds.E_VOTE_REGAINED, kinds.E_TROOPS_ARRIVED, kinds.E_OWN_HELP_REFUSED,
    kinds.E_RAPID_FORCE_FIRST, kinds.E_TROOPS_STAY, kinds.E_PRICE_REFUSED, kinds.E_REFUSED_AGAIN, kinds.E_GAVE_UP,
    kinds.E_LEFT_FORCE, kinds.E_SEPARATE_PEACE,
    kinds.E_YIELDED,
})  # fmt: skip
"""Kinds that get no sentence of their own. The lead counts the exercises."""
NEW_MAP = (kinds.E_SPLIT, kinds.E_MERGED, kinds.E_DISSOLVED, kinds.E_APPEARED)
TOLD_BY_THE_ENGINE = frozenset({"office", "sign", "in_force", "invite", "offer_peacekeepers"})
"""Effects whose own sentences say what the title of their event would."""
ROUTINE_EFFECTS = frozenset({"exercise", "poll", "choice"})
"""Effects whose event is not worth a line. A choice is told by the option that was taken."""
IMPLIED = (*MINOR_EFFECTS, *ROUTINE_ORDERS, kinds.E_DISPUTE_SETTLED, kinds.E_GARRISON_CHANGED, kinds.E_RENAMED)
"""Kinds that an author's clause of the same day is taken to cover, unless a vote brought them."""
FIRST_ACT = 500
"""Days within which a leading state's new leader must decide something for the succession to get its own sentence."""
TESTED_BY = {kinds.E_CONTRIBUTION_WITHHELD: "withheld", kinds.E_LIFT_WITHDRAWN: "assigned"}
"""For some orders, the function by which an event's condition notices them."""
REACTION = 120
"""Days within which such an event answers the order."""
GREAT_WAR = 1000.0
"""Deaths from which a conflict among outsiders is told."""
DEADLY = 100.0
"""Deaths from which a conflict belongs in the article of a union that did not take it up."""


class Stories:
    """A timeline's items, sorted by subject. Each list is in order of date."""

    def __init__(self, timeline: Timeline, roster: Roster) -> None:
        """Sort the chronicle."""
        self.timeline, self.roster = timeline, roster
        self.collector = Collector(timeline)
        self.narratives, self.wording = self.collector.narratives, Wording(timeline, roster, self.collector)
        self.players = {*map(timeline.names.state, timeline.players)}
        self.script = ScriptIndex(timeline, self.collector)
        self.crises = Crises(timeline, roster, self.script)
        self.loose: list[Item] = []
        """What else happened to the organisation, to its members or to the world."""
        self.successions: list[Item] = []
        """Orderly changes of leader that lead to nothing else in the article."""
        self.orders: list[Item] = []
        """The orders for convoys, garrisons and budgets. No reason is recorded for them, so few are told."""
        self.headlines: list[Item] = []
        """Events and decisions that matter, but for which the author has written no narrative."""
        for item in self.collector.items:
            self._sort(item)
        for story in self.crises.by_serial.values():
            if self._is_peripheral(story):
                story.is_peripheral = True
                story.items = [
                    one for one in story.items if one.kind == kinds.E_APPEAL and one.first["organisation"] == timeline.focus
                ]
        self.told = [story for story in self.crises.by_serial.values() if self._is_notable(story)]
        for story in self.crises.by_serial.values():
            if not self._is_notable(story):
                for item in story.items:
                    if item.card is not None:
                        self.loose.append(item)
                    elif item.kind in LEADER_CHANGES or item.kind == kinds.E_CHOSEN:
                        self._file(item)
                is_news = story.opening.narrative and not story.is_peripheral
                if is_news and not roster.own_governments and self._concerns(story.opening, story.parties):
                    self.loose.append(story.opening)
        for items in (self.loose, self.successions, self.headlines):
            items.sort(key=lambda item: (item.day, item.serial))

    def is_players(self, item: Item) -> bool:
        """Return whether an item is a decision or a deal of a player."""
        if item.day < self.timeline.replayed_until or item.kind not in (kinds.E_CHOSEN, kinds.E_DEAL):
            return False
        return item.who in self.players or (item.kind == kinds.E_DEAL and item.first["whom"] in self.players)

    def triggers(self, item: Item) -> set[int]:
        """Return the scripted events that set off an item's event, directly or not. A choice follows from its event."""
        found, event = {item.event} if item.kind == kinds.E_CHOSEN and item.rows else set(), item.event
        if item.kind == kinds.E_CRISIS_OPENED:
            story = self.crises.by_serial[int(item.first["crisis"])]
            return {int(item.first["event"])} if story.record.cause is not None and story.record.headline is None else set()
        seen = {event}
        while (event := self.narratives.trigger(event)) is not None and event not in seen:
            found.add(event)
            seen.add(event)
        return found

    def _sort(self, item: Item) -> None:
        if (appeal := item.matter.appeal) is not None:
            last, about = appeal.closed_on or self.timeline.last_day, {appeal.crisis, *appeal.rungs}
            item.rows += [
                row for row in self.timeline.rows
                if row["serial"] > item.first["serial"] and row["day"] <= last and row["kind"] in OF_AN_APPEAL
                and row["subject"] in about
            ]  # fmt: skip
        if item.card is not None:
            story = self.crises.story_of_card(item.card)
            (self.headlines if not item.narrative else self.loose if story is None else story.items).append(item)
        elif opened := [story for story in self.crises.by_serial.values() if self._opens(item, story)]:
            opened[0].opening = item if item.kind == kinds.E_HAPPENED else opened[0].opening
        elif (
            (item.kind in ROUTINE and appeal is None)
            or self._is_replay_detail(item)
            or self._is_implied(item)
            or self._is_aside(item)
        ):
            return
        elif not self.wording.clauses(item):
            if item.kind in AUTHORED and self._is_headline(item):
                self.headlines.append(item)
        elif item.kind in ROUTINE_ORDERS:
            self.orders.append(item)
        elif (story := self.crises.story_of(item)) is not None:
            is_ally = self.roster.is_member(item.who, item.day) and item.day >= self.roster.in_force
            if item.kind != kinds.E_NO_APPEAL or (is_ally and not self.roster.own_governments):
                story.items.append(item)
        else:
            self._file(item)

    def has_consequence(self, order: Item, told: list[Item]) -> bool:
        """Return whether an order for convoys or money set off one of the items that are told."""
        if order.kind not in TESTED_BY:
            return False
        state = self.timeline.names.states[order.first["whom"] if order.kind == kinds.E_LIFT_WITHDRAWN else order.who]
        later = (one for one in told if one.narrative and 0 <= one.day - order.day <= REACTION)
        entries = (self.script.entry(event) for one in later for event in (one.event, *self.triggers(one)))
        return any(one is not None and {TESTED_BY[order.kind], state} <= {*IDENTIFIER.findall(one.when or "")} for one in entries)

    def _is_aside(self, item: Item) -> bool:
        """Return whether an item is a minor event, or an appeal to another organisation that asked for and got only words."""
        if (appeal := item.matter.appeal) is not None:
            is_elsewhere = appeal.organisation != self.timeline.focus and appeal.who not in self.players
            return is_elsewhere and max(appeal.asked, appeal.granted) <= kinds.STATEMENT
        return self.script.is_minor(item) and not self.is_players(item)

    def _is_peripheral(self, story: Story) -> bool:
        """Return whether a crisis is minor or an outsider's, and brought no force, player's decision or member's new leader."""
        weighty = (kinds.E_MOBILISED, *OF_AN_EXPEDITION, *(LEADER_CHANGES if story.parties & self.roster.circle else ()))
        is_eventful = any(one.kind in weighty or (self.is_players(one) and not one.is_bought_vote) for one in story.items)
        is_outside = story.parties.isdisjoint({*self.roster.circle, *self.roster.own_governments, *self.players})
        is_asked = any(one.kind == kinds.E_APPEAL and one.first["organisation"] == self.timeline.focus for one in story.items)
        return (
            self.script.is_minor(story.opening) or (is_outside and is_asked and not self.script.thread(story.opening))
        ) and not is_eventful

    def _is_headline(self, item: Item) -> bool:
        """Return whether a scripted event or choice without a narrative belongs in a table."""
        entry = self.narratives.entry(item.event)
        if entry is None or item.kind == kinds.E_CHOSEN:
            return entry is not None
        is_told = entry.narrative or self.script.effects(item.event) & (TOLD_BY_THE_ENGINE | ROUTINE_EFFECTS)
        return not is_told and not self.narratives.is_left_out(item.event) and self._is_relevant(item)

    def _is_implied(self, item: Item) -> bool:
        """Return whether an item only repeats what an event, option or card of its day says in its author's words."""
        if item.kind not in (*IMPLIED, *LEADER_CHANGES):
            return False
        today = [one for one in self.collector.items if one.day == item.day and (one.card or one.serial < item.serial)]
        if item.kind in IMPLIED:
            is_voted = any(row["day"] == item.day for row in self.timeline.own(kinds.E_PASSED))
            is_transfer = item.kind == kinds.E_GARRISON_CHANGED and not self.wording.is_defection(item)
            return not (is_voted or is_transfer) and any(one.narrative for one in today)
        told = (one.event for one in today if one.narrative and one.kind == kinds.E_HAPPENED)
        return any(item.who in self.script.changing_leader(event) for event in told)

    def _is_replay_detail(self, item: Item) -> bool:
        """Return whether an item only shows how the record is replayed: a default, or a seat given ahead of its event."""
        if item.day >= self.timeline.replayed_until:
            return False
        if item.kind == kinds.E_SIGNED:
            today = (one for one in self.collector.items if one.day == item.day and one.narrative and one.rows)
            return any("sign" in self.script.effects(int(one.first["subject"])) for one in today)
        is_own = item.first["organisation"] == self.timeline.focus
        return item.kind == kinds.E_NO_APPEAL or (item.kind == kinds.E_JOINED and is_own and item.day < self.roster.in_force)

    @staticmethod
    def _opens(item: Item, story: Story) -> bool:
        rows = (story.record.opening, story.record.headline)
        return any(row is not None and row["serial"] == item.first["serial"] for row in rows)

    def _is_notable(self, story: Story) -> bool:
        focus = self.timeline.focus
        acted = {int(item.first["organisation"]) for item in story.items if item.matter.appeal or item.kind == kinds.E_MOBILISED}
        if story.record.target < 0:
            return False
        if story.is_peripheral:
            return focus in acted
        if any(one.kind in OF_AN_EXPEDITION and one.who in {*self.roster.circle, *self.players} for one in story.items):
            return True
        if focus in acted or (story.record.dead >= 1.0 and story.parties & self.players) or story.record.dead >= GREAT_WAR:
            return True
        is_near = bool(story.parties & self.roster.circle) and story.record.serial not in self.collector.elsewhere
        is_war = story.record.kind == kinds.AGGRESSION or (story.record.ended_on is None and story.record.kind in FOUGHT)
        if self.roster.own_governments:  # a country's article leaves its alliance's small business to the alliance's
            return is_near and (story.record.dead >= DEADLY or (is_war and story.record.ended_on is None))
        return is_near and (bool(acted) or story.record.dead >= 1.0 or is_war)

    def _file(self, item: Item) -> None:
        """Put an item that belongs to no crisis into its list, or drop it."""
        row, timeline = item.first, self.timeline
        if self.is_players(item):
            is_kept = not item.is_bought_vote  # outside a crisis, its sentence would not say what the vote was on
        elif item.kind in AUTHORED:
            is_kept = self._is_relevant(item)
        elif self._is_routine(item):
            is_kept = False
        elif item.kind == kinds.E_RENAMED:  # even before it joins, or the reader meets one state under two names
            is_kept = item.who in self.roster.circle
        elif row["organisation"] >= 0:
            is_kept = row["organisation"] == timeline.focus
        else:
            states = (int(one[side]) for one in item.rows for side in ("who", "whom")[: 1 if item.kind in LEADER_CHANGES else 2])
            is_kept = item.kind in NEW_MAP or self._is_of_its_government(item) or self._concerns(item, states)
        if is_kept:
            (self.successions if self._is_succession(item) else self.loose).append(item)

    def _is_succession(self, item: Item) -> bool:
        leading = {int(self.timeline.world.organisations["leading"][self.timeline.focus]), *self.roster.own_governments}
        if item.kind not in LEADER_CHANGES or item.who in self.players or len(item.rows) > 1:
            return False
        acts = (one for one in self.collector.items if one.kind == kinds.E_CHOSEN and one.who == item.who)
        soon = [one for one in acts if 0 <= one.day - item.day <= FIRST_ACT]
        if any(item.who in leading or "leader_changed" in self.script.links(one).reads for one in soon):
            return False
        is_orderly = self.wording.manner_of_exit(item) in (kinds.NO_EXIT, kinds.TERM_ENDED, kinds.VOTED_OUT, kinds.DIED)
        return bool(is_orderly and self.wording.change_of_leader(item)[1])

    def _is_of_its_government(self, item: Item) -> bool:
        """Return whether an item is about the organisation's own government."""
        return not self.roster.own_governments.isdisjoint(map(int, item.first[["who", "whom"]].item()))

    def _is_affair(self, event: int) -> bool:
        """Return whether a scripted event is the organisation's business.

        Nearly every event in a union's scenario shifts somebody's support for it. There, an event has to act on the union or
        to depend on it.
        """
        timeline = self.timeline
        if not self.roster.own_governments or not 0 <= event < len(timeline.names.events):
            return timeline.subject in self.script.named_by(event)
        entry = timeline.scenario.events[timeline.names.events[event]]
        own = {timeline.subject, *(timeline.names.states[state] for state in self.roster.own_governments)}
        effects = strings(entry.model_dump(mode="json", include={"do"}, exclude_unset=True), skip="shift")
        return not own.isdisjoint({*effects, *re.findall(r"[\w-]+", f"{entry.when} {entry.requires}")})

    def _concerns(self, item: Item, states: Iterable[int]) -> bool:
        return any(self.roster.concerns(state, item.day) for state in states)

    def _is_routine(self, item: Item) -> bool:
        row = item.first
        if item.kind == kinds.E_DEAL:  # trades of votes, gifts, and payments for a force that is not told
            return int(row["detail"]) % deals.TERM_BASE in (0, deals.YES, deals.NO, deals.SUPPORT, deals.TROOPS)
        if item.kind == kinds.E_LEADER_LEFT:
            return row["detail"] == kinds.TERM_ENDED and not self.wording.change_of_leader(item)[1]
        if item.kind in (kinds.E_BASE_OPENED, kinds.E_BASE_REFUSED):
            return not self.roster.concerns(item.who, item.day)
        if item.kind == kinds.E_SECRETARY:  # the table has them all; only a vacancy that was told needs its sequel
            recent = (one for one in self.loose if item.day - one.day <= FIRST_ACT)
            return not any(body.key == "vacancy" for one in recent for body in self.script.applied(one))
        if item.kind == kinds.E_DISPUTE_SETTLED:  # the reader has heard of a dispute only if it came to a crisis
            parties = {item.who, int(row["whom"])}
            return not any(one.fighters == parties and one.record.day < item.day for one in self.crises.by_serial.values())
        return item.kind in (*OF_A_CRISIS, kinds.E_GONE) or (item.kind == kinds.E_RENEWED and row["who"] < 0)

    def _is_relevant(self, item: Item) -> bool:
        """Return whether a scripted event or choice concerns the organisation or its members."""
        names, event = self.timeline.names, item.event
        named, effects = self.script.named_by(event), self.script.effects(event)
        text = item.narrative or item.matter.text or names.title(event, is_plain=False)
        states, is_about_others = self.script.states_in(named), bool(named & set(names.organisations))
        mentioned = [
            state for state in range(len(names.states))
            if any(form in text for form in self.timeline.inflections(self.timeline.state(state, item.day)))
        ]  # fmt: skip
        if "office" in effects and "chair" in named and effects <= {"office", "amend"}:
            return False
        if item.kind == kinds.E_CHOSEN or effects & {"split", "merge", "dissolve"}:
            return True
        if effects & {"leader", "leader_exit"} and not item.narrative:
            return not self.roster.circle.isdisjoint(self.script.changing_leader(event))
        if self.timeline.called(item.day).removeprefix("the ") in text or self._is_affair(event) or item.narrative:
            return True
        if is_about_others and effects <= {"observer", "partner", "lapse"}:
            return False
        return self._concerns(item, (*mentioned, *states)) or not (mentioned or is_about_others)
