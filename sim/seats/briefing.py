"""What a seat reads before its first question and after its last."""

from datetime import date

from sim.game.core.objectives import localised_text
from sim.game.session import Game
from sim.game.turns.descriptions import goal_facts, state_name
from sim.game.turns.questions import Description

RULES = """\
How to play: you are asked one question at a time. Answer with the id of one listed move; `pass` is always legal.
Your score, from 0 to 100, is the weighted share of your goals that you reach. If your government falls, your open goals are lost.
Three meters run from 0 to 100. Threat is the risk of invasion or a rising: keep it low. Home is your hold on power: keep it \
high. Trust is the chance that allies defend you: keep it high. Influence and money pay for moves, and are replenished over time.
Each month brings up to three cards, which you answer one by one. Appeals, offers, votes and fights come when they are due.
Before you vote you may lobby, offer a deal for another member's vote, or ask a price for your own. A refused offer costs \
influence. An accepted one is a promise: it weighs on the vote, less so in a grave crisis, and breaking it costs the trust of \
every member.
Where the charter bars troops only because a crisis counts as a border incident or a domestic affair, the council may first rule \
on what it is. An attacker that is ahead waits for the answer, and then withdraws, holds or presses on."""
ON_NUMBERS = """\
A move lists its immediate effects. Those on the meters come last. Most others, such as ties or favours, are points out of \
100 that shape later votes and crises.
After an offer, "accepts 80%" is the chance that it is accepted. If it is, "keeps it 70%" is the chance that the state votes as \
promised, and "passing +10" is the change in the motion's chance, in percentage points."""
FALLS = {
    "overthrow": "was overthrown", "coup": "was removed by a coup", "election": "lost an election",
    "defeat": "fell after a defeat",
}  # fmt: skip


def briefing(game: Game, seat: str, numbers: bool) -> str:
    """Return the story of the start, the members of the alliance, the meaning of any indicators and the rules of play."""
    first, last = date.fromordinal(game.first_day), date.fromordinal(game.last_day)
    lines = [f"You govern {state_name(game, seat)} ({seat}) from {first} to {last}."]
    if (cabinet := game.cabinets.get(seat)) is not None:
        mark = game.scenario.bookmarks[cabinet.bookmark]
        changed = (
            f"This scenario changes history from {mark.differs_since.year} on. In the original: " if mark.differs_since else ""
        )
        story, line = (localised_text(text, "", game.names.language) for text in (mark.story, cabinet.start.line))
        lines += [changed + story, line]
    if members := game.snapshot.members():
        listed = ", ".join(f"{state_name(game, state)} ({state})" for state in members)
        lines.append(f"Members of the {game.names.organisations[game.snapshot.focus]}: {listed}.")
    for one in game.indicators(seat):
        label, meaning = (localised_text(text, "", game.names.language) for text in (one.entry.label, one.entry.text))
        lines.append(f"{label}: {meaning}" if meaning else "")
    others = ", ".join(state for state in game.seats.people if state != seat)
    lines.append(
        f"Other players govern {others}; the computer governs the rest." if others else "The computer governs all other states."
    )
    return "\n".join(line for line in (*lines, RULES, ON_NUMBERS if numbers else "") if line)


def outcome(game: Game, seat: str) -> Description:
    """Describe how a seat's game has ended, with its goals and score, or why the simulation has failed."""
    if (failure := game.failure) is not None:
        return Description(failure.text, {"failure": failure.facts})
    fall = game.cabinets[seat].ledger.fallen if seat in game.cabinets else None
    lines = ["The game is over." if game.is_over else "You are out of the game. The others play on."]
    if fall is not None:
        lines.append(f"Your government {FALLS.get(fall.cause, 'lost office')} on {date.fromordinal(fall.day)}.")
    if game.ending is not None and game.ending.words:
        lines.append(game.ending.words)
    if (named := game.named_ending) is not None:
        lines.append(" ".join(localised_text(text, "", game.names.language).rstrip(".") + "." for text in named[1:] if text))
    goals, score = [goal_facts(game, goal) for goal in game.goals(seat)], round(game.score(seat), 1)
    words = {"won": "reached", "lost": "missed", "open": "undecided"}
    lines += [f"Goal {words[goal['result']]} (weight {goal['weight']:g}): {goal['title']}." for goal in goals]
    lines.append(f"Score of {state_name(game, seat)} ({seat}): {score:g} of 100.")
    return Description("\n".join(lines), {"score": score, "goals": goals, "fall": fall.cause if fall is not None else None})
