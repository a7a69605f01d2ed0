"""The brief of the appeal in an announced crisis."""

from collections.abc import Iterator

from sim.game.briefs import wording
from sim.game.briefs.records import Brief, Caption, Effect, Reading
from sim.game.view.fights import Fights
from sim.game.view.wars import WarForecast, Wars
from sim.narration.names import sentence_case
from sim.rules.orders.troop_orders import theatre_of
from sim.rules.vocab import kinds
from sim.rules.vocab.number_format import percent
from sim.utils.language.translation import translate, translate_message


def announced_appeal_brief(wars: Wars, crisis: int) -> Brief:
    """Return the brief of the appeal in a calendar's announced crisis, with the two sides of its fight if it has one."""
    game, language = wars.game, wars.game.names.language
    forecasts, captions = wars.rehearse(crisis).result(), {}
    for answer in wars.requests(crisis):
        effects, granted = [Effect(translate_message(answer.text, language))], forecasts[answer.id].granted
        if granted is not None:
            effects = [wording.odds_words(wording.PASSING, granted, language)]
            if kinds.INSTRUMENTS.index(answer.order.option) not in kinds.TROOPS:
                effects.append(Effect(translate("Nobody fights for you", language)))
            elif (risk := wars.office_at_risk(crisis, answer.order.option)) >= 0.5:
                effects.append(Effect(translate("A refusal may cost {n:.0f} office", language, n=risk), "bad"))
        icon = "minus" if granted is None else "megaphone"
        captions[answer.id] = Caption(
            translate_message(answer.title, language),
            icon,
            tuple(effects),
            figures=(*_figures(forecasts[answer.id], language),),
        )
    title, ask = wording.crisis_title(game.space, game.names, crisis), translate("What do you ask of your allies?", language)
    brief = Brief(translate("Your crisis", language), title, "", ask, captions, crisis=crisis)
    return brief if theatre_of(game.space, crisis) < 0 else _with_sides(brief, wars, language)


def _figures(forecast: WarForecast, language: str) -> Iterator[tuple[str, str]]:
    if forecast.granted is not None:
        yield translate("Chance that you get it", language), percent(round(forecast.granted, 2))
        if forecast.stakes is not None:
            yield translate("Security with allied troops", language), f"{forecast.stakes[1]:.0f}"
            yield translate("Security after a refusal", language), f"{forecast.stakes[0]:.0f}"
    yield translate("Score, as the fight has begun", language), f"{forecast.outcomes.score:.0f}"


def _with_sides(brief: Brief, wars: Wars, language: str) -> Brief:
    field = Fights(wars.game, wars.seat).battlefield(brief.crisis)
    own, enemy = round(field.strengths[0], -1), float(f"{field.strengths[1]:.2g}")
    ours, theirs = (
        translate("{n:,.0f} more are coming", language, n=round(men, -1)) if men >= 5 else "" for men in field.joining
    )
    count = translate("About {n:,.0f} people" if field.faces_crowd else "About {n:,.0f} troops", language, n=enemy)
    name = translate_message(field.theatre.sides[1 - field.battle.side].name, language)
    readings = (
        Reading(sentence_case(name), count, "danger", theirs),
        Reading(translate("Your side", language), translate("{n:,.0f} troops", language, n=own), "good", ours),
    )
    return brief._replace(text=translate_message(field.morale, language), readings=readings)
