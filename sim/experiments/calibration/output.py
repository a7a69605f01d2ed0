"""Write a calibration's output: parameter files that a scenario can include, and a Markdown report."""

import re
from collections.abc import Iterable, Sequence
from datetime import date
from pathlib import Path

from sim.experiments.calibration.membership_target import LOOKS
from sim.experiments.calibration.organisation_effects import Habits
from sim.experiments.calibration.priors import Prior
from sim.experiments.calibration.regularisation import COUNTS
from sim.experiments.calibration.runner import Calibration, Weight
from sim.experiments.formatting.tables import Block, as_markdown
from sim.experiments.hindcast.scores import Scores
from sim.experiments.hindcast.tables import scores_block
from sim.rules.vocab.number_format import percent
from sim.utils.own_files import write_output

REPORT = "calibration.md"
DOUBTS = 8
"""Number of worst-forecast questions listed in the report."""


def parameter_file(answers: Calibration, seats: Calibration | None, day: date) -> str:
    """Return the fitted weights as YAML that a scenario can `include`. `--uncertain` samples them from their ranges."""
    own, others = answers.own, answers.others
    lines = [
        f"# Decision weights: `article4 calibrate`, {day}.",
        "# A range is one standard deviation on each side; `--uncertain parameters` samples from it.",
        "# Weights not listed here keep their defaults: no forecast depends on them.",
        "",
        "parameters:",
        (
            f"  # Responses: {own[0].log.n} crises in the scenario's own record, {others[0].log.n if others else 0} "
            "cases of other organisations."
        ),
        f"  # The held-out log score is {worth(own)}" + (f", on the others {worth(others)}." if others else "."),
        *weight_lines(answers, day),
    ]
    if seats is not None:
        lines += [
            f"  # Membership: a state's status after {LOOKS[0]} and {LOOKS[1]} years, {seats.own[0].log.n} cases.",
            f"  # The held-out log score is {worth(seats.own)}.",
            *weight_lines(seats, day),
        ]
    return "\n".join([*lines, ""])


KEPT = (
    "  # No fit beat the prior values on held-out data, so they are retained and the record only sets their ranges.",
    "  # A weight without a prior value takes its fitted value.",
)


def worth(scores: Sequence[Scores]) -> str:
    """Format the log scores of the fitted and the prior weights."""
    return f"{scores[0].log.value:#.3g} (prior: {scores[1].log.value:#.3g})"


def weight_lines(found: Calibration, day: date) -> list[str]:
    """Return the YAML lines for the weights of one subject."""
    return [*(() if found.is_moved else KEPT), *(f"  {line(found, weight, day)}" for weight in found.weights)]


def line(found: Calibration, weight: Weight, day: date) -> str:
    """Format a weight with its range and source. If the fit was not adopted, the range is centred on the prior value."""
    says = f"the record alone says {format_interval(weight)}" if weight.profile.tells else "the record alone cannot tell"
    before = f"; before {weight.belief.middle:g}" if found.is_moved and not weight.belief.is_open else ""
    source = f"{'calibrated' if found.is_moved or weight.belief.is_open else 'judgement, kept'} {day}: {says}{before}"
    return entry(weight.belief, found.taken(weight), weight.spread, source)


def entry(belief: Prior, value: float, spread: float, source: str) -> str:
    """Format a parameter as YAML, with the range `value` ± `spread` clipped to its declared range."""
    low, high = belief.around(value, spread)
    return f'{belief.name}: {{value: {value:.4g}, range: [{low:.3g}, {high:.3g}], source: "{source}"}}'


def format_interval(weight: Weight) -> str:
    """Format the profile interval of a weight."""
    return f"{weight.told(weight.profile.low):.3g} to {weight.told(weight.profile.high):.3g}"


def blocks(answers: Calibration, seats: Calibration | None) -> Iterable[Block]:
    """Yield the tables of the calibration report."""
    yield scores_block("Held-out crises, by year", answers.own)
    if answers.others:
        yield scores_block("Other organisations, each held out in turn", answers.others, "Scores as above.")
    yield restraint_block("Regularisation of the response weights", answers)
    yield weights_block("Response weights", answers)
    if answers.habits is not None:
        yield habits_block(answers.habits)
    if seats is not None:
        note = (
            f"Whether a state is a non-member, a member or a frozen member, {LOOKS[0]} and {LOOKS[1]} years after the "
            "forecast origin. The base rate is what became of states with the same status."
        )
        yield scores_block("Membership in held-out years", seats.own, note)
        yield doubts_block(seats)
        yield restraint_block("Regularisation of the membership weights", seats)
        yield weights_block("Membership weights", seats)


def doubts_block(found: Calibration) -> Block:
    """Return a table of the worst-forecast questions. Most questions are so easy that the mean is uninformative."""
    least = sorted(found.foreseen, key=lambda one: min(one[1:]))[:DOUBTS]
    rows = [(name, *(percent(chance) for chance in chances)) for name, *chances in least]
    note = "The probability given to the actual outcome, by weights fitted without those years."
    return Block("Least well forecast outcomes", note, ("outcome", "fitted", "prior"), rows)


def weights_block(title: str, found: Calibration) -> Block:
    """Return a table with one row per weight."""
    rows = [
        (
            weight.belief.name,
            "open" if weight.belief.is_open else f"{weight.belief.middle:g}",
            "{:.3g} [{:.3g}, {:.3g}]".format(weight.value, *weight.within(1.96)),
            format_interval(weight) if weight.profile.tells else "nothing",
            f"{found.taken(weight):.4g}",
            weight.belief.parameter.meaning,
        )
        for weight in found.weights
    ]
    note = (
        "The prior (open: only a range); the fitted value with its 95 % interval, from record and prior combined; "
        f"the interval supported by the record alone; the value adopted. {len(found.unmoved)} further weights have "
        "too little effect to be fitted."
    )
    return Block(title, note, ("weight", "prior", "fitted", "record alone", "adopted", "meaning"), rows, texts=(0, 5))


def habits_block(habits: Habits) -> Block:
    """Return a table of offsets with one row per organisation."""
    names = [one.belief.name for one in next(iter(habits.of.values()))]
    rows = [(name, *(f"{one.shift:+.2f} ({one.spread:.2f})" for one in own)) for name, own in habits.of.items()]
    note = (
        "How much more readily a council consents, and its members ask, than in an unknown organisation, in logits "
        f"(standard deviation in brackets). {worth_of(habits)}"
    )
    return Block("Habits", note, ("organisation", *names), rows)


def worth_of(habits: Habits) -> str:
    """Return a sentence comparing the held-out log loss with and without offsets."""
    with_them, without = habits.surprise
    return f"The held-out log loss of responses and appeals is {with_them:.2f} with these habits and {without:.2f} without."


def habit_file(habits: Habits, organisation: str, day: date) -> str:
    """Return the significant offsets of one organisation as YAML that a scenario about it can include."""
    head = [
        f"# Habits of {organisation}: `article4 calibrate`, {day}, from its cases in the record of other alliances.",
        f"# {worth_of(habits)}",
        "# A range is one standard deviation on each side; `--uncertain parameters` samples from it.",
        "",
        "parameters:",
    ]
    lines = [
        entry(one.belief, one.value, one.spread, f"calibrated {day} on the occasions of {organisation}")
        for one in habits.of[organisation]
        if one.is_told
    ]
    return "\n".join([*head, *(f"  {one}" for one in lines), ""])


def restraint_block(title: str, found: Calibration) -> Block:
    """Return a table of the held-out log loss of each regularisation setting."""
    rows = [
        (
            f"{way.reach:g}" + (" (chosen)" if way == found.restraint else ""),
            f"{way.others:g}",
            *("-" if value is None else f"{value:.3f}" for value in (own, others)),
        )
        for way, own, others in found.tried
    ]
    if not found.others:
        alone = [(reach, own) for (reach, _, own, _), (way, *_) in zip(rows, found.tried, strict=True) if way.others <= COUNTS[0]]
        note = (
            "Reach: the fraction of its spread by which a prior may move. The log loss is on held-out data, estimated "
            "by the emulator."
        )
        return Block(title, note, ("reach", "log loss"), alone)
    note = (
        "Reach: the fraction of its spread by which a prior may move. Weight of others: how much another "
        "organisation's case counts relative to one of the scenario's own. The last columns give the held-out log "
        "loss of responses and appeals, estimated by the emulator. Among the settings that tie for best on the own "
        "record and are no worse than the prior (0), the best on the other organisations is chosen."
    )
    return Block(title, note, ("reach", "weight of others", "own record", "others"), rows)


def write_habits(habits: Habits, folder: Path, day: date) -> None:
    """Write a parameter file for each organisation that has a significant offset."""
    for name, own in habits.of.items():
        if any(one.is_told for one in own):
            file = folder / f"habits-{re.sub(r'[^a-z0-9]+', '-', name.lower())}-{day}.yaml"
            write_output(file, habit_file(habits, name, day).encode(), "calibration")


def write(answers: Calibration, seats: Calibration | None, folder: Path, day: date) -> Path:
    """Write the report, the other organisations' offsets and the weights file. Return the path of the weights file."""
    write_output(folder / REPORT, as_markdown(blocks(answers, seats), f"Calibration of {day}").encode(), "calibration")
    if answers.habits is not None:
        write_habits(answers.habits, folder, day)
    path = folder / f"weights-{day}.yaml"
    write_output(path, parameter_file(answers, seats, day).encode(), "calibration")
    return path
