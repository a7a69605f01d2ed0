"""Group the passages of a period by subject, without putting an effect before its cause."""

from dataclasses import replace

from sim.game.article.duplicates import clause_of
from sim.game.article.items import AUTHORED, LEADER_CHANGES
from sim.game.article.passages import PRELUDE, SOON, Passage
from sim.game.article.roster import STATUS_CHANGES
from sim.game.article.stories import Stories
from sim.game.article.wording import ROUTINE_ORDERS
from sim.rules.vocab import kinds

MILESTONES = (
    kinds.E_IN_FORCE, kinds.E_LEFT, kinds.E_NOT_RENEWED, kinds.E_EXPELLED, kinds.E_DISSOLVED, kinds.E_MERGED,
    kinds.E_SUMMIT_PASSED, kinds.E_SUMMIT_FAILED,
)  # fmt: skip
"""Kinds that change the setting of every thread. Nothing later is told before them."""
RESULTS = (*STATUS_CHANGES, kinds.E_IN_FORCE, kinds.E_AMENDED, kinds.E_PASSED, kinds.E_FAILED, kinds.E_INVITATION_DECLINED)
"""Kinds that may answer a proposal."""
PROPOSALS = frozenset({"propose", "propose_amendment", "invite", "sign", "renewal", "recognition"})
BACKGROUND = 450
"""Days within which a lone event of its thread is the background of a crisis."""
DORMANT = 1100
"""Days without an event after which a thread begins afresh."""


def by_thread(stories: Stories, passages: list[Passage]) -> list[Passage]:
    """Return a period's passages in the order of telling, each with its thread. Without threads, the order stays."""
    labelled: list[Passage] = []
    for passage in passages:
        labelled.append(replace(passage, thread=_thread(stories, passage, labelled)))
    for place, passage in enumerate(labelled):
        if (first := passage.items[0]).kind in LEADER_CHANGES and not passage.thread:  # it introduces the newcomer's first act
            passage.thread = next((one.thread for one in labelled[place:] if first.who in _deciders(one)), "")
        elif first.kind in ROUTINE_ORDERS:
            passage.thread = next((one.thread for one in labelled[place:] if stories.has_consequence(first, one.items)), "")
    lone = [run[0] for run in _runs(stories, labelled) if len(run) == len(run[0].items) == 1]
    for passage in lone:
        passage.thread = ""
    dropped = {id(one) for one in lone if len(lone) < len(labelled) and _is_stock(stories, one)}
    runs = _runs(stories, [one for one in labelled if id(one) not in dropped])
    return [passage for run in runs for passage in _with_preludes(run)]


def _is_stock(stories: Stories, passage: Passage) -> bool:
    """Return whether a passage is a recurring event that only shifted some numbers, and that no player decided."""
    item = passage.items[0]
    entry, effects = stories.script.entry(item.event), {body.key for body in stories.script.applied(item)}
    if entry is None or entry.once or passage.story is not None or stories.is_players(item) or effects != {"shift"}:
        return False
    return not any(0 < one.day - item.day <= DORMANT and item.event in stories.triggers(one) for one in stories.loose)


def _with_preludes(run: list[Passage]) -> list[Passage]:
    """Let a crisis begin with the one event of its thread that came shortly before it."""
    if len(run) > 1 and run[0].thread and run[0].story is None and run[1].is_opening and run[1].day - run[0].day <= BACKGROUND:
        return [replace(run[1], items=[*run[0].items, *run[1].items]), *run[2:]]
    return run


def _deciders(passage: Passage) -> set[int]:
    return {item.who for item in passage.items if item.kind == kinds.E_CHOSEN}


def _thread(stories: Stories, passage: Passage, earlier: list[Passage]) -> str:
    """Return a passage's thread. What the engine reports takes that of the event that led to it."""
    script, item = stories.script, passage.items[0] if passage.story is None else passage.story.opening
    is_founding = item.card is not None and item.day < stories.roster.in_force <= stories.timeline.last_day
    if earlier and (passage.is_effect or is_founding):
        return earlier[-1].thread
    awaited = script.links(item).reads & stories.timeline.scenario.clauses.keys() if item.kind == kinds.E_HAPPENED else set()
    for one in (one for one in reversed(earlier) if item.day - one.day <= SOON):
        if any(awaited & script.links(cause).writes for cause in one.items):
            return one.thread
    if item.kind in AUTHORED or passage.story is not None:
        return script.thread(item)
    if item.kind == kinds.E_GARRISON_CHANGED:
        garrison = stories.timeline.names.garrisons[item.first["subject"]]
        watching = (name for name, event in stories.timeline.scenario.events.items() if garrison in (event.when or ""))
        return max(threads := [one for one in map(script.listed_thread, watching) if one], key=threads.count, default="")
    clause = clause_of(stories, item)
    for one in reversed(earlier):
        for cause in (cause for cause in one.items if 0 <= item.day - cause.day <= PRELUDE):
            is_answer = item.kind in RESULTS and not clause and any(body.key in PROPOSALS for body in script.applied(cause))
            is_sequel = item.day - cause.day <= 1 and bool(cause.narrative) and item.kind not in LEADER_CHANGES and not clause
            if is_answer or is_sequel or clause in script.links(cause).writes:
                return one.thread
    return script.listed_thread(clause)


def _runs(stories: Stories, passages: list[Passage]) -> list[list[Passage]]:
    """Add each passage to the last run of its thread. If it must follow a later run, its own moves down or is split."""
    runs: list[list[Passage]] = []
    for passage in passages:
        place = next((at for at in reversed(range(len(runs))) if runs[at][0].thread == passage.thread), None)
        if place is None or passage.day - runs[place][-1].items[-1].day > DORMANT:
            runs.append([passage])
            continue
        later = [one for run in runs[place + 1 :] for one in run]
        if not any(_must_follow(stories, passage, one) for one in later):
            runs[place].append(passage)
        elif runs[place][0].day > stories.roster.in_force and not any(
            own.story or (own.day <= one.day and _must_follow(stories, one, own)) for own in runs[place] for one in later
        ):
            runs.append([*runs.pop(place), passage])
        else:
            runs.append([passage])
    return runs


def _is_milestone(stories: Stories, passage: Passage) -> bool:
    if any(body.key in ("leave", "dissolve") for item in passage.items for body in stories.script.applied(item)):
        return True
    return any(row["kind"] in MILESTONES for item in passage.items for row in (*item.rows, *item.covered))


def _must_follow(stories: Stories, passage: Passage, earlier: Passage) -> bool:
    """Return whether a passage would mislead if it were told before an earlier one."""
    if (
        _is_milestone(stories, passage)
        or _is_milestone(stories, earlier)
        or (passage.story is not None and not passage.is_opening)
    ):
        return True
    if passage.items[0].kind in RESULTS and not passage.thread:  # its cause is unknown
        return True
    if passage.story is not None and earlier.story is not None and passage.story.fighters & earlier.story.fighters:
        return True
    for one, other in ((passage, earlier), (earlier, passage)):
        if any(item.kind in LEADER_CHANGES and item.who in _deciders(other) for item in one.items):
            return True
    reads = {name for item in passage.items for name in stories.script.links(item).reads}
    flags = reads & stories.timeline.scenario.flags.keys()
    return any(cause.name in reads or cause.writes & flags for cause in map(stories.script.links, earlier.items))
