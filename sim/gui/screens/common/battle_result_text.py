"""How a fight ended, in a few sentences."""

from sim.game.battles.battle_summary import Aftermath
from sim.gui.i18n import chosen, translate
from sim.rules.vocab import theatre as words
from sim.utils.language.translation import list_names

STORY_WORDS = {
    "held": "The attack failed.",
    "settled": "A settlement has ended this fight.",
    "frozen_line": "The fighting stopped along the front line. No settlement was signed.",
    "territory_lost": "Territory was ceded to end the fighting.",
    "government_fallen": "A new government is in power.",
    "protest held": "The streets are empty and the glass is being swept up. Nothing has been promised.",
    "protest settled": "You made concessions, and the protesters went home.",
    "power held": "They got as far as the stairs. You are still in power.",
    "clash held": "The other post stopped firing first.",
    "clash settled": "Both posts have stood down. The border is no clearer than before.",
    "raid held": "The raiders have disappeared.",
    "pogrom held": "The mobs have gone home, next door to the people they attacked.",
}
TAKER_STORY_WORDS = {
    "held": "The defenders held out, and your troops are going home with nothing.",
    "territory_lost": "They ceded the territory to end the war. Now you have to run it.",
    "government_fallen": "A new government is in power there, and is grateful for now.",
}
"""Outcome descriptions by the challenger's aim, for the holder and for the challenger."""


LAST_WORDS = {
    "held": "The enemy's last attack, on {place}, was repelled.",
    "contested": "The enemy's last attack, on {place}, reached the gates.",
    "lost": "The enemy's last attack captured {place}.",
}
"""The result of the last attack, by the location's final status."""
GAVE_UP_WORDS = {
    "worn": "Hardly any attackers were left.", "heart": "The attackers' morale had broken.",
    "streets": "The crowds no longer held any streets.", "guarded": "A policeman stood on every corner.",
    "outmatched": "The attackers saw that they were outmatched.", "enough": "The attackers had had enough.",
    "stalled": "The attackers held no town, and gave up.",
}  # fmt: skip
"""Why they gave up (`sim.game.battles.battle_summary.Last`)."""


def last_words(after: Aftermath) -> str:
    """Describe the attackers' last move against the player, and why they gave up."""
    last, places = after.last, after.seen.places
    if after.side != words.HOLDER or after.end not in ("held", "settled"):
        return ""
    gave_up = translate(GAVE_UP_WORDS[last.why])
    if 0 <= last.target < len(places):
        place = places[last.target]
        if place.status == "lost" and after.fates[last.target] == "returned":
            return f"{translate('The enemy captured {place}, but could not keep it.', place=place.name)} {gave_up}"
        return f"{translate(LAST_WORDS[place.status], place=place.name)} {gave_up}"
    if 0 <= last.reported < len(places):
        never = translate("The enemy was reported heading for {place}, but never arrived.", place=places[last.reported].name)
        return f"{never} {gave_up}"
    return gave_up


STOPPED_WORDS = {
    "talks": "Losses and pressure from outside have brought a ceasefire.", "quiet": "Nobody had attacked for months.",
    "spent": "One side could not go on.", "lull": "Neither side had moved the line for weeks.",
    "yielded": "One side had no hope left, and gave up.", "aim": "The attackers had reached their objective.",
}  # fmt: skip
"""Why both sides stopped (`sim.game.battles.battle_summary.STOPPED`)."""
ATTACK_WORDS = (
    "Your attack on {place} was beaten back.", "Your attack on {place} partly succeeded.", "Your attack on {place} succeeded.",
)  # fmt: skip
"""The result of the player's attack, by the location's final status from the player's side."""


def attack_words(after: Aftermath) -> str:
    """Describe the results of the attacks that the player ordered in the last turn."""
    told = []
    for place in after.attacks:
        seen = after.seen.places[place]
        status = words.STATUSES.index(seen.status)
        told.append(translate(ATTACK_WORDS[words.HELD - status if after.side == words.CHALLENGER else status], place=seen.name))
    return " ".join(told)


def story_words(after: Aftermath, has_reason: bool = True) -> str:
    """Summarise a battle's end: the player's attacks, the enemy's last move, why it stopped if `has_reason`, and the outcome."""
    why = translate(STOPPED_WORDS[after.stopped]) if after.stopped and has_reason else ""
    if after.event:
        why = f"{after.event.rstrip('.')}."
    elif not after.is_front or after.end == "held":
        why = last_words(after) or why
    return " ".join(filter(None, (attack_words(after), why, _line_words(after) or end_words(after))))


def _line_words(after: Aftermath) -> str:
    """Name the places that a front leaves lost or divided; "" if there are none."""
    if not after.is_front or after.end == "government_fallen":
        return ""
    fates = [*zip(after.seen.places, after.fates, strict=True)]
    lost, split = (
        list_names((one.name for one, fate in fates if fate == wanted), chosen["language"]) for wanted in ("lost", "contested")
    )
    told = [translate("The attackers keep {places}.", places=lost)] if lost else []
    return " ".join(told + ([translate("The front stops near {places}.", places=split)] if split else []))


def end_words(after: Aftermath) -> str:
    """How a fight ended, in two sentences."""
    if after.side == words.CHALLENGER and after.end in TAKER_STORY_WORDS:
        return translate(TAKER_STORY_WORDS[after.end])
    return translate(STORY_WORDS.get(f"{after.seen.aim} {after.end}", STORY_WORDS[after.end]))
