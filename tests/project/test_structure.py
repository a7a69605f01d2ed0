"""The package has no import cycles of any kind, and its tests lie in folders of the same names."""

from pathlib import Path

import grimp
import networkx as nx

ROOT = Path(__file__).resolve().parents[2]


def test_no_modules_import_each_other_in_a_cycle():
    """Deferred and type-only imports count. The import contracts cover packages; this covers the modules inside them."""
    imports = grimp.build_graph("sim", cache_dir=None)
    graph = nx.DiGraph(
        (module, other) for module in imports.modules for other in imports.find_modules_directly_imported_by(module)
    )
    assert len(graph) > 600
    assert [sorted(group) for group in nx.strongly_connected_components(graph) if len(group) > 1] == []


def test_the_tests_mirror_the_source():
    folders = {path.parent.relative_to(ROOT / "tests") for path in (ROOT / "tests").rglob("test_*.py")}
    own = ("end_to_end", "project", "released")
    strays = [folder for folder in folders if not folder.as_posix().startswith(own) and not (ROOT / "sim" / folder).is_dir()]
    assert len(folders) > 40 and strays == [] and Path() not in folders
