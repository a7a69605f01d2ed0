"""Which constants of the rules move the README's findings.

Constants are compiled in, so each change would cost a compilation. This compiles one copy of the package instead, in which every
use of a screened constant is multiplied by a factor that is read from a fixed address. It needs Linux.
"""

import ast
import ctypes
import json
import mmap
import os
import shutil
import subprocess
import sys
import tempfile
from functools import cache
from pathlib import Path

import numpy as np
from bench.measures.figure import ROOT, Figure, number, percent, scaled, table
from bench.measures.rulings import MAJORITY, NO_INVASION, september, variant

from sim.experiments.description.rule_constants import rule_constants
from sim.rules.compiler.sources import rule_sources
from sim.rules.engine.compiling import compile_rules
from sim.rules.engine.run import Run
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.scenario.load import load_text
from sim.scenario.record.late_start import build_at_start

LIKELIEST = tuple(f"rules.{name}" for name in (
    "fights.front", "fights.axes", "fights.battle", "fights.first_day", "fights.losses", "fights.prospects",
    "fights.armistice", "fights.turn", "world.military", "world.crises", "world.journeys", "vocab.deeds", "judgement.appeal",
    "judgement.position", "judgement.terms", "dynamics.after_war", "dynamics.own_help", "dynamics.operations",
    "bargaining.bidding", "bargaining.obstacles", "living_history.attack", "living_history.deterrence",
))  # fmt: skip
"""The modules on the way from a war to the vote, the troops and its end."""
PARAMETERS = {"fortification": 1.0, "broken_power": 0.4, "war_stake": 18.0, "war_wave": 0.6}
"""The constants that mattered most, and so are parameters."""
PLACEBO = "rules.fights.axes.ROAD_WORTH"
"""Only a game's scores and a player's offer of peace read it."""
INVASION = """format: 7
extends: real-timeline
start: 2023-03-01
events:
  invasion: {at: 2023-05-01, crisis: {kind: aggression, target: TJK, by: AFG, men: 30000}}
"""
FINDINGS = {
    "troops": "The CSTO sends troops to Tajikistan",
    "land": "Tajikistan keeps its land",
    "at_war": "Troops for Armenia by majority",
    "no_veto": "The same without the war in Ukraine",
    "veto": "The same, but with the veto",
}
VERSIONS = {"at_war": MAJORITY, "no_veto": NO_INVASION | MAJORITY, "veto": NO_INVASION}
SUSPECT, MATTERS = 0.03, 0.05
"""The changes of a share from which a constant is tried again on other seeds, and from which it is then reported."""
ADDRESS, MAP_FIXED_NOREPLACE = 0x2000_0000_0000, 0x100000
READ_FACTOR = f"""

from sim.rules.compiler.row_views import factor_of


@type_callable(factor_of)
def type_factor_of(context):
    return lambda index: types.float64


@lower_builtin(factor_of, types.Integer)
def load_factor(context, builder, signature, arguments):
    doubles = context.get_value_type(types.float64).as_pointer()
    return builder.load(builder.gep(builder.inttoptr(context.get_constant(types.intp, {ADDRESS}), doubles), [arguments[0]]))
"""


@cache
def screened():
    """Return the value of each screened constant by its qualified name. Tables are left out."""
    constants = (one for one in rule_constants() if one.module.startswith(LIKELIEST))
    named = ((f"{one.module}.{name}", value) for one in constants for name, value in one.values.items())
    return {name: value for name, value in named if not isinstance(value, tuple)} | PARAMETERS


class WithFactors(ast.NodeTransformer):
    """Multiplies each use of a screened constant in a module's rules."""

    def __init__(self, module, tree):
        self.origins = {
            one.asname or one.name: f"{(node.module or '').removeprefix('sim.')}.{one.name}"
            for node in tree.body
            if isinstance(node, ast.ImportFrom)
            for one in node.names
        }
        self.module, self.values = module, screened()

    def visit_Name(self, node):
        return self.multiplied(node, self.origins.get(node.id, f"{self.module}.{node.id}"))

    def visit_Attribute(self, node):
        owner = self.origins.get(getattr(node.value, "id", ""))
        return self.multiplied(node, f"{owner}.{node.attr}") if owner else self.generic_visit(node)

    def multiplied(self, node, name):
        if name not in self.values or name in PARAMETERS:
            return node
        product = f"{ast.unparse(node)} * factor_of({[*self.values].index(name)})"
        return ast.parse(f"int({product} + 0.5)" if isinstance(self.values[name], int) else f"({product})", mode="eval").body


def write_copy(folder):
    """Copy the package into a folder, with factors on the screened constants."""
    shutil.copytree(ROOT / "sim", folder / "sim", ignore=shutil.ignore_patterns("__pycache__", "*.program"))
    for name in ("scenarios", "assets", "pyproject.toml"):
        (folder / name).symlink_to(ROOT / name)
    for path in rule_sources():
        tree = ast.parse(path.read_bytes())
        before, relative = ast.dump(tree), path.relative_to(ROOT)
        rewriter = WithFactors(".".join(relative.with_suffix("").parts[1:]), tree)
        for function in (one for one in tree.body if isinstance(one, ast.FunctionDef) and one.decorator_list):
            if {"rule", "entry"} & {*map(ast.unparse, function.decorator_list)}:
                rewriter.visit(function)
        if ast.dump(tree) != before:
            (folder / relative).write_text(f"{ast.unparse(tree)}\nfrom sim.rules.compiler.row_views import factor_of\n", "utf-8")
    for name, text in (("row_views", "\n\ndef factor_of(index):\n    return 1.0\n"), ("pointers", READ_FACTOR)):
        with (folder / "sim" / "rules" / "compiler" / f"{name}.py").open("a", encoding="utf-8") as file:
            file.write(text)


def mapped_factors(count):
    """Return the array that the copy's rules read, filled with ones."""
    allocate = ctypes.CDLL(None).mmap
    allocate.restype, allocate.argtypes = ctypes.c_void_p, [ctypes.c_void_p, ctypes.c_size_t, *[ctypes.c_int] * 3, ctypes.c_long]
    flags = mmap.MAP_PRIVATE | mmap.MAP_ANONYMOUS | MAP_FIXED_NOREPLACE
    if allocate(ADDRESS, 8 * count, mmap.PROT_READ | mmap.PROT_WRITE, flags, -1, 0) != ADDRESS:
        raise OSError("the address of the factors is taken")
    factors = np.ctypeslib.as_array((ctypes.c_double * count).from_address(ADDRESS))
    factors[:] = 1.0
    return factors


def invasion(start, seeds):
    """Return the shares of runs in which the CSTO's troops reach Tajikistan, and in which it keeps its land."""
    event, sent, kept = start.names.event("invasion"), 0, 0
    for seed in seeds:
        run = Run(start, seed)
        rows, _ = run.finish()
        sent += bool(
            ((rows["kind"] == kinds.E_ARRIVED) & (rows["whom"] == start.names.state("TJK")) & (rows["organisation"] >= 0)).any()
        )
        kept += int(run.space.world.events["outcome"][event]) in (words.HELD_OUT, words.SETTLED)
    return {"troops": sent / len(seeds), "land": kept / len(seeds)}


def screen(values, first, second):
    """Return the findings as shipped, and each suspect change with its findings on fresh seeds. This runs in the copy."""
    factors = mapped_factors(len(values))
    compile_rules()
    starts = {name: variant(events) for name, events in VERSIONS.items()} | {"": build_at_start(load_text(INVASION))}

    def findings(wanted, runs, skipped):
        found = invasion(starts[""], range(skipped + 1, skipped + 1 + 2 * runs)) if wanted - VERSIONS.keys() else {}
        return found | {name: september(starts[name], runs, skipped)[2] for name in wanted & VERSIONS.keys()}

    def set_factor(index, name, factor):
        factors[index] = factor
        for start in starts.values() if name in PARAMETERS else ():
            start.setting.parameters[name][0] = values[name] * factor

    usual, confirmed, changes = findings({*FINDINGS}, first, 0), findings({*FINDINGS}, second, 2 * first), []
    print("as shipped", confirmed, file=sys.stderr)
    for index, (name, value) in enumerate(values.items()):
        for factor in (0.5, min(1.5, 1 / value) if 0 < value < 1 else 1.5):
            set_factor(index, name, factor)
            moved = {key for key, share in findings({*FINDINGS}, first, 0).items() if abs(share - usual[key]) >= SUSPECT}
            if moved:
                changes.append([name, value * factor, findings(moved, second, 2 * first)])
            print(name, factor, changes[-1][2] if moved else "", file=sys.stderr, flush=True)
        set_factor(index, name, 1.0)
    return confirmed, changes


def report(values, confirmed, changes, first, second):
    """Return the table of the changes that matter."""
    rows = [
        [
            f"`{name.rpartition('.')[2]}`",
            f"{values[name]:g}",
            f"{value:.3g}",
            FINDINGS[key],
            percent(confirmed[key]),
            percent(share),
        ]
        for name, value, found in changes
        for key, share in found.items()
        if abs(share - confirmed[key]) >= MATTERS
    ]
    assert all(name != PLACEBO for name, _, _ in changes), "the placebo has an effect"
    method = (
        f"{len(values)} numbers were each halved, and raised by half (a share to at most 1), on {first} seeds. The "
        f"{len(changes)} changes that moved a finding by {number(100 * SUSPECT)} points were run again on {second:,} other "
        f"seeds, and the table has those that then moved it by {number(100 * MATTERS)}. The invasion has twice as many seeds. "
        "A placebo moved nothing."
    )
    return Figure(table(["Number", "Value", "Changed to", "Finding", "As shipped", "Then"], rows), method)


def measure_constants(scale):
    """Screen the likeliest constants against the README's what-if and its finding on majority voting."""
    values, sizes = screened(), (scaled(80, scale), scaled(500, scale))
    with tempfile.TemporaryDirectory() as folder:
        write_copy(Path(folder))
        paths = {"PYTHONPATH": os.pathsep.join([folder, str(ROOT / "tests")]), "ARTICLE4_CACHE": str(Path(folder) / "cache")}
        command = [sys.executable, "-m", __name__, json.dumps([values, *sizes])]
        done = subprocess.run(command, cwd=folder, env=os.environ | paths, stdout=subprocess.PIPE, check=True)
    return {"constants": report(values, *json.loads(done.stdout), *sizes)}


if __name__ == "__main__":
    print(json.dumps(screen(*json.loads(sys.argv[1]))))
