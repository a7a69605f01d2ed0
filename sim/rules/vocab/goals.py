"""Vocabulary of goals: their results, how they are judged, and what they make a government want.

Results are stored in saves, so append and never reorder.
"""

RESULTS = ("none", "open", "won", "lost")
NO_GOAL, OPEN, WON, LOST = range(4)

ON_THE_DAY, BY_THE_DAY, ALWAYS = range(3)
"""When a goal's condition must hold: on its day, on any Monday until then, or on all of them."""

THEMES = ("none", "alliance", "security", "home")
"""The subjects of generic goals. A state gets one goal of each. Written goals have none."""
ROUNDS = 3
"""The periods of a game for which generic goals are set: until the end of the shortest game, of an evening, and of the rest."""

ME, RIVAL = 1 << 30, (1 << 30) + 1
"""Operands that stand for the state that has a generic goal, and for its opponent in its worst dispute."""

WANTS = ("troops for", "own troops", "member", "base", "office", "money", "dues", "ballot", "troops in case", "clause")
TROOPS_FOR, OWN_TROOPS, MEMBER, BASE, OFFICE, MONEY, DUES, BALLOT, TROOPS_IN_CASE, CLAUSE = range(10)
"""What a goal depends on in the organisation in focus, by subject.

- troops for, own troops: the allies' help for a state, or the government's own contingent there (-1: anywhere).
- member, base: a state being a member, or a base being open.
- office, money, dues: the post of secretary general, money in the treasury, or relief from arrears.
- ballot, troops in case, clause: the charter's rule for a matter, its powers in a case, or one of its general clauses.
"""
