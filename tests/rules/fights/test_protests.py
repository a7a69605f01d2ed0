"""A crowd before a palace: who obeys, who is heard, who comes back."""

import numpy as np
from rules.fights.cases import laid_out

from sim.rules.compiler import call
from sim.rules.fights import protests
from sim.rules.vocab import theatre as words

KAZAKHSTAN = "Kazakhstan 2022"
KEYS = range(1, 201)
HERE = 0
"""The state whose government is at stake."""


def before_the_palace(away: float = 0.0, turn: int = 1, votes: float = 0.0):
    """A crowd that holds the first place of Kazakhstan in 2022, which lies so many degrees from the capital."""
    small = laid_out(KAZAKHSTAN)
    world, capital = small.world, small.setting.traits[HERE]
    world.theatre_sides["state"][0, words.HOLDER] = HERE
    world.theatre_places["latitude"][0], world.theatre_places["longitude"][0] = capital.latitude + away, capital.longitude
    world.theatre_places["status"][0, 0] = words.LOST
    world.theatres["turn"][0] = turn
    state = world.states[HERE]  # as many soldiers as elsewhere, and paid as well
    state.population, state.active_military, state.gdp, state.democracy = 10e6, 30_000.0, 66.7e9, votes
    world.theatre_sides["power"][0] = (1_000.0, 800.0)
    world.theatre_sides["will"][0] = (0.57, 0.5)
    return small


def refusals(small) -> int:
    """How often nobody fires on a day, under many sorts of luck."""
    return sum(bool(call(protests.refuses, small.world, small.setting, 0, np.uint64(key * 7919), 1.0)) for key in KEYS)


def test_a_government_is_brought_down_in_its_capital_alone_and_not_on_the_first_day():
    assert refusals(before_the_palace()) > 0
    assert refusals(before_the_palace(away=5.0)) == 0
    assert refusals(before_the_palace(turn=0)) == 0


def test_police_obey_who_are_sure_of_their_cause_or_only_watch_a_few_people():
    doubting, sure, watching, flooded = (before_the_palace() for _ in range(4))
    sure.world.theatre_sides["will"][0, words.HOLDER] = 1.0
    for small, crowd in ((watching, 10.0), (flooded, 9_000.0)):
        small.world.theatres["fire"][0], small.world.theatre_sides["power"][0, words.CHALLENGER] = 0.0, crowd
    assert refusals(sure) == refusals(watching) == 0 < refusals(doubting)
    assert refusals(flooded) > refusals(doubting), "a sea of people needs no shot"


def firmness(**changes: float) -> float:
    """How much later than elsewhere the police of a state refuse, after some changes to it or its army's past."""
    small = laid_out(KAZAKHSTAN)
    state, since = small.world.states[HERE], changes.pop("party_army_since", 0.0)
    state.population, state.gdp, state.active_military = 10e6, 20e9, 30_000.0
    for name, value in changes.items():
        setattr(state, name, value)
    small.world.states["party_army_since"][HERE] = since
    return float(call(protests.ties, small.world, small.setting, HERE))


def test_police_are_firm_who_are_many_well_paid_or_the_party_itself():
    usual = firmness()
    assert firmness(active_military=90_000.0) > usual < firmness(gdp=90e9)
    assert firmness(population=40e6) < usual < firmness(party_army_since=1.0)
    assert firmness(party_army_since=9e6) == usual, "that party has not won yet"
    well, badly = before_the_palace(), before_the_palace()
    well.world.states["gdp"][HERE], badly.world.states["gdp"][HERE] = 1e13, 1e6
    assert refusals(well) < refusals(badly)


def test_who_is_called_out_by_many_comes_back():
    alone, united = laid_out(KAZAKHSTAN), laid_out(KAZAKHSTAN)
    for small in (alone, united):
        small.world.theatre_sides["reserve"][0, words.CHALLENGER] = 0.0
    call(protests.call_out, united.setting, united.world.theatre_sides[0, words.CHALLENGER])
    assert united.world.theatre_sides["will"][0, 1] > alone.world.theatre_sides["will"][0, 1]
    going = [float(call(protests.stay_at_home, small.world, small.setting, 0)) for small in (alone, united)]
    assert 0.0 < 2.0 * going[1] < going[0]


def heard(**changes: float) -> float:
    """The chance in a day that a government comes to terms with a crowd, after some changes to the state or the theatre."""
    small = before_the_palace(votes=0.5)
    for name, value in changes.items():
        rows = small.world.theatres if name in ("modest", "offer") else small.world.states
        rows[name][0] = value
    return float(call(protests.heard, small.world, small.setting, 0, 1.0))


def test_who_asks_for_a_price_gets_it_sooner_than_who_wants_the_palace_and_above_all_from_who_was_elected():
    assert 0.0 < heard(modest=0) < heard(modest=1) < heard(modest=1, democracy=0.9)
    assert heard(modest=1, democracy=0.1) < heard(modest=1) < heard(modest=1, offer=1)
    price, palace = before_the_palace(), before_the_palace()
    price.world.theatres["modest"][0] = 1
    assert refusals(price) < refusals(palace)


def test_who_was_elected_falls_by_his_parliament_and_hardly_where_he_has_a_majority():
    chances = []
    for votes, minority in ((0.0, 1), (0.8, 0), (0.8, 1)):
        small = before_the_palace(votes=votes)
        small.world.theatres["minority"][0] = minority
        chances.append(float(call(protests.let_go, small.world, small.setting, 0)))
    assert 0.0 == chances[0] < 2.0 * chances[1] < chances[2]


def test_how_many_came_first_is_soon_forgotten():
    """From five thousand or from ninety, the same crowd is there after a month."""
    left = []
    for men in (5_000.0, 90_000.0):
        small = before_the_palace()
        small.world.formations["men"][0, words.FIRST[1] : words.FIRST[2]] = men / words.EACH_SIDE
        side = small.world.theatre_sides[0, words.CHALLENGER]
        side.men = side.start = men
        for _ in range(30):
            call(protests.swell, small.world, small.setting, 0, 1.0)
        left.append(float(small.world.formations["men"][0, words.FIRST[1] : words.FIRST[2]].sum()))
    assert 0.9 < left[0] / left[1] < 1.1
