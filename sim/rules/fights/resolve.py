"""The resolve of a government's troops, as far as it follows from facts that are known before a fight."""

from sim.rules.compiler import rule
from sim.rules.vocab import history, kinds
from sim.rules.vocab import theatre as words
from sim.rules.world.row_types import CrisisRow, SettingRows, WorldRows


@rule
def resolve_from_politics(world: WorldRows, setting: SettingRows, crisis: CrisisRow, aim: int) -> float:
    """Return what the regime and the dispute add to the resolve of a government's troops against an armed enemy.

    It is 0 without living history. It is also 0 against a crowd, where the regime added nothing to `protests.ties` in the
    development fights, and in a coup or atrocities, where the side that holds the places is not defending the regime.
    """
    if setting.history[0].mode == history.SCRIPTED or aim == words.PROTEST:
        return 0.0
    if crisis.kind == kinds.COUP or crisis.kind == kinds.ATROCITIES:
        return 0.0
    p, regime = setting.parameters[0], world.governments[crisis.target].regime
    resolve = p.resolve_disputed_land if crisis.delimited == 0 else 0.0
    if regime == history.PERSONAL:
        return resolve - p.resolve_personal_rule
    return resolve + p.resolve_party_rule if regime == history.PARTY else resolve
