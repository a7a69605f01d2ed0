"""The stages between crises: a history's opening, what has happened since the last crisis, and its ending."""

from datetime import date
from fnmatch import fnmatchcase
from itertools import groupby

import numpy as np

from sim.game.watch.history import History
from sim.game.watch.story import Story
from sim.gui.i18n import chosen, translate, translate_plural
from sim.gui.place_names import localised_name
from sim.gui.screens.scene.chamber import CRISIS_ICONS, Chamber
from sim.gui.screens.scene.stage import Block, Card, Stage, Stance
from sim.gui.screens.watch.beats import BRIDGE, Beat, chamber_on
from sim.gui.screens.watch.crisis_scene import CrisisScene
from sim.gui.screens.watch.outcome import outcome_title
from sim.narration.names import sentence_case
from sim.narration.sentences import EventContext, describe_event
from sim.narration.war_fronts import open_wars
from sim.rules.vocab import kinds, law
from sim.rules.vocab.theatre import GOVERNMENT_FALLEN, HELD_OUT
from sim.scenario.models.effects import bodies
from sim.scenario.models.effects.organisations import Renewal
from sim.utils.language.messages import translatable

ICONS = {
    kinds.E_DISSOLVED: "split", kinds.E_SPLIT: "split", kinds.E_MERGED: "merge", kinds.E_LEFT: "log-out",
    kinds.E_NOT_RENEWED: "log-out", kinds.E_EXPELLED: "log-out", kinds.E_SUSPENDED: "snowflake", kinds.E_FROZE: "snowflake",
    kinds.E_IN_FORCE: "signature", kinds.E_JOINED: "users", kinds.E_UNFROZE: "users", kinds.E_OUTCOME: "flame",
    kinds.E_CRISIS_OPENED: "swords", kinds.E_HAPPENED: "landmark", kinds.E_FORCE_CREATED: "shield",
}  # fmt: skip
"""The kinds of event that a bridge tells, the weightiest first."""
FOUNDING = {ICONS[kinds.E_IN_FORCE], ICONS[kinds.E_JOINED]}
"""The icons of the news that is not worth a screen between the opening and the first crisis."""
FOUNDING_DAYS = 30
"""The days around a treaty's entry into force in which an accession is part of that news."""
DEPARTURES = {
    kinds.FROZEN: Stance(translatable("Stays away"), "snowflake", "blue"),
    kinds.SUSPENDED: Stance(translatable("Suspended"), "ban", "bad"),
    kinds.LEAVING: Stance(translatable("Is leaving"), "log-out", "bad"),
}
TIMES = translatable(("once", "twice"))
MOST_LINES, MOST_WORDS, MOST_NAMES = 4, 60, 6
FULL_SCALE = 0.85
"""The intensity from which a war that a member begins is news."""


def _news(history: Story, chamber: Chamber, since: int, until: int, palette: str) -> tuple[tuple[str, str], ...]:
    """Return who joined, left or fell in some days, and the folded crises, as (icon, sentence) in order of time."""
    events, shown = history.events, {episode.serial for episode in history.episodes}
    founded_on = events["day"][(events["kind"] == kinds.E_IN_FORCE) & (events["organisation"] == history.focus)]
    folded, headlines = {one.serial: one for one in history.folded if one.day >= since}, _headlines(history)

    def is_news(row: np.record) -> bool:
        if row.kind == kinds.E_HAPPENED:
            return row.serial in headlines
        if row.kind in (kinds.E_CRISIS_OPENED, kinds.E_OUTCOME) and row.subject in folded:
            return row.kind == kinds.E_CRISIS_OPENED
        if row.kind == kinds.E_OUTCOME:
            return row.detail == GOVERNMENT_FALLEN and row.who in chamber.members and row.subject not in shown
        if row.kind == kinds.E_CRISIS_OPENED:
            return (
                row.detail == kinds.AGGRESSION
                and row.whom in chamber.members
                and row.value >= FULL_SCALE
                and row.subject not in shown
            )
        if row.kind in (kinds.E_DISSOLVED, kinds.E_SPLIT, kinds.E_MERGED):
            return True
        is_founder = row.kind == kinds.E_JOINED and (abs(row.day - founded_on) <= FOUNDING_DAYS).any()
        return row.organisation == history.focus and not is_founder

    def occasion(row: np.record) -> tuple[int, bool, int, int]:
        is_shared = row.organisation >= 0 and row.who >= 0 and row.kind not in (kinds.E_OUTCOME, kinds.E_CRISIS_OPENED)
        is_war = row.kind == kinds.E_CRISIS_OPENED and row.detail == kinds.AGGRESSION
        return [*ICONS].index(row.kind), not is_war, date.fromordinal(row.day).year, 0 if is_shared else row.serial

    indices = np.flatnonzero(np.isin(events["kind"], [*ICONS]) & (events["day"] >= since) & (events["day"] < until))
    rows = sorted(filter(is_news, (events[index] for index in indices)), key=occasion)
    lines: list[tuple[int, str, str]] = []
    for group in [[*group] for _, group in groupby(rows, key=occasion)][:MOST_LINES]:
        first, icon = group[0], ICONS[group[0].kind]
        if first.kind == kinds.E_CRISIS_OPENED and first.subject in folded:
            episode = folded[first.subject]
            icon, text = CRISIS_ICONS.get(episode.kind, icon), _summary(CrisisScene(history, episode, palette), chamber)
        else:
            text = news_line(history, chamber, group)
        if not lines or len(" ".join([text, *(line for *_, line in lines)]).split()) <= MOST_WORDS:
            lines.append((first.serial, icon, f"{date.fromordinal(first.day).year}: {sentence_case(text)}"))
    return tuple((icon, line) for _, icon, line in sorted(lines))


def _headlines(history: Story) -> set[int]:
    """Return the serial of the first row that fits each entry of the scenario's `watch.news`. A game has its own headlines."""
    entry, names = history.scenario.watch, history.names
    if entry is None or not isinstance(history, History):
        return set()
    rows, serials = history.events[history.events["kind"] == kinds.E_HAPPENED], set()
    for pattern in entry.news:
        fitting = [index for index, name in enumerate(names.events) if fnmatchcase(name, pattern) and names.title(index)]
        serials.update(rows["serial"][np.isin(rows["subject"], fitting)][:1].tolist())
    return serials


def _summary(scene: CrisisScene, today: Chamber) -> str:
    """Return a folded crisis in a line: its title, its help, and its outcome if it is over and no part of a war that goes on."""
    episode = scene.episode
    sentences, parties = [scene.title.rstrip("."), _help_sentence(scene)], {episode.target, scene.enemy}
    is_over = episode.ending is not None and episode.ending["day"] < today.day
    is_plain_success = episode.granted == kinds.MATERIAL_AID and episode.outcome == HELD_OUT
    if is_over and not is_plain_success and episode.outcome is not None and parties not in open_wars(today.space.world).values():
        sentences.append(outcome_title(scene, today))
    return " ".join(f"{sentence_case(sentence)}." for sentence in sentences)


def _help_sentence(scene: CrisisScene) -> str:
    episode, state = scene.episode, scene.target
    if episode.contingents and episode.council != scene.history.focus:
        return translate("{organisation} sends troops", organisation=scene.chamber.called)
    if episode.contingents:
        return translate("the allies send troops")
    if episode.asked == kinds.MATERIAL_AID:
        return translate("the allies send aid" if episode.granted == kinds.MATERIAL_AID else "the allies send no aid")
    return translate(
        "{state} does not ask the alliance" if episode.appeal is None else "{state} asks only for political support", state=state
    )


def _follows_new_law(history: Story, day: int) -> bool:
    """Return whether an event made the members accept an amended treaty or leave, so that no term ran out on this day."""
    rows = history.events[(history.events["kind"] == kinds.E_HAPPENED) & (history.events["day"] == day - 1)]
    events = (history.scenario.events.get(history.names.events[index]) for index in rows["subject"])
    return any(isinstance(body, Renewal) for event in events if event is not None for body in bodies(event.do))


def news_line(history: Story, chamber: Chamber, rows: list[np.record]) -> str:
    """Return some rows of one kind about one organisation as a sentence."""
    first, states = rows[0], tuple(dict.fromkeys(int(row.who) for row in rows))
    names = chamber.names.on(first.day, first.serial)
    if first.kind == kinds.E_HAPPENED:
        return names.title(int(first.subject), is_plain=bool(first.detail))
    if first.kind == kinds.E_OUTCOME:
        first = first.copy()
        first.value = 0.0  # its deaths are not the news
    sentence = describe_event(EventContext(first, names, language=chosen["language"], group=states if len(states) > 1 else ()))
    if first.kind == kinds.E_NOT_RENEWED and _follows_new_law(history, int(first.day)):
        called, leaving = names.called(chamber.council, first.day), chamber.in_sentence(*states)
        return translate("{states} {states:sg=pulls|pl=pull} out of {organisation}", states=leaving, organisation=called)
    if first.kind == kinds.E_JOINED:
        called, joining = names.called(chamber.council, first.day), chamber.in_sentence(*states)
        sentence = translate("{states} {states:sg=joins|pl=join} {organisation}", states=joining, organisation=called)
        if len(states) > MOST_NAMES:
            sentence = translate("{n} states join {organisation}", n=len(states), organisation=called)
    return sentence


def bridge_before(history: History, index: int, palette: str) -> Beat | None:
    """Return what has changed before the episode with this index, or None if nothing has. Past the last, until the end."""
    since = history.next_appeal(index - 1) if index else history.first_day
    bridge = bridge_between(history, since, history.next_appeal(index), palette)
    if bridge is None or (index == 0 and {icon for icon, _ in bridge.stage.card.lines} <= FOUNDING):
        return None
    return bridge


def bridge_between(history: Story, since: int, until: int, palette: str) -> Beat | None:
    """Return who joined, left or fell from one day until the morning of another, or None if nobody did."""
    chamber = chamber_on(history, until, history.focus)
    if not (lines := _news(history, chamber, since, until, palette)):
        return None
    card = Card("hall", translate("Meanwhile"), "", tone="gold", lines=lines)
    day = min(chamber.day, history.last_day)
    changed = chamber.space.world.seats["since"][chamber.council]
    seated = [state for state in chamber.members if not chamber.is_away(state) or changed[state] >= since]
    return Beat(BRIDGE, Stage(card, chamber.alliance_map(palette), chamber.seats(seated, {})), day, day)


def opening_of(history: History, palette: str) -> tuple[Beat, ...]:
    """Return the first stages of a history: how an invented world came about, and what there is to see."""
    chamber = chamber_on(history, history.first_day + 1, history.focus)
    for first in history.episodes[:1]:  # an alliance may be founded after the first day, or even after the first crisis
        for council in (history.focus, first.council):
            chamber = chamber if len(chamber.members) > 1 else chamber_on(history, first.day, council)
    if not history.episodes:
        text = translate(
            "No member meets a grave crisis in this history, so there is no vote to watch. The map shows what happens."
        )
    elif chamber.allows_defence(law.ATTACK):
        text = translate(
            "{article} of {treaty} promises that an attack on one member is an attack on all.",
            article=chamber.article, treaty=chamber.names.treaty(history.focus, chamber.day),
        )  # fmt: skip
        text += " " + translate("But no soldier moves until the council votes.")
    else:
        text = translate("A member in danger may ask the council for help. Nobody moves until it votes.")
    text = f"{text} {_introduction(history, chamber)}".strip()
    note = translate("Every vote and every reason is simulated.")
    card = Card(
        "hall", localised_name(history.scenario.title), translate("Who comes?"), sentence_case(text), note, "git-branch", "gold"
    )
    stage = Stage(card, chamber.alliance_map(palette), chamber.seats(chamber.members, {}))
    question, premise = Beat(BRIDGE, stage, chamber.day - 1, chamber.day - 1), history.scenario.premise
    if not premise or all(occasion.is_historical for occasion in history.record.values()):
        return (question,)
    if (union := history.scenario.map.union) is not None:  # such a premise is about the union, whose members may be others
        founded = chamber_on(history, history.first_day + 1, history.names.organisation(union))
        chamber = founded if founded.members else chamber
    card = Card("night", translate("An invented world"), "", localised_name(premise), tone="gold")
    has_land = [bool(history.scenario.states[state].territory) for state in history.names.states]
    seated = sorted(chamber.members, key=has_land.__getitem__)  # a union's own presidency comes first
    stage = Stage(card, chamber.alliance_map(palette), chamber.seats(seated, {}))
    return Beat(BRIDGE, stage, chamber.day - 1, chamber.day - 1), question


def _introduction(history: History, chamber: Chamber) -> str:
    """Return the alliance's full name, and that it is not the union of the world's premise; "" if another council is shown."""
    if chamber.council != history.focus:
        return ""
    names, union = chamber.names, history.scenario.map.union
    name, short = names.text("organisations", history.focus), names.called(history.focus, history.last_day)
    sentences = []
    if union is not None and names.organisation(union) != history.focus:
        called = names.called(names.organisation(union), chamber.day)
        sentences.append(translate("These states have an alliance of their own, beside {union}.", union=called))
    if short.split()[-1].isupper() and short.split()[-1] not in name:
        sentences.append(translate("{short} is short for {name}.", short=short.split()[-1], name=name))
    return " ".join(sentences)


def ending_of(history: History, palette: str) -> Beat:
    """Return the last stage of a history: its named ending, how often troops came, and what each member did."""
    chamber, ending = chamber_on(history, history.last_day + 1, history.focus), history.ending
    asked = [episode for episode in history.grave_crises if episode.asked in kinds.TROOPS or episode.helpers]
    came = sum(bool(episode.helpers) for episode in asked)
    title, text = (_verdict(came, len(asked)), "") if ending is None else map(localised_name, (ending.title, ending.text))
    card = Card("night", translate("The ending"), title, text, tone="gold")
    has_unseen = bool({one.serial for one in asked} - {one.serial for one in history.episodes})
    count = translate("{n} of {all}", n=came, all=len(asked))
    detail = translate("This includes crises that had no scene.") if has_unseen else ""
    if any(episode.helpers and episode.granted not in kinds.TROOPS for episode in asked):
        detail = " ".join((translate("This counts help that came without the council."), detail)).strip()
    tally = (Block(translate("When troops were wanted, they were sent"), count, detail=detail),)
    stage = Stage(card, chamber.alliance_map(palette), chamber.seats(chamber.members, {}), tally if asked else ())
    if gone := _gone(history, chamber):
        stage = stage._replace(tally=(*stage.tally, Block(translate("Had a crisis, and later left the table"), detail=gone)))
    stances = {chamber.names.states[state]: _record_of(history, chamber, state) for state in chamber.members}
    return Beat(BRIDGE, stage.with_stances(stances), history.last_day, history.last_day)


def _gone(history: History, chamber: Chamber) -> str:
    """Return the states that have left their chairs at the end, after a crisis of their own; "" if there is none."""
    targets = {one.target for one in history.episodes if one.target in chamber_on(history, one.day, history.focus).members}
    present = chamber.space.world.states["present"]
    gone = sorted(state for state in targets if present[state] and (state not in chamber.members or chamber.is_away(state)))
    return sentence_case(chamber.in_sentence(*gone)) if 0 < len(gone) <= MOST_NAMES else ""


def _verdict(came: int, asked: int) -> str:
    if not asked:
        return translate("The promise was never tested")
    if came == asked:
        return translate("The allies always sent troops")
    return translate("The allies did not always send troops" if came else "The allies never sent troops")


def _record_of(history: History, chamber: Chamber, state: int) -> tuple[Stance | None, str]:
    """Return whether a member has left its chair, and how often it sent troops and refused help."""
    votes = [episode.roll_call for episode in history.episodes if episode.answer != "no appeal"]
    refused = sum(vote is not None and vote.votes["choice"][state] == kinds.NO for vote in votes)
    came = sum(state != episode.target and state in (one.state for one in episode.helpers) for episode in history.grave_crises)
    deeds = [translate("Sent troops {times}", times=_times(came))] if came else []
    deeds += [translate("Said no {times}", times=_times(refused))] if refused else []
    stance = DEPARTURES.get(int(chamber.space.world.seats["status"][chamber.council, state]))
    return stance and stance._replace(label=translate(stance.label)), "\n".join(deeds)


def _times(count: int) -> str:
    return translate(TIMES[count - 1]) if count <= len(TIMES) else translate_plural("{n} time", "{n} times", count)
