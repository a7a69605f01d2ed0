"""Measure what a vote for troops changes in the crisis of each shipped start.

The crisis of a start is the first fight of its period, a border clash aside, for which a force can be raised and whose target is
a playable state; of those that are open on its first day, the newest. Failing that, it is the first whose target is a member of
the alliance. On its first morning, the council adopts the force that fits the crisis in one arm, and refuses it in the other. The
law is not consulted, since the question is what troops would change. The whole model then runs to the end of the start's period,
with the same seeds in both arms: members decide on their contingents. The fight is released from its recorded end in both arms,
as it is once a player gives an order in it; otherwise a certainty of the script would be compared with a chance of the model.
"""

from collections.abc import Iterator
from typing import NamedTuple

import numpy as np
from bench.measures.figure import Figure, mean_difference, percent, scaled
from bench.measures.figure import table as markdown_table

from sim.charter.appeals import conclude, table
from sim.charter.contributions import deploy
from sim.compiler import call
from sim.engine.day import OF_NOBODY, TO_BE_DRAINED, begin_if_new, simulate_until
from sim.game.core.bookmarks import HOUR, begun_at
from sim.game.forecasting.crisis_outcomes import STILL_HIDDEN
from sim.game.forecasting.hidden_information import seeds_of
from sim.hindcast.questions import world_with
from sim.orders.troop_orders import theatre_of
from sim.scenario.build import Start, build
from sim.scenario.reader.discovery import shipped
from sim.theatre.recorded_end import open_end
from sim.theatre.setup import hide
from sim.vocab import kinds
from sim.vocab import theatre as words
from sim.world.buffer import StateBuffer
from sim.world.layout import Setting
from sim.world.pools import close_decision, free_proposal

TARGET = 20.0
"""The difference, in percentage points of one ending, from which a vote counts as deciding the fight."""
STRONGEST = {kinds.AGGRESSION: kinds.COLLECTIVE_DEFENCE, kinds.UNREST: kinds.PEACEKEEPERS}
"""The strongest force that fits a kind of crisis, where that is not the rapid reaction force."""
NEVER_AGAIN = 99
"""A count of appeals after which the target does not ask again, so that a refusal stands."""


class Case(NamedTuple):
    space: StateBuffer
    crisis: int
    """The index of the crisis."""


def run_until(space: StateBuffer, setting: Setting, day: int) -> None:
    now, why = space.world.now, TO_BE_DRAINED
    while why == TO_BE_DRAINED:
        why = simulate_until(space.world, setting, day, OF_NOBODY)
        now["chronicle_drained"], now["rulings_drained"] = now["chronicle_written"], now["rulings_written"]


def starts() -> Iterator[tuple[str, Start]]:
    """Yield each shipped bookmark once, from the scenario that defines it."""
    built = {world: build(world_with(world, None, ())) for world in shipped()}
    seen = set()
    for world in sorted(built, key=lambda world: world != "real-timeline"):
        for name in built[world].scenario.bookmarks:
            if name not in seen:
                seen.add(name)
                yield name, begun_at(built[world], world, name, HOUR)


def crisis_of(start: Start, name: str) -> Case | None:
    """Return the world on the first morning of the start's crisis, or None if its period has no fight."""
    space, bookmark, fallback = start.space.fork(), start.scenario.bookmarks[name], None
    world, seats = space.world, {start.names.state(seat) for seat in bookmark.seats}
    begin_if_new(world, start.setting)
    for day in range(bookmark.day.toordinal(), bookmark.until.toordinal()):
        run_until(space, start.setting, day)
        crises = world.crises
        fights = np.flatnonzero((crises["stage"] == kinds.CRISIS_OPEN) & (crises["theatre"] >= 0))
        for index in sorted(fights, key=lambda index: -crises["opened"][index]):
            target = int(crises["target"][index])
            if crises["kind"][index] == kinds.BORDER_CLASH or crises["granted"][index] >= kinds.PEACEKEEPERS:
                continue
            if force_for(Case(space, int(index)), start.setting) is None:
                continue
            if target in seats:
                return Case(space.fork(), int(index))
            if fallback is None and world.seats["status"][world.now["focus"][0], target] in kinds.IN:
                fallback = Case(space.fork(), int(index))
    return fallback


def answer(case: Case, space: StateBuffer, setting: Setting, force: int, is_granted: bool) -> None:
    """Replace whatever is pending in the crisis by the council's final answer to a request for a kind of force."""
    world, focus = space.world, int(space.world.now["focus"][0])
    crisis = world.crises[case.crisis]
    crisis.organisation, crisis.appeal, crisis.sought, crisis.appeals = focus, kinds.APPEAL_ASKED, force, NEVER_AGAIN
    call(table, world, case.crisis, focus, force, int(world.now["day"][0]), 0)
    motions = np.flatnonzero((world.proposals["serial"] > 0) & (world.proposals["crisis"] == crisis.serial))
    subjects = [crisis.serial, *world.proposals["serial"][motions]]
    for question in np.flatnonzero((world.decisions["serial"] > 0) & np.isin(world.decisions["subject"], subjects)):
        call(close_decision, world, int(question))
    call(conclude, world, case.crisis, force if is_granted else kinds.STATEMENT)
    if is_granted:
        motion = int(motions[world.proposals["serial"][motions].argmax()])
        world.proposals["verdict"][motion], world.votes["choice"][motion] = kinds.ADOPTED, kinds.YES
        call(deploy, world, setting, motion, case.crisis)
    for motion in motions:
        call(free_proposal, world, int(motion))


def force_for(case: Case, setting: Setting) -> int | None:
    """Return the strongest kind of force that fits the crisis and for which any member can be asked, or None."""
    strongest = STRONGEST.get(int(case.space.world.crises["kind"][case.crisis]), kinds.RAPID_REACTION_FORCE)
    for force in range(strongest, kinds.PEACEKEEPERS - 1, -1):
        space = case.space.fork()
        answer(case, space, setting, force, True)
        if space.world.crises["granted"][case.crisis] == force:
            return force
    return None


def endings(case: Case, setting: Setting, force: int, is_granted: bool, runs: int) -> tuple[np.ndarray, float]:
    """Return the outcome of the crisis for each seed, as an index into `OUTCOMES`, and the mean number of dead."""
    found, dead, space = np.zeros(runs, int), 0.0, case.space.fork()
    world, serial = space.world, int(case.space.world.crises["serial"][case.crisis])
    row, last = theatre_of(case.space, serial), int(world.now["last_day"][0])
    for run, seed in enumerate(seeds_of(32, runs)):
        np.copyto(space.buffer, case.space.buffer)
        world.now["seed"] = seed
        call(hide, world, setting, row, np.uint64(seed), STILL_HIDDEN)
        call(open_end, world, world.crises[case.crisis])
        answer(case, space, setting, force, is_granted)
        while world.theatres["crisis"][row] == serial and world.now["day"][0] <= last and not world.now["fault"][0]:
            run_until(space, setting, max(int(world.now["day"][0]), min(last, int(world.theatres["next_turn"][row]))) + 1)
        found[run] = world.theatres["outcome"][row]
        dead += float(world.theatres["dead"][row] + world.theatres["civilians"][row]) / runs
    return found, dead


def measure_deployment(scale: float) -> dict[str, Figure]:
    """Grant and refuse troops in each start's crisis, and report the outcome that this moves most."""
    runs, rows, decided = scaled(60, scale), [], 0
    for name, start in starts():
        case = crisis_of(start, name)
        if case is None:
            rows.append((f"`{name}`", "No fight for which a force can be raised", *[""] * 5))
            continue
        force = force_for(case, start.setting)
        assert force is not None
        (granted, dead), (refused, dead_alone) = (endings(case, start.setting, force, arm, runs) for arm in (True, False))
        changes = {end: 100.0 * ((granted == end).astype(int) - (refused == end)) for end in range(1, len(words.OUTCOMES))}
        end = max(changes, key=lambda end: abs(changes[end].mean()))
        decided += abs(changes[end].mean()) >= TARGET
        rows.append(
            (
                f"`{name}`", words.OUTCOMES[end].replace("_", " ").capitalize(), percent(np.mean(granted == end)),
                percent(np.mean(refused == end)), mean_difference(changes[end].tolist()), f"{dead:,.0f}", f"{dead_alone:,.0f}",
            )
        )  # fmt: skip
    head = ("Start", "Outcome moved most", "With troops", "Without", "Points", "Dead with troops", "Without")
    summary = f"Troops move an outcome by at least {TARGET:.0f} points in {decided} of {len(rows)} starts."
    return {"deployment": Figure(f"{markdown_table(head, rows)}\n{summary}", f"{runs} runs of each arm; 95 % intervals.")}
