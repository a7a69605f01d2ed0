"""The chronicle as news for a player: a scenario's own events are told once, in its own words."""

from collections.abc import Sequence

from sim.gui.i18n import translate
from sim.narration.events import ChronicleEvent
from sim.rules.vocab import kinds
from sim.rules.vocab.events import EVENTS
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import Scenario

HAPPENED, CHOSEN, OPENED = (EVENTS[kind].name for kind in (kinds.E_HAPPENED, kinds.E_CHOSEN, kinds.E_CRISIS_OPENED))
TOLD_ELSEWHERE = frozenset({"message", "choice", "exercise", "poll"})
"""An event with one of these effects is reported by the effect's own line."""


def headlines(events: Sequence[ChronicleEvent], scenario: Scenario, names: Names, seat: str | None) -> list[ChronicleEvent]:
    """Return the events of whole days without the lines that repeat others.

    A scripted crisis takes its event's title. Another government's choice is told with its occasion once it is made, and the
    player's own is left out.
    """
    found: list[ChronicleEvent] = []
    titles: dict[tuple[int, str | None], str] = {}
    for one in events:
        if one.kind == OPENED:
            found.append(one._replace(text=titles.pop((one.day, one.who), one.text)))
        elif one.kind == CHOSEN:
            found += [] if one.who == seat else [one._replace(text=choice_words(one, names))]
        elif one.kind != HAPPENED:
            found.append(one)
        elif not one.is_quiet:
            entry = scenario.events[names.events[one.subject]]
            if entry.crisis is not None:
                titles[one.day, entry.crisis.target] = one.text
            elif TOLD_ELSEWHERE.isdisjoint(effect.body().key for effect in entry.do):
                found.append(one)
    return found


def choice_words(chosen: ChronicleEvent, names: Names) -> str:
    """Describe a government's choice: its occasion, who decided, and the option taken."""
    event = names.events[chosen.subject]
    return translate(
        "{occasion}. {state} decides: “{option}”",
        occasion=names.title(chosen.subject) or names.words("choices", event),
        state=names.on(chosen.day).text("states", names.state(chosen.who)),
        option=names.words("options", f"{event}/{chosen.detail}"),
    )
