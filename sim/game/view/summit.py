"""A campaign's summit: what each step would bring, who opposes it and why, and what their votes cost."""

from functools import partial
from typing import NamedTuple

import numpy as np

from sim.game.forecasting.act_rehearsals import Prospect, prospect_of
from sim.game.view.campaign import Campaign
from sim.game.view.subject import cached_until_change
from sim.rules.compiler import call
from sim.rules.engine import calendar_forecasts, campaign_forecasts
from sim.rules.judgement.terms import can_block
from sim.rules.vocab import calendars, kinds
from sim.rules.world.layout import Setting, World
from sim.scenario.models.campaigns import PlateStepEntry

PAYMENTS = (calendars.PAY_ALL, calendars.PAY_SOME, calendars.CALL_VOTE)


class Motive(NamedTuple):
    """One part of a member's judgement of a step, in logits.

    Attributes:
        about: `protection` or `obligations` for the treaty's lasting terms, or the event of a crisis that is announced.
    """

    about: str
    worth: float


class Member(NamedTuple):
    """A member's chance of a yes, its demand (`calendars.DEMANDS`), and the parts of its judgement."""

    yes: float
    demand: str
    motives: tuple[Motive, ...]


class Payment(NamedTuple):
    """Whom an answer pays, the tokens that this takes, and the chance that the motion then passes."""

    payees: tuple[str, ...]
    tokens: int
    passes: float


class Reform(NamedTuple):
    """A step that can be adopted or repealed today.

    Attributes:
        index: Its place in the calendar's `plate_steps`.
        at_home: The tokens at home if it passes unpaid.
        vetoes: Whether the seat can block troops today, and whether it could after the step.
        blocker: The leading power, if it is another state and could block troops after the step; else "".
        payments: The lawful ones by option, the largest first.
    """

    index: int
    plate: str
    id: str
    entry: PlateStepEntry
    is_repeal: bool
    at_home: int
    vetoes: tuple[bool, bool]
    blocker: str
    members: dict[str, Member]
    payments: dict[str, Payment]

    @property
    def opponents(self) -> list[str]:
        """The members that name a price, the firmest first."""
        return sorted((state for state, one in self.members.items() if one.demand != "none"), key=lambda s: self.members[s].yes)

    @property
    def passes(self) -> float:
        """The chance that it passes unpaid."""
        return self.payments[calendars.SUMMITS[calendars.CALL_VOTE]].passes

    @property
    def price(self) -> Payment:
        """The smallest payment with which it is more likely to pass than to fail, or else the largest that is lawful."""
        payments = [*self.payments.values()]
        return next((one for one in reversed(payments) if one.passes > 0.5), payments[0])


class Summit(Campaign):
    """The summit that is open in a seat's campaign."""

    @property
    def tabled(self) -> int:
        """The index of the step whose opponents can now be paid, or -1 while a step is to be chosen."""
        return self._read("tabled")

    def title(self) -> str:
        """Return its name."""
        return self.say(max((one for one in self.entry.summits if one.day <= self.game.today), key=lambda one: one.day).title)

    @cached_until_change
    def reform(self, index: int) -> Reform:
        """Return a step with its politics. That needs no rehearsal."""
        game, (plate, id, entry) = self.game, self.entry.plate_steps[index]
        polled, before, after = (game.space.fork().world for _ in range(3))
        _suppose(index, 0, after, game.setting)
        legal, notes = campaign_forecasts.read_demands(polled, game.setting, index), polled.outcomes
        members = {
            state: Member(float(notes["assent"][at]), calendars.DEMANDS[notes["demand"][at]], self._motives(before, after, at))
            for at, state in enumerate(game.names.states)
            if calendar_forecasts.read_attendance(polled, at)
        }
        payments = {}
        for option in (option for option in PAYMENTS if legal >> option & 1):
            passes, tokens = campaign_forecasts.read_payment(polled, game.setting, index, option)
            payees = tuple(game.names.states[at] for at in np.flatnonzero(notes["is_paid"]))
            payments[calendars.SUMMITS[option]] = Payment(payees, int(tokens), float(passes))
        vetoes = campaign_forecasts.read_veto(before), campaign_forecasts.read_veto(after)
        focus = after.now["focus"].item(0)
        leading = after.organisations["leading"].item(focus)
        is_blocker = leading >= 0 and call(can_block, after, focus, kinds.USE_OF_FORCE, leading)
        blocker = game.names.states[leading] if is_blocker and game.names.states[leading] != self.seat else ""
        return Reform(index, plate, id, entry, index in self.in_force(), self.at_home(after), vetoes, blocker, members, payments)

    @cached_until_change
    def if_passed(self, index: int, paid: int) -> Prospect:
        """Return the forecast if the motion on a step passes, and so many tokens are paid for it."""
        return prospect_of(self.rehearsals().results(partial(_suppose, index, paid)))

    def preview(self, reform: Reform) -> Prospect:
        """Return the forecast if a step passes at its `price`."""
        return self.if_passed(reform.index, reform.price.tokens)

    def expected(self, index: int, payment: Payment) -> Prospect:
        """Return the forecast before the vote. A motion that fails costs nothing."""
        cases = self.if_passed(index, payment.tokens), self.prospect()
        passed, failed = (np.array([one.kept, one.help]) for one in cases)
        return Prospect(*(failed + payment.passes * (passed - failed)).tolist())

    def _motives(self, before: World, after: World, member: int) -> tuple[Motive, ...]:
        """Split a member's gain by adding one more known risk at a time."""
        cases, gains = before.known_risks["legal_case"].copy(), []
        events = [self.game.names.events[event] for event in before.known_risks["event"][cases > 0]]
        for known in range(len(events) + 1):
            before.known_risks["legal_case"] = after.known_risks["legal_case"] = cases * (np.arange(len(cases)) < known)
            old, new = (campaign_forecasts.read_terms(world, self.game.setting, member) for world in (before, after))
            gains.append((new[0] - old[0], old[1] - new[1]))
        lasting = Motive("protection", gains[0][0]), Motive("obligations", gains[0][1])
        return (*lasting, *map(Motive, events, np.diff(np.sum(gains, axis=1)).tolist()))


def _suppose(step: int, paid: int, world: World, setting: Setting) -> None:
    campaign_forecasts.suppose_reform(world, setting, step, paid)
