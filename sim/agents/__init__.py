"""The Mesa interface to the simulation. No other package imports Mesa."""

from sim._public import RELEASED

# For `import *` in programs of earlier releases. `aliases.txt` supplies these names, and `sim.model` is their documented path.
__all__ = RELEASED[__name__].split()
