"""Every query of a seat's view gives the same in a blind copy, so none reveals the script or the game's random numbers."""

import inspect
import itertools
from collections.abc import Iterator, Mapping
from datetime import date
from functools import cached_property
from random import Random

import numpy as np
import pytest
from calendar_game import FIVE_WITH_CARDS

from sim.game.diplomacy.available_orders import answer_order
from sim.game.turns.table import Table
from sim.game.view.battlefield import Battlefield
from sim.game.view.calendar import Calendar
from sim.game.view.finances import Finances
from sim.game.view.seat import SeatView
from sim.game.view.situation import Situation
from sim.game.view.slow_query import SlowQuery
from sim.game.view.subject import Subject
from sim.rules.vocab import kinds

pytestmark = pytest.mark.extended

SUBJECTS = [name for name, member in vars(SeatView).items() if isinstance(member, property)]
NOT_COMPARED = {
    "sealed_world": "the input of the queries",
    "ruling_in": "`outlook` for a world state that the caller supplies",
    "position": "the input of the queries",
    "troops_chance": "a part of `motion`, for rulings alone",
    "price_list": "a calculator, whose prices are those of `offers`",
    "watch": "runs in the background, on the same blind rollouts as `stakes`",
    **dict.fromkeys(
        ("motion_given", "label_stakes", "case_titles", "summarise_stakes", "describe_journey"),
        "rewords the result of another query",
    ),
}
SLOWEST = ("stakes", "support", "membership_offers", "help_as", "troop_offers", "rehearse")


def choices(game, seat):
    """The values to try for each name of an argument."""
    view, names, waiting = SeatView(game, seat), game.names, game.waiting(seat)
    ledger = game.cabinets[seat].ledger
    hand = [card for card in ledger.hand if card not in ledger.settled]
    other = [state for state in game.snapshot.members() if state != seat][:1]
    forces = [one.subject for one in waiting if one.kind == "contribute"]
    return {
        "serial": game.motions(), "motion": [view.council.motion(serial) for serial in game.motions()], "card": hand,
        "state": other, "whom": other, "level": ["threat", "home", "trust"],
        "organisation": [names.organisations[game.snapshot.focus]], "status": [kinds.LEFT], "matter": [kinds.USE_OF_FORCE],
        "decision": [one for one in waiting if one.kind == "appeal"], "option": ["peacekeepers"], "force": forces,
        "action": view.council.diplomatic_actions()[:1], "clause": [0], "value": [1.0],
        "line": ["cuba-oil"], "convoys": [1], "measure": ["peacekeepers"],
        "text": [None], "stakes": [None], "ask": [ask.id for ask in view.calendar.asks()][:1] if view.calendar.exists else [],
        "order": [one.order for one in view.council.reforms() if one.refusal is None][:1], "day": [date.min],
    }  # fmt: skip


def arguments_of(name, method, game, seat, values, fights):
    """Every combination of values for a query. An argument that this test does not know is an error."""
    needed = [one.name for one in inspect.signature(method).parameters.values() if one.default is one.empty]
    if needed == ["card", "answer"]:
        return [(card, answer) for card in values["card"] for answer in game.cabinets[seat].answers(card)]
    if isinstance(seen := method.__self__, Finances) and needed:
        choices = [(one, 0) for one in game.waiting(seat) if one.kind == "choose"]
        return choices if name == "follow_ups" else [(one.order,) for one in seen.orders() if one.refusal is None][:1]
    if name == "preview":
        return [step for step in seen.choices() if step[1] is not None][:1]
    if needed == ["answer"]:
        return [(answer_order(one, "yes"),) for one in game.waiting(seat) if one.kind == "contribute"]
    return list(itertools.product(*(fights if one == "crisis" else values[one] for one in needed)))


def plain(value):
    """A result as nested lists of numbers and words."""
    if isinstance(value, SlowQuery):
        return plain(value.result())
    if isinstance(value, Battlefield):
        shown = [name for name, member in vars(Battlefield).items() if isinstance(member, property | cached_property)]
        return plain([*(getattr(value, name) for name in shown), value.target, value.dead, value.battle.fight.rollouts()])
    if isinstance(value, np.ndarray | np.generic):
        return value.tolist()
    if isinstance(value, Mapping):
        return [[plain(key), plain(one)] for key, one in value.items()]
    if isinstance(value, list | tuple | Iterator):
        return [plain(one) for one in value]
    return plain(vars(value)) if hasattr(value, "__dataclass_fields__") else value


def differences(table, left_out, compared):
    """The queries whose answers differ in a blind copy of a table's position."""
    question, game, blind = table.question, table.game, table.clone(blind=True, sample=1).game
    blind.setup = game.setup  # forecasts then draw the same samples; the world keeps its other random numbers
    seat, fights = question.seat, [int(question.turn.subject)] if question.kind == "plan" else []
    values = choices(game, seat)
    for part in SUBJECTS:
        own, other = (getattr(SeatView(one, seat), part) for one in (game, blind))
        assert isinstance(own, Subject)
        if (isinstance(own, Calendar) and not own.exists) or (part == "convoys" and not own.sender):
            continue
        if part == "finances" and not own.exists:
            continue
        for name, method in inspect.getmembers(own, inspect.ismethod):
            if name.startswith("_") or name in NOT_COMPARED or name in left_out:
                continue
            if part == "calendar_cards" and hasattr(Calendar, name):  # compared under `calendar`
                continue
            compared.setdefault(name, 0)
            for arguments in arguments_of(name, method, game, seat, values, fights):
                compared[name] += 1
                if plain(method(*arguments)) != plain(getattr(other, name)(*arguments)):
                    yield f"{game.today} {part}.{name}{arguments!r:.80}"


def check_game(world, seat, bookmark, moves, every, left_out=()):
    table, choose, compared, kinds_seen = Table.start(world, seat, bookmark, seed=5), Random(5).choice, {}, set()
    found = []
    for number in range(moves):
        if (question := table.question) is None:
            break
        kind = question.kind, *(one.kind for one in table.game.waiting(seat))
        if kind not in kinds_seen or number % every == every - 1:
            found += differences(table, left_out, compared)
        kinds_seen.add(kind)
        agreed = (move for move in question.moves if move.option in ("yes", "peacekeepers"))  # so that forces are raised
        table.play("pass" if question.kind == "plan" else next(agreed, choose(question.moves)))
    table.game.close()
    assert not found, "\n".join(found)
    return compared


def test_every_view_equals_its_blind_copy():
    compared = check_game("real-timeline", "ARM", "forty-four-days", 8, 100, SLOWEST)
    assert all(compared[name] for name in ("meters", "terms", "battlefield", "charter"))


def test_every_view_of_a_calendar_equals_its_blind_copy():
    compared = check_game(FIVE_WITH_CARDS, "CEL", "eve", 6, 100, SLOWEST[1:])
    assert all(compared[name] for name in ("outlook", "answers", "advice", "plan", "stakes", "forecasts"))


def test_every_view_of_a_calendar_of_appeals_equals_its_blind_copy():
    compared = check_game("armenia-2021", "ARM", "one-brigade", 6, 6, SLOWEST[1:])
    assert all(compared[name] for name in ("previews", "appeals", "advice", "plan", "expected"))


@pytest.mark.release
def test_every_view_equals_its_blind_copy_in_long_games():
    starts = [("real-timeline", "ARM", "forty-four-days"), ("real-timeline", "KAZ", "bloody-january")]
    starts += [("real-timeline", "RUS", "bloody-january"), ("siberia", "SIB", "an-ocean-away")]
    counts = [check_game(*start, moves=16, every=8) for start in starts]
    assert [name for name in counts[0] if not any(count[name] for count in counts)] == []


def test_a_view_that_reads_the_script_would_be_noticed(monkeypatch):
    monkeypatch.setattr(Situation, "debts", lambda situation: situation.game.space.world.now["next_dated"])
    table = Table.start("real-timeline", "ARM", "forty-four-days", seed=5)
    others = {name for part in SUBJECTS for name in dir(getattr(SeatView(table.game, "ARM"), part))} - {"debts", "meters"}
    assert [line.split()[1] for line in differences(table, others, {})] == ["situation.debts()"]
