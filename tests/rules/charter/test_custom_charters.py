"""An alliance written by cases lives by its own law: who decides, who moves, who sits, what is done to a government."""

import numpy as np
import pytest

from sim.rules.engine.run import Run
from sim.rules.orders.order_log import Desk, Orders
from sim.rules.vocab import kinds
from sim.scenario.build import build
from sim.scenario.load import load_text

CHARTER = """
      articles: {use_of_force: Mechanism 10, breach: Protocol 45, sanctions: Protocol 45, secretary: Mechanism 15}
      ladder: [consultation, statement, mediation, travel_ban, trade_ban, suspension, mission, force]
      in_case_of: {attack: force, revolt: {may: force, by: members}, terror: mediation, breach: suspension, disaster: mission}
      votes: {default: {rule: 2/3, by: council}, accession: consensus}
      organs: {council: {seats: 2, months: 12}, secretary: {may: [mediation]}, chair: {months: 12}}
      open_to: [ESK]
"""


def world(charter=CHARTER, events=""):
    """The tutorial's states under another law, without its story."""
    text = f"""
format: 2
id: other-law
title: Another law
extends: tutorial
replace: [organisations.COMPACT.charter]
organisations:
  COMPACT:
    charter:{charter}
events:
  trial: {{at: 2000-10-02, do: [message: {{text: The law is tried}}]}}
{events}"""
    return build(load_text(text))


def lived(start, seed=1):
    """The run at its end with the rulings of the organisation in focus."""
    run = Run(start, seed)
    _, rulings = run.finish()
    assert run.fault is None
    return run, [one for one in rulings if one.ruling.organisation == 0]


def choices(ruling, start):
    """Who voted what."""
    cast = [(place, int(vote["choice"])) for place, vote in enumerate(ruling.votes)]
    return {start.names.states[place]: kinds.CHOICES[choice] for place, choice in cast if choice}


def test_a_small_council_decides_and_all_where_the_case_says_so():
    crises = """
  quake: {at: 2000-11-05, crisis: {kind: disaster, target: COS, intensity: 0.9, decay: 0.0}}
  riot: {at: 2000-12-05, crisis: {kind: unrest, target: VAL, intensity: 0.9, decay: 0.0}}
"""
    start = world(events=crises)
    _, rulings = lived(start)
    voted = [one for one in rulings if one.ruling.event >= 0 and choices(one, start)]
    by_event = {start.names.events[one.ruling.event]: one for one in voted}
    assert len(choices(by_event["quake"], start)) == 2, "the council of two"
    assert len(choices(by_event["riot"], start)) == 4, "all members"


def ruling_on(run, matter):
    """The next ruling on a matter, on the morning after it."""
    while run.day <= run.last_day:
        for part in run.live(run.day + 1):
            for one in part.rulings:
                if one.ruling.matter == matter:
                    return one
    raise AssertionError("nothing of the kind was decided")


def test_a_ban_is_pressure_by_all_who_are_bound_and_its_target_has_no_vote():
    motion = "  ban: {at: 2000-11-05, do: [propose: {organisation: COMPACT, by: BRE, measure: trade_ban, about: DUN}]}\n"
    start = world(CHARTER.replace("by: council", "by: members"), motion)
    names, run = start.names, Run(start, 1)
    before = run.space.world.pairs["pressure"][names.state("DUN")].copy()
    ruling = ruling_on(run, kinds.SANCTIONS)
    assert choices(ruling, start)["DUN"] == "barred" and ruling.ruling.verdict == kinds.ADOPTED
    after = run.space.world.pairs["pressure"][names.state("DUN")]
    members = [names.state(one) for one in ("BRE", "VAL", "COS")]
    assert (after[members] < before[members]).all()
    assert np.array_equal(np.delete(after, members), np.delete(before, members))


def test_suspension_is_a_measure_and_takes_the_seat():
    motion = "  out: {at: 2000-11-05, do: [propose: {organisation: COMPACT, by: BRE, measure: suspension, about: DUN}]}\n"
    start = world(events=motion)
    run, rulings = lived(start)
    (ruling,) = [one for one in rulings if one.ruling.matter == kinds.SUSPENDING]
    adopted = ruling.ruling.verdict == kinds.ADOPTED
    assert (run.space.world.seats["status"][0, start.names.state("DUN")] == kinds.SUSPENDED) == adopted
    assert start.names.article(0, int(ruling.ruling.article), int(ruling.ruling.day)) == "Protocol 45"


def test_what_is_not_on_the_ladder_cannot_be_voted():
    motion = "  out: {at: 2000-11-05, do: [propose: {organisation: COMPACT, by: BRE, measure: expulsion, about: DUN}]}\n"
    _, rulings = lived(world(events=motion))
    (ruling,) = [one for one in rulings if one.ruling.matter == kinds.SUSPENDING]
    assert kinds.REASONS[ruling.ruling.reason] == "no such instrument"


def test_the_leading_power_may_decide_alone():
    charter = CHARTER.replace("{rule: 2/3, by: council}", "leader")
    motion = "  out: {at: 2000-11-05, do: [propose: {organisation: COMPACT, by: VAL, measure: suspension, about: DUN}]}\n"
    start = world(charter, motion)
    for seed in range(1, 6):
        _, rulings = lived(start, seed)
        (ruling,) = [one for one in rulings if one.ruling.matter == kinds.SUSPENDING]
        assert (ruling.ruling.verdict == kinds.ADOPTED) == (choices(ruling, start)["BRE"] == "yes")


def test_seats_of_a_council_go_round():
    start = world()
    run, sat = Run(start, 1), set()
    while run.day <= run.last_day:
        sitting = np.flatnonzero(run.space.world.seats["sits_in"][0] & 1)
        assert len(sitting) == 2
        sat.update(sitting.tolist())
        for _ in run.live(run.day + 60):
            pass
    assert len(sat) >= 3


def test_who_always_sits_in_a_council_sits_there_from_the_first_day():
    """The chair is not the first member of the table; who has frozen its part takes no seat."""
    start = world(CHARTER.replace("seats: 2,", "seats: 1, always: [chair],"))
    chair = start.names.state("COS")
    assert np.flatnonzero(start.space.world.seats["sits_in"][0] & 1).tolist() == [chair]
    everybody = world(CHARTER.replace("seats: 2,", "seats: 6,"))
    assert everybody.space.world.seats["sits_in"][0, start.names.state("DUN")] == 0


def test_an_office_speaks_where_nobody_asks():
    charter = CHARTER.replace("terror: mediation", "terror: statement").replace("may: [mediation]", "may: [statement]")
    bombs = "  bombs: {at: 2000-10-05, crisis: {kind: terror, target: VAL, intensity: 0.2, decay: 0.0}}\n"
    start = world(charter, f"{bombs}parameters: {{appeal_habit: -5, appeal_need: 0, voice_habit: 3}}\n")
    ruling = ruling_on(Run(start, 1), kinds.DECLARATION)
    assert kinds.INSTRUMENTS[ruling.ruling.instrument] == "statement" and ruling.ruling.verdict == kinds.ADOPTED
    assert not choices(ruling, start), "it needs no vote"
    assert start.names.article(0, int(ruling.ruling.article), int(ruling.ruling.day)) == "Mechanism 15"


@pytest.mark.parametrize(
    ("state", "move", "why"), [("VAL", "give_notice", "unknown to the charter"), ("FOY", "apply", "not open to this state")]
)
def test_who_may_come_and_go(state, move, why):
    start = world()
    run = Run(start, 1)
    desk = Desk(run.space, start.setting, start.names, Orders())
    refusal = desk.order(state, "membership", 0, move, organisation="COMPACT")
    assert refusal is not None and refusal.reason == why


def test_an_amendment_writes_what_it_changes_and_nothing_else():
    change = "  law: {at: 2000-11-05, do: [amend: {organisation: COMPACT, set: {in_case_of: {coup: force}, days: 9}}]}\n"
    start = world(events=change)
    run = Run(start, 1)
    before = run.space.world.powers.copy(), run.space.world.charters.copy()
    run.finish()
    powers, charters = run.space.world.powers, run.space.world.charters
    assert [tuple(place) for place in np.argwhere(powers["measures"] != before[0]["measures"])] == [(0, 10)]
    changed = [name for name in charters.dtype.names if (charters[name] != before[1][name]).any()]
    assert changed == ["days"] and charters["days"][0] == 9.0
