"""Sentences on convoys, which the window and the text seat share."""

from sim.game.view.convoys import Fleet, Line, Stock
from sim.game.view.situation import format_indicator, format_points, localise
from sim.rules.world.campaigns.assignments import TOLERANCE
from sim.scenario.models.name_index import Names
from sim.utils.language.translation import translate

NOTICEABLE = 0.005
"""The least change of a stock's monthly flow that is reported."""


def describe_trend(stock: Stock, language: str) -> str:
    """Return where a stock is heading at the present deliveries."""
    if (months := stock.months_until_empty) is not None:
        if stock.amount <= 0.0:
            return translate("empty", language, context="stock")
        return translate("months until empty: {n}", language, n=format_points(months, language))
    if stock.amount >= stock.capacity - TOLERANCE:
        return translate("stays full", language, context="stock")
    if stock.flow <= TOLERANCE:
        return translate("steady", language, context="stock")
    return translate("months until full: {n}", language, n=format_points((stock.capacity - stock.amount) / stock.flow, language))


def describe_stock(stock: Stock, language: str) -> str:
    """Return how long a stock would last without deliveries."""
    if stock.months is None:
        return translate("not in use", language, context="stock")
    return translate("months in store: {n}", language, n=format_points(stock.months, language))


def describe_resentment(line: Line, names: Names) -> str:
    """Return the grievance that a line's withheld convoys cause, in points out of 100."""
    state, points = names.text("states", names.state(line.receiver)), format_points(100 * line.resentment, names.language)
    return translate("{state} resents the cut: grievance +{n} a month", names.language, state=state, n=points)


def describe_change(before: Fleet, after: Fleet, names: Names) -> list[str]:
    """Return what a new assignment changes for stocks, receivers, troops and indicators."""
    language, phrases = names.language, []
    for old, new in zip(before.lines, after.lines, strict=True):
        if old.stock is not None and new.stock is not None and abs(new.stock.flow - old.stock.flow) > NOTICEABLE:
            phrases.append(f"{new.name}: {describe_trend(new.stock, language)}")
        if new.resentment > 0.0 and new.resentment != old.resentment:
            phrases.append(describe_resentment(new, names))
    if abs((free := after.idle + after.held) - before.idle - before.held) > TOLERANCE:
        phrases.append(translate("convoys free for troops: {n}", language, n=format_points(free, language)))
    for was, now in zip(before.indicators, after.indicators, strict=True):
        if was.value != now.value:
            phrases.append(f"{localise(names, now.entry.label)}: {format_indicator(names, was)} → {format_indicator(names, now)}")
    return phrases
