"""Explain governments' responses to an event that had no council ruling: who appealed, who signed, which option was chosen.

A crisis that reaches no council is the most common surprise for an author: its victim is in no alliance, or does not appeal. A
government's inputs are read at the start of the day on which it decides, without affecting the run being explained.
"""

from collections.abc import Iterator
from datetime import date
from typing import Any

import numpy as np

from sim.narration.motions_of_events import effects_of
from sim.narration.sentences import line as chronicle_line
from sim.rules.compiler import call
from sim.rules.engine.run import Run
from sim.rules.judgement.appeal import judge_appeal
from sim.rules.judgement.membership import judge_invitation
from sim.rules.script.effects_organisations import why_not_taken_up
from sim.rules.script.interpreter import open_crisis_of
from sim.rules.vocab import kinds, law
from sim.rules.vocab.number_format import percent
from sim.rules.world.crises.cases import case_of, measures_in_crisis
from sim.rules.world.queries import help_on_ladder
from sim.scenario.evaluate import Expression
from sim.scenario.models.effects import unconditional
from sim.scenario.models.effects.choices import Choice
from sim.scenario.models.effects.organisations import Found, Propose
from sim.scenario.start import Start

SHOWN = 12
"""Maximum number of chronicle lines shown per crisis."""


def answers(start: Start, name: str, seed: int) -> list[str]:
    """Return lines that explain the responses to an event's last occurrence in a run, or none if it requires no decision."""
    place = start.names.event(name)
    told, _ = Run(start, seed).finish()
    day = last_occurrence(start, seed, place)
    if day is None:
        return [f"{name} did not happen in seed {seed}: article4 explain --conditions shows why"]
    run = Run(start, seed)
    _live(run, day + 1)
    lines = [*_of_motions(start, run, name), *_of_crises(start, run, place, day, told)]
    lines += _of_signatures(start, run, day, told, name)
    lines += _of_a_choice(start, run, name, day)
    return [f"{name} happened on {date.fromordinal(day)}", *(f"  {line}" for line in lines)] if lines else []


def last_occurrence(start: Start, seed: int, place: int) -> int | None:
    """Return the day on which an event last happened, or None."""
    run = Run(start, seed)
    _live(run, run.last_day + 1)
    event = run.space.world.events[place]
    return int(event["last_day"]) if event["fired"] > 0 else None


def _live(run: Run, until: int) -> None:
    """Advance the run to the start of a day."""
    for _ in run.live(until):
        pass


def _of_motions(start: Start, run: Run, name: str) -> Iterator[str]:
    """Yield the reason for each of the event's motions that the council did not take up."""
    world, names = run.space.world, start.names
    for body in effects_of(start, name):
        if not isinstance(body, Propose):
            continue
        crisis = -1 if body.crisis is None else int(call(open_crisis_of, world, names.event(body.crisis), 0))
        council = names.organisation(body.organisation)
        reason = int(call(why_not_taken_up, world, council, names.state(body.by), crisis))
        why = ""
        if reason == kinds.NOT_IN_FORCE:
            why = "its treaty is not in force"
        elif reason == kinds.NOT_A_MEMBER:
            why = f"{body.by} is not a member"
        elif reason == kinds.HEARD_ELSEWHERE:
            why = f"{names.organisations[int(world.crises[crisis].organisation)]} hears {body.crisis}"
        elif body.crisis is not None and crisis < 0:
            why = f"{body.crisis} was not open"
        if why:
            yield f"{body.organisation} did not take up the motion of {body.by}: {why}"


def _of_crises(start: Start, run: Run, place: int, day: int, told: np.ndarray) -> Iterator[str]:
    """Describe each crisis that the event opened: whom the victim could ask, whether it did, and what followed."""
    world, names = run.space.world, start.names
    for slot in range(len(world.crises)):
        crisis = world.crises[slot]
        if crisis["serial"] == 0 or crisis["event"] != place or crisis["opened"] != day:
            continue
        victim, organisation = int(crisis["target"]), int(crisis["organisation"])
        if crisis["against"]:
            yield f"{names.states[victim]} does not appeal: its government is the cause of this crisis"
        elif organisation < 0:
            seats = _seats(run, start, victim)
            yield f"{names.states[victim]} cannot appeal: it is not a member of any alliance or union in force{seats}"
        else:
            legal = int(call(help_on_ladder, world, organisation))
            chance = _chance(judge_appeal(world, run.setting, slot, legal))
            asked = names.organisations[organisation]
            yield f"{names.states[victim]} may appeal to {asked}: the probability is {percent(chance)}, based on"
            yield f"  {_weighed_in_need(world, crisis, victim, organisation)}"
            yield from _of_a_ruling(run, slot, organisation)
        of_it = [one for one in told if int(one["subject"]) == int(crisis["serial"]) and int(one["kind"]) in OF_A_CRISIS]
        yield from (chronicle_line(one, names) for one in of_it[:SHOWN])
        if len(of_it) > SHOWN:
            yield f"{len(of_it) - SHOWN} more lines: article4 run shows them"


OF_A_CRISIS = (
    kinds.E_CRISIS_OPENED, kinds.E_CRISIS_ENDED, kinds.E_APPEAL, kinds.E_NO_APPEAL, kinds.E_INADMISSIBLE, kinds.E_ESCALATED,
    kinds.E_CEASEFIRE, kinds.E_STANDOFF, kinds.E_ATTACKER_WITHDREW, kinds.E_ATTACKER_HELD,
)  # fmt: skip
"""The event kinds whose subject is a crisis's serial number."""


def _of_a_ruling(run: Run, crisis: int, organisation: int) -> Iterator[str]:
    """Name the troops that only a ruling of the council would make lawful in a crisis."""
    world = run.space.world
    lawful, claimable = call(measures_in_crisis, world, organisation, crisis)
    troops = range(kinds.PEACEKEEPERS, kinds.COLLECTIVE_DEFENCE + 1)
    barred = [kinds.INSTRUMENTS[measure].replace("_", " ") for measure in troops if (claimable & ~lawful) >> measure & 1]
    if barred:
        case = law.CASES[int(call(case_of, world, organisation, crisis)) - 1]
        yield f"its case is `{case}`: {' or '.join(barred)} would first need a ruling that it is `{law.GRAVER[case]}`"


def _seats(run: Run, start: Start, state: int) -> str:
    """Format a state's status in each alliance and union, in brackets."""
    world, found = run.space.world, []
    for index, name in enumerate(start.names.organisations):
        group = world.organisations[index]
        if int(group["kind"]) in (kinds.ALLIANCE, kinds.UNION):
            status = kinds.SEAT_STATUSES[int(world.seats["status"][index, state])]
            known = "" if group["present"] == 1 else ", does not exist yet"
            found.append(f"{name}: {status}{known}")
    return f" ({'; '.join(found)})" if found else ""


def _weighed_in_need(world: Any, crisis: Any, victim: int, organisation: int) -> str:
    """Format the quantities that determine an appeal."""
    state, seat = world.states[victim], world.seats[organisation, victim]
    credibility = float(world.organisations["credibility"][organisation])
    return (
        f"intensity {crisis['intensity']:.2f}, stability {state['stability']:.2f}, democracy {state['democracy']:.2f}, "
        f"credibility {credibility:.2f}, grievance with it {seat['grievance']:.2f}"
    )


def _of_signatures(start: Start, run: Run, day: int, told: np.ndarray, name: str) -> Iterator[str]:
    """Describe each state that the event asks to sign: whether it did, with what probability, and the main inputs."""
    bodies = [effect.body() for effect in unconditional(start.scenario.events[name].do)]
    founded = {body.organisation for body in bodies if isinstance(body, Found)}
    asked = [
        (int(one["organisation"]), int(one["state"]), int(one["deadline"]))
        for one in run.space.world.decisions
        if one["serial"] > 0 and one["kind"] == kinds.SIGN_TREATY and one["opened"] == day
        and start.names.organisations[int(one["organisation"])] in founded
    ]  # fmt: skip
    if not asked:
        return
    _live(run, asked[0][2])
    world, names = run.space.world, start.names
    for organisation, state, deadline in asked:
        chance = _chance(judge_invitation(world, run.setting, organisation, state, 0, 1 << kinds.APPLY))
        signs = any(
            int(one["kind"]) == kinds.E_SIGNED and (int(one["who"]), int(one["organisation"])) == (state, organisation)
            and int(one["day"]) == deadline
            for one in told
        )  # fmt: skip
        word = "signs" if signs else "does not sign"
        when = date.fromordinal(deadline)
        yield (
            f"{names.states[state]} {word} {names.organisations[organisation]} on {when}: the probability was "
            f"{percent(chance)}, based on"
        )
        yield f"  {membership_inputs(world, names, organisation, state)}"


def _chance(judged: Any) -> float:
    """Return the probability from a decision function's (option, probability) result."""
    return float(judged[1])


def membership_inputs(world: Any, names: Any, organisation: int, state: int) -> str:
    """Format the quantities that determine a signature."""
    group, seat = world.organisations[organisation], world.seats[organisation, state]
    found = [f"stability {world.states['stability'][state]:.2f}", f"opinion {seat['opinion']:.2f}"]
    found += [f"credibility {group['credibility']:.2f}", f"outside patron {world.states['outside_patron'][state]:.2f}"]
    leading = int(group["leading"])
    if leading >= 0 and leading != state:
        pair = world.pairs[state, leading]
        found.append(
            f"with {names.states[leading]}: affinity {pair['affinity']:.2f}, dependence {pair['dependence']:.2f}, "
            f"grievance {pair['grievance']:.2f}"
        )
    return ", ".join(found)


def _of_a_choice(start: Start, run: Run, name: str, day: int) -> Iterator[str]:
    """Describe the options of the event's choice: availability, weight, and which one was chosen."""
    choice = next((body for effect in start.scenario.events[name].do if isinstance(body := effect.body(), Choice)), None)
    place = start.names.event(name)
    if choice is None:
        return
    world = run.space.world
    found = [one for one in world.decisions if one["serial"] > 0 and one["kind"] == kinds.CHOOSE and one["subject"] == place]
    if not found:
        yield f"{choice.state} is not asked: no option was available on {date.fromordinal(day)}"
        return
    legal, deadline = int(found[0]["legal"]), int(found[0]["deadline"])
    _live(run, min(deadline, run.last_day))
    weights = [
        max(0.0, _weight(start, option.weight, run)) if legal >> number & 1 else 0.0
        for number, option in enumerate(choice.options.values())
    ]
    _live(run, min(deadline, run.last_day) + 1)
    taken = int(world.events["chosen"][place]) if deadline <= run.last_day else -1
    for number, (option, entry) in enumerate(choice.options.items()):
        if not legal >> number & 1:
            yield f"{option}: not available, because on {date.fromordinal(day)} this was false: {entry.condition}"
            continue
        share = weights[number] / sum(weights) if sum(weights) > 0 else 0.0
        chosen = f", chosen on {date.fromordinal(deadline)}" if number == taken else ""
        yield f"{option}: available, weight {weights[number]:.2f}, probability {percent(share)}{chosen}"


def _weight(start: Start, text: object, run: Run) -> float:
    """Evaluate an option's weight in the current world state."""
    return Expression(start.scenario, start.names, str(text)).using(start.setting).value(run.space.world)
