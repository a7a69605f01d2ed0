"""Whether an alliance's guarantee works: an invaded member appeals, and troops come."""

from statistics import fmean
from typing import NamedTuple

from bench.measures.figure import Figure, percent, scaled, table

from sim.rules.engine.run import Run
from sim.rules.vocab import kinds
from sim.scenario.build import Start, build
from sim.scenario.load import load_text

ADOPTED = (kinds.ADOPTED, kinds.ADOPTED_LIMITED)


class Guarantee(NamedTuple):
    """An attack on a member, in a variant of a shipped scenario."""

    title: str
    parent: str
    change: str
    event: str
    alliance: str


def join_nato(state: str, day: str) -> str:
    """Return the YAML of a state's accession to NATO."""
    return f"events: {{accession: {{at: {day}, do: [{{join: {{organisation: NATO, state: {state}}}}}]}}}}"


GUARANTEES = (
    Guarantee("Crimea, Ukraine in NATO from 1997", "real-timeline", join_nato("UKR", "1997-07-09"), "crimea_2014", "NATO"),
    Guarantee("Crimea, Ukraine in NATO from 2008", "real-timeline", join_nato("UKR", "2008-04-03"), "crimea_2014", "NATO"),
    Guarantee(
        "August 2008, Georgia in NATO from 2004", "nato-georgia-armenia", join_nato("GEO", "2004-06-27"),
        "georgia_attacked_2008", "NATO",
    ),
    Guarantee(
        "Manchuria, Siberia calls on its allies", "siberia", "choices: {guarantee: everywhere, manchuria: invoke}",
        "manchurian-war", "CSTO",
    ),
)  # fmt: skip


class Shares(NamedTuple):
    """The share of runs with the attack, and the shares of those attacks with each response."""

    attacked: float
    appealed: float
    granted: float
    arrived: float
    withdrew: float


def build_guarantee(guarantee: Guarantee) -> Start:
    """Build the variant of a guarantee."""
    return build(load_text(f"format: 3\nid: guarantee\ntitle: Guarantee\nextends: {guarantee.parent}\n{guarantee.change}\n"))


def count_responses(guarantee: Guarantee, runs: int) -> Shares:
    """Run a guarantee's variant with the seeds from 1, and count how the alliance answered the attack."""
    start = build_guarantee(guarantee)
    event, alliance, responses = start.names.event(guarantee.event), start.names.organisation(guarantee.alliance), []
    for seed in range(1, runs + 1):
        run = Run(start, seed)
        rows, rulings = run.finish()
        state = run.space.world.events[event]
        if not state["fired"]:
            continue
        opened = rows[(rows["kind"] == kinds.E_CRISIS_OPENED) & (rows["subject"] == state["crisis"])][0]
        ended = rows["day"][(rows["kind"] == kinds.E_CRISIS_ENDED) & (rows["subject"] == opened["subject"])]
        own = rows[(rows["day"] >= opened["day"]) & (rows["day"] <= min(ended, default=run.last_day))]
        own = own[own["organisation"] == alliance]
        answers = [one.ruling for one in rulings if one.ruling.event == event and one.ruling.organisation == alliance]
        responses.append((
            ((own["kind"] == kinds.E_APPEAL) & (own["subject"] == opened["subject"])).any(),
            any(one.verdict in ADOPTED and one.instrument >= kinds.PEACEKEEPERS for one in answers),
            ((own["kind"] == kinds.E_ARRIVED) & (own["whom"] == opened["who"])).any(),
            ((own["kind"] == kinds.E_ATTACKER_WITHDREW) & (own["subject"] == opened["subject"])).any(),
        ))  # fmt: skip
    return Shares(len(responses) / runs, *(map(fmean, zip(*responses, strict=True)) if responses else (0.0,) * 4))


def measure_guarantees(scale: float) -> dict[str, Figure]:
    """Measure the figure `guarantees`."""
    runs = scaled(400, scale)
    rows = [[one.title, *map(percent, count_responses(one, runs))] for one in GUARANTEES]
    head = ["Attack", "Happens", "Target appeals", "Troops granted", "Troops arrive", "Attacker withdraws"]
    return {"guarantees": Figure(table(head, rows), f"{runs:,} runs of each. The last four columns are shares of the attacks.")}
