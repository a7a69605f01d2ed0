"""Summarise an appeal in one sentence: the request, the instruments that failed and why, the result and the delay.

Unrequested help is covered too, such as an offer of peacekeepers or a statement made on the council's own initiative. A "rung" is
one instrument on the charter's ladder of responses.
"""

from collections.abc import Iterable, Iterator
from itertools import groupby

import numpy as np

from sim.engine.run import Ruling
from sim.report.motions import AGAINST, describe_motion, finding_words
from sim.report.phrases import ASKED, BECAUSE, CONCERNS, DECIDED, GOT, NAMED, SEVERAL, TOWARDS, listed, with_article
from sim.scenario.models.name_index import Names
from sim.vocab import kinds

ADOPTED = (kinds.ADOPTED, kinds.ADOPTED_LIMITED)
EVEN = 0.5
MANY = 3
"""With more objectors than this, their number is shown instead of their names."""
FORTNIGHT, TWO_MONTHS = 14, 61


def format_delay(days: int, language: str = "en") -> str:
    """Format a delay given in days."""
    if language == "ru":
        if days < 2:
            return "на следующий день" if days else "в тот же день"
        return f"через {days} дн." if days < FORTNIGHT else f"через {round(days / 7)} нед."
    if days < 2:
        return "the next day" if days else "the same day"
    if days < FORTNIGHT:
        return f"{days} days later"
    return f"{round(days / 7)} weeks later" if days < TWO_MONTHS else f"{round(days / 30)} months later"


SEATS = {
    "en": {
        kinds.MEMBER: ("{whose} admits {who}", "{whose} does not admit {who}"),
        kinds.SUSPENDED: (
            "{whose} suspends the membership of {who} at its own request",
            "{whose} does not let {who} suspend its membership",
        ),
        kinds.EXPELLED: ("{whose} expels {who}", "{whose} does not expel {who}"),
        kinds.OBSERVER: ("{whose} makes {who} an observer", "{whose} does not make {who} an observer"),
        kinds.PARTNER: ("{whose} makes {who} a partner", "{whose} does not make {who} a partner"),
    },
    "ru": {
        kinds.MEMBER: ("{whose}: в члены принята новая сторона ({who})", "{whose}: в приёме отказано ({who})"),
        kinds.SUSPENDED: (
            "{whose}: членство приостановлено по собственной просьбе ({who})",
            "{whose}: просьба приостановить членство отклонена ({who})",
        ),
        kinds.EXPELLED: ("{whose}: исключение ({who})", "{whose}: исключения нет ({who})"),
        kinds.OBSERVER: ("{whose}: новый наблюдатель ({who})", "{whose}: статус наблюдателя не дан ({who})"),
        kinds.PARTNER: ("{whose}: новый партнёр ({who})", "{whose}: статус партнёра не дан ({who})"),
    },
}
"""Templates (adopted, rejected) for membership votes. An involuntary suspension is a sanction and is handled separately."""
MATTERS = {
    "en": {
        kinds.RECOGNITION: ("{whose} recognises {what}", "{whose} does not recognise {what}"),
        kinds.AMENDMENT: ("", "{whose} does not agree on an amendment"),
        kinds.FOREIGN_BASE: ("{whose} agrees to a foreign base in {who}", "{whose} does not agree to a foreign base in {who}"),
        kinds.DECLARATION: ("{whose} issues the statement", "{whose} does not agree on the statement"),
    },
    "ru": {
        kinds.RECOGNITION: ("{whose} признаёт: {what}", "{whose} не признаёт: {what}"),
        kinds.AMENDMENT: ("", "{whose}: поправка не принята"),
        kinds.FOREIGN_BASE: ("{whose}: иностранная база разрешена ({who})", "{whose}: иностранная база запрещена ({who})"),
        kinds.DECLARATION: ("{whose}: заявление принято", "{whose}: заявление не принято"),
    },
}
"""Templates (adopted, rejected) for other votes.

An adopted amendment has none, because the new text of the clause is reported. `{what}` is the subject of a recognition.
"""
OTHER_MOTIONS = {
    "en": ("{whose} approves {motion}", "{whose} does not approve {motion}"),
    "ru": ("{whose}: {motion}, принято", "{whose}: {motion}, не принято"),
}
"""Templates (adopted, rejected) for votes that have none of their own."""
CLAIMS = {
    "en": {
        "upheld": "the council rules that {finding} ({yes} to {no})",
        "rejected": "the council refuses to rule that {finding} ({yes} to {no}{against})",
        "withdrawn": "the claim that {finding} is withdrawn", "against": ", with {} against", "so": "{}, so {}",
    },
    "ru": {
        "upheld": "совет признаёт, что {finding} (за {yes}, против {no})",
        "rejected": "совет отказывается признать, что {finding} (за {yes}, против {no}{against})",
        "withdrawn": "требование признать, что {finding}, отозвано", "against": ": {}", "so": "{}, поэтому {}",
    },
}  # fmt: skip
"""Templates for a ruling within the sentence on an appeal."""


def objectors(one: Ruling, names: Names, language: str = "en") -> list[str]:
    """Return the names of the states that voted against a motion."""
    found = [names.text("states", int(row), language) for row in np.flatnonzero(one.votes["choice"] == kinds.NO)]
    return [with_article(name) for name in found] if language == "en" else found


def vote_words(one: Ruling, names: Names, language: str = "en", what: str = "") -> str:
    """Describe a vote that is unrelated to a crisis, with its objectors. Return "" if another line reports it.

    `what` describes what members were asked to recognise.
    """
    row = one.ruling
    is_adopted = row.verdict in ADOPTED
    table = SEATS[language].get(int(row.subject)) if row.matter == kinds.MEMBERSHIP else MATTERS[language].get(int(row.matter))
    who = names.text("states", int(row.target), language)
    motion = describe_motion(row, names)
    if table is None:
        if language == "en" and row.instrument in AGAINST:
            motion = f"{'a' if motion.partition(' on ')[0].endswith('ban') else 'the'} {motion}"
        table = OTHER_MOTIONS[language]
    text = table[0 if is_adopted else 1].format(
        whose=names.called(int(row.organisation), int(row.day), language),
        who=with_article(who) if language == "en" else who,
        what=what or motion,
        motion=motion,
    )
    against = objectors(one, names, language)
    if is_adopted or not against:
        return text
    if language == "ru":
        return f"{text}; против {listed(against, 'ru') if len(against) <= MANY else len(against)}"
    if len(against) > MANY:
        return f"{text}: {len(against)} members vote against it"
    return f"{text}: {listed(against)} {'objects' if len(against) == 1 else 'object'}"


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
        self.closed_on: int | None = None
        self.came_late = False
        """Whether the crisis ended before the response."""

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

    def claim_words(self, one: Ruling) -> str:
        """Describe a ruling on a claim, naming a few objectors if they stopped it."""
        row, texts, against = one.ruling, CLAIMS[self.language], objectors(one, self.names, self.language)
        result = "upheld" if row.verdict in ADOPTED else "withdrawn" if row.verdict == kinds.WITHDRAWN else "rejected"
        return texts[result].format(
            finding=finding_words(int(row.claim), int(row.target), self.names, self.language), yes=row.yes, no=row.no,
            against=texts["against"].format(listed(against, self.language)) if 0 < len(against) <= MANY else "",
        )  # fmt: skip

    def words(self, over: int | None = None) -> str:
        """Return the sentence. `over` is the last day of the crisis, or None while it continues."""
        self.came_late = over is not None and over <= self.granted_on and over > self.day
        clauses = [*self.failures()] if self.asked or (self.has_mandate and self.host_agrees is not False) else []
        if not self.asked:
            return self.unasked_words(clauses)
        who, whose = self.state(self.who), self.called(self.organisation)
        clauses[:0] = map(self.claim_words, self.upheld())
        if self.asked == kinds.CONSULTATION:
            if self.language == "ru":
                return f"{who} созывает консультации ({whose})"
            return f"{who} calls the members of {whose} to consultations"
        if self.language == "ru":
            return f"{who} просит {ASKED['ru'][self.asked]} ({whose}){self.end_in_russian(clauses)}"
        return f"{who} asks {self.asked_of(whose)} for {ASKED['en'][self.asked]}{self.end_in_english(clauses)}"

    def asked_of(self, whose: str) -> str:
        """Return the addressee of the request: the organisation, or the treaty's members if there is no organisation yet."""
        return f"the members of {whose}" if self.names.treaty(self.organisation, self.day) == whose else whose

    def end_in_english(self, clauses: list[str]) -> str:
        """Return the end of the English sentence, which gives the result of the appeal."""
        when = format_delay(self.granted_on - self.day)
        if self.came_late and self.granted >= kinds.MISSION:
            when += ", after the crisis has ended"
        if self.granted == self.asked and not clauses:
            return f" and gets {'them' if self.asked in SEVERAL else 'it'} {when}"
        if self.granted > kinds.CONSULTATION:
            end = f"it gets {GOT['en'][self.granted]} {when}"
        else:
            end = "it gets no more than consultations" if self.granted else "nothing comes of it"
        return "".join(f"; {clause}" for clause in (*clauses, end))

    def end_in_russian(self, clauses: list[str]) -> str:
        """Return the end of the Russian sentence, which gives the result of the appeal."""
        when = format_delay(self.granted_on - self.day, "ru")
        if self.came_late and self.granted >= kinds.MISSION:
            when += ", когда всё уже позади"
        if self.granted == self.asked and not clauses:
            return f" и получает помощь {when}"
        if self.granted > kinds.CONSULTATION:
            end = f"получает {GOT['ru'][self.granted]} {when}"
        else:
            end = "дело ограничивается консультациями" if self.granted else "помощи нет"
        return "".join(f"; {clause}" for clause in (*clauses, end))

    def unasked_words(self, failures: list[str]) -> str:
        """Describe what an organisation did or offered without an appeal."""
        who, whose, clauses = self.state(self.who), self.called(self.organisation), []
        is_russian = self.language == "ru"
        if self.host_agrees is not None:
            if is_russian:
                clauses.append(f"миротворцы: {who} {'за' if self.host_agrees else 'против'}")
            else:
                clauses.append(f"{who} {'agrees to let' if self.host_agrees else 'refuses to let'} peacekeepers in")
        if not self.has_mandate:
            arbiter = self.called(self.arbiter)
            clauses.append(f"{arbiter}: мандата нет" if is_russian else f"{arbiter} refuses a mandate")
        if self.chair >= 0:
            return self.tabled_words(who, whose, failures)
        if self.host_agrees and self.granted in kinds.TROOPS:
            when = format_delay(self.granted_on - self.day, self.language)
            clauses.append(f"{whose} принимает решение {when}" if is_russian else f"{whose} approves them {when}")
        elif self.granted:
            clauses += failures[:1] if self.host_agrees else []
            about = f" ({who})" if is_russian else f" {TOWARDS.get(self.granted, 'to')} {who}"
            other = ("вместо этого " if is_russian else " instead") if self.host_agrees else ""
            deed = DECIDED[self.language][self.granted]
            clauses.append(f"{other}{whose} {deed}{about}" if is_russian else f"{whose} {deed}{about}{other}")
        elif self.has_mandate:
            clauses += failures[:1]
        return "; ".join(clauses)

    def tabled_words(self, who: str, whose: str, failures: list[str]) -> str:
        """Describe what the chair brought before the council, and the result."""
        chair, deed = self.state(self.chair), DECIDED[self.language].get(self.granted, "")
        if self.language == "ru":
            since = f", так как {CONCERNS['ru'][self.concern]}" if self.concern else ""
            end = f"; {whose} {deed}" if deed else "".join(f"; {one}" for one in failures[:1])
            return f"{chair}, председатель, выносит вопрос ({who}) на совет{since}{end}"
        since = f"because {CONCERNS['en'][self.concern]}, " if self.concern else ""
        end = f"; {whose} {deed}" if deed else "".join(f"; {one}" for one in failures[:1]) or "; nothing comes of it"
        if self.granted == self.tabled:
            end = " and gets it"
        return f"{since}{chair}, as chair, asks {self.asked_of(whose)} for {ASKED['en'][self.tabled]} on {who}{end}"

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
        for reason, those in groupby(fallen, key=self.ground_of):
            together = list(those)
            if isinstance(reason, int) and reason > 0:
                rungs = [int(one.ruling.instrument) for one in together]
                if claims and rungs[0] in kinds.TROOPS:
                    yield CLAIMS[self.language]["so"].format(claims.pop(), self.ruled_out(rungs, kinds.NO_REASON, False))
                else:
                    yield self.ruled_out(rungs, reason, reason in said)
                said.add(reason)
            else:
                yield self.voted_down(together[0], [int(one.ruling.instrument) for one in together[1:]])
        yield from claims

    def ground_of(self, one: Ruling) -> int | tuple[str, ...]:
        """Return a grouping key for a failure: the legal reason, the objectors, or a unique negative number."""
        if one.ruling.reason > 0:
            return int(one.ruling.reason)
        by_vote = one.ruling.verdict not in (kinds.WITHDRAWN, kinds.NOBODY_PAYS, kinds.NO_QUORUM)
        against = objectors(one, self.names, self.language) if by_vote else []
        return tuple(against) if 0 < len(against) <= MANY else -int(one.ruling.serial)

    def ruled_out(self, rungs: list[int], reason: int, is_known: bool) -> str:
        """Describe the instruments that the charter ruled out. The reason is omitted if it is 0 or `is_known`."""
        because = " too" if is_known else f", because {BECAUSE['en'][reason]}" if reason else ""
        troops = [rung for rung in rungs if rung in kinds.TROOPS]
        others = [rung for rung in rungs if rung not in kinds.TROOPS]
        names = [NAMED[self.language][rung] for rung in (others if len(troops) > 1 else rungs)]
        if self.language == "ru":
            names = ["войска", *names] if len(troops) > 1 else names
            if not reason:
                return f"исключены такие меры: {listed(names, 'ru')}" if others or len(troops) == 1 else "войска исключены"
            return f"невозможно: {listed(names, 'ru')}" + ("" if is_known else f", так как {BECAUSE['ru'][reason]}")
        names = ["troops", *names] if len(troops) > 1 else names
        if reason and rungs == [self.asked or (kinds.PEACEKEEPERS if self.host_agrees else kinds.NO_INSTRUMENT)]:
            names = ["they" if rungs[0] in SEVERAL else "it"]
        verb = "are" if len(names) > 1 or len(troops) > 1 or rungs[0] in SEVERAL else "is"
        return f"{listed(names)} {verb} ruled out{because}"

    def voted_down(self, one: Ruling, others: list[int]) -> str:
        """Describe a motion that the council rejected. `others` are further instruments that the same members blocked."""
        rung = NAMED[self.language][int(one.ruling.instrument)]
        is_asked = one.ruling.instrument == self.asked
        against = objectors(one, self.names, self.language)
        if one.ruling.verdict == kinds.WITHDRAWN:
            return self.not_put(one)
        if one.ruling.verdict == kinds.NOBODY_PAYS:
            return f"никто не платит ({rung})" if self.language == "ru" else f"nobody pays for {'it' if is_asked else rung}"
        if self.language == "ru":
            who = listed(against, "ru") if len(against) <= MANY else f"{len(against)} членов"
            every = listed([rung, *(NAMED["ru"][other] for other in others)], "ru")
            return f"против: {who} ({every})" if against else f"нет кворума ({rung})"
        if not against or one.ruling.verdict == kinds.NO_QUORUM:
            return f"too few members take part to decide on {rung}"
        if len(against) > MANY:
            return f"{len(against)} members vote against {'it' if is_asked else rung}"
        verb = "objects" if len(against) == 1 else "object"
        on_record = ", and that is on record" if one.ruling.instrument in self.insisted else ""
        rungs = [NAMED["en"][other] for other in others]
        what = f", also to {listed(rungs)}" if is_asked and others else "" if is_asked else f" to {listed([rung, *rungs])}"
        return f"{listed(against)} {verb}{what}" + on_record

    def not_put(self, one: Ruling) -> str:
        """Explain why the request was not put to a vote, naming the members that would have blocked it."""
        would_not = (one.votes["utility"] != 0.0) & (one.votes["probability"] < EVEN)
        against = [self.state(row) for row in np.flatnonzero(would_not).tolist()]
        if self.language == "ru":
            return f"до голосования не дошло, против были бы: {listed(against, 'ru') if len(against) <= MANY else len(against)}"
        if len(against) > MANY:
            return f"it is not put to the vote, because {len(against)} members would be against it"
        return f"it is not put to the vote, because {listed(against)} would object" if against else "too few would vote for it"

    def state(self, place: int) -> str:
        """Return the display name of a state."""
        name = self.names.text("states", int(place), self.language)
        return with_article(name) if self.language == "en" else name

    def called(self, organisation: int) -> str:
        """Return the name that an organisation had on the day of the appeal."""
        return self.names.called(organisation, self.day, self.language)
