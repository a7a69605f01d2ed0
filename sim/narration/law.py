"""Describe a charter from the world state, so that the text is what the model applies, with every amendment so far."""

from collections.abc import Iterator
from datetime import date
from typing import NamedTuple

from sim.narration.levers import describe_cover, describe_force
from sim.narration.names import UNSET_VALUES, describe_clause, display_name, sentence_case
from sim.rules.compiler import call
from sim.rules.judgement.terms import can_block
from sim.rules.orders.citations import citation
from sim.rules.vocab import kinds, law
from sim.rules.vocab.number_format import percent
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.law import CLAUSE
from sim.rules.world.queries import noes_tolerated, power_in
from sim.scenario.models.amendments import charter_on
from sim.scenario.models.charters import AGAINST_A_GOVERNMENT
from sim.scenario.models.effects import bodies
from sim.scenario.models.effects.organisations import Force
from sim.scenario.models.name_index import ITS_OWN_RULES, Names
from sim.scenario.models.schema import Scenario
from sim.scenario.start import Start
from sim.scenario.tables.law import law_of
from sim.utils.language.messages import Message, join_messages, list_messages, translatable
from sim.utils.language.translation import translate, translate_message

RULES = (
    Message("consensus: it passes when nobody objects"),
    Message("unanimity: every member must vote yes"),
    Message("simple majority: more than {} of the counted votes must be yes"),
    Message("qualified majority: at least {} of the counted votes must be yes"),
    Message("weighted majority: at least {} of the counted weight must be yes"),
    Message("the leading power decides"),
    Message("double majority: most of the counted votes must be yes, and at least {} by population"),
    Message("double majority: most of the counted votes must be yes, and at least {} by GDP"),
    Message("double majority: most of the counted votes must be yes, and at least {} by armed forces"),
    Message("double majority: most of the counted votes must be yes, and at least {} by weight"),
)
"""A description of each of `kinds.DECISION_RULES`."""
DISSENT = {1: Message("consensus: it passes despite one no"), 2: Message("consensus: it passes despite two noes")}
"""A description of a consensus, by the noes that it survives."""
CASES = translatable({
    "attack": "a non-member attacks a member's territory", "border": "the same on a border that was never agreed",
    "quarrel": "one member attacks another", "meddling": "internal violence with foreign backing",
    "revolt": "unrest or insurgency at home", "terror": "terror at home", "trafficking": "smuggling of drugs and arms",
    "disaster": "flood, earthquake, epidemic", "pressure": "a gas cut, a blockade, a threat",
    "abroad": "troops would be deployed outside the members' territory",
    "coup": "power is taken or kept against the constitution", "atrocities": "a government kills its own people",
    "breach": "a member breaks the charter",
})  # fmt: skip
NEEDS = {"request": Message("the state's request"), "consent": Message("its consent"), "mandate": Message("a mandate")}
LEFT_OUT = ("needs", "force_men", "force_readiness", "force_station", "ratification_months", "ratification_needed")
"""General clauses that are stated with the cases or the levers, or that concern only the founding."""
ZERO_IS_NONE = ("term_years", "arrears_years", "chair_months", "secretary_years")
CITED_AS = {
    "other_alliances": "other_alliances", "peace": "peace", "base_consent": "foreign_base", "term_years": "term",
    "exit_months": "exit", "no_exit": "exit", "open_to_others": "accession", "arrears_years": "arrears",
    "observers_may": "friends", "partners_may": "friends", "contestable": "attack", "dissent": "votes",
}  # fmt: skip
"""The legal function (`law.FUNCTIONS`) whose article a general clause cites."""


class RuleInForce(NamedTuple):
    """A council's current procedure for a matter, as values and as a sentence, with its article.

    Attributes:
        tolerated: The noes that a consensus survives.
        vetoes: The holders of a veto that `text` names. If noes are tolerated, these are all who can block a motion alone.
        needs_yes: Whether the motion adds obligations, so that an abstention counts against it under any rule.
    """

    rule: str
    article: str
    text: str
    majority: float
    quorum: float
    limited_format: bool
    tolerated: int = 0
    vetoes: tuple[str, ...] = ()
    needs_yes: bool = False

    @property
    def is_blocked_by_any_no(self) -> bool:
        """Whether the no of any member defeats a motion."""
        return self.rule in ("consensus", "unanimity") and not self.tolerated

    @property
    def spares_abstainers(self) -> bool:
        """Whether a motion with at least two ayes binds nobody else. A ballot that is carried binds all, in any format."""
        return self.limited_format and self.rule in ("consensus", "unanimity")


class CharterText(NamedTuple):
    """A charter as sentences: its three levers, and with their articles its votes, its powers and its other clauses."""

    levers: list[str]
    votes: list[str]
    powers: list[str]
    clauses: list[str]

    def format_sections(self, language: str) -> list[str]:
        """Return the lines of the lists with their headings."""
        titles = (
            Message("The treaty in brief:"),
            Message("How the council votes:"),
            Message("What it may do (anything else is unlawful):"),
            Message("Other clauses:"),
        )
        lines = []
        for title, sentences in zip(titles, self, strict=True):
            lines += [translate(title, language), *(f"- {sentence_case(sentence)}" for sentence in sentences)]
        return lines


def rule_in_force(
    space: StateBuffer, organisation: int, matter: int, names: Names, claim: int = 0, needs_yes: bool = False
) -> RuleInForce:
    """Return a council's current procedure for a matter, or for a ruling on a `claim`, with its article.

    `needs_yes` is for an amendment that adds obligations.
    """
    row = space.world.procedures[organisation, matter]
    is_limited = int(row.limited_format) == 1 and not claim and not needs_yes
    consent = matter == kinds.FOREIGN_BASE and int(space.world.charters["base_consent"][organisation]) == 1
    tolerated, vetoes = int(call(noes_tolerated, space.world, organisation, matter)), [int(row.veto)]
    if tolerated:
        vetoes = [state for state in range(len(names.states)) if call(can_block, space.world, organisation, matter, state)]
    sentence = DISSENT[tolerated] if tolerated else RULES[int(row.rule)]
    phrases = [sentence.fill(percent(float(row.majority))) if "{}" in sentence else sentence]
    if consent:
        phrases = [Message("consent of all: one objection blocks a foreign base")]
    if float(row.quorum) > 0.0:
        phrases.append(Message("{} of the votes must be present", percent(float(row.quorum))))
    if is_limited and not consent:
        alone = Message("if nobody objects, those in favour may go ahead alone")
        phrases.append(Message("those in favour may go ahead alone") if tolerated else alone)
    if claim:
        phrases.append(Message("a ruling binds all members"))
    if int(row.absence_blocks) == 1:
        phrases.append(Message("absent members count as objecting"))
    if needs_yes:
        phrases.append(Message("it adds obligations, so abstentions count against"))
    elif int(row.abstention_counts) == 1:
        phrases.append(Message("abstentions count towards the total"))
    if int(row.parties_vote) == 0:
        phrases.append(Message("parties to the dispute do not vote"))
    phrases += [Message("{} has a veto", names.text("states", state)) for state in vetoes if state >= 0]
    rule = kinds.DECISION_RULES[int(row.rule)]
    article = names.article(organisation, claim or law.OF_MATTER[matter], int(space.world.now["day"][0]))
    holders = tuple(names.states[state] for state in vetoes if state >= 0)
    text = join_messages("; ", phrases)
    return RuleInForce(rule, article, text, float(row.majority), float(row.quorum), is_limited, tolerated, holders, needs_yes)


class CharterDescriber(NamedTuple):
    """Words the charter of the organisation with the index `index` in the language of `names`, citing the articles of `day`."""

    space: StateBuffer
    scenario: Scenario
    names: Names
    index: int
    day: int

    def describe(self) -> CharterText:
        """Return the whole charter."""
        matters: dict[str, list[str]] = {}
        for matter, name in enumerate(kinds.MATTERS):
            rule = self._cite(self._translate(self.describe_voting(matter)), law.OF_MATTER[matter])
            matters.setdefault(rule, []).append(display_name(name))
        language = self.names.language
        votes = [
            translate("on {matters}: {rule}", language, matters=list_messages(names), rule=rule)
            for rule, names in matters.items()
        ]
        levers = (
            Message("what is covered: {}", describe_cover(self.space.world, self.index)),
            Message("who decides on troops: {}", self.describe_voting(kinds.USE_OF_FORCE)),
            Message("what goes: {}", describe_force(self.space.world, self.index, self.names)),
        )
        powers = [*map(self._describe_power, law.CASES)]
        return CharterText([*map(self._translate, levers)], votes, powers, [*self._describe_clauses()])

    def describe_voting(self, matter: int) -> Message:
        """Return the voting rule on one of `kinds.MATTERS`, with all vetoes and the organ that decides."""
        world = self.space.world
        row, rule = world.procedures[self.index, matter], rule_in_force(self.space, self.index, matter, self.names)
        holders = (state for state, bits in enumerate(world.seats["vetoes"][self.index].tolist()) if bits >> matter & 1)
        others = (state for state in holders if self.names.states[state] not in rule.vetoes)
        phrases = [rule.text, *(Message("{} has a veto", self.names.text("states", state)) for state in others)]
        phrases += [Message("each great power has a veto")] if row["great_powers_veto"] else []
        phrases += [Message("an aggressor has no vote")] if row["aggressor_barred"] else []
        return join_messages("; ", [*phrases, *self._describe_organ(int(row["organ"]))])

    def _describe_organ(self, number: int) -> list[Message]:
        """Return a phrase that names the deciding organ, counted from 1, or nothing if all members decide."""
        organs = [*self.scenario.organisations[self.names.organisations[self.index]].charter.organs.items()]
        if not 1 <= number <= len(organs):
            return []
        id, organ = organs[number - 1]
        return [Message("decided by the {}", (organ.name or display_name(id)).removeprefix("The "))]

    def _describe_power(self, case: str) -> str:
        """Return the measures that are lawful in a case, mildest first, with their conditions."""
        world, function = self.space.world, law.CASES.index(case) + 1
        power, rungs = world.powers[self.index, int(call(power_in, world, self.index, function))], world.rungs["rung"][self.index]
        ladder = (measure for measure in rungs.argsort(kind="stable").tolist() if rungs[measure])
        measures = [measure for measure in ladder if power["measures"] >> measure & 1]
        bits = int(world.charters["needs"][self.index] if power["needs"] == UNSET_VALUES["needs"] else power["needs"])
        needs = [need for bit, need in enumerate(law.NEEDS) if bits >> bit & 1]
        if case in AGAINST_A_GOVERNMENT:  # it does not ask for measures against itself
            needs = [need for need in needs if need != "request"]
        phrases = [join_messages(", ", (display_name(kinds.INSTRUMENTS[one]) for one in measures)) or Message("nothing")]
        if needs and max(measures, default=0) > kinds.STATEMENT:
            phrases.append(Message("more than a statement needs {}", list_messages(NEEDS[need] for need in needs)))
        phrases += self._describe_organ(int(power["organ"]))
        return self._cite(self._translate(join_messages(": ", (CASES[case], join_messages("; ", phrases)))), function)

    def _describe_clauses(self) -> Iterator[str]:
        """Yield the clauses that concern no single matter or case, the organs, and the organisation's habits."""
        world, names = self.space.world, self.names
        values, closed = world.charters[self.index], world.seats["closed"][self.index]
        left_out = {*LEFT_OUT, *(name for name in ZERO_IS_NONE if not values[name])}
        left_out |= {"exit_months"} if values["no_exit"] else set()
        left_out |= set() if world.procedures[self.index, kinds.USE_OF_FORCE].rule == kinds.CONSENSUS else {"dissent"}
        left_out |= set() if values["term_years"] else {"renewed_by_signature"}
        for number, clause in enumerate(CLAUSE):
            if "." in clause.name or clause.name in left_out:
                continue
            sentence = describe_clause(number, float(values[clause.name]), names, names.language)
            if clause.name == "open_to_others" and values[clause.name] and closed.any():
                admitted = (names.text("states", state) for state in range(len(names.states)) if not closed[state])
                sentence = self._translate(Message("open only to {}", list_messages(admitted)))
            yield self._cite(sentence, law.FUNCTIONS.index(CITED_AS[clause.name]) + 1) if clause.name in CITED_AS else sentence
        for id, organ in self.scenario.organisations[names.organisations[self.index]].charter.organs.items():
            phrases = [Message("seats: {}", organ.seats)] if organ.seats else []
            phrases += [Message("months of a term: {:g}", organ.months)] if organ.seats and organ.months else []
            phrases += [Message("may on its own initiative: {}", join_messages(", ", organ.may))] if organ.may else []
            if phrases:
                yield f"{self._translate(organ.name or id)} ({self._translate(join_messages('; ', phrases))})"
        row = world.organisations[self.index]
        if row["appeal_habit"] or row["help_habit"]:
            yield translate(
                "by habit, not law: when an outside state attacks a member, appeals get {appeal:+g} and help {help:+g} logits",
                names.language, appeal=float(row["appeal_habit"]), help=float(row["help_habit"]),
            )  # fmt: skip

    def _cite(self, sentence: str, function: int) -> str:
        article = self.names.article(self.index, function, self.day)
        return sentence if article == ITS_OWN_RULES else f"{sentence} [{self._translate(citation(article))}]"

    def _translate(self, text: str) -> str:
        return translate_message(text, self.names.language)


def describe_charter_on(start: Start, organisation: str, day: date) -> CharterText:
    """Describe an organisation's charter on a day, assuming that every event dated up to that day has occurred."""
    space, index = start.space.fork(), start.names.organisation(organisation)
    rows, world = law_of(charter_on(start.scenario, organisation, day), start.names), space.world
    world.charters[index], world.procedures[index] = rows.charter[0], rows.procedures
    world.powers[index], world.rungs[index] = rows.powers, rows.rungs
    world.now["day"] = day.toordinal()
    dated = (event for event in start.scenario.events.values() if event.at and event.at <= day and event.requires != "false")
    for body in (body for event in dated for body in bodies(event.do)):
        if isinstance(body, Force) and body.organisation == organisation:
            world.organisations["peacekeepers_created" if body.kind == "peacekeepers" else "force_created"][index] = 1
    return CharterDescriber(space, start.scenario, start.names, index, day.toordinal()).describe()
