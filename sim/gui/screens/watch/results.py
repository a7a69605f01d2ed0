"""The results of a crisis in a few words: in this history, on record, under another rule, and among other draws."""

from collections import Counter
from collections.abc import Sequence
from datetime import date

from sim.game.briefs import wording
from sim.game.briefs.war_reports import rounded
from sim.gui.i18n import chosen, translate
from sim.gui.screens.common.vote_count import GROUND_WORDS
from sim.gui.screens.scene.stage import Block, Stance
from sim.narration.crises import ADOPTED, MUSTER, Answer, CrisisRecord, is_about_troops
from sim.narration.names import sentence_case
from sim.narration.outcomes import outcome_label
from sim.narration.refusals import Ground, Refusal, ground_of_force, refusal_of
from sim.rules.vocab import kinds, theatre
from sim.scenario.record.recorded_decisions import Occasion
from sim.utils.language.messages import translatable

ANSWERS: dict[Answer, Stance] = {
    "troops": Stance(translatable("Troops"), "plane", "good"),
    "promised": Stance(translatable("Nobody came"), "hourglass", "bad"),
    "blocked": Stance(translatable("Blocked"), "x", "danger"),
    "ruled out": Stance(translatable("Ruled out"), "ban", "bad"),
    "aid": Stance(translatable("Aid"), "package", "blue"),
    "mission": Stance(translatable("Observers"), "eye", "blue"),
    "words": Stance(translatable("Words"), "message-square", "second"),
    "nothing": Stance(translatable("Nothing"), "minus", "second"),
    "no appeal": Stance(translatable("No appeal"), "minus", "second"),
}
"""How the timeline marks each answer. The labels are untranslated."""
RECORDED_HELP = {
    "consultation": kinds.CONSULTATION, "statement": kinds.STATEMENT, "mission": kinds.MISSION,
    "material aid": kinds.MATERIAL_AID,
}  # fmt: skip
"""The measure for each of the record's labels short of troops."""
MOST_SHARES = 3


def answer_words(answer: Answer) -> str:
    """Return an answer's label."""
    return translate(ANSWERS[answer].label)


def outcome_words(outcome: int | None, kind: int) -> str:
    """Return the label of the outcome of a fight of some kind of crisis, or of a crisis that ended without one."""
    return translate("It blows over") if outcome is None else translate(outcome_label(outcome, kind).title)


def troops_words(troops: float) -> str:
    """Return a number of troops with its noun."""
    return translate("{n:,.0f} troops", n=troops)


def troops_of(episode: CrisisRecord) -> float:
    """Return the troops that the council sent. Each contingent is rounded, so that the parts add up."""
    return sum(round(contingent.troops) for contingent in episode.contingents)


def measure_words(measure: int) -> str:
    """Return a measure in the language of the screens, for the middle of a sentence."""
    return wording.measure_words(measure, chosen["language"])


def dead_words(dead: float) -> str:
    """Return a simulated death toll, as roughly as it is known; "" if that rounds to none."""
    toll = float(f"{dead:.2g}") if dead >= 100.0 else round(dead, -1)
    return translate("About {n:,.0f} dead", n=toll) if toll else ""


def _help_words(measure: int, has_appealed: bool) -> str:
    if not has_appealed and measure <= kinds.STATEMENT:
        return translate("No appeal")
    return sentence_case(measure_words(measure)) if measure else translate("No help")


def absence_words(episode: CrisisRecord) -> str:
    """Return why no troops have come although the council agreed: they are yet to, or the ground of their absence."""
    vote, ending = episode.roll_call, episode.ending
    if ending is None:
        return translate("Troops on their way")
    is_overtaken = vote is not None and ending["day"] <= vote.ruling.day + MUSTER
    return translate(GROUND_WORDS[ground_of_force(is_overtaken or episode.was_recalled, is_overtaken)])


def result_of(episode: CrisisRecord, heading: str) -> Block:
    """Return what came to the target's help, and how the crisis ended."""
    own = 0 if episode.own_help is None else round(episode.own_help.troops)
    if episode.contingents:
        help = translate("About {n:,.0f} troops sent", n=rounded(troops_of(episode) + own))
    elif own:
        help = translate("{n:,.0f} troops of its patron", n=own)
    elif episode.granted in kinds.TROOPS:
        help = absence_words(episode)
    else:
        help = _help_words(episode.granted, episode.appeal is not None)
    detail = "" if episode.outcome is None else outcome_words(episode.outcome, episode.kind)
    return Block(heading, help, "good" if episode.helpers else "text", detail)


def compared_result(episode: CrisisRecord, heading: str) -> Block:
    """Return `result_of` with the death toll, for one side of a comparison."""
    block = result_of(episode, heading)
    return block._replace(detail="\n".join(filter(None, (block.detail, dead_words(episode.dead)))))


def recorded_result(occasion: Occasion, kind: int) -> Block:
    """Return the same as `result_of` for a row of the record, or of an invented world's source."""
    if occasion.outcome == "deployment":
        help = troops_words(occasion.troops) if occasion.troops else translate("Troops")
    elif occasion.outcome == "sanctions":
        help = translate("Sanctions")
    else:
        help = _help_words(RECORDED_HELP.get(occasion.outcome, kinds.NO_INSTRUMENT), bool(occasion.asked_by))
    detail = "" if occasion.ended is None else outcome_words(theatre.OUTCOMES.index(occasion.ended), kind)
    heading = translate("On record") if occasion.is_historical else translate("In the original story")
    return Block(heading, help, "good" if occasion.outcome == "deployment" else "text", detail)


def origin_words(episode: CrisisRecord, is_scripted: bool, occasion: Occasion | None, is_fiction: bool) -> str:
    """Return how a crisis relates to the record, or "" if it is on record in the same year."""
    if not is_scripted:
        return translate("This crisis is simulated.")
    if is_fiction:
        return translate("This world is invented, and the crisis is simulated.")
    if occasion is None:
        return translate("The scenario sets this crisis. What follows is simulated.")
    is_moved = abs(date.fromordinal(episode.day) - occasion.first).days > 365
    return translate("Its date is simulated: on record it came in {year}.", year=occasion.first.year) if is_moved else ""


def difference_words(before: CrisisRecord, after: CrisisRecord | None) -> str:
    """Return what another voting rule changes in a crisis, or why it changes nothing."""
    if after is None:
        return translate("Under this rule the crisis does not break out.")
    if before.granted != after.granted or before.helpers != after.helpers:
        if before.outcome == after.outcome:
            return translate("The rule changes what help comes, but not the outcome.")
        if before.ending is not None and after.ending is not None:
            is_longer = after.ending["day"] > before.ending["day"]
            if is_longer and after.dead > before.dead and dead_words(after.dead) != dead_words(before.dead):
                return translate("The rule changes the outcome, at a price: the fight lasts longer, and more people die.")
        return translate("The rule changes what help comes, and also the outcome.")
    if before.asked != after.asked:
        return translate("The rule changes the request, but not the help that comes.")
    vote = after.deciding_vote
    if after.answer == "no appeal":
        return translate("Nothing changes: there is no appeal under either rule.")
    if after.answer == "ruled out":
        return translate("Nothing changes: the charter rules troops out before any vote.")
    if vote is None:
        return translate("Nothing changes: there is no vote under either rule.")
    if vote.ruling.verdict in ADOPTED and (is_about_troops(vote) or vote.ruling.instrument == after.asked):
        return translate("Nothing changes: the motion passes under either rule.")
    if refusal_of(vote) == Refusal(Ground.UNPAID):
        return translate("Nothing changes: no rule makes a member pay.")
    return translate("Nothing changes: too few members are in favour under either rule.")


def shares_of(samples: Sequence[CrisisRecord]) -> tuple[Block, Block]:
    """Return the commonest answers and outcomes among the continuations of a crisis."""

    def commonest(labels: Counter[str]) -> tuple[tuple[str, float], ...]:
        return tuple((label, count / len(samples)) for label, count in labels.most_common(MOST_SHARES))

    return (
        Block(translate("The council's answer"), shares=commonest(Counter(answer_words(one.answer) for one in samples))),
        Block(translate("The outcome"), shares=commonest(Counter(outcome_words(one.outcome, one.kind) for one in samples))),
    )
