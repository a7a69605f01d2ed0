"""The manual's equations give the model's appeals, votes and moves of membership."""

import math
import re
from pathlib import Path

import numpy as np
import pytest

from sim.game.diplomacy.motion_view import MotionFork
from sim.rules.compiler import call
from sim.rules.engine.run import Run
from sim.rules.judgement import appeal, attachment, contribution, membership, war_terms
from sim.rules.judgement.character import is_under_review
from sim.rules.judgement.treaty import judge_terms
from sim.rules.vocab import history, kinds, law, theatre
from sim.rules.world.alignment import decline, turn_from
from sim.rules.world.queries import allied, is_member
from sim.scenario.build import build
from sim.scenario.load import load
from sim.scenario.record.late_start import build_at_start

PAGE = Path(__file__).parents[3] / "docs" / "equations.md"
EQUATIONS = dict(re.findall(r"<!-- equations: (\w+) -->\s+```py\n(.*?)```", PAGE.read_text(encoding="utf-8"), re.DOTALL))


def facts_of(fork, voter):
    """Return the page's variables for a voter, read from the world's tables."""
    world, motion = fork.space.world, fork.proposal
    p = {name: float(fork.setting.parameters[name][0]) for name in fork.setting.parameters.dtype.names}
    crisis, states, pairs, group = world.crises[fork.crisis], world.states, world.pairs[voter], int(motion["organisation"])
    target, attacker, leader = int(crisis["target"]), int(crisis["aggressor"]), int(world.organisations["leading"][group])
    members = [state for state in range(len(states)) if call(is_member, world, group, state)]
    armies = (states["active_military"] - states["troops_abroad"]) * states["readiness"] * (1 - states["engaged"])
    distances = fork.setting.roads["distance"][:, target]
    is_war, is_unrest = crisis["kind"] == kinds.AGGRESSION, crisis["kind"] == kinds.UNREST
    is_raid = crisis["theatre"] >= 0 and world.theatres["aim"][crisis["theatre"]] == theatre.RAID
    seat, vote = world.seats[group, voter], world.votes[fork.slot, voter]
    exposure = "collective_defence" if is_war else "peacekeepers" if is_unrest else "rapid_reaction_force"
    roads, allies = fork.setting.roads, [state for state in members if state != target]
    might = armies / (1 + distances / p["lift_range"])
    lift = np.where(np.arange(len(states)) == leader, p["lift_capacity"], p["lift_others"])
    daily = lift * p["lift_range"] / np.maximum(distances, p["lift_range"]) + p["road_capacity"] * roads["neighbours"][:, target]
    friends = [state for state in range(len(states)) if is_war and state != attacker and call(allied, world, attacker, state)]
    is_great = states["great_power"][voter]
    return p | {
        "log": math.log,
        "relief": np.minimum(might, p["relief_days"] * daily * (1 - states["engaged"]))[allies].sum(),
        "invaders": world.theatre_sides["start"][crisis["theatre"], theatre.CHALLENGER] * states["readiness"][attacker],
        "tenure": 1,  # every target here is a founder
        "tie": max(pairs["dependence"][target], world.pairs["dependence"][target, voter]),
        "garrison": world.bases["personnel"][
            (world.bases["holder"] == voter) & (world.bases["host"] == target) & (world.bases["status"] == kinds.BASE_OPEN)
        ].sum()
        * (crisis["delimited"] == crisis["treaty_territory"] == 1),
        "is_neighbour": roads["neighbours"][voter, target],
        "other_allies": might[allies].sum() - might[voter],
        "great_power_risk": states["great_power"][attacker] or 0.5 * (states["great_power"][friends].any() and not is_great),
        "enemies": armies[attacker] + (armies / (1 + roads["distance"][:, attacker] / p["lift_range"]))[friends].sum(),
        **{name: crisis[name] for name in ("intensity", "peak", "clarity", "external")},
        **{name: states[name][voter] for name in ("democracy", "stability", "engaged")},
        **{name: pairs[name][target] for name in ("affinity", "debt", "grievance")},
        "kind": "war" if is_war else "uprising" if is_unrest and not is_raid else "other",
        "exposure": p[f"weight_{exposure}"],
        "is_unrest": is_unrest,
        "is_leader": voter == leader,
        "is_great_power": states["great_power"][voter],
        "has_reach": states["great_power"][voter],
        "is_contested": bool(motion["claim"]) or crisis["ruling"] == law.UPHELD,
        "is_provoked": crisis["self_inflicted"],
        "is_owed": crisis["owed"],
        "flaws": 0 if crisis["owed"] else p["legality_uncovered"],
        "evidence": world.charters["evidence"][group],
        "help_habit_of_alliance": world.organisations["help_habit"][group] * is_war,
        "credibility_of_alliance": world.organisations["credibility"][group],
        "fear_of_attacker": pairs["threat"][attacker],
        "affinity_for_attacker": pairs["affinity"][attacker] * (attacker >= 0),
        "dependence_on_attacker": pairs["dependence"][attacker] * (attacker >= 0),
        "outside_fear": max(pairs["threat"][state] for state in range(len(states)) if state not in members),
        "distance": fork.setting.roads["distance"][voter, target],
        "dependence": pairs["dependence"][leader],
        "reward": pairs["pressure"][leader],
        "support": seat["opinion"],
        "disaffection": seat["grievance"],
        "burden": motion["burden"],
        "defenders": armies[target] + p["tripwire"] * crisis["stationed"] * is_war,
        "own_stationed": crisis["stationed"] * (voter == crisis["stationed_by"]),
        "attackers": armies[attacker],
        "allies": might[allies].sum(),
        "own_army": armies[voter],
        "can_block": True,  # the CSTO decides by consensus
        "word": 0,
        "lobbied": vote["lobbied"],
        "interest": vote["term_interest"] / (1 + p["vote_resolve"] * (voter == leader)),
        "promises": vote["term_promises"],
        "loyalty": history.LOYALTY[world.governments["character"][voter]],
        "is_renewal": False,
        "tired": 0.0,
        "hardness": history.HARDNESS[world.governments["character"][voter]],
        "is_for_troops": motion["instrument"] in kinds.TROOPS,
    }


def computed(fork, voter, leaning):
    values = facts_of(fork, voter) | {"leaning": leaning}
    fighting = dict(values)
    exec(EQUATIONS["fighting"], fighting)
    values |= {name: fighting[name] for name in ("for_stake", "price")}
    exec(EQUATIONS["vote"], values)
    return values


def votes_on_troops(scenario):
    """Yield the CSTO's votes on troops or their claim from 2010 on, on the day before each is counted."""
    start = build(load(scenario))
    for seed in range(1, 4):
        run, seen = Run(start, seed), set()
        for event in ("kyrgyz_june_2010", "incursion", "kazakhstan_2022", "armenia_sept_2022"):
            day = start.scenario.events[event].at.toordinal()
            for today in range(day, day + 4):
                [*run.live(today)]
                for row in run.space.world.proposals:
                    if row["serial"] > 0 and row["matter"] == kinds.USE_OF_FORCE and int(row["serial"]) not in seen:
                        seen.add(int(row["serial"]))
                        space = run.space.fork()  # each state has each character in some vote
                        states = np.arange(len(space.world.states))
                        space.world.governments["character"] = (states + len(seen)) % len(history.CHARACTERS)
                        yield event, MotionFork(space, run.setting, int(row["serial"]))


def test_the_equations_of_the_manual_give_every_motive_of_a_vote():
    events = set()
    for event, fork in votes_on_troops("afghan-border-2021"):
        events.add(event)
        world = fork.space.world
        leader = int(world.organisations["leading"][fork.proposal["organisation"]])
        leaning = computed(fork, leader, 0.0)["own_leaning"]
        for voter in set(fork.votes()) - {int(fork.proposal["target"])}:
            values, vote = computed(fork, voter, 0.0 if voter == leader else leaning), world.votes[fork.slot, voter]
            for name in set(kinds.VOTE_TERMS) - {"anticipation", "promises"}:
                assert values[name] * values["resolve"] == pytest.approx(vote[f"term_{name}"]), (event, voter, name)
            assert values["utility"] == pytest.approx(vote["utility"]), (event, voter)
            if values["kind"] == "war":
                group, crisis = int(fork.proposal["organisation"]), world.crises[fork.crisis]
                motives = call(war_terms.stake_and_price, world, fork.setting, group, voter, crisis, values["exposure"])
                assert (values["for_stake"], -values["price"]) == pytest.approx(motives), (event, voter)
    assert events == {"kyrgyz_june_2010", "incursion", "kazakhstan_2022", "armenia_sept_2022"}


def test_the_equations_of_the_manual_give_the_appeal():
    for event, fork in votes_on_troops("afghan-border-2021"):
        world, crisis = fork.space.world, fork.space.world.crises[fork.crisis]
        group, target = int(crisis["organisation"]), int(crisis["target"])
        values = facts_of(fork, target) | {
            "appeal_habit_of_alliance": world.organisations["appeal_habit"][group] * (crisis["kind"] == kinds.AGGRESSION),
            "is_armed_group": crisis["kind"] == kinds.INSURGENCY,
            "is_at_home": crisis["kind"] != kinds.AGGRESSION,
            "is_covered": crisis["treaty_territory"],
            "is_member_attacking": False,
            "self_reliance": call(appeal.share_of_strength, world, group, target),
            "bilateral_support": call(appeal.bilateral_support, world, group, target),
            "disloyalty": max(0, 1 - world.theatre_sides["cause"][crisis["theatre"], theatre.HOLDER] / 0.35),
        }
        if crisis["aggressor"] >= 0 and crisis["kind"] == kinds.AGGRESSION:
            armies = world.states["active_military"]
            values["self_reliance"] *= min(1, armies[target] / armies[crisis["aggressor"]])
        for measure in (kinds.MATERIAL_AID, kinds.PEACEKEEPERS):
            values |= {"weight": values[f"weight_{kinds.INSTRUMENTS[measure]}"], "is_for_troops": measure in kinds.TROOPS}
            exec(EQUATIONS["appeal"], values)
            utility = call(appeal.utility_of_asking, world, fork.setting, fork.crisis, measure)
            assert values["asking"] == pytest.approx(utility), event


def test_the_equations_of_the_manual_give_the_rates_of_freezing_and_leaving():
    frozen = []
    for event, fork in votes_on_troops("afghan-border-2021"):
        world, setting, group = fork.space.world, fork.setting, int(fork.proposal["organisation"])
        leader = int(world.organisations["leading"][group])
        for state in set(fork.votes()) - {leader}:
            seat, pair = world.seats[group, state], world.pairs[state, leader]
            seat["grievance"], seat["status"] = min(1, seat["grievance"] + 0.6), kinds.MEMBER  # so that some would freeze
            is_welcome = pair["affinity"] >= setting.parameters["welcome_affinity"][0]
            values = facts_of(fork, state) | {
                "exp": math.exp,
                "logistic": lambda logits: 1 / (1 + math.exp(-logits)),
                "affinity_for_leader": pair["affinity"],
                "grievance_with_leader": pair["grievance"],
                "has_base": is_welcome and call(attachment.has_base, world, state, leader),
                "outside_patron": world.states["outside_patron"][state],
                "standing": call(attachment.standing, world, setting, state, leader),
                "turn": call(turn_from, world, setting, state, leader),
                "decline": call(decline, world, setting, leader),
                "enemy_within": call(attachment.enemy_within, world, setting, group, state),
                "interest": seat["attachment"],
                "promises": 0,
            }
            values["protection"], values["obligations"] = call(judge_terms, world, setting, group, state)
            exec(EQUATIONS["membership"], values)
            if call(is_under_review, world, setting, group, state, kinds.FREEZE):
                values["freezing"] = values["seat_review_rate"] / (1 + math.exp(values["attachment"]))
            moves = (kinds.FREEZE, kinds.GIVE_NOTICE)
            rates = [call(membership.rate_of_move, world, setting, group, state, move) for move in moves]
            assert [values["freezing"], values["leaving"]] == pytest.approx(rates), (event, state)
            frozen.append(rates[0] > 0)
    assert any(frozen)


def test_a_motive_counts_for_a_contingent_exactly_if_it_is_declared_to():
    start = build_at_start(load("real-timeline", ["start=2022-01-01"]))
    run = next(run for seed in range(1, 20) if has_force(run := Run(start, seed)))
    world, force, state = run.space.world, int(run.space.world.deployments["serial"].argmax()), start.names.state("BLR")
    votes = world.ruling_votes[call(contribution.adopting_ruling, world, force)]
    for name, carries_over in zip(kinds.VOTE_TERMS, kinds.CARRIES_OVER, strict=True):
        before = call(contribution.contribution_utility, world, run.setting, force, state)
        votes[f"term_{name}"][state] += 1.0
        assert (call(contribution.contribution_utility, world, run.setting, force, state) > before) == carries_over, name


def has_force(run):
    for _ in range(10):
        [*run.live(run.day + 1)]
        if (run.space.world.deployments["decided"] >= run.day - 1).any() and run.space.world.deployments["serial"].any():
            return True
    return False
