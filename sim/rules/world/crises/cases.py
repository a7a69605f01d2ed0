"""The legal case of a crisis. The law applies it, and governments know it when they choose what to ask for."""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds, law
from sim.rules.world.queries import is_member, power_in
from sim.rules.world.row_types import WorldRows

OF_KIND = (
    law.NO_FUNCTION, law.ATTACK, law.ATTACK, law.REVOLT, law.REVOLT, law.TERROR, law.TRAFFICKING, law.DISASTER, law.PRESSURE,
    law.COUP, law.ATROCITIES,
)  # fmt: skip
"""The default legal case for each kind of crisis (`kinds.CRISIS_KINDS`)."""


@rule
def case_of(world: WorldRows, organisation: int, crisis: int) -> int:
    """Return the legal case (a legal function, 1 to 13) of a crisis for an organisation, as the facts or its ruling have it."""
    record = world.crises[crisis]
    if record.aggressor >= 0 and record.aggressor != record.target and is_member(world, organisation, record.aggressor):
        if is_member(world, organisation, record.target):
            return law.QUARREL
    case, is_upheld = OF_KIND[record.kind], record.ruling == law.UPHELD and record.organisation == organisation
    if case == law.ATTACK and record.delimited == 0 and not is_upheld:
        return law.BORDER
    if (case == law.REVOLT or case == law.TERROR) and (is_upheld or record.external >= world.charters[organisation].evidence):
        return law.MEDDLING
    return case


@rule
def graver_case(world: WorldRows, organisation: int, crisis: int) -> int:
    """Return the case that an organisation's council could rule a crisis to be, or 0 if its case is not contestable."""
    case = case_of(world, organisation, crisis)
    return law.GRAVER_CASE[case] if (world.charters[organisation].contestable >> (case - 1)) & 1 == 1 else law.NO_FUNCTION


@rule
def measures_in_crisis(world: WorldRows, organisation: int, crisis: int) -> tuple[int, int]:
    """Return bit masks of the measures that a charter allows in a crisis: as it is, and as the council could rule it."""
    lawful = world.powers[organisation, power_in(world, organisation, case_of(world, organisation, crisis))].measures
    graver = graver_case(world, organisation, crisis)
    return lawful, world.powers[organisation, power_in(world, organisation, graver)].measures if graver != law.NO_FUNCTION else 0


@rule
def is_futile(kind: int, measure: int) -> bool:
    """Return True for a mission with nothing to do. It observes two governments, or does police work against trafficking."""
    return measure == kinds.MISSION and kind != kinds.AGGRESSION and kind != kinds.BORDER_CLASH and kind != kinds.TRAFFICKING
