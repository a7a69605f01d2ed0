"""What an ending says: its name, and what each ally did in the last crisis or remembers of the player."""

from datetime import date

from sim.game.briefs.records import Brief, Reading, Stand, Tone
from sim.game.review.calendar_review import AllyRecord, CalendarReview
from sim.game.session import Game
from sim.game.view.situation import goal_text
from sim.gui.i18n import translate
from sim.gui.screens.common.card_text import scenario_text
from sim.gui.screens.common.war_text import headline_words
from sim.gui.screens.flow.records import record_with
from sim.gui.settings import Settings
from sim.utils.messages import translatable
from sim.vocab import deeds

VOTE_WORDS = translatable({"yes": "for", "no": "against", "abstain": "abstained", "absent": "absent", "barred": "had no vote"})
PLEDGE_WORDS = translatable({
    "kept": "Pledge kept", "broken": "Pledge broken", "owed": "Pledge never called", "released": "Pledge released",
})  # fmt: skip
GRANTED_WORDS = translatable({
    "mission": "It approved observers.", "material_aid": "It approved supplies.", "statement": "It issued a statement.",
})  # fmt: skip
MOST_GOALS = 3
MEMORIES: dict[int, tuple[str, str, Tone]] = {
    deeds.SENT_TROOPS: (translatable("You came"), "plane-landing", "good"),
    deeds.BACKED: (translatable("You backed it"), "check", "good"),
    deeds.STOOD_ASIDE: (translatable("You stood aside"), "minus", "second"),
    deeds.VOTED_AGAINST: (translatable("You said no"), "x", "danger"),
    deeds.BROKE_PROMISE: (translatable("You broke your word"), "x", "danger"),
}
"""The deed of the player that weighs most in an ally's ledger."""


def campaign_brief(game: Game, seat: str) -> Brief:
    """Return the ending of a game without a calendar."""
    goals, ledger = game.goals(seat), game.space.world.pairs[:, game.names.state(seat)]
    count = translate("{n} of {all}", n=sum(goal.is_won for goal in goals), all=len(goals))
    stands = {}
    for state, entry in zip(game.names.states, ledger, strict=False):
        if entry["deed"] in MEMORIES and entry["deed_day"] >= game.first_day:
            label, icon, tone = MEMORIES[entry["deed"]]
            when = translate("In {year}", year=date.fromordinal(int(entry["deed_day"])).year)
            stands[state] = Stand(translate(label), icon, tone, when)
    lines = tuple(("star" if goal.is_won else "x", goal_text(game.names, goal, goal.title)) for goal in goals[-MOST_GOALS:])
    (title, text), readings = headline_words(game, seat), (Reading(translate("Goals reached"), count),)
    return Brief(translate("The ending"), title, text, "", {}, stands=stands, readings=readings, lines=lines)


def calendar_brief(game: Game, review: CalendarReview, settings: Settings) -> Brief:
    """Return the ending of a calendar, with the start's record."""
    record, endings = record_with(settings, game, review.seat), game.scenario.endings
    readings = [Reading(translate("Your best score"), f"{record.best:.0f}")]
    if endings:
        found = translate("{n} of {all}", n=len(endings.keys() & set(record.endings)), all=len(endings))
        readings.append(Reading(translate("Endings found"), found))
    if review.yours.is_forfeited:
        text = translate("You lost office before the crisis, so nothing counts.")
        return Brief(translate("The ending"), translate("Out of office"), text, "", {}, readings=(*readings,))
    ending = game.named_ending
    words = [scenario_text(ending.text)] if ending is not None and ending.text else []
    if review.yours.has_fallen:
        words.append(translate("Your government fell in the crisis: office counts 0. The other two still count."))
    title = scenario_text(ending.title) if ending is not None else translate("The history you made")
    stands = {ally.state: _stand_of(ally) for ally in review.allies}
    brief = Brief(translate("The ending"), title, " ".join(words), "", {}, _council_words(review), stands, (*readings,))
    return brief._replace(picture="blocks" if all(goal.is_won for goal in review.yours.goals) else "night")


def _council_words(review: CalendarReview) -> str:
    if review.force is not None and review.force.passed:
        return translate("The council voted to send troops.")
    if review.ruling is not None and not review.ruling.passed:
        words = translate("The council refused the ruling, and sent no troops.")
    elif review.force is not None:
        words = translate("The council refused to send troops.")
    else:
        words = translate("The council never voted on troops.")
    lesser = review.lesser and GRANTED_WORDS.get(review.lesser.instrument)
    return f"{words} {translate(lesser)}" if lesser else words


def _stand_of(ally: AllyRecord) -> Stand:
    """Return what an ally did in the crisis. Its reason is what it remembers, and its tooltip has its votes and pledges."""
    votes = ((translate("On the ruling"), ally.ruling), (translate("On troops"), ally.force))
    past = [(translate(PLEDGE_WORDS[ask.status]), scenario_text(ask.entry.title)) for ask in ally.pledges]
    if ally.offence is not None:
        past.append((translate("You crossed its red line"), scenario_text(ally.offence.entry.title)))
    if ally.call is not None and ally.call.price is None:
        past.append((translate("You called in a favour"), translate("On the last night")))
    elif ally.call is not None:
        past.append((translate("Paid on the last night"), scenario_text(ally.call.price)))
    rows = [*((subject, translate(VOTE_WORDS[choice])) for subject, choice in votes if choice in VOTE_WORDS), *past]
    told = ally.memory or (past[-1][0] if past else ""), "\n".join(f"{label}: {words}" for label, words in rows)
    if ally.has_sent:
        return Stand(translate("Came" if ally.arrived else "On its way"), "plane-landing", "good", *told)
    if "no" in (ally.ruling, ally.force):
        return Stand(translate("Voted no"), "x", "danger", *told)
    if (ally.force or ally.ruling) == "yes":
        return Stand(translate("Voted yes"), "check", "good", *told)
    return Stand(translate("Sent no troops"), "minus", "second", *told)
