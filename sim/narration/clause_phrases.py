"""Titles of charter clauses and sentences for their values. `sim.narration.names` assembles them.

Tables are keyed by the clause's field. In templates, `{n}` is the value and `{on}` the matter, case or measure concerned.
"""

from sim.utils.language.messages import Message, translatable

MATTERS = translatable({
    "use_of_force": "on the use of force", "aid": "on aid", "statement": "on statements", "membership": "on membership",
    "amendment": "on amendments", "procedure": "on procedure", "recognition": "on recognition",
    "foreign_base": "on foreign bases", "sanctions": "on sanctions", "suspension": "on suspension",
}, context="clause")  # fmt: skip
CASES = translatable({
    "attack": "against an attack", "border": "in a border war", "quarrel": "in a war between members",
    "meddling": "in foreign-backed unrest", "revolt": "in a revolt", "terror": "against terrorism",
    "trafficking": "against trafficking", "disaster": "in a disaster", "pressure": "against outside pressure", "abroad": "abroad",
    "coup": "after a coup", "atrocities": "against atrocities", "breach": "after a breach of the charter",
    "otherwise": "in other cases",
}, context="clause")  # fmt: skip
NEEDS = translatable(("a request", "the host's consent", "a mandate"), context="clause")
"""One for each of `sim.rules.vocab.law.NEEDS`."""

CONTESTABLE = translatable({
    "border": "a border incident is an armed attack", "revolt": "a revolt is directed from abroad",
    "terror": "terror is directed from abroad",
}, context="clause")  # fmt: skip
"""What a council may rule, for each case in `sim.rules.vocab.law.GRAVER`."""

TITLES = translatable({
    "other_alliances": "other alliances", "peace": "peace among members", "evidence": "evidence of foreign backing",
    "arbiter": "who issues mandates", "base_consent": "consent to foreign bases", "term_years": "term of the treaty",
    "renewed_by_signature": "renewal by signature", "exit_months": "notice of withdrawal",
    "ratification_months": "time to ratify", "ratification_needed": "ratifications needed", "open_to_others": "new members",
    "may_freeze": "freezing membership", "arrears_years": "unpaid dues", "days": "time to consider a request",
    "mandate_days": "length of a mandate", "chair_months": "term of the chair",
    "secretary_years": "term of the secretary general", "session_month": "month of the yearly session",
    "leader_pays": "cost share of the leading power", "contestable": "cases open to a ruling", "no_exit": "ban on withdrawal",
    "observers_may": "what observers may ask for", "partners_may": "what partners may ask for",
    "needs": "conditions of help {on}", "rule": "voting rule {on}", "majority": "majority {on}", "quorum": "quorum {on}",
    "limited_format": "opting out {on}", "absence_blocks": "absence as a veto {on}", "parties_vote": "votes of the parties {on}",
    "abstention_counts": "abstentions {on}", "veto": "veto {on}", "great_powers_veto": "great powers' veto {on}",
    "aggressor_barred": "aggressor barred {on}", "organ": "who decides {on}", "measures": "what is allowed {on}",
    "rung": "rank of a measure: {on}", "dissent": "noes that do not block troops",
    "force_men": "men of the rapid reaction force", "force_readiness": "readiness of the rapid reaction force",
    "force_station": "station of the rapid reaction force",
}, context="clause")  # fmt: skip

SENTENCES = translatable({
    "evidence": "a threat counts as foreign above {n} evidence", "arbiter": "mandates are issued by {n}",
    "ratification_needed": "the treaty needs {n} ratifications", "session_month": "the yearly session is held in month {n}",
    "contestable": "the council may rule that {n}", "leader_pays": "the leading power pays {n} of units and deployments",
    "observers_may": "observers may ask for {n}", "partners_may": "partners may ask for {n}", "needs": "help {on} requires {n}",
    "majority": "a majority vote {on} needs {n} of the votes", "quorum": "{n} of members must attend a vote {on}",
    "veto": "{n} has a veto {on}", "organ": "organ {n} decides {on}", "rung": "{on} is step {n} on the ladder of measures",
    "force_men": "the rapid reaction force has {n} men", "force_readiness": "{n} of the rapid reaction force can leave at once",
    "force_station": "the station of the rapid reaction force is {n}",
}, context="clause")  # fmt: skip
"""Sentences for clauses that hold a number, a name or a list."""
UNSET = translatable({
    "contestable": "the facts alone decide what a crisis is", "arbiter": "no organisation issues mandates",
    "veto": "no state has a veto of its own {on}", "organ": "the usual organ decides {on}",
    "needs": "the usual conditions of help apply {on}", "measures": "the general rule applies {on}",
    "rung": "{on} is not among the council's measures",
    "force_men": "the rapid reaction force has the men of its units",
    "force_readiness": "each unit of the rapid reaction force keeps its own readiness",
    "force_station": "each unit of the rapid reaction force keeps its own station",
}, context="clause")  # fmt: skip
"""Sentences for the value that stands for none or for the default."""
EMPTY = translatable({
    "observers_may": "observers may ask for nothing", "partners_may": "partners may ask for nothing",
    "needs": "help {on} requires nothing", "force_men": "there is no rapid reaction force",
}, context="clause")  # fmt: skip
"""Sentences for an empty list."""
AT_HOME = Message("each unit of the rapid reaction force stands in its own country", context="clause")
ALL_DECIDE = Message("all members decide {on}", context="clause")
NOTHING = Message("nothing", context="clause")
TROOPS = translatable(("no troops {on}", "troops may be sent {on}"), context="clause")
ALLOWED = Message("{troops} (allowed: {n})", context="clause")

OPTIONS = translatable({
    "dissent": (
        "any member's no blocks the use of force", "one no does not block the use of force, unless it is the leading power's",
        "two noes do not block the use of force, unless one is the leading power's",
    ),
    "rule": (
        "decisions {on} are taken by consensus", "decisions {on} must be unanimous", "a simple majority decides {on}",
        "a large majority decides {on}", "weighted votes decide {on}", "the leading power decides {on}",
        "majorities of the members and of their population decide {on}", "majorities of the members and of their GDP decide {on}",
        "majorities of the members and of their armed forces decide {on}",
        "majorities of the members and of their weight decide {on}",
    ),
    "limited_format": ("a decision {on} binds all members", "{on}, members that agree may act alone"),
    "absence_blocks": ("an absent member does not block a decision {on}", "an absent member blocks a decision {on}"),
    "parties_vote": ("parties to a dispute do not vote {on}", "parties to a dispute vote {on}"),
    "abstention_counts": ("abstentions are ignored in a majority vote {on}", "abstentions count in a majority vote {on}"),
    "great_powers_veto": ("great powers have no veto {on}", "each great power has a veto {on}"),
    "aggressor_barred": ("an aggressor keeps its vote {on}", "an aggressor has no vote {on}"),
}, context="clause")  # fmt: skip
"""Sentences for the council's enumerated clauses, one per value."""
