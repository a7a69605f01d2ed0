"""The stage of a vote: its question and rule, each member's ballot with its one reason, and the verdict."""

from collections.abc import Sequence

from sim.compiler import call
from sim.gui.i18n import translate
from sim.gui.kit.portrait_drawing import Mood
from sim.gui.screens.scene.chamber import Chamber
from sim.gui.screens.scene.stage import Block, Card, MapView, Seat, Spot, Stage, Stance
from sim.gui.screens.voting.vote_count import VERDICT_WORDS, ballot_tip, title_of
from sim.judgement.terms import can_block
from sim.report.appeals import MANY
from sim.report.law import RuleInForce, rule_in_force
from sim.report.names import sentence_case
from sim.report.phrases import BECAUSE
from sim.report.ruling_view import RulingView
from sim.report.rulings import VoteReason
from sim.utils.messages import translatable
from sim.vocab import kinds
from sim.vocab.number_format import percent

BALLOTS = {
    "yes": Stance(translatable("Yes"), "check", "good"),
    "no": Stance(translatable("No"), "x", "danger"),
    "abstain": Stance(translatable("Abstains"), "minus", "second"),
    "absent": Stance(translatable("Stays away"), "door-open", "third"),
    "barred": Stance(translatable("Has no vote"), "ban", "third"),
    "for": Stance(translatable("Leans yes"), "check", "good"),
    "against": Stance(translatable("Leans no"), "x", "danger"),
}
"""The stance for each choice, and for the leanings on a motion that is withdrawn. The labels are untranslated."""
QUESTIONS = translatable({
    "attack": "Is {state} under armed attack?", "meddling": "Is the violence in {state} directed from abroad?",
    "collective_defence": "Will the allies defend {state}?", "rapid_reaction_force": "Send the rapid reaction force to {state}?",
    "peacekeepers": "Send peacekeepers to {state}?", "material_aid": "Send material aid to {state}?",
    "mission": "Send a mission to {state}?", "statement": "Issue a statement for {state}?",
})  # fmt: skip
"""The question of a vote, by its claim or its measure."""


def choice_of(vote: VoteReason) -> str:
    """Return the key in `BALLOTS` for a vote or a leaning."""
    return vote.choice if vote.choice in BALLOTS else "for" if vote.utility > 0.0 else "against"


def rule_of(chamber: Chamber, ruling: RulingView) -> RuleInForce:
    """Return the rule under which a council decides a motion."""
    return rule_in_force(chamber.space, chamber.council, kinds.MATTERS.index(ruling.matter), chamber.names)


def rule_name(rule: RuleInForce) -> str:
    """Return a rule as the end of a phrase: "by consensus"."""
    if rule.rule == "leader":
        return translate("by the leading power")
    return translate("by consensus") if rule.rule in ("consensus", "unanimity") else translate("by ballot")


def rule_words(chamber: Chamber, ruling: RulingView) -> str:
    """Return what it takes to carry or to stop a motion."""
    rule, matter = rule_of(chamber, ruling), kinds.MATTERS.index(ruling.matter)
    if rule.is_blocked_by_any_no:
        return translate("Every member has a veto: one no stops it.")
    if rule.rule == "leader":
        return translate("The leading power decides.")
    if rule.tolerated:
        words = translate("One no does not stop it.") if rule.tolerated == 1 else translate("Two noes do not stop it.")
    elif rule.rule == "simple_majority":
        words = translate("A majority decides.")
    else:
        words = translate("It takes {share} of the votes.", share=percent(rule.majority))
    holders = [state for state in chamber.members if call(can_block, chamber.space.world, chamber.council, matter, state)]
    return f"{words} {translate('Veto: {states}.', states=chamber.in_sentence(*holders))}" if holders else words


def verdict_of(chamber: Chamber, ruling: RulingView) -> Block:
    """Return the result of a vote, and who stood against it."""
    if ruling.refused is not None:
        reason = BECAUSE[kinds.REASONS.index(ruling.refused)]
        return Block(translate("No vote"), translate("Ruled out"), "danger", translate("Because {reason}", reason=reason))
    against = sorted(chamber.names.state(vote.state) for vote in ruling.votes if choice_of(vote) in ("no", "against"))
    if ruling.passed and ruling.claim is not None:
        result = translate("Claim upheld")
    elif ruling.passed and ruling.instrument == "collective_defence":
        result = sentence_case(translate("{article} adopted", article=chamber.article))
    elif ruling.passed:
        result = translate("Adopted")
    elif ruling.verdict in ("objection", "vetoed") and against:
        result = translate("Vetoed")
    else:
        result = translate(VERDICT_WORDS[ruling.verdict])
    if len(against) > MANY:
        detail = translate("{n} members vote against it" if ruling.no else "{n} members would be against it", n=len(against))
    elif against:
        states = chamber.in_sentence(*against)
        detail = translate("{states} {states:sg=objects|pl=object}" if ruling.no else "{states} would object", states=states)
    else:
        detail = translate("Nobody objects")
    heading = translate("Roll call, {rule}", rule=rule_name(rule_of(chamber, ruling)))
    return Block(heading, result, "good" if ruling.passed else "danger", sentence_case(detail))


def question_of(chamber: Chamber, ruling: RulingView) -> str:
    """Return what a vote in a crisis asks; for any other vote, its motion."""
    question = QUESTIONS.get(ruling.claim or ruling.instrument) if ruling.target and ruling.crisis else None
    if question is None or ruling.target is None:
        return title_of(ruling)
    return sentence_case(translate(question, state=chamber.in_sentence(chamber.names.state(ruling.target))))


def _with_ballot(seat: Seat, vote: VoteReason | None) -> Seat:
    if vote is None:
        return seat
    stance, tip = BALLOTS[choice_of(vote)], ballot_tip(seat.tip.title, seat.flag, vote)
    return seat._replace(stance=stance._replace(label=translate(stance.label)), reason=sentence_case(vote.reason), tip=tip)


def roll_call_stage(chamber: Chamber, ruling: RulingView, view: MapView, spots: Sequence[Spot], follows: Block | None) -> Stage:
    """Return the stage of a vote. Objectors are called last, so that it stays open to the end.

    Args:
        ruling: Its `votes` may be leanings.
        follows: What comes of the vote, for the tally.
    """
    votes = {chamber.names.state(vote.state): vote for vote in ruling.votes}
    moods: dict[int, Mood] = {state: "angry" for state, vote in votes.items() if vote.choice == "no"}
    target = chamber.names.state(ruling.target) if ruling.crisis else -1
    states = sorted(votes) or chamber.members
    seats = [
        _with_ballot(seat, votes.get(state)) for seat, state in zip(chamber.seats(states, moods, target), states, strict=True)
    ]
    order = sorted(ruling.votes, key=lambda vote: (choice_of(vote) in ("no", "against"), -vote.probability))
    is_on_article = ruling.sought == "collective_defence" and (ruling.claim is not None or ruling.instrument == ruling.sought)
    if is_on_article:
        kicker = translate("The vote on {article}", article=chamber.article)
    elif chamber.council == chamber.snapshot.focus:
        kicker = translate("The council votes")
    else:
        kicker = translate("{organisation} votes", organisation=chamber.called)
    text = translate("Only if the council says so does the charter allow troops.") if ruling.claim is not None else ""
    card = Card("hall", kicker, question_of(chamber, ruling), text, rule_words(chamber, ruling), "gavel", "gold")
    verdict = verdict_of(chamber, ruling)
    counting = Block(verdict.heading, translate("The members vote"), "gold")
    tally = (verdict,) if follows is None else (verdict, follows)
    return Stage(card, view, tuple(seats), tally, tuple(spots), (), tuple(vote.state for vote in order), (counting,))
