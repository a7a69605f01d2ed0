"""Turn the items of the chronicle into connected sentences.

The history is told in the present tense, like the titles that authors give their events, which cannot be conjugated.
"""

import re
from collections.abc import Iterable, Iterator
from dataclasses import replace
from datetime import date

import numpy as np

from sim.game.article.document import Claim, Paragraph, serials
from sim.game.article.stories import AFTERMATH, AUTHORED, Item, Stories, Story
from sim.game.article.words import long_date, month_date, say, year_of
from sim.report.appeals import ADOPTED, format_delay
from sim.report.deals import payment_words, term_words
from sim.report.names import describe_clause, sentence_case
from sim.report.sentences import script_text, sentence
from sim.utils.recognised_words import recognised
from sim.utils.translation import format_number, list_names
from sim.vocab import deals, kinds

ARTICLES = ("The ", "A ", "An ")
NOT_A_VERB = frozenset(
    {"in", "on", "at", "of", "under", "after", "before", "against", "without", "with", "and", *recognised("not a verb")}
)
"""Words after a leading name that suggest a heading rather than a sentence."""
A_MONTH = 31
VERB = re.compile("[a-z]*[a-rt-z]s")
"""A verb in the third person, or a plural that is likely to have a verb after it."""
LONG_TITLE = 6
"""Words from which a title is taken for a sentence, if it begins like one."""
ORDER = {kinds.E_APPEAL: -2, kinds.E_DEAL: -1, kinds.E_OUTCOME: 1, kinds.E_GONE: 3} | dict.fromkeys(AFTERMATH, 2)
"""The order of a day's items in a crisis: deals before the force that they raise, and the outcome before its consequences."""
DEAD = re.compile(r" \(([\d,]+) dead\)$")


def closed(text: str) -> str:
    """Make a sentence of a text."""
    text = sentence_case(text.strip())
    return text if text.endswith((".", "!", "?", "…")) else f"{text}."


def _with_deals_merged(items: list[Item]) -> list[Item]:
    """Return items in which the deals that one state makes for the same thing on one day are a single item."""

    def purpose(item: Item) -> tuple[int, ...]:
        return item.kind, item.day, int(item.first["who"]), int(item.first["detail"]) % deals.TERM_BASE

    merged: list[Item] = []
    for item in items:
        if merged and item.kind == kinds.E_DEAL and purpose(item) == purpose(merged[-1]):
            merged[-1] = replace(merged[-1], rows=[*merged[-1].rows, *item.rows])
        else:
            merged.append(item)
    return merged


class Writer:
    """Writes the paragraphs of one timeline."""

    def __init__(self, stories: Stories) -> None:
        """Prepare for the language of the timeline."""
        self.stories, self.timeline, self.language = stories, stories.timeline, stories.timeline.language
        texts = self.timeline.names.texts
        sorts = ("states", "renames", "organisations", "pieces", "shorts")
        found = [one for (sort, _), text in texts.items() if sort in sorts for one in text.values()]
        names: list[str] = [name for one in found for name in (one.values() if isinstance(one, dict) else (one,))]
        self.proper: tuple[str, ...] = tuple(
            sorted({name for name in names if not name.lower().startswith("the ")}, key=lambda name: -len(name))
        )
        """Names that keep their capital inside a sentence."""
        self.inflected = tuple(form for name in self.proper for form in self.timeline.inflections(name))
        """The same in every case."""
        self.previous: int | None = None
        """The last date given in the paragraph."""
        self.is_relative = True
        """Whether "the next day" would be clear. It is not after a sentence that spans several days."""
        self.lead = ""
        """The key of the words that led the last sentence."""

    def story(self, story: Story) -> Paragraph:
        """Write a crisis from its first day to its outcome."""
        title = story.opening.text if story.opening else sentence(story.opened, self.timeline.last_names)
        self.previous, self.is_relative, self.lead = story.day, True, ""
        is_asked = any(item.kind == kinds.E_APPEAL for item in story.items)
        items = sorted(story.items, key=lambda item: (item.day, ORDER.get(item.kind, 0)))
        claims = [*self._choice(story.opening)] if story.opening else []
        for item in _with_deals_merged(items):
            if item.kind != kinds.E_NO_APPEAL:
                claims += self.claims(item, story)
            elif not is_asked:
                state = self.timeline.the_state(item.first["who"], item.day)
                claims.append(Claim(closed(say(self.language, "no appeal", state=state)), serials(item.rows)))
        if story.ended is None:
            last = long_date(self.language, self.timeline.last_day)
            claims.append(Claim(say(self.language, "goes on", date=last), serials([story.opened])))
        heading = Claim(title.rstrip("."), serials([*(story.opening.rows if story.opening else ()), story.opened]))
        return Paragraph(claims, heading, long_date(self.language, story.day), story.anchor)

    def paragraph(self, items: Iterable[Item], heading: str = "") -> Paragraph:
        """Write items that belong to no crisis, dated by month."""
        self.previous, self.is_relative, self.lead = None, True, ""
        return Paragraph([claim for item in items for claim in self.claims(item)], Claim(heading) if heading else None)

    def claims(self, item: Item, story: Story | None = None) -> Iterator[Claim]:
        """Yield the sentences of an item."""
        events, is_exact = serials(item.rows), story is not None
        if item.kind in AUTHORED:
            yield Claim(self._authored(item, is_exact), events)
            yield from self._choice(item)
            return
        first, *more = self._sentences(item, story)
        if item.kind in (kinds.E_REGIME, kinds.E_REALIGNED) and item.day == self.previous:
            yield Claim(closed(first), events)
            return
        if item.matter.appeal is not None and first.endswith((format_delay(0, self.language), format_delay(1, self.language))):
            self.is_relative = False  # one "next day" in a sentence is enough
        yield Claim(self._dated(first, item, is_exact), events)
        yield from (Claim(closed(text), events) for text in more)
        self.is_relative = self.is_relative and item.matter.appeal is None

    def _choice(self, item: Item) -> Iterator[Claim]:
        if (row := item.choice) is not None:
            option = script_text(self.timeline.names, "options", int(row["subject"]), int(row["detail"]), self.language)
            state = self.timeline.the_state(row["who"], item.day)
            key = "decision" if item.text.casefold().startswith(f"{state} ".casefold()) else "chooses"
            yield Claim(closed(say(self.language, key, state=state, option=option.rstrip("."))), serials([row]))
        by_option: dict[str, list[np.record]] = {}
        for row in item.echoes:
            option = script_text(self.timeline.names, "options", int(row["subject"]), int(row["detail"]), self.language)
            by_option.setdefault(option.rstrip("."), []).append(row)
        for place, (option, rows) in enumerate(by_option.items()):
            states = list_names([self.timeline.the_state(row["who"], item.day) for row in rows], self.language)
            text = say(self.language, "choose" if place else "choose too", states=states, option=option)
            yield Claim(closed(text), serials(rows))

    def _sentences(self, item: Item, story: Story | None) -> list[str]:
        """Return the sentences of an item that the engine reported, without its date."""
        timeline, language, row = self.timeline, self.language, item.first
        who, whose = timeline.the_state(row["who"], item.day), timeline.names.called(max(0, int(row["organisation"])), item.day)
        if item.matter.appeal is not None:
            return self._appeal(item)
        if item.kind == kinds.E_MOBILISED and not item.matter.text:
            return self._force(item, whose, who)
        if item.matter.is_folded:
            return [say(language, "widens")]
        if item.kind == kinds.E_GONE and not item.matter.sentence:
            return [say(language, "withdraws", whose=whose, state=who)]
        if item.kind == kinds.E_GARRISON_CHANGED and len(item.rows) > 1:
            return [self._garrisons(item)]
        if item.kind in (kinds.E_GARRISON_CHANGED, kinds.E_GARRISON_PAID):
            return [re.sub(r"(command|pay) of (?![Tt]he |a )(?=\S+ \S)", r"\1 of the ", item.text, count=1)]
        if item.kind == kinds.E_AMENDED:
            clauses = (describe_clause(int(one["detail"]), float(one["value"]), timeline.names, language) for one in item.rows)
            return [say(language, "amends", whose=whose, clauses="; ".join(dict.fromkeys(clauses)))]
        if item.kind == kinds.E_DEAL and (request := int(row["detail"]) % deals.TERM_BASE):
            payments = list_names([self._payment(one) for one in item.rows], language)
            return [say(language, "deal", giver=who, payments=payments, request=term_words(request, language))]
        if item.kind == kinds.E_JOINED:
            states = list_names([timeline.the_state(one["who"], item.day) for one in item.rows], language)
            return [say(language, "joins", states=states, whose=whose)]
        return [DEAD.sub(r", with \1 dead", item.text)]

    def _garrisons(self, item: Item) -> str:
        """Sum up the garrisons that one state loses or gains on a day."""
        language, rows = self.language, item.rows
        takers, losers = (
            [*dict.fromkeys(self.timeline.the_state(row[side], item.day) for row in rows)] for side in ("who", "whom")
        )
        return say(
            language, "garrisons" if len(losers) == 1 else "garrisons taken", former=list_names(losers, language), n=len(rows),
            troops=format_number(sum(row["value"] for row in rows), language), states=list_names(takers, language),
        )  # fmt: skip

    def _payment(self, row: np.record) -> str:
        payment = payment_words(int(row["detail"]) // deals.TERM_BASE, float(row["value"]), self.language)
        return say(self.language, "payment", taker=self.timeline.the_state(row["whom"], int(row["day"])), payment=payment)

    def _appeal(self, item: Item) -> list[str]:
        """Split the chronicle's summary of an appeal into sentences, and add the vote."""
        appeal = item.matter.appeal
        assert appeal is not None
        first, *clauses = item.text.split("; ")
        who = self.timeline.the_state(appeal.who, item.day)
        if appeal.closed_on is None and appeal.asked and not appeal.granted:
            clauses = clauses[:-1]  # the council has not answered yet
        elif clauses and clauses[-1].startswith("it gets "):
            clauses[-1] = f"{who} {clauses[-1].removeprefix('it ')}"
        if len(clauses) > 1 and appeal.asked and not appeal.upheld():
            first = say(self.language, "but", request=first, obstacle=clauses.pop(0))
        adopted = [one.ruling for one in appeal.own_rungs() if one.ruling.verdict in ADOPTED and one.ruling.yes > 0]
        if (
            adopted
            and not adopted[-1].claim
            and appeal.granted in kinds.TROOPS
            and adopted[-1].day >= self.timeline.replayed_until
        ):
            vote = adopted[-1]
            clauses.append(
                say(self.language, "tally abstaining" if vote.abstain else "tally", yes=vote.yes, no=vote.no, n=vote.abstain)
            )
        return [first, *clauses]

    def _force(self, item: Item, whose: str, host: str) -> list[str]:
        timeline, language = self.timeline, self.language
        force = self.stories.roster.forces[int(item.first["subject"])]
        item.rows[1:] = force.arrivals
        parts = [(timeline.the_state(state, item.day), troops) for state, troops in force.contingents()]
        if not parts:
            return [say(language, "raises", whose=whose, state=host)]
        sent = say(language, "sends", whose=whose, state=host, troops=format_number(force.troops, language))
        if all(state in item.matter.unions for state, _ in force.contingents()):
            return [sent]  # a single army has no national contingents
        if len(parts) == 1:
            return [sent, say(language, "contingent is", state=parts[0][0])]
        each = list_names([f"{state} ({format_number(troops, language)})" for state, troops in parts], language)
        return [sent, say(language, "contingents are", parts=each)]

    def _authored(self, item: Item, is_exact: bool) -> str:
        """Date an author's text. It may be a heading or a sentence, so the date leads only where it is plainly a sentence."""
        text, words = item.text, item.text.split()
        name = next((name for name in self.proper if text.startswith(f"{name} ")), "")
        after_name = text.removeprefix(name).split()[:1] if name else []
        is_long = len(words) >= LONG_TITLE
        is_state = bool(after_name) and after_name[0].islower() and (after_name[0] not in NOT_A_VERB)
        is_person = is_long and words[1].istitle() and bool(self._effects(item) & {"leader", "leader_exit", "office"})
        is_person = is_person and words[0].casefold() not in (*NOT_A_VERB, "the")
        has_verb = is_long and any(VERB.fullmatch(word) for word in words[1:-1])
        is_sentence = is_state or is_person or (has_verb and text.startswith(ARTICLES) and ":" not in item.matter.text)
        if not is_sentence or item.kind == kinds.E_MESSAGE:
            return self._date_after(text, item.day, is_exact)
        text = text[0].lower() + text[1:] if text.startswith(ARTICLES) else text
        return closed(f"{self._when(item.day, is_exact)} {text}")

    def _effects(self, item: Item) -> frozenset[str]:
        effects, event = self.stories.collector.effects, int(item.first["subject"])
        return effects[event] if 0 <= event < len(effects) else frozenset()

    def _dated(self, text: str, item: Item, is_exact: bool) -> str:
        """Date one of the engine's sentences. A comma sets off the reason with which a chair's request begins."""
        text = text if text.startswith(self.inflected) else text[0].lower() + text[1:]
        when, appeal = self._when(item.day, is_exact), item.matter.appeal
        return closed(f"{when}, {text}" if when and appeal is not None and appeal.concern else f"{when} {text}")

    def _date_after(self, text: str, day: int, is_exact: bool) -> str:
        """Put the date after the first sentence of a text, unless it is the date that was just given."""
        if day == self.previous and is_exact:
            return closed(text)
        when = self._absolute(day, True) if is_exact else long_date(self.language, day)
        self.previous, self.is_relative, self.lead = day, is_exact, ""
        first, *others = re.split(r"(?<=\w{3})\. ", text, maxsplit=1)
        return " ".join(map(closed, (f"{first.rstrip('.')} ({when})", *others)))

    def _when(self, day: int, is_exact: bool) -> str:
        """Return the words that lead a sentence about a day, or "" if they would repeat those of the last one."""
        is_exact = is_exact or (not self.is_relative and self.previous is not None and abs(day - self.previous) < A_MONTH)
        key, when = "on" if is_exact else "in", self._absolute(day, is_exact)
        if self.previous is not None and self.is_relative:
            if is_exact:
                key = {0: "same day", 1: "next day"}.get(day - self.previous, key)
            elif date.fromordinal(day).replace(day=1) == date.fromordinal(self.previous).replace(day=1):
                key = "same month"
        key = "on" if key == self.lead == "next day" else key
        is_repeated = key == self.lead and key in ("same day", "same month")
        self.previous, self.is_relative, self.lead = day, True, key
        return "" if is_repeated else say(self.language, key, date=when)

    def _absolute(self, day: int, is_exact: bool) -> str:
        with_year = self.previous is None or year_of(self.previous) != year_of(day)
        return (long_date if is_exact else month_date)(self.language, day, with_year)
