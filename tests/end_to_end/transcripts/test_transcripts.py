"""Every shipped scenario has a golden transcript and gives it again, line by line; no transcript outlives its scenario."""

from itertools import zip_longest

import pytest
from end_to_end.transcripts.golden import FOLDER, PAGE, WHOLE, path_of, transcript

from sim.scenario.reader.discovery import shipped


def test_every_shipped_scenario_has_a_transcript_and_every_transcript_a_scenario() -> None:
    assert {path.stem for path in FOLDER.glob("*.txt")} == set(shipped())


def test_a_transcript_that_is_not_whole_fits_a_page() -> None:
    lines = {path.stem: path.read_text(encoding="utf-8").count("\n") for path in FOLDER.glob("*.txt")}
    assert {name: count for name, count in lines.items() if name not in WHOLE and count > PAGE} == {}


@pytest.mark.parametrize("scenario", shipped())
@pytest.mark.extended(but=["tutorial", "real-timeline", "siberia", "preserved-ussr"])
def test_the_scenario_gives_its_transcript_again(scenario: str) -> None:
    before_all, now_all = path_of(scenario).read_text(encoding="utf-8").split("\n"), transcript(scenario).split("\n")
    for number, (before, now) in enumerate(zip_longest(before_all, now_all), 1):
        assert before == now, (
            f"{path_of(scenario).name}, line {number}:\n  there: {before}\n  now:  {now}\n"
            f"if this was meant: python tests/end_to_end/transcripts/regenerate.py {scenario}, and read the diff"
        )
