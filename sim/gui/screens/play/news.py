"""What a player is shown between questions, apart from crises: results of cards, goals, and the course of a calendar."""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from sim.game.briefs.chapters import news_of
from sim.game.briefs.records import Brief, Reading, Stand
from sim.game.briefs.wording import states_words
from sim.game.cards.cabinet import Cabinet
from sim.game.cards.ledger import CardResult
from sim.game.core.goals import Goal
from sim.game.review.calendar_review import helpers_of
from sim.game.review.crisis_account import CrisisAccount
from sim.game.session import Game
from sim.game.view.battlefield import end_title
from sim.game.view.calendar import Calendar, Consequence
from sim.game.view.cards import past_card_text
from sim.game.view.meters import round_to_total
from sim.game.view.situation import describe_condition, describe_result, gauges_of, goal_text, localise
from sim.gui.i18n import translate
from sim.gui.screens.common.battle_result_text import story_words
from sim.gui.screens.common.card_text import format_meter_changes
from sim.gui.screens.scene.roll_call import BALLOTS
from sim.gui.screens.scene.stage import Block
from sim.gui.screens.watch.results import dead_words
from sim.narration.names import sentence_case
from sim.rules.compiler import call
from sim.rules.vocab import theatre
from sim.rules.vocab.calendars import FULL
from sim.rules.vocab.cards import ASKED, LEFT
from sim.rules.world.gauges import cost_of_defeat
from sim.scenario.models.bookmarks import ADDED_CRISIS
from sim.utils.language.messages import translatable

MOST_RESULTS, MOST_GOALS = 2, 4
"""The results of cards, and the goals, that one beat tells."""
SAD = -8.0
"""A result is bad news, even after a success, if the net change of all three meters is this low."""
STATUSES = {"lost": theatre.LOST, "given_up": theatre.LOST, "contested": theatre.CONTESTED}
"""The fates of a place other than being held at the end."""
TERMS = translatable({
    "accepted": "The enemy accepted your offer of terms.", "refused": "The enemy did not accept your offer of terms.",
    "withdrawn": "Your offer of terms came to nothing, and you fought on.",
})  # fmt: skip


def _news(kicker: str, title: str = "", text: str = "") -> Brief:
    return Brief(kicker, title, text, "", {})


class Item(NamedTuple):
    """What has come of a seat's answer to a card."""

    day: int
    seat: str
    icon: str
    title: str
    text: str


def answer_title(cabinet: Cabinet, result: CardResult) -> str:
    """Return the title of the answer that has led to a result, or else that of its card."""
    answer = None if result.card.startswith(ASKED) else cabinet.cards[result.card].answers.get(result.answer)
    return past_card_text(cabinet.game.names, result.title if answer is None else answer.title, result.whom).rstrip("?")


def result_items(cabinet: Cabinet, results: Sequence[CardResult]) -> Iterator[Item]:
    """Yield the results of a government's answers. That of an appeal is left out: its crisis has shown it days before."""
    for result in results:
        answer = cabinet.cards[result.card].answers.get(result.answer)
        if result.part == LEFT or (answer is not None and answer.order is not None and answer.order.asks_council):
            continue
        threat, home, trust = result.moves
        is_good = result.part in ("works", "kept", "followed") and home + trust - threat > SAD
        influence = "" if cabinet.has_calendar else sentence_case(format_meter_changes((0.0, 0.0, 0.0), result.season))
        text = f"{past_card_text(cabinet.game.names, result.text, result.whom)} {influence}".strip()
        yield Item(result.day, cabinet.state, "check" if is_good else "x", answer_title(cabinet, result), text)


def results_news(items: Sequence[Item]) -> Brief:
    """Return a few results of one seat."""
    first = items[0]
    news = _news(translate("What came of it"))._replace(picture="office", about=first.seat)
    if len(items) == 1:
        return news._replace(title=first.title, text=first.text)
    return news._replace(lines=tuple((item.icon, f"{item.title}: {item.text}") for item in items))


def opening_news(game: Game, cabinet: Cabinet) -> Brief:
    """Return what a government is playing for."""
    names, mark = game.names, game.scenario.bookmarks[cabinet.bookmark]
    title = localise(names, mark.line) if cabinet.bookmark == ADDED_CRISIS else translate("Your goals")
    news = _news(localise(names, mark.title), title, localise(names, mark.seats[cabinet.state].line))
    note = translate("The goals below decide your score. Point at their marks in the header for the deadlines.")
    if gauges_of(game, cabinet.state):
        note = translate("Your score is the mean of the gauges in the header.")
    return news._replace(note=note, picture=mark.scene, about=cabinet.state)


def goal_terms(game: Game, seat: str) -> tuple[Block, ...]:
    """Return the goals that `opening_news` introduces, with their conditions."""
    names, goals = game.names, game.goals(seat)[:MOST_GOALS]
    return tuple(Block(goal_text(names, goal, goal.title), detail=describe_condition(names, goal)) for goal in goals)


def goal_news(game: Game, goal: Goal) -> Brief:
    """Return that a goal has been reached or missed."""
    names = game.names
    news = _news(
        translate("Your goals"), describe_result(names, goal), goal_text(names, goal, goal.won if goal.is_won else goal.lost)
    )
    return news._replace(note=translate("The goal: {fact}", fact=describe_condition(names, goal)))


def calendar_news(calendar: Calendar, followed: Sequence[Consequence]) -> Brief | None:
    """Return what has followed from an answer to a calendar's decision, with the votes of a summit; None if nothing has."""
    votes = {one.state: BALLOTS[one.subject] for one in followed if one.kind == "summit vote" and one.subject in BALLOTS}
    lines = tuple(line for one in followed if one.kind != "summit vote" and (line := _consequence_line(calendar, one))[1])
    stands = {
        state: Stand(
            translate(ballot.label),
            ballot.icon,
            "danger" if ballot.tone == "danger" else "good" if ballot.tone == "good" else "second",
        )
        for state, ballot in votes.items()
    }
    return _news(translate("What came of it"))._replace(lines=lines, stands=stands) if lines else None


def visit_text(calendar: Calendar, followed: Sequence[Consequence]) -> str:
    """Return what the player's own visit has done, or "". The rival's move was announced beforehand."""
    lines = (_consequence_line(calendar, one)[1] for one in followed if not one.kind.startswith("rival"))
    return next(filter(None, lines), "")


def _consequence_line(calendar: Calendar, one: Consequence) -> tuple[str, str]:
    entry, say, names = calendar.entry, calendar.say, calendar.game.names
    values = {"state": states_words(names, names.state(one.state or None)), "rival": say(calendar.rival.name)}
    ask, motion, ally = entry.asks.get(one.subject), entry.motions.get(one.subject), entry.allies.get(one.state)
    icon, words = "handshake", ""
    if words := news_of(calendar, one):
        icon = "triangle-alert" if one.kind == "rival courted" else "check"
    elif one.kind == "rival outbid":
        words = translate("You got there first. {rival} gets nothing from {state}.", **values)
    elif one.kind == "rival phoned":
        icon, words = "triangle-alert", translate("{rival} telephones {state}.", **values)
    elif one.kind == "visit abroad" and entry.abroad is not None:
        icon, words = "plane", say(entry.abroad.text)
    elif one.kind in ("favour called", "price paid") and ally is not None and ally.phone is not None:
        words = say(ally.phone.favour if one.kind == "favour called" else ally.phone.paid)
    elif one.state and ask is not None:
        icon, words = {
            "pledge made": ("handshake", translate("{state} has your word", **values) + f": {say(ask.title)}"),
            "pledge kept": ("check", say(ask.kept)),
            "pledge broken": ("x", say(ask.broken)),
            "pledge released": ("check", translate("They voted no, so you no longer owe") + f": {say(ask.title)}"),
            "ask taken": ("triangle-alert", translate("{rival} wins {state}", **values) + f": {say(ask.taken)}"),
        }[one.kind]
    elif motion is not None and one.kind == "plot succeeded" and motion.plot is not None:
        icon, words = "triangle-alert", say(motion.plot.succeeded)
    elif motion is not None and one.kind == "summit motion passed":
        icon, words = "gavel", f"{translate('The motion passes')}: {say(motion.passed) or say(motion.title)}"
    elif motion is not None:
        icon, words = "x", f"{translate('The motion fails')}: {say(motion.title)}"
    return icon, sentence_case(words)


def _loss_lines(losses: Iterable[tuple[str, float]]) -> str:
    return "\n".join(f"\N{MINUS SIGN}{points:.0f} {cause}" for cause, points in losses if points >= 0.5)


def _security_reading(calendar: Calendar, account: CrisisAccount) -> Reading:
    ground = translate("for ground lost or contested" if "contested" in account.fates else "for lost ground")
    causes = ground, translate("for your own dead"), translate("for earlier fights"), translate("for ground lost for a time")
    security = round(calendar.outcomes().security)
    losses = zip(causes, round_to_total(account.loss, round(FULL) - security), strict=True)
    return Reading(translate("Security"), f"{security}", "gold", _loss_lines(losses))


def _office_reading(calendar: Calendar, before: float) -> Reading:
    """Return the office that is left. `before` is that of the last morning, when a refusal has been paid for."""
    game, office = calendar.game, calendar.outcomes().office
    refusal = game.space.world.calendar["is_rebuffed"].item(0) * game.setting.parameters["calendar_rebuff"].item(0)
    defeat = translate("for security below {n:.0f}", n=game.setting.parameters["calendar_safe"].item(0))
    defeat = translate("for losing power") if game.is_out(str(calendar.seat)) else defeat
    lost = round(before) - office
    other = 0.0 if game.is_out(str(calendar.seat)) else lost - call(cost_of_defeat, game.setting, calendar.outcomes().security)
    other = round(other) if other >= 2.0 else 0  # less is rounding; more is the price of an order on the last day
    losses = (translate("for the refusal"), refusal), (defeat, lost - other), (translate("on the last day"), other)
    return Reading(translate("Office"), f"{office:.0f}", "gold", _loss_lines(losses))


def account_news(calendar: Calendar, account: CrisisAccount, office_before: float) -> Brief:
    """Return how a calendar's last fight has ended, and what it has cost."""
    after, sentences = account.after, [translate(TERMS[account.terms])] if account.terms else []
    lost = sum(STATUSES.get(fate) == theatre.LOST for fate in account.fates)
    title = translate("You have lost {n} of {all} places", n=lost, all=len(account.fates)) if lost else translate("You hold on")
    if after is None:
        sentences.append(translate("The fighting goes on. Your score counts the front as it stands."))
    else:
        # A place that is held at the end may have been lost and retaken, so the headline names none as having held.
        fates = tuple("returned" if fate == "held" else fate for fate in after.fates)
        if lost < 2 or after.end != "territory_lost":
            title = end_title(after.seen, after.end, False, fates, calendar.game.names.language)
        sentences.append(story_words(after, has_reason=account.terms != "accepted"))
    senders = helpers_of(calendar.game, str(calendar.seat))
    came, stayed = (
        Stand(translate("Sent troops"), "plane-landing", "good"),
        Stand(translate("Sent no troops"), "minus", "second"),
    )
    stands = {state: came if state in senders else stayed for state in calendar.members()}
    if senders:
        allies = states_words(calendar.game.names, *map(calendar.game.names.state, sorted(senders)))
        sentences.append(translate("Troops were sent by {states}.", states=allies))
    readings = _security_reading(calendar, account), _office_reading(calendar, office_before)
    return _news(account.seen.title, title, " ".join(sentences))._replace(
        note=dead_words(account.seen.dead), readings=readings, stands=stands, picture="column",
        about=str(calendar.seat),
    )  # fmt: skip
