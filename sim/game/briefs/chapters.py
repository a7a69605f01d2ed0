"""The briefs of a calendar of appeals: an ally's appeal, and the visit after it."""

from bisect import bisect
from collections.abc import Iterator
from math import log

from babel.dates import get_month_names

from sim.game.briefs import wording
from sim.game.briefs.calendars import LEANING
from sim.game.briefs.records import Brief, Caption, Effect, Reading, Stand, Way
from sim.game.briefs.votes import vote_brief
from sim.game.view.appeals import AllyAppeal, Appeals, Position, Preview
from sim.game.view.calendar import Calendar
from sim.game.view.calendar_indicators import describe_changes
from sim.game.view.calendar_records import Consequence, Odds
from sim.game.view.council import Council
from sim.report.names import sentence_case
from sim.utils.messages import translatable
from sim.utils.translation import format_number, translate
from sim.vocab.number_format import percent

CHANGES = translatable((
    "Help for you: far less likely", "Help for you: less likely", "Help for you: slightly down", "Help for you: no change",
    "Help for you: slightly up", "Help for you: likelier", "Help for you: far likelier",
))  # fmt: skip
CHANGE_BANDS = (-0.8, -0.3, -0.06, 0.06, 0.3, 0.8)
"""The changes in the log odds of help that divide those words. Odds show a gain even where the chance is still small."""
FLOOR = 0.03
"""Added to the chances for and against, so that a hopeless or a certain case shows no large change."""
WITHOUT_YOU = translatable((
    "Almost surely nobody goes", "Probably nobody goes", "The others may go without you", "The others probably go anyway",
    "The others go anyway",
))  # fmt: skip
DEEDS = translatable({
    "sent": "{place}: you came", "left": "{place}: you left early", "yes": "{place}: you offered troops",
    "abstain": "{place}: you stood aside", "no": "{place}: you said no", "broke": "{place}: you broke your word",
    "obliged": "{place}: you did its bidding", "crossed": "{place}: you defied it",
})  # fmt: skip
"""What a member remembers, as the appellant or, in the last two, as the objector."""
NEWS = translatable({
    "rival courted": "{rival} has courted {state}, which cools towards you.", "brigade pledged": "{state} has your word.",
    "brigade recalled": "Your brigade comes home, and {state} owes you nothing for it.",
    "brigade rested": "Your brigade is back at full strength.",
})  # fmt: skip
LIKELY = 0.9
"""The chance of the council's yes from which a price is given without its condition."""
DOUBTED = 0.15
"""The chance of a no from which a member is in doubt."""


def _name(seen: Appeals, state: str) -> str:
    return wording.states_words(seen.game.names, seen.game.names.state(state))


def _men(seen: Appeals, count: float) -> str:
    return format_number(round(count, -1), seen.game.names.language, 0)


def help_reading(seen: Appeals, after: Position | None = None) -> Reading:
    """Return the chance of troops if the announced crisis came today, as things stand or `after` an answer."""
    language, position = seen.game.names.language, after or seen.position()
    words = wording.odds_words(wording.HELP, position.help, language)
    heading = seen.say(seen.entry.crisis.supposed) or translate("If your crisis came today", language)
    stands = {state: _own_stand(seen, state, odds) for state, odds in position.odds.items()}
    heading = translate("After this answer", language) if after else heading
    return Reading(heading, words.text, words.tone, stands=stands, level=position.help)


def brigade_reading(seen: Appeals) -> Reading:
    """Return where the brigade is, and how many of its men are fit."""
    language, brigade = seen.game.names.language, seen.position().brigade
    heading = translate("Your brigade", language)
    if brigade.host:
        tour = next(one for one in reversed(seen.appeals()) if one.sent)
        return Reading(heading, translate("Away: {place}", language, place=seen.say(tour.entry.label)), "bad")
    if brigade.fit < brigade.full:
        fit = translate("{fit} of {full} fit", language, fit=_men(seen, brigade.fit), full=_men(seen, brigade.full))
        return Reading(heading, fit, "gold")
    return Reading(heading, translate("{men} ready", language, men=_men(seen, brigade.full)), "good")


def memory_of(seen: Appeals, state: str) -> str:
    """Return the deed of the seat that a member remembers best: its answer to the member's own appeal, or else the latest."""
    language, answered = seen.game.names.language, [one for one in reversed(seen.appeals()) if one.choice != "none"]
    for appeal in answered:
        if appeal.host == state:
            deed = "left" if appeal.is_forfeited else "sent" if appeal.sent else appeal.choice
            deed = "broke" if appeal.is_pledged and appeal.choice != "yes" else deed
            return translate(DEEDS.get(deed, DEEDS["abstain"]), language, place=seen.say(appeal.entry.label))
    for appeal in answered:
        if appeal.objector == state and appeal.choice in ("yes", "no"):
            return translate(
                DEEDS["obliged" if appeal.choice == "no" else "crossed"], language, place=seen.say(appeal.entry.label)
            )
    is_paid = any(ask.entry.holder == state and ask.status == "kept" for ask in seen.asks())
    return translate("You did it a favour", language) if is_paid else ""


def _own_stand(seen: Appeals, state: str, odds: Odds) -> Stand:
    """Return how an ally would answer the seat's own crisis today, and what it remembers."""
    language, troops = seen.game.names.language, _men(seen, seen.troops_of(state))
    reason = memory_of(seen, state) or _mood(seen, odds)
    if state == seen.courted():
        reason = translate("{rival} is courting it", language, rival=seen.say(seen.entry.rival.name))
    figures = translate("Yes {yes}, no {no}.", language, yes=percent(round(odds.yes, 2)), no=percent(round(odds.no, 2)))
    figures += " " + translate("It has {men} men to send.", language, men=troops)
    if lost := next((one for one in seen.appeals() if one.host == state and one.ground_lost > 0.0), None):
        figures += " " + translate("{place} holds down the rest.", language, place=seen.say(lost.entry.label))
    if odds.yes >= LEANING and round(seen.troops_of(state), -1) == 0:
        return Stand(translate("Has no men left", language), "minus", "second", reason, figures)
    if odds.yes >= LEANING:
        label = translate("Would send {men}", language, men=troops) if lost else translate("Likely to come", language)
        return Stand(label, "check", "good", reason, figures)
    if odds.no >= LEANING:
        return Stand(translate("Likely to say no", language), "x", "danger", reason, figures)
    if odds.no >= DOUBTED:
        return Stand(translate("Might say no", language), "circle-help", "gold", reason, figures)
    return Stand(translate("Might stand aside", language), "minus", "second", reason, figures)


def _price(seen: Appeals, position: Position) -> str:
    language, before, after = seen.game.names.language, seen.outcomes(), position.outcomes
    changes = (
        (translate("Office", language), round(after.office) - round(before.office)),  # as the gauges will show it
        (translate("Independence", language), round(after.independence) - round(before.independence)),
    )
    signed = (f"{name} {change:+.0f}".replace("-", "\N{MINUS SIGN}") for name, change in changes if change)
    return ", ".join((*signed, *describe_changes(position.changes, seen.game.names)))


def _help_after(seen: Appeals, after: Position) -> Effect:
    return help_change(seen.position().help, after.help, seen.game.names.language)


def help_change(before: float, after: float, language: str) -> Effect:
    """Word a change in the seat's own chance of help. One scale serves all answers, so that they compare."""
    old, new = (log((chance + FLOOR) / (1.0 - chance + FLOOR)) for chance in (before, after))
    band, middle = bisect(CHANGE_BANDS, new - old), len(CHANGES) // 2
    return Effect(translate(CHANGES[band], language), "second" if band == middle else "good" if band > middle else "bad")


def news_of(seen: Calendar, followed: Consequence) -> str:
    """Return the sentence on something that only a visit between appeals brings; "" for anything else."""
    names = seen.game.names
    values = {
        "rival": seen.say(seen.entry.rival.name),
        "state": followed.state and wording.states_words(names, names.state(followed.state)),
    }
    return sentence_case(translate(NEWS[followed.kind], names.language, **values)) if followed.kind in NEWS else ""


def appeal_brief(seen: Appeals, council: Council, serial: int) -> Brief:
    """Return the brief of the vote on an ally's appeal. `serial` is the motion's."""
    language, appeal, plain = seen.game.names.language, seen.appeals()[-1], vote_brief(council, serial)
    stands, own = dict(plain.stands), seen.position().odds
    if appeal.host in own:
        reason = translate("It has your pledge", language) if appeal.is_pledged else _mood(seen, own[appeal.host])
        stands[appeal.host] = stands[appeal.host]._replace(reason=reason)
    if appeal.objector:
        figures = translate("It wants the troops stopped, but will not cast the vote itself.", language)
        reason = seen.say(appeal.entry.objectors[appeal.objector])
        stands[appeal.objector] = Stand(translate("Wants your no", language), "ban", "bad", reason, figures)
    captions = {
        id: _ballot(seen, appeal, preview, plain.captions[id].title)._replace(reading=help_reading(seen, preview.cases[0]))
        for id, preview in seen.previews().items()
    }
    origin = seen.position().brigade.host or seen.barracks()
    return plain._replace(
        title=seen.say(appeal.entry.title), text=seen.say(appeal.entry.text), captions=captions, stands=stands,
        readings=(help_reading(seen), brigade_reading(seen)), speaker=appeal.host,
        ways=(Way(translate("Your brigade", language), "send", "gold", str(seen.seat), origin),),
    )  # fmt: skip


def _mood(seen: Appeals, odds: Odds) -> str:
    language = seen.game.names.language
    if odds.no >= DOUBTED:
        return translate("Cool towards you", language)
    return translate("Already your friend" if odds.yes >= LEANING else "Lukewarm towards you", language)


def _ballot(seen: Appeals, appeal: AllyAppeal, preview: Preview, title: str) -> Caption:
    language, after, option = seen.game.names.language, preview.cases[0], preview.order.option
    effects = [_help_after(seen, after)]
    if option == "yes":
        effects += _sending(seen, appeal, after)
        if appeal.objector:
            grudge = sentence_case(translate("{state} will resent it", language, state=_name(seen, appeal.objector)))
            effects.append(Effect(grudge, "bad", appeal.objector))
        price = _price(seen, after)
        price = translate("{price} if it goes", language, price=price) if price and preview.passes < LIKELY else price
        return Caption(translate("Send your brigade", language), "send", tuple(effects), price)
    if appeal.is_pledged:
        effects.append(
            Effect(translate("It breaks your word to {state}", language, state=_name(seen, appeal.host)), "danger", appeal.host)
        )
    if option == "no" and preview.passes == 0.0:
        effects.append(
            Effect(sentence_case(translate("{state} gets nobody", language, state=_name(seen, appeal.host))), "bad", appeal.host)
        )
    else:
        effects.append(wording.odds_words(WITHOUT_YOU, preview.passes, language)._replace(tone="second"))
    if option == "abstain" and not appeal.is_pledged:
        slight = sentence_case(translate("{state} will be disappointed", language, state=_name(seen, appeal.host)))
        effects.append(Effect(slight, "bad", appeal.host))
    if option == "no" and appeal.objector:
        thanks = sentence_case(translate("{state} will owe you", language, state=_name(seen, appeal.objector)))
        effects.append(Effect(thanks, "good", appeal.objector))
    return Caption(title, "ban" if option == "no" else "minus", tuple(effects), _price(seen, after))


def _sending(seen: Appeals, appeal: AllyAppeal, after: Position) -> Iterator[Effect]:
    language, brigade = seen.game.names.language, seen.position().brigade
    men = _men(seen, brigade.fit)
    if brigade.host:
        yield Effect(translate("It deserts {state}", language, state=_name(seen, brigade.host)), "danger", brigade.host)
    if appeal.until is None:
        yield Effect(translate("{men} men miss your own war", language, men=men), "danger")
    elif appeal.is_long:
        month = get_month_names(locale=language)[appeal.until.month]
        yield Effect(translate("{men} men away until {month}", language, men=men, month=month), "bad")
    else:
        worn = _men(seen, brigade.fit - after.brigade.fit)
        yield Effect(translate("{men} go; {worn}+ come back unfit", language, men=men, worn=worn), "gold")


def visit_brief(seen: Appeals) -> Brief:
    """Return the brief of the open visit."""
    language, coming, note, ways = seen.game.names.language, seen.coming(), "", []
    kicker, title = translate("Your last visit", language), seen.say(seen.entry.crisis.title)
    text = translate("You have time for one thing before it begins.", language)
    if coming is not None:
        kicker, text = translate("Time for one visit", language), seen.say(coming[0].preview)
        title = sentence_case(translate("{state} will ask next", language, state=_name(seen, coming[1])))
    if courted := seen.courted():
        values = {"rival": seen.say(seen.entry.rival.name), "state": _name(seen, courted)}
        note = sentence_case(translate("{rival} turns {state} against you, unless you go there.", language, **values))
        rival = seen.entry.rival.state or ""
        ways.append(Way(sentence_case(values["rival"]), "hand-coins", "danger", rival, rival, courted))
    captions = {id: _visit(seen, preview) for id, preview in seen.previews().items()}
    readings, ask = (help_reading(seen), brigade_reading(seen)), translate("What do you do?", language)
    return Brief(kicker, title, text, ask, captions, note, readings[0].stands, readings, ways=(*ways,), picture="airfield")


def _visit(seen: Appeals, preview: Preview) -> Caption:
    language, (after,), brigade = seen.game.names.language, preview.cases, seen.position().brigade
    option, whom = preview.order.option, preview.order.whom or ""
    if option == "pay":
        title, icon = seen.say(seen.entry.asks[preview.ask].title), "handshake"
        effect = Effect(sentence_case(translate("{state} will owe you", language, state=_name(seen, whom))), "good", whom)
    elif option == "pledge":
        title, icon = translate("Pledge your brigade", language), "signature"
        effect = Effect(sentence_case(translate("{state} will expect it", language, state=_name(seen, whom))), "gold", whom)
    elif option == "recall":
        title, icon = translate("Recall your brigade", language), "rotate-ccw"
        effect = Effect(translate("{men} men come home", language, men=_men(seen, after.brigade.fit)), "good")
    elif after.brigade.fit > brigade.fit:
        title, icon = translate("Rest your brigade", language), "tent"
        effect = Effect(translate("{men} more men are fit", language, men=_men(seen, after.brigade.fit - brigade.fit)), "good")
    else:
        title, icon, effect = translate("Stay at home", language), "house", Effect(translate("You sign nothing", language))
    effects = [_help_after(seen, after), effect]
    if (courted := seen.courted()) and courted != whom:
        values = {"rival": seen.say(seen.entry.rival.name), "state": _name(seen, courted)}
        cooling = Effect(sentence_case(translate("{rival} cools {state}", language, **values)), "bad", courted)
        effects.insert(1 if option == "pay" and effects[0].tone == "bad" else 2, cooling)  # it explains a loss
    way = Way(translate("You", language), "plane", "gold", str(seen.seat), str(seen.seat), whom) if whom else None
    return Caption(title, icon, tuple(effects), _price(seen, after), reading=help_reading(seen, after), way=way)
