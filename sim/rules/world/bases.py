"""Open and close foreign bases, by date, by event, or when their territory changes hands."""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds
from sim.rules.world.chronicle import log_event


@rule
def set_base(world, base, status):
    """Set a base to `kinds.BASE_OPEN` or `kinds.BASE_CLOSED`, and log an event if it opens or was open."""
    record = world.bases[base]
    if record.status == status:
        return
    is_called_off = record.status == kinds.BASE_NOT_YET and status == kinds.BASE_CLOSED
    record.status = status
    if is_called_off:
        return
    told = kinds.E_BASE_OPENED if status == kinds.BASE_OPEN else kinds.E_BASE_CLOSED
    holder, organisation = record.holder, -1
    if holder < -1:
        holder, organisation = -1, -2 - holder
    log_event(world, told, who=record.host, whom=holder, organisation=organisation, subject=base, value=record.personnel)


@rule
def clear_bases(world, piece, master):
    """Close the bases on a map piece unless its new controller (`master`: a state or -1) is their holder or host.

    For rebels, the controller is their sponsor. Russia retained Gudauta in this way under the Abkhaz forces it backed.
    """
    for base in range(world.bases.shape[0]):
        record = world.bases[base]
        if record.piece == piece and record.status == kinds.BASE_OPEN and master != record.holder and master != record.host:
            set_base(world, base, kinds.BASE_CLOSED)
