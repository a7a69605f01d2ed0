"""Who wants some sections of a world reads only the files that may hold them, and is told what all of them would tell."""

import pytest

from sim.scenario.errors import ScenarioError
from sim.scenario.load import Outline, load, outlines, without_cards
from sim.scenario.merging.extends import ReadContext, read_with_parents
from sim.scenario.reader import merged_source
from sim.scenario.reader.discovery import find, shipped

pytestmark = pytest.mark.extended


def states_with(text, folder):
    """The states of a world that includes a text, for who wants nothing else."""
    (folder / "scenario.yaml").write_text("include: [more.yaml]\nstates: {A: 1}\n", encoding="utf-8")
    (folder / "more.yaml").write_bytes(text.encode())
    return [*read_with_parents(folder / "scenario.yaml", ReadContext(lambda section: section == "states"))[0].data["states"]]


@pytest.fixture
def files_read(monkeypatch):
    """The names of the files that are parsed or taken from the cache."""
    names, read = [], merged_source.read
    monkeypatch.setattr(merged_source, "read", lambda path: names.append(path.name) or read(path))
    return names


@pytest.mark.parametrize(
    "text", ["cards:\n  states: {B: 1}\n", "# states:\n\n  # more\ncards: {}\nevents:\n", "cards:\r\n  a: 1\r\n"]
)
def test_a_file_of_other_sections_is_passed_over(text, tmp_path, files_read):
    assert states_with(text, tmp_path) == ["A"]
    assert files_read == ["scenario.yaml"]


@pytest.mark.parametrize(
    "text",
    [
        "states: {B: 1}", "cards:\nstates: {B: 1}", "cards: {}\rstates: {B: 1}", "cards: {}\n'states': {B: 1}",
        "cards: {}\nstates : {B: 1}", "cards: {}\n? states\n: {B: 1}", "cards: {}\n&named states: {B: 1}", "  states: {B: 1}",
        " {states: {B: 1},\ncards: {}}", '{"states": {"B": 1}}', "--- {states: {B: 1}}", 'cards: {}\n"\\x73tates": {B: 1}',
    ],
)  # fmt: skip
def test_a_section_is_found_however_it_is_written(text, tmp_path):
    assert states_with(text, tmp_path) == ["A", "B"]


@pytest.mark.parametrize("text", ["", "# nothing", "cards:x", "- cards", "cards: {}\ninclude: []", "states: {B: 1"])
def test_a_file_that_is_not_plainly_of_other_sections_has_its_faults_told(text, tmp_path):
    with pytest.raises(ScenarioError):
        states_with(text, tmp_path)


def test_the_list_of_worlds_tells_what_all_their_files_say(files_read):
    listed = outlines(shipped())
    assert "states.yaml" in files_read and not [name for name in files_read if name.startswith(("cards", "pairs"))]
    together = ReadContext()
    assert listed == [Outline.model_validate(read_with_parents(find(name), together)[0].data) for name in shipped()]


def test_a_world_without_its_cards_is_the_same_in_all_else(files_read):
    found = without_cards("ecowas")
    assert "cards.yaml" not in files_read
    assert found == load("ecowas").scenario.model_copy(update={"cards": {}, "bookmarks": {}})


def test_a_world_without_its_cards_is_refused_with_the_faults_of_its_cards_too(tmp_path):
    text = "format: 2\nid: mine\ntitle: Mine\nextends: tutorial\ninclude: [cards.yaml]\nfokus: PACT\n"
    (tmp_path / "scenario.yaml").write_text(text, encoding="utf-8")
    (tmp_path / "cards.yaml").write_text("cards: {one: 1}\n", encoding="utf-8")
    with pytest.raises(ScenarioError) as refused:
        without_cards(tmp_path)
    assert {fault.key for fault in refused.value.faults} == {"unknown-key", "wrong-type"}
