"""Hooks: what the engine does, as a trigger for the scenario's events. What is told in the chronicle can be listened for."""

from sim.compiler import entry, rule
from sim.words import kinds
from sim.world.layout import Setting, World


@entry
def is_meant(world: World, setting: Setting, number: int, told: int) -> bool:
    """Whether an entry of the chronicle is what a hooked event listens for."""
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
        return ruled_so(world, event.subject, entry.hook_matter, entry.hook_event)
    if entry.hook_event >= 0 and is_of_event(event.kind):
        return event.subject == entry.hook_event
    return entry.hook_event < 0 or event.subject == world.events[entry.hook_event].crisis


@rule
def is_of_council(kind):
    """True for what is told of a motion: its subject is the motion's serial."""
    return kind == kinds.E_PASSED or kind == kinds.E_FAILED or kind == kinds.E_VOTE


@rule
def is_of_event(kind):
    """True for what is told of an event of the script itself: its subject is the event."""
    return kind == kinds.E_CHOSEN or kind == kinds.E_LEADER or kind == kinds.E_LEADER_LEFT or kind == kinds.E_APPEARED


@rule
def ruled_so(world, serial, matter, event):
    """Whether the ruling on a motion was on a matter and on the crisis of an event (-1 for any)."""
    for ruling in range(world.rulings.shape[0]):
        record = world.rulings[ruling]
        if record.serial == serial:
            return (matter < 0 or record.matter == matter) and (event < 0 or record.event == event)
    return False
