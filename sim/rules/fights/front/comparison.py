"""The prospects and the price that the parties to a war on a front compare in each round.

Both sides begin too hopeful, and only fighting corrects them (Slantchev, The Principle of Convergence in Wartime Negotiations,
2003). Every number is an assumption.
"""

import numpy as np

from sim.rules.compiler import rarely_called, rule
from sim.rules.fights.axes import fallen_places, main_line, worth_occupied
from sim.rules.fights.battle import troops_by
from sim.rules.fights.entry_points import is_stranded
from sim.rules.fights.front.combat import cover_against, share_at_front
from sim.rules.fights.standoff import has_enough
from sim.rules.vocab import contingents
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import clamp, exp, log, ratio, share
from sim.rules.vocab.calendar import DAYS_IN_YEAR
from sim.rules.world.crises.rounds import HORIZON, spread_of_wave
from sim.rules.world.rng import L_COURSE, random_uniform
from sim.rules.world.row_types import SettingRows, WorldRows

DRAW_ZEAL, ZEAL, LEAST = 9996, 0.55, 0.01
"""The RNG index of a party's hidden zeal, the spread of its logarithm, and the chance at which its tails are cut."""
STRAIN = 4.0
"""What using its whole army adds to the burden of each soldier, since the last ones are missed most at home."""
FIRST_TOWN = 0.4
"""The share of the stake that goes with the first town."""
WARINESS = 0.25
"""The reserves that a side expects of its enemy, relative to the troops that it sees."""
LESSON = 0.15
"""The losses of both armies that halve a side's error about its odds. So does a year of war."""


@rule
def share_won(world: WorldRows, theatre: int, side: int) -> float:
    """Return what a side would have if the war stopped today, from 0 to 1."""
    contest, first = world.theatres[theatre], FIRST_TOWN if fallen_places(world, theatre) != 0 else 0.0
    won = first + (1.0 - FIRST_TOWN) * worth_occupied(world, theatre)
    if has_enough(contest) or world.theatre_places[theatre, contest.objective].has_fallen == 1:
        won = 1.0
    return won if side == words.CHALLENGER else 1.0 - won


@rule
def soldier_of(world: WorldRows, setting: SettingRows, theatre: int, side: int) -> float:
    """Return the power of one of a side's own soldiers on the main line, once its will is halfway back to its cause."""
    record = world.theatre_sides[theatre, side]
    power = ratio(record.power, record.men) * share(setting.parameters[0].broken_power + 0.5 * (record.will + record.cause))
    return power * share_at_front(world, theatre, main_line(world, theatre)) if side == words.CHALLENGER else power


@rule
def power_ahead(world: WorldRows, setting: SettingRows, theatre: int, side: int, is_own: bool, days: int) -> float:
    """Return a side's power in so many days, as it knows it or as its enemy guesses it. Allies' troops are announced."""
    record, today = world.theatre_sides[theatre, side], world.now[0].day
    coming = min(record.distant, setting.parameters[0].reinforcement * days)
    if not is_own and days > 0:
        coming = min(coming + record.reserve, WARINESS * record.men)
    if record.called > 0.0 and record.called_on <= today + days:
        coming += record.called if is_own else record.announced * spread_of_wave(0.5)
    power = (record.men + coming) * soldier_of(world, setting, theatre, side)
    for index in range(words.FIRST[2], words.FIRST[3]):
        guest = world.formations[theatre, index]
        is_for_it = guest.guest == 1 and guest.men > 0.0 and (guest.side == words.CHALLENGER) == (side == words.CHALLENGER)
        if is_for_it and guest.caveat != contingents.NO_COMBAT and guest.promised <= today:
            power += 0.0 if is_stranded(world, theatre, guest) else guest.skill * troops_by(guest, today + days)
    return power


@rule
def chance_of_breakthrough(world: WorldRows, setting: SettingRows, theatre: int, side: int, own: float, enemy: float) -> float:
    """Return the chance that a side takes all that it lacks. It is a half at even odds, after the cover of the main line."""
    odds = own / (1.0 + cover_against(setting, world.theatre_places[theatre, main_line(world, theatre)], side) * enemy)
    return odds * odds * odds / (1.0 + odds * odds * odds)


@rule
def hope_of(world: WorldRows, setting: SettingRows, theatre: int) -> float:
    """Return the factor by which each side overrates its odds."""
    holder, invader = world.theatre_sides[theatre, words.HOLDER], world.theatre_sides[theatre, words.CHALLENGER]
    bled = ratio(holder.lost + invader.lost, holder.lost + invader.lost + holder.men + invader.men)
    lessons = bled / LESSON + float(world.now[0].day - world.theatres[theatre].opened) / DAYS_IN_YEAR
    return exp(log(setting.parameters[0].war_hope) * exp(-log(2.0) * lessons))


@rarely_called
@rule
def chances_of(world: WorldRows, setting: SettingRows, theatre: int, side: int, added: float) -> tuple[float, float]:
    """Return the chances that a side gives itself, with so much more power, of taking all that it lacks and of losing all.

    For a gain, today's odds count if they are better, since the side may win before its enemy's troops come. Each year in which
    no town has changed hands halves both chances.
    """
    hope = hope_of(world, setting, theatre)
    own = hope * max(0.0, power_ahead(world, setting, theatre, side, is_own=True, days=HORIZON) + added)
    enemy = power_ahead(world, setting, theatre, 1 - side, is_own=False, days=HORIZON)
    own_today = hope * max(0.0, power_ahead(world, setting, theatre, side, is_own=True, days=0) + min(0.0, added))
    enemy_today = power_ahead(world, setting, theatre, 1 - side, is_own=False, days=0)
    gain = max(
        chance_of_breakthrough(world, setting, theatre, side, own=own_today, enemy=enemy_today),
        chance_of_breakthrough(world, setting, theatre, side, own=own, enemy=enemy),
    )
    loss = chance_of_breakthrough(world, setting, theatre, 1 - side, own=enemy, enemy=own)
    still = world.now[0].day - max(world.theatres[theatre].opened, world.theatres[theatre].captured_on)
    belief = exp(-log(2.0) * float(still) / DAYS_IN_YEAR)
    return belief * gain, belief * loss


@rule
def prospects_of(world: WorldRows, setting: SettingRows, theatre: int, side: int, added: float) -> float:
    """Return the share of the stake that a side expects to gain by fighting on with so much more power. It may be negative."""
    gain, loss = chances_of(world, setting, theatre, side, added)
    won = share_won(world, theatre, side)
    return gain * (1.0 - won) - loss * won


@rule
def zeal_of(world: WorldRows, theatre: int, party: int, seed: int | np.uint64) -> float:
    """Return the hidden factor on a party's stake. Its median is 1, and its quartiles are 0.55 and 1.8."""
    u = clamp(random_uniform(seed, L_COURSE, world.theatres[theatre].occasion, party, DRAW_ZEAL), LEAST, 1.0 - LEAST)
    return exp(ZEAL * log(u / (1.0 - u)))


@rule
def burden_of(troops: float, army: float) -> float:
    """Return what some troops weigh on a party with so large an army."""
    return troops * (1.0 + STRAIN * ratio(troops, army))


@rule
def price_of_soldier(world: WorldRows, setting: SettingRows, theatre: int, state: int, bled: float) -> float:
    """Return what a soldier at war costs a state that has lost the share `bled` of those it sent, relative to the first day."""
    years = float(world.now[0].day - world.theatres[theatre].opened) / DAYS_IN_YEAR
    return 1.0 + years + setting.parameters[0].war_blood * bled * (0.5 + (world.states[state].democracy if state >= 0 else 0.0))
