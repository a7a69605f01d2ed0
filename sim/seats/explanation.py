"""Explain a pending motion or a ruling to a seat: who votes how, and why."""

from collections.abc import Iterable
from typing import Any

from sim.game.session import Game
from sim.game.turns.descriptions import claim_facts, describe_claim, state_name
from sim.game.turns.questions import Description
from sim.report.ruling_view import RulingView
from sim.vocab import kinds

MOTIVES_SHOWN, WEAKEST = 4, 0.1
"""How many of a member's motives are listed, and the least weight of one in log-odds."""
MOTIVE_NAMES = {
    "habit": "habit of agreeing", "patrons pull": "its patron's wishes", "opinion": "opinion at home",
    "legality": "the legal case", "credibility": "the alliance's credibility", "reciprocity": "favours and grudges",
    "prospects": "chance to win", "entrapment": "fear of being drawn in", "anticipation": "what others will do",
    "overstretch": "forces busy elsewhere", "aims": "its goals", "interest": "its own interest", "promises": "its promise",
    "merits": "the merits of the claim",
}  # fmt: skip
"""Plain names for the motives whose terms are not clear on their own."""
LEGEND = "Motives are in log-odds: positive ones favour a yes."


def known_motions(game: Game) -> list[int]:
    """Return the serials of the motions that can be explained: decided ones, oldest first, then pending ones."""
    return [*dict.fromkeys([*(ruling.serial for ruling in game.rulings if ruling.serial > 0), *game.motions()])]


def explain(game: Game, seat: str, serial: int, numbers: bool) -> Description:
    """Explain one of `known_motions`. Without `numbers`, motives are only named, and there are no chances."""
    if serial in game.motions():
        return pending(game, seat, serial, numbers)
    return decided(game, next(ruling for ruling in reversed(game.rulings) if ruling.serial == serial), numbers)


def motives_of(terms: Iterable[tuple[str, float]], numbers: bool) -> tuple[str, dict[str, Any]]:
    """Return the strongest motives as a sentence and as data."""
    strongest = sorted((term for term in terms if abs(term[1]) >= WEAKEST), key=lambda term: -abs(term[1]))[:MOTIVES_SHOWN]
    named = {MOTIVE_NAMES.get(name, name): round(weight, 1) for name, weight in strongest}
    if numbers:
        return f"Motives: {', '.join(f'{name} {weight:+.1f}' for name, weight in named.items()) or 'none'}.", {"motives": named}
    sides = {"for": [name for name in named if named[name] > 0], "against": [name for name in named if named[name] < 0]}
    return " ".join(f"{side.capitalize()}: {', '.join(names) or 'nothing'}." for side, names in sides.items()), sides


def pending(game: Game, seat: str, serial: int, numbers: bool) -> Description:
    """Explain a motion before its vote. The ballots of other players are sealed."""
    seen = game.motion(serial, seat)
    lines = [
        f"Motion {serial} in the {seen.organisation}, to be voted on {seen.deadline}: {seen.words}.",
        f"Rule: {seen.rule.text} [{seen.rule.article}].",
        *describe_claim(seen),
    ]
    facts: dict[str, Any] = {"serial": serial, "is_decided": False, "article": seen.rule.article, "votes": []}
    facts |= {key: value for key, value in claim_facts(seen).items() if numbers or key != "troops_chance"}
    if seen.refusal is not None:
        lines.append(f"As things stand, there will be no vote: {seen.refusal.text}.")
    elif numbers:
        lines.append(f"It passes with chance {seen.chance:.0%}. {LEGEND}")
        facts["chance"] = round(seen.chance, 3)
    for voter in seen.voters:
        name, vote = f"{state_name(game, voter.state)} ({voter.state})", {"state": voter.state}
        if voter.barred is not None:
            lines.append(f"- {name} has no vote: {voter.barred.text}.")
            continue
        if voter.state == seat and voter.chosen:
            lines.append(f"- {name}: your ballot is {voter.chosen}.")
        elif voter.state != seat and voter.state in game.seats.people and game.in_office(voter.state):
            lines.append(f"- {name}: another player, whose ballot is sealed.")
        else:
            text, motives = motives_of(voter.terms, numbers)
            odds = f"yes {voter.yes:.0%}, no {voter.no:.0%}. " if numbers else ""
            wants = "; ".join(want.text for want in game.wants(voter.state, serial))
            lines.append(
                f"- {name}, if left to your ministers: {odds}{text}"
                if voter.state == seat
                else f"- {name}: {odds}{text} Wants: {wants}."
            )
            vote |= motives | ({"yes": round(voter.yes, 2), "no": round(voter.no, 2)} if numbers else {})
        facts["votes"].append(vote)
    return Description("\n".join(lines), facts)


def decided(game: Game, ruling: RulingView, numbers: bool) -> Description:
    """Explain a ruling. Players' motives are their own, so only the computer's and the ministers' are given."""
    count = (
        f"{ruling.yes} yes, {ruling.no} no, {ruling.abstain} abstaining, {ruling.absent} absent" if ruling.votes else "no vote"
    )
    verdict = f"inadmissible ({ruling.refused})" if ruling.refused else f"{ruling.result} ({count})"
    lines = [f"Motion {ruling.serial} in the {ruling.organisation}, decided on {ruling.date}: {ruling.motion}."]
    lines.append(f"Result: {verdict} [{ruling.article}]." + (f" {LEGEND}" if numbers and ruling.votes else ""))
    votes = []
    for vote in ruling.votes:
        text, motives = motives_of(vote.terms, numbers)
        if vote.chosen_by == kinds.DECIDERS[kinds.BY_PERSON]:
            text, motives = "Its player decided.", {}
        elif numbers:
            text = f"The chance of a yes was {vote.probability:.0%}. {text}"
        lines.append(f"- {state_name(game, vote.state)} ({vote.state}): {vote.choice}. {text}")
        votes.append({"state": vote.state, "choice": vote.choice, **motives})
    facts = {"serial": ruling.serial, "is_decided": True, "verdict": ruling.verdict, "article": ruling.article, "votes": votes}
    return Description("\n".join(lines), facts | {"claim": ruling.claim})
