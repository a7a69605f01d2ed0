"""The price, the refusal and the likely effects of an order that is given outside a question."""

from collections.abc import Iterator

from sim.game.cards.membership_feedback import feared_by
from sim.game.turns.bargain_wording import action_numbers, describe_action
from sim.game.turns.convoys import assignment_effects
from sim.game.view.battlefield import end_title
from sim.game.view.convoys import RESERVE
from sim.game.view.council import Action
from sim.gui.date_format import short_day, translate_refusal
from sim.gui.i18n import translate, translate_term
from sim.gui.number_format import format_number
from sim.gui.screens.common.card_text import format_budget
from sim.gui.screens.common.icons import dollars, men, points
from sim.gui.view_state import View
from sim.narration.names import sentence_case
from sim.rules.orders.edits import Refusal
from sim.rules.orders.order import Order
from sim.rules.vocab import kinds
from sim.rules.vocab.number_format import percent

MILLION, SMALLEST_ARMY = 1.0e6, 1000.0
"""As in `sim.rules.dynamics.diplomacy`, which carries the measures out."""

MEANINGS = {
    "apply": "The members vote on your application. If refused, you may apply again.",
    "freeze": "You stay a member but take no part. Under some charters you lose your vote and your right to help.",
    "unfreeze": "You take part again, with full member rights.",
    "give_notice": "The notice period is {n} months. Your duties apply until then; afterwards you cannot appeal to this council.",
    "suspend": "The members vote on it. A suspended member has no vote and no right to help.",
    "stop_dues": "You save the money. Several years of arrears cost you your vote.",
    "pay_dues": "You pay your arrears, and regain your vote if you had lost it.",
    "boycott": "You stay away for a while. The others notice and stop counting on you.",
    "no_caveat": "They do whatever the mandate allows. The strongest signal, and the greatest risk.",
    "guard_only": "They defend the place where they stand and never attack. A weaker signal.",
    "no_combat": "They bring relief and fight only in self-defence. They impress nobody, and earn little gratitude.",
}
"""What the steps of membership and the caveats of a contingent mean."""
SIGNS = {1: "↑ ", 0: "", -1: "↓ "}
ENDS = 3
"""How many outcomes of a fight are listed."""
AFTERWARDS = {
    "apply": kinds.MEMBER, "freeze": kinds.FROZEN, "give_notice": kinds.LEFT, "suspend": kinds.SUSPENDED,
}  # fmt: skip
"""The resulting membership status, for actions that can change who would send help."""


def price_words(view: View, action: Action) -> str:
    """Return an action's price as a program reads it, but with money in the unit of the header."""
    price, cabinet = action.price, view.game.cabinets.get(action.order.state)
    if action.order.kind == "offer":
        cost = translate("{n} influence", n=format_number(action_numbers(view.game, action)["influence"], 1))
        return translate("A visit, and {cost} if refused", cost=cost)
    money = dollars(price.money) if price.money else ""
    if money and cabinet is not None and not cabinet.cash_unit:
        money = translate("{n} of your money ({dollars})", n=format_budget(price.money / cabinet.month_money), dollars=money)
        action = action._replace(price=price._replace(text=money))
    words = describe_action(view.game, action).facts["price"]
    return f"{words}; {money}" if money and price.influence else words


def refusal_words(view: View, refusal: Refusal | None) -> str:
    """Return why an order is refused, without the points that a game with cards does not show; "" if it is not."""
    if refusal is None:
        return ""
    if view.game.cabinet is not None and "influence points" in refusal.text:
        return translate("You have too little influence.")
    return sentence_case(translate_refusal(refusal.text))


def effect_preview(view: View, order: Order) -> list[str]:
    """Return the likely effects of an order that can be given. One that explains itself has none."""
    parameters, whom = view.game.setting.parameters[0], view.state_name(order.whom)
    if order.kind == "propose" or order.option == "table_amendment":
        return [*_support(view, order)]
    match order.kind:
        case "mediate":
            return [_talks(view, order.subject)]
        case "membership":
            return [*_membership(view, order)]
        case "contribute":
            return [*_contingent(view, order)]
        case "garrison" | "finance":
            effects = [SIGNS[sign] + sentence_case(translate_term(text)) for text, sign in view.seen.finances.preview(order)]
            return effects or [translate("At today's payments this changes nothing.")]
        case "assign" if order.option != "ministers":
            line = view.game.names.supplies[order.subject] if order.option == "line" else RESERVE
            return assignment_effects(view.seen.convoys, line, int(order.value))
        case "offer":
            return [translate("Two refusals end the talks.")]
        case "pay":
            ties = points(float(parameters["reward_affinity"]) * order.value)
            return [translate("Ties with {state} improve ({ties}), and it owes you a favour.", state=whom, ties=ties)]
        case "press":
            return [translate("It hurts {state} where it depends on you. It may give way, but will not forget.", state=whom)]
        case "budget":
            army = max(SMALLEST_ARMY, view.snapshot.state("active_military", order.state))
            gain = order.value * MILLION / (float(parameters["readiness_cost"]) * army)
            return [translate("Your forces gain readiness: {gain}.", gain=points(min(1.0, gain)))]
    return []


def _support(view: View, order: Order) -> Iterator[str]:
    if support := view.latest(view.seen.council.support(order)):
        yield translate("Chance of passing: {chance}.", chance=percent(support.chance))
        if support.doubters:
            yield translate("To win over: {states}.", states=", ".join(map(view.state_name, support.doubters)))


def _contingent(view: View, order: Order) -> Iterator[str]:
    fights, force = view.seen.fights, order.subject
    if order.option in MEANINGS:
        yield translate(MEANINGS[order.option])
    if order.option == "yes":
        yield translate_term(fights.describe_journey(fights.own_contingent(force, order.value), short_day))
    if order.option == "no" and fights.has_promised_troops(force):
        yield translate("You promised troops. If you send none, every member will trust you less.")
    if order.option in ("yes", "no") and (forecast := view.latest(fights.answer_forecast(order))):
        theatre = view.read(("theatre of", force), lambda: view.game.theatre(fights.crisis_of(force)))
        for end in list(forecast.likeliest())[:ENDS]:
            yield f"{end_title(theatre, end, False, (), view.game.names.language)}: {percent(forecast.chance(end).value)}"
        yield f"{translate('Further deaths expected')}: {men(forecast.dead)}"


def _talks(view: View, crisis: int) -> str:
    """Describe the chance that mediation succeeds and its effect on the battle's outcome."""
    parameters = view.game.setting.parameters[0]
    share, part = percent(float(parameters["mediation_success"])), percent(float(parameters["mediation_effect"]))
    chances = view.latest(view.seen.fights.mediation_effect(crisis))
    if chances is None:
        return translate("Your staff is estimating the outcomes …")
    if not chances:
        return translate(
            "{share} of such talks succeed, cutting the intensity by {part}. Otherwise you only pay the cost.",
            share=share,
            part=part,
        )
    before, after = map(percent, chances)
    if before == after:
        return translate(
            "{share} of such talks succeed and are remembered. They would barely change how this fight ends.", share=share
        )
    return translate(
        "{share} of such talks succeed: then {after} of fights end by agreement, not {before}. Otherwise you only pay the cost.",
        share=share, after=after, before=before,
    )  # fmt: skip


def _membership(view: View, order: Order) -> Iterator[str]:
    """Describe a step of membership, and how it changes the chance of receiving help."""
    names, world = view.game.names, view.game.space.world
    place, state = names.organisation(order.organisation), names.state(order.state)
    yield translate(MEANINGS[order.option], n=round(float(world.charters["exit_months"][place])))
    if order.option == "give_notice" and (leading := int(world.organisations["leading"][place])) not in (-1, state):
        yield translate("{state} sells arms and gas to its allies at a discount.", state=names.text("states", leading))
    if order.option not in AFTERWARDS:
        return
    statuses = int(world.seats["status"][place, state]), AFTERWARDS[order.option]
    now, then = (view.latest(view.seen.council.help_as(str(order.organisation), status)) for status in statuses)
    if now is None or then is None:
        yield translate("Your staff is estimating the outcomes …")
        return
    if (enemy := feared_by(view.game, state)) >= 0:
        yield translate(
            "If {state} attacked, allies would send troops in {war} of 100 cases (now {now}).",
            state=names.text("states", enemy), war=round(100 * then.attacked), now=round(100 * now.attacked),
        )  # fmt: skip
    yield translate(
        "In an uprising at home, allies would send troops in {rising} of 100 cases (now {quiet}).",
        rising=round(100 * then.rising), quiet=round(100 * now.rising),
    )  # fmt: skip
