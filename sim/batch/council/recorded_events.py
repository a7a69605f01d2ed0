"""How a table of many runs refers to a scripted event, whose title and date may differ from run to run."""

from datetime import date

from sim.report.event_labels import label_untitled_event
from sim.scenario.build import Start
from sim.vocab import history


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
