"""What paired chronicles show besides their milestones: who reacts to a change, and whether anything depends on it."""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterator, Sequence
from datetime import date
from statistics import median_low
from typing import Any

import numpy as np

from sim.experiments.comparison.chain import Pair, Reaction
from sim.experiments.comparison.milestones import CRISIS, SEAT_CHANGES, Milestone, MilestoneReader
from sim.experiments.comparison.story.aftermath import aftermath
from sim.experiments.comparison.story.limits import limits_of
from sim.experiments.comparison.story.wording import reaction_text
from sim.rules.vocab import history, kinds
from sim.scenario.attack_obstacles import ATTACKS
from sim.scenario.merging.questions import words_in
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import EventEntry

Data = dict[str, Any]
REACTIONS = (kinds.E_ALARMED, kinds.E_EXIT_RESENTED, kinds.E_RESENTED, kinds.E_BASE_MISSED, kinds.E_TRADE_BANNED, kinds.E_COURTED)
CHAIN = (kinds.E_VOTE, kinds.E_ANSWERED, kinds.E_ARRIVED, kinds.E_OUTCOME, kinds.E_CHOSEN)
"""The rows that show whether a change is read. So do new crises, falls, and moves of a seat in the organisation in focus."""
NOTICED = 0.05
"""The part of its size, or at least of 1, by which the value of such a row must differ."""
USUAL = 0.15
"""The share of runs by which a reaction must be commoner after the change."""


def read_pair(seed: int, readers: Sequence[MilestoneReader], chronicles: Sequence[np.ndarray], changed: Collection[str]) -> Pair:
    """Return a pair of runs, given both scenarios' readers and chronicles, and the ids of the events that the change touches."""
    sides = [*zip(readers, chronicles, strict=True)]
    own_days = np.concatenate([rows["day"][_is_act(reader.names, rows, changed)] for reader, rows in sides])
    first, second = (_chain_rows(reader, rows[~_is_act(reader.names, rows, changed)], own_days) for reader, rows in sides)
    is_alike = len(first) == len(second) and all(np.array_equal(first[key], second[key]) for key in ("day", "kind", "who"))
    is_alike = is_alike and np.allclose(first["value"], second["value"], rtol=NOTICED, atol=NOTICED, equal_nan=True)
    before, after = (dict(_reactions(reader.names, rows)) for reader, rows in sides)
    milestones = ([*_milestones(reader, rows, changed)] for reader, rows in sides)
    return Pair(seed, next(milestones), next(milestones), not is_alike, (before, after))


def _is_act(names: Names, rows: np.ndarray, events: Collection[str]) -> np.ndarray:
    """Return which rows say that one of some events happens, or that its choice is made."""
    indices = [names.event(name) for name in events if names.knows("events", name)]
    return ((rows["kind"] == kinds.E_HAPPENED) | (rows["kind"] == kinds.E_CHOSEN)) & np.isin(rows["subject"], indices)


def _milestones(reader: MilestoneReader, rows: np.ndarray, changed: Collection[str]) -> Iterator[Milestone]:
    """Yield a run's milestones. What the chosen option of a changed event does, on a later day, is that event's own."""
    acts = rows[_is_act(reader.names, rows, changed)]
    chosen = dict(acts[acts["kind"] == kinds.E_CHOSEN][["day", "subject"]].tolist())
    for one in reader.read(rows):
        is_own = one.day in chosen and not one.event and one.row is not None and one.row.kind in reader.brings[chosen[one.day]]
        yield one._replace(event=reader.names.events[chosen[one.day]]) if is_own else one


def _chain_rows(reader: MilestoneReader, rows: np.ndarray, own_days: np.ndarray) -> np.ndarray:
    """Return the rows of a run's crises, votes, forces, falls and seats, without those that the change itself writes."""
    kind, focus = rows["kind"], reader.names.organisation(reader.start.scenario.focus)
    is_fall = (kind == kinds.E_LEADER) & np.isin(rows["detail"], (kinds.OUSTED, kinds.DEPOSED))
    is_seat = np.isin(kind, [*SEAT_CHANGES]) & (rows["organisation"] == focus)
    may_be_own = is_fall | is_seat | (kind == kinds.E_CRISIS_OPENED)
    return rows[np.isin(kind, CHAIN) | (may_be_own & ~np.isin(rows["day"], own_days))]


def _reactions(names: Names, rows: np.ndarray) -> Iterator[tuple[Reaction, int]]:
    """Yield a run's reactions with their days, the latest first."""
    is_resistance = (rows["kind"] == kinds.E_RISK_CAUSE) & (rows["detail"] == history.OF_IMPOSITION)
    for row in rows[np.isin(rows["kind"], REACTIONS) | is_resistance][::-1]:
        who, whom, subject = (names.states[row[key]] if row[key] >= 0 else "" for key in ("who", "whom", "subject"))
        organisation = names.organisations[row["organisation"]] if row["organisation"] >= 0 else ""
        yield Reaction(kinds.EVENT_KINDS[row["kind"]], whom, subject, organisation, int(row["detail"]), who), int(row["day"])


def evidence(pairs: Sequence[Pair], readers: Sequence[MilestoneReader], changed: Collection[str], chain: Sequence[Data]) -> Data:
    """Return the further keys of a scenario's explanation from which its answer is built.

    Args:
        pairs: What `read_pair` returns; there may be none.
        readers: The baseline's and the scenario's.
        changed: The ids of the events that the change touches.
        chain: The milestones that clearly differ.
    """
    before, after = (reader.start.scenario for reader in readers)
    events = before.events | after.events
    differing = {entry["event"] for entry in chain if entry["category"] == CRISIS and abs(entry["value"]) > 0.5}
    named = {name for entry in chain for name in entry["key"]}
    own = [name for name in changed if before.events.get(name) != after.events.get(name)]
    found: Data = {
        "limits": limits_of(after, own),
        "landless": [
            name
            for name, traits in zip(readers[1].names.states, readers[1].start.setting.traits, strict=False)
            if traits["is_landless"]
        ],
        "undated": sorted(name for name, event in events.items() if event.at is None and (event.crisis or name in named)),
        "minor": sorted(name for name in differing & events.keys() if _is_minor(events[name], differing - {name})),
    }
    if not pairs:
        return found
    found["aftermath"] = [*aftermath(after, own, pairs)]
    reactions = sorted(_usual_reactions(pairs), key=lambda one: (-round(one["share"], 1), one["date"]))
    gravest = {(one["kind"], one["whom"], one["who"][0]): one for one in reversed(reactions)}  # one cause for each answer
    reactions = [one for one in reactions if one in gravest.values()]
    reactions = [one | {"text": reaction_text(one, readers[1].names, "en")} for one in reactions]
    return found | {"touched": sum(pair.is_touched for pair in pairs) / len(pairs), "reactions": reactions}


def _is_minor(event: EventEntry, differing: set[str]) -> bool:
    """Return whether a crisis is only an episode of another, the sequel of one that differs too, or no attack and far away."""
    crisis = event.crisis
    is_far = crisis is not None and crisis.kind not in ATTACKS and crisis.treaty_territory is False
    return is_far or "crisis_open(" in str(event.requires) or not differing.isdisjoint({event.after, *words_in(event.requires)})


def _usual_reactions(pairs: Sequence[Pair]) -> Iterator[Data]:
    """Yield each reaction that the change makes commoner, with the states that usually share it."""
    days: dict[Reaction, list[int]] = defaultdict(list)
    before: Counter[Reaction] = Counter()
    states: dict[Reaction, Counter[str]] = defaultdict(Counter)
    for pair in pairs:
        before.update({one._replace(who="") for one in pair.reactions[0]})
        for deed, day in {one._replace(who=""): day for one, day in pair.reactions[1].items()}.items():
            days[deed].append(day)
        for one in pair.reactions[1]:
            states[one._replace(who="")][one.who] += 1
    for deed, own in sorted(days.items()):
        most = max(states[deed].values())
        if len(own) - before[deed] >= USUAL * len(pairs):
            who = sorted(state for state, count in states[deed].items() if 2 * count > most)
            yield deed._asdict() | {"who": who, "date": str(date.fromordinal(median_low(own))), "share": most / len(pairs)}
