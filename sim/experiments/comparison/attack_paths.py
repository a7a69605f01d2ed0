"""Find the path to an attack, or to a crisis at home, that living history brings about in only one run of a pair."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from sim.experiments.comparison.causes import ATTACK_MOTIVES, SO
from sim.experiments.comparison.milestones import CRISIS
from sim.experiments.comparison.pair_search import Influence, PairSearch, Path, Term, extend, shortest
from sim.narration.risks import WeighedRisk
from sim.rules.vocab import history, kinds
from sim.rules.vocab.calendar import NEVER

LEAST_LOGITS = 0.1
"""The smallest difference in a motive that counts."""
YEAR = 366
WEIGHTS = {"deterrence": "deterrence_weight", "estrangement": "estrangement_force", "character": "character_force"}
"""The motives of an attack whose weights are assumed. The others are fitted."""
LAW = frozenset({"amend", "propose_amendment", "force", "sign_force", "create", "found", "in_force"})
"""The effects that change what an organisation may do."""


class Attack(NamedTuple):
    """An attack that only the run on `side` has on a day."""

    attacker: str
    target: str
    day: int
    side: int
    is_war: bool


def strength_terms(state: str, sign: int) -> list[Term]:
    """Return the quantities of a state's available strength, where `sign` is that of the strength."""
    return [Term("active_military", (state,), sign), Term("engaged", (state,), -sign), Term("readiness", (state,), sign)]


def turn_terms(search: PairSearch, state: str, patron: str) -> list[Term]:
    """Return the quantities of a state's turn from a patron to the other."""
    patrons = search.runs[1].start.scenario.patrons or ()
    return [Term("affinity", (state, one), -1 if one == patron else 1) for one in patrons if one != state]


def law_path(search: PairSearch, organisation: str, day: int, days: int = NEVER) -> Path | None:
    """Return the path through a difference in an organisation's law or forces that arose at most `days` before a day."""
    amended = search.recent(day, days, lambda one: organisation in one.reach.ids and not LAW.isdisjoint(one.reach.effects))
    return shortest([search.edited(["charter"], [organisation]), amended])


def attack_path(search: PairSearch, attack: Attack, event: str = "") -> Path | None:
    """Return the path through the motive that differs most. `event` is the recorded event, if the attack is one."""
    attacker, target, day, side, _ = attack
    weighings = [run.weighing(event, day) for run in search.runs] if event else [None]
    is_logged = None not in weighings
    if not is_logged:
        weighings = [run.weigh_war(attacker, target, day) for run in search.runs]
    first, second = weighings
    if first is None or second is None:
        occasion = [Term("disputed", (attacker, target), 1), *(Term("present", (one,), 1) for one in (attacker, target))]
        path = search.through_terms([*occasion, *strength_terms(attacker, 1)], day, side)
        ability = "has the occasion and the means" if side else "lacks the occasion or the means"
        return extend(path, f"{search.name(attacker)} {ability} to attack {search.name(target)}")
    for motive, gap in _largest_gaps(first, second, attack):
        path = shortest([_motive_path(search, attack, motive), search.edited([motive, "attack"])])
        size = f"{gap:+.1f} in log-odds" if is_logged or attack.is_war else "stronger" if gap > 0.0 else "weaker"
        chances = f"yearly chance {100 * second.chance:.2g} % instead of {100 * first.chance:.2g} %"
        who = f"{search.name(attacker)} against {search.name(target)}"
        if path is not None:
            plain = ATTACK_MOTIVES.get(motive, ("", ""))[gap > 0.0].format(search.name(attacker), search.name(target))
            step = f"motive of {who}: {motive} {size}" + f" ({chances})" * (is_logged or attack.is_war)
            return extend(path, step, SO + plain if motive in ("deterrence", "prospects") else plain, WEIGHTS.get(motive, ""))
    return None


def _largest_gaps(first: WeighedRisk, second: WeighedRisk, attack: Attack) -> Iterator[tuple[str, float]]:
    """Yield the motive that favours the attack most in its run, and any with at least half of that gap."""
    motives = sorted({*first.motives, *second.motives} - ({"deterrence"} if not attack.is_war else set()))
    gaps = {name: second.motives.get(name, 0.0) - first.motives.get(name, 0.0) for name in motives}
    sizes = {name: gap if attack.side else -gap for name, gap in gaps.items()}
    least = max(LEAST_LOGITS, 0.5 * max(sizes.values(), default=0.0))
    return ((name, gaps[name]) for name in sorted(sizes, key=lambda name: -sizes[name]) if sizes[name] >= least)


def _motive_path(search: PairSearch, attack: Attack, motive: str) -> Path | None:
    attacker, target, day, side, _ = attack
    both = (attacker, target)
    if motive in ("feud", "peace"):
        settled = search.through_terms([Term("disputed", both, 1)], day, side)
        return settled or search.recent(day, day, lambda one: one.side == side and _is_crisis_of(one, both))
    if motive in ("opening", "spillover"):
        state = target if motive == "opening" else attacker
        return search.recent(day, 2 * YEAR, lambda one: _is_upheaval(one, state))
    if motive == "deterrence":
        return _deterrence_path(search, attack)
    if motive == "character":
        return search.through_term(Term("on_course", (attacker,)), day)
    terms = [Term("disputed", both, 1)]
    if motive == "estrangement":
        hostility = Term("affinity", tuple(search.runs[1].start.scenario.patrons or ()), -1)
        terms = [hostility, Term("democracy", (attacker,), -1), *turn_terms(search, target, attacker)]
    elif motive == "restraint":
        terms = [Term("democracy", (one,), -1) for one in both]
    elif motive in ("prospects", "stakes"):
        strengths = [*strength_terms(attacker, 1), *strength_terms(target, -1)]
        return (search.through_terms(terms, day, side) if motive == "stakes" else None) or search.through_terms(
            strengths, day, side
        )
    return search.through_terms(terms, day, side)


def _deterrence_path(search: PairSearch, attack: Attack) -> Path | None:
    """Return the path through the target's memberships, its allies' strength and credibility, or their law."""
    _, target, day, side, _ = attack
    run = search.runs[1 - side]
    organisations = [name for name, one in run.start.scenario.organisations.items() if one.kind == "alliance"]
    if path := search.through_terms((Term("member", (target, one), -1) for one in organisations), day, side):
        return path
    own = [one for one in organisations if run.value(f"member({target}, {one})", day)]
    leaders = [leader for one in own if (leader := leading_power(search, one, day)) and leader != attack.attacker]
    terms = [*(Term("credibility", (one,), -1) for one in own), *(term for one in leaders for term in strength_terms(one, -1))]
    terms += [Term("affinity", (one, target), -1) for one in leaders]
    return search.through_terms(terms, day, side) or shortest(law_path(search, one, day) for one in own)


def leading_power(search: PairSearch, organisation: str, day: int, side: int = 0) -> str | None:
    """Return the state that leads an organisation on a day, if any: in the run on `side`, unless only the other has it."""
    run = next(run for run in (search.runs[side], search.runs[1 - side]) if run.names.knows("organisations", organisation))
    index = int(run.space_on(day).world.organisations["leading"][run.names.organisation(organisation)])
    return run.names.states[index] if index >= 0 else None


def home_path(search: PairSearch, state: str, day: int, side: int) -> Path | None:
    """Return the path to an uprising, a rising or a coup that only the run on `side` has."""
    rows = search.runs[side].rows
    causes = rows[(rows["kind"] == kinds.E_RISK_CAUSE) & (rows["day"] == day) & (rows["detail"] == history.OF_IMPOSITION)]
    if search.runs[side].names.state(state) in causes["who"]:
        if path := search.recent(day, day, lambda one: one.side == side and one.reach.subject == state):
            return extend(path, f"the government of {search.name(state)} was imposed from abroad", size="imposed_rising")
    if path := search.through_term(Term("on_course", (state,)), day):
        step = "off that course, its crises at home lose their recorded dates and are drawn by chance"
        return extend(path, step, f"{search.name(state)} has left its recorded course, so its crises come by chance")
    terms = [Term(word, (state,), -1) for word in ("legitimacy", "stability", "gdp")]
    path = search.through_terms([*terms, Term("democracy", (state,))], day, side)
    size = next((f"hold_{word}" for word in ("legitimacy", "stability") if path and path[-1].lower().startswith(word)), "")
    path = path or search.recent(day - 1, 2 * YEAR, lambda one: one.side == side and _is_upheaval(one, state))
    step = f"the risk of a crisis at home in {search.name(state)} is {'higher' if side else 'lower'}"
    return extend(path or search.edited(["hold"]), step, "", size)


def _is_crisis_of(influence: Influence, states: Sequence[str]) -> bool:
    return influence.milestone.category == CRISIS and influence.reach.ids.issuperset(states)


def _is_upheaval(influence: Influence, state: str) -> bool:
    return _is_crisis_of(influence, [state]) or (influence.reach.subject == state and influence.reach.is_fall)
