"""Compile a scenario's cards: their conditions and effects as instructions, and their map locations.

The instructions are separate from the script's because cards are used only in games, never in a batch.
"""

from collections.abc import Iterator, Mapping, Sequence
from types import MappingProxyType
from typing import NamedTuple

from sim.rules.script import opcodes
from sim.rules.script.opcodes import A_NUMBER, A_TRUTH
from sim.rules.vocab.cards import ALLIANCE, ANSWERED, ASKED, BASE, CAPITAL, EDGE, LEADER, LEFT, ME, ROLES, WHOM, asked_kind
from sim.scenario.bytecode.compile_script import to_diagnostic
from sim.scenario.bytecode.expression_history import HISTORY
from sim.scenario.bytecode.expressions import compile_condition
from sim.scenario.errors import ScenarioError, did_you_mean, quote
from sim.scenario.models.card_logic import card_conditions
from sim.scenario.models.card_logic.card_events import needs_event
from sim.scenario.models.cards import CardEntry, OutcomeEntry
from sim.scenario.models.crises import CrisisEffect
from sim.scenario.models.effects import unconditional
from sim.scenario.models.effects.base import Encoder
from sim.scenario.models.effects.deals import Promise
from sim.scenario.models.effects.entry import EffectEntry
from sim.scenario.models.effects.operands import listed
from sim.scenario.models.encoder import Instruction, Lookup, ScriptError
from sim.scenario.models.fronts import capital_ids
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import Scenario
from sim.scenario.models.triggers import RateEntry
from sim.scenario.reader.document import KeyPath
from sim.scenario.reader.merged_source import MergedSource

Key = tuple[str, ...]
"""A part of a card: `()` for its own condition, or the path to a condition or to a list of effects."""
PRESUMES: Key = ("presumes",)
TRIGGER: Key = ("when",)


class Spot(NamedTuple):
    """A card's map location: a name, and longitude and latitude in degrees."""

    name: str
    longitude: float
    latitude: float


class CompiledCard(NamedTuple):
    """The first row of each condition and list of effects of a card, and the errors found in it."""

    card: CardEntry
    parts: Mapping[Key, int]
    missteps: tuple[ScriptError, ...]


class CardLookup(Lookup):
    """A lookup that remembers the states that it has resolved."""

    def __init__(self, scenario: Scenario, names: Names) -> None:
        super().__init__(scenario, names)
        self.states: dict[str, None] = {}

    def place(self, sort: str, name: str | None, path: KeyPath) -> int:
        """See `Lookup.place`."""
        found = super().place(sort, name, path)
        if sort == "state" and name is not None and found >= 0:
            self.states[name] = None
        return found


class Deck:
    """Compiles cards for one government. A card is compiled when it is first needed for the state that it is about."""

    def __init__(self, scenario: Scenario, names: Names, state: str, first_row: int = 1) -> None:
        """Start an empty deck for the government `state`, whose instructions are numbered from `first_row`."""
        self.lookup, self.state, self.first_row = CardLookup(scenario, names), state, first_row
        self.scenario = scenario
        self.rows: list[Instruction] = []
        self.history_calls: list[tuple[str, ...]] = []
        self.placeholders: dict[int, list[tuple[int, Instruction]]] = {}
        """By the first row of a guard, the number and content of its rows that stand for one of `history_calls`."""
        self._compiled: dict[tuple[str, str, int], CompiledCard] = {}

    def compiled(self, name: str, card: CardEntry, whom: str) -> CompiledCard:
        """Return a card as compiled for the state `whom`."""
        key = name, whom, id(card)  # a saved game may bring its own version of a card
        if key not in self._compiled:
            self.bind(whom)
            parts = dict(self._compile(("cards", name), card))
            self._compiled[key] = CompiledCard(card, parts, tuple(self.lookup.missteps))
            self.lookup.missteps.clear()
        return self._compiled[key]

    def bind(self, whom: str) -> None:
        """Let `me`, `whom`, `alliance` and `leader` stand for their ids."""
        scenario = self.scenario
        focus = scenario.organisations.get(scenario.focus)  # an unknown one is reported with the other references
        leader = (focus.leading if focus else None) or self.state
        states = {ME: self.state, LEADER: leader} | ({WHOM: whom} if whom else {})
        self.lookup.aliases = {("state", word): state for word, state in states.items() if word not in scenario.states}
        if ALLIANCE not in scenario.organisations:
            self.lookup.aliases["organisation", ALLIANCE] = scenario.focus
        shared = [name for name, base in scenario.bases.items() if {base.host, base.holder} == {self.state, whom}]
        if shared and BASE not in scenario.bases:  # the last is the most recent in a list by date
            self.lookup.aliases["base", BASE] = min(reversed(shared), key=lambda name: scenario.bases[name].until is not None)

    def _put(self, rows: list[Instruction]) -> int:
        self.rows += rows
        return self.first_row + len(self.rows) - len(rows)

    def _condition(self, text: str, path: KeyPath, sorts: tuple[str, ...] = (A_TRUTH,)) -> list[Instruction]:
        return compile_condition(text, self.lookup, path, sorts)

    def compile_guard(self, text: str, path: KeyPath) -> list[Instruction]:
        """Compile a condition that may read the game's history. Effects may not, because they are replayed without it."""
        self.lookup.history_calls = self.history_calls
        rows = self._condition(text, path)
        self.lookup.history_calls = None
        return rows

    def _put_guard(self, path: KeyPath, condition: str) -> int:
        rows = self.compile_guard(condition, path)
        first = self._put(rows)
        self.placeholders[first] = [(line, row) for line, row in enumerate(rows, first) if row.op == HISTORY]
        return first

    def _compile(self, path: KeyPath, card: CardEntry) -> Iterator[tuple[Key, int]]:
        for where, written_at, condition in list_guards(card):
            yield tuple(map(str, where)), self._put_guard((*path, *written_at), condition)
        if card.trigger is not None:
            yield TRIGGER, self._put(self._condition(card.trigger, (*path, "when")))
        if isinstance(card.hazard, RateEntry):
            if card.hazard.condition is not None:
                yield TRIGGER, self._put(self._condition(card.hazard.condition, (*path, "hazard", "if")))
            if card.hazard.times is not None:  # only for its errors: the hidden event evaluates it
                self._condition(card.hazard.times, (*path, "hazard", "times"), (A_NUMBER,))
        effects: list[tuple[KeyPath, Sequence[EffectEntry]]] = [(("leave",), card.leave.do)]
        effects += [(where, outcome.do) for where, outcome in _list_outcomes(card)]
        for where, written in effects:
            if written:
                known, self.lookup.states = len(self.lookup.missteps), {}
                yield (*map(str, where), "do"), self._effects(written, (*path, *where, "do"))
                facts = [*(f"not ended({state})" for state in self.lookup.states), *implied_facts(written)]
                if facts and len(self.lookup.missteps) == known:
                    yield (*map(str, where), "facts"), self._put(self._condition(" and ".join(facts), path))
        for answer, entry in card.answers.items():
            promise = entry.promise
            if promise is not None and self.lookup.number("state", promise.to) not in (
                -1,
                self.lookup.number("state", self.state),
            ):
                encoder = CardEncoder(self.lookup)
                Promise.model_construct(giver=self.state, to=promise.to, give=promise.give, months=promise.months).encode(encoder)
                yield ("answers", answer, "taken", "do"), self._put([*encoder.rows, Instruction(opcodes.END)])
        if self.lookup.number("state", card.speaker.of or "") >= 0:
            yield ("facts",), self._put(self._condition(f"present({card.speaker.of})", path))

    def _effects(self, effects: Sequence[EffectEntry], path: KeyPath) -> int:
        encoder = CardEncoder(self.lookup, put=self._put, compiled=self._condition)
        for index, effect in enumerate(effects):
            encoder.path = (*path, index, effect.key())
            if not needs_event(effect.key(), vars(effect.body())):
                needed = dict(self.lookup.states)
                effect.encode(encoder, path, index)
                if effect.guard is not None:  # the answer does not depend on the states of an optional effect
                    self.lookup.states = needed
            elif path[1] not in self.lookup.scenario.cards:  # only a scenario's own cards get hidden events
                encoder.misstep("effect-on-a-card", f"`{effect.key()}` needs an event, which a generic card cannot have")
        if encoder.later:
            encoder.misstep("later-in-option", "this effect expires, so `card_events.WITH_KEYS` has to list it")
        return self._put([*encoder.rows, Instruction(opcodes.END)])


def _list_outcomes(card: CardEntry) -> Iterator[tuple[KeyPath, OutcomeEntry]]:
    for name, answer in card.answers.items():
        for way, outcome in (("works", answer.works), ("fails", answer.fails)):
            if outcome is not None:
                yield ("answers", name, way), outcome


def list_guards(card: CardEntry) -> Iterator[tuple[KeyPath, KeyPath, str]]:
    """Yield the path of each part of a card that has a condition, the path of that condition, and its text."""
    for where, part in (*card.list_guarded(), *_list_outcomes(card)):
        if part.when is not None:
            yield where, (*where, "if"), part.when
    if card.presumes is not None:
        yield PRESUMES, PRESUMES, card.presumes


def list_named_answers(card: CardEntry) -> Iterator[tuple[KeyPath, str, str]]:
    """Yield the path within a card, the other card and the answer for each answer that it follows or asks about."""
    for _, path, condition in list_guards(card):
        yield from ((path, other, answer) for other, answer in card_conditions.ANSWERED.findall(condition))
    if (follows := card.follows) is not None:
        yield from ((("after", "card"), follows.card, answer) for answer in follows.after)


def implied_facts(effects: Sequence[EffectEntry]) -> Iterator[str]:
    """Yield the conditions without which some effects would do nothing."""
    for effect in unconditional(effects):
        key, body = effect.key(), vars(effect.body())
        if key in ("enlist", "intensify", "end_crisis"):
            yield f"crisis_open({body['of']})"
        elif key == "base":
            yield f"{'not ' if body['state'] == 'open' else ''}base_open({body['base']})"
        elif key == "ask_base":
            yield f"not base_open({body['base']})"
        elif key in ("propose", "propose_amendment"):
            yield f"member({body['by']}, {body['organisation']}) and in_force({body['organisation']})"
            yield f"members({body['organisation']}) >= 2"
        elif key == "send_troops":
            able = (
                f"active_military({one}) > troops_abroad({one}) and not troops_at_home({one})" for one in listed(body["sender"])
            )
            yield f"({' or '.join(able)})"
            if body["of"] or body["side"] == "challenger":
                yield f"crisis_open({body['of']})" if body["of"] else f"crises({body['to']}) > 0"
        elif key == "recall_troops":
            yield " + ".join(f"troops_abroad({one})" for one in listed(body["state"])) + " > 0"
        elif key == "settle":
            yield "not at_war({}, {})".format(*body["between"])


class CardEncoder(Encoder):
    """Encodes effects that belong to no event."""

    def ground(self, crisis: CrisisEffect) -> int:
        """Return -1: a crisis that needs no event is fought over the default places, like a generated one."""
        return -1


def compile_cards(
    scenario: Scenario, names: Names, written: MergedSource | None = None, more: Mapping[str, CardEntry] = MappingProxyType({})
) -> None:
    """Validate the scenario's cards and the generic cards `more` by compiling each for one of its governments.

    Raises:
        ScenarioError: With every error in the conditions, effects, orders and locations.
    """
    every, towns = {**more, **scenario.cards}, towns_of(scenario) if scenario.cards else {}
    missteps: list[ScriptError] = []
    for name, card in every.items():
        path: KeyPath = ("cards", name)
        state = next((one for one in card.seats if one in scenario.states), names.states[0])
        deck = Deck(scenario, names, state)
        other = next((one for one in names.states if one != state), state)
        if card.about in ("guest", "host"):
            pairs = [(base.host, base.holder) for base in scenario.bases.values() if state in (base.host, base.holder)]
            other = next((one for pair in pairs for one in pair if one != state and one in scenario.states), other)
        whom = card.about if card.about in scenario.states else other if card.about or card.follows or asked_kind(name) else ""
        deck.lookup.missteps += deck.compiled(name, card, whom).missteps
        check_names(card, path, deck.lookup)
        missteps += [*map(explain_whom, deck.lookup.missteps), *answers_unknown(card, path, every)]
        if name in scenario.cards:
            missteps += nothing_asked(name, card, path)
            own = scenario.bookmarks[card.bookmark].places if card.bookmark in scenario.bookmarks else {}
            if card.place not in (*own, *towns, CAPITAL, EDGE):
                message = f"neither the bookmark nor a state has a place {quote(card.place)}"
                add = f"add it to bookmarks.{card.bookmark}.places as [longitude, latitude]"
                near = did_you_mean(card.place, [*own, *towns])
                hint = f"{near} Otherwise {add}" if near else f"{add}, or write `{CAPITAL}`"
                missteps.append(ScriptError("unknown-town", (*path, "place"), message, hint))
    if missteps:
        raise ScenarioError(to_diagnostic(misstep, written) for misstep in missteps)


def explain_whom(misstep: ScriptError) -> ScriptError:
    """Add the remedy to the error for `whom` on a card that is about no state."""
    if misstep.message.endswith(quote(WHOM)):
        return misstep._replace(suggestion="name a state or a role under the card's own key `whom`")
    return misstep


def check_names(card: CardEntry, path: KeyPath, lookup: Lookup) -> None:
    """Report the unknown ids that a card has outside its conditions and effects."""
    if card.whom is not None and card.whom not in ROLES and card.whom not in lookup.scenario.states:
        hint = did_you_mean(card.whom, [*ROLES, *lookup.scenario.states]) or f"the roles are {', '.join(ROLES)}"
        lookup.missteps.append(
            ScriptError("unknown-state", (*path, "whom"), f"there is no state or role {quote(card.whom)}", hint)
        )
    lookup.place("state", card.speaker.of, (*path, "speaker", "of"))
    for key, sort in (("state", "state"), ("other", "state"), ("organisation", "organisation"), ("crisis", "event")):
        lookup.place(sort, getattr(card.on, key, None), (*path, "on", key))
    if isinstance(card.after, str) and lookup.place("event", card.after, (*path, "after")) < 0:
        if isinstance(other := lookup.scenario.cards.get(card.after), CardEntry):
            answers = ", ".join(other.answers)
            hint = f"it is a card: write `after: {{card: {card.after}, answers: [{answers}], delay: 1}}`"
            lookup.missteps[-1] = lookup.missteps[-1]._replace(suggestion=hint)
    for name, answer in card.answers.items():
        where, order = (*path, "answers", name), answer.order
        if answer.promise is not None:
            lookup.place("state", answer.promise.to, (*where, "promise", "to"))
        if order is None:
            continue
        needs_whom = order.kind in ("pay", "press") or (order.kind == "mediate" and order.of is None)
        lookup.place("state", order.whom or (WHOM if needs_whom else None), (*where, "order", *(["whom"] if order.whom else [])))
        lookup.place("organisation", order.organisation, (*where, "order", "organisation"))
        if lookup.place("event", order.of, (*where, "order", "of")) >= 0 and order.kind == "choose":
            options = lookup.options(order.of or "")
            if order.option not in options:
                message = f"{order.of} offers no choice with an option {quote(order.option)}"
                hint = f"its options are {', '.join(options)}" if options else None
                lookup.missteps.append(ScriptError("unknown-name", (*where, "order"), message, hint))


def spot_of(scenario: Scenario, card: CardEntry) -> Spot | None:
    """Return the fixed map location of a card, or None if that depends on the state that it is about."""
    own = scenario.bookmarks[card.bookmark].places if card.bookmark in scenario.bookmarks else {}
    return Spot(card.place, *own[card.place]) if card.place in own else towns_of(scenario).get(card.place)


def answers_unknown(card: CardEntry, path: KeyPath, cards: Mapping[str, CardEntry]) -> Iterator[ScriptError]:
    """Yield an error for each reference to a card or an answer that does not exist."""
    for where, other, answer in list_named_answers(card):
        known = (*cards[other].answers, LEFT) if other in cards else ()
        if answer not in known:
            message = f"the card {other} has no answer {quote(answer)}" if known else f"there is no card {quote(other)}"
            hint = did_you_mean(answer, known) if known else did_you_mean(other, cards)
            yield ScriptError("unknown-name", (*path, *where), message, hint)


def nothing_asked(name: str, card: CardEntry, path: KeyPath) -> Iterator[ScriptError]:
    """For a card named after an engine decision, yield an error for each answer that gives no order of that kind."""
    kind = asked_kind(name)
    for answer, entry in card.answers.items() if kind else ():
        if entry.order is None or entry.order.kind != kind:
            message = f"{name} appears when a government is asked to {kind}, and this answer gives no `order` of that kind"
            hint = f"rename the card, or use one of {', '.join(ANSWERED)} after {ASKED}"
            yield ScriptError("unknown-name", (*path, "answers", answer), message, hint)


def towns_of(scenario: Scenario) -> dict[str, Spot]:
    """Return every capital and town of a scenario by its English name and by its ids."""
    states, found = scenario.states, dict[str, Spot]()
    towns = [([id], town.name, town.at) for state in states.values() for id, town in (state.front_towns | state.towns).items()]
    for ids, texts, at in (*towns, *((capital_ids(id, one), one.capital.name, one.capital.at) for id, one in states.items())):
        name = texts.get("en") or next(iter(texts.values()))
        found |= dict.fromkeys((name, *ids), Spot(name, *at))
    return found
