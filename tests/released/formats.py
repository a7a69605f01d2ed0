"""The number and shape of every stored format, derived from the code and from freshly written files.

    python formats.py [FORMAT ...]   compare with `formats.json`, and exit with 1 if a number is wrong
    python formats.py --record       write `formats.json`; only with a release installed

A shape is a set of lines, each a path with a type or an allowed value. Descriptions, defaults and class names are no part of it.
"""

import importlib
import json
import os
import re
import sys
import tempfile
import zipfile
from contextlib import chdir
from pathlib import Path

os.environ.setdefault("PYGAME_HIDE_SUPPORT_PROMPT", "1")

from pydantic import TypeAdapter
from reading import cli

HERE = Path(__file__).resolve().parent
RECORD = Path(os.environ.get("RELEASED_FORMATS", HERE / "formats.json"))
WORLD = HERE / "7c13c6b" / "worlds" / "warsaw-pact"
"""A frozen scenario, so that the ids in the written files never change."""
ONLY_ADDED_TO = ("seat protocol",)
"""Clients compare its number with 1 and ignore what they do not know, so an addition keeps the number."""
NOTE_WRITTEN = re.compile(r'game\.notes(?:\[|\.setdefault\()([\w"]+)(?:\] = |, )')
"""An assignment to a note. Its key is a text or the name of a constant."""
UNKNOWN = "?"
"""The type of a null or an empty container in a written file. It stands for whatever other runs put there."""


def schema_lines(schema, name):
    """The keys, types and allowed values of a JSON Schema. A definition is described once, under the first path to it."""
    lines, paths, pending = set(), {}, [(name, schema)]
    for path, node in pending:
        if not isinstance(node, dict):
            continue
        if "$ref" in node:
            if paths.setdefault(node["$ref"], path) == path:
                pending.append((path, schema["$defs"][node["$ref"].rpartition("/")[2]]))
            else:
                lines.add(f"{path}: as {paths[node['$ref']]}")
        lines |= {f"{path}: {node['type']}"} if "type" in node else set()
        values = [*node.get("enum", ()), *([node["const"]] if "const" in node else ())]
        lines |= {f"{path}: one of {json.dumps(sorted(values, key=str))}"} if values and path != f"{name}.format" else set()
        lines |= {f"{path}.{key}: required" for key in node.get("required", ())}
        pending += [(f"{path}.{key}", part) for key, part in sorted(node.get("properties", {}).items())]
        pending += [(path, part) for key in ("anyOf", "oneOf", "allOf") for part in node.get(key, ())]
        items = [node.get("items"), node.get("additionalProperties"), *node.get("patternProperties", {}).values()]
        pending += [(f"{path}.*", part) for part in items] + [(f"{path}.(key)", node.get("propertyNames"))]
        pending += [(f"{path}.{place}", part) for place, part in enumerate(node.get("prefixItems", ()))]
    return lines


def type_lines(kind, name):
    return schema_lines(TypeAdapter(kind).json_schema(), name)


def value_lines(value, path):
    """The keys and types of a JSON value. Keys that are data, such as years and ids of states, count as `*`."""
    if value in (None, [], {}):
        return {f"{path}: {UNKNOWN}"}
    if isinstance(value, list | tuple):
        return {line for item in value for line in value_lines(item, f"{path}.*")}
    if isinstance(value, dict):
        named = ((key if key.islower() and " " not in key else "*", item) for key, item in value.items())
        return {line for key, item in named for line in value_lines(item, f"{path}.{key}")}
    return {f"{path}: {'number' if type(value) in (int, float) else type(value).__name__}"}


def file_lines(path, name):
    """A file's name, with the columns of a table, the keys of JSON, or the names in an archive."""
    import polars as pl

    if path.suffix == ".parquet":
        return {f"{name}.{column}: {kind}" for column, kind in pl.read_parquet_schema(path).items()}
    if zipfile.is_zipfile(path):
        with zipfile.ZipFile(path) as archive:
            manifest = json.loads(archive.read("archive.json")) if "archive.json" in archive.namelist() else {}
            return {f"{name}/{member}: file" for member in archive.namelist()} | value_lines(manifest, f"{name}/archive.json")
    return value_lines(json.loads(path.read_bytes()), name) if path.suffix == ".json" else {f"{name}: file"}


def must(*arguments):
    code, out, err = cli(*arguments)
    assert code == 0, (arguments, out, err)
    return out


def note_keys():
    """The keys that the source assigns in a game's notes, whichever screen or program does it."""
    import sim

    keys, root = set(), Path(sim.__file__).parents[1]
    for path in (root / "sim").rglob("*.py"):
        for written in NOTE_WRITTEN.findall(path.read_text(encoding="utf-8")):
            module = importlib.import_module(".".join(path.relative_to(root).with_suffix("").parts))
            keys.add(getattr(module, written) if written.isidentifier() else written.strip('"'))
    return keys


def save_format():
    from sim.game.cards.ledger import Ledger
    from sim.game.storage import contents, save_file, save_header
    from sim.game.turns.saved_schedule import SavedSchedule
    from sim.game.turns.table import Table
    from sim.scenario.models.goals import GenericGoal
    from sim.seats.records import SessionRecord

    header, _ = save_file.read_file(Table.start(str(WORLD), "POL", "hot-summer").save("game.article4"))
    parts = {"header": save_header.Header, "index": contents.Index, "ledger": Ledger, "goal": GenericGoal}
    parts |= {"notes.schedule": SavedSchedule, "notes.seats": SessionRecord}
    lines = {line for name, kind in parts.items() for line in type_lines(kind, name)} | order_log_format()[1]
    lines |= {f"note: {key}" for key in note_keys()}
    return save_file.FORMAT, lines | {f"header.{key}: written" for key in header} | {f"revision: {contents.REVISION}"}


def scenario_format():
    from sim.rules.world.parameters import PARAMETERS
    from sim.scenario.bytecode import expression_functions as words
    from sim.scenario.models.schema import Scenario
    from sim.scenario.reader.formats import FORMAT

    lines = schema_lines(Scenario.model_json_schema(by_alias=True), "scenario")
    lines |= {f"parameter: {one.name}" for one in PARAMETERS}
    lines |= {f"function {name}: {list(row.takes)}" for name, forms in words.FUNCTIONS.items() for _, row in forms}
    return FORMAT, lines | {f"word: {name}" for name in (*words.WORDS, *words.OF_TWO, *words.QUANTIFIERS)}


def packed_scenario_format():
    """It has the number of the scenario format, which the main file in it declares."""
    from sim.scenario.reader import formats, zip_archive

    must("pack", WORLD, "--out", "packed")
    return formats.FORMAT, file_lines(Path("packed"), zip_archive.ENDING) | {f"may hold: {one}" for one in zip_archive.TEXTS}


def results_format():
    quickly = ("--runs", 2, "--jobs", 1, "--quiet", "--out")
    must("batch", WORLD, "--series", *quickly, "out/batch")
    must("batch", WORLD, "--shard", "1/2", *quickly, "out/partitions")
    must("compare", WORLD, WORLD, "--set", "B:states.POL.stability=0.1", "--partings", 1, *quickly, "out/compare")
    must("sweep", WORLD, "--vary", "vote_habit", "--points", 4, *quickly, "out/sweep")
    must("pack", "out/batch", "--out", "out/archive.zip")
    files = (path for path in Path("out").rglob("*") if path.is_file() and "lock" not in path.name)
    lines = {line for path in files for line in file_lines(path, path.relative_to("out").as_posix())}
    # The batches of a comparison are like any other.
    kept = {line for line in lines if not (line.startswith("compare/") and line.partition(":")[0].count("/") > 1)}
    return json.loads(Path("out/batch/card.json").read_bytes())["format"], kept


def order_log_format():
    from sim.rules.orders import card_actions, order_log
    from sim.rules.orders.initiatives import OPTIONS
    from sim.rules.vocab.kinds import DECISION_KINDS

    lines = value_lines(json.loads(order_log.Orders("digest").to_json()), "log")
    lines |= value_lines(card_actions.Act("", "", "", "").entry("2000-01-01"), "card entry")
    lines |= {f"order entry: {key}" for key in order_log.ORDER_KEYS} | {f"edit entry: {key}" for key in order_log.EDIT_KEYS}
    lines |= {f"order {DECISION_KINDS[kind]}: {option}" for kind, options in OPTIONS.items() for option in options}
    lines |= {f"card result: {result}" for result in (*card_actions.RESULTS, *card_actions.UNPAID)}
    return order_log.FORMAT, lines


def settings_format():
    from sim.gui import settings

    return settings.FORMAT, type_lines(settings.Settings, "settings")


def forecast_format():
    forecast = json.loads(
        must("forecast", WORLD, "--set", "history=living", "--until", "2000-12-31", "--runs", 2, "--jobs", 1, "--json")
    )
    return forecast["format"], value_lines(forecast, "forecast")


def benchmark_format():
    from sim.seats.benchmark import results, summary

    parts = {results.HEADER: results.Header, results.GAMES: results.GameResult, results.SUMMARY: summary.Summary}
    return results.FORMAT, {line for name, kind in parts.items() for line in type_lines(kind, name)}


def seat_protocol_format():
    from sim.seats import json_lines, protocol

    lines = {line for name, kind in protocol.REQUESTS.items() for line in type_lines(kind, f"request {name}")}
    server = protocol.SeatServer(protocol.Options(str(WORLD), Path("seat"), ("POL",), "hot-summer"), lambda text: None)
    for request in ({"do": "start", "id": 1}, {"do": "law"}, {"do": "play", "move": "none"}, {"do": "save"}):
        reply = json_lines.answer(server, 1, json.dumps(request).encode())
        facts = {key: None if isinstance(one, list | dict) else one for key, one in reply.get("facts", {}).items()}
        lines |= value_lines(json.loads(json.dumps(reply | {"facts": facts}, default=str)), f"reply to {request['do']}")
    return protocol.VERSION, lines


FORMATS = {name.removesuffix("_format").replace("_", " "): one for name, one in [*globals().items()] if name.endswith("_format")}


def describe(name):
    """The installed number and shape of a format."""
    with tempfile.TemporaryDirectory() as folder, chdir(folder):
        number, lines = FORMATS[name]()
    return {"number": number, "shape": sorted(lines)}


def lacking(lines, others):
    """The lines that other lines neither have nor leave open."""
    blank = [line.removesuffix(f": {UNKNOWN}") for line in others if line.endswith(UNKNOWN)]
    covered = tuple(f"{path}{mark}" for path in blank for mark in ".:")
    paths = [line.partition(": ")[0] + "." for line in others]
    return [
        line for line in sorted(set(lines) - set(others))
        if not line.startswith(covered)
        and not (line.endswith(UNKNOWN) and any(path.startswith(line.removesuffix(f": {UNKNOWN}") + ".") for path in paths))
    ]  # fmt: skip


def complaint(name, released, now):
    """What is wrong with a format's number, or "". It must be the released one, or one higher if the shape has changed."""
    added = [] if name in ONLY_ADDED_TO else lacking(now["shape"], released["shape"])
    changes = [*(f"- {line}" for line in lacking(released["shape"], now["shape"])), *(f"+ {line}" for line in added)]
    if now["number"] not in (released["number"], released["number"] + 1):
        return (
            f"{name}: format {released['number']} was released, and a number rises once between releases, not to {now['number']}"
        )
    if changes and now["number"] == released["number"]:
        remedy = (
            f"raise its number to {now['number'] + 1} and keep reading format {now['number']} (docs/development.md#releasing)"
        )
        return "\n  ".join([f"{name}: the format has changed since the last release; {remedy}", *changes[:20]])
    return ""


def main(arguments):
    import sim

    if arguments == ["--record"]:
        if "dev" in sim.__version__:
            sys.exit(f"{sim.__version__} is no release, so its formats are not recorded")
        record = {"version": sim.__version__, "formats": {name: describe(name) for name in FORMATS}}
        RECORD.write_text(json.dumps(record, indent=1) + "\n", encoding="utf-8")
        return 0
    released = json.loads(RECORD.read_bytes())["formats"]
    complaints = [text for name in arguments or FORMATS if (text := complaint(name, released[name], describe(name)))]
    print("\n".join(complaints) or "every number fits its format")
    return int(bool(complaints))


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
