"""Hooks: match events in the chronicle against the triggers of scripted events."""

from sim.rules.compiler import entry, rule
from sim.rules.vocab import kinds
from sim.rules.world.layout import Setting, World


@entry
def matches_hook(world: World, setting: Setting, number: int, told: int) -> bool:
    """Return whether chronicle entry `told` matches the hook of scripted event `number`."""
    entry, event = setting.script[number], world.chronicle[told % world.chronicle.shape[0]]
    if event.kind != entry.hook or (entry.hook_detail >= 0 and event.detail != entry.hook_detail):
        return False
    if entry.hook_who >= 0 and event.who != entry.hook_who:
        return False
    if entry.hook_whom >= 0 and event.whom != entry.hook_whom:
        return False
    if entry.hook_organisation >= 0 and event.organisation != entry.hook_organisation:
        return False
    if entry.hook_matter >= 0 or (entry.hook_event >= 0 and is_of_council(event.kind)):
        return ruling_matches(world, event.subject, entry.hook_matter, entry.hook_event)
    if entry.hook_event >= 0 and is_of_event(event.kind):
        return event.subject == entry.hook_event
    return entry.hook_event < 0 or event.subject == world.events[entry.hook_event].crisis


@rule
def is_of_council(kind):
    """Return True for event kinds whose subject is the serial of a motion."""
    is_ruling = kind == kinds.E_UPHELD or kind == kinds.E_REJECTED
    return is_ruling or kind == kinds.E_PASSED or kind == kinds.E_FAILED or kind == kinds.E_VOTE


@rule
def is_of_event(kind):
    """Return True for event kinds whose subject is a scripted event."""
    return kind == kinds.E_CHOSEN or kind == kinds.E_LEADER or kind == kinds.E_LEADER_LEFT or kind == kinds.E_APPEARED


@rule
def ruling_matches(world, serial, matter, event):
    """Return whether the ruling on a motion concerns this matter and a crisis of this event. -1 matches any."""
    for ruling in range(world.rulings.shape[0]):
        record = world.rulings[ruling]
        if record.serial == serial:
            return (matter < 0 or record.matter == matter) and (event < 0 or record.event == event)
    return False
