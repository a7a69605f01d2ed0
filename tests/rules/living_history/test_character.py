"""Each character moves a government's decisions in its own direction, in each world. A new name alone moves nothing."""

from datetime import date
from functools import cache
from itertools import product

import numpy as np
import pytest
from rules.living_history.variants import Variants

from sim.rules.compiler import call
from sim.rules.judgement.attachment import tie
from sim.rules.living_history.attack import assess, attack_chance
from sim.rules.living_history.settlements import reason_to_settle
from sim.rules.vocab import history, kinds

pytestmark = pytest.mark.extended

WORDS = history.CHARACTERS[1:]
WORLDS = {
    "real-timeline": ("2016", "RUS", ("KAZ", "BLR", "TJK")),
    "preserved-ussr": ("1995", "RUS", ("KAZ", "UZB", "BLR")),
    "siberia": ("2012", "SIB", ("CUB", "DOM")),
}
"""The year of the change, a patron, and members of its alliance."""
CASES = [(world, state) for world, (_, patron, members) in WORLDS.items() for state in (patron, *members)]
MEMBERS = [(world, state) for world, (*_, members) in WORLDS.items() for state in members]
SEEDS = range(1, 13)


def leader(state, word=None, **keys):
    return {"leader": {"state": state, "name": "A. New", **({"character": word} if word else {}), **keys}}


@cache
def variants(world):
    year, patron, members = WORLDS[world]
    return Variants(
        world,
        {(state, word): (f"{year}-03-02", leader(state, word)) for state, word in product((patron, *members), (None, *WORDS))},
    )


@cache
def next_day(world, state, word, **parameters):
    return variants(world).run([(state, word)], 1, f"{WORLDS[world][0]}-03-03", **parameters)[0]


def signs(values):
    """Return how the value of each word lies to that of a leader without one."""
    return {word: int(np.sign(round(values(word) - values(None), 9))) for word in WORDS}


@pytest.mark.parametrize(("world", "state"), CASES)
def test_conditions_read_the_direction(world, state):
    def read(function):
        index = variants(world).names.state(state)
        return signs(lambda word: next_day(world, state, word).space.world.governments[function][index])

    assert read("hardness") == {"liberal": -1, "loyalist": 0, "nationalist": 1, "hawk": 1}
    assert read("loyalty") == {"liberal": -1, "loyalist": 1, "nationalist": -1, "hawk": 0}
    assert read("turn") == {"liberal": 1, "loyalist": -1, "nationalist": 0, "hawk": -(state == WORLDS[world][1])}
    assert read("on_course") == dict.fromkeys(WORDS, -1)


@pytest.mark.parametrize(("world", "state"), CASES)
def test_hardness_reaches_attacks_and_settlements(world, state):
    names, (_, patron, members) = variants(world).names, WORLDS[world]
    own, other = names.state(state), names.state(members[0] if state == patron else patron)

    def chance(word):
        run = next_day(world, state, word)
        call(assess, run.space.world, run.setting, own, other, -1)
        run.space.world.situation["friendship"] = 0.0  # that is the character's turn, and not its hardness
        return call(attack_chance, run.space.world.situation[0], run.setting, history.FORCE)

    def settles(word):
        run = next_day(world, state, word)
        return call(reason_to_settle, run.space.world, run.setting, own, other) == history.AFTER_NEW_GOVERNMENT

    assert chance("liberal") < chance(None) < chance("nationalist") < chance("hawk")
    assert [settles(word) for word in (None, "nationalist", "hawk")] == [True, False, False]


@pytest.mark.parametrize(("world", "state"), MEMBERS)
def test_loyalty_reaches_the_tie(world, state):
    def attachment(word):
        run = next_day(world, state, word, alarm_affinity=0.0)  # a hawk's neighbours draw back, which is no matter of loyalty
        return call(tie, run.space.world, run.setting, int(run.space.world.now["focus"][0]), variants(world).names.state(state))

    assert signs(attachment) == {"liberal": -1, "loyalist": 1, "nationalist": -1, "hawk": 0}


@pytest.mark.parametrize("world", WORLDS)
def test_nationalists_give_up_their_seats_and_loyalists_keep_them(world):
    year, _, members = WORLDS[world]

    def active(word):
        runs = (
            (state, variants(world).run([(state, word)], seed, f"{int(year) + 2}-01-01")[0])
            for state in members
            for seed in SEEDS[:6]
        )
        focus = variants(world).names.organisation("CSTO")
        return np.mean(
            [run.space.world.seats["status"][focus, variants(world).names.state(state)] == kinds.MEMBER for state, run in runs]
        )

    shares = {word: active(word) for word in (None, "loyalist", "nationalist")}
    assert shares["nationalist"] < shares[None] - 0.25 and shares["loyalist"] >= shares[None]


@cache
def later():
    frozen = (
        "2016-01-04",
        {"freeze": {"organisation": "CSTO", "state": "ARM"}},
        {"set": {"grievance_with": ["ARM", "CSTO"], "to": 0.9}},
    )
    events = {(state, word): ("2021-12-20", leader(state, word)) for state, word in product(("BLR", "KGZ"), (None, *WORDS))}
    events |= {("GEO", word): ("2006-03-02", leader("GEO", word)) for word in (None, "loyalist")}
    events |= {("UKR", word): ("2019-05-19", leader("UKR", word)) for word in (None, "loyalist")}
    events |= {("ARM", word): ("2016-03-02", leader("ARM", word)) for word in (None, "loyalist")}
    events |= {
        how: ("2017-03-02", leader("ARM", **({"how": how} if how else {}))) for how in (None, "died", "ousted", "voted_out")
    }
    return Variants("real-timeline", {"frozen": frozen, **events})


def test_a_loyalist_ends_a_freeze():
    def resumes(word):
        chronicles = (later().run(["frozen", ("ARM", word)], seed, "2017-09-01")[1] for seed in SEEDS)
        return np.mean([(rows["kind"] == kinds.E_UNFROZE).any() for rows in chronicles])

    assert resumes("loyalist") > 0.6 and resumes(None) < 0.3


def test_a_loyalist_outside_applies_and_does_not_attack_the_leading_power():
    def shares(word):
        runs = [later().run([("GEO", word)], seed, "2009-01-01") for seed in SEEDS]
        georgia, war = later().names.state("GEO"), later().names.event("georgia_war_2008")
        applies = [
            ((rows["kind"] == kinds.E_APPLIED) & (rows["who"] == georgia) & (rows["day"] > date(2006, 3, 1).toordinal())).any()
            for _, rows in runs
        ]
        return np.mean(applies), np.mean([run.space.world.events["fired"][war] > 0 for run, _ in runs])

    (applies, attacks), (usually_applies, usually_attacks) = shares("loyalist"), shares(None)
    assert applies > usually_applies and attacks < 0.25 < 0.75 < usually_attacks


def test_the_leading_power_spares_a_loyalist():
    def shares(word):
        runs = [later().run([("UKR", word)], seed, "2022-03-01") for seed in SEEDS]
        ukraine, war = later().names.state("UKR"), later().names.event("ukraine_2022")
        bans = [((rows["kind"] == kinds.E_TRADE_BANNED) & (rows["whom"] == ukraine)).any() for _, rows in runs]
        return np.mean(bans), np.mean([run.space.world.events["fired"][war] > 0 for run, _ in runs])

    (bans, invasions), (_, usual_invasions) = shares("loyalist"), shares(None)
    assert bans < 0.2 and invasions < 0.5 < usual_invasions


@pytest.mark.parametrize(("how", "is_kept"), [(None, True), ("died", True), ("ousted", False), ("voted_out", False)])
def test_an_heir_keeps_the_character_and_an_opposition_does_not(how, is_kept):
    run, _ = later().run([("ARM", "loyalist"), how], 1, "2017-03-03")
    assert run.space.world.governments["loyalty"][later().names.state("ARM")] == float(is_kept)


@pytest.mark.parametrize("state", ["BLR", "KGZ"])
def test_a_character_reaches_the_vote_on_troops(state):
    def term(word):
        run, _ = later().run([(state, word)], 2, "2022-01-12")
        world = run.space.world
        row = np.flatnonzero(
            (world.rulings["target"] == later().names.state("KAZ")) & (world.rulings["instrument"] >= kinds.PEACEKEEPERS)
        )[-1]
        return world.ruling_votes["term_character"][row, later().names.state(state)]

    assert term(None) == 0.0 and signs(term) == {"liberal": -1, "loyalist": 1, "nationalist": -1, "hawk": 1}


@pytest.mark.parametrize(("world", "state"), CASES)
def test_a_new_name_without_a_word_has_no_direction(world, state):
    run, rows = variants(world).run([(state, None)], 1, f"{WORLDS[world][0]}-12-31")
    government = run.space.world.governments[variants(world).names.state(state)]
    assert (government.on_course, government.hardness, government.turn, government.loyalty) == (1, 0.0, 0.0, 0.0)
    assert not np.isin(rows["kind"], (kinds.E_ALARMED, kinds.E_EXIT_RESENTED)).any()
