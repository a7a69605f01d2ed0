"""Bases on foreign land open and close: by their dates, by an event, or with the land that they stand on."""

from sim.compiler import rule
from sim.words import kinds
from sim.world.chronicle import tell


@rule
def set_base(world, base, status):
    """A base is open or closed from today (`kinds.BASE_OPEN`, `kinds.BASE_CLOSED`), which is told if it is news."""
    record = world.bases[base]
    if record.status == status:
        return
    record.status = status
    told = kinds.E_BASE_OPENED if status == kinds.BASE_OPEN else kinds.E_BASE_CLOSED
    holder, organisation = record.holder, -1
    if holder < -1:
        holder, organisation = -1, -2 - holder
    tell(world, told, who=record.host, whom=holder, organisation=organisation, subject=base, value=record.personnel)


@rule
def clear_bases(world, piece, master):
    """A piece of the map has a new master (a state, or -1): a base on it stays only if that is its holder or its host.

    Of rebels the master is their sponsor: so Russia kept Gudauta under the Abkhaz whom it backed.
    """
    for base in range(world.bases.shape[0]):
        record = world.bases[base]
        if record.piece == piece and record.status == kinds.BASE_OPEN and master != record.holder and master != record.host:
            set_base(world, base, kinds.BASE_CLOSED)
