"""A government's monthly agenda: the matters to decide, each with its choices and their costs.

Matters come from the world state: due decisions, motions, fights, pressure, outside offers, the next session, readiness and
opinion. Even a quiet month has a choice with consequences, because unused influence and money decay.
"""

from collections.abc import Iterator
from typing import NamedTuple, SupportsInt

import numpy as np

from sim.game.core.snapshot import Snapshot
from sim.game.diplomacy.available_orders import Action, OrderCatalogue, Price, answer_order, influence_price
from sim.narration.choices import option_index, scripted_choice
from sim.narration.motions import describe_motion
from sim.narration.names import display_name, format_short_date
from sim.narration.standoffs import REACTIONS, is_reaction
from sim.rules.orders.dispatch import OpenDecision, open_decisions
from sim.rules.orders.order import Order
from sim.rules.orders.prices import free_influence
from sim.rules.vocab import kinds
from sim.rules.vocab.number_format import percent
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.law import procedure_clause
from sim.rules.world.layout import Setting
from sim.scenario.models.name_index import Names
from sim.utils.language.messages import Message

LONGEST = 6
"""The maximum number of matters per month."""
SESSION_IN_VIEW = 150
"""How many days before a session it appears on the agenda."""
AID, PRESSURE, BOYCOTT = 0.33, 0.3, 0.5
"""The strengths offered, from 0 to 1."""
WEIGHTS = {
    "answer": 100, "motion": 80, "fight": 70, "pressure": 60, "offer": 45, "session": 40, "opinion": 35, "quarrel": 30,
    "readiness": 25,
}  # fmt: skip
"""The priority of each kind of matter."""


class Choice(NamedTuple):
    """One way to settle a matter. `order` is None for doing nothing. Decisions are answered in their own dialog."""

    label: str
    order: Order | None
    price: Price | None


class Matter(NamedTuple):
    """A matter of the month. `subject` is the serial of its decision, motion or crisis, 0 where it has none."""

    sort: str
    title: str
    text: str
    choices: tuple[Choice, ...]
    subject: int
    whom: str | None


class AgendaContext(NamedTuple):
    """The inputs for building an agenda."""

    space: StateBuffer
    setting: Setting
    names: Names
    snapshot: Snapshot
    state: str

    @property
    def catalogue(self) -> OrderCatalogue:
        """The state's initiatives."""
        return OrderCatalogue(self.space, self.setting, self.names, self.state)

    @property
    def place(self) -> int:
        """The index of the state."""
        return self.names.state(self.state)

    def title(self, place: SupportsInt) -> str:
        """Return the display name of a state."""
        return self.names.text("states", int(place))

    def open(self, label: str, action: Action, text: str = "") -> list[Choice]:
        """Return a list with the choice, or an empty one if it would be refused. `text` replaces the text of its price."""
        price = action.price._replace(text=text) if text else action.price
        return [Choice(label, action.order, price)] if action.refusal is None else []


LET_BE = Choice(Message("ignore it"), None, None)


def agenda(space: StateBuffer, setting: Setting, names: Names, snapshot: Snapshot, state: str) -> list[Matter]:
    """Return a state's matters for this month, most important first. At least one offers a choice."""
    view = AgendaContext(space, setting, names, snapshot, state)
    found = [matter for look in LOOKS for matter in look(view)]
    return sorted(found, key=lambda matter: -WEIGHTS[matter.sort])[:LONGEST]


def answers(view: AgendaContext) -> Iterator[Matter]:
    """Yield the open decisions."""
    for decision in open_decisions(view.space, view.names, view.place):
        what, options = words_of(view, decision)
        choices = tuple(Choice(options[option], answer_order(decision, option), None) for option in decision.options)
        title = Message("{} by {}{}", what, format_short_date(decision.deadline.toordinal()), about(view, decision))
        text = "if you do not answer, your ministers decide"
        yield Matter("answer", title, text, choices, decision.serial, None)


ASKED = {
    "appeal": Message("ask for help"),
    "contribute": Message("send troops"),
    "own_help": Message("send troops of your own"),
    "price": Message("pay a patron for its troops"),
    "consent": Message("let them in"),
    "escalate": Message("answer the fighting"),
    "renew": Message("sign for another term"),
    "ratify": Message("ratify an amendment or leave"),
    "membership": Message("join or stay outside"),
    "sign": Message("sign the treaty"),
    "deal": Message("answer an offer"),
    "keep": Message("keep a promise"),
    "visit": Message("make a visit"),
    "call": Message("answer a call on a pledge"),
    "summit": Message("table a motion at the summit"),
    "phone": Message("telephone an ally"),
}
"""The label of each decision kind. `vote` needs none."""


def words_of(view: AgendaContext, decision: OpenDecision) -> tuple[str, dict[str, str]]:
    """Return the label of a decision and of each of its options."""
    if is_reaction(decision.kind, decision.organisation):
        return Message("react to the allies' answer"), {option: REACTIONS[option] for option in decision.options}
    if decision.kind != "choose":
        return ASKED.get(decision.topic, display_name(decision.kind)), {
            option: display_name(option) for option in decision.options
        }
    asked = scripted_choice(view.space, view.setting, view.names, decision.subject)
    return f'"{asked.title}"', {option: asked.answers[option_index(option)].title for option in decision.options}


def about(view: AgendaContext, decision) -> str:
    """Return ": " and the motion's description for a vote, otherwise ""."""
    if decision.kind != "vote":
        return ""
    rows = view.space.world.proposals
    place = next((int(p) for p in view.snapshot.open_rows("proposals") if int(rows["serial"][p]) == decision.subject), None)
    if place is None:
        return ""
    return Message(": {}", describe_motion(rows[place], view.names))


def motions(view: AgendaContext) -> Iterator[Matter]:
    """Yield the open motions on which members can be lobbied."""
    rows = view.space.world.proposals
    for place in view.snapshot.open_rows("proposals"):
        row = rows[place]
        choices: list[Choice] = []
        for member in np.flatnonzero(np.isin(view.space.world.seats["status"][int(row.organisation)], kinds.IN)):
            if int(member) != view.place:
                lobby = view.catalogue.lobby(int(row.serial), int(member))
                choices += view.open(lobby.label, lobby, influence_price(lobby.price.influence).text)
        if choices:
            text = Message("the vote is on {}", format_short_date(int(row.deadline)))
            title = Message("{} before the council", describe_motion(row, view.names))
            yield Matter("motion", title, text, (*choices, LET_BE), int(row.serial), None)


def fights(view: AgendaContext) -> Iterator[Matter]:
    """Yield the fights in which the state can mediate."""
    for place in view.snapshot.open_rows("crises"):
        row = view.space.world.crises[place]
        if int(row.aggressor) < 0:
            continue
        sides = view.catalogue.sides(int(place))
        choices = view.open("mediate", view.catalogue.mediation(int(place)))
        if choices:
            success = percent(float(view.setting.parameters["mediation_success"][0]))
            text = Message(
                "intensity {:.0f}; an attempt succeeds with a chance of {} and is remembered", 100 * float(row.intensity), success
            )
            yield Matter("fight", Message("{} fight", sides), text, (*choices, LET_BE), int(row.serial), None)


def pressures(view: AgendaContext) -> Iterator[Matter]:
    """Yield each state that is applying pressure, with the possible responses."""
    pressure = view.space.world.pairs["pressure"][view.place]
    focus = view.snapshot.focus
    for place in np.flatnonzero(pressure < -0.05):
        whom = view.names.states[int(place)]
        choices = retaliate(view, int(place)) + buy(view, whom, Message("buy them off"))
        if int(place) == int(view.space.world.organisations["leading"][focus]):
            boycott = view.catalogue.membership(focus, kinds.BOYCOTT, BOYCOTT)
            choices += view.open(boycott.label, boycott, text=Message("your voice there, for months"))
        if choices:
            text = Message("strength {:.0f}; it costs money and stability each month", -100 * float(pressure[place]))
            yield Matter("pressure", Message("{} is pressuring you", view.title(place)), text, (*choices, LET_BE), 0, whom)


def retaliate(view: AgendaContext, whom: int) -> list[Choice]:
    """Return the choice of a trade ban on a state."""
    return view.open(
        Message("answer in kind"), view.catalogue.pressure(whom, "trade_ban", PRESSURE), Message("ties, and their resentment")
    )


def buy(view: AgendaContext, whom: str, label: str) -> list[Choice]:
    """Return the choice of the strongest affordable aid for a state, up to `AID`. Empty while fighting it."""
    return [choice for aid in view.catalogue.affordable_aid(view.names.state(whom), AID) for choice in view.open(label, aid)]


def offers(view: AgendaContext) -> Iterator[Matter]:
    """Yield the most attractive outside power, with the choice of applying to its organisations or returning the favour."""
    world, focus = view.space.world, view.snapshot.focus
    outside = ~np.isin(world.seats["status"][focus], kinds.IN) & (world.states["present"] == 1)
    outside[view.place] = False
    draw = np.where(outside, world.pairs["affinity"][view.place] * np.sqrt(world.states["gdp"]), -np.inf)
    patron = int(np.argmax(draw))
    if not outside.any() or draw[patron] <= 0.0:
        return
    choices: list[Choice] = []
    for place in range(len(view.names.organisations)):
        if world.seats["status"][place, patron] == kinds.MEMBER and place != focus:
            move = view.catalogue.membership(place, kinds.APPLY)
            choices += view.open(move.label, move, text=Message("may affect relations with your allies"))
    choices += buy(view, view.names.states[patron], Message("return the favour"))
    if choices:
        text = Message("ties {:+.0f} of 100", 100 * float(world.pairs["affinity"][view.place, patron]))
        yield Matter(
            "offer", Message("{} draws closer", view.title(patron)), text, (*choices, LET_BE), 0, view.names.states[patron]
        )


def sessions(view: AgendaContext) -> Iterator[Matter]:
    """Yield the next session of the organisation in focus, with the reforms that the state could propose."""
    world, focus = view.space.world, view.snapshot.focus
    days = int(world.organisations["next_session"][focus]) - view.snapshot.day
    if not 0 <= days <= SESSION_IN_VIEW:
        return
    whose = view.names.organisations[focus]
    choices: list[Choice] = []
    for label, clause, value in reforms(world, focus):
        choices += view.open(label, view.catalogue.amendment(focus, clause, value))
    if choices:
        title = Message("the session of {} in {} days", display_name(whose), days)
        yield Matter("session", title, Message("a member may table a reform"), (*choices, LET_BE), 0, None)


def reforms(world, focus: int) -> Iterator[tuple[str, int, float]]:
    """Yield the charter reforms on offer as (label, clause, new value)."""
    rule = int(world.procedures["rule"][focus, kinds.USE_OF_FORCE])
    clause = procedure_clause(kinds.USE_OF_FORCE, "rule")
    if rule <= kinds.UNANIMITY:
        yield Message("decide on force by qualified majority"), clause, float(kinds.QUALIFIED_MAJORITY)
    else:
        yield Message("decide on force by consensus"), clause, float(kinds.CONSENSUS)
    limited = int(world.procedures["limited_format"][focus, kinds.USE_OF_FORCE])
    clause = procedure_clause(kinds.USE_OF_FORCE, "limited_format")
    yield Message("end the limited format") if limited else Message("allow the limited format"), clause, float(1 - limited)


def opinion(view: AgendaContext) -> Iterator[Matter]:
    """Yield a matter if domestic support for the alliance is below half."""
    focus = view.snapshot.focus
    seat = view.space.world.seats[focus, view.place]
    whose = view.names.organisations[focus]
    if int(seat.status) not in kinds.IN or float(seat.opinion) >= 0.5:
        return
    choices: list[Choice] = []
    moves = {
        kinds.BOYCOTT: Message("stay away for a while"),
        kinds.FREEZE: Message("freeze your part"),
        kinds.GIVE_NOTICE: Message("give notice"),
    }
    for move, label in moves.items():
        action = view.catalogue.membership(focus, move, BOYCOTT if move == kinds.BOYCOTT else 0.0)
        choices += view.open(label, action, text=Message("may cost you friends"))
    if choices:
        text = Message("{} support membership", percent(float(seat.opinion)))
        yield Matter(
            "opinion", Message("at home they ask what {} is good for", display_name(whose)), text, (*choices, LET_BE), 0, None
        )


def quarrels(view: AgendaContext) -> Iterator[Matter]:
    """Yield the member that is most hostile to the state."""
    world, place = view.space.world, view.catalogue.least_friendly_member(view.snapshot.focus)
    if place is None:
        return
    whom = view.names.states[place]
    choices = buy(view, whom, Message("improve relations")) + retaliate(view, place)
    if choices:
        text = Message("its ties to you are {:+.0f} of 100", 100 * float(world.pairs["affinity"][place, view.place]))
        yield Matter("quarrel", Message("{} is drifting away from you", view.title(place)), text, (*choices, LET_BE), 0, whom)


def readiness(view: AgendaContext) -> Iterator[Matter]:
    """Yield the choice between spending on readiness and keeping a reserve."""
    money = view.catalogue.free_money()
    points = free_influence(view.space, view.setting, view.place)
    choices: list[Choice] = []
    for part in (0.25, 0.75):
        if money * part > 0.0:
            choices += view.open(Message("{} of it on readiness", percent(part)), view.catalogue.readiness(money * part))
    if choices:
        ready = float(view.space.world.states["readiness"][view.place])
        text = Message(
            "readiness {:.0f}, treasury {:,.0f} million USD, influence {:.0f}; unspent reserves are capped",
            100 * ready,
            money,
            points,
        )
        yield Matter("readiness", Message("train now, or save for later?"), text, (*choices, LET_BE), 0, None)


LOOKS = (answers, motions, fights, pressures, offers, sessions, opinion, quarrels, readiness)
"""The generators of matters."""
