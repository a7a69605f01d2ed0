"""The public surface of the installed Article 4 as JSON: commands and flags, Python names and signatures, Parquet columns.

    python surface.py OUT.json [RESULT_FOLDER]      write the surface of the installed version (once, when it is released)

`check.py` compares an installed version with such a file. Additions are never faults.
"""

import contextlib
import dataclasses
import enum
import importlib
import inspect
import json
import sys
from pathlib import Path

# "documented": the README or docs name the module. "announced": only the changelog does (`sim.game`).
MODULES = {
    "sim.model": "documented", "sim.lab": "documented",
    "sim.agents": "announced", "sim.game.session": "announced", "sim.game.saves": "announced", "sim.game.order": "announced",
}  # fmt: skip

# Since 7c13c6b. A module maps to the names that the docs use, or to None for its `__all__`.
DOCUMENTED = {
    "sim.model": None, "sim.lab": None, "sim.agents": None, "sim.game.session": None, "sim.game.order": None,
    "sim.game.storage.saves": None, "sim.seats.article4_v0": None,
    "sim.mesa.agents": ("State", "Organisation", "Seat", "Relation", "Charter", "Procedure"),
    "sim.game.turns.table": ("Table",), "sim.game.turns.questions": ("Question", "Move", "IllegalMove"),
    "sim.game.turns.baselines": ("RandomPlayer", "autopilot", "judgement"), "sim.game.turns.search": ("Search",),
    "sim.seats.session": ("SeatSession", "View", "Played"), "sim.benchmark.runner": ("run_benchmark",),
    "sim.benchmark.observation": ("Observation",), "sim.game.storage.autosaves": ("autosave",),
    "sim.game.review.card_contradictions": ("contradictions",), "sim.utils.input_warnings": ("InputWarning",),
}  # fmt: skip
# Modules that no page names but that have an `__all__`. Only their names are noted, not arguments or members.
EXPORTED = (
    "sim.cli", "sim.compiler", "sim.engine.run", "sim.hindcast.questions", "sim.mesa.compat", "sim.mesa.model",
    "sim.scenario.models.effects", "sim.gui.kit.widgets", "sim.gui.screens.battle.screen", "sim.gui.screens.common.panel",
    "sim.gui.screens.flow.settings_dialog", "sim.gui.screens.flow.tutorial", "sim.gui.screens.inspectors.force",
)  # fmt: skip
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
    except (TypeError, ValueError):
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


def python(also=()):
    """`also` are names that an earlier release had: they count if they can be imported as before."""
    found = {}
    for name in also:
        module, _, key = name.partition(":")
        with contextlib.suppress(ImportError, AttributeError):
            found[name] = described(getattr(importlib.import_module(module), key))
    for name, tier in MODULES.items():
        try:
            module = importlib.import_module(name)
        except ImportError:
            continue
        own = [key for key, value in vars(module).items() if getattr(value, "__module__", "") == name and key[0] != "_"]
        for key in dict.fromkeys([*getattr(module, "__all__", ()), *own]):
            level = tier if key in getattr(module, "__all__", own) else "announced"
            found[f"{name}:{key}"] = {"tier": level, **described(getattr(module, key))}
    # What the model hands out, wherever its class lives.
    from sim.model import AllianceModel

    model = AllianceModel("real-timeline", rng=1, until="1992-06-01")
    state, alliance = model.state("KAZ"), model.organisation("CSTO")
    handed = {
        "model": model, "model.state()": state, "model.organisation()": alliance, "state.seat()": state.seat(),
        "state.towards()": state.towards("RUS"), "model.orders": model.orders,
    }  # fmt: skip
    if hasattr(alliance, "charter"):
        handed["organisation.charter"] = alliance.charter
        if hasattr(alliance.charter, "procedure"):
            handed["charter.procedure()"] = alliance.charter.procedure("membership")
    for name, thing in handed.items():
        told = described(type(thing))
        told["members"] |= {key: None for key in getattr(thing, "__dict__", ()) if key[0] != "_"}
        found[name] = {"tier": "documented", **told, "signature": None}
    return found


def fuller_python(also=()):
    """The protected names since 7c13c6b: what the docs use, what an `__all__` exports, and what the model hands out."""
    found = {name: one for name, one in python(also).items() if name in also or ":" not in name}
    if also:
        return found
    documented = dict(DOCUMENTED)
    with contextlib.suppress(ImportError):  # releases after 0.2.0 list their public names; those of `sim.viz` are Mesa's
        from sim._public import PUBLIC, names_of

        documented |= {path: names_of(path) for path in PUBLIC if path != "sim.viz"}
    for name, keys in documented.items():
        module = importlib.import_module(name)
        for key in keys or module.__all__:
            found[f"{name}:{key}"] = {"tier": "documented", **described(getattr(module, key))}
    for name in EXPORTED:
        defined = vars(importlib.import_module(name))
        # Deprecated aliases also enter an `__all__`. Those that a release offered are in its own corpus.
        keys = [key for key in defined.get("__all__", ()) if key in defined]
        found |= {f"{name}:{key}": {"tier": "exported", "signature": None} for key in keys}
    return found


def fuller_vocabulary():
    """`vocabulary`, and the words of scenario files, the seat protocol, the PettingZoo vector and the benchmark."""
    from reading import cli

    from sim.benchmark.suites import SUITES
    from sim.game.turns.questions import KINDS
    from sim.scenario.bytecode.expression_functions import FUNCTIONS
    from sim.seats import article4_v0, mcp_server, summits_v0

    schema = json.loads(cli("schema")[1])
    found = vocabulary() | {"kinds of question": list(KINDS), "functions in conditions": sorted(FUNCTIONS)}
    found["scenario keys"] = sorted({key for part in (schema, *schema["$defs"].values()) for key in part.get("properties", ())})
    found["shipped scenarios"] = [line.split()[0] for line in cli("scenarios")[1].splitlines() if line[:1].strip()]
    for tool in mcp_server.tools():
        found[f"arguments of the MCP tool {tool.name}"] = ["(the tool itself)", *tool.input_schema.get("properties", ())]
    for name in ("SEAT_FEATURES", "QUESTION_FEATURES", "MOVE_FEATURES"):  # a trained policy depends on their positions
        found[f"article4_v0.{name}"] = {word: place for place, word in enumerate(getattr(article4_v0, name))}
    for name in ("SEAT_FEATURES", "MOVE_FEATURES"):
        found[f"summits_v0.{name}"] = {word: place for place, word in enumerate(getattr(summits_v0, name))}
    for name, suite in SUITES.items():
        found[f"games of the suite {name}"] = {case.key: place for place, case in enumerate(suite.cases)}
    return found


def fuller_surface(folder, also=()):
    return {"commands": commands(), "python": fuller_python(also), "vocabulary": fuller_vocabulary(), "columns": columns(folder)}


def columns(folder):
    import polars as pl

    return {
        file.name: {name: str(kind).partition("(")[0] for name, kind in pl.read_parquet_schema(file).items()}
        for file in sorted(Path(folder).glob("*.parquet"))
    }


def vocabulary():
    """Words that programs pass or compare with: parameters for --set, kinds of events and decisions, panels."""
    from sim.words import kinds
    from sim.world.parameters import PARAMETERS

    found = {name: list(getattr(kinds, name)) for name in ("EVENT_KINDS", "DECISION_KINDS", "CRISIS_KINDS", "MATTERS")}
    found["parameters"] = [one.name for one in PARAMETERS]
    with contextlib.suppress(ImportError):  # later releases accept these with a warning
        from sim.scenario.migration.retired import RETIRED_PARAMETERS

        found["parameters"] += RETIRED_PARAMETERS
    return found


def surface(folder=None, also=()):
    return {
        "commands": commands(),
        "python": python(also),
        "vocabulary": vocabulary(),
        "columns": columns(folder) if folder else {},
    }


if __name__ == "__main__":
    Path(sys.argv[1]).write_text(json.dumps(surface(*sys.argv[2:3]), indent=1, sort_keys=True) + "\n", encoding="utf-8")
