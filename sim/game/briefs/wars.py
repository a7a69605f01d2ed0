"""The briefs of a war: the appeal in an announced crisis, reserves, terms, and a turn that waits for orders."""

from collections.abc import Iterator, Mapping

from sim.game.battles.battle import suing_enemy
from sim.game.briefs import wording
from sim.game.briefs.last_turn import last_turn
from sim.game.briefs.records import Brief, Caption, Effect, Reading, Stand
from sim.game.session import Game
from sim.game.view.battlefield import Battlefield
from sim.game.view.fights import Fights
from sim.game.view.wars import HEADINGS, WarForecast, Wars
from sim.orders.troop_orders import theatre_of
from sim.report.names import sentence_case
from sim.report.script import is_off_map
from sim.utils.messages import Message, join_messages, translatable
from sim.utils.translation import translate, translate_message
from sim.vocab import kinds

ICONS = {
    "reserves:none": "minus", "reserves:some": "users", "reserves:all": "siren", "terms:fight": "swords",
    "terms:offer": "handshake", "appeal:none": "minus",
}  # fmt: skip
STANDS = (
    Stand(translatable("theirs"), "x", "danger"),
    Stand(translatable("contested"), "swords", "gold"),
    Stand(translatable("ours"), "shield", "good"),
)
"""How a place stands, by its status for the player's side."""
CHANGES = translatable(("Lost: {places}.", "Now contested: {places}.", "Now ours: {places}."))
"""The places that a turn has changed, by their new status for the player's side."""
UNSETTLED = Effect(Message("A settlement is less likely"), "bad")
UNPRESSED = Effect(Message("Left alone, they are less likely to settle"), "bad")
DEADLIER = Effect(Message("More people die"), "bad")
EMBOLDENED = Effect(Message("They may press on, and more people die"), "bad")
NOTICED_POINTS = 1.0
NOTICED, NOTICED_DEATHS, FEW_DEATHS = 0.03, 0.15, 10.0
"""The least differences that are shown: in ground or in a chance, and in deaths, as a share and as a number."""


def _situation(wars: Wars, crisis: int, kicker: str, ask: str, captions: Mapping[str, Caption]) -> Brief:
    """Return a brief with the two sides of a crisis's fight, if it has one."""
    game, language = wars.game, wars.game.names.language
    brief = Brief(kicker, wording.crisis_title(game.space, game.names, crisis), "", ask, captions, crisis=crisis)
    if theatre_of(game.space, crisis) < 0 or is_off_map(game.scenario, game.names, game.space.world, crisis):
        return brief
    field = Fights(game, wars.seat).battlefield(crisis)
    own, enemy = round(field.strengths[0], -1), float(f"{field.strengths[1]:.2g}")
    ours, theirs = (
        translate("{n:,.0f} more are coming", language, n=round(men, -1)) if men >= 5 else "" for men in field.joining
    )
    ours = translate("Some are still arriving", language) if field.is_arriving else ours
    count = translate("About {n:,.0f} people" if field.faces_crowd else "About {n:,.0f} troops", language, n=enemy)
    readings = (
        Reading(sentence_case(field.theatre.sides[1 - field.battle.side].name), count, "danger", theirs),
        Reading(translate("Your side", language), translate("{n:,.0f} troops", language, n=own), "good", ours),
    )
    sentences = [field.morale]
    sentences += [Message("Dead so far: {:,.0f}.", field.dead)] if field.dead >= 1.0 else []
    stands = {} if field.is_challenger else dict(_allies_in(wars, crisis))
    is_awaited = field.is_help_coming and not (stands and all(stand.tone == "good" for stand in stands.values()))
    sentences += [Message("Alliance troops are on their way.")] if is_awaited else []
    text = translate_message(join_messages(" ", sentences), language)
    return brief._replace(text=text, readings=readings, front=tuple(_front_of(field, language)), stands=stands)


def _front_of(field: Battlefield, language: str) -> Iterator[tuple[str, tuple[float, float], Stand]]:
    for place, location in zip(field.theatre.places, field.locations.values(), strict=True):
        stand = STANDS[location.status]
        yield sentence_case(place.name), place.at, stand._replace(label=translate(stand.label, language))


def _allies_in(wars: Wars, crisis: int) -> Iterator[tuple[str, Stand]]:
    """Yield the other states that have troops in an alliance's force for a crisis, and whether those have arrived."""
    world, names = wars.game.space.world, wars.game.names
    forces = world.deployments
    for contingents in world.contingents[(forces["serial"] > 0) & (forces["crisis"] == crisis) & (forces["organisation"] >= 0)]:
        for state, contingent in zip(names.states, contingents, strict=False):
            if contingent["troops"] >= 1.0 and state != wars.seat:
                men = translate("{n:,.0f} troops", names.language, n=contingent["troops"])
                if contingent["arrives"] <= wars.game.day < contingent["complete"]:
                    yield state, Stand(translate("Arriving", names.language), "plane-landing", "good", figures=men)
                elif contingent["arrives"] <= wars.game.day:
                    yield state, Stand(translate("Came", names.language), "plane-landing", "good", figures=men)
                else:
                    yield state, Stand(translate("On its way", names.language), "hourglass", "gold", figures=men)


def has_choice(wars: Wars, topic: str, crisis: int) -> bool:
    """Return whether an answer on reserves or terms gains anything over the first, which changes nothing.

    Where reserves have a price in the score, the answers do not differ if it just offsets their gain.
    """
    usual, *others = wars.rehearse(topic, crisis).result().values()
    if topic == "reserves" and usual.outcomes is not None:
        best = max(other.outcomes.score for other in others if other.outcomes is not None)
        if abs(best - usual.outcomes.score) < NOTICED_POINTS:
            return False
    return any(effect.tone == "good" for other in others for effect in _differences(usual, other))


def war_brief(wars: Wars, topic: str, crisis: int) -> Brief:
    """Return the brief of one of a war's questions. Each answer is compared with the first, which changes nothing."""
    language, answers = wars.game.names.language, wars.options(topic, crisis)
    forecasts, captions = wars.rehearse(topic, crisis).result(), {}
    for answer in answers:
        forecast = forecasts[answer.id]
        if forecast.granted is not None:
            effects = [wording.odds_words(wording.PASSING, forecast.granted, language)]
            if kinds.INSTRUMENTS.index(answer.order.option) not in kinds.TROOPS:
                effects.append(Effect(translate("Nobody fights for you", language)))
            elif (risk := wars.office_at_risk(crisis, answer.order.option)) >= 0.5:
                effects.append(Effect(translate("A refusal may cost {n:.0f} office", language, n=risk), "bad"))
        elif answer is answers[0] or topic == "appeal":
            effects = [Effect(translate_message(answer.text, language))]
        else:
            quarter = forecasts.get("reserves:some") if answer.id == "reserves:all" else None
            differences = _differences(forecasts[answers[0].id], forecast, quarter)
            differences = differences or [Effect(Message("It changes little in the fight"))]
            is_refusable = answer.id == "terms:offer" and not suing_enemy(wars.game, crisis, str(wars.seat))
            if is_refusable and all(effect.tone != "bad" for effect in differences):
                differences.append(Effect(Message("If they refuse, your morale falls"), "bad"))
            if is_refusable:  # without its cause, this reads as the opposite of an offer
                differences = [{UNSETTLED: UNPRESSED, DEADLIER: EMBOLDENED}.get(effect, effect) for effect in differences]
            if topic == "reserves" and answer.office < 0.5:
                differences.append(Effect(Message("It costs morale at home"), "bad"))
            differences[1:] = sorted(differences[1:], key=lambda effect: effect.tone != "bad")  # a small screen drops the last
            effects = [effect._replace(text=translate_message(effect.text, language)) for effect in differences]
        price = translate("Office \N{MINUS SIGN}{n:.0f}", language, n=answer.office) if answer.office >= 0.5 else ""
        if not price and answer.order.option == "reinforce":
            price = translate("{n:,.0f} troops", language, n=answer.order.value)
        captions[answer.id] = Caption(
            translate_message(answer.title, language), ICONS.get(answer.id, "megaphone"), (*effects,), price
        )
    captions = dict(sorted(captions.items())) if topic == "terms" else captions  # so that an answer keeps its key
    return _situation(wars, crisis, translate("Your crisis", language), translate_message(HEADINGS[topic], language), captions)


def _ground_kept(usual: WarForecast, other: WarForecast, quarter: WarForecast | None) -> Effect:
    """Word a gain of ground. If a `quarter` of the reserves gains some too, compare with that, so that the two read apart."""
    if quarter is None or quarter.ground - usual.ground < NOTICED:
        return Effect(Message("You keep more ground"), "good")
    if other.ground - quarter.ground >= NOTICED:
        return Effect(Message("You keep even more ground"), "good")
    if quarter.ground - other.ground >= NOTICED:
        return Effect(Message("Less ground than with a quarter"), "bad")
    return Effect(Message("About as much ground as with a quarter"))


def _differences(usual: WarForecast, other: WarForecast, quarter: WarForecast | None = None) -> list[Effect]:
    def each() -> Iterator[Effect]:
        if max(other.ground, (quarter or other).ground) - usual.ground >= NOTICED:
            yield _ground_kept(usual, other, quarter)
        if usual.ground - other.ground >= NOTICED:
            yield Effect(Message("You lose more ground"), "bad")
        if other.settled - usual.settled >= NOTICED:
            yield Effect(Message("A settlement is likelier"), "good")
        if usual.settled - other.settled >= NOTICED:
            yield UNSETTLED
        if abs(other.dead - usual.dead) >= max(FEW_DEATHS, NOTICED_DEATHS * usual.dead):
            yield (Effect(Message("Fewer people die"), "good") if other.dead < usual.dead else DEADLIER)

    return [*each()]


def last_turn_words(game: Game, field: Battlefield) -> str:
    """Return what a fight's last turn did to its places and how many died in it, or "" if the game has seen no turn."""
    language, turn = game.names.language, last_turn(game, field.battle.serial)
    if turn is None:
        return ""
    sentences = [translate("Dead in the last turn: {n:,.0f}.", language, n=turn.dead)]
    if (fled := round(turn.fled, -1)) > 0.0:
        sentences.append(translate("Routed: {n:,.0f} defenders fled.", language, n=fled))
    if field.battle.state in turn.suing:
        sentences.append(translate("Your offer of talks failed.", language))
    for status, words in enumerate(CHANGES):
        if names := [field.location_name(place) for place in turn.changed if field.locations[place].status == status]:
            sentences.append(translate(words, language, places=", ".join(names)))
    if not turn.changed:
        sentences.append(translate("No place changed hands.", language))
    return " ".join(sentences)


def fight_brief(wars: Wars, crisis: int) -> Brief:
    """Return the brief of a fight's turn. Orders to units need the battle map, so it captions none."""
    game, language = wars.game, wars.game.names.language
    brief = _situation(wars, crisis, translate("The fight", language), translate("Your units wait for orders", language), {})
    field = Fights(game, wars.seat).battlefield(crisis)
    report = last_turn_words(game, field)
    return brief._replace(text=f"{report} {translate_message(field.morale, language)}") if report else brief
