"""The briefs of decisions that have no card: an appeal, a request for troops, a deal, a scripted choice, and the rest."""

from collections.abc import Iterator

from sim.game.briefs import wording
from sim.game.briefs.own_help import own_help_brief
from sim.game.briefs.records import Brief, Caption, Effect
from sim.game.briefs.votes import further_changes, other_war_words, stands_on
from sim.game.session import Game
from sim.game.view.council import Council
from sim.game.view.fights import Fights
from sim.game.view.finances import Finances
from sim.narration.choices import option_index, scripted_choice
from sim.narration.names import sentence_case
from sim.narration.standoffs import REACTION_MEANINGS, REACTIONS, is_reaction
from sim.rules.compiler import call
from sim.rules.orders.dispatch import OpenDecision
from sim.rules.orders.prices import open_crisis_index
from sim.rules.vocab import kinds
from sim.rules.world.crises.patrons import patron_of_war
from sim.rules.world.crises.stakes import waives_price
from sim.utils.language.messages import translatable
from sim.utils.language.translation import translate, translate_message, translate_plural

ASKS = translatable({
    "appeal": "Do you ask for help?", "vote": "How do you vote?", "contribute": "Do you send troops?",
    "consent": "Do you consent?", "escalate": "How do you answer the fighting?", "renew": "Do you sign for another term?",
    "membership": "Do you apply?", "sign": "Do you sign the treaty?", "deal": "Do you take the deal?",
    "keep": "Do you keep your word?", "visit": "Whom do you visit?", "call": "Do you keep your pledge?",
    "summit": "What do you table?", "phone": "Whom do you telephone?", "choose": "What do you do?",
    "own_help": "Do you send troops of your own?", "price": "Do you pay for the troops?", "ratify": "Do you ratify it?",
})  # fmt: skip
"""What each kind of decision asks."""
TITLES = translatable({
    "appeal none": "Do not appeal", "contribute no": "Send no troops", "contribute yes": "Send troops",
    "consent no": "Refuse", "consent yes": "Consent", "renew no": "Do not sign", "renew yes": "Sign",
    "sign no": "Do not sign", "sign yes": "Sign", "deal no": "Refuse the deal", "deal yes": "Accept the deal",
    "keep no": "Break your word", "keep yes": "Keep your word", "membership stay": "Stay outside", "membership apply": "Apply",
    "own_help no": "Send no troops", "own_help yes": "Send troops", "ratify no": "Refuse and leave", "ratify yes": "Ratify",
})  # fmt: skip
"""The titles of answers, by kind of decision and option. Others are called as their option is."""
MEANINGS = translatable({
    "appeal none": "You risk no refusal, but get no help.", "appeal consultation": "Members hold talks.",
    "appeal statement": "Only words of support.", "appeal mission": "They establish the facts.",
    "appeal material_aid": "Arms and supplies, but no troops.", "appeal peacekeepers": "Troops separate the sides.",
    "appeal rapid_reaction_force": "The joint force comes to fight.",
    "appeal collective_defence": "The allies go to war for you.",
    "contribute no": "Your reputation suffers", "contribute yes": "They cost money and readiness",
    "consent no": "It cannot go ahead on your territory.", "consent yes": "You allow it on your territory.",
    "escalate stand_down": "Withdraw and let it cool.", "escalate hold": "Stay as you are.",
    "escalate escalate": "You may win, or the fight may spread.",
    "renew no": "Membership ends with the term.", "renew yes": "Stay in the alliance for another term.",
    "ratify no": "Your membership ends at once.", "ratify yes": "You stay, and the new terms bind you.",
    "sign no": "The others go on without you.", "sign yes": "It binds you once parliament has ratified it.",
    "deal no": "Nothing changes hands, and you stay free.", "deal yes": "Both sides are bound. A broken promise is remembered.",
    "keep no": "Every member will trust you less and charge you more.", "keep yes": "You deliver what you promised.",
    "membership stay": "You owe nothing, and are owed nothing.", "membership apply": "The members vote on whether to admit you.",
})  # fmt: skip
ICONS = {"yes": "check", "apply": "check", "no": "x", "none": "minus", "stay": "minus", "hold": "minus", "escalate": "swords"}
FIRST_REQUESTS = 3
"""How many requests stand before the answer not to appeal."""


def decision_brief(game: Game, decision: OpenDecision) -> Brief:
    """Return the brief of an open decision that is neither a vote nor a calendar's."""
    names, language, kind = game.names, game.names.language, decision.topic
    organisation = None if decision.organisation is None else str(decision.organisation)
    called = sentence_case(names.called(names.organisation(organisation), game.day)) if organisation else ""
    captions = {f"{decision.kind}:{option}": _caption(game, decision, option) for option in reversed(decision.options)}
    brief = Brief(translate("Your decision", language), called, "", translate(ASKS[kind], language), captions)
    brief = brief._replace(organisation=organisation)
    if kind == "choose":
        return _choice(game, decision, brief)
    if kind in ("deal", "keep"):
        return _deal(game, decision, brief)
    if kind == "contribute":
        return _request(game, decision, brief)
    if kind == "own_help":
        return own_help_brief(game, decision, brief)
    if kind == "consent" and organisation is None:
        return brief._replace(title=names.text("bases", decision.subject), text=translate("It needs your consent.", language))
    if kind in ("appeal", "escalate", "consent"):
        brief = brief._replace(title=wording.crisis_title(game.space, names, decision.subject), crisis=decision.subject)
        brief = brief._replace(kicker=translate("Your crisis", language))
    if kind == "appeal":
        return _appeal(game, decision, brief)
    if is_reaction(kind, decision.organisation):
        relief = Fights(game, str(decision.state)).relief(decision.subject)
        return brief._replace(
            text=f"{sentence_case(translate_message(relief.text, language))}.", ask=translate(ASKS["choose"], language)
        )
    if kind == "ratify":
        adopted = [one for one in game.rulings if one.passed and (one.matter, one.organisation) == ("amendment", organisation)]
        texts = "; ".join(one.motion for one in adopted if one.day == adopted[-1].day)
        return brief._replace(text=translate("{texts}. This adds obligations.", language, texts=sentence_case(texts)))
    return brief._replace(text=translate(STORIES[kind], language, organisation=called)) if kind in STORIES else brief


STORIES = translatable({
    "consent": "{organisation} would send troops into your country.", "renew": "The treaty's term is ending.",
    "membership": "You are invited to join.", "sign": "The treaty is open for signature.",
})  # fmt: skip


def _caption(game: Game, decision: OpenDecision, option: str) -> Caption:
    language, key = game.names.language, f"{decision.topic} {option}"
    if is_reaction(decision.kind, decision.organisation):
        title, meaning = (translate_message(table[option], language) for table in (REACTIONS, REACTION_MEANINGS))
    else:
        title, meaning = (
            translate(TITLES.get(key, option.replace("_", " ")), language),
            translate(MEANINGS.get(key, ""), language),
        )
    return Caption(sentence_case(title), ICONS.get(option, "arrow-right"), (Effect(meaning, is_story=True),) if meaning else ())


def _choice(game: Game, decision: OpenDecision, brief: Brief) -> Brief:
    language, finances, captions = game.names.language, Finances(game, str(decision.state)), {}
    choice = scripted_choice(
        game.space, game.setting, game.names, decision.subject, lambda text: translate_message(text, language)
    )
    for option in decision.options:
        answer = choice.answers[option_index(option)]
        follows = (translate_message(one, language) for one in finances.follow_ups(decision, option_index(option)))
        effects = tuple(Effect(text, is_story=text == answer.text) for text in (answer.text, *follows, *answer.effects) if text)
        captions[f"choose:{option}"] = Caption(answer.title, "arrow-right", effects)
    return brief._replace(title=choice.title, text=choice.text, captions=captions)


def _deal(game: Game, decision: OpenDecision, brief: Brief) -> Brief:
    names, language, deal = game.names, game.names.language, game.deal(decision.subject)
    other, council = deal.taker if deal.giver == decision.state else deal.giver, Council(game, str(decision.state))
    state = wording.states_words(names, names.state(other))
    if decision.kind == "deal":
        title = translate("{state} makes an offer", language, state=state)
    else:
        title = translate("Your promise to {state} is due", language, state=state)
    brief = brief._replace(title=sentence_case(title), text=f"{sentence_case(deal.text.rstrip('.'))}.", speaker=other)
    if deal.get not in ("yes", "no") or deal.subject not in council.pending():
        return brief
    motion = council.motion(deal.subject)
    return brief._replace(
        kicker=translate("Before the vote", language), stands=stands_on(council, motion), organisation=motion.organisation,
        crisis=max(0, motion.crisis), text=f"{brief.text} {further_changes(council, deal.subject)}".strip(),
    )  # fmt: skip


def _request(game: Game, decision: OpenDecision, brief: Brief) -> Brief:
    names, language, fights = game.names, game.names.language, Fights(game, str(decision.state))
    forces, own = game.space.world.deployments, fights.own_contingent(decision.subject)
    index = int(forces["host"][forces["serial"] == decision.subject][0])
    host, state, crisis = names.states[index], wording.states_words(names, index), fights.crisis_of(decision.subject)
    days = (own.arrives - game.today).days
    way = translate_plural("The first arrive in {n} day", "The first arrive in {n} days", days, language)
    way = translate("No transport is free for them", language) if own.carried is not None and own.carried <= 0.0 else way
    sending = (Effect(way), Effect(translate(MEANINGS["contribute yes"], language), "bad"))
    staying = [Effect(translate(MEANINGS["contribute no"], language), "bad")]
    staying += (
        [Effect(translate("It breaks your promise", language), "danger")] if fights.has_promised_troops(decision.subject) else []
    )
    price = translate("{n:,.0f} troops", language, n=own.troops)
    captions = {
        "contribute:yes": brief.captions["contribute:yes"]._replace(icon="send", effects=sending, price=price),
        "contribute:no": Caption(translate(TITLES["contribute no"], language), "x", tuple(staying)),
    }
    text = sentence_case(translate("The council has voted troops for {state}, and asks for your share.", language, state=state))
    votes = (vote.ruling for vote in reversed(game.branch.rulings[: game.seen_rulings]))
    verdicts = (row.verdict for row in votes if row.crisis == crisis and row.instrument in kinds.TROOPS)
    if next(verdicts, None) == kinds.ADOPTED_LIMITED:
        text += " " + translate("Not all members take part, so fewer share the burden.", language)
    text = f"{text} {other_war_words(Council(game, str(decision.state)), crisis)}".strip()
    bound = "" if "no" in decision.options else translate("The charter binds you to send them.", language)
    return brief._replace(
        kicker=translate("Deployment", language), title=wording.crisis_title(game.space, names, crisis) or brief.title, text=text,
        captions=captions, note=bound, crisis=max(0, crisis), speaker=host,
    )  # fmt: skip


def _appeal(game: Game, decision: OpenDecision, brief: Brief) -> Brief:
    names, language = game.names, game.names.language
    council = names.organisation(str(decision.organisation))
    requests = sorted(_requests(game, decision, brief), key=lambda request: request[0])
    captions = [(id, caption) for _, id, caption in requests]
    captions.insert(FIRST_REQUESTS, ("appeal:none", _asking_nobody(game, decision)))
    text = translate("You can appeal to {organisation}.", language, organisation=names.called(council, game.day))
    return brief._replace(
        text=text, captions=dict(captions), note=wording.rule_words(game.space, names, council, kinds.USE_OF_FORCE)
    )


def _asking_nobody(game: Game, decision: OpenDecision) -> Caption:
    """Return the answer that makes no appeal, with the patron that could come all the same."""
    caption, world, crisis = _caption(game, decision, "none"), game.space.world, open_crisis_index(game.space, decision.subject)
    if (patron := int(call(patron_of_war, world, game.setting, crisis))) < 0:
        return caption
    is_free = not game.setting.parameters["patron_price"][0] or call(
        waives_price, world, game.setting, world.crises[crisis], patron
    )
    text = translate(
        "{state} may still send troops" if is_free else "{state} may still come, at a price", game.names.language,
        state=sentence_case(game.names.text("states", patron)),
    )  # fmt: skip
    return caption._replace(effects=(*caption.effects, Effect(text)))


def _requests(game: Game, decision: OpenDecision, brief: Brief) -> Iterator[tuple[tuple[float, ...], str, Caption]]:
    """Yield each request with its rank: the likeliest troops, lesser help by strength, other troops, and what is ruled out."""
    language, council = game.names.language, Council(game, str(decision.state))
    prospects = {one: council.appeal_prospect(decision, one).result() for one in decision.options if one != "none"}
    lawful = {
        one: 1.0 if found is None else found.chance for one, found in prospects.items() if not found or found.instrument == one
    }
    troops = [one for one in reversed(lawful) if kinds.INSTRUMENTS.index(one) in kinds.TROOPS]
    best = max(troops, key=lambda one: round(lawful[one], 1), default="")
    for option, prospect in prospects.items():
        measure, id = kinds.INSTRUMENTS.index(option), f"appeal:{option}"
        title = sentence_case(wording.measure_words(measure, language))
        if option not in lawful:
            odds = [Effect(translate("The charter rules it out", language), "danger")]
        else:
            odds = [] if prospect is None else [wording.odds_words(wording.PASSING, prospect.chance, language)]
            if prospect is not None and prospect.motion is not None and prospect.motion.may_go_unpaid:
                odds.append(Effect(translate("Members may agree, but not pay", language), "bad"))
        rank = (option not in lawful, option != best, option in troops, -measure)
        yield rank, id, Caption(title, "megaphone", (*brief.captions[id].effects, *odds))
