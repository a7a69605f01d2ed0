"""Explain a pending motion or a ruling to a seat: who votes how, and why. Texts are in the game's language."""

from collections.abc import Iterable
from typing import Any

from sim.game.briefs.wording import UNPAID
from sim.game.session import Game
from sim.game.turns.kinds.vote import claim_facts
from sim.game.turns.questions import Description
from sim.game.view.council import Council
from sim.game.view.motions import MotionReading
from sim.narration.positions.motives import label_of
from sim.narration.ruling_view import RulingView
from sim.rules.orders.citations import citation
from sim.rules.vocab import kinds
from sim.utils.language.messages import Message, join_messages
from sim.utils.language.translation import translate_message

MOTIVES_SHOWN, WEAKEST = 4, 0.1
"""How many of a member's motives are listed, and the least weight of one in log-odds."""
LEGEND = Message("Motives are in log-odds: positive ones favour a yes.")


def known_motions(game: Game) -> list[int]:
    """Return the serials of the motions that can be explained: decided ones, oldest first, then pending ones."""
    return [*dict.fromkeys([*(ruling.serial for ruling in game.rulings if ruling.serial > 0), *game.motions()])]


def explain(game: Game, seat: str, serial: int, numbers: bool) -> Description:
    """Explain one of `known_motions`. Without `numbers`, motives are only named, and there are no chances."""
    if serial in game.motions():
        lines, facts = explain_pending(Council(game, seat), serial, numbers)
    else:
        lines, facts = explain_decided(game, next(one for one in reversed(game.rulings) if one.serial == serial), numbers)
    return Description(translate_message(join_messages("\n", lines), game.names.language), facts)


def describe_motives(terms: Iterable[tuple[str, float]], numbers: bool) -> tuple[Message, dict[str, Any]]:
    """Return the strongest motives as a sentence and as data."""
    strongest = sorted((term for term in terms if abs(term[1]) >= WEAKEST), key=lambda term: -abs(term[1]))[:MOTIVES_SHOWN]
    weights = {str(label_of(name)): round(weight, 1) for name, weight in strongest}
    if numbers:
        listed = join_messages(", ", (Message("{} {:+.1f}", *one) for one in weights.items()))
        return Message("Motives: {}.", listed) if weights else Message("Motives: none."), {"motives": weights}
    sides = {"for": [name for name in weights if weights[name] > 0], "against": [name for name in weights if weights[name] < 0]}
    return Message(
        "For: {}. Against: {}.", *(join_messages(", ", names) or Message("nothing") for names in sides.values())
    ), sides


def name_voter(game: Game, state: str) -> str:
    """Return a state's name with its id."""
    return f"{game.names.text('states', game.names.state(state))} ({state})"


def explain_pending(council: Council, serial: int, numbers: bool) -> tuple[list[Message], dict[str, Any]]:
    """Return the lines and facts that explain a motion before its vote."""
    motion, seat = council.motion(serial), council.seat
    lines = [
        Message("Motion {} in the {}, to be voted on {}: {}.", serial, motion.organisation, motion.deadline, motion.words),
        Message("Rule: {} [{}].", motion.rule.text, citation(motion.rule.article)),
        *_describe_legal_position(motion),
    ]
    facts: dict[str, Any] = {"serial": serial, "is_decided": False, "article": motion.rule.article, "votes": []}
    facts |= {key: value for key, value in claim_facts(motion).items() if numbers or key != "troops_chance"}
    if motion.refusal is None and numbers:
        lines.append(Message("It passes with chance {:.0%}. {}", motion.chance, LEGEND))
        facts["chance"] = round(motion.chance, 3)
    for voter in motion.voters:
        name, vote = name_voter(council.game, voter.state), {"state": voter.state}
        if voter.barred is not None:
            lines.append(Message("- {} has no vote: {}.", name, voter.barred.text))
            continue
        if voter.state == seat and voter.chosen:
            lines.append(Message("- {}: your ballot is {}.", name, voter.chosen))
        elif voter.state != seat and council.is_player(voter.state):
            lines.append(Message("- {}: another player, whose ballot is sealed.", name))
        else:
            text, motives = describe_motives(voter.terms, numbers)
            text = Message("yes {:.0%}, no {:.0%}. {}", voter.yes, voter.no, text) if numbers else text
            if voter.state == seat:
                lines.append(Message("- {}, if left to your ministers: {}", name, text))
            else:
                wants = "; ".join(want.text for want in council.wants(voter.state, serial))
                lines.append(Message("- {}: {} Wants: {}.", name, text, wants))
            vote |= motives | ({"yes": round(voter.yes, 2), "no": round(voter.no, 2)} if numbers else {})
        facts["votes"].append(vote)
    return lines, facts


def explain_decided(game: Game, ruling: RulingView, numbers: bool) -> tuple[list[Message], dict[str, Any]]:
    """Like `explain_pending`, after the vote. Players' motives are their own, so only the computer's and ministers' are given."""
    count = Message("{} yes, {} no, {} abstaining, {} absent", ruling.yes, ruling.no, ruling.abstain, ruling.absent)
    verdict = Message("{} ({})", ruling.result, count if ruling.votes else Message("no vote"))
    verdict = Message("inadmissible ({})", ruling.refused) if ruling.refused else verdict
    result = Message("Result: {} [{}].", verdict, citation(ruling.article))
    lines = [Message("Motion {} in the {}, decided on {}: {}.", ruling.serial, ruling.organisation, ruling.date, ruling.motion)]
    lines.append(join_messages(" ", (result, LEGEND)) if numbers and ruling.votes else result)
    votes = []
    for vote in ruling.votes:
        text, motives = describe_motives(vote.terms, numbers)
        if vote.chosen_by == kinds.DECIDERS[kinds.BY_PERSON]:
            text, motives = Message("Its player decided."), {}
        elif numbers:
            text = Message("The chance of a yes was {:.0%}. {}", vote.probability, text)
        lines.append(Message("- {}: {}. {}", name_voter(game, vote.state), vote.choice, text))
        votes.append({"state": vote.state, "choice": vote.choice, **motives})
    facts = {"serial": ruling.serial, "is_decided": True, "verdict": ruling.verdict, "article": ruling.article, "votes": votes}
    return lines, facts | {"claim": ruling.claim}


def _describe_legal_position(motion: MotionReading) -> list[Message]:
    """Return the lines on a ruling's merits and on what follows it, on unpaid aid, and on why there will be no vote."""
    lines = [UNPAID] if motion.may_go_unpaid else []
    if motion.claim is not None:
        sequel = Message(
            "A ruling sends no troops. If it is upheld, the council votes on troops next ({}); if not, on lesser help."
        )
        commitment = Message("A yes commits a member to the troops: it is harder to refuse them afterwards.")
        lines = [Message("Merits: {}.", motion.claim.facts), sequel.fill(motion.instrument), commitment]
    return lines + ([Message("As things stand, there will be no vote: {}.", motion.refusal.text)] if motion.refusal else [])
