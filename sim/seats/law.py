"""An organisation's charter as it stands today, read from the world state so that it includes every amendment of the game."""

from collections.abc import Iterator

from sim.compiler import call
from sim.game.diplomacy.motion_view import rule_in_force
from sim.game.session import Game
from sim.game.turns.descriptions import state_name
from sim.game.turns.questions import Description
from sim.report.law import MEANING, describe_habits
from sim.report.names import UNSET_VALUES, describe_clause, display_name, sentence_case
from sim.vocab import kinds, law
from sim.world.facts import power_in
from sim.world.law import CLAUSE, procedure_clause, value_of_clause

NEEDS = {"request": "the state's request", "consent": "its consent", "mandate": "a mandate"}
SHOWN_IF_SET = ("great_powers_veto", "aggressor_barred")
"""The clauses of a procedure that `rule_in_force` does not mention."""
LEFT_OUT = ("needs", "ratification_months", "ratification_needed")
"""General clauses that are stated with the cases, or that a player cannot act on."""


def organisations(game: Game) -> list[str]:
    """Return the ids of the organisations that exist today."""
    present = game.space.world.organisations["present"]
    return [id for place, id in enumerate(game.names.organisations) if present[place]]


def charter(game: Game, organisation: str) -> Description:
    """Describe the members, voting rules, powers and general clauses of one of `organisations`."""
    place, world = game.names.organisation(organisation), game.space.world
    statuses = zip(game.names.states, world.seats["status"][place].tolist(), world.states["present"].tolist(), strict=True)
    seats = {state: kinds.SEAT_STATUSES[status] for state, status, present in statuses if present and status != kinds.OUTSIDE}
    members = [
        f"{display_name(status)}: {', '.join(state_name(game, state) for state in seats if seats[state] == status)}"
        for status in kinds.SEAT_STATUSES
        if status in seats.values()
    ]
    parts = {"votes": [*voting_rules(game, place)], "powers": [*powers(game, place)], "clauses": [*general_clauses(game, place)]}
    lines = [f"The law of the {organisation} on {game.today}."]
    if world.organisations["in_force"][place] > game.day:
        lines.append("Its treaty is not yet in force.")
    titles = ("States", "How the council votes", "What it may do (anything else is unlawful)", "Other clauses")
    for title, sentences in zip(titles, (members, *parts.values()), strict=True):
        lines += [f"{title}:", *(f"- {sentence_case(sentence)}" for sentence in sentences)]
    return Description("\n".join(lines), {"organisation": organisation, "states": seats, **parts})


def clause_value(game: Game, place: int, clause: int) -> float:
    """Return today's value of a clause of the organisation with this index."""
    return float(call(value_of_clause, game.space.world, place, clause))


def voting_rules(game: Game, place: int) -> Iterator[str]:
    """Yield each voting rule with the matters that it governs."""
    matters: dict[str, list[str]] = {}
    for matter, name in enumerate(kinds.MATTERS):
        rule, row = rule_in_force(game.space, place, matter, game.names), game.space.world.procedures[place, matter]
        more = [describe_clause(procedure_clause(matter, field), 1.0, game.names) for field in SHOWN_IF_SET if row[field]]
        more += organ_words(game, place, int(row["organ"]))
        matters.setdefault(f"{'; '.join([str(rule.text), *more])} [{rule.article}]", []).append(display_name(name))
    return (f"on {', '.join(names)}: {rule}" for rule, names in matters.items())


def organ_words(game: Game, place: int, organ: int) -> list[str]:
    """Return a phrase that names the deciding organ (counted from 1), or nothing if all members decide."""
    organs = [*game.scenario.organisations[game.names.organisations[place]].charter.organs.items()]
    if not 1 <= organ <= len(organs):
        return []
    id, entry = organs[organ - 1]
    return [f"decided by the {(entry.name or display_name(id)).removeprefix('The ')}"]


def powers(game: Game, place: int) -> Iterator[str]:
    """Yield the measures that are lawful in each case, mildest first, with their conditions."""
    world = game.space.world
    rungs = world.rungs["rung"][place].tolist()
    ladder = sorted((measure for measure, rung in enumerate(rungs) if rung), key=rungs.__getitem__)
    for case, name in enumerate(law.CASES, 1):
        power = world.powers[place, int(call(power_in, world, place, case))]
        measures = [measure for measure in ladder if int(power["measures"]) >> measure & 1]
        needs = int(world.charters["needs"][place] if power["needs"] == UNSET_VALUES["needs"] else power["needs"])
        conditions = [NEEDS[need] for bit, need in enumerate(law.NEEDS) if needs >> bit & 1]
        if name in ("coup", "atrocities", "breach"):  # a government does not ask for measures against itself
            conditions = [one for one in conditions if one != NEEDS["request"]]
        parts = [", ".join(display_name(kinds.INSTRUMENTS[measure]) for measure in measures) or "nothing"]
        if conditions and max(measures, default=0) > kinds.STATEMENT:
            parts.append(f"more than a statement needs {' and '.join(conditions)}")
        parts += organ_words(game, place, int(power["organ"]))
        yield f"{MEANING[name]}: {'; '.join(parts)} [{game.names.article(place, case, game.day)}]"


def general_clauses(game: Game, place: int) -> Iterator[str]:
    """Yield the clauses that concern no single matter or case, and the organisation's habits."""
    for number, clause in enumerate(CLAUSE):
        if "." not in clause.name and clause.name not in LEFT_OUT:
            yield describe_clause(number, clause_value(game, place, number), game.names)
    row = game.space.world.organisations[place]
    yield from describe_habits(float(row["appeal_habit"]), float(row["help_habit"]))
