"""States that end, merge, split and are renamed, on the six-state world with two successors."""

import random
from datetime import date, timedelta
from pathlib import Path

import numpy as np
import pytest

from sim import lab
from sim.experiments.batch.scenario_copy import flat_scenario
from sim.game.session import Game
from sim.game.storage.saves import load as load_game
from sim.game.storage.saves import save
from sim.gui.map.territory import Territory
from sim.model import AllianceModel
from sim.narration.chronicle import Chronicler
from sim.rules.compiler import call
from sim.rules.engine.run import Run
from sim.rules.orders.order import Order
from sim.rules.script import opcodes
from sim.rules.script.effects import apply_effects
from sim.rules.vocab import kinds
from sim.scenario.build import build
from sim.scenario.load import examine, load, load_text

SIX = Path(__file__).parents[2] / "worlds" / "six.yaml"
VARIANT = """format: 2
id: turning
title: Turning
extends: six.yaml
states:
  NOR: {name: {en: Norland, ru: Норландия}, capital: {name: Nor, latitude: 50, longitude: 14}, appears: 2000-01-02,
        population: {2000: 1000, 2010: 2000}, gdp: 1000000, active_military: 0}
  SUD: {name: Sudland, capital: {name: Sud, latitude: 48, longitude: 17}, appears: 2000-01-02,
        population: 1000, gdp: 1000000, active_military: 10}
map:
  shown_as: {ARD: [RUS], BOR: [BLR], FEN: [CZE, SVK, POL]}
  pieces: {SVK: {name: The South}}
events:
"""
MERGER = "merge: {state: BOR, into: ARD}"
PARTITION = "split: {state: FEN, into: {NOR: 0.75, SUD: 0.25}, pieces: {SUD: [SVK]}, violent: true}"
RENAMING = "rename: {state: ARD, name: {en: Ardoria, ru: Ардория}, flag: {bands: [red]}}"


@pytest.fixture
def variant(tmp_path):
    """Write a variant with one event for each (date, effects) pair, and return its path."""
    (tmp_path / "six.yaml").write_text(SIX.read_text(encoding="utf-8"), encoding="utf-8")

    def write(*events, more=""):
        lines = [
            f"  turn-{number}: {{at: {day}, do: [{', '.join(f'{{{effect}}}' for effect in effects)}]}}\n"
            for number, (day, *effects) in enumerate(events)
        ]
        path = tmp_path / f"{len(list(tmp_path.iterdir()))}-turning.yaml"  # games cache scenarios by path
        path.write_text(VARIANT + "".join(lines) + more, encoding="utf-8")
        return str(path)

    return write


def game_until(path, day, **options):
    game = Game.start(path, **options)
    game.advance(date.fromisoformat(day), answers=False)
    return game


def sizes(game, state):
    return np.array([game.snapshot.state(name, state) for name in ("population", "gdp", "active_military")])


def test_a_merger_adds_up_and_persists_through_the_yearly_reload(variant):
    apart = game_until(variant(("2009-01-01", RENAMING)), "2000-06-01")
    both = sizes(apart, "ARD") + sizes(apart, "BOR")
    gain = both / sizes(apart, "ARD")
    merged = game_until(variant(("2000-06-01", MERGER)), "2000-06-02")
    assert sizes(merged, "ARD") == pytest.approx(both)
    for game in (apart, merged):
        game.advance(date(2002, 2, 1))
    assert sizes(merged, "ARD") == pytest.approx(sizes(apart, "ARD") * gain)
    assert not sizes(merged, "BOR").any()
    assert merged.snapshot.seat("status", "BOR") == kinds.ENDED
    assert merged.snapshot.seat("dues_share", "ARD") == pytest.approx(0.7)


def test_a_split_shares_out_the_state_and_successors_follow_their_own_trend(variant):
    game = game_until(variant(("2000-06-01", PARTITION)), "2000-06-02")
    whole = np.array([38e6, 200e9, 150e3])
    assert sizes(game, "NOR") == pytest.approx(0.75 * whole) and sizes(game, "SUD") == pytest.approx(0.25 * whole)
    assert game.snapshot.members("LEAGUE") == () and game.snapshot.organisation("leading", "LEAGUE") == -1
    pair = {game.names.state("NOR"), game.names.state("SUD")}
    assert any({row.first, row.second} == pair and row.until > game.day for row in game.snapshot.world.disputes)
    game.advance(date(2001, 2, 1))
    assert sizes(game, "NOR") == pytest.approx(0.75 * whole * (1.1, 1, 1), rel=1e-3)


def test_a_state_that_loses_a_part_continues_with_the_rest(variant):
    game = game_until(variant(("2000-06-01", "split: {state: FEN, into: {SUD: 0.2}}")), "2001-02-01")
    assert game.snapshot.state("population", "FEN") == pytest.approx(0.8 * 38e6)
    assert game.snapshot.members("LEAGUE") == ("FEN",)


def test_an_heir_takes_the_seat_offices_veto_and_bases(variant):
    game = game_until(variant(("2000-03-01", "split: {state: ARD, into: {NOR: 0.4, SUD: 0.6}, heir: NOR}")), "2000-03-02")
    heir, snapshot = game.names.state("NOR"), game.snapshot
    assert "NOR" in snapshot.members() and "SUD" not in snapshot.members()
    assert [snapshot.organisation(office) for office in ("leading", "chair", "secretary")] == [heir] * 3
    assert snapshot.seat("vetoes", "NOR", "CONGRESS") > 0
    assert snapshot.world.bases[0].holder == snapshot.world.units[0].owner == heir


def test_a_successor_becomes_the_host_of_a_base_on_its_land(variant):
    path = variant(("2000-03-01", "split: {state: DUN, into: {SUD: 0.2}, pieces: {SUD: [SVK]}}"))
    game = game_until(path, "2000-03-02", overrides=["bases.ard-in-dun.piece=SVK"])
    base = game.snapshot.world.bases[0]
    assert (base.host, base.status) == (game.names.state("SUD"), kinds.BASE_OPEN)


@pytest.mark.parametrize("stage", [kinds.MOBILISING, kinds.MOVING, kinds.IN_PLACE])
def test_a_force_is_disbanded_when_all_its_contributors_have_ended(variant, stage):
    start = build(load(variant(("2009-01-01", *(f"dissolve: {{state: {state}}}" for state in ("ARD", "BOR", "CEL"))), more=WAR)))
    for seed in range(40):
        run = Run(start, seed)
        world = run.space.world
        while world.deployments[0].stage != stage and run.day < date(2000, 8, 25).toordinal():
            list(run.live(run.day + 1))
        if world.deployments[0].stage == stage:
            break
    assert world.deployments[0].stage == stage
    event = start.names.event("turn-0")
    call(apply_effects, world, run.setting, int(run.setting.script[event].effects), event)
    assert world.now[0].deployments_used == 0 and not world.states["troops_abroad"].any()
    run.finish()
    assert run.fault is None


def test_an_heir_with_an_alliance_of_its_own_does_not_enter_another(variant):
    game = game_until(variant(("2000-03-01", "merge: {state: BOR, into: FEN}")), "2000-03-02")
    assert game.snapshot.members() == ("ARD", "CEL", "DUN")


def test_an_event_about_an_ended_state_is_dropped_and_a_mixed_one_loses_only_that_effect(variant):
    path = variant(
        ("2000-02-01", "dissolve: {state: BOR, drop_later: true}"),
        ("2000-03-01", "leader: {state: BOR}", "set: {variable: price_of_gas, to: 1}"),
        ("2000-04-01", "leader: {state: BOR}", "leader: {state: CEL}"),
    )
    game = game_until(path, "2000-05-01")
    assert [event.who for event in game.events if event.kind == "leader changed"] == ["CEL"]
    assert game.snapshot.world.variables["value"][game.names.variable("price_of_gas")] == 100


def test_the_operands_that_are_states_are_recognised():
    masks = {row.name: mask for row, mask in zip(opcodes.OPCODES, opcodes.STATE_OPERANDS, strict=True)}
    wanted = {"crisis": 6, "ceasefire": 3, "guests": 1, "join": 1, "exercise": 2, "pass_office": 4, "propose": 4}
    wanted |= {"recognition": 2, "unit": 4, "land": 4, "merge": 3, "affinity": 3, "opinion": 1, "cohesion": 0, "end_game": 0}
    wanted |= {"pressure": 3, "office": 1}
    assert {name: masks[name] for name in wanted} == wanted


def states_in_open_rows(world):
    """Return every state that a row in use refers to, by table and field."""
    day = world.now["day"][0]
    crises, motions, decisions, forces = (
        table["serial"] > 0 for table in (world.crises, world.proposals, world.decisions, world.deployments)
    )
    theatres, every = world.theatres["crisis"] > 0, slice(None)
    rows = {
        "crises.target crises.aggressor": crises,
        "proposals.target proposals.proposer": motions,
        "decisions.state decisions.whom": decisions,
        "deployments.host": forces,
        "theatre_sides.state formations.owner": theatres,
        "organisations.leading organisations.chair organisations.secretary procedures.veto": every,
        "actors.sponsor actors.refuge pieces.owner pieces.control": every,
        "disputes.first disputes.second": world.disputes["until"] >= day,
        "bases.host bases.holder": world.bases["status"] != kinds.BASE_CLOSED,
        "units.owner units.home": world.units["until"] >= day,
    }
    found = {
        name: getattr(world, name.split(".")[0])[name.split(".")[1]][chosen]
        for key, chosen in rows.items()
        for name in key.split()
    }
    found["contingents"] = np.nonzero(world.contingents["troops"][forces] > 0)[1]
    found["votes"] = np.nonzero(world.votes["choice"][motions] != kinds.NO_CHOICE)[1]
    found["seats"] = np.nonzero(~np.isin(world.seats["status"], (kinds.OUTSIDE, kinds.ENDED)))[1]
    return {name: set(states.ravel().tolist()) for name, states in found.items()}


def random_turns(rng):
    """Return endings in the days around a war, when its appeal, votes and troops are pending."""
    states, turns = ["ARD", "BOR", "CEL", "DUN", "EST", "FEN"], []
    for _ in range(rng.randint(1, 4)):
        state, other = rng.sample(states, 2)
        effect = rng.choice((
            f"dissolve: {{state: {state}", f"dissolve: {{state: {state}, heir: {other}",
            f"merge: {{state: {state}, into: {other}",
            f"split: {{state: {state}, into: {{NOR: 0.5, SUD: 0.5}}, heir: SUD, violent: true",
            f"split: {{state: {state}, into: {{NOR: 0.3}}, pieces: {{NOR: [SVK]}}, violent: true",
        ))  # fmt: skip
        turns.append((date(2000, 7, 28) + timedelta(int(rng.expovariate(1 / 10))), effect + ", drop_later: true}"))
    return turns


WAR = """\
  war: {at: 2000-07-28, crisis: {kind: aggression, target: DUN, aggressor: EST, intensity: 0.8, external: 1.0, clarity: 1.0}}
  asks: {at: 2000-08-01, do: [{ask_base: {base: fen-in-cel}}, {propose: {organisation: PACT, by: BOR, about: CEL, names: FEN}}]}
"""


@pytest.mark.extended
@pytest.mark.parametrize("seed", range(40))
def test_nothing_refers_to_a_state_after_it_has_ended(variant, seed):
    run = Run(build(load(variant(*random_turns(random.Random(seed)), more=WAR)), crises="both"), seed)
    world, ended = run.space.world, set()
    first = date(2000, 7, 28).toordinal()
    for day in (*range(first, first + 60), *range(first + 60, run.last_day, 90)):
        for part in run.live(day):
            for ruling in part.rulings:
                gone = (world.states["ended"] == 1) & (world.states["ended_on"] < ruling.ruling.day)
                assert not ruling.votes["choice"][gone].any()
            for event in part.events:
                assert not {event.who, event.whom} & ended, (kinds.EVENT_KINDS[event.kind], event)
                ended |= {event.who} if event.kind == kinds.E_STATE_ENDED else set()
        absent = set(np.flatnonzero(world.states["present"] == 0).tolist())
        assert {name for name, states in states_in_open_rows(world).items() if states & absent} == set()
        assert run.fault is None and ended <= absent
        assert (world.deployments["decided"][world.deployments["stage"] == kinds.MOBILISING] >= day - 2).all()
        assert world.now["seats_awaited"][0] == np.isin(world.seats["status"], (kinds.SIGNATORY, kinds.LEAVING)).sum()


@pytest.mark.parametrize(
    ("language", "wanted"),
    [
        ("en", ["Borland becomes part of Ardia", "Ardia is renamed Ardoria", "Norland emerges from Fenland with 75"]),
        ("ru", ["Borland входит в состав Ардии", "Ардия получает новое название — Ардория", "Норландия"]),
    ],
)
def test_the_chronicle_uses_the_names_of_the_day(variant, language, wanted):
    start = build(load(variant(("2000-06-01", MERGER, RENAMING), ("2000-07-01", PARTITION))))
    chronicler = Chronicler(start.scenario, start.names, language)
    parts = Run(start, 1).live(date(2000, 8, 1).toordinal())
    lines = [line.text for part in parts for line in chronicler.tell(part.events, part.rulings)]
    lines += [line.text for line in chronicler.rest()]
    assert [line[: len(text)] for line, text in zip(lines, wanted, strict=False)] == wanted


def test_a_game_shows_the_names_and_flags_of_its_day(variant):
    game = game_until(
        variant(("2000-06-01", MERGER, RENAMING), ("2000-07-01", "rename: {state: ARD, name: Ardor}")), "2000-08-01"
    )
    texts = [event.text for event in game.events]
    assert {"Borland becomes part of Ardia", "Ardia is renamed Ardoria", "Ardoria is renamed Ardor"} <= set(texts)
    assert game.snapshot.names.words("states", "ARD") == "Ardor" and "<svg" in game.names.words("flags", "ARD")
    game.rewind(date(2000, 5, 20))
    assert (game.names.words("states", "ARD"), game.names.words("flags", "ARD")) == ("Ardia", "")
    game.advance(date(2000, 6, 10))
    assert game.names.words("states", "ARD") == "Ardoria"


def test_the_map_shows_the_land_of_an_ended_state_as_its_last_heirs(variant):
    path = variant(("2000-02-01", "merge: {state: BOR, into: FEN}"), ("2000-03-01", PARTITION))
    game = game_until(path, "2000-04-01")
    territory = Territory(game.scenario.map, game.names.states)
    for states in territory.in_run(game.snapshot):
        of = dict(zip(territory.atlas.owners, states, strict=True))
        assert (of["BLR"], of["CZE"], of["SVK"]) == ("NOR", "NOR", "SUD")


def test_a_game_saves_and_loads_across_a_split(variant, tmp_path):
    game = game_until(variant(("2000-06-10", PARTITION, RENAMING)), "2000-05-20", governors={"CEL": "person"})
    save(game, tmp_path / "before.article4")
    game.advance(date(2000, 7, 20), answers=False)
    save(game, tmp_path / "after.article4")
    game.advance(date(2001, 2, 1), answers=False)
    for name in ("before", "after"):
        loaded = load_game(tmp_path / f"{name}.article4")
        assert loaded.names.words("states", "ARD") == {"before": "Ardia", "after": "Ardoria"}[name]
        loaded.advance(date(2001, 2, 1), answers=False)
        assert loaded.digest() == game.digest()
        assert [event.text for event in loaded.events] == [event.text for event in game.events]


def test_a_player_whose_state_ends_gets_an_ending(variant):
    path = variant(("2000-06-01", MERGER))
    game = game_until(path, "2001-01-01", governors={"BOR": "person"})
    assert game.is_over and game.today == date(2000, 6, 2)
    assert (game.ending.outcome, game.ending.words) == ("lost", "Borland no longer exists; its land passes to Ardia")
    shared = game_until(path, "2000-07-01", governors={"BOR": "person", "CEL": "person"})
    assert not shared.is_over
    assert shared.give(Order("BOR", "budget", "do", value=1.0)).text == "this state no longer exists"


@pytest.mark.extended
def test_a_game_with_cards_keeps_an_earlier_rename_and_ends_with_the_players_state(tmp_path):
    mark = load("real-timeline").scenario.bookmarks["six-signatures"]
    state = next(name for name in mark.seats if name != "RUS")
    day = mark.day
    merger = f"merge: {{state: {state}, into: RUS, drop_later: true}}"
    overrides = [
        f"events.union_state_observes_2010={{at: {day - timedelta(1)}, do: [{{rename: {{state: RUS, name: Muscovy}}}}]}}",
        f"events.channel_begins_2003={{at: {day + timedelta(40)}, do: [{{{merger}}}]}}",
    ]
    game = Game.start("real-timeline", governors={state: "person"}, bookmark="six-signatures", overrides=overrides)
    game.advance(day + timedelta(200), answers=False)
    save(game, tmp_path / "ended.article4")
    for one in (game, load_game(tmp_path / "ended.article4")):
        assert one.is_over and one.ending.words.endswith("its land passes to Muscovy")


def test_agents_follow_the_changes_and_an_ended_one_cannot_be_edited(variant):
    model = AllianceModel(variant(("2000-02-01", MERGER, RENAMING)), rng=1)
    while model.space.world.now["day"][0] < date(2000, 3, 1).toordinal():
        model.step()
    ended, heir = model.one("states", "BOR"), model.one("states", "ARD")
    assert (ended.present, ended.ended, ended.status, ended.heir, heir.title) == (False, True, "ended", heir, "Ardoria")
    with pytest.raises(ValueError, match="no longer exists"):
        ended.present = True


def test_batch_tables_show_an_ended_state_and_do_not_count_it_as_an_exit(variant):
    path = variant(("2001-02-01", MERGER), more="span: {from: 2000-01-01, to: 2002-01-31}\n")
    runs = lab.batch(path, runs=3).runs
    assert runs["status_BOR"].to_list() == ["ended"] * 3 and runs["exits"].sum() == 0


def test_a_flattened_variant_still_loads_with_its_inherited_events_on_the_ended_state(variant):
    loaded = load(variant(("2000-02-01", MERGER)))
    assert build(load_text(flat_scenario(loaded).decode())).digest == build(loaded).digest


@pytest.mark.parametrize(
    ("effect", "cause", "remedy"),
    [
        ("split: {state: FEN, into: {NOT: 0.5}}", 'there is no state "NOT"', "NOR"),
        ("split: {state: FEN, into: {CEL: 0.5}}", "CEL is not declared as a successor", "appears: 2001-01-01"),
        ("split: {state: FEN, into: {NOR: 0.6, SUD: 0.3}}", "add up to 0.9", "add `FEN: 0.1`"),
        ("split: {state: FEN, into: {NOR: 0.6, SUD: 0.6}}", "add up to 1.2", "change them"),
        ("split: {state: FEN, into: {NOR: 0.6}, heir: NOR}", "FEN continues", "remove `heir`"),
        ("split: {state: FEN, into: {NOR: 0.6}, pieces: {SUD: [SVK]}}", "SUD under `pieces` is not a successor", "one of NOR"),
        ("leader: {state: BOR}", "BOR no longer exists: the event turn-0 ends it on 2000-02-01", "name its heir"),
        ("merge: {state: CEL, into: BOR}", "BOR no longer exists", "drop_later"),
        ("crisis: {kind: unrest, target: BOR, intensity: 0.5}", "BOR no longer exists", "move this earlier"),
    ],
)
def test_bad_input_gives_file_line_cause_and_remedy(variant, effect, cause, remedy):
    (fault,) = (one for one in examine(variant(("2000-02-01", MERGER), ("2001-01-01", effect))).faults if one.severity == "error")
    assert fault.place.file.endswith("turning.yaml") and fault.place.line == VARIANT.count("\n") + 2
    assert cause in fault.message and remedy in f"{fault.message} {fault.suggestion}"


def test_an_effect_after_an_uncertain_ending_is_accepted(variant):
    ending = "  maybe: {at: 2000-02-01, requires: 'stability(BOR) < 0.5', do: [{dissolve: {state: BOR}}]}\n"
    assert examine(variant(("2001-01-01", "leader: {state: BOR}"), more=ending)).loaded is not None
