"""What an order or an answer does to budgets, garrisons and support, measured in copies of the world state."""

from collections.abc import Iterator
from typing import NamedTuple

import numpy as np

from sim.narration.effects import fixed_rows, takes_cash
from sim.rules.compiler import call
from sim.rules.orders.dispatch import OpenDecision
from sim.rules.script.effects import apply_effects
from sim.rules.script.follow_ups import fire_follow_ups
from sim.rules.world.budgets import support_of, takes_part
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting
from sim.scenario.models.name_index import Names
from sim.utils.language.messages import Message, join_messages


class Effect(NamedTuple):
    """A change in words. `sign` is 1 if the figure rises or the change is welcome, -1 for the opposite, and 0 if neither."""

    text: Message
    sign: int = 0


class Figures(NamedTuple):
    """What is compared: a seat's troops in garrisons, and by budget its cash, monthly balance and states' support."""

    troops: np.ndarray
    cash: np.ndarray
    monthly: np.ndarray
    support: np.ndarray

    def less(self, other: "Figures") -> "Figures":
        """Return the differences from other figures."""
        return Figures(*(own - theirs for own, theirs in zip(self, other, strict=True)))


def has_finances(setting: Setting) -> bool:
    """Return whether a scenario has a budget or a garrison."""
    return bool(setting.resource_counts["budgets"][0] or setting.resource_counts["garrisons"][0])


def holds_budget(setting: Setting, state: int) -> bool:
    """Return whether a state holds a budget, whose cash is then its only money."""
    return state in setting.budget_definitions["payer"][: setting.resource_counts["budgets"][0]]


def cash_taken(setting: Setting, first: int, state: int) -> float:
    """Return the million USD that the effects from instruction `first` (0 for none) take from a state in any case."""
    rows = (setting.instructions[line] for line in fixed_rows(setting, first))
    return float(sum(-row.x for row in rows if takes_cash(setting, row, state)))


def members_of(space: StateBuffer, setting: Setting, budget: int) -> list[int]:
    """Return the states that pay into a budget or receive from it today, or did on the first day."""
    shares, holder = space.world.budget_shares[budget], setting.budget_definitions["payer"][budget]
    involved = np.flatnonzero(shares["step"] + shares["contribution"] + shares["transfer"]).tolist()
    return [state for state in involved if state != holder and call(takes_part, space.world, setting, budget, state)]


def read_figures(space: StateBuffer, setting: Setting, state: int) -> Figures:
    """Return the figures of a world state. The support of a state that takes no part is not a number."""
    world, count = space.world, int(setting.resource_counts["budgets"][0])
    budgets, support = world.budgets[:count], np.full((count, len(world.states)), np.nan)
    for budget in range(count):
        for member in members_of(space, setting, budget):
            support[budget, member] = 100.0 * call(support_of, world, setting, budget, member)
    cash = world.states["treasury"][setting.budget_definitions["payer"][:count]]
    return Figures(world.resources["troops_commanded"][[state]], cash, budgets["income"] - budgets["outlays"], support)


def signed(change: float) -> Message:
    """Format a change as a signed integer."""
    return Message("+{:,.0f}" if change > 0 else "\N{MINUS SIGN}{:,.0f}", abs(change))


def describe_figures(names: Names, change: Figures, supporters: Message) -> Iterator[Effect]:
    """Describe the changes that round to 1 or more. `supporters` is the label of changes of support, with `{}` for their list."""
    if abs(troops := float(change.troops[0])) >= 0.5:
        yield Effect(Message("troops under your command {}", signed(troops)), int(np.sign(troops)))
    for budget, (cash, monthly, support) in enumerate(zip(*change[1:], strict=True)):
        name = names.text("budgets", budget)
        if abs(monthly) >= 0.5:
            yield Effect(Message("{}: {} million USD a month", name, signed(monthly)), int(np.sign(monthly)))
        if abs(cash) >= 0.5:
            yield Effect(Message("{}: cash {} million USD", name, signed(cash)), int(np.sign(cash)))
        points = {state: round(by) for state, by in enumerate(support.tolist()) if not np.isnan(by)}
        if len(points) > 2 and len(set(points.values())) == 1 and (by := next(iter(points.values()))):
            yield Effect(supporters.fill(Message("all {}", signed(by))), int(np.sign(by)))
            continue
        for sign in (1, -1):
            moved = [Message("{} {}", names.text("states", state), signed(by)) for state, by in points.items() if by * sign > 0]
            if moved:
                yield Effect(supporters.fill(join_messages(", ", moved)), sign)


def after_follow_ups(space: StateBuffer, setting: Setting, question: int = -1) -> StateBuffer:
    """Return a copy of a world state in which the events that follow at once have fired. See `fire_follow_ups`."""
    copy = space.fork()
    fire_follow_ups(copy.world, setting, question)
    return copy


def describe_follow_ups(
    now: StateBuffer, direct: StateBuffer, final: StateBuffer, setting: Setting, names: Names, state: int
) -> list[Message]:
    """Describe what an answer's own list of effects leaves out, because it comes from the scenario's events and the model.

    Args:
        now: The world state before the answer.
        direct: The same after the answer's own effects.
        final: The same after the events that follow from them too.
        state: The index of the state that answers.
    """
    before, after = read_figures(now, setting, state), read_figures(direct, setting, state)
    total = read_figures(final, setting, state).less(read_figures(after_follow_ups(now, setting), setting, state))
    extra = total.less(after.less(before))
    is_listed = (  # effects on who pays state no sum of their own
        np.array_equal(now.world.garrisons["payer"], direct.world.garrisons["payer"])
        and np.array_equal(now.world.budget_shares["withheld"], direct.world.budget_shares["withheld"])
        and np.array_equal(np.isnan(before.support), np.isnan(after.support))
    )
    shown = extra._replace(troops=total.troops, monthly=total.monthly * ((np.abs(extra.monthly) >= 0.5) | (not is_listed)))
    return [effect.text for effect in describe_figures(names, shown, Message("support then: {}"))]


def choice_follow_ups(
    space: StateBuffer, setting: Setting, names: Names, decision: OpenDecision, option: int, first: int
) -> list[Message]:
    """Return `describe_follow_ups` for an option of an open choice, whose effects begin at instruction `first`."""
    rows = np.flatnonzero(space.world.decisions["serial"] == decision.serial)
    if not has_finances(setting) or not len(rows):
        return []
    direct, answered = space.fork(), space.fork()
    call(apply_effects, direct.world, setting, first, -1)
    answered.world.decisions["option"][rows[0]] = option
    final = after_follow_ups(answered, setting, int(rows[0]))
    return describe_follow_ups(space, direct, final, setting, names, int(space.world.decisions["state"][rows[0]]))
