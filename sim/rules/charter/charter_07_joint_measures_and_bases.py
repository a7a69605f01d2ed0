"""Joint measures and foreign bases.

7.1 The organisation has the instruments that its members have created: coalition groups, peacekeepers, a rapid reaction
    force, joint systems of air defence and command.
7.2 (2002) A third state's base on a member's territory requires urgent consultation or agreement with the other members; the host
    decides.
7.3 (2011) Such a base needs the consent of all members: one objection blocks it, whatever the procedure. Where the procedure
    is unanimity, each has to say yes; otherwise silence is consent.
7.4 Bases of members, and of the organisation itself, are not bases of third states.
7.5 Facilities of the collective system are placed by special agreements (Treaty 7). Not modelled: documented bases open and close
    by date.
7.6 (2011) Existing bases are unaffected: consent is required only for new ones.

Source: Charter, Article 7; decision of 20 December 2011. The reports speak of the consent of all, one of them of a protocol.
"""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds
from sim.rules.world.chronicle import log_event
from sim.rules.world.pools import open_proposal
from sim.rules.world.queries import in_force, is_member
from sim.rules.world.rng import derive_key


@rule
def council_over_base(world, base):
    """Return the organisation whose members must all consent to a base, or -1. Clauses 7.2, 7.3, 7.4."""
    record = world.bases[base]
    for organisation in range(world.organisations.shape[0]):
        if world.charters[organisation].base_consent == 1 and in_force(world, organisation):
            if (
                is_member(world, organisation, record.host)
                and record.holder >= 0
                and not is_member(world, organisation, record.holder)
            ):
                return organisation
    return -1


@rule
def answer_base(world, base, consents):
    """Apply the host's answer to a base request: refuse the base, open it, or refer it to the allies' council.

    Clauses 7.2, 7.3, 7.6.
    """
    record = world.bases[base]
    organisation = council_over_base(world, base)
    if consents == 0 or organisation < 0:
        settle_base(world, base, organisation, consents == 1)
    else:
        deadline = world.now[0].day + max(1, int(world.charters[organisation].days))
        opened = open_proposal(
            world,
            organisation,
            matter=kinds.FOREIGN_BASE,
            instrument=kinds.NO_INSTRUMENT,
            sought=kinds.NO_INSTRUMENT,
            crisis=0,
            target=record.host,
            proposer=record.host,
            subject=base,
            value=0.0,
            deadline=deadline,
            occasion=derive_key(record.number, kinds.FOREIGN_BASE, 0),
            attempt=0,
        )
        if opened >= 0:
            record.requested = world.proposals[opened].serial


@rule
def settle_base(world, base, organisation, granted):
    """Open a base or record its refusal. Clause 7.3."""
    record = world.bases[base]
    record.status = kinds.BASE_OPEN if granted else kinds.BASE_REFUSED
    event = kinds.E_BASE_OPENED if granted else kinds.E_BASE_REFUSED
    reason = kinds.NO_REASON if granted else kinds.NOT_ALL_CONSENT
    log_event(
        world,
        event,
        who=record.host,
        whom=record.holder,
        organisation=organisation,
        subject=base,
        detail=reason,
        value=record.personnel,
    )
