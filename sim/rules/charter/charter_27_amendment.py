"""Amendment.

27.1 Any member may propose to change the charter; the council decides, and the change is made by protocol (Treaty 9, Charter
     27).
27.2 A change takes effect when it is adopted.
27.3 The council may change its own procedure on each matter in the same way.
27.4 Protocols are ratified before they take effect. Not modelled: the two years to 2012 are left to dated facts of a
     scenario.

What is changed is one clause of the charter, or one that the scenario declares.
Source: Treaty, Article 9; Charter, Article 27; protocols of 10 December 2010 and 8 November 2018.
"""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds, law
from sim.rules.world.law import CLAUSES, FIRST_DECLARED, amend


@rule
def amendment_refusal(world, organisation, clause):
    """Return (reason, article) if no clause with this number exists to amend, else zeros. Clause 27.1."""
    index = clause - FIRST_DECLARED
    is_declared = 0 <= index < world.clauses.shape[0] and world.clauses[index].organisation == organisation
    if not is_declared and (clause < 0 or clause >= CLAUSES):
        return kinds.UNKNOWN_TO_THE_CHARTER, law.AMENDMENT
    return kinds.NO_REASON, law.NO_FUNCTION


@rule
def set_charter_field(world, organisation, field, value):
    """Give one clause of the charter or of the council's procedure a new value from today on. Clauses 27.1, 27.2, 27.3."""
    amend(world, organisation, field, value)
