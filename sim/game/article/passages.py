"""Order the items of the history: by date, with each crisis in one piece and each effect after its cause."""

from collections import Counter
from dataclasses import dataclass, replace
from datetime import date

from sim.game.article.crises import AFTERMATH, OF_AN_EXPEDITION, Story
from sim.game.article.duplicates import without_duplicates
from sim.game.article.items import AUTHORED, LEADER_CHANGES, Item
from sim.game.article.stories import NEW_MAP, Stories
from sim.narration.front_captures import CAPTURES
from sim.narration.matters import TOGETHER
from sim.rules.vocab import deals, kinds

ORDER = {kinds.E_APPEAL: -2, kinds.E_DEAL: 1, kinds.E_OUTCOME: 2, kinds.E_GONE: 4} | dict.fromkeys(AFTERMATH, 3)
"""The order of a day's items in a crisis: the force before the price paid for it, and the outcome before its consequences."""
SOON = 31
"""Days within which an event is moved up to the one that set it off, past unrelated events."""
PRELUDE = 120
"""Days within which the decision that led to a crisis begins its paragraph."""
ECHO = 1500
"""Days within which the same decision in other states is told together with the first."""
WAVE = 400
"""The same for states that join or appear, and for garrisons that change sides."""
LATE_WITHDRAWAL = 200
"""Days after the rest of a crisis from which the end of its force is left to the table of operations."""
MOST_TELLINGS = 2
LASTING = frozenset({"propose_clause", "leave", "leader_exit", "crisis"})
"""Effects whose results are told, so that their event is told each time too."""
WINDING_UP = 90
"""Days after an organisation's end that still belong to its history."""
NAMED_CONFLICT = 100.0
"""Deaths from which a conflict gets a heading, can name a period, and is told after the organisation's end."""


@dataclass
class Passage:
    """Items that are told without interruption: an event with its immediate effects, or a stretch of a crisis."""

    items: list[Item]
    story: Story | None = None
    is_opening: bool = False
    """Whether the crisis begins in it."""
    is_closing: bool = False
    is_effect: bool = False
    """Whether the passage before it set it off."""
    thread: str = ""

    @property
    def day(self) -> int:
        """The day on which it begins."""
        return self.items[0].day


def last_day_told(stories: Stories) -> int:
    """Return the last day of the organisation's own history. What follows is its aftermath."""
    end, last = stories.roster.dissolution, stories.timeline.last_day
    return last if end is None else min(last, int(end["day"]) + WINDING_UP)


def passages(stories: Stories) -> list[Passage]:
    """Return the whole history in the order of telling."""
    end = last_day_told(stories)
    loose = [item for item in stories.loose if item.day <= end or item.kind in NEW_MAP or stories.is_players(item)]
    loose = _without_repeats(stories, loose)
    loose += _without_shuttling([one for one in stories.orders if stories.has_consequence(one, loose)])
    loose.sort(key=lambda item: (item.day, item.serial))
    told = [story for story in stories.told if story.record.day <= end or story.record.dead >= NAMED_CONFLICT]
    found = [*_of_loose_items(stories, loose), *(one for story in told for one in _of_story(stories, story, loose))]
    found.sort(key=lambda one: (one.day, one.items[0].serial))
    return _with_effects_moved_up(stories, found)


def _is_same_change(earlier: Item, item: Item) -> bool:
    """Return whether one sentence can tell two items: the same step by several states, or garrisons that change hands."""
    if earlier.kind != item.kind or item.kind in AUTHORED or item.matter.appeal or earlier.matter.appeal:
        return False
    if item.kind in TOGETHER:
        is_same_month = len({date.fromordinal(one.day).replace(day=1) for one in (earlier, item)}) == 1
        is_close = item.day == earlier.day or (item.kind == kinds.E_SIGNED and is_same_month)
        return is_close and earlier.first["organisation"] == item.first["organisation"]
    if item.kind in OF_AN_EXPEDITION:
        return (
            item.day - earlier.day <= (SOON if item.kind == kinds.E_TROOPS_RETURNED else 0)
            and earlier.first["whom"] == item.first["whom"]
            and earlier.first["detail"] == item.first["detail"]
        )
    if item.kind == kinds.E_DEAL:
        is_for_troops = all(one.first["detail"] % deals.TERM_BASE == deals.TROOPS for one in (earlier, item))
        is_for_votes = earlier.is_bought_vote and item.is_bought_vote and item.day - earlier.day <= SOON
        return item.who == earlier.who and (is_for_votes or (is_for_troops and item.day == earlier.day))
    shared = {kinds.E_GARRISON_CHANGED: ("whom", "who"), kinds.E_AMENDED: ("organisation",)}
    sides = shared.get(item.kind, ())
    return item.day == earlier.day and any(all(row[side] == item.first[side] for row in earlier.rows) for side in sides)


def _merged(items: list[Item]) -> list[Item]:
    found: list[Item] = []
    for item in items:
        place = next((at for at in reversed(range(len(found))) if _is_same_change(found[at], item)), None)
        if item.kind in CAPTURES and found and found[-1].kind == item.kind:  # an advance takes one sentence
            place = len(found) - 1
        if place is not None:
            found[place] = replace(found[place], rows=[*found[place].rows, *item.rows])
        else:
            found.append(item)
    return found


def _without_shuttling(orders: list[Item]) -> list[Item]:
    """Drop the orders that are soon given again. Convoys and money are moved back and forth from month to month."""
    return [
        order for place, order in enumerate(orders)
        if not any(one.kind == order.kind and one.day - order.day <= PRELUDE for one in orders[place + 1 :])
    ]  # fmt: skip


def _without_repeats(stories: Stories, items: list[Item]) -> list[Item]:
    """Tell a recurring event once. It is told again only if a player decided it, or if it set off something new."""
    found, times = list[Item](), Counter[tuple[str, int]]()
    last_told: dict[str, Item] = {}
    for place, item in enumerate(items):
        if not item.narrative:
            found.append(item)
            continue
        key, earlier = (item.narrative, item.who), last_told.get(item.narrative)
        times[key] += 1
        is_echo = earlier is not None and item.day - earlier.day <= ECHO and times[key] == 1 and item.kind == kinds.E_CHOSEN
        later = (one for one in items[place + 1 :] if one.day - item.day <= PRELUDE and not times[one.narrative, one.who])
        is_cause = item.event >= 0 and any(item.event in stories.triggers(one) for one in later)
        is_cause = is_cause or _is_needed(stories, item, found, items[place + 1 :])
        if earlier is not None and is_echo and not is_cause and not stories.is_players(item):
            earlier.echoes.append(item)
        elif times[key] == 1 or is_cause or (stories.is_players(item) and times[key] <= MOST_TELLINGS):
            last_told[item.narrative] = replace(item, echoes=[], is_repeat=times[key] > 1)
            found.append(last_told[item.narrative])
    return _with_waves_joined(stories, _merged(without_duplicates(stories, found)))


def _is_needed(stories: Stories, item: Item, told: list[Item], later: list[Item]) -> bool:
    """Return whether an event has a lasting effect, sets the scene for one that has, or undoes a repeat that was told."""
    script, own = stories.script, stories.script.links(item)
    flags = own.writes & stories.timeline.scenario.flags.keys()
    sequels = (one for one in later if one.day - item.day <= SOON and flags & script.links(one).reads)
    if any(body.key in LASTING for one in (item, *sequels) for body in script.applied(one)):
        return True
    undone = next((one for one in reversed(told) if flags & own.reads & script.links(one).writes), None)
    return undone is not None and undone.is_repeat and undone.event != item.event


def _with_waves_joined(stories: Stories, items: list[Item]) -> list[Item]:
    """Tell as one development the states that join or appear, or the garrisons that change sides, within a year or so."""
    found, firsts = list[Item](), dict[tuple[int, ...], Item]()
    for item in items:
        if item.kind in (kinds.E_JOINED, kinds.E_APPEARED):
            wave = (item.kind, int(item.first["subject"]) if item.kind == kinds.E_JOINED else 0)
        elif item.kind == kinds.E_GARRISON_CHANGED and stories.wording.is_defection(item):
            wave = (item.kind, int(item.first["whom"]))
        else:
            found.append(item)
            continue
        if wave in firsts and item.day - firsts[wave].day <= WAVE:
            firsts[wave].echoes.append(item)
        else:
            firsts[wave] = replace(item, echoes=[])
            found.append(firsts[wave])
    return found


def _is_unprompted(stories: Stories, before: Passage, item: Item) -> bool:
    """Return whether garrisons change sides for a reason other than the passage before."""
    effects = {body.key for one in before.items for body in stories.script.applied(one)}
    return item.kind == kinds.E_GARRISON_CHANGED and stories.wording.is_defection(item) and not effects & {"garrison", "leave"}


def _of_loose_items(stories: Stories, items: list[Item]) -> list[Passage]:
    found: list[Passage] = []
    for item in items:
        if (
            found
            and item.kind not in (*AUTHORED, kinds.E_FAILED)
            and not _is_unprompted(stories, found[-1], item)
            and found[-1].day == item.day
        ):
            found[-1].items.append(item)
        else:
            found.append(Passage([item]))
    return found


def _items_of_story(story: Story) -> list[Item]:
    """Return the items of a crisis in order, without what would repeat or trail after it."""
    found: list[Item] = []
    is_asked = any(item.kind == kinds.E_APPEAL for item in story.items)
    for item in _merged(sorted(story.items, key=lambda item: (item.day, -1 if item.is_bought_vote else ORDER.get(item.kind, 0)))):
        same = next((one for one in found if _signature(one) == _signature(item)), None) if _signature(item) else None
        if same is not None:
            same.echoes.append(item)
        elif item.kind == kinds.E_GONE and (not found or item.day - found[-1].day > LATE_WITHDRAWAL):
            continue
        elif item.is_bought_vote and not any(one.kind == kinds.E_MOBILISED for one in story.items):
            continue  # its sentence would not say which of the council's votes it was for
        elif item.kind != kinds.E_NO_APPEAL or (not is_asked and story.record.dead >= NAMED_CONFLICT):
            found.append(replace(item, echoes=[]))
    return found


def _signature(item: Item) -> tuple[object, ...]:
    """Return what two items of a crisis share if the second adds nothing. It is empty for an item that always does."""
    if (appeal := item.matter.appeal) is not None:
        return () if appeal.granted in kinds.TROOPS else (appeal.organisation, appeal.asked, appeal.granted, appeal.host_agrees)
    if item.narrative or item.is_bought_vote:
        return (item.narrative, item.who)
    return (item.kind,) if item.kind in (kinds.E_MEDIATED, kinds.E_GONE, kinds.E_WAVE_ARRIVED) else ()


def _of_story(stories: Stories, story: Story, loose: list[Item]) -> list[Passage]:
    """Split a crisis wherever an event outside it may have caused what comes next, so that this event is told first."""
    found = [Passage([story.opening], story, is_opening=True)]
    others = [*loose, *(one.opening for one in stories.told if one is not story)]
    elsewhere = (item for one in stories.told if one is not story for item in one.items)
    upheavals = [item for item in elsewhere if item.kind in LEADER_CHANGES and item.who in story.fighters]
    for item in without_duplicates(stories, _items_of_story(story)):
        last = found[-1].items[-1]
        between = [one for one in others if found[-1].items[0].serial < one.serial < item.serial]
        is_turn = item.kind in (*AUTHORED, kinds.E_APPEAL, kinds.E_OUTCOME)
        is_caused = any(one.event in stories.triggers(item) for one in between)
        is_decided = any(stories.is_players(one) and one.who in story.parties and one.serial > last.serial for one in between)
        is_overtaken = item.kind == kinds.E_OUTCOME and any(last.serial < one.serial < item.serial for one in upheavals)
        if is_caused or is_overtaken or (is_decided and is_turn):
            found.append(Passage([item], story))
        else:
            found[-1].items.append(item)
    found[-1].is_closing = True
    return found


def _with_effects_moved_up(stories: Stories, ordered: list[Passage]) -> list[Passage]:
    """Let an event follow the one that set it off, and let a crisis begin with the decision that led to it."""
    found: list[Passage] = []
    for passage in ordered:
        triggers = stories.triggers(passage.items[0])
        place = next((at for at in reversed(range(len(found))) if any(one.event in triggers for one in found[at].items)), None)
        if place is None or passage.day - found[place].items[-1].day > PRELUDE:
            found.append(passage)
        elif passage.is_opening and place == len(found) - 1 and found[place].story is None:
            found[place] = replace(passage, items=[*found[place].items, *passage.items])
        else:
            while place + 1 < len(found) and found[place + 1].is_effect:  # an earlier effect of the same cause
                place += 1
            is_free = all(one.story is None and not one.items[0].card for one in (passage, *found[place + 1 :]))
            is_moved = place == len(found) - 1 or (is_free and passage.day - found[place].day <= SOON)
            found.insert(place + 1 if is_moved else len(found), replace(passage, is_effect=is_moved))
    return found
