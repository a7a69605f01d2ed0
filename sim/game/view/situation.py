"""A seat's own position: its meters, money, influence, indicators, goals, debts and score."""

import math
from typing import NamedTuple

from sim.game.cards import meter_causes
from sim.game.core.added_crisis import SCORES
from sim.game.core.goals import Goal
from sim.game.core.meters import Cause, causes_of, explain_meters
from sim.game.core.objectives import localised_text
from sim.game.core.story_readings import Indicator
from sim.game.core.trust_ledger import TrustLedger
from sim.game.diplomacy.deal_view import Deal
from sim.game.forecasting.service import BRANCHES
from sim.game.session import Game
from sim.game.view.meters import METER_NAMES, MeterChange, round_causes
from sim.game.view.subject import Subject, cached_until_change
from sim.rules.compiler import call
from sim.rules.vocab import kinds
from sim.rules.world.crises.appeals import is_before_council
from sim.scenario.models.bookmarks import BookmarkEntry
from sim.scenario.models.name_index import Names
from sim.utils.language.translation import ENGLISH, format_number, translate, translate_plural
from sim.utils.placeholders import fill_placeholders

FORECAST_RUNS = BRANCHES
"""The rollouts of the standing forecast that the charts show."""


class Resources(NamedTuple):
    """What a government with cards has to spend.

    Attributes:
        influence: In card points.
        money: In months of its budget, each of which is `month_money` million USD.
    """

    influence: float
    money: float
    month_money: float

    @property
    def shown_influence(self) -> float:
        """The influence to one decimal. It is rounded down, so that a price of as much can be paid."""
        return math.floor(10 * self.influence + 1e-6) / 10


class Situation(Subject):
    """A seat's own position. Meters and resources exist only in a game with cards."""

    @property
    def state(self) -> str:
        """The id of the seat's state, or "" for a spectator."""
        return self.seat or ""

    def meters(self) -> dict[str, float]:
        """Return Threat, Home and Trust by id, each from 0 to 100."""
        return dict(zip(METER_NAMES, self.game.cabinets[self.state].ledger.levels, strict=True))

    def shown_meters(self) -> dict[str, float]:
        """Return the `meters` that matter to the seat. A state without territory runs only its scenario's own risks."""
        meters, scenario = self.meters(), self.game.scenario
        if scenario.states[self.state].territory:
            return meters
        is_at_risk = any(risk.state == self.state for risk in scenario.office_risks.values())
        return {level: meters[level] for level in (("home", "trust") if is_at_risk else ("trust",))}

    def is_appealing(self) -> bool:
        """Return whether help for a crisis of the seat's own is still to be decided."""
        world = self.game.space.world
        is_own = (world.crises["stage"] == kinds.CRISIS_OPEN) & (world.crises["target"] == self.game.names.state(self.state))
        return any(call(is_before_council, world, serial) for serial in world.crises["serial"][is_own].tolist())

    def meter_causes(self, level: str) -> list[tuple[Cause, int]]:
        """Return what a meter is made of, in points that add up to its reading. Trust lists every ally, even with none."""
        game = self.game
        causes = meter_causes.of_level(causes_of(explain_meters(game.space, game.setting, game.names, self.state)), level)
        listed = {cause.about for cause in causes if cause.sort == "ally"}
        allies = [ally.state for ally in self.trust_ledger().allies] if level == "trust" else []
        causes += [Cause(level, "ally", ally, 0.0) for ally in allies if ally not in listed]
        return round_causes(causes, round(self.meters()[level]))

    @cached_until_change
    def trust_ledger(self) -> TrustLedger:
        """Return how each ally would vote on troops if the state were attacked, and why."""
        return self.game.trust_ledger(self.state)

    def recent_change(self, level: str) -> MeterChange:
        """Return a meter's change from the start of last month until today."""
        cabinet = self.game.cabinets[self.state]
        _, before = cabinet.ledger.past[-2:][0]
        by = round(self.meters()[level]) - round(getattr(before, level))
        return MeterChange.of(self.game.names, level, by, meter_causes.since(cabinet) if by else ())

    def resources(self) -> Resources:
        """Return the seat's influence and money, less what today's orders have used."""
        cabinet = self.game.cabinets[self.state]
        return Resources(cabinet.ledger.influence, cabinet.ledger.money, cabinet.month_money)

    @cached_until_change
    def indicators(self) -> tuple[Indicator, ...]:
        """Return the scenario's own indicators that the seat, or a spectator, is shown."""
        return self.game.indicators(self.state) if self.game.scenario.indicators else ()

    @cached_until_change
    def goals(self) -> tuple[Goal, ...]:
        """Return the seat's goals so far, oldest first."""
        return self.game.goals(self.state)

    def score(self) -> float:
        """Return the score so far, from 0 to 100."""
        return self.game.score(self.state)

    @cached_until_change
    def debts(self) -> list[Deal]:
        """Return the deals in which the seat still owes its part."""
        agreed = (deal for deal in self.game.deals(self.state) if deal.stage == "agreed")
        return [deal for deal in agreed if (deal.give_status if deal.giver == self.state else deal.get_status) == "owed"]


def localise(names: Names, text: object) -> str:
    """Return a scenario's text in the language of the names; "" for None."""
    return localised_text(text, "", names.text_languages)


def format_points(points: float, language: str) -> str:
    """Format influence, or money in months of a government's budget, with one decimal unless it is whole."""
    if 0.0 < points < 0.05:
        return translate("< 0.1", language)
    return format_number(points, language, 0 if abs(points - round(points)) < 0.05 else 1)


def format_money(months: float, cash_unit: float, language: str) -> str:
    """Format months of funds as the header does: in dollars for the holder of a budget (`cash_unit`), otherwise as points."""
    if not cash_unit:
        return format_points(months, language)
    million = months * cash_unit
    return translate("${n} m", language, n=format_number(million, language, int(0.0 < million < 1.0)))


def format_indicator(names: Names, indicator: Indicator) -> str:
    """Format an indicator's value with its total and unit. Small numbers that are not whole get one decimal."""
    if indicator.is_truth:
        return translate("yes" if indicator.value else "no", names.language)
    numbers = (number for number in (indicator.value, indicator.out_of) if number is not None)
    amounts = (format_number(one, names.language, int(abs(one) < 100.0 and round(one, 1) != round(one))) for one in numbers)
    shown = " / ".join(amounts)
    if shown == "1" and localised_text(indicator.entry.unit, "", ENGLISH) == "months":  # a scenario gives only the plural
        return translate_plural("{n} month", "{n} months", 1, names.language, n=shown)
    return f"{shown} {localise(names, indicator.entry.unit)}".strip()


def describe_story(bookmark: BookmarkEntry, language: str, text_languages: str) -> str:
    """Return a bookmark's story, after a warning if it was written for a history that the scenario changes."""
    story = localised_text(bookmark.story, "", text_languages)
    if bookmark.differs_since is None:
        return story
    year = bookmark.differs_since.year
    return f"{translate('This scenario changes history from {year} on. In the original:', language, year=year)} {story}"


def goal_text(names: Names, goal: Goal, text: object) -> str:
    """Return one of a goal's texts, such as its title, with its rival's name filled in; "" for None."""
    words = localise(names, text)
    return fill_placeholders(words, {"rival": names.text("states", names.state(goal.rival))}) if goal.rival else words


def gauges_of(game: Game, seat: str) -> list[Goal]:
    """Return the goals that a seat sees as gauges: those of a what-if's fight, until its story is over. Otherwise none."""
    if not game.space.world.main_fight["has_gauges"].any():
        return []
    goals = game.goals(seat)
    own = [goal for goal in goals if goal.name in SCORES and goal.since.toordinal() == game.first_day]
    return own if len(own) == len(goals) else []


def describe_condition(names: Names, goal: Goal) -> str:
    """Return what must be true: the author's text, a meter's threshold, or else the condition as it is written."""
    entry = goal.entry
    if entry.text is not None:
        return goal_text(names, goal, entry.text)
    if entry.level is None:
        return entry.expression(goal.state)
    level = METER_NAMES[entry.level]
    if entry.at_most is not None:
        return translate("{level} is {line} or less.", names.language, level=level, line=f"{entry.at_most:.0f}")
    return translate("{level} is {line} or more.", names.language, level=level, line=f"{entry.at_least:.0f}")


def describe_deadline(names: Names, goal: Goal, day: str) -> str:
    """Say when a goal's condition must be true and, if it is open, whether it is today. `day` is its deadline, formatted."""
    if goal.entry.score is not None:
        today = translate("Today it stands at {n} of 100.", names.language, n=round(100 * goal.value)) if goal.is_open else ""
        return f"{translate('It is scored on {day}.', names.language, day=day)} {today}".strip()
    if goal.entry.always:
        when = translate("It must stay true until {day}.", names.language, day=day)
    elif goal.entry.by is not None:
        when = translate("It must come true by {day}.", names.language, day=day)
    else:
        when = translate("It must be true on {day}.", names.language, day=day)
    if not goal.is_open:
        return when
    return f"{when} {translate('It is true today.' if goal.holds else 'It is not true today.', names.language)}"


def describe_result(names: Names, goal: Goal) -> str:
    """Say that a decided goal was reached or missed, or how far a graded one was."""
    title = goal_text(names, goal, goal.title)
    if goal.entry.score is not None:
        return translate("{what}: {n} of 100", names.language, what=title, n=round(100 * goal.value))
    return translate("Goal reached: {what}" if goal.is_won else "Goal missed: {what}", names.language, what=title)
