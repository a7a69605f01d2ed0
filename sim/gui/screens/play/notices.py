"""The news that a player must not miss: a scenario's warnings, and changes among those who sit at the player's table."""

from collections.abc import Iterator, Sequence
from itertools import groupby

from sim.game.watch.story import Story
from sim.gui.screens.play.answers import count_words
from sim.gui.screens.watch.beats import chamber_on
from sim.gui.screens.watch.bridges import ICONS, MOST_LINES, MOST_WORDS, news_line
from sim.narration.events import ChronicleEvent
from sim.narration.names import sentence_case
from sim.rules.vocab import kinds

Line = tuple[str, str]
"""An icon and a sentence."""
LEADERS = ("leader changed", "leader left office")
SEATS = ICONS | {kinds.E_SIGNED: "signature", kinds.E_NOTICE: "triangle-alert"}
"""The icons of the kinds of event that may change who sits at a table."""


def notices(story: Story, events: Sequence[ChronicleEvent], seat: str) -> Iterator[Line]:
    """Yield those of a game's latest events that a seat must see, apart from what `bridge_between` reports."""
    chamber, state = chamber_on(story, story.last_day, story.focus), story.names.state(seat)
    table = {story.names.states[one] for one in (state, *chamber.companions_of(state))}
    world, union = chamber.space.world, story.scenario.map.union
    is_founding = world.organisations["in_force"][story.focus] > chamber.day
    is_in_union = union is not None and world.seats["status"][story.names.organisation(union), state] in kinds.BELONGING
    for (kind, organisation), group in groupby(events, key=lambda one: (one.kind, one.organisation)):
        run = [one for one in group if not one.is_quiet]
        if kind == "message":
            yield from (("triangle-alert", one.text) for one in run)
        elif kind in LEADERS:
            yield from (("crown", sentence_case(one.text)) for one in run if one.who in table)
        elif run and run[0].lane == "membership":
            rows = [story.events[story.events["serial"] == one.serial][0] for one in run]
            code, is_focus = int(rows[0]["kind"]), rows[0]["organisation"] == story.focus
            is_own = is_in_union and organisation == union and not is_focus and code in SEATS
            is_signing = code == kinds.E_SIGNED and is_founding and state in chamber.members  # a signatory takes a chair
            if is_own or (is_focus and (is_signing or code == kinds.E_NOTICE)):
                yield SEATS[code], sentence_case(news_line(story, chamber, rows))


def in_pages(lines: Sequence[Line]) -> list[tuple[Line, ...]]:
    """Divide some lines among as few cards as can hold them."""
    pages: list[tuple[Line, ...]] = []
    for line in lines:
        page = (*pages[-1], line) if pages else ()
        if page and len(page) <= MOST_LINES and count_words(" ".join(text for _, text in page)) <= MOST_WORDS:
            pages[-1] = page
        else:
            pages.append((line,))
    return pages
