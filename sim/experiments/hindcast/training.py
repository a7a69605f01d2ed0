"""The crises on which a scenario's weights were set. Baseline models for a held-out record are fitted on them.

A baseline that is fitted on the other cases of a held-out record knows that record's frequencies, and the simulation does not.
"""

from collections.abc import Sequence

from sim.experiments.hindcast.conditional_forecasts import ForecastOrigin, forecast_origins
from sim.experiments.hindcast.questions import FURTHER, Question, world_with
from sim.scenario.build import build
from sim.scenario.record.late_start import history_with, record_with_owner
from sim.scenario.record.record_references import with_state_ids
from sim.scenario.record.recorded_decisions import crises_of, read_occasions


def training_origins(world: str, scored: Sequence[Question]) -> list[ForecastOrigin]:
    """Return the forecast origins of the training crises that are not among `scored`.

    The training crises are those of the scenario's own record and of `FURTHER`, as for `article4 calibrate`. They are replayed
    in the scenario that owns the record, so a variant or an override does not change the baselines. The result is empty if the
    scenario has no record, or if every scored crisis is a training crisis: such a hindcast is in sample.

    Raises:
        RecordError: A training record is invalid.
        ScenarioError: The events of the further crises are invalid.
        OSError: A training record cannot be read.
    """
    record_and_owner = record_with_owner(world)
    if record_and_owner is None:
        return []
    record, owner = record_and_owner
    further = record.parent / FURTHER
    occasions = history_with(owner, read_occasions(further / "record.yaml") if further.is_dir() else ())
    scored_events = {question.occasion.event for question in scored}
    if scored_events <= {one.event for one in crises_of(occasions)}:
        return []
    start = build(world_with(owner, further / "events.yaml" if further.is_dir() else None, ()))
    days = {name: event.at.toordinal() for name, event in start.scenario.events.items() if event.at is not None}
    questions = [
        Question(one, start.names.event(one.event), days[one.event])
        for one in crises_of(with_state_ids(occasions, start.scenario))
        if one.event in days and one.event not in scored_events
    ]
    return forecast_origins(start, occasions, sorted(questions, key=lambda question: (question.day, question.id)))
