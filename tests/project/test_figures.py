"""The pages' markers agree with `tests/bench/figures.py`, which writes between them and nowhere else."""

import pkgutil
import re
from collections import Counter

import pytest
from bench import figures
from bench.campaign_targets import measure_source
from bench.figures import BLOCK, GROUPS, ROOT, VERSION
from bench.measures.compiling import EDIT, FULL
from bench.measures.scenario_results import count_content, page_rows

from sim import __version__
from sim.rules.engine.compiling import ABOUT_SECONDS

pytestmark = pytest.mark.extended

PAGES = [*ROOT.glob("*.md"), *(page for folder in ("docs", "scenarios") for page in (ROOT / folder).rglob("*.md"))]
DEALS = GROUPS["bargaining"].pages["deals"]


@pytest.fixture(scope="module")
def blocks():
    """The name, page and text of every figure of the manual."""
    texts = {page.relative_to(ROOT).as_posix(): page.read_text(encoding="utf-8") for page in PAGES}
    for page, text in texts.items():
        assert text.count("\n<!-- figures") == text.count("\n<!-- end of figures") == len(BLOCK.findall(text)), page
    return [(name, page, body) for page, text in texts.items() for name, body in BLOCK.findall(text)]


@pytest.fixture
def manual(tmp_path, monkeypatch):
    """A manual of one page, with the figure of the cheapest group and one other."""
    page = tmp_path / DEALS
    page.parent.mkdir(parents=True)
    page.write_text(f"Before \\1.\n\n{block('deals', 'old')}\nBetween.\n\n{block('other', 'Ж')}", encoding="utf-8")
    monkeypatch.setattr(figures, "ROOT", tmp_path)
    return page


def block(name, text):
    return f"<!-- figures: {name} -->\n{text}\n<!-- end of figures -->\n"


def test_every_marker_belongs_to_one_group_and_every_figure_has_its_marker(blocks):
    declared = Counter(pair for group in GROUPS.values() for pair in group.pages.items())
    assert Counter((name, page) for name, page, _ in blocks) == declared
    assert len({name for name, _ in declared}) == declared.total()


def test_every_figure_names_its_version_and_its_command(blocks):
    groups = {figure: name for name, group in GROUPS.items() for figure in group.pages}
    for name, page, body in blocks:
        command = f"{figures.COMMAND} {groups[name]}"
        assert VERSION.search(body) and f"`{command}`" in body, f"{page} lacks the figure {name}: run `{command}`"


def test_every_group_has_its_function_and_its_rows():
    assert all(callable(pkgutil.resolve_name(f"bench.measures.{group.function}")) for group in GROUPS.values())
    assert {name for name, page in page_rows().items() if "results" in page} == set(figures.STORIES)
    assert {name for name, page in page_rows().items() if "endings" in page} == set(figures.WORLDS)
    assert EDIT[1] in (ROOT / EDIT[0]).read_text(encoding="utf-8")


def test_a_group_is_written_between_its_markers_with_version_and_method(manual, capsys):
    figures.main(["bargaining", "--scale", "0.03"])
    text = manual.read_text(encoding="utf-8")
    assert text.startswith("Before \\1.\n\n<!-- figures: deals -->\n") and text.endswith(f"Between.\n\n{block('other', 'Ж')}")
    assert "old" not in text and re.search(r"\| Deals \| 0\.00 \| (?!0\.00)\d", text)
    assert f"Version {__version__}, `python tests/bench/figures.py bargaining`. Means of 30 runs" in text
    figures.main(["bargaining", "--scale", "0.002", "--dry-run"])
    assert "Means of 2 runs" in capsys.readouterr().out and manual.read_text(encoding="utf-8") == text


@pytest.mark.parametrize("text", ["No markers.\n", block("deals", "one") + block("deals", "two"), "<!-- figures: deals -->\n"])
def test_a_page_without_exactly_one_pair_of_markers_is_left_alone(manual, text):
    manual.write_text(text, encoding="utf-8")
    with pytest.raises(ValueError, match="figures: deals"):
        figures.replace_block(manual, "deals", "new\n")
    assert manual.read_text(encoding="utf-8") == text


def test_the_list_marks_figures_of_another_version(monkeypatch, capsys):
    monkeypatch.setattr(figures, "__version__", "99.0")
    figures.main(["--list"])
    lines = capsys.readouterr().out.splitlines()
    assert [line.split()[0] for line in lines] == list(GROUPS) and all("out of date" in line for line in lines)


def test_the_message_gives_the_measured_time_of_a_full_compilation(blocks):
    (table,) = [body for name, _, body in blocks if name == "compiling"]
    measured = float(re.search(rf"(?m)^\| {FULL}[^|]*\| ([\d.]+) \|", table)[1])
    assert 2 / 3 <= ABOUT_SECONDS / measured <= 1.5, f"set ABOUT_SECONDS in sim/rules/engine/compiling.py to about {measured:.0f}"


@pytest.mark.release
def test_the_counts_are_current(blocks):
    (written,) = [body for name, _, body in blocks if name == "content"]
    assert count_content(1.0)["content"].text in written, f"run `{figures.COMMAND} counts`"


@pytest.mark.release
def test_each_campaign_follows_its_source_most_often_and_no_ending_dominates():
    for figure in measure_source(0.5).values():
        assert "missed" not in figure.text, figure.text
