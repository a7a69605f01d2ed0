"""A campaign in words: its forecast, its announcements, and the briefs of an ally's appeal and of a story."""

from collections.abc import Iterator

from sim.game.briefs.records import Brief, Caption, Effect, Reading, Stand
from sim.game.briefs.wording import HELP, odds_words, rule_words, states_words
from sim.game.forecasting.act_rehearsals import Prospect
from sim.game.view.campaign import Appeal, Campaign
from sim.game.view.council import Council
from sim.narration.choices import option_index
from sim.narration.names import sentence_case
from sim.rules.orders.dispatch import OpenDecision
from sim.rules.vocab import kinds
from sim.rules.vocab.number_format import percent
from sim.utils.language.messages import translatable
from sim.utils.language.translation import translate

BALLOTS = translatable({"yes": "Vote for troops", "abstain": "Abstain", "no": "Vote against"})
ICONS = {"yes": "check", "abstain": "minus", "no": "x"}
TROOPS_GO = translatable((
    "Troops almost surely stay home", "Troops probably stay home", "Troops may or may not go", "Troops probably go",
    "Troops almost surely go",
))  # fmt: skip


def points(kept: float) -> str:
    """Return points of security as the share that is kept."""
    return percent(round(kept) / 100)


def forecast_reading(seen: Campaign, prospect: Prospect, heading: str = "") -> Reading:
    """Return the campaign's one forecast."""
    language = seen.game.names.language
    heading = heading or translate("{place}, if it came today", language, place=seen.say(seen.crisis.label))
    result, help = translate("You keep {share}", language, share=points(prospect.kept)), odds_words(HELP, prospect.help, language)
    figures = translate("Chance of troops: {chance}", language, chance=percent(round(prospect.help, 2)))
    details = [help.text]
    if prospect.usual is not None:
        low, high = prospect.usual
        details.insert(0, translate("Usually {low} to {high}", language, low=round(low), high=points(high)))
    return Reading(heading, result, "gold", ". ".join(details), level=prospect.kept / 100, figures=figures)


def change_effect(seen: Campaign, after: Prospect) -> Effect:
    """Return how an answer moves the forecast."""
    before, later = round(seen.prospect().kept), round(after.kept)
    text = translate("You keep {share}", seen.game.names.language, share=f"{points(before)} → {points(later)}")
    return Effect(text, "good" if later > before else "bad" if later < before else "second")


def with_forecast(seen: Campaign, caption: Caption, after: Prospect) -> Caption:
    """Return a caption whose first effect, and whose preview, is the forecast after it."""
    reading = forecast_reading(seen, after, translate("After this answer", seen.game.names.language))
    return caption._replace(effects=(change_effect(seen, after), *caption.effects), reading=reading)


def origin_words(is_recorded: bool, language: str) -> str:
    """Return how a crisis relates to the record."""
    return translate("Based on a real crisis, but resized." if is_recorded else "This crisis is invented.", language)


def act_words(seen: Campaign, act: int) -> str:
    """Return the name of an act, which is counted from 0."""
    return translate("Act {n} of {all}", seen.game.names.language, n=act + 1, all=len(seen.entry.acts))


def at_home(seen: Campaign, brief: Brief) -> Brief:
    """Return a brief with the forecast, on the map of the seat's state with the place at stake."""
    place = seen.place_of(seen.crisis)
    threatened = None if place is None else (seen.say(seen.crisis.label), place)
    return brief._replace(readings=(forecast_reading(seen, seen.prospect()),), about=str(seen.seat), threatened=threatened)


def announcement(seen: Campaign) -> Brief:
    """Return the crisis of the present act, and that of the next if it is known."""
    language, crisis, later = seen.game.names.language, seen.crisis, seen.next_crisis()
    lines = () if later is None else (("hourglass", translate("Next act: {crisis}", language, crisis=seen.say(later.title))),)
    brief = Brief(act_words(seen, seen.act), seen.say(crisis.title), seen.say(crisis.text), "", {}, lines=lines)
    return at_home(seen, brief._replace(note=origin_words(crisis.recorded, language)))


def loan_brief(seen: Campaign, council: Council, motion: int) -> Brief:
    """Return an ally's appeal with the seat's three ballots."""
    game, appeal, reading = seen.game, seen.appeal(), council.motion(motion)
    language, focus = game.names.language, game.space.world.now["focus"].item(0)
    captions = {}
    for option, title in BALLOTS.items():
        ballot = seen.ballot(option)
        caption = Caption(translate(title, language), ICONS[option], tuple(_ballot_effects(seen, appeal, option)))
        captions[f"vote:{option}"] = with_forecast(seen, caption, ballot.after)
    asks = translate("You promised your vote" if appeal.is_promised else "Will remember your vote", language)
    stands = {appeal.host: Stand(translate("Asks for troops", language), "flame", "gold", asks)}
    if appeal.objector:
        stands[appeal.objector] = Stand(
            translate("Will abstain", language), "minus", "bad", seen.say(appeal.entry.objectors[appeal.objector])
        )
    note = f"{rule_words(game.space, game.names, focus, kinds.USE_OF_FORCE)} {origin_words(appeal.entry.recorded, language)}"
    return Brief(
        translate("An ally appeals", language), seen.say(appeal.entry.title), seen.say(appeal.entry.text),
        translate("How do you vote?", language), captions, note, stands, (forecast_reading(seen, seen.prospect()),),
        reading.organisation, game.space.world.events["crisis"].item(game.names.event(appeal.entry.event)),
    )  # fmt: skip


def _ballot_effects(seen: Campaign, appeal: Appeal, option: str) -> Iterator[Effect]:
    names, ballot = seen.game.names, seen.ballot(option)
    language, token = names.language, seen.say(seen.tokens.one)
    odds = odds_words(TROOPS_GO, ballot.passes, language)
    if ballot.lent and ballot.passes > 0.0:
        lends = translatable("If troops go, you lend {token}")
        lends = lends if option == "yes" else translatable("If troops go, you must still lend {token}")
        yield Effect(translate(lends, language, token=token), "bad", is_story=True)
    elif option == "yes" and not seen.at_home():
        yield Effect(translate("You have nothing left to send", language), "bad", is_story=True)
    if appeal.is_promised and option != "yes":
        yield Effect(translate("You break your promise", language), "danger", appeal.host, is_story=True)
    elif appeal.objector and option != "abstain":
        state = states_words(names, names.state(appeal.objector))
        text = translate("{state} is grateful" if option == "no" else "{state} is annoyed", language, state=state)
        yield Effect(sentence_case(text), "good" if option == "no" else "bad", appeal.objector, is_story=True)
    yield odds._replace(tone="second")


def story_brief(seen: Campaign, decision: OpenDecision, plain: Brief) -> Brief:
    """Return one of the scenario's own choices, with each option's story and its forecast."""
    language, captions = seen.game.names.language, {}
    for id, caption in plain.captions.items():
        tokens, after = seen.after_choice(decision, option_index(id.removeprefix("choose:")))
        effects = [effect for effect in caption.effects if effect.is_story]
        if tokens != seen.at_home():
            text = f"{seen.say(seen.tokens.title)}: {seen.at_home()} → {tokens}"
            effects.append(Effect(text, "good" if tokens > seen.at_home() else "bad", is_story=True))
        captions[id] = with_forecast(seen, caption._replace(effects=tuple(effects)), after)
    return at_home(seen, plain._replace(kicker=translate("At home", language), captions=captions))


def situation_words(seen: Campaign) -> str:
    """Return the act, the tokens, the charter and the results so far, as plain text."""
    entry, in_force = seen.entry, seen.in_force()
    parts = [act_words(seen, seen.act), seen.say(seen.crisis.title)]
    parts.append(f"{seen.say(seen.tokens.title)}: {seen.at_home()}/{seen.tokens.count}")
    parts += [f"{seen.say(plate.title)}: {', '.join(plate_words(seen, id, in_force))}" for id, plate in entry.plates.items()]
    parts += [kept_words(seen, seen.say(one.crisis.label), one.kept) for one in seen.results()]
    return ". ".join(parts) + "."


def holds_plain(seen: Campaign, plate: str, in_force: frozenset[int]) -> bool:
    """Return whether a plate's first law holds with some steps. Steps that only cover more cases leave it in force."""
    steps = (step for index, (owner, _, step) in enumerate(seen.entry.plate_steps) if owner == plate and index in in_force)
    return all(step.set.model_fields_set == {"in_case_of"} for step in steps)


def plate_words(seen: Campaign, plate: str, in_force: frozenset[int]) -> list[str]:
    """Return the labels of the law that a plate has with some steps."""
    labels = [step.label for index, (owner, _, step) in enumerate(seen.entry.plate_steps) if owner == plate and index in in_force]
    return [*map(seen.say, [seen.entry.plates[plate].plain] * holds_plain(seen, plate, in_force) + labels)]


def kept_words(seen: Campaign, place: str, kept: float) -> str:
    """Return the result of an act."""
    return translate("{place}: kept {share}", seen.game.names.language, place=place, share=points(kept))
