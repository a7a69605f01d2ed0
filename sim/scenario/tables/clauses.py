"""Fill the tables of a scenario's own clauses and risks to office. Placeholder rows belong to nobody."""

from sim.rules.world.layout import Setting, World
from sim.rules.world.rng import hash_id
from sim.scenario.load import LoadedScenario
from sim.scenario.models.effects import choice_in
from sim.scenario.tables.law import NOBODY


def fill_clauses(world: World, setting: Setting, loaded: LoadedScenario) -> None:
    """Fill the static and the mutable tables of clauses. Interests are evaluated when a run begins."""
    scenario, names, first = loaded.scenario, loaded.names, loaded.script.clauses
    world.clauses["organisation"] = world.clauses["variable"] = NOBODY
    world.clauses["closed_until"] = scenario.span.first.toordinal()
    for index, (name, clause) in enumerate(scenario.clauses.items()):
        row, condition = world.clauses[index], first.get(("clauses", name, "if"), 0)
        row.organisation, row.variable = names.organisation(clause.organisation), names.variable(name)
        row.levels = len(clause.levels)
        setting.clause_definitions[index] = (hash_id(name), condition, clause.initiative, clause.pause)
        for level, (key, entry) in enumerate(clause.levels.items()):
            path = ("clauses", name, "levels", key)
            setting.clause_levels[index, level] = (entry.votable, first.get((*path, "if"), 0))
            for place, state in enumerate(names.states):
                may_table = entry.votable and (clause.tabled_by is None or state in clause.tabled_by)
                setting.clause_stakes[index, level, place] = (may_table, first.get((*path, "interests", state), 0))


def fill_office_risks(world: World, setting: Setting, loaded: LoadedScenario) -> None:
    """Fill the tables of risks to office. Their chances are evaluated when a run begins."""
    scenario, names = loaded.scenario, loaded.names
    world.office_risks["state"] = setting.office_risk_definitions["event"] = NOBODY
    for index, (name, risk) in enumerate(scenario.office_risks.items()):
        choice = choice_in(scenario.events[risk.event].do) if risk.event else None
        options = sum(1 << place for place, key in enumerate(choice.options if choice else ()) if key in risk.options)
        chance = loaded.script.clauses.get(("office_risks", name, "chance"), 0)
        world.office_risks[index].state = names.state(risk.state)
        setting.office_risk_definitions[index] = (names.event(risk.event), options, chance)
