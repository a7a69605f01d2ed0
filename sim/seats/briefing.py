"""What a seat reads before its first question and after its last."""

from datetime import date
from typing import Any

from sim.game.session import Game
from sim.game.turns.calendar_facts import outcome_facts
from sim.game.turns.questions import Description
from sim.game.turns.situation import describe_outcomes, goal_facts, state_name
from sim.game.view.calendar import Calendar
from sim.game.view.campaign import Campaign
from sim.game.view.situation import Situation, describe_story, localise
from sim.utils.language.messages import Message, translatable
from sim.utils.language.translation import translate, translate_message

RULES = translatable((
    "How to play: you are asked one question at a time. Answer with the id of one listed move; `pass` is always legal.",
    "Your score, from 0 to 100, is the weighted share of your goals that you reach. If your government falls, your open "
    "goals are lost.",
    "Three meters run from 0 to 100. Threat is the risk of invasion or a rising: keep it low. Home is your hold on power: "
    "keep it high. Chance of help is how likely allies are to defend you: keep it high. Influence and money pay for moves, "
    "and are replenished over time.",
    "Each month brings up to three cards, which you answer one by one. Appeals, offers, votes and fights come when they are "
    "due.",
    "Before you vote you may lobby, offer a deal for another member's vote, or ask a price for your own. Each uses one of "
    "a few visits, which return slowly. Cash moves only a member that is indifferent. An accepted offer is a promise: it weighs "
    "on the vote, less so in a grave crisis, and breaking it costs the trust of every member.",
    "Where the charter bars troops only because a crisis counts as a border incident or a domestic affair, the council may "
    "first rule on what it is. An attacker that is ahead waits for the answer, and then withdraws, holds or presses on.",
))  # fmt: skip
PLAN_RULE = Message(
    "At each turning point of a fight you choose a plan, and may have to pay for help. If you pass, the General Staff leads the "
    "rest of that fight."
)
ON_NUMBERS = translatable((
    "A move lists its immediate effects. Beside those on the meters, most are points out of 100 that shape later votes and "
    "crises, such as ties or favours.",
    'After an offer, "accepts 80%" is the chance that it is accepted. If it is, "keeps it 70%" is the chance that the state '
    'votes as promised, and "passing +10" is the change in the motion\'s chance, in percentage points.',
))  # fmt: skip
CALENDAR_RULES = translatable((
    "Your score, from 0 to 100, is the mean of security, office and independence when the announced crisis has ended. Allied "
    "troops protect your security, and a defeat also costs office.",
    "At a visit you may pledge what one ally asks for, which wins it over at once. Your rival then meets another ally's ask, "
    "and that ally loses goodwill. Each act brings new asks and ends with a summit.",
    "A pledge costs nothing until it is called, which may never happen. Then you keep it and pay its bill, or break it and lose "
    "what it won. You may pledge the same thing to two allies, but only one can have it.",
    "At a summit you may table one motion that makes the ruling easier. A rejection costs office, and frees you from your "
    "pledges to those who voted no.",
    "In the crisis you appeal, and the council votes. If you pass, your ministers ask for the troops that you have prepared for.",
))  # fmt: skip
APPEAL_RULES = translatable((
    "Allies appeal for your one brigade: you send it, stand aside or vote no, and they remember it when you appeal. Each appeal "
    "may have an objector, which rewards a no, and a price at home.",
    "The brigade is part of your own defenders. A tour wears it out, and taking it away early forfeits the thanks.",
    "A visit does one thing: rest or recall the brigade, pledge it to the next appellant, or pay an ally's ask. Your rival "
    "costs you one ally's goodwill, unless you go there.",
))  # fmt: skip
CAMPAIGN_RULES = translatable((
    "Each act announces a crisis. Your score, from 0 to 100, is the mean security that these crises leave, less a price for each "
    "ally that has left.",
    "At a summit you may propose one change to the charter, and pay its opponents with a token or with your vote at their "
    "appeal. The charter carries over from act to act, and binds you too.",
    "A token that is lent, or tied to the alliance, is missing from your defenders. Lent tokens return when the act ends.",
))  # fmt: skip
ON_CAMPAIGN_NUMBERS = Message(
    '"You keep" is the security to expect if the crisis came today. A proposal shows it if the motion passes unpaid, and a '
    "payment or a ballot before the vote."
)
ON_APPEAL_NUMBERS = Message(
    '"Help for you" is the chance that allies would come if your crisis came today, and "allied men" how many. A move shows '
    "them before and after it, with your rival's move and without the losses of a fight."
)
ON_CALENDAR_NUMBERS = Message(
    '"Ruling" is the chance that the council would rule for you if the crisis came today, and "help for you" the chance that '
    "allies would then come. A move shows them before and after it, without your rival's reply."
)
FALLS = translatable({
    "overthrow": "Your government was overthrown on {day}.",
    "coup": "Your government was removed by a coup on {day}.",
    "election": "Your government lost an election on {day}.",
    "defeat": "Your government fell after a defeat on {day}.",
})  # fmt: skip
OTHER_FALL = Message("Your government lost office on {day}.")
RESULTS = translatable({
    "won": "Goal reached (weight {weight:g}): {title}.", "lost": "Goal missed (weight {weight:g}): {title}.",
    "open": "Goal undecided (weight {weight:g}): {title}.", "graded": "Goal met to {n} % (weight {weight:g}): {title}.",
})  # fmt: skip


def briefing(game: Game, seat: str, numbers: bool) -> str:
    """Return the story of the start, the members of the alliance, the meaning of any indicators and the rules of play."""
    names, language = game.names, game.names.language
    span = {"first": date.fromordinal(game.first_day), "last": date.fromordinal(game.last_day)}
    lines = [
        translate("You govern {state} ({id}) from {first} to {last}.", language, state=state_name(game, seat), id=seat, **span)
    ]
    if (cabinet := game.cabinets.get(seat)) is not None:
        bookmark = game.scenario.bookmarks[cabinet.bookmark]
        lines += [describe_story(bookmark, language, names.text_languages), localise(names, cabinet.start.line)]
    if members := ", ".join(f"{state_name(game, state)} ({state})" for state in game.snapshot.members()):
        alliance = translate_message(names.organisations[game.snapshot.focus], language)
        lines.append(translate("Members of the {organisation}: {members}.", language, organisation=alliance, members=members))
    entries = (indicator.entry for indicator in Situation(game, seat).indicators())
    lines += [f"{localise(names, entry.label)}: {localise(names, entry.text)}" for entry in entries if entry.text]
    if others := ", ".join(state for state in game.seats.people if state != seat):
        lines.append(translate("Other players govern {states}; the computer governs the rest.", language, states=others))
    else:
        lines.append(translate("The computer governs all other states.", language))
    rules, on_numbers, is_campaign = RULES, ON_NUMBERS, Campaign(game, seat).exists
    if is_campaign:
        rules, on_numbers = (RULES[0], *CAMPAIGN_RULES), (ON_CAMPAIGN_NUMBERS,)
    elif (calendar := Calendar(game, seat)).exists and calendar.entry.appeals:
        rules, on_numbers = (RULES[0], CALENDAR_RULES[0], *APPEAL_RULES, CALENDAR_RULES[-1]), (ON_APPEAL_NUMBERS,)
    elif calendar.exists:
        rules, on_numbers = (RULES[0], *CALENDAR_RULES), (ON_CALENDAR_NUMBERS,)
    lines += [translate(rule, language) for rule in (*rules, *[PLAN_RULE] * (not is_campaign), *(on_numbers if numbers else ()))]
    return "\n".join(filter(None, lines))


def outcome(game: Game, seat: str) -> Description:
    """Describe how a seat's game has ended, with its goals and score, or why the simulation has failed."""
    situation, language = Situation(game, seat), game.names.language
    if (failure := game.failure) is not None:
        return Description(translate_message(failure.text, language), {"failure": failure.facts})
    fall = game.cabinets[seat].ledger.fallen if seat in game.cabinets else None
    lines = [translate("The game is over." if game.is_over else "You are out of the game. The others play on.", language)]
    if fall is not None:
        lines.append(translate(FALLS.get(fall.cause, OTHER_FALL), language, day=date.fromordinal(fall.day)))
    if game.ending is not None and game.ending.words:
        lines.append(game.ending.words)
    if (named := game.named_ending) is not None:
        lines.append(" ".join(localise(game.names, text).rstrip(".") + "." for text in (named.title, named.text) if text))
    goals, score = [goal_facts(game, goal) for goal in situation.goals()], round(situation.score(), 1)
    facts: dict[str, Any] = {"score": score, "goals": goals, "fall": fall.cause if fall is not None else None}
    if (calendar := Calendar(game, seat)).exists:
        lines.append(describe_outcomes(calendar))
        facts["calendar"] = {"stage": calendar.stage, "outcomes": outcome_facts(calendar.outcomes())}
    else:
        for goal, shown in zip(situation.goals(), goals, strict=True):
            result = RESULTS[goal.result if goal.entry.score is None else "graded"]
            lines.append(translate(result, language, n=round(100 * goal.value), **shown))
    lines.append(
        translate("Score of {state} ({id}): {score:g} of 100.", language, state=state_name(game, seat), id=seat, score=score)
    )
    return Description("\n".join(lines), facts)
