"""Fill the tables of living history."""

from datetime import date

from sim.rules.vocab import history
from sim.rules.vocab.calendar import DAYS_IN_YEAR, NEVER
from sim.rules.world.layout import Setting, World
from sim.rules.world.succession import AGE_AT_ACCESSION
from sim.rules.world.tables.setting import TREND_NAMES
from sim.rules.world.uncertainty import MEASURED
from sim.scenario.models.effects.crises import bounds_of
from sim.scenario.models.history_entries import ReferenceEntry
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import Scenario
from sim.scenario.recorded_changes import changes_of, deeds_of, sequels_of
from sim.scenario.tables.law import LONG_AGO, NOBODY
from sim.scenario.validation.risks import (
    PAIR_SERIES,
    STATE_SERIES,
    explained,
    has_usable_reference,
    is_known,
    is_outdated,
    leader_change,
    risk_of,
)


def birthday(year: int) -> int:
    """Return the middle of a year of birth as an ordinal."""
    return date(year, 7, 1).toordinal()


def fill_governments(world: World, scenario: Scenario, names: Names) -> None:
    """Fill each state's government and, for living history, the feuds."""
    first_day, table = scenario.span.first.toordinal(), world.governments
    table["on_record"], table["on_course"], table["left_course_on"] = 1, 1, NEVER
    regimes = scenario.reference.regimes if scenario.reference is not None and has_usable_reference(scenario) else {}
    table["last_fall"] = table["last_conflict"] = LONG_AGO
    for index, (name, state) in enumerate(scenario.states.items()):
        given, row = state.government, table[index]
        usual = "democracy" if world.states["democracy"][index] >= history.DEMOCRATIC else "personal"
        row.regime, row.orientation = history.REGIMES.index(given.regime or usual), given.orientation
        row.leader_born = birthday(given.born) if given.born else max(1, first_day - int(AGE_AT_ACCESSION * DAYS_IN_YEAR))
        row.recorded_regime = history.REGIMES.index(regimes.get(name, history.REGIMES[row.regime]))
        row.named_until = first_day if given.leader is not None or is_outdated(scenario) else NEVER
        calendar = given.elections
        row.term_years, row.term_limit, row.term = calendar.years, calendar.term_limit, calendar.term
        row.next_election = calendar.next.toordinal() if calendar.next else first_day + int(0.5 * calendar.years * DAYS_IN_YEAR)
    world.openings["first"] = world.openings["second"] = NOBODY
    world.now["history_due"] = world.now["election_due"] = first_day if scenario.history == "living" else NEVER
    if scenario.history == "living":
        _fill_named_rulers(world, scenario, names)
        _fill_disputes(world, scenario, names)


def _fill_named_rulers(world: World, scenario: Scenario, names: Names) -> None:
    """A state whose changes of leader the scenario scripts has named rulers, unless their successors are generated."""
    for event in scenario.events.values():
        if (change := leader_change(event)) is not None and change.state in scenario.states:
            row, day = world.governments[names.state(change.state)], (event.at or scenario.span.first).toordinal()
            row.named_until = day if row.named_until == NEVER else max(day, row.named_until)
    world.governments["named_until"][[state.government.successors == "generated" for state in scenario.states.values()]] = NEVER


def _fill_disputes(world: World, scenario: Scenario, names: Names) -> None:
    """Start the parties to a serious dispute without years of peace. Open a dispute only after the event that explains it."""
    first_day, is_current = scenario.span.first.toordinal(), not is_outdated(scenario)
    world.feuds["last_attack"] = max(LONG_AGO, first_day - int(history.PEACE_BEFORE * DAYS_IN_YEAR))
    for dispute in scenario.disputes.values():
        if (dispute.since is None or dispute.since <= scenario.span.first) and (dispute.severity >= 1.0 or not is_current):
            world.feuds["last_attack"][tuple(map(names.state, dispute.between))] = first_day
    for event in scenario.events.values() if is_current else ():
        for name in event.explains.disputes if event.explains is not None and event.at is not None else ():
            if name in scenario.disputes and event.at is not None:
                row = world.disputes[names.place("disputes", name)]
                row.since = max(row.since, event.at.toordinal() + 1)


def fill_history(setting: Setting, scenario: Scenario, names: Names) -> None:
    """Fill the static tables. The series of pairs must be filled already."""
    row, recorded, patrons = setting.history[0], setting.recorded, scenario.patrons or (None, None)
    row.first_patron, row.second_patron = (names.state(name if name in scenario.states else None) for name in patrons)
    recorded["first"] = recorded["second"] = recorded["leader_of"] = recorded["sequel_of"] = NOBODY
    setting.consequences["event"] = NOBODY
    for name, event in scenario.events.items():
        if (change := leader_change(event)) is not None:
            entry = recorded[names.event(name)]
            entry.leader_of, entry.is_fall = names.state(change.state), change.how in ("ousted", "deposed")
    _fill_added(setting, scenario, names)
    row.version = history.REFERENCE_VERSION
    if scenario.history != "living":
        return
    row.mode, row.first_year, reference = history.LIVING, scenario.span.first.year, scenario.reference
    row.version = row.version if reference is None else reference.version
    chances = reference.events if reference is not None and has_usable_reference(scenario) else {}
    for name, event in scenario.events.items():
        entry = recorded[names.event(name)]
        if event.occurs == "conditioned" and event.at is not None and (risk := risk_of(scenario, event)) is not None:
            entry.risk, entry.first, entry.second = risk.kind, names.state(risk.first), names.state(risk.second)
            entry.chance, entry.is_fall = chances.get(name, 0.0), entry.is_fall or risk.kind == history.FALL
            if risk.kind == history.FALL and event.crisis is not None and entry.leader_of == NOBODY:
                entry.is_survived = event.crisis.ends != "government_fallen"
            entry.on_territory = event.crisis is not None and event.crisis.treaty_territory
            if event.crisis is not None and event.crisis.target == risk.second:
                entry.intensity, entry.clarity = bounds_of(event.crisis.intensity)[1], event.crisis.clarity
                entry.delimited = event.crisis.delimited
    for name, earlier in sequels_of(scenario).items():
        recorded["sequel_of"][names.event(name)] = names.event(earlier)
    _fill_record(setting, scenario, names)
    _fill_reference(setting, scenario, names)
    if reference is not None and has_usable_reference(scenario):
        _fill_inputs(setting, reference, names)
    _fill_consequences(setting, scenario, names)


def _fill_added(setting: Setting, scenario: Scenario, names: Names) -> None:
    """Mark the deeds that the scenario of the reference lacks. A scripted scenario without a reference has no record to keep."""
    if scenario.reference is not None:
        own = scenario.reference.script  # a reference of an earlier release does not say
    else:
        own = None if scenario.history == "living" else []
    version = history.REFERENCE_VERSION if scenario.reference is None else scenario.reference.version
    for name in set(deeds_of(setting, names, version)).difference(own) if own is not None else ():
        setting.recorded["is_added"][names.event(name)] = 1


def _fill_record(setting: Setting, scenario: Scenario, names: Names) -> None:
    """Mark the events that change governments as the record does. Without a list of those, every event is taken as recorded."""
    own, reference = changes_of(setting, names), scenario.reference
    listed = own if reference is None or is_outdated(scenario) else reference.changes
    for name in own.keys() & listed.keys():
        row = setting.recorded[names.event(name)]
        row.in_record, row.regime = own[name] == listed[name], history.REGIMES.index(listed[name].regime or "none")
    for follower in range(len(names.events), len(setting.script)):  # such as the successor after a vacancy
        if (earlier := setting.script["after"][follower]) >= 0:
            setting.recorded["in_record"][follower] = setting.recorded["in_record"][earlier]


def _fill_reference(setting: Setting, scenario: Scenario, names: Names) -> None:
    """A pair or state that the reference lacks has a reference chance of 0, so its whole risk is new."""
    reference, years = scenario.reference, setting.state_reference.shape[1]
    if reference is None:
        return
    setting.history[0].record_until = reference.until.toordinal()
    for table, fields in ((setting.pair_reference, ("force", "war")), (setting.state_reference, ("fall", "rising", "coup"))):
        for field in fields:
            if not has_usable_reference(scenario):
                table[field] = 1.0  # the record stands as it is written
                continue
            for key, chances in getattr(reference, field).items():
                sides = _sides(key, names) if table is setting.pair_reference else (key,)
                if sides and all(names.knows("states", side) for side in sides):
                    table[field][tuple(map(names.state, sides))][: len(chances)] = chances[:years]


def _fill_inputs(setting: Setting, reference: ReferenceEntry, names: Names) -> None:
    """Fill the balances of forces, and what lets the chances follow the parameters. A list that ends early goes on with zeros."""
    table, years, used = setting.reference_inputs, setting.state_reference.shape[1], 1
    for name in reference.parameters.keys() & set(setting.parameters.dtype.names or ()):
        setting.parameters[name][MEASURED] = reference.parameters[name]
    for name, balance in reference.balances.items():
        if names.knows("events", name):
            for field, value in {"has_balance": 1, **balance.model_dump()}.items():
                setting.recorded[field][names.event(name)] = value
    for name, inputs in reference.event_inputs.items():
        if names.knows("events", name):
            setting.recorded["inputs"][names.event(name)] = used
            for field, value in inputs.items():
                table[field][used] = value
            used += 1
    pairs = [(setting.pair_reference, _sides(key, names), inputs) for key, inputs in reference.pair_inputs.items()]
    states = [(setting.state_reference, (key,), inputs) for key, inputs in reference.state_inputs.items()]
    for chances, sides, series in (*pairs, *states):
        if sides and all(names.knows("states", side) for side in sides):
            chances["inputs"][tuple(map(names.state, sides))] = range(used, used + years)
            for field, values in series.items():
                table[field][used : used + years][: len(values)] = values[:years]
            used += years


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
