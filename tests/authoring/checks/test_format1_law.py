"""The law of format 1 asked beside what `upgrade` makes of it: about every crisis that can be described, both answer alike.

The old law lives on here alone: whether it allowed an instrument, worked out from the keys of a charter of format 1.
"""

from itertools import product
from typing import Any, NamedTuple

import numpy as np
import pytest
from small_world import give_law, make

from sim.rules.charter.powers import measure_refusal
from sim.rules.compiler import call, rule
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.pools import open_crisis
from sim.scenario.migration.format1_law import DEFAULTS, SHORT, TASK, full, written
from sim.scenario.models.charters import Charter

pytestmark = pytest.mark.extended

INSTRUMENTS = kinds.HELP[1:]
ALL = [*INSTRUMENTS]
TASKS = ["repel_aggression", "counter_terror", "crime_and_drugs", "disaster_relief", "guard"]
CHARTERS: dict[str, dict[str, Any]] = {
    "the treaty of 1992": {"instruments": ["consultation", "statement", "mission", "material_aid", "collective_defence"]},
    "with all forces": {"instruments": ALL, "tasks": TASKS[:4]},
    "as amended in 2010": {"instruments": ALL, "tasks": TASKS, "scope": ["external", "internal"], "stability_threats": True,
                           "partners_known": True},
    "a union with peacekeepers": {"instruments": ALL[:5], "scope": ["external", "internal"], "collective_defence": False,
                                  "external_evidence": 0.0},
    "one without border incidents": {"instruments": ALL, "border_incidents_excluded": False, "request_needed": False},
    "a forum": {"instruments": ["statement"], "collective_defence": False, "observers_known": False, "suspension_known": False},
}  # fmt: skip


APART = {
    *((kind, "member", "mission") for kind in ("unrest", "insurgency", "terror")),
    *(("unrest", side, "force") for side in ("", "outsider")),
}
"""Where a fellow member is named behind trouble at home, it is a quarrel, and open to a mission; where a foreign hand is shown,
the force may be sent against unrest as it may against terror."""


class Facts(NamedTuple):
    """What is asked of both laws."""

    status: int
    kind: int
    side: int
    """Who is behind it: 0 nobody, 1 an outsider, 2 a fellow member."""
    delimited: int
    on_land: int
    outside_hand: int
    asked: int
    mandated: int
    host_consents: int


STATUSES = (kinds.OUTSIDE, kinds.MEMBER, kinds.SUSPENDED, kinds.LEAVING, kinds.OBSERVER, kinds.PARTNER)
QUESTIONS = [Facts(*one) for one in product(STATUSES, range(1, 9), range(3), *[(0, 1)] * 6)]


def allowed_before(charter: dict[str, Any], facts: Facts, instrument: str) -> bool:
    """Whether the law of format 1 allowed an instrument."""
    member = facts.status in (kinds.MEMBER, kinds.LEAVING)
    friend = {kinds.OBSERVER: 3, kinds.PARTNER: 4}.get(facts.status, 0)  # up to which instrument it might ask
    rank = kinds.INSTRUMENTS.index(instrument)
    kind = kinds.CRISIS_KINDS[facts.kind]
    between_states = kind in ("aggression", "border_clash")
    at_home = kind in ("unrest", "insurgency", "terror")
    internal = at_home and not (facts.outside_hand or charter["external_evidence"] == 0.0)
    quarrel = charter["members_attack_excluded"] and member and facts.side == 2
    off_land = not facts.on_land or not (member or facts.status == kinds.SUSPENDED)
    known = instrument in charter["instruments"] or instrument == "consultation"
    known = known and (charter["collective_defence"] or instrument != "collective_defence")
    if facts.status == kinds.SUSPENDED or not known:
        return False
    if instrument == "peacekeepers" and off_land:
        return bool(facts.host_consents and (facts.mandated or not charter["mandate_off_territory"]))
    if not (member or rank <= friend) or (rank >= kinds.MISSION and charter["request_needed"] and not facts.asked):
        return False
    if rank < kinds.PEACEKEEPERS:
        closed = instrument == "mission" and internal and not charter["stability_threats"]
        return not closed and not (instrument == "material_aid" and quarrel)
    barred = quarrel or (charter["border_incidents_excluded"] and between_states and not facts.delimited) or not facts.on_land
    no_attack = not (between_states or at_home)
    domestic = internal and ("internal" not in charter["scope"] or instrument == "collective_defence")
    if instrument == "rapid_reaction_force":
        case = {"aggression": "attack", "border_clash": "attack", "unrest": "revolt", "insurgency": "terror", "pressure": ""}
        if kind in ("terror", "trafficking", "disaster"):
            no_attack = domestic = False
        return not (barred or no_attack or domestic) and TASK.get(case.get(kind, kind)) in charter["tasks"]
    return not (barred or no_attack or domestic)


@rule
def ask(world, questions, outsider, member, answers):
    """Write down which instruments the law allows in each crisis, a bit for each."""
    crisis = world.crises[0]
    for number in range(questions.shape[0]):
        asked = questions[number]
        world.seats[0, crisis.target].status = asked[0]
        crisis.kind = asked[1]
        crisis.aggressor = -1 if asked[2] == 0 else outsider if asked[2] == 1 else member
        crisis.delimited, crisis.treaty_territory = asked[3], asked[4]
        crisis.external = 1.0 if asked[5] == 1 else 0.0
        crisis.appeal = kinds.APPEAL_ASKED if asked[6] == 1 else kinds.APPEAL_NOT_ASKED
        crisis.mandated, crisis.host_consents = asked[7], asked[8]
        answers[number] = 0
        for instrument in range(1, 8):
            reason, _ = measure_refusal(world, 0, 0, instrument)
            if reason == kinds.NO_REASON:
                answers[number] |= 1 << instrument


@pytest.mark.parametrize("name", CHARTERS)
def test_old_and_new_law_answer_alike(name):
    """But for what `APART` names."""
    old = DEFAULTS | CHARTERS[name]
    small = make()
    give_law(small, 0, Charter.model_validate(written(full(old)) | {"arbiter": "UN"}))
    target = small.state("KGZ")
    call(open_crisis, small.world, kinds.AGGRESSION, target, -1, 0.5, 0.0, 0.5, 1, 1, NEVER, 0.1, -1, -1, 7)
    small.world.crises["organisation"][0] = 0
    answers = np.zeros(len(QUESTIONS), np.int64)
    call(ask, small.world, np.array(QUESTIONS, np.int64), small.state("USA"), small.state("TJK"), answers)
    apart = set()
    for facts, answer in zip(QUESTIONS, answers.tolist(), strict=True):
        friends = {kinds.OBSERVER: old["observers_known"], kinds.PARTNER: old["partners_known"]}
        if not friends.get(facts.status, True):
            continue  # nobody has a status that the charter does not know
        for instrument in INSTRUMENTS:
            if instrument == "peacekeepers" and facts.asked and not facts.host_consents:
                continue  # the old law asked a host for its consent to what it had asked for itself
            if allowed_before(old, facts, instrument) != bool(answer >> kinds.INSTRUMENTS.index(instrument) & 1):
                apart.add(
                    (kinds.CRISIS_KINDS[facts.kind], ("", "outsider", "member")[facts.side], SHORT.get(instrument, instrument))
                )
    assert apart <= APART, f"{len(apart - APART)} differences: {sorted(apart - APART)[:12]}"
