"""Observers and partners.

21.1 A state may become an observer on its request; the council grants or ends the status.
21.2 (2018) A state may become a partner: it shares the aims, takes part in actions, and has no duties of security contrary
     to them.
21.3 An observer may request consultation, a statement or a mission, and a partner material aid as well; neither is protected by
     collective defence.
21.4 Observers study public documents and experience. Not modelled: the model has no documents.
21.5 Observers of the Parliamentary Assembly come and go with their own regimes. Not modelled here: the script opens and ends
     such a status by date.
21.6 Either is a member of the United Nations in good faith and has diplomatic relations with all members. Not modelled: the model
     has no diplomatic relations.
21.7 An international organisation may become an observer too, and a status may be suspended for a time. Not modelled: only states
     hold a status, and ending a status also represents its suspension.

Source: Charter, Article 21 (2002, 2018); regulations on observers and on partners. What each may request (21.3) is an assumption.
"""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds, law


@rule
def status_refusal(world, organisation, status):
    """Return (reason, article) if the charter does not provide for a status, else (0, 0). Clauses 21.1, 21.2."""
    charter = world.charters[organisation]
    unknown_observer = status == kinds.OBSERVER and charter.observers_may == 0
    unknown_partner = status == kinds.PARTNER and charter.partners_may == 0
    if unknown_observer or unknown_partner:
        return kinds.UNKNOWN_TO_THE_CHARTER, law.FRIENDS
    return kinds.NO_REASON, law.NO_FUNCTION


@rule
def is_friend(world, organisation, state):
    """Return True for an observer or partner of an organisation. Part of clause 21.3."""
    status = world.seats[organisation, state].status
    return status == kinds.OBSERVER or status == kinds.PARTNER
