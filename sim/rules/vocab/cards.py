"""Vocabulary of the card game: meters, speakers, kinds of action and pictures."""

from sim.rules.vocab import kinds

LEVELS = ("threat", "home", "trust")
THREAT, HOME, TRUST = range(3)

OFFICES = (
    "chief of staff", "minister", "minister of energy", "ambassador", "secretary general", "commander", "foreign minister",
    "envoy", "president", "armed",
)  # fmt: skip
"""The possible speakers. Each has a portrait (`sim.gui.kit.portraits`)."""

ACTS = ("arms", "money", "home", "talk", "pledge", "aid", "law", "appeal")
"""Kinds of action. Each has an icon."""

ME, WHOM, ALLIANCE, LEADER = "me", "whom", "alliance", "leader"
"""Names that a card may use for the government asked, the state that the card is about, the alliance in focus and its leading
power. An id of the scenario with the same spelling takes precedence."""

BASE = "base"
"""The name that a card may use for the base that one of its two states holds in the other."""

ROLES = (
    "ally", "close_ally", "ally_in_crisis", "party_to_a_war", "leader", "patron", "neighbour", "rival", "disputant", "attacker",
    "flashpoint", "presser", "guest", "host",
)  # fmt: skip
"""The roles by which a card's `whom` is found in the world (`sim.game.cards.roles`)."""

ASKED = "asked-"
"""Name prefix of cards that are not dealt, but appear when the engine opens a decision."""


def asked_kind(name: str) -> str:
    """Return the kind of engine decision that a card asks about, or "" for a dealt card.

    For example, both `asked-renew` and an author's `asked-renew-tashkent` give `renew`.
    """
    return name.removeprefix(ASKED).partition("-")[0] if name.startswith(ASKED) else ""


SCENES = ("pass", "masts", "column", "night", "drones", "square")
"""Pictures of a bookmark."""

CAPITAL, EDGE = "capital", "edge"
"""Locations for a card that can go to several governments: the capital of the one asked, or its border."""

ANSWERED = ("appeal", "vote", "contribute", "consent", "renew", "escalate", "membership", "sign", "choose", "deal", "keep")
"""The engine decisions that a card answer can resolve."""

INITIATIVES = ("mediate", "pay", "press", "budget", "membership")
"""The orders that a card answer can give without being asked."""

ORDERS = {
    "appeal": kinds.HELP, "vote": kinds.CHOICES[1:-1], "contribute": ("no", "yes"), "consent": ("no", "yes"),
    "renew": ("no", "yes"), "sign": ("no", "yes"), "escalate": kinds.ESCALATIONS[1:], "membership": kinds.MEMBERSHIP_MOVES[1:],
    "deal": ("no", "yes"), "keep": ("no", "yes"),
    "choose": (), "mediate": ("do",), "pay": ("price_discount", "aid"), "press": ("gas_cut", "trade_ban"), "budget": ("do",),
}  # fmt: skip
"""The options of each kind of order on a card. Those of `choose` are the options of the scenario's choice."""

DECLINES = {"appeal": "none", "consent": "no", "contribute": "no"}
"""The option with which a government declines a decision, by kind."""

LEFT = "left"
"""The answer recorded for a card that the player had no time for."""

PARTS = ("dealt", "taken", "works", "fails", "left", "kept", "broken", "aim", "closed", "spent", "followed", "dropped", "retired")
"""The kinds of entry in a government's log of card actions.

- `dealt`, `taken`: the card was dealt; an answer was chosen.
- `works`, `fails`: the outcome of the answer.
- `dropped`: the facts that the outcome assumed no longer held on its day, so nothing happened.
- `left`: ministers decided it.
- `kept`, `broken`: the outcome of a promise.
- `aim`: the player chose the next goal.
- `closed`: the month's agenda ended.
- `spent`: influence was spent outside the cards, such as on a third order to troops.
- `followed`: the government lost office and the player continues as its successor.
- `retired`: it lost office and the game went on for other players, so the computer governs the state.
"""
