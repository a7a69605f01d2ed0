"""The parts of an answer. All texts are plain and final; the terminal, Markdown and the page only arrange and escape them."""

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from sim.experiments.formatting.numbers import percentage


class Share(NamedTuple):
    """A part of a bar. Its `tone` names a colour of the page."""

    label: str
    value: float
    tone: str

    def __str__(self) -> str:
        return f"{self.label} {percentage(self.value)} %".lstrip()


class Figure(NamedTuple):
    """A large number with its caption. A step of a crisis also has the step's name and the share of its bar."""

    number: str
    caption: str
    step: str = ""
    share: float = 0.0


class Member(NamedTuple):
    """A state's part in a crisis: its ballots, its usual reason, how often it sends troops, and their median number."""

    state: str
    name: str
    ballots: Sequence[Share]
    reason: str
    sends: float
    troops: int


class Crisis(NamedTuple):
    """One crisis of a world. `happens` is empty if it nearly always does, and the shares are of the times that it does."""

    year: str
    day: str
    """Its median date, by which crises are ordered."""
    title: str
    target: str
    happens: str
    appeal: str
    vote: str
    members: Sequence[Member]
    help: Sequence[Share]
    end: str
    recorded: str
    is_own: bool


class End(NamedTuple):
    """How the fighting ends in the runs with troops, or in those without."""

    title: str
    outcomes: Sequence[Share]
    dead: str


class Town(NamedTuple):
    """A place on a front, with the shares of the wars in which it falls and is retaken, and its entry in the summary."""

    name: str
    falls: float
    retaken: float
    place: Mapping[str, Any]


class Front(NamedTuple):
    """How far the attacker gets in an added war: usually (`sentence`) and otherwise (`spread`). `map` is as in the summary."""

    title: str
    sentence: str
    spread: str
    towns: Sequence[Town]
    map: Mapping[str, Any]


class Side(NamedTuple):
    """An outcome in one scenario of a comparison. `context` is everything that comes, if the outcome is one kind of help."""

    level: str
    share: float | None
    context: Sequence[Share] = ()


class Change(NamedTuple):
    """An outcome before and after a change, with the difference and its interval in words."""

    title: str
    state: str
    before: Side
    after: Side
    difference: str
    cause: str
    same_events: tuple[str, ...] = ()
    """The names of the events of the two histories that say the same."""


class Moment(NamedTuple):
    """An event of two histories.

    Attributes:
        kind: `change` for the change itself, or `gone`, `rarer`, `new`, `likelier`, `sooner`, `later` or `stays`.
        label: That kind in words, with its share of runs.
        title: What happens.
        state: The state whose flag it has.
        day: Its median date.
        is_dated: Whether it has that date in every run.
        before: Its share of runs without the change, if that is known.
        after: Its share with the change.
        name: Its name among the differences.
        about: The id of its scripted event, or the other parts of its key.
        was_day: The recorded date of a moved event, or of the one that the change displaces.
        was_title: The title of the latter.
        shift: How far it has moved, in words.
        sentence: All of this as a sentence.
        cause: Why it differs, if that was traced.
        size: By how much it differs, as a part of its scale.
    """

    kind: str
    label: str
    title: str
    state: str
    day: str
    is_dated: bool
    before: str
    after: str
    name: str = ""
    about: tuple[str, ...] = ()
    was_day: str = ""
    was_title: str = ""
    shift: str = ""
    sentence: str = ""
    cause: str = ""
    size: float = 0.0


class Reaction(NamedTuple):
    """What a state does about a change and why, with its share of runs in words, and whether that is most of them."""

    state: str
    text: str
    frequency: str
    is_usual: bool


class Example(NamedTuple):
    """A run that is worth watching, and what happens in it."""

    seed: int
    text: str
    is_grave: bool
    """Whether `watch` shows the crisis even without knowing that an author has added it."""


class OwnQuestion(NamedTuple):
    """A question that the author has written or the user has named, and its share of runs in words."""

    title: str
    finding: str

    def __str__(self) -> str:
        return f"{self.title.removesuffix('.')}{':' * (not self.title.endswith('?'))} {self.finding}."


class Answer(NamedTuple):
    """The answer to the question that a batch or a comparison asks.

    Attributes:
        question: What was run.
        sentence: The answer in one sentence.
        changed: What a variant changes, or the crisis that it adds.
        figures: A few numbers. For an added crisis, these are its four steps.
        figures_text: The figures as sentences, if they are no steps.
        facts: Further sentences on the question.
        crises: A world's main crises, gravest first.
        members: The states in an added crisis, those that matter most first.
        ends: How an added crisis ends.
        changes: The outcomes that a comparison was asked for, and the world's questions that move.
        measures: The author's own measures.
        closing: Sentences on the last day, and caveats.
        chance: What the figures owe to chance.
        examples: Runs to watch.
        parent: The scenario to compare with, if only a comparison can show what changes.
        advance: How far the attacker gets in the war that `sentence` is about.
        fronts: The fronts of the added wars.
        warnings: How the runs differ from what the author wrote, with cause and remedy.
        history: The events of a comparison: the change, those that differ, gravest first, and some that stay.
        reactions: Who reacts to the change.
        own_questions: The author's own questions, which go before all findings.
        questions: The other open questions as one sentence; in a comparison, those that do not move.
        limits: What the model cannot tell about the change.
        ending: The likeliest ending of a comparison, and what it means.
        language: The language of the texts. Warnings and causes are always in English.
    """

    question: str
    sentence: str
    changed: str = ""
    figures: Sequence[Figure] = ()
    figures_text: str = ""
    facts: Sequence[str] = ()
    crises: Sequence[Crisis] = ()
    members: Sequence[Member] = ()
    ends: Sequence[End] = ()
    changes: Sequence[Change] = ()
    measures: Sequence[str] = ()
    closing: Sequence[str] = ()
    chance: str = ""
    examples: Sequence[Example] = ()
    parent: str = ""
    advance: str = ""
    fronts: Sequence[Front] = ()
    warnings: Sequence[str] = ()
    history: Sequence[Moment] = ()
    reactions: Sequence[Reaction] = ()
    questions: str = ""
    limits: Sequence[str] = ()
    ending: str = ""
    language: str = "en"
    own_questions: Sequence[OwnQuestion] = ()

    @property
    def opening(self) -> str:
        """The author's own questions as a paragraph."""
        return " ".join(map(str, self.own_questions))

    @property
    def in_brief(self) -> str:
        """The author's own questions and the answer's sentence."""
        return f"{self.opening} {self.sentence}".lstrip()
