"""Build the stage of a fight from a council's morning."""

import numpy as np

from sim.experiments.batch.fronts.grounds import Fight
from sim.experiments.batch.fronts.layout import WATER, road_start
from sim.game.battles.balance import read_balance
from sim.game.battles.fight_day import FightDay, read_fight
from sim.gui.i18n import translate, translate_term
from sim.gui.map.atlas import atlas
from sim.gui.place_names import localised_name
from sim.gui.screens.common.battle_text import PLACE_ICONS
from sim.gui.screens.scene.chamber import Chamber
from sim.gui.screens.scene.sites import named_theatre
from sim.gui.screens.scene.stage import Card, Stage
from sim.gui.screens.scene.war.refusals import refusals
from sim.gui.screens.scene.war_records import Geography, Party, Town, War
from sim.narration.names import sentence_case
from sim.rules.compiler import call
from sim.rules.orders.prices import open_crisis_index
from sim.rules.orders.troop_orders import theatre_of
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.world.calendars import is_announced, last_day_of_crisis
from sim.rules.world.crises.occupation import country_of

NARROWEST_KM = 60.0
"""On a larger scale the atlas's borders would look coarse."""


def war_stage(chamber: Chamber, serial: int, card: Card, palette: str, side: int = words.HOLDER) -> Stage:
    """Return the stage of a crisis that is being fought on a council's morning, as one side sees it."""
    world, names, slot = chamber.space.world, chamber.names, theatre_of(chamber.space, serial)
    fight, crisis = read_fight(world, chamber.setting, slot, serial), world.crises[open_crisis_index(chamber.space, serial)]
    fight = fight._replace(balance=read_balance(chamber.space, chamber.setting, slot))
    holder, challenger = fight.sides["state"].tolist()
    seen, actor = named_theatre(chamber.scenario, names, world, slot), int(fight.sides["actor"][words.CHALLENGER])
    country = int(call(country_of, chamber.setting, crisis))
    origins = (int(world.actors["refuge"][actor]) if actor >= 0 else -1, int(crisis["aggressor"]))
    origin = next((names.states[state] for state in origins if state not in (-1, country)), None)
    view = chamber.map_of([place.at for place in seen.places], palette, holder, challenger, is_fight=True)
    ground, towns = atlas(view.ground.regions), []
    sides = np.array([*view.ground.holders, WATER])[ground.sides]
    road = Fight("", kinds.CRISIS_KINDS[crisis["kind"]], names.states[holder], names.states[country], origin, fight.places)
    for index, place in zip(fight.towns, seen.places, strict=True):
        behind = int(fight.places["behind"][index]) if fight.is_front else -1
        start = road_start(chamber.scenario, ground, sides, road, index) if behind < 0 and _is_entered(fight, index) else None
        entry = None if start is None else (float(start[0]), float(start[1]))
        towns.append(Town(index, place.name, PLACE_ICONS[place.kind], place.at, behind, entry))
    states = tuple(Party(sentence_case(chamber.name_of(state)), chamber.flag_of(state)) for state in range(len(names.states)))
    enemy = states[challenger] if challenger >= 0 else Party(sentence_case(translate_term(seen.sides[1].name)), "")
    lands = states[country].name, states[names.state(origin)].name if origin else ""
    war = War(
        Geography(tuple(towns), road.country, origin or "", lands), (fight,), states, (states[holder], enemy), side,
        relief_name(chamber, serial), tuple(map(chamber.capital_of, range(len(states)))),
        dict(refusals(chamber.space, chamber.setting, serial)),
    )  # fmt: skip
    if world.states["played"].any() and call(is_announced, world, chamber.setting, serial):
        last_day, tokens = call(last_day_of_crisis, world, chamber.setting), chamber.setting.calendar_plan["tokens"].item(0)
        war = war._replace(last_day=int(last_day), ends_in_truce=tokens > 0)
    subject = (*view.subject, *(town.entry for town in towns if town.entry))
    return Stage(card, view._replace(subject=subject, narrowest=NARROWEST_KM, margin=(90.0, 56.0)), (), war=war)


def _is_entered(fight: FightDay, index: int) -> bool:
    return fight.is_front and bool(fight.places["wanted"][index] or index in fight.places["behind"])


def relief_name(chamber: Chamber, serial: int) -> str:
    """Return the name of the council's rapid reaction force if its units go to a crisis, or else a plain one."""
    world, entry = chamber.space.world, chamber.scenario.organisations[chamber.names.organisations[chamber.council]]
    forces = world.deployments
    is_sent = (forces["serial"] > 0) & (forces["crisis"] == serial) & (forces["organisation"] == chamber.council)
    is_rapid = (forces["instrument"][is_sent] == kinds.RAPID_REACTION_FORCE).any()
    is_rapid |= world.contingents["standby"][is_sent & (forces["instrument"] == kinds.COLLECTIVE_DEFENCE)].any()
    return localised_name(entry.rapid_force) if is_rapid and entry.rapid_force else translate("Help")
