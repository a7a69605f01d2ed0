"""English text that remembers its template and arguments, so that a higher layer can translate it."""

from collections.abc import Iterable
from functools import lru_cache
from string import Formatter
from typing import Any, TypeVar

Table = TypeVar("Table")


class Number(str):
    """A number as English writes it, whose separators change in translation."""


class Message(str):
    """An English string with the message id and arguments that produced it.

    `Message("{:,.0f} million USD", 1200)` equals `"1,200 million USD"` and can be used wherever a string can. Its `template` is
    `"{} million USD"`, the id in the translation catalogues, and its `arguments` are `("1,200",)`. An argument may be another
    `Message`. String operations such as `+` return a plain string, so combine messages by nesting them or with `join_messages`.

    Args:
        template: English text with positional `{}` placeholders, which may have format specifications. Write it as a literal, so
            that the catalogue update finds it.
        *arguments: One value for each placeholder. With none, the template is left unfilled, for a later call of `fill`; or, if
            its placeholders have names, of `translate`.
        context: Tells apart equal English texts that are translated differently.

    Raises:
        ValueError: The number of arguments differs from the number of placeholders.
    """

    template: str
    arguments: tuple[str, ...]
    context: str = ""

    def __new__(cls, template: str, *arguments: object, context: str = "") -> "Message":
        plain, specs = _split_specs(template)
        texts = tuple(_format_argument(*pair) for pair in zip(arguments, specs, strict=True)) if arguments else ()
        message = super().__new__(cls, plain.format(*texts) if texts else template)
        message.template, message.arguments, message.context = plain, texts, context
        return message

    def __getnewargs__(self) -> tuple[str, ...]:  # pyrefly: ignore[bad-override]
        """Rebuild from the template when copied or pickled, because the finished text may contain braces."""
        return (self.template, *self.arguments) if self.arguments else (str(self),)

    def fill(self, *arguments: object) -> "Message":
        """Return the message that this unfilled template makes with the arguments."""
        return Message(str(self), *arguments, context=self.context)


class Listing(Message):
    """The result of `list_messages`."""


def _format_argument(value: object, spec: str) -> str:
    """Format an argument, keeping the subclasses of `str` that translation tells apart."""
    if isinstance(value, str) and not spec:
        return value
    return Number(format(value, spec)) if isinstance(value, float) else format(value, spec)


@lru_cache(maxsize=4096)
def _split_specs(template: str) -> tuple[str, tuple[str, ...]]:
    """Return the message id of a template and the format specification of each placeholder."""
    parts = [*Formatter().parse(template)]
    plain = "".join(text.replace("{", "{{").replace("}", "}}") + ("" if field is None else "{}") for text, field, _, _ in parts)
    has_names = any(field and not field.isdecimal() for _, field, _, _ in parts)
    return template if has_names else plain, tuple(spec or "" for _, field, spec, _ in parts if field is not None)


def message_id(template: str) -> str:
    """Return a template as it appears in the catalogues, where anonymous placeholders have no format specifications."""
    return _split_specs(template)[0]


def translatable(table: Table, context: str = "") -> Table:
    """Return a literal of nested dictionaries and tuples with each text, other than the keys, as an unfilled `Message`."""

    def mark(value: Any) -> Any:
        if isinstance(value, dict):
            return {key: mark(one) for key, one in value.items()}
        return tuple(map(mark, value)) if isinstance(value, tuple) else Message(value, context=context)

    return mark(table)


def join_messages(separator: str, parts: Iterable[str]) -> Message:
    """Join texts like `str.join`, keeping each part separately translatable."""
    texts = tuple(parts)
    return Message(separator.join("{}" for _ in texts), *texts)


def list_messages(names: Iterable[str]) -> Message:
    """Join names as "Armenia, Belarus and Russia". In translation each of them inflects, and several are plural."""
    texts = tuple(names)
    return Listing(" and ".join(filter(None, (", ".join("{}" for _ in texts[1:]), "{}" if texts else ""))), *texts)
