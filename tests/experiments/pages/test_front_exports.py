"""A front keeps the names of its towns, on the page and in the exported table and map."""

import pytest

from sim.cli import main
from sim.experiments.batch.answers.front import labelled
from sim.experiments.batch.answers.parts import Town
from sim.experiments.pages.figures import standalone
from sim.experiments.pages.report import drawings_of, tables_of
from sim.game.briefs.war_reports import in_sentence

NAMES = ["Posyolok imeni Dzhaloliddina Rumi", "Posyolok imeni Dzhaloliddina Balkhi"]
WAR = f"""format: 9
extends: real-timeline
start: 2023-03-01
states:
  TJK:
    front_towns: {{a: {{name: {NAMES[0]}, at: [68.62, 37.31]}}, b: {{name: {NAMES[1]}, at: [68.67, 37.59]}}}}
    approaches: {{AFG: [{{km: 2, via: [a, b, capital]}}]}}
events:
  war: {{at: 2023-05-01, crisis: {{kind: aggression, target: TJK, by: AFG, men: 30000}}}}
"""


@pytest.mark.extended
def test_the_table_has_whole_names_and_the_map_distinct_ones(tmp_path):
    (file := tmp_path / "mine.yaml").write_text(WAR, encoding="utf-8")
    out = tmp_path / "out"
    assert main(["batch", str(file), "--runs", "4", "--jobs", "1", "--out", str(out)]) == 0
    (table,) = (block for _, block in tables_of(out) if block.title == "How far the invader gets")
    assert [row[1] for row in table.rows[:2]] == NAMES
    assert all(name in (out / "report.html").read_text(encoding="utf-8") for name in NAMES)
    picture = standalone(drawings_of(out)["front"])
    assert "... Rumi" in picture and "... Balkhi" in picture and "class=" not in picture and "pathLength" not in picture


def test_labels_stay_distinct_wherever_the_names_differ():
    names = [*NAMES, "Settlement of the upper northern valley", "Settlement of the upper southern valley", "Osh"]
    assert len({town.name for town in labelled([Town(name, 0.0, 0.0, {}) for name in names])}) == len(names)


def test_only_a_description_gets_an_article():
    places = ("al-Qubba", "de Aar", "airport at Osh", "The Weir", "a pass abroad")
    assert [in_sentence(place, "en") for place in places] == ["al-Qubba", "de Aar", "the airport at Osh", "the Weir", places[-1]]
