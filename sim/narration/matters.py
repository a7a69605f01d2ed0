"""Group the rows of the engine's chronicle into matters, and drop those that are minor or that a title covers.

A matter is what one line reports: an appeal with each instrument that failed and why, a force with its contributors, an exercise
with its absentees, or a treaty with all states that signed on one day. A scripted event's title stands for its effects.
"""

from dataclasses import dataclass, field

import numpy as np

from sim.narration.appeals import AppealSummary
from sim.narration.course_notes import GOES
from sim.narration.crises import OF_A_FORCE, rows_before
from sim.narration.names import state_in_sentence
from sim.narration.narrator import Narrator
from sim.narration.phrases import ONE_WITHDRAWN
from sim.narration.refusals import Ground, Refusal, refusal_of
from sim.narration.script import BRINGS, NAMES_ITSELF, WITHOUT_FIGHT, counterattacks, crises_off_land, effects_of
from sim.narration.sentences import script_text
from sim.rules.engine.run import Ruling
from sim.rules.vocab import kinds
from sim.rules.vocab.events import EVENTS
from sim.rules.vocab.theatre import GOVERNMENT_FALLEN
from sim.rules.world.layout import World
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import Scenario
from sim.scenario.voting_law import VotingLaw
from sim.utils.language.messages import Message, translatable
from sim.utils.language.translation import translate

VOTED = (
    kinds.E_SIGNED, kinds.E_SUSPENDED, kinds.E_EXPELLED, kinds.E_OBSERVER, kinds.E_PARTNER, kinds.E_STATUS_LAPSED,
    kinds.E_BASE_REFUSED,
)  # fmt: skip
"""Event kinds that follow on the same day from a council vote."""
IN, OUT = (kinds.E_JOINED, kinds.E_SEAT_INHERITED), (kinds.E_LEFT, kinds.E_EXPELLED)
SMALL = frozenset({
    kinds.E_CHAIR, kinds.E_SEIZED, kinds.E_PROTEST, kinds.E_RATIFIED, kinds.E_CASUS_FOEDERIS, kinds.E_PROPOSAL_OPENED,
    kinds.E_AID, kinds.E_APPLIED,
})  # fmt: skip
"""Event kinds that are routine or covered by another line. Only `run --all` shows them."""
TOGETHER = frozenset({
    kinds.E_SIGNED, kinds.E_NOT_SIGNED, kinds.E_RENEWED, kinds.E_NOT_RENEWED, kinds.E_JOINED, kinds.E_LEFT, kinds.E_OBSERVER,
    kinds.E_PARTNER, kinds.E_SESSION_BOYCOTTED, kinds.E_STOPPED_DUES, kinds.E_VOTE_LOST, kinds.E_FROZE, kinds.E_NOTICE,
    kinds.E_RATIFICATION_REFUSED,
})  # fmt: skip
"""Event kinds that are merged into one line when several states do the same on one day."""
ALARM = ("whom", "subject", "detail")
"""The fields that the rows of states which one deed has alarmed have in common."""
OF_AN_APPEAL = frozenset({
    kinds.E_APPEAL, kinds.E_ANSWERED, kinds.E_INADMISSIBLE, kinds.E_PASSED, kinds.E_FAILED, kinds.E_HOST_CONSENTED,
    kinds.E_HOST_REFUSED, kinds.E_MANDATE_GRANTED, kinds.E_MANDATE_REFUSED, kinds.E_WITHDRAWN, kinds.E_INSISTED, kinds.E_TABLED,
    kinds.E_UPHELD, kinds.E_REJECTED,
})  # fmt: skip
NOBODY_CAME = translatable({
    Ground.STAYED_HOME: "no member sends troops to {who} after all, and the decision of {whose} is not carried out",
    Ground.OVERTAKEN: "no troops reach {who}: the crisis ends first, and {whose} calls its force off",
    Ground.CALLED_OFF: "no troops reach {who}: {whose} calls its force off",
}, context="chronicle")  # fmt: skip
"""Templates for an approved force that never came. `STAYED_HOME` replaces the first if any member was asked for troops."""
STAYED_HOME = Message(
    "no member sends troops to {who} after all: {states} {states:sg=stays|pl=stay} at home", context="chronicle"
)
SEQUELS = (kinds.E_REGIME, kinds.E_REALIGNED, kinds.E_ALIENATED)
"""Event kinds that complete the line on a change of leader or on an exit."""
REMEMBERED = 100.0
"""Minimum number of deaths for reporting a conflict that is absorbed into a larger one."""
A_WEEK = 7


@dataclass
class Matter:
    """A group of engine chronicle `rows` that becomes one line. More rows may be added while it is open."""

    day: int
    rows: list[np.record]
    days_to_half: int = field(default=0, kw_only=True)
    """For a force, the days from the decision until half of it was in place."""
    text: str = ""
    is_open: bool = False
    appeal: AppealSummary | None = None
    is_folded: bool = False
    """Whether this is a conflict that was absorbed into a larger one."""
    is_within_war: bool = field(default=False, kw_only=True)
    """Whether this is the end of a fight whose two states remain at war."""
    states: list[int] = field(default_factory=list)
    """States to be listed after the event's title."""
    unions: dict[int, int] = field(default_factory=dict)
    """For a force: maps each state to the union whose single army it belonged to when the force set out."""
    sentence: str = ""
    """The narrator's words for its first row, if it has any."""
    motives: list[np.record] = field(default_factory=list)
    """For members that go: the `E_ALIENATED` rows that say why."""
    setbacks: list[np.record] = field(default_factory=list)
    """For a force: the rows of the members that were asked for troops and sent none, and that of its recall."""
    refusal: Refusal | None = None
    """For a force that never came: why not."""


def closed_on(matter: Matter) -> int | None:
    """Return the day on which the matter's appeal was answered, or None."""
    return matter.appeal.closed_on if matter.appeal is not None else None


class MatterGrouper:
    """Collects the `matters` of one run. Pass each row to `take`, in order."""

    def __init__(self, scenario: Scenario, names: Names, language: str = "en", seed: int = 0, world: World | None = None) -> None:
        """Prepare the chronicle of a scenario in a language.

        The run's `seed` decides invented names. `world` has the tables of its first day, if that is not the scenario's.
        """
        self.names, self.language = names, language
        self.narrator = Narrator(scenario, names, seed, world)
        self.law = VotingLaw(scenario, names, world)
        self.effects = effects_of(scenario, names)
        self.matters: list[Matter] = []
        self.rulings: dict[int, Ruling] = {}
        self.event: Matter | None = None
        self.brought: frozenset[int] = frozenset()
        self.crises: dict[int, np.record] = {}
        self.off_land = crises_off_land(scenario, names)
        self.counterattacks = counterattacks(scenario, names)
        self.of_unsimulated_war: set[int] = set()
        """Counterattacks in a war that the scenario only narrates, and which their outcomes therefore do not end."""
        self.gone: dict[int, int] = {}
        """The day on which a state last changed its leader."""
        self.fallen: set[int] = set()
        """Crises whose outcome is already reported, because the government's fall was reported with its successor."""
        self.fought_over: set[int] = set()
        """Crises over territory that belongs to no member and has no agreed border."""
        self.efforts: set[tuple[int, int]] = set()
        """The (mediator, party) pairs already reported."""
        self.elsewhere: set[int] = set()
        """Crises on territory that belongs to no state in the scenario. Their outcomes are not reported."""
        self.over: dict[int, int] = {}
        """The last day of each crisis that has ended, by its serial."""
        self.ratified_on = 0
        """The last day on which members were asked to ratify a new charter."""
        self.place = -1
        frozen = np.argwhere(world.seats["status"] == kinds.FROZEN).tolist() if world is not None else []
        self.frozen = frozenset((organisation, state) for organisation, state in frozen)
        self.forces: dict[int, tuple[int, int]] = {}
        """The organisation and the host of each force in the field, by its serial."""
        self.armies = {
            names.organisation(name): {names.state(state) for state, seat in entry.members.items() if seat.status == "member"}
            for name, entry in scenario.organisations.items()
            if entry.one_army
        }
        """The members of each organisation that has a single army."""
        self.said: set[tuple[int, int]] = set()
        """The (kind, crisis serial) pairs already reported, of kinds shown once per crisis: its end, or the lack of an appeal."""
        self.patrons: set[tuple[int, int]] = set()
        """The crises in which a patron has sent troops of its own, each with that state."""
        for row in rows_before(world) if world is not None else ():
            if row.kind == kinds.E_CRISIS_OPENED:
                self.note_crisis(row)

    def note_crisis(self, row: np.record) -> None:
        """Note the opening of a crisis, and the kind of territory that its scripted event gives it."""
        self.crises[int(row.subject)], event = row, int(row.event)
        if row.whom < 0 and event in self.off_land:
            self.elsewhere.add(int(row.subject))
        if event in self.counterattacks and row.whom >= 0 and not self.narrator.is_within_war(row):
            self.of_unsimulated_war.add(int(row.subject))
        if self.off_land.get(event) is False:
            self.fought_over.add(int(row.subject))

    def add(self, row: np.record, text: str = "", is_open: bool = False) -> Matter:
        """Start a new matter with a row."""
        self.matters.append(Matter(int(row.day), [row], text, is_open))
        return self.matters[-1]

    def take(self, row: np.record) -> None:
        """Process one row of the engine's chronicle: start a matter, add the row to one, or drop it."""
        kind, self.names = int(row.kind), self.names.with_renames((row,))
        self.law.follow(row)
        if int(row.organisation) in self.armies and kind in (*IN, *OUT):
            members = self.armies[int(row.organisation)]
            members.add(int(row.who)) if kind in IN else members.discard(int(row.who))
        if kind in (kinds.E_LEADER, kinds.E_LEADER_LEFT):
            self.gone[int(row.who)] = int(row.day)
        if kind in (kinds.E_OCCUPIED, kinds.E_LIBERATED):  # it says more than the transfer of the land
            self.matters = [one for one in self.matters if all(one is not land for land in self.today(row, kinds.E_LAND)[:1])]
        sentence = self.narrator.follow_as_clause(row, self.names, self.language)
        if kind == kinds.E_HAPPENED:
            self.take_event(row, sentence)
        elif kind in (kinds.E_LEADER, kinds.E_LEADER_LEFT, kinds.E_COUP_FAILED):
            is_scripted = row.detail == kinds.NO_EXIT if kind == kinds.E_LEADER else row.subject >= 0
            is_named = kind == kinds.E_LEADER and self.narrator.leaders.has_left(row)
            if sentence and not is_named and not (is_scripted and (self.is_said(row) or self.is_unannounced(row))):
                self.add(row).sentence = sentence
        elif kind == kinds.E_SECRETARY and sentence and not self.is_said(row):
            self.add(row).sentence = sentence
        elif (kind in SEQUELS and self.take_sequel(row)) or (kind == kinds.E_CHOSEN and self.take_choice(row)):
            return
        elif kind == kinds.E_CRISIS_OPENED and not self.is_said(row):
            self.crises[int(row.subject)] = row
            self.add(row).sentence = sentence
        elif self.is_said(row) and not (kind == kinds.E_OUTCOME and self.is_within_war(row)):
            return  # an event that ends one fight does not say that the war goes on
        elif self.is_small(row) or (kind in OF_AN_APPEAL and self.take_appeal(row)):
            return
        elif kind in OF_A_FORCE:
            self.take_force(row)
        elif kind in (kinds.E_CRISIS_ENDED, kinds.E_NO_APPEAL) and (kind, int(row.subject)) in self.said:
            return
        elif kind in (kinds.E_EXERCISE_BOYCOTTED, kinds.E_EXERCISE):
            self.take_exercise(row)
        elif kind in (kinds.E_ALARMED, kinds.E_COURTED):
            same = [one for one in self.today(row, kind) if all(one.rows[0][key] == row[key] for key in ALARM)]
            same[0].rows.append(row) if same else self.add(row)
        elif kind in TOGETHER and row.who >= 0 and (same := self.today(row, kind)):
            same[0].rows.append(row)
        else:
            self.said.add((kinds.E_CRISIS_ENDED if kind == kinds.E_OUTCOME else kind, int(row.subject)))
            if kind == kinds.E_OUTCOME and row.detail == GOVERNMENT_FALLEN:
                if 0 <= row.day - self.gone.get(int(row.who), 0) <= A_WEEK:
                    self.fallen.add(int(row.subject))
            if kind == kinds.E_OUTCOME:  # it may come a day after the crisis has ended, and says more
                ended = (kinds.E_CRISIS_ENDED, row.subject)
                self.matters = [one for one in self.matters if (one.rows[0].kind, one.rows[0].subject) != ended]
            matter = self.add(row, is_open=kind == kinds.E_CRISIS_ENDED)
            matter.is_within_war = kind == kinds.E_OUTCOME and self.is_within_war(row)

    def is_small(self, row: np.record) -> bool:
        """Return whether a row is too minor to report."""
        kind, seat = int(row.kind), (int(row.organisation), int(row.who))
        if kind == kinds.E_POLL:  # the yearly opinion reading belongs to no event
            return row.subject <= 0 or row.subject != self.place
        if kind in (kinds.E_FROZE, kinds.E_UNFROZE):
            self.frozen = self.frozen | {seat} if kind == kinds.E_FROZE else self.frozen - {seat}
        if kind in (kinds.E_SESSION_BOYCOTTED, kinds.E_EXERCISE_BOYCOTTED):
            return seat in self.frozen  # the freeze was already reported
        if kind == kinds.E_APPEARED:  # the split has its own line
            return any(one.rows[0].kind == kinds.E_SPLIT and one.rows[0].who == row.who for one in self.matters[-1:])
        if kind == kinds.E_AMENDED:
            return row.who >= 0  # a proposer scaled down its request; the response line gives the result
        if kind in VOTED:
            votes = (*self.today(row, kinds.E_PASSED), *self.today(row, kinds.E_FAILED))
            return any(one.rows[0].who == row.who for one in votes)
        if kind == kinds.E_MEDIATED:  # mediation over many months is reported once
            effort = (int(row.who), int(row.whom))
            is_known = effort in self.efforts
            self.efforts.add(effort)
            return is_known
        if kind == kinds.E_BROUGHT_HOME:  # a republic in a single army has no troops of its own
            return any(int(row.who) in members for members in self.armies.values())
        if kind == kinds.E_TROOPS_SENT and row.organisation >= 0:
            self.patrons.add((int(row.subject), int(row.who)))
        if kind == kinds.E_TROOPS_ARRIVED:  # like a council's force, a patron's own has one line
            return (int(row.subject), int(row.who)) in self.patrons
        if kind == kinds.E_EXERCISE_CANCELLED:
            return seat in self.frozen
        if kind in (kinds.E_CRISIS_ENDED, kinds.E_OUTCOME):
            return self.goes_on(row) or int(row.subject) in self.elsewhere
        if kind == kinds.E_CEASEFIRE:  # on one front only; its outcome has a line
            return self.is_within_war(row)
        if kind == kinds.E_INADMISSIBLE:
            return row.subject <= 0  # a government considered a move that the charter does not provide for
        return kind in SMALL or EVENTS[kind].is_quiet

    def is_within_war(self, row: np.record) -> bool:
        """Return whether a row is about one fight of a war that goes on."""
        return int(row.subject) in self.of_unsimulated_war or self.narrator.is_within_war(row)

    def goes_on(self, row: np.record) -> bool:
        """Mark a crisis as ended, and return whether other fighting between the same two states makes its end no news.

        Conflicts absorbed by a new war on its first day are reported together in one line. Any other war's outcome is news.
        """
        ended = self.crises.get(int(row.subject), row)
        self.over.setdefault(int(row.subject), int(row.day))
        if ended.whom < 0:
            return False
        both = {int(ended.who), int(ended.whom)}
        others = [one for serial, one in self.crises.items() if serial not in self.over and {int(one.who), int(one.whom)} == both]
        others = [one for one in others if one.detail not in WITHOUT_FIGHT]
        is_absorbed = any(one.day == row.day for one in others)
        if row.kind == kinds.E_OUTCOME and row.value >= REMEMBERED and is_absorbed:
            swallowed = [one for one in self.today(row, kinds.E_OUTCOME) if one.is_folded]
            if swallowed:
                swallowed[0].rows[0].value += row.value
            else:
                self.add(row.copy()).is_folded = True
        if row.kind == kinds.E_OUTCOME and ended.detail == kinds.AGGRESSION:
            return is_absorbed
        reported = [one.rows[0] for one in self.today(row, kinds.E_OUTCOME)] if ended.detail == kinds.BORDER_CLASH else []
        return bool(others) or any({int(one.who), int(one.whom)} == both for one in reported)

    def today(self, row: np.record, kind: int) -> list[Matter]:
        """Return the matters of the row's day and organisation that began with a row of this kind."""
        found = []
        for matter in reversed(self.matters):
            if matter.day != row.day:
                break
            first = matter.rows[0]
            if first.kind == kind and first.organisation == row.organisation and not matter.text:
                found.append(matter)
        return found

    def is_unannounced(self, row: np.record) -> bool:
        """Return whether a row installs a leader by an event that its author left without a title, as too minor to report."""
        return bool(row.kind == kinds.E_LEADER and row.serial == self.narrator.leaders.unannounced)

    def take_sequel(self, row: np.record) -> bool:
        """Add a new regime or a turn to the day's change of leader, or a motive to a member's exit. Return False without one."""
        is_motive = row.kind == kinds.E_ALIENATED
        causes = GOES if is_motive else (kinds.E_LEADER, kinds.E_LEADER_LEFT)
        for matter in (one for one in reversed(self.matters) if one.day >= row.day - 1 and not one.text):
            if any(one.kind in causes and one.who == row.who for one in matter.rows):
                (matter.motives if is_motive else matter.rows).append(row)
                return True
        return False

    def take_event(self, row: np.record, sentence: str = "") -> None:
        """Process a scripted event: add its title or `sentence`, and note which of the following rows that covers."""
        place = int(row.subject)
        effects = self.effects[place] if place < len(self.effects) else frozenset()
        title = sentence or self.names.title(place, self.language, bool(row.detail))
        self.event, self.brought, self.place = None, frozenset(), place
        is_repeat = self.narrator.repeats_headline(row, self.names) and not sentence and "choice" not in effects
        if title and not is_repeat and not effects & set(NAMES_ITSELF):
            self.event = self.add(row, title)
            self.brought = frozenset(kind for effect in effects for kind in BRINGS.get(effect, ()))
            self.event.is_open = "choice" in effects
            if "renewal" in effects:
                self.ratified_on = int(row.day) + 1
            if "office" in effects:  # the regular rotation came earlier on the same day
                turn = (kinds.E_SECRETARY, kinds.E_CHAIR)
                self.matters = [one for one in self.matters if one.day != row.day or one.rows[0].kind not in turn]

    def is_said(self, row: np.record) -> bool:
        """Return whether the title of today's event already covers this row. Several signatories are listed after the title."""
        if self.event is None or self.event.day != row.day or int(row.kind) not in self.brought:
            return False
        if row.kind == kinds.E_CRISIS_OPENED:
            self.note_crisis(row)
        elif row.kind in (kinds.E_CRISIS_ENDED, kinds.E_OUTCOME):
            self.over.setdefault(int(row.subject), int(row.day))
        if row.kind in TOGETHER:
            self.event.states.append(int(row.who))
        return True

    def take_appeal(self, row: np.record) -> bool:
        """Process a row about help in a crisis. Return False if the motion is about something else."""
        kind, serial, crisis = int(row.kind), int(row.subject), int(row.crisis)
        if kind == kinds.E_INADMISSIBLE and row.detail == kinds.HEARD_ELSEWHERE:
            return False  # the appeal is before the other organisation
        if crisis not in self.crises:
            return False
        if kind == kinds.E_APPEAL:  # a state that has asked once is not said to have kept silent
            self.said.add((kinds.E_NO_APPEAL, crisis))
        of_it = [one for one in self.matters if one.appeal is not None and one.appeal.crisis == crisis]
        matter = next((one for one in reversed(of_it) if one.is_open or closed_on(one) == row.day), None)
        if matter is None or kind in (kinds.E_APPEAL, kinds.E_TABLED):
            matter = self.add(row, is_open=True)
            matter.appeal = AppealSummary(crisis, row, self.names, self.language)
        assert matter.appeal is not None
        if kind == kinds.E_WITHDRAWN and (ruling := self.rulings.get(serial)) is not None:
            motion, states = (int(ruling.ruling.organisation), int(ruling.ruling.matter)), range(len(self.names.states))
            matter.appeal.vetoes[serial] = [state for state in states if self.law.can_block(*motion, state)]
        if matter.is_open:
            matter.appeal.take(row, self.rulings.values())
            matter.is_open = matter.appeal.closed_on is None
        return True

    def take_choice(self, row: np.record) -> bool:
        """Add a government's choice to its event's line. Return False if the event has no title."""
        asked = [one for one in self.matters if one.is_open and one.rows[0].kind == kinds.E_HAPPENED]
        matter = next((one for one in asked if one.rows[0].subject == row.subject), None)
        if matter is not None:
            matter.is_open = False
            answer = script_text(self.names, "options", int(row.subject), int(row.detail), self.language)
            if answer:
                values = {"title": matter.text, "who": self.state(row.who), "option": answer}
                matter.text = translate("{title}; {who} chooses: {option}", self.language, **values)
        return matter is not None

    def take_force(self, row: np.record) -> None:
        """Process a row about a force: its deployment with all contingents, or its withdrawal."""
        same = [one for one in self.matters if one.is_open and one.rows[0].kind == kinds.E_MOBILISED]
        matter = next((one for one in same if one.rows[0].subject == row.subject), None)
        if row.kind == kinds.E_MOBILISED:
            self.forces[int(row.subject)] = (int(row.organisation), int(row.who))
            self.add(row, is_open=True).unions = {state: union for union, members in self.armies.items() for state in members}
        elif row.kind in (kinds.E_RAPID_FORCE_FIRST, kinds.E_BROUGHT_HOME):
            self.add(row)
        elif row.kind == kinds.E_ARRIVED and matter is not None:
            matter.rows.append(row)
        elif row.kind in (kinds.E_CONTRIBUTION_REFUSED, kinds.E_LEAVING) and matter is not None:
            matter.setbacks.append(row)
        elif row.kind == kinds.E_HALF_STRENGTH and matter is not None:
            matter.days_to_half = int(row.value)
        elif row.kind == kinds.E_GONE:
            self.forces.pop(int(row.subject), None)
            if matter is not None:
                matter.is_open = False
                if self.take_absence(matter, row):
                    return
            withdrawal = self.add(row)
            if (row.organisation, row.who) in self.forces.values():
                withdrawal.sentence = translate(ONE_WITHDRAWN, self.language, who=self.state(row.who), whose=self.called(row))

    def take_absence(self, matter: Matter, gone: np.record) -> bool:
        """Word why a force that is `gone` never came. Return False if some of it did."""
        ended = self.over.get(int(matter.rows[0].crisis))
        is_over = ended is not None and bool(ended <= (matter.setbacks or [gone])[-1].day)
        refusal = matter.refusal = refusal_of(force=[*matter.rows, *matter.setbacks, gone], is_over=is_over)
        if refusal is not None:
            template, states = NOBODY_CAME[refusal.ground], refusal.state_names(self.names, self.language)
            values = {"who": self.state(gone.who), "whose": self.called(gone), "states": states}
            matter.text = translate(STAYED_HOME if states else template, self.language, **values)
        return refusal is not None

    def take_exercise(self, row: np.record) -> None:
        """Process a row about an exercise, grouping it with the absentees."""
        same = [
            one
            for one in self.matters[-1:]
            if one.rows[-1].kind == kinds.E_EXERCISE_BOYCOTTED and one.day == row.day and one.rows[-1].subject == row.subject
        ]
        if same:
            same[0].rows.append(row)
        else:
            self.add(row)

    def state(self, index: int) -> str:
        """Return the display name of a state."""
        return state_in_sentence(self.names, index, self.language)

    def called(self, row: np.record) -> str:
        """Return the name that the row's organisation had on that day."""
        return self.names.called(int(row.organisation), int(row.day), self.language)
