"""Format a scripted choice for the player: its title, text and options, and the effects of each option."""

from typing import NamedTuple

import numpy as np

from sim.narration.effects import Say, effects_in_words
from sim.rules.script.opcodes import CHOICE, END
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting
from sim.scenario.models.name_index import Names


class ChoiceOptionView(NamedTuple):
    """An option: its title, the author's description, and the effects of choosing it."""

    title: str
    text: str
    effects: tuple[str, ...]
    first: int = 0
    """The first instruction of its effects, or 0 if it has none."""


class ScriptedChoice(NamedTuple):
    """A choice with all its options, including those that are currently unavailable."""

    title: str
    text: str
    answers: tuple[ChoiceOptionView, ...]


def option_index(option: str) -> int:
    """Return the zero-based index of an option from its name in orders: `option_1` gives 0."""
    return int(option.removeprefix("option_")) - 1


def scripted_choice(space: StateBuffer, setting: Setting, names: Names, event: int, say: Say = str) -> ScriptedChoice:
    """Return an event's choice as the deciding state sees it today, in the language of `names`. `say` translates the effects.

    Raises:
        ValueError: The event has no choice.
    """
    id, first = names.events[event], int(setting.script["effects"][event])
    place = first + int(np.argmax(np.isin(setting.instructions["op"][first:], (CHOICE, END))))
    row = setting.instructions[place]
    if first == 0 or row.op != CHOICE:
        raise ValueError(f"{id} offers no choice")
    answers = tuple(
        ChoiceOptionView(
            names.words("options", f"{id}/{number}"),
            names.words("option_texts", f"{id}/{number}"),
            effects_in_words(space, setting, names, int(setting.instructions[place + 1 + number].c), int(row.a), say),
            int(setting.instructions[place + 1 + number].c),
        )
        for number in range(int(row.c))
    )
    return ScriptedChoice(names.words("choices", id), names.words("choice_texts", id), answers)
