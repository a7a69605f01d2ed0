"""Words for the terms of deals and for routine motions. The templates are filled in with `translate`."""

from sim.rules.vocab import deals
from sim.utils.language.messages import Message, translatable
from sim.utils.language.translation import format_number, list_names, translate

TERMS = translatable((
    "", "money", "debt relief", "cheap gas", "arms", "a shorter mandate (any force is smaller too)", "a later vote",
    "a vote for an amendment", "backing for the post of secretary general", "troops", "a base", "the closure of a base",
    "a yes vote", "a no vote", "staying in the alliance", "an application to join", "notice to leave", "a state's membership",
    "help for a state", "a contingent",
), context="deal")  # fmt: skip
"""A noun phrase for each of `deals.TERMS`."""
SUBJECTS = translatable({
    deals.BASE_OPEN: "a base ({subject})", deals.BASE_CLOSED: "the closure of a base ({subject})",
    deals.CLAUSE: "an amendment ({subject})", deals.YES: "a yes on {subject}", deals.NO: "a no on {subject}",
}, context="deal")  # fmt: skip
"""Templates for terms whose base, clause or motion is known."""
DEAL_SENTENCES = {
    "offer": Message("{giver} offers {taker} {payment} for {request}"),
    "demand": Message("{taker} asks {giver} for {payment} in return for {request}"),
    "deal": Message("{giver} gives {taker} {payment} in return for {request}"),
    "promise": Message("{giver} gives {taker} {payment}"),
}
WARNING = Message(
    "You promised {state} {vote}. Any other vote breaks your word: every member will trust you less and charge you more."
)
BUSINESS = {
    deals.STATEMENT: Message("a statement against {named}"),
    deals.EXERCISE: Message("a joint exercise in {state}"),
    deals.PROGRAMME: Message("an aid programme for {state}"),
    deals.SECRETARY: Message("a secretary general from {state}"),
}
"""Templates for routine motions other than amendments."""


def term_words(term: int, language: str, subject: str = "") -> str:
    """Return the noun phrase for a term, or "" for none. `subject` describes its base, clause or motion."""
    if subject:
        return translate(SUBJECTS[term], language, subject=subject)
    return translate(TERMS[term], language) if 0 <= term < len(deals.TERMS) else ""


def money_words(money: float, language: str) -> str:
    """Format million USD, with decimals only for small amounts."""
    if money >= 10.0:
        return translate("{amount} million USD", language, amount=format_number(money, language))
    return translate("{amount:.2g} million USD", language, amount=money)


def payment_words(term: int, money: float, language: str, words: str = "") -> str:
    """Describe what the giver of a deal pays: "arms (12 million USD)". `words` replaces the term's usual phrase."""
    words = words or term_words(term, language)
    if term <= deals.MONEY:
        return money_words(money, language)
    if term <= deals.ARMS:
        return f"{words} ({money_words(money, language)})"
    words = words if term == deals.SHORTER_MANDATE else translate("a promise of {term}", language, term=words)
    return list_names((words, money_words(money, language)), language) if money > 0.0 else words
