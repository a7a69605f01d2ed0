"""Budget.

24.1 The members pay the budget of the organisation in shares that the council has approved.
24.2 A year's dues are settled on the following 1 January; the amount paid is recorded as a share of the total.
24.3 A member that does not pay is in arrears by a year for each year.
24.4 The budget has no deficit, each member pays its own delegates, and (2010) extra-budgetary funds other than loans are allowed.
     Not modelled: only whether dues are paid matters here.

Source: Charter, Article 24; shares in the record; budget of about 532 million rubles in 2024 (parameter
`organisation_budget`).
"""

from sim.rules.charter.charter_25_arrears import judge_arrears
from sim.rules.compiler import rule
from sim.rules.vocab.arithmetic import ratio
from sim.rules.world.queries import in_force, is_member


@rule
def collect_dues(world, setting, organisation):
    """Settle the dues of the year that has ended. Clauses 24.1, 24.2, 24.3."""
    if not in_force(world, organisation):
        return
    whole, paid = 0.0, 0.0
    for state in range(world.states.shape[0]):
        seat = world.seats[organisation, state]
        if is_member(world, organisation, state) and seat.dues_share > 0.0:
            whole += seat.dues_share
            if seat.pays == 1:
                paid += seat.dues_share
                dues = seat.dues_share * setting.parameters[0].organisation_budget
                world.states[state].treasury = max(0.0, world.states[state].treasury - dues)
            else:
                seat.arrears += 1.0
            judge_arrears(world, organisation, state)
    if whole > 0.0:
        world.organisations[organisation].budget_paid = ratio(paid, whole)
