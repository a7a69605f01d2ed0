"""The linked program of the present sources, whether or not the shipped one has been rebuilt since they were edited."""

from functools import cache

from sim.rules.compiler.program import Program, find_program
from sim.rules.compiler.sources import PACKAGE
from sim.rules.engine.compiling import asked_in, compile_rules, compiled_program, exported_signatures, package_rules


def missing_exports(program: Program) -> list[str]:
    """Return the functions that the package calls and a program does not export. Each would be compiled at its first call.

    A program can match the compiled sources and still lack some, because `call` is also used outside of them.
    """
    exported = {(key, *kinds) for key, kinds, *_ in program.doors}
    missing = {key for key, kinds in exported_signatures().items() if (key, *kinds) not in exported}
    names = asked_in(PACKAGE)
    called = {rule.key for rule in package_rules() if rule.function.__name__ in names}
    return sorted(missing | (called - {key for key, *_ in exported}))


@cache
def current_program():
    """Return the shipped or cached program if it exports all that Python calls, or else link a new one."""
    compile_rules()
    program = find_program()
    return program if program is not None and not missing_exports(program) else compiled_program()
