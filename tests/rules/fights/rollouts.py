"""Roll a theatre out as it stands, without a council, for the tests and measures of the rules of fighting."""

import numpy as np

from sim.rules.fights.order_preview import SEEN, look_ahead
from sim.rules.vocab import theatre as words

COLUMNS = SEEN


def foresee(world, setting, theatre, first, longest, fog, lives):
    """Fill `lives` with one row of `COLUMNS` for each seed from `first`."""
    look_ahead(world, setting, theatre, words.HOLDER, first, longest, fog, np.zeros((0, 2)), lives)
