"""The model's enumerations, each as a tuple of names and the integer constants that stand for them.

A name's number is its index in the tuple. Numbers are stored in world states and saves, so append and never reorder. Event kinds
and the motives of a vote are defined in `sim.rules.vocab.events` and `sim.rules.vocab.motives`; their numbers are also available
here as `E_...` and `T_...`.
"""

from sim.rules.vocab import deals, history, law, motives, theatre
from sim.rules.vocab.events import *  # noqa: F403
from sim.rules.vocab.motives import *  # noqa: F403

CRISIS_KINDS = (
    "none",
    "aggression",
    "border_clash",
    "unrest",
    "insurgency",
    "terror",
    "trafficking",
    "disaster",
    "pressure",
    "coup",
    "atrocities",
)
"""Caused by the government itself: coup (seizing or retaining power unlawfully), atrocities (killing its own people)."""
NO_CRISIS, AGGRESSION, BORDER_CLASH, UNREST, INSURGENCY, TERROR, TRAFFICKING, DISASTER, PRESSURE, COUP, ATROCITIES = range(11)

CRISIS_STAGES = ("free", "open", "ended")
CRISIS_FREE, CRISIS_OPEN, CRISIS_ENDED = range(3)

APPEAL_STAGES = ("none", "deciding", "asked", "not_asked", "answered")
APPEAL_NONE, APPEAL_DECIDING, APPEAL_ASKED, APPEAL_NOT_ASKED, APPEAL_ANSWERED = range(5)

INSTRUMENTS = (
    "none",
    "consultation",
    "statement",
    "mission",
    "material_aid",
    "peacekeepers",
    "rapid_reaction_force",
    "collective_defence",
    "mediation",
    "award",
    "envoys_recalled",
    "travel_ban",
    "arms_ban",
    "trade_ban",
    "suspension",
    "expulsion",
)
"""The measures that an organisation can take.

The first eight help a state, lowest rung first. An award is a court's decision. Those from `envoys_recalled` on are directed
against a government.
"""
(
    NO_INSTRUMENT,
    CONSULTATION,
    STATEMENT,
    MISSION,
    MATERIAL_AID,
    PEACEKEEPERS,
    RAPID_REACTION_FORCE,
    COLLECTIVE_DEFENCE,
    MEDIATION,
    AWARD,
    ENVOYS_RECALLED,
    TRAVEL_BAN,
    ARMS_BAN,
    BAN_ON_TRADE,
    SUSPENSION,
    EXPULSION,
) = range(16)
HELP = INSTRUMENTS[:8]
"""The measures that a state can request, lowest rung first. A failed request is retried one rung lower."""
TROOPS = (PEACEKEEPERS, RAPID_REACTION_FORCE, COLLECTIVE_DEFENCE)
"""The measures for which members send troops."""

MATTERS = (
    "use_of_force", "aid", "statement", "membership", "amendment", "procedure", "recognition", "foreign_base", "sanctions",
    "suspension",
)  # fmt: skip
(
    USE_OF_FORCE, AID, DECLARATION, MEMBERSHIP, AMENDMENT, PROCEDURE, RECOGNITION, FOREIGN_BASE, SANCTIONS, SUSPENDING,
) = range(10)  # fmt: skip

MATTER_OF = (
    PROCEDURE, PROCEDURE, DECLARATION, AID, AID, USE_OF_FORCE, USE_OF_FORCE, USE_OF_FORCE, AID, PROCEDURE, SANCTIONS, SANCTIONS,
    SANCTIONS, SANCTIONS, SUSPENDING, SUSPENDING,
)  # fmt: skip
"""The matter under which a council votes on each of `INSTRUMENTS`."""

SECOND_MAJORITIES = ("population", "gdp", "army", "weight")
"""What a double majority counts, beside the members."""
DECISION_RULES = (
    "consensus", "unanimity", "simple_majority", "qualified_majority", "weighted_majority", "leader",
    *(f"majority_and_{base}" for base in SECOND_MAJORITIES),
)  # fmt: skip
"""consensus: no objection. unanimity: all vote yes. majorities: a required share of yes. leader: the leading power decides."""
CONSENSUS, UNANIMITY, SIMPLE_MAJORITY, QUALIFIED_MAJORITY, WEIGHTED_MAJORITY, LEADING_POWER = range(6)
AND_POPULATION, AND_GDP, AND_ARMY, AND_WEIGHT = range(6, 10)

PROPOSAL_STAGES = ("free", "open", "passed", "failed", "inadmissible", "withdrawn")
PROPOSAL_FREE, PROPOSAL_OPEN, PROPOSAL_PASSED, PROPOSAL_FAILED, PROPOSAL_INADMISSIBLE, PROPOSAL_WITHDRAWN = range(6)

CHOICES = ("none", "yes", "no", "abstain", "absent", "barred")
"""barred: the member has no vote on this matter (arrears, frozen membership, or party to the dispute)."""
NO_CHOICE, YES, NO, ABSTAIN, ABSENT, BARRED = range(6)

VERDICTS = (
    "none",
    "adopted",
    "adopted_limited",
    "objection",
    "no_quorum",
    "not_enough_yes",
    "vetoed",
    "nobody_pays",
    "withdrawn",
)
"""nobody_pays: aid was approved but not funded. withdrawn: not put to the vote because it would fail."""
NO_VERDICT, ADOPTED, ADOPTED_LIMITED, OBJECTION, NO_QUORUM, NOT_ENOUGH_YES, VETOED, NOBODY_PAYS, WITHDRAWN = range(9)

REASONS = (
    "none",
    "not in force",
    "not a member",
    "no request by the victim",
    "domestic affair",
    "outside treaty territory",
    "border incident",
    "quarrel between members",
    "no mandate of the arbiter",
    "no such instrument",
    "host does not consent",
    "vote lost by arrears",
    "participation suspended or frozen",
    "target took part as aggressor",
    "task not among those of the force",
    "not all members consent",
    "alliance directed against a member",
    "notice has not run out",
    "obligations not settled",
    "not open to this state",
    "no armed attack",
    "unknown to the charter",
    "no vote on its own case",
    "no vote for a party to the dispute",
    "another organisation hears it",
    "fewer than two members",
    "no vote under occupation",
)
"""Reasons for a legal refusal. A refusal pairs a reason with an article; zero means no refusal."""
(
    NO_REASON,
    NOT_IN_FORCE,
    NOT_A_MEMBER,
    NO_REQUEST,
    DOMESTIC_AFFAIR,
    OFF_TERRITORY,
    BORDER_INCIDENT,
    QUARREL_BETWEEN_MEMBERS,
    NO_MANDATE,
    NO_SUCH_INSTRUMENT,
    NO_HOST_CONSENT,
    VOTE_LOST_BY_ARREARS,
    PARTICIPATION_FROZEN,
    TARGET_IS_AGGRESSOR,
    TASK_NOT_OF_THE_FORCE,
    NOT_ALL_CONSENT,
    DIRECTED_AGAINST_A_MEMBER,
    NOTICE_RUNNING,
    OBLIGATIONS_OPEN,
    NOT_OPEN_TO_THIS_STATE,
    NO_ARMED_ATTACK,
    UNKNOWN_TO_THE_CHARTER,
    OWN_CASE,
    PARTY_TO_THE_DISPUTE,
    HEARD_ELSEWHERE,
    TOO_FEW_MEMBERS,
    UNDER_OCCUPATION,
) = range(27)

SEAT_STATUSES = (
    "outside",
    "signatory",
    "member",
    "suspended",
    "frozen",
    "leaving",
    "left",
    "applicant",
    "observer",
    "partner",
    "expelled",
    "ended",
)
"""signatory: signed but not ratified. frozen: inactive, even if the charter has no such status. leaving: notice given.
ended: the state no longer exists."""
(
    OUTSIDE,
    SIGNATORY,
    MEMBER,
    SUSPENDED,
    FROZEN,
    LEAVING,
    LEFT,
    APPLICANT,
    OBSERVER,
    PARTNER,
    EXPELLED,
    ENDED,
) = range(12)

IN = (MEMBER, LEAVING, FROZEN)
"""The statuses with a member's duties. They include leaving and frozen, whether or not the charter provides for a freeze."""
IS_IN = tuple(int(status in IN) for status in range(len(SEAT_STATUSES)))
"""`IN` as a 1 or 0 for each status, for indexing with arrays of statuses."""

BASE_NOT_YET, BASE_OPEN, BASE_CLOSED, BASE_REFUSED = range(4)
"""The statuses of a foreign base."""
IN_BITS = sum(1 << status for status in IN)
"""`IN` as a bit mask, for `sim.rules.world.queries.is_member`, the most frequently called query."""
BELONGING = (*IN, SUSPENDED)
"""The statuses that belong to an organisation: members and suspended members."""

ORGANISATION_KINDS = ("alliance", "union", "arbiter", "forum", "bloc")
ALLIANCE, UNION, ARBITER, FORUM, BLOC = range(5)

DECISION_KINDS = (
    "none",
    "appeal",
    "vote",
    "contribute",
    "consent",
    "escalate",
    "renew",
    "amend",
    "lobby",
    "pay",
    "press",
    "mediate",
    "membership",
    "budget",
    "edit",
    "sign",
    "choose",
    "speak",
    "command",
    "offer",
    "demand",
    "deal",
    "keep",
    "propose",
    "attack",
    "reply",
    "motive",
    "visit",
    "call",
    "summit",
    "phone",
    "assign",
    "garrison",
    "finance",
    "own_help",
    "price",
)
"""The kinds of decision, which are the only ways in which a government acts.

The first six after `none` are answers with a deadline, followed by the initiatives. `edit` is a manual change. `sign` and
`choose` answer a scenario's treaty signing or choice. `command` is an order to troops in a crisis. `speak` is an official's
unrequested statement or mediation; it is recorded under the official's home state. `offer` and `demand` propose a deal, which
`deal` answers. `keep` decides whether a promised base is delivered. `propose` tables routine business.
A user's agent answers in advance with `attack` and with `reply` (to an offer), and adds a `motive` of its own to a vote.
`visit`, `call`, `summit` and `phone` are the steps of a calendar (`sim.rules.calendars`).
`assign` shares a state's lift between its supply lines and its troops.
`garrison` and `finance` are the orders for a garrison and for a budget (`sim.rules.vocab.finance`).
`own_help` answers whether a leading power sends troops to an invaded ally without its council (`sim.rules.dynamics.own_help`).
`price` is an invaded state's reply to help that is offered at a price in independence (`sim.rules.dynamics.patron_price`).
"""
(
    NO_DECISION,
    APPEAL,
    VOTE,
    CONTRIBUTE,
    CONSENT,
    ESCALATE,
    RENEW,
    AMEND,
    LOBBY,
    PAY,
    PRESS,
    MEDIATE,
    CHANGE_MEMBERSHIP,
    BUDGET,
    EDIT,
    SIGN_TREATY,
    CHOOSE,
    SPEAK,
    COMMAND,
    OFFER,
    DEMAND,
    DEAL,
    KEEP,
    PROPOSE,
    ATTACK,
    REPLY,
    MOTIVE,
    VISIT,
    CALL,
    SUMMIT,
    PHONE,
    ASSIGN,
    GARRISON,
    FINANCE,
    OWN_HELP,
    PRICE,
) = range(36)

SECOND_APPEAL_STAGES = ("none", "offered", "made", "answered")
"""How far a refused state has got with its one further appeal. After it has declined, the stage is `none` again."""
NO_SECOND_APPEAL, SECOND_APPEAL_OFFERED, SECOND_APPEAL_MADE, SECOND_APPEAL_ANSWERED = range(4)

ASSIGNMENTS = ("line", "ministers", "troops")
"""The options of `assign` (`sim.rules.orders.lift_orders`)."""
TO_LINE, TO_MINISTERS, FOR_TROOPS = range(3)

DECIDERS = ("nobody", "judgement", "person", "policy", "script")
BY_NOBODY, BY_JUDGEMENT, BY_PERSON, BY_POLICY, BY_SCRIPT = range(5)

ESCALATIONS = ("none", "stand_down", "hold", "escalate")
NO_ESCALATION, STAND_DOWN, HOLD, DO_ESCALATE = range(4)

MEMBERSHIP_MOVES = (
    "none",
    "stay",
    "apply",
    "freeze",
    "unfreeze",
    "give_notice",
    "suspend",
    "stop_dues",
    "pay_dues",
    "boycott",
)
NO_MOVE, STAY, APPLY, FREEZE, UNFREEZE, GIVE_NOTICE, ASK_SUSPENSION, STOP_DUES, PAY_DUES, BOYCOTT = range(10)
ASKED_IN = 1.0
"""The `value` of an application to join, and of the resulting motion, if the state was invited."""

AMENDMENTS = ("none", "cut_motion", "table_amendment", "postpone", "withdraw", "insist")
"""Scale down one's motion, amend a clause, postpone a vote, withdraw a failing motion, or insist on a recorded refusal."""
NO_AMENDMENT, CUT_MOTION, TABLE_AMENDMENT, POSTPONE, WITHDRAW, INSIST = range(6)

PRESSURES = ("none", "price_discount", "aid", "gas_cut", "trade_ban")
NO_PRESSURE, PRICE_DISCOUNT, GIVE_AID, GAS_CUT, TRADE_BAN = range(5)

DEPLOYMENT_STAGES = ("free", "mobilising", "moving", "in_place", "leaving", "gone")
DEPLOYMENT_FREE, MOBILISING, MOVING, IN_PLACE, WITHDRAWING, GONE = range(6)

TASKS = ("none", "repel_aggression", "counter_terror", "crime_and_drugs", "disaster_relief", "guard")
NO_TASK, REPEL_AGGRESSION, COUNTER_TERROR, CRIME_AND_DRUGS, DISASTER_RELIEF, GUARD = range(6)

OTHER_ALLIANCES = ("free", "not_against_members", "none")
"""Which other alliances members may join."""
ANY_ALLIANCE, NOT_AGAINST_MEMBERS, NO_OTHER_ALLIANCE = range(3)

CRISES_MODES = ("scripted", "drawn", "both")
SCRIPTED, DRAWN, BOTH = range(3)

VOTE_TERMS = tuple(one.name for one in motives.VOTE_MOTIVES)
"""The named terms whose sum is the utility of saying yes."""
CARRIES_OVER = tuple(one.carries_over for one in motives.VOTE_MOTIVES)
"""For each of them, whether it also counts in the decision on a contingent."""

CONCERNS = ("none", "both are members", "a member is attacked", "many die")
"""Reasons why an official speaks, or brings a crisis before the council, without a request."""
NO_CONCERN, QUARREL_AT_TABLE, MEMBER_ATTACKED, MANY_DIE = range(4)

FAULTS = (
    "none",
    "too many crises at once",
    "too many proposals at once",
    "too many decisions at once",
    "too many deployments at once",
    "too many disputes",
    "a quantity is not finite",
    "chronicle overran",
    "rulings overran",
    "too many steps in a script",
    "too many crises fought at once",
    "too many unfinished deals",
)
"""The errors that fail a run. A full pool is an error, never a silent loss of data."""
(
    NO_FAULT,
    FULL_CRISES,
    FULL_PROPOSALS,
    FULL_DECISIONS,
    FULL_DEPLOYMENTS,
    FULL_DISPUTES,
    NOT_FINITE,
    CHRONICLE_OVERRUN,
    RULINGS_OVERRUN,
    SCRIPT_OVERRUN,
    FULL_THEATRES,
    FULL_DEALS,
) = range(12)

EXITS = ("none", "died", "resigned", "ousted", "term_ended", "deposed", "voted_out")
NO_EXIT, DIED, RESIGNED, OUSTED, TERM_ENDED, DEPOSED, VOTED_OUT = range(7)
"""How a leader leaves office."""

OUTCOMES = ("none", "won", "lost", "drawn")
NO_OUTCOME, WON, LOST, DRAWN_GAME = range(4)
"""The outcomes with which a scenario can end a game."""

CLAIMS = ("owner", "control")
OWNER, CONTROL = range(2)
"""The two claims on a map piece: legal ownership and actual control."""

DETAILS = {
    "crisis": CRISIS_KINDS,
    "instrument": INSTRUMENTS,
    "reason": REASONS,
    "choice": CHOICES,
    "pressure": PRESSURES,
    "exit": EXITS,
    "claim": CLAIMS,
    "outcome": OUTCOMES,
    "ending": theatre.OUTCOMES,
    "risk": history.RISKS,
    "motive": history.ATTACK_MOTIVES,
    "regime": history.REGIMES,
    "cause": history.HOME_CAUSES,
    "course": history.COURSE_CHANGES,
    "alienation": history.ALIENATIONS,
    "alarm": history.ALARMS,
    "character": history.CHARACTERS,
    "war_reason": theatre.WAR_REASONS,
    "term": deals.TERMS,
    "case": ("none", *law.CASES),
    "vote_term": ("none", *VOTE_TERMS),
}
"""The vocabularies that an event's `detail` can index, by the name used in `sim.rules.vocab.events`."""
