"""The words for an order that has been given."""

from typing import Any

from sim.game.briefs.decisions import TITLES
from sim.game.turns.bargain_wording import ARRANGEMENTS
from sim.game.view.cards import past_card_text
from sim.game.view.finances import describe_finance_order
from sim.gui.game_reader import GameQueries
from sim.gui.i18n import translate, translate_term
from sim.gui.screens.common.card_text import scenario_text
from sim.gui.screens.common.icons import CHOICE_WORDS, men
from sim.narration.choices import option_index, scripted_choice
from sim.narration.deals import BUSINESS, payment_words, term_words
from sim.narration.motions import describe_motion
from sim.narration.names import describe_clause, sentence_case
from sim.narration.standoffs import REACTIONS, is_reaction
from sim.rules.vocab import calendars, deals
from sim.utils.language.messages import translatable

PAYMENTS = translatable({"call_vote": "Call the vote", "pay_some": "Pay the firmest opponents", "pay_all": "Pay them all"})


def option_words(kind: str, option: str) -> str:
    """Return the label of an option. Not for scripted choices, which have their author's text."""
    if kind == "vote" and option in CHOICE_WORDS:
        return sentence_case(translate(CHOICE_WORDS[option]).lower())
    words = TITLES.get(f"{kind} {option}")
    return translate(words) if words else sentence_case(translate_term(option))


def order_words(view: GameQueries, entry: dict[str, Any]) -> str:
    """Format an entry of the order log, such as "Admission of Eskaria: aye" or "Lobby: Costerra"."""
    if "card" in entry:
        card = view.game.cabinets[entry["state"]].cards[entry["card"]]
        titles = card.title, card.answers[entry["answer"]].title
        return ": ".join(past_card_text(view.game.names, title, entry["whom"]) for title in titles)
    kind, option = str(entry["kind"]), str(entry["option"])
    if kind == "vote" and (motion := voted_on(view, int(entry["subject"]))):
        return f"{motion}: {option_words(kind, option).lower()}"
    if is_reaction(kind, entry.get("organisation")):
        return translate("After the allies' answer: {what}", what=translate_term(REACTIONS[option]))
    if kind == "choose":
        found = scripted_choice(view.game.space, view.game.setting, view.game.names, int(entry["subject"]))
        return f"{found.title}: {found.answers[option_index(option)].title}"
    if kind == "summit" and option != "nothing" and (calendar := view.game.scenario.calendar) is not None:
        motions = [*calendar.motions.values(), *(step for _, _, step in calendar.plate_steps)]
        return (
            translate(PAYMENTS[option])
            if option in PAYMENTS
            else scenario_text(motions[calendars.SUMMITS.index(option) - 1].title)
        )
    if kind in ("garrison", "finance"):
        return sentence_case(
            translate_term(describe_finance_order(view.game.names, kind, option, entry["subject"], entry["whom"]))
        )
    if (kind, option) == ("phone", "dial"):
        return translate("Telephone call: {state}", state=view.state_name(entry["whom"]))
    if words := bargain_words(view, entry) or council_words(view, entry) or contingent_words(view, entry):
        return words
    if f"{kind} {option}" in TITLES:
        return option_words(kind, option)
    told = ("" if option == "do" else option_words(kind, option).lower(), view.state_name(entry.get("whom")))
    what = ", ".join(part for part in told if part)
    name = sentence_case(translate_term(kind))
    return translate("{kind}: {option}", kind=name, option=what) if what else name


def bargain_words(view: GameQueries, entry: dict[str, Any]) -> str:
    """Describe a logged offer, demand or answer to a deal. Empty for other orders, and for a deal that is no longer on record."""
    kind, option, subject, names = entry["kind"], str(entry["option"]), int(entry.get("subject", 0)), view.game.names
    if kind in ("deal", "keep"):
        deal = next((one for one in view.game.deals() if one.number == subject), None)
        if (kind, option) == ("deal", "no"):  # ministers refuse a routine offer in the player's name, without showing it
            return ": ".join(filter(None, (translate("Your government refused an offer"), deal.text if deal else "")))
        return f"{option_words(kind, option)}: {deal.text}" if deal is not None else ""
    if kind not in ("offer", "demand"):
        return ""
    give, get = deals.EXCHANGES[deals.EXCHANGE_NAMES.index(option)]
    about = names.text("bases", subject) if get in (deals.BASE_OPEN, deals.BASE_CLOSED) else ""
    if get in (deals.YES, deals.NO):
        about = voted_on(view, subject)
        about = about[:1].lower() + about[1:]
    request = term_words(get, names.language, about)
    words = translate(
        "Offer to {state}: {payment} for {request}" if kind == "offer" else "Price named to {state}: {payment} for {request}"
    )
    payment = payment_words(give, float(entry["value"]), names.language)
    return words.format(state=view.state_name(entry["whom"]), payment=payment, request=request)


def council_words(view: GameQueries, entry: dict[str, Any]) -> str:
    """Describe a logged order that tables, reduces or postpones a motion. Empty for other orders."""
    kind, option, subject, names = entry["kind"], str(entry["option"]), int(entry.get("subject", 0)), view.game.names
    if kind == "propose":
        template = BUSINESS[deals.BUSINESS.index(option)]
        what = translate(template, state=view.state_name(entry["state"]), named=view.state_name(entry.get("whom")))
        return translate("Motion: {what}", what=what)
    if kind == "amend" and option == "table_amendment":
        what = describe_clause(subject, float(entry["value"]), names, names.language, is_brief=True)
        return translate("Amendment: {what}", what=what)
    if kind == "amend" and option in ("cut_motion", "postpone"):
        what = translate("Ask for less") if option == "cut_motion" else translate("Postpone the vote")
        return ": ".join(filter(None, (what, voted_on(view, subject))))
    return ""


def contingent_words(view: GameQueries, entry: dict[str, Any]) -> str:
    """Describe a logged order that sends or arranges a contingent. Empty for other orders."""
    option, value = str(entry["option"]), float(entry.get("value") or 0.0)
    if entry["kind"] == "price":
        return translate("Pay for more help" if option == "yes" else "No price is paid")
    if option == "at_a_price":
        return translate("Ask a price")
    if entry["kind"] not in ("contribute", "own_help"):
        return ""
    if (entry["kind"], option) == ("own_help", "guard_only"):
        return translate("Send troops, only to defend")
    if option in ARRANGEMENTS:
        unit = view.game.names.text("units", int(value) - 1) or translate("Troops from the whole army")
        return sentence_case(translate(ARRANGEMENTS[option], whom=view.state_name(entry.get("whom")), label=unit))
    return translate("Send {n} troops", n=men(value)) if option == "yes" and value > 0.0 else ""


def voted_on(view: GameQueries, serial: int) -> str:
    """Return the title of a decided motion on this branch, or an empty string if it is undecided."""
    found = next((row for row in reversed(view.game.branch.rulings) if int(row.ruling.serial) == serial), None)
    return sentence_case(describe_motion(found.ruling, view.game.names)) if found is not None else ""
