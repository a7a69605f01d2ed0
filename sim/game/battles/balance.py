"""Both sides' real strength at the main battle of a front, by the rules of combat."""

from math import prod
from typing import NamedTuple

from sim.rules.compiler import call
from sim.rules.fights.axes import main_line
from sim.rules.fights.front.combat import cover_against, form_line, share_at_front, terrain_of, with_support
from sim.rules.vocab import theatre as words
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting


class Balance(NamedTuple):
    """The `men` on the line at a `place`, and the `factors` on them by name. Each pair has the holder's first."""

    place: int
    men: tuple[float, float]
    factors: dict[str, tuple[float, float]]
    attacker: int
    """The side whose attack is weighed. The other has the terrain and the fortifications."""

    def strength(self, side: int) -> float:
        """Return a side's troops times all its factors."""
        return self.men[side] * prod(pair[side] for pair in self.factors.values())

    @property
    def stronger(self) -> int:
        """The side with the greater strength."""
        return max((words.HOLDER, words.CHALLENGER), key=self.strength)

    @property
    def cause(self) -> str:
        """The stronger side's largest advantage: "numbers", or the name of a factor."""
        return self.advantage_of(self.stronger)

    def advantage_of(self, side: int) -> str:
        """Return a side's largest advantage: "numbers", or the name of a factor."""
        pairs = {"numbers": self.men, **self.factors}
        return max(pairs, key=lambda name: pairs[name][side] / pairs[name][1 - side])


def read_balance(space: StateBuffer, setting: Setting, slot: int) -> Balance | None:
    """Return the balance as the troops stand this morning; None unless both sides are on the main line of a running front.

    The holder has the cover, unless it is the one that attacks or has lost the whole sector.
    """
    if not space.world.theatres["is_front"][slot] or space.world.theatres["outcome"][slot] != words.RUNNING:
        return None
    world = space.fork().world
    index = int(call(main_line, world, slot))
    before, units = world.theatre_places[slot].copy()[index], world.formations[slot]
    units["men"][(units["guest"] == 1) & (units["arrives"] >= world.now["day"][0])] = 0.0  # they have yet to unload
    units["depth"] -= min(0.0, before["advance"])  # those who have gained ground follow the line only today
    lines, powers = [], []
    for will in (world.theatre_sides["will"][slot].copy(), 1.0):
        world.theatre_sides["will"][slot] = will
        call(form_line, world, setting, slot)
        lines.append(line := world.theatre_places[slot].copy()[index])
        powers.append((float(line["guard0"] + line["strike0"] + line["between"]), float(line["guard1"] + line["strike1"])))
    line, (power, willing) = lines[0], powers
    men = float(line["men0"]), float(line["men1"])
    if min(*men, *power) < 1.0 or before["status"] == words.HELD:
        return None
    attacker = words.HOLDER if line["strike0"] > line["strike1"] or before["gained"] >= 1.0 else words.CHALLENGER
    strike, reach = float(line[f"strike{attacker}"]), float(call(share_at_front, world, slot, index))
    attacking = float(call(with_support, strike, float(line[f"guard{attacker}"]))) / power[attacker] if strike else 1.0
    terrain, cover = float(call(terrain_of, before)), float(call(cover_against, setting, before, attacker))
    factors = {
        "skill": (willing[0] / men[0], willing[1] / men[1] / reach),
        "will": (power[0] / willing[0], power[1] / willing[1]),
        "terrain": _only_for(1 - attacker, terrain),
        "fortification": _only_for(1 - attacker, cover / terrain),
        "distance": _only_for(words.CHALLENGER, reach),
        "guards": _only_for(attacker, attacking),
    }
    return Balance(index, men, factors, attacker)


def _only_for(side: int, factor: float) -> tuple[float, float]:
    return (factor, 1.0) if side == words.HOLDER else (1.0, factor)
