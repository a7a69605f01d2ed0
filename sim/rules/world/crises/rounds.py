"""When the parties to a war decide again, and what runs, forecasts and orders share: a wave, and relief for a tired ally."""

from sim.rules.compiler import rule
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import exp, log, share
from sim.rules.vocab.calendar import NEVER, WEEK
from sim.rules.world.gauges import charge_call_up
from sim.rules.world.military.belligerents import fighters_sent
from sim.rules.world.pools import crisis_slot
from sim.rules.world.rng import L_COURSE, derive_key, random_uniform
from sim.rules.world.row_types import SettingRows, TheatreRow, WorldRows

HORIZON = 90
"""The days ahead for which a party counts troops."""
CALL_UP = 0.25
"""The most reservists that a defender or an armed group raises in a round, relative to its troops. An assumption."""
LULL = 3
"""The rounds without an attack after which a side that refuses the line must make one. A round later, the war freezes."""
TIRED = 0.25
"""The weariness from which an ally asks a price for staying. It then leans against a new mandate by about one logit."""
RELIEVES = 2.0
"""The soldiers of a tired ally that one of its host's reservists relieves, since only a part of them is in the line."""
DRAW_WAVE = 9995
"""RNG index for the error in a defender's estimate of a wave."""


@rule
def has_rounds(contest: TheatreRow) -> bool:
    """Return True for a war on a front whose end the scenario has not dated."""
    return contest.is_front == 1 and contest.until == NEVER


@rule
def is_round(contest: TheatreRow, day: int) -> bool:
    """Return True if a round is held on a day. The first follows a week of fighting."""
    return has_rounds(contest) and day >= max(contest.round_on, contest.opened + WEEK)


@rule
def rounds_of_lull(setting: SettingRows, contest: TheatreRow, day: int) -> float:
    """Return for how many rounds nobody has attacked on a front."""
    return float(day - max(contest.moved_on, contest.attacked_on)) / setting.parameters[0].war_round


@rule
def spread_of_wave(u: float) -> float:
    """Return a wave's troops relative to the fewest that the defender expects, for a uniform number."""
    return exp(u * log(words.WAVE_RANGE))


@rule
def call_wave(world: WorldRows, setting: SettingRows, theatre: int, men: float) -> None:
    """Let an invader gather troops from its reserve. They come together, and troops that are added to a wave delay it."""
    record, today = world.theatre_sides[theatre, words.CHALLENGER], world.now[0].day
    men = min(men, record.reserve)
    if men >= 1.0:
        record.reserve, record.called = record.reserve - men, record.called + men
        record.called_on = today + int(setting.parameters[0].notice_of_others)
        u = random_uniform(world.now[0].seed, L_COURSE, derive_key(world.theatres[theatre].occasion, today, 0), 0, DRAW_WAVE)
        record.announced = record.called / spread_of_wave(u)
        record.is_wave_new = 1
        charge_call_up(world, setting, record.state, men / max(1.0, record.start))


@rule
def appease(world: WorldRows, crisis: int, part: float) -> None:
    """Take a share of its weariness from the ally that has named its price for staying, for the rest of the war."""
    if crisis >= 0 and world.crises[crisis].tired_ally > 0:
        position = world.positions[crisis, world.crises[crisis].tired_ally - 1]
        relief = max(0.0, position.weariness) * share(part)
        position.appeased, position.weariness = position.appeased + relief, position.weariness - relief


@rule
def relieve_tired_ally(world: WorldRows, theatre: int, reservists: float) -> None:
    """Let a defender's fresh reservists appease that ally, as far as they can take the place of its troops."""
    crisis = crisis_slot(world, world.theatres[theatre].crisis)
    if crisis >= 0 and world.crises[crisis].tired_ally > 0:
        troops = fighters_sent(world, world.crises[crisis], world.crises[crisis].tired_ally - 1)[0]
        appease(world, crisis, RELIEVES * reservists / max(1.0, troops))
