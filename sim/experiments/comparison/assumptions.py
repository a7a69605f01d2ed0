"""Find out whether a difference between two scenarios passes through a link that living history assumes.

The assumed links (`HISTORY_ASSUMPTIONS`) act only through certain events. A difference is
attributed to a link if it passes two checks. The path: in enough of the pairs that differ, such an event occurs in one run only.
The test: with the link switched off in both scenarios, a clear part of the difference is gone.
"""

import math
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from functools import cache
from typing import NamedTuple

import numpy as np

from sim.rules.engine.run import Run
from sim.rules.vocab import history, kinds
from sim.rules.world.layout import Setting
from sim.rules.world.uncertainty import ABOVE, BELOW, VALUE
from sim.scenario.build import Start
from sim.utils.intervals import student

SAMPLE = 12
"""How many pairs that differ are examined for each difference."""
LEAST_PART = 1 / 3
"""The part of the sampled pairs, of a change in an event's log-chance and of the difference that a link must account for."""
MOST_RECORDED = 3
"""How many one-sided recorded events of a pair are examined for each link. Later ones mostly follow from these."""
ATTACKS, AT_HOME = (history.FORCE, history.CLASH, history.WAR), (history.FALL, history.RISING, history.COUP)


class Link(NamedTuple):
    """An assumed link, and the events that it decides or follows from."""

    parameters: tuple[str, ...]
    risks: tuple[int, ...] = ()
    """The risks that lead to it, or whose chances it changes."""
    kinds: tuple[int, ...] = ()
    """The kinds of unscripted events that it decides."""
    off: tuple[float, ...] = (0.0,)
    """The values of its first parameters that switch it off."""
    detail: int | None = None
    """The detail that such an event must have, if only some of its kind count."""


TURN = ("full_turn", "habituation_rate", "usual_drift")
LINKS = (
    Link(("deterrence_weight", "deterrence_usual_belief"), (history.WAR,)),
    Link(("attack_tension",), ATTACKS),
    Link(("hold_legitimacy",), AT_HOME, (kinds.E_LEADER_LEFT,)),
    Link(("hold_stability",), AT_HOME),
    Link(("election_share", "bearable_discontent"), kinds=(kinds.E_LEADER_LEFT,)),
    Link(("orientation_after_fall",), kinds=(kinds.E_REALIGNED,)),
    Link(("orientation_after_succession",), kinds=(kinds.E_REALIGNED,)),
    Link(("war_lasting_affinity",), (history.WAR,)),
    Link(("dispute_end_rate", "settlement_years"), kinds=(kinds.E_DISPUTE_SETTLED,)),
    Link(("estrangement_force", "estrangement_war", *TURN, "estrangement_margin"), ATTACKS, off=(0.0, 0.0)),
    Link(("estrangement_sanctions",), kinds=(kinds.E_PRESSURE,), detail=kinds.TRADE_BAN),
    Link(("course_tolerance",), kinds=(kinds.E_COURSE_LEFT,), off=(math.inf,), detail=history.TURNED),
    Link(("course_contagion",), kinds=(kinds.E_COURSE_LEFT,), detail=history.PATRON_CHANGED),
    Link(("tie_turn", *TURN), kinds=(kinds.E_ALIENATED,), detail=history.OWN_TURN),
    Link(("tie_decline", "bearable_loss", "habituation_rate"), kinds=(kinds.E_ALIENATED,), detail=history.LEADERS_DECLINE),
    Link(("stakes_power_share",), ATTACKS),
    Link(("small_risings_from",), (history.RISING,), off=(0.999,)),
    Link(("rebels_to_rule",), (history.RISING,)),
    Link(("character_force",), ATTACKS),
    Link(("character_turn",), kinds=(kinds.E_CHARACTER,)),
    Link(("character_tie", "seat_review_rate"), kinds=(kinds.E_CHARACTER,), off=(0.0, 0.0)),
    Link(("character_vote", "character_appeal"), kinds=(kinds.E_CHARACTER,), off=(0.0, 0.0)),
    Link(("imposed_rising",), (history.RISING,)),
    Link(("alarm_affinity",), kinds=(kinds.E_ALARMED,)),
    Link(("exit_resentment",), kinds=(kinds.E_EXIT_RESENTED, kinds.E_COURTED)),
)
KINDS = sorted({kind for link in LINKS for kind in link.kinds})
WITHOUT_SUBJECT = (
    kinds.E_REALIGNED,
    kinds.E_PRESSURE,
    kinds.E_COURSE_LEFT,
    kinds.E_ALIENATED,
    kinds.E_ALARMED,
    kinds.E_EXIT_RESENTED,
    kinds.E_COURTED,
    kinds.E_CHARACTER,
)
"""The kinds whose rows do not say whether they were scripted."""


class Headline(NamedTuple):
    """A difference between two scenarios, seed by seed."""

    seeds: np.ndarray
    changes: np.ndarray
    """The second scenario's value minus the first's, for each seed."""
    measure: Callable[[Start, Sequence[int]], np.ndarray]
    """Simulates a scenario, and returns the value of each seed, or NaN."""


class Dependence(NamedTuple):
    """A link that carries a difference, and the estimated difference without it."""

    parameters: tuple[str, ...]
    without: float


class Weighing(NamedTuple):
    """A recorded event that living history weighed in a run."""

    day: int
    risk: int
    chance: float
    happened: bool


class RunPath(NamedTuple):
    """The events of a run that assumed links may have decided."""

    recorded: dict[int, Weighing]
    generated: set[tuple[int, ...]]
    """The kind, detail, day and states of each."""


class AssumptionCheck:
    """Attributes differences between two scenarios to assumed links.

    Args:
        starts: The baseline and the other scenario.
        controls: How many pairs without a difference are simulated without a link, at most.
    """

    def __init__(self, starts: Sequence[Start], controls: int) -> None:
        self._starts, self._controls = starts, controls
        self._paths = cache(lambda seed: [_path(start, seed) for start in starts])
        self._without = cache(lambda link: [_with_own_parameters(start, link) for start in starts])
        self._decides_recorded = cache(self._is_behind_recorded)

    def dependences(self, headline: Headline) -> Iterator[Dependence]:
        """Yield the links through which a difference passes."""
        if all(start.scenario.history != "living" for start in self._starts):
            return
        seeds = headline.seeds[headline.changes != 0.0][:SAMPLE].tolist()
        for link in LINKS if len(seeds) > 1 else ():
            recorded = [self._decides_recorded(seed, link) for seed in seeds]
            either = [is_proven or self._has_generated(seed, link) for seed, is_proven in zip(seeds, recorded, strict=True)]
            if np.mean(either) >= LEAST_PART:
                without = self._difference_without(link, headline, is_proven=bool(np.mean(recorded) >= LEAST_PART))
                if without is not None:
                    yield Dependence(link.parameters, without)

    def _has_generated(self, seed: int, link: Link) -> bool:
        """Return whether only one run of a pair has some generated event of a link."""
        first, second = self._paths(seed)
        return any(
            detail in link.risks if kind == kinds.E_RISK_WEIGHED else kind in link.kinds and link.detail in (None, detail)
            for kind, detail, *_ in first.generated ^ second.generated
        )

    def _is_behind_recorded(self, seed: int, link: Link) -> bool:
        """Return whether a link sets the runs apart at a recorded event that only one run of a pair has."""
        first, second = (path.recorded for path in self._paths(seed))
        names = [start.names.events for start in self._starts]
        shared = [(event, names[1].index(names[0][event])) for event in first if names[0][event] in names[1]]
        one_sided = [
            (one, other)
            for one, other in shared
            if other in second and first[one].risk in link.risks and first[one].happened != second[other].happened
        ]
        for events in one_sided[:MOST_RECORDED]:
            weighings = first[events[0]], second[events[1]]
            sides = zip(self._starts, events, weighings, strict=True)
            without = [_weighing_without(link, *side, seed) for side in sides]
            if _log_gap(*without) < (1.0 - LEAST_PART) * _log_gap(*weighings):
                return True
        return False

    def _difference_without(self, link: Link, headline: Headline, is_proven: bool) -> float | None:
        """Return the estimated difference without a link, or None unless it is clearly smaller.

        Without the link, other pairs may differ in place of those that did. So the estimate is stratified: it weighs a sample
        of the pairs that differ and a sample of the others.
        """
        whole, differs = float(headline.changes.mean()), headline.changes != 0.0
        lost, variance, sizes = 0.0, 0.0, []
        for stratum, size in ((differs, SAMPLE), (~differs, self._controls)):
            seeds, before = headline.seeds[stratum][:size].tolist(), headline.changes[stratum][:size]
            if not seeds:
                continue
            first, second = (headline.measure(start, seeds) for start in self._without(link))
            losses = (before - (second - first)) * math.copysign(1.0, whole)
            losses, weight = losses[np.isfinite(losses)], float(stratum.mean())
            if not len(losses):
                return None
            lost += weight * float(losses.mean())
            if lost < LEAST_PART * abs(whole):
                return None
            if sizes and not is_proven:  # a sample that shows no new difference may have missed a rare one
                losses = np.append(losses, np.abs(headline.changes[differs]).mean())
            variance += weight**2 * float(losses.var()) / max(1, len(losses) - 1)
            sizes.append(len(losses))
        is_clear = lost > student(max(1, sizes[0] - 1)) * math.sqrt(variance)
        return whole - math.copysign(lost, whole) if is_clear else None


def _weighings(rows: np.ndarray) -> dict[int, Weighing]:
    """Return the first weighing of each recorded event in some rows of a chronicle, by index. A moved war has a second."""
    fired = set(rows[["subject", "day"]][rows["kind"] == kinds.E_HAPPENED].tolist())
    weighed = rows[(rows["kind"] == kinds.E_RISK_WEIGHED) & (rows["subject"] >= 0)]
    return {
        event: Weighing(day, risk, chance, (event, day) in fired)
        for event, day, risk, chance in weighed[["subject", "day", "detail", "value"]].tolist()[::-1]
    }


def _path(start: Start, seed: int) -> RunPath:
    rows, _ = Run(start, seed).finish()
    is_unscripted = np.isin(rows["kind"], (kinds.E_RISK_WEIGHED, *KINDS)) & (rows["subject"] < 0)
    is_regular_exit = (rows["kind"] == kinds.E_LEADER_LEFT) & (rows["detail"] != kinds.VOTED_OUT)
    is_moved = rows["kind"] == kinds.E_RISK_WEIGHED
    is_moved[is_moved] = rows["day"][is_moved] != start.setting.script["at"][rows["subject"][is_moved]]
    generated = rows[(is_unscripted & ~is_regular_exit) | is_moved | np.isin(rows["kind"], WITHOUT_SUBJECT)]
    return RunPath(_weighings(rows), set(generated[["kind", "detail", "day", "who", "whom"]].tolist()))


def _with_own_parameters(start: Start, off: Link | None = None) -> Start:
    """Return a scenario with private parameters, in which the link `off` is off and is not sampled."""
    own = {"parameters": start.setting.parameters.copy()}
    for name, value in zip(off.parameters, off.off, strict=False) if off is not None else ():
        own["parameters"][name][[VALUE, BELOW, ABOVE]] = value, 0.0, 0.0
    tables = zip(start.setting._fields, start.setting, strict=True)
    return replace(start, setting=Setting(*(own.get(name, table) for name, table in tables)))


def _weighing_without(link: Link, start: Start, event: int, weighing: Weighing, seed: int) -> Weighing:
    """Return how a recorded event is weighed after the same history, with a link switched off on its day only."""
    run = Run(_with_own_parameters(start), seed)
    for _ in run.live(weighing.day):
        pass
    for name, value in zip(link.parameters, link.off, strict=False):
        run.setting.parameters[name][VALUE] = value
    return _weighings(np.concatenate([part.events for part in run.live(weighing.day + 1)])).get(event, weighing)


def _log_gap(first: Weighing, second: Weighing) -> float:
    return abs(math.log(first.chance / second.chance)) if first.chance > 0.0 and second.chance > 0.0 else 0.0
