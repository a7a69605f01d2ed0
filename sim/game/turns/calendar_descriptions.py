"""A calendar as a text seat reads it: the position, the open decision and its answers. Chances are under the key `outlook`."""

from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from sim.game.turns.questions import Description, Facts
from sim.game.view.calendar import Answer, AskView, Calendar, Odds, Outcomes, Outlook
from sim.game.view.calendar_cards import CalendarCards, describe_shifts
from sim.game.view.calendar_indicators import describe_changes
from sim.game.view.calendar_motions import describe_motion, describe_targets
from sim.narration.names import sentence_case
from sim.rules.orders.order import Order
from sim.rules.vocab import kinds
from sim.scenario.models.calendars import BillEntry
from sim.utils.language.messages import translatable
from sim.utils.language.translation import translate

OUTCOME_LABELS = translatable({"security": "security", "office": "office", "independence": "independence"}, context="outcome")
RELATION_TEXTS = translatable({"friend": "You kept your word to it.", "betrayed": "You broke your word to it."})
SUMMIT_RESULTS = translatable({
    "summit motion passed": 'The summit of {day} adopted your motion "{title}".',
    "summit motion failed": 'The summit of {day} rejected your motion "{title}".',
})  # fmt: skip


def state_text(seen: Calendar, state: str) -> str:
    """Return the name of the state with this id."""
    names = seen.game.names
    return names.text("states", names.state(state))


def _parameter(seen: Calendar, name: str) -> float:
    return float(seen.game.setting.parameters[name][0])


def join_texts(lines: Iterable[str | Description], facts: Facts, separator: str = "\n") -> Description:
    """Join texts. Those that are descriptions have another form, possibly empty, without effects and chances."""
    parts = [Description(line, {}) if isinstance(line, str) else line for line in lines]
    text, plain = (separator.join(filter(None, texts)) for texts in ([p.text for p in parts], [p.plain for p in parts]))
    return Description(text, facts, plain)


def forecast_text(text: str) -> Description:
    """Mark a text as one that a seat without numbers does not get."""
    return Description(text, {}, "")


def outcome_facts(outcomes: Outcomes) -> dict[str, float]:
    """Return security, office and independence by name."""
    return {name: round(value, 1) for name, value in outcomes._asdict().items()}


def odds_facts(odds: Mapping[str, Odds]) -> Facts:
    """Return each member's chances of a yes and of a no."""
    return {state: {"yes": round(one.yes, 3), "no": round(one.no, 3)} for state, one in odds.items()}


def _outlook_facts(outlook: Outlook) -> Facts:
    return {"ruling": round(outlook.ruling, 3), "troops": round(outlook.troops, 3), "odds": odds_facts(outlook.odds)}


def _terms(ask: AskView) -> Facts:
    return {"whom": ask.entry.holder, "bill": ask.bill.model_dump(), "offends": ask.entry.offends}


def _ally_facts(seen: Calendar) -> Facts:
    return {state: {"relation": ally.relation, "sways": ally.sways or None} for state, ally in seen.allies().items()}


def _ask_facts(seen: Calendar, ask: AskView) -> Facts:
    occasions = [day.isoformat() for day in ask.occasions]
    head = {"id": ask.id, "title": seen.say(ask.entry.title), "status": ask.status}
    return {**head, **_terms(ask), "conflicts": list(ask.conflicts), "occasions": occasions}


def describe_outcomes(seen: Calendar) -> str:
    """Describe the three outcomes as they stand."""
    values = {name: f"{value:.0f}" for name, value in seen.outcomes()._asdict().items()}
    return translate("Security {security}, office {office}, independence {independence}.", seen.game.names.language, **values)


def _list_costs(bill: BillEntry, language: str) -> list[str]:
    points = (("office", bill.office), ("independence", bill.independence))
    parts = [f"{translate(OUTCOME_LABELS[name], language)} -{value:g}" for name, value in points if value]
    if bill.troops:
        parts.append(translate("{share} of your defenders leave", language, share=f"{bill.troops:.0%}"))
    return parts


def describe_bill(seen: Calendar, ask: AskView) -> str:
    """Describe what keeping an ask costs, whom it offends, and who else is owed the same thing."""
    language, entry = seen.game.names.language, ask.entry
    parts = [*_list_costs(ask.bill, language), *describe_changes(ask.changes, seen.game.names)]
    if entry.offends:
        parts.append(translate("it offends {state}", language, state=state_text(seen, entry.offends)))
    parts += [translate("it breaks your pledge to {state}", language, state=state_text(seen, other)) for other in ask.conflicts]
    return translate("Bill if kept: {bill}.", language, bill=", ".join(parts) or translate("none", language))


def describe_position(seen: Calendar) -> Description:
    """Describe the outcomes, the announced crisis, the allies, the pledges, and the last moves of the rival and of a summit."""
    language, crisis = seen.game.names.language, seen.say(seen.entry.crisis.title)
    left = [step.kind for step in seen.steps() if not step.is_past]
    asks = [ask for ask in seen.asks() if ask.status in ("offered", "owed")]
    rival, summit, agenda = _describe_rival(seen), _describe_last_summit(seen), _describe_agenda(seen)
    facts: dict[str, Any] = {
        "stage": seen.stage, "outcomes": outcome_facts(seen.outcomes()), "crisis": {"title": crisis},
        "visits_left": left.count("visit"), "summits_left": left.count("summit"),
        "asks": [_ask_facts(seen, ask) for ask in asks], **rival.facts, **summit.facts,
        "phone_calls_left": left.count("phone"), "allies": _ally_facts(seen), "courted": seen.courted() or None,
        **agenda.facts,
    }  # fmt: skip
    if seen.stage != "open":
        facts["outlook"] = {"troops": round(seen.chance_at_crisis(), 3)}
        chance = translate(
            "When the announced crisis began, the chance of troops was {chance}.", language,
            chance=f"{seen.chance_at_crisis():.0%}",
        )  # fmt: skip
        return join_texts((describe_outcomes(seen), forecast_text(chance)), {"calendar": facts})
    outlook = seen.outlook()
    facts["outlook"] = _outlook_facts(outlook)
    warning = translate(
        "Announced crisis: {crisis}. The council must {ruling}. Visits left: {visits}. Summits left: {summits}.", language,
        crisis=crisis, ruling=seen.say(seen.entry.crisis.ruling), visits=left.count("visit"), summits=left.count("summit"),
    )  # fmt: skip
    chances = translate(
        "If it came today: ruling {ruling}, troops {troops}.", language,
        ruling=f"{outlook.ruling:.0%}", troops=f"{outlook.troops:.0%}",
    )  # fmt: skip
    allies = (_describe_ally(seen, state, odds, asks) for state, odds in outlook.odds.items())
    return join_texts(
        (describe_outcomes(seen), warning, forecast_text(chances), *allies, rival, summit, agenda), {"calendar": facts}
    )


def _describe_ally(seen: Calendar, state: str, odds: Odds, asks: Iterable[AskView]) -> Description:
    language = seen.game.names.language
    chances = translate("Yes {yes}, no {no}.", language, yes=f"{odds.yes:.0%}", no=f"{odds.no:.0%}")
    parts: list[str | Description] = [f"* {state_text(seen, state)} ({state}).", forecast_text(chances)]
    ally = seen.allies()[state]
    if ally.relation != "neutral":
        parts.append(translate(RELATION_TEXTS[ally.relation], language))
    if ally.sways:
        parts.append(translate("It sways {id}.", language, id=ally.sways))
    for ask in (one for one in asks if one.entry.holder == state):
        title = seen.say(ask.entry.title)
        if ask.status == "owed":
            parts += [translate('You owe "{title}".', language, title=title), describe_bill(seen, ask)]
        else:
            parts.append(translate('It asks for "{title}".', language, title=title))
    return join_texts(parts, {}, " ")


def _describe_rival(seen: Calendar) -> Description:
    taken = max((ask for ask in seen.asks() if ask.status == "taken"), key=lambda ask: ask.since, default=None)
    if taken is None:
        return Description("", {"rival": None})
    whom, how = taken.entry.holder, seen.say(taken.entry.taken).rstrip(".")
    text = translate(
        "On {day} your rival courted {state}: {how}.", seen.game.names.language,
        day=taken.since, state=state_text(seen, whom), how=how,
    )  # fmt: skip
    return Description(text, {"rival": {"day": taken.since.isoformat(), "whom": whom, "ask": taken.id, "text": how}})


def _describe_agenda(seen: Calendar) -> Description:
    language, plot, lines = seen.game.names.language, seen.plot(), []
    if plot is not None:
        lines.append(f"{translate('The plot: {title}', language, title=seen.say(plot.title))}. {describe_targets(seen, plot)}")
    if titles := " · ".join(seen.say(seen.entry.motions[id].title) for id in seen.agenda()):
        lines.append(translate("At the next summit: {motions}", language, motions=titles))
    known = {"title": seen.say(plot.title), "targets": list(plot.targets)} if plot is not None else None
    return join_texts(lines, {"agenda": list(seen.agenda()), "plot": known})


def _describe_last_summit(seen: Calendar) -> Description:
    events, language = seen.game.events, seen.game.names.language
    result = next((event for event in reversed(events) if event.kind in SUMMIT_RESULTS), None)
    if result is None:
        return Description("", {"summit": None})
    id, motion = [*seen.entry.motions.items()][result.subject]
    against = [str(one.who) for one in events if (one.kind, one.day, one.detail) == ("summit vote", result.day, kinds.NO)]
    text = translate(SUMMIT_RESULTS[result.kind], language, day=result.date, title=seen.say(motion.title))
    if against:
        text += " " + translate("Against: {states}.", language, states=", ".join(state_text(seen, state) for state in against))
    facts = {"day": result.date.isoformat(), "motion": id, "passed": result.kind == "summit motion passed", "against": against}
    return Description(text, {"summit": facts})


def describe_matter(seen: Calendar) -> Description:
    """Describe the open decision, and what allied troops would change in the crisis."""
    decision, language = seen.decision(), seen.game.names.language
    assert decision is not None
    facts: dict[str, Any] = {"decision": decision.kind, "organisation": decision.organisation, "subject": decision.subject}
    if (call := seen.call()) is not None:
        ask, scene = call
        facts["call"] = {"ask": ask.id, "whom": ask.entry.holder, "text": scene}
        values = {"state": state_text(seen, ask.entry.holder), "title": seen.say(ask.entry.title)}
        opening = translate('{state} calls in your pledge "{title}".', language, **values)
        lines = [opening, scene, translate("If you pass: your ministers decide.", language)]
    elif decision.kind == "summit":
        title = next(step.title for step in seen.steps() if step.kind == "summit" and not step.is_past)
        lines = [translate("{title}: you may table one motion. If you pass, you table none.", language, title=title)]
    elif decision.kind == "phone":
        left = sum(step.kind == "phone" and not step.is_past for step in seen.steps())
        opening = translate("The last night. Telephone calls left: {n}. If you pass, you call nobody.", language, n=left)
        lines = [seen.say(seen.entry.last_night), opening]
    else:
        open_asks = {subject for _, subject in seen.orders().values()}
        lines = [translate("You may make one visit, and then your rival moves. If you pass, you stay at home.", language)]
        if (abroad := seen.entry.abroad) is not None and (reason := seen.why_not_abroad()):
            lines.append(f"{seen.say(abroad.title)}: {translate(reason, language)}")
        lines += [
            f'{state_text(seen, ask.entry.holder)}: "{seen.say(ask.entry.text)}"' for ask in seen.asks() if ask.id in open_asks
        ]
    if courted := seen.courted():
        name = state_text(seen, courted)
        lines.append(translate("Your rival is courting {state}, and wins it unless you go there now.", language, state=name))
    stakes = describe_stakes(seen)
    return join_texts((stakes, *lines), {**facts, **stakes.facts})


def describe_stakes(seen: Calendar) -> Description:
    """Describe what the crisis would cost today without and with allied troops."""
    stakes, language = seen.stakes().result(), seen.game.names.language
    assert stakes is not None  # decisions come only before the crisis
    cases = {case: {name: round(value, 1) for name, value in one._asdict().items()} for case, one in stakes._asdict().items()}
    at_stake = translate(
        "At stake: without troops, the crisis leaves about {alone} security and costs {alone_cost} office; with troops, "
        "{helped} and {helped_cost}.", language,
        alone=f"{stakes.alone.security:.0f}", alone_cost=f"{stakes.alone.office_lost:z.0f}",
        helped=f"{stakes.helped.security:.0f}", helped_cost=f"{stakes.helped.office_lost:z.0f}",
    )  # fmt: skip
    return Description(at_stake, {"outlook": cases}, "")


def answer_numbers(seen: Calendar, order: Order, subject: str) -> Facts:
    """Return the facts of an answer that need no forecast. `subject` is the id of its ask or motion, or ""."""
    if order.kind == "phone" and order.whom:
        return {"whom": order.whom, "bill": seen.phone_bill(order.whom).model_dump()}
    if not subject:
        return {}
    if order.kind == "summit":
        return {"motion": subject, "bill": seen.entry.motions[subject].bill.model_dump()}
    return {"ask": subject, **_terms(next(ask for ask in seen.asks() if ask.id == subject))}


def describe_answer(seen: Calendar, id: str) -> Description:
    """Describe an answer to the open decision, with its bill and what it changes."""
    answer, language = next(one for one in seen.answers() if one.id == id), seen.game.names.language
    before = {**_outlook_facts(seen.outlook()), **outcome_facts(seen.outcomes())}
    after = {**_outlook_facts(answer.after), **outcome_facts(answer.outcomes)}
    outlook = {"before": before, "after": after}
    facts = {**answer_numbers(seen, answer.order, answer.subject), "outlook": outlook}
    changes = "; ".join(_describe_changes(seen, answer))
    if answer.order.kind == "summit" and answer.subject:
        rebuff, office = _parameter(seen, "calendar_rebuff"), seen.outcomes().office
        outlook["votes"] = dict(odds_facts(answer.votes))
        facts |= {"chance": round(answer.passes, 3), "fails": {"office": -round(min(rebuff, office), 1)}}
        effects = translate(
            "If it passes (chance {chance}): {changes}. If not: office {before} → {after}.", language,
            chance=f"{answer.passes:.0%}", changes=changes or translate("no immediate effect", language),
            before=f"{office:.0f}", after=f"{max(0.0, office - rebuff):.0f}",
        )  # fmt: skip
    else:
        effects = translate("Effect: {works}.", language, works=changes) if changes else ""
    return join_texts((*_describe_act(seen, answer), forecast_text(effects)), facts, " ")


def describe_card_effects(seen: CalendarCards, card: str, answer: str | None) -> Description:
    """Describe what an answer to a card changes, or for None what leaving it does."""
    pairs, names = zip(seen.options(card), seen.forecasts(card).result(), strict=True), seen.game.names
    option, forecast = next(pair for pair in pairs if pair[0].answer == answer)
    before = {**_outlook_facts(seen.outlook()), **outcome_facts(seen.outcomes())}
    after = {**_outlook_facts(forecast.after), **outcome_facts(forecast.outcomes)}
    stances = describe_shifts(option.works._replace(outcomes={}), names)
    text = "; ".join(filter(None, (stances, *_describe_changes(seen, forecast))))
    return Description(text, {"outlook": {"before": before, "after": after, "stances": dict(option.works.stances)}})


def _describe_act(seen: Calendar, answer: Answer) -> list[str]:
    """Return the sentences on what an answer does and costs."""
    language, option, abroad = seen.game.names.language, answer.order.option, seen.entry.abroad
    if option == "abroad" and abroad is not None:
        return [f"{seen.say(abroad.title)}.", seen.say(abroad.text)]
    if answer.order.kind == "phone":
        return [_describe_phone(seen, answer.order.whom)]
    if not answer.subject:
        return [translate("Stay at home." if answer.order.kind == "visit" else "Table no motion.", language)]
    if answer.order.kind == "summit":
        motion = seen.entry.motions[answer.subject]
        parts = (seen.say(motion.text).rstrip("."), describe_motion(seen, motion), ", ".join(_list_costs(motion.bill, language)))
        sentences = (f"{sentence_case(part)}." for part in parts if part)
        return [translate('Table "{title}".', language, title=seen.say(motion.title)), *sentences]
    ask = next(one for one in seen.asks() if one.id == answer.subject)
    state, has_phone = state_text(seen, ask.entry.holder), seen.allies()[ask.entry.holder].price is not None
    if option == "break":
        later = translate("It takes no call in the last night, unless you keep a later pledge.", language) if has_phone else ""
        rival = translate("It takes the rival's offer after all.", language) if ask.has_outbid else ""
        return [translate("Break your pledge to {state}, and pay nothing.", language, state=state), rival, later]
    if option == "keep":
        later = translate("It will owe you a favour in the last night.", language) if has_phone else ""
        return [translate("Keep your pledge to {state}.", language, state=state), describe_bill(seen, ask), later]
    pledge = translate('Pledge "{title}" to {state}.', language, title=seen.say(ask.entry.title), state=state)
    return [pledge, describe_bill(seen, ask)]


def _describe_phone(seen: Calendar, whom: str | None) -> str:
    language = seen.game.names.language
    if not whom:
        return translate("Call nobody.", language)
    if seen.allies()[whom].relation == "friend":
        return translate("Call in the favour that {state} owes you.", language, state=state_text(seen, whom))
    phone, costs = seen.entry.allies[whom].phone, _list_costs(seen.phone_bill(whom), language)
    assert phone is not None
    return translate(
        'Give {state} "{title}" tonight. Bill: {bill}.', language,
        state=state_text(seen, whom), title=seen.say(phone.title), bill=", ".join(costs) or translate("none", language),
    )  # fmt: skip


def _describe_changes(seen: Calendar, answer: Answer) -> Iterator[str]:
    """Yield "before → after" for each printed number that an answer changes."""
    language, before, after = seen.game.names.language, seen.outlook(), answer.after
    shares = [
        (translate("ruling", language, context="chance"), before.ruling, after.ruling),
        (translate("troops", language, context="chance"), before.troops, after.troops),
    ]
    shares += [
        (translate("yes of {id}", language, id=state), before.odds[state].yes, odds.yes) for state, odds in after.odds.items()
    ]
    yield from (f"{label} {old:.0%} → {new:.0%}" for label, old, new in shares if f"{old:.0%}" != f"{new:.0%}")
    for label, old, new in zip(OUTCOME_LABELS.values(), seen.outcomes(), answer.outcomes, strict=True):
        if f"{old:.0f}" != f"{new:.0f}":
            yield f"{translate(label, language)} {old:.0f} → {new:.0f}"
