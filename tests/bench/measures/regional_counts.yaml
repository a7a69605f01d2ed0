# 90 % intervals for counts of events in the twelve post-Soviet states outside the Baltic, 1992 to 2024. `expected` is that of
# the expected count, and `one_run` that of the count in one history. A state or a pair counts at most once a year.
# They are gamma-Poisson estimates from the datasets named below (docs/credits.md), shrunk towards the region's mean; wars and
# exits use Jeffreys' prior. Where a dataset ends early, its rate is extended to the whole span.

governments_fallen:  # Archigos, to 2015: a leader is removed irregularly
  label: Governments fall
  total: {expected: [4.8, 19.3], one_run: [3, 22]}
  six_members: {expected: [2.0, 9.8], one_run: [1, 12]}
  by_state:
    RUS: {one_run: [0, 3]}
    UKR: {one_run: [0, 3]}
    BLR: {one_run: [0, 3]}
    MDA: {one_run: [0, 3]}
    ARM: {one_run: [0, 3]}
    GEO: {one_run: [0, 5]}
    AZE: {one_run: [0, 5]}
    TKM: {one_run: [0, 3]}
    TJK: {one_run: [0, 4]}
    KGZ: {one_run: [0, 5]}
    UZB: {one_run: [0, 3]}
    KAZ: {one_run: [0, 3]}

intrastate_onsets:  # UCDP, to 2024: 25 battle deaths in a year, after two quieter years; Karabakh counts as a war between states
  label: Armed conflicts begin at home
  total: {expected: [11.7, 25.5], one_run: [9, 29]}
  six_members: {expected: [5.5, 15.2], one_run: [4, 18]}
  by_state:
    RUS: {one_run: [1, 12]}
    UKR: {one_run: [0, 4]}
    BLR: {one_run: [0, 2]}
    MDA: {one_run: [0, 4]}
    ARM: {one_run: [0, 2]}
    GEO: {one_run: [0, 7]}
    AZE: {one_run: [0, 4]}
    TKM: {one_run: [0, 2]}
    TJK: {one_run: [0, 7]}
    KGZ: {one_run: [0, 2]}
    UZB: {one_run: [0, 6]}
    KAZ: {one_run: [0, 2]}

uses_of_force:  # Militarized Interstate Disputes 5, to 2014: one of the twelve starts a dispute with another and uses force
  label: Uses of force
  total: {expected: [29.0, 56.2], one_run: [25, 61]}

fatal_clashes:  # The same, with known military deaths
  label: Clashes with deaths
  total: {expected: [6.6, 20.9], one_run: [5, 23]}

wars:  # UCDP, to 2024: 1,000 battle deaths in a year between two of the twelve, after two quieter years
  label: Wars
  total: {expected: [1.7, 8.5], one_run: [1, 10]}

alliance_exits:  # ATOP, to 2016; no later exit is known
  label: Exits from the alliance
  total: {expected: [1.0, 12.1], one_run: [0, 15]}
