"""The tables of results on the scenarios' pages. `scenario_pages.yaml` lists their rows."""

from collections.abc import Sequence
from datetime import date
from functools import cache
from pathlib import Path
from statistics import fmean
from typing import Any, NamedTuple

import yaml
from bench.measures.figure import Figure, number, percent, scaled, table

from sim import lab
from sim.rules.engine.run import Run
from sim.scenario.build import build
from sim.scenario.evaluate import Expression
from sim.scenario.load import load
from sim.scenario.models.schema import Scenario
from sim.scenario.reader.discovery import shipped

ARMENIA = {
    "no change": (),
    "{}: the grievance fades from November 2025": ("events.armenia_unreconciled.if=year < 0",),
    "{}: no fall in affinity": ("events.armenia_us_charter_2025.if=year < 0",),
    "{}: three times the assumed rate of exits": ("parameters.exit_rate=0.12",),
}
"""The variants of the forecast for Armenia. `{}` is the option that gives one."""


class Question(NamedTuple):
    """An expression to average over runs: at the start of `day`, or at the end, and only in runs where `given` then holds."""

    expression: str
    day: date | None
    given: str | None
    overrides: tuple[str, ...]


@cache
def page_rows() -> dict[str, Any]:
    """Return the contents of `scenario_pages.yaml`."""
    return yaml.safe_load(Path(__file__).with_name("scenario_pages.yaml").read_text(encoding="utf-8"))


def question_of(row: dict[str, Any], scenario: Scenario, column: str) -> Question:
    """Return what a row asks of a column's scenario, looking up the page's expectation or measure if it names one."""
    asked = row | (scenario.expect[row["expect"]].model_dump(exclude_defaults=True) if "expect" in row else {})
    expression, day = asked.get("share") or asked.get("mean"), asked.get("day")
    if "measure" in asked:
        measure = scenario.measures[asked["measure"]]
        if measure.when != "end" and not isinstance(measure.when, date):
            raise ValueError(f"{asked['measure']} is read neither on a date nor at the end")
        expression, day = measure.expression, None if measure.when == "end" else measure.when
    if column != scenario.id:
        expression = row.get("in_parent", expression)
    return Question(expression, day, asked.get("given"), tuple(asked.get("set", ())))


def answer_questions(scenario: str, questions: Sequence[Question], runs: int) -> dict[Question, float | None]:
    """Return each question's mean over the first seeds, or None if no run counts. Questions share their runs where they can."""
    values: dict[Question, list[float]] = {question: [] for question in questions}
    for overrides in dict.fromkeys(question.overrides for question in values):
        start = build(load(scenario, overrides))
        asked = sorted((one for one in values if one.overrides == overrides), key=lambda one: one.day or date.max)
        texts = {text for one in asked for text in (one.expression, one.given) if text}
        compiled = {text: Expression(start.scenario, start.names, text).using(start.setting) for text in texts}
        for seed in range(1, runs + 1):
            run, readings = Run(start, seed), {}
            for question in asked:
                for _ in run.live(question.day and question.day.toordinal()):
                    pass
                readings[question] = compiled[question.expression].value(run.space.world)
            for _ in run.live():
                pass
            if run.fault is not None:
                raise RuntimeError(f"{scenario}, seed {seed}: {run.fault}")
            for question, value in readings.items():
                if question.given is None or compiled[question.given].holds(run.space.world):
                    values[question].append(value)
    return {question: fmean(found) if found else None for question, found in values.items()}


def format_cell(value: float | None, row: dict[str, Any]) -> str:
    """Format a result: as a number if the row gives its `decimals`, otherwise as a share."""
    if value is None:
        return ""
    return number(round(value, row["decimals"]), max(0, row["decimals"])) if "decimals" in row else percent(value)


def measure_results(scale: float) -> dict[str, Figure]:
    """Measure the table of every page that has `results`."""
    runs, pages = scaled(1000, scale), {name: page for name, page in page_rows().items() if "results" in page}
    columns = {name: page.get("columns", {"Result": name}) for name, page in pages.items()}
    scenarios = {name: load(name).scenario for name in pages}
    wanted: dict[str, list[Question]] = {}
    for name, page in pages.items():
        for column in columns[name].values():
            wanted.setdefault(column, []).extend(question_of(row, scenarios[name], column) for row in page["results"])
    answers = {column: answer_questions(column, questions, runs) for column, questions in wanted.items()}
    figures = {}
    for name, page in pages.items():
        history = ["history"] if any("history" in row for row in page["results"]) else []
        rows = [
            (
                row["label"],
                *(format_cell(answers[one][question_of(row, scenarios[name], one)], row) for one in columns[name].values()),
                *(row.get(key, "") for key in history),
            )
            for row in page["results"]
        ]
        head = ("", *columns[name], *map(str.capitalize, history))
        figures[f"{name}-results"] = Figure(table(head, rows), f"Shares and means of {runs:,} runs.")
    return figures


def measure_present(scale: float) -> dict[str, Figure]:
    """Forecast whether Armenia leaves or returns, with each of the judgements behind that changed in turn."""
    runs, until = scaled(1000, scale, least=40), date(2035, 12, 31)

    def forecast(**options: Any) -> dict[str, dict[str, Any]]:
        answers = lab.forecast("real-timeline", until, runs, **options).filter(state="ARM", by=until)
        return {row["question"]: row for row in answers.iter_rows(named=True)}

    rows = []
    for label, change in ARMENIA.items():
        answers = forecast(change=change)
        option = "".join(f'`--set "{override}"`' for override in change)
        shares = (
            answers[key]["probability"] if key in answers else 0.0 for key in ("leaves", "returns")
        )  # absent if no run has it
        rows.append((label.format(option), *map(percent, shares)))
    leaves = forecast(uncertain="parameters")["leaves"]
    head = (f"`article4 forecast real-timeline --until {until}` with", "Leaves by then", "Resumes participation")
    spread = f"{percent(leaves['parameter_low'])} to {percent(leaves['parameter_high'])}"
    text = f"{table(head, rows)}\nWith `--uncertain parameters`, the 90 % range for an exit is {spread}."
    method = f"{runs:,} runs of each, so the Monte Carlo error is at most {98 / runs**0.5:.0f} points."
    return {"present-forecast": Figure(text, method)}


def count_content(scale: float) -> dict[str, Figure]:
    """Count what each shipped scenario contains. There is no sample, so the scale has no effect."""
    rows = []
    for name in shipped():
        scenario = load(name).scenario
        parts = (scenario.states, scenario.events, scenario.bookmarks, scenario.cards, scenario.endings)
        rows.append((f"`{name}`", *(len(part) or "" for part in parts)))
    head = ("Scenario", "States", "Events", "Bookmarks", "Cards", "Endings")
    return {"content": Figure(table(head, rows), "The counts include what a scenario inherits, but not the generic cards.")}
