"""The question to a leading power whether it defends an invaded ally without its council."""

from sim.game.briefs import wording
from sim.game.briefs.records import Brief, Effect
from sim.game.briefs.votes import other_war_words
from sim.game.session import Game
from sim.game.view.council import Council
from sim.narration.names import sentence_case
from sim.rules.orders.dispatch import OpenDecision
from sim.rules.vocab import kinds
from sim.utils.language.messages import translatable
from sim.utils.language.translation import translate

NOT_ASKED, NOT_SENT, TOO_FEW, LAPSED = translatable((
    "{enemy} has invaded {state}, which has not asked {organisation} for troops.",
    "{enemy} has invaded {state}, and {organisation} sends no troops.",
    "{enemy} has invaded {state}, and the force of {organisation} is too small to match it.",
    "The mandate of {organisation} in {state} has lapsed, and the war with {enemy} goes on.",
))  # fmt: skip


def is_about_staying(game: Game, decision: OpenDecision) -> bool:
    """Return whether a decision on own help is about a contingent whose mandate has lapsed."""
    return decision.serial in game.space.world.deployments["awaited_decision"]


def situation_of(game: Game, decision: OpenDecision) -> str:
    """Return the sentence on who has invaded whom, and why the council's answer is not enough."""
    names, crises = game.names, game.space.world.crises
    crisis = crises[crises["serial"] == decision.subject][0]
    has_asked = crisis["appeal"] == kinds.APPEAL_ANSWERED and crisis["sought"] in kinds.TROOPS
    template = TOO_FEW if crisis["granted"] in kinds.TROOPS else NOT_SENT if has_asked else NOT_ASKED
    template = LAPSED if is_about_staying(game, decision) else template
    enemy, state = (wording.states_words(names, int(crisis[side])) for side in ("aggressor", "target"))
    organisation = names.called(int(crisis["organisation"]), game.day)
    return sentence_case(translate(template, names.language, enemy=enemy, state=state, organisation=organisation))


def own_help_brief(game: Game, decision: OpenDecision, brief: Brief) -> Brief:
    """Return the general `brief` of a decision, completed for one on own help."""
    names, language, crises = game.names, game.names.language, game.space.world.crises
    crisis = crises[crises["serial"] == decision.subject][0]
    war = translate("You are at war with {state}", language, state=wording.states_words(names, int(crisis["aggressor"])))
    sending = Effect(translate("They strengthen the defence", language), "good"), Effect(war, "danger")
    price = translate("{n:,.0f} troops", language, n=decision.value)
    staying = (Effect(translate("The defence gets no more troops", language), "bad"),)
    captions = {
        "own_help:yes": brief.captions["own_help:yes"]._replace(icon="send", effects=sending, price=price),
        "own_help:no": brief.captions["own_help:no"]._replace(effects=staying),
    }
    if is_about_staying(game, decision):
        brief = brief._replace(ask=translate("Do your troops stay?", language))
        leaving = (Effect(translate("The defence loses these troops", language), "bad"),)
        captions["own_help:yes"] = captions["own_help:yes"]._replace(title=translate("Stay and fight", language))
        captions["own_help:no"] = captions["own_help:no"]._replace(
            title=translate("Leave with the force", language), effects=leaving
        )
    text = f"{situation_of(game, decision)} {other_war_words(Council(game, str(decision.state)), decision.subject)}".strip()
    return brief._replace(
        title=wording.crisis_title(game.space, names, decision.subject), text=text, captions=captions,
        crisis=decision.subject, speaker=names.states[int(crisis["target"])],
    )  # fmt: skip
