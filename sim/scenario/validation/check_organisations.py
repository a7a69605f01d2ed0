"""Check organisations for inconsistent memberships and self-contradictory charters."""

from collections.abc import Iterator

from sim.rules.vocab import law
from sim.scenario.models.charters import Vote
from sim.scenario.models.effects.base import EffectBody
from sim.scenario.models.effects.organisations import Amend, Force, ProposeAmendment
from sim.scenario.models.schema import OrganisationEntry
from sim.scenario.reader.document import KeyPath
from sim.scenario.validation.context import MEMBERS, ValidationContext

HALF = 0.5


def check_focus(review: ValidationContext) -> None:
    """Check that the focus organisation can be asked for help."""
    focus = review.scenario.organisations.get(review.scenario.focus)
    if focus is not None and focus.kind not in ("alliance", "union"):
        message = f"{review.scenario.focus} is of kind {focus.kind}; the organisation in focus must be an alliance or a union"
        review.error("focus-no-alliance", ("focus",), message)


def check_beginnings(review: ValidationContext) -> None:
    """Check that no membership predates its state or organisation, and that no treaty predates its organisation."""
    first_day = review.scenario.span.first
    for name, organisation in review.scenario.organisations.items():
        later = organisation.appears is not None and organisation.appears > first_day
        for state in organisation.members:
            path: KeyPath = ("organisations", name, "members", state)
            if later:
                message = f"{name} does not exist until {organisation.appears}: add this member with an event on that day"
                review.error("early-member", path, message, at_key=True)
                break
            if not review.is_there(state):
                appears = review.scenario.states[state].appears
                review.error("early-member", path, f"{state} does not exist until {appears}", at_key=True)
        if organisation.in_force and organisation.appears and organisation.in_force < organisation.appears:
            message = f"{organisation.in_force} is before {name} appears, on {organisation.appears}"
            review.error("early-treaty", ("organisations", name, "in_force"), message)


def check_seats(review: ValidationContext) -> None:
    """Check that statuses exist in the charter, that dues total at most 1, and that neutral states are in no alliance."""
    for name, organisation in review.scenario.organisations.items():
        path: KeyPath = ("organisations", name, "members")
        charter = organisation.charter
        unknown = {friend: charter.friends.get(friend, "nothing") == "nothing" for friend in ("observer", "partner")}  # type: ignore[call-overload]
        unknown["suspended"] = "suspension" not in charter.ladder
        for state, seat in organisation.members.items():
            if unknown.get(seat.status, False):
                message = f"the charter of {name} does not define the status {seat.status}"
                review.error("unknown-status", (*path, state), message, at_key=True)
            entry = review.scenario.states.get(state)
            if entry is not None and entry.neutral and seat.status in MEMBERS and organisation.kind == "alliance":
                review.warn("neutral-member", (*path, state), f"{state} is neutral by law", at_key=True)
        dues = sum(seat.dues_share for seat in organisation.members.values())
        if dues > 1.0 + 1e-6:
            review.error("dues", path, f"the dues shares add up to {dues:.3g}, more than the whole budget", at_key=True)


def check_offices(review: ValidationContext) -> None:
    """Check that the chair, the secretary general and all veto holders are members."""
    for name, organisation in review.scenario.organisations.items():
        members = review.members(organisation)
        path: KeyPath = ("organisations", name)
        exists = organisation.appears is None or organisation.appears <= review.scenario.span.first
        exists = exists and organisation.charter.ratification.needed == 0  # no council exists until then
        known = all(state in review.scenario.states for state in organisation.members)
        for office in ("chair", "secretary"):
            holder = getattr(organisation, office)
            if exists and known and holder is not None and holder in review.scenario.states and holder not in members:
                review.error("office-of-outsider", (*path, office), f"{holder} is not a member of {name} on the first day")
        for matter, vote in organisation.charter.votes.items():
            for state in vote.veto if isinstance(vote.veto, list) else ():
                if state in review.scenario.states and state not in members:
                    where = (*path, "charter", "votes", matter, "veto")
                    review.warn("veto-of-outsider", where, f"{state} is not a member of {name} on the first day")


def check_other_alliances(review: ValidationContext) -> None:
    """Check that no member of a strictly exclusive alliance is in another alliance."""
    organisations = review.scenario.organisations
    alliances = {name: one for name, one in organisations.items() if one.kind == "alliance"}
    for name, alliance in alliances.items():
        if alliance.charter.other_alliances != "none":
            continue
        for state in review.members(alliance):
            others = [other for other, one in alliances.items() if other != name and state in review.members(one)]
            both_strict = [other for other in others if organisations[other].charter.other_alliances == "none"]
            if others and not any(list(alliances).index(other) < list(alliances).index(name) for other in both_strict):
                message = f"{name} is strictly exclusive, and {state} is a member of {' and '.join(others)} too"
                review.error("two-alliances", ("organisations", name, "members", state), message, at_key=True)


def check_terms(review: ValidationContext) -> None:
    """Check that a renewable treaty has a term, and that its next renewal is not before the span."""
    for name, organisation in review.scenario.organisations.items():
        path: KeyPath = ("organisations", name)
        years = organisation.charter.term.years if organisation.charter.term else 0.0
        if organisation.charter.term and organisation.charter.term.renewed_by == "signature" and years == 0.0:
            review.warn("no-term", (*path, "charter", "term"), "there is nothing to renew: the term has no `years`", at_key=True)
        if organisation.next_renewal is None:
            continue
        if years == 0.0:
            review.error("no-term", (*path, "next_renewal"), "a treaty without a term is not renewed")
        elif organisation.next_renewal < review.scenario.span.first:
            message = f"{organisation.next_renewal} is before the span, which begins on {review.scenario.span.first}"
            review.error("outside-span", (*path, "next_renewal"), message)


def check_instruments(review: ValidationContext) -> None:
    """Check that the forces on the ladder can be used and have units, and that a required arbiter exists."""
    for name, organisation in review.scenario.organisations.items():
        path: KeyPath = ("organisations", name, "charter")
        charter = organisation.charter
        abroad = charter.in_case_of.get("abroad")
        if charter.arbiter is not None:
            _check_arbiter(review, name, organisation)
        elif abroad is not None and abroad.may and "mandate" in charter.needs_in("abroad"):
            message = "troops need a mandate outside member territory, and there is no arbiter to grant one"
            review.warn("no-arbiter", (*path, "in_case_of", "abroad"), message, at_key=True)
        allowed = {measure for case in law.CASES for measure in charter.measures_in(case)}
        for index, rung in enumerate(charter.ladder):
            if rung in FORCES.values() and rung not in allowed and not _is_amended(review, name):
                message = f"{rung} is on the ladder, but no case allows it, so it can never be used"
                review.error("no-case", (*path, "ladder", index), message)
        for event, kind in _founded(review, name):
            if FORCES[kind] not in charter.ladder:
                message = f"{kind.replace('_', ' ')} of {name} are founded, and its ladder has no {FORCES[kind]}"
                review.error("no-case", ("events", event), message, at_key=True)
        if name == review.scenario.focus:
            _check_units_of_forces(review, name, organisation)
            if not charter.ladder and not _is_amended(review, name):
                review.warn("no-ladder", path, "the alliance in focus can do nothing: every appeal fails", at_key=True)


FORCES = {"peacekeepers": "peacekeepers", "rapid_reaction_force": "force"}
"""Forces that are created and have units, mapped to their rung on the ladder."""


def _founded(review: ValidationContext, name: str) -> Iterator[tuple[str, str]]:
    """Yield (event, kind of force) for each force that an event creates for an organisation."""
    for event, entry in review.scenario.events.items():
        for effect in entry.do:
            body = effect.body()  # type: ignore[attr-defined]
            if isinstance(body, Force) and body.organisation == name:
                yield event, body.kind


def _check_arbiter(review: ValidationContext, name: str, organisation: OrganisationEntry) -> None:
    """Check that the arbiter is an organisation of kind `arbiter`."""
    arbiter = organisation.charter.arbiter
    entry = review.scenario.organisations.get(arbiter or "")
    if entry is not None and entry.kind != "arbiter":
        path: KeyPath = ("organisations", name, "charter", "arbiter")
        review.error("no-arbiter", path, f"{arbiter} is of kind {entry.kind}, not an arbiter")


def _check_units_of_forces(review: ValidationContext, name: str, organisation: OrganisationEntry) -> None:
    """Check that each force of the focus alliance that exists from the start has units."""
    later = {kind for _, kind in _founded(review, name)}
    for kind, rung in FORCES.items():
        if rung not in organisation.charter.ladder or kind in later:
            continue
        if not any(unit.organisation == name and unit.force == kind for unit in review.scenario.units.values()):
            path: KeyPath = ("organisations", name, "charter", "ladder", organisation.charter.ladder.index(rung))
            review.warn("no-units", path, f"no unit is assigned to the {kind.replace('_', ' ')} of {name}")


def _is_amended(review: ValidationContext, name: str) -> bool:
    """True when an event changes the charter or creates a force."""
    bodies: list[EffectBody] = [effect.body() for event in review.scenario.events.values() for effect in event.do]  # type: ignore[attr-defined]
    changes = [body for body in bodies if isinstance(body, Amend | Force | ProposeAmendment)]
    return any(change.organisation == name for change in changes)


def check_procedures(review: ValidationContext) -> None:
    """Check that the rule, quorum and weights of each matter are consistent."""
    for name, organisation in review.scenario.organisations.items():
        for matter, vote in organisation.charter.votes.items():
            path: KeyPath = ("organisations", name, "charter", "votes", matter)
            over, _, under = vote.rule.partition("/")
            if under.isdigit() and int(over) / int(under) < HALF:
                message = f"{vote.rule} is less than half, so a motion and its opposite could both pass"
                review.error("rule-and-majority", path, message)
            _check_presence(review, path, vote)
            weights = sum(organisation.members[state].weight for state in review.members(organisation))
            if vote.weighted and review.members(organisation) and weights == 0.0:
                review.error("no-weights", (*path, "weighted"), "every member has the weight 0")


def _check_presence(review: ValidationContext, path: KeyPath, vote: Vote) -> None:
    """Reject `quorum`, `binds` and `against` under unanimity, where every member must vote yes anyway."""
    if vote.rule != "unanimity":
        return
    for key in ("quorum", "binds", "against"):
        if key in vote.model_fields_set and getattr(vote, key) not in (None, 0.0, "all", []):
            review.error("rule-and-presence", (*path, key), f"unanimity needs every member's yes, so {key} has no effect")
            return
