"""Whether a crisis belongs to the record. An author's own crisis does not, and leaves behind what a generated one does."""

from sim.rules.compiler import rule
from sim.rules.vocab import history
from sim.rules.world.row_types import CrisisRow, SettingRows


@rule
def is_in_record(setting: SettingRows, crisis: CrisisRow) -> bool:
    """Return True if the dated series contain a crisis's aftermath: its event is conditioned, or a sequel of a recorded war."""
    if crisis.event < 0:
        return False
    return setting.recorded[crisis.event].risk != history.NO_RISK or setting.recorded[crisis.event].sequel_of >= 0


@rule
def has_written_successor(setting: SettingRows, crisis: CrisisRow) -> bool:
    """Return True if the scenario itself says who governs after a coup. Without living history, it does for all of its events."""
    if crisis.event < 0:
        return False
    is_scripted = setting.history[0].mode == history.SCRIPTED
    return is_scripted or is_in_record(setting, crisis) or setting.recorded[crisis.event].leader_of >= 0
