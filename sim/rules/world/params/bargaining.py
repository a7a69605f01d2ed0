"""Parameters of `sim.rules.bargaining`: deals between states, and a council's routine business. All are assumptions."""

from sim.rules.world.params.definition import Parameter, assumed

# fmt: off
BARGAINING_PARAMETERS: tuple[Parameter, ...] = (
    assumed("bargaining", 1.0, 0.0, 1.0, "switch", "1: states make deals; 0: they do not"),
    assumed("deal_price", 0.0003, 0.00002, 0.005, "share", "payment that is worth one logit, as a share of annual GDP"),
    assumed("deal_promise_worth", 1.6, 0.0, 5.0, "logit", "worth of a promise that is moderately wanted"),
    assumed("deal_promise_cost", 0.6, 0.0, 5.0, "logit", "what it costs a government to promise a later vote or troops"),
    assumed("deal_base_cost", 3.0, 0.0, 10.0, "logit", "what it costs a government to open or close a base"),
    assumed("deal_seat_cost", 2.0, 0.0, 10.0, "logit", "what it costs a government to join, leave or return on request"),
    assumed("deal_most_worth", 6.0, 1.0, 20.0, "logit", "the most that any payment is worth"),
    assumed("deal_veto_rent", 0.8, 0.0, 5.0, "logit", "what a member charges for a vote that decides the outcome"),
    assumed("deal_goodwill", 0.8, 0.0, 5.0, "logit", "discount per unit of affinity and favours, less grievance"),
    assumed("deal_sharpness", 2.0, 0.2, 10.0, "factor", "how precisely a government's reservation price is known"),
    assumed("deal_margin", 0.9, 0.0, 5.0, "logit", "how far an offer exceeds the expected reservation price"),
    assumed("deal_honour", 3.0, 0.0, 10.0, "logit", "weight of a promise for a government of middling reputation"),
    assumed("deal_stake", 2.0, 0.0, 10.0, "factor", "a promised vote on a crisis weighs 1 / (1 + this times its intensity)"),
    assumed("deal_red_line", 0.6, 0.0, 1.0, "index", "affinity above which a vote for force or sanctions is not for sale"),
    assumed("deal_will", 0.3, 0.0, 5.0, "per logit", "probability of making a bid, per logit of expected benefit"),
    assumed("deal_enough", 0.9, 0.0, 1.0, "share", "probability of its preferred outcome at which a state stops bidding"),
    assumed("deal_influence", 2.0, 0.0, 50.0, "points", "influence lost when an offer is refused"),
    assumed("deal_months", 24.0, 1.0, 120.0, "months", "how long a promise binds"),
    assumed("deal_base_days", 60.0, 1.0, 730.0, "days", "time in which a promised base is opened or closed"),
    assumed("deal_kept_favour", 0.08, 0.0, 1.0, "index", "favour owed for a kept promise"),
    assumed("deal_kept_reputation", 0.01, 0.0, 0.5, "index", "reputation gained by a kept promise"),
    assumed("deal_broken_grievance", 0.3, 0.0, 1.0, "index", "grievance of a state to which a promise was broken"),
    assumed("deal_broken_witness", 0.1, 0.0, 1.0, "index", "grievance of the other members over a broken promise"),
    assumed("deal_broken_reputation", 0.15, 0.0, 1.0, "index", "reputation lost by a broken promise"),
    assumed("routine_business", 1.0, 0.0, 2.0, "switch", "members table routine motions: 0 never, 1 in games, 2 always"),
    assumed("business_rate", 4.0, 0.0, 12.0, "per year", "routine motions before the council in focus"),
    assumed("business_days", 14.0, 2.0, 60.0, "days", "time from a routine motion to the vote on it"),
    assumed("business_pause_days", 180.0, 0.0, 1500.0, "days", "time before a member tables another routine motion"),
    assumed("business_bill", 0.125, 0.0, 1.0, "years", "foreign-policy income that an exercise or programme costs a member"),
    assumed("business_gain", 0.03, 0.0, 0.3, "index", "gain in readiness, stability or legitimacy from a routine motion"),
    assumed("business_offence", 0.06, 0.0, 0.5, "index", "affinity that a state named in a statement loses for its signers"),
    assumed("business_slight", 0.08, 0.0, 1.0, "index", "grievance over a no to a routine motion, or over being outvoted"),
    assumed("secretary_influence", 12.0, 0.0, 50.0, "points", "influence gained by providing the secretary general"),
    assumed("interest_bill", 3.0, 0.0, 10.0, "logit", "objection to a full share of the bill for a routine motion"),
    assumed("interest_status_quo", 2.0, 0.0, 10.0, "logit", "objection to changing a declared clause or the order of offices"),
)
# fmt: on
