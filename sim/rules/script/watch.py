"""Find the weekly checks that need evaluating: those with an input that has crossed a threshold since last Monday.

A script can have hundreds of conditions and measures, and few results change in a week. Each input is therefore compared, in
place, with the band in which it crosses no threshold. Writers need not announce changes, so manual edits and plug-ins are
detected like any other change.
"""

from sim.rules.compiler import rule
from sim.rules.script.interpreter import reading
from sim.rules.world.tables.quantities import ANY


@rule
def find_due_checks(world, setting):
    """Mark each of `setting.checks` whose result may have changed since it was last evaluated."""
    now = world.now[0]
    is_news = now.chronicle_written != now.chronicle_seen
    now.chronicle_seen = now.chronicle_written
    for number in range(setting.computations.shape[0]):
        step = setting.computations[number]
        if is_news or step.in_chronicle == 0:
            world.computed[number].value = reading(world, setting, step.op, step.a, step.b)
    for number in range(setting.watched.shape[0]):
        if world.wholes[setting.watched[number].word] != world.bands[number].word:
            update_watch_band(world, setting, number)


@rule
def update_watch_band(world, setting, number):
    """For a watched value that has changed, mark the checks whose thresholds it crossed and compute its new band."""
    watched, band = setting.watched[number], world.bands[number]
    band.word = world.wholes[watched.word]
    found = float(band.word) if watched.is_whole == 1 else world.reals[watched.word]
    if band.low <= found <= band.high:
        return
    before, band.seen, band.low, band.high = band.seen, found, -ANY, ANY
    for row in range(watched.first, watched.last):
        level = setting.levels[row]
        if found <= level.below:
            band.high = min(band.high, level.below)
            is_passed = before > level.below
        elif found >= level.above:
            band.low = max(band.low, level.above)
            is_passed = before < level.above
        else:
            band.low, band.high = found, found
            is_passed = True
        if is_passed:
            world.due_checks[level.check].flag = 1
