"""Describe the deals of a game and the wants of its states. Texts are in the language of the names."""

from datetime import date
from typing import NamedTuple

import numpy as np

from sim.game.diplomacy.motion_commitments import describe_cut
from sim.narration.deals import DEAL_SENTENCES, WARNING, payment_words, term_words
from sim.narration.motions import describe_motion
from sim.narration.names import describe_clause, sentence_case, state_in_sentence
from sim.rules.engine import quotes
from sim.rules.orders.prices import open_motion_index
from sim.rules.vocab import deals, kinds
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting
from sim.scenario.models.name_index import Names
from sim.utils.language.translation import translate

WANTS_SHOWN = 2


class Want(NamedTuple):
    """Something that a state wants. `kind` is one of `deals.TERMS`, and a `strength` of 1 is pressing."""

    kind: str
    subject: int
    strength: float
    text: str


class Deal(NamedTuple):
    """An offer or a deal. `give` and `get` are names from `deals.TERMS`, seen from the giver, and `money` is in million USD.

    `subject` is what is requested: the serial of a motion or a force, or the index of a base. `due` is the last day on which any
    of it binds. `motives` are those of the state that answers, in logits.
    """

    number: int
    giver: str
    taker: str
    proposer: str
    give: str
    get: str
    subject: int
    money: float
    opened: date
    due: date
    stage: str
    give_status: str
    get_status: str
    motives: tuple[tuple[str, float], ...]
    text: str


class Promise(NamedTuple):
    """A promise that binds a state's vote to `choice`. `warning` says what any other vote would cost."""

    deal: int
    to: str
    choice: str
    warning: str


def motion_index(space: StateBuffer, serial: int) -> int:
    """Return the index of an open motion. Raises ValueError for an unknown serial."""
    place = open_motion_index(space, serial)
    if place < 0:
        raise ValueError(f"there is no pending motion {serial}")
    return place


def words_for(space: StateBuffer, names: Names, term: int, subject: int, value: float) -> str:
    """Describe a term with its base, clause or pending motion."""
    about = ""
    if term in (deals.BASE_OPEN, deals.BASE_CLOSED):
        about = names.text("bases", subject)
    elif term == deals.CLAUSE:
        about = describe_clause(subject, value, names, names.language)
    elif term in (deals.YES, deals.NO) and (place := open_motion_index(space, subject)) >= 0:
        about = describe_motion(space.world.proposals[place], names)
    return term_words(term, names.language, about)


def wants(space: StateBuffer, setting: Setting, names: Names, state: str, serial: int | None = None) -> list[Want]:
    """Return a state's one or two strongest wants, in general or on an open motion. Raises ValueError for an unknown serial."""
    organisation, place = int(space.world.now["focus"][0]), -1
    if serial is not None:
        space, place = space.fork(), motion_index(space, serial)
        organisation = int(space.world.proposals["organisation"][place])
        quotes.poll_members(space.world, setting, place)
    found = []
    for term in deals.PAYMENTS:
        strength, subject, value = quotes.read_want(space.world, setting, organisation, names.state(state), term, place, -1)
        if strength > 0.0:
            found.append(Want(deals.TERMS[term], int(subject), strength, words_for(space, names, term, int(subject), value)))
    found.sort(key=lambda want: -want.strength)
    return found[:WANTS_SHOWN] or [Want("money", 0, 0.0, term_words(deals.MONEY, names.language))]


def sides_of(space: StateBuffer, setting: Setting, names: Names, place: int) -> tuple[str, str]:
    """Describe what the giver of a deal pays and what it gets."""
    give, get = (
        words_for(space, names, int(row.term), int(row.subject), float(row.value)) for row in space.world.promises[place]
    )
    term, subject = (int(space.world.promises[field][place, deals.GIVE]) for field in ("term", "subject"))
    if term == deals.SHORTER_MANDATE:
        give = describe_cut(space, setting, names, subject, float(setting.parameters["lowest_burden"][0])) or give
    return payment_words(term, float(space.world.deals["money"][place]), names.language, give), get


def motives_of(row: np.record) -> tuple[tuple[str, float], ...]:
    """Return the motives of the state that answers an offer, strongest first."""
    return tuple(sorted(((name, float(row[f"motive_{name}"])) for name in deals.MOTIVES), key=lambda motive: -abs(motive[1])))


def deal_at(space: StateBuffer, setting: Setting, names: Names, place: int) -> Deal:
    """Describe a row of the table of deals."""
    row, (give, get) = space.world.deals[place], space.world.promises[place]
    giver, taker = int(row.giver), int(row.taker)
    sort = "deal" if row.stage in (deals.AGREED, deals.CLOSED) else "offer" if row.proposer == giver else "demand"
    payment, request = sides_of(space, setting, names, place)
    parties = {"giver": state_in_sentence(names, giver, names.language), "taker": state_in_sentence(names, taker, names.language)}
    text = translate(DEAL_SENTENCES[sort if request else "promise"], names.language, payment=payment, request=request, **parties)
    text = sentence_case(text)
    owed = [int(side.due) for side in (give, get) if side.status == deals.OWED and side.term not in (deals.YES, deals.NO)]
    motion = open_motion_index(space, int(get.subject)) if get.term in (deals.YES, deals.NO) else -1
    due = max(owed, default=int(space.world.proposals["deadline"][motion]) if motion >= 0 else int(get.due))
    return Deal(
        int(row.number), names.states[giver], names.states[taker], names.states[int(row.proposer)], deals.TERMS[give.term],
        deals.TERMS[get.term], int(get.subject), float(row.money), date.fromordinal(int(row.opened)), date.fromordinal(due),
        deals.STAGES[row.stage], deals.STATUSES[give.status], deals.STATUSES[get.status], motives_of(row), text,
    )  # fmt: skip


def deals_of(space: StateBuffer, setting: Setting, names: Names, state: str | None = None) -> list[Deal]:
    """Return the unfinished and the latest finished offers and deals of one state or of all, oldest first."""
    rows = space.world.deals
    chosen = rows["number"] > 0
    if state is not None:
        chosen &= (rows["giver"] == names.state(state)) | (rows["taker"] == names.state(state))
    return sorted(deal_at(space, setting, names, int(place)) for place in np.flatnonzero(chosen))


def promises_on(space: StateBuffer, names: Names, serial: int, state: str) -> list[Promise]:
    """Return the promises that bind a state's vote on an open motion. Raises ValueError for an unknown serial."""
    world, motion, found = space.world, motion_index(space, serial), []
    for place, side in np.argwhere(world.promises["status"] == deals.OWED).tolist():
        choice = int(quotes.read_promised_vote(world, place, side, names.state(state), motion))
        if choice != kinds.NO_CHOICE:
            creditor = int(world.promises["creditor"][place, side])
            promised = term_words(deals.YES if choice == kinds.YES else deals.NO, names.language)
            warning = translate(WARNING, names.language, state=names.text("states", creditor), vote=promised)
            found.append(Promise(int(world.deals["number"][place]), names.states[creditor], kinds.CHOICES[choice], warning))
    return found
