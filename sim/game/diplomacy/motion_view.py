"""Describe an open motion for a screen: the decision rule, each member's intention and motives, and the chance of passing.

The compiled decision model and vote count run in a fork. Votes are sampled with a separate RNG key, so the result reveals nothing
about the game's own random numbers.
"""

from collections import Counter
from datetime import date
from typing import NamedTuple

import numpy as np

from sim.narration.claims import Claim, motive_name, read_claim
from sim.narration.law import RuleInForce, rule_in_force
from sim.narration.motions import describe_motion
from sim.narration.positions.motives import AIMS
from sim.narration.positions.reasons import Parties, reason_for
from sim.narration.rulings import weight_of_aims
from sim.rules.bargaining.bidding import bid_for_votes
from sim.rules.charter.council import bind_voters
from sim.rules.compiler import call
from sim.rules.engine import motions
from sim.rules.judgement.vote import note_position
from sim.rules.orders.edits import Refusal
from sim.rules.orders.prices import open_crisis_index, open_motion_index
from sim.rules.vocab import deals, kinds, law
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting
from sim.rules.world.queries import adds_obligations
from sim.scenario.models.name_index import Names

Aims = np.ndarray
"""`aims[state, choice]`: the probability that a state's goals determine this vote. The remainder goes to the decision model."""


def nobodys_aims(states: int) -> Aims:
    """Return the `Aims` array in which every state votes by the decision model."""
    return np.zeros((states, len(kinds.CHOICES)))


DRAWS = 2000
"""Samples per probability, which gives a standard error of at most 1.1 percentage points."""
KEY = np.uint64(0x41525449434C4534)
"""The RNG key for these samples."""
COALITIONS = 24
"""Samples of who votes for a ruling that is upheld."""
BIDDINGS = 16
"""Samples of the deals that computer states make on the eve of a vote."""
NOTABLE = 0.05
"""The least chance of a failure that a player is warned of. A judgement."""


class Voter(NamedTuple):
    """A member before a vote. `terms` are in logits, strongest first; `barred` says why it has no vote.

    `intends` is the likeliest choice. `chosen` is the choice of a government that has already answered, or None.
    `reason` says in plain words why it votes so, or is likely to.
    """

    state: str
    yes: float
    abstain: float
    no: float
    absent: float
    intends: str
    chosen: str | None
    utility: float
    terms: tuple[tuple[str, float], ...]
    lobbied: float
    barred: Refusal | None
    reason: str = ""


class MotionReading(NamedTuple):
    """An open motion with its forecast. `chance` is the probability of passing and `words` describes the motion.

    A ruling has a `claim`. Its `instrument` is then the troops that it would make lawful, and `troops_chance` the probability
    that the council would go on to pass them.
    """

    serial: int
    organisation: str
    matter: str
    instrument: str
    sought: str
    target: str | None
    proposer: str | None
    crisis: int
    burden: float
    clause: int | None
    value: float
    opened: date
    deadline: date
    rule: RuleInForce
    refusal: Refusal | None
    voters: tuple[Voter, ...]
    chance: float
    words: str
    claim: Claim | None = None
    troops_chance: float | None = None
    may_go_unpaid: bool = False
    is_renewal: bool = False

    def has_vote(self, state: str | None) -> bool:
        """Return whether a state may vote on the motion."""
        return any(voter.state == state and voter.barred is None for voter in self.voters)


def bearing_on_goals(space: StateBuffer, setting: Setting, serial: int, state: int) -> float:
    """Return what a state's goals add to its vote on a motion, in logits: positive if passing it serves them.

    Raises:
        ValueError: The motion is not open.
    """
    aimless = space.fork()
    aimless.world.interests["weight"][state] = 0.0
    with_goals, without = (MotionFork(one, setting, serial) for one in (space, aimless))
    return float(with_goals.space.world.votes["term_interest"][with_goals.slot, state]) - float(
        without.space.world.votes["term_interest"][without.slot, state]
    )


class MotionFork:
    """A motion evaluated in a fork of the world state.

    Today's orders are applied in the fork as the next step will apply them, so that probabilities and the gains of levers share
    one basis.
    """

    def __init__(self, space: StateBuffer, setting: Setting, serial: int, aims: Aims | None = None) -> None:
        """Fork and evaluate; without `aims`, all use the decision model. Raises ValueError if the motion is not open."""
        place = open_motion_index(space, serial)
        if place < 0:
            raise ValueError(f"there is no pending motion {serial}")
        self.space, self.setting, self.slot = space.fork(), setting, place
        world = self.space.world
        self.fixed = self._answers(int(world.proposals["serial"][place]))  # read first: withdrawing a motion clears its votes
        motions.carry_out_initiatives(world, setting)
        self.proposal = world.proposals[place]
        self.day = int(world.now["day"][0])
        self.crisis = open_crisis_index(space, int(self.proposal.crisis))
        self.bars = np.zeros((world.states.shape[0], 2), np.int64)
        motions.read_motion(world, setting, place, self.bars)
        self.aims = nobodys_aims(world.states.shape[0]) if aims is None else aims
        self.is_withdrawn = int(self.proposal.stage) == kinds.PROPOSAL_WITHDRAWN
        reason, article = motions.law_on_motion(world, setting, place, self.crisis)
        self.reason, self.article = int(reason), int(article)

    def _answers(self, serial: int) -> np.ndarray:
        """Return each state's choice already made on a motion, or 0."""
        rows = self.space.world.decisions
        fixed = np.zeros(self.space.world.states.shape[0], np.int64)
        mine = (rows["serial"] > 0) & (rows["kind"] == kinds.VOTE) & (rows["subject"] == serial)
        mine &= rows["option"] > 0
        fixed[rows["state"][mine]] = rows["option"][mine]
        return fixed

    def chance(self, if_chosen: dict[int, int] | None = None, draws: int = DRAWS) -> float:
        """Return the probability of passing. `if_chosen` fixes the choices (`kinds.CHOICES`) of some state indices."""
        return self._chance_of([kinds.ADOPTED, kinds.ADOPTED_LIMITED], if_chosen, draws)

    def may_go_unpaid(self) -> bool:
        """Return whether there is a notable chance that aid is agreed, but fails because too few members pay for it."""
        return self.proposal.instrument == kinds.MATERIAL_AID and self._chance_of([kinds.NOBODY_PAYS], None, DRAWS) >= NOTABLE

    def _chance_of(self, verdicts: list[int], if_chosen: dict[int, int] | None, draws: int) -> float:
        if self.reason != kinds.NO_REASON or self.is_withdrawn:
            return 0.0
        fixed = self.fixed.copy()
        for state, choice in (if_chosen or {}).items():
            fixed[state] = choice
        counts = np.zeros(len(kinds.VERDICTS), np.int64)
        world = self.space.world
        motions.sample_verdicts(world, self.setting, self.slot, KEY, draws, self.bars, fixed, self.aims, counts)
        return float(counts[verdicts].sum()) / draws

    def odds(self) -> np.ndarray:
        """Return each state's cumulative probabilities of yes, of yes or abstain, and of attending (`motions.odds_of`)."""
        found = np.zeros((len(self.fixed), 3))
        motions.odds_on_motion(self.space.world, self.setting, self.slot, self.aims, found)
        return found

    def after_upheld(self, measure: int) -> "MotionFork":
        """Return the vote on a kind of troops if this ruling were upheld today, without the ruling's lobbying and deals."""
        space = self.space.fork()
        world, bars, rows = space.world, np.zeros_like(self.bars), space.world.decisions
        world.crises["ruling"][self.crisis], world.proposals["serial"][self.slot] = law.UPHELD, 0
        rows["serial"][(rows["kind"] == kinds.VOTE) & (rows["subject"] == self.proposal.serial)] = 0
        slot = motions.poll_council(world, self.setting, self.crisis, kinds.USE_OF_FORCE, measure, bars)
        world.proposals["organ"][slot] = self.proposal.organ
        return MotionFork(space, self.setting, int(world.proposals["serial"][slot]))

    def parties(self, voter: int) -> Parties:
        """Return the states that a voter's reason may name."""
        if self.crisis < 0:
            return Parties(voter)
        crisis = self.space.world.crises[self.crisis]
        return Parties(voter, int(crisis["aggressor"]), int(crisis["kind"]), int(crisis["target"]))

    def votes(self) -> list[int]:
        """Return the indices of the states that have a vote."""
        return [int(state) for state in np.flatnonzero((self.bars[:, 1] >= 0) & (self.bars[:, 0] == kinds.NO_REASON))]


def draw_until(reading: MotionFork, passes: bool, key: int, tries: int = 400) -> np.ndarray:
    """Sample all votes conditional on the motion passing, or failing, with the RNG key `key`.

    Each sample is counted again as orders, since a state ordered to vote yes also pays. If `tries` samples all miss, every open
    vote is set to yes (or no).
    """
    votes, played = reading.space.world.votes[reading.slot], reading.space.world.states["played"]

    dice, counts = np.uint64(key) ^ KEY, np.zeros(len(kinds.VERDICTS), np.int64)

    def ends_so(draw: int, fixed: np.ndarray) -> bool:
        verdict = motions.sample_votes(
            reading.space.world, reading.setting, reading.slot, dice, draw, reading.bars, fixed, reading.aims
        )
        return (int(verdict) in (kinds.ADOPTED, kinds.ADOPTED_LIMITED)) == passes

    # One compiled call shows whether any sample ends as wanted, which for a near-certain vote saves a call for each.
    world = reading.space.world
    motions.sample_verdicts(world, reading.setting, reading.slot, dice, tries, reading.bars, reading.fixed, reading.aims, counts)
    adopted = int(counts[kinds.ADOPTED] + counts[kinds.ADOPTED_LIMITED])
    for draw in range(tries if adopted != (0 if passes else tries) else 0):
        if ends_so(draw, reading.fixed):
            choices, governed = votes["choice"].copy(), played.copy()
            played[:] = 1  # in the rollout, every vote is an order
            is_same = ends_so(draw, choices.astype(np.int64))
            played[:] = governed
            if is_same:
                return choices
    forced = reading.fixed.copy()
    forced[(forced == kinds.NO_CHOICE) & (reading.bars[:, 1] >= 0)] = kinds.YES if passes else kinds.NO
    return forced


def troop_chance(ruling: MotionFork) -> float:
    """Return the probability that the troops claimed pass once a ruling is upheld.

    A vote on the claim shows a member's position and commits it, so this averages over the ways in which it could be upheld.
    """
    if ruling.crisis < 0:
        return 0.0
    vote, total = ruling.after_upheld(int(ruling.proposal.instrument)), 0.0
    for choices, count in Counter(tuple(draw_until(ruling, True, key).tolist()) for key in range(COALITIONS)).items():
        shown = ruling.space.fork().world
        for state, choice in enumerate(choices):
            shown.votes["choice"][ruling.slot, state] = choice
            call(note_position, shown, ruling.setting, ruling.slot, state, choice)
        call(bind_voters, shown, ruling.slot, ruling.crisis)
        vote.space.world.positions[:], vote.space.world.seats["upheld"] = shown.positions, shown.seats["upheld"]
        motions.read_motion(vote.space.world, vote.setting, vote.slot, vote.bars)
        total += count * vote.chance(draws=DRAWS // 5)
    return total / COALITIONS


def chance_after_bids(space: StateBuffer, reading: MotionFork) -> float:
    """Return the probability of passing, averaged over the votes that computer states may still buy on the eve of the count.

    `space` is the world state from which `reading` was made.
    """
    today, setting = reading.chance(), reading.setting
    if reading.proposal.deadline <= reading.day or reading.proposal.claim or reading.is_withdrawn:
        return today
    eve, gain = space.fork(), 0.0
    for seed in range(int(KEY), int(KEY) + BIDDINGS):
        np.copyto(eve.buffer, space.buffer)
        world = eve.world
        motions.carry_out_initiatives(world, setting)
        world.now["seed"], world.proposals["deadline"][reading.slot] = seed, reading.day + 1
        before = world.deals.tobytes()
        call(bid_for_votes, world, setting)
        if world.deals.tobytes() != before:
            gain += MotionFork(eve, setting, int(reading.proposal.serial), reading.aims).chance() - today
    return today + gain / BIDDINGS


def read(
    space: StateBuffer, setting: Setting, names: Names, serial: int, aims: Aims | None = None, with_troops: bool = True,
    with_bids: bool = True,
) -> MotionReading:  # fmt: skip
    """Evaluate an open motion today. Raises ValueError for an unknown serial.

    `aims` are those of the AI states that pursue objectives (`sim.game.ai.vote_prediction`). Without `with_troops`, a ruling's
    `troops_chance` is left out, which takes most of the time. Without `with_bids`, `chance` is that of a vote held today, as the
    voters' own chances always are.
    """
    reading = MotionFork(space, setting, serial, aims)
    row, world, odds = reading.proposal, reading.space.world, reading.odds()
    states = (*names.states, None)
    clause = int(row.subject) if int(row.matter) == kinds.AMENDMENT else None
    claim, needs_yes = read_claim(world, setting, row), bool(call(adds_obligations, world, reading.slot))
    rule = rule_in_force(space, int(row.organisation), int(row.matter), names, int(row.claim), needs_yes)
    return MotionReading(
        int(row.serial), names.organisations[int(row.organisation)], kinds.MATTERS[int(row.matter)],
        kinds.INSTRUMENTS[int(row.instrument)], kinds.INSTRUMENTS[int(row.sought)], states[int(row.target)],
        states[int(row.proposer)], int(row.crisis), float(row.burden), clause, float(row.value),
        date.fromordinal(int(row.opened)), date.fromordinal(int(row.deadline)),
        rule, refusal_of(reading, names),
        tuple(voter(reading, state, names, odds[state]) for state in range(world.states.shape[0]) if reading.bars[state, 1] >= 0),
        chance_after_bids(space, reading) if with_bids else reading.chance(), describe_motion(row, names), claim,
        troop_chance(reading) if claim is not None and with_troops else None, reading.may_go_unpaid(),
        bool(row.business == deals.RENEWAL),
    )  # fmt: skip


def refusal_of(reading: MotionFork, names: Names) -> Refusal | None:
    """Return why there will be no vote (the motion is inadmissible or is withdrawn today), or None."""
    if reading.is_withdrawn:
        return Refusal(None, "the proposer withdraws it: too many are against it")
    if reading.reason == kinds.NO_REASON:
        return None
    if reading.article < 0:
        return Refusal(None, "the crisis has ended: the motion is withdrawn")
    return Refusal(names.article(int(reading.proposal.organisation), reading.article, reading.day), kinds.REASONS[reading.reason])


def voter(reading: MotionFork, state: int, names: Names, odds: np.ndarray) -> Voter:
    """Describe one member before the vote, given its row of `MotionFork.odds`."""
    vote = reading.space.world.votes[reading.slot, state]
    yes, bearable, there = odds.tolist()
    shares = {"yes": yes, "abstain": bearable - yes, "no": there - bearable, "absent": 1.0 - there}
    reason, article = (int(value) for value in reading.bars[state])
    barred = None
    if reason:
        barred = Refusal(names.article(int(reading.proposal.organisation), article, reading.day), kinds.REASONS[reason])
    chosen = int(reading.fixed[state])
    intends = "barred" if barred is not None else max(shares, key=lambda name: shares[name])
    terms = [(motive_name(name, bool(reading.proposal.claim)), float(vote[f"term_{name}"])) for name in kinds.VOTE_TERMS]
    utility = float(vote.utility)
    if reading.aims[state].any():
        terms.append((AIMS, weight_of_aims(utility, yes)))
        utility += terms[-1][1]
    ranked, why = tuple(sorted(terms, key=lambda term: -abs(term[1]))), ""
    if barred is None and intends != "absent":
        is_for = chosen == kinds.YES if chosen else intends == "yes"
        why = reason_for(vote, ranked, is_for, reading.parties(state), names, names.language)
    return Voter(
        names.states[state], yes, shares["abstain"], shares["no"], shares["absent"], intends,
        kinds.CHOICES[chosen] if chosen else None, utility, ranked, float(vote.lobbied), barred, why,
    )  # fmt: skip
