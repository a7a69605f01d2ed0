"""`article4 calibrate`: it goes on where it was stopped, and keeps no weights that do worse on what they have not seen."""

import re
from datetime import date
from types import SimpleNamespace

import numpy as np
import pytest
import yaml

from sim.cli.app import run_command_line
from sim.experiments.batch.errors import BatchError
from sim.experiments.calibration import checkpoint, membership_target, runner
from sim.experiments.calibration.crisis_target import ResponseSubject
from sim.experiments.calibration.fit import HABITS, Profile
from sim.experiments.calibration.membership_target import MembershipSubject
from sim.experiments.calibration.organisation_effects import Habit, Habits
from sim.experiments.calibration.output import parameter_file, write, write_habits
from sim.experiments.calibration.priors import belief
from sim.experiments.calibration.regularisation import WAYS
from sim.experiments.calibration.runner import Calibration, Weight
from sim.experiments.hindcast.questions import ALLIANCES, FURTHER, RECORD
from sim.experiments.hindcast.scores import Scores
from sim.rules.world.parameters import PARAMETERS
from sim.rules.world.params.definition import FITTED
from sim.rules.world.params.judgement import JUDGEMENT_PARAMETERS
from sim.scenario.build import build
from sim.scenario.load import load_text
from sim.scenario.reader.discovery import find
from sim.scenario.reader.formats import FORMAT
from sim.utils.intervals import Estimate

pytestmark = pytest.mark.extended

FOLDER = find("real-timeline").parent / RECORD.parent
FEW = ("vote_habit", "vote_sovereignty", "vote_cost", "appeal_habit", "appeal_need", "vote_overstretch", "mediate_rate")


def rows_of(file):
    """The text of a record: its head, then each row."""
    head, _, rows = file.read_text(encoding="utf-8").partition("records:\n")
    return [head + "records:\n", *("- id:" + row for row in rows.split("- id:")[1:])]


@pytest.fixture
def few(tmp_path, monkeypatch):
    """A calibration of seven weights on four crises and eighteen occasions of others; returns its arguments."""
    monkeypatch.setattr(ResponseSubject, "weights", [one for one in ResponseSubject.weights if one.name in FEW])
    for name, file, ids in (("record.yaml", FOLDER / "decisions.yaml", 0), ("others.yaml", FOLDER / ALLIANCES, 18)):
        head, *every = rows_of(file)
        chosen = every[:ids] or [row for row in every if row.split()[2] in OWN]
        (tmp_path / name).write_text(head + "".join(chosen), encoding="utf-8")
    files = ["--record", str(tmp_path / "record.yaml"), "--alliances", str(tmp_path / "others.yaml")]
    return ["calibrate", "real-timeline", "--quiet", "--points", "16", "--runs", "4", "--out", str(tmp_path / "out"), *files]


OWN = ("kyrgyz_june_2010", "rasht_2010", "kazakhstan_2022", "armenia_sept_2022")


def test_a_calibration_fits_what_matters_and_tells_what_it_is_worth(few, tmp_path, capsys):
    assert run_command_line(few) == 0
    assert "the membership weights are not fitted" in capsys.readouterr().err, "this record tells of no seat"
    page = (tmp_path / "out" / "calibration.md").read_text(encoding="utf-8")
    assert "| vote_habit" in page
    assert "| mediate_rate" not in page, "no forecast of an answer hangs on it"
    assert re.search(r"\| vote_overstretch +\| +open ", page), "it has no size but the record's, however little it moves"
    assert re.search(r"\| fitted weights, held out +\| +4 \|", page)
    assert "| Arab League " in page.partition("## Habits")[2]


def test_further_crises_are_fitted_too_and_a_folder_without_them_is_named(few, tmp_path, capsys, monkeypatch):
    def refuse(subject, *_):
        own = {trial.id for trial in subject.trials if trial.organisation == "CSTO"}
        assert own > {*OWN, "tulip_2005_crisis"} and len(own) == 4 + 29
        assert "beslan_2004" not in own, "the other half is kept for a test"
        raise BatchError("seen")

    monkeypatch.setattr(runner, "calibrate", refuse)
    assert run_command_line([*few, "--further", str(FOLDER / FURTHER)]) == 1
    assert "seen" in capsys.readouterr().err
    assert run_command_line([*few, "--further", str(tmp_path)]) == 1
    assert "events.yaml: No such file" in capsys.readouterr().err


def test_a_calibration_goes_on_where_it_was(tmp_path):
    """The third call for points is interrupted; what the first two have lived is read, not lived again."""
    options, rows, calls = checkpoint.CalibrationOptions(16, 4, 1, 1), np.arange(14.0), []

    def lived(some, *_):
        calls.append(some.tolist())
        if len(calls) == 3:
            raise KeyboardInterrupt
        return np.repeat(some[None, :, None], 6, axis=2)

    subject = SimpleNamespace(name="answers", trials=[None], worlds=lambda: [np.zeros(8, np.uint8)], lived=lived)
    with pytest.raises(KeyboardInterrupt):
        checkpoint.CalibrationStore(tmp_path, [subject], rows, options, fresh=False).lived(subject, "look", rows, lambda *_: None)
    told = checkpoint.CalibrationStore(tmp_path, [subject], rows, options, fresh=False).lived(
        subject, "look", rows, lambda *_: None
    )
    assert told[0, :, 0].tolist() == rows.tolist()
    assert calls[2] == calls[3] == [8.0, 9.0, 10.0, 11.0]
    for parameters, other in ((rows, checkpoint.CalibrationOptions(16, 5, 1, 1)), (rows + 1.0, options)):
        with pytest.raises(BatchError, match=r"earlier-results \(--fresh\)"):
            checkpoint.CalibrationStore(tmp_path, [subject], parameters, other, fresh=False)


def test_the_weights_of_membership_are_fitted_to_who_joined_and_left(few, tmp_path, monkeypatch):
    """In the middle of its range the leaning to sign again keeps Uzbekistan and Georgia in; the record has them leave."""
    monkeypatch.setattr(MembershipSubject, "weights", [one for one in MembershipSubject.weights if one.name == "renew_habit"])
    monkeypatch.setattr(membership_target, "years_asked", lambda _: [2000, 2012])
    rows = rows_of(FOLDER / "decisions.yaml")
    kept_rows = [row for row in rows[1:] if row.split()[2] in OWN or "type: membership" in row]
    (tmp_path / "record.yaml").write_text(rows[0] + "".join(kept_rows), encoding="utf-8")
    assert run_command_line(few) == 0
    (file,) = (tmp_path / "out").glob("weights-*.yaml")
    fitted = yaml.safe_load(file.read_text(encoding="utf-8"))["parameters"]["renew_habit"]
    assert -3.0 < fitted["value"] < 0.0 and fitted["source"].startswith("calibrated")
    doubts = (tmp_path / "out" / "calibration.md").read_text(encoding="utf-8").partition("## Least well forecast outcomes")[2]
    assert "GEO outside at the end of 2000" in doubts


def test_too_few_questions_are_refused(few, tmp_path, capsys):
    others = tmp_path / "others.yaml"
    others.write_text("- id:".join(others.read_text(encoding="utf-8").split("- id:")[:10]), encoding="utf-8")
    assert run_command_line(few) == 1
    assert "13 questions are too few" in capsys.readouterr().err


def found(fitted, default):
    """A calibration of one weight, with a log score for the fitted weights and for the defaults."""
    parameter = next(one for one in JUDGEMENT_PARAMETERS if one.name == "vote_habit")
    weight = Weight(belief(parameter, parameter.default), 2.5, 0.5, Profile(-1.0, 1.0, tells=True), parameter.default)
    nothing = Estimate(9, 0.5, 0.4, 0.6)
    own = [Scores("", Estimate(9, log, log, log), nothing, nothing, nothing) for log in (fitted, default, 1.4)]
    return Calibration((weight,), (), WAYS[1], ((WAYS[1], 0.7, None),), None, tuple(own), (), ())


def test_weights_are_kept_only_if_they_forecast_no_worse(tmp_path):
    day = date(2026, 12, 23)
    assert write(found(1.1, 1.2), None, tmp_path, day) == tmp_path / "weights-2026-12-23.yaml"
    assert "vote_habit: {value: 2.5, range: [2, 3]" in (tmp_path / "weights-2026-12-23.yaml").read_text(encoding="utf-8")
    worse = write(found(1.3, 1.2), None, tmp_path, day).read_text(encoding="utf-8")
    assert 'vote_habit: {value: 0.5, range: [0, 1], source: "judgement, kept' in worse


def test_a_world_can_use_a_file_of_weights():
    text = parameter_file(found(1.1, 1.2), None, date(2026, 12, 23))
    loaded = load_text(f"{text}\nformat: {FORMAT}\nid: fitted\ntitle: Fitted\nextends: tutorial\n")
    start = build(loaded)
    assert start.setting.parameters["vote_habit"][:3].tolist() == [2.5, 0.5, 0.5], "the value, and how uncertain it is each way"
    assert "log score is 1.10 (prior: 1.20)" in text


def test_a_world_gets_the_habits_that_the_record_tells_of_its_organisation(tmp_path):
    vote, appeal = (belief(one, one.default) for name in HABITS for one in JUDGEMENT_PARAMETERS if one.name == name)
    noise, keen = Habit(vote, 0.3, 0.8, 0.7), Habit(appeal, 2.0, -0.2, 0.5)
    write_habits(Habits({"Arab League": (noise, keen), "OAS": (noise,)}, (1.9, 2.1)), tmp_path, date(2026, 12, 25))
    (file,) = tmp_path.iterdir()
    assert file.name == "habits-arab-league-2026-12-25.yaml"
    start = build(load_text(f"{file.read_text(encoding='utf-8')}format: {FORMAT}\nid: a\ntitle: A\nextends: tutorial\n"))
    assert start.setting.parameters["appeal_habit"][:3].tolist() == pytest.approx([-0.2, 0.5, 0.5])
    assert start.setting.parameters["vote_habit"][0] == vote.middle


def test_every_weight_whose_size_is_open_has_the_value_that_the_shipped_calibration_found():
    (file,) = FOLDER.parent.glob("weights-*.yaml")
    shipped = yaml.safe_load(file.read_text(encoding="utf-8"))["parameters"]
    defaults = {one.name: one.default for one in PARAMETERS if one.source.startswith(FITTED)}
    assert defaults == {name: one["value"] for name, one in shipped.items() if one["source"].startswith("calibrated")}
    assert not [one.name for one in PARAMETERS if "tuned" in one.source]
