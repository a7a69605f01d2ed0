"""Peacekeepers (agreement of 6 October 2007).

PK.1 On a member's territory: by decision of the council on the member's official request, for the duration of the mandate.
     Accepting an offer counts as a request (an assumption, based on Tajikistan in 1993 and Abkhazia in 1994).
PK.2 Elsewhere: only with a mandate of the arbiter (6.2), and
PK.3 only with the consent of the host state.
PK.4 Each member's contribution is voluntary.
PK.5 The arbiter is notified of each operation at once (4.9).
PK.6 (2021) One member may coordinate a UN mission for the others. Not modelled: no such mission took place.

Source: statement of the Secretariat of 2 February 2023; Interfax, 9 June 2006 (mandate, voluntary contribution); Kazakh defence
ministry, 15 April 2022; protocol of 16 September 2021. The host's consent (PK.3) appears in none of the texts consulted: it is a
general principle of peacekeeping and is assumed here.
"""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds
from sim.rules.world.chronicle import log_event
from sim.rules.world.pools import turn_to


@rule
def note_host_answer(world, organisation, crisis, consents):
    """Record whether the host accepts the peacekeepers that an organisation offers. Clause PK.3."""
    record = world.crises[crisis]
    turn_to(record, organisation)
    record.sought = kinds.PEACEKEEPERS
    record.host_consents = consents
    event = kinds.E_HOST_CONSENTED if consents == 1 else kinds.E_HOST_REFUSED
    log_event(
        world,
        event,
        who=record.target,
        organisation=organisation,
        crisis=record.serial,
        detail=kinds.PEACEKEEPERS,
        value=record.intensity,
    )
