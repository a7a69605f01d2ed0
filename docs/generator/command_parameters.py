"""Read the arguments and options of a command from its function, so that the reference does not vary with Typer's version."""

import enum
import inspect
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any, Literal, NamedTuple, get_args, get_origin, get_type_hints

from typer.models import ArgumentInfo

PLACEHOLDERS = {int: "N", float: "NUMBER", Path: "PATH"}


class Parameter(NamedTuple):
    """An argument or an option, as a user types it."""

    usage: str
    help: str
    default: str
    """Empty if there is none, or if the option is simply off."""
    limits: str
    """The range of a number, or ""."""
    is_option: bool
    is_required: bool


def parameters_of(function: Callable[..., object]) -> Iterator[Parameter]:
    """Yield the visible parameters of a command's function."""
    hints = get_type_hints(function, include_extras=True)
    for name, parameter in inspect.signature(function).parameters.items():
        kind, declared = get_args(hints[name])
        if declared.hidden:
            continue
        is_option, is_required = not isinstance(declared, ArgumentInfo), parameter.default is parameter.empty
        usage = (_option_usage if is_option else _argument_usage)(name, _types_in(kind), declared)
        usage = usage if is_option or is_required else f"[{usage}]"
        default = "" if is_required else _value_text(parameter.default)
        yield Parameter(usage, declared.help or "", default, _limits(declared), is_option, is_required)


def _types_in(annotation: Any) -> list[Any]:
    """Return an annotation and everything that is nested in it, as `str` is in `list[str] | None`."""
    return [annotation, *(inner for part in get_args(annotation) for inner in _types_in(part))]


def _argument_usage(name: str, kinds: list[Any], declared: Any) -> str:
    return (declared.metavar or name.upper()).strip("[].") + "..." * any(get_origin(one) is list for one in kinds)


def _option_usage(name: str, kinds: list[Any], declared: Any) -> str:
    # Inside `Annotated`, Typer keeps the first spelling of an option in `default`.
    spellings = [one for one in (declared.default, *(declared.param_decls or ())) if isinstance(one, str)]
    flags = ", ".join(spellings) or f"--{name.replace('_', '-')}"
    if bool in kinds:
        return flags if spellings else f"{flags}/--no-{flags[2:]}"
    choices = [one.value for each in kinds if isinstance(each, type) and issubclass(each, enum.Enum) for one in each]
    choices += [one for each in kinds if get_origin(each) is Literal for one in get_args(each)]
    placeholder = next((text for kind, text in PLACEHOLDERS.items() if kind in kinds), flags.rpartition("--")[2].upper())
    return f"{flags} {declared.metavar or ('{' + ','.join(choices) + '}' if choices else placeholder)}"


def _value_text(default: object) -> str:
    value = getattr(default, "value", default)
    return "" if value is None or value is False else value.as_posix() if isinstance(value, Path) else str(value)


def _limits(declared: Any) -> str:
    if declared.min is None:
        return ""
    is_open = declared.max is None or declared.max > 2**32  # a seed has no limit in practice
    return f"{declared.min:,} or more" if is_open else f"{declared.min:,} to {declared.max:,}"


def usage_of(function: Callable[..., object]) -> list[str]:
    """Return the words that follow a command's name in its usage line."""
    return [*(one.usage for one in parameters_of(function) if not one.is_option), "[OPTIONS]"]
