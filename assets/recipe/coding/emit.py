"""Format the coded scenario files without a YAML library, one value per line, so that each change is a one-line diff."""

from datetime import date

from assets.recipe.coding.affinity import affinity
from assets.recipe.coding.coded import Coded, Series, without_repeats
from assets.recipe.coding.dependence import dependence
from assets.recipe.coding.dispute_matching import Pair
from assets.recipe.coding.disputed import Declared, declared, grievance
from assets.recipe.coding.opinion import opinion
from assets.recipe.coding.record import CodingSources
from assets.recipe.coding.regimes import democracy, readiness, stability
from sim.utils.yaml_wrapping import wrap_yaml

HEAD = """\
# yaml-language-server: $schema=../scenario.schema.json
# Written by `python -m assets.recipe.coding` from record/ and coding.yaml (explained in CODING.md). Do not edit by hand:
# change the rule. {what}
"""
MEASURED = {"population": "World Bank", "gdp": "World Bank, current USD", "active_military": "Correlates of War NMC 7.0"}
RECORDED = {"population": "population", "gdp": "gdp_usd", "active_military": "active_military"}
DOUBT = 2.0
"""Uncertainty factor, in both directions, for a measured quantity that has no figure in the record."""
NEGLIGIBLE = 0.02
"""A dependence that never reaches this value is treated as zero and omitted."""


def text(words: str) -> str:
    """Return the text as a double-quoted YAML string."""
    return '"' + words.replace("\\", "\\\\").replace('"', '\\"') + '"'


def number(value: float) -> str:
    """Format a number without trailing zeros."""
    return f"{value:.0f}" if float(value).is_integer() and abs(value) >= 1 else f"{value:g}"


def coded_line(value: Coded) -> str:
    """Format a coded value as a one-line YAML mapping."""
    return f"{{value: {value.value:.2f}, range: [{value.low:.2f}, {value.high:.2f}], source: {text(value.source)}}}"


def series_lines(name: str, series: Series, indent: str) -> list[str]:
    """Format a series with one line per knot, or as a single value if it is constant."""
    kept = without_repeats(series)
    if len(kept) <= 1:
        return [f"{indent}{name}: {coded_line(series[min(series)])}"]
    return [f"{indent}{name}:"] + [f"{indent}  {day.isoformat()}: {coded_line(kept[day])}" for day in sorted(kept)]


def states_file(record: CodingSources) -> str:
    """Return the content of `states.yaml`."""
    lines = [HEAD.format(what="Populations, GDP and forces are measured; the rest is coded."), "states:"]
    for code in record.codes:
        lines += _state(record, code)
    return wrap_yaml("\n".join(lines) + "\n")


def _state(record: CodingSources, code: str) -> list[str]:
    """Return the YAML lines of one state."""
    state, added = record.states[code], record.rule["additions"][code]
    capital = state["capitals"][-1]
    neighbours = [other for other in record.codes if other in state["land_neighbours"]]
    lines = [
        "",
        f"  {code}:",
        f"    name: {text(state['name'])}",
        f"    capital: {{name: {text(capital['name'])}, at: [{capital['lon']:g}, {capital['lat']:g}]}}",
        f"    neighbours: [{', '.join(neighbours)}]",
    ]
    lines += [f"    {flag}: true" for flag in ("neutral", "great_power", "playable") if added.get(flag)]
    if "troops_at_home" in added:
        lines.append(f"    troops_at_home: {added['troops_at_home']}  # {added['doctrine']}")
    if "engaged" in added:
        lines.append(f"    engaged: {added['engaged']:g}  # judgement: {added['why']}")
    for quantity in MEASURED:
        lines += _measured(record, code, quantity)
    lines += series_lines("democracy", democracy(record, code), "    ")
    lines += series_lines("stability", stability(record, code), "    ")
    lines += series_lines("readiness", readiness(record, code), "    ")
    lines += series_lines("opinion", opinion(record, code), "    ")
    return lines


def _measured(record: CodingSources, code: str, quantity: str) -> list[str]:
    """Return the YAML lines of a measured quantity, with each snapshot dated to the first day of its year."""
    lines = [f"    {quantity}:  # {MEASURED[quantity]}"]
    added = record.rule["additions"][code]
    for year, snapshot in record.states[code]["snapshots"].items():
        value = snapshot[RECORDED[quantity]]
        day = max(date(year, 1, 1), record.beginning).isoformat()
        if value is not None:
            lines.append(f"      {day}: {number(value)}")
        else:
            judged = added[f"{quantity}_{year}"]
            span = f"[{number(judged / DOUBT)}, {number(judged * DOUBT)}]"
            lines.append(f'      {day}: {{value: {number(judged)}, range: {span}, source: "judgement: no figure in the record"}}')
    return lines


def pairs_file(record: CodingSources) -> str:
    """Return the content of `pairs.yaml`."""
    what = "The key is `first-second`; `dependence` is the first's on the second, `dependence_back` the other way."
    lines = [HEAD.format(what=what), "pairs:"]
    for pair in record.dyads:
        lines += _pair(record, pair)
    return wrap_yaml("\n".join(lines) + "\n")


def _pair(record: CodingSources, pair: Pair) -> list[str]:
    """Return the YAML lines of one pair."""
    lines = ["", f"  {pair[0]}-{pair[1]}:", *series_lines("affinity", affinity(record, pair), "    ")]
    ways = (("dependence", pair), ("dependence_back", pair[::-1]))
    for name, (first, second) in ways:
        series = dependence(record, first, second)
        if max(value.value for value in series.values()) >= NEGLIGIBLE:
            lines += series_lines(name, series, "    ")
    held = grievance(record, pair)
    if held is not None:
        lines.append(f"    grievance: {held.value:.2f}  # {held.source}")
        lines.append(f"    grievance_back: {held.value:.2f}")
    return lines


def disputes_file(record: CodingSources) -> str:
    """Return the content of `disputes.yaml`."""
    lines = [HEAD.format(what="These disputes generate random crises, if those are enabled."), "disputes:"]
    for entry in declared(record):
        lines += _dispute(entry)
    return wrap_yaml("\n".join(lines) + "\n")


def _dispute(entry: Declared) -> list[str]:
    """Return the YAML lines of one declared dispute."""
    dispute, listed = entry.dispute, entry.dispute.listed
    lines = [
        "",
        f"  {dispute.id}:",
        f"    between: [{', '.join(dispute.between)}]",
        f"    over: {text(dispute.over)}",
        f"    since: {dispute.since.isoformat()}",
    ]
    if dispute.until != date.max:
        lines.append(f"    until: {dispute.until.isoformat()}")
    lines += [
        f"    claim: {'land' if dispute.kind == 'contested' else 'border'}",
        *([f"    piece: {listed['piece']}"] if "piece" in listed else []),
        *(["    rivals: true"] if entry.are_rivals else []),
        f"    severity: {entry.severity:g}",
        f"    delimited: {str(listed['delimited']).lower()}",
        f"    tension: {entry.tension:g}",
    ]
    if listed.get("first_initiates"):
        lines.append("    first_initiates: true")
    lines.append(f"    source: {text(entry.source)}")
    return lines


FILES = {"states.yaml": states_file, "pairs.yaml": pairs_file, "disputes.yaml": disputes_file}
"""Maps each generated file to the function that returns its content."""
