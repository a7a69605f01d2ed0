"""Word the rule by which the organisation in focus decides on troops, with the amendments that the scenario may make."""

from datetime import date

import numpy as np

from sim.rules.vocab import kinds
from sim.rules.vocab.number_format import percent
from sim.scenario.build import Start
from sim.scenario.merging.voting import AMENDMENT
from sim.scenario.models.amendments import charter_on
from sim.scenario.models.charters import amended
from sim.scenario.models.effects import bodies
from sim.scenario.models.effects.organisations import Amend, ProposeAmendment
from sim.scenario.tables.law import law_of

RULES = (
    "consensus",
    "unanimity",
    "a simple majority",
    "a majority of {}",
    "a weighted majority of {}",
    "the leading power decides",
    *(f"a majority with {{}} of the {base}" for base in ("population", "GDP", "armed forces", "weight")),
)
"""A name for each of `kinds.DECISION_RULES`."""
DISSENT = ("", " minus one", " minus two")


def voting_sentence(start: Start) -> str:
    """Return a sentence that is true of every run: any amendment may fail to happen."""
    scenario, world = start.scenario, start.space.world
    focus, today = start.names.organisation(scenario.focus), date.fromordinal(int(world.now["day"][0]))
    has_veto = bool((world.seats["vetoes"][focus] >> kinds.USE_OF_FORCE & 1).any())
    first = _rule_name(world.charters[focus], world.procedures[focus], has_veto)
    later: list[tuple[str, date | None]] = []
    for name, event in scenario.events.items():
        for body in bodies(event.do):
            if (
                isinstance(body, Amend | ProposeAmendment)
                and body.organisation == scenario.focus
                and (event.at or today) >= today
            ):
                rows = law_of(amended(charter_on(scenario, scenario.focus, event.at or today), body.set), start.names)
                later.append((_rule_name(rows.charter[0], rows.procedures, has_veto), event.at))
                first = later[-1][0] if name == AMENDMENT else first  # it is certain, and comes before any vote
    others = {name for name, _ in later} - {first}
    if not others:
        return f"Voting rule on troops: {first}."
    if len(others) > 1:
        return f"Voting rule on troops: {first}, unless it is amended."
    [other] = others
    days = [day for name, day in later if name == other]
    year = f" in {min(filter(None, days)).year}" if all(days) else ""
    return f"Voting rule on troops: {first}, or {other} once amended{year}."


def _rule_name(charter: np.record, procedures: np.ndarray, has_veto: bool) -> str:
    row = procedures[kinds.USE_OF_FORCE]
    name = RULES[row["rule"]].format("two thirds" if abs(row["majority"] - 2 / 3) < 1e-3 else percent(float(row["majority"])))
    if row["rule"] == kinds.CONSENSUS:
        return name + DISSENT[charter["dissent"]]
    is_ballot = kinds.UNANIMITY < row["rule"] != kinds.LEADING_POWER
    return f"{name} with a veto" if is_ballot and (has_veto or row["veto"] >= 0 or row["great_powers_veto"]) else name
