"""The price of an answer in words, and what a deal costs a seat that has gauges."""

from collections.abc import Mapping

from sim.rules.bargaining.prices import bill_of_deal
from sim.rules.compiler import call
from sim.rules.vocab import deals
from sim.rules.world.layout import Setting, World
from sim.utils.language.messages import translatable
from sim.utils.language.translation import translate

MINUS = "\N{MINUS SIGN}"
CURRENCIES = translatable({
    "office": "Office", "independence": "Independence", "trust": "Trust", "morale": "Will", "readiness": "Readiness",
    "legitimacy": "Legitimacy", "influence": "Influence",
})  # fmt: skip


def price_words(points: Mapping[str, float], language: str, forecast: str = "") -> str:
    """Return the points that are lost in each of some `CURRENCIES`, such as "Office -6". A negative number is a gain.

    The currency `forecast` is not paid at once, and its number is only expected.
    """
    names = {id: translate(CURRENCIES[id], language) for id in points}
    if forecast in names:
        names[forecast] = translate("{currency} about", language, currency=names[forecast])
    shown = ((names[id], round(n)) for id, n in points.items())
    return " · ".join(f"{name} {MINUS if n > 0 else '+'}{abs(n)}" for name, n in shown if n)


def price_of_deal(world: World, setting: Setting, deal: int, state: int) -> dict[str, float]:
    """Return what the deal in a row costs one of its parties when it is struck, by gauge."""
    side = deals.GIVE if world.deals["giver"][deal] == state else deals.GET
    return dict(zip(("office", "independence"), call(bill_of_deal, world, setting, deal, side), strict=True))
