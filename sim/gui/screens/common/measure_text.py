"""Previews of the chance and effect of actions that are ordered outside cards."""

from sim.game.cards.membership_feedback import feared_by, what_parts
from sim.game.view.council import Action
from sim.gui.i18n import translate
from sim.gui.screens.common.icons import points
from sim.gui.view_state import View
from sim.vocab import kinds
from sim.vocab.number_format import percent

MILLION, SMALLEST_ARMY = 1.0e6, 1000.0
"""As in `sim.dynamics.diplomacy`, which carries the measures out."""

MEANINGS = {
    "apply": "The members vote on your application. If refused, you may apply again.",
    "freeze": "You stay a member but take no part. Under some charters you lose your vote and your right to help.",
    "unfreeze": "You take part again, with full member rights.",
    "give_notice": "The notice period is {n} months. Your duties apply until then; afterwards you cannot appeal to this council.",
    "ask_suspension": "The members vote on it. A suspended member has no vote and no right to help.",
    "stop_dues": "You save the money. Several years of arrears cost you your vote.",
    "pay_dues": "You pay your arrears, and regain your vote if you had lost it.",
    "boycott": "You stay away for a while. The others notice and stop counting on you.",
}
"""Descriptions of the membership actions."""
AFTERWARDS = {
    "apply": kinds.MEMBER, "freeze": kinds.FROZEN, "give_notice": kinds.LEFT, "ask_suspension": kinds.SUSPENDED,
}  # fmt: skip
"""The resulting membership status, for actions that can change who would send help."""


def effect_preview(view: View, action: Action, value: float) -> str:
    """Describe an order's likely effect at the amount `value`. Empty if the order is self-explanatory."""
    order, parameters = action.order, view.game.setting.parameters[0]
    if order.kind == "mediate":
        return talks(view, order.subject)
    if order.kind == "membership":
        return membership(view, action)
    if order.kind == "pay":
        ties = points(float(parameters["reward_affinity"]) * value)
        return translate(
            "Ties with {state} improve ({ties}), and it owes you a favour.", state=view.state_name(order.whom), ties=ties
        )
    if order.kind == "press":
        whom = view.state_name(order.whom)
        return translate("It hurts {state} where it depends on you. It may give way, but will not forget.", state=whom)
    if order.kind == "budget":
        army = max(SMALLEST_ARMY, view.snapshot.state("active_military", order.state))
        gain = value * MILLION / (float(parameters["readiness_cost"]) * army)
        return translate("Your forces gain readiness: {gain}.", gain=points(min(1.0, gain)))
    return ""


def talks(view: View, crisis: int) -> str:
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


def membership(view: View, action: Action) -> str:
    """Describe a membership action and how it changes the chance of receiving help."""
    game, order = view.game, action.order
    place = game.names.organisations.index(str(order.organisation))
    months = round(float(game.space.world.charters["exit_months"][place]))
    told = translate(MEANINGS[order.option], n=months) if order.option in MEANINGS else ""
    if order.option not in AFTERWARDS:
        return told
    today, status = int(game.space.world.seats["status"][place, game.names.state(order.state)]), AFTERWARDS[order.option]
    now, then = (view.latest(view.seen.council.help_as(str(order.organisation), seat)) for seat in (today, status))
    if now is None or then is None:
        return f"{told} {translate('Your staff is estimating the outcomes …')}"
    enemy = view.state_name(game.names.states[feared_by(game, game.names.state(order.state))])
    parts, share = what_parts(now, then), f"{100 * now.attacked:.0f}"
    words = {
        "attacked": translate(
            "If {state} attacked, allies would send troops in {war} of 100 cases (now {now}).",
            state=enemy, war=f"{100 * then.attacked:.0f}", now=share,
        ),
        "rising": translate(
            "In an uprising at home, allies would send troops in {rising} of 100 cases (now {quiet}).",
            rising=f"{100 * then.rising:.0f}", quiet=f"{100 * now.rising:.0f}",
        ),
        "nobody": translate("Allies are unlikely to send troops if {state} attacks, whether or not you do this.", state=enemy),
        "either": translate(
            "If {state} attacked, allies would send troops in about {war} of 100 cases either way.",
            state=enemy, war=share,
        ),
    }  # fmt: skip
    price = leaving(view, action) if order.option == "give_notice" else ""
    return " ".join(filter(None, (told, price, *(words[part] for part in parts))))


def leaving(view: View, action: Action) -> str:
    """Describe the cost of leaving an alliance with a leading power. Empty without one, or for that power itself."""
    game, order = view.game, action.order
    leading = int(game.space.world.organisations["leading"][game.names.organisations.index(str(order.organisation))])
    if leading < 0 or game.names.states[leading] == order.state:
        return ""
    return translate(
        "{state} sells arms and gas to its allies at a discount.",
        state=view.state_name(game.names.states[leading]),
    )  # fmt: skip
