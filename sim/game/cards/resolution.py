"""Resolve the card answers that are due today."""

from sim.game.cards.government import Government
from sim.game.cards.ledger import Due
from sim.game.cards.meters import unit
from sim.rules.vocab import kinds

COUNCIL_TAKES = 45
"""Days after which an appeal without a council decision is dropped, because the crisis ended first."""


def resolve_due_answers(cabinet: Government) -> None:
    """Apply the outcomes due today. One whose facts no longer hold is dropped."""
    today = cabinet.game.day
    for due in [one for one in cabinet.card_log.due if one.day <= today]:
        result = outcome_of(cabinet, due)
        if result is None:
            continue
        act = due.act._replace(threat=0.0, home=0.0, trust=0.0, influence=0.0, treasury=0.0, million=0.0)
        if result == "dropped" or not cabinet.script.is_possible(act.card, act.whom, act.answer, result):
            cabinet.game.note_act(act._replace(part="dropped"))
            continue
        outcome = getattr(cabinet.cards[act.card].answers[act.answer], result)
        act = act._replace(part=result, threat=outcome.threat, home=outcome.home, trust=outcome.trust)
        cabinet.game.note_act(act._replace(influence=-float(outcome.season)))


def outcome_of(cabinet: Government, due: Due) -> str | None:
    """Return how an answer turns out: `works`, `fails` or `dropped`; None while the council has yet to decide on an appeal."""
    act, entry = due.act, cabinet.cards[due.act.card].answers[due.act.answer]
    if entry.order is not None and entry.order.asks_council:
        granted = find_granted_help(cabinet, due.day - entry.days)
        if granted is None:
            return None if cabinet.game.day - due.day < COUNCIL_TAKES else "dropped"
        return "works" if granted == entry.order.option else "fails"
    if entry.fails is None:
        return "works"
    # keyed by the occasion and not by the day, so that answering on another day does not draw again
    draw = unit(cabinet.game.setup.seed, "answer", act.state, act.card, act.answer, cabinet.card_log.times.get(act.card, 0))
    return "works" if draw < act.chance else "fails"


def find_granted_help(cabinet: Government, since: int) -> str | None:
    """Return what the council has granted since a day (`"none"` for a refusal), or None if it has not answered."""
    for row in reversed(cabinet.game.branch.events[: cabinet.game.seen_events]):
        if int(row["day"]) < since:
            break
        if int(row["kind"]) == kinds.E_ANSWERED and int(row["who"]) == cabinet.state_index:
            return kinds.INSTRUMENTS[int(row["detail"])]
    return None
