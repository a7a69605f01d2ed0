"""A seat, its question and its moves as numbers from -1 to 1. Each has a name, and none tells more than the seat's screen.

The names and their order are part of the environment's version: changing them makes it `article4_v1`.
"""

import math
from collections.abc import Mapping
from functools import partial

import numpy as np

from sim.game.core.goals import score_of
from sim.game.session import Game
from sim.game.turns.council_descriptions import motion_numbers
from sim.game.turns.questions import DECISION, FIGHT, VOTE, Facts, Move, Question
from sim.game.turns.table import Table
from sim.game.view.seat import SeatView
from sim.game.view.situation import Situation
from sim.rules.vocab import kinds
from sim.rules.vocab.theatre import CONTESTED, FREE_COMMANDS, HELD

Features = dict[str, float]
GOALS = 6
"""The open goals that are described, those due first."""
INFLUENCE, MONEY, CHANGE, DAYS = 12.0, 24.0, 30.0, 730.0
"""The values that are scaled to 1: points of influence, months of budget, points of change in a meter, and days."""
MOST_DEAD = 1e6
METERS = ("threat", "home", "trust")


def _named(prefix: str, words: str) -> tuple[str, ...]:
    return tuple(f"{prefix}_{word}" for word in words.split())


SEAT_FEATURES = (
    *METERS, "influence", "money", "score", "time_elapsed", "is_member", "in_office",
    *(name for goal in range(GOALS) for name in _named(f"goal{goal}", "open weight holds days_left")),
)  # fmt: skip
QUESTION_FEATURES = (
    *_named("kind", "hand card decision vote fight"),
    *_named("decision", "appeal contribute consent escalate renew membership sign choose deal keep"),
    *_named("matter", "use_of_force aid statement membership amendment procedure recognition foreign_base sanctions suspension"),
    *_named("motion", "proposer target chance ministers_yes least_yes promised_yes promised_no"),
    *_named("deal", "giver money"),
    *_named("fight", "defends dead ground strength free_orders"),
)
MOVE_FEATURES = (
    "legal",
    *_named("category", "pass more card decision fight vote offer appeal contingent clause membership"),
    *_named("order", "lobby offer demand amend propose pay press mediate membership"),
    *_named("option", "yes no abstain absent none talks reinforce assign recall withdraw guard assault evacuate"),
    "influence", "money", "chance", "days", "card",
    *(f"{outcome}_{meter}" for outcome in ("works", "fails", "if_left") for meter in METERS),
    *_named("give", "money debt_relief gas arms shorter_mandate support clause office troops base_open base_closed"),
    *_named("get", "yes no stay leave"),
    "acceptance", "whom", "whom_player", "whom_yes",
    *_named("place", "yours contested threatened enemy"), "unit_troops",
)  # fmt: skip
_HEAD = {name: index for index, name in enumerate((*SEAT_FEATURES, *QUESTION_FEATURES))}
_COLUMN = {name: index for index, name in enumerate(MOVE_FEATURES)}


def size_for(slots: int) -> int:
    """Return the length of an observation with this many slots."""
    return len(_HEAD) + slots * len(_COLUMN)


def split(observation: np.ndarray) -> tuple[np.ndarray, np.ndarray, np.ndarray]:
    """Return views of an observation, or of a batch of them: the seat, the question, and a row for each slot."""
    seat, question, moves = np.split(observation, [len(SEAT_FEATURES), len(_HEAD)], axis=-1)
    return seat, question, moves.reshape(*moves.shape[:-1], -1, len(MOVE_FEATURES))


def encode(table: Table, seat: str, moves: Mapping[int, Move], slots: int) -> np.ndarray:
    """Return a seat's observation. `moves` are its legal moves by slot, and are empty unless the open question is its own."""
    vector, question = np.zeros(size_for(slots), np.float32), table.advance()
    head = seat_features(table.game, seat)
    if question is not None and moves:
        matter = table.game.cached((read_matter, question.turn), partial(read_matter, table, question))
        month = table.game.cabinets[seat].month_money
        head |= question_features(table.game, question, matter)
        rows = vector[len(_HEAD) :].reshape(slots, -1)
        for slot, move in moves.items():
            _fill(rows[slot], _COLUMN, move_features(table.game, seat, move, matter, month))
    _fill(vector, _HEAD, head)
    return np.clip(vector, -1.0, 1.0, out=vector)


def _fill(row: np.ndarray, places: Mapping[str, int], features: Features) -> None:
    """Write features into a row. A word outside this version's lists, such as a scenario's own option, sets no flag."""
    for name, value in features.items():
        if name in places:
            row[places[name]] = value


def seat_features(game: Game, seat: str) -> Features:
    """Return the `SEAT_FEATURES` that are not zero."""
    situation = Situation(game, seat)
    resources, goals = situation.resources(), situation.goals()
    found = {name: level / 100 for name, level in situation.meters().items()}
    found |= {
        "influence": resources.influence / INFLUENCE, "money": resources.money / MONEY, "score": score_of(goals) / 100,
        "time_elapsed": (game.day - game.first_day) / (game.last_day + 1 - game.first_day), "in_office": game.in_office(seat),
        "is_member": int(game.space.world.seats["status"][game.space.world.now["focus"][0], game.names.state(seat)]) in kinds.IN,
    }  # fmt: skip
    total = sum(goal.weight for goal in goals) or 1.0
    for number, goal in enumerate(sorted((one for one in goals if one.is_open), key=lambda one: one.day)[:GOALS]):
        values = 1.0, goal.weight / total, goal.holds, (goal.day.toordinal() - game.day) / DAYS
        found |= dict(zip(_named(f"goal{number}", "open weight holds days_left"), values, strict=True))
    return found


def read_matter(table: Table, question: Question) -> Facts:
    """Return what the features use of a question's matter. The staff's advice would double the time of a fight."""
    game, seat, subject = table.game, question.seat, question.turn.subject
    if question.kind == FIGHT:
        field = SeatView(game, seat).fights.battlefield(int(subject))
        units = {unit.row: round(unit.men) for unit in field.units}
        enemies = sum(round(location.enemies) for location in field.locations.values())
        return {"battlefield": field, "units": units, "all_troops": max(1, sum(units.values()) + enemies)}
    if question.kind == VOTE:
        return motion_numbers(SeatView(game, seat).council, int(subject))
    decision = table.schedule.decision_of(question.turn) if question.kind == DECISION else None
    if decision is None:
        return {}
    kind = "contribute" if decision.kind == "own_help" else decision.kind  # the features are those of `article4_v0`
    return {"decision": kind, "deal": game.deal(decision.subject) if decision.kind in ("deal", "keep") else None}


def question_features(game: Game, question: Question, matter: Facts) -> Features:
    """Return the `QUESTION_FEATURES` that are not zero."""
    seat, found = question.seat, {f"kind_{question.kind}": 1.0}
    if question.kind == VOTE:
        motion = matter["motion"]
        found |= {
            f"matter_{motion['matter']}": 1.0, "motion_proposer": motion["proposer"] == seat,
            "motion_target": motion["target"] == seat, "motion_chance": motion["chance"],
            "motion_ministers_yes": motion["ministers_yes"], "motion_least_yes": min(motion["yes"].values(), default=1.0),
        }  # fmt: skip
        found |= {f"motion_promised_{promise['vote']}": 1.0 for promise in matter["promised"]}
    elif question.kind == DECISION:
        found[f"decision_{matter['decision']}"] = 1.0
        if (deal := matter["deal"]) is not None:
            found |= {"deal_giver": deal.giver == seat, "deal_money": deal.money / game.cabinets[seat].month_money / MONEY}
    elif question.kind == FIGHT:
        field = matter["battlefield"]
        found |= {
            "fight_defends": not field.is_challenger, "fight_dead": math.log1p(round(field.dead)) / math.log1p(MOST_DEAD),
            "fight_ground": sum(location.status == HELD for location in field.locations.values()) / len(field.locations),
            "fight_strength": sum(matter["units"].values()) / matter["all_troops"],
            "fight_free_orders": field.free_orders / FREE_COMMANDS,
        }  # fmt: skip
    return found


def move_features(game: Game, seat: str, move: Move, matter: Facts, month: float) -> Features:
    """Return the `MOVE_FEATURES` that are not zero. `month` is a month of the seat's budget in million USD."""
    numbers, order, cabinet = move.numbers, move.order, game.cabinets[seat]
    found = {"legal": 1.0, f"category_{move.category}": 1.0, f"option_{move.option or (order.option if order else '')}": 1.0}
    months = numbers.get("money", 0.0) + numbers.get("million", 0.0) / month
    found |= {"influence": numbers.get("influence", 0.0) / INFLUENCE, "money": months / MONEY}
    if "card" in numbers:
        hand = cabinet.ledger.hand
        found |= {
            "chance": numbers["chance"],
            "days": numbers["days"] / DAYS,
            "card": (hand.index(numbers["card"]) + 1) / len(hand),
        }
        found |= {f"{way}_{name}": by / CHANGE for way in ("works", "fails", "if_left") for name, by in numbers[way].items()}
    if order is not None:
        found[f"order_{order.kind}"] = 1.0
    if whom := numbers.get("whom"):
        is_player = whom in game.seats.people and game.in_office(whom)
        found |= {"whom": (game.names.state(whom) + 1) / len(game.names.states), "whom_player": is_player}
        found["whom_yes"] = matter["motion"]["yes"].get(whom, 0.0) if "motion" in matter else 0.0
        if "give" in numbers:
            found |= {f"give_{numbers['give']}": 1.0, f"get_{numbers['get']}": 1.0}
            found["acceptance"] = 0.0 if is_player else numbers["acceptance"]
    if "place" in numbers:
        field = matter["battlefield"]
        location = field.locations[numbers["place"]]
        found |= {
            "place_yours": location.status == HELD, "place_contested": location.status == CONTESTED,
            "place_threatened": numbers["place"] == field.target, "place_enemy": round(location.enemies) / matter["all_troops"],
        }  # fmt: skip
    if "unit" in numbers:
        found["unit_troops"] = matter["units"].get(numbers["unit"], 0) / matter["all_troops"]
    return found
