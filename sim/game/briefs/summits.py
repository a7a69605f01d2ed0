"""The two briefs of a campaign's summit: the change to propose, and the opponents to pay."""

from collections.abc import Iterable

from sim.game.briefs.campaigns import announcement, at_home, change_effect, forecast_reading, points
from sim.game.briefs.records import Brief, Caption, Effect, Stand
from sim.game.briefs.wording import rule_words, states_words
from sim.game.view.summit import Motive, Payment, Reform, Summit
from sim.narration.names import sentence_case
from sim.rules.vocab import kinds
from sim.rules.vocab.number_format import percent
from sim.utils.language.messages import translatable
from sim.utils.language.translation import translate, translate_plural

NOTHING = "summit:nothing"
SLIGHT = 0.05
"""The logits below which a motive is not named."""
ICONS = {"in_case_of": "scale", "votes": "gavel", "force": "tent"}
"""By the lever that a step moves."""
BURDENS = translatable({
    "in_case_of": "Fears its allies' quarrels", "votes": "Does not want to be outvoted", "force": "Would have to pay for it",
})  # fmt: skip


def move_id(reform: Reform) -> str:
    """Return the id of the move that tables a step."""
    return f"summit:{'repeal' if reform.is_repeal else 'adopt'}:{reform.plate}:{reform.id}"


def lever_of(reform: Reform) -> str:
    """Return the key of the charter that a step chiefly changes."""
    return next((key for key in ("in_case_of", "force") if key in reform.entry.set.model_fields_set), "votes")


def reform_title(seen: Summit, reform: Reform) -> str:
    """Return a proposal in a few words."""
    if reform.is_repeal:
        return translate("Repeal “{step}”", seen.game.names.language, step=seen.say(reform.entry.label))
    return seen.say(reform.entry.title)


def _demand_words(seen: Summit, reform: Reform, state: str) -> str:
    """Return what a member wants for its yes, or ""."""
    demand, language = reform.members[state].demand, seen.game.names.language
    if demand == "vote":
        return translate("Wants your vote at its appeal", language)
    return translate("Wants {token}", language, token=seen.say(seen.tokens.one)) if demand == "token" else ""


def stands_on(seen: Summit, reform: Reform) -> dict[str, Stand]:
    """Return where each member stands on a step, with the largest part of its judgement that points that way."""
    language, stands = seen.game.names.language, {}
    for state, member in reform.members.items():
        figures = translate("Chance of a yes: {chance}", language, chance=percent(round(member.yes, 2)))
        is_against = member.demand != "none" or member.yes < 0.5
        motive = (min if is_against else max)(member.motives, key=lambda one: one.worth)
        reason = (_objection if is_against else _support)(seen, reform, state, motive)
        demand = _demand_words(seen, reform, state)
        if not is_against:
            stands[state] = Stand(translate("For", language), "check", "good", reason, figures)
        elif member.yes < 0.5:
            stands[state] = Stand(translate("Against", language), "x", "danger", reason, figures, demand)
        else:
            stands[state] = Stand(translate("Doubtful", language), "circle-help", "bad", reason, figures, demand)
    return stands


def _parties(seen: Summit, event: str) -> tuple[str, str, str]:
    """Return the place of an announced crisis, its target and its attacker or ""."""
    crisis = seen.game.scenario.events[event].crisis
    assert crisis is not None
    label = next(one.label for one in (*seen.entry.pool, *seen.entry.appeals) if one.event == event)
    return seen.say(label), crisis.target, crisis.by or ""


def _objection(seen: Summit, reform: Reform, state: str, motive: Motive) -> str:
    language = seen.game.names.language
    if motive.worth > -SLIGHT:
        return translate("Sees no need for a change", language)
    if motive.about in ("protection", "obligations"):
        return translate(BURDENS[lever_of(reform)] if motive.about == "obligations" else "Would be less safe", language)
    place, target, attacker = _parties(seen, motive.about)
    if state in (attacker, target):
        return translate(
            "{place}: it is the attacker" if state == attacker else "{place}: it would get less help", language, place=place
        )
    return translate("{place}: sees a use for it" if reform.is_repeal else "{place}: wants to stay out", language, place=place)


def _support(seen: Summit, reform: Reform, state: str, motive: Motive) -> str:
    language = seen.game.names.language
    if motive.worth < SLIGHT:
        return translate("Has little to lose", language)
    if motive.about in ("protection", "obligations"):
        return translate("Would owe less" if motive.about == "obligations" else "Would be safer", language)
    place, target, attacker = _parties(seen, motive.about)
    if state in (attacker, target):
        return translate(
            "{place}: it is the attacker" if state == attacker else "{place}: it will need help", language, place=place
        )
    return translate("{place}: wants to stay out" if reform.is_repeal else "{place}: sees a use for it", language, place=place)


def _names(seen: Summit, states: Iterable[str]) -> str:
    return states_words(seen.game.names, *map(seen.game.names.state, states))


def _opposition(seen: Summit, reform: Reform) -> Effect:
    language, price = seen.game.names.language, reform.price
    odds, bought = percent(round(price.passes, 2)), len(price.payees)
    if bought:
        text = translate_plural(
            "Buy {n} vote: {chance} to pass", "Buy {n} votes: {chance} to pass", bought, language, chance=odds
        )
    elif not reform.opponents:
        text = translate("Nobody asks a price: {chance} to pass", language, chance=odds)
    else:
        text = translate(
            "Unpaid: {chance} to pass" if len(reform.payments) > 1 else "You cannot pay: {chance} to pass", language, chance=odds
        )
    return Effect(text, "second" if price.passes > 0.5 and not bought else "bad")


def _price(seen: Summit, reform: Reform) -> Effect | None:
    language, freed = seen.game.names.language, reform.at_home - seen.at_home()
    if freed < 0:
        return Effect(translate("Ties {token} to the alliance", language, token=seen.say(seen.tokens.one)), "bad", is_story=True)
    if freed > 0:
        return Effect(f"{seen.say(seen.tokens.title)}: {seen.at_home()} → {reform.at_home}", "good", is_story=True)
    if lever_of(reform) == "votes" and not reform.is_repeal:
        has_veto, keeps_veto = reform.vetoes
        if keeps_veto:
            return Effect(translate("You keep your own veto", language), "second", is_story=True)
        if reform.blocker and has_veto:
            text = translate("Only {state} keeps a veto", language, state=_names(seen, [reform.blocker]))
            return Effect(text, "bad", is_story=True)
        text = translate("You can be outvoted into an ally's war" if has_veto else "You are more easily outvoted", language)
        return Effect(text, "bad", is_story=True)
    return None


def reform_caption(seen: Summit, reform: Reform) -> Caption:
    """Return a proposal with its forecast if it passes at its price, its chance, its cost, and in its note the opponents."""
    stands, language = stands_on(seen, reform), seen.game.names.language
    notes = [
        f"{sentence_case(_names(seen, [state]))} ({state}): {stands[state].reason}. {stands[state].demand}."
        for state in reform.opponents
    ]
    if reform.price.payees:
        notes.append(translate("Unpaid: {chance} to pass", language, chance=percent(round(reform.passes, 2))) + ".")
    elif (most := next(iter(reform.payments.values()))).payees:
        notes.append(translate("If you pay: {chance} to pass.", language, chance=percent(round(most.passes, 2))))
    if lever_of(reform) == "votes" and not reform.is_repeal:
        notes.append(translate("A member that is outvoted into a war may leave the alliance, which lowers your score.", language))
    after = seen.preview(reform)
    effects = tuple(filter(None, (change_effect(seen, after), _opposition(seen, reform), _price(seen, reform))))
    caption = Caption(reform_title(seen, reform), ICONS[lever_of(reform)], effects, note=" ".join(notes))
    return caption._replace(reading=forecast_reading(seen, after, translate("If it passes", language)))


def proposal_brief(seen: Summit, reforms: Iterable[Reform]) -> Brief:
    """Return the announced crisis, and the changes that the seat can propose."""
    language = seen.game.names.language
    captions = {move_id(reform): reform_caption(seen, reform) for reform in reforms}
    captions[NOTHING] = Caption(translate("Propose nothing", language), "minus")
    ask = translate("Which change to the charter do you propose?", language)
    return announcement(seen)._replace(kicker=seen.title(), ask=ask, captions=captions, picture="hall")


def _payment_caption(seen: Summit, reform: Reform, payment: Payment) -> Caption:
    language, payees = seen.game.names.language, payment.payees
    title = translate("Call the vote", language)
    if payees:
        is_all = len(payees) == len(reform.opponents) > 1
        title = (
            translate("Pay them all", language) if is_all else translate("Pay {states}", language, states=_names(seen, payees))
        )
    effects = []
    if payment.tokens:
        change = f"{seen.say(seen.tokens.title)}: \N{MINUS SIGN}{payment.tokens}"
        effects.append(Effect(translate("{change}, for this act", language, change=change), "bad", is_story=True))
    if owed := [state for state in payees if reform.members[state].demand == "vote"]:
        text = translate("You promise your vote to {states}", language, states=_names(seen, owed))
        effects.append(Effect(text, "bad", is_story=True))
    odds, expected = percent(round(payment.passes, 2)), seen.expected(reform.index, payment)
    change, after = change_effect(seen, expected), seen.if_passed(reform.index, payment.tokens)
    first = change._replace(text=translate("{chance} to pass. {change}", language, chance=odds, change=change.text))
    return Caption(
        title, "handshake" if payees else "vote", (first, *effects),
        reading=forecast_reading(seen, after, translate("If it passes", language)),
        note=translate("If it passes, you keep {share}.", language, share=points(after.kept)),
    )  # fmt: skip


def payment_brief(seen: Summit, reform: Reform) -> Brief:
    """Return the chosen step with its opponents, and the ways to win or risk its vote."""
    game, language = seen.game, seen.game.names.language
    captions = {f"summit:{option}": _payment_caption(seen, reform, payment) for option, payment in reform.payments.items()}
    stands = {  # the first screen has given the reasons, and the answers need the room
        state: stand._replace(reason="", figures=f"{stand.reason}. {stand.figures}")
        for state, stand in stands_on(seen, reform).items()
    }
    rule = rule_words(game.space, game.names, game.space.world.now["focus"].item(0), kinds.AMENDMENT, not reform.is_repeal)
    text = translate("A member that you pay votes yes. You pay only if the motion passes.", language)
    ask = translate("Do you pay for their votes?", language)
    return at_home(seen, Brief(seen.title(), reform_title(seen, reform), text, ask, captions, rule, stands, picture="hall"))
