"""Charter attributes of the first release, mapped onto the current law tables.

Some were only renamed. The others were flags for what a charter now says case by case: they are derived from the tables when
read, and an assignment changes the measures that the same key of a format-1 scenario would change.
"""

from collections.abc import Iterator
from typing import Any, Protocol

from sim.rules.orders.edits import Refusal, field_value_error
from sim.rules.orders.order_log import OrderRefused
from sim.rules.vocab import kinds, law
from sim.rules.world.fields import Field, flag, integer
from sim.scenario.migration.format1_law import FOUNDED, SHORT, full, old_of
from sim.scenario.models.charters import MEASURES, allowed, bits_of
from sim.utils.deprecation import warn_deprecated

RENAMED = {
    "no_force_between_members": "peace", "external_evidence": "evidence", "renewal_by_signature": "renewed_by_signature",
    "notice_months": "exit_months", "ratifications_needed": "ratification_needed", "open_to_accession": "open_to_others",
    "freeze_known": "may_freeze", "consideration_days": "days", "leading_cost_share": "leader_pays",
}  # fmt: skip
EXCLUSIVITY = ("none", "directed_against_a_member", "strict")
"""The old names of `kinds.OTHER_ALLIANCES`, in the same order."""
DERIVED: tuple[Field, ...] = (
    integer("exclusivity", "0..2", "use `Charter.other_alliances`"),
    flag("request_needed", "use `Charter.needs`"),
    flag("observers_known", "use `Charter.observers_may`"),
    flag("partners_known", "use `Charter.partners_may`"),
    flag("consultation", "set the charter's `ladder` in the scenario"),
    flag("collective_defence", "set the charter's `ladder` in the scenario"),
    integer("instruments", "0..255", "set the charter's `ladder` in the scenario"),
    integer("tasks", "0..63", "set the charter's `in_case_of` in the scenario"),
    flag("stability_threats", "set the charter's `in_case_of.revolt` in the scenario"),
    flag("scope_internal", "set the charter's `in_case_of.revolt` in the scenario"),
    flag("border_incidents_excluded", "set the charter's `in_case_of.border` in the scenario"),
    flag("members_attack_excluded", "set the charter's `in_case_of.quarrel` in the scenario"),
    flag("treaty_territory_only", "set the charter's `in_case_of.abroad` in the scenario"),
    flag("mandate_off_territory", "set the charter's `in_case_of.abroad` in the scenario"),
    flag("suspension_known", "set the charter's `in_case_of.breach` in the scenario"),
    integer(
        "breaches_to_expel", "0..99", "it has no effect; the charter's `in_case_of.breach` says whether expulsion is allowed"
    ),
)
"""The old fields that have no single successor; the `meaning` of each is the advice in its warning."""
OLD_FIELDS = frozenset((*RENAMED, *(field.name for field in DERIVED)))
BIT_SETS = {"tasks": kinds.TASKS, "instruments": kinds.INSTRUMENTS}
Edit = tuple[str, tuple[str, ...], str, float]
"""The arguments of `AllianceModel.edit`."""


class CharterView(Protocol):
    """What this module needs of `sim.agents.states.Charter`."""

    model: Any
    organisation: Any


def old_attributes() -> dict[str, property]:
    """Return a property for each deprecated attribute of a charter."""
    return {old: _renamed(old, new) for old, new in RENAMED.items()} | {field.name: _derived(field) for field in DERIVED}


def _renamed(old: str, new: str) -> property:
    """Return a property that forwards to an attribute's current name."""

    def read(charter: CharterView) -> Any:
        warn_deprecated(f"`Charter.{old}`", f"use `Charter.{new}`")
        return getattr(charter, new)

    def write(charter: CharterView, value: Any) -> None:
        warn_deprecated(f"`Charter.{old}`", f"use `Charter.{new}`")
        setattr(charter, new, value)

    return property(read, write, doc=f"Deprecated: use `{new}`.")


def _derived(field: Field) -> property:
    """Return a property that is computed from the law tables and edits them."""
    name = field.name

    def read(charter: CharterView) -> Any:
        warn_deprecated(f"`Charter.{name}`", field.meaning)
        old = _old_keys(charter)
        if name in BIT_SETS:
            return sum(1 << BIT_SETS[name].index(word) for word in old[name])
        return "internal" in old["scope"] if name == "scope_internal" else old[name]

    def write(charter: CharterView, value: Any) -> None:
        warn_deprecated(f"`Charter.{name}`", field.meaning)
        if name == "exclusivity" and isinstance(value, str):
            if value not in EXCLUSIVITY:
                raise ValueError(f"{name} must be one of {', '.join(EXCLUSIVITY)}, not {value!r}")
            value = EXCLUSIVITY.index(value)
        reason = field_value_error(field, float(value))
        if reason is not None:
            raise OrderRefused(Refusal(None, reason))
        # The law tables come first, so that a refusal leaves the charter unchanged.
        for edit in sorted(_edits(charter, name, int(value)), key=lambda edit: edit[0] == "charters"):
            charter.model.edit(*edit)

    return property(read, write, doc=f"Deprecated: {field.meaning}.")


def _measures(bits: int) -> list[str]:
    """Return the measures in a bit set. Bit 0 only marks a case as written."""
    return [measure for index, measure in enumerate(MEASURES) if index and bits >> index & 1]


def _ladder(charter: CharterView) -> list[str]:
    """Return the organisation's measures, mildest first."""
    rungs = charter.model.space.world.rungs["rung"][charter.organisation.index]
    return [measure for rung, measure in sorted(zip(rungs.tolist(), MEASURES, strict=True)) if rung]


def _cases(charter: CharterView) -> dict[str, list[str]]:
    """Return the measures allowed in each case, following the wider case or `otherwise` where none is written."""
    bits = dict(zip(law.POWERS, charter.model.space.world.powers["measures"][charter.organisation.index].tolist(), strict=True))
    general = law.CASES[: law.CASES.index("abroad")]
    return {
        case: _measures(bits[case] or (case in general and (bits[law.WIDER.get(case, case)] or bits["otherwise"])))
        for case in law.CASES
    }


def _unfounded(charter: CharterView) -> list[str]:
    """Return the forces that are on the ladder but not founded yet."""
    founded = charter.organisation.peacekeepers_created, charter.organisation.force_created
    return [force for force, exists in zip(FOUNDED, founded, strict=True) if not exists and force in _ladder(charter)]


def _old_keys(charter: CharterView) -> dict[str, Any]:
    """Return today's ladder, cases, needs and friends in the keys of format 1."""
    world, index = charter.model.space.world, charter.organisation.index
    row, cases = world.charters[index], _cases(charter)
    needs = int(world.powers["needs"][index, law.POWERS.index("abroad")])
    needs = int(row["needs"]) if needs == law.NEEDS_AS_USUAL else needs
    abroad = {"may": cases["abroad"], "needs": ["mandate"] if needs & law.NEEDS_MANDATE or not cases["abroad"] else []}
    return old_of({"ladder": _ladder(charter), "in_case_of": cases | {"abroad": abroad}}) | {
        "exclusivity": EXCLUSIVITY[row["other_alliances"]],
        "request_needed": bool(row["needs"] & law.NEEDS_REQUEST),
        "observers_known": bool(row["observers_may"]),
        "partners_known": bool(row["partners_may"]),
        "instruments": [
            name for name in kinds.INSTRUMENTS[1:8] if SHORT.get(name, name) in {*_ladder(charter)} - {*_unfounded(charter)}
        ],
        "breaches_to_expel": 0,
    }


def _edits(charter: CharterView, name: str, value: int) -> Iterator[Edit]:
    """Yield the edits that give a derived attribute a value."""
    code, old = charter.organisation.code, _old_keys(charter)
    before = full(old, _unfounded(charter))
    if name == "exclusivity":
        yield "charters", (code,), "other_alliances", value
    elif name == "request_needed":
        needs = int(charter.model.space.world.charters["needs"][charter.organisation.index])
        yield "charters", (code,), "needs", needs & ~law.NEEDS_REQUEST | value * law.NEEDS_REQUEST
    elif name in ("observers_known", "partners_known"):
        if bool(value) != old[name]:
            friend = name.removesuffix("s_known")
            top = full(old | {name: value})["friends"][friend]
            yield "charters", (code,), f"{friend}s_may", bits_of(allowed("attack", top, before["ladder"]))
    else:
        if name in BIT_SETS:
            change: dict[str, Any] = {name: [word for bit, word in enumerate(BIT_SETS[name]) if bit and value >> bit & 1]}
        elif name == "scope_internal":
            change = {"scope": ["external", "internal"] if value else ["external"]}
        else:
            change = {name: bool(value)}
        if name in ("consultation", "collective_defence"):  # format 1 needed both the flag and the instrument
            change["instruments"] = [word for word in old["instruments"] if word != name] + [name] * value
        if name == "instruments":
            change |= {word: word in change[name] for word in ("consultation", "collective_defence")}
        yield from _law_edits(charter, before, full(old | change, _unfounded(charter)))


def _law_edits(charter: CharterView, before: dict[str, Any], after: dict[str, Any]) -> Iterator[Edit]:
    """Yield edits that add and remove what differs between two converted charters, leaving the rest of the law as it is."""
    code, ladder = charter.organisation.code, _ladder(charter)
    new_ladder = [measure for measure in ladder if measure in after["ladder"] or measure not in before["ladder"]]
    for position, measure in enumerate(after["ladder"]):
        if measure not in new_ladder:
            new_ladder.insert(new_ladder.index(after["ladder"][position - 1]) + 1 if position else 0, measure)
    for measure, instrument in zip(MEASURES, kinds.INSTRUMENTS, strict=True):
        was, now = (rungs.index(measure) + 1 if measure in rungs else 0 for rungs in (ladder, new_ladder))
        if was != now:
            yield "rungs", (code, instrument), "rung", now
    cases = _cases(charter)
    changed = {
        case: (_power(before, case)[0], _power(after, case)[0]) for case in cases if _power(before, case) != _power(after, case)
    }
    for case, measures in cases.items():
        # A case that follows a changed wider one is written out, so that it keeps its own measures.
        if case in changed or law.WIDER.get(case) in changed:
            was, now = changed.get(case, (set(), set()))
            yield "powers", (code, case), "measures", 1 | bits_of({*measures} - (was - now) | (now - was))
    needs = _power(after, "abroad")[1]
    if needs and needs != _power(before, "abroad")[1]:
        yield "powers", (code, "abroad"), "needs", sum(1 << law.NEEDS.index(need) for need in needs)


def _power(charter: dict[str, Any], case: str) -> tuple[set[str], list[str]]:
    """Return the measures that a converted charter allows in a case, and what they need."""
    power = charter["in_case_of"].get(case, "nothing")
    may, needs = (power["may"], power["needs"]) if isinstance(power, dict) else (power, [])
    return set(allowed(case, may, charter["ladder"])), needs
