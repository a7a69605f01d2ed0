"""What an ending says: its name, what each ally did for the player, and what it remembers."""

from sim.game.briefs.records import Brief, Reading, Stand, Tone
from sim.game.core.bookmarks import HOUR
from sim.game.core.goals import Goal
from sim.game.review.calendar_review import AllyRecord, CalendarReview
from sim.game.review.crisis_account import CrisisAccount, account_of, lost_in_main_fight, lost_places
from sim.game.review.epilogue import deadliest_war, remembered_deed, troops_arrived
from sim.game.session import Game
from sim.game.turns.schedule import is_story_over
from sim.game.view.appeals import Appeals
from sim.game.view.situation import describe_result, gauges_of, goal_text
from sim.gui.date_format import format_month
from sim.gui.i18n import chosen, translate
from sim.gui.number_format import format_number
from sim.gui.screens.common.card_text import scenario_text
from sim.gui.screens.flow.ending_choices import defence_words, repayment_words
from sim.gui.screens.flow.records import record_with
from sim.gui.settings import Settings
from sim.narration.phrases import with_article
from sim.rules.vocab import deeds
from sim.scenario.models.bookmarks import ADDED_CRISIS
from sim.utils.language.messages import translatable
from sim.utils.language.translation import list_names

VOTE_WORDS = translatable({"yes": "for", "no": "against", "abstain": "abstained", "absent": "absent", "barred": "had no vote"})
PLEDGE_WORDS = translatable({
    "kept": "Pledge kept", "broken": "Pledge broken", "owed": "Pledge never called", "released": "Pledge released",
})  # fmt: skip
GRANTED_WORDS = translatable({
    "mission": "It approved observers.", "material_aid": "It approved supplies.", "statement": "It issued a statement.",
})  # fmt: skip
MOST_GOALS = 3
GOAL_ICONS = {"won": "star", "lost": "x", "open": "hourglass"}
DEEDS: dict[int, tuple[str, str, str, Tone]] = {
    deeds.SENT_TROOPS: (translatable("Sent you troops"), translatable("You sent it troops"), "plane-landing", "good"),
    deeds.BACKED: (translatable("Backed you"), translatable("You backed it"), "check", "good"),
    deeds.STOOD_ASIDE: (translatable("Sent no troops"), translatable("You sent no troops"), "minus", "second"),
    deeds.VOTED_AGAINST: (translatable("Voted no"), translatable("You said no"), "x", "danger"),
    deeds.LEFT_EARLY: (translatable("Left early"), translatable("You left early"), "log-out", "danger"),
    deeds.BROKE_PROMISE: (translatable("Broke its word"), translatable("You broke your word"), "x", "danger"),
}
"""A deed as an ally's and as the player's, with its icon and tone. `STOOD_ASIDE` includes a yes without a contingent."""


def campaign_brief(game: Game, seat: str) -> Brief:
    """Return the ending, or the history so far, of any game but a finished calendar. A spectator's `seat` is ""."""
    brief = Brief(translate("The ending") if game.is_over else translate("So far"), *headline_words(game, seat), "", {})
    if not seat:
        return brief
    goals, arrived = game.goals(seat), troops_arrived(game)
    came = {sender: years for (sender, host), years in arrived.items() if host == seat}
    helped = {host: years for (sender, host), years in arrived.items() if sender == seat}
    readings = [
        _troops_reading(translate("Allies that came for you"), came, translate("Nobody")),
        _troops_reading(translate("Allies that you came for"), helped, translate("Nobody", context="helped")),
    ]
    if goals and not gauges_of(game, seat):
        count = translate("{n} of {all}", n=sum(goal.is_won for goal in goals), all=len(goals))
        readings.append(Reading(translate("Goals reached"), count))
    stands = {}
    for state in game.names.states:
        theirs = deeds.SENT_TROOPS if state in came else remembered_deed(game, state, seat)
        yours = deeds.SENT_TROOPS if state in helped else remembered_deed(game, seat, state)
        if theirs or yours:
            stands[state] = _stand_after(theirs, yours)
    icons = dict.fromkeys(GOAL_ICONS, "target") if gauges_of(game, seat) else GOAL_ICONS  # a gauge is neither won nor lost
    lines = tuple((icons[goal.result], _dated_title(game, goal)) for goal in goals[-MOST_GOALS:])
    return brief._replace(stands=stands, readings=(*readings,), lines=lines)


def _dated_title(game: Game, goal: Goal) -> str:
    """Return a goal's title with any points, and its month if it was judged before the last day and may no longer be true."""
    title = goal_text(game.names, goal, goal.title) if goal.entry.score is None else describe_result(game.names, goal)
    if goal.decided is None or goal.decided.toordinal() >= game.day - 1:
        return title
    return f"{title} ({format_month(goal.decided, True)})"


def _troops_reading(heading: str, years: dict[str, set[int]], nobody: str) -> Reading:
    stands = {state: Stand(", ".join(map(str, sorted(years[state]))), "check", "good") for state in years}
    return Reading(heading, "" if stands else nobody, "second", stands=stands)


def _stand_after(theirs: int, yours: int) -> Stand:
    """Return an ally's deed above the player's, or whichever there is."""
    if not theirs:
        _, label, icon, tone = DEEDS[yours]
        return Stand(translate(label), icon, tone)
    label, _, icon, tone = DEEDS[theirs]
    return Stand(translate(label), icon, tone, translate(DEEDS[yours][1]) if yours else "")


def headline_words(game: Game, state: str) -> tuple[str, str]:
    """Return the ending's headline and text for the player of a state, or for a spectator if `state` is empty.

    The scenario's named ending is the headline if there is one, and its text precedes the player's own.
    """
    headline, words = own_headline(game, state)
    if (ending := game.named_ending) is None:
        return headline, words
    place = game.names.state(state) if state else -1
    if place >= 0 and not game.snapshot.state("ended", state) and deadliest_war(game, place) is not None:
        words = f"{headline}. {words}"  # the text about a war does not name it
    return scenario_text(ending.title), f"{scenario_text(ending.text) if ending.text else ''} {words}".strip()


def own_headline(game: Game, state: str) -> tuple[str, str]:
    """Return a headline and text about the player: the end of the state, else a war, else the goal that has a headline."""
    place = game.names.state(state) if state else -1
    if (ending := game.ending) is not None and place >= 0 and game.snapshot.state("ended", state):
        return translate("The end of the state"), f"{ending.words}."
    decided = [goal for goal in (game.goals(state) if state else ()) if not goal.is_open]
    named = max(decided, key=lambda goal: (goal.headline is not None, goal.is_won, goal.weight), default=None)
    closing = None if named is None else named.won if named.is_won else named.lost
    words = goal_text(game.names, named, closing) if named is not None and closing is not None else ""
    has_own_story = game.is_calendar_over or (game.setup.bookmark, game.setup.length) == (ADDED_CRISIS, HOUR)
    if place >= 0 and not has_own_story and (war := deadliest_war(game, place)) is not None:
        is_mine = war.by == place
        other = with_article(game.names.text("states", war.on if is_mine else war.by), game.names.language)
        headline = translate("Your war in {state}", state=other) if is_mine else translate("War with {state}", state=other)
        dead = translate("{n} people have died in it.", n=format_number(war.dead))
        return headline, f"{dead} {words}".strip()
    if named is not None and named.name in ("security", "hold") and named.is_won and _is_attack_defeated(game):
        return translate("The defenders prevail"), translate("No ground stays lost.")
    if has_own_story and (places := list_names(lost_in_main_fight(game), chosen["language"])):
        words = f"{words} {translate('The attackers keep {places}.', places=places)}".strip()
    if named is not None and (title := named.headline if named.is_won else named.missed) is not None:
        return goal_text(game.names, named, title), words
    if ending is not None and ending.words:
        return ending.words, words
    if not game.is_over:
        return translate("The history so far"), words
    return translate("The history you made") if state else translate("This history"), words


def _is_attack_defeated(game: Game) -> bool:
    """Return whether a what-if's fight is over, and its defenders have all the ground."""
    return is_story_over(game) and not game.space.world.main_fight["ground_lost"].any()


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
    if review.has_appeals:
        if account := account_of(game, review.seat):
            if account.has_halted_first and review.force is not None and review.force.passed:
                words.append(translate("The front had come to a halt before the council's troops could arrive."))
            words.append(_ground_words(account))
        seen = Appeals(game, review.seat)
        words += [repayment_words(seen, review.allies), defence_words(seen)]
    if review.yours.has_fallen:
        words.append(translate("Your government fell in the crisis: office counts 0. The other two still count."))
    title = scenario_text(ending.title) if ending is not None else translate("The history you made")
    stands = {ally.state: _stand_of(ally) for ally in review.allies}
    tells_of_grant = ending is not None and ending.text and "granted(" in str(endings[ending.name].condition)
    note = "" if tells_of_grant and review.force is not None and review.force.passed else _council_words(review)
    brief = Brief(translate("The ending"), title, " ".join(filter(None, words)), "", {}, note, stands, (*readings,))
    return brief._replace(picture="blocks" if all(goal.is_won for goal in review.yours.goals) else "night")


def _ground_words(account: CrisisAccount) -> str:
    """Name the places that a calendar's fight leaves lost, or say that it leaves none."""
    after = account.after
    if after is not None and {*account.fates} <= {"held", "returned"}:
        return translate("No ground stays lost.")
    if after is not None and after.end == "government_fallen":
        return ""
    if places := list_names(lost_places(account.seen, account.fates if after is None else after.fates), chosen["language"]):
        return translate("The attackers hold {places}." if after is None else "The attackers keep {places}.", places=places)
    return translate("No town stays lost.") if after is not None and after.is_front else ""


def _council_words(review: CalendarReview) -> str:
    if review.force is not None and review.force.passed:
        return translate("The council voted to send troops.")
    if review.ruling is not None and not review.ruling.passed:
        words = translate("The council did not count it as a case for troops.")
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
    texts = ally.memory or (past[-1][0] if past else ""), "\n".join(f"{label}: {words}" for label, words in rows)
    if ally.has_sent:
        return Stand(translate("Came" if ally.arrived else "On its way"), "plane-landing", "good", *texts)
    if "no" in (ally.ruling, ally.force):
        return Stand(translate("Voted no"), "x", "danger", *texts)
    if (ally.force or ally.ruling) == "yes":
        return Stand(translate("Voted yes"), "check", "good", *texts)
    return Stand(translate("Sent no troops"), "minus", "second", *texts)
