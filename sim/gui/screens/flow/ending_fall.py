"""What an ending says of a loss of office: how it came about, who follows, and the answers that cost most."""

from sim.game.briefs.records import Caption, Effect
from sim.game.cards.cabinet import Cabinet
from sim.game.cards.ledger import Fall
from sim.game.review.downfall import Misstep, last_hold, missteps, outbreak_of
from sim.game.view.cards import past_card_text
from sim.game.view.meters import METER_NAMES, describe_cause
from sim.gui.date_format import format_day
from sim.gui.i18n import translate
from sim.gui.screens.common.cause_text import format_causes
from sim.gui.screens.common.icons import signed
from sim.gui.screens.common.meter_tooltips import risk_words
from sim.gui.screens.play.answers import Tile
from sim.gui.screens.scene.stage import Block, Stage, Stance

TITLE_WORDS = {
    "overthrow": "Your government has fallen", "coup": "The army has seized power", "election": "You have been voted out",
    "defeat": "The defeat has cost you your office",
}  # fmt: skip
SCENE_WORDS = {
    "overthrow": "Your opponents hold the capital, and your ministers no longer answer the telephone.",
    "coup": "An officer reads a statement on television. It does not mention you.",
    "election": "The count is over by midnight. You make the call and clear your desk.",
    "defeat": "Somebody has to answer for the lost land, and everybody agrees who.",
}
SUCCESSOR_WORDS = {
    "overthrow": "The leader of the victors", "coup": "The head of the junta", "election": "The leader of the opposition",
    "defeat": "Your loudest critic",
}  # fmt: skip
"""The headline, the line below it and the successor, by how the government lost office (`history.LOSSES`)."""
CAUSES = 3
"""The number of causes of a weak hold that are named."""


def fall_stage(ending: Stage, cabinet: Cabinet, fall: Fall) -> Stage:
    """Return the stage of an ending as it tells of a fall."""
    title, text = translate(TITLE_WORDS[fall.cause]), translate(SCENE_WORDS[fall.cause])
    card = ending.card._replace(title=title, text=text, note=why_words(cabinet, fall), lines=(), tone="danger")
    legacy = translate("You inherit the country as it is: its treasury, its allies and its troubles.")
    successor = Block(translate("Your successor"), translate(SUCCESSOR_WORDS[fall.cause]), "gold", legacy)
    seated = Stance(translate("Your successor"), "crown", "gold")
    stances = {seat.state: (seated if seat.state == cabinet.state else None, "") for seat in ending.seats}
    return ending._replace(card=card, tally=(successor,)).with_stances(stances)


def turning_points(cabinet: Cabinet, fall: Fall) -> list[Tile]:
    """Return the ways back to what has caused a fall. Their ids are days."""
    if fall.cause != "defeat":
        return [misstep_tile(cabinet, step) for step in missteps(cabinet, fall)]
    day = outbreak_of(cabinet)
    return [Tile(str(day), Caption(translate("The outbreak of the war"), "rotate-ccw", (Effect(format_day(day)),)), "")]


def misstep_tile(cabinet: Cabinet, step: Misstep) -> Tile:
    """Return the way back to a costly card. Its id is the card's day."""
    names, said = cabinet.game.names, translate("left to your ministers")
    if step.answer:
        answer = cabinet.cards[step.card].answers[step.answer]
        said = translate("you chose: {what}", what=past_card_text(names, answer.title, step.whom))
    cost = f"{translate(METER_NAMES['home'])} {signed(step.by, 0)}"
    caption = Caption(past_card_text(names, step.title, step.whom), "rotate-ccw", (Effect(said),), cost)
    return Tile(str(step.day), caption, f"{format_day(step.day)} · {said}")


def why_words(cabinet: Cabinet, fall: Fall) -> str:
    """Return how likely a fall was, and what had weakened the government."""
    if fall.cause == "defeat":
        return translate("Any government that cedes land may fall, however firm its hold at home.")
    home, causes = last_hold(cabinet, fall)
    if cabinet.ledger.is_recorded:
        return translate("Home stood at {home} when the month began.", home=f"{home:.0f}")
    words = translate(
        "Home stood at {home} when the month began: a risk of {risk} in a year.",
        home=f"{home:.0f}",
        risk=risk_words(100.0 - home),
    )
    against = format_causes((describe_cause(cabinet.game.names, cause), round(cause.by)) for cause in causes[:CAUSES])
    return f"{words} {translate('Against you: {causes}.', causes=against)}" if against else words
