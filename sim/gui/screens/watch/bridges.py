"""The stages between crises: a history's opening, what has happened since the last crisis, and its ending."""

from datetime import date
from itertools import groupby

import numpy as np

from sim.game.watch.history import History
from sim.gui.i18n import chosen, translate
from sim.gui.place_names import localised_name
from sim.gui.screens.scene.chamber import Chamber
from sim.gui.screens.scene.stage import Block, Card, Stage
from sim.gui.screens.watch.beats import BRIDGE, Beat, chamber_on
from sim.report.names import sentence_case
from sim.report.sentences import EventContext, describe_event
from sim.vocab import kinds, law
from sim.vocab.theatre import GOVERNMENT_FALLEN

ICONS = {
    kinds.E_DISSOLVED: "split", kinds.E_SPLIT: "split", kinds.E_MERGED: "merge", kinds.E_LEFT: "log-out",
    kinds.E_NOT_RENEWED: "log-out", kinds.E_EXPELLED: "log-out", kinds.E_SUSPENDED: "snowflake", kinds.E_FROZE: "snowflake",
    kinds.E_IN_FORCE: "signature", kinds.E_JOINED: "users", kinds.E_UNFROZE: "users", kinds.E_OUTCOME: "flame",
    kinds.E_FORCE_CREATED: "shield",
}  # fmt: skip
"""The kinds of event that a bridge tells, the weightiest first."""
MOST_LINES, MOST_NAMES = 4, 6


def _news(history: History, chamber: Chamber, since: int, until: int) -> tuple[tuple[str, str], ...]:
    """Return who joined, left or fell in some days, as (icon, sentence) in order of time."""
    events, told = history.events, {episode.serial for episode in history.episodes}
    founded_on = events["day"][(events["kind"] == kinds.E_IN_FORCE) & (events["organisation"] == history.focus)]

    def is_news(row: np.record) -> bool:
        if row.kind == kinds.E_OUTCOME:
            return row.detail == GOVERNMENT_FALLEN and row.who in chamber.members and row.subject not in told
        if row.kind in (kinds.E_DISSOLVED, kinds.E_SPLIT, kinds.E_MERGED):
            return True
        return row.organisation == history.focus and not (row.kind == kinds.E_JOINED and row.day in founded_on)

    def occasion(row: np.record) -> tuple[int, int, int]:
        is_shared = row.organisation >= 0 and row.who >= 0 and row.kind != kinds.E_OUTCOME
        return [*ICONS].index(row.kind), date.fromordinal(row.day).year, 0 if is_shared else row.serial

    indices = np.flatnonzero(np.isin(events["kind"], [*ICONS]) & (events["day"] >= since) & (events["day"] < until))
    rows = sorted(filter(is_news, (events[index] for index in indices)), key=occasion)
    groups = sorted([[*group] for _, group in groupby(rows, key=occasion)][:MOST_LINES], key=lambda group: group[0].serial)
    return tuple((ICONS[group[0].kind], _line(chamber, group)) for group in groups)


def _line(chamber: Chamber, rows: list[np.record]) -> str:
    first, states = rows[0], tuple(dict.fromkeys(int(row.who) for row in rows))
    names = chamber.names.on(first.day, first.serial)
    if first.kind == kinds.E_OUTCOME:
        first = first.copy()
        first.value = 0.0  # its deaths are not the news
    sentence = describe_event(EventContext(first, names, language=chosen["language"], group=states if len(states) > 1 else ()))
    if len(states) > MOST_NAMES and first.kind == kinds.E_JOINED:
        sentence = translate("{n} states join {organisation}", n=len(states), organisation=chamber.called)
    return f"{date.fromordinal(first.day).year}: {sentence_case(sentence)}"


def bridge_before(history: History, index: int, palette: str) -> Beat | None:
    """Return what has changed before the episode with this index, or None if nothing has. Past the last, until the end."""
    days = [history.first_day, *(episode.day for episode in history.episodes), history.last_day + 1]
    chamber = chamber_on(history, days[index + 1], history.focus)
    if not (lines := _news(history, chamber, days[index], days[index + 1])):
        return None
    card = Card("hall", translate("Meanwhile"), "", tone="gold", lines=lines)
    day = min(chamber.day, history.last_day)
    return Beat(BRIDGE, Stage(card, chamber.alliance_map(palette), chamber.seats(chamber.members, {})), day, day)


def opening_of(history: History, palette: str) -> Beat:
    """Return the first stage of a history, which says what there is to see."""
    chamber = chamber_on(history, history.first_day + 1, history.focus)
    for first in history.episodes[:1]:  # an alliance may be founded after the first day, or even after the first crisis
        for council in (history.focus, first.council):
            chamber = chamber if len(chamber.members) > 1 else chamber_on(history, first.day, council)
    if not history.episodes:
        text = translate(
            "No member meets a grave crisis in this history, so there is no vote to watch. The map shows what happens."
        )
    elif chamber.allows_defence(law.ATTACK):
        text = translate("{article} promises that an attack on one member is an attack on all.", article=chamber.article)
        text += " " + translate("But no soldier moves until the council votes.")
    else:
        text = translate("A member in danger may ask the council for help. Nobody moves until it votes.")
    note = translate("Every vote and every reason is simulated.")
    card = Card(
        "hall", localised_name(history.scenario.title), translate("Who comes?"), sentence_case(text), note, "git-branch", "gold"
    )
    stage = Stage(card, chamber.alliance_map(palette), chamber.seats(chamber.members, {}))
    return Beat(BRIDGE, stage, chamber.day - 1, chamber.day - 1)


def ending_of(history: History, palette: str) -> Beat:
    """Return the last stage of a history: its named ending, and how often troops came."""
    chamber, ending = chamber_on(history, history.last_day + 1, history.focus), history.ending
    title = translate("The history ends here") if ending is None else localised_name(ending.title)
    card = Card("night", translate("The ending"), title, "" if ending is None else localised_name(ending.text), tone="gold")
    asked = [episode for episode in history.episodes if episode.asked in kinds.TROOPS or episode.contingents]
    came = sum(bool(episode.contingents) for episode in asked)
    tally = (Block(translate("When troops were wanted, they came"), translate("{came} of {n} times", came=came, n=len(asked))),)
    stage = Stage(card, chamber.alliance_map(palette), chamber.seats(chamber.members, {}), tally if asked else ())
    return Beat(BRIDGE, stage, history.last_day, history.last_day)
