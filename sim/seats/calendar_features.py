"""A calendar's decision as actions and numbers from -1 to 1. None tells more than the seat's screen.

The actions, the names and their order are part of the environment's version: changing them makes it `summits_v1`.
"""

from collections.abc import Sequence
from math import log

import numpy as np

from sim.game.view.appeals import Appeals
from sim.game.view.calendar import DECISIONS, Answer, Calendar
from sim.rules.vocab import calendars
from sim.scenario.models.calendars import CalendarEntry

DECLINE = "decline"
"""The first action, which is always legal: stay at home, break the pledge that is called, table nothing, call nobody, or
stand aside on an ally's appeal."""
DECLINING = ("visit:stay", "call:break", "summit:nothing", "phone:wait", "vote:abstain")
SEAT_FEATURES = (
    "kind_visit", "kind_call", "kind_summit", "kind_phone", "steps_left", "security", "office", "independence", "ruling",
    "troops", "owed_office", "owed_independence", "owed_defenders",
)  # fmt: skip
MOVE_FEATURES = (
    "chance", "troops", "troops_factor", "office", "independence", "defenders",
    "owed_office", "owed_independence", "owed_defenders", "offends", "conflicts", "ally_yes", "ally_no", "is_friend",
)  # fmt: skip
KINDS = {"vote": "call"}
"""An ally's appeal is a call on the brigade, and has that feature."""
FLOOR = 0.01
"""Added to both chances of troops before their ratio is taken, which keeps it finite."""


def actions_of(entry: CalendarEntry, appellants: Sequence[str] = ()) -> tuple[str, ...]:
    """Return the name of each action of a calendar, given the members that appeal in it. All but `DECLINE` are move ids."""
    holders = sorted({ask.holder for ask in entry.asks.values()})
    if entry.appeals:
        pledges = (f"visit:pledge:{state}" for state in dict.fromkeys(appellants[1:]))
        return (DECLINE, "vote:yes", "vote:no", "visit:recall", *pledges, *(f"visit:pay:{state}" for state in holders))
    motions, pledges = (f"summit:table:{id}" for id in entry.motions), (f"visit:pledge:{state}" for state in holders)
    phones = (f"phone:dial:{state}" for state, ally in sorted(entry.allies.items()) if ally.phone is not None)
    return (DECLINE, "call:keep", "visit:abroad", *motions, *pledges, *phones)


def seat_features(seen: Calendar) -> np.ndarray:
    """Return the `SEAT_FEATURES`. Without an open decision, only the outcomes are set."""
    values = {name: value / calendars.FULL for name, value in seen.outcomes()._asdict().items()}
    if (decision := seen.decision()) is not None:
        is_left, outlook = [not step.is_past for step in seen.steps() if step.kind in DECISIONS], seen.outlook()
        if isinstance(seen, Appeals):
            is_left += [number >= len(seen.appeals()) - (decision.kind == "vote") for number in range(len(seen.entry.appeals))]
        bills = [ask.bill for ask in seen.asks() if ask.status == "owed"]
        values |= {
            f"kind_{KINDS.get(decision.kind, decision.kind)}": 1.0, "steps_left": sum(is_left) / len(is_left),
            "ruling": outlook.ruling, "troops": outlook.troops, "owed_defenders": sum(bill.troops for bill in bills),
            "owed_office": sum(bill.office for bill in bills) / calendars.FULL,
            "owed_independence": sum(bill.independence for bill in bills) / calendars.FULL,
        }  # fmt: skip
        if isinstance(seen, Appeals):
            values["owed_defenders"] = seen.position().brigade.missing
    return _vector(SEAT_FEATURES, values)


def move_features(seen: Calendar, answer: Answer) -> np.ndarray:
    """Return the `MOVE_FEATURES` of an answer. The changes by a summit's motion are means over its adoption and rejection."""
    if isinstance(seen, Appeals):
        return _features_of_preview(seen, answer)
    before, outcomes, passes = seen.outlook(), seen.outcomes(), answer.passes
    rebuff = min(outcomes.office, float(seen.game.setting.parameters["calendar_rebuff"][0]))
    rejected = next((one for one in seen.answers() if one.id == "summit:nothing"), answer)
    cases = ((passes, answer.after.troops), (1.0 - passes, rejected.after.troops))
    factor = sum(chance * log((troops + FLOOR) / (before.troops + FLOOR)) for chance, troops in cases)
    values = {
        "chance": passes, "troops": sum(chance * troops for chance, troops in cases) - before.troops,
        "troops_factor": factor / log(1.0 + 1.0 / FLOOR),
        "office": (passes * (answer.outcomes.office - outcomes.office) - (1.0 - passes) * rebuff) / calendars.FULL,
        "independence": passes * (answer.outcomes.independence - outcomes.independence) / calendars.FULL,
    }  # fmt: skip
    member = answer.order.whom
    if answer.order.kind == "phone" and member:
        values["defenders"] = -seen.phone_bill(member).troops
    elif answer.order.kind == "summit" and answer.subject:
        values["defenders"] = -passes * seen.entry.motions[answer.subject].bill.troops
    elif answer.order.option in ("pledge", "keep"):
        ask = next(one for one in seen.asks() if one.id == answer.subject)
        member = ask.entry.holder
        bill = ask.bill
        values |= {"offends": float(ask.entry.offends is not None), "conflicts": float(bool(ask.conflicts))}
        if answer.order.option == "keep":
            values["defenders"] = -bill.troops
        else:
            owed = {"owed_office": bill.office / calendars.FULL, "owed_independence": bill.independence / calendars.FULL}
            values |= {**owed, "owed_defenders": bill.troops}
    if member in before.odds:
        odds, relation = before.odds[member], seen.allies()[member].relation
        values |= {"ally_yes": odds.yes, "ally_no": odds.no, "is_friend": float(relation == "friend")}
    return _vector(MOVE_FEATURES, values)


def _features_of_preview(seen: Appeals, answer: Answer) -> np.ndarray:
    """Return the `MOVE_FEATURES` of an answer in a calendar of appeals, as means over the council's answers."""
    before, preview, values = seen.position(), seen.previews()[answer.id], dict.fromkeys(MOVE_FEATURES, 0.0)
    for after in preview.cases:
        values["troops"] += after.chance * (after.help - before.help)
        values["troops_factor"] += after.chance * log((after.help + FLOOR) / (before.help + FLOOR)) / log(1.0 + 1.0 / FLOOR)
        values["office"] += after.chance * (after.outcomes.office - before.outcomes.office) / calendars.FULL
        values["independence"] += after.chance * (after.outcomes.independence - before.outcomes.independence) / calendars.FULL
        values["defenders"] += after.chance * (before.brigade.missing - after.brigade.missing)
    member, option = answer.order.whom, answer.order.option
    if answer.order.kind == "vote":
        appeal = seen.appeals()[-1]
        member, values["offends"] = appeal.host, float(option == "yes" and bool(appeal.objector))
    values["chance"], values["conflicts"] = (
        preview.passes,
        float(bool(before.brigade.host) and option in ("yes", "pledge", "recall")),
    )
    if member in before.odds:
        values |= {"ally_yes": before.odds[member].yes, "ally_no": before.odds[member].no}
    return _vector(MOVE_FEATURES, values)


def _vector(names: tuple[str, ...], values: dict[str, float]) -> np.ndarray:
    return np.array([values.get(name, 0.0) for name in names], np.float32).clip(-1.0, 1.0)
