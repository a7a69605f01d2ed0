"""Titles, descriptions and icons for the stakes of a vote, which `sim.game.forecasting.vote_stakes` computes."""

from typing import NamedTuple

from sim.batch.intervals import Estimate
from sim.game.forecasting.service import Pair
from sim.game.forecasting.vote_stakes import Consequence, consequences, deaths
from sim.gui.i18n import translate

END_TITLES = {
    "held": "{place} holds",
    "settled": "A settlement",
    "frozen_line": "A frozen front line",
    "territory_lost": "{place} is lost",
    "government_fallen": "The government falls",
    "running": "No end in sight",
    "protest held": "Order returns to {place}",
    "protest settled": "A deal with the protesters",
    "power held": "The government holds",
    "pogrom held": "The killing in {place} ends",
    "clash held": "The border holds",
    "clash settled": "Both sides go home",
}
"""Outcome titles, specialised by the challenger's aim (`sim.vocab.theatre.AIMS`) where that matters."""
END_MEANINGS = {
    "held": "The attack fails; nothing is lost.",
    "settled": "Talks end it, and both give way.",
    "frozen_line": "The fighting stops without a deal.",
    "territory_lost": "Territory is ceded to end it.",
    "government_fallen": "A new government takes power.",
    "running": "It is still going on in ten years.",
    "protest held": "The streets empty. Nothing changes.",
    "protest settled": "The government gives way, and stays.",
    "power held": "The bid for power fails.",
    "pogrom held": "The mobs go home.",
    "clash held": "The other side gives way.",
    "clash settled": "Calm returns; the border stays disputed.",
}
LOOKS = {
    "held": ("shield-check", "good"), "settled": ("handshake", "blue"), "frozen_line": ("git-branch", "gold"),
    "territory_lost": ("flame", "danger"), "government_fallen": ("crown", "bad"), "running": ("hourglass", "gold"),
}  # fmt: skip
"""The icon and colour of each outcome."""

EVENT_TITLES = {
    "contribution refused": "A member sends no troops",
    "notice of withdrawal": "A member gives notice",
    "froze participation": "A member freezes participation",
    "suspended": "A member is suspended",
    "joined": "A new member joins",
    "crisis opened": "A new crisis at home",
    "attacker withdraws": "The attacker withdraws",
    "attacker presses on": "The attacker presses on",
}
"""What members may do within the year, by kind of event, and what an attacker may do after the answer."""
EVENT_MEANINGS = {
    "contribution refused": "It voted aye, but stays at home.",
    "notice of withdrawal": "It will soon leave.",
    "froze participation": "It stays a member but takes no part.",
    "suspended": "It loses its vote for now.",
    "joined": "The alliance gains a member.",
    "crisis opened": "The applicant may apply again.",
    "attacker withdraws": "It gives back what it took.",
    "attacker presses on": "It adds reserves and wants more.",
}
EVENT_LOOKS = {
    "contribution refused": ("ban", "bad"), "notice of withdrawal": ("arrow-right", "danger"),
    "froze participation": ("snowflake", "gold"), "suspended": ("ban", "bad"), "joined": ("handshake", "good"),
    "crisis opened": ("triangle-alert", "danger"), "attacker withdraws": ("undo-2", "good"),
    "attacker presses on": ("swords", "danger"),
}  # fmt: skip


class Stake(NamedTuple):
    """Something that may come of a vote, with its chance if the motion passes and if it is blocked."""

    id: str
    title: str
    meaning: str
    icon: str
    colour: str
    passed: Estimate
    blocked: Estimate
    gap: float


class Stakes(NamedTuple):
    """The stakes of a vote. `killed` is the crisis deaths if the motion (passes, is blocked), or None without a crisis."""

    ends: tuple[Stake, ...]
    killed: tuple[float, float] | None
    matters: bool
    """Whether the vote materially changes the probability of any of them."""


def stakes_of(pair: Pair, aim: str, place: str, target: str | None) -> Stakes:
    """Return a motion's stakes for display, from its (blocked, passed) forecasts.

    `aim` is the challenger's aim and `place` the display name of the contested location.
    """
    results = consequences(pair, target)
    return Stakes(tuple(labelled(one, aim, place) for one in results), deaths(pair), any(one.matters for one in results))


def labelled(one: Consequence, aim: str, place: str) -> Stake:
    """Return a consequence with its translated texts, icon and colour."""
    if one.id in EVENT_TITLES:
        title, meaning, look = translate(EVENT_TITLES[one.id]), translate(EVENT_MEANINGS[one.id]), EVENT_LOOKS[one.id]
    else:
        key = f"{aim} {one.id}" if f"{aim} {one.id}" in END_TITLES else one.id
        title, meaning, look = translate(END_TITLES[key], place=place), translate(END_MEANINGS[key]), LOOKS[one.id]
    return Stake(one.id, title, meaning, *look, one.passed, one.blocked, one.gap)
