"""The linked program of the present sources, whether or not the shipped one has been rebuilt since they were edited."""

from functools import cache

from sim.compiler.program import find_program
from sim.engine.compiling import compile_rules, compiled_program, missing_exports


@cache
def current_program():
    """Return the shipped or cached program if it exports all that Python calls, or else link a new one."""
    compile_rules()
    program = find_program()
    return program if program is not None and not missing_exports(program) else compiled_program()
