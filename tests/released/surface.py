"""The public surface of the installed Article 4 as JSON: commands and flags, Python names and signatures, Parquet columns.

`check.py` compares an installed version with what `freeze.py` has recorded. Additions are never faults.
"""

import dataclasses
import enum
import importlib
import inspect
import json
from pathlib import Path

# Members of public classes that the reference excludes from the stable interface.
UNSTABLE = ("Question.briefs",)


def plain(value):
    return value if isinstance(value, (str, int, float, bool, type(None))) else str(getattr(value, "value", value))


def choices(option):
    kind = getattr(getattr(option, "type_descriptor", None), "annotation", None)
    listed = kind if isinstance(kind, enum.EnumMeta) else getattr(getattr(option, "type", None), "choices", None)
    return [plain(choice) for choice in listed or ()]


def commands():
    import typer

    from sim.cli.app import app

    pending, found = list(typer.main.get_command(app).commands.items()), {}
    for name, command in pending:
        pending += [(f"{name} {topic}", one) for topic, one in getattr(command, "commands", {}).items()]
        found[name] = [
            {
                "flags": [*one.opts, *one.secondary_opts] if one.param_type_name == "option" else [],
                "name": one.name, "required": bool(one.required), "takes_value": not getattr(one, "is_flag", False),
                "many": bool(one.multiple or one.nargs == -1), "default": plain(one.default),
                "choices": choices(one),
            }
            for one in command.params
        ]  # fmt: skip
    return found


def signature(function):
    try:
        given = inspect.signature(function).parameters.values()
    except TypeError, ValueError:
        return None
    return [[one.name, one.kind.name, None if one.default is one.empty else repr(one.default)] for one in given]


def described(thing):
    if not inspect.isclass(thing):
        return {"signature": signature(thing) if inspect.isfunction(thing) else None}
    members = {}
    for base in reversed(thing.__mro__):
        if base.__module__.startswith("sim."):
            for name, member in vars(base).items():
                if not name.startswith("_") and f"{base.__name__}.{name}" not in UNSTABLE:
                    members[name] = signature(member) if inspect.isfunction(member) else None
    if dataclasses.is_dataclass(thing):
        members |= {field.name: None for field in dataclasses.fields(thing)}
    made = signature(thing) if not issubclass(thing, BaseException) else None
    return {"signature": made, "members": members, "fields": list(getattr(thing, "_fields", ()))}


def python():
    """The public names, except those of `sim.viz`, which are Mesa's."""
    from sim._public import PUBLIC, names_of

    found = {
        f"{path}:{name}": described(getattr(importlib.import_module(path), name))
        for path in PUBLIC if path != "sim.viz" for name in names_of(path)
    }  # fmt: skip
    # What the model hands out, wherever its class lives.
    from sim.model import AllianceModel

    model = AllianceModel("real-timeline", rng=1, until="1992-06-01")
    state, alliance = model.state("KAZ"), model.organisation("CSTO")
    handed = {
        "model": model, "model.state()": state, "model.organisation()": alliance, "state.seat()": state.seat(),
        "state.towards()": state.towards("RUS"), "model.orders": model.orders,
        "organisation.charter": alliance.charter, "charter.procedure()": alliance.charter.procedure("membership"),
    }  # fmt: skip
    for name, thing in handed.items():
        told = described(type(thing))
        told["members"] |= {key: None for key in getattr(thing, "__dict__", ()) if key[0] != "_"}
        found[name] = told | {"signature": None}
    return found


def vocabulary():
    """Parameters, kinds, and the words of scenario files, the seat protocol, the PettingZoo vector and the benchmark."""
    from reading import cli

    from sim import model
    from sim.benchmark import SUITES
    from sim.game import KINDS
    from sim.scenario.bytecode.expression_functions import FUNCTIONS
    from sim.seats import article4_v1, mcp_server

    schema = json.loads(cli("show", "schema")[1])
    found = {name: list(getattr(model, name)) for name in ("EVENT_KINDS", "DECISION_KINDS", "CRISIS_KINDS", "MATTERS")}
    found["parameters"] = [one.name for one in model.PARAMETERS]
    found |= {"kinds of question": list(KINDS), "functions in conditions": sorted(FUNCTIONS)}
    found["scenario keys"] = sorted({key for part in (schema, *schema["$defs"].values()) for key in part.get("properties", ())})
    found["shipped scenarios"] = [line.split()[0] for line in cli("scenarios")[1].splitlines() if line[:1].strip()]
    for tool in mcp_server.tools():
        found[f"arguments of the MCP tool {tool.name}"] = ["(the tool itself)", *tool.input_schema.get("properties", ())]
    for name in ("SEAT_FEATURES", "QUESTION_FEATURES", "MOVE_FEATURES"):  # a trained policy depends on their positions
        found[f"article4_v1.{name}"] = {word: place for place, word in enumerate(getattr(article4_v1, name))}
    for name, suite in SUITES.items():
        found[f"games of the suite {name}"] = {case.key: place for place, case in enumerate(suite.cases)}
    return found


def surface(folder):
    return {"commands": commands(), "python": python(), "vocabulary": vocabulary(), "columns": columns(folder)}


def columns(folder):
    import polars as pl

    return {
        file.name: {name: str(kind).partition("(")[0] for name, kind in pl.read_parquet_schema(file).items()}
        for file in sorted(Path(folder).glob("*.parquet"))
    }
