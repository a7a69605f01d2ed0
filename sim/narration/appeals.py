"""Summarise an appeal in one sentence: the request, the instruments that failed and why, the result and the delay.

Unrequested help is covered too, such as an offer of peacekeepers or a statement made on the council's own initiative. A "rung" is
one instrument on the charter's ladder of responses.
"""

from collections.abc import Iterable, Iterator
from itertools import groupby

import numpy as np

from sim.narration.motions import AGAINST, describe_motion, finding_words
from sim.narration.names import instrument_words, state_in_sentence
from sim.narration.phrases import BECAUSE, CONCERNS, DECIDED, SEVERAL
from sim.narration.refusals import BLOCKS, MANY, Ground, Refusal, refusal_of, states_that_chose
from sim.narration.rulings import firmest_objection
from sim.narration.templates import fill_template
from sim.rules.engine.run import Ruling
from sim.rules.vocab import kinds
from sim.scenario.models.name_index import Names
from sim.utils.language.messages import Message, translatable
from sim.utils.language.translation import list_names, translate, translate_plural

ADOPTED = (kinds.ADOPTED, kinds.ADOPTED_LIMITED)
FORTNIGHT, TWO_MONTHS = 14, 61


def format_delay(days: int, language: str = "en") -> str:
    """Format a delay given in days."""
    if days < 2:
        return translate("the next day" if days else "the same day", language, context="delay")
    if days < FORTNIGHT:
        return translate_plural("{n} day later", "{n} days later", days, language, context="delay")
    if days < TWO_MONTHS:
        return translate_plural("{n} week later", "{n} weeks later", round(days / 7), language, context="delay")
    return translate_plural("{n} month later", "{n} months later", round(days / 30), language, context="delay")


SEATS = translatable({
    kinds.MEMBER: ("{whose} admits {who}", "{whose} does not admit {who}"),
    kinds.SUSPENDED: (
        "{whose} suspends the membership of {who} at its own request", "{whose} does not let {who} suspend its membership",
    ),
    kinds.EXPELLED: ("{whose} expels {who}", "{whose} does not expel {who}"),
    kinds.OBSERVER: ("{whose} makes {who} an observer", "{whose} does not make {who} an observer"),
    kinds.PARTNER: ("{whose} makes {who} a partner", "{whose} does not make {who} a partner"),
}, context="chronicle")  # fmt: skip
"""Templates (adopted, rejected) for membership votes. An involuntary suspension is a sanction and is handled separately."""
MATTERS = translatable({
    kinds.RECOGNITION: ("{whose} recognises {what}", "{whose} does not recognise {what}"),
    kinds.AMENDMENT: ("", "{whose} does not agree on an amendment"),
    kinds.FOREIGN_BASE: ("{whose} agrees to a foreign base in {who}", "{whose} does not agree to a foreign base in {who}"),
    kinds.DECLARATION: ("{whose} issues the statement", "{whose} does not agree on the statement"),
}, context="chronicle")  # fmt: skip
"""Templates (adopted, rejected) for other votes.

An adopted amendment has none, because the new text of the clause is reported. `{what}` is the subject of a recognition.
"""
OPPOSES = translatable((
    "{state} {state:sg=opposes|pl=oppose} the request because {reason}",
    "{state} {state:sg=opposes|pl=oppose} the claim because {reason}",
))  # fmt: skip
"""Templates (request, claim) for the reason of the firmest objector."""
REDUCED = Message("{granted}, reduced because {state} would block the whole")
OTHER_MOTIONS = translatable(("{whose} approves {motion}", "{whose} does not approve {motion}"), context="chronicle")
"""Templates (adopted, rejected) for votes that have none of their own."""


def objectors(one: Ruling, names: Names, language: str = "en") -> list[str]:
    """Return the names of the states that voted against a motion."""
    return [state_in_sentence(names, state, language) for state in states_that_chose(one, kinds.NO)]


def vote_words(one: Ruling, names: Names, language: str = "en", what: str = "") -> str:
    """Describe a vote that is unrelated to a crisis, with its objectors. Return "" if another line reports it.

    `what` describes what members were asked to recognise.
    """
    row = one.ruling
    is_adopted = row.verdict in ADOPTED
    table = SEATS.get(int(row.subject)) if row.matter == kinds.MEMBERSHIP else MATTERS.get(int(row.matter))
    motion = describe_motion(row, names)
    if table is None and row.instrument in AGAINST:
        is_ban = row.instrument in (kinds.TRAVEL_BAN, kinds.ARMS_BAN, kinds.BAN_ON_TRADE)
        motion = translate("a {motion}" if is_ban else "the {motion}", language, motion=motion)
    whose, who = names.called(int(row.organisation), int(row.day), language), state_in_sentence(names, row.target, language)
    text = translate((table or OTHER_MOTIONS)[not is_adopted], language, whose=whose, who=who, what=what or motion, motion=motion)
    refusal, against = refusal_of(one), objectors(one, names, language)
    if refusal is None:
        return text
    if len(against) > MANY:
        return translate("{vote}: {n} members vote against it", language, vote=text, n=len(against))
    if refusal.ground in BLOCKS:
        states = list_names(against, language)
        return translate("{vote}: {states} {states:sg=objects|pl=object}", language, vote=text, states=states)
    return _with_ballots(text, one, refusal, names, language)


def _with_ballots(text: str, one: Ruling, refusal: Refusal, names: Names, language: str) -> str:
    """Add to the report of a lost ballot its count and the noes, which were no vetoes, or else the few that abstained."""
    values = {"vote": text, "yes": one.ruling.yes, "no": one.ruling.no, "states": refusal.state_names(names, language)}
    if refusal.ground is Ground.OUTVOTED:
        return translate("{vote} ({yes} to {no}, with {states} against)", language, **values)
    if refusal.ground is Ground.TOO_FEW_AYES and 0 < len(refusal.states) <= MANY:
        return translate("{vote}, as {states} {states:sg=abstains|pl=abstain}", language, **values)
    return text


class AppealSummary:
    """A request to one organisation, or an offer by it, in one crisis. It is closed once it has been answered."""

    def __init__(self, crisis: int, first: np.record, names: Names, language: str = "en") -> None:
        """Start from the first chronicle row about the appeal."""
        self.crisis, self.names, self.language = crisis, names, language
        self.day, self.who, self.organisation = int(first.day), int(first.who), int(first.organisation)
        self.asked = int(first.detail) if first.kind == kinds.E_APPEAL else kinds.NO_INSTRUMENT
        self.chair, self.tabled, self.concern = -1, kinds.NO_INSTRUMENT, 0
        """If the chair raised the matter without a request: the chair's state, the instrument and the reason."""
        if first.kind == kinds.E_TABLED:
            self.chair, self.who, self.tabled, self.concern = int(first.who), int(first.whom), int(first.detail), int(first.value)
        self.granted, self.granted_on = kinds.NO_INSTRUMENT, self.day
        self.host_agrees: bool | None = None
        self.arbiter, self.has_mandate = -1, True
        self.insisted: set[int] = set()
        """The instruments that were put to a vote in order to have the refusal on record."""
        self.rungs: dict[int, Ruling] = {}
        self.vetoes: dict[int, list[int]] = {}
        """For each withdrawn motion, the states whose no alone would have defeated it on that day."""
        self.closed_on: int | None = None

    def take(self, row: np.record, rulings: Iterable[Ruling]) -> None:
        """Process another chronicle row about this appeal. `rulings` are all rulings so far."""
        for one in rulings:
            if one.ruling.crisis == self.crisis and self.day <= one.ruling.asked_on and one.ruling.day <= row.day:
                self.rungs.setdefault(int(one.ruling.serial), one)
        if row.kind == kinds.E_INSISTED:
            self.insisted.add(int(row.detail))
        elif row.kind in (kinds.E_HOST_CONSENTED, kinds.E_HOST_REFUSED):
            self.host_agrees = int(row.kind) == kinds.E_HOST_CONSENTED
            if not self.host_agrees and not self.asked:
                self.closed_on = int(row.day)
        elif row.kind in (kinds.E_MANDATE_GRANTED, kinds.E_MANDATE_REFUSED):
            self.arbiter, self.has_mandate = int(row.organisation), int(row.kind) == kinds.E_MANDATE_GRANTED
        elif row.kind == kinds.E_ANSWERED:
            adopted = [int(one.ruling.instrument) for one in self.own_rungs() if one.ruling.verdict in ADOPTED]
            self.granted = max([min(int(row.detail), kinds.CONSULTATION), *adopted])  # the row also counts earlier appeals
            self.granted_on = self.closed_on = int(row.day)
        elif not self.asked:
            self.close_unasked(row)

    def close_unasked(self, row: np.record) -> None:
        """Record the result of an unrequested motion, and close it at its last ruling."""
        for one in self.own_rungs():
            if one.ruling.verdict in ADOPTED:
                self.granted, self.granted_on = int(one.ruling.instrument), int(one.ruling.day)
            if one.ruling.last:
                self.closed_on = int(row.day)

    def own_rungs(self) -> list[Ruling]:
        """Return the rulings of the organisation itself, excluding those of the arbiter."""
        return [one for one in self.rungs.values() if one.ruling.organisation == self.organisation]

    def upheld(self) -> list[Ruling]:
        """Return the rulings that upheld a claim."""
        return [one for one in self.own_rungs() if one.ruling.claim and one.ruling.verdict in ADOPTED]

    def holdout(self) -> str:
        """Return the name of the member for whose vote the granted help was reduced, or ""."""
        rows = (one.ruling for one in self.own_rungs() if one.ruling.verdict in ADOPTED and one.ruling.instrument == self.granted)
        return next((self.state(int(row.holdout) - 1) for row in rows if row.holdout), "")

    def claim_words(self, one: Ruling) -> str:
        """Describe a ruling on a claim, naming a few objectors if they stopped it."""
        row, against = one.ruling, objectors(one, self.names, self.language)
        finding = finding_words(int(row.claim), int(row.target), self.names, self.language)
        values = {"finding": finding, "yes": row.yes, "no": row.no, "states": list_names(against, self.language)}
        if row.verdict in ADOPTED:
            return self.translate("the council rules that {finding} ({yes} to {no})", **values)
        if row.verdict == kinds.WITHDRAWN:
            return self.translate("the claim that {finding} is withdrawn", **values)
        if 0 < len(against) <= MANY:
            return self.translate("the council refuses to rule that {finding} ({yes} to {no}, with {states} against)", **values)
        return self.translate("the council refuses to rule that {finding} ({yes} to {no})", **values)

    def words(self, over: int | None = None) -> str:
        """Return the sentence. `over` is the last day of the crisis, or None while it continues."""
        clauses = [*self.failures()] if self.asked or (self.has_mandate and self.host_agrees is not False) else []
        if not self.asked:
            text, holdout = self.tabled_words(clauses) if self.chair >= 0 else self.unasked_words(clauses), self.holdout()
            return self.translate(REDUCED, granted=text, state=holdout) if holdout else text
        who = self.state(self.who)
        if self.asked == kinds.CONSULTATION:
            return self.translate(
                "{who} calls the members of {whose} to consultations", who=who, whose=self.called(self.organisation)
            )
        clauses[:0] = map(self.claim_words, self.upheld())
        when = format_delay(self.granted_on - self.day, self.language)
        if any(self.has_lapsed(one) for one in self.own_rungs()):
            clauses.insert(0, self.translate("the vote comes too late"))
        elif over is not None and self.day < over <= self.granted_on and self.granted >= kinds.MISSION:
            is_late = over < self.granted_on
            when = self.translate("{when}, after the crisis has ended" if is_late else "{when}, as the crisis ends", when=when)
        if holdout := self.holdout():
            when = self.translate(REDUCED, granted=when, state=holdout)
        values = {"who": who, "whose": self.addressee(), "help": instrument_words(self.asked, self.language), "when": when}
        if self.granted == self.asked and not clauses:
            if self.asked in SEVERAL:
                return self.translate("{who} asks {whose} for {help} and gets them {when}", **values)
            return self.translate("{who} asks {whose} for {help} and gets it {when}", **values)
        if self.granted > kinds.CONSULTATION:
            result = self.translate("it gets {help} {when}", help=instrument_words(self.granted, self.language), when=when)
        else:
            result = self.translate("it gets no more than consultations" if self.granted else "nothing comes of it")
        return "; ".join((self.translate("{who} asks {whose} for {help}", **values), *clauses, result, *self.why_refused()))

    def why_refused(self) -> Iterator[str]:
        """Yield the reason of the firmest objector, if the council voted down the request or the claim on which it rested."""
        for one in self.own_rungs():
            row = one.ruling
            is_refused = (row.claim or row.instrument == self.asked) and row.verdict not in (*ADOPTED, kinds.NOBODY_PAYS)
            if is_refused and row.verdict and (objection := firmest_objection(one, self.names, self.language)):
                state, reason = self.state(objection[0]), objection[1]
                yield self.translate(OPPOSES[bool(row.claim)], state=state, reason=reason)
                return

    def has_lapsed(self, one: Ruling) -> bool:
        """Return whether a ruling is the vote on the request itself, and came too late to count."""
        return bool(one.ruling.instrument == self.asked) and refusal_of(one) == Refusal(Ground.TOO_LATE)

    def addressee(self) -> str:
        """Return whom a request is made to: the organisation, or the treaty's members if there is no organisation yet."""
        whose = self.called(self.organisation)
        is_treaty = self.names.treaty(self.organisation, self.day, self.language) == whose
        return self.translate("the members of {treaty}", treaty=whose) if is_treaty else whose

    def decision_words(self, state: str = "") -> str:
        """Describe the measure that the organisation took on its own initiative, naming the state if one is given."""
        return fill_template((DECIDED[self.granted],), self.language, {"whose": self.called(self.organisation), "who": state}.get)

    def unasked_words(self, failures: list[str]) -> str:
        """Describe what an organisation did or offered without an appeal."""
        who, clauses = self.state(self.who), []
        if self.host_agrees:
            clauses.append(self.translate("{who} agrees to let peacekeepers in", who=who))
        elif self.host_agrees is not None:
            clauses.append(self.translate("{who} refuses to let peacekeepers in", who=who))
        if not self.has_mandate:
            clauses.append(self.translate("{arbiter} refuses a mandate", arbiter=self.called(self.arbiter)))
        if self.host_agrees and self.granted in kinds.TROOPS:
            when = format_delay(self.granted_on - self.day, self.language)
            clauses.append(self.translate("{whose} approves them {when}", whose=self.called(self.organisation), when=when))
        elif self.granted and self.host_agrees:
            clauses += [*failures[:1], self.translate("{decision} instead", decision=self.decision_words(who))]
        elif self.granted:
            clauses.append(self.decision_words(who))
        elif self.has_mandate:
            clauses += failures[:1]
        return "; ".join(clauses)

    def tabled_words(self, failures: list[str]) -> str:
        """Describe what the chair brought before the council, and the result."""
        enemies = {int(one.ruling.aggressor) for one in self.own_rungs() if self.concern == kinds.QUARREL_AT_TABLE} - {-1}
        parties = list_names(map(self.state, (self.who, *enemies)), self.language)
        values = {"chair": self.state(self.chair), "whose": self.addressee(), "who": parties}
        measure = instrument_words(self.tabled, self.language)
        request = self.translate("{chair}, as chair, asks {whose} for {help} on {who}", help=measure, **values)
        if self.concern:
            request = self.translate("because {concern}, {request}", concern=CONCERNS[self.concern], request=request)
        if self.granted == self.tabled:
            return self.translate("{request} and gets it", request=request)
        if self.granted in DECIDED:
            return f"{request}; {self.decision_words()}"
        return f"{request}; {failures[0] if failures else self.translate('nothing comes of it')}"

    def failures(self) -> Iterator[str]:
        """Yield clauses that explain the failed instruments, grouping those that failed for the same reason."""
        fallen = [one for one in self.own_rungs() if one.ruling.reason > 0 or one.ruling.verdict > kinds.ADOPTED_LIMITED]
        claims = [self.claim_words(one) for one in fallen if one.ruling.claim]
        fallen = [one for one in fallen if not one.ruling.claim]
        fallen = [one for one in fallen if one.ruling.verdict != kinds.WITHDRAWN or one.ruling.instrument == self.asked]
        if any(one.ruling.reason > 0 and one.ruling.instrument in kinds.TROOPS for one in fallen[:2]):  # one reason is enough
            first = fallen[0].ruling.reason
            fallen = [one for one in fallen if one.ruling.reason in (0, first) or one.ruling.instrument not in kinds.TROOPS]
        said: set[int] = set()
        for reason, those in groupby(fallen, key=self.failure_key):
            together = list(those)
            if isinstance(reason, int) and reason > 0:
                rungs = [int(one.ruling.instrument) for one in together]
                if claims and rungs[0] in kinds.TROOPS:
                    result = self.ruled_out(rungs, kinds.NO_REASON, False)
                    yield self.translate("{ruling}, so {result}", ruling=claims.pop(), result=result)
                else:
                    yield self.ruled_out(rungs, reason, reason in said)
                said.add(reason)
            else:
                yield self.voted_down(together[0], [int(one.ruling.instrument) for one in together[1:]])
        yield from claims

    def refusal(self, one: Ruling) -> Refusal:
        """Return why one of the appeal's failed motions did so."""
        refusal = refusal_of(one, self.vetoes.get(int(one.ruling.serial), ()))
        assert refusal is not None
        return refusal

    def failure_key(self, one: Ruling) -> int | tuple[int, ...]:
        """Return a grouping key for a failure: the legal reason, the objectors, or a unique negative number."""
        ground, states = self.refusal(one)
        if ground is Ground.CHARTER:
            return int(one.ruling.reason)
        return states if ground in BLOCKS and len(states) <= MANY else -int(one.ruling.serial)

    def ruled_out(self, rungs: list[int], reason: int, is_known: bool) -> str:
        """Describe the instruments that the charter ruled out. The reason is omitted if it is 0 or `is_known`."""
        troops = [rung for rung in rungs if rung in kinds.TROOPS]
        measures = [instrument_words(rung, self.language) for rung in rungs if len(troops) < 2 or rung not in troops]
        measures[:0] = [translate("troops", self.language, context="instrument")] if len(troops) > 1 else []
        is_plural, subject = len(rungs) > 1 or rungs[0] in SEVERAL, list_names(measures, self.language)
        if reason and rungs == [self.asked or (kinds.PEACEKEEPERS if self.host_agrees else kinds.NO_INSTRUMENT)]:
            text = self.translate("they are ruled out" if is_plural else "it is ruled out")
        else:
            text = self.translate("{measures} are ruled out" if is_plural else "{measures} is ruled out", measures=subject)
        if is_known:
            return self.translate("{exclusion} too", exclusion=text)
        return self.translate("{exclusion}, because {reason}", exclusion=text, reason=BECAUSE[reason]) if reason else text

    def voted_down(self, one: Ruling, others: list[int]) -> str:
        """Describe a motion that the council rejected. `others` are further instruments that the same members blocked."""
        measure, *further = (instrument_words(rung, self.language) for rung in (int(one.ruling.instrument), *others))
        is_asked, refusal = one.ruling.instrument == self.asked, self.refusal(one)
        if refusal.ground in (Ground.WITHDRAWN, Ground.WITHDRAWN_UNPAID):
            return self.not_put(refusal)
        if refusal.ground is Ground.UNPAID:
            return self.translate("nobody pays for it" if is_asked else "nobody pays for {measure}", measure=measure)
        if refusal.ground is Ground.ABSENCE:
            return self.translate("too few members take part to decide on {measure}", measure=measure)
        if refusal.ground is not Ground.TOO_FEW_AYES and len(refusal.states) > MANY:
            values = {"n": len(refusal.states), "measure": measure}
            return self.translate("{n} members vote against it" if is_asked else "{n} members vote against {measure}", **values)
        if refusal.ground not in BLOCKS:
            text = self.translate("too few members vote for {measure}", measure=measure)
            return _with_ballots(text, one, refusal, self.names, self.language)
        states = refusal.state_names(self.names, self.language)
        measures = list_names(further if is_asked else [measure, *further], self.language)
        if not is_asked:
            text = self.translate("{states} {states:sg=objects|pl=object} to {measures}", states=states, measures=measures)
        elif further:
            text = self.translate("{states} {states:sg=objects|pl=object}, also to {measures}", states=states, measures=measures)
        else:
            text = self.translate("{states} {states:sg=objects|pl=object}", states=states)
        is_insisted = one.ruling.instrument in self.insisted
        return self.translate("{objection}, and that is on record", objection=text) if is_insisted else text

    def not_put(self, refusal: Refusal) -> str:
        """Explain why the request was not put to a vote."""
        if refusal.ground is Ground.WITHDRAWN_UNPAID:
            return self.translate("it is not put to the vote, because too few would pay for it")
        if len(refusal.states) > MANY:
            return self.translate("it is not put to the vote, because {n} members would be against it", n=len(refusal.states))
        if not refusal.states:
            return self.translate("too few would vote for it")
        states = refusal.state_names(self.names, self.language)
        return self.translate("it is not put to the vote, because {states} would object", states=states)

    def translate(self, text: str, /, **values: object) -> str:
        """Translate a message into the language of the summary."""
        return translate(text, self.language, context="", **values)

    def state(self, index: int) -> str:
        """Return the display name of a state."""
        return state_in_sentence(self.names, index, self.language)

    def called(self, organisation: int) -> str:
        """Return the name that an organisation had on the day of the appeal."""
        return self.names.called(organisation, self.day, self.language)
