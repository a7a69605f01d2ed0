"""The briefs of a calendar of appeals: an ally's appeal, the visit after it, and the seat's own appeal."""

from collections.abc import Iterator, Sequence

from sim.game.briefs import wording
from sim.game.briefs.calendars import LEANING
from sim.game.briefs.records import Brief, Caption, Effect, Reading, Stand, Way
from sim.game.briefs.votes import vote_brief
from sim.game.core.story_readings import Indicator
from sim.game.view.appeals import AllyAppeal, Appeals, Position, Preview
from sim.game.view.calendar import Calendar
from sim.game.view.calendar_indicators import describe_changes
from sim.game.view.calendar_records import Consequence, Odds
from sim.game.view.council import Council
from sim.game.view.situation import format_indicator
from sim.narration.names import sentence_case
from sim.rules.vocab.number_format import percent
from sim.utils.language.messages import translatable
from sim.utils.language.translation import format_number, translate

WITHOUT_YOU = translatable((
    "Almost surely nobody goes", "Probably nobody goes", "It may pass without you", "It probably passes anyway",
    "It almost surely passes anyway",
))  # fmt: skip
DEEDS = translatable({
    "sent": "{place}: you sent troops", "left": "{place}: you left early", "yes": "{place}: you offered troops",
    "abstain": "{place}: you stood aside", "no": "{place}: you said no", "broke": "{place}: you broke your word",
    "obliged": "{place}: you did its bidding", "crossed": "{place}: you defied it",
})  # fmt: skip
"""What a member remembers, as the appellant or, in the last two, as the objector."""
NEWS = translatable({
    "rival courted": "{rival} has courted {state}, which is now less willing to help you.",
    "brigade pledged": "{state} has your word.",
    "brigade recalled": "Your brigade comes home, and {state} owes you nothing for it.",
    "brigade rested": "Your rested brigade no longer weakens your defence.",
})  # fmt: skip
WELCOME = ("sent", "yes", "obliged", "favour")
"""The deeds that a member is glad of."""
FELT = 3.0
"""The office, gained or lost by sending, from which people at home are said to take a side."""
DOUBTED = 0.15
"""The chance of a no from which a member is in doubt."""
RISKY = 0.1
"""The chance of a no from which a member that leans to yes is not shown as safe."""


def _name(seen: Appeals, state: str) -> str:
    return wording.states_words(seen.game.names, seen.game.names.state(state))


def _men(seen: Appeals, count: float) -> str:
    return format_number(round(count, -1), seen.game.names.language, 0)


def help_reading(seen: Appeals, after: Position | None = None) -> Reading:
    """Return the chance of troops if the announced crisis came today, as things stand or `after` an answer."""
    language, position = seen.game.names.language, after or seen.position()
    words = wording.odds_words(wording.HELP, position.help, language)
    heading = seen.say(seen.announced.supposed) or translate("If your crisis came today", language)
    stands = {state: _own_stand(seen, state, odds) for state, odds in position.odds.items()}
    heading = translate("After this answer", language) if after else heading
    chance, men = percent(round(position.help, 2)), _men(seen, round(position.allied_troops, -2))
    figures = translate("Troops {troops}, about {men} men.", language, troops=chance, men=men)
    return Reading(heading, words.text, words.tone, stands=stands, level=position.help, figures=figures)


def brigade_reading(seen: Appeals) -> Reading:
    """Return where the brigade is, and how many of its men are fit."""
    language, brigade = seen.game.names.language, seen.position().brigade
    heading, names = translate("Your brigade", language), seen.game.names
    beside_header = seen.game.indicators(str(seen.seat))[1:2]
    stores = "".join(f"{seen.say(one.entry.label)}: {format_indicator(names, one)}" for one in beside_header)
    if brigade.host:
        return Reading(heading, translate("Away in {state}", language, state=_name(seen, brigade.host)), "bad", stores)
    if brigade.fit < brigade.full:
        fit = translate("{fit} of {full} fit", language, fit=_men(seen, brigade.fit), full=_men(seen, brigade.full))
        return Reading(heading, fit, "gold", stores)
    return Reading(heading, translate("{men} ready", language, men=_men(seen, brigade.full)), "good", stores)


def defence_lines(seen: Appeals) -> tuple[tuple[str, str], ...]:
    """Return a line with an icon for each way in which earlier choices bear on the defenders in the seat's own crisis."""
    language, lines = seen.game.names.language, []
    with_brigade, unpaid = seen.missing_defenders()
    if round(with_brigade, -1) and seen.position().brigade.host:
        lines.append(("plane", translate("{men} men short: your brigade is abroad", language, men=_men(seen, with_brigade))))
    elif round(with_brigade, -1):
        lines.append(("tent", translate("Your worn brigade costs {men} defenders", language, men=_men(seen, with_brigade))))
    if 0.0 < (present := round(seen.brigade_defenders(), -1)) < round(seen.position().brigade.fit, -1):
        lines.append(("users", translate("Your brigade provides {men} of the defenders", language, men=_men(seen, present))))
    if round(unpaid, -1):
        lines.append(("hand-coins", translate("{men} unpaid men stay in barracks", language, men=_men(seen, unpaid))))
    for store in seen.game.indicators(str(seen.seat))[1:2]:
        reading = f"{seen.say(store.entry.label)}: {format_indicator(seen.game.names, store)}"
        lines.append(("package", f"{reading}. {seen.say(store.entry.text)}"))
    return tuple(lines)


def own_appeal_brief(seen: Appeals, plain: Brief, needs_ruling: bool) -> Brief:
    """Return the `plain` brief of the seat's own appeal with what is at stake, and the ally on which it most depends."""
    language, position, sentences = seen.game.names.language, seen.position(), []
    if men := round(sum(map(seen.troops_of, position.odds)), -2):
        sentences.append(translate("Your allies have about {men} men ready.", language, men=_men(seen, men)))
    doubter = max(position.odds, key=lambda state: position.odds[state].no, default="")
    if doubter and position.odds[doubter].no >= DOUBTED:
        sentences.append(translate("The hardest vote to win: {state}.", language, state=_name(seen, doubter)))
    lines = (*defence_lines(seen), *plain.lines)
    note = translate("The council must first agree that this is a case for troops.", language) if needs_ruling else ""
    return plain._replace(text=" ".join(sentences), note=note, stands=help_reading(seen).stands, lines=lines)


def _deeds_towards(seen: Appeals, state: str) -> Iterator[tuple[str, AllyAppeal]]:
    """Yield the seat's `DEEDS` that concern a member: first as the appellant and then as the objector, the latest first."""
    answered = [one for one in reversed(seen.appeals()) if one.choice != "none"]
    for appeal in answered:
        if appeal.host == state and appeal.is_pledged and appeal.choice != "yes":
            yield "broke", appeal
        elif appeal.host == state:
            yield "left" if appeal.is_forfeited else "sent" if appeal.sent else appeal.choice, appeal
    for appeal in answered:
        if appeal.objector == state and appeal.choice in ("yes", "no"):
            yield "obliged" if appeal.choice == "no" else "crossed", appeal


def _has_favour(seen: Appeals, state: str) -> bool:
    return any(ask.entry.holder == state and ask.status == "kept" for ask in seen.asks())


def deeds_for(seen: Appeals, state: str) -> list[str]:
    """Return what the seat has done that concerns a member: keys of `DEEDS`, and "favour" if it has paid an ask."""
    deeds = [deed if deed in DEEDS else "abstain" for deed, _ in _deeds_towards(seen, state)]
    return [*deeds, "favour"] if _has_favour(seen, state) else deeds


def memory_of(seen: Appeals, state: str, helps: bool | None = None) -> str:
    """Return the deed of the seat that a member remembers best, or "".

    Given whether the member `helps`, this is a deed that explains why. If none does, it acts despite one.
    """
    language, deeds = seen.game.names.language, [*_deeds_towards(seen, state)]
    for deed, appeal in deeds:
        if helps in (None, deed in WELCOME):
            return translate(DEEDS.get(deed, DEEDS["abstain"]), language, place=seen.say(appeal.entry.label))
    if _has_favour(seen, state):
        return translate("Despite your favour" if helps is False else "You did it a favour", language)
    if not deeds:
        return ""
    if helps:
        return translate("Willing, despite {place}", language, place=seen.say(deeds[0][1].entry.label))
    return translate("Despite your support", language)


def _own_stand(seen: Appeals, state: str, odds: Odds) -> Stand:
    """Return how an ally would answer the seat's own crisis today, and what it remembers."""
    language, troops = seen.game.names.language, _men(seen, seen.troops_of(state))
    is_risk = odds.yes >= LEANING and odds.no >= RISKY
    reason = memory_of(seen, state, odds.yes >= LEANING and not is_risk)
    figures = translate("Yes {yes}, no {no}.", language, yes=percent(round(odds.yes, 2)), no=percent(round(odds.no, 2)))
    figures += " " + translate("It has {men} men to send.", language, men=troops)
    if lost := next((one for one in seen.appeals() if one.host == state and one.ground_lost > 0.0), None):
        figures += " " + translate("{place} holds down the rest.", language, place=seen.say(lost.entry.label))
    if is_risk:
        return Stand(translate("Might say no", language), "circle-help", "gold", reason, figures)
    if odds.yes >= LEANING and round(seen.troops_of(state), -1) == 0:
        return Stand(translate("Has no men left", language), "minus", "second", reason, figures)
    if odds.yes >= LEANING:
        label = translate("Likely to send {men}", language, men=troops) if lost else translate("Likely to come", language)
        return Stand(label, "check", "good", reason, figures)
    if odds.no >= LEANING:
        return Stand(translate("Likely to say no", language), "x", "danger", reason, figures)
    if odds.no >= DOUBTED:
        return Stand(translate("Might say no", language), "circle-help", "gold", reason, figures)
    return Stand(translate("Might stand aside", language), "minus", "second", reason, figures)


def _price(seen: Appeals, cases: Sequence[Position], changes: Sequence[Indicator]) -> str:
    """Word what an answer costs. A second of its `cases` is that in which the council refuses."""
    language, before, prices = seen.game.names.language, seen.outcomes(), []
    for field, name in (("office", translate("Office", language)), ("independence", translate("Independence", language))):
        points = [round(getattr(case.outcomes, field)) - round(getattr(before, field)) for case in cases]  # as on the gauges
        agreed, *refused = (f"{one:+}".replace("-", "\N{MINUS SIGN}") if one else "0" for one in dict.fromkeys(points))
        if refused:
            values = {"name": name, "agreed": agreed, "refused": refused[0]}
            prices.append(translate("{name} {agreed} ({refused} if refused)", language, **values))
        elif any(points):
            prices.append(f"{name} {agreed}")
    return ", ".join((*prices, *describe_changes(changes, seen.game.names)))


def _help_after(seen: Appeals, after: Position) -> Effect:
    return wording.help_change(seen.baseline().help, after.help, seen.game.names.language)


def _figures(seen: Appeals, after: Position) -> tuple[tuple[str, str], ...]:
    """Return the numbers that an answer changes, before and after it. Help starts from the `baseline`, as its arrows do."""
    language, positions = seen.game.names.language, (seen.baseline(), after)
    brigades = seen.position().brigade, after.brigade
    rows = {
        translate("Chance of help for you", language): [percent(round(one.help, 2)) for one in positions],
        translate("Allied men, if help is voted", language): [_men(seen, round(one.allied_troops, -2)) for one in positions],
        translate("Fit men in your brigade", language): [_men(seen, one.fit) for one in brigades],
        translate("Your defenders at home", language): [percent(round(1.0 - one.missing, 2)) for one in brigades],
    }
    return tuple((label, " → ".join(dict.fromkeys(values))) for label, values in rows.items())


def news_of(seen: Calendar, followed: Consequence) -> str:
    """Return the sentence on something that only a visit between appeals brings; "" for anything else."""
    names = seen.game.names
    values = {
        "rival": seen.say(seen.rival.name),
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
        stands[appeal.objector] = Stand(translate("Hopes you say no", language), "ban", "bad", reason, figures)
    captions = {}
    for id, preview in seen.previews().items():
        agreement = translate("Chance that troops go", language), percent(round(preview.passes, 2))
        caption, after = _ballot(seen, appeal, preview, plain.captions[id].title), preview.cases[0]
        captions[id] = caption._replace(reading=help_reading(seen, after), figures=(agreement, *_figures(seen, after)))
    ask = plain.ask
    if abs(appeal.bill) >= FELT:
        ask += " " + translate("Your people are against." if appeal.bill > 0.0 else "Your people approve.", language)
    origin = seen.position().brigade.host or seen.barracks()
    return plain._replace(
        title=seen.say(appeal.entry.title), text=seen.say(appeal.entry.text), ask=ask, captions=captions, stands=stands,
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
    # Where the objector outweighs the appellant, the change is the opposite of what a player expects, and needs its cause.
    is_reversed = (option, effects[0].tone) in (("yes", "bad"), ("no", "good")) and not seen.position().brigade.host
    if is_reversed and appeal.objector:
        values = {"change": effects[0].text, "state": _name(seen, appeal.objector)}
        text = translate("{change}: {state} objects" if option == "yes" else "{change}: {state} approves", language, **values)
        effects = [Effect(text, effects[0].tone, appeal.objector)]
    if option == "yes":
        effects += _sending(seen, appeal, after)
        if appeal.objector and not is_reversed:
            grudge = sentence_case(translate("{state} will resent it", language, state=_name(seen, appeal.objector)))
            effects.append(Effect(grudge, "bad", appeal.objector))
        price = _price(seen, preview.cases, seen.changes_on_leaving())
        note = translate("If the council refuses, nobody goes: office moves half as far, and you earn less thanks.", language)
        note += " " + translate("A tour wears the men out even if they see no fighting.", language)
        return Caption(translate("Send your brigade", language), "send", tuple(effects), price, note=note)
    if appeal.is_pledged:
        effects.append(
            Effect(translate("It breaks your word to {state}", language, state=_name(seen, appeal.host)), "danger", appeal.host)
        )
    if option == "no" and preview.passes == 0.0:
        effects.append(
            Effect(
                sentence_case(translate("{state} gets no troops", language, state=_name(seen, appeal.host))), "bad", appeal.host
            )
        )
    else:
        effects.append(wording.odds_words(WITHOUT_YOU, preview.passes, language)._replace(tone="second"))
    if option == "abstain" and not appeal.is_pledged:
        slight = sentence_case(translate("{state} will be disappointed", language, state=_name(seen, appeal.host)))
        effects.append(Effect(slight, "bad", appeal.host))
    if option == "no" and appeal.objector and not is_reversed:
        thanks = sentence_case(translate("{state} will owe you", language, state=_name(seen, appeal.objector)))
        effects.append(Effect(thanks, "good", appeal.objector))
    return Caption(title, "ban" if option == "no" else "minus", tuple(effects), _price(seen, preview.cases, ()))


def _sending(seen: Appeals, appeal: AllyAppeal, after: Position) -> Iterator[Effect]:
    language, brigade = seen.game.names.language, seen.position().brigade
    men = _men(seen, brigade.fit)
    if appeal.until is None:
        yield Effect(translate("It stays on, and misses your own war", language), "danger")
    if brigade.host:
        yield Effect(translate("It deserts {state}", language, state=_name(seen, brigade.host)), "danger", brigade.host)
    if appeal.until is None:
        return
    if appeal.is_long:
        yield Effect(translate("{men} stay away through the next appeal", language, men=men), "bad")
    else:
        worn = _men(seen, brigade.fit - after.brigade.fit)
        yield Effect(translate("{men} go; {worn}+ come back unfit", language, men=men, worn=worn), "gold")


def visit_brief(seen: Appeals) -> Brief:
    """Return the brief of the open visit."""
    language, coming, note, ways = seen.game.names.language, seen.coming(), "", []
    kicker, title = translate("Your last visit", language), seen.say(seen.announced.title)
    text = translate("You have time for one thing before it begins.", language)
    if coming is not None:
        kicker, text = translate("Time for one visit", language), seen.say(coming[0].preview)
        title = sentence_case(translate("{state} will ask next", language, state=_name(seen, coming[1])))
    if courted := seen.courted():
        values = {"rival": seen.say(seen.rival.name), "state": _name(seen, courted)}
        note = sentence_case(translate("{rival} is courting {state}. Go there, or lose goodwill.", language, **values))
        rival = seen.rival.state or ""
        ways.append(Way(sentence_case(values["rival"]), "hand-coins", "danger", rival, rival, courted))
    captions = {id: _visit(seen, preview) for id, preview in seen.previews().items()}
    readings = help_reading(seen), brigade_reading(seen)
    ask = translate("Whom do you visit?", language)
    return Brief(kicker, title, text, ask, captions, note, readings[0].stands, readings, ways=(*ways,), picture="airfield")


def _visit(seen: Appeals, preview: Preview) -> Caption:
    """Compare an answer with staying at home, so that the rival's move counts against none."""
    language, (after,), home = seen.game.names.language, preview.cases, seen.baseline()
    title, icon, effects = _visit_terms(seen, preview)
    if wording.help_arrows(home.help, after.help):
        effects.insert(0 if after.help > home.help else 1, _help_after(seen, after))
    elif preview.order.option != "stay":
        effects.append(Effect(translate("Help for you: little change", language)))
    if preview.order.option == "pledge" and effects[1].tone == "good":
        del effects[1]  # the arrows show its gain, and its risks need the room
    whom = preview.order.whom
    way = Way(translate("You", language), "plane", "gold", str(seen.seat), str(seen.seat), whom) if whom else None
    caption = Caption(title, icon, tuple(effects), _price(seen, preview.cases, after.changes), way=way)
    note = seen.say(seen.entry.asks[preview.ask].text) if preview.ask else ""
    if not preview.order.whom:
        share = percent(seen.game.setting.calendar_plan["brigade_share"].item(0))
        note = translate("Whatever its size, your brigade counts as {share} of your defenders.", language, share=share)
    return caption._replace(reading=help_reading(seen, after), figures=_figures(seen, after), note=note)


def _visit_terms(seen: Appeals, preview: Preview) -> tuple[str, str, list[Effect]]:
    """Return an answer's title and icon, and its gain followed by the costs that its price leaves out."""
    language, (after,), brigade = seen.game.names.language, preview.cases, seen.position().brigade
    option, whom = preview.order.option, preview.order.whom or ""
    if whom:
        effects = [Effect(sentence_case(translate("{state} will owe you", language, state=_name(seen, whom))), "good", whom)]
        if option == "pay":
            return seen.say(seen.entry.asks[preview.ask].title), "handshake", effects
        effects.append(Effect(translate("Not sending it breaks your word", language), "gold"))
        if brigade.host:
            effects.append(
                Effect(translate("It would have to leave {state}", language, state=_name(seen, brigade.host)), "danger")
            )
        elif (coming := seen.coming()) is not None:
            is_last = coming[0] is seen.entry.appeals[-1] and "long" in coming[0].tours
            risk = translate("It may miss your own war" if is_last else "Sending may cost office and goodwill", language)
            effects.append(Effect(risk, "bad"))
        return translate("Pledge your brigade", language), "signature", effects
    if option == "recall":
        gain = Effect(translate("{men} men come home", language, men=_men(seen, after.brigade.fit)), "good")
        cost = Effect(translate("It deserts {state}", language, state=_name(seen, brigade.host)), "bad", brigade.host)
        return translate("Recall your brigade", language), "rotate-ccw", [gain, cost]
    cost = Effect(translate("No new friends", language), "bad")
    if after.brigade.fit > brigade.fit:
        gain = Effect(translate("{men} more men are fit", language, men=_men(seen, after.brigade.fit - brigade.fit)), "good")
        return translate("Rest your brigade", language), "tent", [gain, cost]
    return translate("Stay at home", language), "house", [Effect(translate("You give nothing away", language), "good"), cost]
