"""Parameters and charter keys that an earlier release had and that no rule reads any longer."""

from sim.scenario.errors import Diagnostic
from sim.scenario.reader.document import Document, KeyPath
from sim.scenario.reader.merged_source import MergedSource

RETIRED_PARAMETERS = (
    "war_attrition", "war_attrition_most", "war_repulse", "ally_weight", "insurgency_men", "insurgency_force_ratio",
    "insurgency_growth", "unrest_growth", "aid_insurgency", "mission_calm", "lift_army", "relief_unrest", "relief_insurgency",
    "relief_terror", "relief_fighting", "half_force_unrest", "half_force_insurgency", "half_force_terror",
    "half_force_fighting", "appeal_price", "deterrence_charter_cases", "deterrence_plain_reading", "fidelity_half_life",
    "army_beaten", "attack_skill", "will_halted", "contribute_solidarity", "contribute_dependence", "contribute_overstretch",
    "contribute_distance", "contribute_opinion", "contribute_grievance", "sought_noise", "sought_step", "boycott_days",
    "press_days", "own_stability_need", "amend_doubt", "interest_veto",
)  # fmt: skip
RETIRED_RANGES = {"freeze_rate": (0.1, 2.0)}
"""Values, from the first up to the second, that were valid before the parameter's formula changed its scale."""
RETIRED_CHARTER_KEY = "breaches_to_expel"
"""The only key of a format-1 charter that format 2 cannot express."""


def drop_retired_parameters(written: MergedSource) -> list[Diagnostic]:
    """Remove retired parameters, and values on a retired scale, from a scenario. Warn of each."""
    given = written.data.get("parameters")
    warnings = []
    for name, value in list(given.items()) if isinstance(given, dict) else ():
        if name in RETIRED_PARAMETERS:
            message = f"the parameter {name} is retired and has no effect: the rule that read it was replaced"
        elif name in RETIRED_RANGES and _is_within(value, *RETIRED_RANGES[name]):
            message = f"this value of {name} is on the scale of an earlier release and has no effect: the default is used"
        else:
            continue
        hint = "remove it; `article4 show rules --numbers` lists the current parameters and their ranges"
        path = ("parameters", name)
        code = "unknown-parameter" if written.origin(path)[1] else "retired-parameter"  # only an override has a root path
        warnings.append(written.fault(code, path, message, hint, at_key=True, severity="warning"))
        written.drop(("parameters", name))
    return warnings


def retired_key_warnings(document: Document) -> list[Diagnostic]:
    """Return a warning for each use of the retired charter key in a format-1 file, because the migration drops it."""
    written, name = MergedSource(document.data), RETIRED_CHARTER_KEY
    message = f"the charter key {name} is retired and has no effect: no number of breaches leads to expulsion by itself"
    hint = "remove it; in format 2, the charter's `in_case_of.breach` says whether the council may expel a member"
    return [
        document.fault("retired-parameter", path, message, hint, at_key=path[-1] == name, severity="warning")
        for path in document.places
        if _sets_retired_key(written, path)
    ]


def _sets_retired_key(written: MergedSource, path: KeyPath) -> bool:
    """Return whether a path is the retired key in a charter or an amendment, or an expectation's override of it."""
    if len(path) == 4 and (path[0], path[2]) == ("expect", "set"):
        path = tuple(str(written.value(path)).partition("=")[0].strip().split("."))
    return path[-2:] in (("charter", RETIRED_CHARTER_KEY), ("set", RETIRED_CHARTER_KEY))


def _is_within(given: object, low: float, high: float) -> bool:
    """Return whether a number, or the `value` of a number with a range, is at least `low` and below `high`."""
    value = given.get("value") if isinstance(given, dict) else given
    return isinstance(value, int | float) and not isinstance(value, bool) and low <= value < high
