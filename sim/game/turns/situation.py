"""A seat's situation as plain text and as data: what the window shows in its header and its panels."""

from typing import Any

from sim.game.briefs.campaigns import situation_words
from sim.game.core.goals import Goal
from sim.game.session import Game
from sim.game.turns.calendar_facts import calendar_facts
from sim.game.turns.convoys import describe_fleet
from sim.game.turns.finance_moves import describe_ledger
from sim.game.turns.questions import Description, Facts
from sim.game.view.appeals import Appeals, calendar_of
from sim.game.view.calendar import Calendar
from sim.game.view.campaign import Campaign
from sim.game.view.convoys import Convoys
from sim.game.view.finances import Finances
from sim.game.view.meters import METER_NAMES
from sim.game.view.situation import (
    Situation,
    describe_condition,
    describe_deadline,
    format_indicator,
    format_money,
    format_points,
    gauges_of,
    goal_text,
    localise,
)
from sim.utils.language.translation import format_number, translate


def state_name(game: Game, state: str) -> str:
    """Return the name of the state with this id."""
    return game.names.text("states", game.names.state(state))


def situation(game: Game, seat: str) -> Description:
    """Describe the date and a seat's meters, resources, indicators, open goals and debts.

    As in the window, the outcomes of a calendar or the gauges of a what-if take the place of the meters in the text.
    """
    if (campaign := Campaign(game, seat)).exists:
        return _campaign_situation(campaign)
    calendar, gauges = calendar_of(game, seat), gauges_of(game, seat)
    seen, names, language = Situation(game, seat), game.names, game.names.language
    debts = [{"deal": deal.number, "text": deal.text.rstrip("."), "until": deal.due.isoformat()} for deal in seen.debts()]
    facts: dict[str, Any] = {
        "score": round(seen.score(), 1),
        "goals": [goal_facts(game, one) for one in seen.goals()],
        "owed": debts,
    }
    lines = [translate("{day}. You govern {state} ({id}).", language, day=game.today, state=state_name(game, seat), id=seat)]
    if seat in game.cabinets:
        resources = seen.resources()
        readings = (f"{translate(METER_NAMES[name], language)} {level:.0f}" for name, level in seen.shown_meters().items())
        if gauges:
            readings = (f"{goal_text(names, goal, goal.title)} {100.0 * goal.value:.0f}" for goal in gauges)
            facts["gauges"] = {goal.name: round(100.0 * goal.value, 1) for goal in gauges}
        lines[0] += "" if calendar.exists else f" {', '.join(readings)}."
        influence, unit = format_points(resources.shown_influence, language), game.cabinets[seat].cash_unit
        money = format_money(resources.money, unit, language)
        if unit:
            lines[0] += " " + translate("Influence {influence}. Cash {money}.", language, influence=influence, money=money)
        else:
            lines[0] += " " + translate(
                "Influence {influence}. Money {money} (1 is {million} million USD).", language, influence=influence, money=money,
                million=format_number(resources.month_money, language, int(resources.month_money < 10)),
            )  # fmt: skip
        meters = {name: round(float(level), 1) for name, level in seen.meters().items()}
        facts |= {"meters": meters, "influence": resources.shown_influence, "money": round(float(resources.money), 2)}
    if seen.indicators():
        facts["indicators"] = [
            {"label": localise(names, one.entry.label), "value": round(one.value, 2), "text": format_indicator(names, one)}
            for one in seen.indicators()
        ]
        lines.append(" ".join("{label}: {text}.".format(**one) for one in facts["indicators"]))
    for goal, shown in zip(seen.goals(), facts["goals"], strict=True):
        if goal.is_open and not gauges and not (calendar.exists and goal.entry.score is not None):
            line = translate("Goal (weight {weight:g}): {title}. {condition}.", language, **shown)
            lines.append(f"{line} {describe_deadline(names, goal, shown['due'])}")
    lines += [translate("You still owe your part of this deal (due date {until}): {text}.", language, **one) for one in debts]
    general = Description("\n".join(lines), facts)
    if (fleet := (convoys := Convoys(game, seat)).fleet()) is not None:
        general = general.then(describe_fleet(convoys, fleet))
    if (finances := Finances(game, seat)).exists:
        general = general.then(describe_ledger(finances))
    return (
        general.then(Description(_calendar_line(calendar), {"calendar": calendar_facts(calendar)}))
        if calendar.exists
        else general
    )


def goal_facts(game: Game, goal: Goal) -> Facts:
    """Return a goal's title, condition, deadline and state."""
    return {
        "title": goal_text(game.names, goal, goal.title), "condition": describe_condition(game.names, goal).rstrip("."),
        "weight": goal.weight, "due": goal.day.isoformat(),
        "judged": "until" if goal.entry.always else "by" if goal.entry.by is not None else "on",
        "result": goal.result, "holds": goal.holds,
    }  # fmt: skip


def _campaign_situation(seen: Campaign) -> Description:
    """Describe the act, the tokens and the charter. A campaign shows no meters and has no other means."""
    game, seat, later = seen.game, str(seen.seat), seen.next_crisis()
    day = translate(
        "{day}. You govern {state} ({id}).", game.names.language, day=game.today, state=state_name(game, seat), id=seat
    )
    campaign = {
        "stage": seen.stage, "act": seen.act + 1, "crisis": seen.crisis.event, "next_crisis": later and later.event,
        "tokens": seen.at_home(), "in_force": [seen.entry.plate_steps[index][1] for index in sorted(seen.in_force())],
        "kept": [one.kept for one in seen.results()], "lost_allies": seen.lost_allies(),
        "appeals": [{"whom": one.host, "day": one.day.isoformat(), "pledged": one.is_promised} for one in seen.coming_appeals()],
    }  # fmt: skip
    goals = [goal_facts(game, one) for one in game.goals(seat)]
    facts = {"score": round(game.score(seat), 1), "goals": goals, "owed": [], "campaign": campaign}
    return Description(f"{day} {situation_words(seen)}", facts)


def describe_outcomes(seen: Calendar) -> str:
    """Describe the three outcomes as they stand."""
    values = {name: f"{value:.0f}" for name, value in seen.outcomes()._asdict().items()}
    return translate("Security {security}, office {office}, independence {independence}.", seen.game.names.language, **values)


def _calendar_line(seen: Calendar) -> str:
    """Return the outcomes and, while it is still to come, the announced crisis."""
    if seen.stage != "open":
        return describe_outcomes(seen)
    language, crisis = seen.game.names.language, seen.say(seen.announced.title)
    if isinstance(seen, Appeals):
        left = len(seen.entry.appeals) - len(seen.appeals())
        coming = translate("Announced crisis: {crisis}. Appeals still to come: {n}.", language, crisis=crisis, n=left)
    else:
        steps = [step.kind for step in seen.steps() if not step.is_past]
        coming = translate(
            "Announced crisis: {crisis}. The council must {ruling}. Visits left: {visits}. Summits left: {summits}.", language,
            crisis=crisis, ruling=seen.say(seen.announced.ruling), visits=steps.count("visit"), summits=steps.count("summit"),
        )  # fmt: skip
    return f"{describe_outcomes(seen)} {coming}"
