"""The "How it came to this" panel next to an opened card. It shows only events related to the card."""

import re

from sim.game.cards.cabinet import Cabinet
from sim.game.cards.dealing import sent_to
from sim.game.cards.hand import DealtCard
from sim.game.cards.subjects import towns_of
from sim.game.session import Game
from sim.gui.date_format import format_with_pattern
from sim.gui.headlines import CHOSEN, HAPPENED, choice_words
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.screens.common.card_text import story_text
from sim.gui.view_state import View
from sim.report.events import ChronicleEvent
from sim.scenario.causes_of_event import EventCauses
from sim.scenario.models.battlefields import attacker_of
from sim.vocab import kinds
from sim.vocab.cards import ASKED, asked_kind
from sim.vocab.events import EVENTS

LISTED = 4
"""Number of past events listed."""
REFUSED = EVENTS[kinds.E_INADMISSIBLE].name
"""Inadmissible appeals changed nothing and are not listed."""
STORY_DAYS = 300
"""How far back the causes of a scenario's choice are listed."""
NAMED = re.compile(r"\b(?:crisis_open|fired)\(([\w-]+)\)")
"""Matches the events that a card's condition refers to."""


def led_to(view: View, cabinet: Cabinet, card: DealtCard) -> list[ChronicleEvent]:
    """Return the most recent events that led to a card, oldest first.

    For a pending decision, these concern the country in question, its crisis, or the player's dealings with the requesting
    organisation. For an authored card, they concern the battle named in its condition, or else the foreign country where it is
    set.
    """
    events = [one for one in view.events() if not one.is_quiet and one.kind != REFUSED]
    if card.entry.after_fight and not sent_to(card.entry):  # the fight was at home
        return [one for one in events if one.lane in ("crises", "forces") and view.seat in one.states][-LISTED:]
    if card.name.startswith(ASKED):
        asked = next((one for one in cabinet.waiting() if one.kind == asked_kind(card.name)), None)
        if asked is None:
            return []
        if card.whom and card.whom != view.seat:  # troops are requested for another state: show its events
            return [one for one in events if card.whom in one.states][-LISTED:]
        if asked.kind == "choose":
            recent = [one for one in events if one.day > view.game.day - STORY_DAYS]
            return story_behind(view.game, view.game.names.events[asked.subject], recent)[-LISTED:]
        if asked.kind == "appeal":
            return [one for one in events if one.lane != "other" and one.subject == asked.subject][-LISTED:]
        return [one for one in events if one.organisation == asked.organisation and view.seat in one.states][-LISTED:]
    parties = [{state} for state in sent_to(card.entry)[:1] if card.entry.after_fight] or fights_of(view, card)
    if not parties and card.whom and is_played_in(view, card, card.whom):
        parties = [{card.whom}]
    return [one for one in events if any(party.issubset(one.states) for party in parties)][-LISTED:]


def story_behind(game: Game, event: str, past: list[ChronicleEvent]) -> list[ChronicleEvent]:
    """Return the past events and choices that triggered a scenario's event, or changed something that its conditions read."""
    causes, names = EventCauses(game.scenario, event), game.names
    scripted = [one for one in past if one.kind in (HAPPENED, CHOSEN) and one.subject < len(names.events)]
    decided = {one.subject for one in scripted if one.kind == CHOSEN}  # a choice is told with its occasion
    return [
        one._replace(text=choice_words(one, names)) if one.kind == CHOSEN else one
        for one in scripted
        if (one.kind == CHOSEN or one.subject not in decided)
        and causes.includes(names.events[one.subject], one.detail if one.kind == CHOSEN else None)
    ]


def fights_of(view: View, card: DealtCard) -> list[set[str]]:
    """Return the parties to each battle named in a card's condition or trigger: two states, or one for an internal conflict."""
    scenario = view.game.scenario
    events = (*NAMED.findall(f"{card.entry.guard} {card.entry.trigger_condition}"), card.entry.trigger_event)
    named = [scenario.events[event].crisis for event in events if event in scenario.events]
    return [{crisis.target, attacker_of(scenario, crisis) or crisis.target} for crisis in named if crisis is not None]


def is_played_in(view: View, card: DealtCard, state: str) -> bool:
    """Return whether a card is located at one of a state's towns."""
    return card.spot.name in [town.name for town in towns_of(view.game.scenario.states[state])]


def story_of(view: View, cabinet: Cabinet, card: DealtCard) -> str:
    """Return the bookmark's story for a decision in the first month, otherwise an empty string."""
    if not card.name.startswith(ASKED) or len(cabinet.ledger.past) > 1:
        return ""
    return story_text(view.game.scenario.bookmarks[cabinet.bookmark])


def draw_story(ui: Ui, story: str, box: Box) -> None:
    """Draw the bookmark's story."""
    c = ui.colours
    high = ui.paragraph_height(box.w - 34, story, 15)
    ui.panel(box._replace(h=high + 62), 8)
    ui.block("event.before", box._replace(h=high + 62))
    ui.text(box.x + 17, box.y + 12, translate("How it came to this").upper(), 13, c.second, "bold", spacing=1.2)
    ui.paragraph(Box(box.x + 17, box.y + 42, box.w - 34, high), story, 15, c.text)


def draw_events(ui: Ui, events: list[ChronicleEvent], box: Box, title: str = "", id: str = "event.before") -> None:
    """Draw past events as a short timeline, by default as those that led to a card."""
    c = ui.colours
    lines = [ui.lines_of(one.text, box.w - 128, 14) for one in events]
    while len(lines) > 1 and 52 + sum(14 + 19 * len(one) for one in lines) > box.h:
        events, lines = events[1:], lines[1:]  # drop an event instead of truncating it
    high = sum(14 + 19 * len(one) for one in lines)
    ui.panel(box._replace(h=52 + high), 8)
    ui.block(id, box._replace(h=52 + high))
    ui.text(box.x + 17, box.y + 12, (title or translate("How it came to this")).upper(), 13, c.second, "bold", spacing=1.2)
    y = box.y + 44
    for place, (one, written) in enumerate(zip(events, lines, strict=True)):
        last = place == len(events) - 1
        ui.text(box.x + 17, y, format_with_pattern(one.date, "d MMM"), 13, c.third, most=64)
        if not last:
            ui.line(box.x + 97, y + 20, box.x + 97, y + 13 + 19 * len(written), c.edge)
        colour = c.danger if one.lane == "crises" else c.gold
        ui.circle(box.x + 97, y + 9, 8, colour, 1.6)
        ui.circle(box.x + 97, y + 9, 3, colour)
        for number, line in enumerate(written):
            ui.text(box.x + 114, y + 19 * number, line, 14, c.text if last else c.second, most=box.w - 124)
        y += 14 + 19 * len(written)
