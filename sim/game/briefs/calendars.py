"""The briefs of a calendar's decisions: a visit, a called pledge, a summit and a telephone call."""

from collections.abc import Iterator

from sim.game.briefs import wording
from sim.game.briefs.decisions import ASKS
from sim.game.briefs.prices import CURRENCIES
from sim.game.briefs.records import Brief, Caption, Effect, Reading, Stand
from sim.game.view.calendar import Answer, Calendar, Odds
from sim.game.view.calendar_cards import CalendarCards, Option
from sim.game.view.calendar_indicators import describe_changes
from sim.game.view.calendar_motions import describe_motion
from sim.narration.names import sentence_case
from sim.rules.vocab.number_format import percent
from sim.scenario.models.calendars import BillEntry
from sim.utils.language.translation import translate

IDLE = ("visit:stay", "summit:nothing", "phone:wait")
LEANING, NOTICED, MUCH = 0.6, 0.01, 0.1
"""The chance from which an ally leans to a ballot, and the changes in the chance of help that count, and count much."""


def help_reading(calendar: Calendar) -> Reading:
    """Return the chance of troops if the announced crisis came today."""
    language = calendar.game.names.language
    odds = wording.odds_words(wording.HELP, calendar.outlook().troops, language)
    ruling, troops = (percent(round(one, 2)) for one in (calendar.outlook().ruling, calendar.outlook().troops))
    figures = translate("Ruling {ruling}, troops {troops}.", language, ruling=ruling, troops=troops)
    return Reading(translate("If your crisis came today", language), odds.text, odds.tone, figures=figures)


def figures_of(calendar: Calendar, answer: Answer) -> tuple[tuple[str, str], ...]:
    """Return the numbers that an answer changes, before and after it. For a motion, they assume that it passes."""
    language, before, after = calendar.game.names.language, calendar.outlook(), answer.after
    chances = {
        translate("Chance of the ruling", language): (before.ruling, after.ruling),
        translate("Chance of help for you", language): (before.troops, after.troops),
    }
    for state, odds in after.odds.items():
        name = wording.states_words(calendar.game.names, calendar.game.names.state(state))
        chances[translate("Yes from {state}", language, state=name)] = before.odds[state].yes, odds.yes
    rows = {label: [percent(round(one, 2)) for one in pair] for label, pair in chances.items()}
    for id in ("office", "independence"):
        rows[translate(CURRENCIES[id], language)] = [f"{getattr(one, id):.0f}" for one in (calendar.outcomes(), answer.outcomes)]
    return tuple((label, f"{old} → {new}") for label, (old, new) in rows.items() if old != new)


def card_forecast(calendar: CalendarCards, card: str, answer: str) -> tuple[Option, Answer]:
    """Return an answer to one of a calendar's own cards, with what it changes."""
    return next(
        pair for pair in zip(calendar.options(card), calendar.forecasts(card).result(), strict=True) if pair[0].answer == answer
    )


def help_effect(before: float, after: float, language: str) -> tuple[Effect, ...]:
    """Return what an answer does to the player's own chance of help, or nothing if it hardly moves."""
    if abs(after - before) < NOTICED:
        return ()
    if after > before:
        return (
            Effect(
                translate("Help for you is much likelier" if after - before >= MUCH else "Help for you is likelier", language),
                "good",
            ),
        )
    words = translate("Help for you is much less likely" if before - after >= MUCH else "Help for you is less likely", language)
    return (Effect(words, "bad"),)


def calendar_brief(calendar: Calendar) -> Brief:
    """Return the brief of a calendar's open decision."""
    decision, names, language = calendar.decision(), calendar.game.names, calendar.game.names.language
    assert decision is not None
    kicker, title, text, speaker = translate("Your crisis is coming", language), calendar.say(calendar.announced.title), "", ""
    if (called := calendar.call()) is not None:
        speaker, title, text = called[0].entry.holder, calendar.say(called[0].entry.title), called[1]
        kicker = translate("{state} calls in your pledge", language, state=wording.states_words(names, names.state(speaker)))
    elif decision.kind == "summit":
        kicker, plot = translate("A summit", language), calendar.plot()
        title = next(step.title for step in calendar.steps() if step.kind == "summit" and not step.is_past)
        text = translate("The plot: {title}", language, title=calendar.say(plot.title)) if plot is not None else ""
    elif decision.kind == "phone":
        kicker, text = translate("The last night", language), calendar.say(calendar.entry.last_night)
    else:
        text = translate("You have time for one visit. Choose an ally to hear what it asks.", language)
    courted, note = calendar.courted(), ""
    if courted and decision.kind != "call":
        state = wording.states_words(names, names.state(courted))
        note = translate("Your rival is courting {state}, and wins it unless you go there now.", language, state=state)
    stands = {state: _stand(calendar, state, odds) for state, odds in calendar.outlook().odds.items()}
    captions = {one.id: _caption(calendar, one)._replace(figures=figures_of(calendar, one)) for one in calendar.answers()}
    captions = dict(sorted(captions.items(), key=lambda item: item[1].icon in ("minus", "x")))
    return Brief(
        kicker, title, text, translate(ASKS[decision.kind], language), captions, note, stands, (help_reading(calendar),),
        speaker=speaker,
    )  # fmt: skip


def _stand(calendar: Calendar, state: str, odds: Odds) -> Stand:
    language, ally = calendar.game.names.language, calendar.allies()[state]
    figures = translate("Yes {yes}, no {no}.", language, yes=percent(round(odds.yes, 2)), no=percent(round(odds.no, 2)))
    reason = {
        "friend": translate("You kept your word to it", language),
        "betrayed": translate("You broke your word to it", language),
    }.get(ally.relation, "")
    if any(ask.entry.holder == state and ask.status == "owed" for ask in calendar.asks()):
        reason = reason or translate("It has your pledge", language)
    if odds.yes >= LEANING:
        return Stand(translate("Would help", language), "check", "good", reason, figures)
    if odds.no >= LEANING:
        return Stand(translate("Would say no", language), "x", "danger", reason, figures)
    return Stand(translate("Wavering", language), "circle-help", "gold", reason, figures)


def bill_words(bill: BillEntry, language: str) -> str:
    """Return what a bill costs in points and defenders; "" if it is free."""
    parts = [translate("Office \N{MINUS SIGN}{n:.0f}", language, n=bill.office)] if bill.office else []
    parts += [translate("Independence \N{MINUS SIGN}{n:.0f}", language, n=bill.independence)] if bill.independence else []
    parts += [translate("Defenders \N{MINUS SIGN}{share}", language, share=percent(bill.troops))] if bill.troops else []
    return ", ".join(parts)


def _caption(calendar: Calendar, answer: Answer) -> Caption:
    language, order, entry = calendar.game.names.language, answer.order, calendar.entry
    # The rival moves after any answer, so that against today's chance a useful one would look harmful.
    idle = next((one.after for one in calendar.answers() if one.id in IDLE), calendar.outlook())
    gain = help_effect(idle.troops, answer.after.troops, language)
    if order.option == "abroad" and entry.abroad is not None:
        return Caption(calendar.say(entry.abroad.title), "plane", (*gain, Effect(calendar.say(entry.abroad.text), is_story=True)))
    if order.kind == "phone" and order.whom:
        phone, is_friend = entry.allies[order.whom].phone, calendar.allies()[order.whom].relation == "friend"
        title = translate("Call in a favour", language) if is_friend or phone is None else calendar.say(phone.title)
        return Caption(title, "handshake", gain, bill_words(calendar.phone_bill(order.whom), language), order.whom)
    if not answer.subject:
        idle = {"visit": translate("Stay at home", language), "summit": translate("Table no motion", language)}
        return Caption(idle.get(order.kind, translate("Call nobody", language)), "minus", gain)
    if order.kind == "summit":
        motion = entry.motions[answer.subject]
        effects = (
            wording.odds_words(wording.PASSING, answer.passes, language),
            *gain,
            Effect(sentence_case(describe_motion(calendar, motion)), is_story=True),
        )
        rebuff = translate("If it fails: {effects}.", language, effects=bill_words(BillEntry(office=calendar.rebuff()), language))
        note = f"{calendar.say(motion.text)} {rebuff if round(calendar.rebuff()) else ''}".strip()
        price = bill_words(motion.bill, language)
        return Caption(calendar.say(motion.title), "gavel", tuple(one for one in effects if one.text), price, note=note)
    ask = next(one for one in calendar.asks() if one.id == answer.subject)
    has_phone = calendar.allies()[ask.entry.holder].price is not None
    if order.option == "break":
        notes = [translate("It takes the rival's offer after all.", language)] if ask.has_outbid else []
        notes += [translate("It takes no call in the last night, unless you keep a later pledge.", language)] if has_phone else []
        return Caption(translate("Break your word", language), "x", gain, note=" ".join(notes))
    effects = (*gain, *_side_effects(calendar, ask.id))
    if order.option == "keep":
        note = translate("It will owe you a favour in the last night.", language) if has_phone else ""
        return Caption(translate("Keep your word", language), "check", effects, bill_words(ask.bill, language), note=note)
    bill = bill_words(ask.bill, language)
    price = bill and translate("If called: {bill}", language, bill=bill)
    return Caption(
        calendar.say(ask.entry.title), "handshake", effects, price, ask.entry.holder, note=calendar.say(ask.entry.text)
    )


def _side_effects(calendar: Calendar, id: str) -> Iterator[Effect]:
    names, language, ask = calendar.game.names, calendar.game.names.language, next(one for one in calendar.asks() if one.id == id)
    if offended := ask.entry.offends:
        state = wording.states_words(names, names.state(offended))
        yield Effect(translate("Keeping it offends {state}", language, state=state), "bad", offended, is_story=True)
    for other in ask.conflicts:
        state = wording.states_words(names, names.state(other))
        yield Effect(translate("You owe the same to {state}", language, state=state), "danger", other, is_story=True)
    yield from (Effect(change, is_story=True) for change in describe_changes(ask.changes, names))
