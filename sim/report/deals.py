"""Words for the terms of deals and for routine motions, in each language."""

from sim.vocab import deals

TERMS = {
    "en": (
        "", "money", "debt relief", "cheap gas", "arms", "a shorter mandate", "a later vote", "a vote for an amendment",
        "backing for the post of secretary general", "troops", "a base", "the closure of a base", "a yes vote", "a no vote",
        "staying in the alliance", "an application to join", "notice to leave", "a state's membership", "help for a state",
        "a contingent",
    ),
    "ru": (
        "", "деньги", "списание долга", "дешёвый газ", "оружие", "более короткий мандат", "голос в будущем", "голос за поправку",
        "поддержка на выборах генсека", "войска", "база", "закрытие базы", "голос за", "голос против", "сохранение членства",
        "заявка на вступление", "уведомление о выходе", "членство государства", "помощь государству", "контингент",
    ),
}  # fmt: skip
"""A noun phrase for each of `deals.TERMS`."""
MONEY = {"en": "{} million USD", "ru": "{} млн долл."}
AND = {"en": "{} and {}", "ru": "{} и {}"}
PROMISE = {"en": "a promise of {}", "ru": "обещание ({})"}
SUBJECTS = {
    "en": {
        deals.BASE_OPEN: "a base ({})", deals.BASE_CLOSED: "the closure of a base ({})", deals.CLAUSE: "an amendment ({})",
        deals.YES: "a yes on {}", deals.NO: "a no on {}",
    },
    "ru": {
        deals.BASE_OPEN: "база: {}", deals.BASE_CLOSED: "закрытие базы: {}", deals.CLAUSE: "поправка: {}",
        deals.YES: "голос за: {}", deals.NO: "голос против: {}",
    },
}  # fmt: skip
"""Templates for terms whose base, clause or motion is known."""
DEAL_SENTENCES = {
    "en": {
        "offer": "{giver} offers {taker} {payment} for {request}",
        "demand": "{taker} asks {giver} for {payment} in return for {request}",
        "deal": "{giver} gives {taker} {payment} in return for {request}",
        "promise": "{giver} gives {taker} {payment}",
    },
    "ru": {
        "offer": "{giver} предлагает сделку ({taker}): {payment}, а взамен {request}",
        "demand": "{taker} называет цену ({giver}): {payment}, а взамен {request}",
        "deal": "Сделка ({giver}, {taker}): {payment}, а взамен {request}",
        "promise": "{giver} даёт ({taker}): {payment}",
    },
}
WARNING = {
    "en": "You promised {state} {vote}. Any other vote breaks your word: every member will trust you less and charge you more.",
    "ru": "Вы обещали {vote} ({state}). Иначе слово будет нарушено: все союзники станут меньше вам верить и поднимут цену.",
}

BUSINESS = {
    "en": {
        deals.STATEMENT: "a statement against {named}",
        deals.EXERCISE: "a joint exercise in {state}",
        deals.PROGRAMME: "an aid programme for {state}",
        deals.SECRETARY: "a secretary general from {state}",
    },
    "ru": {
        deals.STATEMENT: "заявление с осуждением ({named})",
        deals.EXERCISE: "совместные учения ({state})",
        deals.PROGRAMME: "программа помощи ({state})",
        deals.SECRETARY: "кандидат в генсеки ({state})",
    },
}
"""Templates for routine motions other than amendments."""


def term_words(term: int, language: str) -> str:
    """Return the noun phrase for a term, or "" for none."""
    return TERMS[language][term] if 0 <= term < len(deals.TERMS) else ""


def money_words(money: float, language: str) -> str:
    """Format million USD, with decimals only for small amounts."""
    amount = f"{money:,.0f}" if money >= 10.0 else f"{money:.2g}"
    return MONEY[language].format(amount.replace(",", "\u00a0").replace(".", ",") if language == "ru" else amount)


def payment_words(term: int, money: float, language: str, words: str = "") -> str:
    """Describe what the giver of a deal pays: "arms (12 million USD)". `words` replaces the term's usual phrase."""
    words = words or term_words(term, language)
    if term <= deals.MONEY:
        return money_words(money, language)
    if term <= deals.ARMS:
        return f"{words} ({money_words(money, language)})"
    words = words if term == deals.SHORTER_MANDATE else PROMISE[language].format(words)
    return AND[language].format(words, money_words(money, language)) if money > 0.0 else words
