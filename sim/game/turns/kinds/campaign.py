"""The questions of a campaign: its summits, the allies' appeals, and the scenario's own choices."""

from collections.abc import Callable, Iterable, Iterator
from functools import partial

from sim.game.briefs.campaigns import BALLOTS, loan_brief, story_brief
from sim.game.briefs.decisions import decision_brief
from sim.game.briefs.records import Brief
from sim.game.briefs.summits import NOTHING, move_id, payment_brief, proposal_brief
from sim.game.diplomacy.available_orders import answer_order
from sim.game.forecasting.act_rehearsals import Prospect
from sim.game.turns.kinds.decision import Decision
from sim.game.turns.kinds.vote import Vote
from sim.game.turns.questions import Facts, Move
from sim.game.view.appeals import is_position
from sim.game.view.campaign import Campaign
from sim.game.view.summit import Reform, Summit
from sim.narration.choices import option_index
from sim.rules.vocab import calendars


def outlook_facts(prospect: Prospect) -> Facts:
    """Return a forecast under the key `outlook`, which a seat without numbers does not get."""
    return {"outlook": {"score": round(prospect.kept, 1), "troops": round(prospect.help, 3)}}


class CampaignSummit(Decision):
    """The change to propose and then, if it has opponents, whom to pay."""

    @property
    def seen(self) -> Summit:
        """What the seat knows of its summit."""
        return Summit(self.game, self.seat)

    def presents(self) -> bool:
        """See `Decision.presents`."""
        return self.decision.kind == "summit" and self.seen.exists

    def matters(self) -> bool:
        """Return True: summits are the game."""
        return True

    def answers(self) -> Iterator[Move]:
        """Yield the steps that can be tabled, or else the payments."""
        if self.seen.tabled >= 0:
            reform = self.seen.reform(self.seen.tabled)
            yield from (self._move(f"summit:{one}", one, partial(self._payment_facts, reform, one)) for one in reform.payments)
            return
        for option, reform in self._reforms().items():
            yield self._move(move_id(reform), option, partial(self._reform_facts, reform))
        yield self._move(NOTHING, "nothing", lambda: outlook_facts(self.seen.prospect()))

    def _move(self, id: str, option: str, facts: Callable[[], Facts]) -> Move:
        order = answer_order(self.decision, option)
        return self.answer(id, "decision", partial(self.game.give, order), facts, order)

    def _reforms(self) -> dict[str, Reform]:
        options = (option for option in self.decision.options if option != "nothing")
        return {option: self.seen.reform(calendars.SUMMITS.index(option) - 1) for option in options}

    def _reform_facts(self, reform: Reform) -> Facts:
        price = reform.price
        return {
            "plate": reform.plate, "step": reform.id, "repeals": reform.is_repeal, "tokens": reform.at_home,
            "demands": {state: reform.members[state].demand for state in reform.opponents}, "chance": round(reform.passes, 3),
            "yes": {state: round(member.yes, 2) for state, member in reform.members.items()},
            "price": {"pays": [*price.payees], "tokens": price.tokens, "chance": round(price.passes, 3)},
            **outlook_facts(self.seen.preview(reform)),
        }  # fmt: skip

    def _payment_facts(self, reform: Reform, option: str) -> Facts:
        payment = reform.payments[option]
        return {
            "pays": [*payment.payees], "tokens": reform.at_home - payment.tokens, "chance": round(payment.passes, 3),
            **outlook_facts(self.seen.expected(reform.index, payment)),
        }  # fmt: skip

    def brief(self) -> Iterator[Brief]:
        """Yield the summit's."""
        seen = self.seen
        yield (
            payment_brief(seen, seen.reform(seen.tabled)) if seen.tabled >= 0 else proposal_brief(seen, self._reforms().values())
        )

    def facts(self) -> Facts:
        """Return the decision, the step that is `tabled` or None, and the forecast as things stand."""
        tabled = self.seen.entry.plate_steps[self.seen.tabled][1] if self.seen.tabled >= 0 else None
        return {**super().facts(), "tabled": tabled, **outlook_facts(self.seen.prospect())}


class Loan(Vote):
    """The ballot on an ally's appeal, which may lend a token."""

    def presents(self) -> bool:
        """See `Decision.presents`."""
        return Campaign(self.game, self.seat).exists and is_position(self.game, self.decision)

    def matters(self) -> bool:
        """Return True: these votes are the game."""
        return True

    def answers(self) -> Iterator[Move]:
        """Yield the ballots."""
        return (move for option in BALLOTS for move in self.options() if move.option == option)

    def option_facts(self, option: str) -> Facts:
        """Return the chance that troops go, the tokens at home if they do, and the forecast."""
        seen = Campaign(self.game, self.seat)
        ballot = seen.ballot(option)
        return {"chance": round(ballot.passes, 3), "tokens": seen.at_home() - ballot.lent, **outlook_facts(ballot.after)}

    def further_moves(self) -> Iterable[Move]:
        """Return none, because only tokens and promises pay for anything."""
        return ()

    def stakes(self) -> str:
        """Return "", because each ballot has the one forecast that counts."""
        return ""

    def brief(self) -> Iterator[Brief]:
        """Yield the appeal's."""
        yield loan_brief(Campaign(self.game, self.seat), self.council, self.decision.subject)

    def facts(self) -> Facts:
        """Return the `appeal`, and the facts of its vote."""
        appeal = Campaign(self.game, self.seat).appeal()
        terms = {"whom": appeal.host, "objector": appeal.objector or None, "pledged": appeal.is_promised}
        return {"appeal": terms, **super().facts()}


class Story(Decision):
    """A choice that the scenario offers between the steps."""

    def presents(self) -> bool:
        """See `Decision.presents`."""
        seen = Campaign(self.game, self.seat)
        return self.decision.kind == "choose" and seen.exists and seen.stage == "open"

    def matters(self) -> bool:
        """Return True: its author has put it there."""
        return True

    def answers(self) -> Iterator[Move]:
        """Yield its options."""
        return self.options()

    def option_facts(self, option: str) -> Facts:
        """Return the tokens at home and the forecast after an option."""
        at_home, after = Campaign(self.game, self.seat).after_choice(self.decision, option_index(option))
        return {"tokens": at_home, **outlook_facts(after)}

    def brief(self) -> Iterator[Brief]:
        """Yield the choice's."""
        yield story_brief(Campaign(self.game, self.seat), self.decision, decision_brief(self.game, self.decision))
