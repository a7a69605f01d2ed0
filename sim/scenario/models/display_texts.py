"""Collect the texts that a scenario gives for its states, events, places and other entries."""

from collections.abc import Iterable, Mapping
from typing import Any

from sim.rules.world.tables.quantities import RESOURCE_SORTS
from sim.scenario.models.battlefields import name_of
from sim.scenario.models.common import first_day_of
from sim.scenario.models.crises import CrisisEffect
from sim.scenario.models.effects import bodies, choice_in, messages
from sim.scenario.models.effects.states import renames_in
from sim.scenario.models.schema import EventEntry, Scenario


def display_texts(scenario: Scenario) -> Iterable[tuple[tuple[str, str], Mapping[Any, Any]]]:
    """Yield every display text in the scenario, keyed by (type, id)."""
    for sort in ("states", "organisations"):
        for name, entry in getattr(scenario, sort).items():
            yield (sort, name), entry.name
    for name, state in scenario.states.items():
        if state.flag is not None:
            yield ("flags", name), {"svg": state.flag.as_svg()}
    for number, rename in enumerate(renames_in(scenario)):
        if (state := scenario.states.get(rename.state)) is not None:
            yield ("first_names", rename.state), state.name
            yield ("first_flags", rename.state), {"svg": state.flag.as_svg()} if state.flag else {}
        yield ("renames", str(number)), rename.name
        yield ("rename_flags", str(number)), {"svg": rename.flag.as_svg()} if rename.flag else {}
    for name, organisation in scenario.organisations.items():
        for function, cited in organisation.charter.articles.items():
            yield ("articles", f"{name}/{function}"), {first_day_of(since).toordinal(): text for since, text in cited.items()}
        if organisation.short:
            yield ("shorts", name), {first_day_of(since).toordinal(): text for since, text in organisation.short.items()}
        if organisation.kind == "arbiter":
            yield ("arbiters", name), organisation.name
        if organisation.rapid_force:
            yield ("rapid_forces", name), {"en": organisation.rapid_force}
        if organisation.treaty:
            yield ("treaties", name), organisation.treaty
    for name, event in scenario.events.items():
        if event.title:
            yield ("events", name), event.title
        if event.presumes:
            yield ("plain_titles", name), event.plain_title or {}
        for number, text in enumerate(messages(event.do)):
            yield ("messages", f"{name}/{number}"), text
        yield from _choice_texts(name, event)
    for sort in ("bases", "units", *RESOURCE_SORTS.values()):
        for name, entry in getattr(scenario, sort).items():
            yield (sort, name), entry.name
    yield from _place_texts(scenario)
    for name, dispute in scenario.disputes.items():
        if dispute.over:
            yield ("disputes", name), dispute.over
    for name, group in scenario.actors.items():
        yield ("actors", name), group.name
    for name, piece in scenario.map.pieces.items():
        if piece.name:
            yield ("pieces", name), piece.name
    for name, ending in scenario.endings.items():
        yield ("endings", name), ending.title
        if ending.text:
            yield ("ending_texts", name), ending.text
    for name, clause in scenario.clauses.items():
        yield ("clauses", name), clause.title
        for number, level in enumerate(clause.levels.values()):
            yield ("clause_levels", f"{name}/{number}"), level.title
    for name, risk in scenario.office_risks.items():
        yield ("office_risks", name), risk.title
    for name, words in scenario.words.items():
        yield ("variables", name), words
    if (calendar := scenario.calendar) is not None:
        if calendar.rival is not None:
            yield ("calendar", "rival"), calendar.rival.name
        for number, ask in enumerate(calendar.asks.values()):
            yield ("asks", str(number)), ask.title
            if ask.taken is not None:
                yield ("asks_taken", str(number)), ask.taken
        for number, motion in enumerate(calendar.motions.values()):
            yield ("summit_motions", str(number)), motion.title
            if motion.plot is not None:
                yield ("plots", str(number)), motion.plot.title


def written_crises(scenario: Scenario) -> Iterable[tuple[str, CrisisEffect]]:
    """Yield each `crisis` of the events and of the calendar, after the id of its event, which is empty for the calendar."""
    effects: dict[str, Iterable[object]] = {name: (event.crisis, *bodies(event.do)) for name, event in scenario.events.items()}
    if scenario.calendar is not None:
        effects[""] = bodies(scenario.calendar.effects)
    return ((name, effect) for name, own in effects.items() for effect in own if isinstance(effect, CrisisEffect))


def _place_texts(scenario: Scenario) -> Iterable[tuple[tuple[str, str], Mapping[Any, Any]]]:
    """Yield the names of capitals, towns and written places, and the dated names of any of them."""
    for name, state in scenario.states.items():
        yield ("places", f"{name}/{name}-capital"), state.capital.name
        yield from ((("places", f"{name}/{key}"), town.name) for key, town in {**state.front_towns, **state.towns}.items())
    for name, crisis in written_crises(scenario):
        for key, place in crisis.places.items():
            yield ("places", f"{name}/{crisis.target}/{key}"), name_of(key, place)
    for name, dated in scenario.map.place_names.items():
        yield ("place_names", name), {first_day_of(since).toordinal(): text for since, text in dated.items()}


def _choice_texts(name: str, event: EventEntry) -> Iterable[tuple[tuple[str, str], Mapping[Any, str]]]:
    """Yield the titles and texts of an event's choice and its options."""
    choice = choice_in(event.do)
    if choice is None:
        return
    yield ("choices", name), choice.title
    if choice.text:
        yield ("choice_texts", name), choice.text
    for number, (key, option) in enumerate(choice.options.items()):
        yield ("option_ids", f"{name}/{number}"), {"id": key}
        yield ("options", f"{name}/{number}"), option.title
        if option.text:
            yield ("option_texts", f"{name}/{number}"), option.text
