"""Vocabulary of the questions that the simulation can put to a user's agent. Numbers are stored in saves: only append."""

from sim.rules.vocab.motives import VOTE_MOTIVES

_OWN = (
    "habit", "need", "modesty", "credibility", "pride", "patron", "grievance", "self_inflicted", "off_territory",
    "between_members", "closedness", "confession", "non_state_enemy", "foreign_hand", "dependence", "solidarity", "distance",
    "overstretch", "opinion", "leadership", "enemy", "interest", "case_by_case", "promises", "relations", "boldness", "strength",
    "deterrence", "dependence_on_leader", "threat", "rivalry_with_leader", "base", "reach", "rank", "enmity", "stakes",
    "prospects", "feud", "peace", "restraint", "spillover", "opening", "estrangement", "turn", "decline",
    "sovereignty", "legality", "entrapment", "character",
)  # fmt: skip
MOTIVES = tuple(dict.fromkeys((*_OWN, *(one.listed_as for one in VOTE_MOTIVES))))
"""The named terms of decisions other than votes and offers, which have their own (`kinds.VOTE_TERMS`, `deals.MOTIVES`)."""
(
    HABIT, NEED, MODESTY, CREDIBILITY, PRIDE, PATRON, GRIEVANCE, SELF_INFLICTED, OFF_TERRITORY, BETWEEN_MEMBERS, CLOSEDNESS,
    CONFESSION, NON_STATE_ENEMY, FOREIGN_HAND, DEPENDENCE, SOLIDARITY, DISTANCE, OVERSTRETCH, OPINION, LEADERSHIP, ENEMY,
    INTEREST, CASE_BY_CASE, PROMISES, RELATIONS, BOLDNESS, STRENGTH, DETERRENCE, DEPENDENCE_ON_LEADER, THREAT,
    RIVALRY_WITH_LEADER, BASE, REACH,
) = range(33)  # fmt: skip
"""The motives of an attack from `REACH` to "opening" are in the order of `history.ATTACK_MOTIVES`."""
PROSPECTS, CHARACTER, SOVEREIGNTY, TREATY = map(MOTIVES.index, ("prospects", "character", "sovereignty", "treaty"))
ESTRANGEMENT, TURN, DECLINE = range(42, 45)
OF_VOTE_TERM = tuple(MOTIVES.index(one.listed_as) for one in VOTE_MOTIVES)
"""The motive under which a contribution, or a patron's own help, lists each term that it takes over from the vote."""

ATTACKS = ("hold", "force", "clash", "war")
"""The options of an attack, numbered as `history.RISKS`."""

ROWS, OPTIONS, ANSWER_ROWS = 24, 12, 32
"""How many questions are recorded at once, the most options of one, and how many advance answers a day can have."""

RULINGS, CRISES, DEALS = 1, 2, 4
"""Bits for the kinds of news after which a look-ahead stops."""
