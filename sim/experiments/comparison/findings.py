"""The sentences and tables about one scenario against the baseline, shared by the terminal and the page."""

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from sim.experiments.batch.render import rules_warning
from sim.experiments.comparison.gravity import (
    MINOR,
    PER_STEP,
    ROUTINE,
    UNTRACED,
    weight_of_milestone,
    weight_of_outcome,
    without_repeats,
)
from sim.experiments.comparison.milestones import EVENT, GOVERNMENT, MEMBERSHIP
from sim.experiments.comparison.outcomes import (
    COUNT,
    MISSION,
    NOTABLE,
    SHARE,
    Outcome,
    condition_sentence,
    outcome_named,
    ranked_outcomes,
)
from sim.experiments.comparison.tables import is_clear
from sim.experiments.formatting.numbers import percentage
from sim.experiments.formatting.tables import Block
from sim.experiments.grid.parts import Resized
from sim.experiments.grid.sizes import resized_words

Data = Mapping[str, Any]
Entry = tuple[Data, Outcome]
"""A milestone that clearly differs, as stored and as an outcome."""
MAIN_RESULTS = 6
WIDELY = 0.2
THE_CHANGE = " (part of the change)"
BEFORE_AFTER = ("before", "after", "difference")
THEN = " > "
NOT_TRACED = "Not counted as a consequence: it sums or averages many events, so no single path leads to it."
WHY_NO_PATHS = "Paths need chronicles, which result folders do not store: compare the scenarios with --partings above 0."


class Statement(NamedTuple):
    """A result as a sentence, with what qualifies it."""

    text: str
    notes: tuple[str, ...] = ()


class Findings:
    """What one scenario of a comparison changes. "Before" is the baseline and "after" this scenario.

    Args:
        comparison: The contents of `comparison.json`.
        explanation: The contents of `consequences.json`.
        other: The scenario's item of `others` in the comparison.
    """

    def __init__(self, comparison: dict[str, Any], explanation: Data, other: Data) -> None:
        self.name: str = other["scenario"]
        self.first: str = comparison["first"]
        self.runs: int = other["runs"]
        self.compared = other
        self.warning = rules_warning(comparison, self.name)
        self.explained: Data = explanation["others"][self.name]
        self.crises: Data = explanation.get("crises", {})
        self.focus: str = explanation.get("focus", "")
        self.outcomes = ranked_outcomes(other, explanation["titles"])
        self.title, self.baseline = (scenario_title(explanation, name) for name in (self.name, self.first))
        self.question = {name: outcome_named(other, explanation["titles"], name) for name in comparison.get("question", ())}
        self.asked = [outcome for one in self.question.values() if one is not None and (outcome := one.outcome()) is not None]

    def changes(self, most: int) -> list[str]:
        """Return one line for each of the first `most` changes, and one for what is missing."""
        changes = self.explained["changes"]
        lines = [change["text"] for change in changes[:most]]
        if len(changes) > most:
            lines.append(f"{len(changes) - most:,} more differences between the scenarios.")
        if not self.explained["is_complete"]:
            lines.append("The results hold no readable copy of both scenarios, so their differences cannot be listed.")
        return lines or ["Nothing: both scenarios define the same history and rules."]

    def answers(self) -> list[Statement]:
        """Return a statement for each outcome that the user asked about, whether or not it differs."""
        statements = []
        for name, stored in self.question.items():
            if stored is None:
                statements.append(Statement(f"{name}: not compared, because these two scenarios do not define it alike."))
            else:
                outcome = stored.outcome()
                statements.append(Statement(stored.without_value()) if outcome is None else self._statement(outcome))
        return statements

    def main_results(self) -> list[Statement]:
        """Return the `headlines` as statements, or that there are none."""
        headlines = self.headlines()
        if not headlines:
            return [Statement(f"No {'other ' * bool(self.asked)}main outcome differs clearly in {self.runs:,} pairs of runs.")]
        statements = [self._statement(outcome) for outcome in headlines]
        if all(one.size < NOTABLE and one.name not in MISSION for one in headlines):
            return [one._replace(text=f"Only small differences. The largest: {one.text}") for one in statements]
        return statements

    def results(self) -> list[tuple[str, list[Statement]]]:
        """Return the answer to the user's question, if there is one, and the main result, each with its heading."""
        main = self.main_results()
        if "paths" not in self.explained and (self.headlines() or any(one.is_clear for one in self.asked)):
            main.append(Statement("These are differences; none was traced to the change as a consequence.", (WHY_NO_PATHS,)))
        return [("Answer", self.answers()), ("Other results", main)] if self.question else [("Main result", main)]

    def _statement(self, outcome: Outcome) -> Statement:
        notes = [] if outcome.given is None else [condition_sentence(outcome.given, outcome.pairs, outcome.level)]
        if shares := self.explained.get("moved", {}).get(outcome.name.removeprefix(f"{EVENT}/")):
            before, after = map(percentage, shares)
            notes.append(
                f"This counts the war on any day. It is moved from its date in {before} % of runs before, {after} % after."
            )
        if outcome.name in self.explained.get("paths", ()):
            notes.append(self.path_sentence(outcome.name))
        elif outcome.is_clear and "paths" in self.explained:
            notes.append(NOT_TRACED)
        for entry in (one for one in self.explained.get("assumptions", ()) if one["name"] == outcome.name):
            notes += _assumption_notes(entry, outcome)
        unclear = "" if outcome.is_clear else ", no clear difference"
        years = {one.name: f" ({entry['date'][:4]})" for entry, one in self.chain() if entry["key"][0] == EVENT}
        outcome = outcome._replace(title=outcome.title + years.get(outcome.name, ""))
        return Statement(f"{outcome.sentence()} ({outcome.difference()}{unclear})", tuple(notes))

    def path_sentence(self, name: str) -> str:
        """Return the path to a difference that was traced, or that none was found."""
        trace = self.explained["paths"][name]
        if not trace["steps"]:
            found = f"only {trace['found']}" if trace["found"] else "none"
            return f"Not counted as a consequence: a path from the change was found in {found} of {trace['examined']} pairs."
        pairs = f"{trace['alike']} of {trace['examined']} pairs, as seed {trace['seed']}"
        others = f"; other paths in {trace['found'] - trace['alike']}" * (trace["found"] > trace["alike"])
        return f"Path ({pairs}{others}): {THEN.join(trace['steps'])}"

    def weight(self, entry: Data) -> float:
        """Return the gravity of an item of the chain. A seat counts in the alliance, and wherever a question asks about it."""
        asked = (name for one in self.compared.get("questions", ()) if one["n"] for name in one["about"])
        weight = weight_of_milestone(entry, self.crises, {self.focus, *asked} if self.focus else ())
        return weight * (MINOR if entry["event"] in self.explained.get("minor", ()) else 1.0)

    def ranked_events(self) -> list[tuple[float, Data, Outcome]]:
        """Return the notable items of `chain` that are no part of the change, each fact once and the gravest first.

        Each has its weight times its size, which is less the longer its path.
        """
        chain = [(entry, one) for entry, one in without_repeats(self.chain()) if not entry["is_change"] and not is_routine(entry)]
        chain = [(entry, _as_share(entry, one)) for entry, one in chain]
        steps = {name: len(trace["steps"]) or UNTRACED for name, trace in self.explained.get("paths", {}).items()}
        ranked = [(self.weight(entry) * PER_STEP ** steps.get(one.name, 0) * one.size, entry, one) for entry, one in chain]
        return sorted((item for item in ranked if item[2].size >= NOTABLE), key=lambda item: -item[0])

    def cause(self, outcome: Outcome) -> str:
        """Return the nearest cause of a difference as a sentence, or "" if it was not traced."""
        if outcome.low is not None and not outcome.is_clear:
            return "No clear change."
        trace = self.explained.get("paths", {}).get(outcome.name)
        if trace is not None and not trace["steps"]:
            return "No cause was found."
        cause = trace.get("cause") if trace else self.explained.get("causes", {}).get(outcome.name)
        return f"Why: {cause}" if cause else ""

    def headlines(self) -> list[Outcome]:
        """Return the gravest clear differences that were not asked about, each fact once.

        Those of `MISSION` mostly repeat a run's events, so they stand only where no event differs. Routine totals never do, and
        neither does the seat of a state that the change itself moves.
        """
        counted = {one.name: one for _, one in self.chain()}
        events = [(gravity / counted[one.name].size, counted[one.name]) for gravity, _, one in self.ranked_events()]
        moves = ((entry, one) for entry, one in self.chain() if entry["category"] == MEMBERSHIP)
        seats = {f"member_{entry['key'][1]}" for entry, one in moves if one.size >= NOTABLE}
        clear = [one for one in self.outcomes if one.is_clear and one.name not in (*self.question, *seats)]
        wholes = [one for one in clear if one.size >= NOTABLE or one.name in MISSION]
        wholes = [one for one in wholes if weight_of_outcome(one) > ROUTINE and not (events and one.name in MISSION)]
        endings = sorted((one for one in wholes if one.name.startswith("ending_")), key=lambda one: -one.size)
        wholes = [one for one in wholes if one not in endings[1:]]  # what one ending loses, the others gain
        ranked = sorted([*events, *((weight_of_outcome(one), one) for one in wholes)], key=lambda item: -item[0] * item[1].size)
        chosen, told = [], {(one.first, one.second) for one in self.asked}
        asked = set(told)
        for _, one in ranked:  # an outcome with the values of another usually counts the same thing
            if (one.first, one.second) not in (told if one in wholes else asked):
                chosen.append(one)
                told.add((one.first, one.second))
        return chosen[:MAIN_RESULTS]

    def outcome_block(self, title: str, outcomes: Sequence[Outcome]) -> Block:
        """Return a table of some of the outcomes."""
        note = f"Means over the same {self.runs:,} seeds, and their paired difference with its 95 % interval."
        note += " A difference here is not a consequence unless a path to it is given."
        if any(one.given for one in outcomes):
            note += " An outcome with a condition counts only the pairs in which both runs meet it."
        return Block(title, note, ("outcome", *BEFORE_AFTER), [(one.label, *_cells(one)) for one in outcomes])

    def chain(self) -> list[Entry]:
        """Return the milestones that clearly differ in date order, each as stored and as an outcome."""
        return [
            (entry, Outcome.of(entry["title"], SHARE if entry["sort"] == SHARE else COUNT, entry, name=chain_name(entry["key"])))
            for entry in self.explained.get("chain", [])
        ]

    def consequences(self) -> list[Entry]:
        """Return the items of `chain` that are part of the change or have a path from it."""
        paths = self.explained.get("paths", {})
        return [(entry, one) for entry, one in self.chain() if entry["is_change"] or paths.get(one.name, {}).get("steps")]

    def unexplained(self) -> list[Entry]:
        """Return the other items of `chain`: no path to them was found, or none was looked for."""
        explained = {one.name for _, one in self.consequences()}
        return [(entry, one) for entry, one in self.chain() if one.name not in explained]

    def chain_groups(self) -> list[tuple[str, list[Entry]]]:
        """Return the consequences and the other differences, each under its heading, unless it is empty."""
        other = "Differences whose path was not found" if "paths" in self.explained else "Differences whose path was not traced"
        own = self.consequences()
        heading = "The change itself" if all(entry["is_change"] for entry, _ in own) else "Consequences, in date order"
        groups = ((heading, own), (other, self.unexplained()))
        return [(heading, chain) for heading, chain in groups if chain]

    def path_statements(self, chain: Sequence[Entry], most: int | None = None) -> list[Statement]:
        """Return the path to each of the `most` largest items of a chain that was traced."""
        traced = (item for item in largest(chain, most) if item[1].name in self.explained.get("paths", ()))
        return [Statement(f"{entry['date'][:7]} {one.sentence()}", (self.path_sentence(one.name),)) for entry, one in traced]

    def chain_block(self, heading: str, chain: Sequence[Entry], most: int | None = None) -> Block:
        """Return one of the `chain_groups` as a table, limited to the `most` largest."""
        kept = largest(chain, most)
        rows = [(entry["date"][:7], self.chain_label(entry, outcome), *_cells(outcome)) for entry, outcome in kept]
        note = f"Share of runs in which it happens, or times per run, over {self._counted:,} pairs of runs."
        if any(self._is_traced_only(entry) for entry, _ in kept):
            note += f" * Over the first {self._traced:,} only."
        if len(kept) < len(chain):
            note += f" These are the {len(kept)} largest of {len(chain)}."
        return Block(heading, note, ("around", "event", *BEFORE_AFTER), rows, texts=(0, 1))

    def chain_label(self, entry: Data, outcome: Outcome) -> str:
        """Return the title of a consequence, with a star if it was counted in fewer pairs than the crises."""
        return outcome.title + THE_CHANGE * entry["is_change"] + " *" * self._is_traced_only(entry)

    @property
    def _traced(self) -> int:
        return self.explained.get("pairs", 0)

    @property
    def _counted(self) -> int:
        return self.explained.get("counted", self._traced)

    def _is_traced_only(self, entry: Data) -> bool:
        return entry.get("pairs", self._traced) < self._counted

    def chain_sentence(self) -> str:
        """Return how many of the examined events clearly differ and in how many pairs, and what was not examined."""
        untraced = "traced only when compare simulates the scenarios, with --partings above 0."
        if "chain" not in self.explained:
            return f"Consequences and assumed parameters are {untraced}"
        count, counted = len(self.explained["chain"]), self._counted
        subject = "crises, changes of government or membership," if self._traced else "crises,"
        text = (
            f"Of {self.explained['examined']:,} {subject} grants of help and defeats, {count or 'none'} "
            f"{'is' if count < 2 else 'are'} clearly more or less likely in {counted:,} pairs of runs."
        )
        if not self._traced:
            return f"{text} Paths, governments, membership and assumed parameters are {untraced}"
        if "paths" in self.explained and count:
            own = sum(entry["is_change"] for entry, _ in self.chain())
            text += f" Part of the change: {own}; with a path from it: {len(self.consequences()) - own}; without one: "
            text += f"{len(self.unexplained())}. Totals over many events are not traced: no single path leads to them."
        if self._traced < counted:
            return f"{text} Events that are not part of a crisis (*) are counted in the first {self._traced:,} (--partings)."
        return text

    def typical_block(self, most: int | None = None) -> Block | None:
        """Return a typical pair of runs side by side, or None. Of more than `most` lines, those of the chain are preferred."""
        typical = self.explained.get("typical")
        if typical is None:
            return None
        lines = typical["lines"]
        order = sorted(range(len(lines)), key=lambda index: not (lines[index]["is_change"] or lines[index]["in_chain"]))
        rows = []
        for line in map(lines.__getitem__, sorted(order[:most])):
            text = line["text"] + THE_CHANGE * line["is_change"]
            rows.append((line["date"], *((line["why"], text) if line["in_second"] else (text, line["why"]))))
        note = "The pair whose differences are closest to the average. Events that occur in both runs are left out. "
        note += "Opposite each event is the last step of its path."
        if len(rows) < len(lines):
            note += f" {len(rows)} of {len(lines)} events are shown."
        return Block(
            f"A typical pair of runs: seed {typical['seed']}", note, ("day", "only before", "only after"), rows, (0, 1, 2)
        )


def _as_share(entry: Data, outcome: Outcome) -> Outcome:
    """Return a counted event as the share of runs in which it happens at all, if that is stored and differs widely."""
    first, second = entry.get("shares") or (0.0, 0.0)
    if abs(second - first) < WIDELY:
        return outcome
    return outcome._replace(unit=SHARE, first=first, second=second, value=second - first, low=None, high=None)


def is_routine(entry: Data) -> bool:
    """Return whether an item of a chain counts generated regular successions, which follow from any unnamed ruler."""
    return entry["key"][0] == GOVERNMENT and entry["key"][-1] == "regular"


def largest(chain: Sequence[Entry], most: int | None) -> list[Entry]:
    """Return the `most` largest items of a chain, in its order. Routine ones are the first to be left out."""
    order = sorted(range(len(chain)), key=lambda index: (is_routine(chain[index][0]), -chain[index][1].size))
    return [chain[index] for index in sorted(order[:most])]


def chain_name(key: Sequence[str]) -> str:
    """Return the name of a consequence, which no outcome of `--outcome` has."""
    return "/".join(key)


def all_findings(comparison: dict[str, Any], explanation: Data) -> list[Findings]:
    """Return the findings for each scenario but the baseline."""
    return [Findings(comparison, explanation, other) for other in comparison["others"]]


def labels_of(summaries: Mapping[str, Data]) -> dict[str, Any]:
    """Return the `titles`, `crises` and `focus` of `consequences.json`, given the summaries by scenario."""
    titles: dict[str, Any] = {"scenarios": {name: summary["scenario"]["title"] for name, summary in summaries.items()}}
    in_reverse = [*summaries.values()][::-1]  # so that the baseline's words are kept
    for kind in ("statistics", "measures"):
        titles[kind] = {entry["name"]: entry["meaning"] for one in in_reverse for entry in one[kind]}
    titles["states"] = {state: title for one in summaries.values() for state, title in one["names"]["states"].items()}
    totals = (entry for one in in_reverse for entry in one.get("crisis_totals", ()) if entry["event"])
    crises = {one["event"]: {key: one[key] for key in ("kind", "target", "peak")} for one in totals}
    return {"titles": titles, "crises": crises, "focus": next((one.get("focus", "") for one in summaries.values()), "")}


def scenario_title(explanation: Data, name: str) -> str:
    """Return a scenario's title, followed by its name in the comparison if another has the same title."""
    titles = explanation["titles"]["scenarios"]
    title = titles.get(name, name)
    return f"{title} ({name})" if [*titles.values()].count(title) > 1 else title


def first_difference(parting: Data | None) -> str:
    """Return a sentence on the commonest first difference between paired runs, given a scenario's item of `stories.json`."""
    if not parting or not parting["stories"]:
        return ""
    story = parting["stories"][0]
    line = story["lines"][0]
    seeds = f"{story['seeds']:,} of {parting['seeds']:,} seeds"
    return f"First difference in {seeds} (in seed {story['seed']} on {line['date']}), only in {line['only_in']}: {line['event']}."


def _cells(outcome: Outcome) -> tuple[str, str, str]:
    return outcome.level(outcome.first), outcome.level(outcome.second), outcome.difference()


def titled_effects(comparison: Data, explanation: Data, stories: Data, most: int | None = None) -> Block:
    """Return the factorial effects in `stories.json` with titles and natural units, limited to the `most` largest."""
    joint, titles = comparison["others"][-1], explanation["titles"]
    rows = []
    for effect in stories["effects"]:
        parts = [effect[kind] for kind in ("first", "second", "interaction")]
        stored, is_asked = outcome_named(joint, titles, effect["name"]), effect["name"] in comparison.get("question", ())
        outcome = None if stored is None else stored.outcome()
        if outcome is not None and (any(map(is_clear, parts)) or (is_asked and parts[0]["value"] is not None)):
            own = [outcome._replace(value=part["value"], low=part["low"], high=part["high"]) for part in parts]
            size = max(one.size for one in own)
            rank = (not is_asked, not (outcome.is_measure and size >= NOTABLE), -size)
            rows.append((rank, (outcome.title, *(one.difference() for one in own))))
    note = (
        "Each change's mean effect with and without the other, and their interaction: the joint effect minus the sum of the "
        "separate effects. Brackets show 95 % intervals. Outcomes without a clear effect are left out, unless asked for."
    )
    if most is not None and len(rows) > most:
        note += f" These are the {most} largest of {len(rows)}."
    head = ("outcome", *(scenario_title(explanation, name) for name in stories["changes"][1:3]), "interaction")
    return Block("The two changes, separated", note, head, [row for _, row in sorted(rows)[:most]])


def _assumption_notes(entry: Data, outcome: Outcome) -> list[str]:
    """Return what a result rests on, and how to test that. Before format 8, the link was switched off and not resized."""
    text = f"This passes through the assumed parameter {entry['parameters'][0]}"
    if "resized" in entry:
        text += f": the difference in {entry['outcome']} is {resized_words(Resized(**entry['resized']))}"
    elif "without" in entry:
        without = outcome._replace(value=entry["without"], low=None, high=None).difference()
        text += f": without that link, the difference is about {without}"
    options = [f"--vary {name}" for name in entry["parameters"]] + [f"--outcome {entry['outcome']}"] * bool(entry["outcome"])
    return [f"{text}.", f"To test it, sweep both scenarios with {' '.join(options)}"]
