"""The use of force.

6.1 The use of the forces of the collective system is decided by the heads of state in council.
6.2 Outside the members' territory, forces are used only for international security and in strict accordance with the UN Charter:
    with a mandate of the arbiter, and as peacekeepers. (2010) The cases of Articles 2 and 4 are named as well.
6.3 The mandate is asked of the arbiter's own council, where each great power's no is a veto.
6.4 National laws are respected. Not modelled here: consent at home is part of each member's contribution (RR.3).

Source: Treaty of 1992, Article 6 (its first sentence is from general knowledge); protocol of 10 December 2010, as reported. That
only peacekeepers go outside member territory is practice: no other force was ever sent.
"""

from sim.rules.compiler import rule
from sim.rules.world.queries import belongs, in_force, member_count


@rule
def is_off_member_land(world, organisation, crisis):
    """Return True if troops for this crisis would be deployed outside member territory. Clause 6.2."""
    record = world.crises[crisis]
    if record.treaty_territory == 0:
        return True
    return not belongs(world, organisation, record.target)


@rule
def deciding_arbiter(world, organisation):
    """Return the organisation that can grant a mandate, or -1 if there is none able to decide. Clause 6.3."""
    arbiter = world.charters[organisation].arbiter
    if arbiter < 0 or arbiter == organisation or not in_force(world, arbiter) or member_count(world, arbiter) == 0:
        return -1
    return arbiter
