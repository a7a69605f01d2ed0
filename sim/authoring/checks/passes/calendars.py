"""Check that the conditions of a calendar's asks and calls can hold when they are read, and that its cards matter."""

from collections.abc import Iterable
from datetime import date, timedelta
from functools import partial

from sim.rules.vocab.calendars import OUTCOMES
from sim.rules.vocab.cards import ASKED, ME
from sim.scenario.bytecode.satisfiability import is_possible
from sim.scenario.lint.context import LintContext
from sim.scenario.lint.finding import CERTAIN, LIKELY
from sim.scenario.lint.reachability import Reachability, known_between
from sim.scenario.models.effects.entry import EffectEntry
from sim.scenario.models.effects.quantities import Set, Shift

DAY = timedelta(days=1)


def occasions_that_never_arise(view: LintContext) -> None:
    """Report an ask whose `if` holds at the beginning of no act, and a call whose `if` cannot hold on its eve."""
    calendar = view.scenario.calendar
    if calendar is None:
        return
    beginnings = [calendar.opens, *(summit.day + DAY for summit in calendar.summits[:-1])]
    occasion, occasions = "when an act begins", "acts begin on"
    if calendar.appeals:
        beginnings = [day - DAY for act in calendar.acts for day in act.visits]
        occasion, occasions = "on the eve of a visit", "those eves are"
    for name, ask in calendar.asks.items():
        if ask.when is not None and not any(_can_hold(view, ask.when, day) for day in beginnings):
            message = f"this ask is never shown: its condition cannot be true {occasion}"
            hint = f"{occasions} {', '.join(map(str, beginnings))}"
            view.tell("ask-never-arises", ("calendar", "asks", name, "if"), message, hint, confidence=CERTAIN)
        for index, call in enumerate(ask.calls):
            if call.when is not None and not _can_hold(view, call.when, call.day - DAY):
                message = f"this occasion cannot arise: its condition cannot be true on {call.day - DAY}"
                hint = "give it a later day, or look for parts that contradict each other"
                path = ("calendar", "asks", name, "occasions", index, "if")
                view.tell("ask-never-arises", path, message, hint, confidence=CERTAIN)


def cards_without_stakes(view: LintContext) -> None:
    """Report the answers to a calendar's cards that move nothing that it scores, or that have a price in influence."""
    scenario, calendar = view.scenario, view.scenario.calendar
    if calendar is None:
        return
    starts = [name for name, bookmark in scenario.bookmarks.items() if calendar.is_played_by(calendar.state, bookmark.day)]
    for name, card in scenario.cards.items():
        if name.startswith(ASKED) or not any(card.is_for(start, calendar.state) for start in starts):
            continue
        for key, answer in card.answers.items():
            path = ("cards", name, "answers", key)
            if not _is_scored((*answer.works.do, *(answer.fails.do if answer.fails else ())), calendar.state):
                message = "this answer moves nothing that the calendar scores, so the player is shown no effect"
                hint = "shift `office: me`, `independence: me` or `stance: [ALLY, me]`"
                view.tell("card-unscored", path, message, hint, confidence=LIKELY, at_key=True)
            elif answer.costs.influence:
                message, hint = "a calendar's cards cost no influence", "remove the price, or shift `office: me` instead"
                view.tell("card-unscored", (*path, "costs"), message, hint, confidence=CERTAIN)


def _is_scored(effects: Iterable[EffectEntry], state: str) -> bool:
    """Return whether any effect changes an outcome of a state, or a stance on it."""
    for body in (effect.body() for effect in effects):
        if isinstance(body, Set) or (isinstance(body, Shift) and body.by):
            (quantity,) = body.quantities()
            subject = getattr(body, quantity)
            if (subject[1] if quantity == "stance" else subject if quantity in OUTCOMES else "") in (ME, state):
                return True
    return False


def _can_hold(view: LintContext, condition: str, day: date) -> bool:
    return is_possible([[*view.rows(condition)]], partial(known_between, view, Reachability.of(view), day, day))
