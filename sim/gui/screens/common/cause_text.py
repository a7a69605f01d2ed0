"""Explanations of changes in the Threat, Home and Trust meters."""

from collections.abc import Iterable

from sim.game.view.meters import METER_NAMES, MeterChange
from sim.gui.i18n import translate, translate_term
from sim.gui.kit.tooltips import Tip, TipRow
from sim.gui.screens.common.icons import signed


def change_tip(change: MeterChange, period: str) -> Tip:
    """Return a tooltip with all causes of a change. `period` labels their total."""
    rows = [TipRow(translate_term(label), signed(by, 0)) for label, by in change.shares()]
    return Tip(translate(METER_NAMES[change.level]), translate("what changed it"), rows, total=(period, signed(change.by, 0)))


def format_causes(shares: Iterable[tuple[str, int]]) -> str:
    """Format causes and their contributions as one line."""
    return ", ".join(f"{translate_term(label)} {signed(by, 0)}" for label, by in shares)
