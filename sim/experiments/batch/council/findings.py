"""Choose a batch's main crises, word what concerns a whole run, and give both as tables.

`sim.experiments.batch.answers` builds on this. Results from before format 3 have no data on single crises.
"""

import re
from collections.abc import Iterable
from typing import Any, NamedTuple

from sim.experiments.batch.council.crisis_totals import HELP
from sim.experiments.formatting.numbers import humanise, number, percentage, with_interval
from sim.experiments.formatting.tables import Block
from sim.narration.names import sentence_case
from sim.narration.outcomes import outcome_label
from sim.narration.phrases import with_article
from sim.narration.positions.motives import MOTIVES
from sim.rules.vocab.kinds import CRISIS_KINDS
from sim.rules.vocab.theatre import OUTCOMES

Data = dict[str, Any]
CLASSES = (
    ("nothing", ("none", *HELP["talks"])),
    *((name, HELP[name]) for name in ("words", "mission", "aid", "troops", "sanctions")),
)
"""The grouping of measures in the tables of appeals. Sanctions are shown only if any were imposed."""
OFTEN = 0.1
"""The share from which troops, or a member's estrangement, are worth naming."""
MOSTLY = 0.75
"""The share of a crisis's occurrences that gives it a year."""
NEARLY_ALL = 0.9
"""The share of arrivals that lets one force stand for all troops."""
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
HEAD = ("who asks for what", "blocked by", "what comes", "how it ends")
SHARES_NOTE = "Shares in a row are of the times that the crisis happens."
YEAR_NOTE = "~ The year varies."


class CrisisRow(NamedTuple):
    """A crisis in words. `cells` follow `HEAD`."""

    title: str
    frequency: str
    cells: tuple[str, ...]
    recorded: str
    detail: str
    """Who sends troops if they often come, or else why the usual objector votes against them; may be empty."""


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


def main_crises(summary: Data, most: int) -> list[Data]:
    """Return the `gravest_crises` in date order."""
    chosen = gravest_crises(summary, most)
    return [entry for entry in summary["crisis_totals"] if entry in chosen]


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


def crisis_row(summary: Data, entry: Data, most: int, most_objectors: int) -> CrisisRow:
    """Word an item of `crisis_totals`, with up to `most` answers and outcomes. Obstacles are those of the usual request."""

    def shares(counts: Iterable[tuple[str, int]], most: int) -> str:
        return ", ".join(f"{name} {percentage(count / entry['crises'])} %" for name, count in [*counts][:most])

    def labelled(counts: dict[str, int]) -> list[tuple[str, int]]:
        return [(label_of(summary, name), count) for name, count in counts.items()]

    asked, blocked = shares([("elsewhere", entry["asked_others"])], 1) if entry["asked_others"] else "no appeal", "-"
    for request in entry["requests"][:1]:
        asked, blocked = shares([(request["help"], request["appeals"])], 1), shares(labelled(request["obstacles"]), 1) or "nobody"
        if next(iter(request["obstacles"]), "") == "noes":
            noes = request["objectors"]
            others = sum(2 * count >= max(noes.values()) for count in noes.values()) - most_objectors
            blocked = shares(noes.items(), most_objectors) + (f" +{others}" if others > 0 else "")
    answers = shares(labelled(_answers(entry)), most)
    outcomes = shares(as_told(entry, entry["outcomes"]).items(), most)
    year = "~" * (entry["in_that_year"] < MOSTLY * entry["crises"]) + entry["date"][:4]
    cells = (f"{entry['target']} {asked}", blocked, answers, outcomes or "no fighting")
    title, frequency = _title(summary, entry, year), _in_runs(summary, entry["runs"])
    return CrisisRow(title, frequency, cells, recorded_answer(summary, entry), _detail(summary, entry))


def _detail(summary: Data, entry: Data) -> str:
    """Name the usual senders of troops, or the commonest reason of the usual objector."""
    senders = entry.get("senders", {})
    most = max(senders.values(), default=0)
    if most >= OFTEN * entry["crises"]:
        return f"Troops usually come from {', '.join(state for state, count in senders.items() if 2 * count >= most)}."
    for request in entry["requests"][:1]:
        for state, noes in [*request["objectors"].items()][:1]:
            for motive in [*entry.get("reasons", {}).get(state, ())][: noes >= OFTEN * entry["crises"]]:
                reason = MOTIVES[motive.replace("_", " ")].against.format(patron="the leading power")
                return f"{summary['names']['states'][state]}'s usual reason: {reason}."
    return ""


def _answers(entry: Data) -> dict[str, int]:
    """Return the counts of what came, largest first, but with troops in front unless they are rare."""
    answers = dict(entry["answers"])
    if answers.get("troops", 0) < OFTEN * entry["crises"]:
        return answers
    troops, (force, arrivals) = answers.pop("troops"), next(one for one in entry["forces"].items() if one[0] != "own_help")
    return ({force: arrivals} if arrivals >= NEARLY_ALL * troops else {"troops": troops}) | answers


def _title(summary: Data, entry: Data, year: str) -> str:
    return f"{year} {summary['names']['events'][entry['event']]}" if entry["event"] else f"Generated {humanise(entry['kind'])}"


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


def crisis_note(rows: Iterable[CrisisRow]) -> str:
    """Return the line that explains the shares and marks in these rows."""
    return f"{SHARES_NOTE} {YEAR_NOTE}" if any(row.title.startswith("~") for row in rows) else SHARES_NOTE


def usual_dates(summary: Data) -> dict[tuple[str, str], str]:
    """Return the median date of each scripted crisis, by event and target. Results from before format 3 have none."""
    entries = sorted(summary.get("crisis_totals", ()), key=lambda entry: entry["crises"])
    return {(entry["event"], entry["target"]): entry["date"] for entry in entries if entry["event"]}


def target_name(summary: Data, entry: Data) -> str:
    """Return the name of an appeal's target at the time of its scripted crisis; for generated crises, its last name."""
    day = usual_dates(summary).get((entry["event"], entry["target"]), entry["first"]) if entry["event"] else "9999"
    return name_on(summary, entry["target"], day)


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


def crises_block(summary: Data, most: int = 12) -> Block:
    """Return the table of the main crises, without rows unless `has_findings`."""
    rows = [crisis_row(summary, entry, 3, 6) for entry in main_crises(summary, most)] if has_findings(summary) else []
    note = (
        f"{crisis_note(rows)} Requests are those to the organisation in focus. A state blocks if it votes against the usual "
        "request, or against the ruling that it needs, and the motion fails. +N counts others that do so at least half as often."
    )
    cells = [(row.title, row.frequency, *row.cells, row.detail, row.recorded) for row in rows]
    head = ("crisis", "happens", *HEAD, "who or why")
    return _with_record(summary, Block("Who asked, who blocked and what came", note, head, cells))


def appeals_block(summary: Data, most: int = 12) -> Block:
    """Return the table of the gravest appeals, without rows unless `has_findings`. Rare ones only fill what others leave."""
    appeals = summary["gravest_appeals"] if has_findings(summary) else []
    chosen = sorted(appeals, key=lambda entry: -min(entry["runs"]["value"], OFTEN))[:most]
    rows, dates = [], usual_dates(summary)
    for entry in (entry for entry in appeals if entry in chosen):
        title = _title(summary, entry, dates.get((entry["event"], entry["target"]), "")[:4])
        counts = {name: sum(entry["responses"].get(word, 0) for word in words) for name, words in CLASSES}
        usual = max(counts, key=counts.__getitem__)
        response, troops = (f"{percentage(count / entry['appeals'])} %" for count in (counts[usual], entry["troops_arrived"]))
        figures = (f"{entry['peak']:.2f}", with_interval(entry["runs"]), f"{usual} {response}", troops)
        rows.append((title, target_name(summary, entry), *figures, recorded_answer(summary, entry)))
    note = (
        "Crises in which a state itself appealed to the organisation in focus, by mean peak intensity, armed crises first. "
        "The response is the strongest from any organisation; it and the troops are shares of those appeals."
    )
    head = ("crisis", "state", "intensity", "appeals in runs", "usual response", "troops arrive")
    return _with_record(summary, Block("Gravest appeals", note, head, rows))._replace(texts=(0, 1, 4, 6))


def _with_record(summary: Data, block: Block) -> Block:
    """Give the last cells of a table's rows their heading, or drop them if the record has nothing on these crises."""
    head = (*block.head, record_label(summary)) if any(row[-1] for row in block.rows) else block.head
    return block._replace(head=head, rows=[row[: len(head)] for row in block.rows], texts=tuple(range(len(head))))
