"""The ledger behind Trust: how each ally would vote on troops for a state under attack, and why."""

from collections.abc import Mapping
from typing import NamedTuple

from sim.rules.compiler import call
from sim.rules.judgement.headcount import expected, has_a_say
from sim.rules.judgement.terms import can_block
from sim.rules.living_history.deterrence import (
    chance_of_any_force,
    chance_of_lead,
    chance_of_troops,
    chance_of_vote,
    imagine_usual_attack,
)
from sim.rules.living_history.meters import attack_rate, help_chance
from sim.rules.vocab import kinds, law
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.disputes import dispute_between
from sim.rules.world.layout import Setting, World
from sim.rules.world.pools import IMAGINED
from sim.rules.world.queries import appeal_organisation
from sim.scenario.models.name_index import Names


class AllyAccount(NamedTuple):
    """One ally's stance on troops for the state."""

    state: str
    yes: float
    """The chance that it votes yes."""
    blocks: float
    """The chance that it stops the motion by itself; 0 if the voting rule does not let it."""
    terms: Mapping[str, float]
    """Every motive of its vote in logits, by the names of `kinds.VOTE_TERMS`. Their sum decides `yes`."""
    affinity: float
    """Its affinity for the state, from -1 to 1, which enters the motive of solidarity."""
    debt: float
    """What it owes the state for votes, troops and favours, from -3 to 3, which enters the motive of reciprocity."""
    grievance: float
    """What it holds against the state, from 0 to 1, which enters the same motive."""


class Danger(NamedTuple):
    """One who might attack the state: its `share` of the risk, and the chance of `help` against it."""

    share: float
    help: float


class TrustLedger(NamedTuple):
    """The council's answer to an imagined attack. `allies` is empty without an alliance, or if its charter allows no troops."""

    organisation: str = ""
    attacker: str = ""
    """The likeliest attacker against which help may come: a state, or "" for armed groups from abroad."""
    chance: float = 0.0
    """The chance that troops come against it."""
    plain: float = 0.0
    """The same if the allies see a plain attack from abroad, not a border quarrel or a domestic affair."""
    leading: str = ""
    sends: float = 1.0
    """The chance that the leading power sends troops once they are granted."""
    allies: tuple[AllyAccount, ...] = ()
    """Their votes on the ruling if there is one (`upheld`), else on the strongest lawful force against a plain attack."""
    own: float = 0.0
    """The part of `chance` that `organisation` alone provides. The rest comes from the state's other alliances."""
    upheld: float | None = None
    """If its troops depend on a ruling that the attack is one from abroad, the chance of that ruling; otherwise None."""
    dangers: Mapping[str, Danger] = {}
    """All possible attackers, named as `attacker` is. Trust is the mean of their chances of help, weighted by their shares."""


def _dangers(world: World, setting: Setting, state: int) -> dict[int, Danger]:
    rates = {one: rate for one in range(-1, len(world.states)) if (rate := float(call(attack_rate, world, setting, one, state)))}
    return {
        one: Danger(rate / (sum(rates.values()) or 1.0), float(call(help_chance, world, setting, one, state)))
        for one, rate in (rates or {-1: 1.0}).items()
    }


def _weigh_ruling(world: World, setting: Setting, crisis: int) -> float | None:
    """Return the chance of the ruling on which all troops depend in an imagined attack, or None. Its votes stay in the free row.

    `chance_of_troops` must have weighed the attack.
    """
    record = world.crises[crisis]
    if record["ruling"] != law.UPHELD:
        return None
    record["ruling"] = law.UNRULED
    if call(chance_of_any_force, world, setting, crisis) > 0.0:  # lesser troops need no ruling
        return None
    claim = law.ATTACK if record["aggressor"] >= 0 else law.MEDDLING
    return float(call(chance_of_vote, world, setting, crisis, int(record["sought"]), claim))


def trust_ledger(space: StateBuffer, setting: Setting, names: Names, state: str) -> TrustLedger:
    """Return a state's trust ledger, computed on a copy of the world."""
    world, place = space.fork().world, names.state(state)
    organisation = int(call(appeal_organisation, world, place))
    if organisation < 0 or not world.states["present"][place]:
        return TrustLedger()
    motion = int(world.now["proposals_used"][0])
    if motion >= len(world.proposals):
        return TrustLedger(names.organisations[organisation])
    dangers = _dangers(world, setting, place)
    attacker = max(dangers, key=lambda one: (dangers[one].help > 0.0, dangers[one].share))
    ids = {one: names.states[one] if one >= 0 else "" for one in dangers}
    world.proposals["crisis"][motion] = 0  # the last danger's imagined motion is still there
    dispute = int(call(dispute_between, world, attacker, place)) if attacker >= 0 else -1
    crisis = int(call(imagine_usual_attack, world, setting, attacker, place, dispute, 1))
    if crisis < 0:
        return TrustLedger(names.organisations[organisation])
    own = float(call(chance_of_troops, world, setting, crisis, organisation))
    upheld, plainly = _weigh_ruling(world, setting, crisis), space.fork().world
    plainly.proposals["crisis"][motion] = 0
    call(imagine_usual_attack, plainly, setting, attacker, place, -1, 1)
    plainly.crises["external"][crisis] = 1.0
    plain = float(call(chance_of_troops, plainly, setting, crisis, organisation))
    found = TrustLedger(names.organisations[organisation], ids[attacker], dangers[attacker].help, plain)
    found = found._replace(dangers={ids[one]: danger for one, danger in dangers.items()})
    found, world = found._replace(own=own, upheld=upheld), plainly if upheld is None else world
    if world.proposals["crisis"][motion] != IMAGINED:  # no motion was lawful
        return found
    world.proposals["serial"][motion] = IMAGINED  # the imagined motion is still in its row: reopen it to read the votes
    needs_yes = world.procedures["rule"][organisation, kinds.USE_OF_FORCE] in (kinds.UNANIMITY, kinds.LEADING_POWER)
    allies = []
    for ally, code in enumerate(names.states):
        if ally != place and call(has_a_say, world, motion, ally):
            yes, bearable = map(float, call(expected, world, setting, motion, ally))
            has_veto = bool(call(can_block, world, organisation, kinds.USE_OF_FORCE, ally))
            vote, pair = world.votes[motion, ally], world.pairs[ally, place]
            terms = {name.removeprefix("term_"): float(vote[name]) for name in vote.dtype.names if name.startswith("term_")}
            blocks = 1.0 - (yes if needs_yes else bearable) if has_veto else 0.0
            allies.append(AllyAccount(code, yes, blocks, terms, *(float(pair[one]) for one in ("affinity", "debt", "grievance"))))
    leading = int(world.organisations["leading"][organisation])
    sends = float(call(chance_of_lead, world, setting, organisation, attacker, place))
    return found._replace(leading=names.states[leading] if leading >= 0 else "", sends=sends, allies=tuple(allies))
