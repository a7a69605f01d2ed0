"""Players of a calendar for `summit_targets.py`. Each is a function from a seat's `Calendar` to a move id."""

from math import log
from typing import NamedTuple

from sim.game.ai.calendar_planner import EVEN


def points(bill):
    return bill.office + bill.independence + 30 * bill.troops


def bill(ask):
    """Return a rough price of keeping an ask, in points."""
    return points(ask.bill) + 5 * (ask.entry.offends is not None)


class Script(NamedTuple):
    """A rule of thumb: buy the member likeliest to veto, table what will probably pass, and keep what is cheap."""

    keep_below: float = 18
    pledge_above: float = 0.05
    """The chance of a veto from which a member gets a pledge."""
    thrift: float = 0.15
    table_above: float = 0.45
    twice: bool = False

    def __call__(self, seen):
        kind = seen.decision().kind
        if kind == "call":
            return "call:keep" if bill(seen.call()[0]) < self.keep_below else "call:break"
        if kind == "summit":
            likely = [one.id for one in seen.answers() if one.subject and one.passes > self.table_above]
            return likely[-1] if likely else "summit:nothing"
        odds = seen.outlook().odds
        if kind == "phone":
            ranks = {
                id: log(odds[order.whom].no) - self.thrift * points(seen.phone_bill(order.whom))
                for id, (order, _) in seen.orders().items()
                if order.whom in odds and odds[order.whom].no > self.pledge_above
            }
            return max(ranks, key=ranks.get, default="phone:wait")
        ranks = {
            f"visit:pledge:{ask.entry.holder}": log(odds[ask.entry.holder].no) - self.thrift * bill(ask)
            for ask in seen.asks()
            if ask.status == "offered" and ask.entry.holder in odds and odds[ask.entry.holder].no > self.pledge_above
            if self.twice or not ask.conflicts
        }
        return max(ranks, key=ranks.get, default="visit:stay")


def idle(seen):
    return "pass"


def always_yes(seen):
    return [*seen.orders()][-1]


def go_it_alone(seen):
    """Collect independence abroad, and ignore the allies."""
    return "visit:abroad" if "visit:abroad" in seen.orders() else "pass"


def outbid_and_break(seen):
    """Stop the rival with pledges that are kept only to Russia, and table what will probably pass."""
    if seen.decision().kind == "visit":
        return f"visit:pledge:{seen.courted()}" if seen.courted() else "visit:stay"
    is_leader = (call := seen.call()) is not None and call[0].entry.holder == "RUS"
    return Script(keep_below=999 if is_leader else -1, pledge_above=1)(seen)


def advised(seen):
    """The rule of thumb of computer states."""
    return seen.advice()


def planner(aim=EVEN):
    def choose(seen):
        values = seen.plan(aim).result()
        return max(values, key=values.get)

    return choose


def recipe(plan):
    """Return a player with one move for each step of the calendar.

    It keeps the pledges that the plan does not mention. Where the deal lacks its motion or its ask, it asks the advisers.
    """

    def choose(seen):
        wanted = plan.get(seen.decision().subject, "call:keep")
        if wanted in seen.orders():
            return wanted
        return seen.advice() if seen.decision().subject in plan else next(iter(seen.orders()))

    return choose


def exploit(table):
    """The script that won two-year goals in days: table an amendment, and take the best offers. It plays a whole `Table`."""
    question = table.question
    if question.kind == "vote" and question.facts["motion"]["proposer"] == question.seat:
        offers = [move for move in question.moves if move.id.startswith("offer:") and move.id.endswith("_yes")]
        offers = [move for move in offers if move.facts["acceptance"] > 0.7 and move.facts["gain"] > 0.02]
        return max(offers, key=lambda move: (round(move.facts["gain"], 2), -move.facts["million"]), default="vote:yes")
    if not table.game.notes.setdefault("tabled", False):
        table.game.notes["tabled"] = True
        return next((move for move in question.initiatives if move.category == "clause"), "pass")
    return "pass"


SIMPLE = {
    "idle": idle,
    "always yes": always_yes,
    "buy and keep": Script(keep_below=999, pledge_above=0),
    "buy and break": Script(keep_below=-1, pledge_above=0, twice=True),
    "outbid and break": outbid_and_break,
    "going it alone": go_it_alone,
    "never bargain": Script(pledge_above=1),
}
