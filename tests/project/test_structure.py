"""The package has no import cycles of any kind."""

import grimp
import networkx as nx


def test_no_modules_import_each_other_in_a_cycle():
    """Deferred and type-only imports count. The import contracts cover packages; this covers the modules inside them."""
    imports = grimp.build_graph("sim", cache_dir=None)
    graph = nx.DiGraph(
        (module, other) for module in imports.modules for other in imports.find_modules_directly_imported_by(module)
    )
    assert len(graph) > 600
    assert [sorted(group) for group in nx.strongly_connected_components(graph) if len(group) > 1] == []
