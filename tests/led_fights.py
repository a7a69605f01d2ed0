"""Find a fight to test."""

from sim.game.battles.battle import fights_of, is_left, next_turn


def led_by(game, state):
    """Return the fights that a state commands itself, soonest turn first."""
    mine = [serial for serial in fights_of(game.space, game.names.state(state)) if not is_left(game, serial, state)]
    return sorted(mine, key=lambda serial: (next_turn(game, serial), serial))
