"""Fill the tables of living history."""

from datetime import date

from sim.scenario.build_law import LONG_AGO, NOBODY
from sim.scenario.models.effects.crises import bounds_of
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import Scenario
from sim.scenario.validation.risks import (
    PAIR_SERIES,
    STATE_SERIES,
    explained,
    has_usable_reference,
    is_known,
    leader_change,
    risk_of,
)
from sim.vocab import history
from sim.vocab.calendar import DAYS_IN_YEAR, NEVER
from sim.world.layout import Setting, World
from sim.world.succession import AGE_AT_ACCESSION
from sim.world.tables.setting import TREND_NAMES

DEMOCRATIC = 0.5
"""The democracy index from which a state without a stated regime is a democracy."""


def birthday(year: int) -> int:
    """Return the middle of a year of birth as an ordinal."""
    return date(year, 7, 1).toordinal()


def fill_governments(world: World, scenario: Scenario, names: Names) -> None:
    """Fill each state's government and, for living history, the feuds."""
    first_day, table = scenario.span.first.toordinal(), world.governments
    table["diverged_on"], table["on_record"] = NEVER, 1
    table["last_fall"] = table["last_conflict"] = LONG_AGO
    for index, state in enumerate(scenario.states.values()):
        given, row = state.government, table[index]
        usual = "democracy" if world.states["democracy"][index] >= DEMOCRATIC else "personal"
        row.regime, row.orientation = history.REGIMES.index(given.regime or usual), given.orientation
        row.leader_born = birthday(given.born) if given.born else max(1, first_day - int(AGE_AT_ACCESSION * DAYS_IN_YEAR))
    world.openings["first"] = world.openings["second"] = NOBODY
    world.now["history_due"] = first_day if scenario.history == "living" else NEVER
    if scenario.history == "living":
        world.feuds["last_attack"] = max(LONG_AGO, first_day - int(history.PEACE_BEFORE * DAYS_IN_YEAR))
        for dispute in scenario.disputes.values():
            if dispute.since is None or dispute.since <= scenario.span.first:
                world.feuds["last_attack"][tuple(map(names.state, dispute.between))] = first_day


def fill_history(setting: Setting, scenario: Scenario, names: Names) -> None:
    """Fill the static tables. The series of pairs must be filled already."""
    row, recorded, patrons = setting.history[0], setting.recorded, scenario.patrons or (None, None)
    row.first_patron, row.second_patron = (names.state(name if name in scenario.states else None) for name in patrons)
    recorded["first"] = recorded["second"] = recorded["leader_of"] = setting.consequences["event"] = NOBODY
    if scenario.history != "living":
        return
    row.mode, row.first_year = history.LIVING, scenario.span.first.year
    reference = scenario.reference
    chances = reference.events if reference is not None and has_usable_reference(scenario) else {}
    for name, event in scenario.events.items():
        entry = recorded[names.event(name)]
        if (change := leader_change(event)) is not None:
            entry.leader_of = names.state(change.state)
        if event.occurs == "conditioned" and event.at is not None and (risk := risk_of(scenario, event)) is not None:
            entry.risk, entry.first, entry.second = risk.kind, names.state(risk.first), names.state(risk.second)
            entry.chance = chances.get(name, 0.0)
            entry.on_territory = event.crisis is not None and event.crisis.treaty_territory
            if event.crisis is not None and event.crisis.target == risk.second:
                entry.intensity, entry.clarity = bounds_of(event.crisis.intensity)[1], event.crisis.clarity
                entry.delimited = event.crisis.delimited
    _fill_reference(setting, scenario, names)
    _fill_consequences(setting, scenario, names)


def _fill_reference(setting: Setting, scenario: Scenario, names: Names) -> None:
    """A pair or state that the reference lacks has a reference chance of 0, so its whole risk is new."""
    reference, years = scenario.reference, setting.state_reference.shape[1]
    if reference is None:
        return
    setting.history[0].record_until = reference.until.toordinal()
    for table in (setting.pair_reference, setting.state_reference):
        for field in table.dtype.names or ():
            if not has_usable_reference(scenario):
                table[field] = 1.0  # the record stands as it is written
                continue
            for key, chances in getattr(reference, field).items():
                sides = _sides(key, names) if table is setting.pair_reference else (key,)
                if sides and all(names.knows("states", side) for side in sides):
                    table[field][tuple(map(names.state, sides))][: len(chances)] = chances[:years]


def _sides(key: str, names: Names) -> tuple[str, ...]:
    """Split `A-B` into two known states, whose ids may contain dashes. Return () if a variant has removed one."""
    cuts = [(key[:at], key[at + 1 :]) for at, letter in enumerate(key) if letter == "-"]
    return next((cut for cut in cuts if all(names.knows("states", side) for side in cut)), ())


def _fill_consequences(setting: Setting, scenario: Scenario, names: Names) -> None:
    rows = []
    for name, event in scenario.events.items():
        for key, subject in explained(event.explains) if event.explains is not None and event.at is not None else ():
            if not is_known(scenario, key, subject):
                continue  # `check_history` has warned
            if not isinstance(subject, str):
                course = int(setting.pair_courses["course"][(*map(names.state, subject), PAIR_SERIES.index(key))])
                rows += [(names.event(name), history.OF_PAIR, course - 1, 0)] if course else []
            elif key in STATE_SERIES:
                rows.append((names.event(name), history.OF_STATE, names.state(subject), TREND_NAMES.index(key)))
            else:
                rows.append((names.event(name), history.OF_DISPUTE, names.place("disputes", subject), 0))
    for index, row in enumerate(rows):
        setting.consequences[index] = row
