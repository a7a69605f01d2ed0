"""Motions, offers, initiatives and decisions without a card, as a text seat reads them. Texts are in the game's language."""

from sim.game.briefs.goals import describe_bearings
from sim.game.briefs.own_help import question_of, situation_of
from sim.game.briefs.prices import price_of_deal, price_words
from sim.game.briefs.wording import UNPAID
from sim.game.cards.ledger import season_price
from sim.game.diplomacy.motion_commitments import describe_cut
from sim.game.session import Game
from sim.game.turns.appeal_descriptions import describe_appeal, describe_visit
from sim.game.turns.calendar_descriptions import describe_matter
from sim.game.turns.fight_descriptions import describe_reaction, describe_reaction_option, describe_request
from sim.game.turns.questions import Description, Facts
from sim.game.view import calendar
from sim.game.view.appeals import Appeals, calendar_of
from sim.game.view.bargains import Offer
from sim.game.view.council import Action, Council
from sim.game.view.fights import Fights
from sim.game.view.goal_effects import GoalEffects
from sim.game.view.motions import MotionReading
from sim.narration.deals import term_words
from sim.narration.standoffs import is_reaction
from sim.rules.orders.dispatch import OpenDecision
from sim.rules.orders.order import Order, is_clause_motion
from sim.rules.vocab import deals
from sim.utils.language.messages import Message, join_messages
from sim.utils.language.translation import translate, translate_message

BALLOTS = {
    "yes": Message("vote yes"),
    "no": Message("vote no"),
    "abstain": Message("abstain", context="move"),
    "absent": Message("stay away from the vote"),
}


def describe_decision(game: Game, decision: OpenDecision) -> Description:
    """Describe a decision that has no card."""
    if decision.kind in calendar.DECISIONS:
        seen = calendar_of(game, str(decision.state))
        return describe_visit(seen) if isinstance(seen, Appeals) else describe_matter(seen)
    language = game.names.language
    facts = {"decision": decision.kind, "organisation": decision.organisation, "subject": decision.subject}
    if decision.kind in ("deal", "keep"):
        deal = game.deal(decision.subject)
        terms = {"giver": deal.giver, "taker": deal.taker, "give": deal.give, "get": deal.get, "million": deal.money}
        question = translate("Do you accept?" if decision.kind == "deal" else "Do you keep your promise?", language)
        return Description(f"{deal.text.rstrip('.')}. {question}", {**facts, "deal": terms})
    if decision.kind == "contribute" or is_reaction(decision.kind, decision.organisation):
        describe = describe_request if decision.kind == "contribute" else describe_reaction
        text, details, _ = describe(Fights(game, str(decision.state)), decision)
        return Description(text, {**facts, **details})
    if decision.kind == "own_help":
        question = question_of(game, decision)
        return Description(f"{situation_of(game, decision)} {question}", {**facts, "troops": round(decision.value)})
    matter = translate_message(decision.kind, language) + (f" ({decision.organisation})" if decision.organisation else "")
    return Description(translate("Decide: {matter}.", language, matter=matter), facts)


def describe_option(order: Order, language: str) -> Description:
    """Describe an answer to a decision."""
    if is_reaction(order.kind, order.organisation):
        return describe_reaction_option(order.option, language)
    label = BALLOTS.get(order.option, order.option) if order.kind == "vote" else order.option
    return Description(translate_message(label, language), {})


def action_numbers(game: Game, action: Action) -> Facts:
    """Return an initiative's addressee and price, with influence in the unit that the seat's situation uses."""
    influence = season_price(action.price.influence) if game.cabinets else action.price.influence
    return {"whom": action.order.whom, "influence": influence, "million": action.price.money}


def describe_action(game: Game, action: Action) -> Description:
    """Describe an initiative."""
    numbers, order, label = action_numbers(game, action), action.order, action.label
    influence, cost = numbers["influence"], action.price.text
    if influence:
        sentence = Message("costs {:g} influence, and a favour owed" if order.kind == "lobby" else "costs {:g} influence")
        cost = sentence.fill(float(influence))
    if order.option == "cut_motion":
        cost = describe_cut(game.space, game.setting, game.names, order.subject, order.value) or cost
    if action.price.uses_visit:
        cost = Message("{}; uses a visit", cost)
    if order.kind == "propose" or order.option == "table_amendment":
        is_soon = order.kind == "propose" or is_clause_motion(order)
        label = Message("propose: {}" if is_soon else "propose an amendment for the next session: {}", label)
    label, cost = (translate_message(one, game.names.language) for one in (label, cost))
    return Description(f"{label} ({cost})", {"whom": order.whom, "price": cost, **numbers})


def offer_numbers(council: Council, offer: Offer) -> Facts:
    """Return the terms of an offer or a demand, and its chance of acceptance."""
    terms = {"whom": offer.whom, "give": offer.give, "get": offer.get, "million": offer.money}
    return terms | {"to_player": council.is_player(offer.whom), "acceptance": round(offer.acceptance, 3)}


def describe_offer(council: Council, offer: Offer) -> Description:
    """Describe an offer or a demand. Another player decides for itself, so the text gives no chance that it accepts."""
    names, to_player = council.game.names, council.is_player(offer.whom)
    facts: dict[str, object] = {"gain": round(offer.gain, 3), "kept": offer.kept and round(offer.kept, 3)}
    language, sentence = names.language, Message("offer {state} {payment} for {request}")
    if offer.order.kind != "offer":
        sentence = Message("ask {state} for {payment} in return for {request} from you")
    state, request = names.text("states", names.state(offer.whom)), term_words(deals.TERMS.index(offer.get), language)
    label = translate(sentence, language, state=state, payment=offer.text, request=request)
    odds = [Message("its player decides") if to_player else Message("accepts {:.0%}", offer.acceptance)]
    odds += [Message("keeps it {:.0%}", offer.kept)] if offer.kept is not None and not to_player else []
    odds += [Message("passing {:+.0f}", 100 * offer.gain)] if round(100 * offer.gain) else []
    text = f"{label} ({', '.join(translate_message(one, language) for one in odds)})"
    effects = GoalEffects(council.game, council.seat)
    if council.game.space.world.main_fight["has_gauges"].any():
        fork, deal = effects.drafted(offer)
        facts["bill"] = bill = price_of_deal(fork.world, council.game.setting, deal, names.state(offer.order.state))
        text += f". {price}" if (price := price_words(bill, language)) else ""
    if harms := [(goal, served) for goal, served in effects.of_offer(offer) if not served]:
        text += f". {describe_bearings(harms, names)}"
        facts["harms_goals"] = [goal.name for goal, _ in harms]
    return Description(text, {**offer_numbers(council, offer), **facts}, label)


def describe_visits(council: Council) -> list[Message]:
    """Return the line on a seat's stock of visits. A seat with a calendar has no stock, and gets no line."""
    return [] if council.calendar_refusal() else [Message("Visits left for offers and lobbying: {}.", council.visits())]


def claim_facts(motion: MotionReading) -> Facts:
    """Return a motion's `claim` and, for a ruling, its `merits` and the chance of the vote that would follow it."""
    if motion.claim is None:
        return {"claim": None}
    troops_chance = round(motion.troops_chance or 0.0, 3)
    return {"claim": motion.claim.case, "merits": motion.claim.as_values(), "troops_chance": troops_chance}


def describe_legal_position(motion: MotionReading) -> list[Message]:
    """Return the lines on a ruling's merits and on what follows it, on unpaid aid, and on why there will be no vote."""
    lines = [UNPAID] if motion.may_go_unpaid else []
    if motion.claim is not None:
        sequel = Message(
            "A ruling sends no troops. If it is upheld, the council votes on troops next ({}); if not, on lesser help."
        )
        commitment = Message("A yes commits a member to the troops: it is harder to refuse them afterwards.")
        lines = [Message("Merits: {}.", motion.claim.facts), sequel.fill(motion.instrument), commitment]
    return lines + ([Message("As things stand, there will be no vote: {}.", motion.refusal.text)] if motion.refusal else [])


def motion_numbers(council: Council, serial: int) -> Facts:
    """Return the main facts of `describe_motion`, with a rough chance from fewer samples."""
    odds = council.rough_odds(serial)
    leanings = {state: round(yes, 2) for state, yes in odds.yes.items()}
    facts = odds._asdict() | {
        "chance": round(odds.chance, 3),
        "ministers_yes": leanings.pop(str(council.seat), 0.0),
        "yes": leanings,
    }
    return {"motion": facts, "promised": promise_facts(council, serial)}


def promise_facts(council: Council, serial: int) -> list[Facts]:
    """Return the promises that bind the seat's vote."""
    return [{"to": one.to, "vote": one.choice} for one in council.promises(serial, str(council.seat))]


def describe_motion(council: Council, serial: int) -> Description:
    """Describe an open motion."""
    motion, names, seat = council.motion(serial), council.game.names, str(council.seat)
    leanings = {voter.state: voter.yes for voter in motion.voters if voter.barred is None}
    own = leanings.pop(seat, 0.0)
    facts = {
        "serial": serial, "organisation": motion.organisation, "matter": motion.matter, "instrument": motion.instrument,
        "proposer": motion.proposer, "target": motion.target, "rule": motion.rule.rule, "voters": list(leanings),
        "chance": round(motion.chance, 3), "yes": {state: round(yes, 2) for state, yes in leanings.items()},
        "ministers_yes": round(own, 2), **claim_facts(motion),
    }  # fmt: skip
    opening = Message("The {} votes today on motion {}: {}.", motion.organisation, serial, motion.words)
    if motion.proposer:
        proposer = names.text("states", names.state(motion.proposer))
        opening = Message(
            "The {} votes today on motion {}, proposed by {}: {}.", motion.organisation, serial, proposer, motion.words
        )
    lines = [opening, Message("Rule: {}.", motion.rule.text), *describe_legal_position(motion)]
    lines += [one.warning for one in council.promises(serial, seat)]
    lines += describe_visits(council)
    if players := [*filter(council.is_player, leanings)]:
        lines.append(Message("The ballots of other players ({}) are sealed until the count.", ", ".join(players)))
    others = [
        Message("{} {:.0%} if left to its ministers" if one in players else "{} {:.0%}", one, leanings[one]) for one in leanings
    ]
    odds = [
        Message(
            "If you pass, your ministers vote yes with chance {:.0%} and the motion passes with chance {:.0%}.",
            own,
            motion.chance,
        ),
        Message("Chance of a yes from the others: {}.", join_messages(", ", others) if others else Message("nobody else votes")),
    ]
    if motion.troops_chance is not None:
        odds.append(Message("If it is upheld, some troops pass with chance {:.0%}.", motion.troops_chance))
    voters = Message("The other voters: {}.", ", ".join(leanings)) if leanings else Message("Nobody else votes.")
    text, plain = (
        translate_message(join_messages("\n", [*lines, last]), names.language) for last in (join_messages(" ", odds), voters)
    )
    return Description(text, {"motion": facts, "promised": promise_facts(council, serial), "visits": council.visits()}, plain)


def describe_appeal_vote(council: Council, serial: int) -> Description:
    """Describe the vote by which a calendar's state takes its position on an ally's appeal."""
    motion, names = council.motion(serial), council.game.names
    leanings = {voter.state: voter.yes for voter in motion.voters if voter.barred is None and voter.state != council.seat}
    others = join_messages(", ", [Message("{} {:.0%}", state, yes) for state, yes in leanings.items()])
    lines = [Message("Rule: {}.", motion.rule.text), Message("If you pass: your ministers decide.")]
    plain, odds = (translate_message(one, names.language) for one in (join_messages(" ", lines), others))
    text = f"{plain}\n{translate_message(Message('Chance of a yes from the others: {}.', odds), names.language)}"
    return describe_appeal(Appeals(council.game, council.seat)).then(
        Description(text, describe_motion(council, serial).facts, plain)
    )


def describe_stakes(council: Council, serial: int) -> str:
    """Describe what follows if an open motion passes and if it is blocked. Empty if there will be no vote."""
    motion, language = council.motion(serial), council.game.names.language
    if motion.refusal is not None:
        return ""
    stakes, (passed, blocked) = council.stakes(serial).result(), council.case_titles(motion)
    sentences = filter(None, (council.summarise_stakes(motion, stakes), council.own_stake(motion)))
    lines = [" ".join((translate("At stake:", language), *sentences))]
    for title, chances in council.label_stakes(motion, stakes):
        line = Message("* {}: {:.0%} {}, {:.0%} {}.", title, chances.passed.value, passed, chances.blocked.value, blocked)
        lines.append(translate_message(line, language))
    return "\n".join(lines)
