"""A calendar of appeals as a text seat reads it: the position, the open question and its answers. Chances are under `outlook`."""

from collections.abc import Iterator
from typing import Any

from sim.game.briefs.chapters import memory_of
from sim.game.turns.calendar_descriptions import (
    OUTCOME_LABELS,
    describe_outcomes,
    describe_stakes,
    forecast_text,
    join_texts,
    odds_facts,
    outcome_facts,
    state_text,
)
from sim.game.turns.questions import Description, Facts
from sim.game.view.appeals import AllyAppeal, Appeals, Brigade, Position, Preview
from sim.game.view.calendar_indicators import describe_changes
from sim.rules.orders.order import Order
from sim.utils.language.translation import translate


def _brigade_facts(brigade: Brigade) -> Facts:
    return {
        "full": round(brigade.full),
        "fit": round(brigade.fit),
        "host": brigade.host or None,
        "missing": round(brigade.missing, 3),
    }


def _position_facts(position: Position) -> Facts:
    help_in_sight = {"troops": round(position.help, 3), "allied_troops": round(position.allied_troops)}
    own = {**outcome_facts(position.outcomes), "brigade": _brigade_facts(position.brigade)}
    return {**help_in_sight, "odds": odds_facts(position.odds), **own}


def _appeal_facts(seen: Appeals, appeal: AllyAppeal) -> Facts:
    return {
        "label": seen.say(appeal.entry.label), "whom": appeal.host, "objector": appeal.objector or None, "bill": appeal.bill,
        "tour": "long" if appeal.is_long else "short", "pledged": appeal.is_pledged, "choice": appeal.choice,
        "sent": round(appeal.sent), "left_early": appeal.is_forfeited, "ground_lost": round(appeal.ground_lost, 2),
    }  # fmt: skip


def _describe_brigade(seen: Appeals, brigade: Brigade) -> str:
    language, men = seen.game.names.language, {"fit": f"{brigade.fit:.0f}", "full": f"{brigade.full:.0f}"}
    if brigade.host:
        return translate(
            "Your brigade is in {state}; {fit} of {full} are fit.", language, state=state_text(seen, brigade.host), **men
        )
    return translate("Your brigade is at home; {fit} of {full} are fit.", language, **men)


def describe_position(seen: Appeals) -> Description:
    """Describe the outcomes, the brigade, the announced crisis, and how each ally would answer it."""
    language, position, crisis = seen.game.names.language, seen.position(), seen.say(seen.entry.crisis.title)
    left = len(seen.entry.appeals) - len(seen.appeals())
    facts: dict[str, Any] = {
        "stage": seen.stage, "outcomes": outcome_facts(seen.outcomes()), "crisis": {"title": crisis}, "appeals_left": left,
        "brigade": _brigade_facts(position.brigade), "appeals": [_appeal_facts(seen, appeal) for appeal in seen.appeals()],
        "courted": seen.courted() or None,
    }  # fmt: skip
    lines: list[str | Description] = [describe_outcomes(seen), _describe_brigade(seen, position.brigade)]
    if seen.stage != "open":
        facts["outlook"] = {"troops": round(seen.chance_at_crisis(), 3)}
        text = "When the announced crisis began, the chance of troops was {chance}."
        lines.append(forecast_text(translate(text, language, chance=f"{seen.chance_at_crisis():.0%}")))
        return join_texts(lines, {"calendar": facts})
    facts["outlook"] = {key: _position_facts(position)[key] for key in ("troops", "allied_troops", "odds")}
    lines.append(translate("Announced crisis: {crisis}. Appeals still to come: {n}.", language, crisis=crisis, n=left))
    values = {"troops": f"{position.help:.0%}", "men": f"{position.allied_troops:.0f}"}
    lines.append(forecast_text(translate("If it came today: troops {troops}, about {men} men.", language, **values)))
    for state, odds in position.odds.items():
        chances = forecast_text(translate("Yes {yes}, no {no}.", language, yes=f"{odds.yes:.0%}", no=f"{odds.no:.0%}"))
        troops, memory = (
            translate("It has {men} men to send.", language, men=f"{seen.troops_of(state):.0f}"),
            memory_of(seen, state),
        )
        lines.append(join_texts((f"* {state_text(seen, state)} ({state}).", chances, troops, memory and f"{memory}."), {}, " "))
    return join_texts(lines, {"calendar": facts})


def describe_appeal(seen: Appeals) -> Description:
    """Describe the terms of the open appeal."""
    language, appeal = seen.game.names.language, seen.appeals()[-1]
    lines = [f"{seen.say(appeal.entry.title)}. {seen.say(appeal.entry.text)}"]
    if appeal.objector:
        values = {"state": state_text(seen, appeal.objector), "reason": seen.say(appeal.entry.objectors[appeal.objector])}
        lines.append(translate("{state} wants you to vote no ({reason}).", language, **values))
    if appeal.is_pledged:
        lines.append(translate("You have pledged your brigade.", language))
    if appeal.until is None:
        lines.append(translate("The brigade would stay through your own crisis.", language))
    else:
        lines.append(translate("The brigade would be home by {day}.", language, day=appeal.until))
    return join_texts(lines, {"appeal": _appeal_facts(seen, appeal)})


def describe_visit(seen: Appeals) -> Description:
    """Describe the open visit, and what allied troops would change in the crisis."""
    language, decision, coming, stakes = seen.game.names.language, seen.decision(), seen.coming(), describe_stakes(seen)
    assert decision is not None
    lines: list[str | Description] = [stakes, translate("You have time for one thing. If you pass, you stay at home.", language)]
    lines += [seen.say(coming[0].preview)] if coming is not None else []
    if courted := seen.courted():
        name = state_text(seen, courted)
        lines.append(translate("Your rival is courting {state}, and wins it unless you go there now.", language, state=name))
    facts = {"decision": decision.kind, "organisation": decision.organisation, "subject": decision.subject}
    return join_texts(lines, {**facts, **stakes.facts})


def answer_numbers(seen: Appeals, order: Order, ask: str) -> Facts:
    """Return the facts of an answer that need no forecast. `ask` is the id of the ask that it pays, or ""."""
    if not ask:
        return {"whom": order.whom} if order.whom else {}
    return {"whom": order.whom, "ask": ask, "bill": next(one for one in seen.asks() if one.id == ask).bill.model_dump()}


def describe_answer(seen: Appeals, id: str) -> Description:
    """Describe an answer to the open question, with what it changes."""
    language, preview = seen.game.names.language, seen.previews()[id]
    first, *others = ("; ".join(_changes(seen, case)) or translate("no immediate effect", language) for case in preview.cases)
    outlook = {"before": _position_facts(seen.position()), "after": _position_facts(preview.cases[0])}
    facts, effects = {**answer_numbers(seen, preview.order, preview.ask), "outlook": outlook}, ""
    if preview.order.kind == "vote":
        facts["chance"] = round(preview.passes, 3)
        effects = translate("The council then agrees with chance {chance}.", language, chance=f"{preview.passes:.0%}") + " "
    if others:
        outlook["refused"] = _position_facts(preview.cases[1])
        effects += translate("If it does: {works}. If not: {fails}.", language, works=first, fails=others[0])
    else:
        effects += translate("Effect: {works}.", language, works=first)
    return join_texts((*_describe_act(seen, preview), forecast_text(effects)), facts, " ")


def _describe_act(seen: Appeals, preview: Preview) -> Iterator[str]:
    language, option, brigade = seen.game.names.language, preview.order.option, seen.position().brigade
    if option == "pay":
        ask = seen.entry.asks[preview.ask]
        yield from (f"{seen.say(ask.title)}.", seen.say(ask.text))
    elif option == "pledge":
        state = state_text(seen, str(preview.order.whom))
        yield translate("Pledge your brigade to {state}, before you know the terms.", language, state=state)
    elif option == "recall":
        yield translate("Recall your brigade.", language)
    elif option == "stay":
        yield translate("Rest your brigade." if preview.cases[0].brigade.fit > brigade.fit else "Stay at home.", language)
    elif option == "yes":
        yield translate("Vote yes, and send your brigade.", language)
    else:
        yield translate("Vote no." if option == "no" else "Stand aside.", language)
    if brigade.host and option in ("recall", "yes"):
        yield translate("Leaving {state} early forfeits its thanks.", language, state=state_text(seen, brigade.host))


def _changes(seen: Appeals, after: Position) -> Iterator[str]:
    """Yield "before → after" for each printed number that differs in a position."""
    language, before = seen.game.names.language, seen.position()
    rows = [
        (translate("troops", language, context="chance"), f"{before.help:.0%}", f"{after.help:.0%}"),
        (translate("allied men", language), f"{round(before.allied_troops, -2):.0f}", f"{round(after.allied_troops, -2):.0f}"),
        (translate("fit men", language), f"{before.brigade.fit:.0f}", f"{after.brigade.fit:.0f}"),
        (translate("defenders missing", language), f"{before.brigade.missing:.0%}", f"{after.brigade.missing:.0%}"),
    ]
    for label, old, new in zip(OUTCOME_LABELS.values(), before.outcomes, after.outcomes, strict=True):
        rows.append((translate(label, language), f"{old:.0f}", f"{new:.0f}"))
    yield from (f"{label} {old} → {new}" for label, old, new in rows if old != new)
    yield from describe_changes(after.changes, seen.game.names)
