"""A vote on an open motion, and the bargains that may come before it."""

from collections.abc import Iterable, Iterator

from sim.game.briefs.records import Brief
from sim.game.briefs.votes import chance_with, vote_brief
from sim.game.turns.bargains import vote_bargains
from sim.game.turns.kinds.decision import Decision
from sim.game.turns.memory import Memory
from sim.game.turns.questions import VOTE, Facts, Move
from sim.game.view.council import Council
from sim.game.view.motions import MotionReading
from sim.utils.language.messages import Message
from sim.utils.language.translation import translate, translate_message


class Vote(Decision):
    """A player's ballot. Ministers cast it on routine motions."""

    name, passing = VOTE, Message("leave the vote to your ministers")

    @classmethod
    def before_time_passes(cls, memory: Memory) -> None:
        """Do nothing, because `Decision` answers votes too."""

    @property
    def council(self) -> Council:
        """What the seat knows of the council."""
        return Council(self.game, self.seat)

    def answers(self) -> Iterator[Move]:
        """Yield the ballots. No card presents a vote."""
        return self.options()

    def option_facts(self, option: str) -> Facts:
        """Return the chance that the motion passes after a ballot."""
        return {"chance": round(chance_with(self.council, self.decision.subject, option), 3)}

    def further_moves(self) -> Iterable[Move]:
        """Return the ways to influence the motion."""
        return vote_bargains(self.game, self.seat, self.decision.subject)

    def brief(self) -> Iterator[Brief]:
        """Yield the motion's."""
        yield vote_brief(self.council, self.decision.subject)

    def facts(self) -> Facts:
        """Return the `motion`, the seat's promises on it, and its stock of visits."""
        return motion_facts(self.council, self.decision.subject)

    def stakes(self) -> str:
        """Return what follows if the motion passes and if it is blocked. Empty if there will be no vote."""
        council, serial, language = self.council, self.decision.subject, self.game.names.language
        if (motion := council.motion(serial)).refusal is not None:
            return ""
        stakes, (passed, blocked) = council.stakes(serial).result(), council.case_titles(motion)
        sentences = filter(None, (council.summarise_stakes(motion, stakes), council.own_stake(motion)))
        lines = [" ".join((translate("At stake:", language), *sentences))]
        for title, chances in council.label_stakes(motion, stakes):
            line = Message("* {}: {:.0%} {}, {:.0%} {}.", title, chances.passed.value, passed, chances.blocked.value, blocked)
            lines.append(translate_message(line, language))
        return "\n".join(lines)


def claim_facts(motion: MotionReading) -> Facts:
    """Return a motion's `claim` and, for a ruling, its `merits` and the chance of the vote that would follow it."""
    if motion.claim is None:
        return {"claim": None}
    troops_chance = round(motion.troops_chance or 0.0, 3)
    return {"claim": motion.claim.case, "merits": motion.claim.as_values(), "troops_chance": troops_chance}


def motion_facts(council: Council, serial: int) -> Facts:
    """Return the facts of a vote."""
    motion = council.motion(serial)
    leanings = {voter.state: round(voter.yes, 2) for voter in motion.voters if voter.barred is None}
    own = leanings.pop(str(council.seat), 0.0)
    facts = {
        "serial": serial, "organisation": motion.organisation, "matter": motion.matter, "instrument": motion.instrument,
        "proposer": motion.proposer, "target": motion.target, "rule": motion.rule.rule, "voters": list(leanings),
        "chance": round(motion.chance, 3), "yes": leanings, "ministers_yes": own, **claim_facts(motion),
    }  # fmt: skip
    return {"motion": facts, "promised": _promises(council, serial), "visits": council.visits()}


def motion_numbers(council: Council, serial: int) -> Facts:
    """Return the main `motion_facts`, with a rough chance from fewer samples."""
    odds = council.rough_odds(serial)
    leanings = {state: round(yes, 2) for state, yes in odds.yes.items()}
    own = leanings.pop(str(council.seat), 0.0)
    facts = odds._asdict() | {"chance": round(odds.chance, 3), "ministers_yes": own, "yes": leanings}
    return {"motion": facts, "promised": _promises(council, serial)}


def _promises(council: Council, serial: int) -> list[Facts]:
    return [{"to": one.to, "vote": one.choice} for one in council.promises(serial, str(council.seat))]
