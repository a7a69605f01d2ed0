"""What a card is about: the other state, the crisis and the place on the map."""

from collections.abc import Mapping

import numpy as np

from sim.game.cards.generic_cards import generic_crisis_titles
from sim.game.cards.government import Government
from sim.game.cards.roles import Roles
from sim.game.core.objectives import localised_text
from sim.game.core.position import GamePosition
from sim.game.core.protocols import Played
from sim.game.core.scripted_crises import plain_title
from sim.rules.orders.dispatch import OpenDecision
from sim.rules.vocab import kinds
from sim.rules.vocab.cards import CAPITAL, EDGE, ROLES, WHOM
from sim.scenario.bytecode.compile_cards import Spot
from sim.scenario.models.battlefields import distance_degrees
from sim.scenario.models.capitals import capital_on
from sim.scenario.models.schema import StateEntry


def possible_subjects(cabinet: Government, name: str, roles: Roles | None = None) -> list[str]:
    """Return the existing states that a card could be about, the best fit first; `[""]` for a card about no other state."""
    game, card = cabinet.game, cabinet.cards[name]
    about = card.about
    if card.follows is not None and about not in game.scenario.states:
        about = cabinet.card_log.answered_on.get(card.follows.card, (0, ""))[1] or about
    if about in game.scenario.states:
        if about == cabinet.state:
            return [about if card.whom else ""]
        return [about] if game.space.world.states["present"][game.names.state(about)] else []
    if about not in ROLES:
        return [""]
    roles = roles or Roles(game.space.world, game.setting, cabinet.state_index)
    holders = [game.names.states[state] for state in roles.states(about)]
    # another player speaks for himself
    return [state for state in holders if card.speaker.of != WHOM or state not in game.seats.people]


def named(cabinet: Government, place: int) -> str:
    """Return the id of a state index."""
    return cabinet.game.names.states[place]


def feared_by(game: Played | GamePosition, place: int) -> int:
    """Return the index of the most feared neighbour (of any state, for an island), or -1 if there is no other state."""
    world = game.space.world
    others = world.states["present"] == 1
    others[place] = False
    near = others & (game.setting.roads["neighbours"][place] == 1)
    threat = np.where(near if near.any() else others, world.pairs["threat"][place], -1.0)
    return int(np.argmax(threat)) if others.any() else -1


def spot_in(cabinet: Government, state: str, place: str) -> Spot:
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


def worst_crisis_title(cabinet: Government, state: str) -> str:
    """Return the name of a state's worst open crisis, in the cards' language."""
    game, place = cabinet.game, cabinet.game.names.state(state)
    crises = game.space.world.crises
    rows = crises[(crises["stage"] == kinds.CRISIS_OPEN) & (crises["target"] == place)]
    if not len(rows):
        return localised_text(generic_crisis_titles()["none"], "", cabinet.language)
    worst = max(rows, key=lambda row: float(row["intensity"]))
    event = int(worst["event"])
    title = game.names.title(event, cabinet.language)
    if not title and worst["kind"] == kinds.AGGRESSION and worst["aggressor"] >= 0:
        return plain_title(game.names, kinds.AGGRESSION, place, int(worst["aggressor"]))
    return title or localised_text(generic_crisis_titles()[kinds.CRISIS_KINDS[int(worst["kind"])]], "", cabinet.language)


def asked_about(cabinet: Government, decision: OpenDecision) -> str:
    """Return the other state that an engine decision concerns, or ""."""
    world = cabinet.game.space.world
    if decision.kind == "contribute":
        found = world.deployments["host"][world.deployments["serial"] == decision.subject]
    elif decision.kind in ("deal", "keep"):
        rows = world.deals[world.deals["number"] == decision.subject]
        found = rows["giver"] + rows["taker"] - cabinet.state_index
    elif decision.kind == "escalate":
        crises = world.crises[world.crises["serial"] == decision.subject]
        found = crises["target"] + crises["aggressor"] - cabinet.state_index
    else:
        found = world.decisions["whom"][world.decisions["serial"] == decision.serial]
    place = int(found[0]) if len(found) else -1
    return named(cabinet, place) if place >= 0 and place != cabinet.state_index else ""
