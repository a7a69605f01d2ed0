"""What a card is about: the other state, the crisis and the place on the map."""

from collections.abc import Mapping

import numpy as np

from sim.game.cards.generic_cards import generic_crisis_titles
from sim.game.cards.protocols import AdvisersView
from sim.game.core.objectives import localised_text
from sim.game.core.protocols import GameView
from sim.orders.dispatch import OpenDecision
from sim.scenario.bytecode.compile_cards import Spot
from sim.scenario.models.battlefields import distance_degrees
from sim.scenario.models.capitals import capital_on
from sim.scenario.models.schema import StateEntry
from sim.vocab import kinds
from sim.vocab.cards import CAPITAL, EDGE


def is_ally(cabinet: AdvisersView, state: str) -> bool:
    """Return whether a state is a member or signatory of the alliance in focus."""
    world = cabinet.game.space.world
    status = int(world.seats["status"][int(world.now["focus"][0]), cabinet.game.names.state(state)])
    return status in (*kinds.IN, kinds.SIGNATORY)


def named(cabinet: AdvisersView, place: int) -> str:
    """Return the id of a state index."""
    return cabinet.game.names.states[place]


def leading_power(cabinet: AdvisersView) -> str:
    """Return the alliance's leading power, or "" if there is none or it is the state itself."""
    world = cabinet.game.space.world
    place = int(world.organisations["leading"][int(world.now["focus"][0])])
    return named(cabinet, place) if place not in (-1, cabinet.place) else ""


def feared_by(game: GameView, place: int) -> int:
    """Return the index of the most feared neighbour (of any state, for an island), or -1 if there is no other state."""
    world = game.space.world
    others = world.states["present"] == 1
    others[place] = False
    near = others & (game.setting.roads["neighbours"][place] == 1)
    threat = np.where(near if near.any() else others, world.pairs["threat"][place], -1.0)
    return int(np.argmax(threat)) if others.any() else -1


def spot_in(cabinet: AdvisersView, state: str, place: str) -> Spot:
    """Return the map location of a card that has none of its own: at home, or in the state that it concerns."""
    if place == EDGE:
        if state not in cabinet.edges:
            cabinet.edges[state] = edge_of(cabinet.game.scenario.states, state)
        return cabinet.edges[state]
    capital = capital_on(cabinet.game.scenario, cabinet.state if place == CAPITAL else state, cabinet.game.today)
    return Spot(localised_text(capital.name, ""), capital.longitude, capital.latitude)


def towns_of(entry: StateEntry) -> list[Spot]:
    """Return a state's capital, followed by its other towns."""
    capital = entry.capital
    towns = [Spot(localised_text(town.name, ""), *town.at) for town in entry.towns.values()]
    return [Spot(localised_text(capital.name, ""), capital.longitude, capital.latitude), *towns]


def edge_of(states: Mapping[str, StateEntry], state: str) -> Spot:
    """Return the state's town nearest to a foreign one, or its capital if it has no other."""
    capital, *towns = towns_of(states[state])
    abroad = [town for other, entry in states.items() if other != state for town in towns_of(entry)]

    def apart(town: Spot) -> float:
        return min(distance_degrees((town.longitude, town.latitude), (one.longitude, one.latitude)) for one in abroad)

    return min(towns, key=apart) if towns and abroad else capital


def worst_crisis_title(cabinet: AdvisersView, state: str) -> str:
    """Return the name of a state's worst open crisis, in the cards' language."""
    game, place = cabinet.game, cabinet.game.names.state(state)
    crises = game.space.world.crises
    rows = crises[(crises["stage"] == kinds.CRISIS_OPEN) & (crises["target"] == place)]
    if not len(rows):
        return localised_text(generic_crisis_titles()["none"], "", cabinet.language)
    worst = max(rows, key=lambda row: float(row["intensity"]))
    event = int(worst["event"])
    title = game.names.title(event, cabinet.language)
    return title or localised_text(generic_crisis_titles()[kinds.CRISIS_KINDS[int(worst["kind"])]], "", cabinet.language)


def asked_about(cabinet: AdvisersView, decision: OpenDecision) -> str:
    """Return the other state that an engine decision concerns, or ""."""
    world = cabinet.game.space.world
    if decision.kind == "contribute":
        found = world.deployments["host"][world.deployments["serial"] == decision.subject]
    elif decision.kind in ("deal", "keep"):
        rows = world.deals[world.deals["number"] == decision.subject]
        found = rows["giver"] + rows["taker"] - cabinet.place
    elif decision.kind == "escalate":
        crises = world.crises[world.crises["serial"] == decision.subject]
        found = crises["target"] + crises["aggressor"] - cabinet.place
    else:
        found = world.decisions["whom"][world.decisions["serial"] == decision.serial]
    place = int(found[0]) if len(found) else -1
    return named(cabinet, place) if place >= 0 and place != cabinet.place else ""
