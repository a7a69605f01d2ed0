"""The fixed texts of a question in a war: headlines, answers with their icons, and forecasts in five grades."""

from sim.utils.language.messages import translatable

HEADLINES = translatable({
    "terms": "They offer a ceasefire", "fell": "{place} has fallen", "granted": "The allies are coming",
    "refused": "The council sends no troops", "besieged": "The battle for {place}", "lull": "The front stands still",
    "rejected": "They reject your offer", "enemy granted": "Their allies are coming", "enemy fell": "You have taken {place}",
    "alone": "Help comes without the council", "enemy alone": "Their allies are coming", "price": "Troops, at a price",
    "staying": "They stay, at a price", "tired": "{state} wants out", "wave": "A new wave is coming",
    "tiring": "{state} is tiring",
    "caveat": "An attack, at a price", "appeal": "{place} has fallen", "appeal later": "The council may hear you again",
})  # fmt: skip
TITLES = translatable({
    "hold": "Hold {place}", "fall_back": "Fall back on {place}", "attack": "Attack at {place}", "guard": "Guard {place}",
    "carry_on": "Follow the staff's plan", "reserves": "Call up {n:,.0f} reservists", "offer": "Offer a ceasefire",
    "accept": "Accept the ceasefire", "pay": "Take the troops", "appeal": "Appeal again", "wait": "Fight on as you are",
    "stay": "Stay in the fight", "home": "Bring them home",
})  # fmt: skip
MEANINGS = translatable({
    "hold": "The army meets them on the line, and attacks when the odds allow.",
    "fall_back": "A rearguard delays them, while the others fortify the town.",
    "attack": "Your troops attack all out, whatever the odds: they gain ground faster, with up to twice the daily losses.",
    "guard": "The units that you post there defend it, and make no attack.",
    "carry_on": "The staff guards what is threatened, and attacks when the odds allow.",
    "reserves": "They join at once.",
    "offer": "Your troops make no attack until the talks are over. A refusal also encourages the enemy.",
    "accept": "The fighting stops with the next talks, or on a front at once.",
    "pay": "A treaty makes you more dependent on that ally for good.",
    "appeal": "The members are as reluctant as before, but have new facts. You can appeal again only once.",
    "wait": "Your orders stand.", "stay": "Your troops fight as far as their mandate allows.",
    "home": "Your ally will remember that you left.",
})  # fmt: skip
ICONS = {
    "hold": "shield", "fall_back": "undo-2", "attack": "swords", "guard": "shield", "carry_on": "clipboard-list",
    "reserves": "users", "offer": "handshake", "accept": "handshake", "pay": "scroll-text", "appeal": "megaphone",
    "wait": "swords", "stay": "swords", "home": "home",
}  # fmt: skip
CALLS = translatable({
    "price": "It offers {n:,.0f} troops of its own, if you sign a treaty that ties your country to it.",
    "caveat": "Its {n:,.0f} troops only guard. They may attack if you sign a treaty that ties your country to it.",
    "staying": "The mandate has lapsed. Its {n:,.0f} troops stay if you sign a treaty that ties your country to it.",
    "tired": "It is tired of the war, and asks for a treaty that ties your country to it. The allies vote on staying on {day}.",
    "appeal": "The facts have changed, so you may ask the council once more.",
})  # fmt: skip
HOLDS = translatable((
    "{place} almost surely falls", "{place} probably falls", "{place} may hold or fall", "{place} probably holds",
    "{place} almost surely holds",
))  # fmt: skip
RETURNS = translatable((
    "{place} almost surely stays occupied", "{place} probably stays occupied", "{place} may be freed",
    "{place} is probably freed", "{place} is almost surely freed",
))  # fmt: skip
WHOLE = translatable((
    "Land is almost surely lost for good", "Land is probably lost for good", "Land may be lost for good",
    "In the end they probably leave", "In the end they almost surely leave",
))  # fmt: skip
GAINS = translatable((
    "You almost surely gain land", "You probably gain land", "You may gain land", "You probably gain no land",
    "You almost surely gain no land",
))  # fmt: skip
STANDS = translatable((
    "The government almost surely falls", "The government probably falls", "The government may fall",
    "The government probably survives", "The government almost surely survives",
))  # fmt: skip
STOPS = translatable((
    "The fighting almost surely goes on", "The fighting probably goes on", "The fighting may stop",
    "The fighting probably stops", "The fighting almost surely stops",
))  # fmt: skip
RENEWING = translatable((
    "Renewal is very unlikely", "Renewal is unlikely", "Renewal is a toss-up", "Renewal is likely", "Renewal is almost sure",
))  # fmt: skip
TERMS = {
    "keep": translatable(("They keep {land}", "You keep {land}")),
    "keep and perhaps": translatable(("They keep {land}, and perhaps {more}", "You keep {land}, and perhaps {more}")),
    "may keep": translatable(("They may keep {more}", "You may keep {more}")),
    "keep ground": translatable(("They keep the ground taken", "You keep the ground taken")),
    "may keep ground": translatable(("They may keep the ground taken", "You may keep the ground taken")),
    "give up": translatable(("If so, they give up {land}", "If so, you give up {land}")),
    "leave": translatable(("If so, all land returns", "If so, you leave their land")),
}
"""What a peace does to the land, as the defender and as the invader reads it."""
