"""Collective defence.

4.1 (1992) Aggression by a state or a group of states against one member is aggression against all. Unarmed events, such as a gas
    cut or a disaster, are not aggression.
4.2 (2010) An armed attack that threatens a member's safety, stability, integrity or sovereignty counts; practice since: threats
    from within are met by peacekeepers or the rapid reaction force, not by collective defence.
4.3 All other members give the help that is needed, military included, as collective self-defence: each is asked for its
    share.
4.4 (2010) Help is given at the request of the member attacked. Where no request is needed, the chair may move it.
4.5 Only events on the recognised territory of a member count.
4.6 Internal violence counts as an external attack when the evidence of foreign involvement is strong enough.
4.7 Practice: fighting on a border that was never agreed is a border incident (May 2021, September 2022).
4.8 A member that fights outside its own territory in a war that it began is not a victim; an attack on its own territory is still
    an attack (Kursk 2024).
4.9 The arbiter (the UN Security Council) is notified at once.
4.10 Each member chooses the kind of help that it gives. Not modelled: help outside the contingent is a matter of the
     dynamics of aid.
4.11 Practice: the members, not the text, say what a crisis is (January and September 2022). Where a charter makes a case
     contestable and only that case bars troops, the council first rules on it, under its rule for the use of force. A ruling
     binds all members, so it has no limited format.

Source: Treaty of 1992, Article 4; protocol of 10 December 2010; statements of the Secretariat of 2020, 2021 and 2024.
"""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds, law
from sim.rules.world.crises.cases import graver_case
from sim.rules.world.row_types import WorldRows


@rule
def open_claim(world: WorldRows, organisation: int, crisis: int) -> int:
    """Return the graver case on which a council may still rule in a crisis, or 0. Clauses 4.6, 4.7, 4.11."""
    record = world.crises[crisis]
    if record.stage != kinds.CRISIS_OPEN or record.ruling != law.UNRULED or record.organisation != organisation:
        return law.NO_FUNCTION
    return graver_case(world, organisation, crisis)
