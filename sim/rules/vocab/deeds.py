"""Vocabulary of deeds: what a member did when another asked for help.

Numbers are stored in world states and saves, so append and never reorder.
"""

DEEDS = ("none", "sent_troops", "backed", "stood_aside", "voted_against", "left_early", "broke_promise")
NO_DEED, SENT_TROOPS, BACKED, STOOD_ASIDE, VOTED_AGAINST, LEFT_EARLY, BROKE_PROMISE = range(7)

MOST_FAVOURS = 3.0
"""The limit of the ledger (`pairs.debt`) either way: one full contingent and a half."""
