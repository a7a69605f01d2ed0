"""One-line summaries of who holds which locations in the player's battles."""

import numpy as np

from sim.gui.i18n import translate
from sim.gui.view_state import View
from sim.orders.troop_orders import side_of
from sim.report.theatres import TheatreView
from sim.vocab import theatre as words


def fronts(view: View) -> tuple[str, ...]:
    """Return a sentence for each battle that the player leads in which a location is lost or contested."""

    def make() -> tuple[str, ...]:
        game = view.game
        if view.seat is None:
            return ()
        state, theatres = game.names.state(view.seat), game.space.world.theatres
        found = []
        for slot in np.flatnonzero(theatres["crisis"] > 0):
            side, seen = side_of(game.space, int(slot), state), game.theatre(int(theatres["crisis"][slot]))
            if side >= 0 and seen is not None and any(place.status != "held" for place in seen.places):
                found.append(front_words(seen, side))
        return tuple(found)

    found: tuple[str, ...] = view.read(("fronts", view.seat), make)
    return found


def front_words(seen: TheatreView, side: int) -> str:
    """List the locations that one side holds, addressed to that side. Contested ones count for neither."""
    ours = "held" if side == words.HOLDER else "lost"  # statuses are from the holder's point of view
    held = [place.name for place in seen.places if place.status == ours]
    if not held:
        return translate("You hold none of the {all} places at the front.", all=len(seen.places))
    return translate(
        "You hold {n} of the {all} places at the front: {places}.", n=len(held), all=len(seen.places), places=", ".join(held)
    )
