"""The title of a fight that is over and its list of places are read from one fact: neither says what the other denies."""

import pytest

from sim.game.battles.battle import fights_of
from sim.game.battles.battle_summary import FATES, aftermath, ended_fights, fates_of
from sim.game.session import Game
from sim.game.view.battlefield import TAKER_TITLES, end_title
from sim.game.view.stakes import TITLES as END_TITLES
from sim.narration.names import sentence_case
from sim.rules.orders.order import Order
from sim.rules.orders.troop_orders import theatre_of
from sim.rules.vocab import theatre as words

pytestmark = pytest.mark.extended

SEEDS = range(1, 7)
FIGHTS = [
    ("real-timeline", "forty-four-days", "ARM", 80),
    ("real-timeline", "five-days-in-august", "RUS", 60),
    ("real-timeline", "four-nights-in-june", "KGZ", 30),
    ("real-timeline", "bloody-january", "KAZ", 60),
    ("ecowas", "telephone-in-conakry", "SLE", 200),
]


def ends(world, bookmark, state, days, seed):
    """Every fight that ends within some days, as each side sees it; with odd seeds the state leads its own, and no end of them is
    on record."""
    game = Game.start(world, seed, {state: "person"}, bookmark=bookmark)
    for serial in fights_of(game.space, game.names.state(state)) if seed % 2 else ():
        assert game.give(Order(state, "command", "lead", serial)) is None
    found, heard = [], game.seen_events
    for _ in range(days):
        game.pass_time(game.day + 1, answers=False)
        for row in ended_fights(game, heard):
            sides = (game.names.states[int(side)] for side in (row["who"], row["whom"]) if side >= 0)
            found += [after for side in sides if (after := aftermath(game, row, side)) is not None]
        heard = game.seen_events
    return found


@pytest.mark.parametrize(("world", "bookmark", "state", "days"), FIGHTS)
def test_the_title_says_nothing_that_the_list_denies(world, bookmark, state, days):
    told = [after for seed in SEEDS for after in ends(world, bookmark, state, days, seed)]
    assert told
    for after in told:
        is_taker = after.side == words.CHALLENGER
        title = end_title(after.seen, after.end, is_taker, after.fates, "en")
        became = {place.name: fate for place, fate in zip(after.seen.places, after.fates, strict=True)}
        assert set(became.values()) <= set(FATES)
        for name, fate in became.items():
            if title in (sentence_case(form.format(place=name)) for form in (END_TITLES["held"], TAKER_TITLES["held"])):
                assert fate == "held", (title, became)
            if title in (
                sentence_case(form.format(place=name)) for form in (END_TITLES["territory_lost"], TAKER_TITLES["territory_lost"])
            ):
                assert fate in ("lost", "given_up"), (title, became)
        if after.end == "government_fallen":
            assert not {"held", "returned"} & set(became.values()), "who governs has the places"


def test_a_title_names_the_worthiest_place_that_is_gone():
    """The war of 2020 as it is on record, in a life in which Shusha has held."""
    for seed in range(2, 82, 2):
        after = next(one for one in ends("real-timeline", "forty-four-days", "ARM", 60, seed) if one.state == "ARM")
        kept = {place.name for place, fate in zip(after.seen.places, after.fates, strict=True) if fate == "held"}
        if "Shusha" in kept and "Hadrut" not in kept:
            break
    assert after.end == "territory_lost" and "Shusha" in kept and "Hadrut" not in kept
    assert end_title(after.seen, after.end, False, after.fates, "en") == "Hadrut is lost"


def test_who_gives_land_up_gives_up_where_he_still_stands_if_the_map_goes_with_it():
    game = Game.start("real-timeline", 1, {"ARM": "person"}, bookmark="forty-four-days")
    slot = theatre_of(game.space, fights_of(game.space, game.names.state("ARM"))[0])
    theatre, places = game.space.world.theatres[slot], game.space.world.theatre_places[slot]
    places["status"], places["wanted"] = words.HELD, 1
    for end, on_record, piece, fate in (
        (words.TERRITORY_LOST, words.RUNNING, 0, "given_up"), (words.TERRITORY_LOST, words.TERRITORY_LOST, 0, "held"),
        (words.TERRITORY_LOST, words.RUNNING, -1, "held"), (words.FROZEN_LINE, words.RUNNING, 0, "held"),
        (words.GOVERNMENT_FALLEN, words.RUNNING, -1, "given_up"),
    ):  # fmt: skip
        theatre["outcome"], theatre["ends"], places["piece"] = end, on_record, piece
        assert set(fates_of(game.space.world, slot)) == {fate}
    places["status"], theatre["outcome"] = words.LOST, words.HELD_OUT
    assert set(fates_of(game.space.world, slot)) == {"returned"}
