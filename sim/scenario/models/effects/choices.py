"""The effect that asks a government to choose between options."""

from typing import Annotated

from pydantic import Field, model_validator

from sim.rules.script import opcodes
from sim.rules.script.opcodes import A_NUMBER, A_TRUTH
from sim.rules.vocab.cards import ME
from sim.scenario.models.common import Identifier, Strict, Text
from sim.scenario.models.effects.base import EffectBody, Encoder
from sim.scenario.models.effects.registry import PlainEffect
from sim.scenario.models.encoder import Instruction, ScriptError
from sim.scenario.models.pictures import Illustration

MOST_OPTIONS = 12


class OptionEntry(Strict):
    """One option of a choice."""

    title: Text
    narrative: Text | None = Field(
        None,
        description="the decision as a past-tense clause for the article, to follow a date; may use {state} and {leader}",
    )
    text: Text | None = Field(None, description="description shown to the player")
    condition: str | None = Field(None, alias="if", description="condition for the option to be available")
    weight: str | float = Field(1.0, description="number or expression: relative weight with which a computer player chooses it")
    do: list[PlainEffect] = Field(default_factory=list, description="effects of choosing it")


class Choice(EffectBody):
    """Asks a government to choose. A player picks an option; the computer samples an available one by weight."""

    key = "choice"
    example = (
        "choice: {state: KGZ, title: Prolong the lease?, options: {"
        "prolong: {title: Yes, weight: 2, do: [{shift: {affinity: [KGZ, USA], by: 0.1}}]}, end: {title: No}}}"
    )
    op = opcodes.CHOICE
    state: Identifier
    title: Text
    text: Text | None = Field(None, description="text shown to the player")
    picture: Illustration | None = Field(None, description="the illustration of its card; by default chosen by its words")
    presumes: str | None = Field(
        None, description="what the texts take for granted; without it the event is skipped, and an open choice lapses"
    )
    days: Annotated[int, Field(ge=1, le=3650)] = Field(7, description="days to decide")
    options: Annotated[dict[Identifier, OptionEntry], Field(min_length=2, max_length=MOST_OPTIONS)]
    recorded: Identifier | None = Field(None, description="the option that is taken where history is followed as recorded")

    @model_validator(mode="after")
    def _records_an_option(self) -> "Choice":
        if self.recorded is not None and self.recorded not in self.options:
            raise ValueError(f"`recorded` names {self.recorded}, which is not an option: write one of {', '.join(self.options)}")
        return self

    def encode(self, encoder: Encoder) -> None:
        """Emit one row for the choice and one per option, with its condition, weight and effects.

        Where the scenario forces an option, the others are available only while that one is not.
        """
        base = encoder.path
        if encoder.choices:
            encoder.misstep("two-choices", "an event can offer only one choice; write a second event `after` it")
        encoder.choices += 1
        options, forced = [], self.options.get(encoder.lookup.scenario.choices.get(str(base[1]), "") if base[1:] else "")
        for name, option in self.options.items():
            inside = (*base, "options", name)
            condition = encoder.expression(option.condition, (*inside, "if"), (A_TRUTH,))
            if forced is not None and option is not forced and not encoder.lookup.missteps:
                others = f"not ({forced.condition or 'true'}) and ({option.condition or 'true'})"
                condition = encoder.expression(others, (*inside, "if"), (A_TRUTH,))
            if isinstance(option.weight, str):
                weight = encoder.expression(option.weight, (*inside, "weight"), (A_NUMBER,))
            else:
                weight = encoder.put([Instruction(opcodes.NUMBER, x=option.weight), Instruction(opcodes.END)])
            options.append(Instruction(opcodes.MORE, condition, weight, self._effects(option, encoder, (*inside, "do"))))
        encoder.path = base
        encoder.add(self.op, encoder.state(self.state, "state"), self.days, len(options), self._presumption(encoder))
        encoder.rows += options

    def _presumption(self, encoder: Encoder) -> int:
        """Compile `presumes`, in which `me` is the government that chooses, and return the index of its first row or 0."""
        lookup, outer = encoder.lookup, encoder.lookup.aliases
        if ME not in lookup.scenario.states:
            lookup.aliases = outer | {("state", ME): self.state}
        first = encoder.expression(self.presumes, (*encoder.path, "presumes"), (A_TRUTH,))
        lookup.aliases = outer
        return first

    def _effects(self, option: OptionEntry, encoder: Encoder, path: tuple[str | int, ...]) -> int:
        """Encode an option's effects and return the index of their first row. Effects that expire later are rejected."""
        outer, encoder.rows = encoder.rows, []
        later = len(encoder.later)
        for index, effect in enumerate(option.do):
            effect.encode(encoder, path, index)
            if len(encoder.later) > later:
                message = "an option cannot have an effect that expires: write an event with `on: option_chosen`"
                encoder.lookup.missteps.append(ScriptError("later-in-option", encoder.path, message))
                del encoder.later[later:]
        rows, encoder.rows = encoder.rows, outer
        return encoder.put([*rows, Instruction(opcodes.END)]) if rows else 0
