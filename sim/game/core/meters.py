"""Break Threat, Home and Trust, and their changes, down into causes that add up.

Each meter is a function of a sum of terms: yearly rates for Threat, log-odds for Home, and logarithms of chances for Trust. A
reading, or a change of it, is divided among the terms in proportion to their size.
"""

import math
from collections.abc import Mapping
from typing import NamedTuple

from sim.game.core.trust_ledger import TrustLedger, trust_ledger
from sim.rules.compiler import call
from sim.rules.living_history import meters
from sim.rules.living_history.governments import chance_at_home, discontent, disorder, fitted_log_odds, has_conflict
from sim.rules.living_history.successions import election_defeat_chance
from sim.rules.orders.meter_readings import read_meters
from sim.rules.vocab import history, kinds
from sim.rules.vocab.cards import LEVELS
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting, World
from sim.scenario.models.name_index import Names

Term = tuple[str, str]
"""A kind of cause (`Cause.sort`) and what it is about."""
LEAST_CHANCE = 1e-4
"""Stands for a chance of zero, whose logarithm would be infinite."""
TINY = 1e-9
UNEXPLAINED = "unexplained"
"""The cause of a reading that other rules recorded, and of a change from such a reading or from a dropped checkpoint."""


class Cause(NamedTuple):
    """One contribution to a meter, or to its change, in points."""

    level: str
    sort: str
    """Threat: `invasion`, `deterrence`, `uprising`, `rising`, `fighting`.
    Home: `middle`, `regime`, `growth`, `conflict`, `falls`, `legitimacy`, `stability`, `election`, `fighting`, `scenario`.
    Trust: `treaty`, `no_treaty`, `no_troops`, `ally`, `lead`, `border`, `domestic`, `other_attack`; and for a change,
    `attacker` when the risks of attack have shifted, and `charter` when the council votes by another rule."""
    about: str
    """The id of a state, for `fighting` the kind of crisis, for `scenario` the id of a risk to office, or ""."""
    by: float


class Explanation(NamedTuple):
    """A meter with its terms."""

    level: str
    reading: float
    terms: Mapping[Term, float]
    base: Cause | None = None
    """The reading if all terms were zero, unless that is 0."""
    ledger: TrustLedger = TrustLedger()
    """For Trust, the votes behind its terms."""
    procedure: bytes = b""
    """For Trust, how its council decides on troops, as a row of `world.procedures`."""


def explain_meters(space: StateBuffer, setting: Setting, names: Names, state: str) -> tuple[Explanation, ...]:
    """Return the explanations of a state's Threat, Home and Trust. They have no terms if the state does not exist."""
    world, place = space.fork().world, names.state(state)
    if not world.states["present"][place]:
        return tuple(Explanation(level, 0.0, {}) for level in LEVELS)
    threat, home, trust = read_meters(world, setting, place)
    ledger = trust_ledger(space, setting, names, state)
    procedure = world.procedures[names.organisation(ledger.organisation), kinds.USE_OF_FORCE].tobytes() if ledger.allies else b""
    return (
        Explanation("threat", threat, threat_terms(world, setting, names, place)),
        _explain_home(world, setting, names, place, home),
        _explain_trust(ledger, trust)._replace(procedure=procedure),
    )


def causes_of(explanations: tuple[Explanation, ...]) -> list[Cause]:
    """Return the causes of the readings: for each meter its base, then the others by size."""
    found = []
    for one in explanations:
        base = [one.base, *_other_attacks(one)] if one.base is not None else []
        found += base + _divide(one.level, one.reading - sum(cause.by for cause in base), one.terms)
    return found


def _other_attacks(trust: Explanation) -> list[Cause]:
    """Return the points that Trust lacks against each attacker but the one whose votes its terms explain."""
    others = ((name, one) for name, one in trust.ledger.dangers.items() if trust.terms and name != trust.ledger.attacker)
    return [Cause("trust", "other_attack", name, meters.FULL * one.share * (one.help - 1.0)) for name, one in others]


def _shift_of_risk(before: TrustLedger, after: TrustLedger) -> list[Cause]:
    """Return the change in Trust that comes from who might attack, at unchanged chances of help, if there is any."""
    helps = {name: one.help for name, one in {**after.dangers, **before.dangers}.items()}
    old, new = ({name: one.dangers[name].share if name in one.dangers else 0.0 for name in helps} for one in (before, after))
    points = meters.FULL * sum((new[name] - old[name]) * helps[name] for name in helps)
    if abs(points) <= TINY:
        return []
    return [Cause("trust", "attacker", max(helps, key=lambda name: new[name] - old[name]), points)]


def causes_of_change(before: Explanation, after: Explanation) -> list[Cause]:
    """Return the causes of a meter's change between two days, largest first."""
    change = after.reading - before.reading
    if after.level == "trust" and not (before.terms and after.terms):
        gone = next((one.base for one in (after, before) if not one.terms and one.base is not None), None)
        return [Cause("trust", gone.sort if gone and change < 0 else "treaty", "", change)] if change else []
    if before.procedure != after.procedure and before.ledger.organisation == after.ledger.organisation:
        return [Cause(after.level, "charter", "", change)]  # a new veto would otherwise be blamed on whoever might use it
    found = _shift_of_risk(before.ledger, after.ledger)
    change -= sum(cause.by for cause in found)
    terms = {term: after.terms.get(term, 0.0) - before.terms.get(term, 0.0) for term in {**before.terms, **after.terms}}
    rest = _divide(after.level, change, terms) if before.ledger.attacker == after.ledger.attacker else []
    if not rest and after.level == "trust" and abs(change) > TINY:  # the two ledgers are about different attacks
        rest = [Cause("trust", "troops_vote", "", change)]
    return sorted([*found, *rest], key=lambda cause: -abs(cause.by))


def _divide(level: str, points: float, terms: Mapping[Term, float]) -> list[Cause]:
    total = sum(terms.values())
    if abs(total) < TINY:
        return []
    found = [Cause(level, sort, about, points * term / total) for (sort, about), term in terms.items() if abs(term) > TINY]
    return sorted(found, key=lambda cause: -abs(cause.by))


def _rate(chance: float) -> float:
    return float(call(meters.rate_of, float(chance)))


def _log_odds(chance: float) -> float:
    chance = min(max(chance, TINY), meters.CERTAIN)
    return math.log(chance / (1.0 - chance))


def threat_terms(world: World, setting: Setting, names: Names, place: int) -> dict[Term, float]:
    terms = {
        ("uprising", ""): _rate(call(meters.protest_chance, world, setting, place)),
        ("rising", ""): _rate(call(chance_at_home, world, setting, place, history.RISING)),
        ("deterrence", ""): 0.0,
    }
    for other, code in enumerate(names.states):
        alone = _rate(call(meters.war_chance, world, setting, other, place, 0))
        if alone > 0.0:
            terms["invasion", code] = alone
            terms["deterrence", ""] += _rate(call(meters.war_chance, world, setting, other, place, 1)) - alone
    for crisis in range(int(world.now["crises_used"][0])):
        term = "fighting", kinds.CRISIS_KINDS[int(world.crises["kind"][crisis])]
        terms[term] = terms.get(term, 0.0) + _rate(call(meters.danger_of, world, crisis, place))
    return terms


def _explain_home(world: World, setting: Setting, names: Names, place: int, reading: float) -> Explanation:
    """Explain Home. This changes the government's row, so `world` must be a copy."""
    risks = zip(names.office_risks, world.office_risks, strict=False)
    declared = [(("scenario", name), float(risk["chance"])) for name, risk in risks if risk["state"] == place]
    if call(chance_at_home, world, setting, place, history.FALL) <= 0.0 and (declared or reading >= meters.FULL):
        # A government without territory runs only the risks that its scenario declares.
        rates = {term: _rate(chance) for term, chance in declared if chance > 0.0}
        return Explanation("home", reading, rates, Cause("home", "regime", "", meters.FULL))
    terms = {
        ("legitimacy", ""): float(call(discontent, world, setting, place)),
        ("stability", ""): float(call(disorder, world, setting, place)),
    }
    so_far = float(call(chance_at_home, world, setting, place, history.FALL))
    others = [(("election", ""), call(election_defeat_chance, world, setting, place))]
    for crisis in range(int(world.now["crises_used"][0])):
        kind = kinds.CRISIS_KINDS[int(world.crises["kind"][crisis])]
        others.append((("fighting", kind), call(meters.toppling_chance, world, setting, crisis, place)))
    for term, chance in (*others, *declared):
        before, so_far = so_far, 1.0 - (1.0 - so_far) * (1.0 - float(chance))
        terms[term] = terms.get(term, 0.0) + _log_odds(so_far) - _log_odds(before)
    fitted = float(call(fitted_log_odds, world, setting, place, history.FALL, float(call(has_conflict, world, place))))
    for sort, field in (("conflict", ""), ("growth", "growth"), ("falls", "fall_heat")):
        if field:
            world.governments[field][place] = 0.0
        before, fitted = fitted, float(call(fitted_log_odds, world, setting, place, history.FALL, 0.0))
        terms[sort, ""] = before - fitted
    terms["regime", ""] = fitted - _log_odds(meters.MIDDLE_RISK)
    return Explanation("home", reading, terms, Cause("home", "middle", "", meters.FULL / 2))


def _explain_trust(ledger: TrustLedger, reading: float) -> Explanation:
    if not ledger.allies:
        base = Cause("trust", "no_troops" if ledger.organisation else "no_treaty", "", 0.0)
        return Explanation("trust", reading, {}, base._replace(sort="treaty", by=reading) if reading else base, ledger=ledger)

    def doubt(chance: float) -> float:
        return -math.log(max(LEAST_CHANCE, chance))

    terms = {("lead", ledger.leading): doubt(ledger.sends)}
    terms |= {("ally", ally.state): doubt(1.0 - ally.blocks) for ally in ledger.allies}
    # What vetoes do not explain is the risk of missing a majority. It falls on the allies by their reluctance.
    voted = ledger.plain if ledger.upheld is None else ledger.upheld * ledger.sends
    rest = doubt(voted) - sum(terms.values())
    reluctance = sum(1.0 - ally.yes for ally in ledger.allies)
    for ally in ledger.allies if rest > TINY and reluctance > 0.0 else ():
        terms["ally", ally.state] += rest * (1.0 - ally.yes) / reluctance
    if rest < -TINY and (vetoes := sum(terms["ally", ally.state] for ally in ledger.allies)) > TINY:
        for ally in ledger.allies:  # a veto on the strongest force leaves the lesser ones
            terms["ally", ally.state] *= 1.0 + rest / vetoes
    case = "troops_vote" if ledger.upheld is not None else "border" if ledger.attacker else "domestic"
    terms[case, ""] = doubt(ledger.own) - doubt(voted)
    terms["other_alliances", ""] = doubt(ledger.chance) - doubt(ledger.own)
    return Explanation("trust", reading, terms, Cause("trust", "treaty", "", meters.FULL), ledger)
