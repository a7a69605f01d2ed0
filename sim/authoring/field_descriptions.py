"""The description of every scenario key, taken from the schema, else from the world state's layout, else from this module.

A key that fills a field of the world state is already described there, with its unit and range, so only the remaining keys are
described here. A test checks that every key has a description.
"""

import re
from collections.abc import Iterator
from typing import Any, get_args

from pydantic import BaseModel

from sim.rules.world.tables.polity import BASES, CRISES, DISPUTES, ORGANISATIONS, SEATS, STATES, UNITS
from sim.rules.world.tables.setting import HAZARDS, TRAITS
from sim.scenario.models.common import Identifier
from sim.scenario.models.effects import EFFECTS, EffectEntry
from sim.scenario.models.introspection import fields_of
from sim.scenario.models.objectives import Expression
from sim.scenario.models.schema import Scenario

LAID_OUT = {
    "StateEntry": (STATES, TRAITS),
    "OrganisationEntry": (ORGANISATIONS,),
    "SeatEntry": (SEATS,),
    "DisputeEntry": (DISPUTES,),
    "UnitEntry": (UNITS,),
    "BaseEntry": (BASES,),
    "HazardEntry": (HAZARDS,),
    "CrisisEffect": (CRISES,),
}
"""The layout tables that each schema model fills."""
SORTS = tuple(one.description for sort in (Identifier, Expression) for one in get_args(sort)[1:])
"""Generic descriptions of value types, which do not count as the description of a key."""
OWN: dict[str, str] = {
    "Scenario.id": "name of the scenario, in commands and results",
    "Scenario.title": "display name",
    "Scenario.summary": "a summary in a sentence or two",
    "Scenario.span": "first and last day",
    "Scenario.capacity": "sizes of the pools",
    "Scenario.flags": "user-defined true or false values, with their initial values",
    "Scenario.variables": "user-defined numbers, with their initial values",
    "Scenario.states": "the states by id",
    "Scenario.pairs": "relations between two states, by `A-B`",
    "Scenario.disputes": "declared disputes by id",
    "Scenario.organisations": "alliances, rivals, arbiters and forums by id",
    "Scenario.units": "units assigned to collective forces, by id",
    "Scenario.bases": "bases on foreign territory, by id",
    "Scenario.hazards": "kinds of crisis that can be randomly generated, by id",
    "Scenario.events": "scheduled, random and conditional events, by id",
    "Scenario.reference": "yearly chances in the unchanged scenario, which the program measures for living history. "
    "`none` lets history run free; `own` measures a variant itself, and not the scenario that it extends",
    "Scenario.calendar": "the appeals, summits and visits by which one state prepares for announced crises",
    "CalendarEntry.rival": "who courts the members after each visit; required without `plates`",
    "CalendarEntry.crisis": "the announced crisis; required without `plates`",
    "StepEntry.summit": "a summit, at which the state may table one step of a plate",
    "StepEntry.appeal": "an ally's appeal for troops",
    "CalendarEntry.abroad": "the outside power that can be visited instead of a member",
    "ActEntry.summit": "the summit that ends the act, unless it has an appeal",
    "SummitEntry.day": "the day on which it meets",
    "CallEntry.day": "the day of the occasion",
    "AskEntry.bill": "what keeping it costs",
    "Scenario.map": "how the map is displayed",
    "Span.from": "the first day",
    "Span.to": "the last day",
    "Capacity.crises": "crises open at once",
    "Capacity.proposals": "motions before councils at once",
    "Capacity.decisions": "decisions open at once; one motion asks every member",
    "Capacity.deployments": "collective forces deployed at once",
    "Capacity.theatres": "crises fought over places at once",
    "Capacity.chronicle": "events buffered until they are read",
    "Capacity.rulings": "rulings buffered until they are read; must exceed proposals",
    "OrganisationEntry.kind": (
        "alliance or union (an attacked member can appeal to it), bloc (a military pact that counts where a "
        "charter bars other alliances), arbiter (grants mandates), forum (consultation only)"
    ),
    "SeatEntry.status": "the state's membership status on the first day",
    "CrisisEffect.kind": "the kind of crisis, which determines who is asked for what help",
    "HazardEntry.kind": "the kind of crisis to generate",
    "FrontTownEntry.name": "display name",
    "TownEntry.name": "display name",
    "PlaceEntry.kind": "the kind of place, which determines its cover, population and value",
    "ActorEntry.name": "display name",
    "ActorEntry.troops": "how well its fighters are armed and trained",
    "ActorEntry.since": "the first day on which it can fight",
    "ActorEntry.until": "the day on which it ceases to exist",
    "Capital.name": "name of the city",
    "StateEntry.name": "display name",
    "StateEntry.capital": "where distances are measured from",
    "StateEntry.goals": "goals for a player of this state, by id",
    "DisputeEntry.between": "the two states",
    "OrganisationEntry.name": "display name",
    "OrganisationEntry.appears": "first day of an organisation that does not exist from the start",
    "OrganisationEntry.members": "members on the first day, by state; `{}` is an ordinary member",
    "OrganisationEntry.charter": "its charter",
    "UnitEntry.force": "the rung that it serves; `force` is the rapid reaction force",
    "UnitEntry.name": "display name",
    "BaseEntry.name": "display name",
    "StateEntry.government": "its regime, leader and alignment on the first day, for living history",
    "EventEntry.title": "display title of the event",
    "EventEntry.at": "the day on which it happens",
    "EventEntry.after": "the event that it follows",
    "EventEntry.when": "it happens when this condition turns true (evaluated on Mondays)",
    "EventEntry.occurs": "`fixed`: it happens; `decided`: the decider may decide against it; `conditioned`: with "
    "living history, it depends on the chance of its risk",
    "EventEntry.risk": "the risk that a conditioned event is an instance of, where its `crisis` or `leader` does not say so",
    "EventEntry.explains": "series and disputes that stop following the record if the event does not happen",
    "EventEntry.decider": "the state whose decision it is",
    "EventEntry.once": "false allows it to repeat",
    "EventEntry.crisis": "the crisis that it opens",
    "EventEntry.note": "for readers of the file",
    "MeasureEntry.title": "display name",
    "ExpectEntry.title": "the claim that is tested",
    "ExpectEntry.at_least": "the lowest result that passes",
    "ExpectEntry.at_most": "the highest result that passes",
    "MapEntry.projection": "the map projection; by default albers for a northern region, and otherwise natural_earth",
    "MapEntry.pieces": "map pieces with their own name, owner or holder, by id",
    "Extent.west": "degrees, east positive",
    "Extent.south": "degrees, north positive",
    "Extent.east": "degrees, east positive",
    "Extent.north": "degrees, north positive",
    "PieceEntry.name": "display name",
    "ObjectiveEntry.title": "what the player sees",
    "CrisisEffect.aggressor": "the state behind it, if one is named",
    "Sign.states": "the signatories",
    "Exercise.host": "the host state",
    "ProposeAmendment.by": "the member that proposes it",
    "Force.kind": "which force",
    "Base.base": "the base",
    "Base.state": "the base's new status",
    "AskBase.base": "the base",
    "Pressure.kind": "what is cut, banned or given",
    "Pressure.from": "the state that applies the pressure or reward",
    "Pressure.on": "the state that receives the pressure or reward",
    "Pressure.strength": "1 is a complete cut-off of what the target depends on",
    "WarEffort.engaged": "the share of its forces committed to its own wars",
    "HookEntry.what": "what must happen",
    "RateEntry.per_year": "yearly rate",
    "War.intensity": "intensity of the fighting; derived from the attackers' `troops` if they are given",
    "War.treaty_territory": "whether it happens on the target's recognised territory",
    "Ceasefire.between": "the two states",
    "AskMandate.measure": "the force that would act",
    "Found.signatories": "the states that are asked to sign",
    "Office.office": "which office",
    "Office.to": "the state that takes it",
    "LeaderExit.how": "how the leader leaves",
    "FormUnit.unit": "the unit",
    "MoveUnit.unit": "the unit",
    "MoveUnit.to": "the new host state",
    "DisbandUnit.unit": "the unit",
    "Cede.piece": "the piece of the map",
    "Occupy.piece": "the piece of the map",
    "Cancel.event": "the event to cancel",
    "EndGame.outcome": "how it ends",
    "OptionEntry.title": "what the player sees",
    "OptionEntry.do": "effects of choosing it",
    "BaseEntry.holder": "the holder: a state or an organisation",
    "Choice.title": "the question that the player sees",
    "Choice.options": "what can be chosen, by id",
    "Vacancy.office": "which office falls vacant",
    "Recognition.by_request_of": "the state that requests it",
    "Message.text": "the text shown in the chronicle",
    "*.organisation": "the organisation",
    "*.state": "the state",
    "*.source": "where it comes from",
    "BookmarkEntry.day": "the first day of play",
    "BookmarkEntry.title": "title on the selection screen",
    "BookmarkEntry.seats": "the countries that may be governed from then on",
    "SeatStart.goals": "the seat's goals, which it pursues under any government",
    "AimEntry.title": "short title of the goal",
    "SpeakerEntry.office": "the speaker's office, which determines the portrait",
    "CardEntry.since": "first day on which it may be dealt",
    "CardEntry.until": "last day on which it may be dealt",
    "CardEntry.speaker": "who presents the card to the government",
    "CardEntry.title": "short title of the card",
    "CardEntry.text": "what has happened, and what is asked",
    "CardEntry.answers": "what the government may answer",
    "CardEntry.leave": "the outcome if the player does not answer it",
    "AnswerEntry.title": "short title of the answer",
    "AnswerEntry.costs": "its cost, paid when it is chosen",
    "AnswerEntry.works": "the outcome on success",
    "AnswerEntry.promise": "a promise made with this answer",
    "LeaveEntry.says": "text shown for the outcome, such as `The pipe whistles.`",
    "*.threat": "points added to Threat",
    "*.home": "points added to the government's domestic standing; negative to reduce it",
    "*.trust": "points added to the allies' trust; negative to reduce it",
    "*.title": "display name",
    "*.text": "the text shown",
    "*.stake": "what is at stake",
    "OutcomeEntry.says": "text shown when it falls due",
    "OutcomeEntry.threat": "points added to Threat; negative to reduce it",
    "OutcomeEntry.home": "points added to the government's domestic standing; negative to reduce it",
    "OutcomeEntry.trust": "points added to the allies' trust; negative to reduce it",
    "PromiseEntry.what": "what is promised, as text",
    "OrderEntry.kind": "the decision that the engine is asking this government for",
    "OrderEntry.option": "the answer to give, by its name in the engine",
}
"""Descriptions of the keys that fill no layout field, by `Model.key` or `*.key`."""


def meaning_of(model: type[BaseModel], key: str) -> str:
    """Return the description of a model's key, or "" if there is none."""
    field = fields_of(model)[key]
    if field.description and field.description not in SORTS:
        return field.description
    for owner in model.__mro__:
        if f"{owner.__name__}.{key}" in OWN:
            return OWN[f"{owner.__name__}.{key}"]
        for table in LAID_OUT.get(owner.__name__, ()):
            for laid_out in table.fields:
                if laid_out.name == key:
                    return re.sub(r"\s*\(?`kinds\.[A-Z_]+`\)?", "", laid_out.meaning)  # authors see no constants
    return OWN.get(f"*.{key}", "")


def models() -> list[type[BaseModel]]:
    """Return every schema model, outermost first, with the effect bodies last."""
    found: dict[type[BaseModel], None] = {}
    waiting: list[type[BaseModel]] = [Scenario]
    while waiting:
        model = waiting.pop(0)
        if model in found or issubclass(model, EffectEntry):
            continue
        found[model] = None
        for field in model.model_fields.values():
            waiting += [one for one in _models_in(field.annotation) if one not in EFFECTS]
    for body in EFFECTS:  # models nested in an effect, such as the options of a choice
        for field in body.model_fields.values():
            for one in _models_in(field.annotation):
                if one not in EFFECTS and not issubclass(one, EffectEntry):
                    found[one] = None
    return [*found, *EFFECTS]


def _models_in(annotation: Any) -> Iterator[type[BaseModel]]:
    """Yield the models that an annotation refers to."""
    if isinstance(annotation, type) and issubclass(annotation, BaseModel):
        yield annotation
    for part in get_args(annotation):
        yield from _models_in(part)
