"""Follow who leads each state in a run, and word the changes that no title reports."""

from math import ceil

import numpy as np

from sim.narration.history_phrases import LEADER_CHANGE, LEADER_EXITS, OF_LIVING_HISTORY
from sim.narration.invented_names import Name, NameInventor, spell
from sim.narration.sentences import EventContext
from sim.rules.vocab import history, kinds, theatre
from sim.rules.world.layout import World
from sim.scenario.models.card_logic.card_events import PREFIX
from sim.scenario.models.effects import EffectEntry, bodies, choice_in
from sim.scenario.models.effects.diplomacy import Leader, LeaderExit
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import Scenario
from sim.utils.language.translation import translate

FORCED = (kinds.OUSTED, kinds.DEPOSED)
LONGEST_YEAR = 366
"""Days of a year when terms are counted, so that a leap day does not start another."""


class Leaders:
    """The leader of each state.

    One whom a titled event installs without a `name` stays nameless, since the title may have one, unless the state has
    `generated` successors or `invented_names`.
    """

    def __init__(self, scenario: Scenario, names: Names, seed: int, world: World | None = None) -> None:
        """Begin on the scenario's first day, or with the tables `world` of a later one."""
        self.scenario, self.names, self.inventor = scenario, names, NameInventor(seed)
        self.governments = [entry.government for entry in scenario.states.values()]
        self.current: list[Name | None] = [entry.leader if entry else None for entry in self.governments]
        self.calendars = [entry.elections for entry in self.governments]
        self.terms = [(scenario.span.first.toordinal(), calendar.term) for calendar in self.calendars]
        """For each state, a day and the term that its leader was serving on it."""
        self.before_coup: dict[int, Name | None] = {}
        """Who returns if a state's junta is defeated."""
        self.left_on: dict[int, int] = {}
        self.defeated_on: dict[int, int] = {}
        self.unannounced = -1
        """The serial of the latest orderly arrival of a named leader whose event has no title, and so is minor."""
        self.script: np.record | None = None
        """The latest row of a scripted event or of a choice in one."""
        self.skipped: set[tuple[int, int, int]] = set()
        """The day, event and position of each effect that its `if` has skipped since that row."""
        if world is not None:
            self._catch_up(world)

    def _catch_up(self, world: World) -> None:
        """Apply the scripted changes that came before the chronicle's first row."""
        self.terms = [(int(world.now["day"][0]), term) for term in world.governments["term"].tolist()]
        fired = np.flatnonzero(world.events["fired"][: len(self.names.events)]).tolist()
        since = dict.fromkeys(range(len(self.current)), self.scenario.span.first.toordinal())
        for event in sorted(fired, key=lambda event: int(world.events["last_day"][event])):
            day, effects = int(world.events["last_day"][event]), self.scenario.events[self.names.events[event]].do
            changes = [(effect.guard, body) for effect in effects if isinstance(body := effect.body(), Leader | LeaderExit)]
            for guard, body in changes:
                state = self.names.state(body.state)
                if guard is None or world.states["leader_since"][state] == day:
                    # The tables do not say which of several conditional leaders it was.
                    is_known = guard is None or sum(other.state == body.state for _, other in changes) == 1
                    self.current[state], since[state] = body.name if isinstance(body, Leader) and is_known else None, day
        for state, day in since.items():
            if world.states["leader_since"][state] > day:
                self.current[state] = None

    def follow(self, context: EventContext) -> str:
        """Note a row of the chronicle. Return its sentence if it is a change of leader, or else ""."""
        row = context.row
        kind, state = int(row.kind), int(row.who)
        if kind in (kinds.E_HAPPENED, kinds.E_CHOSEN):
            self.script = row  # type: ignore[bad-assignment]
            self.skipped.clear()
        elif kind == kinds.E_EFFECT_SKIPPED:
            self.skipped.add((int(row.day), int(row.subject), int(row.detail)))
        elif kind == kinds.E_CRISIS_OPENED and row.detail == kinds.COUP:
            self.before_coup[state] = self.current[state]
        elif kind == kinds.E_OUTCOME and row.detail == theatre.TERRITORY_LOST:
            self.defeated_on[state] = int(row.day)
        elif kind == kinds.E_LEADER_LEFT:
            return self._leave(context)
        elif kind == kinds.E_REGIME:  # an autocrat's years count as no terms
            self.terms[state] = (int(row.day), self.terms[state][1])
        elif kind == kinds.E_LEADER:
            effect = self._effect_of(context)
            self.terms[state] = (int(row.day), effect.term if effect else 1)
            return self._arrive(context)
        return ""

    def has_left(self, row: np.record) -> bool:
        """Return whether the sentence on a predecessor's exit has already named the successor of this row."""
        return row.detail not in (kinds.NO_EXIT, *FORCED) and self.left_on.get(int(row.who)) == row.day

    def _leave(self, context: EventContext) -> str:
        row, state = context.row, int(context.row.who)
        if row.subject < 0 and row.value == 0.0 and row.detail not in (kinds.NO_EXIT, *FORCED):
            self.left_on[state] = int(row.day)
            is_party = row.detail == kinds.VOTED_OUT and self._is_last_term(state, int(row.day))
            return self._succeed(context, "party_voted_out" if is_party else kinds.EXITS[row.detail])
        text = self._exit_words(context, kinds.EXITS[row.detail])
        self.current[state] = None
        return text

    def _is_last_term(self, state: int, day: int) -> bool:
        """Return whether the term limit bars a state's leader from standing in an election on a day."""
        calendar, (since, term) = self.calendars[state], self.terms[state]
        return 0 < calendar.term_limit < term + ceil((day - since) / (LONGEST_YEAR * calendar.years))

    def _arrive(self, context: EventContext) -> str:
        row, state = context.row, int(context.row.who)
        if row.detail in FORCED:
            self.before_coup.pop(state, None)
            is_defeated = row.detail == kinds.OUSTED and self.defeated_on.get(state) == row.day
            return self._succeed(context, "defeated" if is_defeated else kinds.EXITS[row.detail])
        if row.detail == kinds.NO_EXIT:
            effect = self._effect_of(context)
            if effect is None and state in self.before_coup:
                self.current[state] = self.before_coup.pop(state)
                return self._format(context, "restored")
            if effect is not None and self._is_untitled(context):
                return self._install(context, effect)
            name, is_after_vacancy = effect.name if effect else None, row.subject >= len(self.names.events)
            government = self.governments[state]
            is_invented = is_after_vacancy or government.successors == "generated" or bool(government.invented_names)
            self.current[state] = name or (self._invent(context, kinds.NO_EXIT) if is_invented else None)
        return self._format(context, "arrives")

    def _is_untitled(self, context: EventContext) -> bool:
        """Return whether the latest scripted event has no text that could tell of its new leader."""
        is_chosen = self.script is not None and self.script.kind == kinds.E_CHOSEN
        return not is_chosen and not context.names.title(int(context.row.subject), is_plain=False)

    def _install(self, context: EventContext, effect: Leader) -> str:
        """Word the change of leader in an untitled event. Only one that is not of the record gets an invented name."""
        row, state = context.row, int(context.row.who)
        is_recorded = self.scenario.events[self.names.events[row.subject]].occurs == "conditioned"
        how = kinds.EXITS.index(effect.how or "none")
        if how in FORCED or not (effect.name or is_recorded):
            leaving = self._exit_words(context, kinds.EXITS[how]) if self.current[state] or effect.how else ""
            self.current[state] = effect.name or (None if is_recorded else self._invent(context, how))
            text = self._join(context, leaving) if leaving else self._format(context, "arrives")
            if text and effect.regime:
                regime = OF_LIVING_HISTORY["regime"][history.REGIMES.index(effect.regime)]
                text = translate(LEADER_CHANGE["regime"], context.language, text=text, regime=regime)
            return text
        self.current[state], self.unannounced = effect.name, int(row.serial)
        return self._format(context, "arrives")

    def _effect_of(self, context: EventContext) -> Leader | None:
        """Return the effect of an event, or of a card's hidden event, that has installed a leader; otherwise None."""
        row, script = context.row, self.script
        if not 0 <= row.subject < len(self.names.events):
            return None
        name, is_announced = (
            self.names.events[row.subject],
            script is not None and (script.day, script.subject) == (row.day, row.subject),
        )
        if not is_announced and not name.startswith(PREFIX):
            return None
        effects: list[EffectEntry] = list(self.scenario.events[name].do)
        if script is not None and script.kind == kinds.E_CHOSEN and (choice := choice_in(effects)) is not None:
            effects = list(list(choice.options.values())[script.detail].do)
        effects = [effect for index, effect in enumerate(effects) if (row.day, row.subject, index) not in self.skipped]
        state = self.names.states[row.who]
        return next((body for body in bodies(effects) if isinstance(body, Leader) and body.state == state), None)

    def _succeed(self, context: EventContext, how: str) -> str:
        leaving = self._exit_words(context, how)
        self.current[context.row.who] = self._invent(context, int(context.row.detail))
        return self._join(context, leaving)

    def _invent(self, context: EventContext, how: int) -> Name | None:
        government = self.governments[context.row.who]
        own = government.invented_names if government is not None else ()
        return self.inventor.invent(self.names.states[context.row.who], int(context.row.day), own, how not in FORCED)

    def _join(self, context: EventContext, leaving: str) -> str:
        successor = self._format(context, "succeeds") or translate(LEADER_CHANGE["nameless succeeds"], context.language)
        return f"{leaving}; {successor}"

    def _exit_words(self, context: EventContext, how: str) -> str:
        values = {"who": context.state(context.row.who), "exit": LEADER_EXITS[how]}
        return self._format(context, "leaves", how) or translate(LEADER_CHANGE["nameless leaves"], context.language, **values)

    def _format(self, context: EventContext, key: str, how: str = "none") -> str:
        """Fill in a template with the state and its present leader. Return "" if the leader has no name."""
        name, state = self.name_of(int(context.row.who), context.language), context.state(context.row.who)
        return name and translate(LEADER_CHANGE[key], context.language, who=state, name=name, exit=LEADER_EXITS[how])

    def name_of(self, state: int, language: str) -> str:
        """Return the name of a state's present leader, or "" if it is not known."""
        return spell(self.current[state], language)
