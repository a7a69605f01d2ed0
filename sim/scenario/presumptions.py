"""Read from a text's wording what it presumes about the world, and what a card's result claims to have done.

`article4 check` compares both with a text's conditions and effects, and `sim.game.contradictions` with the world of a game. Only
English text is read, and only wordings that leave little doubt. A result that sets a flag or a variable, or answers a choice, is
trusted, because an event may do the rest.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from sim.scenario.models.cards import AnswerEntry, CardEntry
from sim.scenario.models.effects.entry import EffectEntry
from sim.scenario.models.facts import FactEntry
from sim.scenario.passages import Passage

SOLDIERS = (
    r"(?:troops|soldiers|reservists|volunteers|paratroopers|peacekeepers|conscripts|recruits|battalions?|brigades?|aircraft)"
)
ARRIVAL = re.compile(
    rf"\b{SOLDIERS} (?:have |has |are |is )?(?:arrived?|landed|land|joined the|deployed|on (?:their|its|the) way)\b", re.I
)
COUNT = re.compile(rf"\b(\d{{1,3}}(?:,\d{{3}}){{1,5}}|\d+) (?:more |new )?(?:men|fighters|{SOLDIERS})\b", re.I)
COUNCIL = re.compile(
    r"\bthe (?:council|summit) (?:has )?(?:agreed|agrees|approved|approves|adopted|granted|voted|refused|rejected|said)\b",
    re.I,
)


ABOUT_ME = re.compile(r"[(,]\s*me\s*[,)]")


class Presumption(NamedTuple):
    """A fact that a passage takes for granted by using one of its phrases."""

    passage: Passage
    phrase: str
    fact: str

    @property
    def problem(self) -> str:
        """What is wrong if the fact does not hold."""
        return f'it says "{self.phrase}", but the fact {self.fact} does not hold'


def _any_of(phrases: Sequence[str]) -> re.Pattern[str]:
    """Return a pattern for whole phrases, as they are written or at the start of a sentence."""
    forms = [re.escape(form) for phrase in phrases for form in (phrase, phrase[0].upper() + phrase[1:])]
    return re.compile(rf"(?<!\w)(?:{'|'.join(forms) or '(?!)'})(?!\w)")


class FactWordings:
    """Finds the phrases of a scenario's facts in texts. It is false if no fact has any."""

    def __init__(self, facts: Mapping[str, FactEntry]) -> None:
        """Prepare to search for the `wording` and `except` of each fact."""
        self._facts = [
            (name, _any_of(fact.wording), _any_of(fact.except_), bool(ABOUT_ME.search(fact.condition)))
            for name, fact in facts.items()
            if fact.wording
        ]

    def __bool__(self) -> bool:
        return bool(self._facts)

    def presumptions(self, passages: Sequence[Passage], is_asked: bool) -> Iterator[Presumption]:
        """Yield what the passages of one event or card presume. Facts about `me` count only if a government `is_asked`."""
        texts = [passage.text.get("en", "") for passage in passages]
        whole = "\n".join(texts)
        for name, wording, exception, is_about_me in self._facts:
            if (is_asked or not is_about_me) and wording.search(whole) and not exception.search(whole):
                found = ((passage, wording.search(text)) for passage, text in zip(passages, texts, strict=True))
                yield from (Presumption(passage, phrase[0], name) for passage, phrase in found if phrase)


class Topic(NamedTuple):
    """A kind of claim: its wording, and the effects and orders of which one must back it."""

    wording: re.Pattern[str]
    backed_by: frozenset[str]
    remedy: str


def _topic(wording: str | re.Pattern[str], backed_by: str, remedy: str) -> Topic:
    return Topic(re.compile(wording, re.I) if isinstance(wording, str) else wording, frozenset(backed_by.split()), remedy)


TOPICS = (
    _topic(ARRIVAL, "enlist form_unit move_unit guests war crisis appeal contribute consent when", "`enlist` or `move_unit`"),
    _topic(r"\bbase\b[^.]{0,30}? (?:is|has been|has|was) (?:now )?(?:closed|opened|open|shut)\b", "base when", "`base`"),
    _topic(
        r"\byou (?:have )?(?:joined|left|quit) the (?:alliance|treaty|pact|union|organi[sz]ation)\b",
        "join leave sign membership renew when", "a `membership` order",
    ),
    _topic(
        r"\b(?:treaty|ceasefire|armistice) (?:is|has been|was) (?:signed|ratified|in force)\b",
        "sign found in_force join settle ceasefire end_crisis deal renew when", "`sign`, `settle` or `ceasefire`",
    ),
    _topic(
        r"\b(?:(?:ceded|annexed) |(?:land|territory|province|district|island)s? (?:is|are) (?:now )?(?:yours|theirs|ceded)\b)",
        "cede occupy ceasefire settle merge split when", "`cede` or `occupy`",
    ),
    _topic(
        r"\byou (?:have )?(?:paid|pay|received?|borrowed|spent) [^.]{0,20}?\d[\d,.]* (?:million|billion)\b",
        "money pay budget membership deal promise pressure", "`costs: {treasury: ...}`",
    ),
)  # fmt: skip


class Claim(NamedTuple):
    """An unsupported claim: the path of its text within the card, the problem and the remedy."""

    path: tuple[str, ...]
    message: str
    remedy: str


def unsupported_claims(card: CardEntry) -> Iterator[Claim]:
    """Yield at most one claim for each result of a card."""
    for name, answer in card.answers.items():
        for way, outcome in (("works", answer.works), ("fails", answer.fails)):
            if outcome is not None:
                path, text = ("answers", name, way, "says"), outcome.says.get("en", "")
                yield from _first_claim(path, text, outcome.do, _means(answer) | ({"when"} if outcome.when else set()))
    ministers = card.answers.get(card.leave.answer or "")
    effects, means = (ministers.works.do, _means(ministers)) if ministers is not None else (card.leave.do, set())
    yield from _first_claim(("leave", "says"), card.leave.says.get("en", ""), effects, means)


def _means(answer: AnswerEntry) -> set[str]:
    """Return what an answer does beside its effects: the kind of its order, and `money` if it has a price."""
    return ({answer.order.kind} if answer.order else set()) | ({"money"} if answer.costs.treasury else set())


def _first_claim(path: tuple[str, ...], text: str, effects: Sequence[EffectEntry], means: set[str]) -> Iterator[Claim]:
    bodies = [vars(effect.body()) for effect in effects]
    men = [body[key] for body in bodies for key in ("men", "personnel") if body.get(key)]
    counts = [int(found.replace(",", "")) for found in COUNT.findall(text)]
    if men and counts and not {*men, sum(men)} & {*counts}:
        yield Claim(path, f"the result speaks of {counts[0]:,} men, but its effect has {men[0]:,.0f}", "make the two agree")
        return
    if "choose" in means or any(body.get("flag") or body.get("variable") for body in bodies):
        return
    done = means | {effect.key() for effect in effects} | ({"money"} if any(body.get("treasury") for body in bodies) else set())
    if (found := COUNCIL.search(text)) and not done & {"appeal", "amend", "when"}:
        remedy = "the council decides for itself: say that the motion is before it, or give an `appeal` order"
        yield Claim(path, f'the result announces a decision of the council ("{found[0]}")', remedy)
        return
    for topic in TOPICS:
        if (found := topic.wording.search(text)) and not done & topic.backed_by:
            message = f'the result says "{found[0].strip()}", but no effect or order does that'
            yield Claim(path, message, f"add {topic.remedy}, state the fact under `if`, or reword it")
            return
