"""The question to an ally on what it sends to the game's main war."""

from collections.abc import Iterable
from datetime import date

from sim.game.briefs.decisions import decision_brief
from sim.game.briefs.goals import with_goals
from sim.game.briefs.prices import price_words
from sim.game.briefs.records import Brief, Caption, Effect, Reading, Way
from sim.game.briefs.wording import ACCEPTING, odds_words
from sim.game.diplomacy.contingents import Contingent
from sim.game.view.goal_effects import GoalEffects
from sim.game.view.relief import Offer, Relief
from sim.game.view.situation import format_money, gauges_of
from sim.rules.vocab.theatre import HOLDER
from sim.utils.dates import format_date
from sim.utils.language.messages import Message, translatable
from sim.utils.language.translation import format_number, translate, translate_message

DAY = Message("{d} {MMMM}", context="date")
TITLES = translatable({
    "send:all": "Send all to fight", "send:guard_only": "Send all, only to defend", "send:part": "Send a quarter",
    "send:no_combat": "Send all, but not to fight", "contribute:no": "Send no troops", "own_help:no": "Send no troops",
    "send:at_a_price": "Ask a price",
})  # fmt: skip
ARRIVALS = translatable(
    {3: "There within days", 7: "There within a week", 14: "There within two weeks", 30: "There within a month"}
)
"""How soon the last troops arrive, by the most days that this takes."""
ICONS = {"send:guard_only": "shield", "send:no_combat": "shield", "send:part": "users", "send:at_a_price": "scroll-text"}
NOTES = translatable({
    "send:all": "Your host will owe you a full favour.", "send:part": "Your host will owe you less.",
    "send:guard_only": "They hold the line, but never attack. Your host will owe you less.",
    "send:no_combat": "They only help civilians. Your host will owe you less.",
})  # fmt: skip


def offer_title(relief: Relief, offer: Offer) -> str:
    """Return what an offer is called."""
    if offer.id == "send:all" and not relief.may_attack:
        return translate("Send all to keep order", relief.game.names.language)
    return translate(TITLES[offer.id], relief.game.names.language)


def relief_brief(relief: Relief, offers: Iterable[Offer]) -> Brief:
    """Return the brief of a request, with some offers as its answers."""
    game, goals = relief.game, GoalEffects(relief.game, str(relief.request.state))
    brief = decision_brief(game, relief.request)
    captions = {
        offer.id: with_goals(_caption(relief, offer, brief), goals.of_order(offer.orders[-1]), game.names, after=3)
        for offer in offers
    }
    own, language = relief.contingent(), game.names.language
    host = game.names.states[game.space.world.theatre_sides["state"][relief.slot, HOLDER]]
    way = Way(translate("Your troops", language), "send", "gold", own.state, host if own.route == "in_country" else own.state)
    note = translate("The forecasts assume that you send no more. Your dead include any troops already based there.", language)
    if relief.is_own:
        note = translate("If you send any troops, you are at war with the invader.", language)
    if relief.may_be_covered:
        note = translate("The leading power may make up what you withhold, with troops of its own.", language)
    whole = Reading(translate("If you send all", language), translate("{n:,.0f} troops", language, n=carried(own)), "gold")
    brief = brief._replace(readings=(whole,))
    return brief._replace(ask=translate("What do you send?", language), captions=captions, ways=(way,), note=brief.note or note)


def _caption(relief: Relief, offer: Offer, request: Brief) -> Caption:
    language, prospect, sent = relief.game.names.language, relief.prospect(offer), offer.contingent
    ground = Effect(translate("Ground kept: about {share:.0%}", language, share=prospect.ground))
    if sent is None:
        refusal = request.captions[offer.id]
        return refusal._replace(effects=(*refusal.effects, ground))
    cost, upkeep = (format_money(one, 1.0, language) for one in (prospect.cost, relief.weekly_upkeep(sent.troops)))
    dead = float(f"{prospect.dead:.2g}")
    price = translate("Costs money and about {n:,.0f} dead", language, n=dead)
    journey = relief.fights.describe_journey(sent, lambda day: format_date(day, DAY, language))
    notes = [translate_message(journey, language), translate("Your army is less ready while they are away.", language)]
    if not relief.is_own:
        notes.append(translate("“All” is the share that the council asks of you.", language))
    if relief.is_own:
        notes += [translate("They hold the line, but never attack.", language)] if sent.caveat == "guard_only" else []
    elif not relief.game.space.world.theatres["against"][relief.slot]:
        notes.append(translate(NOTES[offer.id], language))
    figures = (
        (translate("Troops", language), format_number(carried(sent), language, 0)),
        (translate("Cost", language), cost), (translate("Upkeep a week", language), upkeep),
    )  # fmt: skip
    effects = _arrival(sent, relief.game.today, language), Effect(price, "bad"), ground
    if offer.id == "send:at_a_price":
        host = relief.game.space.world.theatre_sides["state"][relief.slot, HOLDER]
        is_played = relief.game.space.world.states["played"][host]
        odds = (
            Effect(translate("Its player decides", language)) if is_played else odds_words(ACCEPTING, relief.price()[1], language)
        )
        effects = odds, *effects[1:]
        notes.append(translate("Your ally answers a day later. If it pays, it depends more on you for good.", language))
    points = {goal.name: getattr(prospect, goal.name, 0.0) for goal in gauges_of(relief.game, str(relief.request.state))}
    bill = price_words({id: points[id] for id in ("office", "trust") if id in points}, language, forecast="office")
    if bill:  # the office is the price of the dead, and a narrow tile has room for two lines under it
        notes.append(translate("The office is a forecast: it falls as your soldiers die.", language))
        effects, figures = (ground, effects[0]), (*figures, (translate("Dead", language), format_number(dead, language, 0)))
    return Caption(offer_title(relief, offer), ICONS.get(offer.id, "send"), effects, bill, figures=figures, note=" ".join(notes))


def carried(sent: Contingent) -> float:
    """Return the troops of a contingent for which there is transport."""
    return min(sent.troops, sent.carried or sent.troops)


def _arrival(sent: Contingent, today: date, language: str) -> Effect:
    if sent.carried is not None and sent.carried <= 0.0:
        return Effect(translate("No transport is free for them", language), "danger")
    soon = (translate(text, language) for days, text in ARRIVALS.items() if (sent.complete - today).days <= days)
    return Effect(next(soon, translate("They need over a month", language)), "gold")
