"""Text for decisions: title, subject and the meaning of each answer.

A scripted choice uses its author's text and a list of its effects. The text of all other decisions is defined here.
"""

from typing import TYPE_CHECKING, Any

from sim.game.view.cards import past_card_text
from sim.game.view.finances import describe_finance_order
from sim.gui.game_reader import GameQueries
from sim.gui.i18n import translate, translate_term
from sim.gui.screens.common.card_text import scenario_text
from sim.gui.screens.common.icons import CHOICE_WORDS, men
from sim.gui.view_state import View
from sim.report.choices import option_index, scripted_choice
from sim.report.deals import BUSINESS, payment_words, term_words
from sim.report.motions import describe_motion
from sim.report.names import describe_clause, sentence_case
from sim.report.standoffs import REACTIONS, is_reaction
from sim.vocab import calendars, deals

if TYPE_CHECKING:
    from sim.orders.dispatch import OpenDecision

TITLE_WORDS = {
    "appeal": "Do we ask for help?",
    "vote": "How do we vote?",
    "contribute": "Do we send troops?",
    "consent": "Do we consent?",
    "escalate": "How do we answer the fighting?",
    "renew": "Do we sign for another term?",
    "membership": "An invitation",
    "sign": "Do we sign the treaty?",
    "deal": "Do we take the deal?",
    "keep": "Do we keep our word?",
    "visit": "Whom do we visit?",
    "call": "A pledge is called",
    "summit": "What do we table at the summit?",
    "phone": "Whom do we telephone?",
}

OPTION_WORDS = {
    "appeal none": "Do not appeal",
    "contribute no": "Send no troops",
    "contribute yes": "Send troops",
    "consent no": "Refuse",
    "consent yes": "Consent",
    "renew no": "Do not sign",
    "renew yes": "Sign",
    "sign no": "Do not sign",
    "sign yes": "Sign",
    "deal no": "Refuse the deal",
    "deal yes": "Accept the deal",
    "keep no": "Break our word",
    "keep yes": "Keep our word",
    "membership stay": "Stay as we are",
    "membership apply": "Apply",
}
"""Answer labels that override the vocabulary, by decision kind and option."""

CONTINGENT_WORDS = {
    "no_caveat": "Let our troops take any task",
    "guard_only": "Forbid our troops to attack",
    "no_combat": "Keep our troops out of combat",
    "offer_lift": "Offer to fly the troops of {state}",
    "withdraw_lift": "Withdraw the offer to fly the troops of {state}",
}
"""What each order that arranges a contingent does."""


def title_of(view: View, one: "OpenDecision") -> str:
    """Return the title of a decision."""
    if one.kind == "choose":
        return scripted_choice(view.game.space, view.game.setting, view.game.names, one.subject).title
    if is_reaction(one.kind, one.organisation):
        return translate("Their allies have answered")
    return translate(TITLE_WORDS[one.kind])


def option_words(kind: str, option: str) -> str:
    """Return the label of an option. Not for scripted choices, which have their author's text."""
    if kind == "vote" and option in CHOICE_WORDS:
        return sentence_case(translate(CHOICE_WORDS[option]).lower())
    words = OPTION_WORDS.get(f"{kind} {option}")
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
        return scenario_text([*calendar.motions.values()][calendars.SUMMITS.index(option) - 1].title)
    if kind in ("garrison", "finance"):
        return sentence_case(
            translate_term(describe_finance_order(view.game.names, kind, option, entry["subject"], entry["whom"]))
        )
    if (kind, option) == ("phone", "dial"):
        return translate("Telephone call: {state}", state=view.state_name(entry["whom"]))
    if words := bargain_words(view, entry) or council_words(view, entry) or contingent_words(view, entry):
        return words
    if f"{kind} {option}" in OPTION_WORDS:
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
    if entry["kind"] != "contribute":
        return ""
    if option in CONTINGENT_WORDS:
        return translate(CONTINGENT_WORDS[option], state=view.state_name(entry.get("whom")))
    if option == "unit":
        unit = view.game.names.text("units", int(value) - 1)
        return translate("Unit to send: {unit}", unit=unit) if unit else translate("Draw the troops from the whole army")
    return translate("Send {n} troops", n=men(value)) if option == "yes" and value > 0.0 else ""


def voted_on(view: GameQueries, serial: int) -> str:
    """Return the title of a decided motion on this branch, or an empty string if it is undecided."""
    found = next((row for row in reversed(view.game.branch.rulings) if int(row.ruling.serial) == serial), None)
    return sentence_case(describe_motion(found.ruling, view.game.names)) if found is not None else ""


def subject_of(view: View, one: "OpenDecision") -> str:
    """Return a decision's one-line subject, or an empty string if the title is enough."""
    whose = f"{translate_term(str(one.organisation))} · " if one.organisation else ""
    if one.kind in ("appeal", "escalate"):
        place = view.crisis_place(one.subject)
        return whose + (view.crisis_title(place) if place >= 0 else translate("a crisis"))
    if one.kind == "contribute":
        rows = view.snapshot.world.deployments
        found = [place for place in range(len(rows)) if int(rows["serial"][place]) == one.subject]
        host = view.code(int(rows["host"][found[0]])) if found else None
        return whose + translate("{n} troops for {state}", n=men(one.value), state=view.state_name(host) or translate("a force"))
    if one.kind == "consent":
        return whose + asked_of_host(view, one)
    if one.kind == "vote" and one.subject in view.motions():
        rows = view.snapshot.world.proposals
        place = next(place for place in view.snapshot.open_rows("proposals") if int(rows["serial"][place]) == one.subject)
        return whose + motion_title(view, int(place))
    return view.organisation_name(str(one.organisation)) if one.organisation else ""


def asked_of_host(view: View, one: "OpenDecision") -> str:
    """What a host is asked to let in: a force for its crisis, or a base."""
    if one.organisation is None:
        return view.game.names.text("bases", one.subject)
    place = view.crisis_place(one.subject)
    return translate("troops for {crisis}", crisis=view.crisis_title(place) if place >= 0 else translate("a crisis"))


def story_of(view: View, one: "OpenDecision") -> str:
    """Return the background text of a decision."""
    if one.kind == "choose":
        return scripted_choice(view.game.space, view.game.setting, view.game.names, one.subject).text
    if one.kind in ("deal", "keep"):
        return sentence_case(view.game.deal(one.subject).text) + "."
    if is_reaction(one.kind, one.organisation):
        return sentence_case(translate_term(view.seen.fights.relief(one.subject).text)) + "."
    if one.kind in ("appeal", "escalate"):
        place = view.crisis_place(one.subject)
        if place >= 0:
            row = view.snapshot.world.crises[place]
            aggressor = view.state_name(view.code(int(row["aggressor"])))
            return translate(
                "Intensity {i}, signs of foreign backing {e}, certainty {c}. {who}",
                i=f"{100 * float(row['intensity']):.0f}", e=f"{100 * float(row['external']):.0f}",
                c=f"{100 * float(row['clarity']):.0f}",
                who=translate("Accused: {state}.", state=aggressor) if aggressor else translate("No aggressor is named."),
            )  # fmt: skip
    if one.kind == "contribute":
        forces = view.snapshot.state("active_military", str(one.state)) * view.snapshot.state("readiness", str(one.state))
        fit = translate("{n} of our troops are ready to move at once.", n=men(forces))
        bound = translate("We signed up to the force and voted for it, so we cannot refuse.")
        return fit if "no" in one.options else f"{fit} {bound}"
    return translate("The choice is ours until the deadline.")


def motion_title(view: View, place: int) -> str:
    """What a motion asks, in a line."""
    return sentence_case(view.game.motion_title(view.snapshot.world.proposals[place]))
