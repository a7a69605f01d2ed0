"""The icon and colour of each thing that may come of a vote or a fight. `sim.game.view.stakes` has the words."""

LOOKS = {
    "held": ("shield-check", "good"), "settled": ("handshake", "blue"), "frozen_line": ("git-branch", "gold"),
    "territory_lost": ("flame", "danger"), "government_fallen": ("crown", "bad"), "running": ("hourglass", "gold"),
    "contribution refused": ("ban", "bad"), "notice of withdrawal": ("arrow-right", "danger"),
    "froze participation": ("snowflake", "gold"), "suspended": ("ban", "bad"), "joined": ("handshake", "good"),
    "crisis opened": ("triangle-alert", "danger"), "attacker withdraws": ("undo-2", "good"),
    "attacker presses on": ("swords", "danger"),
}  # fmt: skip
