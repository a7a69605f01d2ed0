"""How a table of many runs refers to a scripted event, whose title and date may differ from run to run."""

from datetime import date
from typing import Any

from sim.narration.event_labels import label_untitled_event
from sim.rules.vocab import history, kinds, law
from sim.scenario.build import Start
from sim.scenario.models.effects import unconditional
from sim.scenario.models.effects.states import Rename
from sim.scenario.models.name_index import ITS_OWN_RULES


def common_title(start: Start, event: str) -> str:
    """Return the title that is true in every run with the event: its `plain_title` if it has one. Without any, a label."""
    entry = start.scenario.events.get(event)
    plain = {str(language): text for language, text in (entry.plain_title or {}).items()} if entry is not None else {}
    title = plain.get("en") or next(iter(plain.values()), "") or start.names.words("events", event)
    return title or (event if entry is None else label_untitled_event(start.scenario, event))


def recorded_wars(start: Start) -> dict[str, date]:
    """Return the date of each recorded war, from which living history may move it."""
    is_war, days = start.setting.recorded["risk"] == history.WAR, start.setting.script["at"]
    return {name: date.fromordinal(int(days[index])) for index, name in enumerate(start.names.events) if is_war[index]}


def state_names(start: Start) -> tuple[dict[str, str], dict[str, dict[str, str]]]:
    """Return each state's last name, and the former names of renamed states by the ISO date on which each ended.

    Only dated events without a condition count, because other renamings differ from run to run.
    """
    names, former = {state: start.names.words("states", state) for state in start.names.states}, dict[str, dict[str, str]]()
    dated = ((one.at, one) for one in start.scenario.events.values() if one.at and not (one.requires or one.when))
    for day, event in sorted(dated, key=lambda pair: pair[0]):
        for body in (effect.body() for effect in unconditional(event.do)):
            if isinstance(body, Rename) and body.state in names and day.toordinal() <= start.space.world.now["last_day"][0]:
                former.setdefault(body.state, {}).setdefault(day.isoformat(), names[body.state])
                names[body.state] = body.name.get("en") or next(iter(body.name.values()))
    return names, former


def council_labels(start: Start) -> dict[str, dict[str, object]]:
    """Return each organisation's first `leader`, and its short `names` by the ISO date on which each begins ("" at first)."""
    labels: dict[str, dict[str, object]] = {}
    for index, (name, entry) in enumerate(start.scenario.organisations.items()):
        first, *later = sorted(start.names.texts.get(("shorts", name), ())) or [1]
        days = {"": first} | {date.fromordinal(day).isoformat(): day for day in later}
        labels[name] = {"leader": entry.leading, "names": {since: start.names.called(index, day) for since, day in days.items()}}
    return labels


def charter_labels(start: Start) -> dict[str, Any]:
    """Return the article on collective defence of the organisation in focus, its measures, and the name of its rapid force."""
    world, focus = start.space.world, start.names.organisation(start.scenario.focus)
    article = start.names.article(focus, law.ATTACK, int(world.now["last_day"][0]))
    return {
        "article": "" if article == ITS_OWN_RULES else article,
        "ladder": [name for name, rung in zip(kinds.INSTRUMENTS, world.rungs["rung"][focus], strict=True) if rung > 0],
        "rapid_force": start.scenario.organisations[start.scenario.focus].rapid_force or "",
    }
