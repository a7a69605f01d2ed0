"""What turns on a council's ruling, and whether an attacker expects what the council then does."""

import textwrap
from collections.abc import Iterator
from statistics import fmean
from typing import NamedTuple

import numpy as np
import yaml
from bench.measures.figure import Figure, percent, scaled, table

from sim.rules.engine.run import Run
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.scenario.build import Start, build
from sim.scenario.load import load_text

SEPTEMBER = "armenia_sept_2022"
MAJORITY = {
    "majority": {
        "at": "1992-05-16",
        "do": [{"amend": {"organisation": "CSTO", "set": {"votes": {"use_of_force": {"rule": "majority"}}}}}],
    }
}
NO_INVASION = {"ukraine_2022": {"requires": "false"}}
HINDSIGHT = ("moscow_yerevan_2018", "minsk_baku_2018", "minsk_yerevan_2018", "moscow_baku_2022")
WORLDS = {
    "As recorded": {},
    "No invasion of Ukraine": NO_INVASION,
    "No invasion, and no Russian pact with Azerbaijan": NO_INVASION | {"moscow_baku_2022": {"requires": "false"}},
}
SHARES = ("Azerbaijan attacks", "The council calls it an attack", "CSTO troops come")
YEAR = 365
PAGE_WIDTH = 130


def variant(events: dict, **options) -> Start:
    """Build the real timeline with some events added or changed."""
    document = {"format": 3, "id": "variant", "title": "A variant", "extends": "real-timeline", "events": events}
    return build(load_text(yaml.safe_dump(document)), **options)


def september(start: Start, runs: int, skipped: int = 0) -> tuple[float, ...]:
    """Return the share of runs with the attack; in those, of upheld claims, and of allied, any, bought and expected troops."""
    event, upheld, expected, sent, helped, bought = start.names.event(SEPTEMBER), [], [], [], [], []
    for seed in range(skipped + 1, skipped + runs + 1):
        run = Run(start, seed)
        rows, rulings = run.finish()
        if not run.space.world.events["fired"][event]:
            continue
        beliefs = rows["value"][(rows["kind"] == kinds.E_HELP_EXPECTED) & (rows["subject"] == event)]
        expected.append(float(beliefs[0]) if len(beliefs) else 0.0)
        upheld += [one.ruling.verdict == kinds.ADOPTED for one in rulings if one.ruling.event == event and one.ruling.claim]
        later = rows[(rows["whom"] == start.names.state("ARM")) & (rows["day"] >= run.space.world.events["last_day"][event])]
        sent.append(bool((later["kind"] == kinds.E_ARRIVED).any()))
        helped.append(sent[-1] or bool(((later["kind"] == kinds.E_TROOPS_SENT) & (later["organisation"] >= 0)).any()))
        bought.append(bool(((rows["kind"] == kinds.E_HELP_BOUGHT) & (rows["who"] == start.names.state("ARM"))).any()))
    return len(sent) / runs, *(fmean(values or [0.0]) for values in (upheld, sent, helped, bought, expected))


def measure_september(runs: int) -> Figure:
    """Compare consensus with a majority in September 2022, in three worlds."""
    rows = [
        [title, rule, *map(percent, september(variant(events | change), runs))]
        for title, events in WORLDS.items()
        for rule, change in (("Consensus", {}), ("Majority", MAJORITY))
    ]
    head = ["World", "Rule", *SHARES, "CSTO or Russian troops come", "Armenia pays Russia", "Azerbaijan expects troops"]
    return Figure(
        table(head, rows),
        f"{runs:,} runs of each. The council's answer is a share of its rulings, and troops are a share of the attacks.",
    )


def measure_headline(scale: float) -> dict[str, Figure]:
    """Return the study's finding on Armenia in 2022, and the same comparison without the inputs chosen in hindsight."""
    runs, without = scaled(1000, scale), {name: {"requires": "false"} for name in HINDSIGHT}
    at_war, veto, no_veto = (september(variant(events), runs) for events in (MAJORITY, NO_INVASION, NO_INVASION | MAJORITY))
    plain = {rule: september(variant(without | change), runs) for rule, change in (("Consensus", {}), ("Majority", MAJORITY))}
    text = (
        "When Azerbaijan attacks, a council that votes by majority sends troops in "
        f"{100 * at_war[2]:.1f} % of cases. Without the war in Ukraine it does so in {percent(no_veto[2])}, against "
        f"{percent(veto[2])} with the veto. But a willing Russia also comes alone: counting its own troops, Armenia gets help in "
        f"{percent(no_veto[3])} against {percent(veto[3])}. All this assumes, with hindsight, that Russia and Belarus had turned "
        f"from Armenia towards Azerbaijan. Without that assumption, the first figure is {percent(plain['Majority'][2])}."
    )
    text = textwrap.fill(text.replace(" %", "\0%"), PAGE_WIDTH).replace("\0", " ")  # keeps a number with its sign
    rows = [[rule, *map(percent, shares[:3])] for rule, shares in plain.items()]
    method = f"{runs:,} runs of each version of history."
    return {"headline-claim": Figure(text, method), "without-hindsight": Figure(table(["Rule", *SHARES], rows), method)}


class Aftermath(NamedTuple):
    """A crisis a year after its ruling."""

    land: int
    """0 if the target holds its land, 1 if the challenger holds some, 2 if the target has ceded it."""
    has_fallen: bool
    """Whether the target's leader was ousted. The day is left out, because it follows the length of the council's debate."""
    troops: bool


def aftermath(run: Run, serial: int, choice: int, is_disarmed: bool) -> Aftermath:
    """Make all members cast one vote on the ruling that is due today, and simulate a year. This advances `run`."""
    world = run.space.world
    motion = world.proposals[world.proposals["serial"] == serial][0]
    world.decisions["option"][(world.decisions["kind"] == kinds.VOTE) & (world.decisions["subject"] == serial)] = choice
    if is_disarmed:
        allies = np.isin(world.seats["status"][motion["organisation"]], kinds.IN)
        allies[motion["target"]] = False
        world.states["at_home_since"][allies] = run.day
    rows = np.concatenate([part.events for part in run.live(min(run.day + YEAR, run.last_day + 1))])
    own = rows[rows["subject"] == motion["crisis"]]
    outcomes, fights = own["detail"][own["kind"] == kinds.E_OUTCOME], world.theatres["crisis"] == motion["crisis"]
    land = int((world.theatre_places["status"][fights] == words.LOST)[world.theatre_places["worth"][fights] > 0].any())
    if len(outcomes):
        land = {words.FROZEN_LINE: 1, words.TERRITORY_LOST: 2}.get(int(outcomes[0]), 0)
    has_troops = bool(((rows["kind"] == kinds.E_ARRIVED) & (rows["whom"] == motion["target"])).any())
    exits = rows["detail"][(rows["kind"] == kinds.E_LEADER) & (rows["who"] == motion["target"])]
    return Aftermath(land, bool(np.isin(exits, (kinds.OUSTED, kinds.DEPOSED)).any()), has_troops)


def forced_pairs(start: Start, runs: int, event: int | None) -> Iterator[tuple[int, dict[bool, tuple[Aftermath, Aftermath]]]]:
    """Yield the kind of crisis for each ruling, with its (upheld, rejected) aftermaths by whether the allies are disarmed."""
    for seed in range(1, runs + 1):
        for ruling, _ in Run(start, seed).finish()[1]:
            if not ruling.claim or ruling.verdict == kinds.NO_VERDICT or event not in (None, ruling.event):
                continue
            run = Run(start, seed)
            for _ in run.live(int(ruling.day)):
                pass
            morning, pairs = run.space.buffer.copy(), {}
            for is_disarmed in (False, True):
                arms = []
                for choice in (kinds.YES, kinds.NO):
                    np.copyto(run.space.buffer, morning)
                    arms.append(aftermath(run, int(ruling.serial), choice, is_disarmed))
                pairs[is_disarmed] = tuple(arms)
            yield int(ruling.crisis_kind), pairs


def forced_row(title: str, pairs: list[dict[bool, tuple[Aftermath, Aftermath]]]) -> list[object]:
    """Summarise pairs of forced rulings."""
    armed, disarmed = [one[False] for one in pairs], [one[True] for one in pairs]
    shares = [
        [upheld.troops for upheld, _ in armed],
        [upheld[:2] != rejected[:2] for upheld, rejected in armed],
        [upheld[:2] != rejected[:2] for upheld, rejected in disarmed],
    ]
    return [title, len(pairs), *(percent(fmean(values or [0.0])) for values in shares)]


def measure_forced(runs: int) -> Figure:
    """Force each ruling both ways, in September 2022 and in free history."""
    recorded, free = variant({}), list(forced_pairs(variant({}, crises="drawn"), runs, None))
    wars = (kinds.AGGRESSION, kinds.BORDER_CLASH)
    rows = [
        forced_row("Armenia, September 2022", [one for _, one in forced_pairs(recorded, runs, recorded.names.event(SEPTEMBER))]),
        forced_row("All generated crises", [one for _, one in free]),
        forced_row("Generated attacks", [one for kind, one in free if kind in wars]),
        forced_row("Generated fighting at home", [one for kind, one in free if kind not in wars]),
    ]
    head = ["Rulings", "Pairs", "Troops arrive if upheld", "Land or government differs", "The same if no ally may send troops"]
    return Figure(
        table(head, rows),
        f"Every ruling of {runs:,} runs is upheld in one copy of the world and rejected in another. The members vote on troops "
        "as usual. Land and government are compared a year later.",
    )


def measure_rulings(scale: float) -> dict[str, Figure]:
    """Measure the figures of the page on rulings."""
    return {"september-2022": measure_september(scaled(1000, scale)), "forced-rulings": measure_forced(scaled(400, scale))}
