"""Phrases and sentence templates of the chronicle. Those in tuples are filled in by `sim.narration.templates`."""

from sim.rules.vocab import kinds, theatre
from sim.utils.language.messages import Message, translatable
from sim.utils.language.translation import translate

INSTRUMENTS = translatable({
    kinds.CONSULTATION: "consultations", kinds.STATEMENT: "a statement", kinds.MISSION: "a mission",
    kinds.MATERIAL_AID: "material aid", kinds.PEACEKEEPERS: "peacekeepers",
    kinds.RAPID_REACTION_FORCE: "the rapid reaction force", kinds.COLLECTIVE_DEFENCE: "collective defence",
    kinds.MEDIATION: "mediation", kinds.AWARD: "an award",
}, context="instrument")  # fmt: skip
"""Instruments as a noun phrase."""

SEVERAL = (kinds.CONSULTATION, kinds.PEACEKEEPERS)
"""Instruments that take a plural verb in English."""

DECIDED = translatable({
    kinds.CONSULTATION: "{whose} holds consultations[ on {who}]", kinds.STATEMENT: "{whose} issues a statement[ on {who}]",
    kinds.MISSION: "{whose} sends a mission[ to {who}]", kinds.MATERIAL_AID: "{whose} sends material aid[ to {who}]",
    kinds.PEACEKEEPERS: "{whose} sends peacekeepers[ to {who}]",
    kinds.RAPID_REACTION_FORCE: "{whose} sends the rapid reaction force[ to {who}]",
    kinds.COLLECTIVE_DEFENCE: "{whose} comes to the defence[ of {who}]", kinds.MEDIATION: "{whose} mediates[ in {who}]",
    kinds.AWARD: "{whose} gives its award[ on {who}]",
}, context="chronicle")  # fmt: skip
"""What an organisation does on its own initiative."""

BECAUSE = translatable({
    kinds.NOT_IN_FORCE: "the treaty is not in force", kinds.NOT_A_MEMBER: "it is not a member",
    kinds.NO_REQUEST: "it has not asked for this", kinds.DOMESTIC_AFFAIR: "this is its domestic affair",
    kinds.OFF_TERRITORY: "this is not a member's territory", kinds.BORDER_INCIDENT: "this counts as a border incident",
    kinds.QUARREL_BETWEEN_MEMBERS: "members fight each other here", kinds.NO_MANDATE: "there is no mandate",
    kinds.NO_SUCH_INSTRUMENT: "the treaty does not provide for this", kinds.NO_HOST_CONSENT: "the host does not consent",
    kinds.VOTE_LOST_BY_ARREARS: "it has lost its vote for unpaid dues", kinds.PARTICIPATION_FROZEN: "it is not participating",
    kinds.TARGET_IS_AGGRESSOR: "it began the fighting itself", kinds.TASK_NOT_OF_THE_FORCE: "the force has no such task",
    kinds.NOT_ALL_CONSENT: "not all members consent", kinds.DIRECTED_AGAINST_A_MEMBER: "it would be in two opposing blocs",
    kinds.NOTICE_RUNNING: "its notice is still running", kinds.OBLIGATIONS_OPEN: "it has obligations to settle",
    kinds.NOT_OPEN_TO_THIS_STATE: "the treaty is not open to it", kinds.NO_ARMED_ATTACK: "there is no armed attack",
    kinds.UNKNOWN_TO_THE_CHARTER: "the law does not provide for this", kinds.OWN_CASE: "this is its own case",
    kinds.PARTY_TO_THE_DISPUTE: "it is a party to the dispute", kinds.HEARD_ELSEWHERE: "another organisation hears it",
    kinds.TOO_FEW_MEMBERS: "the treaty has fewer than two members", kinds.UNDER_OCCUPATION: "its country is occupied",
}, context="reason")  # fmt: skip
"""Reasons for inadmissibility, to follow "because"."""

CRISES = translatable({
    "aggression": ("{whom} attacks {who}", "{who} is attacked"),
    "border_clash": ("a clash begins between {whom} and {who}", "fighting begins on the border of {who}"),
    "unrest": ("unrest breaks out in {who}",),
    "insurgency": ("armed men from {whom} enter {who}", "armed groups rise in {who}"),
    "terror": ("terrorists strike in {who}",),
    "trafficking": ("drugs from {whom} pour into {who}", "drugs pour through {who}"),
    "disaster": ("disaster strikes {who}",),
    "pressure": ("{whom} puts {who} under pressure", "{who} comes under pressure"),
    "coup": ("power is seized in {who}",),
    "atrocities": ("the government of {who} turns on its own people",),
}, context="chronicle")  # fmt: skip
"""Templates for the start of a crisis, by kind (`kinds.CRISIS_KINDS`). The first one whose fields are all known is used.

A clash between two states names no border, because they may have none: Russia and Moldova, or two states across a sea.
"""

OVER = translatable({
    "aggression": ("the fighting between {whom} and {who} ends", "the fighting in {who} ends"),
    "border_clash": ("the clash between {whom} and {who} ends", "the fighting on the border of {who} ends"),
    "unrest": ("{who} is calm again",),
    "insurgency": ("the fighting in {who} dies down",),
    "terror": ("the attacks in {who} end",),
    "trafficking": ("fewer drugs pass through {who}",),
    "disaster": ("{who} has dealt with the disaster",),
    "pressure": ("the pressure on {who} ends",),
    "coup": ("the struggle for power in {who} ends",),
    "atrocities": ("the killing in {who} ends",),
}, context="chronicle")  # fmt: skip
"""Templates for the end of a crisis, by kind."""

FOLDED = translatable((
    "the earlier fighting between {whom} and {who} becomes part of this war[ ({troops} dead so far)]",
    "the earlier fighting in {who} becomes part of this war[ ({troops} dead so far)]",
), context="chronicle")  # fmt: skip
"""Templates for a conflict that is absorbed into a larger one between the same two states."""
WITHIN_WAR = translatable({
    theatre.HELD_OUT: "{who} repels the attack by {whom}[ ({troops} dead)], but their war goes on",
    theatre.SETTLED: "{whom} withdraws from one front in {who}[ ({troops} dead)], but their war goes on",
    theatre.FROZEN_LINE: "one front between {whom} and {who} falls quiet[ ({troops} dead)], but their war goes on",
}, context="chronicle")  # fmt: skip
"""Templates for the outcomes that would read as peace, if the same two states are still fighting elsewhere."""
RATIFIED = translatable({
    kinds.E_RENEWED: "{who} {who:sg=ratifies|pl=ratify} the new law",
    kinds.E_NOT_RENEWED: "{who} {who:sg=does|pl=do} not ratify the new law and {who:sg=leaves|pl=leave} {organisation}",
}, context="chronicle")  # fmt: skip
"""Templates for members' responses to a new charter that excludes those who do not ratify it."""
ONE_WITHDRAWN = Message("{whose} withdraws one of its forces from {who}", context="chronicle")
"""The template for a force that leaves while another of the same organisation stays."""
BETWEEN = Message("{broker} mediates between {whom} and {who}", context="chronicle")
"""Templates for a government mediating between two others."""
OWN_TALKS = Message("{broker} seeks talks with {other}", context="chronicle")
"""Templates for a government whose mediation concerns a conflict of its own."""

SPOKE = translatable({
    kinds.MEDIATION: ("mediates between {who} and {whom}", "mediates in {who}"),
    kinds.STATEMENT: ("issues a statement on {who} and {whom}", "issues a statement on {who}"),
}, context="chronicle")  # fmt: skip
"""Templates for what an office holder does on their own initiative."""

CONCERNS = translatable(("", "two members are in conflict", "a member is attacked", "many are dying"), context="reason")
"""Reasons for acting without a request, indexed by `kinds.CONCERNS`."""

EXITS = translatable({
    kinds.DIED: "dies in office", kinds.RESIGNED: "resigns", kinds.OUSTED: "is ousted", kinds.DEPOSED: "is deposed",
    kinds.VOTED_OUT: "is voted out",
}, context="chronicle")  # fmt: skip
CLAIMS = translatable({
    kinds.OWNER: ("{piece} now belongs to {who}", "{piece} now belongs to nobody"),
    kinds.CONTROL: ("{piece} comes under the control of {who}", "{piece} comes under the control of local forces"),
}, context="chronicle")  # fmt: skip
THREATS = translatable(("the situation in {who}", "the attack on {who}"), context="chronicle")
"""What concerns all members, without and with an attacker."""
VOTES = translatable({
    kinds.YES: "{who} votes yes", kinds.NO: "{who} votes no", kinds.ABSTAIN: "{who} abstains",
    kinds.ABSENT: "{who} is absent from the vote", kinds.BARRED: "{who} may not vote",
}, context="chronicle")  # fmt: skip

CLAUSES = translatable({
    "mandate_days": "a mandate lasts {n:g} {n:one=day|other=days}",
    "days": "a request is considered for {n:g} {n:one=day|other=days}",
    "chair_months": "the chair passes after {n:g} {n:one=month|other=months}",
    "secretary_years": "a secretary general serves for {n:g} {n:one=year|other=years}",
    "exit_months": "withdrawal requires {n:g} {n:one=month's|other=months'} notice",
    "term_years": "the treaty runs for {n:g} {n:one=year|other=years} at a time",
    "arrears_years": "a member loses its vote after {n:g} {n:one=year|other=years} of unpaid dues",
    "ratification_months": "a signatory is expected to ratify within {n:g} {n:one=month|other=months}",
}, context="clause")  # fmt: skip
"""Templates for numeric charter clauses, by name (`sim.rules.world.tables.polity.CHARTERS`)."""
ZERO_CLAUSES = translatable({
    "days": "a request is put to the vote without delay",
    "chair_months": "the chair does not rotate",
    "secretary_years": "the charter sets no term for a secretary general",
    "exit_months": "no period of notice applies to withdrawal",
    "term_years": "the treaty has no time limit",
    "arrears_years": "unpaid dues never cost a member its vote",
    "ratification_months": "a signatory is expected to ratify without delay",
}, context="clause")  # fmt: skip
"""Sentences for those of `CLAUSES` whose value is 0, which mostly means "never" and not "at once"."""

SETTLED = translatable({
    "other_alliances": (
        "members may join any other alliance", "members may join other alliances that are not aimed at a member",
        "members may join no other alliance",
    ),
    "peace": ("members no longer renounce force against each other", "members renounce force against each other"),
    "base_consent": ("a foreign base needs no consent", "a foreign base needs the consent of all members"),
    "renewed_by_signature": ("the treaty renews automatically", "a member that does not sign the renewal leaves"),
    "open_to_others": ("no other state may join", "others may join"),
    "may_freeze": (
        "a member that freezes its participation keeps its vote and protection",
        "a member may freeze its participation",
    ),
    "no_exit": ("members may leave", "no member may leave"),
}, context="clause")  # fmt: skip
"""Sentences for enumerated clauses, one per value."""


def with_article(name: str, language: str = "en") -> str:
    """Add the article to a state's English name where it needs one: "the United States", but "Russia"."""
    if name.startswith(("The ", "United ", "Netherlands")) or name.endswith(
        (" Republic", " Union", " Federation", " States", " Emirates")
    ):
        return translate("the {state}", language, state=name.removeprefix("The "))
    return name
