"""The yearly chances that a government falls, faces a rising or a coup, or changes its leader."""

from sim.rules.compiler import always_inlined, rule
from sim.rules.living_history import coefficients
from sim.rules.vocab import history, kinds
from sim.rules.vocab.arithmetic import clamp, exp, log, logistic, ratio, share
from sim.rules.vocab.calendar import DAYS_IN_YEAR, year_of
from sim.rules.world.queries import governs_no_land
from sim.rules.world.row_types import GovernmentRow, SettingRows, StateRow, WorldRows

PRICE_YEAR, INFLATION = 2010, 0.025
"""GDP is given at current prices, and the regressions use constant dollars. This approximates US inflation since 1990."""
LEAST_INCOME = 100.0
"""USD. A floor for states whose GDP is not given."""
USUAL_HALF_DEMOCRACY = 1.0
"""Logits. Roughly what the term for half-democracy gives any state, so that only the rest counts as a cause."""
RESISTANCE_YEARS = 5.0
"""Years after which the resistance to an imposed government has halved. An assumption."""


@rule
def price_level(year: int) -> float:
    """Return the prices of a year, with those of `PRICE_YEAR` as 1."""
    return exp(INFLATION * float(year - PRICE_YEAR))


@rule
def income_of(state: StateRow, prices: float) -> float:
    """Return a state's GDP a head in constant dollars."""
    return max(LEAST_INCOME, ratio(state.gdp, state.population * prices))


@rule
def has_conflict(world: WorldRows, state: int) -> bool:
    """Return whether a state has an armed conflict at home, or had one within the last year."""
    if float(world.now[0].day - world.governments[state].last_conflict) < DAYS_IN_YEAR:
        return True
    for crisis in range(world.now[0].crises_used):
        record = world.crises[crisis]
        if record.stage == kinds.CRISIS_OPEN and record.kind == kinds.INSURGENCY and record.target == state:
            if record.treaty_territory == 1:
                return True
    return False


@rule
def log_income(state: StateRow, government: GovernmentRow, year: int) -> float:
    """Return the logarithm of a state's income. It is first noted during the first day, and never in a scripted scenario."""
    return log(government.income if government.income > 0.0 else income_of(state, price_level(year)))


@always_inlined
@rule
def home_terms(state: StateRow, government: GovernmentRow, risk: int, year: int, conflict: float) -> tuple[float, ...]:
    """Return what each fitted cause, from `OF_REGIME` to `OF_PRECEDENT`, adds to the log-odds of a `FALL`, `RISING` or `COUP`."""
    row = (risk - history.FALL) * coefficients.COLUMNS
    halfway = (2.0 * state.democracy) * (2.0 * (1.0 - state.democracy))  # 1 at an index of one half
    income = log_income(state, government, year) - coefficients.USUAL_LOG_INCOME
    growth = clamp(government.growth / coefficients.GROWTH_SCALE, -1.0, 1.0)
    heat = government.fall_heat
    if risk != history.FALL:
        heat = government.rising_heat if risk == history.RISING else government.coup_heat
    return (
        coefficients.HOME_WEIGHTS[row + max(history.DEMOCRACY, government.regime)],
        coefficients.HOME_WEIGHTS[row + coefficients.HALF_DEMOCRACY] * halfway,
        coefficients.HOME_WEIGHTS[row + coefficients.INCOME] * income,
        coefficients.HOME_WEIGHTS[row + coefficients.GROWTH] * growth,
        coefficients.HOME_WEIGHTS[row + coefficients.CONFLICT] * conflict,
        coefficients.HOME_WEIGHTS[row + coefficients.HEAT] * log(1.0 + heat) if heat > 0.0 else 0.0,
    )


@rule
def home_log_odds(state: StateRow, government: GovernmentRow, risk: int, year: int, conflict: float) -> float:
    """Return the fitted yearly log-odds of a `FALL`, `RISING` or `COUP`, without the term for established democracies.

    `conflict` is 1 after a year with an armed conflict.
    """
    row = (risk - history.FALL) * coefficients.COLUMNS
    total = coefficients.HOME_WEIGHTS[row + coefficients.CONSTANT]
    for term in home_terms(state, government, risk, year, conflict):
        total += term
    population = log(1.0 + state.population) - coefficients.USUAL_LOG_POPULATION
    total += coefficients.HOME_WEIGHTS[row + coefficients.POPULATION] * population
    if year >= coefficients.COLD_WAR_OVER:
        total += coefficients.AFTER_COLD_WAR[risk - history.FALL]
    return total


@rule
def establishment(state: StateRow, government: GovernmentRow, year: int) -> float:
    """Return how far a state is a rich democracy without recent falls, risings or coups, from 0 to 1."""
    democratic = share((state.democracy - coefficients.ESTABLISHED_DEMOCRACY) / coefficients.DEMOCRACY_RAMP)
    if democratic == 0.0:
        return 0.0
    calm = share(1.0 - government.fall_heat - government.rising_heat - government.coup_heat)
    return democratic * calm * share(log_income(state, government, year) - coefficients.ESTABLISHED_LOG_INCOME)


@rule
def fitted_log_odds(world: WorldRows, setting: SettingRows, state: int, risk: int, conflict: float) -> float:
    """Return a state's fitted log-odds of a risk at home today."""
    record, government, year = world.states[state], world.governments[state], year_of(world.now[0].day)
    total = home_log_odds(record, government, risk, year, conflict)
    if setting.history[0].version >= history.WITH_PATRONS:
        total += coefficients.ESTABLISHED * establishment(record, government, year)
    return total


@rule
def discontent(world: WorldRows, setting: SettingRows, state: int) -> float:
    """Return what a government's legitimacy, against its usual level, adds to the log-odds of every risk at home."""
    return setting.parameters[0].hold_legitimacy * (world.governments[state].usual_legitimacy - world.states[state].legitimacy)


@rule
def disorder(world: WorldRows, setting: SettingRows, state: int) -> float:
    """Return what a state's stability, against its usual level, adds to the log-odds of a fall, a rising and a coup."""
    return setting.parameters[0].hold_stability * (world.governments[state].usual_stability - world.states[state].stability)


@rule
def resistance(world: WorldRows, setting: SettingRows, state: int, risk: int) -> float:
    """Return what it adds to the log-odds of a risk at home that another state has imposed the government, against the record."""
    government = world.governments[state]
    if risk != history.RISING or world.states[state].victors_sponsor == 0 or government.on_course == 1:
        return 0.0
    years = float(world.now[0].day - government.lost_on) / DAYS_IN_YEAR
    return setting.parameters[0].imposed_rising / (1.0 + years / RESISTANCE_YEARS)


@rule
def strongest_cause(world: WorldRows, setting: SettingRows, state: int, risk: int) -> int:
    """Return the cause (`history.HOME_CAUSES`) that raises a risk at home most above that of a typical state; 0 if none does."""
    found, most, conflict = history.NO_CAUSE, 0.0, 1.0 if has_conflict(world, state) else 0.0
    record, government, year = world.states[state], world.governments[state], year_of(world.now[0].day)
    for cause in range(history.OF_REGIME, history.OF_DISORDER + 1):
        if cause > history.OF_PRECEDENT:
            term = discontent(world, setting, state) if cause == history.OF_DISCONTENT else disorder(world, setting, state)
        else:
            term = home_terms(record, government, risk, year, conflict)[cause - history.OF_REGIME]
        if cause == history.OF_HALF_DEMOCRACY:
            term -= USUAL_HALF_DEMOCRACY
        if term > most:
            found, most = cause, term
    return history.OF_IMPOSITION if resistance(world, setting, state, risk) > most else found


@rule
def exit_chance(state: StateRow, government: GovernmentRow, risk: int, day: int) -> float:
    """Return the yearly chance of a regular `SUCCESSION`, or of the leader's `DEATH` or illness."""
    if risk == history.DEATH:
        age = float(day - government.leader_born) / DAYS_IN_YEAR
        return logistic(
            coefficients.DEATH_AT_SIXTY + coefficients.DEATH_PER_DECADE * (age - coefficients.SIXTY) / coefficients.DECADE
        )
    regime = coefficients.SUCCESSION_WEIGHTS[max(history.DEMOCRACY, government.regime)]
    tenure = float(day - state.leader_since) / DAYS_IN_YEAR
    return logistic(coefficients.SUCCESSION_WEIGHTS[0] + regime + coefficients.TENURE * log(1.0 + tenure))


@rule
def chance_at_home(world: WorldRows, setting: SettingRows, state: int, risk: int) -> float:
    """Return a state's present yearly chance of any risk that is not an attack."""
    today = world.now[0].day
    if risk >= history.SUCCESSION:
        return exit_chance(world.states[state], world.governments[state], risk, today)
    if governs_no_land(world, setting, state):
        return 0.0
    conflict = 1.0 if has_conflict(world, state) else 0.0
    fitted = fitted_log_odds(world, setting, state, risk, conflict)
    fitted += resistance(world, setting, state, risk)
    return logistic(fitted + discontent(world, setting, state) + disorder(world, setting, state))


@rule
def uprising_chance(setting: SettingRows, fall: float, rising: float, coup: float) -> float:
    """Return the chance of a mass uprising that makes governments fall as often as the data say, given the three fitted chances.

    A fall is an outcome. Coups and armed risings account for part of it, and the fighting decides each uprising, so that help
    from allies still matters.
    """
    p = setting.parameters[0]
    return max(0.0, fall - min(p.coup_succeeds, p.coup_holds) * coup - p.rising_topples * rising) / p.protest_topples
