"""Members' interest in an amendment depends on its direction."""

from small_world import make

from sim.rules.compiler import call
from sim.rules.judgement.interests import clause_interest
from sim.rules.vocab import kinds
from sim.rules.world.law import NUMBER


def test_a_ban_on_other_alliances_suits_the_leader_and_costs_members_with_outside_ties():
    small = make()
    world, setting = small.world, small.setting
    world.organisations["leading"][0], world.charters["other_alliances"][0] = 0, kinds.NOT_AGAINST_MEMBERS
    world.seats["status"][0, :3] = kinds.MEMBER
    world.states["outside_patron"][1:3] = 0.0, 0.8

    def interests(value):
        return [call(clause_interest, world, setting, 0, state, NUMBER["other_alliances"], float(value)) for state in range(3)]

    leader, loyal, courted = interests(kinds.NO_OTHER_ALLIANCE)
    assert leader > 0.0 == loyal > courted
    leader, loyal, courted = interests(kinds.ANY_ALLIANCE)
    assert leader < 0.0 < courted and loyal < courted
