"""What stays of a fight, each mark by its sign and size; whose patience ends; how a beaten group grows back."""

import numpy as np
import pytest
from small_world import Small, make

from sim.rules.compiler import call
from sim.rules.fights import allied_forces, consequences, setup
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.pools import open_crisis, open_deployment
from sim.scenario.tables.world import AS_DATED

pytestmark = pytest.mark.extended  # with an empty cache, these rules take long to compile

ARM, AZE, BLR, RUS = 0, 1, 2, 5
"""Places in `small_world.STATES`."""


def fought(outcome: int, status: int = words.LOST, winner: int = AZE, ends: int = words.RUNNING) -> Small:
    """A war on ARM over one town, which goes with the first piece of the map, as it has just ended."""
    small = make()
    world = small.world
    call(open_crisis, world, kinds.AGGRESSION, ARM, winner, 1.0, 1.0, 0.9, 1, 1, NEVER, 0.0, -1, -1, 7)
    world.crises["ground"][0], world.pieces["control"], world.disputes["since"] = 0, AS_DATED, NEVER
    small.setting.ground_places["status"] = words.HELD
    contest, town = world.theatres[0], world.theatre_places[0, 0]
    contest.crisis, contest.outcome, contest.ends = world.crises["serial"][0], outcome, ends
    contest.event, contest.level, contest.fire, contest.taken = -1, 1.0, 1.0, 0.5 * (words.HELD - status)
    town.kind, town.worth, town.wanted, town.status, town.piece = words.PLACE_KINDS.index("town"), 1.0, 1, status, 0
    world.theatre_sides["state"][0], world.theatre_sides["actor"][0] = (ARM, winner), -1
    world.formations["owner"][0] = -1
    return small


def marked(small: Small) -> Small:
    """The same world with all that stays of the fight."""
    call(consequences.apply_theatre_consequences, small.world, small.setting, 0, small.world.crises[0])
    return small


def told(small: Small, kind: int) -> list[int]:
    """Of whom the chronicle tells such a thing."""
    rows = small.world.chronicle[: int(small.world.now["chronicle_written"][0])]
    return rows["who"][rows["kind"] == kind].tolist()


def number(small: Small, name: str) -> float:
    return float(small.setting.parameters[name][0])


@pytest.mark.parametrize(
    ("outcome", "name", "sign"),
    [(words.HELD_OUT, "mark_held", 1), (words.SETTLED, "mark_settled", 1), (words.TERRITORY_LOST, "mark_lost", -1)],
)
def test_a_government_stands_firmer_or_weaker_by_how_it_ended(outcome, name, sign):
    small = marked(fought(outcome))
    assert small.world.states["stability"][ARM] == pytest.approx(0.5 + sign * number(small, name))


@pytest.mark.parametrize(("status", "part"), [(words.CONTESTED, 1 / 3), (words.LOST, 2 / 3)])
def test_people_who_fled_cost_stability(status, part):
    small = fought(words.FROZEN_LINE, status)
    small.world.theatre_places["inhabitants"][0, 0], small.world.theatre_places["people"][0, 0] = 1e6, 1.0
    assert marked(small).world.states["stability"][ARM] == pytest.approx(0.5 - number(small, "mark_fled") * part / 10)


@pytest.mark.parametrize(
    ("outcome", "status", "winner", "ends", "holder", "is_told"),
    [
        (words.FROZEN_LINE, words.LOST, AZE, words.RUNNING, AZE, True),
        (words.FROZEN_LINE, words.LOST, -1, words.RUNNING, -1, True),
        (words.FROZEN_LINE, words.CONTESTED, AZE, words.RUNNING, ARM, False),
        (words.TERRITORY_LOST, words.HELD, AZE, words.RUNNING, AZE, True),
        (words.TERRITORY_LOST, words.LOST, AZE, words.TERRITORY_LOST, AZE, True),
        (words.TERRITORY_LOST, words.HELD, AZE, words.TERRITORY_LOST, AS_DATED, False),
        (words.HELD_OUT, words.LOST, AZE, words.RUNNING, ARM, False),
        (words.HELD_OUT, words.LOST, AZE, words.HELD_OUT, AS_DATED, False),
        (words.GOVERNMENT_FALLEN, words.LOST, AZE, words.RUNNING, AS_DATED, False),
    ],
)
def test_a_piece_of_the_map_goes_to_who_has_its_place_in_the_end(outcome, status, winner, ends, holder, is_told):
    small = fought(outcome, status, winner, ends)
    small.world.pieces["owner"] = ARM
    assert (marked(small).world.pieces["control"][0], small.world.pieces["owner"][0]) == (holder, ARM)
    assert told(small, kinds.E_LAND) == [holder] * is_told


@pytest.mark.parametrize(("outcome", "holder"), [(words.FROZEN_LINE, AS_DATED), (words.HELD_OUT, ARM)])
def test_rebels_who_keep_what_they_had_change_nothing_and_land_won_back_is_told(outcome, holder):
    small = fought(outcome, winner=-1)
    small.setting.ground_places["status"] = words.LOST
    assert marked(small).world.pieces["control"][0] == holder
    assert told(small, kinds.E_LAND) == [ARM] * (holder == ARM)


@pytest.mark.parametrize(
    ("outcome", "winner", "sponsor", "piece", "stays"),
    [
        (words.TERRITORY_LOST, AZE, -1, 0, False),
        (words.TERRITORY_LOST, AZE, -1, -1, True),
        (words.TERRITORY_LOST, RUS, -1, 0, True),
        (words.HELD_OUT, AZE, -1, 0, True),
        (words.FROZEN_LINE, -1, RUS, 0, True),
        (words.FROZEN_LINE, -1, AZE, 0, False),
        (words.FROZEN_LINE, -1, -1, 0, False),
    ],
)
def test_a_base_on_land_that_is_lost_stays_if_its_holder_has_the_say_there(outcome, winner, sponsor, piece, stays):
    small = fought(outcome, winner=winner)
    world = small.world
    world.bases["piece"], world.theatre_sides["actor"][0, 1], world.actors["sponsor"][0] = -1, 0 if winner < 0 else -1, sponsor
    base = world.bases[0]
    base.host, base.holder, base.piece, base.status = ARM, RUS, piece, kinds.BASE_OPEN
    assert (marked(small).world.bases["status"][0] == kinds.BASE_OPEN) == stays
    assert told(small, kinds.E_BASE_CLOSED) == [ARM] * (not stays)


@pytest.mark.parametrize(("host", "stays"), [(AZE, False), (ARM, True)])
def test_who_wins_land_back_closes_the_bases_that_others_have_let_in(host, stays):
    small = fought(words.HELD_OUT)
    small.setting.ground_places["status"], small.world.bases["piece"] = words.LOST, -1
    base = small.world.bases[0]
    base.host, base.holder, base.piece, base.status = host, RUS, 0, kinds.BASE_OPEN
    assert (marked(small).world.bases["status"][0] == kinds.BASE_OPEN) == stays


@pytest.mark.parametrize("declared", [None, -1000, 1000], ids=["none", "over", "to come"])
def test_land_taken_by_force_leaves_one_open_dispute(declared):
    small = fought(words.FROZEN_LINE)
    rows, today = small.world.disputes, small.world.now["day"][0]
    if declared is not None:
        row = rows[1]
        row.first, row.second, row.since, row.until, row.severity, row.delimited = (
            AZE,
            ARM,
            today + declared,
            today + declared,
            3,
            1,
        )
    marked(marked(small))
    (left,) = rows[rows["first"] >= 0]
    assert {left["first"], left["second"]} == {ARM, AZE} and left["since"] <= today and left["until"] == NEVER
    assert (left["delimited"], left["tension"]) == (0, number(small, "mark_tension"))
    assert left["severity"] == (3 if declared else number(small, "mark_severity"))


def test_a_settlement_halves_what_both_held_against_each_other():
    small = fought(words.SETTLED)
    grievance = small.world.pairs["grievance"]
    grievance[ARM, AZE], grievance[AZE, ARM] = 0.6, 0.2
    marked(small)
    assert (grievance[ARM, AZE], grievance[AZE, ARM]) == (0.3, 0.1) and (small.world.disputes["first"] < 0).all()


def leaders_lost(outcome: int, ends: int = words.RUNNING, played: int = 0) -> float:
    """The share of seeds under which ARM has a new leader after such an end."""
    small, seeds = fought(outcome, ends=ends), range(1, 201)
    small.world.states["played"][ARM] = played
    for seed in seeds:
        small.world.now["seed"] = np.uint64(seed)
        marked(small)
    return len(told(small, kinds.E_LEADER)) / len(seeds)


def test_who_gives_up_land_may_lose_his_office_unless_the_record_says_who_governs():
    assert leaders_lost(words.TERRITORY_LOST) == pytest.approx(number(make(), "mark_ousted"), abs=0.1)
    assert leaders_lost(words.TERRITORY_LOST, ends=words.TERRITORY_LOST) == 0.0
    assert leaders_lost(words.TERRITORY_LOST, played=1) == leaders_lost(words.TERRITORY_LOST)
    assert leaders_lost(words.FROZEN_LINE) == 0.0


def test_a_new_government_is_near_to_who_backed_it_and_cool_to_who_backed_the_old():
    small = fought(words.GOVERNMENT_FALLEN)
    guest = small.world.formations[0, words.FIRST[2]]
    guest.owner, guest.men, guest.side = RUS, 500.0, words.HOLDER
    affinity, size = marked(small).world.pairs["affinity"], number(small, "mark_affinity")
    assert (affinity[ARM, AZE], affinity[ARM, RUS]) == pytest.approx((size, -size)) and told(small, kinds.E_LEADER) == [ARM]


@pytest.mark.parametrize(
    ("granted", "outcome", "belief", "grievance"),
    [(kinds.PEACEKEEPERS, words.HELD_OUT, 1, 0), (kinds.PEACEKEEPERS, words.TERRITORY_LOST, -1, 0),
     (kinds.STATEMENT, words.TERRITORY_LOST, 0, 1)],
)  # fmt: skip
def test_an_alliance_is_judged_by_what_came_of_its_answer(granted, outcome, belief, grievance):
    small = fought(outcome)
    crisis = small.world.crises[0]
    crisis.organisation, crisis.appeals, crisis.granted = 0, 1, granted
    world = marked(small).world
    assert world.organisations["credibility"][0] == pytest.approx(0.5 + belief * number(small, "mark_credibility"))
    assert world.seats["grievance"][0, ARM] == pytest.approx(grievance * number(small, "mark_grievance"))


@pytest.mark.parametrize(("refuge", "outcome"), [(-1, words.HELD_OUT), (AZE, words.HELD_OUT), (-1, words.SETTLED)])
def test_a_group_keeps_its_losses_but_for_a_refuge_and_is_gone_with_its_peace(refuge, outcome):
    small = fought(outcome, winner=-1)
    group, side = small.world.actors[0], small.world.theatre_sides[0, words.CHALLENGER]
    group.refuge, group.until, side.actor, side.start, side.men = refuge, NEVER, 0, 1000.0, 50.0
    marked(small)
    assert group.men == (1000.0 * number(small, "mark_sheltered") if refuge >= 0 else 50.0)
    assert (group.until == NEVER) == (outcome == words.HELD_OUT)


@pytest.mark.parametrize(("sponsor", "months", "men"), [(-1, 10, 300.0), (AZE, 10, 500.0), (AZE, 100, 1000.0)])
def test_a_beaten_group_grows_back_faster_while_it_is_paid_and_never_beyond_its_strength(sponsor, months, men):
    world = make().world
    group = world.actors[0]
    group.sponsor, group.men, group.strength, group.last = sponsor, 200.0, 1000.0, world.now["day"][0] - months * setup.MONTH
    assert call(setup.muster, world, 0) == pytest.approx(men)


@pytest.mark.parametrize(
    ("democracy", "tie", "dead", "leaves"),
    [(0.5, 0.0, 90, False), (0.5, 0.0, 110, True), (0.1, 0.0, 110, False), (0.5, 0.5, 190, False), (0.5, 0.5, 210, True)],
)
def test_a_government_brings_its_soldiers_home_when_a_tenth_has_died_and_later_if_unfree_or_with_a_stake(
    democracy, tie, dead, leaves
):
    small = fought(words.RUNNING)
    dead *= small.setting.parameters["war_losses"][0]  # a war between armies is expected to cost so much more
    world, left, state = small.world, 1000.0 - dead, BLR
    force = call(open_deployment, world, 0, kinds.PEACEKEEPERS, world.crises["serial"][0], -1, ARM, 0, 1000.0, 60.0, 7)
    guest = world.formations[0, words.FIRST[2]]
    guest.owner, guest.deployment, guest.men, guest.lost = state, world.deployments["serial"][force], left, dead
    world.states["democracy"][state], world.organisations["credibility"][0] = democracy, 0.0
    world.pairs["dependence"][ARM, state], world.pairs["dependence"][state, ARM] = tie, 0.0
    world.contingents["troops"][force, state] = world.deployments["troops"][force] = world.states["troops_abroad"][state] = left
    call(allied_forces.lose_patience, world, small.setting, 0)
    assert told(small, kinds.E_BROUGHT_HOME) == [state] * leaves
    there = {guest.men, world.contingents["troops"][force, state], world.deployments["troops"][force]}
    assert there | {world.states["troops_abroad"][state]} == {0.0 if leaves else left}
