"""The agenda of a summit, what its motions do and cost, and the rival's plots."""

import pytest
from calendar_game import ALLIES, ENEMIES, FRIENDS, PHONE_ENTRY, RIVAL, WITH_NIGHT, WITH_RIVAL, Play, leans

from sim.rules.orders.order import Order

PLOT = (
    "calendar.motions={observers: {title: O, text: O, stance: 0.8}, one-veto: {title: V, text: V, dissent: 1}, "
    "ban: {title: Ban, text: B, plot: {title: A bribe, text: T, targets: [BOR, DUN], succeeded: S}}}"
)
DECK = "calendar.motions={" + ", ".join(f"m{number}: {{title: M, text: M, stance: 1}}" for number in range(6)) + "}"


def shifts_by(play: Play, move: str) -> dict[str, float]:
    before = play.reach(move.partition(":")[0]).stances()
    after = play.answer(move).stances()
    return {ally: after.get(ally, 0) - before.get(ally, 0) for ally in ALLIES if after.get(ally) != before.get(ally)}


def test_the_agenda_is_known_at_the_first_visit_and_differs_between_acts_and_seeds():
    firsts = set()
    for seed in range(4):
        play = Play(DECK, seed=seed).reach("visit")
        first = play.view.agenda()
        assert len(first) == 3 and play.reach("summit").moves()[1:] == [f"summit:table:{id}" for id in first]
        assert set(first).isdisjoint(play.answer("summit:nothing").reach("summit").view.agenda())
        firsts.add(first)
    assert len(firsts) > 1


def test_a_motion_waits_for_its_act():
    play = Play("calendar.motions.observers.acts=[2]").reach("summit")
    assert play.view.agenda() == ("one-veto",)
    assert play.game.give(Order("CEL", "summit", "motion_1", play.view.decision().subject)) is not None
    assert "observers" in play.answer("summit:nothing").reach("summit").view.agenda()


def test_an_interest_moves_the_vote_and_then_the_stance_and_only_adoption_is_billed():
    terms = "calendar.motions.observers={title: O, text: O, ease: 1, interests: {BOR: 2, DUN: -1}, bill: {independence: 5}}"
    plain, partial = (Play(*more).reach("summit").view.answers()[1].votes for more in ((), (terms,)))
    assert partial["BOR"].yes > plain["BOR"].yes and partial["DUN"].yes < plain["DUN"].yes and partial["EST"] == plain["EST"]
    for allies, shifts, independence in ((FRIENDS, {"BOR": 2, "DUN": -1}, 55), (ENEMIES, {}, 60)):
        play = Play(terms, allies)
        assert (shifts_by(play, "summit:table:observers"), play.view.outcomes().independence) == (shifts, independence)


@pytest.mark.parametrize(
    ("allies", "move", "factor"),
    [(FRIENDS, "nothing", 2.05), (FRIENDS, "table:one-veto", 2.05), (FRIENDS, "table:ban", 0), (ENEMIES, "table:ban", 0.65)],
)
def test_a_plot_succeeds_once_unless_its_motion_passes_and_hurts_a_leader_more(allies, move, factor):
    play = Play(PLOT, WITH_RIVAL, allies).reach("visit")
    assert play.table.question.facts["calendar"]["plot"] == {"title": "A bribe", "targets": ["BOR", "DUN"]}
    expected = dict.fromkeys(("BOR", "DUN") if factor else (), -factor * RIVAL)
    assert shifts_by(play, f"summit:{move}") == pytest.approx(expected, abs=0.02)
    assert play.reach("summit").view.plot() is None and "ban" not in play.view.agenda()
    assert sum("A bribe" in line for line in play.told()) == bool(factor)


def test_the_forecast_of_a_summit_includes_the_plot_and_the_computer_stops_it():
    others = (f"calendar.motions.{id}.acts=[2]" for id in ("observers", "one-veto"))
    play = Play(PLOT, "calendar.motions.ban.ease=5", WITH_RIVAL, leans(ARD=6, BOR=3, DUN=3, EST=6), *others).reach("summit")
    nothing, ban = play.view.answers()
    assert nothing.after.ruling < ban.after.ruling == play.view.outlook().ruling and play.view.advice() == ban.id
    assert play.game.give(nothing.order) is None and play.view.outlook() == nothing.after


def test_without_a_rival_nobody_plots():
    assert Play(PLOT).reach("visit").view.plot() is None


def test_motions_weaken_the_rival_and_strengthen_telephone_calls():
    terms = "calendar.motions.observers={title: O, text: O, weakens_rival: 0.5, strengthens_phone: 0.5}"
    phones = (f"calendar.allies.{ally}={{lean: 10, {PHONE_ENTRY}}}" for ally in ("ARD", "BOR"))
    play = Play(WITH_NIGHT[0], FRIENDS, *phones, WITH_RIVAL, terms).answer("summit:table:observers").reach("phone")
    courted = play.view.courted()
    dialled = "BOR" if courted == "ARD" else "ARD"
    assert shifts_by(play, f"phone:dial:{dialled}") == pytest.approx({dialled: 2.4, courted: -0.5 * 2.05 * RIVAL}, abs=0.02)


def test_a_member_that_boycotts_sells_nothing_and_is_not_courted():
    play = Play(*WITH_NIGHT, WITH_RIVAL, PLOT, "calendar.motions.ban.acts=[2]").reach("visit")
    play.game.space.world.seats["boycott_until"][0, play.game.names.state("BOR")] = play.game.last_day
    play.table.play("pass")
    while play.table.question is not None and play.view.stage == "open":
        assert play.view.courted() != "BOR" and play.view.plot() is None
        assert not [move for move in play.moves() if move.endswith("BOR")]
        play.table.play("pass")


def test_a_weaker_linkage_draws_the_chances_of_strong_and_weak_states_together():
    def chance(allies: str, linkage: float) -> float:
        return Play(allies, f"parameters.calendar_linkage={linkage}").reach("summit").view.answers()[1].passes

    assert chance(ENEMIES, 1) < chance(ENEMIES, 0) == pytest.approx(chance(FRIENDS, 0))
    assert chance(FRIENDS, 0) < chance(FRIENDS, 1)


def test_a_motion_that_warms_the_allies_does_not_strengthen_the_plot():
    position = (PLOT, "calendar.motions.observers.ease=10", WITH_RIVAL, leans(ARD=6, BOR=3, DUN=3, EST=6))
    idle, warmed = (shifts_by(Play(*position), move)["BOR"] for move in ("summit:nothing", "summit:table:observers"))
    assert warmed - idle == pytest.approx(0.8)
