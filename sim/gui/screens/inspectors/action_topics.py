"""What the orders panel lists in each category: lines of status, orders, and topics that open to show more orders."""

from collections.abc import Callable, Iterable, Iterator
from functools import partial
from typing import NamedTuple

from sim.game.turns.bargain_wording import describe_offer, describe_visits
from sim.game.turns.convoys import assignment_label, describe_fleet, line_status
from sim.game.turns.finance_moves import budget_lines, garrison_status
from sim.game.turns.memory import turn_of
from sim.game.turns.questions import PLAN, Turn
from sim.game.view.bargains import Offer
from sim.game.view.convoys import RESERVE
from sim.game.view.council import FREE, Action, Price
from sim.game.view.fights import CAVEAT_TITLES
from sim.game.view.slow_query import SlowQuery
from sim.gui.date_format import short_day
from sim.gui.i18n import translate, translate_term
from sim.gui.screens.common.icons import men
from sim.gui.screens.common.measure_text import refusal_words
from sim.gui.view_state import View
from sim.narration.names import sentence_case
from sim.rules.orders.order import is_clause_motion
from sim.rules.vocab.number_format import percent

CATEGORY_TITLES = {
    "council": "Council", "states": "Diplomacy", "forces": "Forces", "convoys": "Convoys", "budget": "Budget",
    "garrisons": "Garrisons",
}  # fmt: skip
SOON = 6
"""Months within which an empty stock or a garrison's change of sides is urgent."""


class Topic(NamedTuple):
    """A row with the flag of `state`. A click lists its `actions`, or calls `follow` to leave for another screen."""

    id: str
    title: str
    actions: Callable[[], Iterable[Action]] = tuple
    status: str = ""
    state: str = ""
    is_urgent: bool = False
    follow: Callable[[], None] | None = None


Entries = Iterator[str | Action | Topic]


def categories_of(view: View) -> dict[str, Callable[[View], Entries]]:
    """Return the player's categories by name. A spectator has those that are worth reading without orders."""
    categories: dict[str, Callable[[View], Entries]] = {}
    if view.seat is not None and not view.absent(view.seat):
        categories.update(council=_council, states=_states, forces=_forces)
    if view.seen.convoys.sender:
        categories["convoys"] = _convoys
    if view.seen.finances.budgets():
        categories["budget"] = _budget
    if view.seen.finances.garrisons():
        categories["garrisons"] = _garrisons
    return categories


def _having(actions: Iterable[Action], **fields: object) -> Callable[[], list[Action]]:
    """Return a function that lists the actions whose orders have these values."""
    return lambda: [one for one in actions if all(getattr(one.order, name) == value for name, value in fields.items())]


def crisis_topics(view: View, serial: int) -> Iterator[Topic]:
    """Yield the questions about an open crisis that the player can call up: its appeal, and the conduct of its fight."""
    for one in (one for one in view.waiting() if (one.kind, one.subject) == ("appeal", serial)):
        title = translate("Decide on an appeal to {name}", name=translate_term(str(one.organisation)))
        yield Topic(f"appeal.{one.serial}", title, follow=partial(view.present, turn_of(one)))
    turn, wars = Turn(str(view.seat), PLAN, serial), view.schedule.wars
    if view.seat is not None and wars.takes_orders(turn):
        title = translate("Give orders") if wars.is_played(turn) else translate("Take command")
        yield Topic(f"fight.{serial}", title, follow=partial(view.present, turn))


def _council(view: View) -> Entries:
    council = view.seen.council
    for serial, motion in council.pending().items():
        yield Topic(f"motion.{serial}", motion.title, partial(council.actions_on, serial), translate("Influence this vote"))
    if refusal := council.calendar_refusal():
        yield refusal_words(view, refusal)
    else:
        motions = {one.order: one for one in (*council.proposals(), *council.reforms())}.values()
        yield Topic("motions", translate("Table a motion"), _having(motions, kind="propose"))
        if treaty := [one for one in motions if is_clause_motion(one.order)]:
            yield Topic("treaty", translate("Change a clause of the treaty"), _having(treaty))
        reforms = _having([one for one in motions if one not in treaty], kind="amend")
        yield Topic("reforms", translate("Change the charter at the next session"), reforms)
    yield Topic("clauses", translate("All clauses"), follow=partial(setattr, view, "dialog", ("amend", view.focus)))
    steps = [one for one in council.diplomatic_actions() if one.order.kind == "membership"]
    for code in dict.fromkeys(str(one.order.organisation) for one in steps):
        yield Topic(code, f"{translate('Membership')}: {translate_term(code)}", _having(steps, organisation=code))


def _states(view: View) -> Entries:
    council, members = view.seen.council, view.snapshot.members()
    yield from map(translate_term, describe_visits(council))
    asked = {one.subject: one for one in view.waiting() if one.kind in ("deal", "keep")}
    for deal in council.deals():
        if decision := asked.get(deal.number):
            due = translate("answer by {day}", day=short_day(decision.deadline))
            yield Topic(f"deal.{deal.number}", deal.text, status=due, follow=partial(view.present, turn_of(decision)))
        elif deal.stage == "agreed" and "owed" in (deal.give_status, deal.get_status):
            yield f"{sentence_case(deal.text)} ({translate('due by {day}', day=short_day(deal.due))})"
    yield from (one for one in council.diplomatic_actions() if one.order.kind == "mediate")

    def towards(state: str) -> Iterator[Action]:
        yield from (one for one in council.diplomatic_actions() if one.order.whom == state)
        yield from _offers(view, council.membership_offers(state))

    for state in sorted(view.game.names.states, key=lambda state: (state not in members, view.state_name(state))):
        if state != view.seat and state not in view.yet_to_come:
            title = view.state_name(state) + (f" · {translate('Ally')}" if state in members else "")
            yield Topic(state, title, partial(towards, state), state=state)


def _offers(view: View, query: SlowQuery[list[Offer]]) -> Iterator[Action]:
    """Yield the offers that can be made, in the words that a program reads."""
    for offer in view.latest(query) or ():
        if offer.refusal is None:
            label = view.read((offer, view.game.names.language), partial(describe_offer, view.seen.council, offer)).text
            yield Action(offer.order, "diplomacy", label, Price(offer.influence, offer.money, "", True), None, None)


def _forces(view: View) -> Entries:
    council, fights, forces = view.seen.council, view.seen.fights, view.snapshot.world.deployments

    def about(force: int, state: str) -> Iterator[Action]:
        yield from (one for one in fights.contingent_actions(force) if (one.order.whom or view.seat) == state)
        if state != view.seat:
            yield from _offers(view, council.troop_offers(state, force))

    for row in view.snapshot.open_rows("crises"):
        topics = crisis_topics(view, int(view.snapshot.world.crises["serial"][row]))
        yield from (one._replace(status=view.crisis_title(row)) for one in topics)
    for row in view.snapshot.open_rows("deployments"):
        force = int(forces["serial"][row])
        contingents = sorted(fights.contingents(force), key=lambda one: one.state != view.seat)
        host = view.state_name(view.code(forces["host"][row]))
        for one in contingents:
            size = {"state": view.state_name(one.state), "n": men(one.troops), "chance": percent(one.chance)}
            title = translate("Our contingent" if one.state == view.seat else "{state}: {n} troops, {chance} likely", **size)
            journey = translate_term(fights.describe_journey(one, short_day))
            status = f"→ {host}. {translate_term(CAVEAT_TITLES[one.caveat])}. {journey}"
            yield Topic(f"{force}.{one.state}", title, partial(about, force, one.state), status, one.state)
    yield from (one for one in council.actions() if one.order.kind == "budget")
    if commands := [one for one in council.actions() if one.order.kind == "command"]:
        yield Topic("units", translate("Orders to units"), _having(commands))


def _convoys(view: View) -> Entries:
    seen = view.seen.convoys
    fleet = seen.fleet()
    assert fleet is not None

    def assignments(line: str) -> Iterator[Action]:
        for step in seen.choices():
            if step[0] == line:
                yield Action(seen.order(*step), "convoys", assignment_label(seen, *step), FREE, None, None)

    yield describe_fleet(seen, fleet).text.splitlines()[0]
    if seen.is_own and fleet.idle + fleet.held < min(1.0, fleet.awaited):
        yield translate(
            "Take a convoy off a line. Otherwise your ministers do so on Monday, from a line of theirs that can spare one."
        )
    for line in fleet.lines:
        months = line.stock.months_until_empty if line.stock else None
        status = line_status(line, view.game.names.language, short_day)
        yield Topic(
            line.id, line.name, partial(assignments, line.id), status, line.receiver, months is not None and months <= SOON
        )
    note = translate("Troops sail only in free convoys, and keep them until they are home.")
    yield Topic(".reserve", translate("Kept for troops"), partial(assignments, RESERVE), note, is_urgent=fleet.awaited > 0.0)


def _budget(view: View) -> Entries:
    seen = view.seen.finances
    for budget in seen.budgets():
        yield next(budget_lines(budget._replace(holder=view.state_name(budget.holder)), view.game.names.language))
        orders = _having(seen.orders(), kind="finance", subject=budget.number)()
        yield from (one for one in orders if one.order.whom is None)
        for share in budget.shares:
            status = translate("Pays {contribution:,.0f}, receives {transfer:,.0f}; support {support:.0f}", **share._asdict())
            status += f"; {translate('withheld')} {percent(share.withheld)}" if share.withheld else ""
            title, actions = view.state_name(share.state), _having(orders, whom=share.state)
            yield Topic(f"{budget.number}.{share.state}", title, actions, status, share.state, share.withheld > 0.0)
    yield from (f"{sentence_case(clause.wording)}." for clause in seen.clauses())


def _garrisons(view: View) -> Entries:
    seen = view.seen.finances
    yield translate("Garrisons in the order of pay, projected at today's payments:")
    for one in seen.garrisons():
        actions = _having(seen.orders(), kind="garrison", subject=one.number)
        status = garrison_status(one, view.game.names.language, view.state_name)
        is_urgent = one.turning is not None and one.turning.months <= SOON
        yield Topic(str(one.number), one.name, actions, status, one.commander, is_urgent)
