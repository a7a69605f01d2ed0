"""A card on the calendar's screen: its scene and answers in the place of a decision, and then its result."""

from sim.game.cards.hand import DealtCard
from sim.game.view.calendar import Answer
from sim.game.view.calendar_cards import Option, describe_shifts
from sim.gui.date_format import short_day
from sim.gui.i18n import translate
from sim.gui.illustration_choice import scene_of
from sim.gui.screens.common import calendar_text as text
from sim.gui.screens.common.card_text import format_budget, speaker_of
from sim.gui.screens.summit.board import Board
from sim.gui.screens.summit.tiles import Tile
from sim.gui.view_state import View
from sim.report.names import sentence_case
from sim.vocab.number_format import percent


def scene_tile(view: View, card: DealtCard) -> Tile:
    """Return what has happened, under the speaker and the title."""
    entry, line = card.entry, card.entry.speaker.line
    words = " ".join(filter(None, (card.say(card.entry.text), translate("“{line}”", line=card.say(line)) if line else "")))
    scene = entry.picture or scene_of(entry.title, entry.text, entry.calls, card.name, view.game.today.year, card.spot)
    return Tile(f"{speaker_of(view, card)}: {card.say(card.entry.title)}", words, weight=1.7, hue="blue", scene=scene)


def answer_title(card: DealtCard, answer: str | None) -> str:
    """Return the title of an answer, or of leaving the card for None."""
    return card.say(card.entry.answers[answer].title) if answer else translate("Leave it to your ministers")


def chance_figures(view: View, board: Board, option: Option) -> list[tuple[str, str]]:
    """Return the chance of the ruling before and after an answer, and that of a yes from the ally whom it moves most."""
    before, answer = board.readings.outlook, board.answer(option.id)
    if before is None or answer is None:
        return [(text.UNKNOWN, translate("the ruling"))]
    figures = [(text.format_shift(before.ruling, answer.after.ruling), translate("the ruling"))]
    voters = option.works.stances.keys() & before.odds.keys() & answer.after.odds.keys()
    shifts = {ally: (before.odds[ally].yes, answer.after.odds[ally].yes) for ally in sorted(voters)}
    if ally := max(shifts, key=lambda ally: abs(shifts[ally][1] - shifts[ally][0]), default=""):
        figures.append((text.format_shift(*shifts[ally]), translate("{state} votes yes", state=view.state_name(ally))))
    return figures


def option_tile(view: View, board: Board, card: DealtCard, option: Option) -> Tile:
    """Return an answer with what it moves."""
    names = view.game.names
    terms = [describe_shifts(option.works, names) or translate("Nothing changes.")]
    if option.money:
        terms.append(translate("Money {n}", n=("+" if option.money < 0 else "\N{MINUS SIGN}") + format_budget(abs(option.money))))
    offer = next((one for one in card.offers if one.name == option.answer), None)
    if offer is not None and offer.entry.days:
        terms.append(translate("result on {day}", day=short_day(offer.day)))
    figures, warning = chance_figures(view, board, option), ""
    if option.fails is not None:
        figures.insert(0, (percent(option.chance), translate("it works")))
        warning = translate("If not: {what}", what=describe_shifts(option.fails, names) or translate("Nothing changes."))
    return Tile(answer_title(card, option.answer), " · ".join(terms), figures, option.id, warning)


def result_tile(view: View, before: Board, card: DealtCard, answer: Answer) -> Tile:
    """Return what followed an answer that has just been given."""
    option = next(one for one in before.options if one.id == answer.id)
    ledger, title = view.game.cabinets[str(view.seat)].card_log, answer_title(card, option.answer)
    went = ledger.went.get(card.name)
    if went is None:
        day = next(offer.day for offer in card.offers if offer.name == option.answer)
        return Tile(title, sentence_case(translate("result on {day}", day=short_day(day))))
    says = card.say(next(one.text for one in reversed(ledger.told) if one.card == card.name))
    shifts = {"fails": option.fails, "dropped": None}.get(went, option.works)
    words = " ".join(filter(None, (says, describe_shifts(shifts, view.game.names) if shifts else "")))
    figures = chance_figures(view, before, option) if shifts is option.works else []
    return Tile(title, words, figures, hue="danger" if went == "fails" else "blue")
