"""The icon and colour of each end of a fight. `sim.game.view.stakes` has the words."""

LOOKS = {
    "held": ("shield-check", "good"), "settled": ("handshake", "blue"), "frozen_line": ("git-branch", "gold"),
    "territory_lost": ("flame", "danger"), "government_fallen": ("crown", "bad"), "running": ("hourglass", "gold"),
}  # fmt: skip
