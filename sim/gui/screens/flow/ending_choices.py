"""What the choices in a calendar of appeals have brought about: how the allies answered them, and who was left to fight."""

from collections.abc import Sequence

from sim.game.briefs.chapters import WELCOME, deeds_for
from sim.game.briefs.wording import states_words
from sim.game.review.calendar_review import AllyRecord
from sim.game.view.appeals import Appeals
from sim.gui.i18n import translate
from sim.gui.number_format import format_number
from sim.utils.language.messages import translatable

CHOICES = translatable({
    "sent": "You sent troops to {states}", "broke": "You broke your word to {states}", "no": "You said no to {states}",
    "left": "You left {states} early", "yes": "You offered troops to {states}", "favour": "You did {states} a favour",
    "obliged": "You sided with {states}", "abstain": "You sent nobody to {states}", "crossed": "You defied {states}",
    "none": "You did nothing for {states}",
})  # fmt: skip
"""The player's deeds, the most telling first."""


def repayment_words(seen: Appeals, allies: Sequence[AllyRecord]) -> str:
    """Say what the player did to the allies that sent troops or, if none did, to those that voted no.

    A deed that fits their answer comes before one that they acted against.
    """
    senders = [ally for ally in allies if ally.has_sent]
    opponents = [ally for ally in allies if "no" in (ally.ruling, ally.force)]
    deeds = {ally.state: deeds_for(seen, ally.state) or ["none"] for ally in senders or opponents or allies}
    done = [deed for deed in CHOICES if any(deed in own for own in deeds.values())]
    if not done:
        return ""
    fitting = [deed for deed in done if (deed in WELCOME) == bool(senders)] if senders or opponents else []
    deed, names = (fitting or done)[0], seen.game.names
    states = states_words(names, *(names.state(state) for state, own in deeds.items() if deed in own))
    choice = translate(CHOICES[deed], states=states)
    if senders:
        return translate("{choice}, and got troops in return." if fitting else "{choice}, yet got troops.", choice=choice)
    if opponents:
        return translate("{choice}, and got a no in return." if fitting else "{choice}, yet got a no.", choice=choice)
    return f"{choice}."


def defence_words(seen: Appeals) -> str:
    """Say what the brigade's tours took from the defence."""
    names, brigade = seen.game.names, seen.position().brigade
    if brigade.host:
        return translate(
            "Your brigade missed the fight: it was in {state}.", state=states_words(names, names.state(brigade.host))
        )
    if missing := round(sum(seen.missing_defenders()), -1):
        return translate("Your brigade's tours left you {men} defenders short.", men=format_number(missing))
    return translate("Your brigade was at home, but worn." if brigade.fit < brigade.full else "Your brigade was home and rested.")
