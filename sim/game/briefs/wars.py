"""The briefs of a war: the appeal in an announced crisis, reserves, terms, and a turn that waits for orders."""

from collections.abc import Iterator

from sim.game.briefs import wording
from sim.game.briefs.records import Brief, Caption, Effect
from sim.game.view.fights import Fights
from sim.game.view.wars import HEADINGS, WarForecast, Wars
from sim.orders.troop_orders import theatre_of
from sim.utils.messages import Message
from sim.utils.translation import translate, translate_message

ICONS = {
    "reserves:none": "minus", "reserves:some": "users", "reserves:all": "siren", "terms:fight": "swords",
    "terms:offer": "handshake", "appeal:none": "minus",
}  # fmt: skip
NOTICED, NOTICED_DEATHS, FEW_DEATHS = 0.03, 0.15, 10.0
"""The least differences that are told: in ground or in a chance, and in deaths, as a share and as a number."""


def _summary(wars: Wars, crisis: int) -> str:
    game = wars.game
    if theatre_of(game.space, crisis) < 0:
        return ""
    return translate_message(Fights(game, wars.seat).battlefield(crisis).summary, game.names.language)


def has_choice(wars: Wars, topic: str, crisis: int) -> bool:
    """Return whether an answer on reserves or terms gains anything over the first, which changes nothing."""
    usual, *others = wars.rehearse(topic, crisis).result().values()
    return any(effect.tone == "good" for other in others for effect in _differences(usual, other))


def war_brief(wars: Wars, topic: str, crisis: int) -> Brief:
    """Return the brief of one of a war's questions. Each answer is compared with the first, which changes nothing."""
    game, language, answers = wars.game, wars.game.names.language, wars.options(topic, crisis)
    forecasts, captions = wars.rehearse(topic, crisis).result(), {}
    for answer in answers:
        forecast = forecasts[answer.id]
        if forecast.granted is not None:
            effects = [wording.odds_words(wording.PASSING, forecast.granted, language)]
        elif answer is answers[0] or topic == "appeal":
            effects = [Effect(translate_message(answer.text, language))]
        else:
            differences = _differences(forecasts[answers[0].id], forecast) or [Effect(Message("It changes little in the fight"))]
            effects = [effect._replace(text=translate_message(effect.text, language)) for effect in differences]
        price = translate("Office \N{MINUS SIGN}{n:.0f}", language, n=answer.office) if answer.office >= 0.5 else ""
        captions[answer.id] = Caption(
            translate_message(answer.title, language), ICONS.get(answer.id, "megaphone"), (*effects,), price
        )
    title, ask = wording.crisis_title(game.space, game.names, crisis), translate_message(HEADINGS[topic], language)
    return Brief(translate("Your crisis", language), title, _summary(wars, crisis), ask, captions, crisis=crisis)


def _differences(usual: WarForecast, other: WarForecast) -> list[Effect]:
    def each() -> Iterator[Effect]:
        if other.ground - usual.ground >= NOTICED:
            yield Effect(Message("You keep more ground"), "good")
        if usual.ground - other.ground >= NOTICED:
            yield Effect(Message("You lose more ground"), "bad")
        if other.settled - usual.settled >= NOTICED:
            yield Effect(Message("A settlement is likelier"), "good")
        if usual.settled - other.settled >= NOTICED:
            yield Effect(Message("A settlement is less likely"), "bad")
        if abs(other.dead - usual.dead) >= max(FEW_DEATHS, NOTICED_DEATHS * usual.dead):
            yield (
                Effect(Message("Fewer people die"), "good")
                if other.dead < usual.dead
                else Effect(Message("More people die"), "bad")
            )

    return [*each()]


def fight_brief(wars: Wars, crisis: int) -> Brief:
    """Return the brief of a fight's turn. Orders to units need the battle map, so it captions none."""
    game, language = wars.game, wars.game.names.language
    title, ask = wording.crisis_title(game.space, game.names, crisis), translate("Your units wait for orders", language)
    return Brief(translate("The fight", language), title, _summary(wars, crisis), ask, {}, crisis=crisis)
