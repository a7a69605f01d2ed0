"""The stakes of a vote in words: what follows if the motion passes, and what if it is blocked."""

from collections.abc import Callable
from typing import NamedTuple

from sim.game.cards.cabinet import Cabinet
from sim.game.cards.previews import changes, outcome_act
from sim.game.cards.vote_feedback import aid_for, bill, is_on_help
from sim.game.diplomacy.motion_view import MotionReading
from sim.game.forecasting.vote_stakes import Consequence, VoteStakes, forecast_stakes
from sim.game.view.meters import describe_changes
from sim.game.view.motions import Motions
from sim.game.view.situation import format_money
from sim.game.view.slow_query import slow_query
from sim.narration.clauses import declared_clauses
from sim.narration.outcomes import outcome_label
from sim.rules.vocab import kinds
from sim.rules.vocab.theatre import HELD_OUT, OUTCOMES
from sim.rules.world.law import FIRST_DECLARED
from sim.utils.language.messages import Message
from sim.utils.language.translation import format_number, translate

TITLES = {
    **{name: outcome_label(outcome).title for outcome, name in enumerate(OUTCOMES)},
    "held": Message("{place} holds"),
    "territory_lost": Message("{place} is lost"),
    "protest held": Message("Order returns to {place}"),
    "protest settled": Message("A deal with the protesters"),
    "power held": outcome_label(HELD_OUT).title,
    "pogrom held": Message("The killing in {place} ends"),
    "clash held": Message("The border holds"),
    "clash settled": Message("Both sides go home"),
    "contribution refused": Message("A member sends no troops"),
    "notice of withdrawal": Message("A member gives notice"),
    "froze participation": Message("A member freezes participation"),
    "suspended": Message("A member is suspended"),
    "joined": Message("A new member joins"),
    "crisis opened": Message("A new crisis at home"),
    "attacker withdraws": Message("The attacker withdraws"),
    "attacker presses on": Message("The attacker presses on"),
}
"""The title of each `Consequence`. That of a fight's end may name a place, and depend on the challenger's aim."""
LIVES, PART = 5.0, 0.05
"""The least difference in deaths between the two forecasts that is reported, as a count and as a fraction."""
TROOPS = tuple(kinds.INSTRUMENTS[one] for one in kinds.TROOPS)


class Stake(NamedTuple):
    """Something that may come of a vote, in the game's language."""

    title: str
    chances: Consequence


class Stakes(Motions):
    """The part of `Council` that looks beyond a vote. Texts are in the game's language."""

    @slow_query
    def stakes(self, serial: int) -> Callable[[], VoteStakes]:
        """The chances of what follows a vote. This simulates hundreds of years, and takes up to a second."""
        position, aims, seat = self.position(), self.aims(serial).job(), self.seat
        return lambda: forecast_stakes(position, serial, seat, aims())

    def label_stakes(self, motion: MotionReading, stakes: VoteStakes) -> list[Stake]:
        """Return the consequences of a vote with their titles."""
        names, labelled = self.game.names, []
        theatre = self.game.theatre(motion.crisis) if motion.crisis else None
        if theatre is not None:
            aim, place = theatre.aim, max(theatre.places, key=lambda place: place.worth).name
        else:
            aim, place = "", names.text("states", names.state(motion.target)) if motion.target else ""
        for one in stakes.consequences:
            key = f"{aim} {one.id}" if f"{aim} {one.id}" in TITLES else one.id
            labelled.append(Stake(translate(TITLES[key], names.language, place=place), one))
        return labelled

    def case_titles(self, motion: MotionReading) -> tuple[str, str]:
        """Return what the two forecasts are called: that of the motion passing, and that of its failure."""
        language = self.game.names.language
        if motion.claim is not None:
            return translate("if upheld", language), translate("if rejected", language)
        return translate("if it passes", language), translate("if blocked", language)

    def summarise_stakes(self, motion: MotionReading, stakes: VoteStakes) -> str:
        """Return a sentence on the deaths at stake, or on why little is. Empty if the chances or `own_stake` say it all."""
        language, deaths = self.game.names.language, stakes.deaths
        if deaths is not None and abs(deaths[0] - deaths[1]) >= max(LIVES, PART * max(deaths)):
            passed, blocked = (format_number(round(dead, -1 if dead >= 100 else 0), language) for dead in deaths)
            sentence = Message("Further deaths: {passed} if it passes, {blocked} if the council turns to lesser help.")
            if motion.claim is not None:
                sentence = Message("Further deaths: {passed} if upheld, {blocked} if the council turns to lesser help.")
            return translate(sentence, language, passed=passed, blocked=blocked)
        if stakes.matters:
            return ""
        if motion.claim is not None:
            return translate("Only troops would change the course of events, and a ruling alone brings none.", language)
        if motion.target == self.seat and motion.instrument in TROOPS:
            return translate("The troops would be too few or too late to change how it ends.", language)
        if self.own_stake(motion):
            return ""
        if motion.clause is not None and motion.clause >= FIRST_DECLARED:
            present = declared_clauses(self.game.space.world, self.game.names)[motion.clause - FIRST_DECLARED]
            return translate("If it fails, the treaty stays as it is: {clause}.", language, clause=present.text)
        if motion.clause is not None:  # the forecast sees one year, and a charter lasts longer
            return translate("If it passes, the new wording applies to all later decisions.", language)
        return translate("The next year looks much the same however the vote goes.", language)

    def own_stake(self, motion: MotionReading) -> str:
        """In a card game, return what the seat gains from help to itself, or what its vote on help to another costs it."""
        names, cabinet = self.game.names, self.game.cabinets.get(self.seat or "")
        language, is_aid = names.language, motion.instrument == "material_aid"
        if cabinet is None or motion.target is None:
            return ""
        if motion.target == self.seat and is_aid:
            money = format_money(aid_for(cabinet, motion.serial), cabinet.cash_unit, language)
            return translate("If it passes and all pay: Money +{money}.", language, money=money)
        if motion.target == self.seat:
            return describe_own_appeal(cabinet, motion.instrument, language) if motion.claim is None else ""
        if not is_on_help(motion.instrument) or not motion.has_vote(self.seat):
            return ""
        state = names.text("states", names.state(motion.target))
        sentence = translate("{state} remembers your vote: aye earns a favour, nay a grudge.", language, state=state)
        share = bill(cabinet, motion.serial) if is_aid else 0.0
        if share < 0.05:  # a smaller amount does not show in the header
            return sentence
        money = format_money(share, cabinet.cash_unit, language)
        return f"{sentence} " + translate("Your share: Money \N{MINUS SIGN}{n}.", language, n=money)


def describe_own_appeal(cabinet: Cabinet, instrument: str, language: str) -> str:
    """Describe how the council's answer to a player's appeal on a card will move its meters. Empty if it will not."""
    for due in cabinet.ledger.due:
        entry = cabinet.cards[due.act.card].answers[due.act.answer]
        if entry.order is not None and entry.order.asks_council and entry.order.option == instrument and entry.fails is not None:
            acts = (outcome_act(cabinet, due.act.card, due.act.answer, way, due.act.whom) for way in ("works", "fails"))
            passed, blocked = (describe_changes(changes(cabinet, act)) for act in acts)
            sentence, nothing = Message("For you: {passed} if it passes, {blocked} if it is blocked."), Message("no change")
            return (
                translate(sentence, language, passed=passed or nothing, blocked=blocked or nothing) if passed or blocked else ""
            )
    return ""
