"""How a player's Threat, Home and Trust have changed between two questions, each with its main cause as a sentence."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from typing import NamedTuple

from sim.game.briefs.wording import states_words
from sim.game.core.meters import Cause, Explanation, causes_of_change, explain_meters
from sim.game.session import Game
from sim.game.view.meters import METER_NAMES, describe_cause
from sim.game.view.situation import Situation
from sim.gui.i18n import translate, translate_term
from sim.gui.screens.play.news import answer_title
from sim.gui.screens.scene.stage import Block
from sim.narration.names import sentence_case
from sim.narration.positions.reasons import DEEDS
from sim.rules.vocab import kinds
from sim.rules.vocab.cards import ASKED, LEFT, LEVELS
from sim.utils.language.messages import translatable

NOTABLE = 5
"""The points from which a change is shown in the scene. A smaller one is in its gauge's tooltip."""
BETTER = translatable({
    "invasion": "An attack by {state} is less likely.", "deterrence": "Your allies deter attackers more.",
    "uprising": "Mass protests are less likely.", "rising": "An armed rising is less likely.",
    "growth": "The economy is doing better.", "conflict": "The last fighting is fading from memory.",
    "legitimacy": "Your people think more of you.", "stability": "The country is calmer.",
    "election": "You are less likely to lose an election.", "fighting": "A danger is easing: {cause}.",
    "ally": "{state} is less likely to block help for you.", "lead": "{state} is more likely to send troops.",
    "border": "Allies would more readily see an attack on you as their affair.",
    "charter": "The council's new voting rule makes help harder to block.",
    "troops_vote": "The council is more likely to vote for troops.",
})  # fmt: skip
WORSE = translatable({
    "invasion": "An attack by {state} is more likely.", "deterrence": "Your allies deter attackers less.",
    "uprising": "Mass protests are more likely.", "rising": "An armed rising is more likely.",
    "growth": "The economy is doing worse.", "conflict": "The fighting has shaken your government.",
    "legitimacy": "Your people think less of you.", "stability": "The country is more restless.",
    "election": "You are more likely to lose an election.", "fighting": "A danger is growing: {cause}.",
    "ally": "{state} is more likely to block help for you.", "lead": "{state} is less likely to send troops.",
    "border": "Allies would less readily see an attack on you as their affair.",
    "charter": "The council's new voting rule makes help easier to block.",
    "troops_vote": "The council is less likely to vote for troops.",
})  # fmt: skip
"""Sentences for the causes whose labels do not say which way they have moved."""


class Shift(NamedTuple):
    """A meter's readings at two questions, as the header shows them, and the main cause of the difference."""

    level: str
    before: int
    after: int
    cause: str

    @property
    def size(self) -> int:
        """The points by which it has moved, up or down."""
        return abs(self.after - self.before)

    def block(self) -> Block:
        """Return it as the scene shows it."""
        tone = "good" if (self.after < self.before) == (self.level == "threat") else "danger"
        return Block("", f"{translate(METER_NAMES[self.level])} {self.before} → {self.after}", tone, self.cause)


def shifts_block(shifts: Sequence[Shift]) -> Block:
    """Return some changes as one block, with the cause of the largest. The gauges' tooltips have the other causes."""
    largest, *others = (shift.block() for shift in sorted(shifts, key=lambda shift: -shift.size))
    return largest._replace(detail="\n".join((largest.detail, *(other.result for other in others))))


class MeterRecord(NamedTuple):
    """A seat's shown meters at one moment with their explanations, and the number of results of its cards by then."""

    seat: str
    day: int
    readings: Mapping[str, float]
    explanations: Mapping[str, Explanation]
    results: int


def record_meters(game: Game, seat: str) -> MeterRecord:
    """Return the present meters of a seat that plays with cards."""
    explanations = {one.level: one for one in explain_meters(game.space, game.setting, game.names, seat)}
    return MeterRecord(seat, game.day, Situation(game, seat).shown_meters(), explanations, len(game.cabinets[seat].ledger.told))


def shifts_between(game: Game, before: MeterRecord, now: MeterRecord) -> Iterator[Shift]:
    """Yield the meters whose shown readings differ."""
    for level, reading in now.readings.items():
        first, last = round(before.readings[level]), round(reading)
        if first != last:
            cause = _card_cause(game, before, level, reading) or _world_cause(game, before, now.explanations[level])
            yield Shift(level, first, last, sentence_case(cause))


def _card_cause(game: Game, before: MeterRecord, level: str, reading: float) -> str:
    """Return the card whose result makes up at least half of a change, or ""."""
    cabinet, change = game.cabinets[before.seat], reading - before.readings[level]
    shares = [(result.moves[LEVELS.index(level)] / change, result) for result in cabinet.ledger.told[before.results :]]
    share, result = max(shares, key=lambda pair: pair[0], default=(0.0, None))
    if result is None or share < 0.5:
        return ""
    title = answer_title(cabinet, result)
    if result.card.startswith(ASKED):
        return translate("The decision on “{title}”.", title=title)
    return translate("Left to ministers: {title}." if result.part == LEFT else "Your answer: {title}.", title=title)


def _world_cause(game: Game, before: MeterRecord, new: Explanation) -> str:
    """Return the term that has moved a meter furthest in the direction of its change."""
    old, names = before.explanations[new.level], game.names
    if abs(old.reading - before.readings[new.level]) >= 0.5:  # a save of an earlier version has recorded that reading
        return translate("no record of the causes")
    if old.ledger.organisation and new.ledger.organisation not in ("", old.ledger.organisation):
        return translate("You now depend on another alliance.")
    cause = max(causes_of_change(old, new), key=lambda one: one.by * (new.reading - old.reading), default=None)
    if cause is None:
        return translate("many small effects")
    label, term = translate_term(describe_cause(names, cause)), (cause.sort, cause.about)
    if cause.sort == "fighting" and min(abs(one.terms.get(term, 0.0)) for one in (old, new)) < 1e-9:
        is_new = abs(new.terms.get(term, 0.0)) > abs(old.terms.get(term, 0.0))
        crises = game.space.world.crises
        is_own = (crises["stage"] == kinds.CRISIS_OPEN) & (crises["target"] == names.state(before.seat))
        attackers = crises["aggressor"][is_own & (crises["kind"] == kinds.AGGRESSION) & (crises["aggressor"] >= 0)].tolist()
        if is_new and cause.about == "aggression" and attackers:
            return translate("You are under attack by {state}.", state=states_words(names, *attackers))
        if not is_new and cause.about == "aggression" and new.level == "home":  # it can rise even after a defeat
            return translate("Won or lost, the war is over, and with it a risk to your office.")
        return translate("A new danger: {cause}." if is_new else "A danger has passed: {cause}.", cause=label)
    if cause.sort == "attacker" and not cause.about:
        return translate("Armed groups now make up more of the risk of an attack.")
    state = states_words(names, names.state(cause.about)) if cause.about in names.states else ""
    if cause.sort == "attacker":
        return translate("{state} now makes up more of the risk of an attack.", state=state)
    sentences = BETTER if (cause.by < 0) == (new.level == "threat") else WORSE
    if (sentence := sentences.get("border" if cause.sort == "domestic" else cause.sort)) is None:
        return f"{label}."
    memory = _memory(game, before, new, cause) if cause.sort == "ally" else ""
    return f"{translate(sentence, state=state, cause=label)} {memory}".strip()


def _memory(game: Game, before: MeterRecord, new: Explanation, cause: Cause) -> str:
    """Return what an ally remembers of the player, if that is what has moved its vote most; else ""."""
    accounts = [ally for one in (before.explanations["trust"], new) for ally in one.ledger.allies if ally.state == cause.about]
    if len(accounts) < 2:
        return ""
    moved = {motive: (weight - accounts[0].terms[motive]) * cause.by for motive, weight in accounts[1].terms.items()}
    if moved["reciprocity"] <= 0.0 or moved["reciprocity"] < max(moved.values()):
        return ""
    player = game.names.state(before.seat)
    pair = game.space.world.pairs[game.names.state(cause.about), player]
    if pair["deed"] in DEEDS and pair["deed_day"] >= before.day and pair["deed_worth"] * cause.by > 0.0:
        year = date.fromordinal(int(pair["deed_day"])).year
        return sentence_case(translate(DEEDS[int(pair["deed"])], state=states_words(game.names, player), year=year)) + "."
    return translate("Its grudge has grown.") if cause.by < 0 and accounts[1].grievance > accounts[0].grievance else ""
