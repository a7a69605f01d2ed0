"""Vocabulary of deals between states and of a council's routine business. Numbers are stored in saves: only append."""

TERMS = (
    "none", "money", "debt_relief", "gas", "arms", "shorter_mandate", "support", "clause", "office", "troops", "base_open",
    "base_closed", "yes", "no", "stay", "join", "leave", "member", "help", "send",
)  # fmt: skip
"""What a state can give, promise or want.

- money, debt_relief, gas, arms: paid for at once from the giver's treasury.
- shorter_mandate: the proposer cuts the cost and length of its motion.
- support, clause, office: a yes on the other's next motion, on its amendment, or on its candidate for secretary general.
- troops: a contingent for a given force, or for the next one that is sent to the other state.
- yes, no: a vote on a pending motion.
- stay, join, leave: membership in the organisation.
- member, help: only as interests; that a third state is a member, and that motions in its favour pass.
- send: only as an interest; the government's own contingent in a state, or anywhere if the subject is itself.
"""
(
    NOTHING, MONEY, DEBT_RELIEF, GAS, ARMS, SHORTER_MANDATE, SUPPORT, CLAUSE, OFFICE, TROOPS, BASE_OPEN, BASE_CLOSED, YES, NO,
    STAY, JOIN, LEAVE, MEMBER, HELP, SEND,
) = range(20)  # fmt: skip
PAYMENTS = tuple(range(MONEY, BASE_CLOSED + 1))
"""The terms with which an offer pays."""
REQUESTS = (YES, NO, TROOPS, STAY, JOIN, LEAVE, BASE_OPEN, BASE_CLOSED, SUPPORT)
"""The terms that an offer asks for."""
TERM_BASE = 32
"""Two terms are packed into one number as `give * TERM_BASE + get`."""
EXCHANGES = tuple((give, get) for get in REQUESTS for give in PAYMENTS)
"""The options of an offer or a demand, as (payment, request)."""
EXCHANGE_NAMES = tuple(f"{TERMS[give]}_for_{TERMS[get]}" for give, get in EXCHANGES)

GIVE, GET = range(2)
"""The two sides of a deal: what the giver owes the taker, and what it gets in return."""

STAGES = ("free", "offered", "agreed", "closed", "refused")
FREE, OFFERED, AGREED, CLOSED, REFUSED = range(5)

STATUSES = ("none", "owed", "kept", "broken", "lapsed")
"""lapsed: the occasion did not arise in time, or one of the states ended."""
NOT_OWED, OWED, KEPT, BROKEN, LAPSED = range(5)

MOTIVES = ("worth", "reluctance", "leverage", "relations")
"""The terms whose sum is the utility of accepting an offer or a demand."""

OBSTACLES = (
    "none", "switched off", "at war", "no motion", "no vote", "stays away", "against itself", "against a partner",
    "its own motion", "already promised", "cannot deliver", "not wanted", "no such base", "membership", "no troops",
    "too many deals", "against an ally", "talks over", "on a calendar", "cares too much",
)  # fmt: skip
"""Why a deal cannot be made at any price."""
(
    NO_OBSTACLE, SWITCHED_OFF, AT_WAR, NO_MOTION, NO_VOTE, STAYS_AWAY, AGAINST_ITSELF, AGAINST_A_PARTNER, OWN_MOTION,
    ALREADY_PROMISED, CANNOT_DELIVER, NOT_WANTED, NO_SUCH_BASE, MEMBERSHIP_BARRED, NO_TROOPS, TOO_MANY, AGAINST_AN_ALLY,
    TALKS_OVER, ON_A_CALENDAR, CARES_TOO_MUCH,
) = range(20)  # fmt: skip

BUSINESS = ("none", "statement", "exercise", "programme", "secretary", "amendment", "renewal")
"""Motions that a member tables outside a crisis: a statement against a rival, a joint exercise on its soil, an aid programme for
itself, its candidate for secretary general, or a change of the charter. The last is the renewal of a force's mandate."""
NO_BUSINESS, STATEMENT, EXERCISE, PROGRAMME, SECRETARY, AMENDMENT, RENEWAL = range(7)

NEVER_TABLED, WHILE_PLAYED, ALWAYS_TABLED = range(3)
"""Values of the parameter `routine_business`."""

DEAL_ROWS, INTEREST_ROWS = 48, 6
"""How many deals a world holds, and how many interests each state has."""
