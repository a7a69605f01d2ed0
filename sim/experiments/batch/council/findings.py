"""Choose a batch's main crises, and word what concerns a whole run.

`sim.experiments.batch.answers` builds on this. Results from before format 3 have no data on single crises.
"""

import re
from typing import Any

from sim.experiments.batch.council.crisis_tables import HELP
from sim.experiments.formatting.numbers import humanise, number, percentage
from sim.experiments.formatting.tables import Block
from sim.narration.names import sentence_case
from sim.narration.outcomes import outcome_label
from sim.narration.phrases import with_article
from sim.rules.vocab.kinds import CRISIS_KINDS
from sim.rules.vocab.theatre import OUTCOMES

Data = dict[str, Any]
OFTEN = 0.1
"""The share from which troops, or a member's estrangement, are worth naming."""
MOSTLY = 0.75
"""The share of a crisis's occurrences that gives it a year."""
CITATION = re.compile(r"(?:the )?(?:.+?,? )??(?:Art(?:icle|\.) )?([0-9]+\w*)", re.IGNORECASE)
"""A charter's usual way to cite an article, such as `Treaty 4`."""
WORDS = {
    "too_few_ayes": "too few ayes",
    "withdrawn": "low support",
    "charter": "the charter",
    "rapid_reaction_force": "rapid force",
    "collective_defence": "allied troops",
    "own_help": "patron's own troops",
    **{f"others_{name}": f"others' {name}" for name in HELP},
}
"""Labels for the stored values that `humanise` would leave unclear or too long."""
ESTRANGEMENTS = {"frozen": "has frozen its membership", "leaving": "has given notice", "suspended": "is suspended"}
FOLLOWED = 6
"""The number of crises that an answer shows, unless a variant adds more."""


def has_findings(summary: Data) -> bool:
    """Return whether a summary has the data for its main findings, and a completed run."""
    return "crisis_totals" in summary and completed_runs(summary) > 0


def completed_runs(summary: Data) -> int:
    """Return the number of runs without an error."""
    return summary["counts"]["runs"] - summary["counts"]["faulted"]


def _in_runs(summary: Data, runs: int) -> str:
    return f"in {percentage(runs / completed_runs(summary))} % of runs" if runs else "in no run"


def _own(summary: Data, section: str) -> list[str]:
    """Return the ids of the events or measures that a variant adds or changes."""
    return summary.get("own", {}).get(section, [])


def article_name(summary: Data) -> str:
    """Return the name of the charter's article on collective defence, for the middle of a sentence."""
    citation = CITATION.fullmatch(summary["charter"]["article"])
    return f"Article {citation[1]}" if citation else "collective defence"


def rapid_force_words(summary: Data) -> str:
    """Return the name of the rapid reaction force, without an article."""
    return f"rapid reaction force {summary['charter']['rapid_force']}".rstrip()


def defence_counts(summary: Data) -> dict[str, int]:
    """Return the runs with collective defence `invoked` and `adopted`, and the rapid force `deployed`, where these can be."""
    ladder, runs, counts = summary["charter"]["ladder"], summary["runs_with"], {}
    if runs["defence_invoked"] or "collective_defence" in ladder:
        counts["invoked"] = runs["defence_invoked"]
    if runs["defence_invoked"]:
        counts["adopted"] = runs["defence_adopted"]
    served = runs.get("rapid_force_served", runs["rapid_force_deployed"])  # before format 5, it had no other way to come
    return counts | ({"deployed": served} if served or "rapid_reaction_force" in ladder else {})


def defence_text(summary: Data) -> str:
    """Return `defence_counts` as sentences."""
    shares, sentences = {name: _in_runs(summary, runs) for name, runs in defence_counts(summary).items()}, []
    if "invoked" in shares:
        result = f" and adopted {shares['adopted'].removesuffix(' of runs')}" if "adopted" in shares else ""
        sentences.append(sentence_case(f"{article_name(summary)} is invoked {shares['invoked']}{result}."))
    if "deployed" in shares:
        served, fought = (summary["runs_with"].get(f"rapid_force_{what}") for what in ("served", "fought"))
        to_fight = "" if fought in (None, served) else f", and to a fight {_in_runs(summary, fought).removesuffix(' of runs')}"
        sentences.append(f"The {rapid_force_words(summary)} is deployed {shares['deployed']}{to_fight}.")
    return " ".join(sentences)


def nuclear_text(summary: Data) -> str:
    """Return the caveat for a war of two nuclear powers, or "" if no run has one."""
    runs = summary["runs_with"].get("nuclear_powers_fight")
    return f"Two nuclear powers fight {_in_runs(summary, runs)}, but nuclear war is not modelled." if runs else ""


def council_text(summary: Data) -> str:
    """Return the voting rule on troops, `defence_text` and `nuclear_text`."""
    return " ".join(filter(None, (summary["charter"].get("voting"), defence_text(summary), nuclear_text(summary))))


def members_text(summary: Data) -> str:
    """Return a clause with the number of members on the last day."""
    members = next(entry["value"] for entry in summary["statistics"] if entry["name"] == "members_end")
    count = f"{members:.1f}".removesuffix(".0")
    return f"The alliance ends with {count} {'member' if count == '1' else 'members'} on average"


def ending_text(summary: Data, with_ending: bool = True) -> str:
    """Return the members on the last day, the one that most often has turned away, and the likeliest ending."""
    text = members_text(summary)
    for entry in summary.get("estranged", ())[:1]:
        if entry["value"] >= OFTEN:
            state = with_article(summary["names"]["states"][entry["state"]])
            text += f"; {state} {ESTRANGEMENTS[entry['status']]} in {percentage(entry['value'])} % of runs"
    ending = max(summary["endings"], key=lambda entry: entry["value"], default=None)
    if with_ending and ending and ending["value"]:
        return f"{text}. Likeliest ending: “{ending['meaning']}” ({percentage(ending['value'])} %){meaning_of(ending)}"
    return f"{text}."


def meaning_of(ending: Data) -> str:
    """Return the full stop of a sentence that names an ending, and what that means if the results say."""
    return f". {ending['explanation']}" if ending.get("explanation") else "."


def measure_texts(summary: Data, with_inherited: bool = True) -> list[str]:
    """Return a variant's own measures with their values; without any and `with_inherited`, the scenario's first share or mean."""
    entries = [entry for entry in summary["measures"] if entry["name"] in _own(summary, "measures")]
    known = sorted((entry for entry in summary["measures"] if entry["n"]), key=lambda entry: entry["sort"] != "share")
    return [f"{entry['meaning']}: {_measured(summary, entry)}." for entry in entries or known[:with_inherited]]


def _measured(summary: Data, entry: Data) -> str:
    if not entry["n"]:
        return "no run has a value"
    among = f"the {entry['n']:,} runs with a value" if entry["n"] < completed_runs(summary) else ""
    if entry["sort"] == "share":
        return f"{percentage(entry['value'])} % of {among or 'runs'}"
    unit = "" if entry["unit"] in ("", "1", "count", "index", "share") else f" {entry['unit']}"
    return f"{number(entry).partition(' ')[0]}{unit} on average" + (f" in {among}" if among else "")


def missing_text(summary: Data) -> str:
    """Name the crises of a variant's author that never happen, or return ""."""
    happened = {entry["event"] for entry in summary["crisis_totals"]}
    titles = [summary["names"]["events"][event] for event in _own(summary, "events") if event not in happened]
    return f"In no run: {'; '.join(titles)}." if titles else ""


def gravest_crises(summary: Data, most: int) -> list[Data]:
    """Return all of a variant's own crises, and others up to `most` in all, gravest first.

    Of the others, those come first that follow a variant's change, and among them the wars of the states that it names.
    A state that is never a member comes last.
    """
    entries, own, variant = summary["crisis_totals"], _own(summary, "events"), summary.get("variant", {})

    members = {one["state"] for one in summary["membership"]}

    def rank(entry: Data) -> tuple[bool, bool, bool, bool, float, float]:
        is_later = entry["date"] >= variant.get("since", "")
        is_named = entry["target"] in variant.get("states", ()) and entry["kind"] == "aggression"
        is_named = is_named and entry["runs"] >= OFTEN * completed_runs(summary)
        return (
            entry["event"] not in own,
            not is_later,
            not is_named,
            entry["target"] not in members,
            -_gravity(entry),
            -entry["peak"],
        )

    return sorted(entries, key=rank)[: max(most, sum(entry["event"] in own for entry in entries))]


def _gravity(entry: Data) -> float:
    """Weigh a crisis by its intensity and by the runs with an appeal. One for troops, or one that brings them, counts twice."""
    appeals = {request["help"]: request["appeals"] for request in entry["requests"]}
    sent = max(entry["forces"].get(force, 0) for force in HELP["troops"])
    troops = max(appeals.get("troops", 0), sent) if appeals else 0
    weight = 0.25 if entry["kind"] in ("disaster", "trafficking") else 1.0  # nobody's land or government is at stake
    return weight * entry["peak"] * (sum(appeals.values()) + troops) * entry["runs"] / entry["crises"]


def label_of(summary: Data, name: str) -> str:
    """Return the words for a stored value, such as an obstacle or a force."""
    return (name == "rapid_reaction_force" and summary["charter"]["rapid_force"]) or WORDS.get(name) or humanise(name)


def as_told(entry: Data, outcomes: dict[str, int]) -> dict[str, int]:
    """Return the counts of a crisis's outcomes by their labels."""
    kind = CRISIS_KINDS.index(entry["kind"])
    return {outcome_label(OUTCOMES.index(name), kind).brief: count for name, count in outcomes.items()}


def is_historical(summary: Data) -> bool:
    """Return whether the scenario's recorded answers are history. Only a record that says so is."""
    return any(entry.get("historical") for entry in summary["record"].values())


def record_label(summary: Data, source: str = "source") -> str:
    """Return where the scenario's recorded answers come from."""
    return "on record" if is_historical(summary) else f"in the {source}"


def recorded_answer(summary: Data, entry: Data) -> str:
    """Return the class of what came in a crisis by the scenario's record, "no appeal", or "" if it has no entry."""
    recorded = summary["record"].get(entry["event"])
    if recorded is None:
        return ""
    return recorded["response"] if recorded["appealed"] else "no appeal"


def name_on(summary: Data, state: str, day: str) -> str:
    """Return a state's name on an ISO date."""
    former = summary.get("former_names", {}).get(state, {})
    ends = [end for end in former if end > day]
    return former[min(ends)] if ends else summary["names"]["states"][state]


def findings_block(summary: Data) -> Block:
    """Return the findings that concern no single crisis as a table, without rows unless `has_findings`."""
    texts = {}
    if has_findings(summary):
        texts = {
            "The council": council_text(summary),
            "Crises that never happen": missing_text(summary),
            "Measures": " ".join(measure_texts(summary)),
            "The last day": ending_text(summary),
        }
    note = "For the organisation in focus. The run statistics give the means per run, with their intervals."
    return Block("Main findings", note, ("topic", "finding"), [row for row in texts.items() if row[1]], texts=(0, 1))
