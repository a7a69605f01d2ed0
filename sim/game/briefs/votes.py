"""The brief of a vote: who appeals, how each member leans and why, and what each ballot of the player would do."""

import re
from collections.abc import Iterator

from sim.game.briefs import wording
from sim.game.briefs.goals import goal_effect, with_goals
from sim.game.briefs.records import Brief, Caption, Effect, Reading, Stand, Tone
from sim.game.briefs.renewal import as_renewal
from sim.game.diplomacy.motion_view import MotionFork, MotionReading, Voter
from sim.game.forecasting.chapter_previews import help_before_and_after
from sim.game.view.council import Council
from sim.game.view.goal_effects import GoalEffects
from sim.narration.clause_phrases import ALLOWED
from sim.narration.names import describe_clause, sentence_case
from sim.narration.script import narrated_wars
from sim.narration.war_fronts import open_wars
from sim.rules.compiler import call
from sim.rules.judgement.terms import can_block
from sim.rules.living_history.meters import FULL
from sim.rules.orders.meter_readings import read_meters
from sim.rules.orders.prices import open_crisis_index, open_motion_index
from sim.rules.vocab import kinds
from sim.rules.vocab.number_format import percent
from sim.rules.world.law import set_clause
from sim.utils.language.messages import translatable
from sim.utils.language.translation import translate, translate_message

OFFER_STAGES: dict[str, tuple[str, Tone]] = {
    "offered": (translatable("No answer yet"), "gold"), "refused": (translatable("Refused"), "bad"),
    "agreed": (translatable("Accepted"), "good"),
}  # fmt: skip
SURE, LEANING = 0.95, 0.6
"""The chances of a ballot from which a member is said to cast it, and to lean to it."""


def vote_brief(council: Council, serial: int) -> Brief:
    """Return the brief of an open motion."""
    game, motion = council.game, council.motion(serial)
    names, language, target = game.names, game.names.language, game.names.state(motion.target)
    organisation, matter = names.organisation(motion.organisation), kinds.MATTERS.index(motion.matter)
    subject = motion.instrument if motion.claim is None else motion.claim.case
    question = wording.question_words(names, subject, target) if motion.crisis > 0 else ""
    if question:
        title, kicker = wording.crisis_title(game.space, names, motion.crisis), _appellant(council, motion)
    else:
        proposer = wording.states_words(names, names.state(motion.proposer)) if _is_proposer_present(motion) else ""
        kicker = translate("{state} proposes", language, state=proposer) if proposer else ""
        title, question = split_measures(motion.words, language)
        question = f"{question} {further_changes(council, serial)}".strip()
    if motion.claim is not None and council.allows_some_troops(motion):
        question += " " + translate("Without a yes, the charter allows only a lesser force.", language)
    elif motion.claim is not None:
        question += " " + translate("Without a yes, the charter allows no troops.", language)
    elif motion.may_go_unpaid:
        question += " " + translate(wording.UNPAID, language)
    is_on_troops = motion.claim is not None or kinds.INSTRUMENTS.index(motion.instrument) in kinds.TROOPS
    is_asked_to_go = is_on_troops and motion.target != council.seat and not motion.is_renewal
    question = f"{question} {other_war_words(council, motion.crisis)}".strip() if is_asked_to_go else question
    brief = Brief(
        kicker, title or question, question if title else "",
        translate("Do you go?" if is_asked_to_go else "How do you vote?", language),
        dict(_ballots(council, motion, is_asked_to_go) if council.seat else ()),
        wording.rule_words(game.space, names, organisation, matter, motion.rule.needs_yes),
        stands_on(council, motion), (*_last_offer(council, serial),),
        motion.organisation, max(0, motion.crisis),
    )  # fmt: skip
    brief = as_renewal(council, motion, brief) if motion.is_renewal else brief
    return brief._replace(kicker=_with_body(council, organisation, brief.kicker))


def further_changes(council: Council, serial: int) -> str:
    """Return a sentence with the clauses that an amendment changes beside its first, or ""."""
    space, names = council.game.space, council.game.names
    slot = open_motion_index(space, serial)
    riders = space.world.riders[slot, : space.world.proposals["riders"][slot]]
    clauses = "; ".join(describe_clause(int(one["clause"]), float(one["value"]), names, names.language) for one in riders)
    return translate("Also: {clauses}.", names.language, clauses=clauses) if clauses else ""


def other_war_words(council: Council, crisis: int) -> str:
    """Return a sentence on the seat's wars other than a crisis, if they tie down a tenth of its army or more; else ""."""
    game, names, world = council.game, council.game.names, council.game.space.world
    seat, wars = names.state(council.seat), [parties for serial, parties in open_wars(world).items() if serial != crisis]
    enemies = {one for parties in (*wars, *narrated_wars(game.scenario, names, world)) if seat in parties for one in parties}
    if not enemies or (engaged := world.states["engaged"].item(seat)) < 0.1:
        return ""
    return translate(
        "You are at war with {state}, and most of your army is tied down." if engaged > 0.5 else
        "You are at war with {state}, and part of your army is tied down.",
        names.language, state=wording.states_words(names, *sorted(enemies - {seat})),
    )  # fmt: skip


def split_measures(text: str, language: str) -> tuple[str, str]:
    """Return a text without the long list of measures that follows a clause on troops, and that list as a sentence or ""."""
    opening = translate(ALLOWED, language).partition("(")[2].partition("{")[0]
    found = re.search(rf" \(({re.escape(opening)}[^()]*)\)", text)
    if found is None:
        return sentence_case(text), ""
    return sentence_case(text.replace(found[0], "")), f"{sentence_case(found[1])}."


def _is_proposer_present(motion: MotionReading) -> bool:
    """Return whether a motion has a proposer that is expected at the session. It may have been tabled long before."""
    return bool(motion.proposer) and not any(
        voter.state == motion.proposer and voter.absent >= LEANING for voter in motion.voters
    )


def bearing_of(council: Council, motion: MotionReading) -> float:
    """Return `Council.goal_bearing`, but judge lesser help and the loss of a seat by the goals' own conditions."""
    if motion.claim is None and motion.instrument in ("consultation", "statement", "mission", "material_aid"):
        bearings = GoalEffects(council.game, council.seat).of_help(motion.crisis, motion.instrument)
        return float(any(is_served for _, is_served in bearings))
    if motion.claim is None and GoalEffects(council.game, council.seat).allows_help(motion.crisis, motion.instrument):
        return max(0.0, council.goal_bearing(motion.serial))
    row = council.game.space.world.proposals[open_motion_index(council.game.space, motion.serial)]
    if row["matter"] in (kinds.MEMBERSHIP, kinds.SUSPENDING) and row["subject"] in (kinds.SUSPENDED, kinds.EXPELLED):
        after = council.game.space.fork()
        after.world.seats["status"][row["organisation"], row["target"]] = row["subject"]
        signs = [1.0 if is_served else -1.0 for _, is_served in GoalEffects(council.game, council.seat).of_world(after)]
        return min(signs, default=min(0.0, council.goal_bearing(motion.serial)))
    return council.goal_bearing(motion.serial)


def _last_offer(council: Council, serial: int) -> Iterator[Reading]:
    """Yield the answer to the player's latest offer or demand on a motion, if it has made one."""
    names, language = council.game.names, council.game.names.language
    own = [
        deal for deal in council.deals() if (deal.proposer, deal.subject) == (council.seat, serial) and deal.get in ("yes", "no")
    ]
    for deal in own[-1:]:
        state = wording.states_words(names, names.state(deal.taker if deal.giver == council.seat else deal.giver))
        words, tone = OFFER_STAGES.get(deal.stage, OFFER_STAGES["agreed"])
        yield Reading(translate("Your offer to {state}", language, state=state), translate(words, language), tone)


def _with_body(council: Council, organisation: int, kicker: str) -> str:
    """Return the kicker of a vote, with the body that votes unless it is the alliance in focus."""
    game, language = council.game, council.game.names.language
    if organisation == game.space.world.now["focus"][0]:
        return kicker or translate("The council votes", language)
    body = sentence_case(translate("{organisation} votes", language, organisation=game.names.called(organisation, game.day)))
    return f"{body} · {kicker}" if kicker else body


def _appellant(council: Council, motion: MotionReading) -> str:
    names, language = council.game.names, council.game.names.language
    if not _is_asked_for(council, motion):
        return ""
    if motion.target == council.seat:
        return translate("Your appeal", language)
    state = wording.states_words(names, names.state(motion.target))
    if motion.sought != "collective_defence":
        return translate("{state} appeals", language, state=state)
    article = wording.article_words(names, names.organisation(motion.organisation), council.game.day)
    return translate("{state} invokes {article}", language, state=state, article=article)


def _has_appealed(council: Council, motion: MotionReading) -> bool:
    """Return whether a motion's target has asked for any help. A council can also take up a crisis by itself."""
    slot = open_crisis_index(council.game.space, motion.crisis)
    return slot >= 0 and council.game.space.world.crises["first_asked"].item(slot) >= 0


def _is_asked_for(council: Council, motion: MotionReading) -> bool:
    """Return whether a motion is what its target has appealed for, so that it will remember the answer."""
    slot = open_crisis_index(council.game.space, motion.crisis) if motion.crisis > 0 else -1
    if slot < 0:
        return False
    crisis = council.game.space.world.crises[slot]
    are_troops = motion.matter == "use_of_force" and crisis["sought"] in kinds.TROOPS
    return crisis["appeal"] == kinds.APPEAL_ASKED and (are_troops or kinds.INSTRUMENTS[crisis["sought"]] == motion.instrument)


def stands_on(council: Council, motion: MotionReading) -> dict[str, Stand]:
    """Return how the other members are expected to vote on a motion, by state."""
    return {voter.state: _stand(council, motion, voter) for voter in motion.voters if voter.state != council.seat}


def _stand(council: Council, motion: MotionReading, voter: Voter) -> Stand:
    language = council.game.names.language
    if voter.barred is not None:
        return Stand(translate("Has no vote", language), "ban", "second", figures=translate_message(voter.barred.text, language))
    if council.is_player(voter.state):
        return Stand(translate("Sealed ballot", language), "lock", "second")
    reason = sentence_case(voter.reason)
    figures = translate("Yes {yes}, no {no}.", language, yes=percent(round(voter.yes, 2)), no=percent(round(voter.no, 2)))
    if voter.state == motion.target and motion.crisis > 0 and voter.yes >= LEANING and _has_appealed(council, motion):
        return Stand(translate("Asks for help", language), "megaphone", "blue", figures=figures)
    if voter.absent >= LEANING:
        return Stand(translate("Stays away", language), "door-open", "second", figures=figures)
    return stand_at(voter.yes, voter.abstain, voter.no, language)._replace(reason=reason, figures=figures)


def stand_at(yes: float, abstain: float, no: float, language: str) -> Stand:
    """Return where a member with these chances of each vote stands."""
    if yes >= LEANING:
        return Stand(translate("Firmly for" if yes >= SURE else "Leans yes", language), "check", "good")
    if no >= LEANING:
        return Stand(translate("Firmly against" if no >= SURE else "Leans no", language), "x", "danger")
    if abstain >= LEANING:
        return Stand(translate("May abstain", language), "minus", "second")
    return Stand(translate("Wavering", language), "circle-help", "gold")


def chance_with(council: Council, serial: int, choice: str) -> float:
    """Return the chance that a motion passes if the seat casts a ballot."""
    game = council.game

    def compute() -> float:
        fork = MotionFork(council.sealed_world(), game.setting, serial, council.aims(serial).result())
        return fork.chance({game.names.state(council.seat): kinds.CHOICES.index(choice)})

    return game.cached((chance_with, council.seat, serial, choice), compute)


def _ballots(council: Council, motion: MotionReading, is_asked_to_go: bool) -> Iterator[tuple[str, Caption]]:
    game, seat = council.game, str(council.seat)
    names, language, target = game.names, game.names.language, str(motion.target)
    matter, is_remembered = kinds.MATTERS.index(motion.matter), _is_asked_for(council, motion) and target != seat
    has_veto = call(can_block, game.space.world, names.organisation(motion.organisation), matter, names.state(seat))
    state = wording.states_words(names, names.state(motion.target))
    share = dict(council.task(motion.serial).sent).get(seat, 0.0) if is_asked_to_go else 0.0
    ballots = {
        "yes": (translate("Send troops" if is_asked_to_go else "Vote yes", language), "send" if is_asked_to_go else "check"),
        "abstain": (translate("Stand aside", language), "minus"),
        "no": (translate("Veto" if has_veto else "Vote no", language), "ban"),
        "absent": (translate("Stay away", language), "door-open"),
    }
    if motion.target == seat and motion.crisis > 0:
        ballots["yes"] = translate("Call the vote", language), "gavel"
    memories = {
        "yes": Effect(translate("{state} will owe you", language, state=state), "good", target),
        "no": Effect(translate("{state} will not forgive it soon", language, state=state), "bad", target),
    }
    slight = Effect(translate("{state} will be disappointed", language, state=state), "bad", target)
    bearing, reform = bearing_of(council, motion), _help_under_amendment(council, motion)
    goals = GoalEffects(game, seat)
    if_yes = goals.of_sending(names.state(target)) if is_asked_to_go else []
    if kinds.INSTRUMENTS.index(motion.instrument) in kinds.TROOPS:
        if_yes += goals.of_help(motion.crisis, motion.instrument)
    for choice, (title, icon) in ballots.items():
        is_veto = choice == "no" and has_veto
        odds = Effect(translate("It fails", language), "danger")
        if not is_veto:
            odds = wording.odds_words(wording.PASSING, chance_with(council, motion.serial, choice), language)
        effects = [odds if target == seat else odds._replace(tone="second")]
        for promise in council.promises(motion.serial, seat):
            if promise.choice != choice:
                broken = translate(
                    "It breaks your word to {state}", language, state=wording.states_words(names, names.state(promise.to))
                )
                effects.append(Effect(broken, "danger", promise.to))
        if bearing and choice in ("yes", "no"):
            effects.append(goal_effect((bearing > 0.0) == (choice == "yes"), language))
        elif bearing < 0.0:
            effects.append(Effect(translate("Passing harms a goal of yours", language), "bad"))
        effects += [reform] if reform is not None and choice == "yes" else []
        if is_remembered and is_asked_to_go:
            chances = help_before_and_after(council.sealed_world(), game.setting, names.state(seat), names.state(target), choice)
            effects.append(wording.help_change(*chances, language))
        effects += [memories.get(choice, slight)] if is_remembered else []
        is_aside = choice == "absent" or (choice != "yes" and seat == (target if motion.crisis > 0 else motion.proposer))
        caption = Caption(title, icon, tuple(effects), whom=seat if is_aside else "")
        if choice == "yes":
            caption = _with_share(with_goals(caption, if_yes, names, after=1), share, language)
        yield f"vote:{choice}", caption


def _help_under_amendment(council: Council, motion: MotionReading) -> Effect | None:
    """Return what an amendment would do to the seat's own chance of help, or None if that is nothing to speak of."""
    if kinds.MATTERS.index(motion.matter) != kinds.AMENDMENT:
        return None
    game, world = council.game, council.sealed_world().fork().world
    state, slot = game.names.state(council.seat), open_motion_index(game.space, motion.serial)
    row, before = world.proposals[slot], read_meters(world, game.setting, state).trust / FULL
    for clause, value in (row[["subject", "value"]].tolist(), *world.riders[slot, : row["riders"]][["clause", "value"]].tolist()):
        call(set_clause, world, int(row["organisation"]), int(clause), float(value))
    effect = wording.help_change(before, read_meters(world, game.setting, state).trust / FULL, game.names.language)
    return effect if effect.tone in ("good", "bad") else None


def _with_share(caption: Caption, troops: float, language: str) -> Caption:
    """Return a yes with the troops that it commits if every member agrees."""
    if troops < 1.0:
        return caption
    step = 10 ** max(0, len(str(round(troops))) - 2)  # two digits, rounded down, as it is a lower bound
    price = translate("{n:,.0f} troops or more", language, n=round(troops) // step * step)
    note = translate("The number of troops is your share if all vote yes. It may grow if allies stand aside.", language)
    return caption._replace(price=price, note=f"{note} {caption.note}".strip())
