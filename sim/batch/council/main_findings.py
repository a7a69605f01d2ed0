"""Word the main findings of a batch: collective defence, the voting rule, the forces and the gravest appeals.

The terminal, `summary.md` and the HTML report all show these texts. Results from before format 3 have none.
"""

import re
from collections import Counter
from collections.abc import Iterable
from typing import Any, NamedTuple

from sim.presentation.numbers import humanise, percentage, with_interval
from sim.presentation.tables import Block

Data = dict[str, Any]
CLASSES = (
    ("nothing", ("none", "consultation")),
    ("words", ("statement", "mediation", "award")),
    ("mission", ("mission",)),
    ("aid", ("material_aid",)),
    ("troops", ("peacekeepers", "rapid_reaction_force", "collective_defence")),
    ("sanctions", ("envoys_recalled", "travel_ban", "arms_ban", "trade_ban", "suspension", "expulsion")),
)
"""The grouping of measures in the tables of appeals. Sanctions are shown only if any were imposed."""
MOST_NAMED = 3
"""The number of states or endings that one sentence lists."""
OFTEN = 0.1
"""The share of runs below which an appeal is listed only if there are too few others."""
ELSEWHERE = "*"
ELSEWHERE_NOTE = f"{ELSEWHERE} Mostly from another organisation."
MOVED = "~"
MOVED_NOTE = f"{MOVED} Often on another day; the year and the record are those of the real war."
CITATION = re.compile(r"(?:the )?(?:(.+?),? )??(?:Art(?:icle|\.) )?([0-9]+\w*)", re.IGNORECASE)
"""A charter's usual way to cite an article, such as `Treaty 4`."""


class Finding(NamedTuple):
    """A topic and some sentences on it."""

    topic: str
    lines: list[str]


def has_findings(summary: Data) -> bool:
    """Return whether a summary has the data for its main findings, and a completed run."""
    return "gravest_appeals" in summary and summary["counts"]["faulted"] < summary["counts"]["runs"]


def council_findings(summary: Data) -> list[Finding]:
    """Return the findings on collective defence, the voting rule and the forces. Requires `has_findings`."""
    means = {entry["name"]: entry["value"] for entry in summary["statistics"]}
    return [
        Finding(_defence_topic(summary["charter"]["article"]), _defence(summary, means)),
        Finding("The voting rule", _voting(summary, means)),
        Finding("Forces", _forces(summary, means)),
    ]


def _mean(value: float) -> str:
    """Format a mean count so that only an event that never happened reads as 0."""
    return "0" if value == 0 else f"{value:.1g}" if value < 0.01 else f"{value:,.{2 if value < 10 else 1}f}"


def _defence_topic(citation: str) -> str:
    if match := CITATION.fullmatch(citation):
        citation = f"Article {match[2]}" + (f" of the {match[1]}" if match[1] else "")
    return f"{citation}: collective defence" if citation else "Collective defence"


def _defence(summary: Data, means: Data) -> list[str]:
    invoked, ruled, upheld, adopted = (means[f"defence_{step}"] for step in ("invoked", "ruled", "upheld", "adopted"))
    if not invoked:
        if "collective_defence" in summary["charter"]["ladder"]:
            return ["Never invoked."]
        return ["It is not among this charter's measures."]
    rulings = f"; a contested claim is ruled on {_mean(ruled)}, upheld {_mean(upheld)}" if ruled else ", never ruled on"
    plain = ", plain cases included" if ruled and adopted > upheld else ""
    result = f"Adopted {_mean(adopted)} times a run{plain}{_main_host(summary, 'collective_defence')}."
    return [f"Invoked {_mean(invoked)} times a run{rulings}.", result if adopted else "Never adopted."]


def _voting(summary: Data, means: Data) -> list[str]:
    def on_force(name: str) -> str:
        return f"({_mean(means[f'{name}_force']) if means[f'{name}_force'] else 'none'} on force)"

    lines = ["No objection stops a motion that a ballot would have carried."]
    if means["blocked"]:
        stopped = f"An objection stops {_mean(means['blocked'])} motions a run {on_force('blocked')}"
        lines = [f"{stopped} that a ballot would have carried. {_objectors(summary, means, 'blocked')}"]
    # Even a council of consensus may settle its procedure by ballot, which is no finding.
    if means["outvoted_force"] or means["outvoted"] > means["blocked"]:
        carried = f"The rule carries {_mean(means['outvoted'])} motions a run {on_force('outvoted')}"
        lines.append(f"{carried} that consensus would have stopped. {_objectors(summary, means, 'outvoted')}")
    if means["withdrawn"]:
        lines.append(f"Not counted: {_mean(means['withdrawn'])} motions {on_force('withdrawn')} withdrawn before a vote.")
    return lines


def _objectors(summary: Data, means: Data, name: str) -> str:
    """Name the states that most often objected to these motions: to those on force, if there were any."""
    key = f"{name}_force" if means[f"{name}_force"] else name
    total = means[key] * (summary["counts"]["runs"] - summary["counts"]["faulted"])
    shares = ((summary["names"]["states"][entry["state"]], entry[key] / total) for entry in summary["objectors"])
    return f"{'Objectors' if name == 'blocked' else 'Outvoted'}{' on force' * (key != name)}: {_largest(shares)}."


def _largest(shares: Iterable[tuple[str, float]]) -> str:
    """List the names with the largest shares, omitting those of 0."""
    ranked = sorted((pair for pair in shares if pair[1]), key=lambda pair: -pair[1])
    return ", ".join(f"{name} {percentage(min(value, 1.0))} %" for name, value in ranked[:MOST_NAMED])


def _forces(summary: Data, means: Data) -> list[str]:
    charter, lines = summary["charter"], []
    for title, name, instrument in (
        (charter["rapid_force"] or "Rapid reaction force", "rapid_force", "rapid_reaction_force"),
        ("Peacekeepers", "peacekeepers", "peacekeepers"),
    ):
        asked, deployed = means[f"{name}_asked"], means[f"{name}_deployed"]
        if asked or deployed or instrument in charter["ladder"]:
            # Requests count once per crisis, which can bring several forces.
            count = f"in {_mean(asked)} crises" if deployed > asked else f"{_mean(asked)} times"
            request = f"asked for {count} a run" if asked else "never asked for"
            remark = " times a run" if not asked else " times" if deployed > asked else ""
            result = f"deployed {_mean(deployed)}{remark}{_main_host(summary, instrument)}" if deployed else "never deployed"
            lines.append(f"{title}: {request}, {result}.")
    return lines or ["The charter has neither a rapid reaction force nor peacekeepers."]


def _main_host(summary: Data, instrument: str) -> str:
    """Return the state that received most of these forces, in brackets; "" if no troops set out."""
    hosts: Counter[str] = Counter()
    for entry in summary["deployments"]:
        if (entry["organisation"], entry["instrument"]) == (summary["focus"], instrument):
            hosts[entry["host"]] += entry["forces"]
    names = summary["names"]["states"]
    return "".join(f" ({percentage(forces / hosts.total())} % to {names[host]})" for host, forces in hosts.most_common(1))


def ending_finding(summary: Data) -> Finding:
    """Return the finding on the last day: the members, who has turned away, and the endings. Requires `has_findings`."""
    members = next(entry["value"] for entry in summary["statistics"] if entry["name"] == "members_end")
    names, often = summary["names"]["states"], (entry for entry in summary["estranged"] if entry["value"] >= OFTEN)
    estranged = _largest((f"{names[entry['state']]} {entry['status']} in", entry["value"]) for entry in often)
    lines = [f"{members:.1f} members on average" + (f"; {estranged} of runs." if estranged else ".")]
    if endings := _largest((entry["meaning"], entry["value"]) for entry in summary["endings"]):
        lines[0] += f" Endings: {endings}."
    return Finding("At the end", lines)


def gravest_appeals(summary: Data, most: int) -> list[Data]:
    """Return up to `most` of the gravest appeals, gravest first. Rare ones only fill the places that others leave."""
    appeals = summary["gravest_appeals"]
    chosen = sorted(range(len(appeals)), key=lambda index: -min(appeals[index]["runs"]["value"], OFTEN))[:most]
    return [appeals[index] for index in sorted(chosen)]


def appeal_title(summary: Data, entry: Data) -> str:
    """Return the year and title of a scripted crisis, or the kind of a generated one."""
    if entry["event"]:
        year = (entry.get("date") or entry["first"])[:4]
        return f"{MOVED * is_often_moved(entry)}{year} {summary['names']['events'][entry['event']]}"
    return f"Generated {humanise(entry['kind'])}"


def target_name(summary: Data, entry: Data) -> str:
    """Return the name of an appeal's target at the time of its scripted crisis; for generated crises, its last name."""
    former = summary.get("former_names", {}).get(entry["target"], {}) if entry["event"] else {}
    ends = [day for day in former if day > (entry.get("date") or entry["first"])]
    return former[min(ends)] if ends else summary["names"]["states"][entry["target"]]


def is_often_moved(entry: Data) -> bool:
    """Return whether a recorded war broke out on another day than its date before `OFTEN` of these appeals."""
    return entry.get("moved", 0) >= OFTEN * entry["appeals"]


def appeal_notes(entries: list[Data]) -> list[str]:
    """Return the explanations of the marks in a table of these appeals."""
    marks = ((is_helped_elsewhere, ELSEWHERE_NOTE), (is_often_moved, MOVED_NOTE))
    return [note for is_marked, note in marks if any(map(is_marked, entries))]


def usual_response(entry: Data) -> str:
    """Return the most frequent class of response to an appeal, with its share."""
    counts = {name: sum(entry["responses"].get(word, 0) for word in words) for name, words in CLASSES}
    name = max(counts, key=counts.__getitem__)
    return f"{name}{ELSEWHERE * is_helped_elsewhere(entry)} {percentage(counts[name] / entry['appeals'])} %"


def is_helped_elsewhere(entry: Data) -> bool:
    """Return whether another organisation did more than the one in focus after most of these appeals."""
    return 2 * entry["outdone"] > entry["appeals"]


def troops_share(entry: Data) -> str:
    """Return the share of appeals after which troops arrived."""
    return f"{percentage(entry['troops_arrived'] / entry['appeals'])} %"


def recorded_response(entry: Data) -> str:
    """Return what the historical record says of an appeal, or "" if it has no row for it."""
    if entry["recorded"] is None:
        return ""
    return entry["recorded"]["response"] if entry["recorded"]["appealed"] else "no appeal"


def findings_block(summary: Data) -> Block:
    """Return the main findings as a table, without rows unless `has_findings`."""
    findings = [*council_findings(summary), ending_finding(summary)] if has_findings(summary) else []
    note = (
        "Means per run for the organisation in focus; the run statistics give their intervals. A ballot here is a simple "
        "majority of the votes as they were cast. Motions on force are those for troops, and rulings. Each objector is shown "
        "with the share of those motions that it opposed."
    )
    return Block(
        "Main findings", note, ("topic", "finding"), [(one.topic, " ".join(one.lines)) for one in findings], texts=(0, 1)
    )


def appeals_block(summary: Data, most: int = 12) -> Block:
    """Return the table of the gravest appeals, without rows unless `has_findings`."""
    entries = gravest_appeals(summary, most) if has_findings(summary) else []
    rows = [
        (
            appeal_title(summary, entry), target_name(summary, entry), f"{entry['peak']:.2f}",
            with_interval(entry["runs"]), usual_response(entry), troops_share(entry), recorded_response(entry),
        )
        for entry in entries
    ]  # fmt: skip
    head = ("crisis", "state", "intensity", "appeals in runs", "usual response", "troops arrive", "on record")
    columns = len(head) if any(row[-1] for row in rows) else len(head) - 1
    note = (
        "Crises in which a state itself appealed to the organisation in focus, by mean peak intensity, armed crises first. "
        "The response is the strongest from any organisation; it and the troops are shares of those appeals."
    )
    note = " ".join([note, *appeal_notes(entries)])
    return Block("Gravest appeals", note, head[:columns], [row[:columns] for row in rows], texts=(0, 1, 4, 6))
