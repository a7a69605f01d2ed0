"""A calendar as data. Chances are under the key `outlook`, which a seat without numbers does not get."""

from collections.abc import Mapping
from typing import Any

from sim.game.turns.questions import Facts
from sim.game.view.appeals import AllyAppeal, Appeals, Brigade, Position
from sim.game.view.calendar import Answer, AskView, Calendar, Odds, Outcomes, Outlook
from sim.rules.vocab import kinds

SUMMIT_RESULTS = ("summit motion passed", "summit motion failed")


def outcome_facts(outcomes: Outcomes) -> dict[str, float]:
    """Return security, office and independence by name."""
    return {name: round(value, 1) for name, value in outcomes._asdict().items()}


def score_facts(outcomes: Outcomes) -> dict[str, float]:
    """Return the three outcomes and their `score`."""
    return {**outcome_facts(outcomes), "score": round(outcomes.score, 1)}


def odds_facts(odds: Mapping[str, Odds]) -> Facts:
    """Return each member's chances of a yes and of a no."""
    return {state: {"yes": round(one.yes, 3), "no": round(one.no, 3)} for state, one in odds.items()}


def _outlook_facts(outlook: Outlook) -> Facts:
    return {"ruling": round(outlook.ruling, 3), "troops": round(outlook.troops, 3), "odds": odds_facts(outlook.odds)}


def change_facts(seen: Calendar, answer: Answer) -> Facts:
    """Return the chances and outcomes `before` and `after` an answer."""
    before = {**_outlook_facts(seen.outlook()), **outcome_facts(seen.outcomes())}
    return {"before": before, "after": {**_outlook_facts(answer.after), **outcome_facts(answer.outcomes)}}


def ask_terms(ask: AskView) -> Facts:
    """Return an ask's holder, its bill, and whom it offends."""
    return {"whom": ask.entry.holder, "bill": ask.bill.model_dump(), "offends": ask.entry.offends}


def _brigade_facts(brigade: Brigade) -> Facts:
    men = {"full": round(brigade.full), "fit": round(brigade.fit)}
    return {**men, "host": brigade.host or None, "missing": round(brigade.missing, 3)}


def _help_facts(position: Position) -> Facts:
    return {"troops": round(position.help, 3), "allied_troops": round(position.allied_troops), "odds": odds_facts(position.odds)}


def position_facts(position: Position) -> Facts:
    """Return the chances, the outcomes and the brigade in a calendar of appeals."""
    return {**_help_facts(position), **outcome_facts(position.outcomes), "brigade": _brigade_facts(position.brigade)}


def appeal_facts(seen: Appeals, appeal: AllyAppeal) -> Facts:
    """Return an ally's appeal with its terms, and what has come of it."""
    return {
        "label": seen.say(appeal.entry.label), "whom": appeal.host, "objector": appeal.objector or None, "bill": appeal.bill,
        "tour": "long" if appeal.is_long else "short", "pledged": appeal.is_pledged, "choice": appeal.choice,
        "sent": round(appeal.sent), "left_early": appeal.is_forfeited, "ground_lost": round(appeal.ground_lost, 2),
    }  # fmt: skip


def calendar_facts(seen: Calendar) -> Facts:
    """Return the outcomes, the announced crisis, the steps that are left, and how the allies stand."""
    facts: dict[str, Any] = {
        "stage": seen.stage, "outcomes": outcome_facts(seen.outcomes()), "crisis": {"title": seen.say(seen.announced.title)},
        "courted": seen.courted() or None,
    }  # fmt: skip
    if seen.stage != "open":
        facts["outlook"] = {"troops": round(seen.chance_at_crisis(), 3)}
    else:
        facts["outlook"] = _help_facts(seen.position()) if isinstance(seen, Appeals) else _outlook_facts(seen.outlook())
    if not isinstance(seen, Appeals):
        return facts | _summit_facts(seen)
    appeals, brigade = [appeal_facts(seen, appeal) for appeal in seen.appeals()], _brigade_facts(seen.position().brigade)
    return facts | {"appeals_left": len(seen.entry.appeals) - len(appeals), "brigade": brigade, "appeals": appeals}


def _summit_facts(seen: Calendar) -> dict[str, Any]:
    left, plot = [step.kind for step in seen.steps() if not step.is_past], seen.plot()
    asks = [
        {"id": ask.id, "title": seen.say(ask.entry.title), "status": ask.status, **ask_terms(ask)}
        | {"conflicts": list(ask.conflicts), "occasions": [day.isoformat() for day in ask.occasions]}
        for ask in seen.asks()
        if ask.status in ("offered", "owed")
    ]
    return {
        "visits_left": left.count("visit"), "summits_left": left.count("summit"), "phone_calls_left": left.count("phone"),
        "asks": asks, "rival": _last_move_of_rival(seen), "summit": _last_summit(seen), "agenda": list(seen.agenda()),
        "allies": {state: {"relation": ally.relation, "sways": ally.sways or None} for state, ally in seen.allies().items()},
        "plot": plot and {"title": seen.say(plot.title), "targets": list(plot.targets)},
    }  # fmt: skip


def _last_move_of_rival(seen: Calendar) -> Facts | None:
    taken = max((ask for ask in seen.asks() if ask.status == "taken"), key=lambda ask: ask.since, default=None)
    if taken is None:
        return None
    how = seen.say(taken.entry.taken).rstrip(".")
    return {"day": taken.since.isoformat(), "whom": taken.entry.holder, "ask": taken.id, "text": how}


def _last_summit(seen: Calendar) -> Facts | None:
    events = seen.game.events
    result = next((event for event in reversed(events) if event.kind in SUMMIT_RESULTS), None)
    if result is None:
        return None
    against = [str(one.who) for one in events if (one.kind, one.day, one.detail) == ("summit vote", result.day, kinds.NO)]
    motion, has_passed = [*seen.entry.motions][result.subject], result.kind == SUMMIT_RESULTS[0]
    return {"day": result.date.isoformat(), "motion": motion, "passed": has_passed, "against": against}
