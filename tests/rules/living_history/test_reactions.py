"""Others answer a war, a conquest, a defection or a fall that the record lacks, and no world answers its own script."""

from datetime import date
from functools import cache

import numpy as np
import pytest
from rules.living_history.variants import Variants

from sim.narration.chronicle import Chronicler
from sim.rules.compiler import call
from sim.rules.engine.run import Run
from sim.rules.living_history.governments import chance_at_home
from sim.rules.vocab import history, kinds, theatre
from sim.rules.world.alignment import distance_turned
from sim.rules.world.crises.stakes import stake_in
from sim.rules.world.queries import appeal_organisation
from sim.scenario.build import build
from sim.scenario.load import load

pytestmark = pytest.mark.extended

SEEDS = range(1, 13)
REACTIONS = (kinds.E_ALARMED, kinds.E_EXIT_RESENTED, kinds.E_RESENTED, kinds.E_BASE_MISSED, kinds.E_COURTED)


def leave(organisation, *states):
    return [{"leave": {"organisation": organisation, "state": state}} for state in states]


@cache
def variants():
    return Variants(
        "real-timeline",
        {
            "annexation": ("2019-12-08", {"merge": {"state": "BLR", "into": "RUS", "drop_later": True}}),
            "war": ("2016-03-02", {"war": {"from": "KAZ", "on": "KGZ", "intensity": 0.8}}),
            "invasion": ("2011-03-02", {"war": {"from": "RUS", "on": "AZE", "intensity": 0.8}}),
            "small annexation": ("2016-03-02", {"merge": {"state": "TJK", "into": "UZB", "drop_later": True}}),
            "conquest": ("2022-03-10", {"ceasefire": {"between": ["RUS", "UKR"], "ends": "government_fallen"}}),
            "exit": ("2016-03-02", *leave("CSTO", "KAZ")),
            "freeze": ("2016-03-02", {"freeze": {"organisation": "CSTO", "state": "KAZ"}}),
            "turn": ("2016-03-02", {"shift": {"orientation": "BLR", "by": 1}}),
            "closure": ("2019-06-03", {"base": {"base": "gyumri", "state": "close"}}),
            "small closure": ("2019-06-03", {"base": {"base": "kant", "state": "close"}}),
            "nato": ("2011-03-02", {"join": {"organisation": "NATO", "state": "UKR"}}),
            "army": ("2016-03-02", {"set": {"active_military": "TKM", "to": 1000000}}),
            "hawk": ("2016-03-02", {"character": {"state": "UZB", "to": "hawk"}}),
            "election": (
                "2021-06-21",
                {"leader": {"state": "ARM", "name": "Another", "how": "voted_out", "character": "loyalist"}},
            ),
            "placebo": ("2016-03-02", {"leader": {"state": "KAZ", "name": "Another"}}),
            "georgia": ("2021-03-02", {"merge": {"state": "GEO", "into": "RUS", "drop_later": True}}),
            "dissolution": ("1995-01-02", *leave("NATO", "TUR", "DEU", "FRA", "GBR", "USA")),
            "coup": ("2022-01-05", {"leader": {"state": "KAZ", "how": "deposed"}}),
            "new leader": ("2022-01-05", {"leader": {"state": "KAZ"}}),
            "heir": ("2022-01-05", {"leader": {"state": "KAZ", "how": "died"}}),
            "no alliance": ("2022-01-09", *leave("CSTO", "ARM", "BLR", "KGZ", "TJK", "RUS")),
            "late coup": ("2022-01-09", {"leader": {"state": "KAZ", "how": "deposed"}}),
        },
    )


def affinity(run, first, second):
    return run.space.world.pairs["affinity"][variants().names.state(first), variants().names.state(second)]


def lines_of(rows, words):
    chronicler = Chronicler(variants().start.scenario, variants().names)
    return [line.text for line in (*chronicler.tell(rows.view(np.recarray), ()), *chronicler.rest()) if words in line.text]


@pytest.mark.parametrize(
    ("key", "until", "alarmed", "actor", "loss", "cause"),
    [
        ("annexation", "2019-12-10", "KAZ", "RUS", 0.2, "its absorption of Belarus"),
        ("war", "2016-03-04", "TKM", "KAZ", 0.1, "its attack on Kyrgyzstan"),
        ("conquest", "2022-03-12", "MDA", "RUS", 0.2, "the government that it has imposed on Ukraine"),
    ],
)
def test_weaker_neighbours_draw_back_and_one_line_says_why(key, until, alarmed, actor, loss, cause):
    (before, _), (after, rows) = (variants().run(keys, 2, until) for keys in ([], [key]))
    assert 0.5 * loss < affinity(before, alarmed, actor) - affinity(after, alarmed, actor) <= 1.1 * loss  # by its weakness
    for unmoved in ("CHN", "SRB"):  # a great power next door, and a small state far away
        assert affinity(after, unmoved, actor) == pytest.approx(affinity(before, unmoved, actor))
    (line,) = lines_of(rows[rows["kind"] == kinds.E_ALARMED], "back from")
    assert line.endswith(f"alarmed by {cause}")


def test_alarm_breeds_no_wars_and_ends_no_course():
    def count(**parameters):
        rows = np.concatenate([variants().run(["annexation"], seed, "2024-12-31", **parameters)[1] for seed in SEEDS])
        wars = (rows["kind"] == kinds.E_CRISIS_OPENED) & (rows["detail"] == kinds.AGGRESSION)
        return wars.sum(), (rows["kind"] == kinds.E_COURSE_LEFT).sum()

    alarmed, placebo = count(), count(alarm_affinity=0.0)
    assert alarmed[0] <= placebo[0] + 1 and alarmed[1] <= placebo[1] + 1


def test_an_imposed_government_faces_resistance_that_fades():
    def odds_ratio(until):
        run, _ = variants().run(["conquest"], 2, until, imposed_rising=0.0)
        world, ukraine = run.space.world, variants().names.state("UKR")
        imposed = call(chance_at_home, world, run.setting, ukraine, history.RISING)
        world.states["victors_sponsor"][ukraine] = 0
        own = call(chance_at_home, world, run.setting, ukraine, history.RISING)
        return imposed / (1 - imposed) / (own / (1 - own))

    assert odds_ratio("2022-03-12") == pytest.approx(5.0, rel=0.02) and 1.5 < odds_ratio("2024-03-12") < 4.0


def test_a_patron_resents_an_exit_and_the_defector_does_not_ask_its_union():
    (before, _), (after, rows) = (variants().run(keys, 2, "2016-03-04", estrangement_sanctions=0) for keys in ([], ["exit"]))
    stake = call(stake_in, after.space.world, after.setting, -1, *map(variants().names.state, ("RUS", "KAZ")))
    assert stake > 0.5 and affinity(before, "KAZ", "RUS") - affinity(after, "KAZ", "RUS") == pytest.approx(0.3 * stake, abs=0.02)
    assert lines_of(rows[rows["kind"] == kinds.E_EXIT_RESENTED], "") == [
        "Russia resents the break of Kazakhstan with the CSTO, and their relations cool"
    ]
    assert call(appeal_organisation, after.space.world, variants().names.state("KAZ")) == -1


@pytest.mark.parametrize(
    ("key", "until", "ban"),
    [
        ("exit", "2016-03-05", "Russia bans trade with Kazakhstan over its break with the alliance"),
        ("freeze", "2016-03-05", "Russia bans trade with Kazakhstan over its break with the alliance"),
        ("turn", "2016-03-05", "Russia bans trade with Belarus over its turn to the United States"),
        ("annexation", "2019-12-11", "The United States bans trade with Russia over its absorption of Belarus"),
        ("invasion", "2011-03-05", "The United States bans trade with Russia over its attack on Azerbaijan"),
    ],
)
def test_a_patron_bans_trade_at_once_and_says_why(key, until, ban):
    lines = []
    for seed in SEEDS[:6]:
        rows = variants().run([key], seed, until)[1]
        bans, applied = rows[rows["kind"] == kinds.E_TRADE_BANNED], rows[rows["kind"] == kinds.E_PRESSURE]
        assert {(one["who"], one["whom"], one["day"] + 1) for one in bans} <= set(applied[["who", "whom", "day"]].tolist())
        lines += lines_of(bans, "")
    assert set(lines) == {ban}


def test_both_patrons_answer_a_small_state_s_annexation_but_not_its_war():
    def banners(key):
        rows = np.concatenate([variants().run([key], seed, "2016-03-05")[1] for seed in SEEDS[:6]])
        return {variants().names.states[state] for state in rows["who"][rows["kind"] == kinds.E_TRADE_BANNED]}

    assert banners("small annexation") == {"RUS", "USA"} and not banners("war")


@pytest.mark.parametrize(("key", "state"), [("exit", "KAZ"), ("turn", "BLR")])
def test_the_rival_patron_welcomes_a_defector_once(key, state):
    (placebo, _), (run, rows) = (variants().run([key], 2, "2016-03-04", exit_resentment=loss) for loss in (0.0, 0.3))
    stake = call(stake_in, run.space.world, run.setting, -1, *map(variants().names.state, ("RUS", state)))
    assert affinity(run, state, "USA") - affinity(placebo, state, "USA") == pytest.approx(0.15 * stake, abs=0.02)
    (line,) = lines_of(rows[rows["kind"] == kinds.E_COURTED], "")
    assert line.startswith("The United States welcomes the new course of")


def test_a_member_s_war_on_an_outsider_is_no_conflict_between_members():
    siberia = Variants("siberia", {"war": ("2011-11-14", {"war": {"from": "NIC", "on": "CRI", "intensity": 0.8}})})
    rows = np.concatenate([siberia.run(["war"], seed, "2011-12-14")[1] for seed in SEEDS])
    statements = rows[(rows["kind"] == kinds.E_SPOKE) & (rows["who"] == siberia.names.state("CRI"))]
    assert len(statements) and not np.isin(statements["value"], (kinds.QUARREL_AT_TABLE, kinds.MEMBER_ATTACKED)).any()


def test_an_opponent_of_the_victim_is_not_alarmed():
    rows = variants().run(["war"], 2, "2016-03-04")[1]
    assert variants().names.state("TJK") not in rows["who"][rows["kind"] == kinds.E_ALARMED]


def test_neither_a_close_friend_nor_an_enemy_draws_back_and_no_seat_passes_to_an_opponent():
    rows = variants().run(["georgia"], 2, "2021-03-04")[1]
    alarmed = {variants().names.states[state] for state in rows["who"][rows["kind"] == kinds.E_ALARMED]}
    assert "KAZ" in alarmed and not alarmed & {"BLR", "UKR"}
    assert variants().names.organisation("GUAM") not in rows["organisation"][rows["kind"] == kinds.E_SEAT_INHERITED]


def test_nobody_resents_a_dissolution():
    assert not np.isin(variants().run(["dissolution"], 2, "1995-02-01")[1]["kind"], REACTIONS).any()


@pytest.mark.parametrize(("key", "is_fall"), [("coup", True), ("new leader", True), ("heir", False)])
def test_a_fall_ends_the_unrest_and_the_appeal(key, is_fall):
    came = 0
    for seed in SEEDS[:6]:
        _, rows = variants().run([key], seed, "2022-01-20")
        own = rows[(rows["day"] >= variants().start.scenario.events["kazakhstan_2022"].at.toordinal())]
        outcomes = own["detail"][(own["kind"] == kinds.E_OUTCOME) & (own["who"] == variants().names.state("KAZ"))]
        assert not is_fall or outcomes.tolist() == [theatre.GOVERNMENT_FALLEN]
        assert ((own["kind"] == kinds.E_LEADER) & (own["who"] == variants().names.state("KAZ"))).sum() == 1 or not is_fall
        came += (own["kind"] == kinds.E_ARRIVED).any()
    assert came == 0 if is_fall else came >= 3


@pytest.mark.parametrize("key", ["late coup", "no alliance"])
def test_guests_go_home_when_their_host_falls_or_their_alliance_ends(key):
    def stages(keys):
        forces = (variants().run(keys, seed, "2022-01-11")[0].space.world.deployments for seed in SEEDS[:6])
        return {
            int(one.stage) for table in forces for one in table if one.serial > 0 and one.host == variants().names.state("KAZ")
        }

    assert stages([]) <= {kinds.MOVING, kinds.IN_PLACE} and stages([])
    assert stages([key]) <= {kinds.WITHDRAWING}


@pytest.mark.parametrize("world", ["real-timeline", "preserved-ussr", "siberia"])
def test_no_world_answers_its_own_script(world):
    start = build(load(world))
    assert not start.setting.recorded["is_added"].any()
    for seed in SEEDS:
        rows = Run(start, seed).finish()[0]
        is_generated = (rows["kind"] == kinds.E_RISK_WEIGHED) & (rows["subject"] < 0)
        is_generated |= (rows["kind"] == kinds.E_LEADER) & ((rows["detail"] != kinds.NO_EXIT) | (rows["whom"] >= 0))
        off_course = rows[rows["kind"] == kinds.E_COURSE_LEFT]
        for answer in rows[np.isin(rows["kind"], REACTIONS)]:
            is_changed = ((off_course["who"] == answer["whom"]) & (off_course["day"] <= answer["day"])).any()
            assert is_changed or np.isin(rows["day"][is_generated], (answer["day"] - 1, answer["day"])).any()


def answers(key, until, **parameters):
    rows = variants().run([key], 2, until, **parameters)[1]
    rows = rows[rows["day"] >= date.fromisoformat(until).toordinal() - 3]
    return rows[np.isin(rows["kind"], REACTIONS)]


@pytest.mark.parametrize(
    ("key", "until", "line"),
    [
        ("closure", "2019-06-05", "between Russia and Armenia cool over the closing of a base"),
        ("nato", "2011-03-04", "Russia cools towards Ukraine over its alliance with the United States"),
        ("army", "2016-03-04", "back from Turkmenistan, alarmed by its troops near the border"),
        ("hawk", "2016-03-04", "back from Uzbekistan, alarmed by its hard new line"),
    ],
)
def test_a_state_answers_what_it_holds_or_fears_whichever_effect_has_changed_it(key, until, line):
    assert lines_of(answers(key, until), line)
    assert not len(answers(key, until, exit_resentment=0.0, alarm_affinity=0.0))


def test_an_answer_grows_with_what_is_lost_and_a_placebo_draws_none():
    def loss(key, **parameters):
        rows = answers(key, "2019-06-05", **parameters)
        return -rows["value"][rows["kind"] == kinds.E_BASE_MISSED].sum()

    assert loss("closure") > loss("small closure") and loss("closure", exit_resentment=0.6) == pytest.approx(2 * loss("closure"))
    assert not len(answers("placebo", "2016-03-04"))


def test_a_patron_with_little_at_stake_bans_nothing():
    for seed in SEEDS:
        assert kinds.E_TRADE_BANNED not in variants().run(["election"], seed, "2021-06-25")[1]["kind"]


def test_an_answer_is_no_turn():
    (before, _), (after, _) = (variants().run(keys, 2, "2019-06-05") for keys in ([], ["closure"]))
    pair = [variants().names.state(one) for one in ("ARM", "RUS")]
    turns = [call(distance_turned, run.space.world, run.setting, *pair) for run in (before, after)]
    assert affinity(after, "ARM", "RUS") < affinity(before, "ARM", "RUS") - 0.1 and turns[0] == pytest.approx(turns[1], abs=1e-3)


def test_a_patron_s_own_turn_is_not_credited_to_another():
    thaw = {"leader": {"state": "SIB", "name": "Another", "character": "liberal"}}
    siberia = Variants(
        "siberia", {"thaw": ("2011-03-01", thaw, {"shift": {"affinity": ["SIB", "ANZ"], "by": 0.6, "lasting": True}})}
    )
    rows = siberia.run(["thaw"], 2, "2011-03-04")[1]
    assert siberia.names.state("ANZ") not in rows["whom"][np.isin(rows["kind"], REACTIONS)]
