"""The panels at the right by their name."""

from collections.abc import Callable
from functools import partial

from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.screens.inspectors.actions import actions_panel
from sim.gui.screens.inspectors.charts import charts_panel
from sim.gui.screens.inspectors.handbook import handbook_panel
from sim.gui.screens.inspectors.history import history_panel
from sim.gui.screens.inspectors.ledger import ledger_panel
from sim.gui.screens.inspectors.organisation import organisation_panel
from sim.gui.screens.inspectors.state import state_panel
from sim.gui.view_state import View

PANELS: dict[str, Callable[[Ui, View, Box], None]] = {
    "state": state_panel,
    "convoys": partial(actions_panel, usual="convoys"),
    "organisation": organisation_panel,
    "actions": actions_panel,
    "diplomacy": partial(actions_panel, usual="states"),
    "history": history_panel,
    "handbook": handbook_panel,
    "ledger": ledger_panel,
    "charts": charts_panel,
}
