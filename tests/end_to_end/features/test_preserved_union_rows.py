"""The preserved Union's own mechanisms act: its budget, garrisons, clauses, crises, alliance and game.

Shares were measured over the seeds that are run here; the assertions leave a wide margin around them.
"""

from collections import Counter
from collections.abc import Iterable, Sequence
from datetime import date
from functools import cache

import pytest
from end_to_end.features.branching import Life, as_it_was, branches, finished, lives, share, start, variable, without

from sim.game.review.card_contradictions import contradictions
from sim.game.turns.baselines import judgement
from sim.game.turns.table import Table
from sim.rules.engine.run import Run
from sim.rules.vocab import kinds
from sim.scenario.build import Start, build
from sim.scenario.load import examine_text, load
from sim.scenario.models.effects import choice_in

pytestmark = pytest.mark.extended

UNION = "preserved-ussr"
FEDERATION = "preserved-ussr-federation"
BOOKMARK = "the-union-that-stayed"
SEEDS = 40


@cache
def forced_start(*choices: str) -> Start:
    return build(load(UNION, [f"choices.{choice}" for choice in choices]))


def forced(*choices: str, seeds: int = 8, until: str | None = None) -> list[Life]:
    return [finished(UNION, Run(forced_start(*choices), seed), until) for seed in range(1, seeds + 1)]


def test_the_union_usually_survives_and_ends_in_many_ways() -> None:
    assert 0.55 < share(not life.holds("flag(union-ended)") for life in lives(UNION, SEEDS)) < 0.9
    endings = Counter(
        name for life in lives(UNION, SEEDS) for name in start(UNION).scenario.endings if life.holds(f"ending({name})")
    )
    assert endings.total() == SEEDS and len(endings) >= 6 and max(endings.values()) <= SEEDS / 2


def test_the_recorded_choices_keep_the_union_and_six_sign_its_alliance() -> None:
    events = start(UNION).scenario.events
    recorded = [f"{name}={one.recorded}" for name, event in events.items() if (one := choice_in(event.do)) and one.recorded]
    for life in forced(*recorded):
        assert life.holds("present(UNI) and member(RUS, USS) and not flag(union-ended)")
        signed = {start(UNION).names.states[int(one)] for one in life.told(kinds.E_SIGNED)["who"][:6]}
        assert signed == {"ARM", "KAZ", "KGZ", "RUS", "TJK", "UZB"}


def test_garrisons_follow_the_money() -> None:
    # The tax is given, because the council can refuse Russia's offer of one.
    taxed = build(load(UNION, ["variables.tax-clause=2", "choices.taxes=concede", "choices.oath=one"]))
    for life in (finished(UNION, Run(taxed, seed), "1994-01-01") for seed in range(1, 9)):
        assert life.holds("commands(UNI, black-sea-fleet) and most_back_pay(UNI) == 0")
    deficit = ("taxes=contribute", "budget-day=pay", "oath=one", "rouble=credit", "rouble-panic=expel", "warheads=disarm")
    choices = (f"choices.{one}" for one in (*deficit, "empty-till=wait", "second-putsch=sign", "presidency=rotation"))
    passive = build(load(UNION, [*choices, "parameters.finance_rate=0", "parameters.garrison_rate=0"]))  # nobody saves or pays
    unpaid = [finished(UNION, Run(passive, seed), "1995-07-01") for seed in range(1, 9)]
    last_in_line = "commands(ARM, yerevan-army) or commands(UKR, black-sea-fleet)"
    assert share(life.holds(f"({last_in_line}) and commands(UNI, rocket-forces)") for life in unpaid) >= 0.5


QUARREL = "taxes=stop budget-day=stop emergency=buy rouble=own heir=nationalist whose-oil=claim kazan=buy russia-alone=leave"
STRATEGIES = {
    "late-divorce": f"{QUARREL} estate=share",
    "separate-ways": f"{QUARREL} estate=seize",
    "russia-divided": "taxes=concede emergency=submit chechnya=release kazan=release russia-alone=stay",
    "greater-russia": "defiance=bargain oath=national presidency=merge",
}
"""For each ending, the options that one government always takes: Russia for the first three, the presidency for the last."""


@pytest.mark.parametrize("ending", STRATEGIES)
def test_one_government_can_steer_to_an_ending(ending: str) -> None:
    reached = share(life.holds(f"ending({ending})") for life in forced(*STRATEGIES[ending].split(), seeds=100))
    assert reached >= 0.5


def test_a_council_vote_moves_the_army_clause() -> None:
    for life in forced("taxes=concede", "oath=one", "presidency=rotation", until="1994-01-01"):
        assert life.holds("variable(army-clause) == 2") == life.holds("by_ballot(USS, use_of_force)")


def test_republics_leave_when_they_lose_faith() -> None:
    left = [0.0, 0.0]
    for pair in branches(UNION, "1993-01-01", [variable("goodwill", -0.3), variable("goodwill", 0.1)], "2000-01-01", seeds=40):
        for place, life in enumerate(pair):
            left[place] += life.value("count(members(USS), population(it) > 1000000)")
    assert left[0] < left[1] - 2 * 40, left


def test_no_political_crisis_keeps_a_date() -> None:
    scenario, names = start(UNION).scenario, start(UNION).names
    political = [name for name, event in scenario.events.items() if event.crisis and event.crisis.kind != "disaster"]
    assert len(political) > 10 and not any(scenario.events[name].at for name in political)
    numbers = {names.event(name) for name in political}
    months: Counter[tuple[int, int, int]] = Counter()
    for life in lives(UNION, SEEDS):
        for row in life.told(kinds.E_HAPPENED):
            day = date.fromordinal(int(row["day"]))
            if day.year > 1995 and row["subject"] in numbers:
                months[int(row["subject"]), day.year, day.month] += 1
    assert max(months.values()) <= SEEDS / 10


def test_the_two_presidents_never_both_win() -> None:
    seats = start(UNION).scenario.bookmarks[BOOKMARK].seats
    aims = [aim.condition for seat in ("UNI", "RUS") for aim in seats[seat].aims.values()]
    assert not any(all(life.holds(aim) for aim in aims) for life in lives(UNION, SEEDS))


def test_the_union_of_eight_needs_kazakhstan() -> None:
    aim = start(UNION).scenario.bookmarks[BOOKMARK].seats["KAZ"].aims["table"]
    outside = [life for life in lives(UNION, SEEDS) if not life.holds("member(KAZ, USS)")]
    assert "Union of eight" in aim.title["en"] and outside and not any(life.holds(aim.condition) for life in outside)


def test_the_federation_starts_with_stronger_clauses_and_the_same_cards() -> None:
    life = finished(FEDERATION, Run(start(FEDERATION), 1), "1991-08-22")
    assert life.holds("member(UKR, USS) and variable(tax-clause) == 2 and by_ballot(USS, use_of_force)")
    assert life.value("clause(USS, exit_months)") == 60
    assert set(start(FEDERATION).scenario.cards) == set(start(UNION).scenario.cards)


def with_an_alliance(pairs: Iterable[Sequence[Life]]) -> list[Sequence[Life]]:
    """The pairs of runs whose first still has an alliance, since one with a single member does nothing."""
    alive = [pair for pair in pairs if pair[0].holds("fact(alliance)")]
    assert len(alive) >= 2
    return alive


def test_joint_air_defence_and_exercises_strengthen_the_alliance() -> None:
    drills = tuple(name for name in start(UNION).scenario.events if name.startswith("shield_"))
    steps = without("joint_air_defence_1995", "joint_command_2001", "regional_air_defence_2013", "ranks_close", *drills)
    for real, idle in with_an_alliance(branches(UNION, "1994-01-02", [as_it_was, steps], "2012-01-01", seeds=5)):
        assert len(idle.told(kinds.E_EXERCISE)) == 0 < len(real.told(kinds.E_EXERCISE))
        assert real.value("interoperability(CSTO)") > idle.value("interoperability(CSTO)")
        assert real.value("air_defence(CSTO)") > idle.value("air_defence(CSTO)") or not real.holds("member(BLR, CSTO)")


def test_shared_intelligence_makes_attacks_rarer() -> None:
    def attacks(life: Life) -> int:
        return int((life.told(kinds.E_CRISIS_OPENED)["detail"] == kinds.TERROR).sum())

    steps = without("antiterror_centre_2000", "sharing_resumes")
    shared, alone = zip(*branches(UNION, "2000-11-01", [as_it_was, steps], "2024-12-01", seeds=24), strict=True)
    assert sum(map(attacks, shared)) < sum(map(attacks, alone))


def test_the_operation_against_drugs_seizes_some() -> None:
    for real, none in with_an_alliance(
        branches(UNION, "1998-05-01", [as_it_was, without("channel_1998")], "2006-01-01", seeds=5)
    ):
        assert real.told(kinds.E_SEIZED)["value"].sum() > 0 and len(none.told(kinds.E_SEIZED)) == 0


def test_a_variant_that_names_a_removed_event_gets_a_warning() -> None:
    found = examine_text(
        f"format: 3\nid: mine\ntitle: Mine\nextends: {FEDERATION}\nremove: [events.osh_2010, events.claim_UKR]\n"
    )
    assert found.loaded is not None and [fault.key for fault in found.faults] == ["retired-entry"] * 2


def test_ukraine_and_kazakhstan_have_their_turning_points_after_an_early_end() -> None:
    early = forced("taxes=stop", "defiance=emergency", "emergency=resist", seeds=12)
    early = [life for life in early if life.holds("fired(garrison-war-lost)")]
    assert early
    for life in early:
        assert life.holds("fired(warheads) and chosen(warheads) != 'associate' and fired(caspian-oil)")


def test_an_option_that_is_not_available_is_not_blamed_on_a_treaty() -> None:
    table = Table.start(UNION, "UKR", bookmark=BOOKMARK, seed=3, ask=("decision",))
    while not any(card.name == "asked-choose-warheads" for card in table.game.cabinet.hand):
        table.play("pass")
    assert str(table.game.cabinet.refusal("asked-choose-warheads", "trade", "")) == "not possible as things stand"


@pytest.mark.parametrize("seat", ["UNI", "RUS", "KAZ", "UZB", "UKR", "ARM"])
def test_a_seat_is_busy_for_33_years_mostly_with_its_own_cards_and_they_are_true(seat: str) -> None:
    table = Table.start(UNION, seat, bookmark=BOOKMARK, seed=3, length="evening", ask=("hand", "card", "decision", "vote"))
    table.play_out(judgement)
    game = table.game
    dealt = game.cabinet.ledger.times
    own = sum(times for name, times in dealt.items() if name in game.scenario.cards or name.startswith("asked-choose-"))
    assert own > sum(dealt.values()) / 2 and not contradictions(game)
    assert date.fromordinal(game.last_day).year == 2024 and sum(dealt.values()) >= 1.25 * (game.today.year - 1992)
    has_generic = any(name not in game.scenario.cards and not name.startswith("asked-") for name in dealt)
    assert has_generic == game.scenario.states[seat].territory
