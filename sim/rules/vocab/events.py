"""The kinds of event in the chronicle, one row each. Compiled code refers to them as `kinds.E_...`.

To add a kind, append a row here and call `log_event(world, kinds.E_..., ...)` where it happens. The chronicle, timeline, hooks
and guide are derived from the row. Its index is stored in saves, so append and never reorder. A row has:

* the kind's name, and its lane in the timeline;
* English sentence templates, of which the first whose values are all known is used. `WORDS` in `sim.narration.sentences` lists
  the placeholders, and `sim.narration.templates` explains `{whom|nobody}` and `[brackets]`. `{value:.0f}` uses Python formatting,
  and `{who:sg=signs|pl=sign}` gives the verb for one state and for several. `python -m sim.gui.i18n` adds them to the catalogues;
* `detail`: the vocabulary that the event's `detail` column indexes (`DETAILS` in `sim.rules.vocab.kinds`);
* the hooks with which scenario events can listen for it (`on:`).
"""

from typing import NamedTuple

LANES = ("crises", "council", "forces", "membership", "offices", "home", "diplomacy", "other")
"""The lanes of a timeline."""


class Hook(NamedTuple):
    """A trigger that a scenario can use with `on:`.

    `state` and `other` describe the states involved, or are "" if there is none. `only` restricts the hook to one value of the
    event's `detail`; "" matches any.
    """

    name: str
    meaning: str
    state: str = "the state"
    other: str = ""
    only: str = ""


class EventKind(NamedTuple):
    """A kind of event. Quiet kinds are omitted from the short chronicle and shown by `run --all`."""

    name: str
    lane: str
    sentences: tuple[str, ...]
    detail: str
    hooks: tuple[Hook, ...]
    is_quiet: bool


EVENTS: list[EventKind] = []
"""Every kind of event by its number."""


def event(name: str, lane: str, sentences: str | tuple[str, ...], *hooks: Hook, detail: str = "", is_quiet: bool = False) -> int:
    """Append a kind of event and return its number."""
    EVENTS.append(EventKind(name, lane, (sentences,) if isinstance(sentences, str) else sentences, detail, hooks, is_quiet))
    return len(EVENTS) - 1


TARGET, ATTACKER, ABOUT = "the state in crisis", "the aggressor", "the state concerned"

# fmt: off
E_NONE = event("none", "other", "")
E_CRISIS_OPENED = event(
    "crisis opened", "crises",
    "{crisis}",
    Hook("crisis_opened", "a crisis begins", TARGET, ATTACKER),
    detail="crisis",
)
E_CRISIS_ENDED = event(
    "crisis ended", "crises",
    "{crisis}",
    Hook("crisis_ended", "a crisis ends", TARGET, ATTACKER),
    detail="crisis",
)
E_APPEAL = event(
    "appeal made", "council",
    "{who} asks {organisation} for {help|help}",
    Hook("appeal_made", "a state asks for help", TARGET, ATTACKER),
    detail="instrument",
)
E_NO_APPEAL = event(
    "no appeal made", "council",
    "{who} does not ask for help",
    Hook("no_appeal", "a state in crisis does not ask for help", TARGET, ATTACKER),
    detail="crisis",
)
E_INADMISSIBLE = event(
    "appeal inadmissible", "council",
    "{organisation} cannot consider {motion}, because {detail|the law forbids it}",
    Hook("inadmissible", "a measure, a motion or a membership change is ruled inadmissible", TARGET, ATTACKER),
    detail="reason",
)
E_PROPOSAL_OPENED = event(
    "proposal opened", "council",
    "{organisation} considers {motion}",
    detail="instrument",
)
E_VOTE = event(
    "vote cast", "council",
    "{who} votes {detail}",
    Hook("voted_no", "a member votes no", "the voter", ABOUT, only="no"),
    Hook("abstained", "a member abstains", "the voter", ABOUT, only="abstain"),
    detail="choice", is_quiet=True,
)
E_PASSED = event(
    "proposal passed", "council",
    "{organisation} approves {motion} ({value:.0f} in favour)",
    Hook("vote_passed", "a council adopts a motion", ABOUT, "the proposer"),
    detail="instrument",
)
E_FAILED = event(
    "proposal failed", "council",
    "{organisation} does not approve {motion} ({value:.0f} in favour)",
    Hook("vote_failed", "a council rejects a motion", ABOUT, "the proposer"),
    detail="instrument",
)
E_MOBILISED = event(
    "force mobilised", "forces",
    "{organisation} mobilises a force[ of {troops} troops] for {who}",
    Hook("deployment_sent", "a collective force is mobilised", "the host"),
    detail="instrument",
)
E_ARRIVED = event(
    "force arrived", "forces",
    "{troops|0} troops of {who} arrive in {whom}",
    Hook("deployment_arrived", "a contingent is in place", "the contributor", "the host"),
    detail="instrument",
)
E_LEAVING = event(
    "force began to leave", "forces",
    "{organisation} begins to withdraw its force from {who}[ ({troops} troops)]",
    Hook("deployment_leaving", "a force begins to leave", "the host"),
    detail="instrument",
)
E_GONE = event(
    "force gone", "forces",
    "{organisation} completes its withdrawal from {who}",
    Hook("deployment_gone", "a force has fully withdrawn", "the host"),
    detail="instrument",
)
E_CONTRIBUTION_REFUSED = event(
    "contribution refused", "forces",
    "{who} sends no troops",
    Hook("contribution_refused", "a member sends no troops", "the member", "the host"),
    detail="instrument",
)
E_MANDATE_GRANTED = event(
    "mandate granted", "council",
    "{organisation} grants a mandate for {who}",
    Hook("mandate_granted", "the arbiter grants a mandate", TARGET),
)
E_MANDATE_REFUSED = event(
    "mandate refused", "council",
    "{organisation} refuses a mandate for {who}",
    Hook("mandate_refused", "the arbiter refuses a mandate", TARGET),
)
E_SIGNED = event(
    "signed", "membership",
    "{who} {who:sg=signs|pl=sign} {treaty}",
    Hook("signed", "a state signs a treaty"),
)
E_RATIFIED = event(
    "ratified", "membership",
    "{who} {who:sg=ratifies|pl=ratify} {treaty}",
    Hook("ratified", "a state ratifies a treaty"),
)
E_JOINED = event(
    "joined", "membership",
    "{who} {who:sg=is a member|pl=are members} of {organisation}",
    Hook("member_joined", "a state becomes a member"),
)
E_RENEWED = event(
    "renewed", "membership",
    ("{who} {who:sg=renews|pl=renew} {treaty}", "{treaty} is extended for {value:g} more years"),
    Hook("renewed", "a treaty, or a member's part in it, is renewed", "the member"),
)
E_NOT_RENEWED = event(
    "did not renew", "membership",
    "{who} {who:sg=does|pl=do} not renew {treaty}",
    Hook("not_renewed", "a member does not renew the treaty"),
)
E_NOTICE = event(
    "notice of withdrawal", "membership",
    "{who} {who:sg=gives|pl=give} notice of withdrawal from {organisation}",
    Hook("notice_given", "a member gives notice"),
)
E_LEFT = event(
    "left", "membership",
    "{who} {who:sg=leaves|pl=leave} {organisation}",
    Hook("member_left", "a member leaves"),
)
E_FROZE = event(
    "froze participation", "membership",
    "{who} {who:sg=freezes its|pl=freeze their} participation in {organisation}",
    Hook("froze", "a member freezes its participation"),
)
E_UNFROZE = event(
    "returned to participation", "membership",
    "{who} {who:sg=resumes|pl=resume} participation in {organisation}",
    Hook("returned", "a member resumes participation"),
)
E_SUSPENDED = event(
    "suspended", "membership",
    "{organisation} suspends the membership of {who}",
    Hook("suspended", "a member is suspended"),
)
E_STOPPED_DUES = event(
    "stopped dues", "membership",
    "{who} {who:sg=stops paying its|pl=stop paying their} dues to {organisation}",
    Hook("stopped_dues", "a member stops paying"),
)
E_VOTE_LOST = event(
    "vote lost", "membership",
    "{who} {who:sg=loses its|pl=lose their} vote in {organisation} for unpaid dues",
)
E_VOTE_REGAINED = event(
    "vote regained", "membership",
    "{who} {who:sg=regains its|pl=regain their} vote in {organisation}",
)
E_OBSERVER = event(
    "became observer", "membership",
    "{who} {who:sg=becomes an observer|pl=become observers} of {organisation}",
    Hook("became_observer", "a state becomes an observer"),
)
E_PARTNER = event(
    "became partner", "membership",
    "{who} {who:sg=becomes a partner|pl=become partners} of {organisation}",
    Hook("became_partner", "a state becomes a partner"),
)
E_STATUS_LAPSED = event(
    "status lapsed", "membership",
    "the ties of {who} with {organisation} lapse",
)
E_CHAIR = event(
    "chair passed", "offices",
    "{who} takes the chair of {organisation}",
    Hook("chair_passed", "the chair passes", "the new chair"),
)
E_SECRETARY = event(
    "secretary general took office", "offices",
    "{organisation} appoints a secretary general from {who}",
    Hook("secretary_changed", "a secretary general takes office", "the state of nationality"),
)
E_AMENDED = event(
    "charter amended", "council",
    (
        "{who} reduces its request to {organisation} to {share} of the original[, because {whom} would block the whole]",
        "{organisation} amends its rules: {clause}",
    ),
    Hook("amended", "the law of an organisation changes", ""),
)
E_IN_FORCE = event(
    "treaty in force", "membership",
    "{treaty} takes effect",
    Hook("treaty_in_force", "a treaty takes effect", ""),
)
E_EXERCISE = event(
    "exercise held", "forces",
    (
        "{organisation} holds the exercise {event} in {who}, with {troops|0} troops",
        "{organisation} holds an exercise in {who}, with {troops|0} troops",
    ),
    Hook("exercise_held", "an exercise is held", "the host"),
)
E_EXERCISE_BOYCOTTED = event(
    "exercise boycotted", "forces",
    "{who} {who:sg=stays|pl=stay} away from an exercise of {organisation}",
    Hook("exercise_boycotted", "a member stays away from an exercise", "the member", "the host"),
)
E_EXERCISE_CANCELLED = event(
    "exercise cancelled", "forces",
    ("{who} calls off the exercise {event} of {organisation}", "{who} calls off an exercise of {organisation}"),
    Hook("exercise_cancelled", "a host cancels an exercise", "the host"),
)
E_BASE_OPENED = event(
    "base opened", "forces",
    ("{who} grants {whom} a base[: {base}]", "a base opens in {who}[: {base}]"),
    Hook("base_opened", "a base is opened", "the host", "the holder"),
)
E_BASE_CLOSED = event(
    "base closed", "forces",
    ("{whom} gives up a base in {who}[: {base}]", "a base closes in {who}[: {base}]"),
    Hook("base_closed", "a base is closed", "the host", "the holder"),
)
E_BASE_REFUSED = event(
    "base refused", "forces",
    ("{who} refuses {whom} a base[: {base}]", "{who} refuses a base[: {base}]"),
    Hook("base_refused", "a base is refused", "the host", "the holder"),
)
E_PRESSURE = event(
    "pressure applied", "diplomacy",
    "{who} on {whom|nobody}: {detail|pressure} (strength {strength})",
    Hook("pressed", "one state pressures or rewards another", "the sender", "the other"),
    detail="pressure", is_quiet=True,
)
E_LEADER = event(
    "leader changed", "offices",
    "{who} has a new leader",
    Hook("leader_changed", "a new leader comes to power"),
)
E_ESCALATED = event(
    "clash escalated", "crises",
    "{who|the enemy} widens its attack on {whom|nobody}",
    Hook("escalated", "fighting grows", ATTACKER, TARGET),
    detail="crisis",
)
E_CEASEFIRE = event(
    "ceasefire", "crises",
    "{who|the enemy} and {whom|nobody} cease fire",
    Hook("ceasefire", "fighting stops", ATTACKER, TARGET),
    detail="crisis",
)
E_MEDIATED = event("mediated", "diplomacy", "{who} mediates for {whom|nobody}")
E_POLL = event(
    "poll", "home",
    "{share} of respondents in {who} support {organisation}",
    is_quiet=True,
)
E_AID = event(
    "aid given", "council",
    "{who} receives material aid from {organisation}",
    Hook("aid_given", "material aid is granted", TARGET),
)
E_SESSION = event(
    "session held", "council",
    "{organisation} holds a session, chaired by {who}",
    Hook("session_held", "a council holds its session", "the chair"),
    is_quiet=True,
)
E_SESSION_BOYCOTTED = event(
    "session boycotted", "council",
    "{who} {who:sg=stays|pl=stay} away from the session of {organisation}",
    Hook("session_boycotted", "a member stays away from a session", "the member"),
)
E_MESSAGE = event("message", "other", "{message|a message from the author}")
E_SEIZED = event(
    "drugs seized", "forces",
    "{organisation} has seized {value:.1f} tonnes of drugs this year",
)
E_CREATED = event(
    "organisation created", "membership",
    "{organisation} is established",
    Hook("organisation_created", "an organisation is established", ""),
)
E_CASUS_FOEDERIS = event(
    "casus foederis", "crises",
    "{organisation} declares that {threat} concerns all members",
    Hook("casus_foederis", "collective defence is invoked", TARGET, ATTACKER),
)
E_FORCE_CREATED = event(
    "force created", "forces",
    "{organisation} establishes a force: {help}",
    Hook("force_created", "a collective force is established", ""),
    detail="instrument",
)
E_HOST_CONSENTED = event(
    "host consented", "forces",
    "{who} agrees to admit the troops of {organisation}",
    Hook("host_consented", "a host agrees to peacekeepers", "the host"),
)
E_HOST_REFUSED = event(
    "host refused", "forces",
    "{who} refuses to admit the troops of {organisation}",
    Hook("host_refused", "a host does not agree to peacekeepers", "the host"),
)
E_LOBBIED = event(
    "lobbied", "diplomacy",
    "{who} lobbies {whom|nobody} ({value:.0f} influence points)",
    is_quiet=True,
)
E_BUDGET = event(
    "budget set", "home",
    "{who} spends {value:,.0f} million USD on its forces",
    is_quiet=True,
)
E_EDIT = event("edit", "other", "an external edit", is_quiet=True)
E_PROTEST = event("protest", "home", "protests in {who}", Hook("protest", "people take to the streets"))
E_APPLIED = event(
    "applied to join", "membership",
    "{who} {who:sg=applies|pl=apply} to join {organisation}",
    Hook("applied", "a state applies for membership"),
)
E_EXPELLED = event(
    "expelled", "membership",
    "{organisation} expels {who}",
    Hook("expelled", "a member is expelled"),
)
E_MISSION_REPORTED = event(
    "mission reported", "council",
    "the mission of {organisation} to {who} reports",
)
E_POSTPONED = event(
    "vote postponed", "council",
    "{who} has a vote of {organisation} postponed by {value:.0f} days",
)
E_ANSWERED = event(
    "appeal answered", "council",
    "{organisation} answers the appeal of {who}: {detail|nothing}",
    Hook("appeal_answered", "an appeal has its final answer", TARGET, ATTACKER),
    Hook("appeal_refused", "an appeal ends without help", TARGET, ATTACKER, only="none"),
    detail="instrument",
)
E_NOT_SIGNED = event(
    "did not sign", "membership",
    "{who} {who:sg=does|pl=do} not sign {treaty}",
    Hook("not_signed", "a state that was asked does not sign"),
)
E_CHOSEN = event(
    "option chosen", "other",
    '{who} on "{choice|a choice}": {option}',
    Hook("option_chosen", "a government chooses an option of an event"),
)
E_LEADER_LEFT = event(
    "leader left office", "offices",
    "the leader of {who} {exit|leaves office}",
    Hook("leader_died", "a leader dies in office", only="died"),
    Hook("leader_left", "a leader leaves office, for whatever reason"),
    detail="exit",
)
E_LAND = event(
    "land changed hands", "other",
    "{claim}",
    detail="claim",
)
E_UNIT_FORMED = event(
    "unit formed", "forces",
    "{who} forms {unit|a unit}[ in {whom}] ({troops|0} troops)",
)
E_UNIT_MOVED = event(
    "unit moved", "forces",
    "{who} stations {unit|a unit}[ in {whom}] ({troops|0} troops)",
)
E_UNIT_DISBANDED = event(
    "unit disbanded", "forces",
    "{who} disbands {unit|a unit}[ in {whom}] ({troops|0} troops)",
)
E_APPEARED = event(
    "state appeared", "other",
    "{who} becomes independent",
    Hook("state_appeared", "a state comes into existence"),
)
E_GAME_OVER = event(
    "game over", "other",
    "the game is {detail|over} for {who|everybody}[ ({event})]",
    detail="outcome",
)
E_OUTCOME = event(
    "crisis decided", "crises",
    "{ending|a crisis is over}[ ({troops} dead)]",
    Hook("crisis_decided", "a crisis fought on the map is decided", TARGET, ATTACKER),
    Hook("government_held", "the challenger of a government or its territory gives way", TARGET, ATTACKER, only="held"),
    Hook("crisis_settled", "a settlement ends a crisis", TARGET, ATTACKER, only="settled"),
    Hook("line_frozen", "the fighting stops where the troops stand", TARGET, ATTACKER, only="frozen_line"),
    Hook("territory_lost", "a state cedes territory", TARGET, ATTACKER, only="territory_lost"),
    Hook("government_fallen", "a government gives up power", TARGET, ATTACKER, only="government_fallen"),
    detail="ending",
)
E_SPOKE = event(
    "office spoke", "council",
    "the secretariat of {organisation} {deed}[, because {concern}]",
    Hook("office_spoke", "an office makes a statement or mediates on its own initiative", TARGET, ATTACKER),
    detail="instrument",
)
E_BROUGHT_HOME = event(
    "contingent brought home", "forces",
    "{who} brings its troops home from {whom}[, {troops} of them]",
    Hook("contingent_withdrawn", "a contributor leaves a force before its mandate ends", "the contributor", "the host"),
    detail="instrument",
)
E_HAPPENED = event("event happened", "other", "{event|something happens}")
E_WITHDRAWN = event(
    "motion withdrawn", "council",
    "{motion} is not put to the vote in {organisation}: it lacks support",
    Hook("motion_withdrawn", "a motion that would fail is not put to the vote", ABOUT, "the proposer"),
    detail="instrument",
)
E_TABLED = event(
    "matter tabled by the chair", "council",
    "{who}, as chair, asks {organisation} for {help} on {whom}[, because {concern}]",
    Hook("chair_tabled", "the chair brings a crisis before the council on its own initiative", "the chair", TARGET),
    detail="instrument",
)
E_INSISTED = event(
    "motion insisted on", "council",
    "{who} forces a vote on {motion} to put the refusal on record",
    detail="instrument", is_quiet=True,
)
E_INVITATION_ACCEPTED = event(
    "invitation accepted", "membership",
    "{who} {who:sg=accepts|pl=accept} the invitation to join {organisation}",
    Hook("invitation_accepted", "an invited state applies to join"),
)
E_INVITATION_DECLINED = event(
    "invitation declined", "membership",
    "{who} {who:sg=declines|pl=decline} the invitation to join {organisation}",
    Hook("invitation_declined", "an invited state does not apply"),
)
E_INVITATION_BARRED = event(
    "invitation barred", "membership",
    "{who} would accept the invitation to join {organisation}, but may not[, because {detail}]",
    detail="reason",
)
E_RUPTURE = event(
    "rupture between members", "membership",
    "the war between {who} and {whom} splits {organisation}",
    Hook("rupture", "a member gives up its seat over a war with another member", "the state that goes", "its enemy"),
)
E_DISSOLVED = event(
    "state dissolved", "other",
    "{who} ceases to exist[; {whom} is its heir]",
)
E_MERGED = event(
    "state merged", "other",
    "{who} becomes part of {whom}",
    Hook("state_merged", "a state becomes part of another", "the state that ends", "the state that absorbs it"),
)
E_SPLIT = event(
    "state split", "other",
    "{who} emerges from {whom} with {share} of its population",
    Hook("state_split", "a successor emerges from a state", "the successor", "the state that splits"),
)
E_STATE_ENDED = event(
    "state ended", "other",
    "{who} no longer exists[; its land passes to {whom}]",
    Hook("state_ended", "a state is dissolved, merged or split up", "the state that ends", "its heir"),
    is_quiet=True,
)
E_SEAT_INHERITED = event(
    "seat inherited", "membership",
    "{who} takes over its predecessor's seat in {organisation}",
)
E_RENAMED = event(
    "state renamed", "other",
    "{former} is renamed {who}",
    Hook("state_renamed", "a state takes a new name"),
)
E_RISK_WEIGHED = event(
    "risk weighed", "crises",
    ("The yearly chance of {detail} by {who} against {whom} is {share}", "The yearly chance of {detail} in {who} is {share}"),
    detail="risk", is_quiet=True,
)
E_ATTACK_MOTIVE = event(
    "attack motive", "crises",
    "Motive of {who} against {whom}: {detail|habit} {value:+.2f}",
    detail="motive", is_quiet=True,
)
E_HELP_EXPECTED = event(
    "help expected", "crises",
    "{who} expects allies to send troops to {whom} with a chance of {share}",
    is_quiet=True,
)
E_AVERTED = event(
    "recorded event averted", "crises",
    "averted, unlike in history: {event|a crisis}",
)
E_COUP_FAILED = event("coup failed", "home", "A coup attempt fails in {who}")
E_REGIME = event(
    "regime changed", "offices",
    "{who} {who:sg=comes|pl=come} under {detail}",
    Hook("regime_changed", "a state gets another type of regime, other than with a scripted leader"),
    detail="regime",
)
E_REALIGNED = event(
    "state realigned", "diplomacy",
    "The new government of {who} turns towards {whom}",
    Hook("state_realigned", "a new government turns towards a patron", "the state", "the patron"),
)
E_DISPUTE_OPENED = event(
    "dispute opened", "diplomacy",
    "a lasting dispute opens between {whom} and {who}",
)
E_DISPUTE_SETTLED = event(
    "dispute settled", "diplomacy",
    "{who} and {whom} settle their dispute",
    Hook("dispute_settled", "two states settle their dispute", "the first side", "the second side"),
)
E_OFFER = event(
    "deal offered", "diplomacy",
    "{who} offers {whom} {payment} for {request}",
)
E_DEMAND = event(
    "price demanded", "diplomacy",
    "{who} asks {whom} for {payment} in return for {request}",
)
E_DEAL = event(
    "deal made", "diplomacy",
    "{who} gives {whom} {payment}[ in return for {request}]",
    Hook("deal_made", "two states make a deal", "the state that pays", "the state that is paid"),
)
E_DEAL_REFUSED = event(
    "deal refused", "diplomacy",
    "{who} and {whom} do not agree on {payment} for {request}",
    is_quiet=True,
)
E_PROMISE_KEPT = event(
    "promise kept", "diplomacy",
    "{who} keeps its promise to {whom}: {promise}",
    Hook("promise_kept", "a state keeps a promise", "the state that promised", "the state that was promised"),
    detail="term", is_quiet=True,
)
E_PROMISE_BROKEN = event(
    "promise broken", "diplomacy",
    "{who} breaks its promise to {whom}: {promise}",
    Hook("promise_broken", "a state breaks a promise", "the state that promised", "the state that was promised"),
    detail="term",
)
E_PROMISE_LAPSED = event(
    "promise lapsed", "diplomacy",
    "The promise of {who} to {whom} lapses: {promise}",
    detail="term", is_quiet=True,
)
E_ROUTE_CLOSED = event(
    "route closed", "forces", "A route closes: {route|unnamed}",
    Hook("route_closed", "a route closes", "the state whose lift serves it"),
)
E_ROUTE_OPENED = event(
    "route opened", "forces", "A route opens: {route|unnamed}",
    Hook("route_opened", "a route opens", "the state whose lift serves it"),
)
E_LIFT_AWAITED = event(
    "lift awaited", "forces",
    "{who} has no transport for {troops|its} troops bound for {whom}, and they wait",
)
E_LIFT_SHORT = event(
    "lift short", "forces",
    "{who} has transport for only {troops|a few} troops bound for {whom}",
)
E_STOCK_EMPTY = event(
    "stock empty", "home", "A stock runs out in {who}: {stock|unnamed}",
    Hook("stock_empty", "a stock runs out", "its owner"),
)
E_BUDGET_SHORT = event(
    "budget short", "home",
    "{who} can pay only {share} of the month's outlays[ ({budget})]",
    Hook("budget_short", "a budget can no longer pay all its outlays", "the state that holds it"),
)
E_GARRISON_CHANGED = event(
    "garrison changed", "forces",
    "{who} takes command of {garrison|a garrison} from {whom} ({troops|0} troops)",
    Hook("garrison_changed", "a garrison gets a new commander", "the new commander", "the former commander"),
)
E_GARRISON_MOVED = event(
    "garrison moved", "forces",
    "{who} moves {garrison|a garrison} to {whom} ({troops|0} troops)",
)
E_GARRISON_PAID = event(
    "garrison paid", "forces",
    "{who} takes over the pay of {garrison|a garrison}",
)
E_UPHELD = event(
    "claim upheld", "council",
    "{organisation} rules that {finding} ({value:.0f} in favour)",
    Hook("claim_upheld", "a council rules that a crisis is an attack or foreign meddling", TARGET, "the proposer"),
    detail="case",
)
E_REJECTED = event(
    "claim rejected", "council",
    "{organisation} refuses to rule that {finding} ({value:.0f} in favour)",
    Hook("claim_rejected", "a council refuses such a ruling", TARGET, "the proposer"),
    detail="case",
)
E_STANDOFF = event(
    "standoff", "crises",
    "The fighting pauses: {who|the enemy} holds its gains and waits to see what the allies of {whom|its target} will do",
    Hook("standoff", "an attacker stops while its target's allies decide on troops or send them", ATTACKER, TARGET),
)
E_ATTACKER_WITHDREW = event(
    "attacker withdrew", "crises",
    "{who} withdraws from {whom|the country} after the allies' answer",
    Hook("attacker_withdrew", "an attacker withdraws after a council's answer", ATTACKER, TARGET),
)
E_ATTACKER_HELD = event(
    "attacker held", "crises",
    "{who} keeps to its plan against {whom|the country} after the allies' answer",
    Hook("attacker_held", "an attacker keeps to its plan after a council's answer", ATTACKER, TARGET),
)
E_RISK_CAUSE = event(
    "cause of a risk", "home",
    "The strongest cause of this risk in {who} is {detail|chance}",
    detail="cause", is_quiet=True,
)
E_COURSE_LEFT = event(
    "left the recorded course", "offices",
    "{who} leaves the course of recorded history[, because {detail}]",
    Hook("course_left", "a state's government is no longer of the kind that the record has", "the state", "its patron"),
    detail="course", is_quiet=True,
)
E_REELECTED = event(
    "government re-elected", "offices",
    "The government of {who} is re-elected",
    is_quiet=True,
)
E_ALIENATED = event(
    "membership motive", "membership",
    "Motive of {who} against membership in {organisation}: {detail|none} {value:+.2f}",
    detail="alienation", is_quiet=True,
)
E_REFERENCE_ADJUSTED = event(
    "reference adjusted", "crises",
    "Under this run's assumptions, the yearly chance in recorded history is {share}",
    is_quiet=True,
)
E_PLEDGED = event(
    "pledge made", "diplomacy",
    "{who} makes a pledge to {whom|an ally}[: {ask}]",
    Hook("pledge_made", "a calendar's state pledges an ask", "the state", "the holder"),
)
E_PLEDGE_KEPT = event(
    "pledge kept", "diplomacy",
    "{who} keeps its pledge to {whom|an ally}[: {ask}]",
    Hook("pledge_kept", "a calendar's state keeps a pledge", "the state", "the holder"),
)
E_PLEDGE_BROKEN = event(
    "pledge broken", "diplomacy",
    "{who} breaks its pledge to {whom|an ally}[: {ask}]",
    Hook("pledge_broken", "a calendar's state breaks a pledge", "the state", "the holder"),
)
E_PLEDGE_RELEASED = event(
    "pledge released", "diplomacy",
    "{who} no longer owes its pledge to {whom|an ally}[: {ask}]",
)
E_ASK_TAKEN = event(
    "ask taken", "diplomacy",
    "{rival|A rival} courts {whom|a member}[: {taken}]",
    Hook("ask_taken", "the rival meets a member's ask", "the calendar's state", "the member"),
)
E_WENT_ABROAD = event(
    "visit abroad", "diplomacy",
    "{who} seeks support in {whom|another capital}",
    Hook("went_abroad", "a calendar's state visits the outside power", "the state", "the outside power"),
)
E_SUMMIT_VOTE = event(
    "summit vote", "council",
    "At the summit, {who} votes {detail}",
    detail="choice", is_quiet=True,
)
E_SUMMIT_PASSED = event(
    "summit motion passed", "council",
    "The summit adopts the motion of {who}[: {summit_motion}]",
    Hook("summit_passed", "a summit adopts a motion", "the proposer"),
)
E_SUMMIT_FAILED = event(
    "summit motion failed", "council",
    "The summit rejects the motion of {who}[: {summit_motion}]",
    Hook("summit_failed", "a summit rejects a motion", "the proposer"),
)
E_CALENDAR_CLOSED = event(
    "calendar closed", "crises",
    "The announced crisis leaves {who} a security of {value:.0f}",
    Hook("calendar_closed", "a calendar's crisis has ended"),
    is_quiet=True,
)
E_RIVAL_OUTBID = event(
    "rival outbid", "diplomacy",
    "{rival|A rival} gets nothing from {whom|a member}",
)
E_FAVOUR_CALLED = event(
    "favour called", "diplomacy",
    "On the eve of the crisis, {who} calls in a favour from {whom|an ally}",
)
E_PRICE_PAID = event(
    "price paid", "diplomacy",
    "On the eve of the crisis, {who} pays the price that {whom|an ally} names",
)
E_RIVAL_PHONED = event(
    "rival phoned", "diplomacy",
    "{rival|A rival} telephones {whom|a member} on the eve of the crisis",
)
E_PLOT_SUCCEEDED = event(
    "plot succeeded", "diplomacy",
    "{rival|A rival} turns allies against {who}[: {plot}]",
)
E_LIFT_ADDED = event(
    "lift added", "forces",
    "{who} sends more convoys to {whom|an ally}, making {value:.0f}",
)
E_LIFT_WITHDRAWN = event(
    "lift withdrawn", "forces",
    "{who} cuts its convoys to {whom|an ally}, leaving {value:.0f}",
)
E_GARRISON_PREFERRED = event(
    "garrison preferred", "forces",
    "{who} pays {garrison|a garrison} before the other garrisons",
    is_quiet=True,
)
E_GARRISON_REDUCED = event(
    "garrison reduced", "forces",
    "{who} discharges {troops|0} troops of {garrison|a garrison}",
)
E_PAY_ADVANCED = event(
    "pay advanced", "forces",
    "{who} advances the back pay of {garrison|a garrison}",
)
E_TRANSFER_RAISED = event(
    "transfer raised", "home",
    "{who} raises the transfer to {whom} to {value:.0f} million USD a month",
)
E_TRANSFER_CUT = event(
    "transfer cut", "home",
    "{who} cuts the transfer to {whom} to {value:.0f} million USD a month",
)
E_CONTRIBUTION_WITHHELD = event(
    "contribution withheld", "home",
    "{who} stops paying {whom} its contribution of {value:.0f} million USD a month",
)
E_CONTRIBUTION_RESUMED = event(
    "contribution resumed", "home",
    "{who} pays {whom} its contribution again",
)
E_TROOPS_SENT = event(
    "troops sent", "forces",
    ("{who} sends {troops|0} troops of its own to {whom}, outside {organisation}", "{who} sends {troops|0} troops to {whom}"),
    Hook("troops_sent", "a state sends troops on its own to help a government", "the sender", "the host"),
)
E_FIGHT_JOINED = event(
    "fight joined", "forces",
    "{who} sends {troops|0} troops against {whom}",
    Hook("fight_joined", "a state sends troops on its own against a government", "the sender", "its enemy"),
)
E_TROOPS_ARRIVED = event(
    "troops arrived", "forces",
    "{troops|0} troops of {who} arrive in {whom}",
    Hook("troops_arrived", "troops that a state has sent on its own are in place", "the sender", "the country"),
)
E_TROOPS_RETURNED = event(
    "troops returned", "forces",
    "{who} brings its troops home from {whom}[, {troops} of them]",
    Hook("troops_returned", "troops that a state has sent on its own are home again", "the sender", "the country"),
)
E_OCCUPIED = event(
    "state occupied", "crises",
    "{whom|Another state} occupies the whole of {who}",
    Hook("state_occupied", "a whole country is occupied", "the occupied state", "the occupier"),
)
E_LIBERATED = event(
    "state liberated", "crises",
    "The occupation of {who} ends",
    Hook("state_liberated", "the occupation of a whole country ends"),
)
E_EFFECT_SKIPPED = event("effect skipped", "other", "An effect is skipped, because its condition does not hold", is_quiet=True)
E_HALF_STRENGTH = event(
    "half strength", "forces",
    "Half of the force of {organisation} is in {who}; days since the decision: {value:.0f}",
    is_quiet=True,
)
E_MANDATE_RENEWED = event(  # here and in the next, `detail` is the crisis
    "mandate renewed", "forces",
    "{organisation} renews the mandate of its force in {who}",
    Hook("mandate_renewed", "a council keeps its force in a fight for another term", "the host"),
)
E_MANDATE_NOT_RENEWED = event(
    "mandate not renewed", "forces",
    "{organisation} does not renew the mandate of its force in {who}, although the fighting goes on",
    Hook("mandate_not_renewed", "a council lets the mandate of its force end during a fight", "the host"),
)
E_END_OPENED = event(
    "end opened by the armies", "crises",
    "The fight in {who} need not end as on record, because the armies differ: the odds against it are {odds}, not {recorded}",
)
E_END_OPENED_BY_HELP = event(
    "end opened by help", "crises",
    "The fight in {who} need not end as on record, because foreign troops came: the odds against it are {odds}, not {recorded}",
)
E_END_OPENED_BY_ABSENCE = event(
    "end opened by missing help", "crises",
    "The fight in {who} need not end as on record, because its allies are absent: the odds against it are {odds}, not {recorded}",
)
E_OBJECTED = event(
    "troops opposed", "diplomacy",
    "{who} lobbies against troops for {whom|an ally}",
)
E_ASK_PAID = event(
    "ask paid", "diplomacy",
    "{who} does {whom|an ally} a favour[: {ask}]",
    Hook("ask_paid", "a calendar's state pays an ask at a visit", "the state", "the holder"),
)
E_RIVAL_COURTED = event(
    "rival courted", "diplomacy",
    "{rival|A rival} courts {whom|a member}",
)
E_BRIGADE_PLEDGED = event(
    "brigade pledged", "diplomacy",
    "{who} pledges its brigade to {whom|an ally}",
)
E_BRIGADE_WITHHELD = event(
    "brigade withheld", "diplomacy",
    "{who} withholds the troops that it pledged to {whom|an ally}",
)
E_BRIGADE_STAYS = event(
    "brigade stays", "forces",
    "{who} leaves its brigade on guard in {whom|an allied country}",
)
E_BRIGADE_RECALLED = event(
    "brigade recalled", "forces",
    "{who} takes its brigade out of {whom|an allied country} before the agreed day",
)
E_BRIGADE_RESTED = event(
    "brigade rested", "forces",
    "{who} brings its brigade back to full strength",
)
E_OWN_HELP_WEIGHED = event(
    "own help weighed", "forces",
    "{who} weighs sending troops of its own to {whom|an ally}",
    detail="vote_term", is_quiet=True,
)
E_OWN_HELP_REFUSED = event(
    "own help refused", "forces",
    "{who} sends no troops of its own to {whom|an ally}",
)
E_RAPID_FORCE_FIRST = event(
    "rapid force goes first", "forces",
    "{rapid_force|The rapid reaction force} goes first to {who}, with {troops|0} troops",
)
# In the next two, `detail` is the place's stable number, and `value` the index of the crisis's scripted event, or -1.
E_PLACE_FELL = event("place fell", "crises", ("{whom} captures {place|a town}", "{who} loses {place|a town}"))
E_PLACE_RETAKEN = event("place retaken", "crises", "{who} retakes {place|a town}")
E_FRONT_CLOSED = event(
    "front closed", "crises",
    "the deepest advance against {who} was {value:,.0f} km",
    is_quiet=True,
)
E_CEASEFIRE_OFFERED = event(
    "ceasefire offered", "crises",
    "{who|the enemy} offers {whom|its target} a ceasefire on the line[, {why}]",
    detail="war_reason",
)
E_TROOPS_STAY = event(
    "troops stay", "forces",
    "{who} keeps {troops|0} troops in {whom|an allied country} on its own, without a mandate",
)
E_ALARMED = event(  # `subject` is the victim
    "neighbour alarmed", "diplomacy",
    "{who} {who:sg=draws|pl=draw} back from {whom|a stronger power}[, alarmed by {alarm}]",
    detail="alarm",
)
E_EXIT_RESENTED = event(
    "exit resented", "diplomacy",
    "{who} resents the break of {whom|a member} with {organisation|its alliance}, and their relations cool",
)
E_TRADE_BANNED = event(  # `subject` is the victim, or the rival patron
    "trade banned", "diplomacy",
    "{who} bans trade with {whom|another state}[ over {alarm}]",
    detail="alarm",
)
E_COURTED = event(
    "new course welcomed", "diplomacy",
    "{who} {who:sg=welcomes|pl=welcome} the new course of {whom|another state}, and their relations warm",
)
E_CHARACTER = event(
    "character stated", "offices",
    "the government of {who} is {detail|like the old one}",
    detail="character", is_quiet=True,
)
E_PRICE_ASKED = event(
    "price asked", "forces",
    "{who} offers {whom|an ally} more help by {troops|0} troops, at a price in independence",
    is_quiet=True,
)
E_HELP_BOUGHT = event(  # `value` is the dependence that is added
    "help bought", "forces",
    "{who} pays for the troops of {whom|an ally} with a treaty that makes it more dependent for good",
)
E_PRICE_REFUSED = event(
    "price refused", "forces",
    "{who} refuses the price that {whom|an ally} asks for more help",
)
E_CAVEAT_BOUGHT = event(  # `value` is the dependence that is added
    "caveat bought", "forces",
    "{whom|an ally} lets its troops attack, and {who} pays with a treaty that makes it more dependent for good",
)
E_REFUSED_AGAIN = event(
    "refused again", "crises",
    "the second refusal by {organisation|its alliance} weakens the government of {who}",
)
E_GAVE_UP = event(  # `value` is its dead, or 0 if it leaves after a vote
    "ally gave up", "forces",
    "{who} is tired of the war in {whom}, and leaves it",
)
E_WAVE_GATHERS = event(  # `value` is the fewest troops that the defender expects
    "wave gathers", "forces",
    "{who|the enemy} gathers {wave} more troops against {whom}[, {why}]",
    detail="war_reason",
)
E_WAVE_ARRIVED = event("wave arrived", "forces", "{who|the enemy} brings {troops|0} more troops into {whom}")
E_CALLED_UP = event("reservists called up", "forces", "{who} calls up {troops|0} reservists")
E_PEACE_SOUGHT = event(
    "peace sought", "crises",
    "{who} offers {whom|its enemy} a ceasefire on the line[, {why}]",
    detail="war_reason",
)
E_FIGHTS_ON = event(
    "fights on", "crises",
    "{who|the enemy} rejects a ceasefire with {whom|its enemy}[, {why}]",
    detail="war_reason",
)
E_YIELDED = event(
    "side yielded", "crises",
    "{who|the enemy} gives up the war against {whom|its enemy}[, {why}]",
    detail="war_reason",
)
E_ALLY_TIRED = event(
    "ally tired", "forces",
    "{who} is tired of the war, and asks {whom|its host} a price for keeping {troops|0} troops there",
    is_quiet=True,
)
E_ALLY_KEPT = event(  # `value` is the dependence that is added
    "ally kept", "forces",
    "{whom|an ally} is tired of the war, and {who} pays for its support with a treaty that makes it more dependent for good",
)
E_ALLY_UNPAID = event("ally unpaid", "forces", "{whom|an ally} is tired of the war, and {who} refuses its price for staying")
E_LEADER_TURNED = event(
    "leader turned", "offices",
    "the leader of {who} stays in office, and the government is now {detail|as before}",
    detail="character",
)
E_RATIFICATION_OPENED = event(
    "ratification opened", "membership",
    "the amendment adds obligations, so each member of {organisation} must ratify it or leave",
)
E_RATIFICATION_REFUSED = event(
    "ratification refused", "membership",
    "{who} {who:sg=refuses|pl=refuse} to ratify the amendment of {treaty}",
)
E_OUTVOTED_LEAVING = event(
    "outvoted member leaving", "membership",
    "{who} will not stay in {organisation} after being outvoted on troops for {whom|an ally}",
)
E_LEFT_FORCE = event(
    "left force", "forces",
    "{who} leaves the force in {whom}, as it has left {organisation|its alliance}",
)
E_SEPARATE_PEACE = event(
    "separate peace", "forces",
    "{who} leaves the war in {whom}, as it has made peace with the enemy",
)
E_END_OPENED_BY_GOVERNMENT = event(
    "end opened by a government", "crises",
    "The fight in {who} need not end as on record, because {whom|one side} has another kind of government",
)
E_RESENTED = event(  # `subject` is the rival patron
    "loss resented", "diplomacy",
    "{who} cools towards {whom|another state}[ over {alarm}]",
    detail="alarm",
)
E_BASE_MISSED = event(
    "base missed", "diplomacy",
    "relations between {who} and {whom|its host} cool over the closing of a base",
)
E_VOTE_PAID = event(
    "summit vote paid", "diplomacy",
    "{who} pays the price that {whom|an ally} asks for its vote at the summit",
)
# fmt: on

EVENT_KINDS = tuple(kind.name for kind in EVENTS)
"""The names of all kinds by number."""
