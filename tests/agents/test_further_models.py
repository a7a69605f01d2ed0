"""A further model of a scenario reuses its initial state, and yet behaves as if it had built its own."""

import os

import pytest

from sim.agents import built_starts
from sim.model import AllianceModel, State
from sim.utils import file_digests
from sim.utils.input_warnings import InputWarning, warn_about_input

TEXT = "format: 7\nextends: tutorial\nparameters: {{vote_habit: {}}}\n"


@pytest.fixture
def mine(tmp_path):
    path = tmp_path / "mine.yaml"
    path.write_text(TEXT.format(0.25), encoding="utf-8")
    return path


def test_models_share_their_start_but_no_change(mine):
    first = AllianceModel(mine, 1)
    digest = first.digest()
    first.states[0].stability = 0.123
    first.go_to("2001-06-01")
    assert AllianceModel(mine, 1, vote_habit=0.9).vote_habit == 0.9
    second = AllianceModel(mine, 1)
    assert second.start is first.start and (second.digest(), second.vote_habit) == (digest, 0.25)
    assert not (first.start.space.buffer.flags.writeable or first.start.setting_buffer.flags.writeable)
    assert AllianceModel(mine, 1, crises="drawn").digest() != digest != AllianceModel(mine, 1, uncertain=True).digest()


@pytest.mark.parametrize("settled_ns", [file_digests.SETTLED_NS, 0], ids=["just written", "old"])
def test_an_edit_is_seen_even_with_the_same_size_and_time(mine, monkeypatch, settled_ns):
    monkeypatch.setattr(file_digests, "SETTLED_NS", settled_ns)
    assert AllianceModel(mine, 1).vote_habit == AllianceModel(mine, 2).vote_habit == 0.25
    before = mine.stat()
    while True:  # an old file's next change cannot fall in the same tick of the clock
        mine.write_text(TEXT.format(0.75), encoding="utf-8")
        os.utime(mine, ns=(before.st_atime_ns, before.st_mtime_ns))
        if settled_ns or not file_digests.HAS_TIME_OF_CHANGE or mine.stat().st_ctime_ns != before.st_ctime_ns:
            break
    assert AllianceModel(mine, 1).vote_habit == 0.75


def test_every_model_gets_the_warnings_of_the_build(mine, monkeypatch):
    build, builds = built_starts.build_at_start, []

    def warning_build(*arguments, **options):
        builds.append(warn_about_input("the reference is stale"))
        return build(*arguments, **options)

    monkeypatch.setattr(built_starts, "build_at_start", warning_build)
    for seed in (1, 2):
        with pytest.warns(InputWarning, match="the reference is stale"):
            AllianceModel(mine, seed)
    assert len(builds) == 1


@pytest.mark.extended
def test_only_a_few_starts_are_kept(mine):
    starts = []
    for tenths in range(1, 9):
        mine.write_text(TEXT.format(tenths / 10), encoding="utf-8")
        starts.append(AllianceModel(mine, 1).start)
    assert [one.opening for one in built_starts._built] == starts[-6:]


class Weary(State):
    weariness = 0.5


@pytest.mark.parametrize("reporter", ["weariness", lambda agent: agent.weariness], ids=["name", "function"])
def test_a_reporter_gives_none_for_the_states_that_lack_its_attribute(reporter):
    model = AllianceModel("tutorial", 1, state_class={"VAL": Weary}, agent_reporters={"w": reporter, "code": "code"})
    table = model.datacollector.get_agent_vars_dataframe()
    assert len(table) == len(model.agents) and table.dropna()[["code", "w"]].to_numpy().tolist() == [["VAL", 0.5]]
    with pytest.raises(AttributeError, match=r"no attribute.*weariness"):
        AllianceModel("tutorial", 1, agent_reporters={"w": reporter})
