"""Decorators for compiled functions, and `call` to invoke one from Python. Importing this package does not load numba."""

from sim.rules.compiler.decorators import PLAIN, always_inlined, call, entry, rarely_called, rule

__all__ = ["PLAIN", "always_inlined", "call", "entry", "rule", "rarely_called"]
