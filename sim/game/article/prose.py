"""Turn passages into paragraphs of connected sentences, in the past tense."""

from collections.abc import Iterator
from itertools import takewhile

from sim.game.article.crises import Story
from sim.game.article.dating import Dater
from sim.game.article.document import Claim, Paragraph, serials
from sim.game.article.items import AUTHORED, LEADER_CHANGES, Item
from sim.game.article.passages import NAMED_CONFLICT, Passage
from sim.game.article.stories import Stories
from sim.game.article.wording import OF_A_CALENDAR
from sim.game.article.words import long_date, say, years
from sim.narration.facts import FOUGHT
from sim.narration.front_captures import CAPTURES
from sim.narration.names import sentence_case
from sim.rules.vocab import kinds
from sim.utils.language.translation import list_names

FULL = 6
"""Sentences from which a paragraph ends at the next change of subject."""
PAUSE = 400
"""Days without an event after which a new paragraph begins."""
UNDATED = (kinds.E_NO_APPEAL, kinds.E_MEDIATED)
"""Kinds that describe a crisis as a whole."""
EXACT = (kinds.E_IN_FORCE, kinds.E_LEFT, kinds.E_DISSOLVED, kinds.E_SPLIT, kinds.E_MERGED)
"""Kinds that get the day of the month."""
SAME_MONTH = 31
OPEN_ENDED = (*AUTHORED, *OF_A_CALENDAR, kinds.E_AMENDED, kinds.E_FAILED, kinds.E_GARRISON_CHANGED)
"""Kinds whose clause may end in a subordinate one, to which a trailing date would seem to belong."""


def closed(text: str) -> str:
    """Make a sentence of a text."""
    text = sentence_case(text.strip())
    return text if text.endswith((".", "!", "?", "…")) else f"{text}."


def is_major(story: Story) -> bool:
    """Return whether a crisis gets a heading: many died, troops were sent, or it is a war that goes on."""
    is_open_war = story.record.ended_on is None and story.record.kind == kinds.AGGRESSION
    return story.record.dead >= NAMED_CONFLICT or is_open_war or any(item.kind == kinds.E_MOBILISED for item in story.items)


class Writer:
    """Writes the paragraphs of one timeline, in reading order."""

    def __init__(self, stories: Stories) -> None:
        """Prepare for the language of the timeline."""
        self.stories, self.timeline, self.language = stories, stories.timeline, stories.timeline.language
        self.wording, self.dater = stories.wording, Dater(self.language)

    def period(self, passages: list[Passage]) -> list[Paragraph]:
        """Write the passages of a period. A major crisis has a paragraph to itself; the rest share theirs."""
        self.wording.named_in_period = ""
        paragraphs: list[Paragraph] = []
        before: Passage | None = None
        for place, passage in enumerate(passages):
            story, rest = passage.story, self._rest_of_thread(passages[place:])
            is_headed = story is not None and passage.is_opening and self._has_heading(story)
            if is_headed or before is None or self._is_break(paragraphs[-1], before, passage, rest):
                self.dater.begin_paragraph()
                paragraphs.append(self._headed(story) if story is not None and is_headed else Paragraph([]))
            elif not passage.is_effect and (not passage.thread or passage.thread != before.thread):
                self.dater.change_subject()
            if story is not None and passage.is_opening and not paragraphs[-1].anchor:
                paragraphs[-1] = paragraphs[-1]._replace(anchor=story.anchor)
            paragraphs[-1].claims.extend(self._claims(passage))
            before = passage
        return paragraphs

    def _rest_of_thread(self, passages: list[Passage]) -> int:
        """Count the items up to the next heading or change of thread."""
        run = takewhile(
            lambda one: one.thread == passages[0].thread and not (one.story and self._has_heading(one.story)), passages
        )
        return sum(len(one.items) for one in run)

    @staticmethod
    def _is_break(paragraph: Paragraph, before: Passage, passage: Passage, rest: int) -> bool:
        """Return whether a passage begins a paragraph. `rest` is the number of items that this paragraph could have."""
        if passage.story is not None and passage.story is before.story:
            return False
        gap = passage.day - max(item.day for item in before.items)
        if any(one.story is not None and not one.is_opening for one in (before, passage)):  # a crisis that was interrupted
            return len(paragraph.claims) > 1 or paragraph.heading is not None
        length, is_related = len(paragraph.claims), bool(passage.thread) and passage.thread == before.thread
        if paragraph.heading is not None or gap < -SAME_MONTH:
            return gap < 0 or not (passage.is_effect or (is_related and (gap <= SAME_MONTH or rest == 1)))
        if passage.thread != before.thread:
            return length > 1 or gap < 0 or rest > FULL - 2
        is_result = passage.is_effect or (is_related and passage.items[0].kind not in (*AUTHORED, *LEADER_CHANGES))
        if is_result or (is_related and before.items[-1].kind in LEADER_CHANGES):
            return length >= 2 * FULL
        is_long = length >= (FULL - 2 if passage.is_opening else FULL)
        return rest > 1 and (is_long or (gap > PAUSE and length > 2 and not is_related))

    def _has_heading(self, story: Story) -> bool:
        return not story.is_peripheral and (is_major(story) or bool(self._title(story)))

    def _title(self, story: Story) -> str:
        """Return the title of the event that opened a crisis, if its author has written nothing else about it."""
        item = story.opening
        is_silent = item.narrative or item.kind != kinds.E_HAPPENED or self.stories.narratives.is_left_out(item.event)
        return "" if is_silent or item.first["detail"] else item.matter.text.rstrip(".")

    def _headed(self, story: Story) -> Paragraph:
        title = self._title(story) or self.wording.crisis_name(
            story.record.opening, story.record.dead, story.record.ended_on is not None
        )
        when = (
            years(story.record.day, story.record.ended_on)
            if story.record.ended_on is not None
            else say(self.language, "from year", year=years(story.record.day, story.record.day))
        )
        return Paragraph([], Claim(title, serials([story.record.opening])), when, story.anchor)

    def _claims(self, passage: Passage) -> Iterator[Claim]:
        story = passage.story
        for place, item in enumerate(passage.items):
            is_opening = story is not None and item is story.opening
            is_effect = passage.is_effect if place == 0 else item.kind not in (kinds.E_OUTCOME, kinds.E_GONE) and not is_opening
            if story is not None and is_opening and not item.narrative:
                clauses = [self.wording.outbreak(story.record.opening)]
            else:
                clauses = self.wording.clauses(item)
            first, *more = clauses
            may_recur = (item.kind == kinds.E_FAILED and not self.wording.proposed) or (
                is_opening and story is not None and story.record.kind == kinds.DISASTER
            )
            is_repeat = item.is_repeat or (may_recur and first in self.wording.written)
            first = say(self.language, "again", text=first) if is_repeat else first
            if not (item.kind in UNDATED or item.matter.is_folded or item.is_bought_vote) or self.dater.previous is None:
                is_exact = item.kind in EXACT or (
                    story is not None and self._has_heading(story) and item.day >= story.record.day and item.kind != kinds.E_GONE
                )
                if item.kind == kinds.E_SIGNED and item.rows[-1]["day"] != item.day:
                    first = self.dater.dated_by_month(first, item.day)
                elif item.kind not in CAPTURES or item.rows[-1]["day"] == item.day:  # an advance has no single date
                    may_trail = item.kind not in OPEN_ENDED and not item.matter.appeal
                    first = self.dater.dated(first, item.day, is_exact, is_effect, may_trail)
            if item.matter.appeal is not None:
                self.dater.previous = max(item.day, item.matter.appeal.granted_on) if _is_same_year(item) else item.day
            self.wording.note(item, " ".join((first, *more)))
            self.wording.proposed = self.stories.script.proposals(item)
            is_brief = story is not None and story.is_peripheral
            untold = [row for one in item.echoes if is_brief for row in one.rows]
            events = serials(
                [*item.rows, *item.covered, *untold, *([story.record.opening] if story is not None and is_opening else ())]
            )
            yield from (Claim(closed(text), events) for text in (first, *more))
            if item.echoes:  # the next date could seem to count from theirs
                self.dater.change_subject()
            yield from () if is_brief else self._echoes(item)
        if (
            story is not None
            and passage.is_closing
            and not story.is_peripheral
            and story.record.ended_on is None
            and story.record.kind in FOUGHT
        ):
            yield Claim(
                say(self.language, "goes on", date=long_date(self.language, self.timeline.last_day)),
                serials([story.record.opening]),
            )

    def _echoes(self, item: Item) -> Iterator[Claim]:
        events, appeal = serials(row for one in item.echoes for row in one.rows), item.matter.appeal
        others = dict.fromkeys(
            self.timeline.the_state(state, one.day) for one in item.echoes for state in one.states if state != item.who
        )
        if item.echoes and appeal is not None and appeal.asked:
            key = "granted again" if appeal.granted == appeal.asked else "asked again" if len(item.echoes) == 1 else "asked often"
            yield Claim(closed(say(self.language, key)), events)
        elif item.echoes and item.kind == kinds.E_WAVE_ARRIVED:
            yield Claim(closed(say(self.language, "more waves")), events)
        elif item.echoes and item.kind == kinds.E_GARRISON_CHANGED:
            hosts = dict.fromkeys(self.timeline.the_state(row["who"], one.day) for one in item.echoes for row in one.rows)
            yield Claim(closed(say(self.language, "more defected", states=list_names(hosts, self.language))), events)
        elif others and item.kind in (kinds.E_CHOSEN, kinds.E_JOINED, kinds.E_APPEARED):
            key = "likewise later" if item.echoes[-1].day - item.day > SAME_MONTH else "likewise"
            yield Claim(closed(say(self.language, key, states=list_names(others, self.language))), events)


def _is_same_year(item: Item) -> bool:
    appeal = item.matter.appeal
    return appeal is not None and years(item.day, item.day) == years(item.day, max(item.day, appeal.granted_on))
