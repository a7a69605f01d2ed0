"""Word the events whose sentence depends on earlier rows: who goes and comes, and where and why a crisis breaks out."""

import numpy as np

from sim.narration.history_phrases import LEADER_CHANGE, MOTIVES, MOVED, OF_LIVING_HISTORY, PLACED, PROMPTED
from sim.narration.leaders import Leaders
from sim.narration.names import date_text, sentence_case
from sim.narration.places import Places
from sim.narration.secretaries import Secretaries
from sim.narration.sentences import EventContext, describe_event
from sim.narration.war_fronts import civil_wars, follow_wars, front_words, has_other_war, open_wars
from sim.rules.living_history import coefficients
from sim.rules.vocab import history, kinds
from sim.rules.world.layout import World
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import Scenario
from sim.utils.language.translation import list_names, translate

FOLLOWED = frozenset({
    kinds.E_HAPPENED, kinds.E_CHOSEN, kinds.E_CRISIS_OPENED, kinds.E_OUTCOME, kinds.E_LEADER, kinds.E_LEADER_LEFT,
    kinds.E_RISK_WEIGHED, kinds.E_ATTACK_MOTIVE, kinds.E_RISK_CAUSE, kinds.E_COUP_FAILED, kinds.E_LAND, kinds.E_SPLIT,
    kinds.E_STATE_ENDED, kinds.E_REGIME, kinds.E_SECRETARY, kinds.E_EFFECT_SKIPPED, kinds.E_CRISIS_ENDED,
})  # fmt: skip
"""The kinds of event that the narrator needs or words."""
STANDING = (history.RANK, history.REACH)
"""Motives that hold in every year, and so explain an attack only if nothing else does."""
LEAST_MOTIVE = 0.1
"""Logits below which a motive explains nothing."""


class Narrator:
    """Follows one run row by row. The same rows and seed always give the same sentences."""

    def __init__(self, scenario: Scenario, names: Names, seed: int, world: World | None = None) -> None:
        """Begin on the scenario's first day, or with the tables `world` of a later one."""
        self.scenario = scenario
        self.leaders = Leaders(scenario, names, seed, world)
        self.secretaries = Secretaries(scenario, names, self.leaders.inventor, world)
        self.places = Places(scenario, names, world)
        self.weighed: list[np.record] = []
        """The latest risk that was weighed, followed by its motives or its cause."""
        self.wars: set[int] = set()
        """The scripted events that were weighed as wars."""
        self._headlines: dict[tuple[int, str], int] = {}
        self._open_wars = {} if world is None else open_wars(world) | civil_wars(world)

    def is_within_war(self, row: np.record) -> bool:
        """Return whether the two states of a row about one crisis are also fighting another war."""
        return has_other_war(self._open_wars, row)

    def repeats_headline(self, row: np.record, names: Names) -> bool:
        """Return whether an earlier event of the same day has this event's title, as the copies made by `for` may."""
        headline = int(row["day"]), names.title(int(row["subject"]), is_plain=bool(row["detail"]))
        return bool(headline[1]) and self._headlines.setdefault(headline, int(row["subject"])) != row["subject"]

    def follow(self, row: np.record, names: Names, language: str | None = None) -> str:
        """Note the next row, and return its sentence, or "" if that of `sim.narration.sentences` says all.

        Args:
            row: A row of the chronicle. Every row has to be passed once, in order.
            names: The scenario's names, with the run's renamings.
            language: By default that of `names`.
        """
        return sentence_case(self.follow_as_clause(row, names, language))

    def follow_as_clause(self, row: np.record, names: Names, language: str | None = None) -> str:
        """Do as `follow`, but add no capital letter."""
        kind = int(row["kind"])
        if kind not in FOLLOWED:
            return ""
        context = EventContext(row, names.on(row.day, row.serial), language=language or names.language)
        text = self.leaders.follow(context) or self.secretaries.follow(context) or front_words(self._open_wars, context)
        follow_wars(self._open_wars, row)
        self.places.follow(row)
        if kind == kinds.E_RISK_WEIGHED:
            self.weighed = [row]
            self.wars |= {int(row.subject)} if row.detail == history.WAR else set()
        elif kind in (kinds.E_ATTACK_MOTIVE, kinds.E_RISK_CAUSE):
            self.weighed.append(row)
        elif kind == kinds.E_HAPPENED:
            text = self._moved_war(context)
        elif kind in (kinds.E_CRISIS_OPENED, kinds.E_COUP_FAILED):
            text = self._outbreak(context)
        return text

    def _moved_war(self, context: EventContext) -> str:
        """Return the title of a recorded war with its date in history if it has moved, or "" for any other event."""
        row = context.row
        title = context.names.title(int(row.subject), context.language, bool(row.detail))
        if not title or row.value == 0.0 or int(row.subject) not in self.wars:
            return ""
        return translate(MOVED, context.language, title=title, date=date_text(int(row.day - row.value)))

    def _outbreak(self, context: EventContext) -> str:
        """Return the sentence of a generated crisis or failed coup, with its place and its reason."""
        row, first = context.row, self.weighed[0] if self.weighed else None
        is_weighed = (
            first is not None and first.day == row.day and first.subject < 0 and {first.who, first.whom} == {row.who, row.whom}
        )
        if row.event >= 0:
            return ""  # it may have places of its own
        text = self._placed(context) or describe_event(context)
        if not is_weighed:
            return text
        (risk, *terms), self.weighed = self.weighed, []
        if row.whom >= 0:
            reasons = [self._motive_words(context, motive) for motive in strongest_motives(int(risk.detail), terms)]
        else:
            reasons = [translate(OF_LIVING_HISTORY["cause"][term.detail], context.language) for term in terms if term.detail > 0]
        if not reasons:
            return text
        return translate(PROMPTED[int(row.whom >= 0)], context.language, text=text, reasons=list_names(reasons, context.language))

    def _placed(self, context: EventContext) -> str:
        """Return the sentence with the place where the crisis begins, or "" if none is known."""
        row, language = context.row, context.language
        is_failed = row.kind == kinds.E_COUP_FAILED
        kind = kinds.COUP if is_failed else int(row.detail)
        template = PLACED.get("failed coup" if is_failed else kinds.CRISIS_KINDS[kind])
        if template is None or (row.whom >= 0) != ("{whom}" in template):
            return ""
        target, enemy = context.names.states[row.who], context.names.states[row.whom] if row.whom >= 0 else None
        if kind == kinds.AGGRESSION and enemy is not None and self._is_off_territory(target, enemy):
            key = "war on the border" if self.places.has_lost_land_of(target, enemy, int(row.day)) else "war abroad"
            return translate(PLACED[key], language, who=context.state(row.who), whom=context.state(row.whom))
        name = self.places.find_town(kind, target, enemy, int(row.day))
        if name is None:
            return ""
        english = name.get("en") or next(iter(name.values()))
        place = name.get(language) or context.names.known.get(english, english)
        return translate(template, language, who=context.state(row.who), whom=context.state(row.whom), place=place)

    def _is_off_territory(self, target: str, attacker: str) -> bool:
        """Return whether two states' dispute is over land that no treaty covers, so that none of the target's towns is in it."""
        return any({*one.between} == {target, attacker} and not one.treaty_territory for one in self.scenario.disputes.values())

    def _motive_words(self, context: EventContext, motive: int) -> str:
        attacker, target = context.state(context.row.whom), context.state(context.row.who)
        return translate(MOTIVES[motive], context.language, attacker=attacker, target=target)


def strongest_motives(risk: int, terms: list[np.record]) -> list[int]:
    """Return the motive that best explains an attack, and for a war the second best. `terms` are its `E_ATTACK_MOTIVE` rows."""
    values = {int(term.detail): float(term.value) for term in terms if term.detail in MOTIVES}
    # Prospects are never negative. They are a motive only as far as the attacker is the stronger side.
    rows = {0, risk - history.FORCE}
    even = 0.5 * sum(coefficients.ATTACK_WEIGHTS[row * coefficients.MOTIVES + history.PROSPECTS] for row in rows)
    values[history.PROSPECTS] = values.get(history.PROSPECTS, 0.0) - even
    ranked = sorted((motive for motive in values if values[motive] >= LEAST_MOTIVE), key=lambda motive: -values[motive])
    return [motive for motive in ranked if motive not in STANDING][: 2 if risk == history.WAR else 1] or ranked[:1]


def with_new_course(text: str, rows: list[np.record], context: EventContext) -> str:
    """Add to the sentence on a change of leader the new regime and the turn among `rows`."""
    for row in rows:
        if row.kind == kinds.E_REGIME:
            text = translate(LEADER_CHANGE["regime"], context.language, text=text, regime=OF_LIVING_HISTORY["regime"][row.detail])
        elif row.kind == kinds.E_REALIGNED:
            text = translate(LEADER_CHANGE["turn"], context.language, text=text, patron=context.state(row.whom))
    return text
