"""The stage of a vote: its question and rule, each member's ballot with its one reason, and the verdict."""

from collections.abc import Sequence

from sim.game.briefs.wording import question_words, rule_words
from sim.gui.i18n import translate
from sim.gui.kit.portrait_drawing import Mood
from sim.gui.screens.common.vote_count import ballot_tip, title_of, verdict_label
from sim.gui.screens.scene.chamber import Chamber
from sim.gui.screens.scene.stage import Block, Card, MapView, Seat, Spot, Stage, Stance
from sim.gui.screens.scene.table import MOST_SEATS
from sim.narration.law import RuleInForce, rule_in_force
from sim.narration.names import sentence_case
from sim.narration.phrases import BECAUSE
from sim.narration.positions.reasons import stated_motive
from sim.narration.refusals import MANY, Ground
from sim.narration.ruling_view import RulingView
from sim.narration.rulings import VoteReason
from sim.rules.vocab import kinds
from sim.scenario.models.name_index import Names
from sim.utils.language.messages import translatable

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
MOST_REASON_WORDS = 56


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
    return translate("by consensus") if rule.rule in ("consensus", "unanimity") else translate("by majority")


def verdict_of(chamber: Chamber, ruling: RulingView) -> Block:
    """Return the result of a vote."""
    if ruling.refused is not None:
        reason = BECAUSE[kinds.REASONS.index(ruling.refused)]
        return Block(translate("No vote"), verdict_label(ruling), "danger", translate("Because {reason}", reason=reason))
    if ruling.passed and ruling.claim is not None:
        result = translate("Claim upheld")
    elif ruling.passed and ruling.instrument == "collective_defence" and chamber.article[-1].isdigit():
        result = sentence_case(translate("{article} adopted", article=chamber.article))
    elif ruling.passed:
        result = translate("Adopted")
    else:
        result = verdict_label(ruling)
    heading = translate("Roll call, {rule}", rule=rule_name(rule_of(chamber, ruling)))
    heading = translate("An informal count") if ruling.verdict == "withdrawn" else heading
    return Block(heading, result, "good" if ruling.passed else "danger")


def _objectors(chamber: Chamber, ruling: RulingView) -> list[int]:
    return sorted(chamber.names.state(vote.state) for vote in ruling.votes if choice_of(vote) in ("no", "against"))


def _card_after(chamber: Chamber, ruling: RulingView, asking: Card) -> Card:
    """Return the card that answers the question of a vote, and names who stood against it."""
    against, title = _objectors(chamber, ruling), asking.title
    if ruling.passed and ruling.yes > ruling.no > 0 and len(against) <= MANY:
        states = chamber.in_sentence(*against)
        text = translate("{yes} to {no}: {states} {states:sg=is|pl=are} outvoted.", yes=ruling.yes, no=ruling.no, states=states)
    elif len(against) > MANY:
        text = translate("{n} members say no." if ruling.no else "{n} members would say no.", n=len(against))
    elif against:
        states = chamber.in_sentence(*against)
        text = translate("{states} {states:sg=says|pl=say} no." if ruling.no else "{states} would say no.", states=states)
    else:
        text = translate("Nobody says no.") if ruling.refused is None and ruling.verdict != "withdrawn" else ""
    text = sentence_case(text)
    if ruling.crisis and ruling.target is not None and ruling.refused is None:
        state, text = chamber.in_sentence(chamber.names.state(ruling.target)), f"{asking.title}\n{text}"
        if ruling.claim is not None or kinds.INSTRUMENTS.index(ruling.instrument) in kinds.TROOPS:
            title = translate("Troops for {state}" if ruling.passed else "No troops for {state}", state=state)
            title = translate("The charter allows troops") if ruling.passed and ruling.claim is not None else title
            title = translate("The force stays" if ruling.passed else "The mandate lapses") if ruling.is_renewal else title
        elif ruling.verdict == "withdrawn":
            title = translate("The request is dropped")
        else:
            title = translate("The council agrees" if ruling.passed else "The council refuses")
        title = translate("The money is not found") if ruling.ground is Ground.UNPAID else title
    return asking._replace(title=sentence_case(title), text=text, tone="good" if ruling.passed else "danger")


def question_of(chamber: Chamber, ruling: RulingView) -> str:
    """Return what a vote in a crisis asks; for any other vote, its motion."""
    target, subject = chamber.names.state(ruling.target), "renewal" if ruling.is_renewal else ruling.claim or ruling.instrument
    return (question_words(chamber.names, subject, target) if target >= 0 and ruling.crisis else "") or title_of(ruling)


def sequel_words(names: Names, ruling: RulingView) -> str:
    """Return what follows from a vote, in a sentence."""
    if ruling.is_renewal and ruling.passed:
        return translate("Those that said no take their troops home." if ruling.no else "The force serves another term.")
    if ruling.is_renewal:
        return translate("The joint force goes home. A patron may stay on its own.")
    if ruling.claim is not None and ruling.verdict != "none":
        if ruling.passed:
            return translate("The charter now allows troops, if the council agrees to send them.")
        return translate("The charter still rules out these troops. Lesser help is still possible.")
    if ruling.passed and kinds.INSTRUMENTS.index(ruling.instrument) in kinds.TROOPS:
        return translate("Each member now decides whether to send troops.")
    if ruling.passed:
        return translate("It takes effect today.")
    if not ruling.is_last:
        return translate("A lesser measure is still possible.")
    if ruling.target and ruling.crisis:
        state = names.text("states", names.state(ruling.target))
        return translate("{state} gets no help: its resentment grows and the alliance loses credibility.", state=state)
    return translate("Nothing changes.")


def _with_ballot(seat: Seat, vote: VoteReason | None) -> Seat:
    if vote is None:
        return seat
    stance, tip = BALLOTS[choice_of(vote)], ballot_tip(seat.tip.title, seat.flag, vote)
    reason = "" if vote.chosen_by == kinds.DECIDERS[kinds.BY_PERSON] else sentence_case(vote.reason)
    return seat._replace(stance=stance._replace(label=translate(stance.label)), reason=reason, tip=tip)


def _with_garrison(chamber: Chamber, ruling: RulingView, vote: VoteReason) -> VoteReason:
    """Return a vote with the voter's garrison as its reason, if that adds to its stated motive of a shared threat."""
    crises = chamber.space.world.crises
    is_its = (crises["serial"] == ruling.crisis) & (crises["stationed_by"] == chamber.names.state(vote.state))
    is_in_the_way = (is_its & (crises["kind"] == kinds.AGGRESSION) & (crises["stationed"] > 0.0)).any()
    if not is_in_the_way or choice_of(vote) not in ("yes", "for") or stated_motive(vote.terms, True) != "shared threat":
        return vote
    _, bracket, remark = vote.reason.partition(" (")
    return vote._replace(reason=translate("its troops are stationed there") + bracket + remark)


def without_long_remarks(seats: Sequence[Seat], words: int = MOST_REASON_WORDS) -> tuple[Seat, ...]:
    """Return some seats. If their reasons have more `words` than this, the remarks in brackets are left to the tooltips."""
    if len(seats) > MOST_SEATS or sum(len(seat.reason.split()) for seat in seats) <= words:
        return tuple(seats)
    return tuple(seat._replace(reason=seat.reason.partition(" (")[0]) for seat in seats)


def roll_call_stage(chamber: Chamber, ruling: RulingView, view: MapView, spots: Sequence[Spot], follows: Block | None) -> Stage:
    """Return the stage of a vote. Objectors are called last, so that it stays open to the end.

    Args:
        ruling: Its `votes` may be leanings.
        follows: What comes of the vote, for the tally.
    """
    votes = {chamber.names.state(vote.state): _with_garrison(chamber, ruling, vote) for vote in ruling.votes}
    for debtor, creditor in chamber.breaches(ruling.day, ruling.serial).items():
        votes[debtor] = votes[debtor]._replace(
            reason=translate("it broke its word to {state}", state=chamber.in_sentence(creditor))
        )
    moods: dict[int, Mood] = {state: "angry" for state, vote in votes.items() if vote.choice == "no"}
    target = chamber.names.state(ruling.target) if ruling.crisis else -1
    states = sorted(votes) or chamber.members
    seats = [
        _with_ballot(seat, votes.get(state)) for seat, state in zip(chamber.seats(states, moods, target), states, strict=True)
    ]
    is_played = chamber.space.world.states["played"]
    seats = [seat._replace(reason="") if is_played[state] else seat for seat, state in zip(seats, states, strict=True)]
    order = sorted(ruling.votes, key=lambda vote: (choice_of(vote) in ("no", "against"), -vote.probability))
    # A player knows its own vote, so only its no is worth waiting for.
    order.sort(key=lambda vote: vote.choice == "no" or not is_played[chamber.names.state(vote.state)])
    order.sort(key=lambda vote: vote.choice not in ("absent", "barred"))
    is_on_article = ruling.sought == "collective_defence" and (ruling.claim is not None or ruling.instrument == ruling.sought)
    if ruling.verdict == "withdrawn":
        kicker = translate("Behind closed doors")
    elif ruling.is_renewal:
        kicker = translate("The mandate ends")
    elif is_on_article:
        kicker = translate("The vote on {article}", article=chamber.article)
    elif chamber.council == chamber.snapshot.focus:
        kicker = translate("The council votes")
    else:
        kicker = translate("{organisation} votes", organisation=chamber.called)
    text = translate("Without a yes, the charter rules out these troops.") if ruling.claim is not None else ""
    rule = rule_words(chamber.space, chamber.names, chamber.council, kinds.MATTERS.index(ruling.matter), ruling.needs_yes)
    card = Card("hall", kicker, question_of(chamber, ruling), text, rule, "gavel", "gold")
    verdict = verdict_of(chamber, ruling)
    counting = Block(
        verdict.heading, translate("Members are sounded out" if ruling.verdict == "withdrawn" else "The members vote"), "gold"
    )
    tally = (verdict,) if follows is None else (verdict, follows)
    called = tuple(vote.state for vote in order)
    return Stage(
        _card_after(chamber, ruling, card), view, without_long_remarks(seats), tally, tuple(spots), (), called, (counting,), card
    )
