"""Word an appeal to a council in the past tense: the request, what stood in its way, and the result."""

from sim.game.article.words import say
from sim.narration.appeals import ADOPTED, FORTNIGHT, TWO_MONTHS, AppealSummary
from sim.narration.names import instrument_words
from sim.narration.refusals import MANY, Ground
from sim.rules.engine.run import Ruling
from sim.rules.vocab import kinds, law

REASONS = {
    getattr(kinds, name): f"reason {name}"
    for name in (
        "NOT_IN_FORCE", "NOT_A_MEMBER", "DOMESTIC_AFFAIR", "OFF_TERRITORY", "BORDER_INCIDENT", "QUARREL_BETWEEN_MEMBERS",
        "NO_MANDATE", "TARGET_IS_AGGRESSOR", "NO_ARMED_ATTACK", "PARTICIPATION_FROZEN",
    )
}  # fmt: skip
WITHOUT_NAMES = {
    Ground.CHARTER: "ruled out", Ground.TOO_LATE: "too late", Ground.ABSENCE: "no quorum", Ground.VETO: "vetoed",
    Ground.OBJECTION: "outvoted", Ground.OUTVOTED: "too few ayes", Ground.TOO_FEW_AYES: "too few ayes", Ground.UNPAID: "unpaid",
    Ground.WITHDRAWN: "dropped", Ground.WITHDRAWN_UNPAID: "dropped unpaid", Ground.STAYED_HOME: "nobody went",
    Ground.OVERTAKEN: "overtaken", Ground.CALLED_OFF: "called off",
}  # fmt: skip
"""The phrase for each ground of a refusal."""
WITH_NAMES = {
    Ground.VETO: ("blocked", 1), Ground.OBJECTION: ("blocked", MANY), Ground.TOO_FEW_AYES: ("abstained", MANY),
    Ground.WITHDRAWN: ("dropped over", MANY),
}  # fmt: skip
"""The phrases that name the states behind a ground, and how many at most. Of several noes, any may be the veto."""
REQUESTS = 3
"""The number of ways to word a request."""


def appeal_clauses(appeal: AppealSummary, asker: str, variant: int, has_ballots: bool) -> list[str]:
    """Return the clauses of an appeal, each of which makes a sentence. There are none for an idle offer.

    Args:
        appeal: The appeal, or what a council did unasked.
        asker: The state or leader that asks.
        variant: Any number; it selects among equivalent wordings.
        has_ballots: Whether the votes are facts. A replayed record makes them up.
    """
    clauses = _asked(appeal, asker, variant, has_ballots) if appeal.asked else _unasked(appeal)
    holdout = appeal.holdout() if clauses and has_ballots else ""
    return [*clauses, say(appeal.language, "reduced", state=holdout)] if holdout else clauses


def _asked(appeal: AppealSummary, asker: str, variant: int, has_ballots: bool) -> list[str]:
    language = appeal.language
    if appeal.asked == kinds.CONSULTATION:
        return [say(language, "consulted", who=asker, whose=appeal.called(appeal.organisation))]
    wanted = instrument_words(appeal.asked, language)
    request = say(language, f"asked {variant % REQUESTS}", who=asker, whose=appeal.addressee(), help=wanted)
    if appeal.closed_on is None and not appeal.granted:
        return [request]
    if appeal.granted in kinds.TROOPS and appeal.asked not in kinds.TROOPS:
        return [request, say(language, "more help", help=instrument_words(appeal.granted, language))]
    if appeal.granted != appeal.asked:
        key = {kinds.STATEMENT: "words only"}.get(
            appeal.granted, "lesser help" if appeal.granted > kinds.STATEMENT else "no help"
        )
        given = instrument_words(appeal.granted, language)
        return [request, say(language, key, obstacle=_obstacle(appeal), who=appeal.state(appeal.who), help=given)]
    when = say(language, _delay(appeal.granted_on - appeal.day))
    votes = [one.ruling for one in appeal.own_rungs() if one.ruling.verdict in ADOPTED and not one.ruling.claim]
    if has_ballots and votes and votes[-1].no > 0 and appeal.granted in kinds.TROOPS:
        return [request, say(language, "granted by vote", when=when, yes=int(votes[-1].yes), no=int(votes[-1].no))]
    if has_ballots and votes and appeal.granted in kinds.TROOPS and variant % 2 == 0:
        return [request, say(language, "granted unanimously", when=when)]
    return [say(language, "granted", request=request, when=when)]


def _delay(days: int) -> str:
    limits = (("at once", 1), ("in a day", 2), ("within days", FORTNIGHT), ("within weeks", TWO_MONTHS))
    return next((key for key, limit in limits if days < limit), "after months")


def _obstacle(appeal: AppealSummary) -> str:
    """Return why the measure that was asked for was not granted."""
    language = appeal.language
    fallen = [one for one in appeal.own_rungs() if one.ruling.verdict not in ADOPTED]
    if appeal.asked in kinds.TROOPS and (claims := [int(one.ruling.claim) for one in fallen if one.ruling.claim]):
        return say(language, "not an attack" if claims[0] == law.CASES.index("attack") + 1 else "not from abroad")
    own = next((one for one in fallen if one.ruling.instrument == appeal.asked and not one.ruling.claim), None)
    return say(language, "refused") if own is None else _defeat(appeal, own)


def _defeat(appeal: AppealSummary, one: Ruling) -> str:
    """Return why a motion failed."""
    language, refusal = appeal.language, appeal.refusal(one)
    key, most = WITH_NAMES.get(refusal.ground, ("", 0))
    if 0 < len(refusal.states) <= most:
        return say(language, key, states=refusal.state_names(appeal.names, language))
    reason = say(language, REASONS.get(int(one.ruling.reason), "reason other"))
    return say(language, WITHOUT_NAMES[refusal.ground], n=len(refusal.states), reason=reason)


def _unasked(appeal: AppealSummary) -> list[str]:
    """Return what the chair brought before the council, or what became of an offer."""
    language, who = appeal.language, appeal.state(appeal.who)
    whose, given = appeal.called(appeal.organisation), instrument_words(appeal.granted, language)
    if appeal.chair >= 0:
        request = say(language, "tabled", chair=appeal.state(appeal.chair), whose=appeal.addressee())
        return [
            say(language, "tabled for" if appeal.granted > kinds.CONSULTATION else "tabled in vain", request=request, help=given)
        ]
    if appeal.host_agrees is False:
        return [say(language, "host refused", who=who, whose=whose)]
    if not appeal.has_mandate:
        return [say(language, "mandate refused", who=who, arbiter=appeal.called(appeal.arbiter))]
    if appeal.host_agrees and appeal.granted in kinds.TROOPS:
        return [say(language, "host agreed", who=who, whose=whose)]
    return [say(language, "unasked", whose=whose, who=who, help=given)] if appeal.granted > kinds.CONSULTATION else []
