"""Deliberate play wins the campaigns' goals within the hour's game, and a computer government meets their tests sensibly."""

from datetime import date, timedelta
from itertools import islice

import pytest
from end_to_end.features.branching import lives, share

from sim.game.turns.questions import PASS, Move
from sim.game.turns.table import Table
from sim.rules.engine.run import Run
from sim.rules.vocab import kinds
from sim.scenario.build import build
from sim.scenario.load import load

pytestmark = pytest.mark.extended

SIBERIA, UNION = ("siberia", "an-ocean-away"), ("preserved-ussr", "the-union-that-stayed")
PLANS = {
    "SIB": (SIBERIA, "thrift manchuria", """terms:allow-trade guarantee:everywhere oil-clause:grant sugar-clause:grant
        rebel-clause:grant command:cuban railway-funding:fund world-prices:boilers the-songhua-line:fortify
        managua-price:railway managua-price:refuse manchuria:recall"""),
    "NIC": (SIBERIA, "railway survives", """nicaraguan-demand:demand twenty-five-days:drill rebel-answer:dig-in pursuit:stop
        railway:southern the-miskito-line:straight"""),
    "CUB": (SIBERIA, "party lights", """the-tanks-at-cienfuegos:tanks oxen:lease rafts-from-florida:admit the-brigades-drink:walk
        turbines-fail:brigades turbines-fail:generators the-gauge-falls:smugglers copper-from-havana:volunteers
        the-second-list:arrest santiago-crowds:rafts"""),
    "DOM": (SIBERIA, "both sons", """congress-and-the-treaty:accept the-river-at-dajabon:recall asked-contribute:keep
        southern-offer:trade courted-dominican:stay secretary-challenged:favours secretary-challenged:resign
        haina-seized:siege"""),
    "CRI": (SIBERIA, "free no-troops", """the-army-that-is-not-one:teachers observer-question:decline a-station-at-limon:refuse
        arenal-seized:storm the-old-deeds:uphold nicoya-question:autonomy coffee-debt:levy"""),
    "UNI": (UNION, "six button", """oath:divide defiance:bargain presidency:election new-treaty:referendum new-treaty:nothing
        empty-till:borrow empty-till:close union-passport:one soviet-debt:pledge soviet-debt:repay soviet-debt:south
        southern-ultimatum:pay southern-ultimatum:tax southern-ultimatum:refuse"""),
    "RUS": (UNION, "button whole", """taxes:contribute budget-day:pay tax-offer:refuse rocket-wages:pay bankrupt-arsenal:pay
        chechnya:treaty kazan:buy tyumen-decree:sign regions-unpaid:taxes regions-unpaid:oil"""),
    "KAZ": (UNION, "table oil", """kazakhstan-money:wait kazakhstan-mutiny:lend take-turns:court caspian-oil:east
        pipeline-debt:austerity kazakh-mediation:favours kazakh-mediation:turn kazakh-mediation:aside"""),
    "UZB": (UNION, "money regime", """cotton-price:bargain aral-sea:bill termez-bridge:union muruntau:publish union-dues:less
        turkestan-officers:rent union-prosecutor:admit transfers-reviewed:names uzbekistan-money:wait sowing-plan:wheat
        unpaid-pensions:barons hungry-valley:granaries uzbekistan-referendum:refuse ultimatum-expires-UZB:stay
        officers-leave:russia"""),
}  # fmt: skip
"""By seat: its start, the goals that it plays for, and its answers in order of preference. Ministers do the rest."""
HARDEST = ("SIB", "NIC", "UZB")
"""The seats whose first goal random answers hardly ever win."""
CUTS, CUTS_FROM = ("assign:dominican-oil:0", "assign:cuba-oil:1"), date(2012, 3, 1)
"""Siberia's orders on the convoy board. They come early enough for the islands to adapt before the last year is counted."""


def goals_won(seat: str, seed: int) -> set[str]:
    """Play an hour's game by a seat's plan, and return the ids of the goals that it wins."""
    (world, bookmark), _, plan = PLANS[seat]

    def choose(table: Table) -> Move | str:
        question = table.question
        assert question is not None
        if seat == "SIB" and table.game.today >= CUTS_FROM and (cut := next(filter(question.move, CUTS), None)):
            return cut
        answers = {move.id.removeprefix("asked-choose-"): move for move in question.answers}
        return next((answers[answer] for answer in plan.split() if answer in answers), PASS)

    table = Table.start(world, seat, bookmark, seed, ask=("hand", "card", "decision"), length="hour").play_out(choose)
    return {goal.name for goal in table.game.goals(seat) if goal.is_won}


@pytest.mark.parametrize(
    ("seat", "least"), [*((seat, 1) for seat in HARDEST), *(pytest.param(seat, 4, marks=pytest.mark.release) for seat in PLANS)]
)
def test_a_plan_wins_its_two_goals_in_enough_of_twelve_games(seat: str, least: int) -> None:
    wins = (seed for seed in range(1, 13) if goals_won(seat, seed).issuperset(PLANS[seat][1].split()))
    assert len(list(islice(wins, least))) == least


def test_a_computer_government_of_uzbekistan_mostly_survives() -> None:
    assert share(life.holds("overthrown(UZB)") for life in lives(UNION[0], 40)) < 1 / 3


def test_russia_holds_dushanbe_while_the_city_is_only_contested() -> None:
    table = Table.start("real-timeline", "RUS", "six-signatures", 1).play_out(lambda _: PASS)
    assert next(goal for goal in table.game.goals("RUS") if goal.name == "borders").is_won


@pytest.mark.parametrize("state", ["AZE", "GEO", "BLR"])
def test_a_state_that_has_just_signed_is_not_pressed_to_sign(state, tmp_path) -> None:
    event, file = f"{state.lower()}_invited_1993", tmp_path / "early.yaml"
    day = load("real-timeline").scenario.events[event].at
    early = f"{{at: {day - timedelta(3)}, do: [sign: {{organisation: CSTO, states: [{state}]}}]}}"
    file.write_text(f"format: 9\nextends: real-timeline\nevents:\n  early: {early}\n", "utf-8")
    for scenario, fired in (("real-timeline", 1), (file, 0)):
        run = Run(start := build(load(scenario)), 1)
        run.simulate(day.toordinal() + 2)
        assert run.space.world.events["fired"][start.names.event(event)] == fired
    assert kinds.SEAT_STATUSES[run.space.world.seats["status"][0, start.names.state(state)]] == "signatory"
