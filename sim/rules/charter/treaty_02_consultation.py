"""Consultation.

2.1 Members consult on all security questions that affect them. In a crisis without a request for help, an official speaks for
    them: the secretary general issues a statement or offers to mediate, where the charter allows it.
2.2 When one or more members are threatened, consultations begin at once on request; they need no vote.
2.3 (2010) Threats to stability are covered too, and members work out and take measures to help the threatened member.
2.4 Practice before 2010: domestic unrest without foreign involvement could bring consultation, statements and material aid (June
    2010), but no mission of the organisation into the country (the Kyrgyz call for police in the summer of 2010).

Source: Treaty of 1992, Article 2; protocol of 10 December 2010; decisions of 2010 in the record. That a consultation needs no
vote is read from "at once".
"""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds


@rule
def needs_no_vote(measure):
    """Return True for a consultation, which is every member's right if it is on the ladder. Clause 2.2."""
    return measure == kinds.CONSULTATION
