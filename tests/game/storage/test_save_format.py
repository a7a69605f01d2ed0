"""Save format 2: everything written is read back, and damaged tables never reach the compiled rules."""

import zlib
from datetime import date
from pathlib import Path

import numpy as np
import pytest
from calendar_game import Play
from project.gate.cases import variants_for_release

from sim.game.cards.ledger import Ledger
from sim.game.review.alternatives import play_on_from_deal
from sim.game.session import Game, next_month
from sim.game.storage import save_file, saves, world_validation
from sim.game.storage.contents import Index, join_content, split_content
from sim.game.storage.ledger_codec import decode_ledger, encode_ledger
from sim.game.storage.migration.layout import LayoutMigration
from sim.game.storage.save_file import SaveError
from sim.rules.orders.order import Order
from sim.rules.vocab import calendars, deals, kinds, theatre
from sim.rules.world.law import clause_name
from sim.rules.world.tables.history import SPARE
from sim.rules.world.tables.order import WORLD
from sim.rules.world.tables.questions import COPY
from sim.scenario.reader.discovery import shipped

pytestmark = pytest.mark.extended

RELEASED = Path(__file__).parents[2] / "released"


def past(game):
    """Everything that a player can look back on."""
    return (
        game.today, game.digest(), game.events[:], [(one.headline, one.votes) for one in game.rulings],
        game.history.state("stability", 0).tolist(), game.history.world("tension").tolist(),
        [sample.waged for sample in game.history.samples], [one.ledger.copy() for one in game.cabinets.values()],
    )  # fmt: skip


@variants_for_release
@pytest.mark.parametrize("name", shipped())
def test_a_whole_game_of_every_shipped_scenario_is_read_back(name, tmp_path):
    game = Game.start(name, seed=3, crises="both")
    game.pass_time(game.last_day + 1, answers=False)
    loaded = saves.load(saves.save(game, tmp_path / "whole.article4"))
    assert past(loaded) == past(game)
    assert loaded.beginning.digest == game.beginning.digest


@pytest.fixture(scope="module")
def card_game():
    """A card game with three branches, one of them begun in the middle of a day, left in its past."""
    bookmark = next(iter(Game.start("fourteen-votes").scenario.bookmarks))
    game = Game.start("fourteen-votes", 4, {"MEX": "person"}, bookmark=bookmark)
    for _ in range(7):
        for card in game.cabinet.deal()[:2]:
            game.cabinet.take(card.name, next(iter(game.cabinet.answers(card.name))))
        game.pass_time(next_month(game.day), answers=False)
    turn = game.cabinet.ledger.turns[4]
    play_on_from_deal(game, turn.day)
    game.pass_time(game.day + 50, answers=False)
    game.rewind(turn.day + 9)
    assert game.give(Order("MEX", "budget", "do", value=0.5)) is None
    game.pass_time(game.day + 45, answers=False)
    game.switch(0)
    game.rewind(turn.day + 40)
    return game


@pytest.mark.parametrize("other_rules", [False, True])
def test_every_day_of_every_branch_is_as_it_was(card_game, tmp_path, other_rules):
    """Under another rules digest the caches in the world state are reset, so only then its bytes may differ."""
    header, content = save_file.read_file(saves.save(card_game, tmp_path / "one.article4"))
    (tmp_path / "one.article4").write_bytes(save_file.pack(header | ({"rules": "other"} if other_rules else {}), content))
    loaded = saves.load(saves.save(saves.load(tmp_path / "one.article4"), tmp_path / "two.article4"))
    seen = slice(2 * other_rules, None)
    assert past(loaded)[seen] == past(card_game)[seen]
    day = card_game.day
    for number in (2, 1, 0):
        for game in (loaded, card_game):
            game.switch(number)
        for visited in range(card_game.day, card_game.first_day, -11):
            assert loaded.day == card_game.day and past(loaded)[seen] == past(card_game)[seen]
            loaded.rewind(visited)
            card_game.rewind(visited)
    card_game.rewind(day)


def test_a_ledger_is_stored_as_its_changes(card_game):
    ledgers = [frame.ledgers[0] for frame in card_game.branch.keyframes]
    decoded = Ledger()
    for before, ledger in zip([None, *ledgers], ledgers, strict=False):
        changes = encode_ledger(ledger, before)
        decoded = decode_ledger(changes | {"a field that was removed": 1}, decoded)
        assert decoded == ledger
    assert ledger.told and len(changes["past"]["add"]) == 1


def with_edited_world(path, table, field, value, row=...):
    header, content = save_file.read_file(path)
    index, blocks = split_content(content)
    space = saves.load(path).space.fork()
    block = index["branches"][0]["checkpoints"][0]["world"]
    space.take(zlib.decompress(blocks[block]))
    getattr(space.world, table)[field][row] = value
    blocks[block] = zlib.compress(space.content())
    path.write_bytes(save_file.pack(header, join_content(index, blocks)))


@pytest.mark.parametrize(
    ("table", "field", "value"),
    [
        ("crises", "target", 6), ("now", "focus", -1), ("now", "crises_used", 10**6), ("seats", "status", 99),
        ("crises", "first_asked", 50), ("crises", "asked_below", -1), ("proposals", "claim", 14),
    ],
)  # fmt: skip
def test_an_index_out_of_range_is_refused(tmp_path, table, field, value):
    path = saves.save(Game.start("tutorial"), tmp_path / "one.article4")
    with_edited_world(path, table, field, value)
    with pytest.raises(SaveError, match=rf"{table}\.{field} is {value}, which is out of range; it is damaged"):
        saves.load(path)


@pytest.mark.parametrize(
    "changes",
    [
        {"subject": 10**6}, {"subject": -1}, {"subject": 0}, {"legal": 1 << 20}, {"option": 20},
        {"whom": -1, "option": calendars.PLEDGE},
    ],
)  # fmt: skip
def test_a_calendars_decision_must_fit_its_step(tmp_path, changes):
    game = Play().game
    (row,) = np.flatnonzero(game.space.world.decisions["serial"] == game.space.world.calendar["pending"][0])
    path = saves.save(game, tmp_path / "one.article4")
    for field, value in changes.items():
        with_edited_world(path, "decisions", field, value, row)
    field, value = next(iter(changes.items()))
    with pytest.raises(SaveError, match=rf"decisions\.{field} is {value}, which is out of range; it is damaged"):
        saves.load(path)


@pytest.mark.parametrize(
    ("table", "values"),
    [
        ("decisions", {"serial": 1, "kind": kinds.CHOOSE}),
        ("decisions", {"serial": 1, "kind": kinds.CONSENT, "organisation": -1}),
        ("proposals", {"serial": 1, "business": deals.STATEMENT}),
        ("promises", {"term": deals.BASE_OPEN}),
    ],
)
def test_a_subject_that_is_an_index_is_checked_by_the_kind_of_its_row(table, values):
    game = Game.start("tutorial")
    space = game.space.fork()
    space.world.deals["number"][0] = 1
    for field, value in {**values, "subject": 10**6}.items():
        getattr(space.world, table)[field][0] = value
    with pytest.raises(ValueError, match=rf"{table}\.subject is 1000000"):
        world_validation.WorldValidator(game.space, game.setting).check_world(space)


def test_every_reference_in_the_layout_has_a_known_target():
    """A new index field must be added to `REFERENCES`, or a save could point the compiled rules outside their table."""
    listed = {field for fields in world_validation.REFERENCES.values() for field in fields.split()}
    indices = {f"{table.name}.{field.name}" for table in WORLD for field in table.fields if field.span in ("-1..", "-2..")}
    indices = {name.removeprefix(SPARE).removeprefix(COPY) for name in indices}  # a copy has the bounds of its original
    assert indices - listed == {"proposals.subject", "rulings.subject", "decisions.option", "events.chosen"}


def test_an_old_save_whose_scenario_is_missing_says_where_to_put_it(tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_CACHE", str(tmp_path / "cache"))
    monkeypatch.chdir(tmp_path)
    path = tmp_path / "own-world.article4"
    path.write_bytes((RELEASED / "ad70412" / "saves" / path.name).read_bytes())
    with pytest.raises(SaveError, match=r'needs the scenario "worlds/my-world".*in the folder of the save'):
        saves.load(path)
    (tmp_path / "my-world").mkdir()
    (tmp_path / "my-world" / "scenario.yaml").write_bytes((RELEASED / "ad70412/worlds/my-world/scenario.yaml").read_bytes())
    assert saves.load(path).today == date(2001, 5, 5)


def test_months_played_under_older_rules_are_visited_on_their_first_day():
    game = saves.load(RELEASED / "ad70412" / "saves" / "whole-world.article4")
    tip = past(game)
    game.rewind(date(1999, 8, 20))
    assert game.today == date(1999, 8, 1)
    game.advance(answers=False)
    assert game.today == date(1999, 9, 1)
    game.advance(tip[0], answers=False)
    assert past(game) == tip
    game.advance(game.last_day + 1, answers=False)
    assert game.today == date(2025, 1, 1) and not np.any(game.space.world.now["fault"])


def test_a_save_of_the_first_release_keeps_its_amendments_and_scripted_events():
    """Written by ad70412 after Kazakhstan had `border_incidents_excluded` voted off. The scenario has since gained an event."""
    game = saves.load(Path(__file__).parents[1] / "ad70412-preserved-ussr.article4")
    world, names = game.space.world, game.names
    (amendment,) = (one for one in game.events if one.date == date(1995, 3, 17) and one.kind == "charter amended")
    assert clause_name(amendment.detail) == "in_case_of.border.measures" and int(amendment.value) >> kinds.COLLECTIVE_DEFENCE & 1
    exercises = [names.events[one.subject] for one in game.events if one.kind == "exercise held"]
    assert exercises and all(game.scenario.events[name].do[0].key() == "exercise" for name in exercises)
    for name, event in game.scenario.events.items():
        row = world.events[names.event(name)]
        assert not (row["fired"] and event.at and event.at.toordinal() != row["last_day"]), name
    game.advance(game.last_day + 1, answers=False)
    assert game.today == date(2025, 1, 1)


def test_a_save_with_other_clause_numbers_keeps_what_governments_want_and_promise():
    path = RELEASED / "7c13c6b" / "saves" / "mid-council.article4"
    index, blocks = split_content(save_file.read_file(path)[1])
    game, tip = saves.load(path), index["branches"][0]["checkpoints"][-1]
    index["clauses"].reverse()  # the release numbered them as this version does
    migration = LayoutMigration(Index.model_validate(index), game.beginning.start, game.space.fork(), same_rules=False)
    old = {name: rows.copy() for name, rows in migration.tables(zlib.decompress(blocks[tip["base"] or tip["world"]])).items()}
    number = index["clauses"].index("council.use_of_force.rule")
    assert clause_name(number) != "council.use_of_force.rule"
    old["promises"][0, 0]["term"] = old["interests"][0, 0]["kind"] = deals.CLAUSE
    old["promises"][0, 0]["subject"] = old["interests"][0, 0]["subject"] = number
    space = game.space.fork()
    migration.convert(old, space)
    for rows in (space.world.promises, space.world.interests):
        assert clause_name(int(rows[0, 0]["subject"])) == "council.use_of_force.rule"


def test_the_kind_of_crisis_that_an_old_offer_of_a_ceasefire_logged_is_not_taken_for_its_reason():
    path = RELEASED / "7c13c6b" / "saves" / "mid-council.article4"
    index, game = Index.model_validate(split_content(save_file.read_file(path)[1])[0]), saves.load(path)
    migration = LayoutMigration(index, game.beginning.start, game.space.fork(), same_rules=False)
    old = np.zeros(3, migration.stored["chronicle"].dtype)
    old["kind"] = kinds.E_CEASEFIRE_OFFERED, kinds.E_CEASEFIRE_OFFERED, kinds.E_FIGHTS_ON
    old["detail"] = 1, theatre.HAS_AIM, 1
    assert migration.rows("chronicle", old.tobytes())["detail"].tolist() == [0, theatre.HAS_AIM, 1]


@pytest.mark.parametrize("is_new", [False, True])
def test_a_fight_that_is_open_in_a_released_save_keeps_its_scripted_end(is_new):
    game = saves.load(RELEASED / "7c13c6b" / "saves" / "hot-seat.article4")
    theatres = game.space.world.theatres
    (slot,) = np.flatnonzero(theatres["until"] == date(2020, 11, 10).toordinal())
    theatres["changed_odds"][slot] = 3.0
    theatres["margin"][slot] += 0.5 * is_new  # only fights that these rules have opened have one
    game.advance(date(2020, 11, 20).toordinal(), answers=False)
    assert any(one.kind == "end opened by the armies" for one in game.events) == is_new
