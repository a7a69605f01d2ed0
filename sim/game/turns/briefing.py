"""Which brief presents a turn, and the captions of the bargains that go with it."""

from collections.abc import Iterable

from sim.game.briefs import wording
from sim.game.briefs.calendars import MUCH, NOTICED, calendar_brief
from sim.game.briefs.cards import card_briefs
from sim.game.briefs.chapters import appeal_brief, own_appeal_brief, visit_brief
from sim.game.briefs.decisions import decision_brief
from sim.game.briefs.goals import goal_effect, with_goals
from sim.game.briefs.prices import price_of_deal, price_words
from sim.game.briefs.records import Brief, Caption, Effect
from sim.game.briefs.votes import bearing_of, split_measures, vote_brief
from sim.game.briefs.war_plans import PlanWords
from sim.game.briefs.wars import announced_appeal_brief
from sim.game.diplomacy.available_orders import answer_order
from sim.game.turns.questions import HAND, PLAN, VOTE, Move, Turn
from sim.game.turns.relief import request_brief
from sim.game.turns.schedule import Schedule
from sim.game.view.appeals import Appeals
from sim.game.view.calendar import DECISIONS
from sim.game.view.council import Council
from sim.game.view.goal_effects import GoalEffects
from sim.game.view.seat import SeatView
from sim.rules.compiler import call
from sim.rules.orders.dispatch import OpenDecision
from sim.rules.vocab import kinds
from sim.rules.world.deals import deal_slot
from sim.utils.language.translation import translate


def briefs_of(schedule: Schedule, turn: Turn, card: str) -> tuple[Brief, ...]:
    """Return a turn's brief; for the month's cards, one for each. `card` is the card that presents it, or ""."""
    seen = SeatView(schedule.game, turn.seat)
    if turn.kind == HAND:
        return card_briefs(seen.cards)
    decision = schedule.decision_of(turn)
    if card:
        (brief,) = card_briefs(seen.cards, card)
        if decision is None:
            return (brief,)
        plain, brief = decision_brief(schedule.game, decision), _with_terms_of_deal(seen.council, decision, brief)
        return (brief._replace(crisis=plain.crisis, organisation=plain.organisation, stands=plain.stands, note=plain.note),)
    if turn.kind == PLAN:
        return (PlanWords(schedule.wars.plans(turn)).brief(),)
    if decision is None:  # the other questions of a fight are put only to programs
        return ()
    if decision == seen.wars.appeal():
        brief = announced_appeal_brief(seen.wars, decision.subject)
        if isinstance(seen.calendar, Appeals):
            measure = kinds.INSTRUMENTS[schedule.game.setting.calendar_plan["measure"].item(0)]
            brief = own_appeal_brief(seen.calendar, brief, seen.wars.needs_ruling(decision.subject, measure))
        return (brief,)
    if isinstance(calendar := seen.calendar, Appeals) and calendar.exists and decision == calendar.decision():
        return (appeal_brief(calendar, seen.council, decision.subject) if turn.kind == VOTE else visit_brief(calendar),)
    if turn.kind == VOTE:
        return (vote_brief(seen.council, decision.subject),)
    if schedule.asks_relief(decision):
        return (request_brief(schedule.game, decision),)
    if decision.kind in DECISIONS:
        return (calendar_brief(seen.calendar),)
    brief, goals = decision_brief(schedule.game, decision), GoalEffects(schedule.game, turn.seat)
    bearings = {f"{decision.kind}:{option}": goals.of_order(answer_order(decision, option)) for option in decision.options}
    captions = {id: with_goals(one, bearings.get(id, []), schedule.game.names, after=2) for id, one in brief.captions.items()}
    return (_with_terms_of_deal(seen.council, decision, brief._replace(captions=captions)),)


def _with_terms_of_deal(council: Council, decision: OpenDecision, brief: Brief) -> Brief:
    """Return a decision's brief. That of a deal gets its price, and a warning if it buys the player's vote against a goal."""
    game, id = council.game, f"{brief.card or decision.kind}:yes"
    deal, names = game.deal(decision.subject) if decision.kind == "deal" else None, game.names
    if deal is not None and id in brief.captions:
        row, caption = call(deal_slot, game.space.world, decision.subject), brief.captions[id]
        price = price_words(price_of_deal(game.space.world, game.setting, row, names.state(council.seat)), names.language)
        brief = brief._replace(captions={**brief.captions, id: caption._replace(price=price or caption.price)})
    if deal is None or deal.taker != council.seat or deal.get not in ("yes", "no") or deal.subject not in council.pending():
        return brief
    bearing = bearing_of(council, council.motion(deal.subject))
    if not bearing or (bearing > 0.0) == (deal.get == "yes") or id not in brief.captions:
        return brief
    effects = tuple(dict.fromkeys((goal_effect(False, names.language), *brief.captions[id].effects)))
    return brief._replace(captions={**brief.captions, id: brief.captions[id]._replace(effects=effects)})


def bargain_captions(moves: Iterable[Move], language: str) -> dict[str, Caption]:
    """Return the captions of some bargains by move id, the most useful first."""

    def worth(move: Move) -> float:
        return abs(move.facts.get("gain", 0.0)) * move.facts.get("acceptance", 1.0)

    return {move.id: _caption(move, language) for move in sorted(moves, key=worth, reverse=True)}


def _caption(move: Move, language: str) -> Caption:
    facts = move.facts
    effects = [goal_effect(False, language)] if "harms_goals" in facts else []
    if facts.get("to_player"):
        effects.append(Effect(translate("Its player decides", language)))
    elif "acceptance" in facts:
        effects.append(wording.odds_words(wording.ACCEPTING, facts["acceptance"], language))
    if (gain := facts.get("gain")) is not None:
        if abs(gain) < NOTICED:
            words = translate("It hardly moves the vote", language)
        elif gain > 0.0:
            words = translate("Passing becomes much likelier" if gain >= MUCH else "Passing becomes likelier", language)
        else:
            words = translate("Passing becomes much less likely" if -gain >= MUCH else "Passing becomes less likely", language)
        effects.append(Effect(words))
    title = split_measures(move.description.plain, language)[0]
    return Caption(title, "handshake", tuple(effects), price_words(facts.get("bill", {}), language))
