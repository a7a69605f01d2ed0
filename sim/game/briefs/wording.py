"""Words that briefs share with the roll call: odds, a council's article and rule, and the question of a vote."""

import re
from bisect import bisect
from collections.abc import Sequence
from math import log

import numpy as np

from sim.game.briefs.records import Effect, Tone
from sim.game.core.scripted_crises import plain_title
from sim.narration.law import RULES, rule_in_force
from sim.narration.names import instrument_words, sentence_case, state_in_sentence
from sim.rules.compiler import call
from sim.rules.judgement.terms import can_block
from sim.rules.vocab import kinds, law
from sim.rules.vocab.number_format import percent
from sim.rules.world.buffer import StateBuffer
from sim.scenario.models.name_index import Names
from sim.utils.language.messages import Message, translatable
from sim.utils.language.translation import list_names, translate, translate_message

BANDS = (0.07, 0.35, 0.65, 0.93)
"""The chances that divide the five words for odds."""
TONES: tuple[Tone, ...] = ("danger", "bad", "gold", "good", "good")
ACCEPTING = translatable((
    "It is almost sure to refuse", "It will probably refuse", "It may accept", "It will probably accept",
    "It is almost sure to accept",
))  # fmt: skip
PASSING = translatable((
    "It is almost sure to fail", "It will probably fail", "It could go either way", "It will probably pass",
    "It is almost sure to pass",
))  # fmt: skip
WORKING = translatable((
    "It is almost sure to fail", "It will probably fail", "It could go either way", "It will probably work",
    "It is almost sure to work",
))  # fmt: skip
HELP = translatable((
    "Help is very unlikely", "Help is unlikely", "Help is a toss-up", "Help is likely", "Help is almost certain",
))  # fmt: skip
CHANGE_BANDS = (0.06, 0.3, 0.8, 1.5)
"""The changes in the log odds of help that earn one to four arrows. Odds show a gain even where the chance is small."""
FLOOR = 0.03
"""Added to the chances for and against, so that a hopeless or a certain case shows no large change."""
QUESTIONS = translatable({
    "renewal": "Do the allies stay in {state}?",
    "attack": "Is {state} under armed attack?", "meddling": "Is the violence in {state} directed from abroad?",
    "collective_defence": "Will the allies defend {state}?", "rapid_reaction_force": "Send the rapid reaction force to {state}?",
    "peacekeepers": "Send peacekeepers to {state}?", "material_aid": "Send material aid to {state}?",
    "mission": "Send observers to {state}?", "statement": "Issue a statement for {state}?",
})  # fmt: skip
"""The question of a vote in a crisis, by its claim or its measure."""
UNPAID = Message("Members may vote yes and not pay, and then it fails.")
NUMBERED = re.compile(r".* (\d+)")


def odds_words(words: Sequence[str], chance: float, language: str) -> Effect:
    """Return the one of five `words`, from the least likely on, that stands for a chance."""
    band = bisect(BANDS, chance)
    text = translate(words[band], language)
    return Effect(text, TONES[band], exact=f"{text} ({percent(round(chance, 2))})")


def help_arrows(before: float, after: float) -> str:
    """Return the arrows for a change in the seat's own chance of help. One scale serves all answers, so that they compare."""
    old, new = (log((chance + FLOOR) / (1.0 - chance + FLOOR)) for chance in (before, after))
    return ("↑" if new > old else "↓") * bisect(CHANGE_BANDS, abs(new - old))


def help_change(before: float, after: float, language: str) -> Effect:
    """Word a change in the seat's own chance of help."""
    exact = translate("Help for you {arrows}", language, arrows=" → ".join(percent(round(one, 2)) for one in (before, after)))
    if not (arrows := help_arrows(before, after)):
        return Effect(translate("Help for you: little change", language), exact=exact)
    return Effect(translate("Help for you {arrows}", language, arrows=arrows), "good" if after > before else "bad", exact=exact)


def states_words(names: Names, *states: int) -> str:
    """Return the names of some states for the middle of a sentence."""
    return list_names([state_in_sentence(names, state, names.language) for state in states], names.language)


def measure_words(measure: int, language: str) -> str:
    """Return a measure as a newcomer would call it, for the middle of a sentence."""
    return translate("observers", language) if measure == kinds.MISSION else instrument_words(measure, language)


def article_words(names: Names, council: int, day: int) -> str:
    """Return the name of the article on collective defence, such as "Article 4"; a description if the charter cites none."""
    cited = NUMBERED.fullmatch(names.article(council, law.ATTACK, day))
    return translate("Article {n}", names.language, n=cited[1]) if cited else translate("the defence clause", names.language)


def question_words(names: Names, subject: str, target: int) -> str:
    """Return what a vote on a claim or a measure asks about a state in crisis; "" if it has no such short form."""
    question = QUESTIONS.get(subject, "")
    return question and sentence_case(translate(question, names.language, state=states_words(names, target)))


def rule_words(space: StateBuffer, names: Names, council: int, matter: int, needs_yes: bool = False) -> str:
    """Return what it takes to carry or to stop a motion. `needs_yes` is for an amendment that adds obligations."""
    rule, language = rule_in_force(space, council, matter, names), names.language
    if rule.is_blocked_by_any_no and (needs_yes or (rule.rule == "unanimity" and not rule.limited_format)):
        return translate("One “no” or abstention stops it.", language)
    if rule.is_blocked_by_any_no:
        return translate("One “no” is a veto, and stops it.", language)
    if rule.rule == "leader":
        return translate("The leading power decides.", language)
    if rule.tolerated == 1:
        words = translate("A single “no” is not enough to stop it.", language)
    elif rule.tolerated:
        words = translate("Two votes against are not enough to stop it.", language)
    elif rule.rule == "simple_majority":
        words = translate("A majority decides.", language)
    elif rule.rule.startswith("majority_and"):
        double = RULES[kinds.DECISION_RULES.index(rule.rule)].fill(percent(rule.majority))
        words = f"{sentence_case(translate_message(double, language))}."
    else:
        words = translate("It takes {share} of the votes.", language, share=percent(rule.majority))
    if not rule.tolerated:
        counts = needs_yes or space.world.procedures["abstention_counts"][council, matter]
        words += " " + translate("Abstentions count against." if counts else "Abstentions do not count.", language)
    members = np.flatnonzero(np.isin(space.world.seats["status"][council], kinds.IN)).tolist()
    holders = [state for state in members if call(can_block, space.world, council, matter, state)]
    return f"{words} {translate('Veto: {states}.', language, states=states_words(names, *holders))}" if holders else words


def crisis_title(space: StateBuffer, names: Names, serial: int) -> str:
    """Return the title of an open crisis: its event's, or else a plain one. Empty once it is over."""
    for row in space.world.crises[space.world.crises["serial"] == serial][:1] if serial > 0 else ():
        return names.title(int(row["event"])) or plain_title(names, int(row["kind"]), int(row["target"]), int(row["aggressor"]))
    return ""
