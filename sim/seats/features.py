"""A seat, its question and its moves as numbers from -1 to 1. Each has a name, and none tells more than the seat's screen.

The names and their order are part of the environments' version: changing them makes a new one.
"""

import math
from collections.abc import Callable, Mapping
from functools import partial

import numpy as np
from gymnasium import spaces

from sim.game.core.goals import score_of
from sim.game.session import Game
from sim.game.turns.calendar_facts import calendar_facts
from sim.game.turns.kinds.vote import motion_numbers
from sim.game.turns.questions import DECISION, PLAN, VOTE, Facts, Move, Question
from sim.game.turns.table import Table
from sim.game.view.appeals import calendar_of
from sim.game.view.campaign import Campaign
from sim.game.view.council import Council
from sim.game.view.situation import Situation, gauges_of
from sim.rules.vocab import kinds

Features = dict[str, float]
Observation = dict[str, np.ndarray]
GOALS = 6
"""The open goals that are described, those due first."""
INFLUENCE, MONEY, CHANGE, DAYS = 12.0, 24.0, 30.0, 730.0
"""The values that are scaled to 1: points of influence, months of budget, points of change in a meter, and days."""
MOST_DEAD = 1e6
METERS = ("threat", "home", "trust")
GAUGES = ("security", "office", "independence")
FLOOR = 0.01
"""Added to both chances of troops before their ratio is taken, which keeps it finite."""


def _named(prefix: str, words: str) -> tuple[str, ...]:
    return tuple(f"{prefix}_{word}" for word in words.split())


SEAT_FEATURES = (
    *METERS, "influence", "money", "score", "time_elapsed", "is_member", "in_office",
    *GAUGES, "ruling", "troops", "steps_left", "owed_office", "owed_independence", "defenders_missing",
    *(name for goal in range(GOALS) for name in _named(f"goal{goal}", "open weight holds days_left")),
)  # fmt: skip
QUESTION_FEATURES = (
    *_named("kind", "hand card decision vote plan"),
    *_named("decision", "appeal contribute consent escalate renew membership sign choose deal keep own_help ratify"),
    *_named("decision", "visit call summit phone"),
    *_named("matter", "use_of_force aid statement membership amendment procedure recognition foreign_base sanctions suspension"),
    *_named("motion", "proposer target chance ministers_yes least_yes promised_yes promised_no"),
    *_named("deal", "giver money"),
    *_named("war", "defends dead ground strength"),
)
MOVE_FEATURES = (
    "legal",
    *_named("category", "pass more card decision fight vote offer appeal contingent clause membership"),
    *_named("order", "lobby offer demand amend propose pay press mediate membership"),
    *_named("option", "yes no abstain absent none stay abroad pledge pay recall keep break table dial troops"),
    *_named("plan", "hold fall_back attack guard carry_on pay appeal reserves offer accept wait stay home"),
    *_named("bill", "office independence trust morale readiness troops"), "offends",
    *_named("outlook", "ground dead ousted stops score"),
    *_named("change", "troops troops_factor office independence defenders"),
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


def space_for(slots: int) -> spaces.Dict:
    """Return the space of the observations with this many slots."""
    return spaces.Dict(
        observation=spaces.Box(-1.0, 1.0, (size_for(slots),), np.float32), action_mask=spaces.Box(0, 1, (slots,), np.int8)
    )


def split(observation: np.ndarray) -> tuple[np.ndarray, np.ndarray, np.ndarray]:
    """Return views of an observation, or of a batch of them: the seat, the question, and a row for each slot."""
    seat, question, moves = np.split(observation, [len(SEAT_FEATURES), len(_HEAD)], axis=-1)
    return seat, question, moves.reshape(*moves.shape[:-1], -1, len(MOVE_FEATURES))


def observe(table: Table, seat: str, moves: Mapping[int, Move], slots: int) -> Observation:
    """Return a seat's features and mask. `moves` are its legal moves by slot, and are empty unless it is asked."""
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
    mask = np.zeros(slots, np.int8)
    mask[[0, *moves]] = 1
    return {"observation": np.clip(vector, -1.0, 1.0, out=vector), "action_mask": mask}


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
    return found | {goal.name: goal.value for goal in gauges_of(game, seat)} | _calendar_features(game, seat)


def _calendar_features(game: Game, seat: str) -> Features:
    if (campaign := Campaign(game, seat)).exists:
        steps, missing = game.setting.calendar_steps["day"], campaign.tokens.count - campaign.at_home()
        return {"steps_left": float((steps >= game.day).mean()), "defenders_missing": missing * campaign.tokens.share}
    if not (calendar := calendar_of(game, seat)).exists:
        return {}
    facts, left = calendar_facts(calendar), [not step.is_past for step in calendar.steps()]
    bills = [ask["bill"] for ask in facts.get("asks", ()) if ask["status"] == "owed"]
    missing = facts["brigade"]["missing"] if "brigade" in facts else sum(bill["troops"] for bill in bills)
    found = {name: points / 100 for name, points in facts["outcomes"].items()}
    found |= {f"owed_{name}": sum(bill[name] for bill in bills) / 100 for name in ("office", "independence")}
    found |= {name: facts["outlook"].get(name, 0.0) for name in ("ruling", "troops")}
    return found | {"steps_left": sum(left) / max(1, len(left)), "defenders_missing": missing}


def read_matter(table: Table, question: Question) -> Facts:
    """Return what the features use of a question's matter. The full facts of a vote or of a calendar's step are slower."""
    game, seat, subject = table.game, question.seat, question.turn.subject
    if question.kind == PLAN:
        war = question.numbers["war"]
        units, places = {one["unit"]: one["men"] for one in war["units"]}, {one["place"]: one for one in war["places"]}
        troops = max(1, sum(units.values()) + sum(one["enemy"] for one in war["places"]))
        return {**war, "units": units, "places": places, "all_troops": troops}
    if question.kind == VOTE:
        return motion_numbers(Council(game, seat), int(subject))
    decision = table.schedule.decision_of(question.turn) if question.kind == DECISION else None
    if decision is None:
        return {}
    return {"decision": decision.kind, "deal": game.deal(decision.subject) if decision.kind in ("deal", "keep") else None}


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
    elif question.kind == PLAN:
        found |= {
            "war_defends": matter["defends"], "war_dead": _scaled_dead(matter["dead"]),
            "war_ground": sum(one["status"] == "yours" for one in matter["places"].values()) / len(matter["places"]),
            "war_strength": sum(matter["units"].values()) / matter["all_troops"],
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
        found |= {"days": numbers["days"] / DAYS, "card": (hand.index(numbers["card"]) + 1) / len(hand)}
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
    if (place := matter.get("places", {}).get(numbers.get("place"))) is not None:
        found |= {
            "place_yours": place["status"] == "yours", "place_contested": place["status"] == "contested",
            "place_threatened": place["threatened"], "place_enemy": place["enemy"] / matter["all_troops"],
        }  # fmt: skip
    if "unit" in numbers:
        found["unit_troops"] = matter["units"].get(numbers["unit"], 0) / matter["all_troops"]
    found |= {f"bill_{name}": points if name == "troops" else points / 100 for name, points in numbers.get("bill", {}).items()}
    found |= {f"plan_{numbers.get('plan')}": 1.0, "offends": bool(numbers.get("offends")), "chance": numbers.get("chance", 0.0)}
    found["option_troops"] = any(move.option == kinds.INSTRUMENTS[measure] for measure in kinds.TROOPS)
    return found | _outlook_features(numbers.get("outlook", {}), numbers.get("chance", 1.0), numbers.get("fails", {}))


def _scaled_dead(dead: float) -> float:
    return math.log1p(dead) / math.log1p(MOST_DEAD)


def _outlook_features(outlook: Facts, chance: float, failure: Facts) -> Features:
    """Return a fight's forecast, or a calendar's expected changes. A motion has a `chance`, and the cost of its `failure`."""
    if "before" not in outlook:
        found = {f"outlook_{name}": outlook.get(name, 0.0) for name in ("ground", "ousted", "stops")}
        return found | {"outlook_dead": _scaled_dead(outlook.get("dead", 0)), "outlook_score": outlook.get("score", 0.0) / 100}
    before, after = outlook["before"], outlook["after"]
    refused = outlook.get("refused") or (before | {"office": before["office"] + failure["office"]} if failure else after)

    def expected(read: Callable[[Facts], float]) -> float:
        return chance * read(after) + (1.0 - chance) * read(refused) - read(before)

    return {
        "change_troops": expected(lambda case: case["troops"]),
        "change_troops_factor": expected(lambda case: math.log(case["troops"] + FLOOR)) / math.log(1.0 + 1.0 / FLOOR),
        "change_office": expected(lambda case: case["office"]) / 100,
        "change_independence": expected(lambda case: case["independence"]) / 100,
        "change_defenders": -expected(lambda case: case["brigade"]["missing"]) if "brigade" in before else 0.0,
    }
