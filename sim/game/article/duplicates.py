"""Tell each fact once. Where an author's clause and the engine report the same change, the author's words stay."""

from dataclasses import replace

from sim.game.article.items import AUTHORED, Item
from sim.game.article.stories import Stories
from sim.narration.names import FIRST_DECLARED
from sim.rules.vocab import kinds

CAUSED_BY = {
    kinds.E_LEFT: {"leave"}, kinds.E_JOINED: {"join"}, kinds.E_SPLIT: {"split"}, kinds.E_MERGED: {"merge"},
    kinds.E_LAND: {"occupy", "cede"}, kinds.E_GARRISON_CHANGED: {"garrison"}, kinds.E_SECRETARY: {"office"},
}  # fmt: skip
"""For each kind, the effects whose narrative is taken to report it."""
NOTICED = 14
"""Days within which an event that waits for a change reports that change."""
RATIFIED = 366
"""Days within which a newcomer's signature and its ratification are one accession."""


def clause_of(stories: Stories, item: Item) -> str:
    """Return the id of the scenario's own clause that an amendment or a failed vote is about, or ""."""
    clause = int(item.first["detail"]) if item.kind == kinds.E_AMENDED else -1
    if item.kind == kinds.E_FAILED and (vote := stories.collector.rulings.get(int(item.first["subject"]))) is not None:
        clause = int(vote.ruling.subject) if vote.ruling.matter == kinds.AMENDMENT else -1
    return stories.timeline.names.clauses[clause - FIRST_DECLARED] if clause >= FIRST_DECLARED else ""


def without_duplicates(stories: Stories, items: list[Item]) -> list[Item]:
    """Return the items without those that another one reports. That one then cites their rows."""
    kept = [replace(item, covered=[]) for item in items]
    for item in [one for one in kept if one.kind not in AUTHORED]:
        if (other := next((one for one in kept if one is not item and _covers(stories, one, item)), None)) is not None:
            other.covered += [*item.rows, *item.covered]
            kept = [one for one in kept if one is not item]
    return kept


def _covers(stories: Stories, other: Item, item: Item) -> bool:
    """Return whether the sentence of `other` says what that of `item` would."""
    timeline, gap = stories.timeline, other.day - item.day
    if item.kind == kinds.E_SIGNED and other.kind == kinds.E_JOINED:
        return item.day > stories.roster.in_force and 0 <= gap <= RATIFIED and set(item.states) <= set(other.states)
    if not other.narrative or not 0 <= gap <= NOTICED or (entry := stories.script.entry(other.event)) is None:
        return False
    awaited = (entry.when or "") if other.kind == kinds.E_HAPPENED else ""
    if item.kind == kinds.E_AMENDED:
        return f"variable({clause_of(stories, item)}) == {int(item.first['value'])}" in awaited
    if item.kind == kinds.E_JOINED and awaited.startswith(f"member({timeline.names.states[item.who]}, {timeline.subject})"):
        return len(item.states) == 1
    effects = {body.key for body in stories.script.applied(other)}
    if not effects & CAUSED_BY.get(item.kind, set()):
        return False
    if item.kind == kinds.E_LEFT and effects & {"sign", "join"}:  # its narrative is about the new allegiance
        return False
    is_named = set(item.states) <= {other.who, *stories.script.states_in(stories.script.links(other).writes)}
    return is_named and (item.kind == kinds.E_LAND or (gap == 0 and other.kind == kinds.E_CHOSEN))
