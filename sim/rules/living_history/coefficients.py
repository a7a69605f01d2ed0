"""Coefficients of logistic regressions on public datasets, in yearly log-odds. See `docs/living-history.md`."""

MOTIVES = 12
"""Length of a row of `ATTACK_WEIGHTS`, in the order of `history.ATTACK_MOTIVES`. Estrangement is assumed, not fitted."""
ATTACK_WEIGHTS = (
    # habit reach rank enmity stakes prospects feud peace restraint spillover opening deterrence
    -5.99, 1.93, 0.64, 0.84, 0.0, 0.31, 1.75, -0.43, -1.33, 0.49, 0.29, 0.0,  # force is used
    -1.11, 0.84, 0.0, 0.0, 0.64, 0.0, 0.0, 0.0, -2.46, 0.0, 0.0, 0.0,  # given force, there are deaths
    -4.45, 0.0, 0.0, 0.0, 1.5, 1.52, 0.0, 0.0, -3.43, 0.0, 0.0, 0.0,  # given force, it is a war
)  # fmt: skip
"""The weight of deterrence on war is the parameter `deterrence_weight`. On lesser force the data show none."""
SEA_REACH = 1.3
"""The weight of a border across water on the use of force."""
HOPELESS, HOPELESS_SHARE = -1.27, 0.05
"""What a hopeless attack across a land border adds to the use of force, and the share of both strengths below which the term
sets in. It was fitted with the other weights held, and has a standard error of 0.55."""

COLUMNS = 13
"""Length of a row of `HOME_WEIGHTS`."""
CONSTANT, HALF_DEMOCRACY, INCOME, GROWTH, CONFLICT, HEAT, POPULATION = 0, 7, 8, 9, 10, 11, 12
"""Its columns. Those from 1 to 6 are the regimes (`history.REGIMES`)."""
HOME_WEIGHTS = (
    -4.97, 0.0, 0.65, 0.23, 1.23, 0.72, 0.96, 1.63, -0.28, -0.45, 0.32, 0.92, 0.0,  # fall
    -5.0, 0.0, 0.64, 0.21, 0.42, 0.52, 0.9, 1.42, -0.26, -0.23, -0.52, 1.37, 0.3,  # rising
    -4.72, 0.0, 0.48, -0.02, 0.75, 0.63, 0.57, 1.72, -0.24, -0.39, 0.18, 1.49, 0.0,  # coup attempt
)  # fmt: skip
"""The regressions of a fall, a rising and a coup attempt: the constant, six regimes, then the other `COLUMNS`."""
AFTER_COLD_WAR = (-0.94, 0.0, -1.24)
"""What the years from `COLD_WAR_OVER` on add to each row."""
COLD_WAR_OVER = 1992
"""The first year after the Cold War in the regressions."""
ESTABLISHED = -1.95
"""What a rich democracy with a calm past adds to each row. It was fitted with the other weights held (standard error 0.56): such
states had 4 events where the other terms expect 20."""
ESTABLISHED_DEMOCRACY, DEMOCRACY_RAMP, ESTABLISHED_LOG_INCOME = 0.6, 0.2, 9.0
"""That term sets in at this democracy index and income, and is whole at `DEMOCRACY_RAMP` and one log unit above them."""
USUAL_LOG_INCOME, USUAL_LOG_POPULATION, GROWTH_SCALE = 8.0, 16.0, 10.0
"""The regressions centre income and population on these, and count growth in units of 10 %, up to one."""

SUCCESSION_WEIGHTS = (-0.89, 0.0, -2.34, -1.68, -0.69, -1.79, 0.66)
"""The constant, then the regimes, for a regular exit."""
TENURE = -0.27
"""The weight of log(1 + years in office) on a regular exit."""
DEATH_AT_SIXTY, DEATH_PER_DECADE, SIXTY, DECADE = -4.37, 0.78, 60.0, 10.0
"""The yearly log-odds that a leader of sixty dies in office, and what each further decade adds."""

REGIME_AFTER_FALL = (0, 22, 13, 3, 9, 0, 5)
"""How often each regime followed the 52 falls since 1992."""
FALLS = sum(REGIME_AFTER_FALL)
USUAL_DEMOCRACY = (0.0, 0.73, 0.26, 0.21, 0.23, 0.15, 0.28)
"""The typical democracy index of each regime."""
HEAT_RETENTION = 0.8705505632961241
"""The share of heat that is left after a year, for a half-life of five years."""
